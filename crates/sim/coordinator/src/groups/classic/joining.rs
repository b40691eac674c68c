//! JoinGroup handling: admits members and triggers rebalances.
//!
//! Follows `GroupMetadataManager.classicGroupJoin` of Kafka 4.3.1.

use std::rc::Rc;

use crate::requester::Requester;
use protocol::error::KafkaError;
use protocol::group::{GroupEvent, GroupState, GroupType, RemovalReason};
use protocol::ids::Name;
use protocol::message::group::{Joined, JoinedMember};
use protocol::message::{JoinGroup, JoinGroupResponse, Payload};
use protocol::record::internal::InternalRecord;

use super::member::Member;
use super::{ClassicGroup, NEW_MEMBER_TIMEOUT};
use crate::groups::effects::{Effects, GroupContext};
use crate::groups::group::{Group, Slot, group_mut};
use crate::groups::serving::tombstone_group;

/// Handles JoinGroup. `uuid` is used to generate a member id if the request has none.
pub(crate) fn join(
    slot: &mut Slot,
    requester: Requester,
    request: &JoinGroup,
    uuid: &str,
    context: &GroupContext,
    effects: &mut Effects,
) {
    let (shortest, longest) = context.settings.session_timeouts;
    if request.session_timeout < shortest || request.session_timeout > longest {
        let nobody = Name::from("");
        return respond_to_join(effects, &requester, &nobody, Err(KafkaError::protocol("INVALID_SESSION_TIMEOUT")));
    }
    // An empty consumer group is replaced.
    if matches!(slot.as_deref(), Some(Group::Consumer(_))) {
        tombstone_group(slot, context, effects);
    }
    let is_new = slot.is_none();
    if is_new {
        if !request.member.is_empty() {
            return respond_to_join(
                effects,
                &requester,
                &request.member,
                Err(KafkaError::protocol("UNKNOWN_MEMBER_ID")),
            );
        }
        *slot = Some(Rc::new(Group::Classic(ClassicGroup::empty(Rc::clone(&request.group), context.now))));
        effects.events.push(GroupEvent::GroupStateChanged {
            broker: context.broker,
            group: Rc::clone(&request.group),
            group_type: GroupType::Classic,
            before: None,
            state: GroupState::Empty,
            epoch: 0,
        });
    }
    let Some(Group::Classic(group)) = group_mut(slot) else { return };
    group.join(requester, request, uuid, context, effects);
    // A new group is persisted even if the request wrote nothing else.
    if is_new && effects.records.is_empty() {
        effects.records.push(InternalRecord::Group(group.record()));
    }
}

pub(super) fn respond_to_join(
    effects: &mut Effects,
    requester: &Requester,
    member: &Name,
    result: Result<Joined, KafkaError>,
) {
    let error = result.as_ref().err().cloned();
    let response = JoinGroupResponse { request: requester.message.id, member: Rc::clone(member), result };
    effects.respond_now(requester.clone(), Payload::JoinGroupResponse(response), error);
}

impl ClassicGroup {
    fn join(
        &mut self,
        requester: Requester,
        request: &JoinGroup,
        uuid: &str,
        context: &GroupContext,
        effects: &mut Effects,
    ) {
        let refusal = if !self.has_room(&request.member, context) {
            self.remove(&request.member, RemovalReason::Left, context, effects);
            "GROUP_MAX_SIZE_REACHED"
        } else if !self.fits(&request.protocol_type, &request.protocols) {
            "INCONSISTENT_GROUP_PROTOCOL"
        } else if request.member.is_empty() {
            return self.join_without_id(requester, request, uuid, context, effects);
        } else if self.is_pending(&request.member) {
            return self.add(Rc::clone(&request.member), requester, request, context, effects);
        } else {
            match self.check_member(&request.member, request.instance.as_ref()) {
                Ok(()) => return self.join_again(requester, request, context, effects),
                Err(error) => return respond_to_join(effects, &requester, &request.member, Err(error)),
            }
        };
        respond_to_join(effects, &requester, &request.member, Err(KafkaError::protocol(refusal)));
    }

    /// `acceptJoiningMember`.
    fn has_room(&self, member: &str, context: &GroupContext) -> bool {
        let known = self.member(member);
        let max = context.settings.size_max as usize;
        match self.state {
            GroupState::PreparingRebalance => {
                let waiting = self.members.iter().filter(|member| member.joining.is_some()).count();
                known.is_some_and(|member| member.joining.is_some()) || waiting < max
            }
            GroupState::CompletingRebalance | GroupState::Stable => known.is_some() || self.members.len() < max,
            _ => true,
        }
    }

    /// Dynamic members get `MEMBER_ID_REQUIRED` and rejoin with their new id. Static members join at once.
    fn join_without_id(
        &mut self,
        requester: Requester,
        request: &JoinGroup,
        uuid: &str,
        context: &GroupContext,
        effects: &mut Effects,
    ) {
        let Some(instance) = &request.instance else {
            let id: Name = format!("{}-{uuid}", request.client_id).into();
            self.pending.push((Rc::clone(&id), context.now + request.session_timeout));
            return respond_to_join(effects, &requester, &id, Err(KafkaError::protocol("MEMBER_ID_REQUIRED")));
        };
        let id: Name = format!("{instance}-{uuid}").into();
        match self.static_member(instance).map(|known| Rc::clone(&known.id)) {
            Some(before) => self.replace(&before, id, requester, request, context, effects),
            None => self.add(id, requester, request, context, effects),
        }
    }

