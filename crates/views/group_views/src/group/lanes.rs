//! Describes the lanes of a group's topics. Their records show only their glyphs, and each group has a bookmark in each.

use engine::snapshot::Fate;
use engine::transaction::MarkerKind;
use messages::tr;
use ordering::Order;
use parts::bookmark::Bookmark;
use parts::record::{Record as Tile, State};
use parts::{Face, Status, lane, row, tag};
use picture::marks::KeyStyle;
use picture::{Item, ItemId, Tone};
use viewkit::logs::{self, Log, RecordIds};
use viewkit::{Run, harm, names, path};
use world::{Content, Entry, Group, Lane, Mark, Topic};

use super::model::Model;
use super::tags;

const READ_BLANKS_MAX: u64 = 8;

/// How a group's partition looks.
pub fn state_of(model: &Model<'_>, row: usize) -> tag::State {
    match model.partitions[row].owners.is_empty() {
        true => tag::State::Unowned,
        false if model.has_moved(row, model.latest_change()) => tag::State::Moved,
        false => tag::State::Plain,
    }
}

/// A topic at a place among those in view. `groups` has one entry for each model.
pub fn topic(models: &[Model<'_>], groups: &[Group], place: usize, topic: &logs::Topic<'_>) -> Topic {
    let (item, frame) = tags::topic_frame(topic.name, topic.partition_count());
    let lanes = topic.lanes().map(|log| describe(models, groups, place, &log)).collect();
    Topic { lanes, ..Topic::new(item, topic.name, Some(frame)) }
}

fn describe(models: &[Model<'_>], groups: &[Group], topic: usize, log: &Log<'_>) -> Lane {
    let rows = Vec::from_iter(models.iter().map(|model| model.ledger.find(log.topic, log.number)));
    let mut marks = Vec::new();
    for ((model, group), row) in models.iter().zip(groups).zip(&rows) {
        marks.extend(row.filter(|_| log.state.is_some()).and_then(|row| bookmark(model, group, row)));
    }
    marks.order_by_key(|mark| mark.offset);

    // With several groups, a partition's own tag cannot say what has happened to it in one of them.
    let state = match (models, &rows[..]) {
        _ if log.state.is_none() => tag::State::Outline,
        _ if log.is_offline() => tag::State::Harmed,
        ([model], [Some(row)]) => state_of(model, *row),
        _ => tag::State::Plain,
    };
    let mut item = Item::new(log.id()).named(log.id(), Tone::Ink).label(log.label()).inside(ItemId::topic(log.topic));
    item.names.extend([format!("records:{}", log.name), "records".to_owned()].map(|name| (name, Tone::Ink)));
    item.names.extend((state == tag::State::Unowned).then(|| ("unowned".to_owned(), Tone::Accent)));
    let anchors = names::distinct(marks.iter().map(|mark| mark.offset).filter(|offset| *offset < log.end));

    // Records without keys all look alike, so a long stream of them shows only the last few that have been read.
    let is_blank_stream = log.final_end > 2 * READ_BLANKS_MAX && models.iter().all(|it| it.input.run().keys.is_empty());
    let first_unread = marks.first().filter(|_| is_blank_stream).map_or(0, |mark| mark.offset);
    let first = first_unread.saturating_sub(READ_BLANKS_MAX);
    let content = row::Content { end: log.end, final_end: log.final_end, first, anchors, ..row::Content::default() };
    Lane {
        state: Some(if log.state.is_none() || log.is_offline() { lane::State::Offline } else { lane::State::Plain }),
        exists: log.state.is_some(),
        tag: Some((tag::short_name(log.number), state)),
        start: log.start,
        record_count: log.record_count,
        is_read: true,
        marks,
        ..Lane::new(item, (topic, log.number), &log.name, Some(0), content)
    }
}

/// Where a group stands in a partition. Without an owner, that is its committed offset.
fn bookmark(model: &Model<'_>, group: &Group, row: usize) -> Option<Mark> {
    let place = &model.partitions[row];
    let offset = model.backlogs[row].next;
    let holder = place.owners.first().copied().or(place.keeper).and_then(|member| model.seat_of(member));
    let holder = holder.map(|seat| &group.members[seat]);
    let name = model.roster.group;
    let label = match holder.filter(|_| !model.ledger.is_shared) {
        Some(client) => tr!("{consumer} is at offset {offset}", consumer = client.name),
        None if holder.is_some() => tr!("{consumer} is at offset {offset}", consumer = name),
        None => place.unowned_since.map(|_| tr!("Group {group} has committed offset {offset}", group = name))?,
    };
    let tone = if state_of(model, row) == tag::State::Moved { Tone::Accent } else { Tone::Ink };
    let owner = holder.filter(|_| !model.ledger.is_shared);
    let face = owner.map_or_else(Face::default, |client| client.face.clone());
    let client = owner.map(|client| client.item.id.clone());
    let mut item = Item::new(format!("position:{}:{name}", model.ledger.rows[row].partition)).named("position", tone);
    let own = place.owners.first().map(|member| (format!("position:{}", model.roster.names[*member]), tone));
    item.names.extend(own);
    let bookmark = Bookmark { face, is_hollow: holder.is_none(), tone };
    Some(Mark { item: item.label(label), offset, bookmark, client, caption: Vec::new() })
}

/// What a log holds at an offset. A settled record is drawn in the state `usual`.
pub fn entry(run: &Run<'_>, log: &Log<'_>, offset: u64, usual: State, ids: &mut RecordIds) -> Entry {
    let Some(stored) = log.records.iter().find(|stored| stored.offset == offset) else {
        let is_gone = offset < log.start || log.records.first().is_some_and(|first| first.offset < offset);
        let blank = Tile::new("", KeyStyle::KEYLESS).in_state(usual);
        let content = if is_gone { Content::Gone([tr!("gone" as "records"); 2]) } else { Content::Unknown(blank) };
        return Entry { item: Item::new(format!("stored:{}@{offset}", log.name)), content, origin: None };
    };
    let item = Item::new(ids.claim(&stored.record)).of_record(path::place_of(&log.name, offset, &stored.record));
    if let Some(kind) = stored.origin.and_then(|origin| origin.marker) {
        let item = Item { id: format!("marker:{}@{offset}", log.name), ..item };
        return Entry { item, content: Content::Marker(kind == MarkerKind::Commit), origin: None };
    }
    let key = logs::key_of(&stored.record);
    let mut tile = Tile::new("", run.keys.of(key)).in_state(match stored.origin.and_then(|origin| origin.fate) {
        Some(Fate::Aborted) => State::Aborted,
        Some(Fate::Open) => State::Open,
        _ => usual,
    });
    let mut label = tr!("Offset {offset}: {content}", content = logs::key_label(key));
    if let Some(found) = run.audit.harm_at(log.topic, log.number, offset) {
        tile.badge = Some(Status::new(harm::word(found), harm::severity(found).tone()));
        label += &tr!(", {detail}", detail = harm::word(found));
    }
    Entry { item: item.label(label), content: Content::Record(tile), origin: None }
}
