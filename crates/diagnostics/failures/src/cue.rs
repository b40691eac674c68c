//! The points in a run at which a fault is most likely to do harm.

use std::rc::Rc;

use engine::event::{Api, MessageView, Name, TopicPartition};
use engine::simulation::evidence::{Evidence, Note};
use engine::{EventKind, NodeId};
use serde::{Deserialize, Serialize};

use crate::run::FaultRun;

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cue {
    /// A Produce request has left.
    Sent,
    Appended,
    Acknowledged,
    /// A consumer has found where to start.
    Positioned,
    /// A consumer has begun to process records.
    Polled,
    Processed,
    /// A request that commits offsets or a transaction has left.
    Committing,
    /// The same, from a consumer that is processing a record.
    CommittingDuringWork,
    /// The response to one has left.
    Committed,
    /// A leader or an ISR has changed.
    Failover,
}

/// A cue that has occurred, with what it concerns.
#[derive(Clone)]
pub struct Sighting {
    pub cue: Cue,
    pub client: Option<Name>,
    pub partition: Option<TopicPartition>,
    pub message: Option<Rc<MessageView>>,
}

/// Adds the cues of a run's last entry.
pub fn sight(run: &FaultRun, seen: &mut Vec<Sighting>) {
    let mut add = |cue,
                   client: Option<&Name>,
                   partition: Option<&TopicPartition>,
                   message: Option<&Rc<MessageView>>| {
        seen.push(Sighting { cue, client: client.cloned(), partition: partition.cloned(), message: message.cloned() });
    };
    for event in &run.events {
        match &event.kind {
            EventKind::BatchAppended { batch, .. } => {
                add(Cue::Appended, batch.records.first().map(|it| &it.producer), Some(&batch.partition), None);
            }
            EventKind::BatchAcknowledged { producer, batch, .. } => {
                add(Cue::Acknowledged, Some(producer), Some(&batch.partition), None);
            }
            EventKind::LeaderElected { partition, .. } | EventKind::IsrChanged { partition, .. } => {
                add(Cue::Failover, None, Some(partition), None);
            }
            EventKind::MessageSent { message } => {
                let cue = match message.api {
                    Api::Produce if !message.is_response => Cue::Sent,
                    Api::OffsetCommit | Api::TxnOffsetCommit | Api::EndTxn | Api::ShareAcknowledge => {
                        if message.is_response { Cue::Committed } else { Cue::Committing }
                    }
                    Api::ShareFetch if message.is_response => Cue::Polled,
                    Api::ShareFetch => Cue::Committing,
                    _ => continue,
                };
                if let Some((client, _)) = ends(message) {
                    if cue == Cue::Committing && message.api == Api::OffsetCommit && run.audit.is_processing(client) {
                        add(Cue::CommittingDuringWork, Some(client), None, Some(message));
                    }
                    add(cue, Some(client), message.batches.first().map(|it| &it.partition), Some(message));
                }
            }
            _ => {}
        }
    }
    for note in Evidence(&run.simulation).notes() {
        match note {
            Note::WorkStarted { consumer, .. } => add(Cue::Polled, Some(consumer), None, None),
            Note::WorkEnded { consumer, is_complete: true } => add(Cue::Processed, Some(consumer), None, None),
            _ => {}
        }
    }
}

/// Adds [`Cue::Positioned`] for partitions that have records. It takes a snapshot, so [`sight`] leaves it out.
pub fn sight_position(run: &FaultRun, seen: &mut Vec<Sighting>) {
    for note in Evidence(&run.simulation).notes() {
        if let Note::Positioned { partition, offset: 1.., .. } = note {
            let state = run.simulation.snapshot(0);
            let owner = state.consumers.iter().find(|consumer| {
                consumer.positions.iter().any(|it| it.topic == partition.topic && it.partition == partition.partition)
            });
            let (client, partition) = (owner.map(|it| it.name.clone()), Some(partition.clone()));
            seen.push(Sighting { cue: Cue::Positioned, client, partition, message: None });
        }
    }
}

/// The client and the broker between which a message travels.
pub fn ends(message: &MessageView) -> Option<(&Name, u32)> {
    match if message.is_response { (&message.to, &message.from) } else { (&message.from, &message.to) } {
        (NodeId::Producer { name } | NodeId::Consumer { name }, NodeId::Broker { id }) => Some((name, *id)),
        _ => None,
    }
}
