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
//! Item names: `topic:T`, `partition:T-N`, `key:K`, `keyless`, `offset:N`, `marker:T-N`, `next:T-N` (the place of the
//! next record), `deleted:T-N`, `producer:NAME`, `consumer:NAME`, `group:G`, `position:CONSUMER`, `committed:GROUP`,
//! `broker:N`, `rack:NAME`, `duplicates:T` (those that an application has written), and `skipped`, `duplicates`,
//! `locked`, `split` and `open` for records in those states. The focus, the selection or a layer can add `lag`,
//! `received`, `hash`, `lso`, `watermark`, `log-start` and `log-end`. A comparison with another run adds `rerouted`,
//! `before` and `reassigned`.

mod attention;
mod backlog;
mod beats;
mod blank;
mod bookmarks;
mod brokers;
mod client_topics;
mod consumer_status;
mod consumers;
mod controls;
mod follow;
mod hashing;
mod in_view;
mod incidents;
mod lanes;
mod layers;
mod links;
mod milestones;
mod model;
mod moved;
mod notes;
mod on_demand;
mod producer_status;
mod producers;
mod records;
mod scale;
mod shares;
mod spans;
mod summary;
mod tags;
mod waits;
mod words;

use attention::Attention;
use layers::{BACKLOG, FOLLOWERS, HASH_STEPS, LAST_READ, Layers, POSITIONS, RECORD_OFFSETS, VALUES};
use messages::tr;
use model::{Model, names_in_view};
use moves::variation;
use picture::{Control, Picture};
pub(crate) use producer_status::{is_running, missed_response, offers as producer_offers, status as producer_status};
use viewkit::logs::RecordIds;
use viewkit::{Definition, Input, header, switches};
pub(crate) use waits::metadata_refresh;
use world::{Plan, World};

pub const LAYERS: &[&str] = &["offsets", "replicas", "states", "empty-partitions"];
pub const LESSON_LAYERS: &[&str] = {
    let [producer, consumer, record, topic, partition, lag] = viewkit::terms::LAYERS;
    &["split-keys", VALUES, BACKLOG, POSITIONS, producer, consumer, record, topic, partition, lag]
};
pub const OVERVIEW_LAYERS: &[&str] =
    &["offsets", "replicas", RECORD_OFFSETS, VALUES, HASH_STEPS, FOLLOWERS, LAST_READ, POSITIONS];

pub const DEFINITION: Definition = Definition {
    keeps: beats::keeps,
    beats: |trace| beats::beats(trace, Layers::of_topic(trace.subject)),
    has_clock: false,
    section: &values::views::topic::SECTION,
    draw: |input| draw(input, Layers::of_topic(input.subject), commit_switch(input), LAYERS),
    measure: |input| {
        let switch = commit_switch(input).or_else(|| header::details(input, LAYERS));
        measure(input, Layers::of_topic(input.subject), switch.is_some())
    },
};

pub const OVERVIEW: Definition = Definition {
    beats: |trace| beats::beats(trace, Layers::of_overview(trace.subject)),
    section: &values::views::overview::SECTION,
    draw: |input| draw(input, Layers::of_overview(input.subject), None, overview_details(input)),
    measure: |input| {
        let switch = header::details(input, overview_details(input));
        measure(input, Layers::of_overview(input.subject), switch.is_some())
    },
    ..DEFINITION
};

/// The layers that the overview's Details switch stands for. A phone has no row to spare for that switch.
fn overview_details(input: &Input<'_>) -> &'static [&'static str] {
    if input.size.is_narrow() { &[] } else { OVERVIEW_LAYERS }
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

fn draw(input: &Input<'_>, layers: Layers, switch: Option<Control>, details: &[&str]) -> Picture {
    let height = |input: &Input<'_>| body_height(input, layers).unwrap_or_default();
    let is_drawn = |topic: &str| names_in_view(input, layers).contains(&topic);
    let body = |input: &Input<'_>| viewkit::moved::above_strip(input, &is_drawn, &height, &|input| body(input, layers));
    header::above(input, Vec::from_iter(switch), details, &body)
}

fn measure(input: &Input<'_>, layers: Layers, has_switches: bool) -> f32 {
    let with_header = |body| header::measure(input, viewkit::moved::measure_strip(input, body), has_switches);
    body_height(input, layers).map_or(viewkit::SIZE_MIN.height, with_header)
}

/// Returns `None` without a topic.
fn body_height(input: &Input<'_>, layers: Layers) -> Option<f32> {
    let model = Model::new(input, layers)?;
    Some(Plan::measure(&describe(&model, &mut RecordIds::default()), input.size.width))
}

/// What is true at this moment, as plain data.
fn describe(model: &Model<'_>, ids: &mut RecordIds) -> World {
    let attention = Attention::new(model);
    let tenures = tags::Tenures::new(model);
    let topics = lanes::topics(model, &attention, &tenures);
    let mut groups = producers::groups(model, &attention, &topics, ids);
    groups.extend(consumers::groups(model, &attention, &topics, &tenures, ids));
    groups.extend(model.layers.on_demand.into_iter().flat_map(|code| (code.placeholders)(model)));
    World {
        tiles: records::tiles(model, &topics),
        topics,
        groups,
        brokers: if brokers::matter(model) {
            brokers::all(&model.input, model.layers, &model.topics)
        } else {
            Vec::new()
        },
        has_controls: model.input.subject.may_adjust("commands"),
        spares_empty_lanes: model.layers.all_topics,
        is_compared: !model.input.subject.titles.is_empty(),
        needs_buttons: viewkit::buttons::are_limited(model.input.subject),
        footer: follow::rows_height(model),
    }
}

/// Draws the picture below the header.
fn body(input: &Input<'_>, layers: Layers) -> Picture {
    let Some(model) = &Model::new(input, layers) else { return blank::draw(input, layers) };
    let mut ids = RecordIds::default();
    let world = describe(model, &mut ids);
    let plan = &Plan::new(&world, input.size);

    let mut picture = Picture::new(input.size);
    plan.draw_ground(&mut picture);
    if model.is_scaled {
        scale::draw(&mut picture, model, plan);
    }
    plan.draw_records(&mut picture, &mut |lane, offset| records::entry(model, lane, offset, &mut ids));
    notes::draw(&mut picture, model, plan);
    moved::draw(&mut picture, model, plan);
    follow::draw(&mut picture, model, plan);
    picture.summary = summary::describe(model);
    picture
}
