//! The `topic` view: who writes and who reads what?
//!
//! Records fly from producers into the leaders' logs. Each group, and each consumer without one, has a track under a
//! log that shows its position and committed offset, and a copy of what a consumer reads flies to its card.
//!
//! A figure is laid out as a diagram, as high as its content, if it has the room.
//!
//! The focus may name a topic, a partition, a group or a client. With a group or client in focus, healthy brokers are
//! left out. The focus `T:whole` or `T-N:whole` draws the whole logs of topic T to scale.
//!
//! The selection `key:K` or `keyless` numbers those records and lists them in the order in which they were read.
//! `sent:PRODUCER` does the same for all records of a producer.
//! `offset:N` frames that offset in every log. A partition or a broker is highlighted together with its replicas.
//!
//! Names: `topic:T`, `partition:T-N`, `key:K`, `keyless`, `marker:T-N`, `next:T-N` (the slot of the next record),
//! `deleted:T-N`, `producer:NAME`, `consumer:NAME`, `position:CONSUMER`, `committed:GROUP`, `broker:N`, `rack:NAME`,
//! `skipped`, `duplicates` and `locked` (such records); by focus or selection also `lag`, `received` and `offset:N`.
//!
//! Facts, about the first topic shown: `topic`, `partitions`, `records`, `log_start` and `log_end` (sums over its
//! partitions), `in_flight`, `skipped`, `duplicates`, for each consumer `position.NAME`, `lag.NAME` and `read.NAME`,
//! and for each producer `knows.NAME` (its partition count) and `sends_to.NAME`. About a selected key: `received`,
//! `received.list` and `order` (`in order`, `out of order` or `duplicates`). `used` counts the partitions with
//! records, and `lag` is the sum over all consumers. `reversed` and `reversed.list` are about the longest series of the
//! selected key's recent records that was read newest first. `running.NAME` says whether a producer can send.
//!
//! A topic T that a consume-transform-produce application writes to has a badge with the number of its duplicates.
//! Its name is `duplicates:T`, and the number is the fact `duplicates.T`.
//!
//! Layers: `offsets` (on records and tracks; a single log always has them), `replicas` (the followers on each broker),
//! `states` (the group's state and its rebalance callbacks) and `empty-partitions` (a lane for each, however many).
//! A figure whose text is only about where records go implies `flow`, which leaves out the tracks.

mod backlog;
mod beats;
mod brokers;
mod card;
mod consumers;
mod contents;
mod diagram;
mod follow;
mod header;
mod incidents;
mod lanes;
mod layout;
mod links;
mod locks;
mod model;
mod outcome;
mod pipeline;
mod producers;
mod racks;
mod rails;
mod scale;
mod spans;
mod summary;
mod tracks;
mod waits;

use std::rc::Rc;

use layout::Layout;
use model::Model;
use moves::variation;
use picture::{Item, Part, Picture};
pub(crate) use producers::{add_producer, failed_sends, is_running, status as producer_status};
use viewkit::logs::RecordIds;
use viewkit::{Definition, Input, Outcome, switches};
pub(crate) use waits::metadata_refresh;

pub const LAYERS: &[&str] = &["offsets", "replicas", "states", "empty-partitions"];
pub const LESSON_LAYERS: &[&str] = &["split-keys"];
pub const OVERVIEW_LAYERS: &[&str] = LAYERS;

pub const DEFINITION: Definition = Definition { keeps: beats::keeps, beats: beats::beats, has_clock: false, draw };
pub const OVERVIEW: Definition = DEFINITION;

fn draw(input: &Input<'_>) -> Picture {
    let values = [
        ("auto", if input.size.width < 900.0 { "Auto" } else { "Auto-commit" }),
        ("before", "Commit first"),
        ("after", "Process first"),
    ];
    let current = variation::current(input.run().scenario, "commit");
    let commit = current.and_then(|current| switches::choice(input, "commit", "Offset commits", &values, &current));
    let mut picture = viewkit::header::above(input, Vec::from_iter(commit), LAYERS, &body);
    if let Some(line) = outcome::switched_commit(input).and(picture.items.iter_mut().find(|item| item.id == "outcome"))
    {
        Rc::make_mut(line).motion.is_cause = true;
    }
    picture
}

fn body(input: &Input<'_>) -> (Picture, Outcome) {
    let Some(whole) = Model::new(input) else {
        return (brokers::without_topic(input), Outcome::neutral("No records are stored"));
    };
    // The outcome and the facts are about the whole, so that they do not depend on the size.
    let diagram = diagram::lay_out(&whole);
    let is_cramped = diagram.as_ref().is_some_and(|(_, height)| *height > input.size.height);
    let diagram = diagram.filter(|_| !is_cramped).map(|(layout, _)| layout);
    let excerpt = if diagram.is_some() { None } else { whole.excerpt() };
    let model = excerpt.as_ref().unwrap_or(&whole);
    let layout = diagram.unwrap_or_else(|| Layout::new(model));
    let (mut picture, mut ids) = (Picture::new(input.size), RecordIds::default());
    header::draw(&mut picture, model, &layout);
    lanes::draw_backgrounds(&mut picture, model, &layout);
    if model.is_scaled {
        scale::draw(&mut picture, model, &layout);
    } else {
        follow::draw_offset(&mut picture, model, &layout);
    }
    spans::draw(&mut picture, model, &layout);
    producers::draw(&mut picture, model, &layout);
    consumers::draw(&mut picture, model, &layout);
    layout.brokers.into_iter().for_each(|row| brokers::draw(&mut picture, input, &model.topics, row));
    layout.broker_key.into_iter().for_each(|area| picture.add(brokers::key(area)));
    tracks::draw(&mut picture, model, &layout);
    if !model.is_scaled {
        lanes::draw_records(&mut picture, model, &layout, &mut ids);
        locks::draw(&mut picture, model, &layout);
    }
    follow::draw(&mut picture, model, &layout);
    producers::draw_bundles(&mut picture, model, &layout, &mut ids);
    consumers::draw_copies(&mut picture, model, &layout);
    ask_for_room(&mut picture, model, &layout, is_cramped);
    summary::describe(&mut picture, &whole);
    let is_out_of_order = picture.facts.get("order").is_some_and(|order| order == "out of order");
    (picture, outcome::of(&whole, is_out_of_order))
}

/// Makes a figure grow until its diagram fits, and stack its sides if they would wrap or need rails.
fn ask_for_room(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>, is_cramped: bool) {
    let item = |id: &str| Item::new(id).with(Part::rect(layout.headers[1], 0.0));
    if is_cramped {
        // A diagram may leave out offsets itself, and must still omit fewer kinds of things.
        picture.add(item("absent:diagram").omitting(1, "full-size diagram").omitting(1, "offset"));
    }
    let is_side = model.is_diagram && !model.input.subject.titles.is_empty();
    let needs_rails = !layout.is_single && model.consumers.len() > 1;
    if is_side && model.input.size.is_narrow() && (layout.wraps() || needs_rails) {
        picture.add(item("absent:arrows").omitting(layout.lanes.len() as u64, "arrow"));
    }
}
