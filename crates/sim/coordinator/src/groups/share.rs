//! The coordinator's state for a share group (KIP-932): members, epochs and assignments.
//!
//! Follows `ShareGroup` and the share part of `GroupMetadataManager` of Kafka 4.3.1, as a pure state machine. Members
//! can share a partition, so each reaches its target in one heartbeat. A partition can only be assigned after a share
//! coordinator has initialized it. Record locks are in the `broker` crate.

mod heartbeat;
mod restore;
mod target;

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::rc::Rc;

use litemap::LiteMap;
use protocol::group::{GroupEvent, GroupState, GroupType};
use protocol::ids::{Name, TopicPartition};
use protocol::record::internal::{
    CurrentValue, EpochValue, GroupRecord, InternalRecord, MemberValue, ShareGroupRecord,
};
use protocol::snapshot::{GroupMemberSnapshot, GroupSnapshot};
use protocol::time::Time;

use super::effects::{Effects, GroupContext};
use super::timeline_order::TimelineOrder;

pub(super) use heartbeat::{expire, heartbeat};

/// The epoch of a new group. The first subscription bumps it to 2.
const FIRST_EPOCH: i32 = 1;

#[derive(Clone, Debug)]
pub struct ShareGroup {
    name: Name,
    epoch: i32,
    /// The hash of the subscribed topics' metadata at this epoch.
    metadata_hash: u64,
    assignment_epoch: i32,
    /// When the target was last computed.
    computed: Option<Time>,
    members: LiteMap<Name, Member>,
    /// The order in which members are described and handed to the assignor.
    order: TimelineOrder,
    /// Partitions that a share coordinator has initialized.
    pub initialized: BTreeSet<TopicPartition>,
    /// Partitions being initialized. `taken` has those of the current round that are done.
    initializing: BTreeSet<TopicPartition>,
    taken: Vec<TopicPartition>,
    /// The last state emitted in an event. `None` for a new group.
    emitted_state: Option<GroupState>,
}

#[derive(Clone, Debug)]
struct Member {
    value: Rc<MemberValue>,
    /// Its current assignment and epoch.
    current: Rc<CurrentValue>,
    /// Its target assignment.
    target: Rc<[TopicPartition]>,
    /// The deadline for the next heartbeat.
    session: Option<Time>,
}

impl ShareGroup {
    /// An estimate of the heap bytes of a copy.
    pub(super) fn own_bytes(&self) -> u64 {
        use protocol::heap::{list, tree};
        list::<(Name, Member)>(self.members.len())
            + tree::<TopicPartition>(self.initialized.len() + self.initializing.len())
    }

    /// An empty group that has not been persisted yet.
    pub fn new(name: Name) -> ShareGroup {
        ShareGroup {
            name,
            epoch: FIRST_EPOCH,
            metadata_hash: 0,
            assignment_epoch: FIRST_EPOCH,
            computed: None,
            members: LiteMap::new(),
            order: TimelineOrder::default(),
            initialized: BTreeSet::new(),
            initializing: BTreeSet::new(),
            taken: Vec::new(),
            emitted_state: None,
        }
    }

    pub fn name(&self) -> &Name {
        &self.name
    }

    /// The group epoch.
    pub fn epoch(&self) -> i32 {
        self.epoch
    }

    /// `ShareGroup.maybeUpdateGroupState`.
    pub fn state(&self) -> GroupState {
        if self.members.is_empty() { GroupState::Empty } else { GroupState::Stable }
    }

    /// When the first session ends.
    pub fn next_due(&self) -> Option<Time> {
        self.members.values().filter_map(|member| member.session).min()
    }

    /// Whether a member subscribes to a topic.
    pub fn is_subscribed_to(&self, topic: &str) -> bool {
        self.members.values().any(|member| member.value.topics.iter().any(|own| **own == *topic))
    }

    /// Partitions that a share coordinator has initialized.
    pub fn initialized(&self) -> &BTreeSet<TopicPartition> {
        &self.initialized
    }

    /// A snapshot of the group. The caller fills in the partition and the coordinator.
    pub fn view(&self) -> GroupSnapshot {
        GroupSnapshot {
            group: Rc::clone(&self.name),
            group_type: GroupType::Share,
            state: self.state(),
            epoch: self.epoch,
            assignment_epoch: self.assignment_epoch,
            assignor: assignor::share::SIMPLE.into(),
            protocol_type: "share".into(),
            members: self.order.iter().map(|id| snapshot(id, &self.members[id])).collect(),
            ..GroupSnapshot::default()
        }
    }

    /// Emits an event if the state has changed.
    fn emit_state(&mut self, context: &GroupContext<'_>, effects: &mut Effects) {
        let state = self.state();
        if self.emitted_state != Some(state) {
            effects.events.push(GroupEvent::GroupStateChanged {
                broker: context.broker,
                group: Rc::clone(&self.name),
                group_type: GroupType::Share,
                before: self.emitted_state,
                state,
                epoch: self.epoch,
            });
            self.emitted_state = Some(state);
        }
    }

    fn write(&self, record: ShareGroupRecord, effects: &mut Effects) {
        let record = GroupRecord::Share { group: Rc::clone(&self.name), record };
        effects.records.push(InternalRecord::Group(record));
    }

    fn write_epoch(&self, effects: &mut Effects) {
        let value = EpochValue { epoch: self.epoch, metadata_hash: self.metadata_hash };
        self.write(ShareGroupRecord::Epoch(Some(value)), effects);
    }

    pub fn write_initialized(&self, effects: &mut Effects) {
        let all: Rc<[TopicPartition]> = self.initialized.iter().cloned().collect();
        self.write(ShareGroupRecord::Initialized(Some(all)), effects);
    }

    /// Gets or creates a member.
    fn member_mut(&mut self, id: &Name) -> &mut Member {
        if !self.members.contains_key(id) {
            self.order.add(id);
        }
        self.members.entry(Rc::clone(id)).or_insert_with(new_member)
    }

    fn remove(&mut self, id: &Name) {
        if self.members.remove(id).is_some() {
            self.order.remove(id);
        }
    }
}

/// A member that is in no group yet.
fn new_member() -> Member {
    let modern = super::consumer::unknown_member();
    Member { value: modern.0, current: modern.1, target: Rc::default(), session: None }
}

fn snapshot(id: &Name, member: &Member) -> GroupMemberSnapshot {
    let Member { value, current, target, session } = member;
    GroupMemberSnapshot {
        member: Rc::clone(id),
        client: Rc::clone(&value.client),
        host: Rc::clone(&value.host),
        rack: value.rack.clone(),
        epoch: current.epoch,
        state: current.state,
        topics: value.topics.clone(),
        assigned: current.assigned.iter().map(|(partition, _)| partition.clone()).collect(),
        target: target.to_vec(),
        session_ends: *session,
        ..GroupMemberSnapshot::default()
    }
}
