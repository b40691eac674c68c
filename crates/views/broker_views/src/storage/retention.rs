//! Draws retention. Where time passes, segments move toward a line that marks the limit, and are deleted after they
//! have crossed it. A still picture lists them instead.

mod axis;
mod gone;
mod list;
mod segment;
mod tier;

use picture::{Area, Item, Part, Picture, Swatch, Tone, point};
use units::{count, grouped};
use viewkit::layout::Extent;
use viewkit::{Font, font_size, gap};

use super::model::Model;
use super::widgets::{line, note};
use super::wording::elapsed;
use super::{pins, waits};
use axis::Axis;
use list::List;
use tier::Tier;

const RULER: f32 = 22.0;
const FIGURES: f32 = 46.0;
/// The countdown is hidden if it would leave less than this height for the local and remote rows.
const LANES_MIN: f32 = 210.0;
const TIER_MAX: f32 = 320.0;

/// Returns the height of the local and remote rows, including the ruler.
fn lanes_extent(model: &Model<'_>) -> Extent {
    let tier = if pins::are_expected(model) { Extent::new(112.0, 164.0) } else { Extent::new(96.0, 144.0) };
    tier + tier.only_if(model.is_tiered()) + Extent::fixed(RULER)
}

fn is_moving(model: &Model<'_>) -> bool {
    (model.can_age() || model.is_in_lesson()) && !model.input.subject.options.is_still
}

fn segments_extent(model: &Model<'_>, width: f32) -> Extent {
    if is_moving(model) { lanes_extent(model) } else { List::new(model, &Axis::new(model), width).extent() }
}

pub fn extent(model: &Model<'_>, width: f32) -> Extent {
    let figures = Extent::new(0.0, FIGURES + gap::LARGE).only_if(model.input.subject.shows("figures"));
    segments_extent(model, width) + figures + Extent::new(0.0, waits::HEIGHT)
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, body: Area) {
    let axis = Axis::new(model);
    let subject = model.input.subject;

    // The countdown and the figures are drawn only if they leave enough height for the tiers.
    let tiers = if axis.is_tiered { 2 } else { 1 };
    let least = segments_extent(model, body.width).min;
    let most = if is_moving(model) { TIER_MAX * tiers as f32 } else { body.height };
    let body = body.inset(0.0, (body.height - most - RULER - FIGURES - 20.0).max(0.0) / 2.0);
    let has_footer = body.height >= least.min(LANES_MIN) + waits::HEIGHT;
    let (footer, body) = body.split_bottom(if has_footer { waits::HEIGHT } else { 0.0 }, 0.0);
    if has_footer && let Some(deadline) = waits::deletion(model, due_ms(model, &axis)) {
        deadline.draw(picture, model, footer);
    }
    let has_figures = subject.shows("figures") && body.height >= least + FIGURES + gap::LARGE;
    let (figures, rest) = if has_figures { body.split_bottom(FIGURES, gap::LARGE) } else { (body, body) };

    if is_moving(model) {
        draw_moving(picture, model, &axis, rest);
    } else {
        List::new(model, &axis, rest.width).draw(picture, rest);
    }
    if has_figures {
        draw_figures(picture, model, &axis, figures);
    }
}

/// The disk is above remote storage, and both share the ruler below them.
fn draw_moving(picture: &mut Picture, model: &Model<'_>, axis: &Axis, area: Area) {
    let (ruler, lanes) = area.split_bottom(RULER, 0.0);
    let count = if axis.is_tiered { 2 } else { 1 };
    let tier = |id, place| Tier::new(id, axis, lanes.row(place, count, gap::LARGE), pins::are_expected(model));
    let disk = tier("disk", 0);
    let remote = axis.is_tiered.then(|| tier("remote", 1));
    draw_tiers(picture, model, axis, &disk, remote.as_ref());
    picture.add(draw_ruler(axis, &disk, ruler));
    picture.explain(Swatch::Hatched, Tone::Accent, "Past the limit");
}

fn draw_tiers(picture: &mut Picture, model: &Model<'_>, axis: &Axis, disk: &Tier<'_>, remote: Option<&Tier<'_>>) {
    let log = &model.log;
    let size =
        if axis.is_size { axis.size_words(log.segments.iter().map(|it| it.size_bytes).sum()) } else { String::new() };
    let name = format!("Broker {}'s disk", log.broker);
    disk.draw_lane(picture, [&name, &size, "Disk"], log.segments.len(), &model.id());

    // Everything below the first offset of either tier has been deleted.
    let local = log.segments.first().map_or(0, |segment| segment.base_offset);
    let first = log.remote_segments.first().map_or(local, |(base_offset, _)| local.min(*base_offset));
    let deleted = first.checked_sub(1).map(|last| ("Deleted", 0, last));
    match remote {
        Some(remote) => {
            let names = ["Remote storage", "copies of closed segments", "Remote"];
            remote.draw_lane(picture, names, log.remote_segments.len(), &model.id());
            disk.draw_gone(picture, local.checked_sub(1).map(|last| ("Removed from the disk", 0, last)));
            if deleted.is_some() {
                remote.draw_gone(picture, deleted);
            }
            let on_disk = |base: u64| Some(disk.boxes.iter().find(|(span, _)| span.base_offset == base)?.1.center());
            remote.draw_segments(picture, on_disk);
        }
        None => disk.draw_gone(picture, deleted),
    }
    disk.draw_segments(picture, |_| None);

    // An offset label points at the disk if the offset is still there, and otherwise at remote storage.
    let boundary = if remote.is_some() { local } else { 0 };
    for (tier, offsets) in [(Some(disk), boundary..u64::MAX), (remote, 0..boundary)] {
        if let Some((tier, row)) = tier.and_then(|tier| Some((tier, tier.pin_row?))) {
            pins::draw(picture, &pins::within(model, offsets), row, tier.id, &|offset| tier.point_of(offset));
        }
    }
}

