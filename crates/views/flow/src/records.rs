//! Describes what is stored at each offset, and what all records of the picture have to show.

use audit::Harm;
use engine::event::Record;
use engine::snapshot::{Fate, LogRecord};
use engine::transaction::MarkerKind;
use messages::tr;
use parts::Status;
use parts::record::{Lettering, Record as Tile, State};
use picture::marks::KeyStyle;
use picture::{Action, Icon, Item, ItemId, RecordPlace, Tone, ViewChange};
use viewkit::logs::is_placeholder;
use viewkit::logs::{self, Log, RecordIds, Topic};
use viewkit::split_keys::{Cause, SplitKey};
use viewkit::{events, harm, path};
use world::{Content, Entry, Offsets, Origin, Tiles};

use crate::model::{Model, RECENT};
use crate::{followed, moved};

/// The name of the records whose key is in several partitions.
pub const SPLIT: &str = "split";
/// The records at each end of a run that are measured.
const SAMPLES_MAX: usize = 48;
/// The longest key is looked for among this many records, so that a picture's cost does not grow with the traffic.
const KEYS_MEASURED_MAX: usize = 500;
/// A record above the high watermark is hollow once it has waited this many microseconds.
const UNREPLICATED_AFTER: u64 = 100_000;

/// Measures the records of the whole run, so that the tiles keep their size during playback.
pub fn tiles(model: &Model<'_>, topics: &[world::Topic]) -> Tiles {
    let lanes = || topics.iter().flat_map(|topic| &topic.lanes).filter(|lane| lane.rank.is_some());
    let sent = model
        .run
        .events()
        .filter_map(events::sent)
        .filter(|sent| model.place_of_topic(&sent.partition.topic).is_some());
    let sent = sent.map(|sent| sent.record);
    let stored = model
        .topics
        .iter()
        .flat_map(|topic| topic.now)
        .flat_map(|topic| &topic.partitions)
        .flat_map(|log| &log.records);
    let preloaded =
        stored.take(8 * SAMPLES_MAX).filter(|entry| entry.origin.is_none() && entry.record.producer.is_empty());

    // Numbered keys get longer, so the newest ones are measured too.
    let mut lettering = Lettering::default();
    let longest_key =
        sent.clone().take(KEYS_MEASURED_MAX).max_by_key(|record| logs::key_of(record).map_or(0, str::len));
    let ends = sent.clone().take(SAMPLES_MAX).chain(sent.rev().take(SAMPLES_MAX));
    for record in ends.chain(longest_key).chain(preloaded.map(|entry| &*entry.record)) {
        let tile = tile(model, record);
        let value = tile.value.first().map_or("", String::as_str);
        lettering.include(&tile.key[0], value);
        if tile.prefers_value {
            lettering.include(value, "");
        }
    }
    let has_keys = lettering.key > 0.0;
    let has_states = !model.run.last.share_consumers.is_empty();
    let longest = lanes().map(|lane| lane.content.final_end).max().unwrap_or(0);
    lettering.include(&longest.to_string(), if has_states { tr!("avail." as "short record state") } else { "" });
    lettering.value = lettering.value.max(model.moved.tag_width());

    let brackets = lanes().map(|lane| lane.brackets.len()).max().unwrap_or(0);
    let for_each_reader = 1 + usize::from(model.layers.positions);
    let bookmarks_in = |topic: &Topic<'_>| {
        model.readers.iter().filter(|it| it.topics().any(|name| name == topic.name)).count() * for_each_reader
    };
    let bracket_rows = if model.layers.positions { 1 + brackets.min(2) as u8 } else { 1 };
    let is_about_keys = model.layers.values || model.followed.is_some() || model.is_named("key:");
    let has_stable_offset =
        model.layers.transactions && model.layers.commits && !model.run.last.transactions.is_empty();
    Tiles {
        lettering,
        has_keys,
        offsets: if model.layers.offsets || model.layers.positions || model.is_single() {
            Offsets::Always
        } else {
            Offsets::WithRoom
        },
        needs_keys: is_about_keys || has_states || model.moved.has_any(),
        needs_values: lettering.value > 0.0 && (model.layers.values || has_states || model.moved.has_any()),
        is_open_ended: model.input.subject.changes.leave_end_open(),
        scale: None,
        bookmarks: model.topics.iter().map(bookmarks_in).max().unwrap_or(0),
        bracket_rows,
        names_limits: model.layers.positions
            || has_stable_offset
            || model.is_named("lso")
            || model.is_named("watermark"),
    }
}

