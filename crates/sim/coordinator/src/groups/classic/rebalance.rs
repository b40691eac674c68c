//! The join phase of a classic rebalance, and the start of the next generation.
//!
//! Follows `prepareRebalance`, `tryCompleteInitialRebalanceElseSchedule` and `completeClassicGroupJoin` of Kafka
//! 4.3.1's `GroupMetadataManager`.

use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::group::{GroupEvent, GroupState, RemovalReason};
use protocol::ids::Name;
use protocol::record::internal::InternalRecord;
use protocol::time::Duration;

use super::joining::respond_to_join;
use super::member::Member;
use super::requests::respond_to_sync;
use super::{ClassicGroup, JoinTimer};
use crate::groups::effects::{Effects, GroupContext};

impl ClassicGroup {
    /// `maybePrepareRebalanceOrCompleteJoin`.
    pub(super) fn rebalance_or_complete(&mut self, context: &GroupContext, effects: &mut Effects) {
        match self.state {
            GroupState::Empty | GroupState::Stable | GroupState::CompletingRebalance => {
                self.prepare_rebalance(context, effects);
            }
            _ => self.maybe_complete_join(context, effects),
        }
    }

    /// Starts a rebalance. The initial rebalance of an empty group is delayed to let more members join.
    pub(super) fn prepare_rebalance(&mut self, context: &GroupContext, effects: &mut Effects) {
        if self.state == GroupState::CompletingRebalance {
            self.propagate_assignment(Some(&KafkaError::protocol("REBALANCE_IN_PROGRESS")), context, effects);
            self.members.iter_mut().for_each(|member| Rc::make_mut(member).assigned = Rc::new([]));
        }
        self.sync_due = None;
        let is_initial = self.state == GroupState::Empty;
        self.transition(GroupState::PreparingRebalance, context, effects);
        if is_initial {
            let delay = context.settings.initial_delay;
            let remaining = Duration(self.rebalance_timeout().0.saturating_sub(delay.0));
            self.has_newcomer = false;
            self.join = Some(JoinTimer { due: context.now + delay, remaining: Some(remaining) });
        } else if self.have_all_joined() {
            self.complete_join(context, effects);
        } else {
            self.join = Some(JoinTimer { due: context.now + self.rebalance_timeout(), remaining: None });
        }
    }

    /// How much longer than its timer the initial rebalance will wait, because a member has joined in the meantime.
    pub fn initial_delay_extension(&self, delay: Duration) -> Duration {
        match self.join.and_then(|timer| timer.remaining) {
            Some(remaining) if self.has_newcomer => delay.min(remaining),
            _ => Duration::ZERO,
        }
    }

    /// Handles the join timer.
    pub(super) fn join_expired(&mut self, timer: JoinTimer, context: &GroupContext, effects: &mut Effects) {
        match timer.remaining {
            Some(remaining) if self.has_newcomer && remaining > Duration::ZERO => {
                self.has_newcomer = false;
                let delay = context.settings.initial_delay.min(remaining);
                let remaining = Some(Duration(remaining.0 - delay.0));
                self.join = Some(JoinTimer { due: context.now + delay, remaining });
            }
            _ => self.complete_join(context, effects),
        }
    }

    fn have_all_joined(&self) -> bool {
        self.pending.is_empty() && self.members.iter().all(|member| member.joining.is_some())
    }

    /// `maybeCompleteJoinPhase`: completes the phase once all members have joined, except in the initial rebalance.
    pub(super) fn maybe_complete_join(&mut self, context: &GroupContext, effects: &mut Effects) {
        let is_later = self.state == GroupState::PreparingRebalance && self.previous != GroupState::Empty;
        if is_later && self.have_all_joined() {
            self.complete_join(context, effects);
        }
    }

