//! The assignable topics in the orders that the assignors use, and a flat index over their partitions.

use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;

use super::Group;
use crate::java::{DEFAULT_CAPACITY, order_of, string_hash};
use crate::{Assignment, TopicPartition};

/// Marks a topic that is not assignable.
const NOT_ASSIGNABLE: u32 = u32::MAX;

/// The assignable topics: those with a subscriber and with metadata (Java's map of partitions per topic).
pub(super) struct Layout {
    /// All subscribed topics, with or without metadata, in the order that Java encounters them.
    subscribed: Vec<u32>,
    /// The assignable topics, sorted by name.
    pub by_name: Vec<u32>,
    /// Each assignable topic's index in `by_name`.
    pub name_rank: Vec<u32>,
    /// `String.hashCode` of each name.
    pub hashes: Vec<i32>,
    /// The partition count of each input topic, or 0 if it is not assignable.
    pub partitions: Vec<u32>,
    /// The flat index of each input topic's partition 0.
    starts: Vec<u32>,
    /// The total number of partitions.
    pub total: u32,
}

impl Layout {
    /// `by_name` holds all topics, sorted by name.
    pub(super) fn new(group: &Group<'_>, mut by_name: Vec<u32>) -> Self {
        let hashes: Vec<i32> = group.topics.iter().map(|topic| string_hash(topic.name)).collect();
        let subscribed = subscribed(group);
        let mut partitions = vec![0; group.topics.len()];
        let mut starts = vec![NOT_ASSIGNABLE; group.topics.len()];
        subscribed.iter().for_each(|topic| partitions[*topic as usize] = group.topics[*topic as usize].partitions);
        by_name.retain(|topic| partitions[*topic as usize] > 0);
        let mut name_rank = vec![NOT_ASSIGNABLE; group.topics.len()];
        let mut total = 0;
        for (rank, &topic) in by_name.iter().enumerate() {
            name_rank[topic as usize] = rank as u32;
            starts[topic as usize] = total;
            total += partitions[topic as usize];
        }
        Self { subscribed, by_name, name_rank, hashes, partitions, starts, total }
    }

    /// The assignable topics, in the order of Java's map. Java collects the names in a hash set, and then puts those
    /// with metadata into a hash map.
    pub(super) fn map_order(&self) -> Vec<u32> {
        let order = |topics: Vec<u32>| -> Vec<u32> {
            let places = order_of(topics.iter().map(|topic| self.hashes[*topic as usize]), DEFAULT_CAPACITY);
            places.into_iter().map(|place| topics[place as usize]).collect()
        };
        let mut names = order(self.subscribed.clone());
        names.retain(|topic| self.has(*topic));
        order(names)
    }

    /// An empty list per member, with capacity for an even share.
    pub(super) fn lists(&self, members: usize) -> Assignment {
        let share = (self.total as usize).div_ceil(members.max(1));
        (0..members).map(|_| Vec::with_capacity(share)).collect()
    }

    /// Whether the topic is assignable.
    pub(super) fn has(&self, topic: u32) -> bool {
        self.partitions[topic as usize] > 0
    }

    /// A partition's flat index, with topics in name order, or `None` if the partition does not exist.
    pub(super) fn number(&self, own: TopicPartition) -> Option<u32> {
        let exists = own.partition < self.partitions[own.topic as usize];
        exists.then(|| self.starts[own.topic as usize] + own.partition)
    }

    /// The flat indices of a topic's partitions.
    pub(super) fn numbers(&self, topic: u32) -> core::ops::Range<u32> {
        let start = self.starts[topic as usize];
        start..start + self.partitions[topic as usize]
    }

    /// All partitions, with topics in name order.
    pub(super) fn all(&self) -> impl Iterator<Item = TopicPartition> + '_ {
        self.by_name.iter().flat_map(|&topic| {
            (0..self.partitions[topic as usize]).map(move |partition| TopicPartition::new(topic, partition))
        })
    }
}

/// All subscribed topics, in order of first appearance.
fn subscribed(group: &Group<'_>) -> Vec<u32> {
    let mut seen = vec![false; group.topics.len()];
    let mut found = Vec::with_capacity(group.topics.len());
    let mut last: &[u32] = &[];
    for member in group.members {
        if core::ptr::eq(member.topics, last) {
            continue;
        }
        last = member.topics;
        for &topic in member.topics {
            if !core::mem::replace(&mut seen[topic as usize], true) {
                found.push(topic);
            }
        }
    }
    found
}

/// A map keyed by partition, which also accepts nonexistent partitions that a member claims.
pub(super) struct PerPartition<V> {
    /// Empty until a value is set.
    numbered: Vec<V>,
    gone: BTreeMap<TopicPartition, V>,
    empty: V,
}

impl<V: Copy> PerPartition<V> {
    /// `empty` is the value of partitions that have none.
    pub(super) fn new(empty: V) -> Self {
        Self { numbered: Vec::new(), gone: BTreeMap::new(), empty }
    }

    pub(super) fn get(&self, layout: &Layout, own: TopicPartition) -> V {
        if self.is_empty() {
            return self.empty;
        }
        match layout.number(own) {
            Some(number) => self.numbered.get(number as usize).copied().unwrap_or(self.empty),
            None => self.gone.get(&own).copied().unwrap_or(self.empty),
        }
    }

    pub(super) fn set(&mut self, layout: &Layout, own: TopicPartition, value: V) {
        self.replace(layout, own, value);
    }

    /// Sets a value and returns the previous one.
    pub(super) fn replace(&mut self, layout: &Layout, own: TopicPartition, value: V) -> V {
        match layout.number(own) {
            Some(number) => {
                if self.numbered.is_empty() {
                    self.numbered = vec![self.empty; layout.total as usize];
                }
                core::mem::replace(&mut self.numbered[number as usize], value)
            }
            None => self.gone.insert(own, value).unwrap_or(self.empty),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.numbered.is_empty() && self.gone.is_empty()
    }
}
