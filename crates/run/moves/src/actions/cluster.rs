//! The actions on brokers, racks, topics and partitions.

use std::collections::BTreeMap;

use engine::command::{ElectionKind, PartitionName};
use engine::event::LinkState;
use engine::snapshot::BrokerState;
use engine::{Command, NodeId, Snapshot};
use messages::tr;

use crate::actions::consumers::has_group;
use crate::actions::{Offer, State, Target, Verb, add_producer, new_group, on_links};

const USUAL_REPLICAS: usize = 3;

/// Whether the links of this broker to all other brokers and the controller are cut.
pub fn is_cut_off(snapshot: &Snapshot, id: u32) -> bool {
    let (own, is_server) =
        (NodeId::Broker { id }, |node: &NodeId| matches!(node, NodeId::Broker { .. } | NodeId::Controller));
    let cut = snapshot.links.iter().filter(|link| link.link == LinkState::Cut);
    let count =
        cut.filter(|link| (link.from == own && is_server(&link.to)) || (link.to == own && is_server(&link.from)));
    count.count() >= snapshot.brokers.len().max(1)
}

/// The topics that have a replica on a broker, apart from internal ones.
pub fn hosted_topics(snapshot: &Snapshot, id: u32) -> impl Iterator<Item = &str> {
    let topics = snapshot.topics.iter().filter(|topic| !topic.is_internal);
    topics.filter(move |topic| topic.partitions.iter().any(|it| it.replicas.contains(&id))).map(|topic| &*topic.name)
}

/// Isolating a broker cuts its links to the other brokers and the controller.
pub fn broker(state: State<'_>, broker: u32) -> Vec<Offer> {
    let snapshot = state.snapshot;
    let Some(own) = snapshot.brokers.iter().find(|other| other.id == broker) else { return Vec::new() };
    let links = |verb: Verb| {
        let others = snapshot.brokers.iter().filter(|other| other.id != broker);
        let others = Vec::from_iter(others.map(|other| NodeId::Broker { id: other.id }).chain([NodeId::Controller]));
        Offer::new(verb, on_links(verb, &NodeId::Broker { id: broker }.in_commands(), &others, None))
    };
    let target = Target::Broker(broker);
    let kill = Offer::on(&target, Verb::Kill);
    let mut offers = match own.state {
        BrokerState::Running => vec![kill, Offer::on(&target, Verb::Stop)],
        BrokerState::ShuttingDown => vec![kill],
        BrokerState::Paused => vec![kill, Offer::on(&target, Verb::Unfreeze)],
        BrokerState::Stopped => vec![Offer::on(&target, Verb::Start)],
    };
    let is_isolated = is_cut_off(snapshot, broker);
    if is_isolated {
        offers.push(links(Verb::Reconnect));
    } else if own.state == BrokerState::Running {
        offers.push(links(Verb::Isolate));
    }
    if own.state == BrokerState::Running {
        offers.push(Offer::on(&target, Verb::Freeze));
    }
    // An isolated broker cannot reach any leader, so pausing or resuming its fetches would change nothing.
    if own.state == BrokerState::Running && !is_isolated {
        if own.fetches_held {
            offers.push(Offer::on(&target, Verb::FetchOnce));
            offers.push(Offer::on(&target, Verb::ResumeFetching));
        } else if snapshot.brokers.len() > 1 {
            offers.push(Offer::on(&target, Verb::PauseFetching));
        }
    }
    offers
}

pub fn rack(state: State<'_>, rack: &str) -> Vec<Offer> {
    let (mut kills, mut starts) = (Vec::new(), Vec::new());
    for broker in state.snapshot.brokers.iter().filter(|broker| broker.rack.as_deref() == Some(rack)) {
        match broker.state {
            BrokerState::Stopped => starts.push(Command::StartBroker { broker: broker.id }),
            _ => kills.push(Command::KillBroker { broker: broker.id }),
        }
    }
    let both = [(Verb::FailRack, kills), (Verb::RestoreRack, starts)].into_iter();
    both.filter(|(_, commands)| !commands.is_empty()).map(|(verb, commands)| Offer::new(verb, commands)).collect()
}

/// The replication factor of a topic that is created now: three, if that many brokers are running.
pub fn usual_replication_factor(snapshot: &Snapshot) -> i32 {
    let running = snapshot.brokers.iter().filter(|broker| broker.state == BrokerState::Running);
    running.count().clamp(1, USUAL_REPLICAS) as i32
}

