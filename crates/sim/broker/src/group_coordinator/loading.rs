//! Loads the groups and offsets of a partition of `__consumer_offsets`, and follows its high watermark.
//!
//! Follows `CoordinatorLoaderImpl`, `GroupMetadataManager.replay` and `onLoaded` of Kafka 4.3.1.
//! Simplified: a group coordinator loads `__consumer_offsets` instantly, although it still rejects requests that arrive
//! at that instant.

use std::rc::Rc;

use coordinator::groups::classic::ClassicGroup;
use coordinator::groups::consumer::ConsumerGroup;
use coordinator::groups::effects::{Effects, GroupContext};
use coordinator::groups::group::Group;
use coordinator::groups::share::ShareGroup;
use litemap::LiteMap;
use protocol::event::EventKind;
use protocol::group::GroupEvent;
use protocol::ids::{Name, TopicPartition};
use protocol::record::internal::{GroupRecord, InternalRecord, ShareGroupRecord};
use protocol::time::{Duration, Time};
use protocol::topic_names::CONSUMER_OFFSETS;
use replication::context::Context;
use replication::replica_manager::{PartitionListener, ReplicaManager};
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use super::{GroupCoordinator, GroupPartition, group_config, offsets_partition};
use crate::persister::Persister;

impl GroupCoordinator {
    /// This broker leads a partition of `__consumer_offsets` from now on.
    pub fn on_election(
        &mut self,
        partition: u32,
        epoch: u32,
        replicas: &ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let log = replicas.get(&offsets_partition(partition)).map(|replica| &replica.log);
        let is_empty = log.is_none_or(|log| log.log_end_offset == log.log_start_offset);
        // A re-elected leader keeps its loaded groups.
        if let Some(own) = self.partitions.get_mut(&partition).filter(|own| own.is_loaded) {
            own.epoch = epoch;
            return;
        }
        let own = GroupPartition {
            epoch,
            is_loaded: is_empty,
            loaded: outbox.now(),
            check: None,
            offsets: Rc::default(),
            groups: LiteMap::new(),
        };
        self.partitions.insert(partition, own);
        if !is_empty {
            outbox.wake(cx.target(), outbox.now(), Timer::GroupLoad { partition, epoch });
        }
    }

    /// Reads the log.
    pub fn load(
        &mut self,
        partition: u32,
        epoch: u32,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let is_awaited = |own: &&GroupPartition| own.epoch == epoch && !own.is_loaded;
        if self.partitions.get(&partition).filter(is_awaited).is_none() {
            return;
        }
        let mut groups = read_groups(partition, replicas);
        let mut effects = Effects::default();
        for (name, group) in groups.iter_mut() {
            let settings = group_config(name, cx);
            let context = GroupContext { broker: cx.id, now: outbox.now(), image: &cx.image, settings: &settings };
            match group {
                Group::Classic(group) => group.loaded(&context, &mut effects),
                Group::Consumer(group) => group.loaded(&context),
                Group::Share(group) => group.loaded(&context),
            }
        }
        let own = self.partitions.get_mut(&partition).expect("it was just there");
        own.is_loaded = true;
        own.loaded = outbox.now();
        own.groups = groups.into_iter().map(|(name, group)| (name, Rc::new(group))).collect();
        self.read_offsets(partition, replicas);
        // Drop groups that only had offsets which have since been deleted.
        if let Some(own) = self.partitions.get_mut(&partition) {
            let offsets = Rc::clone(&own.offsets);
            let is_bare = |group: &Group| matches!(group, Group::Classic(group) if group.is_simple());
            own.groups.retain(|name, group| !is_bare(group) || offsets.knows(name));
        }
        self.plan_check(partition, outbox.now() + Duration(1), cx);
        let groups = self.partitions.get(&partition).map_or(0, |own| own.groups.len() as u32);
        outbox.emit_cause(EventKind::Group(GroupEvent::GroupsLoaded { broker: cx.id, partition, groups }));
        self.apply_effects(partition, effects, replicas, persister, cx, outbox);
        self.arm_groups(cx, outbox);
    }

