//! Wraps the records of a compacted log onto lines. Each record is as wide as its text.

use picture::{Area, Item, Picture, Tone, point};
use units::{count, grouped};
use viewkit::{Font, buttons, gap, logs};

use super::log::{self, Grid};
use super::zones;
use crate::storage::model::Model;
use crate::storage::pins;
use crate::storage::widgets::note;
use analysis::storage::slots::{self, Slot};

const OFFSETS_MAX: u64 = 48;
/// How much wider than its text a column grows in a wide picture.
const GROWTH_MAX: f32 = 2.0;
const PITCH: (f32, f32) = (34.0, 260.0);
/// The width of the label above an empty active segment.
const ACTIVE_WIDTH: f32 = 72.0;

pub struct Lines {
    slots: Vec<Slot>,
    /// The offset of the first column.
    start: u64,
    /// The minimum width of each column, including the columns of future records.
    widths: Vec<f32>,
    room: f32,
    breaks: Vec<usize>,
    /// The column of the next record.
    next: usize,
}

impl Lines {
    pub fn new(model: &Model<'_>, room: f32) -> Lines {
        let end = model.log.log_end_offset;
        let subject = model.input.subject;
        let has_deleted = end <= OFFSETS_MAX;
        let start = if has_deleted { 0 } else { model.log.local_log_start_offset.max(end.saturating_sub(OFFSETS_MAX)) };
        let slots = slots::read(model, start..end);
        let final_end = logs::Topic::new(model.run, &model.log.topic).log(model.log.partition).final_end;
        let mut widths: Vec<f32> = slots.iter().map(width).collect();
        let columns = (final_end.max(end) - start).min(OFFSETS_MAX) as usize + 1;
        let widest = widths.iter().copied().fold(PITCH.0, f32::max);
        // If the user can send records, add columns four at a time, so that the layout does not shift on every send.
        let padded = if buttons::has_any(subject) { columns.next_multiple_of(4).max(8) } else { columns };
        if widest * padded as f32 <= room {
            widths = vec![widest; padded];
            widths[padded - 1] += (room - widest * padded as f32).min(ACTIVE_WIDTH - widest).max(0.0);
        } else {
            // Assume that future records are as wide as the last record.
            widths.resize(columns - 1, widths.last().copied().unwrap_or(PITCH.0));
            widths.push(if model.input.size.is_narrow() { PITCH.0 } else { ACTIVE_WIDTH });
        }
        Lines { breaks: breaks(&widths, room), next: slots.len(), slots, start, widths, room }
    }

    pub fn count(&self) -> usize {
        self.breaks.len() - 1
    }

    /// Fits the log into `count` lines. It first drops the columns that are reserved for future records, and then the
    /// oldest records.
    pub fn limit(&mut self, count: usize) {
        while self.count() > count.max(1) {
            if self.widths.len() > self.next + 1 {
                self.widths.pop();
            } else {
                self.widths.remove(0);
                self.start += 1;
                self.next -= 1;
            }
            self.breaks = breaks(&self.widths, self.room);
        }
    }

    /// Returns how many older offsets are on the disk but are not drawn.
    pub fn hidden(&self, model: &Model<'_>) -> u64 {
        self.start.saturating_sub(model.log.local_log_start_offset)
    }

    /// Returns a line's offset labels. Labels for hidden, older offsets point at the start of the first line.
    fn pins(&self, model: &Model<'_>, line: usize) -> Vec<pins::Pin> {
        let offset = |line: usize| self.start + self.breaks[line] as u64;
        pins::within(model, if line == 0 { 0 } else { offset(line) }..offset(line + 1))
    }

    pub fn has_pins(&self, model: &Model<'_>, line: usize) -> bool {
        if self.count() == 1 { pins::are_expected(model) } else { !self.pins(model, line).is_empty() }
    }

    /// Draws the log. `zones` is the total height of the bands that mark its clean and dirty parts. `pins` is the total
    /// height of the offset labels.
    pub fn draw(&self, picture: &mut Picture, model: &Model<'_>, room: Area, zones: f32, pins: f32) {
        let band = zones / self.count() as f32;
        let height = (room.height - zones - pins) / self.count() as f32;
        let mut y = room.y;
        for (line, ends) in self.breaks.windows(2).enumerate() {
            let first = self.start + ends[0] as u64;
            let widths = &self.widths[ends[0]..ends[1]];
            let area = Area::new(
                room.x,
                y + band,
                room.width.min(widths.iter().map(|width| width.max(PITCH.0 * 2.0) * GROWTH_MAX).sum()),
                height - gap::SMALL,
            );
            let grid = Grid { area, first, is_continued: line > 0, has_arcs: self.count() == 1, widths };
            zones::draw(picture, model, grid, (band > 0.0).then_some(y));
            log::draw_segments(picture, model, grid);
            log::draw_slots(picture, model, grid, &self.slots);
            y += band + height;
            if pins > 0.0 && self.has_pins(model, line) {
                let tip = |offset| point(grid.chip(offset).center().x, area.bottom() + 1.0);
                pins::draw(picture, &self.pins(model, line), Area { y: y + gap::MEDIUM, ..room }, &model.id(), &tip);
                y += pins::HEIGHT;
            }
        }
        logs::keep_name(picture, "gap", room, Tone::Dim);
    }

    /// Returns a note with the number of hidden offsets. If no offset is hidden, returns a legend instead.
    pub fn note(&self, model: &Model<'_>, row: Area) -> Item {
        let gap = if self.slots.iter().any(Slot::is_gap) { "Dashed records were removed. " } else { "" };
        let tombstone = if self.slots.iter().any(Slot::is_tombstone) { "A null value is a tombstone." } else { "" };
        let words = match self.hidden(model) {
            0 => format!("{gap}{tombstone}"),
            hidden => format!("Not shown: {}", count(hidden, "older offset")),
        };
        let mut item = Item::new("older").with(note(row.at(0.0, 0.4), &[&*words, gap], row.width));
        let older = self.slots.iter().take_while(|slot| slot.offset < self.start);
        item.names.extend(older.flat_map(|slot| log::record(model, slot, row, false).names));
        Item { label: (self.hidden(model) > 0).then_some(words), ..item.omitting(self.hidden(model), "offset") }
    }
}

fn width(slot: &Slot) -> f32 {
    let others = Font::SMALL.widest([slot.value(), &grouped(slot.offset)]);
    (Font::SMALL_BOLD.width(logs::key_label(slot.key())).max(others) + 2.5 + 2.0 * log::MARGIN).clamp(PITCH.0, PITCH.1)
}

/// Returns the first column of each line, followed by the column count. Lines are filled about equally.
fn breaks(widths: &[f32], room: f32) -> Vec<usize> {
    let total: f32 = widths.iter().sum();
    let mut breaks = vec![0];
    let mut used = 0.0;
    let even = total / (total / room).ceil();
    for (column, width) in widths.iter().enumerate() {
        if column > 0 && (used >= even || used + width > room) {
            breaks.push(column);
            used = 0.0;
        }
        used += width;
    }
    breaks.push(widths.len());
    breaks
}
