//! Snapshots of a share consumer.

use std::rc::Rc;

use protocol::group::ClientMemberState;
use protocol::ids::Name;
use protocol::snapshot::{ClientProcess, ConsumerState, HeldRecord, ShareConsumerSnapshot, WorkSnapshot};
use protocol::time::Time;

use super::ShareConsumer;

impl ShareConsumer {
    /// The id under which its coordinator knows it.
    pub fn member_id(&self) -> &Name {
        self.member.id()
    }

    fn state(&self, now: Time) -> ConsumerState {
        match self.member.state() {
            _ if self.process == ClientProcess::Crashed => ConsumerState::Crashed,
            _ if !self.has_started && now < Time::ZERO + self.plan.member.start => ConsumerState::NotStarted,
            _ if self.error.is_some() => ConsumerState::Failed,
            ClientMemberState::Fatal => ConsumerState::Failed,
            _ if self.is_closed => ConsumerState::Closed,
            _ if self.process == ClientProcess::Frozen => ConsumerState::Frozen,
            ClientMemberState::PrepareLeaving | ClientMemberState::Leaving => ConsumerState::Leaving,
            ClientMemberState::Stale => ConsumerState::TimedOut,
            _ if self.is_paused => ConsumerState::NotPolling,
            ClientMemberState::Stable | ClientMemberState::Unsubscribed => ConsumerState::Running,
            _ => ConsumerState::Rebalancing,
        }
    }

    pub fn snapshot(&self, now: Time) -> ShareConsumerSnapshot {
        let partition_count = |name: &Name| self.metadata.topics.get(name).map(|topic| topic.leaders.len() as u32);
        let held = |held: &super::Held| HeldRecord {
            partition: held.record.partition.clone(),
            offset: held.record.offset,
            delivery_count: held.record.delivery_count,
            acknowledgement: held.ack,
        };
        let work = self.application.work().map(|work| WorkSnapshot {
            partition: work.partition.clone(),
            offset: work.offset,
            since: work.since,
            until: work.until,
        });
        ShareConsumerSnapshot {
            name: Rc::clone(self.name()),
            group: self.plan.member.settings.member.group.clone().unwrap_or_default(),
            member: Rc::clone(self.member.id()),
            state: self.member.state(),
            epoch: self.member.epoch().unwrap_or(0),
            process: self.process,
            is_explicit: self.plan.is_explicit,
            is_manual: self.plan.is_manual,
            is_paused: self.is_paused,
            is_closed: self.is_closed,
            error: self.error.clone(),
            topics: self.topics.clone(),
            assigned: self.assigned.iter().cloned().collect(),
            held: self.held.iter().map(held).collect(),
            working_on: work,
            read_count: self.read_count,
            acknowledged_counts: self.acknowledged_counts,
            recent: self.recent.iter().cloned().collect(),
            heartbeat_due: self.member.heartbeat_due(),
            consumer_state: self.state(now),
            metadata: self.topics.iter().map(|name| (Rc::clone(name), partition_count(name))).collect(),
        }
    }
}