/// A record as it looks in this picture. One with the followed key shows its number.
pub fn tile(model: &Model<'_>, record: &Record) -> Tile {
    match model.followed.as_ref().and_then(|followed| followed.number(record)) {
        Some(number) if !is_placeholder(record) => {
            Tile { key: followed::wordings(record, number), ..Tile::new("", followed::style(record, model.run)) }
        }
        _ => logs::tile(model.run, record),
    }
}

/// The keys that are in several partitions, unless those were set by hand.
pub fn split_keys<'b>(model: &'b Model<'_>) -> impl DoubleEndedIterator<Item = &'b SplitKey> + Clone {
    let keys = if model.layers.split_keys { &model.split_keys.keys[..] } else { &[] };
    keys.iter().filter(|split| split.cause != Cause::ByHand)
}

/// Replication always takes a moment, so a record counts as not replicated only after a while.
pub fn is_unreplicated(model: &Model<'_>, log: &Log<'_>, entry: &LogRecord) -> bool {
    let has_waited = model.input.now.0 >= entry.appended.time.0 + UNREPLICATED_AFTER;
    entry.offset >= log.high_watermark && has_waited && !log.is_offline()
}

/// The offsets of a log that the selection, a text or a note points at, directly or by their key.
pub fn named_offsets(model: &Model<'_>, log: &Log<'_>) -> Vec<u64> {
    let subject = model.input.subject;
    let offset = |name: &String| match ItemId::key_in(name) {
        Some(key) => {
            log.records.iter().rfind(|entry| logs::key_of(&entry.record) == Some(key)).map(|entry| entry.offset)
        }
        None => {
            let in_this_log = || name.strip_prefix("record:")?.strip_prefix(&log.name)?.strip_prefix('@');
            name.strip_prefix("offset:").or_else(in_this_log)?.parse().ok()
        }
    };
    subject.selection.iter().chain(&subject.named).filter_map(offset).collect()
}

/// An offset holds a record or a marker, or its record is deleted, compacted or not listed.
pub fn entry(model: &Model<'_>, log: &Log<'_>, offset: u64, ids: &mut RecordIds) -> Entry {
    let gone = |why: &'static str| {
        let item = Item::new(format!("gap:{}@{offset}", log.name)).named(format!("deleted:{}", log.name), Tone::Dim);
        let item = item.label(tr!("Offset {offset}: {content}", content = why));
        Entry { item, content: Content::Gone([why, tr!("gone" as "records")]), origin: None }
    };
    let is_listed = log.records.len() as u64 >= log.record_count;
    let mut entry = match log.records.binary_search_by_key(&offset, |entry| entry.offset) {
        _ if offset < log.start => gone(tr!("deleted" as "records")),
        Ok(index) => match log.records[index].origin.and_then(|origin| origin.marker) {
            Some(kind) => marker(model, log, &log.records[index], kind),
            None => record(model, log, &log.records[index], ids),
        },
        Err(index) if index > 0 || is_listed => gone(tr!("compacted" as "records")),
        Err(_) => {
            let item = Item::new(format!("stored:{}@{offset}", log.name)).label(tr!("Offset {offset}"));
            Entry { item, content: Content::Unknown(Tile::new("", KeyStyle::KEYLESS)), origin: None }
        }
    };
    if entry.item.record.is_none() {
        entry.item = entry.item.of_record(RecordPlace::new(&log.name, offset));
    }
    let tone = if model.selected_offset() == Some(offset) { Tone::Accent } else { Tone::Ink };
    let own_tone = entry.item.names.first().map_or(Tone::Ink, |(_, tone)| *tone);
    entry.item.names.push((format!("offset:{offset}"), tone));
    entry.item.names.push((format!("record:{}@{offset}", log.name), own_tone));
    entry
}

fn is_recent(model: &Model<'_>, entry: &LogRecord) -> bool {
    model.input.now.0 < entry.appended.time.0 + RECENT
}

/// "COMMIT" or "ABORT".
pub fn marker_word(kind: MarkerKind) -> &'static str {
    if kind == MarkerKind::Commit { "COMMIT" } else { "ABORT" }
}

/// An abort is normal, so its marker is gray.
pub fn marker_tone(kind: MarkerKind) -> Tone {
    if kind == MarkerKind::Commit { Tone::Good } else { Tone::Dim }
}

