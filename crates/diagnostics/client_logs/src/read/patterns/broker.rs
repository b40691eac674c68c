//! The messages of the coordinators: `GroupCoordinator` up to 3.9, `GroupMetadataManager`, and `TransactionCoordinator`.

use crate::observation::{Fact, ProducerError, Reason, Trigger};
use crate::read::statement::Pattern;
use crate::read::template::{Fields, after};
use crate::read::values::{client_reason, members};

pub const COORDINATORS: &[Pattern] = &[
    // Messages about classic groups, which both the old and the new group coordinator log.
    ("with unknown member id joins group <group> in <_>Created a new member id <member> <_>and ", joining),
    ("groupInstanceId=<instance> and unknown member id joins group <group> in <_>new member id <member> for", joining),
    ("groupInstanceId=<instance> and unknown member id joins group <group> in <_>mapped member <member> ", replaced),
    ("Pending dynamic member with id <member> joins group <group> in ", joining),
    ("Preparing to rebalance group <group> in state <_> with old generation <generation> <rest>", rebalance),
    ("Preparing to rebalance group <group> with old generation <generation> <rest>", rebalance),
    ("Stabilized group <group> generation <generation> <_>with <count> members", stabilized),
    ("Stabilized group <group> generation <generation> ", stabilized),
    ("Group <group> with generation <generation> is now empty", |_| Some(Fact::Stabilized { members: Some(0) })),
    ("Assignment received from leader for group <group> for generation <generation>", received),
    ("Assignment received from leader <member> for group <group> for generation <generation>. ", received),
    ("Member <member> in group <group> has failed, removing it", |_| Some(Fact::MemberExpired)),
    ("Group <group> remove<_> dynamic members who haven't joined: <rest>", |it| {
        members(it.rest()).map(Fact::MembersLate)
    }),
    ("Request memberId=<member> for static member with groupInstanceId=<instance> is fenced", fenced),
    // Messages that only the old group coordinator logs.
    ("MemberMetadata(memberId=<member>, groupInstanceId=<instance>, <_> has left group <group> through<rest>", left),
    ("Member[group.instance.id <instance>, member.id <member>] in group <group> has left", left),
    ("Member <member> in group <group> has left", left),
    ("Static member <instance> of group <group> with unknown member id rejoins<_>old member id <member> ", replaced),
    ("Loading group metadata for <group> with generation <generation>", |_| Some(Fact::GroupLoaded)),
    ("Unloading group metadata for <group> with generation <generation>", |_| Some(Fact::GroupUnloaded)),
    // Messages that only the new group coordinator logs.
    ("[Group <group>] Member <member> has left group through<rest>", left),
    ("[GroupId <group>] <rest>", about_group),
    ("Loaded classic group <group> with ", |_| Some(Fact::GroupLoaded)),
    ("Loaded consumer group <group> with ", |_| Some(Fact::GroupLoaded)),
    ("[GroupId=<group>] Unloading group metadata for generation <generation>", |_| Some(Fact::GroupUnloaded)),
    ("[GroupId=<group>] Unloaded group metadata for group epoch <generation>", |_| Some(Fact::GroupUnloaded)),
    // A broker can quote a client's reason. Ignore the quote, so that it is not mistaken for a client's log line.
    ("client reason: ", |_| None),
    // Transactions.
    ("Initialized transactionalId <transaction> with producerId <id> and producer epoch <generation> ", |it| {
        Some(Fact::ProducerInitialized { producer_id: it.number("id") })
    }),
    ("Completed rollback of ongoing transaction for transactionalId <transaction> due to timeout", |_| {
        Some(Fact::TransactionTimedOut)
    }),
    ("TransactionalId: <transaction>'s state is <_>, but received transaction marker", |_| {
        Some(Fact::ProducerFailed(ProducerError::InvalidState))
    }),
];

