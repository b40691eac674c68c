//! Rebalancing with the classic protocol, as librdkafka's main thread performs it.
//!
//! Follows `rdkafka_cgrp.c` of librdkafka 2.16.0. The requests are the same as in the Java client. The main thread
//! sends them whether or not the application polls, and waits only for rebalance callbacks. See
//! `main_thread/leaving.rs` for how a member leaves the group.
//!
//! The following surprising cases are deliberate, because the real library behaves the same way:
//! * If a callback is queued when the poll interval expires, the callback runs before `_MAX_POLL_EXCEEDED` is reported.
//!   `on_lost` follows for the remaining partitions, possibly as late as the session timeout.
//! * `close()` runs a queued callback. An eager dynamic member has already left by then, so its last commit fails.
//! * After partitions are added, each member rejoins at its own next periodic metadata refresh. If a cooperative
//!   `on_revoke` is queued at that time, the member ignores later rebalances and is removed from the group.
//! * A member keeps the partitions of a deleted topic until the next periodic refresh or rebalance. If the topic is
//!   created again before then, the member continues to read it.

mod leaving;

use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::RefreshReason;
use protocol::group::Callback;
use protocol::ids::TopicPartition;
use protocol::time::Time;
use runtime::outbox::Outbox;

use super::{Classic, Join, NO_GENERATION, State};
use crate::consumer::coordinator::commits::Failure;
use crate::consumer::membership::MemberContext;
use crate::consumer::thread::ApplicationThread;

/// The rebalance state of a librdkafka group member.
#[derive(Clone, Debug, Default)]
pub(super) struct Rebalance {
    phase: Phase,
    /// Whether an eager member has an assignment to revoke. An empty assignment must be revoked too.
    has_assignment: bool,
    /// The partitions to assign to a cooperative member after it has finished revoking partitions.
    added: Option<Vec<TopicPartition>>,
    /// Whether a cooperative member rejoins the group after its rebalance callback.
    rejoins: bool,
    /// Whether heartbeats are stopped. They stop after a poll timeout, until the member rejoins.
    is_silent: bool,
}

/// librdkafka's join states.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Phase {
    /// The member will join as soon as possible. Responses to an earlier join are discarded.
    #[default]
    Init,
    /// The member has sent JoinGroup and has not received the SyncGroup response yet.
    Joining,
    AwaitsAssign,
    AwaitsRevoke,
    /// The member is waiting for the offsets of its revoked partitions to be committed.
    Unassigning,
    Steady,
}

impl Rebalance {
    pub fn is_joining(&self) -> bool {
        self.phase == Phase::Joining
    }

    /// Returns whether the member is revoking partitions before it joins.
    pub fn is_preparing(&self) -> bool {
        matches!(self.phase, Phase::AwaitsRevoke | Phase::Unassigning) && self.added.is_none()
    }

    fn awaits_callback(&self) -> bool {
        matches!(self.phase, Phase::AwaitsAssign | Phase::AwaitsRevoke)
    }
}

impl Classic {
    /// Runs one iteration of librdkafka's main thread.
    pub fn run_main_thread(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        if !context.subscriptions.is_auto_assigned() || context.thread.library.has_failed || context.thread.is_leaving()
        {
            return self.stop_heartbeats();
        }
        let now = outbox.now();
        self.join_interval.run(now);
        let has_coordinator = context.coordinator.ensure_ready(context.client, self, outbox).is_some();
        self.continue_join(context, outbox);
        if self.is_unassigning() && !context.coordinator.commits.has_auto() {
            self.unassigned(context.thread);
        }
        if self.is_steady() && self.heartbeats.session_ends <= now {
            self.session_timed_out(context, outbox);
        }
        self.watch_topics(context);
        if self.rebalance.phase == Phase::Init && has_coordinator {
            self.join_when_allowed(context, outbox);
        }
        let beats = (self.is_steady() || self.rebalance.awaits_callback()) && !self.rebalance.is_silent;
        (self.heartbeats.is_alive, self.heartbeats.is_enabled) = (true, beats);
        if beats && self.heartbeats.next <= now && self.heartbeats.sent.is_empty() {
            self.send_heartbeat(context.client, context.coordinator, outbox);
        }
    }

    /// Whether a librdkafka member is neither joining nor waiting for a callback.
    pub fn is_steady(&self) -> bool {
        self.rebalance.phase == Phase::Steady
    }

