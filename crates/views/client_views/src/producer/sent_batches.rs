//! The batches that have reached the logs: a frame around each, and what they cost.

use std::ops::Range;

use picture::{Item, Part, Picture, Swatch, Tone};
use viewkit::logs::{Lane, Log};

use super::model::Model;

const LEGEND: &str = "One batch";

/// The offsets of each batch. The records of a batch are appended at one moment.
fn batches(log: &Log<'_>) -> impl Iterator<Item = Range<u64>> {
    let together = log.records.chunk_by(|one, next| one.appended == next.appended);
    together.map(|records| records[0].offset..records[records.len() - 1].offset + 1)
}

/// How many records the largest stored batch has.
pub fn largest(model: &Model<'_>) -> u64 {
    let mut largest = 0;
    for number in 0..model.topic.partition_count() as u32 {
        largest = batches(&model.topic.log(number)).map(|offsets| offsets.end - offsets.start).fold(largest, u64::max);
    }
    largest
}

/// Frames the records that arrived together.
pub fn draw(picture: &mut Picture, lane: &Lane<'_>) {
    for offsets in batches(&lane.log).filter(|offsets| offsets.end > lane.first().max(offsets.start + 1)) {
        let frame = |line: Range<u64>| {
            Part::rect(lane.slot(line.start).union(lane.slot(line.end - 1)), 7.0).stroke(Tone::Ink, 1.5)
        };
        let frames = lane.by_line(offsets.start.max(lane.first())..offsets.end).map(frame);
        let item = Item::new(format!("sent:{}@{}", lane.log.name, offsets.start)).with_all(frames);
        let label = format!("One batch of {}", units::count(offsets.end - offsets.start, "record"));
        picture.add(item.label(label).inside(lane.log.id()).floating());
        if picture.legend.iter().all(|entry| entry.label != LEGEND) {
            picture.explain(Swatch::Outline, Tone::Ink, LEGEND);
        }
    }
}

pub fn add_facts(picture: &mut Picture, model: &Model<'_>, logs: &[Log<'_>]) {
    let mut wait = 0;
    for log in logs {
        let landed = log.records.iter().map(|entry| entry.appended.time.since(entry.record.timestamp).0);
        wait = landed.fold(wait, u64::max);
    }
    let waiting = model.bundles.iter().flat_map(|bundle| &bundle.records);
    wait = waiting.map(|(record, _)| model.input.now.since(record.timestamp).0).fold(wait, u64::max);
    picture.fact("largest_batch", largest(model));
    picture.fact("longest_wait", units::short_duration(wait));
}
