//! AlterPartitionReassignments: starts and cancels reassignments.
//!
//! Follows `ReplicationControlManager`, `PartitionReassignmentReplicas` and `PartitionReassignmentRevert` of Kafka
//! 4.3.1. `change.rs` completes a reassignment once its new replicas are in sync.

use ordering::Order;
use protocol::command::PartitionOutcome;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::ids::TopicPartition;
use protocol::message::PartitionImage;
use protocol::time::Time;
use runtime::outbox::Outbox;

use super::Controller;
use super::elections::outcome;
use super::isr::is_reassigning;
use super::topics::check_replica_total;
use crate::change::{Change, Election};
use crate::errors::{Code, invalid_assignment, invalid_factor, unknown_partition};

impl Controller {
    /// Handles each partition independently, so some may fail while others are reassigned.
    pub(super) fn alter_reassignments(
        &mut self,
        changes: &[(TopicPartition, Option<Vec<u32>>)],
        allows_factor_change: bool,
        outbox: &mut Outbox,
    ) -> Vec<PartitionOutcome> {
        let mut outcomes = Vec::new();
        let mut replica_total = self.replica_total();
        for (partition, target) in changes {
            let result = match target {
                Some(target) => self.reassign(partition, target, allows_factor_change, &mut replica_total, outbox),
                None => self.cancel_reassignment(partition, outbox),
            };
            outcomes.push(outcome(partition, result.err()));
        }
        outcomes
    }

    fn reassigned(&self, partition: &TopicPartition) -> Result<PartitionImage, KafkaError> {
        if !self.image.topics.contains_key(&partition.topic) {
            return Err(unknown_partition(format!("Unable to find a topic named {}.", partition.topic)));
        }
        self.partition(partition).cloned().ok_or_else(|| {
            unknown_partition(format!("Unable to find partition {}:{}.", partition.topic, partition.partition))
        })
    }

    fn reassign(
        &mut self,
        partition: &TopicPartition,
        target: &[u32],
        allows_factor_change: bool,
        replica_total: &mut u64,
        outbox: &mut Outbox,
    ) -> Result<(), KafkaError> {
        let before = self.reassigned(partition)?;
        self.check_replicas(target, None)?;
        let factor = before.replicas.len() - before.removing.len();
        if !allows_factor_change && factor != target.len() {
            return Err(invalid_factor(format!("The replication factor is changed from {factor} to {}", target.len())));
        }
        let without = |from: &[u32], other: &[u32]| {
            let mut rest: Vec<u32> = from.iter().copied().filter(|replica| !other.contains(replica)).collect();
            rest.order();
            rest
        };
        let adding = without(target, &before.replicas);
        let removing = without(&before.replicas, target);
        let replicas = [target, &removing].concat();
        // Simplified: at time 0, submitting the same reassignment again ends it. This lets an imported cluster start
        // with out-of-sync replicas. In Kafka the reassignment continues.
        let ends = outbox.now() == Time::ZERO && replicas == before.replicas;
        // During a reassignment, an empty list leaves the earlier one in place.
        let or_earlier =
            |list: Vec<u32>, earlier: &[u32]| if list.is_empty() && !ends { earlier.to_vec() } else { list };
        let (adding, removing) = (or_earlier(adding, &before.adding), or_earlier(removing, &before.removing));
        if (&adding, &removing, &replicas) == (&before.adding, &before.removing, &before.replicas) {
            // The rules still apply, so an ELR that is no longer needed is cleared.
            self.alter(partition, Election::Online, |change| change.forbid_unclean_election(), outbox);
            return Ok(());
        }
        // A reassignment that keeps the replication factor is allowed in a full cluster too.
        if target.len() > factor {
            check_replica_total(*replica_total + adding.len() as u64)?;
        }
        *replica_total += adding.len() as u64;
        outbox.emit(EventKind::ReassignmentStarted {
            partition: partition.clone(),
            replicas: replicas.clone(),
            adding: adding.as_slice().into(),
            removing: removing.as_slice().into(),
        });
        let set = |change: &mut Change| {
            (change.replicas, change.adding, change.removing) = (replicas, adding, removing);
            change.forbid_unclean_election();
        };
        let after = self.alter(partition, Election::Online, set, outbox);
        // The reassignment completes immediately if it only reorders replicas or shrinks to in-sync ones.
        if let Some(after) = after.filter(|after| !is_reassigning(after)) {
            let replicas = after.replicas.clone();
            outbox.emit(EventKind::ReassignmentCompleted { partition: partition.clone(), replicas });
        }
        Ok(())
    }

    fn cancel_reassignment(&mut self, partition: &TopicPartition, outbox: &mut Outbox) -> Result<(), KafkaError> {
        let before = self.reassigned(partition)?;
        if !is_reassigning(&before) {
            return Err(Code::NoReassignmentInProgress.into());
        }
        let stays = |replica: &u32| !before.adding.contains(replica);
        let replicas: Vec<u32> = before.replicas.iter().copied().filter(stays).collect();
        let mut isr: Vec<u32> = before.isr.iter().copied().filter(stays).collect();
        let Some(first) = replicas.first() else {
            return Err(invalid_assignment("Invalid replica assignment: addingReplicas contains all replicas."));
        };
        if isr.is_empty() {
            let topic = &self.image.topics[&partition.topic];
            if !self.configs(None).topic_flag(topic, "unclean.leader.election.enable") {
                return Err(invalid_assignment(format!(
                    "Unable to revert partition assignment for {}:{} because it would require an unclean leader \
                     election.",
                    partition.topic, partition.partition
                )));
            }
            isr.push(*first);
        }
        let set = |change: &mut Change| {
            change.isr = isr;
            change.replicas = replicas.clone();
            change.adding.clear();
            change.removing.clear();
        };
        self.alter(partition, Election::Online, set, outbox);
        outbox.emit(EventKind::ReassignmentCancelled { partition: partition.clone(), replicas });
        Ok(())
    }
}
