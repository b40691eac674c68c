//! The `transaction` view: what is written where, and who sees it.
//!
//! The focus may be a producer or a transactional id, which leaves out other ids, or a topic or partition, which comes
//! first. Many producers are drawn as tiles, and a run in which a transaction times out gets a gauge at the top.
//! A figure is laid out as a `sheet`, which has all calls and states, and a bracket over each transaction.
//!
//! Layers: `calls` (each producer's calls and its request to the coordinator), `coordinator-log` (its entries, and the
//! wires to their markers), `epochs`, `offsets` (the last stable offset by name, and offsets instead of words under the
//! records), `brokers` (who leads and who coordinates), `timeout` (the gauge), `pending` (outlines of what is still
//! to be written or received), `ids` (transactional ids on the cards) and `rates` (bars and facts named `throughput` and
//! `delay`, for a workload with a `rate`). Without the first two, records flow from left to right.
//! A lesson can also name `code`, `producer-ids` (under the records) and `state-topic` (the name of the coordinator's log).
//!
//! Names for captions: `producer:NAME` (with dashes for spaces), `epoch:NAME`, `call:NAME` (its latest call),
//! `coordinator`, `state:PrepareCommit` (and the other states), `partition:fares-2`, `lso:fares-2`, `key:KEY`,
//! `record:fares-2@40`, `marker:fares-2`, `marker:COMMIT`, `marker:ABORT`, `fence`, `rejected`, `consumer:NAME`,
//! `consumers:read_committed`, `consumers:read_uncommitted`, `producers` (all of them) and `timeout`. With `calls` or
//! `coordinator-log`, consumers give way to a rejected write unless the picture is wide.
//!
//! Facts: `state`, `epoch`, `decision` (`PrepareCommit` or `PrepareAbort`), `marker` (`COMMIT` or `ABORT`),
//! `markers_due`, `markers_in_flight`, `markers_written` (around the playhead, in a long run), `rejected` (partitions
//! whose latest write was rejected), `producers`, `fenced` (producers whose id has a newer owner),
//! `read_committed` and `read_uncommitted` (records received), `held` (final records that a consumer waits for),
//! `commits`, `committed_partitions` (of the latest commit), `lso.fares-2`, `exception.NAME` and `aborted.NAME`
//! (among the newest records).

mod application;
mod beats;
mod call_list;
mod calls;
mod card;
mod chips;
mod consumer_set;
mod consumers;
mod coordinator;
mod entries;
mod excerpt;
mod fleet;
mod flow;
mod guides;
mod lane;
mod layers;
mod layout;
mod markers;
mod model;
mod offers;
mod outcome;
mod overflow;
mod participants;
mod partition;
mod producers;
mod rates;
mod sheet;
mod slots;
mod sources;
mod spans;
mod stable;
mod state_list;
mod state_log;
mod timeout;
mod uneven;
mod writes;

use picture::{Item, Picture, Tone, marks};
use viewkit::{Definition, Input, Outcome, corner, header};

pub(crate) use chips::marker_tone;
use lane::Track;
use layout::Layout;
use model::Model;
pub(crate) use state_log::marker_of;

pub use layers::{LAYERS, LESSON_LAYERS};

pub const DEFINITION: Definition =
    Definition { keeps: beats::keeps, beats: beats::beats, has_clock: false, draw, measure: None };

fn draw(input: &Input<'_>) -> Picture {
    if input.run().last.producers.is_empty() {
        let detail =
            "A producer with a transactional.id can write to several partitions and commit all of its records at once.";
        let offer = offers::add_producer(input);
        return marks::notice(input.size, "No transactional producer", detail, offer);
    }
    let switch = offers::switch(input);
    let has_switch = switch.is_some();
    header::above(input, switch.into_iter().chain(offers::size_switch(input)).collect(), LAYERS, &|input| {
        crate::code::beside(input, &|input| body(input, has_switch))
    })
}

fn body(input: &Input<'_>, has_switch: bool) -> (Picture, Outcome) {
    let mut model = Model::new(input, has_switch);
    let mut picture = Picture::new(input.size);
    let sheet = model.is_sheet.then(|| sheet::arrange(&model)).flatten();
    if model.is_sheet && sheet.is_none() {
        model.is_sheet = false;
        picture.add(Item::new("cramped").omitting(1, "detail"));
    }
    let mut layout = sheet.unwrap_or_else(|| Layout::new(&model, input.size));
    // The outcome must not depend on which lanes fit.
    let outcome = outcome::outcome(&model);
    if layout.overflow.is_some() && overflow::choose_lanes(&mut model, layout.lanes.len()) {
        layout = Layout::new(&model, input.size);
    }
    if let Some((timeout, area)) = model.timeout.as_ref().zip(layout.gauge) {
        picture.add(timeout.draw(area, layout.has_axis));
    } else if let Some((rates, area)) = model.rates.as_ref().zip(layout.gauge) {
        rates.draw(&mut picture, area);
    }
    if model.is_sheet {
        sources::draw(&mut picture, &model, layout.sources);
    }
    let cards = producers::draw(&mut picture, &model, layout.producers);
    let origin = |producer: &str| {
        let card = model.participants.place(producer).and_then(|place| cards[place]);
        match card {
            Some(card) if layout.has_columns() => card.at(1.0, 0.45),
            _ => card.unwrap_or(layout.producers).at(0.5, 1.0),
        }
    };
    flow::draw_wires(&mut picture, &model, &layout, &cards);
    let outlets = coordinator::draw(&mut picture, &model, &layout);
    let tracks: Vec<_> = model
        .partitions
        .iter()
        .zip(&layout.lanes)
        .map(|(partition, lane)| Track::new(&model, partition, *lane))
        .collect();
    for track in &tracks {
        track.draw(&mut picture, origin);
        spans::draw(&mut picture, track);
        if model.is_sheet && layout.has_wires {
            guides::draw_inlet(&mut picture, track, layout.producers);
        }
    }
    if let Some(area) = layout.marker_key {
        guides::draw_key(&mut picture, &tracks, area);
    }
    for track in &tracks {
        let is_header_taken = writes::draw(&mut picture, track, origin);
        markers::draw(&mut picture, track, &layout, &outlets, !is_header_taken);
    }
    if let Some(area) = layout.overflow {
        picture.add(overflow::row(&model, &model.partitions[tracks.len()..], area));
    }
    for (consumers, &area) in model.consumer_sets.iter().zip(&layout.consumers) {
        consumers::Card { model: &model, consumers, tracks: &tracks, area }.draw(&mut picture);
    }
    count_hidden_consumers(&mut picture, &model, &layout);
    model.describe(&mut picture);
    (picture, outcome)
}

fn count_hidden_consumers(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let hidden: usize = model.consumer_sets.iter().skip(layout.consumers.len()).map(|set| set.names.len()).sum();
    if hidden > 0 {
        let words = format!("+{}", units::count(hidden, "consumer"));
        let wordings = [format!("{words} not shown"), words];
        picture.add(
            Item::new("more-consumers")
                .floating()
                .omitting(hidden as u64, "consumer")
                .with_all(corner::note(picture, &wordings, Tone::Dim))
                .label(&wordings[0]),
        );
    }
}
