//! The iteration order of Java's collections, on which Kafka's assignments depend.
//!
//! Provides Java's hash codes and string ordering, and a hash table that iterates like `java.util.HashMap`. Treeified
//! buckets (more than eight entries) are not modelled.

mod table;

use alloc::vec::Vec;
use core::cmp::Ordering;

pub use partitioner::hash::java::string_hash_code as string_hash;
pub(crate) use table::{Table, capacity_for, capacity_of_copy};

/// The default capacity of a `HashMap`.
pub(crate) const DEFAULT_CAPACITY: usize = 16;

/// `String.compareTo`: UTF-16 units compared as numbers, then the length.
pub fn compare_strings(one: &str, other: &str) -> Ordering {
    if one.is_ascii() || other.is_ascii() {
        // UTF-8 and UTF-16 both sort ASCII before every other character, so byte order is correct here.
        return one.cmp(other);
    }
    one.encode_utf16().cmp(other.encode_utf16())
}

/// Indices into `texts`, stably sorted in Java's string order.
pub(crate) fn sorted(texts: &[&str]) -> Vec<u32> {
    let mut shared = texts.first().map_or(&[][..], |text| text.as_bytes());
    for text in texts {
        while !text.as_bytes().starts_with(shared) {
            shared = &shared[..shared.len() - 1];
        }
    }
    let is_ascii = texts.iter().all(|text| text.is_ascii());
    // Ids often share a prefix. Pack the next four bytes and the index into an integer, which compares faster.
    let key = |text: &str| match text.as_bytes()[shared.len()..] {
        _ if !is_ascii => 0,
        [] => 0,
        [a] => u32::from_be_bytes([a, 0, 0, 0]),
        [a, b] => u32::from_be_bytes([a, b, 0, 0]),
        [a, b, c] => u32::from_be_bytes([a, b, c, 0]),
        [a, b, c, d, ..] => u32::from_be_bytes([a, b, c, d]),
    };
    let mut order: Vec<u64> =
        texts.iter().zip(0_u64..).map(|(text, place)| u64::from(key(text)) << 32 | place).collect();
    order.sort_unstable();
    let text = |number: &u64| texts[*number as u32 as usize];
    for alike in order.chunk_by_mut(|one, other| one >> 32 == other >> 32).filter(|alike| alike.len() > 1) {
        alike.sort_by(|one, other| compare_strings(text(one), text(other)));
    }
    order.into_iter().map(|number| number as u32).collect()
}

/// The order in which a `java.util.HashMap` (or `HashSet`) iterates over `keys` that were inserted in this order.
///
/// Returns indices into `keys`, listing a duplicate key once. The map has the default capacity. A classic group's
/// leader keeps its members in such a map, as does the coordinator when it computes a target assignment.
pub fn hash_map_order(keys: &[&str]) -> Vec<u32> {
    let mut table = Table::with_capacity(DEFAULT_CAPACITY);
    for (index, key) in keys.iter().enumerate() {
        table.insert_by(string_hash(key), index as u32, |known| keys[known as usize] == *key);
    }
    table.keys().collect()
}

/// The iteration order of a default-capacity `java.util.HashMap` after inserting these pairs of topic name and
/// partition in order. Returns indices into `partitions`.
pub fn partition_map_order(partitions: &[(&str, u32)]) -> Vec<u32> {
    let hash = |(topic, partition): &(&str, u32)| topic_partition_hash(string_hash(topic), *partition);
    order_of(partitions.iter().map(hash), DEFAULT_CAPACITY)
}

/// The order in which a hash map with `capacity` iterates over distinct keys with these hash codes.
pub(crate) fn order_of(hashes: impl ExactSizeIterator<Item = i32>, capacity: usize) -> Vec<u32> {
    let mut table = Table::with_capacity(capacity);
    table.reserve(hashes.len());
    for (index, hash) in hashes.enumerate() {
        table.insert_by(hash, index as u32, |_| false);
    }
    table.keys().collect()
}

/// `TopicPartition.hashCode` from the hash code of the topic's name.
pub(crate) fn topic_partition_hash(topic: i32, partition: u32) -> i32 {
    31_i32.wrapping_mul(31_i32.wrapping_add(partition as i32)).wrapping_add(topic)
}

#[cfg(test)]
mod tests {
    use super::{compare_strings, hash_map_order, sorted, string_hash};
    use alloc::vec::Vec;
    use core::cmp::Ordering;

    #[test]
    fn hash_codes_are_javas() {
        assert_eq!(string_hash(""), 0);
        assert_eq!(string_hash("abc"), 96_354);
        assert_eq!(string_hash("polygenelubricants"), i32::MIN);
        // A character outside the Basic Multilingual Plane is two UTF-16 code units.
        assert_eq!(string_hash("\u{1F600}"), 0xD83D * 31 + 0xDE00);
    }

    #[test]
    fn texts_compare_by_units() {
        assert_eq!(compare_strings("m10", "m9"), Ordering::Less);
        assert_eq!(compare_strings("\u{FFFD}", "\u{1F600}"), Ordering::Greater);
        assert_eq!(compare_strings("a", "\u{1F600}"), Ordering::Less);
        assert_eq!(compare_strings("a", "ab"), Ordering::Less);
    }

    #[test]
    fn sorting_agrees_with_pairwise_comparison() {
        let ascii = ["consumer-10", "consumer-2", "consumer-", "consumer-2-with-a-long-tail-b", "consumer-1", "a"];
        let tails = ["consumer-2-with-a-long-tail-b", "consumer-2-with-a-long-tail-a", "consumer-2"];
        let wide = ["\u{1F600}", "\u{FFFD}", "a", "\u{1F600}x", ""];
        let zeros = ["a\0", "a", "a\0\0", "a", "a\u{1}"];
        for texts in [&ascii[..], &tails, &wide, &zeros, &[]] {
            let mut expected: Vec<u32> = (0..texts.len() as u32).collect();
            expected.sort_by(|one, other| compare_strings(texts[*one as usize], texts[*other as usize]));
            assert_eq!(sorted(texts), expected, "{texts:?}");
        }
    }

    #[test]
    fn partitions_iterate_by_their_hash() {
        // Recorded: a poll returns partition 1 before partition 0.
        assert_eq!(super::partition_map_order(&[("orders-090", 0), ("orders-090", 1)]), [1, 0]);
        assert_eq!(super::partition_map_order(&[("orders-089", 0), ("orders-089", 1)]), [0, 1]);
    }

    #[test]
    fn short_names_iterate_by_their_hash() {
        assert_eq!(hash_map_order(&["c", "a", "b", "a"]), [1, 2, 0]);
        // "Aa" and "BB" have the same hash code, so they keep their insertion order.
        assert_eq!(hash_map_order(&["BB", "Aa"]), [0, 1]);
    }
}
