//! Reports a consumer's state, its poll deadline and its unfinished records.

use std::rc::Rc;

use protocol::group::ClientMemberState;
use protocol::ids::{Name, TopicPartition};
use protocol::snapshot::{ClientProcess, CommitTiming, ConsumerState, PollDeadline};
use protocol::time::{Duration, Time};

use super::Consumer;
use super::membership::Membership;
use super::plan::CommitOrder;
use super::thread::Frame;

impl Consumer {
    /// The id under which its coordinator knows it. It is empty before a join and after a reset.
    pub fn member_id(&self) -> Name {
        match &self.membership {
            Membership::Classic(classic) => classic.view().0,
            Membership::Consumer(background) => Rc::clone(background.member().id()),
            Membership::None => Name::default(),
        }
    }

    /// `session.timeout.ms`, which only the classic protocol uses.
    pub fn session_timeout(&self) -> Duration {
        self.plan.settings.member.session_timeout
    }

    pub fn instance_id(&self) -> Option<&Name> {
        self.plan.settings.member.instance.as_ref()
    }

    pub(super) fn state(&self, now: Time) -> ConsumerState {
        let thread = &self.thread;
        let member = self.membership.state(&self.subscriptions);
        let starts_later = !thread.has_started && now < Time::ZERO + self.plan.start;
        let has_failed = thread.error.is_some() || thread.library.has_failed || member == ClientMemberState::Fatal;
        match member {
            _ if self.process == ClientProcess::Crashed => ConsumerState::Crashed,
            _ if starts_later => ConsumerState::NotStarted,
            _ if has_failed => ConsumerState::Failed,
            _ if thread.is_closed => ConsumerState::Closed,
            _ if self.process == ClientProcess::Frozen => ConsumerState::Frozen,
            _ if thread.is_leaving() => ConsumerState::Leaving,
            _ if member == ClientMemberState::Stale || thread.library.is_late => ConsumerState::TimedOut,
            _ if thread.is_paused => ConsumerState::NotPolling,
            ClientMemberState::Stable | ClientMemberState::Unsubscribed => ConsumerState::Running,
            _ => ConsumerState::Rebalancing,
        }
    }

    pub(super) fn known_topics(&self) -> Vec<(Name, Option<u32>)> {
        let mut names: Vec<&Name> = self.subscriptions.topics.iter().collect();
        for (partition, _) in self.subscriptions.partitions.iter() {
            if !names.contains(&&partition.topic) {
                names.push(&partition.topic);
            }
        }
        let count = |name: &Name| self.client.metadata.topics.get(name).map(|topic| topic.leaders.len() as u32);
        names.into_iter().map(|name| (Rc::clone(name), count(name))).collect()
    }

    pub(super) fn commit_timing(&self) -> CommitTiming {
        match self.plan.commit.order {
            Some(CommitOrder::Before) => CommitTiming::BeforeProcessing,
            Some(CommitOrder::After) => CommitTiming::AfterProcessing,
            None if self.plan.pipeline.is_some() => CommitTiming::AfterProcessing,
            None if self.plan.settings.member.auto_commit.is_none() => CommitTiming::OnCommand,
            None if self.plan.commit.has_timer => CommitTiming::InBackground,
            None => CommitTiming::InPoll,
        }
    }

    pub(super) fn unprocessed(&self, now: Time) -> Vec<(TopicPartition, u64)> {
        // Records whose offsets are committed first have not been started.
        let waiting = self.thread.uncommitted.iter().flatten();
        let mut left: Vec<_> = waiting.map(|(partition, .., count)| (partition.clone(), *count)).collect();
        let Some(work) = self.thread.work.as_ref().filter(|work| now < work.until) else { return left };

        // Each record of a poll takes the same time, and they are processed in order.
        let total: u64 = work.parts.iter().map(|(.., count)| count).sum();
        let each = work.until.since(work.started).0 / total.max(1);
        let mut done = now.since(work.started).0 / each.max(1);
        for (partition, .., count) in &work.parts {
            if done < *count {
                left.push((partition.clone(), count - done));
            }
            done = done.saturating_sub(*count);
        }
        left
    }

    /// Returns the poll deadline if the application will not be back in `poll` before it.
    pub(super) fn missed_poll_deadline(&self, now: Time) -> Option<PollDeadline> {
        let thread = &self.thread;
        let until = thread.poll_deadline(now)?;
        let noticed = match &self.membership {
            _ if !self.subscriptions.is_auto_assigned() => return None,
            _ if self.plan.is_librdkafka() => thread.poll_limit_due(now, &self.subscriptions)?,
            // The heartbeat thread does the check, and it is off while the member joins.
            Membership::Classic(classic) => classic.view().2.and(Some(until))?,
            Membership::Consumer(background) => background.member().heartbeat_due()?.max(until),
            Membership::None => return None,
        };

        let callback_end = thread.frames.iter().find_map(|frame| match frame {
            Frame::Callback(running) => running.until,
            _ => None,
        });
        let work_end = if thread.polls_ahead() { None } else { thread.work.as_ref().map(|work| work.until) };
        let back = if thread.is_paused { Time::MAX } else { callback_end.max(work_end)? };
        (back > noticed).then_some(PollDeadline { since: thread.polled, until, noticed })
    }
}
