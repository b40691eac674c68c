//! The log messages of librdkafka. Its language bindings change the log format, but not the messages.

use crate::observation::{Fact, ProducerError, Reason};
use crate::read::statement::{Fragment, Pattern};
use crate::read::template::Fields;
use crate::read::values::{named_partition, reason};

pub const CONSUMER: &[Pattern] = &[
    // Messages at the default log level, and errors that an application receives.
    ("Application maximum poll interval (<interval>ms) exceeded by <excess>ms<rest>", poll_timeout),
    ("Local: Maximum application poll interval", poll_timeout),
    ("Consumer group session timed out", |_| Some(Fact::HeartbeatsUnanswered)),
    ("Static consumer fenced by other consumer", |_| Some(Fact::InstanceFenced)),
    ("Broker: The instance ID is still used", |_| Some(Fact::InstanceRefused)),
    ("Broker: Unknown member", |_| Some(Fact::Evicted)),
    ("Broker: The member epoch is fenced", |_| Some(Fact::Evicted)),
    ("Broker: Group rebalance in progress", |_| Some(Fact::Rejoining(Reason::AlreadyRebalancing))),
    ("Broker: Not coordinator", |_| Some(Fact::NotCoordinator)),
    ("Broker: Coordinator load in progress", |_| Some(Fact::NotCoordinator)),
    ("Broker: Coordinator not available", |_| Some(Fact::CoordinatorUnreachable)),
    ("GroupCoordinator: <_>Disconnected", |_| Some(Fact::CoordinatorUnreachable)),
    ("GroupCoordinator: <_>Connect to <_> failed", |_| Some(Fact::CoordinatorUnreachable)),
    ("Topic <topic> (id <_>) partition count changed from <before> to <count>", partition_count),
    ("Topic <topic> partition count changed from <before> to <count>", partition_count),
    // With `debug=cgrp` or `debug=consumer`, from rdkafka_cgrp.c.
    ("Group \"<group>\"<rest>", about_group),
    ("Joining group \"<group>\" with <_> and member id \"<member>\"", |_| Some(Fact::Joining)),
    ("Joining group \"<group>\" with ", |_| Some(Fact::Joining)),
    ("JoinGroup response: GenerationId <generation>, Protocol <name>, <_>my MemberId <member>, <_>(no error)", |it| {
        Some(Fact::Joined { assignor: it.name("name") })
    }),
    ("JoinGroup response: <_>my MemberId <member>, <_>needs a valid member ID", |_| {
        Some(Fact::Rejoining(Reason::MemberIdRequired))
    }),
    ("SyncGroup response: Success", |_| Some(Fact::Synced)),
    (":  Topic <topic> with <count> partition(s)", partition_count),
    ("Terminating group \"<group>\" in state", |_| Some(Fact::Closed)),
    ("Heartbeat for group \"<group>\"", |_| None),
    ("ConsumerGroupHeartbeat response received for member id \"<member>\" with epoch <generation>", identified),
    ("Reconciliation starts with new target assignment", |_| {
        Some(Fact::Transitioned { from: String::new(), to: "RECONCILING".to_owned() })
    }),
];

/// The messages that follow `Group "name"`.
const ABOUT_GROUP: &[Pattern] = &[
    (": updating member id \"(not-set)\"", |_| Some(Fact::Started)),
    (": updating member id \"<member>\" -> \"(not-set)\"", |_| Some(Fact::Closed)),
    (": updating member id \"\" -> \"(not-set)\"", |_| Some(Fact::Closed)),
    (": updating member id \"<_>\" -> \"<member>\"", identified),
    (" coordinator is <address> id ", |it| it.name("address").map(Fact::CoordinatorFound)),
    (": marking the coordinator <_> dead: Broker: Not coordinator", |_| Some(Fact::NotCoordinator)),
    (": marking the coordinator ", |_| Some(Fact::CoordinatorUnreachable)),
    (": add <topic> [<index>]", |it| Some(Fact::Added(vec![named_partition(it)?]))),
    (": delete <topic> [<index>]", |it| Some(Fact::Revoked(vec![named_partition(it)?]))),
    (": current assignment of <_> partition(s) lost", |_| Some(Fact::LostAll)),
    (": leave (in state ", |_| Some(Fact::Leaving(Reason::NotGiven))),
    (" heartbeat error response <_>Static consumer fenced", |_| Some(Fact::InstanceFenced)),
    (" heartbeat error response <_>assigned): <rest>", rejoining),
    // Ignore this, because librdkafka treats the first metadata of a new consumer as a change.
    (" initiating rebalance (NONE)", |_| None),
    (" initiating rebalance (<_> partition(s)<rest>", rejoining),
    (" is rebalancing in <_> with assignment: Consumer group session timed out", |_| Some(Fact::HeartbeatsUnanswered)),
    (" is rebalancing in <_> with assignment: <rest>", rejoining),
    (" is rebalancing <_> partition(s)<rest>", rejoining),
    (": Rejoining group without an assignment: Metadata for", |_| None),
    (": Rejoining group <_>: JoinGroup error: Broker: Group member needs", |_| None),
    (": Rejoining group <_>: <rest>", rejoining),
];

