//! What the transaction view adds to its lanes: their last stable offsets, the epochs above their records, and the
//! places of what is not written yet.

use analysis::noun::translated_noun;
use analysis::transactions::{marker_in, marker_in_flight};
use audit::Harm;
use engine::EventKind;
use engine::snapshot::{ClientProcess, LogRecord};
use engine::transaction::{MarkerKind, TransactionEvent};
use flow::records::{self, marker_word};
use messages::tr;
use parts::record::{self, State};
use parts::{Status, lane};
use picture::{Area, Item, ItemId, Picture, Tone};
use viewkit::logs::{self, Log};
use world::{Bracket, Content, Entry, Lane, Offsets, Origin, PlacedLane, Plan, World};

use super::model::{Model, partition};
use crate::badge::Badge;

/// A log that starts with more records without keys always folds them.
const UNFOLDED_MAX: u64 = 4;
/// The newest records of a lane that can have a heading.
const HEADINGS_MAX: usize = 32;

pub fn amend(model: &Model<'_>, world: &mut World) {
    for lane in world.lanes_mut().filter(|lane| lane.rank.is_some()) {
        let log = &model.flow.log(lane.key);
        if lane.key.0 < model.written {
            lane.content.first = first_offset(model, log);
            lane.content.needs_first_anchor |= model.flow.is_named(&format!("record:{}@", log.name));
            add_limits(model, lane, log);
        }
    }
    world.tiles.names_limits = model.layers.offsets && !model.ids.is_empty() && model.input.subject.layers.is_some();
    world.tiles.needs_keys |= model.flow.may_command();

    // A single topic keeps its frame, unless that would hold only one lane. Otherwise the tags name the topics.
    let is_kept = |lane: &Lane| lane.rank.is_some() || !model.is_folded(&model.flow.log(lane.key));
    if model.written == 1 && world.topics[0].lanes.iter().filter(|lane| is_kept(lane)).count() > 1 {
        return;
    }
    for topic in &mut world.topics[..model.written] {
        let is_alone = topic.lanes.len() == 1;
        topic.lanes.retain(is_kept);
        for lane in &mut topic.lanes {
            let state = lane.tag.as_ref().map(|(_, state)| *state).unwrap_or_default();
            let name = match model.flow.run.partition_name(&topic.name, lane.key.1) {
                _ if is_alone => topic.name.clone(),
                name if name == lane.name => name,
                short => format!("{} {short}", topic.name),
            };
            lane.tag = Some((name, state));
        }
    }
    world.stack(&Vec::from_iter(0..model.written));
}

/// The offset after the records without keys that a log starts with, or after the states of a group.
fn first_offset(model: &Model<'_>, log: &Log<'_>) -> u64 {
    if log.topic.starts_with("__") {
        return model.last(log).first_offset;
    }
    let spec = model.flow.run.scenario.topics.iter().find(|spec| spec.name == log.topic);
    let preload = spec.and_then(|spec| spec.preloads.iter().find(|preload| preload.partition == log.number));
    preload.and_then(|preload| preload.records).filter(|count| *count > UNFOLDED_MAX).unwrap_or(0)
}

fn add_limits(model: &Model<'_>, lane: &mut Lane, log: &Log<'_>) {
    let id = format!("lso:{}", log.name);
    let Some(state) = log.state.filter(|_| !model.ids.is_empty()) else { return };
    let offset = state.last_stable_offset;
    let is_holding = offset < state.high_watermark;
    if (model.layers.offsets && is_holding) || model.input.subject.named.contains(&id) {
        let mut limit = flow::bookmarks::limit(log, "lso", tr!("Last stable offset"), offset);
        limit.caption.wordings.insert(1, format!("LSO {offset}"));
        limit.item = limit.item.named(id, Tone::Ink).awaiting(Some(log.id()));
        lane.limits.push(limit);
    } else {
        lane.item.names.push((id, Tone::Ink));
    }

    // While a record is not replicated, all three offsets can differ.
    if model.layers.offsets && log.records.iter().any(|entry| records::is_unreplicated(&model.flow, log, entry)) {
        for (name, title, offset) in
            [("watermark", tr!("High watermark"), log.high_watermark), ("log-end", tr!("Log end offset"), log.end)]
        {
            lane.limits.push(flow::bookmarks::limit(log, name, title, offset));
        }
    }

    let mut consumers = model.flow.consumers.iter().filter_map(|consumer| consumer.now);
    if model.layers.pending && is_holding && lane.is_read && consumers.any(|now| now.is_read_committed) {
        let caption = Status::new(tr!("Waiting for the LSO"), Tone::Dim).or(tr!("Held back"));
        let item = Item::new(format!("held:{}", log.name)).label(&caption.wordings[0]);
        lane.brackets.push(Bracket { item, offsets: offset..state.high_watermark, caption });
    }
}

