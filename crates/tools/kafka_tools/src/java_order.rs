//! The iteration order of Java's hash tables, for messages that list partitions.
//!
//! Follows `HashMap` with its default capacity and load factor.
//! Simplified: where a tool lists partitions in Java's `HashMap` order, entries in one bucket stay in insertion order.
//! Java turns crowded buckets into trees.

use std::collections::BTreeSet;

use engine::command::PartitionName;
use engine::snapshot::TopicSnapshot;
pub(crate) use partitioner::hash::java::string_hash_code as string_hash;

/// The hash that Kafka's `TopicPartition` has.
pub(crate) fn partition_hash(partition: &PartitionName) -> i32 {
    partition.partition.cast_signed().wrapping_add(31).wrapping_mul(31).wrapping_add(string_hash(&partition.topic))
}

/// The same entries in the order of a hash table that took them one by one.
pub(crate) fn hash_order<T>(entries: Vec<T>, hash: impl Fn(&T) -> i32) -> Vec<T> {
    bucket_order(entries, 16, hash)
}

/// The same for a table whose initial capacity was the number of its entries.
pub(crate) fn sized_hash_order<T>(entries: Vec<T>, hash: impl Fn(&T) -> i32) -> Vec<T> {
    bucket_order(entries, 1, hash)
}

/// The same for an empty table that took all entries of another at once, and sized itself for them.
pub(crate) fn copied_hash_order<T>(entries: Vec<T>, hash: impl Fn(&T) -> i32) -> Vec<T> {
    let capacity = entries.len() * 4 / 3 + 1;
    bucket_order(entries, capacity, hash)
}

/// Topics as the result of `Admin.describeTopics` has them.
pub(crate) fn in_response_order(topics: Vec<&TopicSnapshot>) -> Vec<&TopicSnapshot> {
    let hash = |topic: &&TopicSnapshot| string_hash(&topic.name);
    // They pass through three maps. The second is a copy, which may be larger, and that decides the order in a bucket.
    sized_hash_order(copied_hash_order(topics, hash), hash)
}

/// Topics as the result of `Admin.createPartitions` has them. The first one that fails gives the error.
pub(crate) fn in_request_order(topics: Vec<&TopicSnapshot>) -> Vec<&TopicSnapshot> {
    let hash = |topic: &&TopicSnapshot| string_hash(&topic.name);
    copied_hash_order(sized_hash_order(hash_order(topics, hash), hash), hash)
}

/// Topics as the result of `Admin.listTopics` has them. Within a bucket, the broker's order is by hash.
pub(crate) fn in_listing_order(topics: &[TopicSnapshot]) -> Vec<&TopicSnapshot> {
    let hash = |topic: &&TopicSnapshot| string_hash(&topic.name);
    let mut topics: Vec<&TopicSnapshot> = topics.iter().collect();
    topics.sort_by_key(hash);
    hash_order(topics, hash)
}

/// Entries that occur more than once, in the order of `ToolsUtils.duplicates`.
pub(crate) fn duplicates<T: Clone + Ord>(entries: &[T], hash: impl Fn(&T) -> i32) -> Vec<T> {
    let (mut seen, mut reported) = (BTreeSet::new(), BTreeSet::new());
    let repeated = entries.iter().filter(|entry| !seen.insert(*entry) && reported.insert(*entry));
    hash_order(repeated.cloned().collect(), hash)
}

fn bucket_order<T>(mut entries: Vec<T>, buckets_min: usize, hash: impl Fn(&T) -> i32) -> Vec<T> {
    let needed = (entries.len() * 4).div_ceil(3).max(buckets_min);
    let buckets = needed.next_power_of_two() as u32;
    entries.sort_by_key(|entry| {
        let hash = hash(entry) as u32;
        (hash ^ (hash >> 16)) & (buckets - 1)
    });
    entries
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partitions_come_as_kafka_lists_them() {
        let partitions = (0..2).map(|partition| PartitionName { topic: "le".to_string(), partition }).collect();
        let ordered = hash_order(partitions, partition_hash);
        assert_eq!(ordered.iter().map(|partition| partition.partition).collect::<Vec<_>>(), [1, 0]);
    }

    #[test]
    fn small_numbers_come_in_their_order() {
        assert_eq!(hash_order(vec![3, 1, 2, 20], |broker| *broker), [1, 2, 3, 20]);
        assert_eq!(string_hash("hello"), 99_162_322);
    }
}
