//! The compaction picture: records fall out of the log and leave gaps, while the latest value of each key stays.

mod lines;
mod log;
mod outcome;
mod slots;
mod table;
mod zones;

use engine::EventKind;
use picture::{Area, Face, Item, Picture, Swatch, Tone, font, marks, point, text};
use units::{count, grouped};
use viewkit::{Outcome, font_size, gap, logs};

use super::model::Model;
use super::widgets::{Gauge, PIN, note, placeholder};
use super::wording::{elapsed, period};
use super::{pins, waits};
use log::Grid;
use slots::Slot;
use table::Table;

/// Columns come in fours, so that a few more records do not shift the others.
const COLUMNS: (u64, u64) = (8, 32);
/// The newest offsets that facts and the outcome are about, however many fit.
const SURVEYED: u64 = 64;
const HEIGHT_MAX: f32 = 400.0;
const TABLE_ROW: f32 = 26.0;

pub fn draw(picture: &mut Picture, model: &Model<'_>, body: Area) -> Outcome {
    let end = model.log.log_end_offset;
    let slots = slots::read(model, end.saturating_sub(SURVEYED).max(model.log.local_log_start_offset)..end);
    let received = Table::received(model, &slots);
    // It takes the place of the latest values, so it is drawn only where it is named.
    let named = Some(&received).filter(|_| model.consumer().is_some() && model.input.subject.names_layer("table"));
    if model.is_diagram {
        let above = body.split_bottom(Gauge::HEIGHT + gap::SMALL, gap::MEDIUM).1;
        let y = lines::draw(picture, model, above.split_bottom(TABLE_ROW, 0.0).1);
        let y = draw_table(picture, model, &slots, named, Area { y, height: TABLE_ROW, ..body }, above.bottom());
        draw_status(picture, model, &slots, 0, Area { y: y + gap::MEDIUM, height: Gauge::HEIGHT, ..body });
    } else {
        draw_window(picture, model, &slots, named, body);
    }
    add_key_facts(picture, &slots);
    picture.fact("stale", received.stale.len());

    picture.explain(Swatch::Outline, Tone::Dim, "Removed");
    picture.explain(Swatch::Filled, Tone::Dim, "Tombstone");
    let log = &model.log;
    let gaps = (log.log_end_offset - log.local_log_start_offset).saturating_sub(model.record_count());
    picture.fact("gaps", gaps);
    picture.fact("tombstones", slots.iter().filter(|slot| slot.is_tombstone()).count());
    let records = count(model.record_count(), "record");
    picture.summary = match model.has_policy("compact") {
        true => format!("{} holds {records}. Compaction has removed {}.", model.name, grouped(gaps)),
        false => format!("{} holds {records}. Its cleanup.policy does not include compact.", model.name),
    };
    let split = outcome::split_keys(model, &slots);
    outcome::of(model, &slots, gaps, &received.stale, &split)
}

/// One line with the newest records, which fills the picture.
fn draw_window(picture: &mut Picture, model: &Model<'_>, slots: &[Slot], received: Option<&Table<'_>>, body: Area) {
    let body = body.inset(0.0, (body.height - HEIGHT_MAX).max(0.0) / 2.0);
    let gap = ((body.height - 220.0) / 12.0).clamp(2.0, 12.0);
    let (status, rest) = body.split_bottom(Gauge::HEIGHT, gap);
    let is_tall = body.height >= if received.is_some() { 210.0 } else { 280.0 };
    let (table, rest) = rest.split_bottom(if is_tall { 54.0 } else { TABLE_ROW }, gap);
    let has_pin = model.has_consumers() && body.height >= 260.0;
    let (pin_row, rest) = rest.split_bottom(if has_pin { PIN } else { 0.0 }, if has_pin { 9.0 } else { 0.0 });
    let has_zones = model.input.subject.shows("zones");
    let (band, area) = rest.split_top(if has_zones { zones::HEIGHT } else { 0.0 }, gap::SMALL);
    let grid = grid(model, area);
    if has_zones {
        zones::draw(picture, model, grid, band.y);
    }
    log::draw_segments(picture, model, grid);
    log::draw_slots(picture, model, grid, &slots[slots.partition_point(|slot| slot.offset < grid.first)..]);
    if has_pin {
        let chip = |offset: u64| grid.chip(offset.clamp(grid.first, model.log.log_end_offset));
        let tip = |offset| point(chip(offset).center().x, area.bottom() + 1.0);
        pins::draw(picture, &pins::within(model, 0..u64::MAX), pin_row, &model.id(), &tip);
    }
    draw_table(picture, model, slots, received, table, table.bottom());
    draw_status(picture, model, slots, grid.first - model.log.local_log_start_offset, status);
}

/// Returns where it ends, which is at most `floor`.
fn draw_table(
    picture: &mut Picture,
    model: &Model<'_>,
    slots: &[Slot],
    received: Option<&Table<'_>>,
    area: Area,
    floor: f32,
) -> f32 {
    let Some(received) = received else {
        let latest = Table::latest(slots);
        if model.is_diagram && model.input.subject.names_layer("table") {
            return latest.draw_rows(picture, model, area, floor);
        }
        return latest.draw(picture, model, "latest", ["Latest value of each key", "Latest"], area, floor);
    };
    received.draw_received(picture, model, area);
    area.bottom()
}

fn add_key_facts(picture: &mut Picture, slots: &[Slot]) {
    for key in slots.iter().filter_map(Slot::key) {
        let records = slots.iter().filter(|slot| !slot.is_gap() && slot.key() == Some(key));
        picture.fact(format!("values.{key}"), records.clone().filter(|slot| !slot.is_tombstone()).count());
        picture.fact(format!("records.{key}"), records.count());
    }
}

