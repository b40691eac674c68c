//! Labels below a log that point at offsets: each consumer's position, the log start offset and the cleaner point.

use std::ops::Range;

use picture::{Area, Item, ItemId, Part, Picture, Point, Tone, marks, point};
use units::grouped;
use viewkit::{font_size, gap};

use super::model::Model;
use super::query::Query;
use super::widgets::{PIN, SEARCH};

const CONSUMERS_MAX: usize = 4;

pub struct Pin {
    id: String,
    words: String,
    label: String,
    offset: u64,
    /// Whether the words state the offset.
    is_numbered: bool,
    tone: Tone,
}

/// In the order of their offsets.
pub fn within(model: &Model<'_>, offsets: Range<u64>) -> Vec<Pin> {
    let (mut pins, start) = (Vec::new(), model.log.log_start_offset);
    let local = model.log.local_log_start_offset;
    for (id, name, offset, floor) in [("log-start", "Log", start, 0), ("local-log-start", "Local log", local, start)] {
        if model.is_diagram && offset > floor && offsets.contains(&offset) {
            let noun = if model.input.size.is_narrow() { "start" } else { "start offset" };
            let words = format!("{name} {noun} {}", grouped(offset));
            pins.push(Pin {
                id: id.to_owned(),
                label: words.clone(),
                words,
                offset,
                is_numbered: true,
                tone: Tone::Dim,
            });
        }
    }
    let offset = model.log.clean_until;
    let has_tail_and_head =
        matches!(model.query, Query::Compaction) && local < offset && offset < model.log.log_end_offset;
    if model.is_diagram && has_tail_and_head && offsets.contains(&offset) {
        let words = format!("Cleaner point {}", grouped(offset));
        pins.push(Pin {
            id: "cleaner-point".to_owned(),
            label: words.clone(),
            words,
            offset,
            is_numbered: true,
            tone: Tone::Dim,
        });
    }
    for (name, offset) in model.consumers().take(CONSUMERS_MAX).filter(|(_, offset)| offsets.contains(offset)) {
        let (id, name) = (ItemId::consumer(name).to_string(), model.input.subject.label(name));
        let words = if model.is_diagram { format!("{name} at {}", grouped(offset)) } else { name.to_owned() };
        let tone = if offset < start { Tone::Bad } else { SEARCH };
        let place = pins.partition_point(|pin| pin.offset <= offset);
        let label = format!("{name} is at offset {offset}");
        pins.insert(place, Pin { id, words, label, offset, is_numbered: model.is_diagram, tone });
    }
    pins
}

/// Side by side in `row`, each as close to its tip as the others allow. Those that state one offset share an arrow.
pub fn draw(picture: &mut Picture, pins: &[Pin], row: Area, parent: &str, tip: &dyn Fn(u64) -> Point) {
    let natural = |pin: &Pin| marks::pill_width(&pin.words, font_size::SMALL) + gap::SMALL;
    let total: f32 = pins.iter().map(natural).sum();
    let (mut free, mut needed) = (row.x, total.min(row.width));
    for (place, pin) in pins.iter().enumerate() {
        let (at, pitch) =
            (tip(pin.offset), if total > row.width { row.width / pins.len() as f32 } else { natural(pin) });
        let width = pitch - gap::SMALL;
        let next = pins.get(place + 1).filter(|next| pin.is_numbered && next.offset > pin.offset);
        let left = next.map_or(at.x, |next| at.x.midpoint(tip(next.offset).x) - width).min(at.x - width / 2.0);
        let has_arrow = !pin.is_numbered || place == 0 || pins[place - 1].offset != pin.offset;
        let area = Area::new(left.min(row.right() - needed).max(free), row.y, width, PIN);
        (free, needed) = (area.x + pitch, needed - pitch);
        let foot = point(at.x.min(area.right() - 6.0).max(area.x + 6.0), row.y);
        let item = Item::new(&pin.id)
            .with_all(marks::pill(area, &pin.words, font_size::SMALL, pin.tone, true))
            .with_all(has_arrow.then(|| Part::arrow([foot, at], pin.tone, 2.0)));
        picture.add(item.named(&pin.id, pin.tone).label(&pin.label).inside(parent).floating());
    }
}
