//! The order of topics in the map of a member's partitions.
//!
//! Only the relative order of topics within a bucket matches Java. Bucket positions are not tracked.

use alloc::collections::BTreeMap;

use crate::TopicPartition;
use crate::sort;

/// The insertion order of topics in a map.
#[derive(Clone, Default)]
pub(super) struct TopicOrder {
    ranks: BTreeMap<u32, i64>,
}

impl TopicOrder {
    /// Adds a topic copied from the previous assignment. `put` appends it.
    pub fn put(&mut self, topic: u32) {
        let last = self.ranks.len() as i64;
        self.ranks.entry(topic).or_insert(last);
    }

    /// Adds the topic of a newly assigned partition. `computeIfAbsent` prepends it if it is new.
    pub fn compute(&mut self, topic: u32) {
        let first = -(self.ranks.len() as i64) - 1;
        self.ranks.entry(topic).or_insert(first);
    }

    /// Sorts a member's partitions: topics in this order, each with its partitions ascending.
    pub fn sort(&self, list: &mut [TopicPartition]) {
        // No rank is below minus the number of topics. A topic without one comes first.
        let shift = self.ranks.len() as i64 + 1;
        let place = |topic: u32| self.ranks.get(&topic).map_or(0, |rank| (rank + shift) as u32);
        sort::by_key(list, |own| [place(own.topic), own.partition]);
    }
}
