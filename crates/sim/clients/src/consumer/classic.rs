//! Membership under the classic protocol.
//!
//! Follows `AbstractCoordinator` and `ConsumerCoordinator` of Kafka 4.3.1. `joining.rs` is what `poll` does,
//! `responses.rs` handles the coordinator's responses, `assigning.rs` is the leader's part, and `heartbeat.rs` is the
//! heartbeat thread. librdkafka makes the same requests from `main_thread.rs`.
//!
//! A group can seem to ignore the deletion of a topic. Its leader is then retrying the automatic commit that comes
//! before a join, for up to `max.poll.interval.ms`.

mod assigning;
mod heartbeat;
mod join_interval;
mod joining;
mod main_thread;
mod responses;
mod variants;

use std::collections::BTreeSet;
use std::rc::Rc;

use assignor::client::{Assignor, Library};
use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::Api;
use protocol::group::{Callback, ClientMemberState, GroupEvent};
use protocol::ids::{Name, Target, TopicPartition};
use protocol::message::group::Joined;
use protocol::message::{LeaveGroup, Payload};
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;

use self::heartbeat::Heartbeats;
use self::join_interval::JoinInterval;
use self::main_thread::Rebalance;
use super::coordinator::commits::Failure;
use super::coordinator::{ConsumerCoordinator, GroupMember};
use super::membership::Identity;
use super::network_client::NetworkClient;
use super::plan::ConsumerPlan;
use super::subscriptions::SubscriptionState;
use super::thread::{ApplicationThread, emit};
use crate::consumer_call::Membership as Operation;

/// No generation yet.
const NO_GENERATION: i32 = -1;
/// `JOIN_GROUP_TIMEOUT_LAPSE`.
const JOIN_LAPSE: Duration = Duration::from_secs(5);

/// A member of a classic group.
#[derive(Clone, Debug)]
pub(crate) struct Classic {
    pub plan: Rc<ConsumerPlan>,
    /// The state in the last event.
    emitted_state: ClientMemberState,
    library: Library,
    state: State,
    generation: i32,
    /// Empty until the coordinator assigns an id.
    member: Name,
    /// The assignor of the generation.
    protocol: Option<Name>,
    /// Every configured assignor supports cooperative rebalancing.
    is_cooperative: bool,
    rejoin_needed: bool,
    rejoin_reason: Name,
    needs_prepare: bool,
    preparing: Option<Preparing>,
    join: Join,
    completing: Option<Completing>,
    /// The end of the backoff after a failed join.
    not_before: Time,
    join_interval: JoinInterval,
    rebalance: Rebalance,
    /// The time of the last failed join, and the number of failures in quick succession.
    failed_joins: (Time, u32),
    heartbeats: Heartbeats,
    is_leader: bool,
    /// Topics of the whole group, known to its leader.
    group_topics: BTreeSet<Name>,
    /// The watched topics, as of the last metadata check.
    metadata_snapshot: Snapshot,
    /// The watched topics when the leader computed the assignment.
    assignment_snapshot: Option<Snapshot>,
    /// What it was subscribed to when it joined.
    joined_subscription: Option<BTreeSet<Name>>,
    /// The metadata version that was last checked for changes.
    checked_version: u64,
    /// The member is waiting for metadata newer than this version.
    awaited_version: Option<u64>,
    /// That metadata was requested before the leader knew the group's topics.
    awaits_stale_metadata: bool,
    /// `groupMetadata()`.
    reported: (i32, Name),
    /// What the sticky assignors remember: the assignment and its generation.
    sticky: Option<(Vec<TopicPartition>, i32)>,
    cooperative_generation: i32,
    /// The request whose response `close` waits for: its id and the broker.
    leaving: Option<(u64, u32)>,
    /// Why it is not a member any more.
    lost: Option<ClientMemberState>,
}

/// Topics with the racks of each partition.
type Snapshot = Rc<LiteMap<Name, Vec<BTreeSet<Name>>>>;

/// `AbstractCoordinator.MemberState`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Unjoined,
    Preparing,
    Completing,
    Stable,
}

/// The progress of `onJoinPrepare`.
#[derive(Clone, Debug)]
enum Preparing {
    /// Committing offsets. `not_before` is the end of the retry backoff.
    Committing { since: Time, request: Option<u64>, not_before: Time },
    /// The callback is running. Afterwards the member owns `kept`.
    Revoking { kept: Vec<TopicPartition> },
}

/// The progress of `onJoinComplete`.
#[derive(Clone, Debug)]
enum Completing {
    /// Revoking partitions. Afterwards the member owns `assigned`.
    Revoking { assigned: Vec<TopicPartition>, added: Vec<TopicPartition>, has_revoked: bool },
    /// `onPartitionsAssigned` runs.
    Assigning,
}