/// The producer messages from `rdkafka_idempotence.c`, and the errors that `rdkafka_txnmgr.c` logs.
pub const PRODUCER: &[Pattern] = &[
    ("Acquired PID{Id:<id>,Epoch:<generation>}", |it| Some(Fact::ProducerInitialized { producer_id: it.number("id") })),
    ("Requesting ProducerId bump for", |_| Some(Fact::EpochBumpRequested)),
    ("This instance has been fenced by a newer instance", |_| Some(Fact::ProducerFailed(ProducerError::Fenced))),
    ("Broker: There is a newer producer", |_| Some(Fact::ProducerFailed(ProducerError::Fenced))),
    ("Broker: Producer attempted an operation with an old", |_| Some(Fact::ProducerFailed(ProducerError::OldEpoch))),
    ("Broker: Producer attempted a transactional operation in an invalid state", |_| {
        Some(Fact::ProducerFailed(ProducerError::InvalidState))
    }),
];

pub const FRAGMENTS: &[Pattern<Fragment>] = &[
    ("librdkafka v<version> (<_> initialized", |it| it.name("version").map(Fragment::Version)),
    ("GRPASSIGNMENT<_>List with <count> partition(s)", |it| it.number("count").map(Fragment::List)),
    ("GRPASSIGNMENT<_>]:  <topic> [<index>] offset", |it| named_partition(it).map(Fragment::Listed)),
    // Skip cooperative assignments, because the logged plan still includes partitions that must be revoked first.
    ("Group \"<group>\" <assignor> assignment for <count> member(s) finished", |it| {
        it.number("count").filter(|_| it.text("assignor") != "cooperative-sticky").map(Fragment::Plan)
    }),
    ("Member \"<member>\"<_> assigned <count> partition(s):", |it| it.number("count").map(Fragment::PlanMember)),
    ("[thrd:main]:   <topic> [<index>]", |it| named_partition(it).map(Fragment::Listed)),
];

fn about_group(fields: &mut Fields<'_>) -> Option<Fact> {
    let message = fields.rest();
    let (_, read) = ABOUT_GROUP.iter().find(|(template, _)| fields.read(template, message))?;
    read(fields)
}

/// Parses a reason for rejoining. Unrecognized reasons are ignored, because they are steps of an ongoing rebalance.
fn rejoining(fields: &mut Fields<'_>) -> Option<Fact> {
    Some(reason(fields.rest())).filter(|reason| *reason != Reason::Other).map(Fact::Rejoining)
}

fn identified(fields: &mut Fields<'_>) -> Option<Fact> {
    fields.name("member").map(|_| Fact::Identified)
}

fn poll_timeout(fields: &mut Fields<'_>) -> Option<Fact> {
    let is_echo = !fields.rest().starts_with(" (adjust ");
    Some(Fact::PollTimeout { interval_ms: fields.number("interval"), exceeded_by_ms: fields.number("excess"), is_echo })
}

/// Parses a partition count. A previous count of 0 only means that this is the first metadata response.
pub fn partition_count(fields: &mut Fields<'_>) -> Option<Fact> {
    let before = fields.number("before").filter(|count| *count > 0);
    Some(Fact::PartitionCount { topic: fields.name("topic")?, before, count: fields.number("count")? })
}
