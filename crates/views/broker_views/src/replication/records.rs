//! Draws what each replica stores: single records, or bars in a long log.

use audit::Harm;
use engine::EventKind;
use engine::event::Record;
use messages::{bytes, grouped, tr, trn};
use parts::Status;
use parts::record::{Lettering, Record as Tile, State};
use picture::marks::KeyStyle;
use picture::{Icon, Item, ItemId, Picture, RecordPlace, Tone};
use viewkit::logs::{self, RecordIds};
use viewkit::{events, harm, path};
use world::{Content, Entry, Origin, PlacedLane, Plan, Tiles};

use super::model::{Model, Replica};
use super::wording;

/// A narrower bar has no room for its count beside the sign of the next one.
const BESIDE_SIGN_MIN: f32 = 56.0;
/// A snapshot with this many records may have left older ones out. With fewer, missing offsets are compacted.
const RECORDS_LISTED_MIN: usize = 8;
/// The records of a run that are measured.
const SAMPLES_MAX: usize = 64;

/// Measures the records of the whole run, so that the tiles keep their size during playback.
pub fn tiles(model: &Model<'_>) -> Tiles {
    let sent = model.survey.events.iter().copied().filter_map(events::sent).map(|sent| sent.record);
    let stored = model.replicas.iter().flat_map(|replica| replica.records).map(|entry| &*entry.record);
    let mut lettering = Lettering::default();
    for record in sent.take(SAMPLES_MAX).chain(stored.filter(|record| record.producer.is_empty()).take(SAMPLES_MAX)) {
        let tile = tile(model, record);
        lettering.include(&tile.key[0], tile.value.first().map_or("", String::as_str));
    }
    if model.has_buttons() {
        lettering.include("order A", "");
    }
    let has_keys = lettering.key > 0.0;
    lettering.include(&model.survey.final_end.to_string(), "");
    Tiles {
        lettering,
        has_keys,
        needs_keys: has_keys && model.survey.final_end <= 12,
        is_open_ended: model.has_buttons() || model.input.subject.changes.leave_end_open(),
        scale: model.survey.is_bulk.then_some(model.survey.final_end),
        ..Tiles::default()
    }
}

/// A value that only repeats the start of the key is left out.
pub fn tile(model: &Model<'_>, record: &Record) -> Tile {
    let mut tile = logs::tile(model.input.run(), record);
    tile.value.retain(|value| !tile.key[0].starts_with(value.as_str()));
    tile
}

/// A record has an id of its own on each broker.
pub fn id(ids: &mut RecordIds, record: &Record, broker: u32) -> String {
    format!("{}@{broker}", ids.claim(record))
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    let mut ids = Vec::from_iter(model.replicas.iter().map(|_| RecordIds::default()));
    for lane in plan.lanes().iter().filter(|_| model.survey.is_bulk) {
        draw_bars(picture, model, &model.replicas[lane.topic], lane);
    }
    plan.draw_records(picture, &mut |lane, offset| {
        entry(model, &model.replicas[lane.topic], offset, &mut ids[lane.topic])
    });
    for lane in plan.lanes().iter().filter(|_| !model.survey.is_bulk) {
        draw_truncated(picture, model, &model.replicas[lane.topic], lane);
    }
}

/// How safe the record at an offset is.
fn state(model: &Model<'_>, replica: &Replica<'_>, offset: u64) -> State {
    if offset >= replica.shared_end() || offset >= model.high_watermark {
        State::Unreplicated
    } else if replica.is_leader && !replica.is_down() {
        State::Settled
    } else {
        State::Pale
    }
}

fn entry(model: &Model<'_>, replica: &Replica<'_>, offset: u64, ids: &mut RecordIds) -> Entry {
    let partition = model.survey.partition.to_string();
    let Some(stored) = replica.records.iter().find(|entry| entry.offset == offset) else {
        let item = Item::new(format!("stored:{}@{offset}", replica.id)).of_record(RecordPlace::new(partition, offset));
        return unlisted(model, replica, offset, item);
    };
    let record = &*stored.record;
    let item = Item::new(id(ids, record, replica.id)).of_record(path::place_of(&partition, offset, record));

    // A record travels from its producer to the leader, and from the leader to each follower.
    let origin = match replica.is_leader {
        true => Origin::Client(ItemId::producer(&record.producer).into()),
        false => Origin::Replica((model.leader_place(), 0)),
    };
    let origin = (!record.producer.is_empty() || !replica.is_leader).then_some(origin);
    if let Some(kind) = stored.origin.and_then(|origin| origin.marker) {
        let content = Content::Marker(kind == engine::transaction::MarkerKind::Commit);
        return Entry { item, content, origin: origin.filter(|_| !replica.is_leader) };
    }
    let mut tile = tile(model, record).in_state(state(model, replica, offset));
    let item = mark(model, replica, (offset, Some(record)), item, &mut tile);
    let content = if logs::is_placeholder(record) { Content::Unknown(tile) } else { Content::Record(tile) };
    Entry { item, content, origin }
}

