//! Group membership with the consumer protocol (KIP-848), as a state machine without a clock or a network.
//!
//! Follows `ConsumerMembershipManager` and `AbstractMembershipManager` of Kafka 4.3.1. Each output is a [`Step`]: the
//! consumer sends the heartbeats, and its application runs the callbacks inside `poll` while heartbeats continue.
//! Heartbeat timing is in `heartbeat.rs`. Share consumers use the same state machine, without callbacks.

mod heartbeat;
mod librdkafka;
mod reconcile;
#[cfg(test)]
mod tests;

use std::collections::{BTreeSet, VecDeque};

use assignor::client::Library;
use protocol::error::KafkaError;
use protocol::group::{Callback, ClientMemberState};
use protocol::ids::{Name, TopicPartition};
use protocol::message::group::ConsumerGroupHeartbeat;
use protocol::time::{Duration, Time};
use runtime::rng::Stream;

use crate::backoff::Backoff;
use crate::consumer_call::Membership;
use heartbeat::{Sent, Timing};
use reconcile::Reconciliation;

/// Whether a topic is in the client's metadata.
pub(crate) type Knows<'a> = &'a dyn Fn(&Name) -> bool;

/// An action for the consumer to carry out, in order.
#[derive(Clone, Debug)]
pub(crate) enum Step {
    /// The state changed from the first to the second.
    State(ClientMemberState, ClientMemberState),
    /// Fill in the sender, send this to the coordinator, and call [`Member::heartbeat_sent`].
    Heartbeat(Box<ConsumerGroupHeartbeat>),
    /// Stop fetching these partitions, which are about to be revoked.
    Hold(Vec<TopicPartition>),
    /// Commit all positions within this timeout, then call [`Member::committed`] whatever the result.
    Commit(Duration),
    /// Call the listener in the next poll, then call [`Member::returned`]. A new `assignment()` takes effect just
    /// before the callback, and its new partitions are fetched after the callback.
    Call(Callback, Vec<TopicPartition>, Option<BTreeSet<TopicPartition>>),
    /// `assignment()` is empty from now on.
    Release,
    /// Restart the auto-commit interval.
    RestartAutoCommit,
    /// The application's poll throws.
    Throw(KafkaError),
    /// Look up the coordinator again.
    LoseCoordinator,
    /// A topic of the assignment is unknown.
    RefreshMetadata,
    /// The pending leave has completed.
    Left,
}

/// The subscription that heartbeats carry.
#[derive(Clone, Debug, Default, PartialEq)]
struct Subscription {
    topics: Vec<Name>,
    pattern: Option<Name>,
}

/// An assignment with its local epoch (`LocalAssignment`). The same partitions with a new local epoch are acknowledged
/// again.
#[derive(Clone, Debug, PartialEq)]
struct Assignment {
    /// -1 for none.
    number: i64,
    partitions: BTreeSet<TopicPartition>,
}

impl Assignment {
    const NONE: Assignment = Assignment { number: -1, partitions: BTreeSet::new() };
}

/// The reason for a callback, which determines what follows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Purpose {
    Revoke,
    Assign,
    LostByFencing,
    LostByError,
    LostByDelay,
    Leave,
}

/// The identity and the configs of a member.
#[derive(Clone, Debug)]
pub(crate) struct MemberSettings {
    pub group: Name,
    pub id: Name,
    pub instance: Option<Name>,
    pub client_id: Name,
    pub rack: Option<Name>,
    pub assignor: Option<Name>,
    /// `max.poll.interval.ms`, which is sent as the rebalance timeout.
    pub poll_interval: Duration,
    /// Whether a late poll makes it leave the group.
    pub has_poll_timeout: bool,
    pub library: Library,
    /// Whether it commits before revoking partitions.
    pub commits: bool,
    /// `retry.backoff.ms` and `retry.backoff.max.ms`.
    pub retry_backoff: Backoff,
}

#[derive(Clone, Debug)]
pub(crate) struct Member {
    settings: MemberSettings,
    subscription: Subscription,
    state: ClientMemberState,
    epoch: i32,
    /// The generation in `groupMetadata()`: the last positive epoch since subscribing, or -1.
    generation: i32,
    /// The reconciled assignment.
    current: Assignment,
    /// The target assignment from the coordinator.
    target: Assignment,
    /// `assignment()`, once the application has run the callbacks that wait for it.
    owned: BTreeSet<TopicPartition>,
    /// The assigned topics that have appeared in the metadata.
    seen: BTreeSet<Name>,
    reconciling: Option<Reconciliation>,
    is_subscription_new: bool,
    /// Callbacks that have not returned.
    called: VecDeque<Purpose>,
    /// Why a librdkafka member has to lose its partitions and join again.
    dropping_out: Option<Purpose>,
    /// Whether `close` or `unsubscribe` is waiting for the member to leave.
    is_leaving: bool,
    operation: Membership,
    timing: Timing,
    sent: Sent,
    steps: Vec<Step>,
}

