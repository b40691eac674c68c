//! Marks the keys that another run stores in other partitions. Each leaves an outline there, with a straight arrow.

use engine::snapshot::LogRecord;
use messages::{tr, trn};
use ordering::Order;
use parts::record::{Record, State};
use parts::row::{Columns, SLOTS_MAX};
use parts::wire;
use picture::marks::KeyStyle;
use picture::{Area, Font, Item, Part, Picture, Shade, Shape, Tone, point};
use viewkit::labels::Space;
use viewkit::logs::{self, Log};
use viewkit::moved::{self, MovedKey};
use world::{PlacedLane, Plan};

use crate::model::Model;

/// With less room, the note on a lane would only repeat its tag.
const NOTE_WIDTH_MIN: f32 = 120.0;

/// The entry of a moved key, if this is the first of its records.
fn begun_by<'m>(model: &'m Model<'_>, log: &Log<'_>, entry: &LogRecord) -> Option<&'m MovedKey> {
    model.moved.of(log.topic, log.number, entry).filter(|key| key.offsets.0 == entry.offset)
}

/// Gives each record of a topic a column, in the order of sending. The first record of a moved key also needs its
/// column free up to its old lane, so that no arrow crosses a record. There are no columns if a log is too long.
pub fn columns(model: &Model<'_>, logs: &[Log<'_>]) -> Vec<Columns> {
    let is_whole = |log: &Log<'_>| log.records.len() as u64 == log.end && log.end <= SLOTS_MAX;
    if !model.moved.has_any() || model.followed.is_some() || !logs.iter().all(is_whole) {
        return Vec::new();
    }

    // A record that was sent early but stored late takes its turn after the one before it.
    let mut stored = Vec::new();
    for log in logs {
        let mut turn = None;
        for entry in log.records {
            turn = turn.max(Some((entry.record.timestamp, entry.record.id)));
            stored.push((turn, log, entry));
        }
    }
    stored.order_by_key(|(turn, ..)| *turn);

    let mut columns = vec![Vec::new(); logs.len()];
    let mut free = vec![0; logs.len()];
    for (_, log, entry) in stored {
        let own = log.number as usize;
        let old = begun_by(model, log, entry).map_or(own, |key| (key.before as usize).min(logs.len() - 1));
        let crossed = &mut free[own.min(old)..=own.max(old)];
        let column = crossed.iter().copied().fold(0, usize::max);
        crossed.fill(column + 1);
        columns[own].push(column);
    }
    let count = free.into_iter().max().unwrap_or(0);
    let shared = |places| Columns { places, next: count, is_narrow: vec![false; count], ..Columns::default() };
    columns.into_iter().map(shared).collect()
}

/// A moved record says where the other run has it, and the others step back.
pub fn mark(model: &Model<'_>, log: &Log<'_>, entry: &LogRecord, item: Item, tile: &mut Record) -> Item {
    if !model.moved.has_any() {
        return item;
    }
    let is_followed = model.followed.is_some();
    let Some(key) = model.moved.of(log.topic, log.number, entry) else {
        if tile.state == State::Settled && !is_followed {
            tile.state = State::Pale;
        }
        return item;
    };
    if !is_followed {
        tile.value = moved::tags(key).into();
        tile.prefers_value = false;
        tile.is_selected = model.moved.is_selected(key) && key.offsets.0 == entry.offset;
    }
    model.moved.describe(&model.input, key, item)
}

/// The keys that the other run has in a log, and that this run has elsewhere.
pub fn former_keys<'m>(model: &'m Model<'_>, log: &Log<'_>) -> impl Iterator<Item = &'m MovedKey> {
    let moved = model.moved.keys.moved.iter().filter(|_| model.moved.has_any());
    moved.filter(|key| key.before == log.number && *key.topic == *log.topic)
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    if !model.moved.has_any() {
        return;
    }
    let has_columns = plan.lanes().iter().all(|lane| !lane.row.columns.is_empty() || lane.row.end == 0);
    for lane in plan.lanes().iter().filter(|_| has_columns) {
        let log = model.log(lane.key);
        for entry in log.records {
            let Some(key) = begun_by(model, &log, entry) else { continue };
            let Some(old) = plan.lane((lane.key.0, key.before)) else { continue };
            let slot = lane.row.place(entry.offset);
            let outline = outline(picture, model, key, Area { y: old.row.area.y, ..slot }, old);
            let arrow = arrow(model, key, &outline, slot);
            picture.add(outline);
            picture.add(arrow);
        }
    }
    plan.lanes().iter().for_each(|lane| finish_lane(picture, model, plan, lane));
    logs::keep_name(picture, moved::BEFORE, plan.logs(), Tone::Dim);
}

