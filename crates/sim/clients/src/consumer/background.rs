//! The background thread of the consumer protocol, which sends heartbeats whatever the application does.
//!
//! It feeds the state machine in `crate::consumer_protocol` and carries out its steps. Follows `ConsumerNetworkThread`,
//! `ApplicationEventProcessor` and `CommitRequestManager` of Kafka 4.3.1.
//! Simplified: the consumer's background thread takes no time, and reacts as soon as the application polls.

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::{Api, RefreshReason};
use protocol::group::{Callback, GroupEvent};
use protocol::ids::{Name, Target, TopicPartition};
use protocol::message::{ConsumerGroupHeartbeat, Payload};
use protocol::time::Time;
use runtime::outbox::Outbox;

use super::coordinator::commits::Failure;
use super::coordinator::{ConsumerCoordinator, GroupMember};
use super::librdkafka;
use super::membership::{Identity, MemberContext};
use super::network_client::NetworkClient;
use super::plan::ConsumerPlan;
use super::subscriptions::SubscriptionState;
use super::thread::{ApplicationThread, emit};
use crate::connections::RETRY;
use crate::consumer_call::{Membership as Operation, Topics};
use crate::consumer_protocol::{Member, Step};

/// The membership state machine and its pending requests.
#[derive(Clone, Debug)]
pub(crate) struct BackgroundThread {
    plan: Rc<ConsumerPlan>,
    member: Member,
    /// The heartbeat in flight: its id, broker and deadline.
    sent: Option<(u64, u32, Time)>,
    /// The origin of each callback that is queued for the application thread, in order.
    requested: VecDeque<Requested>,
    /// The commit before a reconciliation.
    commit: Option<Commit>,
    has_emitted_id: bool,
}

/// The origin of a queued callback.
#[derive(Clone, Debug)]
enum Requested {
    /// By the member, with a new assignment that takes effect first.
    Member(Option<BTreeSet<TopicPartition>>),
    /// By `close`.
    Close,
}

/// The commit before a reconciliation. It is retried until it succeeds, fails permanently or times out.
#[derive(Clone, Debug)]
struct Commit {
    request: Option<u64>,
    deadline: Time,
    not_before: Time,
    attempts: u32,
}

impl BackgroundThread {
    pub fn new(plan: &Rc<ConsumerPlan>, instance: u32) -> BackgroundThread {
        BackgroundThread {
            plan: Rc::clone(plan),
            member: plan.member(instance),
            sent: None,
            requested: VecDeque::new(),
            commit: None,
            has_emitted_id: false,
        }
    }

    pub fn member(&self) -> &Member {
        &self.member
    }

    /// The broker whose heartbeat response is overdue.
    pub fn timed_out(&self, now: Time) -> Option<u32> {
        self.sent.filter(|(.., deadline)| *deadline <= now).map(|(_, broker, _)| broker)
    }

    /// Java's `close` drops the queued callbacks. librdkafka's runs them, but nothing follows from them.
    pub fn begin_close(&mut self, thread: &mut ApplicationThread) {
        self.requested.clear();
        if !self.plan.is_librdkafka() {
            thread.callbacks.clear();
        }
    }

    /// When the thread must run next.
    pub fn due(&self, now: Time) -> Option<Time> {
        let sent = self.sent.map(|(.., deadline)| deadline);
        let is_waiting = |commit: &&Commit| commit.request.is_none();
        let commit = self.commit.as_ref().filter(is_waiting).map(|commit| commit.not_before.max(now));
        [self.member.next_due(now), sent, commit].into_iter().flatten().min()
    }

    /// One iteration of the background thread.
    pub fn wake(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        let now = outbox.now();

        // librdkafka has its own check of the poll interval.
        if !context.thread.is_in_poll(now) && !self.plan.is_librdkafka() {
            let polled = context.thread.polled;
            self.member.poll_ended(polled);
        }
        self.resume_commit(context, outbox);
        let (has_coordinator, known) =
            (context.coordinator.ensure_ready(context.client, self, outbox).is_some(), context.client.known_topics());
        self.member.background(now, has_coordinator, &|topic| known.contains(topic));
        self.take_steps(context, outbox);
    }

