//! A fault that names a cue and a role, and gets its time and its victim from the run.

use engine::event::{Name, TopicPartition};
use engine::snapshot::{BrokerState, PartitionSnapshot};
use engine::{Duration, Scenario, Snapshot, pipeline};
use serde::{Deserialize, Serialize};

use crate::cue::{Cue, Sighting, ends};
use crate::fault::{Effect, TimedFault};
use crate::setup::reads;

/// How long a plain restart takes.
pub const BRIEF: Duration = Duration::from_secs(2);

/// A number picks among the running brokers that have the role.
#[derive(Clone, Copy, Serialize, Deserialize, PartialEq)]
pub enum Role {
    Leader,
    Follower(usize),
    Coordinator(usize),
    /// It has ephemeral storage.
    Ephemeral,
}

/// The client is the one that the cue concerns.
#[derive(Clone, Copy, Serialize, Deserialize, PartialEq)]
pub enum Action {
    Kill(Role),
    Stop(Role),
    CutFromPeers(Role),
    CutFromController(Role),
    Isolate(Role),
    LoseRack(Role),
    Disconnect,
    DropResponse,
    DropMessage,
    Crash,
    Freeze,
    AddPartition,
    /// Of this many records.
    Backlog(u32),
    /// All consumers of the topic shut down.
    Leave,
}

#[derive(Clone, Copy, Serialize, Deserialize, PartialEq)]
pub struct Aim {
    /// The time from the previous fault until it looks for its cue.
    pub wait: Duration,
    pub cue: Option<Cue>,
    pub action: Action,
    pub lasts: Duration,
}

impl Aim {
    pub fn on(cue: Cue, action: Action, lasts: Duration) -> Aim {
        Aim { wait: Duration::ZERO, cue: Some(cue), action, lasts }
    }

    pub fn after(wait: Duration, action: Action, lasts: Duration) -> Aim {
        Aim { wait, cue: None, action, lasts }
    }

    /// The fault as of now, unless nothing has the role.
    pub fn resolve(
        &self,
        scenario: &Scenario,
        state: &Snapshot,
        partition: &TopicPartition,
        seen: Option<&Sighting>,
    ) -> Option<TimedFault> {
        let broker = |role| broker(role, scenario, state, partition);
        let topic = partition.topic.clone();
        let client = || seen?.client.clone();
        let cut = |role, from_peers: bool, from_controller: bool| {
            let broker = broker(role)?;
            let peers = Vec::from_iter(state.brokers.iter().map(|it| it.id).filter(|id| from_peers && *id != broker));
            (state.brokers.len() > 1).then_some(Effect::CutOff { broker, peers, from_controller })
        };
        let at = state.moment.time;
        let mut until = at + self.lasts;
        let effect = match self.action {
            Action::Kill(role) | Action::Stop(role) if scenario.cluster.is_ephemeral(broker(role)?) => {
                Effect::LoseDisk(broker(role)?)
            }
            Action::Kill(role) => Effect::Kill(broker(role)?),
            Action::Stop(role) => Effect::Stop(broker(role)?),
            Action::CutFromPeers(role) => cut(role, true, false)?,
            Action::CutFromController(role) => cut(role, false, true)?,
            Action::Isolate(role) => cut(role, true, true)?,
            Action::LoseRack(role) => {
                let id = broker(role)?;
                let rack = state.brokers.iter().find(|it| it.id == id)?.rack.clone()?;
                let brokers = state.brokers.iter().filter(|it| it.rack.as_ref() == Some(&rack)).map(|it| it.id);
                Effect::LoseRack { brokers: brokers.collect(), rack }
            }
            Action::Disconnect => Effect::Disconnect(client()?),
            Action::DropResponse => Effect::DropResponse(client()?),
            Action::DropMessage => {
                let message = seen?.message.as_ref()?;
                until = message.arrives;
                Effect::DropMessage { client: client()?, broker: ends(message)?.1, is_response: message.is_response }
            }
            Action::Crash => Effect::Crash(process(state, client()?)),
            Action::Freeze => Effect::Freeze(process(state, client()?)),
            Action::AddPartition => {
                let count = state.topics.iter().find(|it| it.name == topic)?.partitions.len() as u32 + 1;
                Effect::AddPartition { topic, count }
            }
            Action::Backlog(records) => {
                Effect::Backlog { producer: scenario.producers[0].name.as_str().into(), topic, records }
            }
            Action::Leave => {
                let readers = scenario.consumers.iter().filter(|spec| reads(spec, &topic));
                Effect::Away(readers.map(|spec| spec.name.as_str().into()).collect())
            }
        };
        Some(TimedFault { at, until, effect })
    }
}

/// A pipeline's process has the name of its consumer.
pub fn process(state: &Snapshot, client: Name) -> Name {
    let producer = state.producers.iter().find(|producer| producer.name == client);
    producer.and_then(pipeline::consumer_of).map_or(client, Name::from)
}

pub fn partition_state<'a>(state: &'a Snapshot, partition: &TopicPartition) -> Option<&'a PartitionSnapshot> {
    state.topics.iter().find(|topic| topic.name == partition.topic)?.partitions.get(partition.partition as usize)
}

fn broker(role: Role, scenario: &Scenario, state: &Snapshot, partition: &TopicPartition) -> Option<u32> {
    let PartitionSnapshot { leader, replicas, .. } = partition_state(state, partition)?;
    let (mut ids, pick) = match role {
        Role::Leader => (Vec::from_iter(*leader), 0),
        Role::Follower(pick) => (replicas.iter().copied().filter(|id| Some(*id) != *leader).collect(), pick),
        Role::Ephemeral => {
            (state.brokers.iter().map(|it| it.id).filter(|id| scenario.cluster.is_ephemeral(*id)).collect(), 0)
        }
        Role::Coordinator(pick) => {
            let internal = state.topics.iter().filter(|topic| topic.is_internal).flat_map(|topic| &topic.partitions);
            (internal.filter_map(|partition| partition.leader).collect(), pick)
        }
    };
    ids.retain(|id| state.brokers.iter().any(|it| it.id == *id && it.state == BrokerState::Running));
    Some(ids[pick.checked_rem(ids.len())?])
}