/// As many of the newest offsets as fit with readable keys.
fn grid(model: &Model<'_>, area: Area) -> Grid<'static> {
    let topic = logs::Topic::new(model.run, &model.replica.topic.name).log(model.log.partition);
    let keys = topic.records.iter().map(|entry| logs::key_label(logs::key_of(&entry.record)));
    let widest = keys.map(|key| font::width(key, font_size::SMALL, Face::Bold)).fold(0.0, f32::max);
    let fitting = (area.width / (widest * 1.36 + 3.0).clamp(23.0, 76.0)) as u64;
    let (start, end) = (model.log.local_log_start_offset, model.log.log_end_offset);
    let needed = topic.final_end.max(end) + 1 - start;
    let wanted = needed.next_multiple_of(4).clamp(COLUMNS.0, COLUMNS.1);
    let columns = wanted.min(fitting).max(2);
    Grid { area, first: (end + 1).saturating_sub(columns).max(start), columns, has_arcs: true, widths: &[] }
}

/// The last line: a refused record, else a countdown beside the oldest tombstone's age or what is out of view.
fn draw_status(picture: &mut Picture, model: &Model<'_>, slots: &[Slot], hidden: u64, mut area: Area) {
    let is_write = |kind: &&EventKind| matches!(kind, EventKind::SendFailed { .. } | EventKind::BatchAppended { .. });
    if let Some(EventKind::SendFailed { error, .. }) = model.run.past.iter().rev().map(|it| &it.kind).find(is_write)
        && error.message.contains(&model.name)
    {
        let name = error.exception.rsplit('.').next().unwrap_or_default();
        let wordings = [format!("{name}: {}", error.message), format!("Refused: {name}"), name.to_owned()];
        let words = font::first_that_fits(&wordings, font_size::BODY, Face::Bold, area.width - 16.0);
        let item = Item::new("rejected").with(marks::tinted_card(area, Tone::Bad));
        let item = item.with(text(area.center(), words).bold().middle().tone(Tone::Bad)).cause();
        return picture.add(item.named("rejected", Tone::Bad).label(&wordings[0]).inside(model.id()));
    }
    picture.add(placeholder("rejected", area, Tone::Bad));
    let horizon = slots.iter().find_map(Slot::delete_horizon);
    let roll = || waits::roll(model).filter(|_| hidden == 0 || !model.input.size.is_narrow());
    let deadline = waits::cleaning(model).or_else(|| horizon.map_or_else(roll, |at| waits::tombstone(model, at)));
    if let Some(deadline) = deadline.filter(|_| model.has_policy("compact")) {
        if model.input.size.is_narrow() {
            return deadline.draw(picture, model, area);
        }
        deadline.draw(picture, model, area.column(1, 2, 12.0));
        area = area.column(0, 2, 12.0);
    }
    if let Some(gauge) = dirty_ratio(model) {
        picture.add(gauge.item(area).inside(model.id()));
    } else if let Some((horizon, period_ms)) =
        horizon.filter(|_| model.is_about("delete.retention.ms")).zip(model.number("delete.retention.ms"))
    {
        let kept = model.now_ms().saturating_sub(horizon.saturating_sub(period_ms));
        let value = match model.is_diagram && kept > period_ms {
            true => ["Tombstone waits for the next cleaning", "Awaits cleaning"].map(str::to_owned),
            false => [format!("Tombstone kept for {}", elapsed(kept)), elapsed(kept)],
        };
        let gauge = Gauge {
            id: "countdown",
            value,
            limit: format!("delete.retention.ms: {}", period(period_ms)),
            share: if period_ms > 0 { kept as f32 / period_ms as f32 } else { 1.0 },
            tone: Tone::Dim,
        };
        picture.add(gauge.item(area.split_left(area.width.min(480.0), 0.0).0).inside(model.id()));
    } else if let Some(words) = retention_words(model).filter(|_| model.is_diagram && model.has_policy("delete")) {
        picture.add(Item::new("limit").with(note(area.at(0.0, 0.5), &words, area.width)).named("limit", Tone::Dim));
    } else if hidden > 0 {
        let words = [format!("Not shown: {}", count(hidden, "older offset"))];
        picture.add(
            Item::new("older")
                .omitting(hidden, "offset")
                .with(note(area.at(0.0, 0.5), &words, area.width))
                .label(&words[0]),
        );
    }
}

/// The limit by which segments are deleted, the longest wording first. A default matters only beside compaction.
fn retention_words(model: &Model<'_>) -> Option<[String; 2]> {
    let is_compacted = model.has_policy("compact");
    let limit = |config: &str| model.number(config).filter(|it| *it >= 0 && (is_compacted || model.sets(config)));
    let limit = match limit("retention.bytes").filter(|_| !model.sets("retention.ms")) {
        Some(size) => format!("retention.bytes: {}", units::bytes(size as u64)),
        None => format!("retention.ms: {}", period(limit("retention.ms")?)),
    };
    Some([format!("Old segments are {}deleted ({limit})", if is_compacted { "also " } else { "" }), limit])
}

/// In a diagram that sets its threshold.
fn dirty_ratio(model: &Model<'_>) -> Option<Gauge<'static>> {
    const CONFIG: &str = "min.cleanable.dirty.ratio";
    let threshold = model.config(CONFIG).filter(|_| model.is_diagram && model.sets(CONFIG))?;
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
