//! Descriptions of events about consumer groups and their members.

use units::count;

use crate::group::{GroupEvent, GroupType, RemovalReason, poll_failed_in};
use crate::ids::TopicPartition;

pub(super) fn sentence(event: &GroupEvent) -> String {
    match event {
        GroupEvent::GroupsLoaded { broker, partition, groups } => {
            let groups = count(*groups, "group");
            format!("Broker {broker} loaded {groups} from __consumer_offsets-{partition}.")
        }
        GroupEvent::GroupStateChanged { group, group_type, state, epoch, .. } => {
            let counter = if *group_type == GroupType::Classic { "generation" } else { "group epoch" };
            format!("Group {group} is {} ({counter} {epoch}).", state.name())
        }
        GroupEvent::MemberJoined { group, member, .. } => format!("{member} joined {group}."),
        GroupEvent::MemberRemoved { group, member, reason, .. } => {
            let why = match reason {
                RemovalReason::Left => return format!("{member} left {group}."),
                RemovalReason::SessionExpired => "its session expired",
                RemovalReason::RebalanceTimeout => "it did not rejoin before the rebalance timeout",
                RemovalReason::RevocationTimeout => "it did not revoke its partitions in time",
                RemovalReason::NeverSynced => "it never sent SyncGroup",
                RemovalReason::Replaced => "another consumer took over its group.instance.id",
                RemovalReason::ByAdmin => "an Admin client requested it",
            };
            format!("{member} was removed from {group}: {why}.")
        }
        GroupEvent::GenerationStarted { group, generation, protocol, leader, members, .. } => {
            let members = count(members.len(), "member");
            format!(
                "Generation {generation} of {group} started with {members}, leader {leader} and assignor {protocol}."
            )
        }
        GroupEvent::AssignmentMade { group, epoch, assignor, assignment, .. } => {
            let shares = assignment.iter().map(|(member, partitions)| format!("{member} gets {}", list(partitions)));
            let shares: Vec<String> = shares.collect();
            let shares = if shares.is_empty() { "no members".to_owned() } else { shares.join("; ") };
            format!("New {assignor} assignment for {group} at epoch {epoch}: {shares}.")
        }
        GroupEvent::MemberReconciled { member, epoch, state, assigned, .. } => {
            format!(
                "{member} is in the state {} at member epoch {epoch}. It is assigned {}.",
                state.name(),
                list(assigned)
            )
        }
        GroupEvent::OffsetsCommitted { group, offsets, .. } => {
            format!("Group {group} committed {}.", positions(offsets))
        }
        GroupEvent::OffsetsRemoved { group, partitions, .. } => {
            format!("The committed offsets of group {group} for {} were deleted.", list(partitions))
        }
        other => member(other),
    }
}

fn member(event: &GroupEvent) -> String {
    match event {
        GroupEvent::ClientMemberStateChanged { consumer, state, .. } => {
            format!("{consumer} entered the state {}.", state.name())
        }
        GroupEvent::MemberIdAssigned { consumer, member } => format!("{consumer} has the member id {member}."),
        GroupEvent::JoinAnswered { consumer, error: Some(error), .. } => format!("{consumer} failed to join: {error}"),
        GroupEvent::JoinAnswered { consumer, generation, protocol, .. } => {
            format!("{consumer} joined generation {generation} with assignor {protocol}.")
        }
        GroupEvent::CallbackStarted { consumer, callback, partitions, is_librdkafka, .. } => {
            format!("{consumer}: {}({}).", callback.name_in(*is_librdkafka), list(partitions))
        }
        GroupEvent::CallbackReturned { consumer, callback, is_librdkafka } => {
            format!("{consumer}: {} returned.", callback.name_in(*is_librdkafka))
        }
        GroupEvent::AssignmentChanged { consumer, owned } => format!("{consumer} owns {}.", list(owned)),
        GroupEvent::PollFailed { consumer, error, is_librdkafka } => {
            format!("{consumer}: {} {error}", poll_failed_in(*is_librdkafka))
        }
        GroupEvent::CommitReturned { consumer, how, offsets, error, is_librdkafka } => {
            let call = how.call_in(*is_librdkafka);
            match error {
                Some(error) => format!("{consumer}: {call} failed with {error}"),
                None => format!("{consumer}: {call} committed {}.", positions(offsets)),
            }
        }
        GroupEvent::ConsumerClosed { consumer } => format!("{consumer} closed."),
        GroupEvent::RecordsReadAgain { consumer, partition, first_offset, count: again } => {
            format!("{consumer} reprocesses {} of {partition} from offset {first_offset}.", count(*again, "record"))
        }
        _ => unreachable!("the other kinds are handled above"),
    }
}

/// "orders-0, orders-1", or "nothing".
pub(super) fn list(partitions: &[TopicPartition]) -> String {
    if partitions.is_empty() {
        return "nothing".to_owned();
    }
    partitions.iter().map(TopicPartition::to_string).collect::<Vec<_>>().join(", ")
}

/// "orders-0 at 3, orders-1 at 0", or "nothing".
fn positions(offsets: &[(TopicPartition, u64)]) -> String {
    if offsets.is_empty() {
        return "nothing".to_owned();
    }
    offsets.iter().map(|(partition, offset)| format!("{partition} at {offset}")).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::error::KafkaError;
    use crate::event::EventKind;
    use crate::group::CommitKind;

    fn check(event: GroupEvent, expected: &str) {
        assert_eq!(EventKind::Group(event).description(), expected);
    }

    #[test]
    fn librdkafka_events_use_librdkafka_function_names() {
        let failed = |is_librdkafka, error: KafkaError| {
            let error = Box::new(error);
            GroupEvent::PollFailed { consumer: "A".into(), error, is_librdkafka }
        };
        let gone = || KafkaError::new("FENCED_INSTANCE_ID", "FencedInstanceIdException", "gone");
        check(failed(false, gone()), "A: poll() threw FencedInstanceIdException: gone");
        let fatal = KafkaError::new("_FATAL", "", "Fatal error");
        check(failed(true, fatal.clone()), "A: consumer_poll() returned _FATAL: Fatal error");
        let commit = |is_librdkafka, how, error: Option<KafkaError>| {
            let (offsets, error) = (Vec::new(), error.map(Box::new));
            GroupEvent::CommitReturned { consumer: "A".into(), how, offsets, error, is_librdkafka }
        };
        check(commit(false, CommitKind::InRevoked, None), "A: commitSync() in onPartitionsRevoked committed nothing.");
        check(commit(true, CommitKind::InRevoked, None), "A: commit() in on_revoke committed nothing.");
        check(commit(true, CommitKind::Async, Some(fatal)), "A: commit(async) failed with _FATAL: Fatal error");
    }
}
