//! ShareGroupHeartbeat: a member joins, subscribes, receives its assignment, and leaves.
//!
//! Follows `GroupMetadataManager.shareGroupHeartbeat`, `shareGroupLeave` and `shareGroupFenceMember` of Kafka 4.3.1.

use std::rc::Rc;

use crate::requester::Requester;
use ordering::Order;
use protocol::error::KafkaError;
use protocol::group::{GroupEvent, MemberState, RemovalReason};
use protocol::ids::{Name, TopicPartition};
use protocol::message::{MemberHeartbeat, Payload, ShareGroupHeartbeat};
use protocol::record::internal::{CurrentValue, MemberValue, ShareGroupRecord};
use protocol::time::Duration;

use super::{ShareGroup, new_member};
use crate::groups::classic::HOST;
use crate::groups::effects::{Effects, GroupContext};
use crate::groups::group::{Group, Slot, group_mut};

/// The epoch of a member that leaves.
const LEAVE: i32 = -1;

/// Handles a heartbeat, creating the group if necessary.
pub fn heartbeat(
    slot: &mut Slot,
    requester: Requester,
    request: &ShareGroupHeartbeat,
    context: &GroupContext<'_>,
    effects: &mut Effects,
) {
    let result = check(request).and_then(|()| serve(slot, request, context, effects));
    let error = result.as_ref().err().cloned();
    let payload = Payload::ShareGroupHeartbeatResponse { request: requester.message.id, result };
    effects.respond(requester, payload, error);
}

/// `throwIfShareGroupHeartbeatRequestIsInvalid`.
fn check(request: &ShareGroupHeartbeat) -> Result<(), KafkaError> {
    let wrong = [
        (request.member.is_empty(), "MemberId can't be empty."),
        (request.group.is_empty(), "GroupId can't be empty."),
        (request.rack.as_ref().is_some_and(|rack| rack.is_empty()), "RackId can't be empty."),
        (request.epoch == 0 && request.topics.is_none(), "SubscribedTopicNames must be set in first request."),
        (request.epoch < LEAVE, "MemberEpoch is invalid."),
    ];
    match wrong.iter().find(|(is_wrong, _)| *is_wrong) {
        Some((_, text)) => Err(KafkaError::new("INVALID_REQUEST", "InvalidRequestException", *text)),
        None => Ok(()),
    }
}

fn serve(
    slot: &mut Slot,
    request: &ShareGroupHeartbeat,
    context: &GroupContext<'_>,
    effects: &mut Effects,
) -> Result<MemberHeartbeat, KafkaError> {
    let not_found = |text| Err(KafkaError::new("GROUP_ID_NOT_FOUND", "GroupIdNotFoundException", text));
    match slot.as_deref() {
        Some(Group::Share(_)) => {}
        Some(_) => return not_found(format!("Group {} is not a share group.", request.group)),
        None if request.epoch == 0 => {}
        None => return not_found(format!("Share group {} not found.", request.group)),
    }
    let new = || Rc::new(Group::Share(ShareGroup::new(Rc::clone(&request.group))));
    slot.get_or_insert_with(new);
    let Some(Group::Share(group)) = group_mut(slot) else { unreachable!("it was just found or made") };
    if request.epoch == LEAVE { group.leave(request, context, effects) } else { group.beat(request, context, effects) }
}

/// Removes the members whose sessions have expired.
pub fn expire(group: &mut ShareGroup, context: &GroupContext<'_>, effects: &mut Effects) {
    let is_late = |member: &super::Member| member.session.is_some_and(|due| due <= context.now);
    let late: Vec<Name> =
        group.members.iter().filter(|(_, member)| is_late(member)).map(|(id, _)| Rc::clone(id)).collect();
    for id in late {
        group.fence(&id, RemovalReason::SessionExpired, context, effects);
    }
}

impl ShareGroup {
    fn beat(
        &mut self,
        request: &ShareGroupHeartbeat,
        context: &GroupContext<'_>,
        effects: &mut Effects,
    ) -> Result<MemberHeartbeat, KafkaError> {
        let id = &request.member;
        self.admit(request, context)?;
        let is_new = !self.members.contains_key(id);
        let before = self.members.get(id).cloned().unwrap_or_else(new_member);
        let value = updated(&before.value, request);
        if is_new {
            self.emit_joined(id, &value, context, effects);
        }
        let subscription_changed = value.topics != before.value.topics;
        if is_new || value != *before.value {
            let value = Rc::new(value);
            self.member_mut(id).value = Rc::clone(&value);
            self.write(ShareGroupRecord::Member { member: Rc::clone(id), value: Some(value) }, effects);
        }
        let hash = self.hash(context.image);
        if subscription_changed || hash != self.metadata_hash || self.has_unassigned(context.image) {
            self.epoch += 1;
            self.metadata_hash = hash;
            self.write_epoch(effects);
        }
        self.request_initialization(context, effects);
        self.update_target(context, effects)?;
        self.reconcile(id, context, effects);
        let session = context.now + context.settings.share_session_timeout;
        self.member_mut(id).session = Some(session);
        self.emit_state(context, effects);
        let current = &self.members[id].current;
        let sends_assignment =
            request.epoch == 0 || request.topics.is_some() || names(current) != names(&before.current);
        Ok(MemberHeartbeat {
            member: Rc::clone(id),
            epoch: current.epoch,
            interval: context.settings.share_heartbeat_interval,
            assignment: sends_assignment.then(|| names(current)),
        })
    }

