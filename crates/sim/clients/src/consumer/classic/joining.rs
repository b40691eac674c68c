//! The membership's part of `poll`: prepare, join, and apply the assignment.
//!
//! Follows `ConsumerCoordinator.poll`, `AbstractCoordinator.joinGroupIfNeeded`, `onJoinPrepare` and `onJoinComplete` of
//! Kafka 4.3.1. Nothing here blocks: a step that needs a callback or a response resumes in a later pass.

use std::rc::Rc;

use assignor::client::Assignor;
use config::definitions::libraries::AssignorVariant;
use protocol::error::KafkaError;
use protocol::event::{Api, RefreshReason};
use protocol::group::Callback;
use protocol::ids::{Name, Target, TopicPartition};
use protocol::limits::JOINS_AT_ONCE_MAX;
use protocol::message::group::Subscription;
use protocol::message::{JoinGroup, Payload};
use protocol::time::Time;
use protocol::topic_names::check_name;
use runtime::outbox::Outbox;

use super::{Classic, Completing, Join, Preparing, Sent, State};
use crate::backoff::SHORTEST_PAUSE;
use crate::connections::RETRY;
use crate::consumer::coordinator::ConsumerCoordinator;
use crate::consumer::coordinator::commits::Failure;
use crate::consumer::membership::MemberContext;
use crate::consumer::network_client::NetworkClient;
use crate::consumer::subscriptions::SubscriptionState;
use crate::consumer::thread::ApplicationThread;
use crate::consumer_call::Topics;

impl Classic {
    /// `ConsumerCoordinator.poll`. False while it waits for the group.
    pub fn poll(&mut self, context: &mut MemberContext, outbox: &mut Outbox) -> Result<bool, KafkaError> {
        if !context.subscriptions.is_auto_assigned() {
            return Ok(true);
        }
        if self.plan.settings.member.assignors.is_empty() {
            let text = "User configured partition.assignment.strategy to empty while trying to subscribe for group \
                        protocol to auto assign partitions";
            return Err(KafkaError::new("", "IllegalStateException", text));
        }
        let has_callback_behind = self.preparing.is_some() || self.completing.is_some();
        if !has_callback_behind {
            if let Some(error) = self.heartbeats.failed.take() {
                self.stop_heartbeats();
                return Err(error);
            }
            context.thread.polled = outbox.now();
        }
        self.join_if_needed(context, outbox)
    }

    /// `joinGroupIfNeeded`, without waiting.
    fn join_if_needed(&mut self, context: &mut MemberContext, outbox: &mut Outbox) -> Result<bool, KafkaError> {
        loop {
            if self.completing.is_some() {
                if !self.complete_join(context.subscriptions, context.coordinator, context.thread, outbox) {
                    return Ok(false);
                }
                continue;
            }
            if self.preparing.is_none() && context.coordinator.ensure_ready(context.client, self, outbox).is_none() {
                return Ok(false);
            }
            if !self.rejoin_needed(context.client, context.subscriptions) {
                return Ok(true);
            }
            if self.not_before > outbox.now() || !self.has_fresh_metadata(context.client, context.subscriptions) {
                return Ok(false);
            }
            if self.awaits_invalid_topic_error(context.client, context.subscriptions, context.thread) {
                return Ok(false);
            }
            self.heartbeats.is_alive = true;
            // A member that is fenced during its callback prepares again, because the partitions that it kept are lost.
            while self.needs_prepare || self.preparing.is_some() {
                if !self.prepare_join(context, outbox) {
                    return Ok(false);
                }
            }
            match &self.join {
                Join::None => {
                    if context.coordinator.ensure_ready(context.client, self, outbox).is_none() {
                        return Ok(false);
                    }
                    self.send_join(context, outbox);
                    return Ok(false);
                }
                Join::Sent(_) => return Ok(false),
                Join::Leading(_) => {
                    if !self.assign_group(context.client, context.subscriptions, context.coordinator, outbox) {
                        return Ok(false);
                    }
                }
                Join::Ready(assigned) => {
                    let assigned = assigned.clone();
                    self.begin_completing(assigned, context.subscriptions, context.thread);
                }
                Join::Failed(failure) => {
                    let failure = failure.clone();
                    self.join_failed(failure, outbox)?;
                }
            }
        }
    }

    /// `rejoinNeededOrPending`.
    fn rejoin_needed(&mut self, client: &NetworkClient, subscriptions: &SubscriptionState) -> bool {
        self.check_metadata(client, subscriptions);
        if self.has_metadata_changed() {
            self.request_rejoin_if_necessary("cached metadata has changed");
        }
        let topics = &subscriptions.topics;
        if self.joined_subscription.as_ref().is_some_and(|joined| joined != topics) {
            self.request_rejoin_if_necessary("subscription has changed");
        }
        self.rejoin_needed || !matches!(self.join, Join::None)
    }

