//! The `producer` view, which shows how `send()` picks a partition.
//!
//! The focus is the topic, client or other subject that the view is asked to show. A layer is an optional part of the
//! picture. Lessons use item names to refer to parts of the picture.
//!
//! The producer's newest record moves through each step (serializer, hash, sign, modulo) and then into its log. The
//! code calls these steps stations. The focus selects the producer or its topic.
//!
//! Item names: `producer:NAME`, `topic:T`, `partition:T-N`, `next:T-N` (the slot of the next record), `key:K`,
//! `keyless`, `before` (where keys were before a setting changed), `forms` (the bytes of a key that was serialized in
//! several ways), and the stations `serializer`, `hash`, `sign`, `modulo`, `batch` and `error`.
//!
//! Layers: `code` (the `send()` call), `offsets` (record offsets) and `empty-partitions` (a row for every empty
//! partition). If the `batches` layer is requested, the record accumulator replaces the stations.

mod accumulator;
mod batch;
mod batching;
mod beats;
mod forms;
mod header;
mod layout;
mod logs;
mod model;
mod pipes;
mod sending;
mod sent_batches;
mod stations;
mod summary;
mod switch;

use messages::tr;
use parts::Status;
use parts::frame::Frame;
use picture::{Area, Item, ItemId};
use picture::{Picture, Size, Tone};
use viewkit::logs::{RecordIds, keep_name, no_producer, switcher};
use viewkit::{Definition, Find, Input, moved, shapes};

use layout::Layout;
use model::{Model, Source};

pub const LAYERS: &[&str] = &["code", "offsets", "empty-partitions"];

/// The height of the note about hidden topics.
const NOTE: f32 = 18.0;

pub const DEFINITION: Definition = Definition {
    keeps: beats::keeps,
    beats: beats::beats,
    has_clock: false,
    section: &values::views::producer::SECTION,
    draw,
    measure,
};

fn measure(input: &Input<'_>) -> f32 {
    let run = input.run();
    let Some(source) = Source::choose(run.scenario, run.last, &input.subject.viewpoint()) else {
        return viewkit::SIZE_MIN.height;
    };
    let model = Model::new(input, source);
    let body = batching::height(&model).unwrap_or_else(|| height(&model));
    let has_switches = run.last.producers.len() > 1 || viewkit::header::details(input, LAYERS).is_some();
    viewkit::header::measure(input, body + NOTE * other_topics(input, source).min(1) as f32, has_switches)
}

/// Returns the number of other non-empty topics, unless the focus has chosen what to show.
fn other_topics(input: &Input<'_>, source: Source<'_>) -> usize {
    let wants_all = input.subject.focus.is_none();
    let others = input.run().last.user_topics().filter(|topic| wants_all && !source.covers(&topic.name));
    others.filter(|topic| topic.partitions.iter().any(|partition| partition.log_end_offset > 0)).count()
}

fn draw(input: &Input<'_>) -> Picture {
    let run = input.run();
    let Some(source) = Source::choose(run.scenario, run.last, &input.subject.viewpoint()) else {
        return missing(input, tr!("This view shows how a producer picks the partition for each record."));
    };
    let names: Vec<&str> = run.last.producers.iter().map(|producer| &*producer.name).collect();
    let choice = (names.len() > 1)
        .then(|| switcher("producer", &names, &source.producer.name, input.size.width * 0.4, input.subject));
    viewkit::header::above(input, Vec::from_iter(choice), LAYERS, &|input| body(input, source))
}

fn body<'a>(input: &Input<'a>, source: Source<'a>) -> Picture {
    let others = other_topics(input, source);
    let (note, room) = input.size.area().split_bottom(NOTE * others.min(1) as f32, 0.0);
    let model = Model::new(&Input { size: Size::new(room.width, room.height), ..*input }, source);
    let mut picture = batching::draw(&model).unwrap_or_else(|| newest_record(&model));
    if others > 0 {
        picture.add(shapes::omitted("more-topics", note.inset(16.0, 0.0), &[(others, "topic")]));
    }
    picture.summary = summary::describe(&model);
    picture
}

fn height(model: &Model<'_>) -> f32 {
    let layout = Layout::largest(model);
    let world = logs::shared_model(model).map(|flow| logs::describe(model, &flow, layout.below.width));
    Layout::preferred_height(model, world.as_ref())
}

fn newest_record(model: &Model<'_>) -> Picture {
    let mut picture = Picture::new(model.input.size);
    let mut ids = RecordIds::default();
    let mut layout = Layout::largest(model);
    let mut topic = Picture::new(layout.below.size());
    match logs::shared_model(model).filter(|flow| flow.topic().lane_count() > 0) {
        Some(flow) => {
            let world = logs::describe(model, &flow, layout.below.width);
            let plan;
            (layout, plan) = Layout::around(model, &world);
            topic.size = layout.below.size();
            plan.draw_ground(&mut topic);
            flow::draw_records(&mut topic, &flow, &plan, &mut ids, &|log, offset, entry| {
                pipes::amend(model, &layout, log, offset, entry)
            });
            sent_batches::draw(&mut topic, &flow, &plan);
            forms::draw(&mut topic, model, &plan);
        }
        None => topic.add(missing_topic(model, topic.size.area().inset(12.0, 8.0))),
    }

    header::draw(&mut picture, model, &layout);
    stations::draw(&mut picture, model, &layout);
    pipes::draw_wires(&mut picture, model, &layout);
    switch::draw(&mut picture, model, &layout);
    picture.insert(topic, layout.below.at(0.0, 0.0));
    let batched = batch::draw(&mut picture, model, &layout, &mut ids);
    pipes::draw_travellers(&mut picture, model, &layout, batched, &mut ids);
    stations::draw_key(&mut picture, model, &layout);
    keep_name(&mut picture, "forms", layout.below, Tone::Ink);
    keep_name(&mut picture, moved::BEFORE, layout.below, Tone::Dim);
    picture
}

fn missing_topic(model: &Model<'_>, room: Area) -> Item {
    let name = model.source.topic;
    let frame = Frame::new(name, Some(Status::new(tr!("does not exist"), Tone::Dim)));
    let area = Area { height: room.height.min(parts::frame::HEADER + 8.0), ..room };
    let id = ItemId::topic(name).to_string();
    let label = tr!("{label}: {value}", label = tr!("Topic {topic}", topic = name), value = tr!("does not exist"));
    Item::new(&id)
        .with_all(frame.parts(area, area.inset(parts::frame::PADDING, 0.0)).0)
        .named(&id, Tone::Ink)
        .label(label)
}

/// Returns the placeholder picture for a simulation without a producer. It explains the view's purpose.
pub(crate) fn missing(input: &Input<'_>, purpose: &str) -> Picture {
    no_producer(input, tr!("There is no producer yet"), purpose)
}
