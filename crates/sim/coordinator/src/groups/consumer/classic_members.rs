//! JoinGroup, SyncGroup, Heartbeat and LeaveGroup from classic members of a consumer group.
//!
//! Follows `classicGroupJoinToConsumerGroup` and related methods of Kafka 4.3.1's `GroupMetadataManager`. There is no
//! leader, and members advance independently: each one's generation is its member epoch.

use std::rc::Rc;

use crate::requester::Requester;
use assignor::Uuid;
use ordering::Order;
use protocol::error::KafkaError;
use protocol::group::{MemberState, RemovalReason};
use protocol::ids::{Name, TopicPartition};
use protocol::message::group::Joined;
use protocol::message::{Heartbeat, JoinGroup, JoinGroupResponse, LeaveGroup, Payload, SyncGroup};
use protocol::record::internal::{InternalRecord, MemberValue};

use super::checks::{full, unknown_member};
use super::converting::{consumer, downgrade_if_due};
use super::indexes::new_member;
use super::target::sorted;
use super::{ConsumerGroup, Member};
use crate::groups::classic::{self, CONSUMER, ClassicGroup, HOST};
use crate::groups::effects::{Effects, GroupContext};
use crate::groups::group::{Group, Slot};

/// Handles JoinGroup. `uuid` is used to generate a missing member id. An empty group becomes a classic group.
pub(crate) fn classic_join(
    slot: &mut Slot,
    requester: Requester,
    request: &JoinGroup,
    uuid: &str,
    context: &GroupContext<'_>,
    effects: &mut Effects,
) {
    let (shortest, longest) = context.settings.session_timeouts;
    let Some(group) = consumer(slot).filter(|group| !group.members.is_empty()) else {
        return classic::join(slot, requester, request, uuid, context, effects);
    };
    let id = if request.member.is_empty() { short(uuid) } else { Rc::clone(&request.member) };
    let (member, result) = if request.session_timeout < shortest || request.session_timeout > longest {
        (Name::from(""), Err(KafkaError::protocol("INVALID_SESSION_TIMEOUT")))
    } else {
        let result = group.classic_join(&id, request, context, effects);
        (id, result)
    };
    downgrade_by_replacing(slot, context, effects);
    let error = result.as_ref().err().cloned();
    let response = JoinGroupResponse { request: requester.message.id, member, result };
    effects.respond(requester, Payload::JoinGroupResponse(response), error);
}

/// Converts a UUID to Kafka's base64 form.
fn short(uuid: &str) -> Name {
    let digits: String = uuid.chars().filter(|digit| *digit != '-').collect();
    let half = |text: Option<&str>| text.and_then(|text| u64::from_str_radix(text, 16).ok()).unwrap_or_default();
    let (most_significant, least_significant) = (half(digits.get(..16)), half(digits.get(16..)));
    Uuid { most_significant, least_significant }.to_string().into()
}

/// Downgrades the group if a classic member has replaced the last KIP-848 member.
fn downgrade_by_replacing(slot: &mut Slot, context: &GroupContext<'_>, effects: &mut Effects) {
    let Some(Group::Consumer(group)) = slot.as_deref() else { return };
    let Some(rebalances) = group.downgrades_by_replacing else { return };
    effects.records.extend(group.tombstones().into_iter().map(InternalRecord::Group));
    let members =
        group.members.iter().map(|(id, member)| (Rc::clone(id), &*member.value, sorted(&member.target).into()));
    let before = group.emitted_state.unwrap_or_default();
    let classic =
        ClassicGroup::downgraded(Rc::clone(&group.name), (group.epoch, before), members, rebalances, context, effects);
    *slot = Some(Rc::new(Group::Classic(classic)));
}

pub(crate) fn classic_sync(
    slot: &mut Slot,
    requester: Requester,
    request: &SyncGroup,
    context: &GroupContext<'_>,
    effects: &mut Effects,
) {
    let result = match consumer(slot) {
        Some(group) => group.classic_sync(request, context),
        None => Err(KafkaError::protocol("UNKNOWN_MEMBER_ID")),
    };
    let error = result.as_ref().err().cloned();
    let payload = Payload::SyncGroupResponse { request: requester.message.id, result };
    effects.respond(requester, payload, error);
}

pub(crate) fn classic_heartbeat(
    slot: &mut Slot,
    requester: Requester,
    request: &Heartbeat,
    context: &GroupContext<'_>,
    effects: &mut Effects,
) {
    let result = match consumer(slot) {
        Some(group) => group.classic_heartbeat(request, context),
        None => Err(KafkaError::protocol("UNKNOWN_MEMBER_ID")),
    };
    let error = result.as_ref().err().cloned();
    let payload = Payload::HeartbeatResponse { request: requester.message.id, result };
    effects.respond(requester, payload, error);
}

