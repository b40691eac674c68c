//! Draws log compaction. Removed records leave gaps in the log, and the latest value of each key remains.

mod lines;
mod log;
mod table;
mod zones;

use engine::EventKind;
use parts::frame::{self, Frame};
use picture::{Area, Item, Picture, Tone};

use viewkit::layout::Extent;
use viewkit::{Font, gap, logs};

use super::model::Model;
use super::widgets::{Gauge, NOTE, note};
use super::wording::{elapsed, period};
use super::{pins, waits};
use analysis::storage::slots::{self, Slot};
use lines::Lines;
use table::Table;

/// The height of a line of the log. A log on a single line needs extra height for its arrows.
const ONLY_LINE: Extent = Extent::new(92.0, 132.0);
const WRAPPED_LINE: Extent = Extent::new(92.0, 100.0);
/// The maximum extra height of the log when there is spare space.
const STRETCH_MAX: f32 = 60.0;

/// The heights of the picture's sections. `zones` (the clean/dirty bands) and `pins` (the offset labels) are totals
/// over all lines of the log.
struct Heights {
    log: Extent,
    zones: f32,
    pins: f32,
    note: Extent,
    table: Extent,
    status: f32,
}

impl Heights {
    fn new(model: &Model<'_>, lines: &Lines, table: Extent) -> Heights {
        let subject = model.input.subject;
        let count = lines.count();
        let legend = Extent::new(0.0, NOTE).only_if(model.is_chosen);
        Heights {
            log: if count == 1 { ONLY_LINE } else { WRAPPED_LINE * count },
            zones: if subject.shows("zones") { (zones::HEIGHT + gap::SMALL) * count as f32 } else { 0.0 },
            pins: (0..count).filter(|line| lines.has_pins(model, *line)).count() as f32 * pins::HEIGHT,
            note: if lines.hidden(model) > 0 { Extent::fixed(NOTE) } else { legend },
            table,
            status: if model.is_chosen { Gauge::HEIGHT + gap::SMALL } else { 0.0 },
        }
    }

    fn total(&self) -> Extent {
        self.log + self.note + self.table + Extent::fixed(self.status) + Extent::new(0.0, self.zones + self.pins)
    }
}

pub fn extent(model: &Model<'_>, width: f32) -> Extent {
    let slots = slots::newest(model);
    Heights::new(model, &Lines::new(model, width), Table::shown(model, &slots).extent(model, width)).total()
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, body: Area) {
    let slots = slots::newest(model);
    let mut lines = Lines::new(model, body.width);
    let table = Table::shown(model, &slots);
    let mut heights = Heights::new(model, &lines, table.extent(model, body.width));
    if heights.total().min > body.height + 0.1 {
        // Not all records fit. Hide more old records instead of the clean/dirty bands or the offset labels.
        let pitch = WRAPPED_LINE.min + heights.zones / lines.count() as f32;
        lines.limit(((body.height - heights.status - heights.table.min - heights.pins - NOTE) / pitch) as usize);
        heights = Heights::new(model, &lines, heights.table);
    }

    // Spare height goes to the optional parts in order of importance. Each gets all that it asks for, or nothing.
    let mut spare = body.height - heights.total().min;
    let mut afford = |height: f32| {
        let granted = if height <= spare + 0.1 { height } else { 0.0 };
        spare -= granted;
        granted
    };
    let pins = afford(heights.pins);
    let table_height = heights.table.min + afford(heights.table.preferred - heights.table.min);
    let zones = afford(heights.zones);
    let log = heights.log.min + afford(heights.log.preferred - heights.log.min);
    let note = heights.note.min + afford(heights.note.preferred - heights.note.min);

    // Draw the sections from top to bottom. A wrapped log has no room for arrows or a callout above its records, so
    // the note's row goes there.
    let body = body.split_top(((spare - STRETCH_MAX) / 2.0).max(0.0).floor(), 0.0).1;
    let (area, rest) = body.split_top(log + spare.clamp(0.0, STRETCH_MAX) + zones + pins + note, 0.0);
    let (note, area) = if lines.count() > 1 { area.split_top(note, 0.0) } else { area.split_bottom(note, 0.0) };
    lines.draw(picture, model, area, zones, pins);
    if note.height > 0.0 {
        picture.add(lines.note(model, note));
    }
    let (area, rest) = rest.split_top(table_height, gap::TIGHT);
    table.draw(picture, model, area);
    if model.is_chosen {
        draw_status(picture, model, &slots, Area { height: Gauge::HEIGHT, ..rest });
    }
}

