//! Describes the topics in view and their lanes.

use analysis::topics;
use audit::Harm;
use engine::snapshot::{LogRecord, PartitionSnapshot};
use messages::{list, tr, trn};
use ordering::Order;
use parts::frame::{self, Frame};
use parts::{Status, lane, row, tag};
use picture::{Item, ItemId, RecordPlace, Tone};
use viewkit::layout::Priority;
use viewkit::logs::{self, Log, Topic};
use viewkit::terms::Term;
use viewkit::{Find, Input, names, path};
use world::{Lane, Rank};

use crate::attention::{self, Attention};
use crate::model::Model;
use crate::tags::Tenures;
use crate::words;
use crate::{bookmarks, moved, records};

/// The most lanes in one picture.
const LANES_MAX: usize = 24;

pub fn topics(
    model: &Model<'_>,
    attention: &Attention<'_>,
    tenures: &Tenures<'_>,
    is_folded: &dyn Fn(&Log<'_>) -> bool,
) -> Vec<world::Topic> {
    let logs = Vec::from_iter(model.topics.iter().map(|topic| Vec::from_iter(topic.lanes())));
    let mut priorities = Vec::new();
    for (topic, logs) in model.topics.iter().zip(&logs) {
        let own = attention.lanes(topic, logs).into_iter().zip(logs);
        priorities
            .extend(own.map(|(own, log)| if !own.is_touched() && is_folded(log) { Priority::Folded } else { own }));
    }

    let mut ranks = attention::ranks(&priorities, LANES_MAX).into_iter();
    let offline = audit::Availability::of(model.run.snapshot).unreadable;
    let describe = |(place, (topic, logs)): (usize, (&Topic<'_>, &Vec<Log<'_>>))| {
        let mut described = describe_topic(model, topic);
        let mut columns = moved::columns(model, logs).into_iter();
        for (log, rank) in logs.iter().zip(&mut ranks) {
            let mut lane = outline(place, log, rank);
            lane.content.columns = columns.next();
            if rank.is_some() {
                // The keys that have left need a place at the end, in case they get no columns.
                lane.content.final_end += u64::from(moved::former_keys(model, log).next().is_some());
                fill(model, tenures, &mut lane, log, offline.iter().any(|partition| log.is(partition)));
            }
            described.lanes.push(lane);
        }
        described
    };
    model.topics.iter().zip(&logs).enumerate().map(describe).collect()
}

fn describe_topic(model: &Model<'_>, topic: &Topic<'_>) -> world::Topic {
    let id = ItemId::topic(topic.name).to_string();
    let count: u64 = topic.logs().map(|log| model.record_count(&log)).sum();
    let label = tr!(
        "{label}: {first}, {second}",
        label = tr!("Topic {topic}", topic = topic.name),
        first = words::partitions(topic.partition_count()),
        second = words::records(count)
    );
    let note = match topic.now {
        // Translators: Follows the name of a topic.
        None => Some(tr!("does not exist")),
        // Translators: Follows the name of a topic.
        Some(_) => model.knows(Term::Topic).then(|| tr!("topic" as "after a name")),
    };
    let mut frame = Frame::new(topic.name, note.map(|note| Status::new(note, Tone::Dim)));
    if model.input.subject.selection.as_ref() == Some(&id) {
        frame.state = frame::State::Selected;
    }

    let is_visible = topic.now.is_some() || model.input.shows_future;
    let item = Item::new(&id).named(&id, Tone::Ink);
    let item = if is_visible { item.label(label) } else { item };
    let badge = losses(model, topic).or_else(|| duplicates(model, topic.name)).or_else(|| split_key(model, topic.name));
    world::Topic { badge, ..world::Topic::new(item, topic.name, is_visible.then_some(frame)) }
}

/// What even a lane that is not drawn needs, for the note that stands for it.
fn outline(topic: usize, log: &Log<'_>, rank: Rank) -> Lane {
    let item = Item::new(log.id()).named(log.id(), Tone::Ink);
    let content = row::Content { end: log.end, final_end: log.final_end, ..row::Content::default() };
    let lane = Lane::new(item, (topic, log.number), &log.name, rank, content);
    Lane { exists: log.state.is_some(), start: log.start, record_count: log.record_count, ..lane }
}

/// Whether a partition is selected, or its leader is.
pub fn is_selected(input: &Input<'_>, topic: &str, state: &PartitionSnapshot) -> bool {
    input.subject.selection.as_ref().is_some_and(|selection| {
        let Ok(selected) = selection.parse::<ItemId>() else { return false };
        selected == ItemId::partition_of(topic, state.partition) || state.leader.map(ItemId::Broker) == Some(selected)
    })
}

fn fill<'a>(model: &Model<'a>, tenures: &Tenures<'_>, lane: &mut Lane, log: &Log<'a>, is_offline: bool) {
    let is_selected = log.state.is_some_and(|state| is_selected(&model.input, log.topic, state));

    // On a phone, the records of a single lane need the room of its tag.
    let is_alone = model.topics.iter().all(|topic| topic.lane_count() == 1);
    let has_tag = !is_alone || (model.knows(Term::Partition) && !model.input.size.is_narrow());
    let tag_state = match log.state {
        None => tag::State::Follower,
        Some(_) if is_offline => tag::State::Harmed,
        Some(_) if is_selected => tag::State::Moved,
        Some(_) => tenures.lane_state(model, log),
    };
    lane.tag = has_tag.then(|| (names::short_partition(log.number), tag_state));
    lane.is_read = model.readers_of(log).next().is_some();
    let Some(_) = log.state else {
        lane.state = model.input.shows_future.then_some(lane::State::Offline);
        return;
    };

    // An offline partition stays dashed even while it is selected.
    lane.state = Some(match (is_offline, is_selected) {
        (true, _) => lane::State::Offline,
        (false, true) => lane::State::Selected,
        (false, false) => lane::State::Plain,
    });
    let tone = if is_selected { Tone::Accent } else { Tone::Ink };
    lane.item =
        Item::new(log.id()).named(log.id(), tone).label(log.label()).inside(ItemId::topic(log.topic)).selectable();
    lane.has_note = model.moved.has_any();

    let bundle = model.bundles.iter().find(|bundle| (bundle.topic, bundle.partition) == (log.topic, log.number));
    lane.awaited =
        bundle.and_then(|bundle| bundle.records.last()).map(|(record, _)| model.run.keys.of(logs::key_of(record)));
    lane.content.is_awaiting = lane.awaited.is_some();
    let stored = model.run.last.partition(log.topic, log.number).into_iter().flat_map(|last| &last.records);
    let is_marker = |entry: &&LogRecord| entry.origin.is_some_and(|origin| origin.marker.is_some());
    lane.content.markers = stored.chain(log.records).filter(is_marker).map(|entry| entry.offset).collect();
    lane.content.markers.order_by_key(|offset| *offset);
    lane.content.markers.dedup();

    // The record whose card is open stays in sight before those that a text points at, or that come after a bookmark.
    bookmarks::add(model, tenures, lane, log);
    let followed = model.input.subject.followed_offset(&log.name);
    lane.content.needs_first_anchor = followed.is_some();
    let anchors = &mut lane.content.anchors;
    anchors.extend(followed);
    anchors.extend(records::named_offsets(model, log));
    anchors.extend(lane.marks.iter().map(|mark| mark.offset).chain(lane.limits.iter().map(|limit| limit.offset)));
    *anchors = names::distinct(anchors.iter().copied().filter(|offset| *offset < log.end));
}

