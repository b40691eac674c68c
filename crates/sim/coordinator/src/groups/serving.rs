//! Dispatches requests by API and group type.
//!
//! Also handles commits and deletions, which both protocols share. Follows `GroupCoordinatorShard` and
//! `OffsetMetadataManager` of Kafka 4.3.1.

use std::rc::Rc;

use crate::requester::Requester;
use protocol::error::KafkaError;
use protocol::group::{GroupEvent, GroupState};
use protocol::ids::{Name, TopicPartition};
use protocol::message::{DeleteGroup, LeaveGroup, OffsetCommit, OffsetDelete, Payload};
use protocol::record::internal::{GroupRecord, InternalRecord, OffsetRecord};
use protocol::time::Time;

use super::effects::{Effects, GroupContext};
use super::group::{Group, Slot, group_mut};
use super::offset_state::OffsetState;
use super::responses::refused;
use super::{classic, consumer, share};

/// A group request, with context from the broker.
pub struct Request<'a> {
    pub requester: Requester,
    pub payload: &'a Payload,
    /// For a new member's id.
    pub uuid: &'a str,
    /// The offsets of all groups of the partition.
    pub offsets: &'a OffsetState,
}

/// Whether the request may need a generated member id.
pub fn needs_id(payload: &Payload) -> bool {
    matches!(payload, Payload::JoinGroup(body) if body.member.is_empty())
}

/// Serves a request. OffsetFetch changes nothing and does not come here.
pub fn serve(slot: &mut Slot, request: &Request, context: &GroupContext, effects: &mut Effects) {
    let requester = request.requester.clone();
    let is_consumer = matches!(slot.as_deref(), Some(Group::Consumer(_)));
    if let Some(error) = not_of_share_groups(slot.as_deref(), request.payload) {
        let payload = refused(request.payload, requester.message.id, &error);
        return effects.respond(requester, payload, Some(error));
    }
    match request.payload {
        Payload::ConsumerGroupHeartbeat(body) => consumer::heartbeat(slot, requester, body, context, effects),
        Payload::ShareGroupHeartbeat(body) => share::heartbeat(slot, requester, body, context, effects),
        Payload::JoinGroup(body) if is_consumer => {
            consumer::classic_join(slot, requester, body, request.uuid, context, effects);
        }
        Payload::JoinGroup(body) => classic::join(slot, requester, body, request.uuid, context, effects),
        Payload::SyncGroup(body) if is_consumer => consumer::classic_sync(slot, requester, body, context, effects),
        Payload::SyncGroup(body) => classic::sync(slot, requester, body, context, effects),
        Payload::Heartbeat(body) if is_consumer => consumer::classic_heartbeat(slot, requester, body, context, effects),
        Payload::Heartbeat(body) => classic::heartbeat(slot, requester, body, context, effects),
        Payload::LeaveGroup(body) => {
            let body = &all_of(slot.as_deref(), body);
            if is_consumer {
                consumer::leave(slot, requester, body, context, effects);
            } else {
                classic::leave(slot, requester, body, context, effects);
            }
        }
        Payload::OffsetCommit(body) => commit(slot, requester, body, context, effects),
        Payload::DeleteGroup(body) => delete_group(slot, requester, body, request.offsets, context, effects),
        Payload::OffsetDelete(body) => delete_offsets(slot, requester, body, request.offsets, context, effects),
        _ => panic!("the request is not for a group"),
    }
}

/// The error for a request that share groups do not support.
fn not_of_share_groups(group: Option<&Group>, payload: &Payload) -> Option<KafkaError> {
    let Some(Group::Share(group)) = group else { return None };
    match payload {
        Payload::ShareGroupHeartbeat(_) | Payload::DeleteGroup(_) => None,
        Payload::JoinGroup(_) => Some(KafkaError::protocol("INCONSISTENT_GROUP_PROTOCOL")),
        Payload::SyncGroup(_) | Payload::Heartbeat(_) | Payload::LeaveGroup(_) => {
            Some(KafkaError::protocol("UNKNOWN_MEMBER_ID"))
        }
        _ => Some(no_consumer_group(group.name())),
    }
}

/// The error for a consumer's request to another type of group.
pub fn no_consumer_group(group: &str) -> KafkaError {
    let text = format!("Group {group} is not a consumer group.");
    KafkaError::new("GROUP_ID_NOT_FOUND", "GroupIdNotFoundException", text)
}

/// Expands an Admin client's LeaveGroup without members to all members, naming static ones by instance id.
fn all_of(group: Option<&Group>, body: &LeaveGroup) -> LeaveGroup {
    let mut body = body.clone();
    if body.members.is_empty() {
        let members = match group {
            Some(Group::Classic(group)) => group.view().members,
            Some(Group::Consumer(group)) => group.view().members,
            Some(Group::Share(_)) | None => Vec::new(),
        };
        let named = members.into_iter().map(|member| match member.instance {
            Some(instance) => ("".into(), Some(instance)),
            None => (member.member, None),
        });
        body.members = named.collect();
    }
    body
}

