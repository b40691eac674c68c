//! Describes the consumers of the partition, with their bookmarks on the lane that they read.

use engine::snapshot::{ClientProcess, ConsumerSnapshot, PositionSnapshot};
use engine::{EventKind, Snapshot};
use messages::{grouped, tr, trn};
use ordering::Order;
use parts::bookmark::Bookmark;
use parts::client::State;
use parts::wire::Look;
use parts::{Face, Status};
use picture::{Item, ItemId, Tone};
use viewkit::layout::Attention;
use viewkit::{Find, names};
use world::{Client, Copy, Group, Mark, Topic};

use super::model::Model;
use super::{records, replicas};
use crate::clients;

/// The most consumers in one picture, and the most groups whose committed offsets it has.
const DRAWN_MAX: usize = 6;
/// How many of the records that it has read last a consumer shows.
const HELD_MAX: usize = 4;

fn position<'a>(model: &Model<'_>, consumer: &'a ConsumerSnapshot) -> Option<&'a PositionSnapshot> {
    let partition = &model.survey.partition;
    consumer.positions.iter().find(|it| it.topic == partition.topic && it.partition == partition.partition)
}

pub fn all(model: &Model<'_>, topics: &mut [Topic]) -> Vec<Group> {
    let shows_commits = model.input.subject.shows_extra("positions");
    if !model.shows("clients") && !shows_commits {
        return Vec::new();
    }
    let snapshots: [&Snapshot; 2] = [model.input.run().last, model.snapshot];
    let readers = snapshots.into_iter().flat_map(|at| &at.consumers).filter(|it| position(model, it).is_some());
    let names = names::distinct(readers.map(|consumer| &*consumer.name));
    let mut groups = Vec::new();
    for mut client in clients::reserved(model.input, &Attention::new(model.input), &names, ItemId::consumer, DRAWN_MAX)
    {
        if let Some(now) = model.snapshot.consumer(&client.key).filter(|_| client.rank.is_some()) {
            describe(model, now, &mut client, topics);
        }
        let held_count = if model.survey.is_bulk { 0 } else { HELD_MAX };
        let widest_status = tr!("Fetches across racks").to_owned();
        groups.push(Group {
            members: vec![client],
            is_reader: true,
            reads: vec![0],
            held_count,
            widest_status,
            ..Group::default()
        });
    }
    if shows_commits {
        add_commits(model, &mut topics[model.leader_place()]);
    }

    // A broker keeps room for bookmarks if it may have one at any time.
    let has_bookmarks = !groups.is_empty() || topics.iter().any(|topic| !topic.lanes[0].marks.is_empty());
    for (topic, replica) in topics.iter_mut().zip(&model.replicas) {
        let lane = &mut topic.lanes[0];
        lane.marks.order_by_key(|mark| mark.offset);
        lane.is_read = !lane.marks.is_empty() || (has_bookmarks && replicas::ever_leads(model, replica));
    }
    groups
}

fn describe(model: &Model<'_>, now: &ConsumerSnapshot, client: &mut Client, topics: &mut [Topic]) {
    let state = viewkit::status::look(model.input, now);
    let (status, detail) = progress(model, now);
    let heading =
        tr!("{label}: {value}", label = tr!("Consumer {name}", name = client.name), value = status.wordings[0]);
    client.item.label = Some(detail.map_or(heading.clone(), |detail| tr!("{heading}. {detail}")));
    client.has_started = true;
    client.state = Some(state);
    client.status = Some(status);
    let Some(at) = position(model, now).filter(|_| now.process != ClientProcess::Crashed) else { return };

    // A consumer with a rack may fetch from a follower.
    let follower = model.replicas.iter().position(|replica| at.read_from == Some(replica.id));
    let place = follower.unwrap_or(model.leader_place());
    let look = if state == State::Running && model.is_served() { Look::Resting } else { Look::Unused };
    let mut connection = clients::connection(&client.item.id, (place, 0), false, look);
    for wire in [&mut connection.whole, &mut connection.lanes[0].1].into_iter().filter(|_| now.rack.is_some()) {
        wire.item.names.push(("source".to_owned(), Tone::Accent));
        wire.look = Look::Accented;
    }
    client.item.names.extend(now.rack.as_ref().map(|_| ("source".to_owned(), Tone::Accent)));
    client.connections.push(connection);
    client.copies = copies(model, now, place);

    let reader = now.membership.as_ref().map_or(&*now.name, |member| &member.group);
    let mut item = Item::new(format!("position:{}", client.item.id));
    item.names.extend([reader, &now.name].map(|name| (format!("position:{name}"), Tone::Ink)));
    let item = item.label(tr!("{consumer} is at offset {offset}", consumer = client.name, offset = at.position));
    let bookmark = Bookmark { face: client.face.clone(), is_hollow: false, tone: Tone::Ink };
    let client = Some(client.item.id.clone());
    topics[place].lanes[0].marks.push(Mark { item, offset: at.position, bookmark, client, caption: Vec::new() });
}

