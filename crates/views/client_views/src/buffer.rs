//! The `buffer` view: why does `send()` block?
//!
//! Records flow from the application thread into a producer's pool, where each batch has the color of its partition,
//! and out to the brokers. These runs have too many events to show one by one, so the view works from
//! [`Sample`](viewkit::Sample)s.
//! The focus may name a producer. Compared runs are drawn beside or below each other, each with its own headline.
//!
//! Layer: `chart`, the memory in use, the blocked calls and the application's backlog over time.
//!
//! Names: `thread`, `in`, `pool`, `out`, `chart`, `broker:N` and `partition:T-N`. `stuck` is the partitions whose
//! leader can't be reached while others can, and `healthy` is those others.
//!
//! Names of the second and third run start with `run2.` and `run3.`.

mod brokers;
mod chart;
mod contents;
mod expiry;
mod layout;
mod model;
mod pipes;
mod pool;
mod summary;
mod switches;
mod thread;

use picture::{Area, Item, Picture, Tone};
use viewkit::{Definition, Font, Input, font_size, gap, header, logs};

use layout::Layout;
use model::Model;

pub const LAYERS: &[&str] = &["chart"];

const PURPOSE: &str = "This view shows the memory in which a producer holds records until they are acknowledged.";

pub const DEFINITION: Definition = Definition {
    keeps: |_| false,
    beats: |_| Vec::new(),
    has_clock: true,
    section: &values::views::buffer::SECTION,
    draw,
    measure,
};

fn measure(input: &Input<'_>) -> f32 {
    let Some(model) = Model::new(input, 0) else { return viewkit::SIZE_MIN.height };
    if input.runs.len() > 1 {
        return Layout::compared_height(input);
    }
    let has_values = !switches::controls(&model, &switches::settings(&model)).is_empty();
    header::measure(input, Layout::height(input, has_values), has_values || header::details(input, LAYERS).is_some())
}

fn draw(input: &Input<'_>) -> Picture {
    let models: Vec<Model<'_>> = (0..input.runs.len()).map_while(|side| Model::new(input, side)).collect();
    let Some(first) = models.first() else { return crate::producer::missing(input, PURPOSE) };
    let mut picture = if models.len() == 1 { single(input, first) } else { compared(input, &models) };
    summary::describe(&mut picture, &models);
    picture
}

fn single(input: &Input<'_>, model: &Model<'_>) -> Picture {
    let settings = switches::settings(model);
    let controls = switches::controls(model, &settings);
    let has_values = !controls.is_empty();
    header::above(input, controls, LAYERS, &|input| {
        let mut picture = Picture::new(input.size);
        let layout = Layout::single(input, has_values);
        layout.title.into_iter().for_each(|line| picture.add(switches::values(model, &settings, line)));
        draw_run(&mut picture, model, &layout);
        picture
    })
}

fn compared(input: &Input<'_>, models: &[Model<'_>]) -> Picture {
    let mut picture = Picture::new(input.size);
    let layouts = Layout::compared(input, models.len());
    let shown = layouts.len();
    for (model, mut layout) in models.iter().zip(layouts) {
        // Pools share a scale, down to the width that their labels need.
        let largest =
            models.iter().filter(|other| other.is_queue() == model.is_queue()).map(Model::limit).max().unwrap_or(0);
        layout.tank.width = (layout.tank.width * model.limit().max(1) as f32 / largest.max(1) as f32).max(140.0);

        // The title line holds the run's name and its headline. The last run's line also holds the details control.
        let mut line = layout.title.unwrap_or_default();
        let is_last = model.side + 1 == shown;
        if is_last && let Some(details) = header::details(input, LAYERS) {
            logs::place_right(&mut picture, &mut line, 300.0, details);
        }
        let title = title(model, models, line, if is_last { models.len() - shown } else { 0 });
        let rest = line.split_left(title.bounds().width, gap::MEDIUM).1;
        picture.add(title);
        picture.add(headline(model, Area { width: rest.width.min(400.0), ..rest }));

        draw_run(&mut picture, model, &layout);
    }
    picture.headline = Some(header::narration(&input.headline()));
    picture
}

/// The headline of one of the compared runs.
fn headline(model: &Model<'_>, line: Area) -> Item {
    let mut item = header::item(&model.input.side(model.side).headline(), line, None);
    item.id = model.id(&item.id);
    item.names.iter_mut().for_each(|(name, _)| *name = model.id(name));
    item
}

fn draw_run(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    pipes::draw(picture, model, layout);
    thread::draw(picture, model, layout);
    pool::draw(picture, model, layout);
    brokers::draw(picture, model, layout);
    layout.chart.into_iter().for_each(|area| chart::draw(picture, model, area));
}

/// `hidden` is the number of runs after this one that there is no room for.
fn title(model: &Model<'_>, models: &[Model<'_>], line: Area, hidden: usize) -> Item {
    let name = summary::title(model, models);
    let note = if hidden > 0 { format!("  {} not shown", units::count(hidden, "run")) } else { String::new() };
    let words = Font::bold(font_size::LARGE)
        .text(line.at(0.0, 0.5), &name)
        .then(note)
        .size(font_size::SMALL)
        .dim()
        .fit(line.width * 0.6);
    Item::new(model.id("title"))
        .with(words)
        .named(model.id("title"), Tone::Ink)
        .label(name)
        .omitting(hidden as u64, "run")
}
