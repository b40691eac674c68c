//! Queues a share consumer's acknowledgements and applies their results. `sessions.rs` sends them.
//!
//! Follows `ShareConsumeRequestManager` of Kafka 4.3.1.

use std::rc::Rc;

use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::ids::TopicPartition;
use protocol::message::{Acknowledgements, PartitionResults};
use protocol::share::{AcknowledgeType, AcknowledgementResult, ShareEvent};
use runtime::outbox::Outbox;

use super::ShareConsumer;

/// The kind of request that carries acknowledgements to the partition leader.
#[derive(Clone, Copy, Debug)]
pub(super) enum Carrier {
    /// The acknowledgements are included in the next ShareFetch request.
    Fetch,
    /// The acknowledgements are sent in a separate ShareAcknowledge request.
    Acknowledge,
}

/// Acknowledgements that have not been sent.
#[derive(Clone, Debug, Default)]
pub(super) struct Queued(LiteMap<TopicPartition, LiteMap<u64, AcknowledgeType>>);

impl Queued {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn take(&mut self) -> Vec<(TopicPartition, Acknowledgements)> {
        let queued = std::mem::take(&mut self.0);
        queued.into_iter().map(|(partition, acks)| (partition, acks.into_iter().collect())).collect()
    }

    pub fn append(&mut self, other: &mut Queued) {
        for (partition, acks) in other.take() {
            self.0.entry(partition).or_default().extend(acks);
        }
    }
}

impl ShareConsumer {
    /// Queues the application's unsent acknowledgements. Returns the partition and offset of each acknowledged record.
    pub(super) fn queue_acknowledgements(&mut self, carrier: Carrier) -> Vec<(TopicPartition, u64)> {
        let mut handed = Vec::new();
        for held in self.held.iter_mut().filter(|held| !held.is_sent) {
            let Some(ack) = held.ack else { continue };
            held.is_sent = true;
            let session = self.sessions.entry(held.broker).or_default();
            let queued = match carrier {
                Carrier::Fetch => &mut session.for_fetch,
                Carrier::Acknowledge => &mut session.for_acknowledge,
            };
            let partition = &held.record.partition;
            queued.0.entry(partition.clone()).or_default().insert(held.record.offset, ack);
            handed.push((partition.clone(), held.record.offset));
        }
        handed
    }

    /// Returns the acknowledgements that can be sent to `broker`. An acknowledgement fails if its partition has a new
    /// leader or is not in the share session.
    pub(super) fn keep_sendable(
        &mut self,
        broker: u32,
        queued: Vec<(TopicPartition, Acknowledgements)>,
        is_in_session: &dyn Fn(&TopicPartition) -> bool,
        outbox: &mut Outbox,
    ) -> Vec<(TopicPartition, Acknowledgements)> {
        let (sendable, failed): (Vec<_>, Vec<_>) = queued.into_iter().partition(|(partition, _)| {
            let leader = self.metadata.leader(&partition.topic, partition.partition);
            is_in_session(partition) && leader.is_none_or(|leader| leader == broker)
        });
        self.settle_all(failed, &not_leader(), outbox);
        sendable
    }

    pub(super) fn settle_all(
        &mut self,
        ack: Vec<(TopicPartition, Acknowledgements)>,
        error: &KafkaError,
        outbox: &mut Outbox,
    ) {
        let results: PartitionResults =
            ack.iter().map(|(partition, _)| (partition.clone(), Err(error.clone()))).collect();
        self.settle(ack, &results, outbox);
    }

    /// Applies the results of acknowledgements.
    pub(super) fn settle(
        &mut self,
        ack: Vec<(TopicPartition, Acknowledgements)>,
        results: &PartitionResults,
        outbox: &mut Outbox,
    ) {
        let mut reported = Vec::new();
        for (partition, ack) in ack {
            let result = results.iter().find(|(other, _)| *other == partition).map(|(_, result)| result.clone());
            let error = result.unwrap_or_else(|| Err(disconnected())).err();
            for (offset, ack) in &ack {
                self.settle_one(&partition, *offset, *ack, error.is_none());
            }
            let offsets: Vec<u64> = ack.into_iter().map(|(offset, _)| offset).collect();
            self.note_result(&partition, &offsets, error.as_ref());
            reported.push(AcknowledgementResult { partition, offsets, error });
        }
        if !reported.is_empty() {
            let consumer = Rc::clone(self.name());
            self.emit(ShareEvent::AcknowledgementsReturned { consumer, results: reported }, outbox);
        }
    }

    fn settle_one(&mut self, partition: &TopicPartition, offset: u64, ack: AcknowledgeType, is_taken: bool) {
        let place = self.held.iter().position(|held| held.is_sent && held.is_at(partition, offset));
        let Some(place) = place else { return };
        if ack == AcknowledgeType::Renew && is_taken {
            let held = &mut self.held[place];
            (held.ack, held.is_sent, held.is_renewed) = (None, false, true);
            return;
        }
        self.held.remove(place);
        let kind = match ack {
            AcknowledgeType::Accept => 0,
            AcknowledgeType::Release => 1,
            AcknowledgeType::Reject => 2,
            AcknowledgeType::Renew => return,
        };
        self.acknowledged_counts[kind] += u64::from(is_taken);
    }
}

/// The error for a response that never arrives.
pub(super) fn disconnected() -> KafkaError {
    KafkaError::new("NETWORK_EXCEPTION", "DisconnectException", "")
}

/// The error for acknowledgements that the client cannot send.
pub(super) fn not_leader() -> KafkaError {
    KafkaError::protocol("NOT_LEADER_OR_FOLLOWER")
}