/// The snapshot lists only the newest records, so an offset without one may be old, compacted or in remote storage.
fn unlisted(model: &Model<'_>, replica: &Replica<'_>, offset: u64, item: Item) -> Entry {
    let gone = |item: Item, words: [&'static str; 2]| {
        let item = item.label(tr!("Offset {offset}: {content}", content = words[0]));
        Entry { item, content: Content::Gone(words), origin: None }
    };
    let Some(log) = replica.log.filter(|log| offset >= log.log_start_offset) else {
        return gone(item, [tr!("deleted" as "records"), tr!("gone" as "records")]);
    };
    if offset < model.local_start(log) {
        return gone(item, [tr!("Not on this disk"), tr!("Tiered")]);
    }

    // Records that are preloaded without keys are never listed.
    let is_before_listed = replica.records.first().is_none_or(|first| offset < first.offset);
    let has_gaps =
        model.state.is_none_or(|it| it.leader.is_none() || it.log_start_offset + it.record_count < it.log_end_offset);
    let is_stored = offset >= log.clean_until || !has_gaps || replica.records.len() >= RECORDS_LISTED_MIN;
    if !is_before_listed || !is_stored {
        return gone(item, [tr!("compacted" as "records"), tr!("gone" as "records")]);
    }
    let mut tile = Tile::new("", KeyStyle::KEYLESS).in_state(state(model, replica, offset));
    let item = mark(model, replica, (offset, None), item, &mut tile);
    Entry { item, content: Content::Unknown(tile), origin: None }
}

/// Marks a record that is lost, divergent or on only one broker, and gives it its names and its label.
fn mark(
    model: &Model<'_>,
    replica: &Replica<'_>,
    (offset, record): (u64, Option<&Record>),
    mut item: Item,
    tile: &mut Tile,
) -> Item {
    let audit = model.input.run().audit;
    let partition = &model.survey.partition;
    let key = record.and_then(logs::key_of);
    let is_lost = record.is_some_and(|record| audit.is_lost(record));
    let is_divergent = offset >= replica.shared_end();
    let harm = audit.harm_at(&partition.topic, partition.partition, offset).filter(|_| replica.is_leader);
    let detail = if is_lost {
        tile.state = State::Lost;
        tile.badge = Some(Status::new(harm::word(Harm::Lost), Tone::Bad));
        Some(loss_cause(model).unwrap_or(harm::word(Harm::Lost)))
    } else if is_divergent {
        tile.badge = Some(Status::new(tr!("Divergent"), Tone::Bad));
        Some(tr!("Divergent"))
    } else if let Some(harm) = harm.filter(|harm| *harm != Harm::Reprocessed) {
        tile.badge = Some(Status::new(harm::word(harm), harm::severity(harm).tone()));
        Some(harm::word(harm))
    } else if model.is_at_risk(offset) {
        tile.badge = Some(Status::new(tr!("1 copy"), model.single_copy_tone()));
        Some(tr!("Only one copy"))
    } else {
        (offset >= model.high_watermark).then(|| tr!("above the high watermark"))
    };

    item.names.extend(key.map(|key| (ItemId::key(key).to_string(), tile.style.tone)));
    item.names.extend(is_lost.then(|| ("lost".to_owned(), Tone::Bad)));
    item.names.extend(is_divergent.then(|| ("divergent".to_owned(), Tone::Bad)));
    let mut label = match record.filter(|record| !logs::is_placeholder(record)) {
        Some(record) => tr!("Offset {offset}: {content}", content = wording::record_name(record)),
        None => tr!("Offset {offset}"),
    };
    label.extend(detail.map(|detail| tr!(", {detail}")));
    item.label(label)
}