    /// librdkafka finds `max.poll.interval.ms` exceeded.
    pub fn poll_timed_out(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        self.member.poll_timed_out();
        self.take_steps(context, outbox);
    }

    /// Handles a librdkafka poll that comes after `max.poll.interval.ms`.
    pub fn polled_late(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        self.member.polled_late();
        self.take_steps(context, outbox);
    }

    /// The application polls.
    pub fn poll(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        let topics: Vec<Name> = context.subscriptions.topics.iter().cloned().collect();
        if matches!(context.subscriptions.subscription, Some(Topics::Pattern(_))) && self.member.topics() != topics {
            self.member.subscribe(topics, None);
        }
        let known = context.client.known_topics();
        self.member.poll(outbox.now(), &|topic| known.contains(topic));
        self.take_steps(context, outbox);
    }

    /// The application subscribes.
    pub fn subscribed(&mut self, subscriptions: &SubscriptionState) {
        let (topics, pattern) = match &subscriptions.subscription {
            Some(Topics::Named(names)) if self.plan.is_librdkafka() => librdkafka::subscription(names),
            Some(Topics::Named(names)) => (names.clone(), None),
            Some(Topics::Re2j(pattern)) => (Vec::new(), Some(Rc::clone(pattern))),
            Some(Topics::Pattern(_)) | None => (subscriptions.topics.iter().cloned().collect(), None),
        };
        self.member.subscribe(topics, pattern);
    }

    /// Carries out the state machine's pending steps.
    fn take_steps(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        loop {
            let steps = self.member.take_steps();
            if steps.is_empty() {
                return;
            }
            for step in steps {
                self.take_step(step, context, outbox);
            }
        }
    }

    fn take_step(&mut self, step: Step, context: &mut MemberContext, outbox: &mut Outbox) {
        match step {
            Step::State(before, state) => {
                if !std::mem::replace(&mut self.has_emitted_id, true) {
                    let member = Rc::clone(self.member.id());
                    emit(GroupEvent::MemberIdAssigned { consumer: self.plan.name.clone(), member }, outbox);
                }

                emit(GroupEvent::ClientMemberStateChanged { consumer: self.plan.name.clone(), before, state }, outbox);
            }
            Step::Heartbeat(heartbeat) => {
                self.send_member_heartbeat(*heartbeat, context.client, context.coordinator, outbox)
            }
            Step::Hold(partitions) => {
                for partition in &partitions {
                    if let Some(state) = context.subscriptions.partitions.get_mut(partition) {
                        state.is_held = true;
                    }
                }
            }
            Step::Commit(time) => {
                let deadline = outbox.now() + time;
                let commit = Commit { request: None, deadline, not_before: Time::ZERO, attempts: 0 };
                self.commit = Some(commit);
                self.resume_commit(context, outbox);
            }
            // During `close`, the application thread ignores the background thread's events.
            Step::Call(..) if context.thread.is_closing() => {}
            Step::Call(callback, partitions, owned) => {
                self.requested.push_back(Requested::Member(owned));
                context.thread.call_back(callback, partitions);
            }
            Step::Release => context.subscriptions.set_assignment(&[]),
            Step::RestartAutoCommit if self.plan.is_librdkafka() => {}
            Step::RestartAutoCommit => context.coordinator.reschedule_auto_commit(outbox.now()),
            Step::Throw(error) if self.plan.is_librdkafka() => {
                context.thread.library_failed(&error, librdkafka::OF_CONSUMER)
            }
            Step::Throw(error) => context.thread.failures.push_back(error),
            Step::LoseCoordinator => context.coordinator.mark_unknown(self, outbox),
            Step::RefreshMetadata => {
                // Only the coordinator knows which topics match the pattern.
                for topic in self.member.target_topics() {
                    context.client.metadata.want(&topic, outbox.now());
                }
                context.client.metadata.request(RefreshReason::Error);
            }
            Step::Left => {}
        }
    }

