//! Snapshots of transactions, groups and share partitions, collected from all brokers.

use std::collections::BTreeSet;
use std::rc::Rc;

use litemap::LiteMap;
use protocol::ids::TopicPartition;
use protocol::internal_partition::coordinator_of;
use protocol::limits::STATE_RECORDS_MIN;
use protocol::message::{ClusterImage, PartitionImage};
use protocol::record::internal::ShareKey;
use protocol::snapshot::{
    GroupOffsetsSnapshot, GroupSnapshot, SharePartitionSnapshot, ShareStateSnapshot, TransactionSnapshot,
};
use protocol::topic_names::{CONSUMER_OFFSETS, SHARE_GROUP_STATE, TRANSACTION_STATE};

use super::Broker;
use crate::persister::coordinator_key;

/// All transactional ids, sorted. Each has its records among the newest `records_max` of its partition, or
/// `STATE_RECORDS_MIN` if that is more.
pub fn transactions(image: &ClusterImage, brokers: &[Broker], records_max: usize) -> Vec<TransactionSnapshot> {
    let Some((name, topic)) = image.topics.get_key_value(TRANSACTION_STATE) else { return Vec::new() };
    let records_max = records_max.max(STATE_RECORDS_MIN);
    let mut all = LiteMap::new_vec();
    for (number, partition) in (0..).zip(&topic.partitions) {
        let key = TopicPartition { topic: Rc::clone(name), partition: number };
        let Some(holder) = holder(partition, &key, brokers) else { continue };
        let Some(replica) = holder.replicas.get(&key) else { continue };
        if replica.log.log_end_offset > 0 {
            holder.transactions.add_snapshots(number, partition, replica.log.last_entries(records_max), &mut all);
        }
    }
    all.into_iter().map(|(_, value)| value).collect()
}

/// The broker to read a partition from: its leader, or else the replica with the longest log.
fn holder<'a>(partition: &PartitionImage, key: &TopicPartition, brokers: &'a [Broker]) -> Option<&'a Broker> {
    let end = |broker: &&Broker| Some(broker.replicas.get(key)?.log.log_end_offset);
    let replicas = brokers.iter().filter(|broker| partition.replicas.contains(&broker.id()));
    match partition.leader {
        Some(leader) => brokers.iter().find(|broker| broker.id() == leader),
        None => replicas.max_by_key(end),
    }
}

/// The offsets of all groups, sorted by group.
pub fn group_offsets(image: &ClusterImage, brokers: &[Broker]) -> Vec<GroupOffsetsSnapshot> {
    let mut all = LiteMap::new_vec();
    for (partition, broker) in group_coordinators(image, brokers) {
        for offsets in broker.groups.offset_snapshots(partition, broker.id()) {
            all.insert(Rc::clone(&offsets.group), offsets);
        }
    }
    all.into_iter().map(|(_, value)| value).collect()
}

/// All groups with their members, sorted by name.
pub fn groups(image: &ClusterImage, brokers: &[Broker]) -> Vec<GroupSnapshot> {
    let mut all = LiteMap::new_vec();
    for (partition, broker) in group_coordinators(image, brokers) {
        all.extend(broker.groups.group_snapshots(partition, broker.id()));
    }
    all.into_iter().map(|(_, value)| value).collect()
}

/// The partitions of `__consumer_offsets` with their leaders.
fn group_coordinators<'a>(image: &'a ClusterImage, brokers: &'a [Broker]) -> impl Iterator<Item = (u32, &'a Broker)> {
    let partitions = image.topics.get(CONSUMER_OFFSETS).into_iter().flat_map(|topic| &topic.partitions);
    (0..).zip(partitions).filter_map(move |(number, partition)| {
        let leader = partition.leader?;
        Some((number, brokers.iter().find(|broker| broker.id() == leader)?))
    })
}

/// All share partitions known to any broker, sorted by group and partition.
pub fn share_partitions(image: &ClusterImage, brokers: &[Broker]) -> Vec<SharePartitionSnapshot> {
    let mut keys = BTreeSet::new();
    for broker in brokers {
        keys.extend(broker.shares.keys().cloned());
        keys.extend(broker.groups.initialized_share_partitions());
    }
    keys.into_iter().filter_map(|key| share_partition(&key, image, brokers)).collect()
}

fn share_partition(key: &ShareKey, image: &ClusterImage, brokers: &[Broker]) -> Option<SharePartitionSnapshot> {
    let find = |id: u32| brokers.iter().find(|broker| broker.id() == id);
    let partition = image.topics.get(&key.partition.topic)?.partitions.get(key.partition.partition as usize)?;
    let leader = partition.leader.and_then(find);
    let open = leader.and_then(|leader| leader.shares.open(key));
    let found = coordinator_of(image, SHARE_GROUP_STATE, &coordinator_key(image, key));
    let (state_partition, coordinator) = found.unwrap_or((0, None));
    let state = coordinator
        .and_then(find)
        .and_then(|coordinator| coordinator.share_coordinator.share_state(state_partition, key));
    let end = leader.and_then(|leader| leader.replicas.get(&key.partition)).map(|replica| replica.log.high_watermark);
    let persisted = state.and_then(|state| {
        let start_offset = state.start_offset?;
        let done = state.delivery_complete_count;
        let lag = end.map(|end| end.saturating_sub(start_offset).saturating_sub(done));
        Some(ShareStateSnapshot { start_offset, leader_epoch: state.leader_epoch, delivery_complete_count: done, lag })
    });
    Some(SharePartitionSnapshot {
        group: Rc::clone(&key.group),
        partition: key.partition.clone(),
        leader: partition.leader,
        state_partition,
        coordinator,
        start_offset: open.map(|open| open.start_offset()),
        end_offset: open.map(|open| open.end_offset()),
        in_flight: open.map_or_else(Vec::new, |open| open.view()),
        persisted,
    })
}