    /// `completeClassicGroupJoin`.
    pub(super) fn complete_join(&mut self, context: &GroupContext, effects: &mut Effects) {
        self.join = None;
        let is_late = |member: &&Rc<Member>| member.joining.is_none() && member.instance.is_none();
        let late: Vec<Name> = self.members.iter().filter(is_late).map(|member| Rc::clone(&member.id)).collect();
        late.iter().for_each(|id| self.remove(id, RemovalReason::RebalanceTimeout, context, effects));
        if !self.elect_joined_leader() && !self.members.is_empty() {
            // Only static members are left, and none has joined again.
            self.join = Some(JoinTimer { due: context.now + self.rebalance_timeout(), remaining: None });
            return;
        }
        self.generation += 1;
        self.unsynced.clear();
        self.protocol = if self.members.is_empty() { None } else { self.select_protocol() };
        self.subscribed = self.subscribed_topics();
        if self.members.is_empty() {
            self.transition(GroupState::Empty, context, effects);
            effects.records.push(InternalRecord::Group(self.record()));
            return;
        }
        self.transition(GroupState::CompletingRebalance, context, effects);
        self.start_generation(context, effects);
    }

    /// Sends the JoinGroup responses and starts the SyncGroup timeout.
    fn start_generation(&mut self, context: &GroupContext, effects: &mut Effects) {
        let ids: Vec<Name> = self.in_map_order().iter().map(|member| Rc::clone(&member.id)).collect();
        effects.events.push(GroupEvent::GenerationStarted {
            broker: context.broker,
            group: Rc::clone(&self.name),
            generation: self.generation,
            protocol: self.protocol.clone().unwrap_or_else(|| "".into()),
            leader: self.leader.clone().unwrap_or_else(|| "".into()),
            members: ids.clone(),
        });
        for id in &ids {
            let joined = self.joined(id, false);
            let member = self.member_mut(id).expect("it was just listed");
            member.is_new = false;
            member.session_ends = Some(context.now + member.session_timeout);
            let requester = member.joining.take();
            requester.iter().for_each(|requester| respond_to_join(effects, requester, id, Ok(joined.clone())));
        }
        self.unsynced = ids;
        self.sync_due = Some(context.now + self.rebalance_timeout());
    }

    /// `maybeElectNewJoinedLeader`: returns whether the group now has a leader that has joined.
    fn elect_joined_leader(&mut self) -> bool {
        let Some(leader) = &self.leader else { return false };
        if self.member(leader).is_some_and(|member| member.joining.is_some()) {
            return true;
        }
        let next = self.in_map_order().into_iter().find(|member| member.joining.is_some());
        let next = next.map(|member| Rc::clone(&member.id));
        let is_there = next.is_some();
        self.leader = next.or_else(|| self.leader.take());
        is_there
    }

    /// Removes a member or a pending member id. A pending JoinGroup fails, so a live client will rejoin.
    pub(super) fn remove(&mut self, id: &str, reason: RemovalReason, context: &GroupContext, effects: &mut Effects) {
        self.pending.retain(|(pending, _)| **pending != *id);
        let Some(index) = self.position(id) else { return };
        let member = self.members.remove(index);
        let unknown = || KafkaError::protocol("UNKNOWN_MEMBER_ID");
        member.joining.iter().for_each(|requester| respond_to_join(effects, requester, &member.id, Err(unknown())));
        member.syncing.iter().for_each(|requester| respond_to_sync(effects, requester, Err(unknown())));
        self.unsynced.retain(|unsynced| **unsynced != *id);
        if self.is_leader(id) {
            self.leader = self.in_map_order().first().map(|member| Rc::clone(&member.id));
        }
        let (group, member) = (Rc::clone(&self.name), Rc::clone(&member.id));
        effects.events.push(GroupEvent::MemberRemoved { broker: context.broker, group, member, reason });
    }

    /// Starts or completes a rebalance after members were removed.
    pub(super) fn after_removal(&mut self, context: &GroupContext, effects: &mut Effects) {
        match self.state {
            GroupState::Stable | GroupState::CompletingRebalance => self.rebalance_or_complete(context, effects),
            GroupState::PreparingRebalance => self.maybe_complete_join(context, effects),
            _ => {}
        }
    }
}
