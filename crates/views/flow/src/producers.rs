//! Describes the producers: their wires, the records that they are sending, and their buttons.

use engine::NodeId;
use engine::event::Decision;
use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};
use engine::transaction::ClientState;
use messages::{tr, trn};
use moves::actions::{self, Verb};
use ordering::Order;
use parts::client::State;
use parts::record::Record;
use parts::wire::Look;
use picture::marks::KeyStyle;
use picture::{Control, Item, ItemId, Tone};
use viewkit::Offers;
use viewkit::buttons::is_listed;
use viewkit::events::{self, Sent};
use viewkit::logs::{self, Log, RecordIds};
use world::{Client, Group, Rank, Sending};

use crate::attention::{self, Attention};
use crate::client_topics::writes;
use crate::model::{Model, Producer};
use crate::process::{has_ended, is_running};
use crate::producer_status::{self};
use crate::{followed, links, records, words};

/// The most producers in one picture.
const PRODUCERS_MAX: usize = 16;
/// The most records that keep their identity behind the tile that counts them.
const HIDDEN_MAX: usize = 3;
const PAUSE: &[Verb] = &[Verb::StopSending, Verb::ResumeSending];

/// The places of the topics in view that a producer writes to at any time.
pub fn written(model: &Model<'_>, producer: &Producer<'_>) -> Vec<usize> {
    let places = 0..model.topics.len();
    let is_undecided = |place: usize| producer.topics.is_empty() && place == 0;
    places.filter(|place| producer.topics.contains(&model.topics[*place].name) || is_undecided(*place)).collect()
}

/// A group without a frame for each producer that is not part of an application.
pub fn groups(
    model: &Model<'_>,
    attention: &Attention<'_>,
    topics: &[world::Topic],
    ids: &mut RecordIds,
) -> Vec<Group> {
    let places = (0..model.producers.len()).filter(|place| model.application(*place).is_none());
    let producers = Vec::from_iter(places.map(|place| &model.producers[place]));
    let priorities = Vec::from_iter(producers.iter().map(|producer| attention.producer(model, producer)));
    let group = |(producer, rank): (&Producer<'_>, Rank)| {
        let members = vec![describe(model, producer, rank, topics, ids)];
        Group { members, writes: written(model, producer), ..Group::default() }
    };
    producers.into_iter().zip(attention::ranks(&priorities, PRODUCERS_MAX)).map(group).collect()
}

fn describe(
    model: &Model<'_>,
    producer: &Producer<'_>,
    rank: Rank,
    topics: &[world::Topic],
    ids: &mut RecordIds,
) -> Client {
    let id = ItemId::producer(producer.name).to_string();
    let name = model.input.subject.label(producer.name);
    let mut client =
        Client::new(Item::new(&id).named(&id, Tone::Ink), producer.name, name, producer.face.clone(), rank);
    client.has_started = producer.now.is_some();
    let Some(now) = producer.now.filter(|_| rank.is_some()) else {
        return crate::clients::starting_later(model, client);
    };

    let send = model.followed.as_ref().and_then(|followed| followed::next_record(followed, model, now));
    let offers = producer_status::offers(&model.input, producer.name, send);
    let has_menu = model.layers.producer_controls && model.may_command();
    let has_other_library = model.producers.iter().filter_map(|other| other.now).any(|other| &*other.client != "java");
    client.status = producer_status::line(model, now, has_other_library && !has_menu);
    client.buttons = buttons(model, (&id, name), &offers);

    let library = producer_status::library_name(&now.client);
    let sent = words::sent(now.sent_count);
    let mut label = match model.conceals(&id) {
        true => tr!("{label}: {value}", label = tr!("Producer {name}"), value = sent),
        false => tr!("{label}: {first}, {second}", label = tr!("Producer {name}"), first = library, second = sent),
    };
    let details = client.status.iter().map(|status| &status.wordings[0]).filter(|words| **words != sent);
    label.extend(details.map(|detail| tr!(", {detail}")));
    client.item = offers.attach(client.item.label(label));
    client.is_selected = model.input.subject.selection.as_ref() == Some(&id);
    client.state = Some(match look(now) {
        State::Running if client.status.as_ref().is_some_and(|status| status.tone == Tone::Accent) => State::New,
        state => state,
    });
    producer.wait.iter().for_each(|wait| wait.attach(&model.input, &mut client));
    add_traffic(model, producer, &mut client, topics, ids);
    client
}