/// The records that a consumer has read last. One that it reads at this moment travels to it.
fn copies(model: &Model<'_>, now: &ConsumerSnapshot, place: usize) -> Vec<Copy> {
    let partition = &model.survey.partition;
    let own = now.recent.iter().filter(|read| read.topic == partition.topic && read.partition == partition.partition);
    let mut copies = Vec::new();
    for (read, number) in own.rev().zip((0..=now.read_count).rev()).take(HELD_MAX).filter(|_| !model.survey.is_bulk) {
        let is_traveling = model.input.cue.is_some() && read.read.time == model.input.now;
        let label = tr!(
            "Offset {offset}: {content}",
            offset = read.offset,
            content = super::wording::record_name(&read.record)
        );
        let copy = Copy {
            item: Item::new(format!("read:{}:{number}", now.name)).label(label),
            record: records::tile(model, &read.record),
            source: ((place, 0), read.offset),
            traveling: is_traveling.then(|| format!("copy:{}:{number}", now.name)),
        };
        copies.insert(0, copy);
    }
    copies
}

/// Commits belong to the group, so they remain after a member has left.
fn add_commits(model: &Model<'_>, leader: &mut Topic) {
    let commits = model.snapshot.group_offsets.iter().filter_map(|offsets| {
        let (_, offset) = offsets.committed.iter().find(|(partition, _)| *partition == model.survey.partition)?;
        Some((&*offsets.group, *offset))
    });
    for (group, offset) in commits.take(DRAWN_MAX) {
        let id = format!("committed:{group}");
        let item = Item::new(&id).named(&id, Tone::Ink).label(tr!("Group {group} has committed offset {offset}"));
        let bookmark = Bookmark { face: Face::default(), is_hollow: true, tone: Tone::Ink };
        let caption = vec![tr!("committed {offset}"), tr!("committed" as "offset").to_owned()];
        leader.lanes[0].marks.insert(0, Mark { item, offset, bookmark, client: None, caption });
    }
}

/// A consumer's status, and a detail for its label.
fn progress(model: &Model<'_>, now: &ConsumerSnapshot) -> (Status, Option<String>) {
    let is_resting = model.input.run().is_resting(now);
    match (now.process, now.is_paused) {
        (ClientProcess::Crashed, _) => return (Status::new(tr!("Crashed"), Tone::Bad), None),
        (ClientProcess::Frozen, _) => return (Status::new(tr!("Frozen"), Tone::Warn), None),
        (_, true) if !is_resting => return (Status::new(tr!("Not polling"), Tone::Warn), None),
        _ => {}
    }
    let Some(&PositionSnapshot { position, read_from, .. }) = position(model, now) else {
        return (Status::new(tr!("Not reading yet"), Tone::Dim).or(tr!("Idle")), None);
    };
    let offset = grouped(position);
    let read = Some(tr!("It has read up to offset {offset}"));
    if !model.is_served() {
        return (Status::new(tr!("Cannot read"), Tone::Bad).or(tr!("Stalled")), read);
    }

    // A consumer with a rack says whether it fetches from a replica in that rack.
    let source = model.replicas.iter().find(|replica| read_from == Some(replica.id)).or(model.leader());
    if let Some((rack, (source, theirs))) =
        now.rack.as_ref().zip(source.and_then(|it| Some((it.id, it.broker.rack.as_ref()?))))
    {
        let status = match rack == theirs {
            true => {
                Status::new(tr!("Fetches in its own rack"), Tone::Accent).or(tr!("In its own rack")).or(tr!("Local"))
            }
            false => Status::new(tr!("Fetches across racks"), Tone::Warn).or(tr!("Across racks")).or(tr!("Remote")),
        };
        return (status, Some(format!("client.rack={rack}. {}", tr!("From broker {source} in rack {theirs}"))));
    }

    // Any other consumer says where it is, and whether the high watermark holds it back.
    let records = model.end.saturating_sub(position);
    if records > 0 && position >= model.high_watermark && !is_resting && !model.is_flowing() {
        let status =
            Status::new(tr!("Waits at offset {offset}"), Tone::Warn).or(tr!("Waits at {offset}")).or(tr!("Waiting"));
        return (
            status,
            Some(trn!(records, "It cannot see {records} record yet", "It cannot see {records} records yet")),
        );
    }
    let Some((from, to)) = last_reset(model, &now.name).filter(|_| records == 0) else {
        return (Status::new(tr!("At offset {offset}"), Tone::Dim).or(tr!("At {offset}")), None);
    };
    let is_back = to < from;
    let [from, to] = [from, to].map(grouped);
    let [long, short] = match is_back {
        true => [tr!("Went back from offset {from} to {to}"), tr!("Went back from {from} to {to}")],
        false => [tr!("Went ahead from offset {from} to {to}"), tr!("Went ahead from {from} to {to}")],
    };
    (Status::new(long, Tone::Warn).or(short).or(tr!("Reset to {to}")).or(tr!("Reset" as "position")), read)
}

/// A consumer's positions before and after an error last moved it.
fn last_reset(model: &Model<'_>, name: &str) -> Option<(u64, u64)> {
    model.past.iter().rev().find_map(|event| match &event.kind {
        EventKind::PositionReset { consumer, before, position, .. } if &**consumer == name && before != position => {
            Some((*before, *position))
        }
        _ => None,
    })
}
