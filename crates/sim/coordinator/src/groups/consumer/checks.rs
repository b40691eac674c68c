//! ConsumerGroupHeartbeat validation, with Kafka's error messages.
//!
//! Follows `throwIfConsumerGroupHeartbeatRequestIsInvalid` and the `throwIf...` methods of `GroupMetadataManager` of
//! Kafka 4.3.1. Classic members are validated in `classic_members.rs`.

use assignor::server::Assignor;
use protocol::error::KafkaError;
use protocol::ids::TopicPartition;
use protocol::message::ConsumerGroupHeartbeat;
use protocol::re2j;

use super::{AWAY, ConsumerGroup, Member};

/// The checks that do not depend on the group's state.
pub(super) fn check_heartbeat(request: &ConsumerGroupHeartbeat) -> Result<(), KafkaError> {
    let empty = |text: Option<&str>| text.is_some_and(str::is_empty);
    let named = [
        (empty(Some(&request.member)), "MemberId can't be empty."),
        (empty(Some(&request.group)), "GroupId can't be empty."),
        (empty(request.instance.as_deref()), "InstanceId can't be empty."),
        (empty(request.rack.as_deref()), "RackId can't be empty."),
    ];
    if let Some((_, text)) = named.iter().find(|(is_wrong, _)| *is_wrong) {
        return Err(invalid(text));
    }
    let by_epoch = match request.epoch {
        0 => [
            (request.rebalance_timeout.is_none(), "RebalanceTimeoutMs must be provided in first request."),
            (
                request.owned.as_ref().is_none_or(|owned| !owned.is_empty()),
                "TopicPartitions must be empty when (re-)joining.",
            ),
            (
                request.topics.is_none() && request.pattern.is_none(),
                "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.",
            ),
        ],
        epoch => [
            (epoch == AWAY && request.instance.is_none(), "InstanceId can't be null."),
            (epoch < AWAY, "MemberEpoch is invalid."),
            (false, ""),
        ],
    };
    if let Some((_, text)) = by_epoch.iter().find(|(is_wrong, _)| *is_wrong) {
        return Err(invalid(text));
    }
    match &request.assignor {
        Some(name) if Assignor::from_name(name).is_none() => Err(unsupported_assignor(name)),
        _ => Ok(()),
    }
}

fn invalid(text: &str) -> KafkaError {
    KafkaError::new("INVALID_REQUEST", "InvalidRequestException", text)
}

fn unsupported_assignor(name: &str) -> KafkaError {
    let known = Assignor::ALL.map(Assignor::name).join(", ");
    let text = format!("ServerAssignor {name} is not supported. Supported assignors: {known}.");
    KafkaError::new("UNSUPPORTED_ASSIGNOR", "UnsupportedAssignorException", text)
}

/// The error for a group that does not exist, has another type, or cannot be upgraded.
pub(super) fn group_not_found(text: String) -> KafkaError {
    KafkaError::new("GROUP_ID_NOT_FOUND", "GroupIdNotFoundException", text)
}

pub(super) fn full(size_max: u32) -> KafkaError {
    let text = format!("The consumer group has reached its maximum capacity of {size_max} members.");
    KafkaError::new("GROUP_MAX_SIZE_REACHED", "GroupMaxSizeReachedException", text)
}

pub(super) fn unknown_member(text: String) -> KafkaError {
    KafkaError::new("UNKNOWN_MEMBER_ID", "UnknownMemberIdException", text)
}

pub(super) fn unreleased_instance(member: &str, instance: &str, owner: &str) -> KafkaError {
    let text = format!(
        "Static member {member} with instance id {instance} cannot join the group because the instance id is owned by \
         {owner} member."
    );
    KafkaError::new("UNRELEASED_INSTANCE_ID", "UnreleasedInstanceIdException", text)
}

pub(super) fn fenced_instance(member: &str, instance: &str, owner: &str) -> KafkaError {
    let text = format!("Static member {member} with instance id {instance} was fenced by member {owner}.");
    KafkaError::new("FENCED_INSTANCE_ID", "FencedInstanceIdException", text)
}

/// Validates a pattern that is new to the group.
pub(super) fn check_pattern(pattern: &str) -> Result<(), KafkaError> {
    re2j::check(pattern).map_err(|description| {
        let text = format!("SubscribedTopicRegex `{pattern}` is not a valid regular expression: {description}.");
        KafkaError::new("INVALID_REGULAR_EXPRESSION", "InvalidRegularExpression", text)
    })
}

/// `throwIfConsumerGroupMemberEpochIsInvalid`.
pub(super) fn check_epoch(member: &Member, received: i32, owned: Option<&[TopicPartition]>) -> Result<(), KafkaError> {
    let known = member.current.epoch;
    // The response with the newer epoch may have been lost.
    let is_repeated = received == member.current.previous_epoch
        && owned
            .is_some_and(|owned| owned.iter().all(|partition| epoch_of(&member.current.assigned, partition).is_some()));
    let side = match received {
        0 => return Ok(()),
        received if received > known => "greater",
        received if received < known && !is_repeated => "smaller",
        _ => return Ok(()),
    };
    let text = format!(
        "The consumer group member has a {side} member epoch ({received}) than the one known by the group coordinator \
         ({known}). The member must abandon all its partitions and rejoin."
    );
    Err(KafkaError::new("FENCED_MEMBER_EPOCH", "FencedMemberEpochException", text))
}

/// The epoch in which a partition was assigned. `assigned` must be sorted.
pub(super) fn epoch_of(assigned: &[(TopicPartition, i32)], partition: &TopicPartition) -> Option<i32> {
    let place = assigned.binary_search_by(|(known, _)| known.cmp(partition)).ok()?;
    Some(assigned[place].1)
}

impl ConsumerGroup {
    /// `getOrMaybeCreateMember(memberId, false)`.
    pub(super) fn known(&self, id: &str) -> Result<&Member, KafkaError> {
        let text = || format!("Member {id} is not a member of group {}.", self.name);
        self.members.get(id).ok_or_else(|| unknown_member(text()))
    }

    /// Checks that the instance id belongs to this member.
    pub(super) fn check_instance(&self, id: &str, instance: &str) -> Result<(), KafkaError> {
        match self.instances.get(instance) {
            None => Err(unknown_member(format!("Instance id {instance} is unknown."))),
            Some(owner) if **owner != *id => Err(fenced_instance(id, instance, owner)),
            Some(_) => Ok(()),
        }
    }
}
