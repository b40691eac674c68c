//! The two races in which Kafka 4.3.1 itself lets two live members own a partition for a while.
//!
//! - A member of the consumer protocol reports only the partitions that it has taken. If a heartbeat lists them, the
//!   coordinator does not wait for the revocation of others (`CurrentAssignmentBuilder.ownsRevokedPartitions`). The
//!   member may still take one, when its metadata or its next `poll` comes before the new assignment. An ordinary
//!   heartbeat has no list, and then the coordinator must wait.
//! - A classic group is converted from its last assignment (`ConsumerGroup.fromClassicGroup`). The new coordinator
//!   does not know of the partitions that a cooperative member has yet to revoke.

use engine::group::ClientMemberState;

use super::watch::Partitions;

/// The partitions of one member that its coordinator may reassign without waiting.
#[derive(Default)]
pub(super) struct Races {
    /// Assigned, and not yet reported as owned in a heartbeat.
    unreported: Partitions,
    /// Withdrawn while they were unreported. The coordinator must wait for a list.
    withdrawn: Partitions,
    /// The member's last heartbeat listed the partitions that it owns.
    has_list: bool,
    /// The member has reconciled the last assignment that it received.
    is_stable: bool,
    /// Withdrawn, and left out of a list, although the member owns them or may still take them.
    pub cancelled: Partitions,
    /// Still owned, although the last cooperative assignment of the classic group left them out.
    pub unrevoked: Partitions,
}

impl Races {
    /// A heartbeat reaches the coordinator. `owned` is what the member owns by now.
    pub fn heartbeat_arrived(&mut self, has_list: bool, owned: &Partitions) {
        self.has_list = has_list;
        self.update(owned);
    }

    /// The coordinator changes the assignment of a member of the consumer protocol.
    pub fn assigned(&mut self, before: &Partitions, now: &Partitions, owned: &Partitions) {
        self.withdrawn.extend(self.unreported.iter().cloned());
        self.withdrawn.retain(|partition| !now.contains(partition));
        self.cancelled.retain(|partition| !now.contains(partition));
        self.unreported.retain(|partition| now.contains(partition));
        self.unreported.extend(now.difference(before).cloned());
        self.update(owned);
    }

    /// The member's state changes. It leaves `Acknowledging` by making a heartbeat that lists what it owns.
    pub fn state_changed(&mut self, before: ClientMemberState, state: ClientMemberState, owned: &Partitions) {
        if before == ClientMemberState::Acknowledging {
            self.unreported.retain(|partition| !owned.contains(partition));
            self.withdrawn.retain(|partition| !owned.contains(partition));
        }
        self.is_stable = state == ClientMemberState::Stable;
        self.update(owned);
    }

    fn update(&mut self, owned: &Partitions) {
        if self.has_list {
            self.cancelled.append(&mut self.withdrawn);
        }
        // A stable member takes nothing more of its earlier assignments.
        if self.is_stable {
            self.cancelled.retain(|partition| owned.contains(partition));
        }
    }

    /// The member's callback has released partitions.
    pub fn released(&mut self, released: &Partitions) {
        self.cancelled.retain(|partition| !released.contains(partition));
        self.unrevoked.retain(|partition| !released.contains(partition));
    }
}

#[cfg(test)]
mod tests {
    use engine::event::TopicPartition;
    use engine::group::ClientMemberState::{Acknowledging, Reconciling, Stable};

    use super::*;

    const NONE: &Partitions = &Partitions::new();

    fn one() -> Partitions {
        [TopicPartition { topic: "t".into(), partition: 0 }].into()
    }

    /// The member is reconciling a partition when a heartbeat makes the coordinator withdraw it.
    fn withdrawn(has_list: bool) -> Races {
        let mut races = Races::default();
        races.assigned(NONE, &one(), NONE);
        races.state_changed(Stable, Reconciling, NONE);
        races.heartbeat_arrived(has_list, NONE);
        races.assigned(&one(), NONE, NONE);
        races
    }

    #[test]
    fn a_withdrawal_is_excused_only_after_a_heartbeat_with_a_list() {
        assert_eq!(withdrawn(true).cancelled, one());
        let mut races = withdrawn(false);
        assert_eq!(races.cancelled, *NONE);
        races.heartbeat_arrived(true, NONE);
        assert_eq!(races.cancelled, one());
    }

    #[test]
    fn a_partition_that_the_list_includes_is_not_excused() {
        let mut races = withdrawn(false);
        races.state_changed(Acknowledging, Reconciling, &one());
        races.heartbeat_arrived(true, &one());
        assert_eq!(races.cancelled, *NONE);
    }

    #[test]
    fn the_excuse_ends_if_the_member_never_takes_the_partition() {
        let mut races = withdrawn(true);
        races.state_changed(Acknowledging, Stable, NONE);
        assert_eq!(races.cancelled, *NONE);
        let mut races = withdrawn(true);
        races.state_changed(Acknowledging, Stable, &one());
        assert_eq!(races.cancelled, one());
    }
}