/// Handles LeaveGroup from classic members, or from an Admin client that removes members.
pub fn leave(
    slot: &mut Slot,
    requester: Requester,
    request: &LeaveGroup,
    context: &GroupContext<'_>,
    effects: &mut Effects,
) {
    let results = consumer(slot).map_or(Vec::new(), |group| group.classic_leave(request, context, effects));
    downgrade_if_due(slot, context, effects);
    let error = results.iter().find_map(|result: &Result<(), KafkaError>| result.as_ref().err().cloned());
    let payload = Payload::LeaveGroupResponse { request: requester.message.id, result: Ok(results) };
    effects.respond(requester, payload, error);
}

impl ConsumerGroup {
    fn classic_join(
        &mut self,
        id: &Name,
        request: &JoinGroup,
        context: &GroupContext<'_>,
        effects: &mut Effects,
    ) -> Result<Joined, KafkaError> {
        let size_max = context.settings.consumer_size_max;
        if self.size() >= size_max && !self.members.contains_key(id) {
            return Err(full(size_max));
        }
        if !self.supports(request) {
            return Err(KafkaError::protocol("INCONSISTENT_GROUP_PROTOCOL"));
        }
        let is_without_id = request.member.is_empty();
        if is_without_id && request.instance.is_none() {
            return Err(KafkaError::protocol("MEMBER_ID_REQUIRED"));
        }
        let owner = request.instance.as_ref().and_then(|instance| self.instances.get(instance)).cloned();
        if let Some(instance) = request.instance.as_ref().filter(|_| !is_without_id) {
            self.check_instance(id, instance)?;
        }
        let downgrades = owner.as_ref().is_some_and(|owner| self.can_downgrade_by_replacing(owner, context));
        let is_new = !self.members.contains_key(id);
        if let Some(owner) = owner.filter(|owner| owner != id) {
            self.replace(&owner, id, context, effects);
        }
        let before = self.members.get(id).cloned().unwrap_or_else(new_member);
        let value = updated(&before.value, request);
        if is_new {
            self.emit_joined(id, &value, context, effects);
        }
        let mut owned = preferred_subscription(request).map_or(Vec::new(), |metadata| metadata.owned.clone());
        owned.order();
        let subscribed = self.subscribe(id, &before.value, value, context, effects);
        self.refresh_epoch(subscribed.is_changed, context, effects);
        if downgrades {
            if !subscribed.is_changed {
                self.reconcile(id, Some(&owned), false, context, effects);
            }
            self.downgrades_by_replacing = Some(subscribed.is_changed);
        } else {
            self.update_target(is_new.then_some(id), context, effects)?;
            self.reconcile(id, Some(&owned), subscribed.is_changed, context, effects);
            self.emit_state(context, effects);
        }
        let member = self.member_mut(id);
        member.timers.join = None;
        member.timers.session = Some(context.now + request.session_timeout);
        member.timers.sync = Some(context.now + request.rebalance_timeout);
        let (leader, members, skip_assignment) = (Name::from(""), Vec::new(), false);
        let protocol = request.protocols.first().map_or_else(|| "".into(), |(name, _)| Rc::clone(name));
        Ok(Joined { generation: member.current.epoch, protocol, leader, members, skip_assignment })
    }

    /// `supportsClassicProtocols`: one of the protocols is supported by all members of the classic protocol.
    fn supports(&self, request: &JoinGroup) -> bool {
        let is_shared = |name: &Name| {
            let mut classic = self.members.values().filter_map(|member| member.value.classic.as_ref());
            classic.all(|(_, names)| names.contains(name))
        };
        &*request.protocol_type == CONSUMER && request.protocols.iter().any(|(name, _)| is_shared(name))
    }

    /// `validateConsumerGroupMember`, plus the checks of the member's protocol and generation.
    fn check_classic(&self, id: &Name, instance: Option<&Name>, generation: i32) -> Result<&Member, KafkaError> {
        if let Some(instance) = instance {
            self.check_instance(id, instance)?;
        }
        let member = self.known(id)?;
        if member.value.classic.is_none() {
            return Err(unknown_member(format!("Member {id} does not use the classic protocol.")));
        }
        if member.current.epoch == generation { Ok(member) } else { Err(KafkaError::protocol("ILLEGAL_GENERATION")) }
    }

