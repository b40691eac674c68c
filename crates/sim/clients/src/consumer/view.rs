//! Snapshots of a consumer and its membership.

use std::rc::Rc;

use protocol::group::Callback;
use protocol::ids::TopicPartition;
use protocol::snapshot::{ConsumerSnapshot, MembershipSnapshot, PositionSnapshot};
use protocol::time::{Duration, Time};

use super::Consumer;
use super::membership::Membership;
use super::thread::Frame;
use crate::consumer_call::Topics;

/// The batch and the timers of a consumer's poll loop.
#[derive(Clone, Debug, Default)]
pub struct PollLoop {
    /// The first offset and the end offset of each part of the current batch, in processing order.
    pub batch: Vec<(TopicPartition, (u64, u64))>,
    /// The positions that are known.
    pub positions: Vec<(TopicPartition, u64)>,
    /// When the application left `poll`; `None` while it is in `poll`.
    pub polled: Option<Time>,
    /// `max.poll.interval.ms`, if the library enforces it.
    pub interval_max: Option<Duration>,
    /// `auto.commit.interval.ms`, if the library commits periodically.
    pub commit_interval: Option<Duration>,
    /// When that interval ends.
    pub commit_due: Option<Time>,
    /// Whether that commit is sent without waiting for `poll`.
    pub commits_in_background: bool,
}

impl Consumer {
    pub fn poll_loop(&self, now: Time) -> PollLoop {
        let (thread, member) = (&self.thread, &self.plan.settings.member);
        let parts = thread.work.iter().map(|work| &work.parts).chain(&thread.uncommitted).flatten();
        let states = self.subscriptions.partitions.iter();
        PollLoop {
            batch: parts.map(|(partition, first, end, _)| (partition.clone(), (*first, *end))).collect(),
            positions: states.filter_map(|(partition, state)| Some((partition.clone(), state.position?))).collect(),
            polled: (thread.was_frozen || !thread.is_in_poll(now)).then_some(thread.polled),
            interval_max: (member.has_poll_timeout && !self.subscriptions.is_manual)
                .then_some(member.poll_interval_max),
            commit_interval: member.auto_commit,
            commit_due: self.coordinator.commits.next_auto,
            commits_in_background: self.plan.commit.has_timer,
        }
    }

    /// `None` without a group.
    pub(super) fn membership_snapshot(&self) -> Option<MembershipSnapshot> {
        let member = &self.plan.settings.member;
        let group = member.group.clone()?;
        let (member_id, generation, heartbeat_due) = match &self.membership {
            Membership::Classic(classic) => classic.view(),
            Membership::Consumer(background) => {
                let member = background.member();
                (member.id().clone(), member.generation(), member.heartbeat_due())
            }
            Membership::None => ("".into(), -1, None),
        };
        let callback = self.thread.frames.iter().rev().find_map(|frame| match frame {
            Frame::Callback(running) => Some((running.callback, running.partitions.clone())),
            _ => None,
        });
        let is_new = |callback: &(Callback, Vec<TopicPartition>)| callback.0 == Callback::Assigned;
        let assigning = callback.as_ref().filter(|callback| is_new(callback)).map(|callback| &callback.1);
        let is_held = |partition: &TopicPartition| assigning.is_some_and(|new| new.contains(partition));
        let held = self
            .subscriptions
            .partitions
            .iter()
            .filter(|(partition, state)| state.is_held || state.is_stopped || is_held(partition));
        let paused = self.subscriptions.partitions.iter().filter(|(_, state)| state.is_paused);
        let topics = match &self.subscriptions.subscription {
            Some(Topics::Named(names)) => names.clone(),
            _ => self.subscriptions.topics.iter().cloned().collect(),
        };
        Some(MembershipSnapshot {
            group,
            is_librdkafka: self.plan.is_librdkafka(),
            protocol: member.protocol,
            member: member_id,
            instance: member.instance.clone(),
            state: self.membership.state(&self.subscriptions),
            generation,
            owned: self.subscriptions.owned(),
            paused: paused.map(|(partition, _)| partition.clone()).collect(),
            held: held.map(|(partition, _)| partition.clone()).collect(),
            topics,
            callback,
            buffered_count: self.subscriptions.fetched_count() + self.subscriptions.queue.len() as u64,
            busy_until: self.thread.work.as_ref().map(|work| work.until),
            heartbeat_due,
            committed: self
                .coordinator
                .commits
                .known
                .iter()
                .map(|(partition, offset)| (partition.clone(), *offset))
                .collect(),
            repeated_count: self.fetcher.repeated_count,
            is_closed: self.thread.is_closed,
        })
    }

    pub fn snapshot(&self) -> ConsumerSnapshot {
        let positions = self.subscriptions.partitions.iter().map(|(partition, state)| PositionSnapshot {
            topic: Rc::clone(&partition.topic),
            partition: partition.partition,
            position: state.position.unwrap_or(0),
            read_from: match state.preferred {
                Some((follower, _)) => Some(follower),
                None => self.client.metadata.leader(&partition.topic, partition.partition),
            },
        });
        ConsumerSnapshot {
            name: Rc::clone(&self.plan.name),
            rack: self.plan.settings.rack.clone(),
            is_paused: self.thread.is_paused,
            process: self.process,
            error: self.thread.error.clone(),
            read_bytes: self.fetcher.read_bytes,
            positions: positions.collect(),
            read_count: self.fetcher.read_count,
            is_read_committed: self.plan.settings.is_committed_only,
            skipped_count: self.fetcher.skipped_count,
            recent: self.fetcher.recent.iter().cloned().collect(),
            membership: self.membership_snapshot(),
        }
    }
}