    fn send_member_heartbeat(
        &mut self,
        heartbeat: ConsumerGroupHeartbeat,
        client: &mut NetworkClient,
        coordinator: &ConsumerCoordinator,
        outbox: &mut Outbox,
    ) {
        // Heartbeats are only created while the coordinator is known.
        let Some(broker) = coordinator.broker() else { return };
        let sender = Target::Consumer(client.number);
        let payload = Payload::ConsumerGroupHeartbeat(ConsumerGroupHeartbeat { sender, ..heartbeat });
        let request = client.send(Api::ConsumerGroupHeartbeat, broker, payload, true, outbox);
        let deadline = outbox.now() + self.plan.settings.member.request_timeout;
        if self.member.heartbeat_sent(request) {
            self.sent = Some((request, broker, deadline));
        }
    }

    /// The coordinator's response to a heartbeat.
    pub fn handle_response(&mut self, response: &Payload, context: &mut MemberContext, outbox: &mut Outbox) {
        let Payload::ConsumerGroupHeartbeatResponse { request, result } = response else { return };
        let is_ours = |sent: &mut (u64, u32, Time)| sent.0 == *request;
        if let Some((_, broker, _)) = self.sent.take_if(is_ours) {
            context.client.connections.responded(broker);
            self.member.handle_response(*request, result, outbox.now());
            self.take_steps(context, outbox);
        }
    }

    /// The application is about to call its listener: the assignment that comes with it takes effect.
    pub fn callback_starts(&mut self, subscriptions: &mut SubscriptionState) {
        let owned = match self.requested.front_mut() {
            Some(Requested::Member(owned)) => owned.take(),
            _ => None,
        };
        if let Some(owned) = owned.filter(|_| !self.plan.is_librdkafka()) {
            let owned: Vec<TopicPartition> = owned.into_iter().collect();
            subscriptions.set_assignment(&owned);
        }
    }

    /// A callback has returned. Returns whether the member had requested it, so that the thread has to run.
    pub fn called_back(&mut self, context: &mut MemberContext, outbox: &mut Outbox) -> bool {
        let Some(Requested::Member(_)) = self.requested.pop_front() else { return false };
        self.member.returned();
        self.take_steps(context, outbox);
        true
    }

    /// Sends the commit before a reconciliation, or sends it again.
    fn resume_commit(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        let now = outbox.now();
        let Some(mut commit) = self.commit.take() else { return };
        if let Some(request) = commit.request {
            match context.coordinator.commits.take_result(request) {
                None => return self.commit = Some(commit),
                Some(Err(failure)) if self.tries_again(&failure) && now < commit.deadline => {
                    commit.request = None;
                    commit.not_before = now + RETRY.pause(commit.attempts, &mut context.client.jitter);
                    commit.attempts += 1;
                }
                Some(_) => return self.end_commit(context, outbox),
            }
        }
        if commit.not_before > now {
            return self.commit = Some(commit);
        }
        match context.coordinator.auto_commit_waited(context.client, context.subscriptions, self, outbox) {
            Some(Ok(request)) => commit.request = Some(request),
            None if !context.coordinator.consumed(context.subscriptions).is_empty() && now < commit.deadline => {
                commit.not_before = now + RETRY.first();
            }
            _ => return self.end_commit(context, outbox),
        }
        self.commit = Some(commit);
    }

    /// A stale epoch is retried with the new epoch. A deleted topic is not retried.
    fn tries_again(&self, failure: &Failure) -> bool {
        let error = failure.error.error.as_str();
        let is_stale = error == "STALE_MEMBER_EPOCH" && self.member.epoch().is_some();
        is_stale || (failure.is_retriable && error != "UNKNOWN_TOPIC_OR_PARTITION")
    }

    fn end_commit(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        self.member.committed();
        self.take_steps(context, outbox);
    }