    /// `addMemberThenRebalanceOrCompleteJoin`.
    fn add(
        &mut self,
        id: Name,
        requester: Requester,
        request: &JoinGroup,
        context: &GroupContext,
        effects: &mut Effects,
    ) {
        if self.state == GroupState::PreparingRebalance && self.previous == GroupState::Empty {
            self.has_newcomer = true;
        }
        if self.members.is_empty() {
            self.protocol_type = Some(Rc::clone(&request.protocol_type));
        }
        self.leader.get_or_insert_with(|| Rc::clone(&id));
        self.pending.retain(|(pending, _)| *pending != id);
        let member = Member::new(Rc::clone(&id), request, requester, context.now + NEW_MEMBER_TIMEOUT);
        self.members.push(Rc::new(member));
        effects.events.push(GroupEvent::MemberJoined {
            broker: context.broker,
            group: Rc::clone(&self.name),
            member: id,
            client: Rc::clone(&request.client_id),
            instance: request.instance.clone(),
        });
        self.rebalance_or_complete(context, effects);
    }

    /// Handles JoinGroup from an existing member.
    fn join_again(&mut self, requester: Requester, request: &JoinGroup, context: &GroupContext, effects: &mut Effects) {
        let id = &request.member;
        let member = self.member_mut(id).expect("it was just checked");
        let is_same = member.protocols == request.protocols;
        let is_current = match self.state {
            GroupState::CompletingRebalance => is_same,
            // The leader's JoinGroup always triggers a rebalance, because it may have seen metadata changes.
            GroupState::Stable => is_same && !self.is_leader(id),
            GroupState::PreparingRebalance => false,
            _ => return respond_to_join(effects, &requester, id, Err(KafkaError::protocol("UNKNOWN_MEMBER_ID"))),
        };
        if is_current {
            let joined = self.joined(id, false);
            return respond_to_join(effects, &requester, id, Ok(joined));
        }
        self.member_mut(id).expect("it was just checked").update(request, requester);
        self.rebalance_or_complete(context, effects);
    }

    /// `updateStaticMemberThenRebalanceOrCompleteJoin`: a new process has taken over the instance id.
    fn replace(
        &mut self,
        before: &Name,
        id: Name,
        requester: Requester,
        request: &JoinGroup,
        context: &GroupContext,
        effects: &mut Effects,
    ) {
        let index = self.position(before).expect("it was just found");
        let old = Rc::unwrap_or_clone(self.members.remove(index));
        let fenced = || KafkaError::protocol("FENCED_INSTANCE_ID");
        old.joining.iter().for_each(|requester| respond_to_join(effects, requester, before, Err(fenced())));
        old.syncing.iter().for_each(|requester| super::requests::respond_to_sync(effects, requester, Err(fenced())));
        let previous_leader = self.leader.clone().unwrap_or_default();
        if self.is_leader(before) {
            self.leader = Some(Rc::clone(&id));
        }
        self.unsynced.iter_mut().filter(|unsynced| *unsynced == before).for_each(|unsynced| *unsynced = Rc::clone(&id));
        let (group, member) = (Rc::clone(&self.name), Rc::clone(before));
        let (broker, reason) = (context.broker, RemovalReason::Replaced);
        effects.events.push(GroupEvent::MemberRemoved { broker, group: Rc::clone(&group), member, reason });
        let (client, instance) = (Rc::clone(&old.client), old.instance.clone());
        effects.events.push(GroupEvent::MemberJoined { broker, group, member: Rc::clone(&id), client, instance });
        let session_ends = Some(context.now + old.session_timeout);
        let mut member = Member { id: Rc::clone(&id), joining: None, syncing: None, session_ends, ..old };
        member.update(request, requester);
        self.members.push(Rc::new(member));
        match self.state {
            GroupState::Stable if self.protocol == self.select_protocol() => {
                self.stay_stable(&id, previous_leader, request.can_skip_assignment, effects)
            }
            GroupState::Stable => self.rebalance_or_complete(context, effects),
            // The leader may have assigned to the old id already.
            GroupState::CompletingRebalance => self.prepare_rebalance(context, effects),
            _ => self.maybe_complete_join(context, effects),
        }
    }

    /// Lets a static member rejoin without a rebalance when nothing else has changed.
    fn stay_stable(&mut self, id: &Name, previous_leader: Name, can_skip_assignment: bool, effects: &mut Effects) {
        effects.records.push(InternalRecord::Group(self.record()));
        let mut joined = self.joined(id, can_skip_assignment && self.is_leader(id));
        if !can_skip_assignment {
            // Before JoinGroup v9, a leader cannot be told to skip the assignment. Its old id keeps it from leading.
            joined.leader = previous_leader;
            joined.members.clear();
        }
        let requester = self.member_mut(id).and_then(|member| member.joining.take());
        // This response waits until its record is committed.
        requester.iter().for_each(|requester| {
            let response =
                JoinGroupResponse { request: requester.message.id, member: Rc::clone(id), result: Ok(joined.clone()) };
            effects.respond(requester.clone(), Payload::JoinGroupResponse(response), None);
        });
    }

    /// A member's JoinGroup result for the current generation.
    pub(super) fn joined(&self, id: &str, skip_assignment: bool) -> Joined {
        let protocol = self.protocol.clone().unwrap_or_else(|| "".into());
        let member = |member: &&Rc<Member>| JoinedMember {
            member: Rc::clone(&member.id),
            instance: member.instance.clone(),
            subscription: member.subscription(&protocol).map(Rc::clone).unwrap_or_default(),
        };
        let members = if self.is_leader(id) { self.in_map_order().iter().map(member).collect() } else { Vec::new() };
        let leader = self.leader.clone().unwrap_or_else(|| "".into());
        Joined { generation: self.generation, protocol, leader, members, skip_assignment }
    }
}