/// The future of a join.
#[derive(Clone, Debug)]
enum Join {
    None,
    /// JoinGroup or SyncGroup is in flight.
    Sent(Sent),
    /// The member is the leader and must compute the assignment.
    Leading(Rc<Joined>),
    Ready(Vec<TopicPartition>),
    Failed(Failure),
}

/// A request in flight, with the generation and member id in it.
#[derive(Clone, Debug)]
struct Sent {
    request: u64,
    broker: u32,
    deadline: Time,
    generation: i32,
    member: Name,
}

impl Classic {
    pub fn new(plan: &Rc<ConsumerPlan>) -> Classic {
        let (library, assignors) = (plan.settings.member.library, &plan.settings.member.assignors);
        let is_cooperative = !assignors.is_empty() && assignors.iter().all(|one| *one == Assignor::CooperativeSticky);
        Classic {
            plan: Rc::clone(plan),
            emitted_state: ClientMemberState::Unsubscribed,
            library,
            state: State::Unjoined,
            generation: NO_GENERATION,
            member: "".into(),
            protocol: None,
            is_cooperative,
            rejoin_needed: true,
            rejoin_reason: "".into(),
            needs_prepare: true,
            preparing: None,
            join: Join::None,
            completing: None,
            not_before: Time::ZERO,
            join_interval: JoinInterval::new(plan, is_cooperative),
            rebalance: Rebalance::default(),
            heartbeats: Heartbeats::default(),
            is_leader: false,
            group_topics: BTreeSet::new(),
            metadata_snapshot: Snapshot::default(),
            assignment_snapshot: None,
            joined_subscription: None,
            checked_version: 0,
            failed_joins: (Time::ZERO, 0),
            awaited_version: None,
            awaits_stale_metadata: false,
            reported: (NO_GENERATION, "".into()),
            sticky: None,
            cooperative_generation: NO_GENERATION,
            leaving: None,
            lost: None,
        }
    }

    /// The generation and the member id of `groupMetadata()`.
    pub fn group_metadata(&self) -> (i32, Name) {
        self.reported.clone()
    }

    /// Whether the heartbeat thread polls the network.
    pub fn polls_network(&self) -> bool {
        self.heartbeats.is_enabled || self.library == Library::Librdkafka
    }

    /// Whether `close` has no response left to wait for.
    pub fn has_left(&self) -> bool {
        self.leaving.is_none()
    }

    /// Member id, the generation of `groupMetadata()`, and when the next heartbeat is due.
    pub fn view(&self) -> (Name, i32, Option<Time>) {
        let due = self.heartbeats.is_enabled.then_some(self.heartbeats.next);
        (Rc::clone(&self.member), self.reported.0, due)
    }

    /// The state to show.
    pub fn shown_state(&self, subscriptions: &SubscriptionState) -> ClientMemberState {
        match self.state {
            _ if !subscriptions.is_auto_assigned() => ClientMemberState::Unsubscribed,
            _ if self.preparing.is_some() => ClientMemberState::PreparingRebalance,
            State::Unjoined => self.lost.unwrap_or(ClientMemberState::Joining),
            State::Preparing => ClientMemberState::Joining,
            State::Completing => ClientMemberState::CompletingRebalance,
            State::Stable if self.rebalance.is_preparing() => ClientMemberState::PreparingRebalance,
            State::Stable => ClientMemberState::Stable,
        }
    }

    /// The generation and member id to commit with (`sendOffsetCommitRequest`).
    fn member_identity(&self, instance: Option<Name>) -> Result<Identity, Failure> {
        if self.library == Library::Librdkafka {
            return Ok(Identity { generation: self.generation, member: Rc::clone(&self.member), instance });
        }
        let throws = |error: &str, exception: &str, text: &str| {
            Err(Failure { error: KafkaError::new(error, exception, text), is_retriable: false })
        };
        match self.state {
            State::Stable => Ok(Identity { generation: self.generation, member: Rc::clone(&self.member), instance }),
            State::Preparing | State::Completing => throws(
                "REBALANCE_IN_PROGRESS",
                "RebalanceInProgressException",
                "Offset commit cannot be completed since the consumer is undergoing a rebalance for auto partition \
                 assignment. You can try completing the rebalance by calling poll() and then retry the operation.",
            ),
            State::Unjoined => throws(
                "",
                "CommitFailedException",
                "Offset commit cannot be completed since the consumer is not part of an active group for auto \
                 partition assignment; it is likely that the consumer was kicked out of the group.",
            ),
        }
    }

    /// Whether a JoinGroup is pending at the coordinator, which blocks later requests on the connection.
    pub fn waits_for_join(&self) -> bool {
        self.state == State::Preparing && matches!(self.join, Join::Sent(_))
    }

    /// Whether the generation and member id are the same as when a request was sent.
    fn is_unchanged(&self, generation: i32, member: &Name) -> bool {
        self.generation == generation && self.member == *member
    }

    /// `hasGenerationReset`.
    fn has_no_generation(&self) -> bool {
        self.generation == NO_GENERATION
    }

