//! Draws a consumer's copies of the records: below their originals if it reads a single lane, or else in its own order.

use std::ops::Range;

use analysis::processing::{Fate, Log, ProcessingState};
use audit::Harm;
use engine::event::TopicPartition;
use engine::{EventKind, Moment};
use messages::{grouped, tr, trn};
use parts::record::{Record, State, VALUE_FROM};
use parts::{Status, lane};
use picture::marks::KeyStyle;
use picture::{Area, Font, Item, ItemId, Part, RecordPlace, Shade, Tone};
use viewkit::shapes;
use world::{PlacedLane, Plan};

use super::lanes;
use super::member::Member;
use super::model::Model;

/// The most events that are searched for polls.
const EVENTS_MAX: usize = 2_000;
/// The least room for one record of a batch. A larger batch is a bar.
const PITCH_MIN: f32 = 26.0;
const GAP: f32 = 4.0;

/// A record by its log and offset, with how far a member has got with it and whether that was a repeat.
type Held<'a> = ((&'a Log, u64), (ProcessingState, bool));

/// What one poll returned from one partition.
struct Poll<'a> {
    consumer: &'a str,
    offsets: Range<u64>,
    moment: Moment,
}

/// The latest polls of the group's members. Preloaded records without keys are in no event.
fn polls<'a>(model: &Model<'a>, log: &Log) -> Vec<Poll<'a>> {
    let run = model.input.run();
    let partition = &log.partition;
    let mut polls = Vec::new();
    for event in run.past.iter().rev().take(EVENTS_MAX) {
        if let EventKind::RecordsRead { consumer, partition: own, first_offset, records } = &event.kind
            && own == partition
        {
            // Markers take offsets too, so count the records of the log from the first one on.
            let mut left = records.len() as u64;
            let mut end = *first_offset;
            for stretch in log.within((*first_offset, u64::MAX)) {
                if left == 0 {
                    break;
                }
                end = stretch.first + left.min(stretch.count());
                left = left.saturating_sub(stretch.count());
            }
            polls.push(Poll { consumer, offsets: *first_offset..end, moment: event.moment });
        }
    }
    let fillers = run.timeline().observer().filler_polls();
    for poll in fillers.filter(|poll| poll.partition == *partition && poll.moment <= run.snapshot.moment) {
        let offsets = poll.first_offset..poll.first_offset + poll.count;
        polls.push(Poll { consumer: &poll.consumer, offsets, moment: poll.moment });
    }
    polls.retain(|poll| model.members.iter().any(|member| member.name == poll.consumer));
    polls
}

fn stage(member: &Member<'_>, partition: &TopicPartition, offset: u64) -> Option<ProcessingState> {
    let mut batch = member.batch.iter();
    batch
        .find(|held| held.partition == *partition && (held.span.0..held.span.1).contains(&offset))
        .map(|held| held.stage)
}

/// How far a member has got with a record, and whether that was a repeat. `None` if it has no copy.
///
/// The audit counts how often the group has processed a record, but not who did. So those counts go first to the member
/// that holds the record now, and then to those that polled it, the earliest first.
fn progress(
    model: &Model<'_>,
    member: &Member<'_>,
    log: &Log,
    polls: &[Poll<'_>],
    offset: u64,
) -> Option<(ProcessingState, bool)> {
    let count: usize = match log.fate_at(offset)? {
        Fate::Twice => 2,
        Fate::MoreOften => usize::MAX,
        fate => Fate::PROCESSED.contains(&fate).into(),
    };
    if let Some(own) = stage(member, &log.partition, offset) {
        return Some((own, own == ProcessingState::Done && count > 1));
    }
    let stages = || model.members.iter().map(|other| (other.name, stage(other, &log.partition, offset)));
    let done = stages().filter(|(_, stage)| *stage == Some(ProcessingState::Done)).count();
    let readers = polls.iter().filter(|poll| poll.offsets.contains(&offset));
    let readers = readers.filter(|poll| stages().all(|(name, stage)| name != poll.consumer || stage.is_none()));
    let first = readers.clone().filter(|poll| poll.consumer == member.name).map(|poll| poll.moment).min()?;
    let earlier = readers.clone().filter(|poll| poll.moment < first).count();
    let is_latest =
        done == 0 && readers.max_by_key(|poll| poll.moment).is_some_and(|poll| poll.consumer == member.name);

    // A consumer that has stopped may not have finished its last batch, so a later reader that still runs comes first.
    let is_done = match member.state.is_alive() && is_latest {
        true => count > 0,
        false => count > done + earlier.max(usize::from(!is_latest && done == 0 && has_finished(model, polls, offset))),
    };
    is_done.then_some((ProcessingState::Done, is_latest && count > 1))
}

/// Whether the latest reader of a record still runs and has gone on, so that it has certainly processed the record.
fn has_finished(model: &Model<'_>, polls: &[Poll<'_>], offset: u64) -> bool {
    let latest = polls.iter().filter(|poll| poll.offsets.contains(&offset)).max_by_key(|poll| poll.moment);
    let member = latest.and_then(|poll| model.members.iter().find(|member| member.name == poll.consumer));
    member.is_some_and(|member| {
        member.state.is_alive() && model.logs.iter().all(|log| stage(member, &log.partition, offset).is_none())
    })
}

