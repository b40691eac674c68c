//! Offset commits: synchronous, asynchronous, on a timer and before rebalances.
//!
//! Follows `ConsumerCoordinator.commitOffsetsSync` and related methods of Kafka 4.3.1. The membership protocol decides
//! what an error means.

pub(crate) mod sync;

use std::collections::{BTreeMap, VecDeque};

use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::Api;
use protocol::group::{CommitKind, GroupEvent};
use protocol::ids::{Target, TopicPartition};
use protocol::message::{LeaderEpochs, OffsetCommit, Payload};
use protocol::time::Time;
use runtime::outbox::Outbox;

use super::{ConsumerCoordinator, GroupMember};
use crate::consumer::membership::Identity;
use crate::consumer::network_client::NetworkClient;
use crate::consumer::plan::Committable;
use crate::consumer::subscriptions::{PartitionState, SubscriptionState};
use crate::consumer::thread::emit;

/// Offsets by partition.
pub(crate) type Offsets = Vec<(TopicPartition, u64)>;

/// Commits of a consumer.
#[derive(Clone, Debug, Default)]
pub(crate) struct Commits {
    /// In flight, by request.
    sent: LiteMap<u64, Sent>,
    /// The results of the commits that a caller is waiting for.
    results: LiteMap<u64, Result<(), Failure>>,
    /// `commitAsync` calls whose callback has not run yet.
    returned: VecDeque<Returned>,
    /// `commitAsync` calls that wait for the coordinator.
    waiting: VecDeque<(Offsets, Option<u64>)>,
    /// librdkafka's automatic commits that wait for the coordinator, each with the time at which it gives up.
    deferred: VecDeque<(Offsets, Time)>,
    /// When the next automatic commit is due.
    pub next_auto: Option<Time>,
    /// An asynchronous commit was fenced, so every later `poll` throws (`asyncCommitFenced`).
    pub is_fenced: bool,
    /// The last `commitSync` threw.
    pub has_sync_failed: bool,
    /// The last committed offsets that it knows of.
    pub known: BTreeMap<TopicPartition, u64>,
}

/// A commit that is ready to be sent.
struct Commit {
    identity: Identity,
    offsets: Offsets,
    origin: Origin,
}

/// An OffsetCommit request in flight.
#[derive(Clone, Debug)]
pub(crate) struct Sent {
    offsets: Offsets,
    origin: Origin,
    broker: u32,
    deadline: Time,
    pub identity: Identity,
}

/// What triggered a commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Origin {
    /// A caller waits for the result.
    Waited,
    Async(Option<u64>),
    Auto,
    /// An automatic commit that has waited for the coordinator once, and does not wait again.
    Deferred,
}

#[derive(Clone, Debug)]
struct Returned {
    offsets: Offsets,
    origin: Origin,
    error: Option<Failure>,
}

/// The error of a failed commit.
#[derive(Clone, Debug)]
pub(crate) struct Failure {
    pub error: KafkaError,
    /// Whether a blocking commit retries.
    pub is_retriable: bool,
}

impl Commits {
    /// When the next request timeout or auto-commit is due.
    pub fn due(&self, commits_automatically: bool) -> Option<Time> {
        let auto = self.next_auto.filter(|_| commits_automatically);
        let deferred = self.deferred.front().map(|(_, deadline)| *deadline);
        self.oldest().map(|sent| sent.deadline).into_iter().chain(auto).chain(deferred).min()
    }

    /// The broker whose response is overdue.
    pub fn late(&self, now: Time) -> Option<u32> {
        self.oldest().filter(|sent| sent.deadline <= now).map(|sent| sent.broker)
    }

    /// All commits have the same timeout, so this one is due first.
    fn oldest(&self) -> Option<&Sent> {
        self.sent.values().next()
    }

    /// Whether automatic commits are in flight or wait for the coordinator.
    pub fn has_auto(&self) -> bool {
        let is_auto = |sent: &Sent| matches!(sent.origin, Origin::Auto | Origin::Deferred);
        !self.deferred.is_empty() || self.sent.values().any(is_auto)
    }

