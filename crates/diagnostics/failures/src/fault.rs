//! The faults that the search injects, and the simulator commands that start and end each fault.

use engine::event::Name;
use engine::scenario::{ProducerSpec, Workload};
use engine::{Command, NodeId, Scenario, Time};
use moves::actions::{self, Target, Verb};
use serde::{Deserialize, Serialize};

use crate::timing::PASSING_FAULT_MAX;

/// The maximum number of faults in one simulation run.
pub const FAULTS_MAX: usize = 3;
/// How many records a restarted producer sends.
const RESTART_RECORDS: u64 = 6;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Hash)]
pub enum Effect {
    Kill(u32),
    Stop(u32),
    /// A broker is disconnected from other brokers or from the controller. Clients can still reach it.
    CutOff {
        broker: u32,
        peers: Vec<u32>,
        from_controller: bool,
    },
    LoseRack {
        rack: Name,
        brokers: Vec<u32>,
    },
    /// A producer's connections break, and its requests in flight are lost.
    Disconnect(Name),
    DropResponse(Name),
    /// A network link drops one message and then recovers. Neither end notices the loss.
    DropMessage {
        client: Name,
        broker: u32,
        is_response: bool,
    },
    Crash(Name),
    Freeze(Name),
    /// A broker with ephemeral storage is killed.
    LoseDisk(u32),
    /// The topic grows to `count` partitions. The producer then restarts and writes to the new partition.
    AddPartition {
        topic: Name,
        count: u32,
    },
    /// The producer sends a burst of records to one partition.
    Backlog {
        producer: Name,
        topic: Name,
        records: u32,
    },
    /// The members of a group shut down.
    Away(Vec<Name>),
}

/// The names of the fault kinds, as shown in reports.
pub const KINDS: [&str; 12] = [
    "killed brokers",
    "stopped brokers",
    "brokers cut off",
    "lost racks",
    "dropped requests",
    "dropped responses",
    "crashed clients",
    "frozen clients",
    "a lost disk",
    "added partitions",
    "backlogs",
    "consumer downtime",
];

impl Effect {
    /// Returns the kind of this fault, as an index into [`KINDS`].
    pub fn kind(&self) -> usize {
        match self {
            Effect::Kill(_) => 0,
            Effect::Stop(_) => 1,
            Effect::CutOff { .. } => 2,
            Effect::LoseRack { .. } => 3,
            Effect::Disconnect(_) | Effect::DropMessage { is_response: false, .. } => 4,
            Effect::DropResponse(_) | Effect::DropMessage { .. } => 5,
            Effect::Crash(_) => 6,
            Effect::Freeze(_) => 7,
            Effect::LoseDisk(_) => 8,
            Effect::AddPartition { .. } => 9,
            Effect::Backlog { .. } => 10,
            Effect::Away(_) => 11,
        }
    }

    /// Returns the brokers that this fault stops.
    pub fn downed(&self) -> &[u32] {
        match self {
            Effect::Kill(broker) | Effect::Stop(broker) | Effect::LoseDisk(broker) => std::slice::from_ref(broker),
            Effect::LoseRack { brokers, .. } => brokers,
            _ => &[],
        }
    }

    /// Returns the network links that this fault cuts.
    fn links(&self) -> Vec<(String, String)> {
        let name = |id: &u32| NodeId::Broker { id: *id }.in_commands();
        match self {
            Effect::CutOff { broker, peers, from_controller } => {
                let controller = from_controller.then(|| NodeId::Controller.in_commands());
                peers.iter().map(name).chain(controller).map(|other| (name(broker), other)).collect()
            }
            Effect::DropMessage { client, broker, .. } => vec![(client.to_string(), name(broker))],
            _ => Vec::new(),
        }
    }

