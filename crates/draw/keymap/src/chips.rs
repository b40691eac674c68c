//! Draws each key in its column: its chip, the outline and arrow that it leaves behind, and its records.

use parts::record::{self, Record, State};
use parts::wire;
use std::collections::BTreeMap;

use messages::tr;
use picture::font::{self, Face};
use picture::{Area, Item, Part, Picture, Point, Shade, Swatch, Text, Tone, point, text};

use crate::grid::{Column, DOTS_MAX, Grid};
use crate::outcome::{Change, Outcome, Placed};
use crate::{lanes, wording};

/// Records that are drawn in all.
const DOTS_TOTAL_MAX: usize = 96;

/// `origin` is where records come from. `waiting_y` places the keys that have not reached their partition.
pub fn add(
    picture: &mut Picture,
    outcome: &Outcome<'_>,
    grid: &Grid,
    origin: Point,
    waiting_y: &dyn Fn(usize) -> Option<f32>,
) {
    // A key that changed rows leaves an outline behind. Its arrow appears once the key has arrived.
    let mut dots = Vec::new();
    for column in &grid.columns {
        let cell =
            Cell { grid, column, placed: &outcome.keys[column.key], is_selected: column.key == outcome.selected };
        let waiting_y = waiting_y(column.key);
        if grid.row_of(cell.placed.now) != grid.row_of(cell.placed.before) {
            picture.add(cell.outline());
            if waiting_y.is_none() {
                picture.add(cell.arrow(outcome.change));
            }
        }
        let lift = waiting_y.map_or(0.0, |y| y - grid.center(column, cell.placed.now).y);
        picture.add(cell.chip(outcome).moved(0.0, lift));
        if column.is_named && grid.span == 1 {
            dots.extend(cell.records(origin));
        }
    }

    // The legend lists only what the picture contains.
    if outcome.moved > 0 {
        let label =
            if outcome.change == Change::Comparison { tr!("Compared partition") } else { tr!("Previous partition") };
        picture.explain(Swatch::Outline, Tone::Dim, label);
    }
    if !dots.is_empty() {
        picture.explain(Swatch::Dot, Tone::Dim, tr!("A record that was sent (up to {limit} shown)", limit = DOTS_MAX));
    }
    if grid.overflow.is_some() && outcome.moved > 0 {
        picture.explain(Swatch::Filled, Tone::Accent, tr!("More keys that changed partition"));
    }

    // The dots are added last, so that they lie on top of the chips.
    dots.into_iter().take(DOTS_TOTAL_MAX).for_each(|dot| picture.add(dot));
}

/// Returns the part of an item's id that stands for a partition.
fn place_id(partition: Option<u32>) -> String {
    partition.map_or_else(|| "no fixed partition".to_owned(), |partition| format!("partition {partition}"))
}

struct Cell<'a> {
    grid: &'a Grid,
    column: &'a Column,
    placed: &'a Placed<'a>,
    is_selected: bool,
}