    /// Whether `commitAsync` calls are in flight.
    pub fn has_async(&self) -> bool {
        let is_async = |sent: &Sent| matches!(sent.origin, Origin::Async(_));
        !self.waiting.is_empty() || self.sent.values().any(is_async)
    }

    /// Takes the result of a blocking commit.
    pub fn take_result(&mut self, request: u64) -> Option<Result<(), Failure>> {
        self.results.remove(&request)
    }
}

impl Failure {
    /// The coordinator is not known, or the connection to it broke.
    pub fn not_available() -> Failure {
        Failure { error: KafkaError::protocol("COORDINATOR_NOT_AVAILABLE"), is_retriable: true }
    }

    /// What a `commitAsync` callback is given.
    fn asynchronous(self) -> KafkaError {
        if !self.is_retriable {
            return self.error;
        }
        let text = "Offset commit failed with a retriable exception. You should retry committing the latest consumed \
                    offsets.";
        KafkaError::new("", "RetriableCommitFailedException", text).caused_by(self.error)
    }
}

impl ConsumerCoordinator {
    /// Looks up the coordinator if asynchronous commits need it.
    pub fn find_for_async_commits(
        &mut self,
        client: &mut NetworkClient,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) {
        if self.commits.has_async() && self.broker().is_none() {
            self.ensure_ready(client, membership, outbox);
        }
    }

    /// The stored offsets that are not committed yet.
    fn stored(&self, subscriptions: &SubscriptionState) -> Offsets {
        let known = &self.commits.known;
        let offset = |(partition, state): (&TopicPartition, &PartitionState)| {
            let stored = state.committable(self.plan.commit.committable);
            let stored = stored.filter(|stored| known.get(partition).is_none_or(|known| known < stored))?;
            Some((partition.clone(), stored))
        };
        subscriptions.partitions.iter().filter_map(offset).collect()
    }

    /// What the application commits inside a callback.
    pub fn committed_in_callback(&self, subscriptions: &SubscriptionState) -> Offsets {
        if !self.plan.listener.commits_unread || !self.plan.is_librdkafka() {
            return self.consumed(subscriptions);
        }
        let position = |partition: &TopicPartition| subscriptions.partitions[partition].stored.unwrap_or(0);
        subscriptions.owned().into_iter().map(|partition| (partition.clone(), position(&partition))).collect()
    }

    /// `SubscriptionState.allConsumed`: the positions of all assigned partitions. With an offset store, its offsets
    /// that are not committed yet.
    pub fn consumed(&self, subscriptions: &SubscriptionState) -> Offsets {
        if self.plan.is_librdkafka() || self.plan.commit.committable != Committable::Polled {
            return self.stored(subscriptions);
        }
        let positions = subscriptions.partitions.iter();
        positions.filter_map(|(partition, state)| Some((partition.clone(), state.position?))).collect()
    }

    fn emit_commit(&self, how: CommitKind, offsets: Offsets, error: Option<KafkaError>, outbox: &mut Outbox) {
        let (consumer, error, is_librdkafka) = (self.plan.name.clone(), error.map(Box::new), self.plan.is_librdkafka());
        emit(GroupEvent::CommitReturned { consumer, how, offsets, error, is_librdkafka }, outbox);
    }

    /// `commitAsync`: its callback runs in a later call of `poll`, `commitSync`, `commitAsync` or `close`.
    pub fn commit_async(
        &mut self,
        offsets: Offsets,
        command: Option<u64>,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) {
        self.return_commits(client, subscriptions, membership, outbox);
        if !offsets.is_empty() && self.ensure_ready(client, membership, outbox).is_none() {
            self.commits.waiting.push_back((offsets, command));
            return;
        }
        self.commit_in_background(offsets, Origin::Async(command), client, subscriptions, membership, outbox);
    }

    fn commit_in_background(
        &mut self,
        offsets: Offsets,
        origin: Origin,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) {
        let sent = if offsets.is_empty() {
            Ok(())
        } else {
            self.send_commit(offsets.clone(), origin, client, subscriptions, membership, outbox).map(drop)
        };
        match sent {
            Ok(()) if !offsets.is_empty() => {}
            result => {
                let error = result.err();
                self.commits.returned.push_back(Returned { offsets, origin, error });
            }
        }
    }