    fn classic_sync(
        &mut self,
        request: &SyncGroup,
        context: &GroupContext<'_>,
    ) -> Result<Vec<TopicPartition>, KafkaError> {
        let id = &request.member;
        let member = self.check_classic(id, request.instance.as_ref(), request.generation)?;
        let first = member.value.classic.as_ref().and_then(|(_, names)| names.first());
        let is_other = |sent: &Name, own: Option<&str>| !sent.is_empty() && own != Some(sent);
        if is_other(&request.protocol_type, Some(CONSUMER)) || is_other(&request.protocol, first.map(|name| &**name)) {
            return Err(KafkaError::protocol("INCONSISTENT_GROUP_PROTOCOL"));
        }
        // A member that still has to revoke partitions has already joined.
        if self.assignment_epoch > member.current.epoch && member.current.state != MemberState::UnrevokedPartitions {
            self.await_join(id, context);
            return Err(KafkaError::protocol("REBALANCE_IN_PROGRESS"));
        }
        let assigned = super::heartbeat::names(&member.current.assigned);
        self.member_mut(id).timers.sync = None;
        self.keep_alive(id, context);
        Ok(assigned)
    }

    fn classic_heartbeat(&mut self, request: &Heartbeat, context: &GroupContext<'_>) -> Result<(), KafkaError> {
        let id = &request.member;
        let member = self.check_classic(id, request.instance.as_ref(), request.generation)?;
        let has_to_join = match member.current.state {
            _ if member.current.epoch < self.assignment_epoch => true,
            MemberState::Stable => false,
            MemberState::UnrevokedPartitions => true,
            MemberState::UnreleasedPartitions => !self.waits(id, member),
        };
        self.keep_alive(id, context);
        if has_to_join {
            self.await_join(id, context);
            return Err(KafkaError::protocol("REBALANCE_IN_PROGRESS"));
        }
        Ok(())
    }

    /// `waitingOnUnreleasedPartition`: another member still owns part of this member's target.
    fn waits(&self, id: &Name, member: &Member) -> bool {
        member.target.iter().any(|partition| self.is_taken(id, partition))
    }

    fn keep_alive(&mut self, id: &Name, context: &GroupContext<'_>) {
        let member = self.member_mut(id);
        if let Some((session, _)) = &member.value.classic {
            member.timers.session = Some(context.now + *session);
        }
    }

    /// `scheduleConsumerGroupJoinTimeoutIfAbsent`.
    fn await_join(&mut self, id: &Name, context: &GroupContext<'_>) {
        let member = self.member_mut(id);
        member.timers.join.get_or_insert(context.now + member.value.rebalance_timeout);
    }

    fn classic_leave(
        &mut self,
        request: &LeaveGroup,
        context: &GroupContext<'_>,
        effects: &mut Effects,
    ) -> Vec<Result<(), KafkaError>> {
        let mut gone: Vec<Name> = Vec::new();
        let mut reason = RemovalReason::Left;
        let mut results = Vec::new();
        for (id, instance) in &request.members {
            let found = match instance {
                None => self.known(id).map(|_| Rc::clone(id)),
                Some(instance) if id.is_empty() => {
                    reason = RemovalReason::ByAdmin;
                    let unknown = || unknown_member(format!("Instance id {instance} is unknown."));
                    self.instances.get(instance).cloned().ok_or_else(unknown)
                }
                Some(instance) => self.check_instance(id, instance).map(|()| Rc::clone(id)),
            };
            results.push(found.map(|id| {
                if !gone.contains(&id) {
                    gone.push(id);
                }
            }));
        }
        if !gone.is_empty() {
            self.fence(&gone, reason, context, effects);
            self.emit_state(context, effects);
        }
        results
    }
}

/// The subscription of the member's preferred protocol.
fn preferred_subscription(request: &JoinGroup) -> Option<&protocol::message::group::Subscription> {
    request.protocols.first().map(|(_, metadata)| &**metadata)
}

/// The member's metadata after a JoinGroup request.
fn updated(before: &MemberValue, request: &JoinGroup) -> MemberValue {
    let mut topics = preferred_subscription(request).map_or(Vec::new(), |metadata| metadata.topics.clone());
    topics.order();
    topics.dedup();
    let names = request.protocols.iter().map(|(name, _)| Rc::clone(name)).collect();
    MemberValue {
        instance: request.instance.clone().or_else(|| before.instance.clone()),
        rack: preferred_subscription(request)
            .and_then(|metadata| metadata.rack.clone())
            .or_else(|| before.rack.clone()),
        client: Rc::clone(&request.client_id),
        host: HOST.into(),
        topics,
        pattern: None,
        rebalance_timeout: request.rebalance_timeout,
        assignor: before.assignor.clone(),
        classic: Some((request.session_timeout, names)),
    }
}
