//! The retention picture: segments drift toward a limit, and one goes only when all of it is past that line.

mod axis;
mod columns;
mod gone;
mod tier;

use picture::{Area, Face, Item, Part, Picture, Swatch, Tone, point};
use units::{agree, count, grouped};
use viewkit::{Outcome, font_size, gap};

use super::model::Model;
use super::widgets::{DATA, line, note};
use super::wording::elapsed;
use super::{pins, waits};
use axis::{Axis, Limit, Span};
use columns::Columns;
use tier::Tier;

const RULER: f32 = 22.0;
const FIGURES: f32 = 46.0;
/// From this width on, a legend fits beside the countdown.
const LEGEND_MIN: f32 = 590.0;
const TIER_MAX: f32 = 230.0;

pub fn draw(picture: &mut Picture, model: &Model<'_>, body: Area) -> Outcome {
    let axis = Axis::new(model);
    let columns = model.is_diagram.then(|| Columns::new(model, &axis, body.width)).flatten();
    let has_pins = model.has_consumers() || !pins::within(model, 0..u64::MAX).is_empty();
    let tiers = if axis.is_tiered { 2 } else { 1 };
    let body = body.inset(0.0, (body.height - TIER_MAX * tiers as f32 - RULER - FIGURES - 20.0).max(0.0) / 2.0);
    let footer = body.at(0.0, 1.0).offset(6.0, -12.0);
    let body = waits::draw_below(picture, model, waits::deletion(model, due_ms(model, &axis)), body);
    let tier_min = if has_pins { 104.0 } else { 90.0 };
    let has_figures =
        model.input.subject.shows("figures") && body.height >= tier_min * tiers as f32 + RULER + FIGURES + 20.0;
    let (figures, rest) = if has_figures { body.split_bottom(FIGURES, body.height * 0.03) } else { (body, body) };
    let (ruler, lanes) = rest.split_bottom(RULER, 0.0);
    let tier = |id, place| Tier::new(id, &axis, columns.as_ref(), lanes.row(place, tiers, gap::LARGE), has_pins);
    let (disk, remote) = (tier("disk", 0), axis.is_tiered.then(|| tier("remote", 1)));
    draw_tiers(picture, model, &axis, &disk, remote.as_ref());
    match &columns {
        Some(columns) => {
            disk.boxes.iter().for_each(|(span, area)| columns::draw_keys(picture, model, span, tier::bar(*area)));
            picture.add(columns.ruler(&axis, ruler.inset(6.0, 0.0)));
            if overdue(&axis).is_some() && footer.y > body.bottom() && body.width >= LEGEND_MIN {
                picture.add(Item::new("legend").with(note(footer, &["Hatched: past the limit"], body.width)));
            }
        }
        None => picture.add(draw_ruler(&axis, &disk, ruler)),
    }
    let oldest = axis.remote.iter().chain(&axis.local).find(|span| span.last_offset.is_some());
    let oldest_ms = oldest.filter(|_| !axis.is_size).map(|span| span.oldest as i64);
    if has_figures {
        draw_figures(picture, model, &axis, oldest_ms, figures);
    }
    picture.explain(Swatch::Filled, DATA, "Within the limit");
    picture.explain(Swatch::Hatched, disk.past_tone(), "Past the limit");
    describe(picture, model, &axis, oldest_ms);
    outcome(model, &axis)
}