impl Member {
    /// A member that subscribes to nothing yet. `jitter` is the random source for its backoffs.
    pub fn new(settings: MemberSettings, jitter: Stream) -> Member {
        Member {
            timing: Timing::new(settings.retry_backoff, jitter),
            settings,
            subscription: Subscription::default(),
            state: ClientMemberState::Unsubscribed,
            epoch: 0,
            generation: -1,
            current: Assignment::NONE,
            target: Assignment::NONE,
            owned: BTreeSet::new(),
            seen: BTreeSet::new(),
            reconciling: None,
            is_subscription_new: false,
            called: VecDeque::new(),
            dropping_out: None,
            is_leaving: false,
            operation: Membership::Default,
            sent: Sent::default(),
            steps: Vec::new(),
        }
    }

    /// Takes the pending steps.
    #[must_use]
    pub fn take_steps(&mut self) -> Vec<Step> {
        std::mem::take(&mut self.steps)
    }

    pub fn state(&self) -> ClientMemberState {
        self.state
    }

    pub fn id(&self) -> &Name {
        &self.settings.id
    }

    /// The member epoch for commits; `None` outside the group.
    pub fn epoch(&self) -> Option<i32> {
        (self.epoch > 0).then_some(self.epoch)
    }

    /// `groupMetadata().generationId()`.
    pub fn generation(&self) -> i32 {
        self.generation
    }

    /// The subscribed topics.
    pub fn topics(&self) -> &[Name] {
        &self.subscription.topics
    }

    /// Whether `close` or `unsubscribe` is waiting for the member to leave.
    pub fn is_leaving(&self) -> bool {
        self.is_leaving
    }

    fn enter(&mut self, state: ClientMemberState) {
        if self.state != state {
            self.steps.push(Step::State(self.state, state));
            self.state = state;
        }
    }

    fn set_epoch(&mut self, epoch: i32) {
        self.epoch = epoch;
        if epoch > 0 {
            self.generation = epoch;
        }
    }

    fn is_outside(&self) -> bool {
        use ClientMemberState::{Fatal, Fenced, Stale, Unsubscribed};
        matches!(self.state, Unsubscribed | Fenced | Fatal | Stale)
    }

    /// The topics of the target assignment.
    pub fn target_topics(&self) -> BTreeSet<Name> {
        ordering::set(self.target.partitions.iter().map(|partition| partition.topic.clone()))
    }

    /// `subscribe`: the next poll joins, or the next heartbeat sends the change. Also used for the topics that match a
    /// client-side pattern.
    pub fn subscribe(&mut self, topics: Vec<Name>, pattern: Option<Name>) {
        self.subscription = Subscription { topics, pattern };
        self.is_subscription_new = true;
    }

    /// Handles the start of a `poll`.
    pub fn poll(&mut self, now: Time, knows: Knows<'_>) {
        self.reconcile(true, knows);
        if std::mem::take(&mut self.is_subscription_new) && self.state == ClientMemberState::Unsubscribed {
            self.join();
        }
        if self.timing.polled(now) && self.state == ClientMemberState::Stale {
            self.timing.has_left_late = false;
            if !self.called.contains(&Purpose::LostByDelay) {
                self.join();
            }
        }
    }

    /// Starts the poll timer, because the application has left `poll` or entered a callback.
    pub fn poll_ended(&mut self, now: Time) {
        if self.settings.has_poll_timeout {
            self.timing.poll_ended(now, self.settings.poll_interval);
        }
    }

    fn join(&mut self) {
        if self.state == ClientMemberState::Fatal {
            return;
        }
        if let Some(reconciling) = &mut self.reconciling {
            reconciling.is_outdated = true;
        }
        self.set_epoch(0);
        self.enter(ClientMemberState::Joining);
        self.target = Assignment::NONE;
        self.seen.clear();
    }

    fn call(&mut self, callback: Callback, partitions: Vec<TopicPartition>, purpose: Purpose) {
        self.called.push_back(purpose);
        self.steps.push(Step::Call(callback, partitions, None));
    }

    /// Calls `onPartitionsLost` with all owned partitions, unless there are none.
    /// Simplified: `onPartitionsLost` also receives partitions for which `onPartitionsAssigned` has not run yet. Java's
    /// consumer still calls `onPartitionsAssigned` for these partitions, but omits them from `onPartitionsLost`.
    fn lose(&mut self, purpose: Purpose) {
        if self.owned.is_empty() {
            return self.released(purpose);
        }
        let lost = self.owned.iter().cloned().collect();
        self.call(Callback::Lost, lost, purpose);
    }

    /// Continues after a callback. Callbacks return in the order in which they were queued.
    pub fn returned(&mut self) {
        match self.called.pop_front() {
            Some(Purpose::Revoke) => self.revoked(),
            Some(Purpose::Assign) => self.assigned(),
            Some(purpose) => self.released(purpose),
            None => {}
        }
    }

