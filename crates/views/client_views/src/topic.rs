//! The `topic` view, which shows producers writing to logs and consumers reading from them. The `overview` view is the
//! same picture with other layers.
//!
//! The focus selects a topic, a partition, a group or a client. The focus `T:whole` or `T-N:whole` draws the entire
//! logs of topic T to scale.
//!
//! The selection `key:K`, `keyless` or `sent:PRODUCER` numbers the matching records and lists them in the order in
//! which they were read. `offset:N` outlines that offset in every log. A selected partition or broker is highlighted
//! together with its replicas.
//!
//! The items have the names of [`flow`]. A share group adds `locked`, a selection `received`, and the overview `hash`.

mod beats;
mod blank;
mod controls;
mod follow;
mod hashing;
mod in_view;
mod layers;
mod milestones;
mod notes;
mod overview;
mod producer_controls;
mod scale;
mod shares;
mod summary;

use analysis::followed::Followed;
use flow::{Layers, Model};
use in_view::names_in_view;
pub use layers::OVERVIEW_LAYERS;
use layers::{BACKLOG, POSITIONS, VALUES};
use messages::tr;
use moves::variation;
use picture::{Control, Picture};
use viewkit::logs::{Log, RecordIds};
use viewkit::{Definition, Input, header, switches};
use world::{Plan, World};

pub const LAYERS: &[&str] = &["offsets", "replicas", "states", "empty-partitions"];
pub const LESSON_LAYERS: &[&str] = {
    let [producer, consumer, record, topic, partition, lag] = viewkit::terms::LAYERS;
    &["split-keys", VALUES, BACKLOG, POSITIONS, producer, consumer, record, topic, partition, lag]
};

pub const DEFINITION: Definition = Definition {
    keeps: flow::keeps,
    beats: |trace| beats::beats(trace, layers::of_topic(trace.subject)),
    has_clock: false,
    section: &values::views::topic::SECTION,
    draw: |input| draw(input, layers::of_topic(input.subject), &TOPIC, commit_switch(input), LAYERS),
    measure: |input| measure(input, &TOPIC, commit_switch(input).or_else(|| header::details(input, LAYERS))),
};

pub const OVERVIEW: Definition = Definition {
    beats: |trace| beats::beats(trace, layers::of_overview(trace.subject)),
    section: &values::views::overview::SECTION,
    draw: |input| draw(input, layers::of_overview(input.subject), &overview::VARIANT, None, overview::details(input)),
    measure: |input| measure(input, &overview::VARIANT, header::details(input, overview::details(input))),
    ..DEFINITION
};

/// The steps in which the `topic` view and the overview differ.
struct Variant {
    /// Returns `None` without a topic.
    model: for<'a> fn(&Input<'a>) -> Option<Model<'a>>,
    amend: fn(&Model<'_>, &mut World),
    draw_marks: fn(&mut Picture, &Model<'_>, &Plan<'_>),
}

const TOPIC: Variant = Variant { model, amend, draw_marks: |picture, model, plan| follow::draw(picture, model, plan) };

fn model<'a>(input: &Input<'a>) -> Option<Model<'a>> {
    let run = input.run();
    let layers = layers::of_topic(input.subject);
    let names = names_in_view(input, layers);
    let mut model = Model::new(input, layers, &names)?;
    model.followed = Followed::new(run.present(), &input.subject.viewpoint(), &names, run.future);
    model.is_scaled = scale::is_wanted(&model);
    Some(model)
}

fn amend(model: &Model<'_>, world: &mut World) {
    let lanes = world.topics.iter().flat_map(|topic| &topic.lanes).filter(|lane| lane.rank.is_some());
    world.tiles.scale = model.is_scaled.then(|| scale::range(lanes.map(|lane| &lane.content)));
    world.footer = follow::rows_height(model);
    world.low_footer = world.footer;
    world.needs_footer = true;
}

fn commit_switch(input: &Input<'_>) -> Option<Control> {
    let values = [
        ("auto", if input.size.width < 900.0 { tr!("Auto" as "commit mode") } else { tr!("Auto-commit") }),
        ("before", tr!("Commit first")),
        ("after", tr!("Process first")),
    ];
    let current = variation::current(input.run().scenario, "commit");
    switches::choice(input, "commit", tr!("Offset commits"), &values, &current?)
}

fn draw(input: &Input<'_>, layers: Layers, variant: &Variant, switch: Option<Control>, details: &[&str]) -> Picture {
    let height = |input: &Input<'_>| body_height(input, variant).unwrap_or_default();
    let is_drawn = |topic: &str| names_in_view(input, layers).contains(&topic);
    let body = |input: &Input<'_>| match (variant.model)(input) {
        Some(model) => body(&model, variant),
        None => blank::draw(input, layers),
    };
    let with_strip = |input: &Input<'_>| viewkit::moved::above_strip(input, &is_drawn, &height, &body);
    header::above(input, Vec::from_iter(switch), details, &with_strip)
}

fn measure(input: &Input<'_>, variant: &Variant, switch: Option<Control>) -> f32 {
    let with_header = |body| header::measure(input, viewkit::moved::measure_strip(input, body), switch.is_some());
    body_height(input, variant).map_or(viewkit::SIZE_MIN.height, with_header)
}

fn body_height(input: &Input<'_>, variant: &Variant) -> Option<f32> {
    let model = (variant.model)(input)?;
    Some(Plan::measure(&describe(&model, variant, &mut RecordIds::default()), input.size.width))
}

fn describe(model: &Model<'_>, variant: &Variant, ids: &mut RecordIds) -> World {
    let foldable = model.topics.iter().filter(|_| !model.layers.all_topics);
    let used = Vec::from_iter(foldable.filter_map(|it| Some((it.name, crate::idle::unfolded(&model.input, it)?))));
    let is_folded = |log: &Log<'_>| used.iter().any(|(topic, used)| *topic == log.topic && !used.contains(&log.number));
    let mut world = flow::describe(model, ids, &is_folded);

    for (place, topic) in world.topics.iter_mut().enumerate().filter(|(_, topic)| topic.frame.is_some()) {
        (topic.item, topic.controls) = controls::of_topic(model, place, topic.item.clone());
    }
    let first = &mut world.topics[0];
    first.badge = first.badge.take().or_else(|| controls::other_topics(model));
    for lane in world.lanes_mut().filter(|lane| lane.rank.is_some() && lane.exists) {
        lane.has_note |= notes::has_note(model, &model.log(lane.key));
    }
    (variant.amend)(model, &mut world);
    world
}

/// Draws the picture below the header.
fn body(model: &Model<'_>, variant: &Variant) -> Picture {
    let mut ids = RecordIds::default();
    let world = describe(model, variant, &mut ids);
    let plan = &Plan::new(&world, model.input.size);
    let mut picture = Picture::new(model.input.size);
    plan.draw_ground(&mut picture);
    if model.is_scaled {
        scale::draw(&mut picture, model, plan);
    }
    flow::draw_records(&mut picture, model, plan, &mut ids, &|log, offset, entry| {
        shares::mark(model, log, offset, entry)
    });
    notes::draw(&mut picture, model, plan);
    (variant.draw_marks)(&mut picture, model, plan);
    flow::moved::explain_outlines(&mut picture, model, plan);
    picture.summary = summary::describe(model);
    picture
}
