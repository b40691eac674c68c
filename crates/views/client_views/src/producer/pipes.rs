//! The wires from the producer to its lanes, and the records on their way and in those lanes.

use engine::event::Record;
use messages::trn;
use parts::record::Record as Tile;
use parts::wire::{self, Look};
use picture::marks::KeyStyle;
use picture::{Item, Picture};
use viewkit::logs::{self, Log, RecordIds};
use world::{Content, Entry};

use super::layout::{Form, Layout};
use super::model::{Model, SendPhase, SendState};

/// Every lane gets a wire, and so do the hidden partitions together. That of the chosen partition has its color.
pub fn draw_wires(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let chosen = model.partition().map(|partition| layout.index_of(partition));
    let wire = |index: usize, look: Look| wire::part(layout.pipe(index).into(), look, true);
    let others =
        (0..layout.ends.len() + usize::from(layout.other_end.is_some())).map(|index| wire(index, Look::Resting));
    picture.add(Item::new("pipes").with_all(others));
    if let Some((partition, index)) = model.partition().zip(chosen) {
        picture.add(Item::new(format!("pipe:{partition}")).with(wire(index, Look::Carrying(model.tone))));
    }
}

/// Lets this producer's records enter through their wire. Those without a key are numbered in the order of sending, so
/// that its runs on each partition can be seen.
pub fn amend(model: &Model<'_>, layout: &Layout, log: &Log<'_>, offset: u64, entry: &mut Entry) {
    let Ok(place) = log.records.binary_search_by_key(&offset, |stored| stored.offset) else { return };
    let stored = &log.records[place];
    let record = &stored.record;
    let Content::Record(tile) = &mut entry.content else { return };
    tile.prefers_value = false;
    if record.producer != model.source.producer.name {
        return;
    }
    if record.key.is_none() && model.record.is_some_and(|newest| newest.id.producer == record.id.producer) {
        let number = record.id.number + 1;
        tile.key = vec![format!("#{number}"), number.to_string(), String::new()];
        tile.value.clear();
    }

    // Only a record that was just appended travels the whole wire.
    let [start, bend, _] =
        layout.pipe(layout.index_of(log.number)).map(|at| at.offset(-layout.below.x, -layout.below.y));
    let is_newest = stored.appended.time == model.input.now && offset + 1 == log.end;
    let item = std::mem::replace(&mut entry.item, Item::new(""));
    entry.item = if is_newest { item.enters_from(start).via([bend]) } else { item.enters_from(bend) }.floating();
}

/// Draws the record at its station, and what waits in each pipe. The batch shows the newest `batched` records.
pub fn draw_travellers(picture: &mut Picture, model: &Model<'_>, layout: &Layout, batched: usize, ids: &mut RecordIds) {
    // Records that are drawn inside the producer, at a station or in the batch, must not be counted in a pipe too.
    let mut current = None;
    let mut inside = batched;
    if let (Some(record), SendState::Placed { partition, .. }) = (model.record, model.state) {
        current = Some(partition);
        if model.phase < SendPhase::Sent {
            inside = 1;
            let area = layout.passing_place(model.phase, partition);
            let chip = Tile::new(model.key_label(), model.style).parts(area);
            picture.add(Item::new(ids.claim(record)).with_all(chip).floating().cause());
        }
    }

    // Count the waiting records per pipe. All hidden partitions share one pipe.
    let mut pipes: Vec<(usize, u64, Option<&Record>)> = Vec::new();
    for bundle in &model.bundles {
        let skipped = if current == Some(bundle.partition) { inside } else { 0 };
        let index = layout.index_of(bundle.partition);
        let count = bundle.count.saturating_sub(skipped as u64);
        match pipes.iter_mut().find(|(other, ..)| *other == index) {
            Some((_, sum, _)) => *sum += count,
            None if count == 0 || (index == layout.ends.len() && layout.other_end.is_none()) => {}
            None => pipes.push((index, count, bundle.records.get(skipped).map(|(record, _)| *record))),
        }
    }

    // Each pipe gets one chip, which shows the key of a single record or the number of records.
    for (index, count, newest) in pipes {
        let only_record = if count == 1 { newest } else { None };
        let (label, style) = match only_record.map(logs::key_of) {
            Some(key) => (logs::key_label(key).to_owned(), model.run.keys.of(key)),
            None if layout.form == Form::Rows && count > 99 => ("99+".to_owned(), KeyStyle::KEYLESS),
            None if layout.form == Form::Rows => (count.to_string(), KeyStyle::KEYLESS),
            None => (format!("× {count}"), KeyStyle::KEYLESS),
        };
        let id = newest.map_or_else(|| format!("bundle:{index}"), |record| ids.claim(record));
        let area = layout.waiting_place(index);
        let [start, ..] = layout.pipe(index);
        let chip = Item::new(id).with_all(Tile::new(label, style).parts(area)).floating();
        let chip = chip.enters_from(layout.key_chip().center()).via([start]);
        picture.add(chip.label(trn!(records = count, "{records} record on the way", "{records} records on the way")));
    }
}