    /// `onJoinPrepare` and `onLeavePrepare`: whether the owned partitions are lost rather than revoked.
    fn has_lost_all(&self) -> bool {
        self.generation == NO_GENERATION || self.member.is_empty()
    }

    /// `requestRejoin`.
    pub fn request_rejoin(&mut self, reason: &str) {
        self.rejoin_needed = true;
        self.rejoin_reason = reason.into();
    }

    /// `resetStateAndRejoin`.
    fn reset(&mut self, reason: &str, resets_member: bool) {
        self.state = State::Unjoined;
        self.generation = NO_GENERATION;
        self.protocol = None;
        if resets_member {
            self.member = "".into();
        }
        self.request_rejoin(reason);
        self.needs_prepare = true;
    }

    /// `onLeavePrepare`: queues the callback that revokes all partitions.
    pub fn prepare_leave(&mut self, subscriptions: &SubscriptionState, thread: &mut ApplicationThread) {
        let owned = subscriptions.owned();
        if !subscriptions.is_auto_assigned() || owned.is_empty() {
            return;
        }
        let is_rebalancing = matches!(self.state, State::Preparing | State::Completing);
        let is_lost = self.has_lost_all() || is_rebalancing;
        let callback = if is_lost { Callback::Lost } else { Callback::Revoked };
        thread.call_back(callback, owned);
    }

    /// `maybeLeaveGroup`: static members stay until their session ends, unless the application says otherwise.
    pub fn leave(
        &mut self,
        operation: Operation,
        reason: &str,
        client: &mut NetworkClient,
        coordinator: &ConsumerCoordinator,
        thread: &ApplicationThread,
        outbox: &mut Outbox,
    ) {
        let is_dynamic = self.plan.settings.member.instance.is_none();
        let leaves = match operation {
            Operation::LeaveGroup => true,
            Operation::Default => is_dynamic,
            Operation::RemainInGroup => false,
        };
        let is_member = self.state != State::Unjoined && !self.member.is_empty();
        let leave = (leaves && is_member).then(|| LeaveGroup {
            group: self.plan.group(),
            members: vec![(Rc::clone(&self.member), self.plan.settings.member.instance.clone())],
            reason: reason.into(),
            sender: Target::Consumer(client.number),
        });
        // `close` waits for every request to the coordinator, even if it sends no LeaveGroup.
        if let Join::Sent(sent) = &self.join
            && self.waits_for_join()
            && thread.is_closing()
        {
            self.leaving = Some((sent.request, sent.broker));
        }
        self.send_leave(leave, client, coordinator, outbox);
        self.reset("consumer pro-actively leaving the group", true);
        // A running callback must return first.
        self.preparing.take_if(|preparing| matches!(preparing, Preparing::Committing { .. }));
        if self.completing.is_none() {
            self.join = Join::None;
        }
    }

    fn send_leave(
        &mut self,
        leave: Option<LeaveGroup>,
        client: &mut NetworkClient,
        coordinator: &ConsumerCoordinator,
        outbox: &mut Outbox,
    ) {
        if let Some((leave, broker)) = leave.zip(coordinator.broker()) {
            let request = client.send(Api::LeaveGroup, broker, Payload::LeaveGroup(leave), true, outbox);
            self.leaving = Some((request, broker));
        }
    }

    /// The JoinGroup timeout: the rebalance timeout plus five seconds.
    fn join_timeout(&self) -> Duration {
        let rebalance = Duration(self.plan.settings.member.poll_interval_max.0 + JOIN_LAPSE.0);
        rebalance.max(self.plan.settings.member.request_timeout)
    }

    /// Emits an event if the state has changed.
    pub fn emit_state(&mut self, subscriptions: &SubscriptionState, outbox: &mut Outbox) {
        let state = self.shown_state(subscriptions);
        let before = std::mem::replace(&mut self.emitted_state, state);
        if before != state {
            emit(GroupEvent::ClientMemberStateChanged { consumer: self.plan.name.clone(), before, state }, outbox);
        }
    }
}

impl GroupMember for Classic {
    fn commit_identity(&self, subscriptions: &SubscriptionState) -> Result<Identity, Failure> {
        if !subscriptions.is_auto_assigned() {
            return Ok(Identity::none());
        }
        self.member_identity(self.plan.settings.member.instance.clone())
    }

    /// Java's session timeout starts again (`Heartbeat.resetSessionTimeout`).
    fn coordinator_found(&mut self, now: Time) {
        if self.library == Library::Java {
            self.heartbeat_received(now);
        }
    }

    fn coordinator_lost(&mut self, broker: u32, now: Time) {
        self.heartbeats_lost(broker, now);
        self.leaving.take_if(|(_, other)| *other == broker);
        if matches!(&self.join, Join::Sent(sent) if sent.broker == broker) {
            self.fail_join(&KafkaError::new("", "DisconnectException", ""));
        }
    }
}
