//! The paths of groups and their members.
//! A path, such as `group/analytics/state`, names one value in a snapshot of the simulation.

use engine::Snapshot;
use engine::event::TopicPartition;
use engine::group::GroupState;
use engine::snapshot::{ConsumerSnapshot, GroupMemberSnapshot, GroupSnapshot, MembershipSnapshot};
use ordering::Order;

use super::transactions::text;
use super::{Fields, Reading, field_of};

/// A value of a group: `group/analytics/state`, `group/analytics/committed/orders-0`, `group/analytics/lag`,
/// `group/analytics/lag/orders-0`, `group/analytics/read_count`,
/// `group/analytics/member/analytics-1/epoch` (by `client.id`). A group that does not exist has the state `none`.
pub(super) fn of_group(snapshot: &Snapshot, name: &str, rest: &[&str]) -> Option<Reading> {
    let group = snapshot.groups.iter().find(|group| &*group.group == name);
    match (group, rest) {
        (None, ["state"]) => Some(text("none")),
        (None, ["members"]) => Some(Reading::Number(0)),
        (_, ["committed", partition]) => Some(committed(snapshot, name, partition)),
        (_, ["lag"]) => Some(lag(snapshot, name, None)),
        (_, ["lag", partition]) => Some(lag(snapshot, name, Some(partition))),
        (_, ["read_count"]) => Some(Reading::Number(read_count(snapshot, name))),
        (Some(_), ["owner", partition]) => owner(snapshot, partition, Some(name)),
        (Some(group), [field]) => field_of(GROUP, group, field),
        (Some(group), ["member", client, field]) => {
            let member = group.members.iter().find(|member| &*member.client == *client || &*member.member == *client);
            member.map_or_else(|| Some(text("none")), |member| field_of(MEMBER, member, field))
        }
        _ => None,
    }
}

pub(super) const GROUP: Fields<GroupSnapshot> = &[
    ("state", |group| text(group.state.name())),
    ("type", |group| text(group.group_type.name())),
    ("is_stable", |group| Reading::YesNo(group.state == GroupState::Stable)),
    ("partition", |group| Reading::Number(u64::from(group.partition))),
    ("coordinator", |group| group.coordinator.into()),
    ("epoch", |group| group.epoch.into()),
    ("assignment_epoch", |group| group.assignment_epoch.into()),
    ("assignor", |group| text(if group.assignor.is_empty() { "none" } else { &group.assignor })),
    ("members", |group| Reading::Number(group.members.len() as u64)),
    ("split", |group| Reading::joined(partition_counts(group).into_iter())),
    ("idle", |group| Reading::Number(partition_counts(group).iter().filter(|count| **count == 0).count() as u64)),
    ("busy", |group| Reading::Number(partition_counts(group).iter().filter(|count| **count > 0).count() as u64)),
    ("joining", |group| Reading::Number(group.members.iter().filter(|member| member.is_joining).count() as u64)),
];

pub(super) const MEMBER: Fields<GroupMemberSnapshot> = &[
    ("id", |member| text(&member.member)),
    ("epoch", |member| member.epoch.into()),
    ("state", |member| text(member.state.name())),
    ("assigned", |member| partitions(&member.assigned)),
    ("target", |member| partitions(&member.target)),
    ("revoking", |member| partitions(&member.revoking)),
    ("is_classic", |member| Reading::YesNo(member.is_classic)),
    ("is_joining", |member| Reading::YesNo(member.is_joining)),
];

/// Returns each consumer to which a coordinator has assigned a partition such as `orders-0`, with its group. `only`
/// selects one group. Returns `None` if the partition does not exist.
pub fn owners<'a>(
    snapshot: &'a Snapshot,
    partition: &str,
    only: Option<&str>,
) -> Option<Vec<(&'a GroupSnapshot, &'a str)>> {
    super::partition(snapshot, partition)?;
    let mut owners = Vec::new();
    for group in snapshot.groups.iter().filter(|group| only.is_none_or(|name| *name == *group.group)) {
        for member in group.members.iter().filter(|it| it.assigned.iter().any(|own| own.to_string() == partition)) {
            let is_member =
                |it: &&ConsumerSnapshot| it.membership.as_ref().is_some_and(|own| own.member == member.member);
            // A consumer that has crashed no longer knows its member id. Its `client.id` is its name by default.
            owners.push((group, &**snapshot.consumers.iter().find(is_member).map_or(&member.client, |it| &it.name)));
        }
    }
    Some(owners)
}

pub(super) fn owner(snapshot: &Snapshot, partition: &str, only: Option<&str>) -> Option<Reading> {
    let names = Vec::from_iter(owners(snapshot, partition, only)?.into_iter().map(|(_, name)| name));
    Some(Reading::Text(if names.is_empty() { "none".to_owned() } else { names.join(", ") }))
}

fn committed(snapshot: &Snapshot, name: &str, partition: &str) -> Reading {
    let group = snapshot.group_offsets.iter().find(|group| &*group.group == name);
    let found = group.and_then(|group| group.committed.iter().find(|(known, _)| known.to_string() == partition));
    found.map_or_else(|| text("none"), |(_, offset)| Reading::Number(*offset))
}

/// The lag of one partition, or of all with a committed offset together; `none` while nothing is committed.
fn lag(snapshot: &Snapshot, name: &str, partition: Option<&str>) -> Reading {
    let is_asked = |known: &TopicPartition| partition.is_none_or(|asked| known.to_string() == asked);
    snapshot.lag(name, &is_asked).map_or_else(|| text("none"), Reading::Number)
}

/// Records that the consumers of a group have read, including consumers that have left.
fn read_count(snapshot: &Snapshot, name: &str) -> u64 {
    let is_of = |consumer: &&ConsumerSnapshot| consumer.membership.as_ref().is_some_and(|it| &*it.group == name);
    snapshot.consumers.iter().filter(is_of).map(|consumer| consumer.read_count).sum()
}

pub(super) const MEMBERSHIP: Fields<MembershipSnapshot> = &[
    ("owned", |membership| partitions(&membership.owned)),
    ("owned_count", |membership| Reading::Number(membership.owned.len() as u64)),
    ("held", |membership| partitions(&membership.held)),
    ("paused", |membership| partitions(&membership.paused)),
    ("generation", |membership| membership.generation.into()),
    ("member_id", |membership| text(&membership.member)),
    ("callback", |membership| match &membership.callback {
        Some((callback, of)) => {
            let callback = callback.name_in(membership.is_librdkafka);
            Reading::Text(format!("{callback}({})", of.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")))
        }
        None => text("none"),
    }),
    ("is_closed", |membership| Reading::YesNo(membership.is_closed)),
    ("repeated", |membership| Reading::Number(membership.repeated_count)),
];

fn partitions(list: &[TopicPartition]) -> Reading {
    let mut sorted: Vec<&TopicPartition> = list.iter().collect();
    sorted.order();
    Reading::joined(sorted.into_iter())
}

/// Returns how many partitions each member has, in descending order.
fn partition_counts(group: &GroupSnapshot) -> Vec<usize> {
    let mut counts: Vec<usize> = group.members.iter().map(|member| member.assigned.len()).collect();
    counts.order();
    counts.reverse();
    counts
}
