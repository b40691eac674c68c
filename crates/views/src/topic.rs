//! The `topic` view: who writes and who reads what?
//!
//! Records fly from producers into the leaders' logs. Each group, and each consumer without one, has a track under a
//! log that shows its position and committed offset, and a copy of what a consumer reads flies to its card.
//!
//! The focus may name a topic, a partition, a group or a client. With a group or client in focus, healthy brokers are
//! left out.
//!
//! Names: `topic:T`, `partition:T-N`, `key:K`, `keyless`, `marker:T-N`, `next:T-N` (the slot of the next record),
//! `deleted:T-N`, `producer:NAME`, `consumer:NAME`, `position:CONSUMER`, `committed:GROUP`, `broker:N`.
//!
//! Facts, about the first topic shown: `topic`, `partitions`, `records`, `log_start` and `log_end` (sums over its
//! partitions), `in_flight`, and for each consumer `position.NAME`, `lag.NAME` and `read.NAME`.

mod actions;
mod beats;
mod brokers;
mod consumers;
mod header;
mod lanes;
mod layout;
mod model;
mod producers;
mod summary;
mod tracks;

use picture::Picture;

use crate::logs::{self, RecordIds};
use crate::{Definition, Input};
pub use actions::{add_producer, of_broker, of_producer};
use layout::Layout;
use model::Model;

pub const DEFINITION: Definition = Definition { keeps: beats::keeps, beats: beats::beats, has_clock: false, draw };

fn draw(input: &Input<'_>) -> Picture {
    let Some(model) = Model::new(input) else { return logs::no_topic(input) };
    let layout = Layout::new(&model);
    let (mut picture, mut ids) = (Picture::new(input.size), RecordIds::default());
    header::draw(&mut picture, &model, &layout);
    lanes::draw_backgrounds(&mut picture, &model, &layout);
    producers::draw(&mut picture, &model, &layout);
    consumers::draw(&mut picture, &model, &layout);
    brokers::draw(&mut picture, &model, &layout);
    tracks::draw(&mut picture, &model, &layout);
    lanes::draw_records(&mut picture, &model, &layout, &mut ids);
    producers::draw_bundles(&mut picture, &model, &layout, &mut ids);
    consumers::draw_copies(&mut picture, &model, &layout);
    summary::describe(&mut picture, &model);
    picture
}
