//! The margin at the end of each lane, with an outline for every key that the other run has in that partition.

use messages::{tr, trn};
use ordering::Order;
use picture::marks::{self, Emphasis};
use picture::{Area, Dash, Item, ItemId, Part, Picture, Shade, Swatch, Tone};

use super::records::{MovedKeys, select};
use super::{MovedKey, arrow};
use crate::labels::Space;
use crate::logs::Lane;
use crate::{Find, Font, Input, font_size, logs};

/// The name by which lessons refer to all outlines.
pub const NAME: &str = "before";
/// A narrower lane needs all of its width for its records.
const LANE_WIDTH_MIN: f32 = 220.0;
/// The room between the records and the outlines, in which the arrow runs.
pub(super) const GUTTER: f32 = 16.0;
/// The room that the outlines' caption needs above the first lane.
pub const CAPTION_HEIGHT: f32 = 22.0;
const PADDING: f32 = 5.0;
/// The least height of an outline with its gap, and the least and greatest without.
const PITCH_MIN: f32 = 18.0;
const OUTLINE_MIN: f32 = 14.5;
const OUTLINE_MAX: f32 = 24.0;
const ROWS_MAX: usize = 3;
const COLUMNS_MAX: usize = 3;
/// How many keys are measured for the margin's width.
const MEASURED_MAX: usize = 32;

/// The end of one lane.
#[derive(Clone, Copy, Debug)]
pub struct Margin<'a> {
    pub topic: &'a str,
    pub partition: u32,
    /// It includes the gutter.
    pub area: Area,
    /// The width before `area` that no record of this lane will take.
    pub spare: f32,
}

/// A key in its partition of the other run.
struct Outline<'a> {
    entry: &'a MovedKey,
    records: u64,
}

impl MovedKeys {
    /// The width that each lane leaves free at its end.
    pub fn margin_width(&self, lane_width: f32) -> f32 {
        if !self.has_any() || lane_width < LANE_WIDTH_MIN {
            return 0.0;
        }
        (GUTTER + self.column_width()).min(lane_width * 0.27)
    }

    /// One outline for each key that the other run has in a partition.
    fn outlines(&self, topic: &str, partition: u32) -> Vec<Outline<'_>> {
        let mut outlines: Vec<Outline<'_>> = Vec::new();
        for entry in self.keys.moved.iter().filter(|entry| entry.before == partition && *entry.topic == *topic) {
            // The entries of one key are neighbors.
            match outlines.last_mut().filter(|last| last.entry.bytes == entry.bytes) {
                Some(last) => last.records += entry.records,
                None => outlines.push(Outline { entry, records: entry.records }),
            }
        }
        outlines
    }

    /// The width of an outline with the gap after it.
    fn column_width(&self) -> f32 {
        let measured = self.keys.moved.iter().take(MEASURED_MAX);
        let widest = Font::SMALL.widest(measured.map(|entry| Outline { entry, records: entry.records }.words()));
        (widest + 10.0 + PADDING).clamp(56.0, 134.0)
    }
}

impl Outline<'_> {
    /// "alice × 3".
    fn words(&self) -> String {
        let key = logs::key_label(Some(&self.entry.key));
        if self.records > 1 { format!("{key} × {}", self.records) } else { key.to_owned() }
    }
}

