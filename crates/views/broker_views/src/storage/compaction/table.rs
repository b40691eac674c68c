//! Draws a key-value table, which shows either the latest values in the log or the values that a consumer has read.

use parts::record::{Record as Tile, State};
use std::collections::BTreeMap;

use moves::actions;
use moves::actions::Verb;
use picture::{Area, Item, ItemId, Part, Picture, Shade, Tone};
use viewkit::layout::Extent;
use viewkit::{Font, Offers, gap, shapes};

use crate::storage::model::Model;
use analysis::storage::slots::{self, Content, Received, Slot};

const LATEST: &str = "Latest value of each key";
const LINE: f32 = 28.0;
/// The width of the label that counts the hidden keys.
const MORE: f32 = 32.0;
const ROWS_WIDTH: f32 = 420.0;

#[derive(Default)]
pub struct Table<'a> {
    /// Maps each key to its value (`None` if deleted) and the offset of its record.
    values: BTreeMap<&'a str, (Option<&'a str>, u64)>,
    /// Deleted keys that remain in the table because their tombstones expired before the consumer read them.
    stale: Vec<&'a str>,
    /// The consumer that built the table.
    owner: Option<&'a str>,
}

impl<'a> Table<'a> {
    /// Returns the table that the consumer has built if the optional `table` layer was requested. Otherwise, returns a
    /// table of the latest values in the log.
    pub fn shown(model: &Model<'a>, slots: &'a [Slot]) -> Table<'a> {
        if model.input.subject.names_layer("table")
            && let Some((name, _)) = model.consumer()
        {
            let Received { values, stale } = slots::received(model, slots);
            return Table { values, stale, owner: Some(name) };
        }
        let mut table = Table::default();
        for slot in slots {
            if let (Some(key), Content::Record { record, counts: true, .. }) = (slot.key(), &slot.content) {
                let value = (!slot.is_tombstone()).then(|| record.value.as_deref().unwrap_or("…"));
                table.values.insert(key, (value, slot.offset));
            }
        }
        table
    }

    /// Returns the table's height if it is drawn with one row per key. That form is used only if the `table` layer was
    /// requested and there is no consumer.
    fn rows_height(&self, model: &Model<'_>) -> Option<f32> {
        (model.input.subject.names_layer("table") && !model.has_consumers())
            .then_some((self.values.len() + 1) as f32 * LINE)
    }

    /// Returns the table's minimum and preferred height. For a consumer's table, the preferred height includes a line
    /// for the title and button.
    pub fn extent(&self, model: &Model<'_>, width: f32) -> Extent {
        let indent = if self.owner.is_some() { width } else { Font::SMALL_BOLD.width(latest_title(model)) };
        let last = self.places(Area::new(0.0, 0.0, width, LINE), indent).pop();
        Extent::new(LINE, self.rows_height(model).or(last.map(Area::bottom)).unwrap_or(LINE))
    }

    fn words(&self, key: &str) -> String {
        let state = if self.stale.contains(&key) { " stale" } else { "" };
        self.values[key].0.map_or(format!("{key} deleted"), |value| format!("{key}={value}{state}"))
    }

    /// Returns the area of each key. Keys start at `indent` on the first line and wrap as needed.
    fn places(&self, first: Area, indent: f32) -> Vec<Area> {
        let mut place = Area { width: indent, ..first };
        let next = |(nth, key): (usize, &&str)| {
            let room = first.width - if nth < self.values.len() { MORE } else { 0.0 };
            let x = place.right() + gap::SMALL;
            let width = (Font::SMALL_BOLD.width(&self.words(key)) + 20.0).min(room);
            place = if x + width <= first.x + room {
                Area { x, width, ..place }
            } else {
                Area { y: place.bottom(), width, ..first }
            };
            place
        };
        (1..).zip(self.values.keys()).map(next).collect()
    }

    pub fn draw(&self, picture: &mut Picture, model: &Model<'_>, area: Area) {
        let mut first = Area { height: LINE, ..area };
        if self.rows_height(model).is_some_and(|height| height <= area.height + 0.1) {
            return self.draw_rows(picture, model, first);
        }

        // Without a row for each key, the table is a title followed by tiles. A consumer's table also has a button.
        let mut id = "latest";
        let mut label = LATEST.to_owned();
        let mut title = Font::SMALL_BOLD.left(first, &[latest_title(model)]);
        let is_below = self.owner.is_some() && area.height > LINE;
        if let Some(name) = self.owner {
            let owner = model.input.subject.label(name);
            let verbs = [Verb::StopPolling, Verb::ResumePolling];
            let offers = Offers::of(model.input, |state| actions::consumer(state, name)).on(ItemId::consumer(name));
            let rest = offers.place(picture, ("table", owner), &[&verbs], first.inset(0.0, 1.0), 100.0);
            id = "table";
            label = format!("{owner}'s own table");
            title = Font::SMALL_BOLD.fit(
                title.at,
                &[&*label, "Read"],
                rest.width / if is_below || self.values.is_empty() { 1.0 } else { 3.0 },
            );
            first.width = if is_below { first.width } else { rest.width };
        }

        // The tiles start after the title, or on the next line if the title has a line of its own.
        let mut last = Area { width: if is_below { first.width } else { title.width() }, ..first };
        picture.add(
            Item::new(id).with(Part::rect(area, 8.0)).with(title).named(id, Tone::Ink).label(label).inside(model.id()),
        );

        // The keys that do not fit are counted after the last tile.
        for (nth, (place, (key, (value, _)))) in
            self.places(first, last.width).into_iter().zip(&self.values).enumerate()
        {
            if place.center().y > area.bottom() {
                let room = Area { y: last.y, ..first }.split_left(last.right() - first.x, gap::TIGHT).1;
                return picture.add(shapes::omitted(&format!("{id}-more"), room, &[(self.values.len() - nth, "key")]));
            }
            let words = self.words(key);
            let state = match value {
                _ if self.stale.contains(key) => State::Lost,
                Some(_) => State::Settled,
                None => State::Outline,
            };
            let tile = Tile::new(&words, model.run.keys.of(Some(key))).in_state(state).parts(place.inset(0.0, 2.0));
            picture.add(Item::new(format!("{id}:{key}")).with_all(tile).label(words).inside(id));
            last = place;
        }
    }

    fn draw_rows(&self, picture: &mut Picture, model: &Model<'_>, first: Area) {
        let words = self.values.iter().flat_map(|(key, (value, _))| [*key, value.unwrap_or_default()]);
        let width = ROWS_WIDTH.max(3.0 * (Font::BODY_BOLD.widest(words) + gap::LARGE));
        let mut row = Area::around(first.center(), first.width.min(width), first.height);
        let cells = |id: &str, row: Area, words: [&str; 3], tone: Tone| {
            let mut item = Item::new(id).label(words.join(", "));
            for (column, words) in words.into_iter().enumerate() {
                let cell = row.column(column, 3, 0.0).inset(1.0, 1.0);
                let words = Font::BODY_BOLD.text(cell.center(), words).middle().tone(tone);
                item = item.with(Part::rect(cell, 4.0).fill(tone.shade(Shade::Wash))).with(words.fit(cell.width - 4.0));
            }
            item
        };
        let head = cells("latest", row, ["Key", "Latest value", "At offset"], Tone::Dim).named("latest", Tone::Ink);
        picture.add(head.inside(model.id()));
        for (&key, (value, offset)) in &self.values {
            row.y += row.height;
            let words = [key, value.unwrap_or("(deleted)"), &units::grouped(*offset)];
            picture
                .add(cells(&format!("latest:{key}"), row, words, model.run.keys.of(Some(key)).tone).inside("latest"));
        }
    }
}

fn latest_title(model: &Model<'_>) -> &'static str {
    if model.input.size.is_narrow() { "Latest" } else { LATEST }
}