/// Draws the status line. If the last write was rejected, it shows the error. Otherwise it shows a countdown and a
/// limit such as `delete.retention.ms`.
fn draw_status(picture: &mut Picture, model: &Model<'_>, slots: &[Slot], mut area: Area) {
    // An error replaces the whole line until the next successful write.
    let is_write = |kind: &&EventKind| matches!(kind, EventKind::SendFailed { .. } | EventKind::BatchAppended { .. });
    if let Some(EventKind::SendFailed { error, .. }) = model.run.past.iter().rev().map(|it| &it.kind).find(is_write)
        && mentions(&error.message, &model.name)
    {
        let name = error.exception.rsplit('.').next().unwrap_or_default();
        let wordings = [format!("{name}: {}", error.message), format!("Refused: {name}"), name.to_owned()];
        let words = Font::BODY_BOLD.choose(&wordings, area.width - 16.0);
        let item = Item::new("rejected").with(Frame { state: frame::State::Down, ..Frame::default() }.outline(area));
        let item = item.with(Font::BODY_BOLD.text(area.center(), words).middle().tone(Tone::Bad)).cause();
        return picture.add(item.named("rejected", Tone::Bad).label(&wordings[0]).inside(model.id()));
    }
    logs::keep_name(picture, "rejected", area, Tone::Bad);

    // A compacted topic counts down to the next cleaning, or else to a tombstone's expiry or the next roll.
    let horizon = slots.iter().find_map(Slot::delete_horizon);
    let roll = || waits::roll(model);
    let deadline = waits::cleaning(model).or_else(|| horizon.map_or_else(roll, |at| waits::tombstone(model, at)));
    if model.has_policy("compact")
        && let Some(deadline) = deadline
    {
        if model.input.size.is_narrow() {
            return deadline.draw(picture, model, area);
        }
        deadline.draw(picture, model, area.column(1, 2, 12.0));
        area = area.column(0, 2, 12.0);
    }

    // The remaining space shows one limit: the tombstone's retention, the dirty ratio, or the topic's retention.
    if model.is_about("delete.retention.ms", "countdown")
        && let Some((horizon, period_ms)) = horizon.zip(model.number("delete.retention.ms"))
    {
        let kept = model.now_ms().saturating_sub(horizon.saturating_sub(period_ms));
        let value = if kept > period_ms {
            ["Tombstone waits for the next cleaning", "Awaits cleaning"].map(str::to_owned)
        } else {
            [format!("Tombstone kept for {}", elapsed(kept)), elapsed(kept)]
        };
        let gauge = Gauge {
            id: "countdown",
            value,
            limit: format!("delete.retention.ms: {}", period(period_ms)),
            share: if period_ms > 0 { kept as f32 / period_ms as f32 } else { 1.0 },
            tone: Tone::Dim,
        };
        picture.add(gauge.item(area.split_left(area.width.min(480.0), 0.0).0).inside(model.id()));
    } else if let Some(gauge) = dirty_ratio(model) {
        picture.add(gauge.item(area).inside(model.id()));
    } else if model.has_policy("delete")
        && let Some(words) = retention_words(model)
    {
        picture.add(Item::new("limit").with(note(area.at(0.0, 0.5), &words, area.width)).named("limit", Tone::Dim));
    }
}

/// Whether a message names this partition, and not only one whose name contains it. An error has no partition field.
fn mentions(message: &str, partition: &str) -> bool {
    let is_separator = |letter: char| !letter.is_ascii_alphanumeric() && !matches!(letter, '.' | '_' | '-');
    message.split(is_separator).any(|word| word.trim_end_matches('.') == partition)
}

/// Describes the retention limit in a long and a short form. A default limit is shown only for compacted topics.
fn retention_words(model: &Model<'_>) -> Option<[String; 2]> {
    let is_compacted = model.has_policy("compact");
    let limit = |config: &str| model.number(config).filter(|it| *it >= 0 && (is_compacted || model.sets(config)));
    let size_limit = if model.sets("retention.ms") { None } else { limit("retention.bytes") };
    let limit = match size_limit {
        Some(size) => format!("retention.bytes: {}", units::bytes(size as u64)),
        None => format!("retention.ms: {}", period(limit("retention.ms")?)),
    };
    Some([format!("Old segments are {}deleted ({limit})", if is_compacted { "also " } else { "" }), limit])
}

/// Returns the dirty ratio gauge, if the scenario sets `min.cleanable.dirty.ratio` and the `zones` layer is shown.
fn dirty_ratio(model: &Model<'_>) -> Option<Gauge<'static>> {
    const CONFIG: &str = "min.cleanable.dirty.ratio";
    if !model.sets(CONFIG) || !model.input.subject.shows("zones") {
        return None;
    }
    let threshold = model.config(CONFIG)?;
    let (dirty, total) = model.log.dirty_bytes;
    let percent = dirty * 100 / total.max(1);
    Some(Gauge {
        id: "dirty-ratio",
        value: [format!("Dirty ratio: {percent}%"), format!("{percent}% dirty")],
        limit: format!("{CONFIG}: {threshold}"),
        share: (percent as f64 / (threshold.parse::<f64>().ok()? * 100.0).max(1.0)) as f32,
        tone: Tone::Dim,
    })
}

pub fn summary(model: &Model<'_>) -> String {
    let contents = format!("{} contains {}.", model.name, units::count(model.data_record_count(), "record"));
    if model.has_policy("compact") {
        format!("{contents} Compaction has removed {}.", units::grouped(model.gap_count()))
    } else {
        format!("{contents} Its cleanup.policy does not include compact.")
    }
}
