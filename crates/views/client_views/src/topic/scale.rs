//! Whole logs as bars on one scale, for questions about how many records there are rather than which.

use std::collections::BTreeMap;
use std::ops::Range;

use analysis::spans::Kind;
use messages::{tr, trn};
use ordering::Order;
use parts::row::Row;
use picture::{Area, Color, Item, ItemId, Part, Picture, Shade, Tone};
use viewkit::Font;
use viewkit::logs::{self, Log};
use world::Plan;

use flow::spans::{Marking, is_in};
use flow::{Model, backlog, words};

/// Ends a focus that asks for whole logs, as in `orders:whole`. No topic has a colon in its name.
pub const SUFFIX: &str = analysis::topics::WHOLE;
/// With the backlog, a stream's logs are drawn to scale once one that is read is longer than this, or half if it is
/// about the pace of consumers.
const STREAMED_MAX: u64 = 24;
/// Bars show their single records from this many pixels each, up to so many in all.
const TICKS: (f32, u64) = (4.0, 320);
/// The most keys that a bar is divided between.
const KEYS_MAX: usize = 8;
const CORNER: f32 = 6.0;

/// A log, and the row that it is drawn in.
struct Lane<'a, 'b> {
    log: Log<'a>,
    row: &'b Row,
}

/// Whether the focus asks for whole logs, or the picture is about the backlog of a long stream.
pub fn is_wanted(model: &Model<'_>) -> bool {
    let run = model.run;
    let subject = model.input.subject;
    if let Some(focus) = &subject.focus {
        return focus.ends_with(SUFFIX);
    }
    let is_about_pace = run.scenario.consumers.iter().any(|spec| spec.processing.is_some());
    model.layers.backlog
        && subject.selection.is_none()
        && !model.consumers.is_empty()
        && run.last.share_consumers.is_empty()
        && run.scenario.producers.iter().any(|spec| spec.workload.is_some())
        && model.topic().lanes().any(|log| log.final_end > STREAMED_MAX / if is_about_pace { 2 } else { 1 })
}

/// The offsets that a lane spans. It doubles as the logs grow, so that early bars are not slivers.
pub fn range<'a>(logs: impl Iterator<Item = &'a parts::row::Content>) -> u64 {
    let (now, last) = logs.fold((12, 0), |(now, last), log| (log.end.max(now), log.final_end.max(last)));
    (last >> (last / now).max(1).ilog2()) + 1
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    let existing = plan.lanes().iter().filter(|placed| placed.lane.exists);
    let lanes = Vec::from_iter(existing.map(|placed| Lane { log: model.log(placed.key), row: &placed.row }));
    let has_ticks = lanes.iter().map(|lane| lane.log.final_end).sum::<u64>() <= TICKS.1;
    for lane in &lanes {
        let log = &lane.log;

        // The bar spans the offsets from the log start to the log end.
        let bar = lane.row.span(log.start.min(log.end)..log.end);
        let body = Part::rect(bar, CORNER).fill(Tone::Dim.shade(Shade::Face));
        picture.add(
            Item::new(format!("bar:{}", log.name)).with(body).omitting(log.end.saturating_sub(log.start), "offset"),
        );

        // Divide the bar by keys, or by the group's progress.
        let keys = keys(model, lane, bar);
        let progress = if model.is_single() && !model.layers.backlog { progress(model, lane) } else { None };
        let is_divided = keys.is_some() || progress.is_some();
        keys.into_iter().flatten().chain(progress.into_iter().flatten()).for_each(|part| picture.add(part));

        // The lag covers the end of the bar. The part before it can name the keys, unless the bar already does.
        let lag = lag(model, lane);
        let read = Area { width: lag.as_ref().map_or(bar.width, |lag| lag.parts[0].bounds().x - bar.x), ..bar };
        let names = if is_divided { None } else { hot_key(model, lane, read).or_else(|| key_list(model, lane, read)) };
        lag.into_iter().chain(names).chain(spans(model, lane)).for_each(|item| picture.add(item));

        // The log end offset follows the bar. Ticks separate the records if they are wide enough.
        let count = Font::SMALL.fit(bar.at(1.0, 0.5).offset(12.0, 0.0), &[log.end.to_string()], 40.0).dim();
        if !super::notes::has_note(model, log) {
            picture.add(Item::new(format!("length:{}", log.name)).with(count));
        }
        let is_ticked =
            has_ticks && lane.row.place(0).width >= TICKS.0 && !model.spans.iter().any(|span| is_in(span, log));
        let tick = |offset: u64| {
            let slot = lane.row.place(offset);
            Part::line([slot.at(0.0, 0.85), slot.at(0.0, 1.0)], Tone::Panel, 1.0)
        };
        if is_ticked && log.end > log.start + 1 {
            let ticks = Item::new(format!("ticks:{}", log.name)).with(Part::rect(lane.row.area, 0.0));
            picture.add(ticks.with_all((log.start + 1..log.end).map(tick)));
        }
    }
    logs::keep_name(picture, "lag", plan.logs(), Tone::Accent);
}

