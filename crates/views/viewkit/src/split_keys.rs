//! The keys that are stored in more than one partition of a topic, and why.

mod index;

use std::rc::Rc;

use engine::sorting::Order;
use run_stats::Route;

use index::{Key, Stored};
pub use index::{KeyIndex, RECORDS_MAX};

/// What the leaders' logs hold now, aborted records included. An offline partition counts with its longest replica.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SplitKeys {
    /// The keys of the topics that have a split key, whether they are split or not.
    pub total: u64,
    /// Every key that is in more than one partition, oldest split first.
    pub keys: Vec<SplitKey>,
    /// False if only the newest records were read, because there are more than [`RECORDS_MAX`]. Counts are then minimums.
    pub is_complete: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SplitKey {
    pub topic: Rc<str>,
    /// As it is shown. Keys are compared by their bytes.
    pub key: Rc<str>,
    /// In the order in which the key reached them.
    pub places: Vec<Place>,
    /// Why a partitioner first sent the key to a second partition.
    pub cause: Cause,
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
    /// The key is split only because a partition was given explicitly or preloaded. That deserves no warning.
    ByHand,
    /// The display names of two libraries that hash the key differently.
    Libraries { before: String, after: String },
    /// The topic has grown.
    PartitionCount { before: u32, after: u32 },
    /// A partitioner ignored the key, or neither the library nor the count is the only explanation.
    Unknown,
}

impl SplitKey {
    /// Describes a key that is in several partitions. Also returns the queue entry and offset at which it was split.
    fn new(key: &Key) -> ((u64, u64), SplitKey) {
        let mut logs: Vec<&[Stored]> = key.by_partition.iter().map(Vec::as_slice).collect();
        logs.order_by_key(|records| (records[0].appended, records[0].partition));
        let place = |records: &&[Stored]| Place {
            partition: records[0].partition,
            first_offset: records[0].offset,
            last_offset: records[records.len() - 1].offset,
        };
        let (places, cause) = (logs.iter().map(place).collect(), cause(&key.bytes, &logs));
        let split = SplitKey { topic: Rc::clone(&key.topic), key: Rc::clone(&key.text), places, cause };
        ((logs[1][0].appended, logs[1][0].offset), split)
    }
}

/// Compares the first record that a partitioner sent to a second partition with the key's record before it.
fn cause(key: &[u8], logs: &[&[Stored]]) -> Cause {
    let is_routed = |record: &Stored| record.route != Route::ByHand;
    let mut routed: Vec<&[Stored]> = logs.iter().filter_map(|it| Some(&it[it.iter().position(is_routed)?..])).collect();
    routed.order_by_key(|records| records[0].appended);
    let [home, [moved, ..], ..] = routed[..] else { return Cause::ByHand };
    let earlier = &home[..home.partition_point(|record| record.appended <= moved.appended)];
    let previous = earlier.iter().rfind(|record| is_routed(record));
    previous.and_then(|previous| difference(key, previous, moved)).unwrap_or(Cause::Unknown)
}

/// Names the library or the partition count if changing it alone moves the key, and changing the other does not.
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
        // A producer with stale metadata may be the second to write.
        (false, true) => {
            Some(Cause::PartitionCount { before: old_count.min(new_count), after: old_count.max(new_count) })
        }
        _ => None,
    }
}