/// Gives a client the wires of a producer, and the records that are on their way.
pub fn add_traffic(
    model: &Model<'_>,
    producer: &Producer<'_>,
    client: &mut Client,
    topics: &[world::Topic],
    ids: &mut RecordIds,
) {
    let is_here = |now: &&ProducerSnapshot| model.elsewhere(&writes(model.run.scenario, now)).is_none();
    let Some(now) = producer.now.filter(is_here) else { return };
    let node = NodeId::Producer { name: now.name.clone() };
    let route = route_of_key(model, now);
    for place in written(model, producer) {
        // A producer writes only to partitions that are in its metadata. A concealed producer must not reveal which.
        let topic = &model.topics[place];
        let known = now.metadata.get(topic.name).filter(|_| !model.conceals(ItemId::producer(producer.name)));
        let lanes =
            topics[place].lanes.iter().filter(|lane| lane.exists && known.is_none_or(|count| lane.key.1 < *count));
        let with_look = |log: Log<'_>| match route {
            _ if has_ended(now) || log.is_offline() => Look::Unused,
            Some((topic, number, tone)) if (topic, number) == (log.topic, log.number) => Look::Carrying(tone),
            _ => carried(model, producer.name, &log).map_or(Look::Resting, Look::Carrying),
        };
        let drawn = lanes.filter(|lane| lane.rank.is_some());
        let logs = Vec::from_iter(drawn.map(|lane| (topic.log(lane.key.1), with_look(topic.log(lane.key.1)))));
        if topic.now.is_some() {
            client.connections.push(links::connection(model, &node, place, &logs, &client.connections));
        }
    }
    client.sending = sending(model, producer.name, ids);
}

/// The color of the record that is on its way from a producer to a log, or that is landing there.
fn carried(model: &Model<'_>, producer: &str, log: &Log<'_>) -> Option<Tone> {
    let mut bundles = model.bundles.iter();
    let waiting = bundles.find(|it| (it.producer, it.topic, it.partition) == (producer, log.topic, log.number));
    let newest = log.records.last().filter(|entry| *entry.record.producer == *producer);
    let landing = newest.filter(|entry| model.input.cue.is_some() && entry.appended.time == model.input.now);
    let record = waiting
        .and_then(|bundle| bundle.records.first())
        .map(|(record, _)| *record)
        .or(landing.map(|entry| &*entry.record))?;
    Some(model.run.keys.of(logs::key_of(record)).tone)
}

/// The partition that the followed key maps to now, if the producer has sent that key.
fn route_of_key<'a>(model: &Model<'a>, producer: &ProducerSnapshot) -> Option<(&'a str, u32, Tone)> {
    let followed =
        model.followed.as_ref().filter(|_| is_running(producer) && !is_idle_copier(model, &producer.name))?;
    let mut own = model.run.past.iter().filter_map(events::sent).filter(|sent| *sent.producer == *producer.name);
    let Sent { record, partition: sent_to, decision, .. } = own.rfind(|sent| followed.includes(sent.record))?;
    let client = partitioner::client(&producer.client)?.with_configs(|name| producer.configs.get(name).map(|it| &**it));
    let partition = match decision {
        Decision::Hashed { .. } => client.partition(record.key.as_deref(), *producer.metadata.get(&sent_to.topic)?)?,
        _ => sent_to.partition,
    };
    Some((&sent_to.topic, partition, followed::style(record, model.run).tone))
}