    /// Rebootstrapping clears the leader's metadata, which counts as a change. A group therefore rebalances after an
    /// outage of its only broker.
    /// Simplified: a group leader that loses its metadata always triggers a rebalance. Kafka compares the metadata only
    /// after finding the coordinator, and by then a refresh may have hidden the change.
    pub fn rebootstrapped(&mut self) {
        if self.assignment_snapshot.is_some() && !self.plan.is_librdkafka() {
            self.request_rejoin_if_necessary("cached metadata has changed");
        }
    }

    fn request_rejoin_if_necessary(&mut self, reason: &str) {
        if !self.rejoin_needed {
            self.request_rejoin(reason);
        }
    }

    /// A pattern is matched against fresh metadata before each join (`ensureFreshMetadata`).
    fn has_fresh_metadata(&mut self, client: &mut NetworkClient, subscriptions: &SubscriptionState) -> bool {
        let is_pattern = matches!(subscriptions.subscription, Some(Topics::Pattern(_)));
        let is_new = matches!(self.join, Join::None) && self.preparing.is_none();
        if !is_pattern || !is_new {
            return true;
        }
        let version = client.metadata_version;
        match self.awaited_version {
            Some(awaited) => version > awaited,
            None => {
                client.metadata.request(RefreshReason::FirstUse);
                self.awaited_version = Some(version);
                false
            }
        }
    }

    /// Java's first Metadata response arrives before the coordinator is known. If it reports an invalid topic name,
    /// `poll` throws before any JoinGroup request is sent.
    fn awaits_invalid_topic_error(
        &self,
        client: &NetworkClient,
        subscriptions: &SubscriptionState,
        thread: &ApplicationThread,
    ) -> bool {
        let is_first = self.joined_subscription.is_none();
        let is_pending = client.metadata_version == 0 || !thread.failures.is_empty();
        is_first && is_pending && subscriptions.named_topics().any(|name| check_name(name).is_err())
    }

    /// `onJoinPrepare`. Returns whether it has finished.
    fn prepare_join(&mut self, context: &mut MemberContext, outbox: &mut Outbox) -> bool {
        loop {
            match self.preparing.clone() {
                None => {
                    let since = outbox.now();
                    let committing = Preparing::Committing { since, request: None, not_before: since };
                    self.preparing = Some(committing);
                    let holds = self.plan.settings.member.auto_commit.is_some();
                    if holds && !self.is_cooperative {
                        // Stop fetching the partitions that are about to be revoked.
                        context.subscriptions.partitions.values_mut().for_each(|state| state.is_held = true);
                    }
                    if !self.commit_before_join(context.client, context.subscriptions, context.coordinator, outbox) {
                        return false;
                    }
                }
                Some(Preparing::Committing { .. }) => {
                    if !self.is_committed_before_join(
                        context.client,
                        context.subscriptions,
                        context.coordinator,
                        outbox,
                    ) {
                        return false;
                    }
                    self.revoke_before_join(context.subscriptions, context.thread);
                    if context.thread.has_callbacks() {
                        return false;
                    }
                }
                Some(Preparing::Revoking { kept }) => {
                    context.subscriptions.set_assignment(&kept);
                    context.subscriptions.partitions.values_mut().for_each(|state| state.is_held = false);
                    self.is_leader = false;
                    self.group_topics.clear();
                    self.preparing = None;
                    if self.needs_prepare {
                        // Another callback follows, for the partitions that were kept.
                        context.subscriptions.emit_assignment(outbox);
                    }
                    return true;
                }
            }
        }
    }

    /// Sends the commit before a join. Returns false if the join must wait for it.
    fn commit_before_join(
        &mut self,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        coordinator: &mut ConsumerCoordinator,
        outbox: &mut Outbox,
    ) -> bool {
        let retry = outbox.now() + self.plan.settings.member.retry_backoff.first();
        let sent = coordinator.auto_commit_waited(client, subscriptions, self, outbox);
        let Some(Preparing::Committing { request, not_before, .. }) = &mut self.preparing else {
            return true;
        };
        match sent {
            Some(Ok(id)) => {
                *request = Some(id);
                false
            }
            Some(Err(failure)) if failure.is_retriable => {
                *not_before = retry;
                false
            }
            _ => true,
        }
    }

