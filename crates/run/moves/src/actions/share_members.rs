//! Lists share consumers among the consumers of a snapshot, so that views treat them as members of a group.

use engine::Snapshot;
use engine::group::GroupType;
use engine::snapshot::{ConsumerSnapshot, MembershipSnapshot, ShareConsumerSnapshot};

/// The share consumers come after the others.
#[must_use]
pub fn with_share_members(mut snapshot: Snapshot) -> Snapshot {
    snapshot.consumers.extend(snapshot.share_consumers.iter().map(as_member));
    snapshot
}

fn as_member(member: &ShareConsumerSnapshot) -> ConsumerSnapshot {
    ConsumerSnapshot {
        name: member.name.clone(),
        is_paused: member.is_paused,
        process: member.process,
        error: member.error.clone(),
        read_count: member.read_count,
        recent: member.recent.clone(),
        membership: Some(MembershipSnapshot {
            group: member.group.clone(),
            protocol: GroupType::Share,
            member: member.member.clone(),
            state: member.state,
            generation: member.epoch,
            owned: member.assigned.clone(),
            topics: member.topics.clone(),
            busy_until: member.working_on.as_ref().map(|work| work.until),
            heartbeat_due: member.heartbeat_due,
            is_closed: member.is_closed,
            ..MembershipSnapshot::default()
        }),
        ..ConsumerSnapshot::default()
    }
}