/// A part of a bar, with the first wording that fits.
fn stretch(id: String, area: Area, fill: Color, wordings: &[String]) -> Item {
    let ink = if fill.1 == Shade::Face { fill.0.shade(Shade::OnFace) } else { Tone::Ink.into() };
    let label = Font::BODY_BOLD.whole(area.center(), wordings, area.width - 22.0);
    let label = label.unwrap_or_else(|| Font::BODY_BOLD.text(area.center(), ""));
    Item::new(id).with(Part::rect(area, CORNER).fill(fill)).with(label.middle().color(ink))
}

/// The stretches that were skipped or repeated. One that an earlier stretch covers in part does not say its count.
fn spans(model: &Model<'_>, lane: &Lane<'_, '_>) -> Vec<Item> {
    let log = &lane.log;
    let mut spans = Vec::from_iter(model.spans.iter().filter(|span| is_in(span, log)));
    spans.order_by_key(|span| span.offsets.start);
    let mut items = Vec::new();
    let mut reached = log.start;
    for span in spans {
        let offsets = span.offsets.start.max(reached)..span.offsets.end.min(log.end);
        if offsets.is_empty() {
            continue;
        }
        reached = offsets.end;
        let kind = span.kind;
        let wordings = kind.wordings(span.count());
        let id = format!("{}:{}@{}", kind.name(), log.name, offsets.start);
        let told = if offsets == span.offsets { &wordings[..] } else { &[] };
        let mut item = stretch(id, lane.row.span(offsets), kind.tone().shade(Shade::Tint), told);
        if kind != Kind::Replayed {
            item.parts[0] = item.parts[0].clone().stroke(kind.tone(), 1.5);
        }
        items.push(item.named(kind.name(), kind.tone()).label(flow::spans::label(span)).inside(log.id()));
    }
    items
}

/// Among the newest records. `None` if one of them has no key.
fn key_counts<'a>(log: &Log<'a>) -> Option<BTreeMap<&'a str, usize>> {
    let mut counts = BTreeMap::new();
    for entry in log.records {
        *counts.entry(logs::key_of(&entry.record)?).or_default() += 1;
    }
    Some(counts)
}

/// Divides a bar by each key's share of the newest records, if the keys are few. Consumers need the bar for their lag.
fn keys(model: &Model<'_>, lane: &Lane<'_, '_>, bar: Area) -> Option<Vec<Item>> {
    let log = &lane.log;
    let counts = key_counts(&lane.log)?;
    let mut x = bar.x;
    let share = |(key, count): (&str, usize)| {
        let area = Area { x, width: bar.width * count as f32 / log.records.len() as f32, ..bar };
        let tone = model.run.keys.of(Some(key)).tone;
        x = area.right();
        stretch(format!("share:{}:{key}", log.name), area, tone.shade(Shade::Face), &[key.to_owned()])
            .named(ItemId::key(key), tone)
    };
    ((1..=KEYS_MAX).contains(&counts.len()) && model.readers.is_empty())
        .then(|| counts.into_iter().map(share).collect())
}

/// Names the key of most of the newest records of a log that has most of its topic's.
fn hot_key(model: &Model<'_>, lane: &Lane<'_, '_>, area: Area) -> Option<Item> {
    let log = &lane.log;
    let topic = model.topics.iter().find(|topic| topic.name == lane.log.topic)?.now?;
    let total: u64 = topic.partitions.iter().map(|partition| partition.log_end_offset).sum();
    if log.end * 2 <= total || topic.partitions.len() == 1 || !model.spans.is_empty() {
        return None;
    }
    let keys = || log.records.iter().filter_map(|entry| logs::key_of(&entry.record));
    let key = keys().find(|key| keys().filter(|other| other == key).count() * 3 > log.records.len() * 2)?;
    let id = format!("share:{}:{key}", log.name);
    let wordings = [tr!("Hot key: {key}"), key.to_owned()];
    let tone = model.run.keys.of(Some(key)).tone;
    Some(stretch(id, area, tone.shade(Shade::Face), &wordings).named(ItemId::key(key), tone))
}

