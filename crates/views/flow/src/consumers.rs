//! Describes the consumers and their groups: their wires, the records that they have read, and their buttons.

use analysis::spans::{Kind, Span};
use audit::Harm;
use engine::EventKind;
use engine::NodeId;
use engine::snapshot::{ClientProcess, ConsumerSnapshot, Fate, ReadRecord};
use messages::tr;
use moves::actions::{self, Verb};
use ordering::Order;
use parts::client::State;
use parts::frame::Frame;
use parts::record;
use parts::wire::Look;
use picture::{ButtonStyle, ButtonVariant, Control, ControlKind, Item, ItemId, Tone};
use viewkit::buttons::{are_limited, is_listed};
use viewkit::groups;
use viewkit::logs::{self, Log, RecordIds};
use viewkit::path::place_of;
use viewkit::terms::Term;
use viewkit::{Find, Offers, names, status};
use world::{Client, Copy, Group, Rank};

use crate::attention::{self, Attention};
use crate::client_topics::assigned;
use crate::clients::starting_later;
use crate::model::Model;
use crate::tags::Tenures;
use crate::{backlog, consumer_status, links, producer_status, producers, records, words};

/// The most consumers in one picture.
const CONSUMERS_MAX: usize = 16;
/// The most records that travel to a consumer at once. It shows as many, or all that it will read if those are few.
const COPIES_MAX: usize = 4;
const ALL_COPIES_MAX: u64 = 6;
/// For how many microseconds after it was read a copy travels. One that came back after a longer wait would be
/// delivered a second time.
const TRAVELING: u64 = 300_000;

const CRASH: &[Verb] = &[Verb::Crash, Verb::Restart];
const PAUSE: &[Verb] = &[Verb::StopPolling, Verb::ResumePolling, Verb::Unfreeze];
const PACE: &[Verb] = &[Verb::SlowDown, Verb::SpeedUp];
const SEEK: &[Verb] = &[Verb::Rewind];

pub fn groups(
    model: &Model<'_>,
    attention: &Attention<'_>,
    topics: &[world::Topic],
    tenures: &Tenures<'_>,
    ids: &mut RecordIds,
) -> Vec<Group> {
    let of_groups = Vec::from_iter((0..model.readers.len()).map(|reader| attention.group(model, reader)));
    let priority = |(place, consumer): (usize, &crate::model::Consumer<'_>)| {
        attention.consumer(model, consumer, of_groups[consumer.reader], tenures.has_given(model, place))
    };
    let ranks = attention::ranks(&Vec::from_iter(model.consumers.iter().enumerate().map(priority)), CONSUMERS_MAX);

    let mut groups = Vec::from_iter((0..model.readers.len()).map(|reader| group(model, tenures, reader)));
    for (place, rank) in ranks.into_iter().enumerate() {
        let group = &mut groups[model.consumers[place].reader];
        let mut client = describe(model, tenures, place, rank, topics);
        if group.frame.is_none() {
            client
                .item
                .names
                .push((ItemId::group(model.readers[model.consumers[place].reader].name).into(), Tone::Ink));
        }
        if group.tag_count > 0 && rank.is_some() {
            client.tags = tenures.tags(model, place);
        }
        group.members.push(client);
    }

    // An application is one avatar, which both reads and writes.
    for (place, producer) in model.producers.iter().enumerate() {
        let Some(consumer) = model.application(place).map(|consumer| &model.consumers[consumer]) else { continue };
        let group = &mut groups[consumer.reader];
        group.writes.extend(producers::written(model, producer));
        let Some(client) = group.members.iter_mut().find(|client| client.key == consumer.name) else { continue };
        client.item.names.push((ItemId::producer(producer.name).into(), Tone::Ink));
        let trouble = producer
            .now
            .and_then(|now| producer_status::line(model, now, false))
            .filter(|status| status.tone == Tone::Bad);
        if client.status.as_ref().is_none_or(|status| !status.is_alarming()) && trouble.is_some() {
            client.status = trouble;
        }
        if client.wait.is_none() {
            producer.wait.iter().for_each(|wait| wait.attach(&model.input, client));
        }
        producers::add_traffic(model, producer, client, topics, ids);
    }

    // A figure's readers stand below a single lane in the order of their last bookmarks, so that no wires cross.
    if model.is_single() && (model.layers.backlog || model.layers.applications) && !model.may_command() {
        let last = |client: &Client| model.run.last.consumer(&client.key)?.positions.first().map(|at| at.position);
        groups.order_by_key(|group| group.members.iter().filter_map(last).max().unwrap_or(0));
    }
    groups
}