    /// Classifies an OffsetCommit error (`CommitRequestManager`).
    pub fn commit_failed(
        &mut self,
        error: &KafkaError,
        coordinator: &mut ConsumerCoordinator,
        outbox: &mut Outbox,
    ) -> Failure {
        let failed = |text: &str| Failure {
            error: KafkaError::new(&error.error, "CommitFailedException", text),
            is_retriable: false,
        };
        match error.error.as_str() {
            "COORDINATOR_NOT_AVAILABLE" | "NOT_COORDINATOR" | "REQUEST_TIMED_OUT" => {
                coordinator.mark_unknown(self, outbox);
                Failure { error: error.clone(), is_retriable: true }
            }
            "COORDINATOR_LOAD_IN_PROGRESS" | "UNKNOWN_TOPIC_OR_PARTITION" => {
                Failure { error: error.clone(), is_retriable: true }
            }
            // Verified on a running broker.
            "UNKNOWN_MEMBER_ID" => {
                failed("OffsetCommit failed with unknown member ID. The coordinator is not aware of this member.")
            }
            "STALE_MEMBER_EPOCH" => failed(
                "OffsetCommit failed with stale member epoch. The member epoch is stale. The member must retry after \
                 receiving its updated member epoch via the ConsumerGroupHeartbeat API.",
            ),
            "GROUP_AUTHORIZATION_FAILED"
            | "FENCED_INSTANCE_ID"
            | "OFFSET_METADATA_TOO_LARGE"
            | "INVALID_COMMIT_OFFSET_SIZE" => Failure { error: error.clone(), is_retriable: false },
            _ => {
                let text = format!("Unexpected error in commit: {}", error.message);
                Failure { error: KafkaError::new(&error.error, "KafkaException", text), is_retriable: false }
            }
        }
    }

    /// `unsubscribe` runs its callbacks through the state machine, while `close` calls the listener directly.
    pub fn prepare_leave(&mut self, is_close: bool, context: &mut MemberContext, outbox: &mut Outbox) {
        if !is_close {
            self.member.unsubscribe();
            return self.take_steps(context, outbox);
        }
        if self.plan.is_librdkafka() {
            let granted = context.thread.granted(context.subscriptions);
            if context.subscriptions.is_auto_assigned() && !granted.is_empty() && !self.member.has_poll_timed_out() {
                context.thread.call_back(Callback::Revoked, granted);
            }
            return;
        }
        // An assignment that still waited for `poll` never reached the application, so it is not revoked.
        if context.subscriptions.subscription.is_some() && !context.subscriptions.partitions.is_empty() {
            let is_member = self.member.generation() > 0;
            self.requested.push_back(Requested::Close);
            context
                .thread
                .call_back(if is_member { Callback::Revoked } else { Callback::Lost }, context.subscriptions.owned());
        }
    }

    /// Leaves the group after `close` has called the listener.
    pub fn close(&mut self, operation: Operation, context: &mut MemberContext, outbox: &mut Outbox) {
        self.member.close(operation);
        self.take_steps(context, outbox);
    }
}

impl GroupMember for BackgroundThread {
    /// Outside the group it commits without a member id.
    fn commit_identity(&self, _: &SubscriptionState) -> Result<Identity, Failure> {
        let instance = self.plan.settings.member.instance.clone();
        Ok(match self.member.epoch() {
            Some(generation) => Identity { generation, member: Rc::clone(self.member.id()), instance },
            None => Identity { instance, ..Identity::none() },
        })
    }

    fn offset_fetch_identity(&self) -> Option<(Name, i32)> {
        Some((Name::clone(self.member.id()), self.member.epoch()?))
    }

    fn coordinator_lost(&mut self, broker: u32, now: Time) {
        if let Some((request, ..)) = self.sent.take_if(|sent| sent.1 == broker) {
            self.member.lost_request(request, now);
            // Its steps need no action: the coordinator is already forgotten, and `has_left` is polled.
            drop(self.member.take_steps());
        }
    }
}
