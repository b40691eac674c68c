//! The `transaction` view: what is written where, and who sees it.
//!
//! The focus may be a producer or a transactional id, which leaves out other ids, or a topic or partition, which comes
//! first. Many producers are drawn as tiles, and a run in which a transaction times out gets a gauge at the top.
//!
//! Layers: `calls` (each producer's calls and its request to the coordinator), `coordinator-log` (its entries, and the
//! wires to their markers), `epochs`, `offsets` (the last stable offset by name, and offsets instead of words under the
//! records), `brokers` (who leads and who coordinates), `timeout` (the gauge), `pending` (outlines of what is still
//! to be written or received), `ids` (transactional ids on the cards) and `rates` (bars named `throughput`
//! and `delay`, for a workload with a `rate`). Without the first two, records flow from left to right.
//! A lesson can also name `code`, `producer-ids` (under the records) and `state-topic` (the name of the coordinator's
//! log).
//!
//! Names for captions: `producer:NAME` (with dashes for spaces), `epoch:NAME`, `call:NAME` (its latest call),
//! `coordinator`, `state:PrepareCommit` (and the other states), `partition:fares-2`, `lso:fares-2`, `key:KEY`,
//! `record:fares-2@40`, `marker:fares-2`, `marker:COMMIT`, `marker:ABORT`, `fence`, `rejected`, `consumer:NAME`,
//! `consumers:read_committed`, `consumers:read_uncommitted`, `producers` (all of them) and `timeout`.

mod application;
mod beats;
mod call_list;
mod calls;
mod card;
mod chips;
mod consumer_set;
mod consumers;
mod coordinator;
mod detail;
mod entries;
mod excerpt;
mod fleet;
mod guides;
mod lane;
mod lane_layout;
mod layers;
mod layout;
mod margins;
mod markers;
mod model;
mod offers;
mod overflow;
mod participants;
mod partition;
mod producers;
mod rates;
mod slots;
mod sources;
mod spans;
mod stable;
mod state_log;
mod timeout;
mod writes;

use messages::tr;
use picture::{Control, Picture, marks};
use viewkit::{Definition, Input, SIZE_MIN, header, moved};

pub(crate) use chips::{marker_tone, marker_word};
use lane::Track;
use layout::{Columns, Seat};
use model::Model;

pub use layers::{LAYERS, LESSON_LAYERS};

pub const SPARE_LAYERS: &[&str] =
    &["offsets", "brokers", "timeout", "coordinator-log", "calls", "pending", "ids", "epochs"];

pub const DEFINITION: Definition = Definition {
    keeps: beats::keeps,
    beats: beats::beats,
    has_clock: false,
    section: &values::views::transaction::SECTION,
    draw,
    measure,
};

fn draw(input: &Input<'_>) -> Picture {
    if input.run().last.producers.is_empty() {
        let detail = tr!(
            "A producer with a transactional.id can write to several partitions and commit all of its records at once."
        );
        let offer = offers::add_producer(input);
        return marks::notice(input.size, tr!("No transactional producer"), detail, offer);
    }
    header::above(input, switches(input), LAYERS, &|input| {
        moved::above_strip(input, &|_| true, &body_height, &with_code)
    })
}

fn with_code(input: &Input<'_>) -> Picture {
    crate::code::beside(input, &body)
}

fn body_height(input: &Input<'_>) -> f32 {
    crate::code::measure(input, &|input| Columns::new(&Model::new(input)).height())
}

fn switches(input: &Input<'_>) -> Vec<Control> {
    offers::switch(input).into_iter().chain(offers::size_switch(input)).collect()
}

fn measure(input: &Input<'_>) -> f32 {
    if input.run().last.producers.is_empty() {
        return SIZE_MIN.height;
    }
    let has_switches = !switches(input).is_empty() || header::details(input, LAYERS).is_some();
    header::measure(input, moved::measure_strip(input, body_height(input)), has_switches)
}

fn body(input: &Input<'_>) -> Picture {
    let model = Model::new(input);
    let layout = Columns::new(&model).layout();
    let mut picture = Picture::new(input.size);

    // The timeout gauge and the rate bars use the same row, and the gauge takes precedence.
    match (&model.timeout, &model.rates) {
        (Some(timeout), _) if layout.gauge.height > 0.0 => picture.add(timeout.draw(layout.gauge)),
        (None, Some(rates)) => rates.draw(&mut picture, layout.gauge),
        _ => {}
    }

    // Draw the producers and the coordinator before the logs, because records and markers start from their positions.
    let cards = producers::draw(&mut picture, &model, layout.producers);
    let origin = |producer: &str| {
        let card = model.participants.place(producer).and_then(|place| cards[place]).unwrap_or(layout.producers);
        if layout.seat == Seat::LeftOfLanes { card.at(1.0, 0.45) } else { card.at(0.5, 1.0) }
    };
    guides::draw_wires(&mut picture, &model, &layout, &cards);
    let outlets = coordinator::draw(&mut picture, &model, &layout);

    // Draw each log. Its writes, markers and offset labels share the free space in its header.
    let tracks = Vec::from_iter(layout.lanes.iter().map(|(place, lane)| Track::new(&model, *place, *lane)));
    for track in &tracks {
        if margins::draw_former(&mut picture, track) {
            continue;
        }
        track.draw(&mut picture, origin);
        spans::draw(&mut picture, track);
        guides::draw_inlet(&mut picture, track, layout.producers);
        let mut header = writes::draw(&mut picture, track, origin);
        markers::draw(&mut picture, track, &layout, &outlets, &mut header);
        stable::draw(&mut picture, track, &mut header);
    }
    margins::draw(&mut picture, &model, &tracks);
    guides::draw_key(&mut picture, &tracks, layout.marker_key);
    layout.overflow.into_iter().for_each(|area| picture.add(overflow::row(&model, &tracks, area)));

    // The consumers need the positions of the logs, because received records are animated from there.
    for (consumers, &area) in model.consumer_sets.iter().zip(&layout.consumers) {
        consumers::Card { model: &model, consumers, tracks: &tracks, area }.draw(&mut picture);
    }

    // Finish with other logs, such as a pipeline's input, and describe the picture in words.
    sources::draw(&mut picture, &model, layout.sources);
    model.describe(&mut picture);
    picture
}