/// Handles the group's expired timers.
pub fn expire(slot: &mut Slot, context: &GroupContext, effects: &mut Effects) {
    match slot.as_deref() {
        Some(Group::Classic(_)) => classic::expire(slot, context, effects),
        Some(Group::Consumer(_)) => consumer::expire(slot, context, effects),
        Some(Group::Share(_)) => {
            if let Some(Group::Share(group)) = group_mut(slot) {
                share::expire(group, context, effects);
            }
        }
        None => {}
    }
}

fn commit(slot: &mut Slot, requester: Requester, body: &OffsetCommit, context: &GroupContext, effects: &mut Effects) {
    let (known, unknown): (Vec<_>, Vec<_>) =
        body.offsets.iter().cloned().partition(|(partition, _)| context.image.has_partition(partition));
    let checked = if known.is_empty() { Ok(()) } else { check_commit(slot.as_deref(), body, &known) };
    // The response only carries the error code.
    let checked = checked.map_err(|error| KafkaError::protocol(&error.error));
    if checked.is_ok() && !known.is_empty() {
        let simple = || Rc::new(Group::Classic(classic::ClassicGroup::simple(Rc::clone(&body.group), context.now)));
        slot.get_or_insert_with(simple);
        if let Some(Group::Classic(group)) = group_mut(slot) {
            group.committed(&body.member, context.now);
        }
        let record = |(partition, offset): &(TopicPartition, u64)| {
            InternalRecord::Offset(OffsetRecord {
                group: Rc::clone(&body.group),
                partition: partition.clone(),
                offset: *offset,
                leader_epoch: body.leader_epochs.get(partition).copied(),
            })
        };
        effects.records.extend(known.iter().map(record));
        let (broker, group) = (context.broker, Rc::clone(&body.group));
        effects.events.push(GroupEvent::OffsetsCommitted { broker, group, offsets: known });
    }
    let missing = |partition: &TopicPartition| unknown.iter().any(|(other, _)| other == partition);
    let result = |(partition, _): &(TopicPartition, u64)| {
        let unknown = || KafkaError::protocol("UNKNOWN_TOPIC_OR_PARTITION");
        let result = if missing(partition) { Err(unknown()) } else { checked.clone() };
        (partition.clone(), result)
    };
    let results: Vec<_> = body.offsets.iter().map(result).collect();
    let error = results.iter().find_map(|(_, result)| result.as_ref().err().cloned());
    effects.respond(requester.clone(), Payload::OffsetCommitResponse { request: requester.message.id, results }, error);
}

/// `validateOffsetCommit`.
fn check_commit(
    group: Option<&Group>,
    body: &OffsetCommit,
    offsets: &[(TopicPartition, u64)],
) -> Result<(), KafkaError> {
    let (member, instance, generation) = (&*body.member, body.instance.as_ref(), body.generation);
    match group {
        None if generation < 0 => Ok(()),
        None => Err(KafkaError::protocol("GROUP_ID_NOT_FOUND")),
        Some(Group::Classic(group)) => group.check_commit(member, instance, generation, false),
        Some(Group::Consumer(group)) => group.check_commit(member, instance, generation, false, offsets),
        Some(Group::Share(group)) => Err(no_consumer_group(group.name())),
    }
}

/// `validateTransactionalOffsetCommit`.
pub fn check_transactional(
    group: Option<&Group>,
    member: &str,
    generation: i32,
    offsets: &[(TopicPartition, u64)],
) -> Result<(), KafkaError> {
    match group {
        None if generation < 0 => Ok(()),
        None => Err(KafkaError::protocol("ILLEGAL_GENERATION")),
        Some(Group::Classic(group)) => group.check_commit(member, None, generation, true),
        Some(Group::Consumer(group)) => {
            let checked = group.check_commit(member, None, generation, true, offsets);
            checked.map_err(|error| match error.error.as_str() {
                "STALE_MEMBER_EPOCH" => KafkaError::protocol("ILLEGAL_GENERATION"),
                _ => error,
            })
        }
        Some(Group::Share(group)) => Err(no_consumer_group(group.name())),
    }
}

fn delete_group(
    slot: &mut Slot,
    requester: Requester,
    body: &DeleteGroup,
    offsets: &OffsetState,
    context: &GroupContext,
    effects: &mut Effects,
) {
    let result = match slot.as_deref() {
        None => Err(KafkaError::protocol("GROUP_ID_NOT_FOUND")),
        Some(group) if !group.is_empty() => Err(KafkaError::protocol("NON_EMPTY_GROUP")),
        Some(_) => Ok(()),
    };
    if result.is_ok() {
        let mut partitions = offsets.pending_of(&body.group);
        partitions.extend(offsets.of(&body.group).map(|(partition, _)| partition.clone()));
        remove_offsets(&body.group, partitions.into_iter().collect(), context, effects);
        if let Some(Group::Share(group)) = slot.as_deref() {
            effects.forget.extend(group.initialized().iter().cloned());
        }
        tombstone_group(slot, context, effects);
    }
    let error = result.as_ref().err().cloned();
    effects.respond(requester.clone(), Payload::DeleteGroupResponse { request: requester.message.id, result }, error);
}