/// Counts the records that a topic has lost, because a truncated log has no slot left in which to show them.
fn losses(model: &Model<'_>, topic: &Topic<'_>) -> Option<(Item, Status)> {
    // In an incident, the mark would give the cause away.
    if model.run.audit.count(Harm::Lost) == 0 || model.input.subject.symptom.is_some() {
        return None;
    }
    let findings = model.run.audit.findings(Harm::Lost);
    let lost = Vec::from_iter(findings.iter().filter(|finding| *finding.partition.topic == *topic.name));
    let count = Some(lost.len()).filter(|count| *count > 0)?;

    // The audit keeps only its latest findings.
    let is_exact = findings.len() as u64 == model.run.audit.count(Harm::Lost);
    let records = if is_exact { count.to_string() } else { format!("{count}+") };
    let words = trn!(count = count, "{records} lost", "{records} lost");
    let mut item = Item::new(format!("lost:{}", topic.name)).label(&words);

    // Each click opens the card of the next lost record. One that never reached a log has no journey.
    let place_of = |finding: &&audit::Finding| {
        let partition = format!("{}-{}", topic.name, finding.partition.partition);
        Some(path::place_of(&partition, finding.offset?, finding.record.as_ref()?))
    };
    let places: Vec<RecordPlace> = lost.iter().filter_map(place_of).collect();
    let followed = model.input.subject.path.as_ref().map(|path| &path.place);
    let current = places.iter().position(|place| followed.is_some_and(|followed| followed.is_same_as(place)));
    if let Some(place) = places.get(current.map_or(0, |index| (index + 1) % places.len())) {
        item = item.of_record(place.clone());
    }
    Some((item, Status::new(words, Tone::Bad)))
}

/// Counts the duplicates that a consume-transform-produce application has written to a topic.
fn duplicates(model: &Model<'_>, topic: &str) -> Option<(Item, Status)> {
    let (words, tone) = match topics::duplicates_written(model.run.present(), topic)? {
        // The output repeats whatever its input has twice.
        0 if model.run.audit.count(Harm::Duplicated) > 0 => return None,
        0 if model.input.subject.titles.is_empty() && !model.is_named("duplicates:") => return None,
        0 => (tr!("No duplicates").to_owned(), Tone::Good),
        count => (trn!(count, "{count} duplicate", "{count} duplicates"), Tone::Bad),
    };
    let id = format!("duplicates:{topic}");
    let label = tr!("{label}: {value}", label = tr!("Topic {topic}"), value = words);
    Some((Item::new(&id).named(&id, tone).label(label), Status::new(words, tone)))
}

/// Lists the partitions of the selected key, or of the key that was split last.
fn split_key(model: &Model<'_>, topic: &str) -> Option<(Item, Status)> {
    let mut own = records::split_keys(model).filter(|split| *split.topic == *topic);
    let selected = own.clone().find(|split| Some(&*split.key) == model.selected_key());
    let split = selected.or_else(|| own.next_back())?;
    let partitions = list(split.places.iter().map(|place| names::short_partition(place.partition)));
    let key = logs::key_label(Some(&split.key));
    let counted = trn!(count = split.places.len(), "{key} is in {count} partition", "{key} is in {count} partitions");
    // Translators: {partitions} lists the names of partitions.
    let listed = tr!("{key} is in {partitions}");
    let item = Item::new(format!("split-label:{topic}")).named(records::SPLIT, Tone::Warn).label(&listed);
    Some((item, Status::new(listed, Tone::Warn).or(counted)))
}
