//! The layers `delivered` and `effects`: the outputs that count, and every attempt to write one.

use engine::snapshot::{ConsumerSnapshot, Fate, LogRecord};
use engine::sorting::Order;
use picture::{Area, Face, Item, ItemId, Picture, Size, Tone, font, marks, text};
use viewkit::{Input, font_size, gap};

use super::model::{Model, Source, fate};

pub const DELIVERED: &str = "delivered";
pub const EFFECTS: &str = "effects";
/// What the rest of the picture needs.
const REST_MIN: f32 = 230.0;
const PILL_MAX: f32 = 100.0;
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
    let title = if layer == EFFECTS { "Side effects ran for" } else { "read_committed gets" };
    let item = Item::new(layer).named(layer, Tone::Ink);
    list(picture, model, (item, title), outputs, area, area.split_left(TITLE_WIDTH, 0.0).1);
}

/// The card of a consumer of the output, with what it has received.
pub fn draw_consumer(picture: &mut Picture, model: &Model<'_>, consumer: &ConsumerSnapshot, area: Area) {
    let now = model.run.snapshot.consumers.iter().filter(|it| it.name == consumer.name);
    let read = now.flat_map(|it| &it.recent);
    let mut outputs = model.derived.clone();
    outputs.retain(|(_, entry)| read.clone().any(|it| it.offset == entry.offset && it.record.id == entry.record.id));
    let level = if consumer.is_read_committed { "read_committed" } else { "read_uncommitted" };
    let nothing = if read.count() == 0 { " nothing" } else { "" };
    let title = format!("{} ({level}) has received{nothing}", model.input.subject.label(&consumer.name));
    let id = ItemId::consumer(&consumer.name).to_string();
    let item = Item::new(&id).with(marks::card(area)).named(id, Tone::Ink);
    let (head, row) = area.inset(10.0, 6.0).split_top(18.0, gap::SMALL);
    list(picture, model, (item, &title), outputs, head, row);
}

/// A title in `head`, and a pill for each output in `row`. Those that repeat an input are red.
fn list(
    picture: &mut Picture,
    model: &Model<'_>,
    (item, title): (Item, &str),
    mut outputs: Vec<(Source, &LogRecord)>,
    head: Area,
    row: Area,
) {
    outputs.order_by_key(|(_, entry)| entry.appended);
    let room = ((row.width - EARLIER_WIDTH) / outputs.len().max(1) as f32 - gap::TIGHT).min(PILL_MAX);
    let fits = |words: &String| marks::pill_width(words, font_size::SMALL) <= room;
    let contents: Option<Vec<String>> = outputs.iter().map(|(_, it)| model.contents(&it.record).filter(fits)).collect();
    let tags = contents
        .unwrap_or_else(|| outputs.iter().map(|(source, it)| model.tag(Some(&it.record), Some(*source))).collect());
    let width =
        tags.iter().map(|tag| marks::pill_width(tag, font_size::SMALL)).fold(row.height, f32::max).min(PILL_MAX);
    let earlier = tags.len().saturating_sub(((row.width - EARLIER_WIDTH) / (width + gap::TIGHT)) as usize);

    let count = (earlier > 0).then(|| text(row.at(0.0, 0.5), format!("+{earlier}")).size(font_size::SMALL).dim());
    let list = if tags.is_empty() { "nothing".to_owned() } else { tags[earlier..].join(", ") };
    let item = item.with(text(head.at(0.0, 0.5), title).size(font_size::SMALL).bold().fit(head.width)).with_all(count);
    // A higher sheet would have no more room.
    let (owner, omitted) = (item.id.clone(), if model.is_sheet { 0 } else { earlier as u64 });
    picture.add(item.omitting(omitted, "record").label(format!("{title} {list}")));
    let left = row.x + if earlier > 0 { EARLIER_WIDTH } else { 0.0 };
    for (place, (source, entry)) in outputs.iter().enumerate().skip(earlier) {
        let is_repeat = outputs[..place].iter().any(|(other, _)| other == source);
        let cell = Area { x: left + (place - earlier) as f32 * (width + gap::TIGHT), width, ..row };
        let tag = font::fit(&tags[place], font_size::SMALL, Face::Bold, width - 4.0);
        let tone = if model.colors_keys { model.run.keys.of(entry.record.key_text.as_deref()).tone } else { Tone::Dim };
        let pill = marks::pill(cell, &tag, font_size::SMALL, if is_repeat { Tone::Bad } else { tone }, is_repeat);
        let id = format!("{owner}:{}.{}@{}", entry.record.id.producer, entry.record.id.number, entry.offset);
        picture.add(Item::new(id).with_all(pill));
    }
}