fn delete_offsets(
    slot: &mut Slot,
    requester: Requester,
    body: &OffsetDelete,
    offsets: &OffsetState,
    context: &GroupContext,
    effects: &mut Effects,
) {
    let checked = match slot.as_deref() {
        None => Err(KafkaError::protocol("GROUP_ID_NOT_FOUND")),
        Some(Group::Classic(group)) => group.check_offset_delete(),
        Some(Group::Consumer(_)) => Ok(()),
        Some(Group::Share(group)) => Err(no_consumer_group(group.name())),
    };
    let group = slot.as_deref();
    let pending = offsets.pending_of(&body.group);
    let result = checked.map(|()| {
        let one = |partition: &TopicPartition| {
            let result = if !context.image.has_partition(partition) {
                Err(KafkaError::protocol("UNKNOWN_TOPIC_OR_PARTITION"))
            } else if group.is_some_and(|group| group.is_subscribed_to(&partition.topic)) {
                Err(KafkaError::protocol("GROUP_SUBSCRIBED_TO_TOPIC"))
            } else {
                Ok(())
            };
            (partition.clone(), result)
        };
        body.partitions.iter().map(one).collect::<Vec<_>>()
    });
    let gone = result.iter().flatten().filter(|(partition, result)| {
        result.is_ok() && (offsets.get(&body.group, partition).is_some() || pending.contains(partition))
    });
    let gone: Vec<_> = gone.map(|(partition, _)| partition.clone()).collect();
    remove_offsets(&body.group, gone, context, effects);
    let error = match &result {
        Ok(results) => results.iter().find_map(|(_, result)| result.as_ref().err().cloned()),
        Err(error) => Some(error.clone()),
    };
    effects.respond(requester.clone(), Payload::OffsetDeleteResponse { request: requester.message.id, result }, error);
}

/// When an offset's retention period starts. `None` while it cannot expire.
pub fn expiry_base(group: &Group, partition: &TopicPartition, committed: Time) -> Option<Time> {
    match group {
        Group::Classic(group) => group.expiry_base(partition, committed),
        Group::Consumer(group) => (!group.is_subscribed_to(&partition.topic)).then_some(committed),
        Group::Share(_) => None,
    }
}

/// `cleanupExpiredOffsets` and `maybeDeleteGroup`.
pub fn clean_up(slot: &mut Slot, offsets: &OffsetState, context: &GroupContext, effects: &mut Effects) {
    // `ShareGroup.shouldExpire`: share groups never expire.
    let Some(group) = slot.as_deref().filter(|group| !matches!(group, Group::Share(_))) else { return };
    let (name, retention) = (Rc::clone(group.name()), context.settings.offsets_retention);
    let pending = offsets.pending_of(&name);
    let is_expired = |partition: &TopicPartition, at: Time| {
        let base = expiry_base(group, partition, at);
        !pending.contains(partition) && base.is_some_and(|base| base + retention <= context.now)
    };
    let (expired, left): (Vec<_>, Vec<_>) = offsets
        .of(&name)
        .map(|(partition, known)| (partition.clone(), known.at))
        .partition(|(p, at)| is_expired(p, *at));
    let is_bare = left.is_empty() && pending.is_empty() && group.is_empty();
    remove_offsets(&name, expired.into_iter().map(|(partition, _)| partition).collect(), context, effects);
    if is_bare {
        tombstone_group(slot, context, effects);
    }
}

/// `onPartitionsDeleted`: deletes the offsets of a deleted topic.
pub fn forget_topic(group: &Name, topic: &str, offsets: &OffsetState, context: &GroupContext, effects: &mut Effects) {
    let mut partitions = offsets.pending_of(group);
    partitions.extend(offsets.of(group).map(|(partition, _)| partition.clone()));
    let gone = partitions.into_iter().filter(|partition| *partition.topic == *topic).collect();
    remove_offsets(group, gone, context, effects);
}

fn remove_offsets(group: &Name, partitions: Vec<TopicPartition>, context: &GroupContext, effects: &mut Effects) {
    if partitions.is_empty() {
        return;
    }
    effects.records.extend(partitions.iter().map(|partition| {
        let (group, partition) = (Rc::clone(group), partition.clone());
        InternalRecord::Group(GroupRecord::OffsetRemoved { group, partition })
    }));
    let (broker, group) = (context.broker, Rc::clone(group));
    effects.events.push(GroupEvent::OffsetsRemoved { broker, group, partitions });
}

/// Deletes the group and writes its tombstones.
pub(super) fn tombstone_group(slot: &mut Slot, context: &GroupContext, effects: &mut Effects) {
    let Some(group) = slot.take() else { return };
    let tombstones = match &*group {
        Group::Classic(group) => group.tombstones(),
        Group::Consumer(group) => group.tombstones(),
        Group::Share(group) => group.tombstones(),
    };
    effects.records.extend(tombstones.into_iter().map(InternalRecord::Group));
    effects.events.push(GroupEvent::GroupStateChanged {
        broker: context.broker,
        group: Rc::clone(group.name()),
        group_type: group.group_type(),
        before: Some(group.state()),
        state: GroupState::Dead,
        epoch: group.epoch(),
    });
}