    /// Replays committed offsets, and creates the groups that only have offsets. Returns whether there were any.
    fn read_offsets(&mut self, partition: u32, replicas: &ReplicaManager) -> bool {
        let Some(replica) = replicas.get(&offsets_partition(partition)) else { return false };
        let Some(own) = self.partitions.get_mut(&partition).filter(|own| own.is_loaded) else { return false };
        let log = &replica.log;
        let from = own.offsets.read_until.max(log.log_start_offset);
        let mut is_any = false;
        if from >= log.high_watermark {
            return is_any;
        }
        let offsets = Rc::make_mut(&mut own.offsets);
        for batch in log.read(from, u32::MAX, log.high_watermark) {
            for group in offsets.replay(&batch) {
                is_any = true;
                let simple = || Rc::new(Group::Classic(ClassicGroup::simple(Rc::clone(&group), batch.appended.time)));
                own.groups.entry(Rc::clone(&group)).or_insert_with(simple);
            }
        }
        is_any
    }
}

/// Rebuilds the groups. A new leader replays up to the log end offset.
fn read_groups(partition: u32, replicas: &ReplicaManager) -> LiteMap<Name, Group> {
    let mut groups = LiteMap::new_vec();
    let Some(replica) = replicas.get(&offsets_partition(partition)) else { return groups };
    let log = &replica.log;
    for batch in log.read(log.log_start_offset, u32::MAX, log.log_end_offset) {
        for (_, record) in batch.entries() {
            if let Some(InternalRecord::Group(content)) = record.internal.as_deref() {
                replay(&mut groups, content, record.timestamp);
            }
        }
    }
    groups
}

impl PartitionListener for GroupCoordinator {
    /// Offsets take effect when they are replicated.
    fn on_high_watermark(
        &mut self,
        partition: &TopicPartition,
        replicas: &ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        if !self.partitions.is_empty()
            && *partition.topic == *CONSUMER_OFFSETS
            && self.read_offsets(partition.partition, replicas)
        {
            self.plan_check(partition.partition, outbox.now() + Duration(1), cx);
            let due = self.partitions.get(&partition.partition).and_then(|own| own.check);
            self.wake_groups_at(due, cx, outbox);
        }
    }
}

fn replay(groups: &mut LiteMap<Name, Group>, record: &GroupRecord, written: Time) {
    let group = match record {
        GroupRecord::Classic { group, value } => {
            match value {
                Some(value) => {
                    groups.insert(Rc::clone(group), Group::Classic(ClassicGroup::restore(group, value, written)));
                }
                None if matches!(groups.get(group), Some(Group::Classic(_))) => drop(groups.remove(group)),
                None => {}
            }
            return;
        }
        GroupRecord::OffsetRemoved { .. } => return,
        GroupRecord::Share { group, record } => return replay_share(groups, group, record),
        GroupRecord::Consumer { group, value: None } => {
            if matches!(groups.get(group), Some(Group::Consumer(_))) {
                groups.remove(group);
            }
            return;
        }
        GroupRecord::Consumer { group, .. }
        | GroupRecord::Member { group, .. }
        | GroupRecord::Target { group, .. }
        | GroupRecord::TargetMember { group, .. }
        | GroupRecord::Current { group, .. }
        | GroupRecord::Regex { group, .. } => group,
    };
    let known = groups.remove(group).filter(|known| matches!(known, Group::Consumer(_)));
    let mut known = known.unwrap_or_else(|| Group::Consumer(ConsumerGroup::new(Rc::clone(group))));
    if let Group::Consumer(known) = &mut known {
        known.replay(record);
    }
    groups.insert(Rc::clone(group), known);
}

fn replay_share(groups: &mut LiteMap<Name, Group>, group: &Name, record: &ShareGroupRecord) {
    if matches!(record, ShareGroupRecord::Epoch(None)) {
        if matches!(groups.get(group), Some(Group::Share(_))) {
            groups.remove(group);
        }
        return;
    }
    let known = groups.remove(group).filter(|known| matches!(known, Group::Share(_)));
    let mut known = known.unwrap_or_else(|| Group::Share(ShareGroup::new(Rc::clone(group))));
    if let Group::Share(known) = &mut known {
        known.replay(record);
    }
    groups.insert(Rc::clone(group), known);
}