/// Draws the outlines, their caption and the arrow of the selected key. The records must be in the picture already.
///
/// `caption` is the line above the first margin.
pub fn draw_margins(
    picture: &mut Picture,
    input: &Input<'_>,
    moved: &MovedKeys,
    margins: &[Margin<'_>],
    caption: Option<Area>,
) {
    let is_card = |id: &str| matches!(id.parse(), Ok(ItemId::Producer(_) | ItemId::Consumer(_)));
    let cards = picture.items.iter().filter(|item| is_card(&item.id)).map(|item| item.bounds());
    let space = Space::between_words(picture).avoiding(cards).avoiding_arrows(picture);
    let mut source = None;
    for margin in margins.iter().filter(|margin| margin.area.width > 0.0) {
        source = draw_outlines(picture, input, moved, margin).or(source);
    }
    if picture.tone_of(NAME).is_none() {
        return;
    }

    // The caption ends where the margins end, and is shortened until it touches no card, arrow or other text.
    let captions = caption.into_iter().flat_map(|line| {
        let wordings = input.was_here().into_iter();
        wordings.map(move |words| Font::SMALL.text(line.at(1.0, 0.5).offset(-PADDING, 0.0), words).dim().end())
    });
    let fits = |words: &picture::Text| {
        space.is_free(words.bounds()) && picture.controls.iter().all(|control| !control.area.overlaps(words.bounds()))
    };
    match captions.into_iter().find(fits) {
        Some(words) => picture.add(Item::new("before-caption").with(words)),
        None => picture.explain(Swatch::Outline, Tone::Dim, &input.was_here()[0]),
    }

    let points = source.zip(moved.selected()).and_then(|(outline, entry)| arrow::route(picture, outline, entry));
    if let (Some(points), Some(entry)) = (points, moved.selected()) {
        let tone = input.run().keys.of(Some(&entry.key)).tone;
        let line = Part::arrow(points, tone, 1.5);
        picture.add(Item::new(format!("before-arrow:{}", entry.key)).with(line));
    }
}

/// [`draw_margins`] for lanes whose rows end [`MovedKeys::margin_width`] early.
pub fn draw_lane_margins(picture: &mut Picture, input: &Input<'_>, moved: &MovedKeys, lanes: &[Lane<'_>]) {
    if !moved.has_any() {
        return;
    }
    let mut margins = Vec::new();
    for lane in lanes {
        let log = &lane.log;
        let (area, rest) = lane.area.split_right(moved.margin_width(lane.area.width), 0.0);
        let mut spare = lane.free_slots().next().filter(|_| log.state.is_some()).map_or(0.0, |free| area.x - free.x);

        // A view may have written into the empty slots.
        let id = log.id();
        for item in picture.items.iter().filter(|item| item.parent.as_ref() == Some(&id)) {
            spare = spare.min(area.x - item.bounds().right()).max(0.0);
        }
        margins.push(Margin { topic: log.topic, partition: log.number, area, spare });

        if let Some(note) = former_note(input, moved, log.topic, log.number, rest) {
            picture.add(note);
        }
    }

    let caption = lanes.first().map(|lane| Area { y: lane.area.y - CAPTION_HEIGHT + 2.0, height: 18.0, ..lane.area });
    draw_margins(picture, input, moved, &margins, caption);
}

/// Says why a lane is there although its partition is not. `None` unless only the other run has the partition.
pub fn former_note(input: &Input<'_>, moved: &MovedKeys, topic: &str, number: u32, area: Area) -> Option<Item> {
    let has_outlines = moved.keys.moved.iter().any(|entry| entry.before == number && *entry.topic == *topic);
    if !has_outlines || input.run().last.partition(topic, number).is_some() {
        return None;
    }
    let partition = input.run().partition_name(topic, number);
    let named = input.compared_titles().map(|[setting, _]| tr!("{partition} exists only with {setting}"));
    let wordings = named.into_iter().chain([tr!("{partition} does not exist"), partition.clone()]);
    let line = area.inset(10.0, 0.0);
    let words = Font::SMALL.whole(line.at(0.0, 0.5), &Vec::from_iter(wordings), line.width)?.dim();
    let label = words.content();
    Some(Item::new(format!("former:{topic}-{number}")).with(words).label(label).cause())
}