fn group(model: &Model<'_>, tenures: &Tenures<'_>, reader: usize) -> Group {
    let own = &model.readers[reader];
    let name = own.name;
    let id = ItemId::group(name).to_string();
    let topic = own.topics().next().filter(|_| model.layers.all_topics && own.is_group);
    let offers =
        Offers::of(&model.input, |state| Vec::from_iter(topic.map(|it| actions::add_consumer(state, name, it))));
    let addition = link(model, &offers, (&id, name), Verb::AddConsumer, tr!("+ Consumer"));

    // A group with one member needs no frame, unless it has a name of its own.
    let members = Vec::from_iter(model.consumers.iter().filter(|consumer| consumer.reader == reader));
    let label = members.first().map_or(name, |first| model.input.subject.label(first.name));
    let is_named = !groups::is_generated(name) && members.iter().all(|member| member.name != name) && label != name;
    let has_frame =
        own.is_group && (members.len() > 1 || addition.is_some() || (is_named && model.knows(Term::Consumer)));

    let reads = names::distinct(own.topics().filter_map(|topic| model.place_of_topic(topic)));
    let lane_count: usize = reads.iter().map(|topic| model.topics[*topic].lane_count()).sum();
    let has_tags = (has_frame && lane_count > 1 && model.knows(Term::Partition)) || tenures.is_compared(model, reader);
    let shows_records =
        !model.is_scaled && model.followed.is_none() && !model.layers.positions && !model.run.keys.is_empty();
    Group {
        frame: has_frame.then(|| frame(model, reader, offers.attach(Item::new(&id).named(&id, Tone::Ink)))),
        addition,

        is_reader: true,
        reads,

        tag_count: if has_tags { tenures.tag_count(reader) } else { 0 },
        widest_tag: crate::tags::widest(model, reader),
        held_count: if shows_records && (!has_tags || model.layers.last_read) { held_count(model) } else { 0 },
        ..Group::default()
    }
}

fn held_count(model: &Model<'_>) -> usize {
    let most = model.run.last.consumers.iter().map(|last| last.read_count).max().unwrap_or(0);
    if most <= ALL_COPIES_MAX && (model.layers.applications || !model.input.size.is_narrow()) {
        COPIES_MAX.max(most as usize)
    } else {
        COPIES_MAX
    }
}

fn frame(model: &Model<'_>, reader: usize, item: Item) -> (Item, Frame) {
    let name = model.readers[reader].name;
    let (item, frame) = groups::frame(&model.input, item, name, model.readers.len() == 1, model.layers.states);
    (if model.layers.all_topics { item.selectable() } else { item }, frame)
}

fn describe(model: &Model<'_>, tenures: &Tenures<'_>, place: usize, rank: Rank, topics: &[world::Topic]) -> Client {
    let consumer = &model.consumers[place];
    let id = ItemId::consumer(consumer.name).to_string();
    let name = model.input.subject.label(consumer.name);
    let mut client =
        Client::new(Item::new(&id).named(&id, Tone::Ink), consumer.name, name, consumer.face.clone(), rank);
    client.has_started = consumer.now.is_some();
    let Some(now) = consumer.now.filter(|_| rank.is_some()) else { return starting_later(model, client) };

    let takeover = tenures.takeover(model, place);
    let state = consumer_status::state(model, now);
    client.state = Some(if state == State::Running && takeover.is_some() { State::New } else { state });
    client.status = consumer_status::line(model, consumer, now, takeover);
    client.is_selected = model.input.subject.selection.as_ref() == Some(&id);

    let who = consumer.group.map_or_else(|| tr!("Consumer {name}"), |group| tr!("Consumer {name} of group {group}"));
    let state = client.status.as_ref().map_or_else(|| words::read(now.read_count), |status| status.wordings[0].clone());
    let label = tr!(
        "{label}: {first}, {second}",
        label = who,
        first = words::partitions(assigned(now).count()),
        second = state
    );
    let offers = Offers::of(&model.input, |state| actions::consumer(state, &now.name));
    client.item = offers.attach(client.item.label(label));

    // A countdown would take the place of what the consumer has done with the record whose card is open.
    if let Some(wait) = &consumer.wait
        && status::on_path(model.input.subject, consumer.name).is_none()
    {
        wait.attach(&model.input, &mut client);
    }
    if !model.conceals(&id) {
        client.buttons = buttons(model, (&id, name), &offers);
        client.copies = copies(model, place, now);
    }
    connect(model, tenures, place, &mut client, topics);
    client
}

/// The buttons that a step lists, or else the two that matter most. The other actions are in the consumer's card.
fn buttons(model: &Model<'_>, (id, name): (&str, &str), offers: &Offers) -> Vec<Control> {
    let subject = model.input.subject;
    let count = match are_limited(subject) {
        true => usize::MAX,
        false if model.layers.producer_controls => 0,
        false => 2,
    };
    let order = if model.is_single() { [SEEK, CRASH, PACE, PAUSE] } else { [CRASH, PACE, PAUSE, SEEK] };
    let listed = order.into_iter().filter(|verbs| verbs.iter().any(|verb| is_listed(subject, *verb)));
    listed.take(count).filter_map(|verbs| offers.button(id, name, verbs)).collect()
}

