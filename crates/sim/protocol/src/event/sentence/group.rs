//! The stable text of group events.

use std::fmt;

use super::count;
use crate::group::{GroupEvent, RemovalReason, poll_failed_in};
use crate::ids::TopicPartition;

pub(super) fn sentence(out: &mut fmt::Formatter<'_>, event: &GroupEvent) -> fmt::Result {
    match event {
        GroupEvent::GroupsLoaded { broker, partition, groups } => {
            write!(out, "Broker {broker} read __consumer_offsets-{partition}: {}.", count(u64::from(*groups), "group"))
        }
        GroupEvent::GroupStateChanged { group, state, epoch, .. } => {
            write!(out, "Group {group} is {} at {epoch}.", state.name())
        }
        GroupEvent::MemberJoined { group, member, .. } => write!(out, "{member} joined {group}."),
        GroupEvent::MemberRemoved { group, member, reason, .. } => {
            write!(out, "{member} is out of {group}: {}.", removal(*reason))
        }
        GroupEvent::GenerationStarted { group, generation, protocol, leader, members, .. } => {
            let members = count(members.len() as u64, "member");
            write!(out, "Generation {generation} of {group} begins with {members}; {leader} assigns by {protocol}.")
        }
        GroupEvent::AssignmentMade { group, epoch, assignor, assignment, .. } => {
            write!(out, "Assignment of {group} at {epoch} by {assignor}:")?;
            for (member, partitions) in assignment {
                write!(out, " {member} {};", list(partitions))?;
            }
            Ok(())
        }
        GroupEvent::MemberReconciled { member, epoch, state, assigned, .. } => {
            write!(out, "{member} is {} in epoch {epoch} with {}.", state.name(), list(assigned))
        }
        GroupEvent::OffsetsCommitted { group, offsets, .. } => {
            write!(out, "Group {group} committed {}.", positions(offsets))
        }
        GroupEvent::OffsetsRemoved { group, partitions, .. } => {
            write!(out, "Group {group} has no offsets any more for {}.", list(partitions))
        }
        other => of_member(out, other),
    }
}

/// Formats client-side events.
fn of_member(out: &mut fmt::Formatter<'_>, event: &GroupEvent) -> fmt::Result {
    match event {
        GroupEvent::ClientMemberStateChanged { consumer, state, .. } => write!(out, "{consumer} is {state:?}."),
        GroupEvent::MemberIdAssigned { consumer, member } => write!(out, "{consumer} has the member id {member}."),
        GroupEvent::JoinAnswered { consumer, error: Some(error), .. } => write!(out, "{consumer} is not in: {error}"),
        GroupEvent::JoinAnswered { consumer, generation, protocol, .. } => {
            write!(out, "{consumer} is in generation {generation}, which is assigned by {protocol}.")
        }
        GroupEvent::CallbackStarted { consumer, callback, partitions, is_librdkafka, .. } => {
            write!(out, "{consumer}: {}({}).", callback.name_in(*is_librdkafka), list(partitions))
        }
        GroupEvent::CallbackReturned { consumer, callback, is_librdkafka } => {
            write!(out, "{consumer}: {} returned.", callback.name_in(*is_librdkafka))
        }
        GroupEvent::AssignmentChanged { consumer, owned } => write!(out, "{consumer} owns {}.", list(owned)),
        GroupEvent::PollFailed { consumer, error, is_librdkafka } => {
            write!(out, "{consumer}: {} {error}", poll_failed_in(*is_librdkafka))
        }
        GroupEvent::CommitReturned { consumer, how, offsets, error, is_librdkafka } => {
            let how = how.call_in(*is_librdkafka);
            match error {
                Some(error) => write!(out, "{consumer}: {how} failed with {error}"),
                None => write!(out, "{consumer}: {how} took {}.", positions(offsets)),
            }
        }
        GroupEvent::RecordsReadAgain { consumer, partition, first_offset, count: again } => {
            let records = count(*again, "record");
            write!(out, "{consumer} processes {records} of {partition} again, from offset {first_offset} on.")
        }
        GroupEvent::ConsumerClosed { consumer } => write!(out, "{consumer} closed."),
        _ => unreachable!("the other kinds are handled above"),
    }
}

fn removal(reason: RemovalReason) -> &'static str {
    match reason {
        RemovalReason::Left => "it left",
        RemovalReason::SessionExpired => "its session expired",
        RemovalReason::RebalanceTimeout => "it did not join again in time",
        RemovalReason::RevocationTimeout => "it did not give its partitions up in time",
        RemovalReason::NeverSynced => "it never asked for its assignment",
        RemovalReason::Replaced => "another process has its instance id",
        RemovalReason::ByAdmin => "it was removed",
    }
}

/// "orders-0, orders-1", or "nothing".
fn list(partitions: &[TopicPartition]) -> impl fmt::Display {
    joined(partitions, fmt::Display::fmt)
}

fn positions(offsets: &[(TopicPartition, u64)]) -> impl fmt::Display {
    joined(offsets, |(partition, offset), out| {
        fmt::Display::fmt(partition, out)?;
        out.write_str(" at ")?;
        out.write_str(itoa::Buffer::new().format(*offset))
    })
}

fn joined<T>(items: &[T], write: fn(&T, &mut fmt::Formatter<'_>) -> fmt::Result) -> impl fmt::Display {
    fmt::from_fn(move |out| {
        let Some((first, others)) = items.split_first() else { return out.write_str("nothing") };
        write(first, out)?;
        others.iter().try_for_each(|item| out.write_str(", ").and_then(|()| write(item, out)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::error::KafkaError;
    use crate::event::EventKind;
    use crate::group::CommitKind;

    fn check(event: GroupEvent, expected: &str) {
        assert_eq!(EventKind::Group(event).to_string(), expected);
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
        check(commit(false, CommitKind::InRevoked, None), "A: commitSync() in onPartitionsRevoked took nothing.");
        check(commit(true, CommitKind::InRevoked, None), "A: commit() in on_revoke took nothing.");
        check(commit(true, CommitKind::Async, Some(fatal)), "A: commit(async) failed with _FATAL: Fatal error");
    }
}
