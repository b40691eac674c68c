//! What a lone pipeline reads: a row for each input partition, above the card of its producer.

use engine::event::TopicPartition;
use picture::{Area, Item, ItemId, Part, Picture, Tone, marks, text};
use viewkit::{Find, Font, corner, font_size, gap};

use super::chips;
use super::model::Model;
use super::partition::{fate, marker_in};

/// The height of a partition's title, and of its whole row.
const TITLE: f32 = 22.0;
const ROW: f32 = TITLE + 48.0;
/// The room for the arrow below the rows.
const ARROW: f32 = 20.0;
const ROWS_MAX: usize = 3;
const SLOT: f32 = 96.0;

/// The input partitions that have records by the end and no lane of their own.
fn partitions(model: &Model<'_>) -> Vec<TopicPartition> {
    let (run, [producer]) = (model.input.run(), &model.participants.producers[..]) else { return Vec::new() };
    let spec = engine::pipeline::consumer_of(producer).and_then(|name| run.starts.consumer(name, run.last.moment));
    let topics =
        spec.filter(|_| model.input.subject.options.shows_everything).map(|spec| spec.subscribe).unwrap_or_default();
    let mut found = Vec::new();
    for topic in run.last.topics.iter().filter(|topic| topics.iter().any(|name| **name == *topic.name)) {
        for log in topic.partitions.iter().filter(|log| !log.records.is_empty()) {
            let at = TopicPartition { topic: topic.name.clone(), partition: log.partition };
            found.extend((!model.participants.partitions.contains(&at)).then_some(at));
        }
    }
    found
}

pub fn height(model: &Model<'_>) -> f32 {
    let count = partitions(model).len();
    if (1..=ROWS_MAX).contains(&count) { count as f32 * ROW + ARROW } else { 0.0 }
}

/// Draws the newest records of each partition, and an arrow down to the producer. Without room, it counts them.
pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let partitions = partitions(model);
    if area.height == 0.0 {
        if !partitions.is_empty() {
            let wordings =
                [format!("+{}", units::count(partitions.len(), "input partition")), format!("+{}", partitions.len())];
            let note = Item::new("more-inputs").with_all(corner::note(picture, &wordings, Tone::Dim)).floating();
            picture.add(note.omitting(partitions.len() as u64, "partition").label(&wordings[0]));
        }
        return;
    }
    let area = area.split_bottom(ARROW, 0.0).1;
    for (place, at) in partitions.iter().enumerate() {
        let (header, band) = area.row(place, partitions.len(), 0.0).split_top(TITLE, 0.0);
        let log = model.input.run().snapshot.partition(&at.topic, at.partition).map_or(&[][..], |log| &log.records);
        let records: Vec<_> = log.iter().filter(|it| marker_in(it).is_none()).collect();
        let pitch =
            (Font::SMALL_BOLD.widest(records.iter().map(|it| chips::key_of(&it.record))) + 16.0).clamp(SLOT, 270.0);
        let hidden = records.len().saturating_sub(((band.width - gap::MEDIUM) / pitch) as usize);
        let (name, role) = (at.to_string(), if hidden > 0 { "input, newest records" } else { "input" });
        let title = text(header.at(0.0, 0.5).offset(2.0, 0.0), &name).bold().then(format!("\u{a0}\u{a0}{role}"));
        let title = title.size(font_size::SMALL).dim().fit(header.width - 4.0);
        let lane = Item::new(ItemId::partition(&name)).with(marks::lane(band)).with(title);
        picture.add(lane.named(ItemId::partition(&name), Tone::Ink).label(format!("Input partition {name}")));
        for (nth, entry) in records[hidden..].iter().enumerate() {
            let cell = Area::new(band.x + gap::MEDIUM + nth as f32 * pitch, band.y + 5.0, pitch - gap::MEDIUM, 24.0);
            let offset = Font::SMALL.text(cell.at(0.5, 1.0).offset(0.0, 10.0), entry.offset.to_string());
            let item = Item::new(format!("input:{name}@{}", entry.offset))
                .with_all(chips::chip(model, cell, &entry.record, fate(entry)))
                .with(offset.mono().dim().middle().fit(cell.width))
                .label(format!("Offset {}: {}", entry.offset, chips::describe(&entry.record, fate(entry))));
            picture.add(item.inside(ItemId::partition(&name)));
        }
    }
    let tail = area.at(0.0, 1.0).offset(SLOT / 2.0 + gap::MEDIUM / 2.0, 1.0);
    picture.add(Item::new("input-arrow").with(Part::arrow([tail, tail.offset(0.0, ARROW - 3.0)], Tone::Dim, 1.5)));
}