/// Puts above each record its producer id or its epoch, or its producer if no band names that.
pub fn add_headings(model: &Model<'_>, world: &mut World, has_bands: bool) {
    let shows_epochs = model.shows_epochs();
    let names_producers = !has_bands && model.flow.producers.len() > 1 && !model.ids.is_empty();
    let detail = |entry: &LogRecord| {
        let origin = entry.origin;
        if let Some((origin, sequence)) =
            origin.and_then(|it| Some((it, it.sequence?))).filter(|_| model.layers.producer_ids)
        {
            Some(format!("PID {}, seq {sequence}", origin.producer_id))
        } else if let Some(origin) = origin.filter(|origin| origin.is_transactional && shows_epochs) {
            Some(tr!("epoch {epoch}", epoch = origin.epoch))
        } else {
            let producer = &*entry.record.producer;
            let is_transactional = origin.is_some_and(|origin| origin.is_transactional);
            (names_producers && is_transactional && marker_in(entry).is_none() && !producer.is_empty())
                .then(|| model.title(producer).to_owned())
        }
    };

    // The tiles grow until the headings fit.
    let mut widest = String::new();
    for lane in world.lanes_mut().filter(|lane| lane.rank.is_some() && lane.key.0 < model.written) {
        let log = model.flow.log(lane.key);
        for entry in log.records.iter().rev().take(HEADINGS_MAX) {
            // Beside a badge, there is only room for the letters on the producer's avatar.
            let writer = model.flow.producers.iter().find(|producer| *producer.name == *entry.record.producer);
            let letters =
                writer.filter(|_| names_producers).map(|it| format!("{} · {}", entry.offset, it.face.letters));
            let long = |detail: String| [format!("{} · {detail}", entry.offset), detail];
            let wordings = detail(entry).map(|detail| Vec::from_iter(long(detail).into_iter().chain(letters)));
            lane.headings.extend(wordings.map(|wordings| (entry.offset, wordings)));
        }
        let later = model.last(&log).records().iter().rev().take(HEADINGS_MAX).filter_map(detail);
        widest = later.chain([widest]).max_by_key(String::len).unwrap_or_default();
    }
    if !widest.is_empty() {
        world.tiles.offsets = Offsets::Always;
        world.tiles.lettering.include(if names_producers && !shows_epochs { "" } else { &widest }, "");
    }
}

/// Lets a marker come from `source`, and marks a record of a job that was done twice or only in part.
pub fn amend_entry(model: &Model<'_>, log: &Log<'_>, offset: u64, entry: &mut Entry, source: Option<&str>) {
    let Some(stored) = log.records.iter().rfind(|stored| stored.offset == offset) else { return };
    let Content::Record(tile) = &mut entry.content else {
        if entry.origin.is_some() {
            entry.origin = source.map(|id| Origin::Broker(id.to_owned()));
        }
        return;
    };
    let harm = model.flow.run.audit.harm_at(log.topic, log.number, offset).filter(|harm| *harm != Harm::Reprocessed);
    let repeated =
        model.uneven.copies(stored, log.topic).map(|copies| Badge { harm: Harm::Duplicated, copies: copies as usize });
    let badge = harm.map(|harm| Badge::in_log(harm, &stored.record, log.records)).or(repeated);
    tile.badge = badge.map(|badge| Status { wordings: vec![badge.word()], ..records::badge(badge.harm) });
    if let Some(topic) = model.uneven.missing_topic(stored).filter(|_| badge.is_none()) {
        // Translators: {record} is a word from a topic's name, such as "payout". There is little room.
        tile.badge = Some(Status::new(tr!("no {record}", record = translated_noun(topic)), Tone::Bad));
    }
    if let Some(badge) = tile.badge.as_ref().filter(|_| harm.is_none()) {
        let detail = tr!(", {detail}", detail = badge.wordings[0]);
        entry.item.label = entry.item.label.take().map(|label| label + &detail);
    }
}