    /// Whether the commit before a join has succeeded, failed permanently or timed out.
    fn is_committed_before_join(
        &mut self,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        coordinator: &mut ConsumerCoordinator,
        outbox: &mut Outbox,
    ) -> bool {
        let now = outbox.now();
        let Some(Preparing::Committing { since, request, not_before }) = self.preparing else { return true };
        if since + self.plan.settings.member.poll_interval_max <= now {
            return true;
        }
        match request {
            Some(id) => match coordinator.commits.take_result(id) {
                None => false,
                Some(Err(failure)) if failure.is_retriable => {
                    let not_before = now + self.plan.settings.member.retry_backoff.first();
                    let committing = Preparing::Committing { since, request: None, not_before };
                    self.preparing = Some(committing);
                    false
                }
                Some(_) => true,
            },
            None if not_before > now => false,
            None if not_before > since => self.commit_before_join(client, subscriptions, coordinator, outbox),
            None => true,
        }
    }

    /// Queues the callback before a join. The eager protocol revokes everything; the cooperative one revokes only
    /// unsubscribed topics.
    fn revoke_before_join(&mut self, subscriptions: &SubscriptionState, thread: &mut ApplicationThread) {
        let owned = subscriptions.owned();
        let (callback, given, kept) = if self.has_lost_all() {
            (Callback::Lost, owned, Vec::new())
        } else if self.is_cooperative {
            let topics = &subscriptions.topics;
            let (kept, given): (_, Vec<_>) = owned.into_iter().partition(|partition| topics.contains(&partition.topic));
            (Callback::Revoked, given, kept)
        } else {
            (Callback::Revoked, owned, Vec::new())
        };
        let is_eager = !self.is_cooperative && callback == Callback::Revoked;
        self.preparing = Some(Preparing::Revoking { kept });
        self.needs_prepare = false;
        if !given.is_empty() || is_eager {
            thread.call_back(callback, given);
        }
    }

    /// `sendJoinGroupRequest`.
    pub(super) fn send_join(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        let MemberContext { client, subscriptions, coordinator, thread } = context;
        let Some(broker) = coordinator.broker() else { return };
        let member = &self.plan.settings.member;
        let payload = Payload::JoinGroup(JoinGroup {
            group: self.plan.group(),
            member: Rc::clone(&self.member),
            instance: member.instance.clone(),
            client_id: Rc::clone(&self.plan.client_id),
            protocol_type: "consumer".into(),
            protocols: self.protocols(subscriptions, &thread.granted(subscriptions)),
            session_timeout: member.session_timeout,
            rebalance_timeout: member.rebalance_timeout,
            can_skip_assignment: !self.plan.is_librdkafka(),
            reason: Rc::clone(&self.rejoin_reason),
            sender: Target::Consumer(client.number),
        });
        let request = client.send(Api::JoinGroup, broker, payload, true, outbox);
        let deadline = outbox.now() + self.join_timeout();
        self.join_interval.joined(outbox.now());
        let topics = subscriptions.topics.clone();
        if self.joined_subscription.as_ref() != Some(&topics) {
            // A new subscription triggers a metadata refresh, which completes before the join does.
            self.metadata_snapshot = self.watched_topics(client, subscriptions);
        }
        self.joined_subscription = Some(topics);
        self.state = State::Preparing;
        self.lost = None;
        self.heartbeats.is_enabled = false;
        self.join = Join::Sent(Sent {
            request,
            broker,
            deadline,
            generation: self.generation,
            member: Rc::clone(&self.member),
        });
        self.emit_state(subscriptions, outbox);
    }

    /// The subscription that the member sends to the leader, for each of its assignors.
    fn protocols(&self, subscriptions: &SubscriptionState, owned: &[TopicPartition]) -> Vec<(Name, Rc<Subscription>)> {
        let subscription = |assignor: &Assignor| {
            let user_data = match assignor {
                Assignor::Sticky => self.sticky.clone().map(|(partitions, generation)| (partitions, Some(generation))),
                Assignor::CooperativeSticky => Some((Vec::new(), Some(self.cooperative_generation))),
                Assignor::Range | Assignor::RoundRobin => None,
            };
            let subscription = Subscription {
                topics: subscriptions.topics.iter().cloned().collect(),
                owned: owned.to_vec(),
                // librdkafka's eager assignors send no generation, so a follower can rejoin without a rebalance.
                generation: if self.plan.is_librdkafka() { self.cooperative_generation } else { self.generation },
                rack: self.plan.settings.rack.clone(),
                user_data,
            };
            (Name::from(self.plan.behavior.protocol_name(*assignor)), Rc::new(subscription))
        };
        self.plan.settings.member.assignors.iter().map(subscription).collect()
    }

