//! Draws a line below the buffer pool that describes its contents: the stuck batches, or the records of one batch.

use analysis::buffer::partitions;
use picture::{Area, Item, Part, Picture, Shade, Tone};
use viewkit::shapes::Pill;
use viewkit::{Font, gap};

use super::model::Model;

const HEIGHT: f32 = 18.0;
/// The minimum height of the pool at which the description is shown.
const TANK_MIN: f32 = 42.0;
const BATCH_WIDTH: f32 = 72.0;
/// The maximum number of records drawn in a batch.
const RECORDS_MAX: usize = 24;

/// Splits the pool's area into a line for the description and an area for the memory cells. The line is left out if it
/// does not fit.
pub fn split(model: &Model<'_>, tank: Area) -> (Option<Area>, Area) {
    let is_stuck_some_time = model.level.stuck > 0.0 || model.history.iter().any(|(_, level)| level.stuck > 0.0);
    let has_batches = !model.is_queue() && model.input.runs.len() == 1;
    if tank.height < TANK_MIN || model.capacity() == 0 || !(has_batches || is_stuck_some_time) {
        return (None, tank);
    }
    let (line, cells) = tank.split_bottom(HEIGHT, if tank.height > 100.0 { 6.0 } else { 2.0 });
    (Some(line), cells)
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, line: Area) {
    if model.level.stuck > 0.0
        && let Some(whose) = model.stuck_words()
    {
        stuck(picture, model, line, &whose);
    } else if let Some(item) = batch(model, line) {
        picture.add(item);
    }
}

/// Draws how much memory the stuck partitions use, and how much the healthy partitions use.
fn stuck(picture: &mut Picture, model: &Model<'_>, line: Area, [long, short]: &[String; 2]) {
    let [held, rest] = [true, false].map(|is_stuck| partitions::held(&model.partitions, is_stuck));
    let number = units::count(held, model.unit());
    let others = format!("{} healthy", units::grouped(rest));
    let others = Font::SMALL_BOLD.text(line.at(1.0, 0.5), others).end();
    let wordings = [format!("{number} for {long}"), format!("{number} for {short}"), format!("{held} stuck")];
    let room = line.width - others.width() - gap::MEDIUM;
    let item = Item::new(model.id("plate"))
        .with_all(Pill::near(line.x, Area { width: room, ..line }, &wordings).solid(Tone::Bad));
    picture.add(item.named(model.id("stuck"), Tone::Bad).label(&wordings[0]).inside(model.id("pool")));
    let label = format!("{} for the healthy partitions", units::count(rest, model.unit()));
    let item = Item::new(model.id("rest")).with(others).named(model.id("healthy"), Tone::Good);
    picture.add(item.label(label).inside(model.id("pool")));
}

/// Draws the fullest batch so far with its records. Compressed records are drawn thinner.
fn batch(model: &Model<'_>, line: Area) -> Option<Item> {
    let (count, bytes) = Some(model.level.fullest_batch).filter(|(count, _)| *count > 0 && !model.is_queue())?;
    let (cell, rest) = line.split_left(BATCH_WIDTH.min(line.width / 3.0), gap::MEDIUM);
    let inner = cell.inset(3.0, 3.0);
    let drawn = (count as usize).min(RECORDS_MAX);
    let share = (bytes as f32 / model.producer.buffer.buffer_bytes.max(1) as f32).min(1.0);
    let filled = Area { width: (inner.width * share).max(2.0), ..inner };
    let space = (filled.width / drawn as f32 / 3.0).min(1.5);
    let record = |index| Part::rect(filled.column(index, drawn, space), 0.0).fill(Tone::Dim.shade(Shade::Strong));
    let records = units::count(count, if model.codec().is_some() { "compressed record" } else { "record" });
    let wordings =
        [format!("Largest batch: {records}"), format!("Up to {records}"), records, units::count(count, "record")];
    let item = Item::new(model.id("batch"))
        .with(Part::rect(cell, 3.0).stroke(Tone::Dim, 1.0))
        .with_all((0..drawn).map(record))
        .with(Font::SMALL.left(rest, &wordings).dim());
    Some(item.label(&wordings[0]).inside(model.id("pool")))
}