fn marker(model: &Model<'_>, log: &Log<'_>, entry: &LogRecord, kind: MarkerKind) -> Entry {
    let offset = entry.offset;
    let tone = marker_tone(kind);
    let label = match kind {
        MarkerKind::Commit => tr!("Offset {offset}: commit marker"),
        MarkerKind::Abort => tr!("Offset {offset}: abort marker"),
    };
    let item =
        Item::new(format!("marker:{}@{offset}", log.name)).named(format!("marker:{}", log.name), tone).label(label);
    let item = item.named(format!("marker:{}", marker_word(kind)), tone);

    // It comes from the coordinator, once the producer's request has arrived there.
    let producer_id = entry.origin.map(|origin| origin.producer_id).filter(|_| is_recent(model, entry));
    let transaction = model.run.snapshot.transactions.iter().find(|known| Some(known.producer_id) == producer_id);
    let item = item.awaiting(transaction.map(crate::clients::request_id));
    let origin = transaction.and_then(|known| known.coordinator).map(|id| Origin::Broker(ItemId::Broker(id).into()));
    Entry { item, content: Content::Marker(kind == MarkerKind::Commit), origin }
}

fn record(model: &Model<'_>, log: &Log<'_>, entry: &LogRecord, ids: &mut RecordIds) -> Entry {
    let offset = entry.offset;
    let key = logs::key_of(&entry.record);
    let mut tile = tile(model, &entry.record);
    let mut item = Item::new(ids.claim(&entry.record)).named(followed::name(key), tile.style.tone);
    item = item.of_record(path::place_of(&log.name, offset, &entry.record));
    let has_content = !is_placeholder(&entry.record);
    let mut label = tr!("Offset {offset}");
    if has_content {
        item = item.on_click(Action::View(ViewChange::Select(followed::name(key))));
        label = tr!("Offset {offset}: {content}", content = logs::key_label(key));
    }
    let mut say = |detail: &str| label += &tr!(", {detail}");
    if let Some(value) = logs::described_value(&entry.record).filter(|value| has_content && !value.is_empty()) {
        say(&tr!("value {value}", value = value.chars().take(40).collect::<String>()));
    }

    // Its own state comes before what the selection makes of it.
    let number = model.followed.as_ref().map(|followed| followed.number(&entry.record));
    let is_selected_key = key.is_some() && key == model.selected_key();
    tile.is_selected = model.selected_offset() == Some(offset) || (is_selected_key && number.is_none());
    let is_aside = number == Some(None) || (model.selected_offset().is_some() && !tile.is_selected);
    tile.state = match entry.origin.and_then(|origin| origin.fate) {
        Some(Fate::Aborted) => State::Aborted,
        _ if is_unreplicated(model, log, entry) => State::Unreplicated,
        Some(Fate::Open) => State::Open,
        _ if is_aside => State::Pale,
        _ => State::Settled,
    };
    match tile.state {
        State::Aborted => {
            say(tr!("aborted" as "records"));
            item = item.named("aborted", Tone::Dim);
        }
        State::Unreplicated => say(tr!("above the high watermark")),
        _ => {}
    }

    // A repeat is marked on the consumer's copy, unless the log itself has the duplicate.
    if let Some(found) = model.run.audit.harm_at(log.topic, log.number, offset) {
        say(harm::word(found));
        tile.badge = (found != Harm::Reprocessed).then(|| badge(found));
        item.names.extend((found == Harm::Duplicated).then(|| ("duplicate".to_owned(), Tone::Bad)));
    }
    if tile.state == State::Open {
        label = tr!("{label}, in an open transaction");
        item = item.named("open", Tone::Accent);
    }
    if let Some(Some(number)) = number {
        // Translators: {label} describes a record for screen readers.
        label = tr!("{label}, sent as number {number}");
    }
    item.label = Some(label);
    mark_split(model, log, entry, &mut item, &mut tile);
    let item = moved::mark(model, log, entry, item, &mut tile);

    // An older record that comes into view has not just been sent.
    let sender = model.place_of_producer(&entry.record.producer).filter(|_| is_recent(model, entry));
    Entry {
        item,
        content: if has_content { Content::Record(tile) } else { Content::Unknown(tile) },
        origin: sender.map(|place| Origin::Client(crate::clients::avatar_id(model, place))),
    }
}

pub fn badge(found: Harm) -> Status {
    Status::new(harm::word(found), harm::severity(found).tone())
}

/// The first record of a key in a second partition gets a sign.
fn mark_split(model: &Model<'_>, log: &Log<'_>, entry: &LogRecord, item: &mut Item, tile: &mut Tile) {
    let key = logs::key_of(&entry.record);
    let Some(split) = split_keys(model).find(|split| Some(&*split.key) == key && *split.topic == *log.topic) else {
        return;
    };
    item.label = item.label.take().map(|label| tr!("{label}. Its key is also in another partition"));
    item.names.push((SPLIT.to_owned(), Tone::Warn));
    let first = log.records.iter().find(|other| logs::key_of(&other.record) == key);
    if split.places[0].partition != log.number && first.is_some_and(|first| first.offset == entry.offset) {
        tile.sign = Some((Icon::Alert, Tone::Warn));
    }
}
