//! The actions on a consumer, and adding one to a group.

use std::collections::BTreeMap;

use engine::client::libraries::{Assignor, Feature, Library};
use engine::group::GroupType;
use engine::scenario::{ConsumerSpec, ShareConsumerSpec};
use engine::snapshot::{ClientProcess, ConsumerSnapshot};
use engine::{Command, Duration};
use messages::tr;

use crate::actions::{Offer, State, Target, Verb, faults};
use crate::variation;
use crate::variation::Protocol;

/// A consumer that is slowed down takes this much longer for each record.
const SLOWDOWN: Duration = Duration::from_secs(3);

/// Whether a consumer's name is free for a new instance.
pub fn has_ended(consumer: &ConsumerSnapshot) -> bool {
    consumer.process == ClientProcess::Crashed
        || consumer.error.is_some()
        || consumer.membership.as_ref().is_some_and(|membership| membership.is_closed)
}

/// The command that ends a consumer so that it can start again; `None` if it has ended. A frozen process cannot close,
/// and a consumer without a group has nothing to leave, so these are killed. Wait for `close()` to return before
/// starting it again.
pub fn stop_consumer(consumer: &ConsumerSnapshot) -> Option<Command> {
    let can_leave = consumer.process != ClientProcess::Frozen && consumer.membership.is_some();
    let verb = if can_leave { Verb::Leave } else { Verb::Crash };
    verb.command(Target::Client(consumer.name.to_string())).filter(|_| !has_ended(consumer))
}

/// The command that starts a consumer as it was last started.
pub fn start_consumer(state: State<'_>, name: &str) -> Option<Command> {
    let (starts, now) = (state.starts, state.snapshot.moment);
    (starts.consumer(name, now).map(Command::Consumer))
        .or_else(|| starts.share_consumer(name, now).map(Command::ShareConsumer))
}

pub fn consumer(state: State<'_>, name: &str) -> Vec<Offer> {
    let Some(own) = state.snapshot.consumers.iter().rfind(|consumer| &*consumer.name == name) else {
        return Vec::new();
    };
    if has_ended(own) {
        let restart = start_consumer(state, name).map(|start| Offer::one(Verb::Restart, start));
        let member = state.starts.consumer(name, state.snapshot.moment).filter(|spec| spec.assign.is_empty());
        return restart.into_iter().chain(member.iter().flat_map(migrations)).collect();
    }
    let mut offers = Vec::from(faults(name, own.process));
    if own.process == ClientProcess::Frozen {
        return offers;
    }
    let consumer = || name.to_owned();
    let target = Target::Client(consumer());
    offers.push(Offer::on(&target, if own.is_paused { Verb::ResumePolling } else { Verb::StopPolling }));
    let Some(membership) = &own.membership else {
        offers.push(rewind(state, own));
        return offers;
    };
    offers.insert(1, Offer::on(&target, Verb::Leave));
    let (usual, current) = state.starts.processing(name, state.snapshot.moment);
    let (verb, time) =
        if current > usual { (Verb::SpeedUp, usual) } else { (Verb::SlowDown, Duration(usual.0 + SLOWDOWN.0)) };
    offers.push(Offer::one(verb, Command::SetProcessing { consumer: consumer(), time }));
    // A member of a share group has no position to move.
    if membership.protocol != GroupType::Share && !own.positions.is_empty() {
        offers
            .push(Offer::one(Verb::Rewind, Command::SeekToBeginning { consumer: consumer(), partitions: Vec::new() }));
        offers.push(Offer::one(Verb::SeekToEnd, Command::SeekToEnd { consumer: consumer(), partitions: Vec::new() }));
        offers.push(Offer::on(&target, Verb::CommitOffsets));
    }
    offers
}

/// Seeks to the start of each log, which needs no poll loop.
fn rewind(state: State<'_>, consumer: &ConsumerSnapshot) -> Offer {
    let mut is_at_start = true;
    let seeks = consumer.positions.iter().filter_map(|position| {
        let topic = state.snapshot.topics.iter().find(|topic| topic.name == position.topic)?;
        let offset = topic.partitions.get(position.partition as usize)?.log_start_offset;
        is_at_start &= position.position == offset;
        Some(Command::Seek {
            consumer: consumer.name.to_string(),
            topic: topic.name.to_string(),
            partition: position.partition,
            offset,
        })
    });
    let offer = Offer::new(Verb::Rewind, seeks.collect());
    let reason = if consumer.positions.is_empty() {
        tr!("The consumer has not read anything yet.")
    } else {
        tr!("The consumer is already at the start of each partition.")
    };
    offer.unless(is_at_start.then_some(reason))
}