/// One copy. It is dashed while it waits, has a ring while it is processed, and is pale once it is committed.
fn copy(
    model: &Model<'_>,
    flow: &flow::Model<'_>,
    member: &Member<'_>,
    (log, offset): (&Log, u64),
    (stage, is_repeat): (ProcessingState, bool),
    area: Area,
) -> Item {
    let partition = &log.partition;
    let stored = flow.run.audit.record_at(partition, offset, flow.run.timeline().evidence());
    let stored = stored.filter(|record| !viewkit::logs::is_placeholder(record));
    let unknown = || Record { key: vec![offset.to_string(), String::new()], ..Record::new("", KeyStyle::KEYLESS) };
    let mut tile = stored.as_ref().map_or_else(unknown, |record| flow::records::tile(flow, record));
    if stored.as_ref().is_some_and(|record| record.key.is_none()) {
        tile.key = [&tile.key[..1], &unknown().key].concat();
    }
    let fate = log.fate_at(offset).unwrap_or(Fate::Unread);
    let is_committed = log.committed.is_some_and(|committed| offset < committed);
    let (state, words) = match stage {
        ProcessingState::Waiting => (State::Outline, lanes::meaning(Fate::Polled)),
        ProcessingState::Active => (State::Unreplicated, lanes::meaning(Fate::Active)),
        ProcessingState::Done if is_committed && !is_repeat => (State::Pale, lanes::meaning(Fate::Committed)),
        ProcessingState::Done => (State::Settled, lanes::meaning(if is_repeat { fate } else { Fate::Uncommitted })),
    };
    tile.state = state;
    tile.is_selected = stage == ProcessingState::Active;
    let times = if fate == Fate::MoreOften { "3+" } else { "×2" };
    tile.badge =
        is_repeat.then(|| Status { wordings: vec![times.to_owned()], ..flow::records::badge(Harm::Reprocessed) });

    let record = stored.as_ref().and_then(|record| record.key_text.as_deref()).unwrap_or(tr!("Record"));
    let mut item = Item::new(format!("held:{}:{partition}@{offset}", member.name)).with_all(tile.parts(area));
    if stage == ProcessingState::Active
        && let Some((since, until)) = member.progress.period
    {
        let share = model.input.now.since(since).0 as f32 / until.since(since).0.max(1) as f32;
        let track = area.inset(area.width * 0.2, if area.height >= VALUE_FROM { 3.0 } else { 2.0 });
        item = item.with_all(shapes::progress(track.split_bottom(2.5, 0.0).0, share, Tone::Ink));
    }
    item.names.extend(lanes::name(fate).filter(|_| is_repeat));
    item.names.extend((stage != ProcessingState::Done).then(|| ("batch".to_owned(), Tone::Ink)));
    let item = item.of_record(RecordPlace::new(partition.to_string(), offset)).inside(ItemId::consumer(member.name));
    item.label(tr!("{record} at offset {offset}: {state}", state = words)).floating()
}

