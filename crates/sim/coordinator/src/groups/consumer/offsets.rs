//! Validates offset commits and fetches for a consumer group.
//!
//! Follows `ConsumerGroup.validateOffsetCommit`, `createAssignmentEpochValidator` (KIP-1251) and
//! `validateOffsetFetch` of Kafka 4.3.1. The offsets themselves are not here.

use std::cmp::Ordering;

use protocol::error::KafkaError;
use protocol::ids::{Name, TopicPartition};

use super::ConsumerGroup;
use super::checks::epoch_of;

impl ConsumerGroup {
    /// Validates OffsetCommit or TxnOffsetCommit. A non-member sends a negative `epoch` and an empty id. A stale member
    /// epoch is accepted if the member already owned all the partitions in that epoch.
    pub fn check_commit(
        &self,
        member: &str,
        instance: Option<&Name>,
        epoch: i32,
        is_transactional: bool,
        offsets: &[(TopicPartition, u64)],
    ) -> Result<(), KafkaError> {
        let is_simple = epoch < 0 && self.members.is_empty();
        let is_without_member = is_transactional && epoch == -1 && member.is_empty() && instance.is_none();
        if is_simple || is_without_member {
            return Ok(());
        }
        let known = self.known(member)?;
        let had = |(partition, _): &(TopicPartition, u64)| {
            let lists = [&known.current.assigned, &known.current.revoking];
            lists.iter().find_map(|list| epoch_of(list, partition)).is_some_and(|given| epoch >= given)
        };
        match epoch.cmp(&known.current.epoch) {
            Ordering::Less if !offsets.iter().all(had) => Err(self.stale(member)),
            Ordering::Greater => Err(self.stale(member)),
            _ => Ok(()),
        }
    }

    /// Validates the member epoch in OffsetFetch. Requests from non-members always pass.
    pub fn check_fetch(&self, member: Option<&(Name, i32)>) -> Result<(), KafkaError> {
        let Some((member, epoch)) = member else { return Ok(()) };
        let known = self.known(member)?;
        if known.current.epoch == *epoch { Ok(()) } else { Err(self.stale(member)) }
    }

    fn stale(&self, member: &str) -> KafkaError {
        let is_classic = self.members.get(member).is_some_and(|member| member.value.classic.is_some());
        KafkaError::protocol(if is_classic { "ILLEGAL_GENERATION" } else { "STALE_MEMBER_EPOCH" })
    }
}