fn draw_tiers(picture: &mut Picture, model: &Model<'_>, axis: &Axis, disk: &Tier<'_>, remote: Option<&Tier<'_>>) {
    let log = &model.log;
    let title = |name: String, remark: &str, short: &str, tier: &Tier<'_>, total: usize| match tier.boxes.len() {
        shown if shown < total => vec![format!("{name} (newest {shown} of {total})"), format!("{shown} of {total}")],
        _ if model.is_diagram && !remark.is_empty() => vec![format!("{name} ({remark})"), name, short.to_owned()],
        _ => vec![name, short.to_owned()],
    };
    let size =
        if axis.is_size { axis.size_words(log.segments.iter().map(|it| it.size_bytes).sum()) } else { String::new() };
    let name = format!("Broker {}'s disk", log.broker);
    disk.draw_lane(picture, &title(name, &size, "Disk", disk, log.segments.len()), &model.id());
    let local = log.segments.first().map_or(0, |segment| segment.base_offset);
    let first = log.remote_segments.first().map_or(local, |(base_offset, _)| local.min(*base_offset));
    let deleted = first.checked_sub(1).map(|last| ("Deleted", 0, last));
    match remote {
        Some(remote) => {
            let title = title(
                "Remote storage".to_owned(),
                "copies of closed segments",
                "Remote",
                remote,
                log.remote_segments.len(),
            );
            remote.draw_lane(picture, &title, &model.id());
            disk.draw_gone(picture, local.checked_sub(1).map(|last| ("Removed from the disk", 0, last)), Tone::Dim);
            if deleted.is_some() {
                remote.draw_gone(picture, deleted, Tone::Bad);
            }
            let on_disk = |base: u64| Some(disk.boxes.iter().find(|(span, _)| span.base_offset == base)?.1.center());
            remote.draw_segments(picture, on_disk);
        }
        None => disk.draw_gone(picture, deleted, Tone::Bad),
    }
    disk.draw_segments(picture, |_| None);
    let boundary = if remote.is_some() { local } else { 0 };
    for (tier, offsets) in [(Some(disk), boundary..u64::MAX), (remote, 0..boundary)] {
        if let Some((tier, row)) = tier.and_then(|tier| Some((tier, tier.pin_row?))) {
            pins::draw(picture, &pins::within(model, offsets), row, tier.id, &|offset| tier.point_of(offset));
        }
    }
}

/// When all of the oldest segment is past the limit, if nothing more is written.
fn due_ms(model: &Model<'_>, axis: &Axis) -> Option<i64> {
    let (limit, oldest) = (axis.local_limit?, model.log.segments.first()?);
    let aged = |limit: i64| oldest.largest_timestamp.filter(|_| limit >= 0).map(|newest| newest.saturating_add(limit));
    match axis.is_size {
        true if axis.local.first()?.newest >= limit.value as f64 => Some(model.now_ms()),
        true => aged(model.number("retention.ms").filter(|_| model.is_about("retention.ms"))?),
        // Tiered storage deletes only what it has uploaded.
        false => aged(limit.value).filter(|_| !(axis.is_tiered && oldest.is_active)),
    }
}

/// The oldest segment on the disk, if some of it is past the limit.
fn overdue(axis: &Axis) -> Option<(Limit, &Span)> {
    let oldest = axis.local.first().filter(|span| span.last_offset.is_some());
    axis.local_limit.zip(oldest).filter(|(limit, span)| span.oldest > limit.value as f64)
}

fn outcome(model: &Model<'_>, axis: &Axis) -> Outcome {
    let (deleted, local) = (model.log.log_start_offset, model.log.local_log_start_offset);
    let records = |number: u64, one, many| format!("{} {}", count(number, "record"), agree(number, one, many));
    let overdue = overdue(axis);
    let why = match overdue {
        _ if model.has_obsolete_segment() => "A segment waits for the retention check.",
        Some((limit, span)) if span.newest > limit.value as f64 => "A segment waits for the retention check.",
        Some(_) => "A segment stays until all of it is past the limit.",
        None if axis.local_limit.is_none() => "This topic has no retention limit.",
        None => "Every record on the disk is within the limit.",
    };
    let outcome = match overdue {
        _ if local > deleted => {
            Outcome::neutral(format!("{} only in remote storage", records(local - deleted, "is", "are")))
                .or(format!("{} remote", records(local - deleted, "is", "are")))
        }
        _ if deleted > 0 => Outcome::neutral(format!("{} deleted", records(deleted, "was", "were"))),
        Some((limit, _)) => {
            Outcome::warning(format!("Records past {} are still on the disk", limit.config)).or("Kept past the limit")
        }
        None if !model.has_policy("delete")
            && model.replica.topic.configs.get("retention.ms").is_some_and(|ms| &**ms != "-1") =>
        {
            Outcome::warning("retention.ms has no effect")
        }
        None => Outcome::good("No record has been deleted").or("Nothing deleted"),
    };
    outcome.because(why)
}