/// Among several logs, names the keys of the newest records, if they are few and as far as they fit.
fn key_list(model: &Model<'_>, lane: &Lane<'_, '_>, area: Area) -> Option<Item> {
    if model.topic().lane_count() == 1 || !model.spans.is_empty() || area.height < 16.0 {
        return None;
    }
    let mut keys = Vec::from_iter(key_counts(&lane.log)?.into_keys().filter(|key| !key.is_empty()));
    if keys.len() > KEYS_MAX {
        return None;
    }

    // This puts `user-2` before `user-10`.
    keys.order_by_key(|key| key.len());
    let wording = |count: usize| {
        let named = keys[..count].join(", ");
        if count < keys.len() { tr!("{keys} and others", keys = named) } else { named }
    };
    let mut wordings = (1..=keys.len()).rev().map(wording);
    let words = wordings.find(|words| Font::SMALL.width(words) + 22.0 <= area.width)?;
    Some(
        Item::new(format!("keys:{}", lane.log.name))
            .with(Font::SMALL.text(area.center(), words).middle().color(Tone::Dim.shade(Shade::OnFace))),
    )
}

/// What the only group of a log has committed, and what it has read beyond that.
fn progress<'a>(model: &Model<'a>, lane: &Lane<'a, '_>) -> Option<[Item; 2]> {
    let (log, [reader]) = (&lane.log, &model.readers[..]) else { return None };
    if !reader.is_group || !model.run.last.share_consumers.is_empty() {
        return None;
    }

    // Until a consumer reports a position, the group is at its committed offset.
    let within = |offset: u64| offset.max(log.start).min(log.end);
    let committed = within(model.committed(reader.name, log).unwrap_or(0));
    let owner = model.owner(log, 0);
    let position = owner.map(|(_, position)| position).filter(|position| *position > 0).map_or(committed, within);
    let is_twice = model.owners(log, 0).filter(|(_, other)| *other >= position).count() > 1;

    // A part has no label if skipped or repeated records are marked on top of it.
    let part = |id: &str, offsets: Range<u64>, fill: Color, [long, short]: [String; 2]| {
        let wordings = [long, short, (offsets.end - offsets.start).to_string()];
        let mut spans = model.spans.iter().filter(|span| is_in(span, log));
        let is_marked = spans.any(|span| span.offsets.start < offsets.end && offsets.start < span.offsets.end);
        stretch(format!("{id}:{}", log.name), lane.row.span(offsets), fill, if is_marked { &[] } else { &wordings })
    };

    // After a backward seek, the committed part ends at the position.
    let middle = committed.min(position);
    let records = middle - within(0);
    let done = [
        trn!(count = records, "{records} record committed", "{records} records committed"),
        trn!(count = records, "{records} committed", "{records} committed"),
    ];
    let records = position - middle;
    let read = if is_twice {
        [trn!(count = records, "{records} read twice", "{records} read twice"), words::twice(records)]
    } else {
        [trn!(count = records, "{records} read, not committed", "{records} read, not committed"), words::read(records)]
    };
    Some([
        part("done", within(0)..middle, Tone::Good.shade(Shade::Soft), done),
        part("uncommitted", middle..position, Tone::Dim.shade(Shade::Face), read),
    ])
}

/// The records that the only reader of a log has yet to read. It has no width while there are none.
fn lag<'a>(model: &Model<'a>, lane: &Lane<'a, '_>) -> Option<Item> {
    let log = &lane.log;
    let mut readers = model.readers_of(&lane.log);
    let reader = readers.next()?;
    if readers.next().is_some() {
        return None;
    }
    let (owner, position) = model.owner(log, reader)?;
    let tone = Tone::Accent;
    let committed = if position == 0 { model.committed(model.readers[reader].name, log) } else { None };
    let end = log.high_watermark.min(log.end);
    let polled = model.consumers[owner].now.map_or(0, |now| backlog::unprocessed_in(model, now, log));
    let offsets = committed.unwrap_or(position).saturating_sub(polled).max(log.start).min(end)..end;
    let count = offsets.end - offsets.start;
    let area = lane.row.span(offsets.clone());
    let is_marked = model.spans.iter().any(|span| is_in(span, log) && span.offsets.end > offsets.start);
    let mut wordings = Vec::from_iter((!is_marked).then(|| backlog::words(model, count)));
    wordings.extend((!is_marked).then(|| count.to_string()));
    let mut item = stretch(format!("lag:{}", log.name), area, tone.shade(Shade::Soft), &wordings);

    // The bookmark stands inside the lag while some of its records are polled, and the words keep clear of it.
    if polled > 0 {
        let (before, after) = area.split_left(lane.row.before(position).clamp(area.x, area.right()) - area.x, 0.0);
        let free = if before.width > after.width { before } else { after };
        item.parts[1] = stretch(String::new(), free, tone.shade(Shade::Soft), &wordings).parts.remove(1);
    }
    Some(if count > 0 { item.named("lag", tone) } else { item })
}
