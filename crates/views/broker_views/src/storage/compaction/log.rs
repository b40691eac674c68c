//! Draws a compacted log, with a lane for each segment and a column for each offset.

use engine::transaction::MarkerKind;
use parts::record::{self, LARGE_FROM, Record as Tile, State, VALUE_FROM};
use parts::{lane, wire};
use picture::Icon;
use picture::marks::KeyStyle;
use picture::{Area, Item, ItemId, Part, Picture, Shade, Tone, curve, point};
use units::grouped;
use viewkit::{Font, logs};

use crate::storage::model::Model;
use crate::storage::segment;
use analysis::storage::slots::{Content, Slot};

/// On a narrower tile, the sign of a tombstone would cover its offset.
const SIGN_FROM: f32 = 36.0;
/// The height of a segment's title, and of the line of offsets.
const TITLE: f32 = 24.0;
const NUMBERS: f32 = 14.0;
/// The minimum margin on each side of a record.
pub const MARGIN: f32 = 3.5;

/// The columns of the log.
#[derive(Clone, Copy)]
pub struct Grid<'a> {
    pub area: Area,
    /// The offset of the first column.
    pub first: u64,
    /// Whether this line continues a previous line.
    pub is_continued: bool,
    /// Whether to draw arrows from removed records to the records that replace them. False if the log wraps.
    pub has_arcs: bool,
    /// The minimum width of each column. Spare width is shared equally.
    pub widths: &'a [f32],
}

impl Grid<'_> {
    /// Returns the extra width that is added to each column.
    fn spare(&self) -> f32 {
        (self.area.width - self.widths.iter().sum::<f32>()) / self.widths.len() as f32
    }

    /// The offset after the last column.
    pub fn end(&self) -> u64 {
        self.first + self.widths.len() as u64
    }

    /// Returns the id for an item, such as a segment, that starts at offset `start`. If the item continues from an
    /// earlier line, the id gets a suffix so that it stays unique.
    pub fn id(&self, id: String, start: u64) -> String {
        if !self.is_continued || start >= self.first { id } else { format!("{id}:{}", self.first) }
    }

    /// Returns the area of the visible columns for the offsets `first..end`.
    pub fn span(&self, first: u64, end: u64) -> Area {
        let x = |offset: u64| {
            let before = &self.widths[..(offset.clamp(self.first, self.end()) - self.first) as usize];
            self.area.x + self.spare() * before.len() as f32 + before.iter().sum::<f32>()
        };
        Area::new(x(first), self.area.y, x(end) - x(first), self.area.height)
    }

    /// The area of the record at an offset. The arrows run below it.
    pub fn chip(&self, offset: u64) -> Area {
        let room = self.span(offset, offset + 1).split_top(TITLE + NUMBERS, 0.0).1.split_bottom(6.0, 0.0).1;
        let is_large = self.widths.iter().all(|width| self.spare() >= width / 2.0);
        let share = if self.has_arcs { 0.66 } else { 1.0 };
        let height =
            (room.height * share).clamp(VALUE_FROM, if is_large { LARGE_FROM - 4.0 } else { VALUE_FROM + 4.0 });
        Area { height, ..room }.inset((MARGIN + self.spare() * 0.2).min(9.0), 0.0)
    }
}

pub fn draw_segments(picture: &mut Picture, model: &Model<'_>, grid: Grid<'_>) {
    let segments = &model.log.segments;
    let end = model.log.log_end_offset;
    let ends = segments.iter().skip(1).map(|next| next.base_offset).chain([end + 1]);
    for (segment, end) in segments.iter().zip(ends).filter(|(it, end)| grid.span(it.base_offset, *end).width > 0.0) {
        let base = segment.base_offset;
        let (word, name, tone) = segment::state_of(segment);
        let area = grid.span(base, end).inset(1.25, 0.0);
        let title = format!("{word} segment");
        let body = lane::track(area, lane::State::Plain);
        let is_continued = grid.is_continued && base < grid.first;
        let wordings = if is_continued { ["The segment continues", "Continued"] } else { [&*title, word] };
        let badge = segment::badge(segment, Area { height: TITLE, ..area.inset(10.0, 0.0) }, &wordings);
        let item = Item::new(grid.id(format!("segment:{base}"), base)).with(body).with_all(badge);
        picture.add(item.named(name, tone).label(format!("{title} {base}")).inside(model.id()));
    }
    if (grid.first..grid.end()).contains(&end) {
        picture.add(Item::new("next").with(Part::circle(grid.chip(end).center(), 2.5).fill(Tone::Wire)));
    }
}

