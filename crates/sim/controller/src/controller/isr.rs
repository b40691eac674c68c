//! AlterPartition: a leader proposes a new ISR.
//!
//! Follows `ReplicationControlManager.alterPartition` of Kafka 4.3.1. The leader's side is in the `replication` crate.

use protocol::error::KafkaError;
use protocol::event::{EventKind, MessageView};
use protocol::message::{AlterPartition, PartitionImage, Payload};
use runtime::outbox::{Outbox, OutgoingMessage};

use super::Controller;
use crate::change::Election;
use crate::errors::{Code, unknown_topic};

impl Controller {
    pub(super) fn alter_partition(&mut self, message: &MessageView, request: &AlterPartition, outbox: &mut Outbox) {
        let result = self.change_isr(request, outbox);
        // The leader learns of this change from the response, and of other changes from the image.
        let target = outbox.broker_target(request.broker);
        let error = result.as_ref().err().cloned();
        let payload =
            Payload::AlterPartitionResponse { request: message.id, partition: request.partition.clone(), result };
        let outgoing = OutgoingMessage::response(message, target, payload, message.is_notable);
        outbox.send(OutgoingMessage { error, ..outgoing });
    }

    fn change_isr(&mut self, request: &AlterPartition, outbox: &mut Outbox) -> Result<PartitionImage, KafkaError> {
        self.check_isr(request)?;
        let isr: Vec<u32> = request.isr.iter().map(|(replica, _)| *replica).collect();
        let was_reassigning = self.partition(&request.partition).is_some_and(is_reassigning);
        let is_recovered = request.is_recovered;
        self.alter(
            &request.partition,
            Election::Online,
            |change| {
                change.isr = isr;
                change.is_recovering &= !is_recovered;
            },
            outbox,
        );
        let after = self.partition(&request.partition).ok_or_else(unknown_topic)?.clone();
        if was_reassigning && !is_reassigning(&after) {
            let (partition, replicas) = (request.partition.clone(), after.replicas.clone());
            outbox.emit(EventKind::ReassignmentCompleted { partition, replicas });
        }
        if after.leader == Some(request.broker) { Ok(after) } else { Err(Code::NewLeaderElected.into()) }
    }

    /// Validates the request, in the same order as Kafka.
    fn check_isr(&self, request: &AlterPartition) -> Result<(), KafkaError> {
        let epoch = self.image.brokers.get(&request.broker).map(|broker| broker.epoch);
        if epoch != Some(request.broker_epoch) {
            return Err(Code::StaleBrokerEpoch.into());
        }
        if !self.image.topics.contains_key(&request.partition.topic) {
            return Err(Code::UnknownTopicId.into());
        }
        let known = self.partition(&request.partition).ok_or_else(unknown_topic)?;
        if request.leader_epoch > known.leader_epoch || request.partition_epoch > known.partition_epoch {
            return Err(Code::NotController.into());
        }
        if request.leader_epoch < known.leader_epoch {
            return Err(Code::FencedLeaderEpoch.into());
        }
        if known.leader != Some(request.broker) {
            return Err(Code::InvalidRequest.into());
        }
        if request.partition_epoch < known.partition_epoch {
            return Err(Code::InvalidUpdateVersion.into());
        }
        let is_member = |broker: u32| request.isr.iter().any(|(member, _)| *member == broker);
        let are_replicas = request.isr.iter().all(|(member, _)| known.replicas.contains(member));
        let is_repeated = (1..request.isr.len())
            .any(|end| request.isr[..end].iter().any(|(member, _)| *member == request.isr[end].0));
        let stays_recovering = known.is_recovering && !request.is_recovered;
        if !are_replicas || is_repeated || !is_member(request.broker) || (stays_recovering && request.isr.len() > 1) {
            return Err(Code::InvalidRequest.into());
        }
        if !request.isr.iter().all(|(member, epoch)| self.is_eligible(*member, *epoch)) {
            return Err(Code::IneligibleReplica.into());
        }
        Ok(())
    }

    fn is_eligible(&self, member: u32, epoch: u64) -> bool {
        self.is_active(member) && self.image.brokers.get(&member).is_some_and(|broker| broker.epoch == epoch)
    }
}

/// Whether a reassignment is in progress.
pub(super) fn is_reassigning(partition: &PartitionImage) -> bool {
    !partition.adding.is_empty() || !partition.removing.is_empty()
}
