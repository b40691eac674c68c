//! Draws pins, which are labels that point at offsets: consumer positions, the log start offset and the offset up to
//! which the log has been compacted.

use std::ops::Range;

use engine::EventKind;
use picture::{Area, Item, ItemId, Part, Picture, Point, Tone, marks, point};
use units::grouped;
use viewkit::layout::{Span, spread};
use viewkit::{font_size, gap};

use super::model::Model;
use super::query::Query;
use super::widgets::PIN;

/// The height of a row of offset labels, including their arrows.
pub const HEIGHT: f32 = PIN + 10.0;
const CONSUMERS_MAX: usize = 4;

pub struct Pin {
    id: String,
    words: String,
    label: String,
    offset: u64,
    tone: Tone,
}

/// Returns the labels, such as consumer positions, that point into `offsets`. They are sorted by offset.
pub fn within(model: &Model<'_>, offsets: Range<u64>) -> Vec<Pin> {
    let log = &model.log;
    let mut pins = Vec::new();

    // The log start offset, the local log start offset and the cleaner point get a label once they have moved.
    let start = log.log_start_offset;
    let local = log.local_log_start_offset;
    let clean = log.clean_until;
    let noun = if model.input.size.is_narrow() { "start" } else { "start offset" };
    let has_tail_and_head = has_zones(model) && local < clean && clean < log.log_end_offset;
    for (id, name, offset, applies) in [
        ("log-start", format!("Log {noun}"), start, start > 0),
        ("local-log-start", format!("Local log {noun}"), local, local > start),
        ("cleaner-point", "Cleaner point".to_owned(), clean, has_tail_and_head),
    ] {
        let words = format!("{name} {}", grouped(offset));
        pins.extend(applies.then(|| Pin { id: id.to_owned(), label: words.clone(), words, offset, tone: Tone::Dim }));
    }

    // Consumers are inserted in order of their positions. One that is below the log start offset is red.
    for (name, offset) in model.consumers().take(CONSUMERS_MAX) {
        let tone = if offset < start { Tone::Bad } else { Tone::Ink };
        let id = ItemId::consumer(name).to_string();
        let name = model.input.subject.label(name);
        let words = format!("{name} at {}", grouped(offset));
        let label = format!("{name} is at offset {offset}");
        pins.insert(pins.partition_point(|pin| pin.offset <= offset), Pin { id, words, label, offset, tone });
    }
    pins.retain(|pin| offsets.contains(&pin.offset));
    pins
}

fn has_zones(model: &Model<'_>) -> bool {
    model.query == Query::Compaction && model.input.subject.shows("zones")
}

/// Returns whether to reserve a row for offset labels, because a label is shown now or may be shown later.
pub fn are_expected(model: &Model<'_>) -> bool {
    // If the last event is a segment roll, the whole log is cleaned, so no cleaner point is shown.
    let mut kinds = model.run.events().map(|event| &event.kind);
    let last = kinds.rfind(|kind| matches!(kind, EventKind::BatchAppended { .. } | EventKind::SegmentRolled { .. }));
    let has_head = !matches!(last, Some(EventKind::SegmentRolled { .. }));
    let adds_one = |kind: &EventKind| match kind {
        EventKind::LogCleaned { .. } => has_zones(model) && has_head,
        _ => matches!(kind, EventKind::LogStartMoved { .. } | EventKind::SegmentDeleted { .. }),
    };
    model.has_consumers()
        || !within(model, 0..u64::MAX).is_empty()
        || model.run.future.iter().any(|event| adds_one(&event.kind))
}

/// Draws offset labels in `row`, each as close to its offset as possible. Labels for one offset share an arrow.
pub fn draw(picture: &mut Picture, pins: &[Pin], row: Area, parent: &str, tip: &dyn Fn(u64) -> Point) {
    let natural = |pin: &Pin| marks::pill_width(&pin.words, font_size::SMALL) + gap::SMALL;
    let scale = (row.width / pins.iter().map(natural).sum::<f32>()).min(1.0);
    let wanted = |pin: &Pin| {
        let length = natural(pin) * scale - gap::SMALL;
        Span { start: tip(pin.offset).x - row.x - length / 2.0, length }
    };
    let mut spans = Vec::from_iter(pins.iter().map(wanted));
    spread(&mut spans, gap::SMALL, row.width);
    for (place, pin) in pins.iter().enumerate() {
        let at = tip(pin.offset);
        let area = Area { height: PIN, ..spans[place].column_of(row) };
        let has_arrow = place == 0 || pins[place - 1].offset != pin.offset;
        let foot = point(at.x.min(area.right() - 6.0).max(area.x + 6.0), row.y);
        let item = Item::new(&pin.id)
            .with_all(marks::pill(area, &pin.words, font_size::SMALL, pin.tone, true))
            .with_all(has_arrow.then(|| Part::arrow([foot, at], pin.tone, 2.0)));
        picture.add(item.named(&pin.id, pin.tone).label(&pin.label).inside(parent).floating());
    }
}