/// Says beside one outline what it stands for, if none has room to say so itself.
pub fn explain_outlines(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    if !model.moved.has_any() || model.is_scaled {
        return;
    }
    let wordings = model.input.was_here();
    let outlines = Vec::from_iter(picture.items.iter().filter(|item| item.tone_as(moved::BEFORE).is_some()));
    let explains = |part: &Part| matches!(&part.shape, Shape::Text(text) if wordings.contains(&text.content()));
    if outlines.iter().flat_map(|item| &item.parts).any(explains) {
        return;
    }
    let ends = Vec::from_iter(outlines.iter().filter_map(|item| item.body()).map(|tile| tile.at(1.0, 0.5)));
    let beside = |words| ends.iter().map(move |end| Font::SMALL.text(end.offset(12.0, 0.0), words).dim());
    let lines = wordings.iter().flat_map(beside).filter(|line| plan.logs().holds(line.bounds()));
    if let Some(caption) = Space::of(picture).place_text(lines) {
        picture.add(Item::new("caption:outlines").with(caption).cause());
    }
}

/// Puts the keys that have no outline yet into one at the end of their former lane, and says why that lane is there.
fn finish_lane(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>, lane: &PlacedLane<'_>) {
    let log = model.log(lane.key);
    let inside = Vec::from_iter(picture.items.iter().filter(|item| item.parent.as_ref() == Some(&lane.lane.item.id)));
    let tiles = inside.iter().filter(|item| item.record.is_some() || item.tone_as(moved::BEFORE).is_some());
    let end = tiles.filter_map(|item| item.body()).map(|tile| tile.right() + 4.0).fold(lane.row.area.x, f32::max);
    let mut free = lane.row.area.split_left(end - lane.row.area.x, 0.0).1;

    let is_drawn = |key: &&MovedKey| inside.iter().any(|item| item.click == Some(moved::select(key)));
    let left_out = Vec::from_iter(former_keys(model, &log).filter(|key| !is_drawn(key)));
    if let Some(first) = left_out.first() {
        let area;
        (area, free) = free.split_left(plan.tile().width.min(free.width), 4.0);
        let mut item = outline(picture, model, first, area, lane);
        if let count @ 2.. = left_out.len() {
            let words = trn!(count, "{count} key", "{count} keys");
            let tile = Record { key: vec![words.clone(), count.to_string()], ..Record::new("", KeyStyle::KEYLESS) };
            item.parts = tile.in_state(State::Outline).parts(area);
            item = item.omitting(count as u64, "outline").label(tr!(
                "{label}: {value}",
                label = words,
                value = model.input.was_here()[0]
            ));
        }
        picture.add(item);
    }
    if free.width >= NOTE_WIDTH_MIN
        && let Some(note) = moved::former_note(&model.input, &model.moved, log.topic, log.number, free)
    {
        picture.add(note);
    }
}

fn outline(picture: &Picture, model: &Model<'_>, key: &MovedKey, area: Area, old: &PlacedLane<'_>) -> Item {
    let name = logs::key_label(Some(&key.key));
    let mut tile = Record::new(name, model.run.keys.of(Some(&key.key))).in_state(State::Outline);
    tile.value = model.input.was_here();
    tile.value.push(String::new());

    let partition = model.run.partition_name(&key.topic, key.before);
    let mut id = format!("{}:{}", moved::BEFORE, key.key);
    while picture.item(&id).is_some() {
        id.push('+');
    }
    let item = Item::new(&id).with_all(tile.parts(area)).named(moved::BEFORE, Tone::Dim).inside(&old.lane.item.id);
    item.label(tr!("In the other run, {key} went to {partition}", key = name)).on_click(moved::select(key)).cause()
}

/// The arrow from an outline to the slot of its record. It runs beside the offsets, and between the bookmarks.
fn arrow(model: &Model<'_>, key: &MovedKey, outline: &Item, slot: Area) -> Item {
    let old = outline.body().unwrap_or(slot);
    let x = slot.center().x + (slot.width * 0.22).max(9.0);
    let (from, to) =
        if old.y < slot.y { (old.bottom() + 3.0, slot.y - 5.0) } else { (old.y - 3.0, slot.bottom() + 5.0) };
    let color = model.run.keys.of(Some(&key.key)).tone.shade(Shade::Edge);
    let id = outline.id.replacen(moved::BEFORE, "before-arrow", 1);
    Item::new(id).with_all(wire::moving(vec![point(x, from), point(x, to)], color))
}
