//! The two races in which Kafka 4.3.1 itself lets two live members own a partition for a while.
//!
//! - A member of the consumer protocol reports only the partitions that it has taken. If the coordinator withdraws a
//!   partition before that, it does not wait for a revocation (`CurrentAssignmentBuilder.ownsRevokedPartitions`). The
//!   member may still take it, when its metadata or its next `poll` comes before the new assignment.
//! - A classic group is converted from its last assignment (`ConsumerGroup.fromClassicGroup`). The new coordinator
//!   does not know of the partitions that a cooperative member has yet to revoke.

use super::watch::Partitions;

/// The partitions of one member that its coordinator may give away without waiting.
#[derive(Default)]
pub(super) struct Races {
    /// Assigned, and not yet reported as owned in a heartbeat.
    unreported: Partitions,
    /// Withdrawn while they were unreported.
    pub cancelled: Partitions,
    /// Still owned, although the last cooperative assignment of the classic group left them out.
    pub unrevoked: Partitions,
}

impl Races {
    /// The coordinator changes the assignment of a member of the consumer protocol.
    pub fn assigned(&mut self, before: &Partitions, now: &Partitions) {
        self.cancelled.extend(self.unreported.iter().cloned());
        self.cancelled.retain(|partition| !now.contains(partition));
        self.unreported.retain(|partition| now.contains(partition));
        self.unreported.extend(now.difference(before).cloned());
    }

    /// The member acknowledges an assignment.
    pub fn reported(&mut self, owned: &Partitions) {
        self.unreported.retain(|partition| !owned.contains(partition));
    }

    /// The member's callback has released partitions.
    pub fn released(&mut self, released: &Partitions) {
        self.cancelled.retain(|partition| !released.contains(partition));
        self.unrevoked.retain(|partition| !released.contains(partition));
    }
}
