//! Draws the previously sent batches of a partition whose queue is now empty.

use engine::Time;
use messages::{short_duration, tr};
use picture::{Area, Dash, Part, Shade, Tone, point};
use viewkit::Font;

use super::boxes::{LINE, PAD};
use super::queues::{Batch, BatchState, Queue};

const OUTLINE_WIDTH: (f32, f32) = (54.0, 190.0);
const AXIS_MIN: f32 = 160.0;
const DOTS_MAX: usize = 64;

/// Returns the time of a batch's first `send()` and the time at which the batch was appended to the log.
fn wait(batch: &Batch<'_>) -> (Time, Time) {
    let start = batch.records[0].timestamp;
    (start, if let BatchState::Stored { at, .. } = batch.stage { at } else { start })
}

/// Returns the time range of all stored batches, or `None` if the dots of their records would overlap.
pub fn span(queues: &[Queue<'_>]) -> Option<(Time, Time)> {
    let batches = || queues.iter().flat_map(|queue| &queue.stored);
    let sends = || batches().flat_map(|batch| &batch.records).map(|record| record.timestamp);
    let start = sends().min()?;
    let end = batches().map(|batch| wait(batch).1).max()?;
    let is_burst = |batch: &Batch<'_>| batch.records.windows(2).any(|pair| pair[0].timestamp == pair[1].timestamp);
    (!batches().any(is_burst) && sends().count() <= DOTS_MAX).then_some((start, end))
}

/// Draws the batches on a time axis that covers `span`. Without a `span`, draws an outline for each batch.
pub fn draw(batches: &[Batch<'_>], span: Option<(Time, Time)>, area: Area) -> Vec<Part> {
    let count = batches.len();
    let has_room = !batches.is_empty() && area.height >= 2.0 * LINE;

    // The time axis is preferred if it fits.
    if has_room
        && area.width >= AXIS_MIN
        && let Some(span) = span
    {
        return axis(batches, span, area);
    }

    // Without batches or without room for outlines, a single line gives the queue's state.
    let line = |area: Area, y: f32, words: &str| {
        Part::from(Font::SMALL.text(area.at(0.5, y), words).dim().middle().fit(area.width + PAD))
    };
    if !has_room {
        let state = if count == 0 { tr!("Empty" as "log or queue") } else { tr!("All sent" as "batches") };
        return vec![line(area, 0.4, state)];
    }

    let numbered = |number: usize| tr!("Batch {number}");
    // Translators: This is the second line of a small box, below "Batch 1" or "Batches".
    let sent = tr!("sent" as "batch");

    // Each batch gets an outline. If those would be too narrow, one outline stands for all batches.
    let width_min = (Font::SMALL.width(&numbered(1)).max(Font::SMALL.width(sent)) + PAD).max(OUTLINE_WIDTH.0);
    let cells = if area.width < width_min * count as f32 { 1 } else { count };
    let row = Area { width: area.width.min(OUTLINE_WIDTH.1 * cells as f32), ..area };
    let outline = |index: usize| {
        let cell = row.column(index, cells, PAD);
        let name = if cells < count { tr!("Batches").to_owned() } else { numbered(index + 1) };
        let body = Part::rect(cell, 8.0).stroke(Tone::Faint, 1.0).dash(Dash::Dashed);
        [body, line(cell, 0.32, &name), line(cell, 0.68, sent)]
    };
    (0..cells).flat_map(outline).collect()
}

/// Draws a bar for each batch, with a dot for each `send()` call.
fn axis(batches: &[Batch<'_>], (start, end): (Time, Time), area: Area) -> Vec<Part> {
    let track = area.inset(2.0 * PAD, 0.0);
    let whole = end.since(start).0;
    let at =
        |time: Time| point(track.x + track.width * time.since(start).0 as f32 / whole.max(1) as f32, area.y + 13.0);

    // Each bar runs from the batch's first `send()` to its append. The dots lie on top of the bars.
    let mut parts = vec![Part::arrow([0.0, 1.0].map(|x| area.at(x, 0.0).offset(0.0, 28.0)), Tone::Faint, 1.0)];
    let mut longest = 0;
    for (place, batch) in batches.iter().enumerate() {
        let (from, to) = wait(batch);
        longest = to.since(from).0.max(longest);
        // End each bar before the next bar starts, so that no dot appears to belong to two batches.
        let limit = batches.get(place + 1).map_or(f32::MAX, |next| at(wait(next).0).x - 8.0);
        let left = at(from).x - 6.0;
        let right = limit.min(at(to).x + 6.0);
        let bar = Area::new(left, area.y + 3.0, (right - left).max(12.0), 20.0);
        let tone = if batch.is_full { Tone::Dim } else { Tone::Warn };
        parts.push(Part::rect(bar, 6.0).fill(tone.shade(Shade::Tint)).stroke(tone, 1.0));
    }
    let records = batches.iter().flat_map(|batch| &batch.records);
    parts.extend(records.map(|record| Part::circle(at(record.timestamp), 4.0).fill(Tone::Accent)));

    // The line below the axis gives the longest wait and the length of the axis.
    let line = |x: f32, words: String| Font::SMALL.text(area.at(x, 0.0).offset(0.0, 40.0), words);
    let last = line(1.0, short_duration(whole)).dim().end();
    let time = short_duration(longest);
    let wordings = [
        tr!("Each dot is a send(). Records took up to {time} to reach the log"),
        tr!("Waited up to {time}"),
        tr!("Waited {time}"),
        String::new(),
    ];
    let words = Font::SMALL_BOLD.choose(&wordings, area.width - last.width());
    parts.extend([line(0.0, words).bold().tone(Tone::Warn), last].map(Part::from));
    parts
}