/// Gives a consumer a wire from each log that it owns.
fn connect(model: &Model<'_>, tenures: &Tenures<'_>, place: usize, client: &mut Client, topics: &[world::Topic]) {
    let consumer = &model.consumers[place];
    let Some(now) = consumer.now.filter(|now| !model.is_gone(now) && !model.has_lost_partitions(now)) else { return };
    let is_stopped = now.process != ClientProcess::Running || now.is_paused || actions::has_ended(now);
    let looks_active = !is_stopped || model.conceals(ItemId::consumer(consumer.name)) || model.run.is_resting(now);
    let has_arrived = model.cued().is_some_and(|event| matches!(event.kind, EventKind::RecordPartitioned { .. }));
    let look = |topic: usize, log: &Log<'_>| {
        let mut arriving = client.copies.iter().rev().filter(|copy| copy.traveling.is_some() && !has_arrived);
        match arriving.find(|copy| copy.source.0 == (topic, log.number)) {
            _ if !looks_active || log.is_offline() || backlog::has_paused(now, log) => Look::Unused,
            Some(copy) => Look::Carrying(copy.record.style.tone),
            None if tenures.is_new(consumer.reader, log) => Look::Accented,
            None => Look::Resting,
        }
    };

    let node = NodeId::Consumer { name: now.name.clone() };
    let mut connections = Vec::new();
    for (index, topic) in model.topics.iter().enumerate() {
        let mut owned = assigned(now).filter(|(name, ..)| *name == topic.name).map(|(_, number, _)| number).peekable();
        if owned.peek().is_none() {
            continue;
        }
        let drawn =
            owned.filter(|number| topics[index].lanes.get(*number as usize).is_some_and(|lane| lane.rank.is_some()));
        let logs = Vec::from_iter(drawn.map(|number| (topic.log(number), look(index, &topic.log(number)))));
        connections.push(links::connection(model, &node, index, &logs, &connections));
    }
    client.connections = connections;
}

/// The records that a consumer has read last. Reading sends a copy, and the record stays in its log.
fn copies<'a>(model: &Model<'a>, place: usize, now: &'a ConsumerSnapshot) -> Vec<Copy> {
    let copy = |(read, number): (&'a ReadRecord, u64)| {
        let topic = model.place_of_topic(&read.topic)?;
        let mut tile = records::tile(model, &read.record);
        if is_aborted(model, read) {
            tile.state = record::State::Aborted;
        }
        tile.badge = is_repeat(model, place, read).then(|| records::badge(Harm::Reprocessed));

        let stored = place_of(&format!("{}-{}", read.topic, read.partition), read.offset, &read.record);
        let label = tr!(
            "Offset {offset}: {content}",
            offset = read.offset,
            content = logs::key_label(logs::key_of(&read.record))
        );
        let item = Item::new(format!("read:{}:{number}", now.name)).of_record(stored).label(label);
        let is_traveling =
            model.input.cue.is_some() && model.input.now.0 < read.read.time.0 + TRAVELING && model.followed.is_none();
        let traveling = is_traveling.then(|| format!("copy:{}:{number}", now.name));
        Some(Copy { item, record: tile, source: ((topic, read.partition), read.offset), traveling })
    };
    let numbered = now.recent.iter().rev().zip((0..=now.read_count).rev());
    let mut copies = Vec::from_iter(numbered.filter_map(copy).take(held_count(model)));
    copies.reverse();
    copies
}

/// Whether a consumer's group had processed a record before this read. The member that read it first has lost the
/// partition since, or has read it again.
fn is_repeat<'a>(model: &Model<'a>, place: usize, read: &'a ReadRecord) -> bool {
    let consumer = &model.consumers[place];
    let partition = (&*read.topic, read.partition);
    let covers = |span: &Span<'_>| {
        span.kind == Kind::Harmed(Harm::Reprocessed)
            && span.reader == Some(model.readers[consumer.reader].name)
            && span.partition == partition
            && span.offsets.contains(&read.offset)
    };
    let is_later = |other: &ReadRecord| {
        (&*other.topic, other.partition) == partition && other.offset == read.offset && other.read > read.read
    };
    model.spans.iter().any(covers)
        && model.owner_of(partition, consumer.reader).is_some_and(|(owner, _)| owner == place)
        && !consumer.now.into_iter().flat_map(|now| &now.recent).any(is_later)
}

/// Whether a record that was read belongs to an aborted transaction, as only a `read_uncommitted` consumer's can.
fn is_aborted(model: &Model<'_>, read: &ReadRecord) -> bool {
    let mut stored = model.run.snapshot.partition(&read.topic, read.partition).into_iter().flat_map(|log| &log.records);
    let entry = stored.rfind(|entry| entry.offset == read.offset);
    entry.is_some_and(|entry| entry.origin.and_then(|origin| origin.fate) == Some(Fate::Aborted))
}

/// A button that adds something, and looks like a link.
pub fn link(model: &Model<'_>, offers: &Offers, (id, title): (&str, &str), verb: Verb, words: &str) -> Option<Control> {
    let mut button = offers.button(id, title, &[verb]).filter(|_| is_listed(model.input.subject, verb))?;
    if let ControlKind::Button(_, style) = &mut button.kind {
        *style = ButtonStyle::text(words, ButtonVariant::Link);
    }
    Some(button)
}
