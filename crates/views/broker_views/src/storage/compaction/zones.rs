//! Draws the brackets above a compacted log that divide it into zones: clean, dirty and not yet cleanable.

use engine::event::DeleteReason;
use picture::{Area, Item, Part, Picture, Tone};
use viewkit::Font;
use viewkit::shapes;

use super::log::Grid;
use crate::storage::model::Model;
use crate::storage::widgets::line;

pub const HEIGHT: f32 = 22.0;

/// A zone's name, end offset, color and alternative labels. Each zone starts where the previous zone ends.
type Zone = (&'static str, u64, Tone, [&'static str; 3]);

fn zones(model: &Model<'_>) -> Vec<Zone> {
    let log = &model.log;
    let end = model.log.log_end_offset + 1;

    // Any log can have a deleted zone, but only a compacted log has the other zones.
    let deleted = match model.deletions().last() {
        Some((_, DeleteReason::Time | DeleteReason::Size)) => "Deleted by retention",
        _ => "Below the log start offset",
    };
    let deleted = ("deleted", log.log_start_offset, Tone::Dim, [deleted, "Deleted", ""]);
    if !model.has_policy("compact") {
        return vec![deleted, ("untouched", end, Tone::Dim, ["Not compacted", "", ""])];
    }

    // The cleaner stops at the active segment, or at the first open transaction.
    let active = log.segments.last().map_or(0, |segment| segment.base_offset);
    let stable = log.producers.iter().filter_map(|producer| producer.transaction_start).fold(active, u64::min);

    // It also stops at the first dirty segment that is newer than `min.compaction.lag.ms`.
    let lag = model.number("min.compaction.lag.ms").unwrap_or(0);
    let mut dirty = log.segments.iter().filter(|it| lag > 0 && it.base_offset >= log.clean_until);
    let young = dirty.find(|it| it.largest_timestamp > Some(model.now_ms().saturating_sub(lag)));
    let cleanable = young.map_or(stable, |segment| segment.base_offset.min(stable));
    vec![
        deleted,
        ("clean", log.clean_until.min(active), Tone::Ink, ["Clean tail: one record per key", "Clean tail", "Clean"]),
        ("dirty", cleanable, Tone::Accent, ["Dirty head: waiting for the cleaner", "Dirty head", "Dirty"]),
        ("young", stable, Tone::Dim, ["Within min.compaction.lag.ms", "Too new to clean", "New"]),
        ("lso", active, Tone::Warn, ["Past the last stable offset", "LSO", ""]),
        ("untouched", end, Tone::Dim, ["Active head: not compacted", "Active head", "Active"]),
    ]
}

/// Draws the band at `y`. Lessons can refer to a zone by name even if the zone is empty or hidden.
pub fn draw(picture: &mut Picture, model: &Model<'_>, grid: Grid<'_>, y: Option<f32>) {
    let mut next = 0;
    for (name, end, tone, words) in zones(model) {
        let first = next;
        next = end.max(first);
        let area = Area { y: y.unwrap_or(grid.area.y), height: HEIGHT, ..grid.span(first, next) }.inset(2.0, 0.0);
        let item = Item::new(grid.id(format!("zone:{name}"), first))
            .with(Part::line(shapes::bracket(area.x, area.right(), area.bottom() - 3.0, 5.0), tone, 1.5))
            .with(line(area.center().offset(0.0, -3.0), &words, Font::SMALL_BOLD, area.width).middle().tone(tone))
            .named(name, tone);
        if area.width > 0.0 && y.is_some() {
            picture.add(item.label(format!("{}, from offset {first}", words[0])).inside(model.id()));
        } else if model.input.subject.shows("zones") {
            viewkit::logs::keep_name(picture, name, area, tone);
        }
    }
}