    /// Returns whether a librdkafka member is waiting for the offset commit of its revoked partitions. The member does
    /// not fetch during this wait.
    pub fn is_unassigning(&self) -> bool {
        self.rebalance.phase == Phase::Unassigning
    }

    /// Whether the member rebalances eagerly, which means that each callback replaces the whole assignment.
    pub fn is_eager(&self) -> bool {
        !self.is_cooperative
    }

    fn is_rebalancing(&self) -> bool {
        let is_busy = match self.rebalance.phase {
            Phase::Init | Phase::Steady => false,
            Phase::Joining => !self.member.is_empty() || self.state == State::Completing,
            Phase::AwaitsAssign | Phase::AwaitsRevoke | Phase::Unassigning => true,
        };
        is_busy || self.rebalance.added.is_some() || self.rebalance.rejoins
    }

    fn join_when_allowed(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        if context.subscriptions.topics.is_empty() && !context.subscriptions.unavailable.is_empty() {
            // If none of the subscribed topics exist, the member keeps requesting metadata for them.
            context.client.metadata.request(RefreshReason::Error);
        }
        let library = &context.thread.library;
        let waits = library.is_late || library.has_failed || context.subscriptions.topics.is_empty();
        if waits || matches!(self.join, Join::Sent(_)) || self.not_before > outbox.now() {
            return;
        }
        context.subscriptions.find_topics(true, context.client, context.thread, outbox);
        if context.subscriptions.topics.is_empty() {
            return;
        }
        (self.rebalance.phase, self.rebalance.is_silent) = (Phase::Joining, false);
        self.send_join(context, outbox);
    }

    fn rejoin(&mut self, not_before: Time) {
        (self.rebalance.phase, self.not_before) = (Phase::Init, not_before);
    }

    fn rejoin_at_once(&mut self) {
        self.rejoin(Time::ZERO);
    }

    /// Acts on a JoinGroup or SyncGroup response.
    fn continue_join(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        if matches!(self.join, Join::None | Join::Sent(_)) {
            return;
        }
        if self.rebalance.is_joining() {
            self.assign_group(context.client, context.subscriptions, context.coordinator, outbox);
        }
        match std::mem::replace(&mut self.join, Join::None) {
            _ if !self.rebalance.is_joining() => {}
            Join::Ready(assigned) => {
                self.heartbeat_received(outbox.now());
                self.take_assignment(assigned, context);
            }
            Join::Failed(failure) => self.retry_join(&failure, context, outbox),
            pending => self.join = pending,
        }
    }

    fn take_assignment(&mut self, assigned: Vec<TopicPartition>, context: &mut MemberContext) {
        self.reported = (self.generation, Rc::clone(&self.member));
        self.remember_assignment(&assigned);
        self.rebalance.rejoins = false;
        let mut added = ordering::set(assigned);
        let mut revoked = if self.is_cooperative { context.thread.granted(context.subscriptions) } else { Vec::new() };
        revoked.retain(|partition| !added.remove(partition));
        let added = added.into_iter().collect();
        if revoked.is_empty() {
            self.await_callback(Callback::Assigned, added, context.thread);
        } else {
            self.rebalance.added = Some(added);
            self.await_callback(Callback::Revoked, revoked, context.thread);
        }
    }

    fn retry_join(&mut self, failure: &Failure, context: &mut MemberContext, outbox: &mut Outbox) {
        let (now, error, is_sync) = (outbox.now(), failure.error.error.as_str(), self.state == State::Completing);
        self.rejoin(self.join_interval.after_failure(now));
        match error {
            "MEMBER_ID_REQUIRED" => self.rejoin_at_once(),
            "UNKNOWN_MEMBER_ID" => self.member = "".into(),
            "ILLEGAL_GENERATION" => self.generation = NO_GENERATION,
            "REBALANCE_IN_PROGRESS" => {}
            _ if failure.is_retriable => {}
            _ => context.thread.join_refused(&failure.error),
        }
        if !is_sync && !matches!(error, "MEMBER_ID_REQUIRED" | "") {
            self.not_before = self.join_interval.after_refusal(now);
        }
        let unknown = if is_sync { "UNKNOWN_MEMBER_ID" } else { "MEMBER_ID_REQUIRED" };
        if self.is_cooperative && (error == unknown || error == "ILLEGAL_GENERATION") {
            self.revoke_all(Callback::Lost, context);
        }
    }

    fn await_callback(&mut self, callback: Callback, partitions: Vec<TopicPartition>, thread: &mut ApplicationThread) {
        let is_assigned = callback == Callback::Assigned;
        self.rebalance.phase = if is_assigned { Phase::AwaitsAssign } else { Phase::AwaitsRevoke };
        self.rebalance.has_assignment = is_assigned;
        thread.call_back(callback, partitions);
    }