pub fn draw_slots(picture: &mut Picture, model: &Model<'_>, grid: Grid<'_>, slots: &[Slot]) {
    for (place, slot) in slots.iter().enumerate().filter(|(_, slot)| (grid.first..grid.end()).contains(&slot.offset)) {
        let offset = slot.offset;
        let area = grid.chip(slot.offset);
        let number = Font::SMALL.text(area.at(0.5, 0.0).offset(0.0, -NUMBERS / 2.0 - 1.0), grouped(offset));
        picture.add(Item::new(format!("number:{offset}")).with(number.dim().middle()));
        // A gap keeps the color of its key only while a later record still has that key.
        let is_key_stored = slots[place..].iter().any(|other| !other.is_gap() && other.key() == slot.key());
        let item = record(model, slot, area, is_key_stored);
        picture.add(item.named(format!("offset:{offset}"), Tone::Ink).inside(model.id()));
        let newer = slots[place + 1..].iter().find(|other| other.key().is_some() && other.key() == slot.key());
        let is_replaced = slot.is_gap() && is_key_stored && offset >= model.log.log_start_offset;
        if grid.has_arcs
            && is_replaced
            && let Some(newer) = newer
        {
            picture.add(arc(model, grid, slot, newer));
        }
    }
    for offset in model.log.log_end_offset.max(grid.first)..grid.end() {
        logs::keep_name(picture, &format!("record:{offset}"), grid.chip(offset), Tone::Ink);
    }
}

/// Draws a record with its key above its value, or a gap if the record was removed.
pub fn record(model: &Model<'_>, slot: &Slot, area: Area, is_key_stored: bool) -> Item {
    let offset = slot.offset;
    let style = model.run.keys.of(slot.key());
    let tone = style.tone;
    let key = logs::key_label(slot.key());
    let value = slot.value();
    // Show a numeric value as "=5", because a bare number could be mistaken for an offset.
    let marked = if value.parse::<i64>().is_ok() { format!("={value}") } else { value.to_owned() };
    let tile = Tile { value: vec![marked, value.to_owned()], ..Tile::new(key, style) };

    // A gap stays in place. Anything that is stored drops in from above, and falls out when it is removed.
    let item = Item::new(format!("record:{offset}")).named(format!("record:{offset}"), tone);
    let item = item.of_record(picture::RecordPlace::new(&model.name, offset));
    let item = match &slot.content {
        Content::Gap(known) => {
            // A user who has erased a key must find no trace of it.
            let is_erased = !is_key_stored && model.has_buttons();
            let outline =
                Tile { style: if is_key_stored { style } else { KeyStyle::KEYLESS }, ..tile }.in_state(State::Outline);
            return Item { id: format!("gap:{offset}"), ..item }
                .with_all(if known.is_some() && !is_erased { outline.parts(area) } else { lane::gone(area, &[]) })
                .named("gap", Tone::Dim)
                .label(format!("Offset {offset}: removed"));
        }
        Content::Opaque => item.with_all(Tile::new("", style).parts(area)).label(format!("Offset {offset}: a record")),
        Content::Marker(kind) => {
            let marker = record::marker(area, *kind == MarkerKind::Commit);
            item.with_all(marker).label(format!("Offset {offset}: transaction marker"))
        }
        Content::Record { .. } if slot.is_tombstone() => {
            let sign = (area.width >= SIGN_FROM).then_some((Icon::Cross, Tone::Ink));
            let item = item.with_all(Tile { sign, ..tile }.in_state(State::Pale).parts(area));
            item.named("tombstone", Tone::Dim).label(format!("Offset {offset}: tombstone for {key}"))
        }
        Content::Record { .. } => item.with_all(tile.parts(area)).label(format!("Offset {offset}: {key} = {value}")),
    };
    let item = item.named(ItemId::key(key), tone).floating();
    item.enters_from(area.center().offset(0.0, -60.0)).exits_along([area.center().offset(0.0, area.height + 70.0)])
}

/// Draws an arrow from a removed record to the next record with the same key.
fn arc(model: &Model<'_>, grid: Grid<'_>, from: &Slot, to: &Slot) -> Item {
    let start = grid.chip(from.offset).at(0.65, 1.0).offset(0.0, 2.0);
    let end = grid.chip(to.offset).at(0.35, 1.0).offset(0.0, 3.0);
    let room = (grid.area.bottom() - start.y - 2.0).max(4.0);
    let low = start.y + room * (0.6 + 0.2 * (to.offset - from.offset) as f32).min(1.25);
    let way = curve([start, point(start.toward(end, 0.15).x, low), point(start.toward(end, 0.85).x, low), end]);
    let color = model.run.keys.of(from.key()).tone.shade(Shade::Edge);
    Item::new(format!("arc:{}", from.offset)).with_all(wire::moving(way, color)).cause()
}
