//! The first positions of a consumer that has been there since its topics were empty.
//!
//! Simplified: a consumer that a figure declares from the start joins its group at time 0, starts at the beginning of
//! its first partitions, and commits that position once. A real one would have joined before the first record was sent.

use protocol::error::KafkaError;
use protocol::ids::TopicPartition;
use protocol::snapshot::CommitTiming;
use runtime::outbox::Outbox;

use super::Consumer;
use super::plan::{Committable, ConsumerPlan};

impl ConsumerPlan {
    /// Makes a new member established if its group is, but has no positions yet. `earlier` holds every consumer that
    /// has been started so far.
    pub fn inherit_start(&mut self, earlier: &[Consumer]) {
        let group = &self.settings.member.group;
        if group.is_none() || !self.has_default_reset {
            return;
        }
        let members = earlier.iter().filter(|other| other.plan.settings.member.group == *group);
        let mut established = members.filter(|member| member.plan.is_established).peekable();
        let is_forming = established.peek().is_some() && established.all(|it| it.subscriptions.starts_at_beginning);
        self.is_established |= is_forming;
    }
}

impl Consumer {
    /// Commits the first positions, which a ListOffsets response has just set.
    pub(super) fn commit_first_positions(
        &mut self,
        listed: &[(TopicPartition, Result<u64, KafkaError>)],
        outbox: &mut Outbox,
    ) {
        let has_group = self.plan.settings.member.group.is_some();
        if !self.subscriptions.starts_at_beginning || !has_group || !self.commits_by_itself() {
            return;
        }
        let position = |partition: &TopicPartition| self.subscriptions.partitions.get(partition)?.position;
        let positions = listed.iter().filter_map(|(partition, _)| Some((partition.clone(), position(partition)?)));
        let offsets = positions.collect();
        self.coordinator.commit_async(
            offsets,
            None,
            &mut self.client,
            &self.subscriptions,
            &mut self.membership,
            outbox,
        );
    }

    /// Returns to `auto.offset.reset` once every partition of the first assignment has a position.
    pub(super) fn end_first_positions(&mut self) {
        let partitions = &self.subscriptions.partitions;
        let is_positioned = || !partitions.is_empty() && partitions.iter().all(|(_, state)| state.position.is_some());
        if self.subscriptions.starts_at_beginning && is_positioned() {
            self.subscriptions.starts_at_beginning = false;
        }
    }

    fn commits_by_itself(&self) -> bool {
        self.commit_timing() != CommitTiming::OnCommand && self.plan.commit.committable != Committable::Nothing
    }
}
