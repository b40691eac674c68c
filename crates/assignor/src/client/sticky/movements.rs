//! Tracks partition movements, so that two members never swap partitions of the same topic.
//!
//! `AbstractStickyAssignor.PartitionMovements`.

use alloc::collections::BTreeMap;

use super::super::layout::Layout;
use crate::TopicPartition;
use crate::java::{DEFAULT_CAPACITY, Table, topic_partition_hash};

/// A topic, and the source and destination members of a movement.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Movement {
    topic: u32,
    from: u32,
    to: u32,
}

/// The moves of one rebalance.
#[derive(Default)]
pub(super) struct Movements {
    moved: BTreeMap<TopicPartition, Movement>,
    /// The partitions moved between each pair, in the order of a Java `HashSet<TopicPartition>`.
    by_movement: BTreeMap<Movement, Table<u32>>,
}

impl Movements {
    /// Chooses the partition to move, preferring to undo an opposite movement within the same topic.
    pub(super) fn instead_of(&self, own: TopicPartition, from: u32, to: u32) -> TopicPartition {
        let from = self.moved.get(&own).map_or(from, |movement| movement.from);
        let back = self.by_movement.get(&Movement { topic: own.topic, from: to, to: from });
        let partition = back.and_then(|table| table.keys().next()).unwrap_or(own.partition);
        TopicPartition::new(own.topic, partition)
    }

    /// Records a movement. Successive moves collapse into one from the original owner, and a move back cancels it.
    pub(super) fn note(&mut self, layout: &Layout, own: TopicPartition, from: u32, to: u32) {
        let hash = topic_partition_hash(layout.hashes[own.topic as usize], own.partition);
        let movement = match self.moved.remove(&own) {
            None => Movement { topic: own.topic, from, to },
            Some(known) => {
                if let Some(table) = self.by_movement.get_mut(&known) {
                    table.remove(hash, own.partition);
                    if table.is_empty() {
                        self.by_movement.remove(&known);
                    }
                }
                if known.from == to {
                    return;
                }
                Movement { to, ..known }
            }
        };
        self.moved.insert(own, movement);
        let table = self.by_movement.entry(movement).or_insert_with(|| Table::with_capacity(DEFAULT_CAPACITY));
        table.insert(hash, own.partition);
    }
}