/// The messages that follow `[GroupId name]`, which marks a KIP-848 group.
const ABOUT_GROUP: &[Pattern] = &[
    ("Member <member> joins the consumer group", |_| Some(Fact::MemberJoined)),
    ("Member <member> left the consumer group", left),
    ("Member <member> fenced from the group because the member session expired", |_| Some(Fact::MemberExpired)),
    ("Member <member> fenced from the group because <_>failed to", |it| {
        Some(Fact::MembersLate(vec![it.name("member")?]))
    }),
    ("Member <member> updated its subscribed ", |_| Some(Fact::SubscriptionUpdated)),
    ("Dynamic member <member> has left group through", left),
    ("Static member with instance id <instance> re-joins <_>new member <new> to <_>existing member <member>", replaced),
    ("Static member <member> with instance id <instance> joins the consumer group", |_| Some(Fact::MemberJoined)),
    ("Static member <member> with instance id <instance> temporarily left", |_| Some(Fact::MemberAway)),
    ("Static member <member> with instance id <instance> has left group through", left),
    ("Static member <member> with instance id <instance> left the consumer group", left),
    ("Static member <member> with instance id <instance> cannot join the group", |_| Some(Fact::InstanceRefused)),
    ("Static member <member> with instance id <instance> is fenced by", fenced),
    ("Bumped group epoch to <generation> with metadata hash <hash>.", epoch_bumped),
    ("Bumped group epoch to <generation>.", epoch_bumped),
    ("Computed new metadata hash", |_| Some(Fact::MetadataComputed)),
    ("Computed new subscription metadata", |_| Some(Fact::MetadataComputed)),
];

/// The rebalance reasons that follow `(reason: `.
const TRIGGERS: &[(&str, Trigger)] = &[
    ("Adding new member <member> with group instance<_>id <instance>", Trigger::NewMember),
    ("Adding new member <member>)", Trigger::NewMember),
    ("removing member <member> on heartbeat expiration", Trigger::HeartbeatExpired),
    ("removing member <member> on LeaveGroup", Trigger::LeaveGroup),
    ("Removing member <member> on LeaveGroup", Trigger::LeaveGroup),
    ("explicit `LeaveGroup` request for (<member>,<_>) members", Trigger::LeaveGroup),
    ("explicit `LeaveGroup` request for (<member>) members", Trigger::LeaveGroup),
    ("Removing <_> on pending sync request expiration", Trigger::SyncExpired),
    ("Error <_>when storing group assignment", Trigger::AssignmentNotStored),
    ("error when storing group assignment", Trigger::AssignmentNotStored),
    ("Leader <member> re-joining group", Trigger::LeaderRejoined),
    ("leader <member> re-joining group", Trigger::LeaderRejoined),
    ("Updating metadata for member <member>", Trigger::MemberUpdated),
    ("Updating metadata for static member <member> with instance id <instance>", Trigger::StaticMemberUpdated),
    ("Group's <_> because static member <member> with instance id <instance>", Trigger::StaticMemberUpdated),
];

fn about_group(fields: &mut Fields<'_>) -> Option<Fact> {
    let message = fields.rest();
    let (_, read) = ABOUT_GROUP.iter().find(|(template, _)| fields.read(template, message))?;
    read(fields)
}

fn rebalance(fields: &mut Fields<'_>) -> Option<Fact> {
    let Some(text) = after(fields.rest(), "(reason: ") else {
        return Some(Fact::RebalanceStarted { trigger: Trigger::Other, reason: Reason::NotGiven });
    };
    let known = TRIGGERS.iter().find(|(template, _)| fields.read(template, text));
    let trigger = known.map_or(Trigger::Other, |(_, trigger)| *trigger);
    Some(Fact::RebalanceStarted { trigger, reason: client_reason(text) })
}

fn joining(_: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::MemberJoining)
}

fn replaced(fields: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::MemberReplaced { successor: fields.name("new") })
}

fn left(fields: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::MemberLeft(client_reason(fields.rest())))
}

fn fenced(_: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::InstanceFenced)
}

fn stabilized(fields: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::Stabilized { members: fields.number("count") })
}

fn received(_: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::AssignmentReceived)
}

fn epoch_bumped(fields: &mut Fields<'_>) -> Option<Fact> {
    fields.number::<i32>("generation").map(|_| Fact::EpochBumped { metadata_hash: fields.name("hash") })
}