    /// The coordinator is known again: `commitAsync` calls that waited are sent.
    pub fn send_waiting_commits(
        &mut self,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) {
        while self.broker().is_some()
            && let Some((offsets, command)) = self.commits.waiting.pop_front()
        {
            self.commit_in_background(offsets, Origin::Async(command), client, subscriptions, membership, outbox);
        }
    }

    /// `invokeCompletedOffsetCommitCallbacks`.
    pub fn return_commits(
        &mut self,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) {
        self.send_waiting_commits(client, subscriptions, membership, outbox);
        while let Some(Returned { offsets, origin, error }) = self.commits.returned.pop_front() {
            match origin {
                Origin::Async(command) => {
                    let error = error.map(Failure::asynchronous);
                    self.emit_commit(CommitKind::Async, offsets, error.clone(), outbox);
                    if let Some(command) = command {
                        outbox.finish(command, error.map_or(Ok(None), Err));
                    }
                }
                Origin::Auto | Origin::Deferred => {
                    if !self.plan.commit.has_timer && error.as_ref().is_some_and(|failure| failure.is_retriable) {
                        let next = outbox.now() + self.plan.settings.member.retry_backoff.first();
                        self.commits.next_auto = Some(next);
                    }
                    self.emit_commit(CommitKind::Auto, offsets, error.map(Failure::asynchronous), outbox);
                }
                Origin::Waited => {}
            }
        }
    }

    /// Whether the auto-commit interval has passed, in which case the next one starts. The first call starts the first.
    pub fn take_auto_commit_tick(&mut self, now: Time) -> bool {
        let Some(interval) = self.plan.settings.member.auto_commit else { return false };
        let is_due = self.commits.next_auto.take_if(|next| *next <= now).is_some();
        self.commits.next_auto.get_or_insert(now + interval);
        is_due
    }

    /// `rd_kafka_cgrp_defer_offset_commit`: waits for the coordinator for up to `session.timeout.ms`.
    /// Simplified: after `STALE_MEMBER_EPOCH`, a librdkafka consumer waits for the next automatic commit. The real
    /// library retries the failed commit.
    fn defer(&mut self, offsets: Offsets, now: Time) {
        self.commits.deferred.push_back((offsets, now + self.plan.settings.member.session_timeout));
    }

    /// Sends the deferred commits if the coordinator is known, and fails those that have waited too long.
    pub fn send_deferred(
        &mut self,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) {
        while let Some((offsets, deadline)) = self.commits.deferred.pop_front() {
            let lacks_coordinator = deadline > outbox.now() && self.ensure_ready(client, membership, outbox).is_none();
            if lacks_coordinator {
                return self.commits.deferred.push_front((offsets, deadline));
            }
            self.commit_in_background(offsets, Origin::Deferred, client, subscriptions, membership, outbox);
        }
    }

    /// Commits all positions asynchronously, for example before `assign` replaces the partitions.
    pub fn auto_commit_async(
        &mut self,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) {
        let offsets = self.consumed(subscriptions);
        self.auto_commit_of(offsets, client, subscriptions, membership, outbox);
    }

    /// Commits these offsets asynchronously, if auto-commit is enabled.
    pub fn auto_commit_of(
        &mut self,
        offsets: Offsets,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) {
        if self.plan.settings.member.auto_commit.is_none() || offsets.is_empty() {
            return;
        }
        if self.ensure_ready(client, membership, outbox).is_some() {
            self.commit_in_background(offsets, Origin::Auto, client, subscriptions, membership, outbox);
        } else if self.plan.is_librdkafka() {
            self.defer(offsets, outbox.now());
        }
    }

    /// Commits all positions and returns the request id for `take_result`. Returns `None` if there is nothing to commit
    /// or no coordinator.
    pub fn auto_commit_waited(
        &mut self,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) -> Option<Result<u64, Failure>> {
        self.plan.settings.member.auto_commit?;
        let offsets = self.consumed(subscriptions);
        if offsets.is_empty() {
            return None;
        }
        self.ensure_ready(client, membership, outbox)?;
        Some(self.send_commit(offsets, Origin::Waited, client, subscriptions, membership, outbox))
    }

