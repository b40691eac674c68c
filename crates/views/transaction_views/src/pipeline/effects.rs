//! The layers `delivered` and `effects`: the outputs that count, and every attempt to write one.

use engine::snapshot::Fate;
use engine::sorting::Order;
use picture::{Area, Face, Item, Picture, Size, Tone, font, marks, text};
use viewkit::{Input, font_size, gap};

use super::model::{Model, fate};

pub const DELIVERED: &str = "delivered";
pub const EFFECTS: &str = "effects";
/// What the rest of the picture needs.
const REST_MIN: f32 = 230.0;
const TITLE_WIDTH: f32 = 138.0;
/// The room for the count of those that do not fit.
const EARLIER_WIDTH: f32 = 30.0;

/// The place of each of these layers that is drawn, and the size that is left above them.
pub fn place(input: &Input<'_>) -> (Vec<(&'static str, Area)>, Size) {
    let (mut rest, mut rows) = (input.size.area(), Vec::new());
    let (height, margin) = if input.size.is_narrow() { (22.0, 10.0) } else { (32.0, 20.0) };
    for layer in [EFFECTS, DELIVERED] {
        if input.subject.names_layer(layer) && rest.height - height >= REST_MIN {
            let row;
            (row, rest) = rest.split_bottom(height, 0.0);
            rows.push((layer, row.inset(margin, height * 0.1)));
        }
    }
    (rows, Size::new(rest.width, rest.height))
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layer: &str, area: Area) {
    let mut outputs = model.derived.clone();
    outputs.retain(|(_, entry)| layer == EFFECTS || fate(entry).is_none_or(|fate| fate == Fate::Committed));
    outputs.order_by_key(|(_, entry)| entry.appended);
    let tags: Vec<String> =
        outputs.iter().map(|(source, entry)| model.tag(Some(&entry.record), Some(*source))).collect();
    let width = tags.iter().map(|tag| marks::pill_width(tag, font_size::SMALL)).fold(area.height, f32::max).min(80.0);
    let row = area.split_left(TITLE_WIDTH, 0.0).1;
    let earlier = tags.len().saturating_sub(((row.width - EARLIER_WIDTH) / (width + gap::TIGHT)) as usize);

    let title = if layer == EFFECTS { "Side effects ran for" } else { "read_committed gets" };
    let count = (earlier > 0).then(|| text(row.at(0.0, 0.5), format!("+{earlier}")).size(font_size::SMALL).dim());
    let list = if tags.is_empty() { "nothing".to_owned() } else { tags[earlier..].join(", ") };
    let item = Item::new(layer).with(text(area.at(0.0, 0.5), title).size(font_size::SMALL).bold()).with_all(count);
    picture.add(item.omitting(earlier as u64, "record").named(layer, Tone::Ink).label(format!("{title} {list}")));
    let left = row.x + if earlier > 0 { EARLIER_WIDTH } else { 0.0 };
    for (place, (source, entry)) in outputs.iter().enumerate().skip(earlier) {
        let is_repeat = outputs[..place].iter().any(|(other, _)| other == source);
        let cell = Area { x: left + (place - earlier) as f32 * (width + gap::TIGHT), width, ..row };
        let tag = font::fit(&tags[place], font_size::SMALL, Face::Bold, width - 4.0);
        let pill = marks::pill(cell, &tag, font_size::SMALL, if is_repeat { Tone::Bad } else { Tone::Dim }, is_repeat);
        let id = format!("{layer}:{}.{}@{}", entry.record.id.producer, entry.record.id.number, entry.offset);
        picture.add(Item::new(id).with_all(pill));
    }
}