    /// Continues the rebalance after a callback, when the language binding has called `assign` or `unassign`.
    pub fn callback_returned(&mut self, callback: Callback) {
        match (self.rebalance.phase, callback) {
            (Phase::AwaitsAssign, Callback::Assigned) if self.rebalance.rejoins => {
                self.rebalance.rejoins = false;
                self.rejoin_at_once();
            }
            (Phase::AwaitsAssign, Callback::Assigned) => self.rebalance.phase = Phase::Steady,
            (Phase::AwaitsRevoke, Callback::Revoked | Callback::Lost) => self.rebalance.phase = Phase::Unassigning,
            _ => {}
        }
    }

    fn unassigned(&mut self, thread: &mut ApplicationThread) {
        self.rebalance.rejoins = self.rebalance.added.is_some();
        match self.rebalance.added.take() {
            Some(added) => {
                self.request_rejoin("need to revoke partitions and re-join");
                self.await_callback(Callback::Assigned, added, thread);
            }
            None => self.rejoin_at_once(),
        }
    }

    /// Revokes all partitions and rejoins the group.
    fn revoke_all(&mut self, callback: Callback, context: &mut MemberContext) {
        let granted = context.thread.granted(context.subscriptions);
        if self.is_cooperative && granted.is_empty() {
            self.rebalance.phase = Phase::Init;
        } else if self.is_cooperative || (self.rebalance.has_assignment && !self.rebalance.awaits_callback()) {
            self.await_callback(callback, granted, context.thread);
        } else {
            self.rejoin_at_once();
        }
    }

    /// Rejoins if the subscription has changed, or if a periodic metadata refresh shows different partition counts.
    /// Every member rejoins, even if the leader has already assigned the new partitions.
    ///
    /// A refresh does not wait for a queued callback, so a cooperative member can rejoin before it revokes partitions.
    /// The member then stays in the rebalancing state permanently and ignores its group, as the real client does.
    fn watch_topics(&mut self, context: &mut MemberContext) {
        let Some(joined) = &self.joined_subscription else { return };
        let topics = &context.subscriptions.topics;
        let is_subscription_new = !self.is_rebalancing() && joined != topics;
        let refreshes = context.client.periodic_refreshes;
        if std::mem::replace(&mut self.checked_version, refreshes) == refreshes && !is_subscription_new {
            return;
        }
        let watched = self.watched_topics(context.client, context.subscriptions);
        if watched == self.metadata_snapshot && !is_subscription_new {
            return;
        }
        (self.metadata_snapshot, self.joined_subscription) = (watched, Some(topics.clone()));
        self.request_rejoin(if is_subscription_new {
            "subscription has changed"
        } else {
            "cached metadata has changed"
        });
        if self.is_eager() {
            return self.revoke_all(Callback::Revoked, context);
        }
        let mut dropped = context.thread.granted(context.subscriptions);
        dropped.retain(|partition| !topics.contains(&partition.topic));
        if dropped.is_empty() {
            return self.rejoin_at_once();
        }
        let is_deleted = dropped.iter().any(|partition| context.subscriptions.unavailable.contains(&partition.topic));
        self.await_callback(if is_deleted { Callback::Lost } else { Callback::Revoked }, dropped, context.thread);
    }

    /// Handles a Heartbeat error. A member that waits for a callback does not act on a new rebalance.
    pub(super) fn heartbeat_refused(&mut self, error: &KafkaError, context: &mut MemberContext, outbox: &mut Outbox) {
        match error.error.as_str() {
            _ if matches!(self.rebalance.phase, Phase::Init | Phase::Joining) || context.thread.is_leaving() => {}
            "COORDINATOR_NOT_AVAILABLE" | "NOT_COORDINATOR" => context.coordinator.mark_unknown(self, outbox),
            "REBALANCE_IN_PROGRESS" => {
                self.heartbeat_received(outbox.now());
                if self.is_rebalancing() {
                    return;
                }
                self.request_rejoin("group is already rebalancing");
                if self.is_cooperative {
                    self.rejoin(self.join_interval.earliest());
                } else {
                    self.revoke_all(Callback::Revoked, context);
                }
            }
            "FENCED_INSTANCE_ID" => self.instance_fenced(error, context),
            _ => self.membership_refused("HEARTBEAT", error, context, outbox),
        }
    }
}