/// Returns the area of the selected key's outline, if that is in this margin.
fn draw_outlines(picture: &mut Picture, input: &Input<'_>, moved: &MovedKeys, margin: &Margin<'_>) -> Option<Area> {
    let mut entries = moved.outlines(margin.topic, margin.partition);
    let lane = ItemId::partition_of(margin.topic, margin.partition).to_string();

    // If the outlines do not fit one below the other, the margin grows into the lane's empty slots.
    let rows_max = ((margin.area.height / PITCH_MIN) as usize).clamp(1, ROWS_MAX);
    let column_width = margin.area.width - GUTTER;
    let affordable = 1 + (margin.spare / column_width) as usize;
    let columns = entries.len().div_ceil(rows_max).min(affordable).clamp(1, COLUMNS_MAX);
    let growth = column_width * (columns - 1) as f32;
    let area = Area { x: margin.area.x - growth, width: margin.area.width + growth, ..margin.area };
    let (gutter, room) = area.split_left(GUTTER, 0.0);
    let divider = Part::line([gutter.at(0.75, 0.0), gutter.at(0.75, 1.0)], Tone::Panel, 2.0);
    picture.add(Item::new(format!("margin:{lane}")).with(divider).cause());

    // If not all keys fit, the last place counts the others. The selected key stands next to the gutter, for its arrow.
    let capacity = columns * rows_max;
    if entries.len() > capacity || columns > 1 {
        entries.order_by_key(|outline| !moved.is_selected(outline.entry));
    }
    let outlined = if entries.len() > capacity { (capacity - 1).max(1) } else { entries.len() };
    let hidden = entries.len() - outlined;
    let rows = entries.len().min(capacity).div_ceil(columns);
    let pitch = (room.height / rows.max(1) as f32).min(OUTLINE_MAX + 3.0);
    let height = (pitch - 3.0).max(OUTLINE_MIN);
    let place = |index: usize| {
        let column = room.column(index % columns, columns, 0.0);
        let y = room.center().y + pitch * ((index / columns) as f32 - (rows as f32 - 1.0) / 2.0);
        Area::new(column.x, y - height / 2.0, column.width - PADDING, height)
    };

    let mut selected = None;
    for (index, key) in entries.iter().take(outlined).enumerate() {
        let is_selected = moved.is_selected(key.entry);
        // A single outline counts the other keys by itself.
        let others = if capacity == 1 { hidden } else { 0 };
        let mut item = outline(input, key, place(index), others, is_selected).inside(&lane);
        if picture.item(&item.id).is_some() {
            item.id += &format!("@{lane}:{index}");
        }
        picture.add(item);
        selected = selected.or(is_selected.then(|| place(index)));
    }
    if hidden > 0 && capacity > 1 {
        let wordings = [trn!(count = hidden, "{count} more key", "{count} more keys"), format!("+{hidden}")];
        let note =
            Item::new(format!("more-before:{lane}")).with(Font::SMALL.centered(place(outlined), &wordings).dim());
        picture.add(note.label(&wordings[0]).omitting(hidden as u64, "outline").inside(&lane).cause());
    }
    selected
}

fn outline(input: &Input<'_>, outline: &Outline<'_>, area: Area, others: usize, is_selected: bool) -> Item {
    let entry = outline.entry;
    let style = input.run().keys.of(Some(&entry.key));
    let key = logs::key_label(Some(&entry.key));
    let room = area.width - 4.0;
    let words = if others > 0 {
        let count = format!(" +{others}");
        Font::SMALL.choose(&[key], room - Font::SMALL.width(&count)) + &count
    } else {
        Font::SMALL.choose(&[&outline.words(), key], room)
    };
    let mut parts = marks::key_chip(area, &words, style, font_size::SMALL, Emphasis::Ghost);
    if is_selected {
        parts[0] = parts[0].clone().stroke(style.tone.shade(Shade::Text), 1.75).dash(Dash::Dashed);
    }
    let partition = input.run().partition_name(&entry.topic, entry.before);
    let item = Item::new(format!("{NAME}:{}", entry.key)).with_all(parts).named(NAME, Tone::Dim).cause();
    let item = item.label(tr!("In the other run, {key} went to {partition}")).on_click(select(entry));
    if others > 0 { item.omitting(others as u64, "outline") } else { item }
}