/// The command that creates a topic with the usual replication factor.
pub fn new_topic(snapshot: &Snapshot, name: &str, partitions: i32) -> Command {
    Command::CreateTopic {
        topic: name.to_owned(),
        partitions: Some(partitions),
        replication_factor: Some(usual_replication_factor(snapshot)),
        assignment: None,
        configs: BTreeMap::new(),
    }
}

pub fn topic(state: State<'_>, name: &str) -> Vec<Offer> {
    let Some(topic) = state.snapshot.topics.iter().find(|topic| &*topic.name == name && !topic.is_internal) else {
        return Vec::new();
    };
    let grow = grow(name, topic.partitions.len() as u32 + 1);
    let group =
        (1..).map(|number| format!("group-{number}")).find(|group| !has_group(state, group)).unwrap_or_default();
    let [earliest, latest] = [true, false].map(|from_earliest| new_group(state, &group, name, from_earliest));
    vec![Offer::one(Verb::AddPartition, grow), add_producer(state, name), earliest, latest]
}

pub fn partition(state: State<'_>, topic: &str, partition: u32) -> Vec<Offer> {
    let snapshot = state.snapshot;
    let Some(whole) = snapshot.topics.iter().find(|other| &*other.name == topic) else { return Vec::new() };
    let Some(own) = whole.partitions.get(partition as usize) else { return Vec::new() };
    let topic = || topic.to_owned();
    let is_up =
        |id: &u32| snapshot.brokers.iter().any(|broker| broker.id == *id && broker.state != BrokerState::Stopped);
    let kill = own.leader.filter(is_up).map(|broker| Offer::one(Verb::KillLeader, Command::KillBroker { broker }));
    let elect = |verb: Verb, election: ElectionKind| {
        let partitions = Some(vec![PartitionName { topic: topic(), partition }]);
        Offer::one(verb, Command::ElectLeaders { election, partitions })
    };
    let election = match own.leader {
        None => Some(elect(Verb::ElectUnclean, ElectionKind::Unclean)),
        Some(leader) => {
            (own.replicas.first() != Some(&leader)).then(|| elect(Verb::ElectPreferred, ElectionKind::Preferred))
        }
    };
    let target = Target::Partition(topic(), partition);
    let is_compacted = whole.configs.get("cleanup.policy").is_some_and(|policy| policy.contains("compact"));
    let clean = is_compacted.then(|| Offer::on(&target, Verb::Clean));
    let roll = Offer::on(&target, Verb::Roll);
    let delete = Offer::on(&target, Verb::DeleteRecords);
    [kill, election, Some(roll), clean, Some(delete)].into_iter().flatten().collect()
}

/// Limits the rate of the reassignments in progress, as `kafka-reassign-partitions.sh --throttle` does.
pub fn throttle(state: State<'_>, bytes_per_second: u64) -> Offer {
    let alter = |topic, broker, config: &str, leader: String, follower: String| {
        let mut set = BTreeMap::new();
        set.insert(format!("leader.replication.throttled.{config}"), leader);
        set.insert(format!("follower.replication.throttled.{config}"), follower);
        Command::AlterConfigs { topic, broker, set, delete: Vec::new() }
    };
    let mut commands = Vec::new();
    for topic in &state.snapshot.topics {
        let (mut sources, mut targets) = (Vec::new(), Vec::new());
        for own in topic.partitions.iter().filter(|partition| !partition.adding.is_empty()) {
            for broker in &own.replicas {
                let list = if own.adding.contains(broker) { &mut targets } else { &mut sources };
                list.push(format!("{}:{broker}", own.partition));
            }
        }
        if !targets.is_empty() {
            commands.push(alter(Some(topic.name.to_string()), None, "replicas", sources.join(","), targets.join(",")));
        }
    }
    let reason = commands.is_empty().then_some(tr!("No replica is being moved."));
    let (brokers, rate) = (state.snapshot.brokers.iter(), || bytes_per_second.to_string());
    let running = brokers.filter(|broker| broker.state == BrokerState::Running);
    commands.extend(running.map(|broker| alter(None, Some(broker.id), "rate", rate(), rate())));
    Offer::new(Verb::Throttle, commands).unless(reason)
}

/// Returns the command that increases a topic's partition count to `count`.
pub fn grow(topic: &str, count: u32) -> Command {
    Command::CreatePartitions { topic: topic.to_owned(), partitions: count as i32, assignment: None }
}