fn draw_ruler(axis: &Axis, tier: &Tier<'_>, area: Area) -> Item {
    let (left, now, y) = (tier.x(axis.far), tier.x(0.0), area.y + 14.0);
    let end =
        line(point(now, y), &[if axis.is_size { "End" } else { "Now" }], font_size::SMALL, Face::Bold, area.width);
    let end = if now + 20.0 <= area.right() && now >= area.x + 20.0 { end.middle() } else { end.end() };
    let tick = |x: f32| Part::line([point(x, area.y), point(x, area.y + 5.0)], Tone::Faint, 1.5);
    Item::new("ruler")
        .with(note(point(left, y), &[axis.distance_words(axis.far)], now - left - 36.0))
        .with(end)
        .with_all([left, now].map(tick))
}

/// Three large numbers that sum the picture up.
fn draw_figures(picture: &mut Picture, model: &Model<'_>, axis: &Axis, oldest_ms: Option<i64>, area: Area) {
    let log = &model.log;
    let size =
        ("size", ["On the disk"; 2], axis.size_words(log.segments.iter().map(|segment| segment.size_bytes).sum()));
    let age = |millis: Option<i64>| millis.map_or("none".to_owned(), elapsed);
    let first = ("start", ["Log start offset", "Log start"], grouped(log.log_start_offset));
    let newest = axis.local.first().filter(|span| span.last_offset.is_some()).map(|span| span.newest);
    let newest = newest.filter(|age| *age < 0.0).map_or(age(newest.map(|it| it as i64)), |it| axis.distance_words(it));
    let figures = match () {
        () if axis.is_size => [size, ("count", ["Segments"; 2], log.segments.len().to_string()), first],
        () if axis.is_tiered => {
            [size, ("local", ["First offset on the disk", "Disk start"], grouped(log.local_log_start_offset)), first]
        }
        () => [
            ("oldest", ["Age of the oldest record", "Oldest record"], age(oldest_ms)),
            (
                "newest",
                [
                    "Age of the newest record in its segment",
                    if area.width >= 480.0 { "Newest in its segment" } else { "Newest in it" },
                ],
                newest,
            ),
            first,
        ],
    };
    for (place, (id, names, value)) in figures.into_iter().enumerate() {
        let cell = area.column(place, 3, gap::MEDIUM);
        let size = if cell.width >= 150.0 { 22.0 } else { font_size::HEADING };
        let item = Item::new(format!("figure:{id}"))
            .with(line(cell.at(0.5, 0.32), &[&value], size, Face::Bold, cell.width).middle())
            .with(note(cell.at(0.5, 0.82), &names, cell.width).middle());
        picture.add(item.label(format!("{}: {value}", names[0])).inside(model.id()).counting());
    }
}

fn describe(picture: &mut Picture, model: &Model<'_>, axis: &Axis, oldest_ms: Option<i64>) {
    let log = &model.log;
    picture.fact("limit", axis.local_limit.map_or(-1, |limit| limit.value));
    picture.fact("oldest_ms", oldest_ms.unwrap_or(0));
    if let Some(limit) = axis.local_limit.filter(|_| !axis.is_size) {
        // A segment's first record stays until its last one has expired.
        let spans = axis.local.iter().filter(|span| span.last_offset.is_some());
        let longest = spans.map(|span| (span.oldest - span.newest) as i64).max().unwrap_or(0);
        picture.fact("lifetime", elapsed(limit.value.saturating_add(longest)));
    }
    picture.fact("remote_segments", log.remote_segments.len());
    let remote =
        if axis.is_tiered { format!(" and {} in remote storage", log.remote_segments.len()) } else { String::new() };
    let limit = axis.local_limit.map_or("no retention limit".to_owned(), |limit| axis.limit_words(limit));
    let oldest = oldest_ms.map(|age| format!(", and its oldest record is {} old", elapsed(age))).unwrap_or_default();
    picture.summary = format!(
        "{} has {} on the disk{remote} ({limit}). The log starts at offset {}{oldest}.",
        model.name,
        count(log.segments.len(), "segment"),
        grouped(log.log_start_offset),
    );
}