/// Returns when the whole oldest segment will have exceeded the retention limit, if nothing more is written.
fn due_ms(model: &Model<'_>, axis: &Axis) -> Option<i64> {
    let limit = axis.local_limit?;
    let oldest = model.log.segments.first()?;
    let aged = |limit: i64| {
        if limit >= 0 { oldest.largest_timestamp.map(|newest| newest.saturating_add(limit)) } else { None }
    };
    if !axis.is_size {
        // Skip the active segment with tiered storage, because a local segment is deleted only after it is uploaded.
        let awaits_upload = axis.is_tiered && oldest.is_active;
        return if awaits_upload { None } else { aged(limit.value) };
    }

    // A segment that is within the size limit can still expire by time.
    if axis.local.first()?.newest >= limit.value as f64 {
        Some(model.now_ms())
    } else if model.is_about("retention.ms", "countdown:retention") {
        aged(model.number("retention.ms")?)
    } else {
        None
    }
}

fn draw_ruler(axis: &Axis, tier: &Tier<'_>, area: Area) -> Item {
    let left = tier.x(axis.far);
    let now = tier.x(0.0);
    let y = area.y + 14.0;
    let end = line(point(now, y), &[if axis.is_size { "End" } else { "Now" }], Font::SMALL_BOLD, area.width);
    let end = if now + 20.0 <= area.right() && now >= area.x + 20.0 { end.middle() } else { end.end() };
    let tick = |x: f32| Part::line([point(x, area.y), point(x, area.y + 5.0)], Tone::Faint, 1.5);
    Item::new("ruler")
        .with(note(point(left, y), &[axis.distance_words(axis.far)], now - left - 36.0))
        .with(end)
        .with_all([left, now].map(tick))
}

/// Draws three summary numbers in a large font.
fn draw_figures(picture: &mut Picture, model: &Model<'_>, axis: &Axis, area: Area) {
    let log = &model.log;
    let size =
        ("size", ["On the disk"; 2], axis.size_words(log.segments.iter().map(|segment| segment.size_bytes).sum()));
    let age = |millis: Option<i64>| millis.map_or("none".to_owned(), elapsed);
    let first = ("start", ["Log start offset", "Log start"], grouped(log.log_start_offset));

    // Retention checks the newest record of the oldest segment, whose timestamp may be in the future.
    let newest = axis.local.first().filter(|span| span.last_offset.is_some()).map(|span| span.newest);
    let newest = newest.filter(|age| *age < 0.0).map_or(age(newest.map(|it| it as i64)), |it| axis.distance_words(it));
    let in_segment = if area.width >= 480.0 { "Newest in its segment" } else { "Newest in it" };

    // The figures depend on whether retention goes by size, by tier or by time.
    let figures = if axis.is_size {
        [size, ("count", ["Segments"; 2], log.segments.len().to_string()), first]
    } else if axis.is_tiered {
        [size, ("local", ["First offset on the disk", "Disk start"], grouped(log.local_log_start_offset)), first]
    } else {
        [
            ("oldest", ["Age of the oldest record", "Oldest record"], age(axis.oldest_ms())),
            ("newest", ["Age of the newest record in its segment", in_segment], newest),
            first,
        ]
    };

    // Each figure has a column, with its value above its name.
    for (place, (id, names, value)) in figures.into_iter().enumerate() {
        let cell = area.column(place, 3, gap::MEDIUM);
        let size = if cell.width >= 150.0 { 22.0 } else { font_size::HEADING };
        let item = Item::new(format!("figure:{id}"))
            .with(line(cell.at(0.5, 0.32), &[&value], Font::bold(size), cell.width).middle())
            .with(note(cell.at(0.5, 0.82), &names, cell.width).middle());
        picture.add(item.label(format!("{}: {value}", names[0])).inside(model.id()).counting());
    }
}

/// Describes the segments, the limit and the start of the log.
pub fn summary(model: &Model<'_>) -> String {
    let log = &model.log;
    let axis = Axis::new(model);
    let oldest_ms = axis.oldest_ms();
    let remote =
        if axis.is_tiered { format!(" and {} in remote storage", log.remote_segments.len()) } else { String::new() };
    let limit = axis.local_limit.map_or(axis.no_limit_words().to_lowercase(), |limit| axis.limit_words(limit));
    let oldest = oldest_ms.map(|age| format!(", and its oldest record is {} old", elapsed(age))).unwrap_or_default();
    format!(
        "{} has {} on the disk{remote} ({limit}). The log starts at offset {}{oldest}.",
        model.name,
        count(log.segments.len(), "segment"),
        grouped(log.log_start_offset)
    )
}
