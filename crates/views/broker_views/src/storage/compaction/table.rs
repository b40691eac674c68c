//! Tables of one value per key: the latest in the log, and those that a consumer has received.

use std::collections::BTreeMap;

use moves::actions;
use moves::actions::Verb;
use picture::{Area, Face, Item, ItemId, Part, Picture, Shade, Tone, marks, text};
use viewkit::{Offers, font_size, gap, logs};

use super::slots::{Content, Slot};
use crate::storage::model::Model;
use crate::storage::widgets::{line, note};

const ROWS_WIDTH: f32 = 420.0;

#[derive(Default)]
pub struct Table<'a> {
    /// The value, which is `None` for a deleted key, and the offset of its record.
    values: BTreeMap<&'a str, (Option<&'a str>, u64)>,
    /// Keys that it still holds, although their tombstones have come and gone.
    pub stale: Vec<&'a str>,
}

impl<'a> Table<'a> {
    /// What a new consumer would build from these records.
    pub fn latest(slots: &'a [Slot]) -> Table<'a> {
        let mut table = Table::default();
        for slot in slots {
            if let (Some(key), Content::Record { record, counts: true, .. }) = (slot.key(), &slot.content) {
                let value = (!slot.is_tombstone()).then(|| record.value.as_deref().unwrap_or("…"));
                table.values.insert(key, (value, slot.offset));
            }
        }
        table
    }

    /// What the partition's first consumer has built from its recent records.
    pub fn received(model: &Model<'a>, slots: &[Slot]) -> Table<'a> {
        let (mut table, name) = (Table::default(), model.consumer().map(|(name, _)| name));
        let consumer = model.run.snapshot.consumers.iter().rfind(|it| Some(&*it.name) == name);
        let reads = consumer.into_iter().flat_map(|consumer| consumer.recent.iter().rev());
        for read in reads.filter(|it| it.topic == model.log.topic && it.partition == model.log.partition) {
            let Some(key) = logs::key_of(&read.record).filter(|key| !table.values.contains_key(key)) else { continue };
            let value = read.record.value.as_deref().or((read.record.value_size > 0).then_some("…"));
            let is_gone = slots.iter().any(|slot| slot.offset == read.offset && slot.is_gap())
                && slots.iter().all(|slot| slot.is_gap() || slot.key() != Some(key));
            table.stale.extend((value.is_some() && is_gone).then_some(key));
            table.values.insert(key, (value, read.offset));
        }
        table
    }

    /// As the consumer's table, with a button that pauses the consumer.
    pub fn draw_received(&self, picture: &mut Picture, model: &Model<'_>, mut area: Area) {
        let Some((name, _)) = model.consumer() else { return };
        let (label, row) = (model.input.subject.label(name), area.split_top(26.0, 0.0).0);
        let offers = Offers::of(model.input, |state| actions::consumer(state, name)).on(ItemId::consumer(name));
        let rest = offers.place(picture, ("table", label), &[&[Verb::StopPolling, Verb::ResumePolling]], row, 100.0);
        if area.height < 52.0 {
            area.width = rest.width;
        }
        self.draw(picture, model, "table", [&format!("{label}'s own table"), "Read"], area, area.bottom());
    }

    /// With a row for each key, down to `floor`. Returns where it ends.
    pub fn draw_rows(&self, picture: &mut Picture, model: &Model<'_>, first: Area, floor: f32) -> f32 {
        let mut row = Area::around(first.center(), first.width.min(ROWS_WIDTH), first.height);
        let cells = |id: &str, row: Area, words: [&str; 3], tone: Tone| {
            let mut item = Item::new(id).label(words.join(", "));
            for (column, words) in words.into_iter().enumerate() {
                let cell = row.column(column, 3, 0.0).inset(1.0, 1.0);
                let words = text(cell.center(), words).size(font_size::BODY).bold().middle().tone(tone);
                item = item.with(Part::rect(cell, 4.0).fill(tone.shade(Shade::Tint))).with(words.fit(cell.width - 4.0));
            }
            item
        };
        let (total, room) = (self.values.len(), ((floor - row.bottom()) / row.height) as usize);
        let keys = if room < total { format!("{room} of {}", units::count(total, "key")) } else { "Key".to_owned() };
        let head = cells("latest", row, [&keys, "Latest value", "At offset"], Tone::Dim).named("latest", Tone::Ink);
        picture.add(head.omitting(total.saturating_sub(room) as u64, "key").inside(model.id()));
        for (&key, (value, offset)) in self.values.iter().take(room) {
            row.y += row.height;
            let words = [key, value.unwrap_or("(deleted)"), &units::grouped(*offset)];
            picture
                .add(cells(&format!("latest:{key}"), row, words, model.run.keys.of(Some(key)).tone).inside("latest"));
        }
        row.bottom()
    }

    /// Continues on further lines down to `floor`. Returns where it ends.
    pub fn draw(
        &self,
        picture: &mut Picture,
        model: &Model<'_>,
        id: &str,
        titles: [&str; 2],
        area: Area,
        floor: f32,
    ) -> f32 {
        let (row, heading) = match area.height > 40.0 {
            true => area.split_bottom(26.0, gap::TIGHT),
            false => area.split_right(area.width - 54.0, gap::SMALL),
        };
        let title =
            line(heading.at(0.0, 0.5), &titles, font_size::SMALL, Face::Bold, heading.width.min(area.width - 130.0));
        let item = Item::new(id).with(Part::rect(area, 8.0)).with(title).named(id, Tone::Ink);
        picture.add(item.label(titles[0]).inside(model.id()));
        let (mut room, total, size) = (row, self.values.len(), if row.width >= 560.0 { 14.0 } else { 12.0 });
        for (place, (key, (value, _))) in self.values.iter().enumerate() {
            let is_stale = self.stale.contains(key);
            let words = value.map_or(format!("{key} deleted"), |value| format!("{key}={value}"));
            let (words, tone) = match is_stale {
                true => (format!("{words} stale"), Tone::Bad),
                false => (words, value.map_or(Tone::Dim, |_| model.run.keys.of(Some(key)).tone)),
            };
            let width =
                (marks::pill_width(&words, size) + size * 2.0 - 28.0).min(if model.is_diagram { 220.0 } else { 160.0 });
            let needed = width + if place + 1 < total { 32.0 } else { 0.0 };
            if needed > room.width && room.bottom() + gap::SMALL + row.height <= floor {
                room = Area { y: room.bottom() + gap::SMALL, ..row };
            }
            if needed > room.width {
                let more = [format!("{} more", total - place), format!("+{}", total - place)];
                picture.add(Item::new(format!("{id}-more")).omitting((total - place) as u64, "key").with(note(
                    room.at(0.0, 0.5),
                    &more,
                    room.width,
                )));
                break;
            }
            let chip;
            (chip, room) = room.split_left(width, size / 2.0 - 2.0);
            let item = Item::new(format!("{id}:{key}")).with_all(marks::pill(chip, &words, size, tone, is_stale));
            picture.add(item.label(words).inside(id));
        }
        room.bottom()
    }
}
