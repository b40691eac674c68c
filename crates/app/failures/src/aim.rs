//! A fault that names a cue and a role, and gets its time and its victim from the run.

use engine::event::{Name, TopicPartition};
use engine::snapshot::{BrokerState, PartitionSnapshot};
use engine::{Duration, Snapshot, pipeline};

use crate::cue::{Cue, Sighting, ends};
use crate::fault::{Effect, TimedFault};

/// A number picks among the running brokers that have the role.
#[derive(Clone, Copy)]
pub enum Role {
    Leader,
    Follower(usize),
    Coordinator(usize),
}

/// The client is the one that the cue concerns.
#[derive(Clone, Copy)]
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
}

#[derive(Clone, Copy)]
pub struct Aim {
    /// The time from the previous fault until it looks for its cue.
    pub wait: Duration,
    pub cue: Option<Cue>,
    pub action: Action,
    pub lasts: Duration,
}

impl Aim {
    /// The fault as of now, unless nothing has the role.
    pub fn resolve(&self, state: &Snapshot, partition: &TopicPartition, seen: Option<&Sighting>) -> Option<TimedFault> {
        let broker = |role| broker(role, state, partition);
        let client = || seen?.client.clone();
        let cut = |role, from_peers: bool, from_controller: bool| {
            let broker = broker(role)?;
            let peers = Vec::from_iter(state.brokers.iter().map(|it| it.id).filter(|id| from_peers && *id != broker));
            (state.brokers.len() > 1).then_some(Effect::CutOff { broker, peers, from_controller })
        };
        let at = state.moment.time;
        let mut until = at + self.lasts;
        let effect = match self.action {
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

fn broker(role: Role, state: &Snapshot, partition: &TopicPartition) -> Option<u32> {
    let PartitionSnapshot { leader, replicas, .. } = partition_state(state, partition)?;
    let (mut ids, pick) = match role {
        Role::Leader => (Vec::from_iter(*leader), 0),
        Role::Follower(pick) => (replicas.iter().copied().filter(|id| Some(*id) != *leader).collect(), pick),
        Role::Coordinator(pick) => {
            let internal = state.topics.iter().filter(|topic| topic.is_internal).flat_map(|topic| &topic.partitions);
            (internal.filter_map(|partition| partition.leader).collect(), pick)
        }
    };
    ids.retain(|id| state.brokers.iter().any(|it| it.id == *id && it.state == BrokerState::Running));
    Some(ids[pick.checked_rem(ids.len())?])
}
