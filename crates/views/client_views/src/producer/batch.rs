//! The batch that records without a key fill, and the bytes that count toward the next partition.

use engine::event::{Decision, Record};
use messages::{tr, trn};
use parts::record::Record as Tile;
use picture::marks::{self, KeyStyle};
use picture::{Area, Color, Item, Part, Picture, Shade, Tone};
use viewkit::logs::{self, RecordIds};
use viewkit::{Font, font_size, gap, shapes};

use super::layout::{Form, Layout};
use super::model::Model;

/// A batch with room for more records is one bar instead of a cell for each.
const CELLS_MAX: usize = 32;

/// Draws the newest batch of the record's partition, and returns how many records it holds.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, ids: &mut RecordIds) -> usize {
    if !model.is_keyless() {
        return 0;
    }

    // Divide the panel into the heading, the cells, a note and the meter. In a row, the note shares the heading's line.
    let area = layout.panel();
    let is_row = layout.form == Form::Rows;
    let records = open_batch(model);
    let inner = if is_row { area.inset(6.0, 3.0) } else { area.inset(12.0, 9.0) };
    let (head, rest) = inner.split_top(15.0, if is_row { gap::TIGHT } else { gap::LARGE });
    let (meter, rest) = rest.split_bottom(if is_row { 4.0 } else { 7.0 }, if is_row { 3.0 } else { gap::TIGHT });
    let (note, grid) = if is_row { (head, rest) } else { rest.split_bottom(17.0, gap::SMALL) };
    let grid = Area::around(grid.center(), grid.width, grid.height.min(26.0));

    // The card names the partition and has a place for every record that fits into the batch.
    let capacity = model.batch.map_or(usize::MAX, |batch| batch.capacity).max(records.len());
    let held = held(model);
    let heading = model.partition().map(|number| model.run.partition_name(model.topic.name, number));
    let heading = heading.map_or(tr!("Batch").to_owned(), |partition| tr!("Batch for {partition}"));
    let size = if is_row { font_size::SMALL } else { font_size::BODY };
    let count = if held == capacity {
        trn!(records = held, "Full: {records} record", "Full: {records} records" as "batch")
    } else {
        trn!(records = held, "{records} record", "{records} records")
    };
    let title = Font::bold(size).text(head.at(0.0, 0.5), &heading).fit(head.width);
    let beside = head.width - title.width() - 4.0;
    let mut item = Item::new("batch").with(marks::card(area)).with(title).named("batch", Tone::Dim);
    item = item.with_all(container(grid, held, capacity, model.tone));

    // A sticky partitioner that counts bytes shows its progress. In a row, that replaces the record count.
    let progress = match model.decision() {
        Some(Decision::Keyless { produced_bytes, threshold_bytes, .. }) if *threshold_bytes > 0 => {
            Some((*produced_bytes, *threshold_bytes))
        }
        _ => None,
    };
    let right =
        |wordings: &[String], area: Area, room: f32| Font::SMALL.fit(area.at(1.0, 0.5), wordings, room).dim().end();
    if !is_row || progress.is_none() {
        item = item.with(right(&[count.clone(), String::new()], head, beside));
    }
    let mut label = tr!("{label}: {value}", label = heading, value = count);
    if let Some((bytes, threshold)) = progress {
        let wordings = sticky_wordings(bytes, threshold);
        label += &tr!(", {detail}", detail = wordings[0]);
        item = item.with(right(&wordings, note, if is_row { beside } else { note.width }));
        item = item.with_all(shapes::progress(meter, bytes as f32 / threshold as f32, model.tone));
    }
    picture.add(item.label(label));

    // Each record is a separate item, so that it can move in from the key and leave through the pipe.
    let pipe = layout.pipe(layout.index_of(model.partition().unwrap_or(0)));
    for (index, record) in records.iter().take(CELLS_MAX).enumerate() {
        let style = KeyStyle { tone: model.tone, ..model.run.keys.of(logs::key_of(record)) };
        let parts = Tile::new("", style).parts(cell(grid, index, capacity));
        let chip = Item::new(ids.claim(record)).with_all(parts);
        picture.add(chip.enters_from(layout.key_chip().center()).exits_along(&pipe[..2]).floating());
    }
    held
}

fn held(model: &Model<'_>) -> usize {
    let listed = open_batch(model).len();
    if listed == 0 {
        return 0;
    }
    model.batch.map_or(listed, |batch| batch.record_count)
}

/// The bytes since the last switch, longest first. They span batches, so each wording keeps them apart from a batch's
/// size.
fn sticky_wordings(bytes: u32, threshold: u32) -> [String; 4] {
    let (long, short) = if bytes < threshold {
        (
            // Translators: The sticky partitioner switches to another partition after this many bytes.
            trn!(
                count = threshold,
                "Switches after {threshold} byte ({bytes} so far)",
                "Switches after {threshold} bytes ({bytes} so far)"
            ),
            tr!("Sticky: {bytes} of {threshold} B"),
        )
    } else {
        (
            // Translators: The sticky partitioner is about to switch to another partition.
            trn!(
                count = bytes,
                "{bytes} byte: switching after this batch",
                "{bytes} bytes: switching after this batch"
            ),
            trn!(count = bytes, "{bytes} byte sent", "{bytes} bytes sent"),
        )
    };
    [long, short, format!("{bytes} B"), String::new()]
}

/// The empty cells of a batch, or one bar that is filled to scale.
fn container(grid: Area, held: usize, capacity: usize, tone: Tone) -> Vec<Part> {
    if capacity <= CELLS_MAX {
        return (0..capacity).map(|index| Part::rect(cell(grid, index, capacity), 3.0).fill(Color::LANE)).collect();
    }
    let filled = Area { width: grid.width * held as f32 / capacity as f32, ..grid };
    vec![Part::rect(grid, 3.0).fill(Color::LANE), Part::rect(filled, 3.0).fill(tone.shade(Shade::Text))]
}

/// The place of a record in a batch, to scale.
fn cell(grid: Area, index: usize, capacity: usize) -> Area {
    if capacity <= CELLS_MAX {
        grid.column(index, capacity, gap::TIGHT)
    } else {
        Area { x: grid.x + grid.width * index as f32 / capacity as f32, width: 4.0, ..grid }
    }
}

/// The records of the newest batch that have not landed, oldest first.
fn open_batch<'a>(model: &Model<'a>) -> Vec<&'a Record> {
    let bundle = model.bundles.iter().find(|bundle| Some(bundle.partition) == model.partition());
    let records = bundle.map_or(&[][..], |bundle| &bundle.records);
    let length = records.iter().position(|(_, opened_batch)| *opened_batch).map_or(records.len(), |first| first + 1);
    records[..length].iter().rev().map(|(record, _)| *record).collect()
}