/// Fills each lane's next place with what is due or missing there, and keeps the names of what is still to come.
pub fn draw_missing(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    for placed in plan.lanes().iter().filter(|placed| placed.key.0 < model.written) {
        let log = &model.flow.log(placed.key);
        let slot = placed.row.place(log.end);
        let coming = model.last(log).records().iter().filter(|entry| entry.offset >= log.end);
        if slot.width > 0.0 && placed.lane.awaited.is_none() && !model.flow.moved.has_any() {
            let item = next_item(model, placed, log, coming.clone().next());
            item.into_iter().for_each(|item| picture.add(item.inside(log.id())));
        }

        let is_named = |name: &String| model.input.subject.named.contains(name);
        for entry in coming {
            let own = match marker_in(entry) {
                Some(kind) => [format!("marker:{}", marker_word(kind)), format!("marker:{}", log.name)],
                None => {
                    [flow::followed::name(logs::key_of(&entry.record)), format!("record:{}@{}", log.name, entry.offset)]
                }
            };
            own.iter().filter(|name| is_named(name)).for_each(|name| logs::keep_name(picture, name, slot, Tone::Dim));
        }
    }
}

fn next_item(model: &Model<'_>, placed: &PlacedLane<'_>, log: &Log<'_>, coming: Option<&LogRecord>) -> Option<Item> {
    let at = partition(log);
    let slot = placed.row.place(log.end);
    let item = Item::new(format!("slot:{}@{}", log.name, log.end)).anchored();
    let partition = &log.name;

    // The latest event of the partition may have left nothing in its log.
    let latest = model.past.iter().rev().map(|event| &event.kind).find(|kind| match kind {
        EventKind::BatchAppended { batch, .. } | EventKind::DuplicateIgnored { batch, .. } => batch.partition == at,
        EventKind::Transaction(
            TransactionEvent::MarkerSkipped { partition, .. } | TransactionEvent::MarkerAppended { partition, .. },
        ) => *partition == at,
        _ => false,
    });
    if let Some(kind) = model.marker_due(&at) {
        let marker = marker_word(kind);
        let is_skipped = matches!(latest, Some(EventKind::Transaction(TransactionEvent::MarkerSkipped { .. })));
        let label = match marker_in_flight(model.flow.run.snapshot, &at) {
            None if is_skipped => tr!("No leader, so no marker was sent").to_owned(),
            _ => tr!("{marker} marker in flight to {partition}"),
        };
        let tone = if kind == MarkerKind::Commit { Tone::Good } else { Tone::Dim };
        let item = item.named(format!("marker:{partition}"), tone).named(format!("marker:{marker}"), tone);
        return Some(item.with(record::awaited_marker(slot, tone)).label(label));
    }
    if let Some(EventKind::DuplicateIgnored { batch, .. }) = latest {
        let mut tile = records::tile(&model.flow, batch.records.first()?).in_state(State::Outline);
        // Translators: A badge on a retried record that the broker did not store again. There is little room.
        tile.badge = Some(Status::new(tr!("ignored"), Tone::Good));
        return Some(item.with_all(tile.parts(slot)).label(tr!("Retry ignored as a duplicate")));
    }
    if is_left_out(model, log) {
        let wordings = [tr!("Nothing written"), tr!("Empty")];
        let item = Item { id: format!("nothing:{partition}"), ..item };
        return Some(item.with_all(lane::gone(widened(placed, slot), &wordings)).label(wordings[0]));
    }

    // The `pending` layer outlines what the look-ahead knows.
    let coming = coming.filter(|entry| model.layers.pending && model.input.shows_future && entry.offset == log.end)?;
    Some(match marker_in(coming) {
        Some(_) => item.with(record::awaited_marker(slot, Tone::Wire)),
        None => {
            let tile = records::tile(&model.flow, &coming.record).in_state(State::Outline);
            item.with_all(tile.parts(slot)).named(ItemId::key(&tile.key[0]), tile.style.tone)
        }
    })
}

fn widened(placed: &PlacedLane<'_>, slot: Area) -> Area {
    Area { width: (placed.row.area.right() - slot.x).min(slot.width.max(124.0)), ..slot }
}

/// Whether a producer has crashed, and the only lane of a topic gets no record in the whole run.
fn is_left_out(model: &Model<'_>, log: &Log<'_>) -> bool {
    let mut producers = model.flow.producers.iter().filter_map(|producer| producer.now);
    let topic = model.flow.topics.iter().find(|topic| topic.name == log.topic);
    model.written > 1
        && producers.any(|now| now.process == ClientProcess::Crashed)
        && topic.is_some_and(|topic| topic.lanes().all(|log| model.last(&log).first_offset >= log.final_end))
}
