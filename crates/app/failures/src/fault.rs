//! A fault with its recovery, as commands.

use engine::event::Name;
use engine::{Command, NodeId, Scenario, Time};

/// How many records a restarted producer sends.
const RESTART_RECORDS: u64 = 6;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect {
    Kill(u32),
    Stop(u32),
    /// Clients still reach the broker.
    CutOff {
        broker: u32,
        peers: Vec<u32>,
        from_controller: bool,
    },
    LoseRack {
        rack: Name,
        brokers: Vec<u32>,
    },
    /// A producer's connections break, with the requests on them.
    Disconnect(Name),
    DropResponse(Name),
    /// A link is down until a message on it is lost. Neither end notices.
    DropMessage {
        client: Name,
        broker: u32,
        is_response: bool,
    },
    Crash(Name),
    Freeze(Name),
}

/// The kinds of fault, as reports name them.
pub const KINDS: [&str; 8] = [
    "killed brokers",
    "stopped brokers",
    "brokers cut off",
    "lost racks",
    "dropped requests",
    "dropped responses",
    "crashed clients",
    "frozen clients",
];

impl Effect {
    /// An index into [`KINDS`].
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
        }
    }

    /// The links that it cuts.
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

    /// Whether the recovery from one would end a part of the other.
    pub fn overlaps(&self, other: &Effect) -> bool {
        let others = other.links();
        self.links()
            .into_iter()
            .any(|(from, to)| others.contains(&(to.clone(), from.clone())) || others.contains(&(from, to)))
    }
}

/// A fault in a schedule. Both times mean the end of their instant.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct TimedFault {
    pub at: Time,
    pub until: Time,
    pub effect: Effect,
}

impl TimedFault {
    /// Whether it can leave a request unanswered for as long as an outage, however many replicas there are.
    pub fn stalls_requests(&self) -> bool {
        matches!(self.effect, Effect::CutOff { .. } | Effect::DropMessage { .. })
    }

    /// Adds its commands to a list in time order, after those of the same time.
    pub fn schedule(&self, scenario: &Scenario, commands: &mut Vec<(Time, Command)>) {
        let kill = |&broker: &u32| (Command::KillBroker { broker }, Some(Command::StartBroker { broker }));
        let cut = |(from, to): (String, String)| {
            (Command::CutLink { from: from.clone(), to: to.clone() }, Some(Command::HealLink { from, to }))
        };
        let pairs = match &self.effect {
            Effect::Kill(broker) => vec![kill(broker)],
            &Effect::Stop(broker) => vec![(Command::StopBroker { broker }, Some(Command::StartBroker { broker }))],
            Effect::LoseRack { brokers, .. } => brokers.iter().map(kill).collect(),
            Effect::CutOff { .. } | Effect::DropMessage { .. } => self.effect.links().into_iter().map(cut).collect(),
            Effect::Disconnect(name) => vec![(Command::Disconnect { producer: name.to_string() }, None)],
            Effect::DropResponse(name) => vec![(engine::drop_response(name), None)],
            Effect::Crash(name) => vec![(Command::Crash { client: name.to_string() }, restart(scenario, name))],
            Effect::Freeze(name) => {
                vec![(Command::Freeze { client: name.to_string() }, Some(Command::Thaw { client: name.to_string() }))]
            }
        };
        for (fault, recovery) in pairs {
            for entry in [(self.at, fault)].into_iter().chain(recovery.map(|command| (self.until, command))) {
                commands.insert(commands.partition_point(|(time, _)| *time <= entry.0), entry);
            }
        }
    }
}

fn restart(scenario: &Scenario, name: &str) -> Option<Command> {
    if let Some(mut spec) = scenario.producers.iter().find(|spec| spec.name == name).cloned() {
        if let Some(workload) = &mut spec.workload {
            workload.count = Some(RESTART_RECORDS);
            // New records must not look like duplicates.
            workload.values =
                workload.values.iter().take(RESTART_RECORDS as usize).map(|it| format!("{it}b")).collect();
        }
        return Some(Command::Producer(spec));
    }
    let consumer = scenario.consumers.iter().find(|spec| spec.name == name).cloned().map(Command::Consumer);
    consumer.or_else(|| scenario.share_consumers.iter().find(|it| it.name == name).cloned().map(Command::ShareConsumer))
}