/// The restarts that change a member's assignors or protocol, as in a rolling upgrade.
fn migrations(spec: &ConsumerSpec) -> Vec<Offer> {
    let ways: [(Verb, Protocol, &[&str]); 4] = [
        (Verb::RestartEager, Protocol::Eager, &["range"]),
        (Verb::RestartBoth, Protocol::Eager, &["cooperative-sticky", "range"]),
        (Verb::RestartCooperative, Protocol::Cooperative, &[]),
        (Verb::RestartConsumer, Protocol::Consumer, &[]),
    ];
    let offers = ways.into_iter().filter_map(|(verb, protocol, assignors)| {
        let mut changed = spec.clone();
        protocol.ask_for(&mut changed);
        let has_range = Library::of_consumer(spec.client.as_deref()).has(Feature::Assignor(Assignor::Range));
        if !assignors.is_empty() && has_range {
            variation::ask_for_assignors(&mut changed, assignors);
        }
        let is_refused = verb == Verb::RestartBoth && Library::of_consumer(spec.client.as_deref()).is_librdkafka();
        let reason = is_refused.then_some(tr!("librdkafka cannot mix eager and cooperative assignors."));
        let needed = if verb == Verb::RestartBoth { Protocol::Cooperative } else { protocol };
        let reason = reason.or(needed.obstacle(spec));
        (changed != *spec).then(|| Offer::one(verb, Command::Consumer(changed)).unless(reason))
    });
    offers.collect()
}

/// Starts a member like the group's latest one: "D" after "C", and "worker-3" after "worker-2". The first member of a
/// new group reads `topic` from its start.
pub fn add_consumer(state: State<'_>, group: &str, topic: &str) -> Offer {
    let peer = state.starts.latest_member(group, state.snapshot.moment);
    let name = state.unused_name(variation::names_after(peer.unwrap_or_default()));
    if let Some(copy) = peer.and_then(|peer| copy_consumer(state, peer, name.clone())) {
        return Offer::one(Verb::AddConsumer, copy);
    }

    // A view also draws a group and a topic that come later. Subscribing now could create the topic automatically, with
    // other partitions than it is going to have.
    let has_topic = state.snapshot.topics.iter().any(|other| &*other.name == topic);
    Offer::one(Verb::AddConsumer, first_member(name, group, topic, "earliest"))
        .unless((!has_topic).then_some(tr!("The topic does not exist yet at this time.")))
}

/// The command that starts a consumer like `peer`.
pub fn copy_consumer(state: State<'_>, peer: &str, name: String) -> Option<Command> {
    match start_consumer(state, peer)? {
        Command::Consumer(spec) => {
            Some(Command::Consumer(ConsumerSpec { copy_to: None, ..variation::copy_member(spec, name) }))
        }
        Command::ShareConsumer(spec) => Some(Command::ShareConsumer(ShareConsumerSpec { name, ..spec })),
        _ => None,
    }
}

/// Starts the first member of a group, which reads `topic` from its start or from its end.
pub fn new_group(state: State<'_>, group: &str, topic: &str, from_earliest: bool) -> Offer {
    let (verb, reset) =
        if from_earliest { (Verb::GroupFromEarliest, "earliest") } else { (Verb::GroupFromLatest, "latest") };
    let name = state.unused_name(variation::names_after(""));
    Offer::one(verb, first_member(name, group, topic, reset))
        .unless(has_group(state, group).then_some(tr!("This group already exists.")))
}

pub(super) fn has_group(state: State<'_>, group: &str) -> bool {
    state.starts.latest_member(group, state.snapshot.moment).is_some()
        || state.snapshot.groups.iter().any(|other| &*other.group == group)
}

fn first_member(name: String, group: &str, topic: &str, reset: &str) -> Command {
    let mut configs = BTreeMap::new();
    configs.insert("group.id".to_owned(), group.to_owned());
    configs.insert("auto.offset.reset".to_owned(), reset.to_owned());
    Command::Consumer(ConsumerSpec { name, subscribe: vec![topic.to_owned()], configs, ..ConsumerSpec::default() })
}

pub fn subscribe(consumer: String, topics: Vec<String>) -> Command {
    Command::Subscribe { consumer, topics, pattern: None, re2j: None }
}