    /// Handles a failed join: retries immediately, retries after a backoff, or throws from `poll`.
    fn join_failed(&mut self, failure: Failure, outbox: &mut Outbox) -> Result<(), KafkaError> {
        let exception = failure.error.exception.clone();
        self.join = Join::None;
        let error = failure.error.error.as_str();
        if error != "MEMBER_ID_REQUIRED" {
            self.request_rejoin(&format!("rebalance failed due to {exception}"));
        }
        let is_at_once = matches!(
            error,
            "UNKNOWN_MEMBER_ID" | "ILLEGAL_GENERATION" | "REBALANCE_IN_PROGRESS" | "MEMBER_ID_REQUIRED"
        );
        if is_at_once {
            if !self.may_join_at_once(outbox.now()) {
                // Several requests follow each pause, so it is never shorter than the default backoff.
                self.not_before = outbox.now() + self.plan.settings.member.retry_backoff.first().max(RETRY.first());
            }
            return Ok(());
        }
        if !failure.is_retriable {
            return Err(failure.error);
        }
        self.not_before = outbox.now() + self.plan.settings.member.retry_backoff.first();
        Ok(())
    }

    /// Whether to retry a failed join without a backoff.
    /// Simplified: a consumer retries a failed JoinGroup request without backoff only a few times in a row. This limit
    /// is needed because simulated requests can complete instantly. Kafka's client has no such limit.
    fn may_join_at_once(&mut self, now: Time) -> bool {
        let (last, count) = &mut self.failed_joins;
        *count = if now.since(*last) < SHORTEST_PAUSE { *count + 1 } else { 1 };
        *last = now;
        *count <= JOINS_AT_ONCE_MAX
    }

    /// The start of `onJoinComplete`: revokes the partitions that are no longer assigned.
    fn begin_completing(
        &mut self,
        mut assigned: Vec<TopicPartition>,
        subscriptions: &SubscriptionState,
        thread: &mut ApplicationThread,
    ) {
        if self.has_no_generation() || self.state != State::Stable {
            let reason = "rebalance failed since the generation/state was modified by heartbeat thread before the \
                          rebalance callback triggered";
            self.reset(reason, true);
            self.join = Join::None;
            return;
        }
        self.reported = (self.generation, Rc::clone(&self.member));
        self.awaited_version = None;
        if !self.is_leader {
            self.assignment_snapshot = None;
        }
        let is_cooperative = self.is_cooperative;
        if self.plan.behavior.assignor_variant == AssignorVariant::LeaderTopics {
            assigned.retain(|partition| subscriptions.topics.contains(&partition.topic));
        }
        if !subscriptions.matches_subscription(&assigned) {
            self.request_rejoin("received assignment does not match the current subscription");
            self.end_join();
            return;
        }
        let assigned = ordering::set(assigned);
        let owned = subscriptions.owned();
        let is_new = |partition: &&TopicPartition| !subscriptions.partitions.contains_key(partition);
        let added = assigned.iter().filter(is_new).cloned().collect();
        let revoked: Vec<TopicPartition> =
            owned.into_iter().filter(|partition| is_cooperative && !assigned.contains(partition)).collect();
        let has_revoked = !revoked.is_empty();
        let assigned = assigned.into_iter().collect();
        self.completing = Some(Completing::Revoking { assigned, added, has_revoked });
        if has_revoked {
            thread.call_back(Callback::Revoked, revoked);
        }
    }

    /// Continues `onJoinComplete`. Returns false while a callback is pending.
    fn complete_join(
        &mut self,
        subscriptions: &mut SubscriptionState,
        coordinator: &mut ConsumerCoordinator,
        thread: &mut ApplicationThread,
        outbox: &mut Outbox,
    ) -> bool {
        if thread.has_callbacks() {
            return false;
        }
        match self.completing.take() {
            Some(Completing::Revoking { assigned, added, has_revoked }) => {
                if has_revoked {
                    self.request_rejoin("need to revoke partitions and re-join");
                }
                self.remember_assignment(&assigned);
                coordinator.reschedule_auto_commit(outbox.now());
                subscriptions.set_assignment(&assigned);
                self.completing = Some(Completing::Assigning);
                thread.call_back(Callback::Assigned, added);
                false
            }
            _ => {
                self.end_join();
                true
            }
        }
    }

    /// `ConsumerPartitionAssignor.onAssignment` of the assignor that was chosen.
    pub(super) fn remember_assignment(&mut self, assigned: &[TopicPartition]) {
        let generation = self.reported.0;
        match self.protocol.as_deref().and_then(Assignor::from_name) {
            Some(Assignor::Sticky) => self.sticky = Some((assigned.to_vec(), generation)),
            Some(Assignor::CooperativeSticky) => self.cooperative_generation = generation,
            _ => {}
        }
    }

    /// `resetJoinGroupFuture`: the next join begins with `onJoinPrepare`.
    fn end_join(&mut self) {
        self.join = Join::None;
        self.needs_prepare = true;
    }
}
