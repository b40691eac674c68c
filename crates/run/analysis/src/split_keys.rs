//! Finds split keys, which are keys stored in more than one partition of a topic, and the cause of each split.

pub(crate) mod comparison;
mod index;

use std::rc::Rc;

use engine::event::{Record, TopicPartition};
use ordering::Order;
use run_stats::Route;

use index::{Key, Stored};
pub use index::{KeyIndex, RECORDS_MAX};

/// The keys that are stored in more than one partition, including the keys of aborted records. The keys are read from
/// the leader's log, or from the longest replica if the partition is offline.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SplitKeys {
    /// The total number of keys in the topics that contain at least one split key.
    pub total: u64,
    /// Every key that is in more than one partition, oldest split first.
    pub keys: Vec<SplitKey>,
    /// Whether all records were examined. With more than [`RECORDS_MAX`] records, only the newest are examined, so the
    /// counts are lower bounds.
    pub is_complete: bool,
    /// The key with the most records in each topic.
    pub busiest: Vec<BusiestKey>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BusiestKey {
    pub key: Rc<str>,
    /// The partition that has the most of its records, and how many.
    pub partition: TopicPartition,
    pub records: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SplitKey {
    pub topic: Rc<str>,
    /// The key's display text. Keys are compared by their bytes, not by this text.
    pub key: Rc<str>,
    /// The partitions that contain the key, ordered by when each partition first received it.
    pub places: Vec<Place>,
    /// Why a partitioner first sent the key to a second partition.
    pub cause: Cause,
    /// The partition and the offset of the key's records just before and after that move.
    pub moved_between: Option<[(u32, u64); 2]>,
}

/// What decided a record's partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    Application,
    KeyHash,
    /// The library's rule for records without a key.
    NoKey,
    /// That rule too, although the record has a key.
    IgnoredKey,
}

/// A number of records for each [`Choice`].
pub type ChoiceCounts = [u32; 4];

impl Choice {
    pub const ALL: [Choice; 4] = [Choice::Application, Choice::KeyHash, Choice::NoKey, Choice::IgnoredKey];

    fn of(record: &Record, route: Route) -> Choice {
        match route {
            Route::ByHand => Choice::Application,
            _ if record.key.is_none() => Choice::NoKey,
            Route::Hashed { .. } => Choice::KeyHash,
            Route::Unknown => Choice::IgnoredKey,
        }
    }
}

/// A key's records in one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    pub partition: u32,
    pub first_offset: u64,
    pub last_offset: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The partition was set explicitly, or the records were preloaded. This causes no warning.
    ByHand,
    /// The display names of two libraries that hash the key differently.
    Libraries { before: String, after: String },
    /// Partitions were added to the topic.
    PartitionCount { before: u32, after: u32 },
    /// The cause is unclear. Either a partitioner ignored the key, or no single change explains the split.
    Unknown,
}

impl SplitKey {
    /// Describes a split key. Also returns the event sequence number and offset of the record that caused the split.
    fn new(key: &Key) -> ((u64, u64), SplitKey) {
        let mut logs: Vec<&[Stored]> = key.by_partition.iter().map(Vec::as_slice).collect();
        logs.order_by_key(|records| (records[0].appended, records[0].partition));
        let place = |records: &&[Stored]| Place {
            partition: records[0].partition,
            first_offset: records[0].offset,
            last_offset: records[records.len() - 1].offset,
        };
        let places = logs.iter().map(place).collect();
        let pair = first_move(&logs);
        let cause =
            pair.map_or(Cause::ByHand, |[one, other]| difference(&key.bytes, one, other).unwrap_or(Cause::Unknown));
        let moved_between = pair.map(|pair| pair.map(|record| (record.partition, record.offset)));
        let split = SplitKey { topic: Rc::clone(&key.topic), key: Rc::clone(&key.text), places, cause, moved_between };
        ((logs[1][0].appended, logs[1][0].offset), split)
    }
}

/// Finds a key's records just before and after a partitioner first sent it to a second partition.
fn first_move<'a>(logs: &[&'a [Stored]]) -> Option<[&'a Stored; 2]> {
    let is_routed = |record: &Stored| record.route != Route::ByHand;
    let mut routed: Vec<&[Stored]> = logs.iter().filter_map(|it| Some(&it[it.iter().position(is_routed)?..])).collect();
    routed.order_by_key(|records| records[0].appended);
    let [home, [moved, ..], ..] = routed[..] else { return None };
    let earlier = &home[..home.partition_point(|record| record.appended <= moved.appended)];
    Some([earlier.iter().rfind(|record| is_routed(record))?, moved])
}

/// Tests whether the new client library or the new partition count moved the key to another partition. Returns `None`
/// if both changes would move the key, or if neither would.
fn difference(key: &[u8], previous: &Stored, moved: &Stored) -> Option<Cause> {
    let hashing = |record: &Stored| match record.route {
        Route::Hashed { client, partitions } => Some((partitioner::client(client)?, partitions)),
        Route::ByHand | Route::Unknown => None,
    };
    let ((old_client, old_count), (new_client, new_count)) = (hashing(previous)?, hashing(moved)?);
    let library_moves_it = new_client.partition(Some(key), old_count)? != previous.partition;
    let count_moves_it = old_client.partition(Some(key), new_count)? != previous.partition;
    match (library_moves_it, count_moves_it) {
        (true, false) => Some(Cause::Libraries { before: old_client.name.into(), after: new_client.name.into() }),
        // Sort the counts, because the later record may come from a producer that still uses the old partition count.
        (false, true) => {
            Some(Cause::PartitionCount { before: old_count.min(new_count), after: old_count.max(new_count) })
        }
        _ => None,
    }
}
