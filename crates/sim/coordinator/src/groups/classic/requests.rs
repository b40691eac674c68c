//! SyncGroup, Heartbeat and LeaveGroup of a classic group, and its timers.
//!
//! Follows `classicGroupSync`, `classicGroupHeartbeat`, `classicGroupLeave` and `expireClassicGroupMemberHeartbeat` of
//! Kafka 4.3.1's `GroupMetadataManager`.

use std::rc::Rc;

use crate::requester::Requester;
use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::group::{GroupEvent, GroupState, RemovalReason};
use protocol::ids::{Name, TopicPartition};
use protocol::message::{Heartbeat, LeaveGroup, Payload, SyncGroup};
use protocol::record::internal::InternalRecord;

use super::ClassicGroup;
use crate::groups::effects::{Effects, GroupContext, LeaderAssignment};
use crate::groups::group::{Group, Slot, group_mut};

fn classic(slot: &mut Slot) -> Option<&mut ClassicGroup> {
    match group_mut(slot) {
        Some(Group::Classic(group)) => Some(group),
        _ => None,
    }
}

pub(super) fn respond_to_sync(
    effects: &mut Effects,
    requester: &Requester,
    result: Result<Vec<TopicPartition>, KafkaError>,
) {
    let error = result.as_ref().err().cloned();
    effects.respond_now(requester.clone(), Payload::SyncGroupResponse { request: requester.message.id, result }, error);
}

pub fn sync(slot: &mut Slot, requester: Requester, request: &SyncGroup, context: &GroupContext, effects: &mut Effects) {
    let checked = match classic(slot) {
        None => Err(KafkaError::protocol("UNKNOWN_MEMBER_ID")),
        Some(group) => group.check_sync(request).map(|()| group),
    };
    match checked {
        Ok(group) => group.sync(requester, request, context, effects),
        Err(error) => respond_to_sync(effects, &requester, Err(error)),
    }
}

/// Called when the leader's assignment is committed or its write fails. Ignored if another rebalance has started.
pub fn assignment_settled(
    slot: &mut Slot,
    assignment: &LeaderAssignment,
    error: Option<&KafkaError>,
    context: &GroupContext,
    effects: &mut Effects,
) {
    let Some(group) = classic(slot) else { return };
    if group.state != GroupState::CompletingRebalance || group.generation != assignment.generation {
        return;
    }
    group.assign(assignment);
    group.propagate_assignment(error, context, effects);
    match error {
        None => group.transition(GroupState::Stable, context, effects),
        Some(_) => group.prepare_rebalance(context, effects),
    }
}

pub fn heartbeat(
    slot: &mut Slot,
    requester: Requester,
    request: &Heartbeat,
    context: &GroupContext,
    effects: &mut Effects,
) {
    let result = match classic(slot) {
        None => Err(KafkaError::protocol("UNKNOWN_MEMBER_ID")),
        Some(group) => group.heartbeat(request, context),
    };
    let error = result.as_ref().err().cloned();
    effects.respond(requester.clone(), Payload::HeartbeatResponse { request: requester.message.id, result }, error);
}

pub fn leave(
    slot: &mut Slot,
    requester: Requester,
    request: &LeaveGroup,
    context: &GroupContext,
    effects: &mut Effects,
) {
    let result = match classic(slot) {
        None => Err(KafkaError::protocol("UNKNOWN_MEMBER_ID")),
        Some(group) => Ok(group.leave(request, context, effects)),
    };
    let error = match &result {
        Err(error) => Some(error.clone()),
        Ok(results) => results.iter().find_map(|result| result.as_ref().err().cloned()),
    };
    effects.respond(requester.clone(), Payload::LeaveGroupResponse { request: requester.message.id, result }, error);
}

/// Handles the group's expired timers.
pub fn expire(slot: &mut Slot, context: &GroupContext, effects: &mut Effects) {
    let Some(group) = classic(slot) else { return };
    if let Some(timer) = group.join.take_if(|timer| timer.due <= context.now) {
        group.join_expired(timer, context, effects);
    }
    if group.sync_due.take_if(|due| *due <= context.now).is_some() {
        group.sync_expired(context, effects);
    }
    group.expire_sessions(context, effects);
}

impl ClassicGroup {
    /// `validateSyncGroup`.
    fn check_sync(&self, request: &SyncGroup) -> Result<(), KafkaError> {
        self.check_member(&request.member, request.instance.as_ref())?;
        if request.generation != self.generation {
            return Err(KafkaError::protocol("ILLEGAL_GENERATION"));
        }
        let differs = |sent: &Name, own: &Option<Name>| !sent.is_empty() && own.as_ref() != Some(sent);
        if differs(&request.protocol_type, &self.protocol_type) || differs(&request.protocol, &self.protocol) {
            return Err(KafkaError::protocol("INCONSISTENT_GROUP_PROTOCOL"));
        }
        Ok(())
    }

    fn sync(&mut self, requester: Requester, request: &SyncGroup, context: &GroupContext, effects: &mut Effects) {
        let refusal = match self.state {
            GroupState::PreparingRebalance => "REBALANCE_IN_PROGRESS",
            GroupState::CompletingRebalance => return self.await_assignment(requester, request, context, effects),
            GroupState::Stable => {
                self.has_synced(&request.member);
                self.keep_alive(&request.member, context.now);
                let assigned = self.member(&request.member).map(|member| member.assigned.to_vec());
                return respond_to_sync(effects, &requester, Ok(assigned.unwrap_or_default()));
            }
            _ => "UNKNOWN_MEMBER_ID",
        };
        respond_to_sync(effects, &requester, Err(KafkaError::protocol(refusal)));
    }

