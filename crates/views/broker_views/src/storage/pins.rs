//! Draws pins, which are labels that point at offsets: consumer positions, the log start offset and the offset up to
//! which the log has been compacted.

use super::widgets::line;
use parts::Face;
use parts::bookmark::{self, Bookmark};
use parts::client;
use std::ops::Range;
use viewkit::Font;

use engine::EventKind;
use picture::{Area, Item, ItemId, Part, Picture, Point, Tone, point};
use units::grouped;
use viewkit::gap;
use viewkit::layout::{Span, spread};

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
    /// A consumer has a bookmark.
    face: Option<Face>,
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
        pins.extend(applies.then(|| Pin {
            id: id.to_owned(),
            label: words.clone(),
            words,
            offset,
            tone: Tone::Accent,
            face: None,
        }));
    }

    // Consumers are inserted in order of their positions. One that is below the log start offset is red.
    let subject = model.input.subject;
    let consumers = Vec::from_iter(model.consumers().take(CONSUMERS_MAX));
    let faces = subject.faces(&Vec::from_iter(consumers.iter().map(|(name, _)| *name)));
    for ((name, offset), face) in consumers.into_iter().zip(faces) {
        let tone = if offset < start { Tone::Bad } else { Tone::Ink };
        let id = ItemId::consumer(name).to_string();
        let name = subject.label(name);
        let is_spelled = face.icon.is_none() && face.letters == name;
        let words =
            if is_spelled { format!("at {}", grouped(offset)) } else { format!("{name} at {}", grouped(offset)) };
        let label = format!("{name} is at offset {offset}");
        pins.insert(
            pins.partition_point(|pin| pin.offset <= offset),
            Pin { id, words, label, offset, tone, face: Some(face) },
        );
    }
    pins.retain(|pin| offsets.contains(&pin.offset));
    pins
}

/// The same for consumers only.
pub fn bookmarks(model: &Model<'_>, offsets: Range<u64>) -> Vec<Pin> {
    within(model, offsets).into_iter().filter(|pin| pin.face.is_some()).collect()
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

/// Draws labels in `row`, each as close to its offset as possible.
pub fn draw(picture: &mut Picture, pins: &[Pin], row: Area, parent: &str, tip: &dyn Fn(u64) -> Point) {
    let bookmark = |pin: &Pin| pin.face.clone().map(|face| Bookmark { face, is_hollow: false, tone: pin.tone });
    let lead = |pin: &Pin| bookmark(pin).map_or(2.0, |bookmark| bookmark.width(bookmark::SMALL));
    let natural = |pin: &Pin| lead(pin) + Font::SMALL_BOLD.width(&pin.words) + 2.0 * gap::SMALL + 2.0;
    let scale = (row.width / pins.iter().map(natural).sum::<f32>()).min(1.0);
    let wanted = |pin: &Pin| Span {
        start: tip(pin.offset).x - row.x - lead(pin) / 2.0,
        length: natural(pin) * scale - gap::SMALL,
    };
    let mut spans = Vec::from_iter(pins.iter().map(wanted));
    spread(&mut spans, gap::SMALL, row.width);
    for (pin, span) in pins.iter().zip(spans) {
        let at = tip(pin.offset);
        let (flag, rest) = Area { height: PIN, ..span.column_of(row) }.split_left(lead(pin), gap::SMALL);
        let mark = match bookmark(pin) {
            Some(bookmark) => bookmark.parts(flag, at, row.y, client::State::Running).into(),
            None => vec![Part::line([at, point(at.x, row.y + 2.0)], pin.tone, 2.0)],
        };
        let words = line(rest.at(0.0, 0.5), &[&pin.words, &grouped(pin.offset)], Font::SMALL_BOLD, rest.width + 1.0);
        let item = Item::new(&pin.id).with_all(mark).with(words.tone(pin.tone));
        picture.add(item.named(&pin.id, pin.tone).label(&pin.label).inside(parent).floating());
    }
}
