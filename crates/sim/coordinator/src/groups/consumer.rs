//! The coordinator's state for a consumer group (KIP-848): members, epochs, and target and current assignments.
//!
//! Follows `ConsumerGroup` and the consumer part of `GroupMetadataManager` of Kafka 4.3.1. It is a pure state machine
//! that updates itself immediately and puts records, events and responses in [`Effects`]. The broker owns the groups
//! and commits their records.
//!
//! Reading order: `heartbeat.rs`, `reconcile.rs`, `target.rs`, `leave.rs`, `regexes.rs`, `restore.rs`, and then
//! `converting.rs` and `classic_members.rs` for classic members.
//!
//! Simplified: the group coordinator identifies topics by name. Kafka uses topic ids, so it notices a topic that is
//! deleted and recreated between two heartbeats.

mod checks;
mod classic_members;
mod converting;
mod heartbeat;
mod indexes;
mod leave;
mod offsets;
mod reconcile;
mod regexes;
mod restore;
mod target;
mod view;

#[cfg(test)]
pub(crate) mod tests;

use std::collections::BTreeMap;
use std::rc::{Rc, Weak};

use litemap::LiteMap;
use protocol::group::{GroupEvent, GroupState, GroupType, MemberState};
use protocol::ids::{Name, TopicPartition};
use protocol::message::ClusterImage;
use protocol::record::internal::{CurrentValue, EpochValue, GroupRecord, InternalRecord, MemberValue, RegexValue};
use protocol::time::Time;

use super::effects::{Effects, GroupContext};
use super::timeline_order::TimelineOrder;

pub(super) use classic_members::{classic_heartbeat, classic_join, classic_sync, leave};
pub(super) use converting::{expire, heartbeat};
pub(super) use indexes::unknown_member;

/// The epoch of a new group. The first subscription bumps it to 2.
const FIRST_EPOCH: i32 = 1;
/// `LEAVE_GROUP_STATIC_MEMBER_EPOCH`: a static member has left temporarily.
const AWAY: i32 = -2;

#[derive(Clone, Debug)]
pub struct ConsumerGroup {
    name: Name,
    epoch: i32,
    /// The hash of the subscribed topics' metadata at this epoch; see [`GroupRecord::Consumer`].
    metadata_hash: u64,
    assignment_epoch: i32,
    /// When the target was last computed.
    computed: Option<Time>,
    /// The metadata image that was last hashed.
    seen: Weak<ClusterImage>,
    members: LiteMap<Name, Member>,
    /// The order in which members are described and handed to assignors.
    order: TimelineOrder,
    /// Member ids by `group.instance.id`.
    instances: LiteMap<Name, Name>,
    /// The member that owns or is revoking each partition. No other member can have it until it is released.
    owners: BTreeMap<TopicPartition, Name>,
    /// The number of members that subscribe to each topic by name.
    named: LiteMap<Name, u32>,
    /// How many members subscribe by a pattern.
    patterns: LiteMap<Name, u32>,
    /// Patterns that were resolved.
    resolved: LiteMap<Name, Rc<RegexValue>>,
    /// The last state emitted in an event. `None` for a new group.
    emitted_state: Option<GroupState>,
    /// Only classic members are left, so the group must be downgraded.
    has_to_downgrade: bool,
    /// Set if a classic member replaced the last KIP-848 member. True if the downgrade needs a rebalance.
    downgrades_by_replacing: Option<bool>,
}

#[derive(Clone, Debug)]
struct Member {
    value: Rc<MemberValue>,
    /// Its current assignment and epoch.
    current: Rc<CurrentValue>,
    /// Its target assignment, with topics in the assignor's order and partitions ascending.
    target: Rc<[TopicPartition]>,
    timers: Timers,
}

/// The deadlines after which a member is removed.
#[derive(Clone, Copy, Debug, Default)]
struct Timers {
    /// The deadline for the next heartbeat.
    session: Option<Time>,
    /// The deadline for revoking partitions. It only applies if the member is still in this epoch.
    revocation: Option<(Time, i32)>,
    /// A classic member's JoinGroup deadline.
    join: Option<Time>,
    /// A classic member's SyncGroup deadline.
    sync: Option<Time>,
}

impl ConsumerGroup {
    /// An estimate of the heap bytes of a copy.
    pub(super) fn own_bytes(&self) -> u64 {
        use protocol::heap::{list, tree};
        1_024 + list::<(Name, Member)>(self.members.len()) + tree::<(TopicPartition, Name)>(self.owners.len())
    }

    /// An empty group that has not been persisted yet.
    pub fn new(name: Name) -> ConsumerGroup {
        ConsumerGroup {
            name,
            epoch: FIRST_EPOCH,
            metadata_hash: 0,
            assignment_epoch: FIRST_EPOCH,
            computed: None,
            seen: Weak::new(),
            members: LiteMap::new(),
            order: TimelineOrder::default(),
            instances: LiteMap::new(),
            owners: BTreeMap::new(),
            named: LiteMap::new(),
            patterns: LiteMap::new(),
            resolved: LiteMap::new(),
            emitted_state: None,
            has_to_downgrade: false,
            downgrades_by_replacing: None,
        }
    }

    pub fn name(&self) -> &Name {
        &self.name
    }

    /// The group epoch.
    pub fn epoch(&self) -> i32 {
        self.epoch
    }

    fn size(&self) -> u32 {
        self.members.len() as u32
    }

    /// `maybeUpdateGroupState`.
    pub fn state(&self) -> GroupState {
        if self.members.is_empty() {
            GroupState::Empty
        } else if self.epoch > self.assignment_epoch {
            GroupState::Assigning
        } else if self.members.values().all(|member| self.is_reconciled(member)) {
            GroupState::Stable
        } else {
            GroupState::Reconciling
        }
    }

    /// `isReconciledTo`.
    fn is_reconciled(&self, member: &Member) -> bool {
        member.current.state == MemberState::Stable && member.current.epoch == self.assignment_epoch
    }

    /// Emits an event if the state has changed.
    fn emit_state(&mut self, context: &GroupContext<'_>, effects: &mut Effects) {
        let state = self.state();
        if self.emitted_state != Some(state) && !self.has_to_downgrade {
            effects.events.push(GroupEvent::GroupStateChanged {
                broker: context.broker,
                group: Rc::clone(&self.name),
                group_type: GroupType::Consumer,
                before: self.emitted_state,
                state,
                epoch: self.epoch,
            });
            self.emitted_state = Some(state);
        }
    }

    /// Bumps the group epoch and stores the current metadata hash.
    fn bump(&mut self, metadata_hash: u64, effects: &mut Effects) {
        self.epoch += 1;
        self.metadata_hash = metadata_hash;
        self.write_epoch(effects);
    }

    fn write_epoch(&self, effects: &mut Effects) {
        let value = EpochValue { epoch: self.epoch, metadata_hash: self.metadata_hash };
        write(GroupRecord::Consumer { group: Rc::clone(&self.name), value: Some(value) }, effects);
    }
}

fn write(record: GroupRecord, effects: &mut Effects) {
    effects.records.push(InternalRecord::Group(record));
}