    fn has_synced(&mut self, member: &str) {
        if let Some(index) = self.unsynced.iter().position(|unsynced| **unsynced == *member) {
            self.unsynced.remove(index);
        }
        if self.unsynced.is_empty() {
            self.sync_due = None;
        }
    }

    /// Parks a SyncGroup request. The leader's assignment is written, and takes effect once it is committed.
    fn await_assignment(
        &mut self,
        requester: Requester,
        request: &SyncGroup,
        context: &GroupContext,
        effects: &mut Effects,
    ) {
        if let Some(member) = self.member_mut(&request.member) {
            member.syncing = Some(requester);
        }
        self.has_synced(&request.member);
        if !self.is_leader(&request.member) {
            return;
        }
        let mut partitions = LiteMap::new_vec();
        for (id, own) in request.assignments.iter() {
            partitions.insert(Rc::clone(id), own.as_slice().into());
        }
        let brought = LeaderAssignment { group: Rc::clone(&self.name), generation: self.generation, partitions };
        let mut written = self.clone();
        written.assign(&brought);
        effects.records.push(InternalRecord::Group(written.record()));
        effects.assignment = Some(brought);
        effects.events.push(GroupEvent::AssignmentMade {
            broker: context.broker,
            group: Rc::clone(&self.name),
            epoch: self.generation,
            assignor: self.protocol.clone().unwrap_or_else(|| "".into()),
            assignment: written.members.iter().map(|one| (Rc::clone(&one.id), one.assigned.to_vec())).collect(),
            topics: self.subscribed.iter().flatten().cloned().collect(),
        });
    }

    fn assign(&mut self, assignment: &LeaderAssignment) {
        for member in self.members.iter_mut().map(Rc::make_mut) {
            member.assigned = assignment.partitions.get(&member.id).cloned().unwrap_or_default();
        }
    }

    /// `propagateAssignment`: responds to every pending SyncGroup request.
    pub(super) fn propagate_assignment(
        &mut self,
        error: Option<&KafkaError>,
        context: &GroupContext,
        effects: &mut Effects,
    ) {
        for member in self.members.iter_mut().filter(|member| member.syncing.is_some()) {
            let member = Rc::make_mut(member);
            member.session_ends = Some(context.now + member.session_timeout);
            let requester = member.syncing.take();
            let result = || error.cloned().map_or_else(|| Ok(member.assigned.to_vec()), Err);
            requester.iter().for_each(|requester| respond_to_sync(effects, requester, result()));
        }
    }

    /// Removes the members that did not send SyncGroup in time.
    fn sync_expired(&mut self, context: &GroupContext, effects: &mut Effects) {
        let is_synced = self.unsynced.is_empty();
        if is_synced || !matches!(self.state, GroupState::CompletingRebalance | GroupState::Stable) {
            return;
        }
        for id in std::mem::take(&mut self.unsynced) {
            self.remove(&id, RemovalReason::NeverSynced, context, effects);
        }
        self.prepare_rebalance(context, effects);
    }

    fn heartbeat(&mut self, request: &Heartbeat, context: &GroupContext) -> Result<(), KafkaError> {
        self.check_member(&request.member, request.instance.as_ref())?;
        if request.generation != self.generation {
            return Err(KafkaError::protocol("ILLEGAL_GENERATION"));
        }
        match self.state {
            GroupState::PreparingRebalance => {
                self.keep_alive(&request.member, context.now);
                Err(KafkaError::protocol("REBALANCE_IN_PROGRESS"))
            }
            GroupState::CompletingRebalance | GroupState::Stable => {
                self.keep_alive(&request.member, context.now);
                Ok(())
            }
            _ => Err(KafkaError::protocol("UNKNOWN_MEMBER_ID")),
        }
    }

    fn leave(
        &mut self,
        request: &LeaveGroup,
        context: &GroupContext,
        effects: &mut Effects,
    ) -> Vec<Result<(), KafkaError>> {
        let mut results = Vec::new();
        for (member, instance) in &request.members {
            let found = if member.is_empty() {
                // The Admin client removes static members by their instance ids.
                let known = instance.as_ref().and_then(|instance| self.static_member(instance));
                let known = known.map(|known| (Rc::clone(&known.id), RemovalReason::ByAdmin));
                known.ok_or_else(|| KafkaError::protocol("UNKNOWN_MEMBER_ID"))
            } else if self.is_pending(member) {
                Ok((Rc::clone(member), RemovalReason::Left))
            } else {
                self.check_member(member, instance.as_ref()).map(|()| (Rc::clone(member), RemovalReason::Left))
            };
            results.push(found.map(|(id, reason)| self.remove(&id, reason, context, effects)));
        }
        if results.iter().any(Result::is_ok) {
            self.after_removal(context, effects);
        }
        results
    }

    /// Expires sessions one at a time.
    fn expire_sessions(&mut self, context: &GroupContext, effects: &mut Effects) {
        let now = context.now;
        let unused: Vec<Name> =
            self.pending.iter().filter(|(_, ends)| *ends <= now).map(|(id, _)| Rc::clone(id)).collect();
        for id in unused {
            self.pending.retain(|(pending, _)| *pending != id);
            self.maybe_complete_join(context, effects);
        }
        let is_over = |member: &&Rc<super::member::Member>| member.session_ends.is_some_and(|ends| ends <= now);
        let over: Vec<Name> = self.members.iter().filter(is_over).map(|member| Rc::clone(&member.id)).collect();
        for id in over {
            let Some(member) = self.member_mut(&id) else { continue };
            // An earlier removal may have started a generation, which restarts the sessions.
            let Some(_) = member.session_ends.take_if(|ends| *ends <= now) else { continue };
            if !member.is_waiting() {
                self.remove(&id, RemovalReason::SessionExpired, context, effects);
                self.after_removal(context, effects);
            }
        }
    }
}