/// Whether a producer only forwards what a consumer reads, and that consumer has stopped.
fn is_idle_copier(model: &Model<'_>, producer: &str) -> bool {
    let snapshot = model.run.snapshot;
    let stopped = snapshot.consumers.iter().filter(|consumer| consumer.is_paused || actions::has_ended(consumer));
    let mut copies = stopped.filter_map(|consumer| model.run.starts.consumer(&consumer.name, snapshot.moment)?.copy_to);
    copies.any(|copy| copy.producer == producer)
}

/// The pile of records that a producer holds, with the newest on top.
fn sending(model: &Model<'_>, producer: &str, ids: &mut RecordIds) -> Option<Sending> {
    let bundles = model.bundles.iter().filter(|bundle| bundle.producer == producer);
    let count = Some(bundles.clone().map(|bundle| bundle.count).sum::<u64>()).filter(|count| *count > 0)?;
    let mut waiting = Vec::from_iter(
        bundles.flat_map(|bundle| bundle.records.iter().take(HIDDEN_MAX + 1)).map(|(record, _)| *record),
    );
    waiting.order_by_key(|record| u64::MAX - record.id.number);
    waiting.truncate(HIDDEN_MAX + 1);

    // A paused picture hides a record that was sent at this exact moment, as often happens with a fixed rate.
    let single = waiting.first().filter(|_| count == 1);
    if single.is_some_and(|it| it.timestamp == model.input.now) && !model.may_command() && model.input.cue.is_none() {
        return None;
    }
    let mut record = waiting.first().map_or(Record::new("", KeyStyle::KEYLESS), |it| records::tile(model, it));
    if count > 1 {
        let named = record.key.first().filter(|key| !key.is_empty()).map(|key| format!("{key} +{}", count - 1));
        let key = named.into_iter().chain([format!("× {count}"), count.to_string()]).collect();
        record = Record { key, ..Record::new("", record.style) };
    }
    let mut items = Vec::from_iter(waiting.iter().map(|record| Item::new(ids.claim(record))));
    if items.is_empty() {
        items.push(Item::new(format!("bundle:{producer}")));
    }
    items[0].label = Some(trn!(records = count, "{records} record on the way", "{records} records on the way"));
    Some(Sending { items, record })
}

/// The buttons that a step allows, the most important first.
fn buttons(model: &Model<'_>, (id, name): (&str, &str), offers: &Offers) -> Vec<Control> {
    let is_allowed = |verb: Verb| is_listed(model.input.subject, verb);
    let mut buttons: Vec<&[Verb]> = if is_allowed(Verb::Close) && !is_allowed(Verb::Crash) {
        vec![&[Verb::Close, Verb::Restart], &[Verb::Send], &[Verb::Commit], PAUSE]
    } else {
        vec![&[Verb::Send], &[Verb::Unfreeze], &[Verb::Crash, Verb::Restart], &[Verb::Commit], PAUSE]
    };
    buttons.retain(|verbs| model.may_command() && verbs.iter().any(|verb| is_allowed(*verb)));

    // Perhaps only one button fits, so the first must be one that does something.
    let is_usable = |verbs: &&[Verb]| verbs.iter().any(|verb| is_allowed(*verb) && offers.is_possible(*verb));
    if let Some(first) = buttons.iter().position(is_usable) {
        buttons[..=first].rotate_right(1);
    }
    buttons.into_iter().filter_map(|verbs| offers.button(id, name, verbs)).collect()
}

/// How a producer's avatar looks.
pub fn look(now: &ProducerSnapshot) -> State {
    match (now.process, now.state, now.client_state) {
        (ClientProcess::Crashed, ..) => State::Crashed,
        (ClientProcess::Frozen, ..) => State::Paused,
        (_, ProducerState::Closed, _) => State::Absent,
        (.., Some(ClientState::FatalError)) => State::Fenced,
        _ => State::Running,
    }
}