impl Cell<'_> {
    fn area(&self, partition: Option<u32>) -> Area {
        let height = if self.column.is_named { self.grid.chip_height } else { self.column.chip_width };
        Area::around(self.grid.center(self.column, partition), self.column.chip_width, height)
    }

    fn parts(&self, area: Area, state: State) -> Vec<Part> {
        let key = self.placed.key;
        Record::new(key.shown(), key.style).in_state(state).parts(area)
    }

    /// In a row of several partitions, says under a chip which of them it is in.
    fn tag(&self, area: Area, from: Option<u32>, partition: Option<u32>) -> Text {
        let tagged = if self.grid.span > 1 { partition } else { None };
        let wordings = match (from, tagged) {
            (Some(from), Some(to)) if from != to => {
                // Translators: A key moved from one partition to another. There is room for about 8 characters.
                vec![tr!("P{from} to P{to}"), tr!("{from} to {to}" as "partitions"), format!("P{to}")]
            }
            (_, Some(partition)) => vec![format!("P{partition}")],
            (_, None) => Vec::new(),
        };
        let words = font::first_that_fits(&wordings, 12.0, Face::Sans, area.width + 2.0);
        let at = if words.is_empty() { area.center() } else { area.at(0.5, 1.0).offset(0.0, 11.0) };
        text(at, words).size(12.0).dim().middle()
    }

    fn chip(&self, outcome: &Outcome<'_>) -> Item {
        let Placed { key, now, before } = *self.placed;

        // If some keys moved, the keys that stayed are toned down.
        let state = if outcome.moved > 0 && now == before && !self.is_selected { State::Pale } else { State::Settled };

        // A key that moved within its row has no arrow, so its tag also names the previous partition.
        let area = self.area(now);
        let row = self.grid.row_of(now);
        let before_in_row = if self.grid.row_of(before) == row { before } else { None };
        let ring = Part::rect(area.inset(-2.5, -2.5), record::corner(area) + 2.5).stroke(Tone::Accent, 2.0);
        let item = Item::new(key.id())
            .with_all(self.parts(area, state))
            .with(ring.opacity(if self.is_selected { 1.0 } else { 0.0 }))
            .with(self.tag(area, before_in_row, now))
            .named(key.id(), key.style.tone)
            .label(wording::key_label(self.placed, outcome.change))
            .inside(lanes::id(outcome, &self.grid.rows[row]))
            .selectable()
            .floating()
            .cause();
        if now == before { item } else { item.enters_from(self.area(before).center()) }
    }

    fn outline(&self) -> Item {
        let Placed { key, before, .. } = *self.placed;
        let area = self.area(before);
        let area = area.inset(0.0, ((area.height - 24.0) / 4.0).clamp(0.0, 3.0));
        Item::new(format!("outline:{}:{}", place_id(before), key.text))
            .with_all(self.parts(area, State::Outline))
            .with(self.tag(area, None, before))
            .named("outlines", Tone::Dim)
            .cause()
    }

    /// In a comparison the key is in both places, so a plain line joins them.
    fn arrow(&self, change: Change) -> Item {
        let Placed { key, now, before } = *self.placed;
        let from = self.area(before);
        let to = self.area(now);
        let is_down = from.y < to.y;
        let (upper, lower) = if is_down { (from, to) } else { (to, from) };
        let top = upper.bottom() + if self.grid.span > 1 { 17.0 } else { 0.0 };
        let bottom = lower.y;
        let clearance = ((bottom - top - 6.0) / 2.0).clamp(0.0, if self.is_selected { 6.0 } else { 4.0 });
        let ends = if is_down { [top, bottom - clearance] } else { [bottom, top + clearance] };
        let points = Vec::from(ends.map(|y| point(self.column.x, y)));
        let [line, head] = wire::moving(points, key.style.tone.shade(Shade::Edge));
        let head = (change != Change::Comparison).then_some(head);
        let route = format!("{}:{}", place_id(before), place_id(now));
        Item::new(format!("arrow:{route}:{}", key.text)).with(line).with_all(head).cause()
    }

    /// A dot per record, on the top edge of the key's place in that partition. Dots stay when the key moves, and get
    /// the key's name if it has neither a chip nor an outline there.
    fn records(&self, origin: Point) -> Vec<Item> {
        let Placed { key, now, before } = *self.placed;
        let mut counts: BTreeMap<u32, usize> = BTreeMap::new();
        key.records.iter().for_each(|partition| *counts.entry(*partition).or_default() += 1);
        counts.retain(|partition, _| self.grid.rows.iter().any(|row| row.partitions.contains(partition)));
        let radius = (self.grid.chip_height / 5.5).clamp(3.5, 5.5);
        let mut items = Vec::new();
        for (partition, count) in counts {
            let area = self.area(Some(partition));
            if ![now, before].contains(&Some(partition)) {
                let name = text(area.center(), key.shown()).size(12.0).tone(key.style.tone).middle().fit(area.width);
                // The key's arrow may pass through this partition.
                let ground = Part::rect(area, (area.height * 0.3).min(10.0)).fill(Tone::Panel);
                items.push(Item::new(format!("history:{partition}:{}", key.text)).with(ground).with(name));
            }
            items.extend((0..count.min(DOTS_MAX)).map(|index| {
                let at = area.at(1.0, 0.0).offset(-radius * (1.7 + index as f32 * 2.2), -1.0);
                let dot = Part::circle(at, radius).fill(key.style.tone).stroke(Tone::Panel, 1.0);
                Item::new(format!("record:{partition}:{index}:{}", key.text)).with(dot).enters_from(origin).floating()
            }));
        }
        items
    }
}