    /// Continues after all partitions have been revoked or lost.
    fn released(&mut self, purpose: Purpose) {
        if purpose == Purpose::Leave {
            return self.leave_now();
        }
        self.clear_assignment();
        if let Some(reason) = self.dropping_out.take() {
            return self.dropped_out(reason);
        }
        match (purpose, self.state) {
            (Purpose::LostByFencing, ClientMemberState::Fenced) => self.join(),
            // The application polls again.
            (Purpose::LostByDelay, ClientMemberState::Stale) if !self.timing.has_left_late => self.join(),
            _ => {}
        }
    }

    fn clear_assignment(&mut self) {
        if !self.owned.is_empty() {
            self.owned.clear();
            self.steps.push(Step::Release);
        }
        self.current = Assignment::NONE;
        self.target = Assignment::NONE;
        self.seen.clear();
    }

    /// `unsubscribe`: the callbacks run first. [`Step::Left`] ends it.
    pub fn unsubscribe(&mut self) {
        self.is_subscription_new = false;
        if self.is_outside() {
            return self.leave_outside();
        }
        if self.is_leaving {
            return;
        }
        self.is_leaving = true;
        self.enter(ClientMemberState::PrepareLeaving);
        let owned: Vec<TopicPartition> = self.owned.iter().cloned().collect();
        match (owned.is_empty(), self.epoch > 0) {
            (true, _) => self.leave_now(),
            (false, true) => {
                self.steps.push(Step::Hold(owned.clone()));
                self.call(Callback::Revoked, owned, Purpose::Leave);
            }
            (false, false) => self.call(Callback::Lost, owned, Purpose::Leave),
        }
    }

    /// Leaves the group after `close` has committed and run its callbacks. Ends with [`Step::Left`].
    pub fn close(&mut self, operation: Membership) {
        self.operation = operation;
        if self.dropping_out.take().is_some() {
            self.timing.has_left_late = false;
        } else if self.is_outside() {
            return self.leave_outside();
        }
        if !self.is_leaving {
            self.is_leaving = true;
            self.enter(ClientMemberState::PrepareLeaving);
            self.leave_now();
        }
    }

    fn leave_outside(&mut self) {
        if self.state == ClientMemberState::Fenced {
            self.clear_assignment();
            self.enter(ClientMemberState::Unsubscribed);
        }
        self.forget_subscription();
        self.generation = -1;
        self.steps.push(Step::Left);
    }

    fn forget_subscription(&mut self) {
        self.subscription = Subscription::default();
        if !self.owned.is_empty() {
            self.owned.clear();
            self.steps.push(Step::Release);
        }
    }

    fn leave_now(&mut self) {
        self.forget_subscription();
        self.clear_assignment();
        self.send_leave(false);
    }

    /// `transitionToSendingLeaveGroup`.
    fn send_leave(&mut self, is_late: bool) {
        if matches!(self.state, ClientMemberState::Fatal | ClientMemberState::Unsubscribed) {
            return;
        }
        if is_late {
            self.timing.has_left_late = true;
            self.enter(ClientMemberState::PrepareLeaving);
        }
        let stays_static = self.settings.instance.is_some() && self.operation != Membership::LeaveGroup;
        self.set_epoch(if stays_static { -2 } else { -1 });
        self.current = Assignment::NONE;
        self.enter(ClientMemberState::Leaving);
    }

    fn end_leave(&mut self) -> bool {
        let ends = std::mem::take(&mut self.is_leaving);
        if ends {
            self.generation = -1;
            self.steps.push(Step::Left);
        }
        ends
    }

    /// `transitionToFenced`: the member loses its partitions and rejoins.
    fn fence(&mut self) {
        match self.state {
            ClientMemberState::PrepareLeaving | ClientMemberState::Leaving => {
                if self.state == ClientMemberState::PrepareLeaving {
                    self.send_leave(false);
                }
                self.enter(ClientMemberState::Unsubscribed);
                self.end_leave();
            }
            ClientMemberState::Unsubscribed => {}
            _ if self.settings.library == Library::Librdkafka => self.drop_out(Purpose::LostByFencing),
            _ => {
                self.enter(ClientMemberState::Fenced);
                self.set_epoch(0);
                self.lose(Purpose::LostByFencing);
            }
        }
    }

    /// `transitionToFatal`: `poll` throws and the membership ends.
    fn fail(&mut self, error: KafkaError) {
        let before = self.state;
        self.enter(ClientMemberState::Fatal);
        self.epoch = 0;
        let was_leaving = matches!(before, ClientMemberState::Leaving | ClientMemberState::PrepareLeaving);
        let has_left = before == ClientMemberState::Unsubscribed && self.is_leaving;
        if was_leaving || has_left {
            self.end_leave();
        } else if self.settings.library == Library::Java {
            self.lose(Purpose::LostByError);
        } else if self.called.is_empty() {
            // librdkafka queues no callback after a fatal error.
            self.clear_assignment();
        }
        self.steps.push(Step::Throw(error));
    }
}