    /// Validates the member and its epoch.
    fn admit(&self, request: &ShareGroupHeartbeat, context: &GroupContext<'_>) -> Result<(), KafkaError> {
        let (id, received) = (&request.member, request.epoch);
        let Some(member) = self.members.get(id) else {
            let size_max = context.settings.share_size_max;
            if received == 0 && self.members.len() as u32 >= size_max {
                let text = format!("The share group has reached its maximum capacity of {size_max} members.");
                return Err(KafkaError::new("GROUP_MAX_SIZE_REACHED", "GroupMaxSizeReachedException", text));
            }
            return if received == 0 { Ok(()) } else { Err(self.unknown(id)) };
        };
        let known = member.current.epoch;
        let side = match received {
            0 => return Ok(()),
            received if received > known => "greater",
            received if received < known && received != member.current.previous_epoch => "smaller",
            _ => return Ok(()),
        };
        let text = format!(
            "The share group member has a {side} member epoch ({received}) than the one known by the group coordinator \
             ({known}). The member must abandon all its partitions and rejoin."
        );
        Err(KafkaError::new("FENCED_MEMBER_EPOCH", "FencedMemberEpochException", text))
    }

    fn unknown(&self, id: &str) -> KafkaError {
        let text = format!("Member {id} is not a member of group {}.", self.name);
        KafkaError::new("UNKNOWN_MEMBER_ID", "UnknownMemberIdException", text)
    }

    /// Moves a member straight to its target, because partitions need not be revoked from others first.
    fn reconcile(&mut self, id: &Name, context: &GroupContext<'_>, effects: &mut Effects) {
        let epoch = self.assignment_epoch;
        let member = self.member_mut(id);
        if member.current.epoch == epoch {
            return;
        }
        let assigned: Vec<(TopicPartition, i32)> =
            member.target.iter().map(|partition| (partition.clone(), epoch)).collect();
        let current = Rc::new(CurrentValue {
            epoch,
            previous_epoch: member.current.epoch,
            state: MemberState::Stable,
            assigned,
            revoking: Vec::new(),
        });
        member.current = Rc::clone(&current);
        effects.events.push(GroupEvent::MemberReconciled {
            broker: context.broker,
            group: Rc::clone(&self.name),
            member: Rc::clone(id),
            epoch,
            state: MemberState::Stable,
            assigned: names(&current),
        });
        self.write(ShareGroupRecord::Current { member: Rc::clone(id), value: Some(current) }, effects);
    }

    fn leave(
        &mut self,
        request: &ShareGroupHeartbeat,
        context: &GroupContext<'_>,
        effects: &mut Effects,
    ) -> Result<MemberHeartbeat, KafkaError> {
        if !self.members.contains_key(&request.member) {
            return Err(self.unknown(&request.member));
        }
        self.fence(&request.member, RemovalReason::Left, context, effects);
        let member = Rc::clone(&request.member);
        Ok(MemberHeartbeat { member, epoch: LEAVE, interval: Duration::ZERO, assignment: None })
    }

    /// Removes a member and bumps the group epoch.
    fn fence(&mut self, id: &Name, reason: RemovalReason, context: &GroupContext<'_>, effects: &mut Effects) {
        self.remove(id);
        for record in ShareGroupRecord::tombstones_of(id) {
            self.write(record, effects);
        }
        effects.events.push(GroupEvent::MemberRemoved {
            broker: context.broker,
            group: Rc::clone(&self.name),
            member: Rc::clone(id),
            reason,
        });
        self.epoch += 1;
        self.write_epoch(effects);
        self.emit_state(context, effects);
    }

    fn emit_joined(&self, id: &Name, value: &MemberValue, context: &GroupContext<'_>, effects: &mut Effects) {
        effects.events.push(GroupEvent::MemberJoined {
            broker: context.broker,
            group: Rc::clone(&self.name),
            member: Rc::clone(id),
            client: Rc::clone(&value.client),
            instance: None,
        });
    }
}

/// The member's metadata after a heartbeat. Omitted fields keep their values.
fn updated(before: &MemberValue, request: &ShareGroupHeartbeat) -> MemberValue {
    let mut topics = request.topics.clone().unwrap_or_else(|| before.topics.clone());
    topics.order();
    topics.dedup();
    MemberValue {
        rack: request.rack.clone().or_else(|| before.rack.clone()),
        client: Rc::clone(&request.client_id),
        host: HOST.into(),
        topics,
        ..before.clone()
    }
}

/// The partitions without their epochs.
fn names(current: &CurrentValue) -> Vec<TopicPartition> {
    current.assigned.iter().map(|(partition, _)| partition.clone()).collect()
}