    /// Returns pairs of commands. The first command of a pair injects the fault, and the second recovers from it.
    fn commands(&self, scenario: &Scenario) -> Vec<[Option<Command>; 2]> {
        let pair = |verbs: [Verb; 2], target: Target| verbs.map(|verb| verb.command(target.clone()));
        let down = |verb| self.downed().iter().map(|id| pair([verb, Verb::Start], Target::Broker(*id))).collect();
        let cut = |(from, to)| pair([Verb::CutLink, Verb::HealLink], Target::Link(from, to));
        let end = |verb: Verb, name: &Name| [verb.command(Target::Client(name.to_string())), restart(scenario, name)];
        let without_recovery = |command| vec![[Some(command), None]];
        match self {
            Effect::Kill(_) | Effect::LoseDisk(_) | Effect::LoseRack { .. } => down(Verb::Kill),
            Effect::Stop(_) => down(Verb::Stop),
            Effect::CutOff { .. } | Effect::DropMessage { .. } => self.links().into_iter().map(cut).collect(),
            Effect::Disconnect(name) => without_recovery(Command::Disconnect { producer: name.to_string() }),
            Effect::DropResponse(name) => without_recovery(Command::DropResponse { producer: name.to_string() }),
            Effect::Crash(name) => vec![end(Verb::Crash, name)],
            Effect::Freeze(name) => vec![pair([Verb::Freeze, Verb::Unfreeze], Target::Client(name.to_string()))],
            Effect::AddPartition { topic, count } => {
                let workload = burst(scenario, topic, count - 1, RESTART_RECORDS as u32);
                let restart = Command::Producer(ProducerSpec { workload, ..scenario.producers[0].clone() });
                vec![[Some(actions::grow(topic, *count)), Some(restart)]]
            }
            Effect::Backlog { producer, topic, records } => {
                let workload = burst(scenario, topic, 0, *records);
                without_recovery(Command::SetWorkload { producer: producer.to_string(), workload })
            }
            Effect::Away(names) => names.iter().map(|name| end(Verb::Leave, name)).collect(),
        }
    }

    /// Whether recovering from one of the two faults would also end a part of the other fault.
    fn overlaps(&self, other: &Effect) -> bool {
        let others = other.links();
        self.links()
            .into_iter()
            .any(|(from, to)| others.contains(&(to.clone(), from.clone())) || others.contains(&(from, to)))
    }
}

/// A fault with its start and end times. It takes effect after all other events with the same timestamp.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Hash)]
pub struct TimedFault {
    pub at: Time,
    pub until: Time,
    pub effect: Effect,
}

impl TimedFault {
    /// Whether the fault can block a request long enough to count as an outage, regardless of the number of replicas.
    pub fn stalls_requests(&self) -> bool {
        matches!(self.effect, Effect::CutOff { .. } | Effect::DropMessage { .. })
    }

    /// Whether this is a broker or network fault that ends within a minute.
    pub fn is_transient(&self) -> bool {
        !matches!(self.effect, Effect::Crash(_) | Effect::Freeze(_)) && self.until <= self.at + PASSING_FAULT_MAX
    }

    /// Whether this fault may be added after the `earlier` faults. A run loses at most one disk, and then has at most
    /// one other fault, because replication guarantees nothing if all three replicas fail.
    pub fn may_follow(&self, earlier: &[TimedFault], scenario: &Scenario) -> bool {
        let loses_disk = |it: &&TimedFault| it.effect.downed().iter().any(|id| scenario.cluster.is_ephemeral(*id));
        let disks = earlier.iter().chain([self]).filter(loses_disk).count();
        (disks == 0 || disks == 1 && earlier.len() <= 1)
            && earlier.iter().all(|it| it.until <= self.at || !it.effect.overlaps(&self.effect))
    }

    /// Inserts the fault's commands into a list that is sorted by time, after existing commands with the same time.
    pub fn schedule(&self, scenario: &Scenario, commands: &mut Vec<(Time, Command)>) {
        for [fault, recovery] in self.effect.commands(scenario) {
            for (due, command) in [(self.at, fault), (self.until, recovery)] {
                let Some(command) = command else { continue };
                commands.insert(commands.partition_point(|(time, _)| *time <= due), (due, command));
            }
        }
    }
}

/// Returns a workload that sends a burst of small records to one partition.
fn burst(scenario: &Scenario, topic: &str, partition: u32, records: u32) -> Option<Workload> {
    let usual = scenario.producers[0].workload.as_ref()?;
    Some(Workload {
        topic: topic.to_owned(),
        keys: usual.keys.clone(),
        value: Some("new".to_owned()),
        partition: Some(partition as i32),
        burst: Some(records),
        count: Some(records.into()),
        records_per_transaction: usual.records_per_transaction.map(|_| records),
        ..Workload::default()
    })
}

fn restart(scenario: &Scenario, name: &str) -> Option<Command> {
    if let Some(mut spec) = scenario.producers.iter().find(|spec| spec.name == name).cloned() {
        if let Some(workload) = &mut spec.workload {
            workload.count = Some(RESTART_RECORDS);
            // Change the values, so that the records sent after the restart do not look like duplicates.
            workload.values =
                workload.values.iter().take(RESTART_RECORDS as usize).map(|it| format!("{it}b")).collect();
        }
        return Some(Command::Producer(spec));
    }
    let consumer = scenario.consumers.iter().find(|spec| spec.name == name).cloned().map(Command::Consumer);
    consumer.or_else(|| scenario.share_consumers.iter().find(|it| it.name == name).cloned().map(Command::ShareConsumer))
}