    /// Restarts the auto-commit interval.
    pub fn reschedule_auto_commit(&mut self, now: Time) {
        let interval = self.plan.settings.member.auto_commit;
        self.commits.next_auto = interval.map(|interval| now + interval);
    }

    fn send_commit(
        &mut self,
        offsets: Offsets,
        origin: Origin,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) -> Result<u64, Failure> {
        self.ensure_ready(client, membership, outbox).ok_or_else(Failure::not_available)?;
        let identity = membership.commit_identity(subscriptions)?;
        self.send_commit_as(Commit { identity, offsets, origin }, client, subscriptions, membership, outbox)
    }

    fn send_commit_as(
        &mut self,
        commit: Commit,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) -> Result<u64, Failure> {
        let Commit { identity, offsets, origin } = commit;
        let broker = self.ensure_ready(client, membership, outbox).ok_or_else(Failure::not_available)?;
        let group = self.plan.group();
        let mut leader_epochs = LeaderEpochs::new();
        for (partition, offset) in &offsets {
            let state = subscriptions.partitions.get(partition).filter(|state| state.position == Some(*offset));
            leader_epochs.extend(state.and_then(|state| Some((partition.clone(), state.epoch?))));
        }
        let payload = Payload::OffsetCommit(OffsetCommit {
            group,
            generation: identity.generation,
            member: identity.member.clone(),
            instance: identity.instance.clone(),
            offsets: offsets.clone(),
            leader_epochs,
            sender: Target::Consumer(client.number),
        });
        let request = client.send(Api::OffsetCommit, broker, payload, true, outbox);
        let deadline = outbox.now() + self.plan.settings.member.request_timeout;
        self.commits.sent.insert(request, Sent { offsets, origin, broker, deadline, identity });
        Ok(request)
    }

    pub fn commit_ended(&mut self, request: u64, sent: Sent, result: Result<(), Failure>, now: Time) {
        let is_retriable = result.as_ref().is_err_and(|failure| failure.is_retriable);
        if is_retriable && sent.origin == Origin::Auto && self.plan.is_librdkafka() {
            return self.defer(sent.offsets, now);
        }
        let commits = &mut self.commits;
        match sent.origin {
            Origin::Waited => drop(commits.results.insert(request, result)),
            origin => {
                let error = result.err();
                commits.is_fenced |= error.as_ref().is_some_and(|failure| failure.error.error == "FENCED_INSTANCE_ID");
                commits.returned.push_back(Returned { offsets: sent.offsets, origin, error });
            }
        }
    }

    /// Commits in flight to a broker whose connection broke have failed.
    pub(super) fn commits_lost(&mut self, broker: u32, now: Time) {
        let mut in_flight = std::mem::take(&mut self.commits.sent).into_tuple_vec();
        let lost: Vec<_> = in_flight.extract_if(.., |(_, sent)| sent.broker == broker).collect();
        self.commits.sent = LiteMap::from_sorted_store_unchecked(in_flight);
        for (request, sent) in lost {
            self.commit_ended(request, sent, Err(Failure::disconnected()), now);
        }
    }

    /// Records the committed offsets and returns the request, unless the response is stale.
    pub fn take_commit(
        &mut self,
        request: u64,
        results: &[(TopicPartition, Result<(), KafkaError>)],
        client: &mut NetworkClient,
    ) -> Option<Sent> {
        let sent = self.commits.sent.remove(&request)?;
        client.connections.responded(sent.broker);
        for (partition, _) in results.iter().filter(|(_, result)| result.is_ok()) {
            if let Some((_, offset)) = sent.offsets.iter().find(|(other, _)| other == partition) {
                self.commits.known.insert(partition.clone(), *offset);
            }
        }
        Some(sent)
    }
}

impl Failure {
    fn disconnected() -> Failure {
        Failure { error: KafkaError::new("", "DisconnectException", ""), is_retriable: true }
    }
}