fn loss_cause(model: &Model<'_>) -> Option<&'static str> {
    Some(match model.loss.as_ref()?.was_replicated {
        true => tr!("lost, because it was acknowledged before the new leader had it"),
        false => tr!("lost, because it was acknowledged before any follower had it"),
    })
}

/// The first record that a truncation has removed stays as a ghost until the replica fetches again.
fn draw_truncated(picture: &mut Picture, model: &Model<'_>, replica: &Replica<'_>, lane: &PlacedLane<'_>) {
    let Some((_, offset)) = model.fresh_cut(replica) else { return };
    let appended = model.past.iter().filter_map(|event| match &event.kind {
        EventKind::BatchAppended { batch, base_offset, .. } => {
            batch.records.get(usize::try_from(offset.checked_sub(*base_offset)?).ok()?)
        }
        _ => None,
    });

    // The last record appended at this offset is the leader's.
    let slot = lane.row.slots().find(|(own, _)| *own == offset);
    let Some((record, (_, slot))) = appended.rev().nth(1).zip(slot) else { return };
    let mut tile = tile(model, record).in_state(State::Lost);
    let item = Item::new(id(&mut RecordIds::default(), record, replica.id));
    let item = mark(model, replica, (offset, Some(record)), item, &mut tile);
    tile.sign = Some((Icon::Cross, Tone::Bad));
    tile.badge.take_if(|_| item.tone_as("lost").is_none());
    let mut label = tr!("Offset {offset} was truncated from the log of broker {broker}", broker = replica.id);
    label.extend(item.tone_as("lost").and(loss_cause(model)).map(|detail| tr!(", {detail}")));
    if picture.item(&item.id).is_none() {
        let number = format!("number:{}@{offset}", lane.lane.item.id);
        picture.items.retain(|item| item.id != number || tile.badge.is_none());
        picture.add(item.with_all(tile.parts(slot)).label(label).inside(&lane.lane.item.id));
    }
}

/// All bars are always there, so that they grow from nothing.
fn draw_bars(picture: &mut Picture, model: &Model<'_>, replica: &Replica<'_>, lane: &PlacedLane<'_>) {
    let Some(log) = replica.log else { return };

    // The end of the second copies, the high watermark and the point of divergence split the log into ranges.
    let start = model.local_start(log).min(replica.shared_end());
    let safe = model.high_watermark.clamp(start, replica.shared_end());
    let copied = model.single_copies().start.clamp(start, safe);
    let settled = if replica.is_leader && !replica.is_down() { State::Settled } else { State::Pale };
    let bars = [
        ("remote", State::Outline, log.log_start_offset.min(start)..start),
        ("replicated", settled, start..copied),
        ("single-copy", settled, copied..safe),
        ("unreplicated", State::Unreplicated, safe..replica.shared_end()),
        ("divergent", State::Lost, replica.shared_end()..replica.end()),
    ];
    for (name, state, offsets) in bars {
        let count = offsets.end - offsets.start;
        let area = lane.row.span(offsets);

        // A bar that covers nearly all of a large log shows its size instead of its record count.
        let is_sized = log.size_bytes >= 1_000_000 && count * 100 >= (replica.end() - start) * 99;
        let key = match name {
            "remote" => trn!(count, "{count} record in remote storage", "{count} records in remote storage"),
            _ if is_sized => bytes(log.size_bytes),
            _ => wording::records(count),
        };
        let mut tile = Tile { key: vec![key, grouped(count), String::new()], ..Tile::new("", KeyStyle::KEYLESS) };
        if name == "single-copy" {
            tile.key.splice(..0, [format!("{} · {}", tile.key[0], tr!("Only one copy")), tr!("1 copy").to_owned()]);
            tile.sign = Some((Icon::Alert, model.single_copy_tone()));
        }

        if name == "replicated" && copied < safe && area.width < BESIDE_SIGN_MIN {
            tile.key = vec![String::new()];
        }
        let mut bar = Item::new(format!("{name}:{}", replica.id)).with_all(tile.in_state(state).parts(area));
        bar.names.extend((name == "divergent" && count > 0).then(|| (name.to_owned(), Tone::Bad)));
        let bar = bar.omitting(if replica.is_leader { count } else { 0 }, "offset");
        picture.add(bar.opacity(if count > 0 { 1.0 } else { 0.0 }));
    }
}
