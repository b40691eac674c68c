//! Composes the picture below the header: a heading, the brokers between their clients, and the optional sections.

use picture::{Area, Picture, Size, Tone};
use viewkit::logs;
use world::{Plan, World};

use super::model::Model;
use super::{bandwidth, consumers, heading, history, marks, producers, records, replicas, summary};

/// The history gives way when the brokers would have less than this share of the height that they ask for.
const CORE_SHARE: f32 = 0.8;

fn describe(model: &Model<'_>) -> World {
    let mut topics = replicas::all(model);
    let mut groups = producers::all(model, &mut topics);
    groups.extend(consumers::all(model, &mut topics));
    replicas::share_columns(model, &mut topics);
    let footer = marks::footer_height(model);
    World {
        tiles: records::tiles(model),
        topics,
        groups,
        has_controls: model.has_buttons(),
        is_final: model.input.subject.is_final(),
        needs_buttons: viewkit::buttons::are_limited(model.input.subject),
        is_replicated: true,
        footer,
        low_footer: footer,
        needs_footer: true,
        ..World::default()
    }
    .directed(&model.input.subject.direction)
}

pub fn height(model: &Model<'_>, width: f32) -> f32 {
    heading::height(model) + Plan::measure(&describe(model), width) + bandwidth::height(model) + history::height(model)
}

pub fn draw(model: &Model<'_>, size: Size) -> Picture {
    let world = describe(model);
    let (top, rest) = size.area().split_top(heading::height(model), 0.0);
    let (bar, rest) = rest.split_bottom(bandwidth::height(model), 0.0);
    let (events, stage) = rest.split_bottom(history_height(model, &world, rest), 0.0);
    let plan = Plan::new(&world, stage.size());

    // The outline of the ISR lies behind the brokers, and the wires between them behind the records.
    let mut drawn = Picture::new(stage.size());
    marks::draw_isr(&mut drawn, model, &plan);
    plan.draw_ground(&mut drawn);
    marks::draw_wires(&mut drawn, model, &plan);
    records::draw(&mut drawn, model, &plan);
    marks::draw_offsets(&mut drawn, model, &plan);
    producers::draw_acknowledgments(&mut drawn, model, &plan);

    // The heading stands directly above the brokers, and begins where they do if it fits there.
    let frames = plan.lanes().iter().map(|lane| plan.frame(lane)).reduce(Area::union).unwrap_or(stage);
    let margin = if size.is_narrow() { 9.0 } else { 16.0 };
    let highest = drawn.content().map(|area| area.y).fold(frames.y, f32::min);
    let line = top.inset(margin, 0.0).moved(0.0, (highest - 6.0).max(0.0));
    let mut picture = Picture::new(size);
    heading::draw(&mut picture, model, line, frames);
    picture.insert(drawn, stage.at(0.0, 0.0));
    history::draw(&mut picture, model, events);
    bandwidth::draw(&mut picture, model, bar.inset(margin, 0.0));
    for name in model.input.subject.named.iter().filter(|name| ["isr", "high-watermark"].contains(&name.as_str())) {
        logs::keep_name(&mut picture, name, frames.moved(0.0, stage.y), Tone::Ink);
    }
    picture.summary = summary::describe(model);
    picture
}

fn history_height(model: &Model<'_>, world: &World, room: Area) -> f32 {
    let wanted = history::height(model);
    if wanted == 0.0 {
        return 0.0;
    }
    let spare = room.height - Plan::measure(world, room.width) * CORE_SHARE;
    if spare >= wanted.min(history::EXCERPT) { spare.min(wanted) } else { 0.0 }
}