/// Returns a member's copies in `row`. They stand below their originals if its whole batch is in sight there.
pub fn items(model: &Model<'_>, flow: &flow::Model<'_>, plan: &Plan<'_>, member: &Member<'_>, row: Area) -> Vec<Item> {
    let lane_of = |partition: &TopicPartition| plan.lane((flow.place_of_topic(&partition.topic)?, partition.partition));
    let from = |lane: Option<&PlacedLane<'_>>, offset: u64, item: Item| match lane {
        Some(lane) => item.enters_from(lane.row.place(offset).center()),
        None => item,
    };
    if let [log] = &model.logs[..]
        && let Some(lane) = lane_of(&log.partition)
        && lane.row.slots().filter(|(offset, _)| stage(member, &log.partition, *offset).is_some()).count() as u64
            == member.batch_size()
    {
        let polls = polls(model, log);
        let below = |(offset, slot): (u64, Area)| {
            let own = progress(model, member, log, &polls, offset)?;
            let area = Area { y: row.y, height: row.height, ..slot };
            Some(from(Some(lane), offset, copy(model, flow, member, (log, offset), own, area)))
        };
        return lane.row.slots().filter_map(below).collect();
    }

    let size = member.batch_size();
    if size as f32 * PITCH_MIN > row.width {
        return vec![bar(member, row)];
    }
    let pitch = (row.width / size.max(1) as f32).min(plan.tile().width + GAP);

    // What it has processed earlier fills the room before its batch.
    let drawn = model.logs.iter().filter(|log| lane_of(&log.partition).is_some());
    let mut held = earlier(model, member, drawn, ((row.width / pitch) as usize).saturating_sub(size as usize));
    for part in &member.batch {
        let Some(log) = model.logs.iter().find(|log| log.partition == part.partition) else { continue };
        for offset in part.span.0..part.span.1 {
            let was_repeated = log.fate_at(offset).is_some_and(|fate| Fate::REPEATED.contains(&fate));
            held.push(((log, offset), (part.stage, was_repeated && part.stage == ProcessingState::Done)));
        }
    }
    let in_turn = |(index, (place @ (log, offset), own)): (usize, Held<'_>)| {
        let area = Area { x: row.x + pitch * index as f32, width: pitch - GAP, ..row };
        from(lane_of(&log.partition), offset, copy(model, flow, member, place, own, area))
    };
    held.into_iter().enumerate().map(in_turn).collect()
}

/// The last records of some logs that a member has processed before its current batch, in the order of its polls.
fn earlier<'a>(
    model: &Model<'_>,
    member: &Member<'_>,
    logs: impl Iterator<Item = &'a Log>,
    count: usize,
) -> Vec<Held<'a>> {
    let mut found: Vec<(Moment, Held<'a>)> = Vec::new();
    for log in logs {
        let polls = polls(model, log);
        let own = polls.iter().filter(|poll| poll.consumer == member.name).take(count);
        for (moment, offset) in own.flat_map(|poll| poll.offsets.clone().rev().take(count).map(|it| (poll.moment, it)))
        {
            let is_listed = found.iter().any(|(_, ((other, at), _))| other.partition == log.partition && *at == offset);
            if is_listed || stage(member, &log.partition, offset).is_some() {
                continue;
            }
            let Some(own) = progress(model, member, log, &polls, offset) else { continue };
            let place = found.partition_point(|(other, _)| *other >= moment);
            found.insert(place, (moment, ((log, offset), own)));
            found.truncate(count);
        }
    }
    found.into_iter().rev().map(|(_, held)| held).collect()
}

/// A batch that is too large for tiles, as a bar that fills while it is processed.
fn bar(member: &Member<'_>, row: Area) -> Item {
    let size = member.batch_size();
    let done = member.batch.iter().filter(|held| held.stage == ProcessingState::Done);
    let done: u64 = done.map(|held| held.span.1 - held.span.0).sum();
    let track = Area::around(row.center(), row.width, row.height.min(30.0));
    let filled = Area { width: track.width * done as f32 / size as f32, ..track };
    let polled = trn!(records = size, "poll() returned {records} record", "poll() returned {records} records");
    let progress = tr!("{label}: {value}", label = tr!("Done"), value = grouped(done));
    let wordings = [format!("{polled} · {progress}"), format!("{} / {}", grouped(done), grouped(size))];
    let item = Item::new(format!("batch:{}", member.name))
        .with(lane::track(track, lane::State::Plain))
        .with(Part::rect(filled, track.height * 0.3).fill(Tone::Accent.shade(Shade::Soft)))
        .with(Font::SMALL_BOLD.centered(track, &wordings));
    item.named("batch", Tone::Ink).label(&wordings[0]).inside(ItemId::consumer(member.name)).tallying()
}
