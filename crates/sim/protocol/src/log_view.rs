//! Read-only views of a log directory: segments, indexes, producer state, and the steps of a lookup.
//!
//! They are built on demand. The log itself is in the `storage` crate.

use serde::Serialize;

use crate::ids::Name;
use crate::snapshot::AbortedTransaction;
use crate::transaction::MarkerKind;

/// One replica's log directory.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LogView {
    pub topic: Name,
    /// The partition number.
    pub partition: u32,
    /// The broker id.
    pub broker: u32,
    /// First offset, remote storage included.
    pub log_start_offset: u64,
    /// First offset on the local disk.
    pub local_log_start_offset: u64,
    /// This replica's own high watermark, which may trail the leader's.
    pub high_watermark: u64,
    /// The offset of the next record to be appended.
    pub log_end_offset: u64,
    /// The first dirty offset: the log below it has been compacted.
    pub clean_until: u64,
    /// The numerator and denominator of the dirty ratio: cleanable bytes and total bytes.
    pub dirty_bytes: (u64, u64),
    /// Segments on the local disk, oldest first; the last one is active.
    pub segments: Vec<SegmentView>,
    /// The base offset and size in bytes of each segment in remote storage.
    pub remote_segments: Vec<(u64, u64)>,
    /// Leader epochs and the offsets at which they began.
    pub epochs: Vec<(u32, u64)>,
    /// Producer state of the leader (or of this replica), by producer id.
    pub producers: Vec<ProducerStateView>,
    /// The `.snapshot` files, by offset: producer state at segment boundaries and broker restarts.
    pub snapshots: Vec<(u64, Vec<ProducerStateView>)>,
    /// The name and size in bytes of each file, sorted by name. Files with the suffix `.deleted` are removed after
    /// `file.delete.delay.ms`. The active segment's index files have their preallocated size.
    pub files: Vec<(String, u64)>,
}

/// One segment.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SegmentView {
    /// The base offset, which the segment's files are named after.
    pub base_offset: u64,
    /// Bytes in the `.log` file.
    pub size_bytes: u64,
    /// `None` if the segment is empty.
    pub first_batch_base_offset: Option<u64>,
    /// `None` if the segment is empty.
    pub last_offset: Option<u64>,
    pub batch_count: u64,
    pub record_count: u64,
    /// Largest record timestamp in milliseconds, if it holds records.
    pub largest_timestamp: Option<i64>,
    pub is_active: bool,
    /// Offset index: offset relative to the base, position in bytes. The file of an active segment is padded with
    /// zeros, so `kafka-dump-log.sh` shows one entry (0, 0) for an empty index.
    pub offset_index: Vec<(u32, u32)>,
    /// Time index: timestamp in milliseconds, offset relative to the base. It is padded like the offset index.
    pub time_index: Vec<(i64, u32)>,
    /// The transaction index. The `.txnindex` file exists only if this is not empty.
    pub aborted: Vec<AbortedTransaction>,
}

/// One batch in a segment.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct BatchInSegment {
    pub base_offset: u64,
    /// Last offset; compaction keeps it even when the record is gone.
    pub last_offset: u64,
    /// The number of records, excluding those removed by compaction.
    pub count: u32,
    /// Position in the file.
    pub position: u64,
    pub size_bytes: u32,
    pub codec: crate::event::Codec,
    pub leader_epoch: u32,
    /// Producer id, epoch and base sequence, for an idempotent producer.
    pub producer: Option<(u64, u16, i32)>,
    /// Sequence of the last record when it was written; -1 without a producer.
    pub last_sequence: i32,
    /// Base timestamp in the header: of the first record, or the delete horizon if there is one.
    pub base_timestamp: i64,
    /// Largest timestamp, in milliseconds.
    pub max_timestamp: i64,
    /// Whether timestamps are the broker's (`LogAppendTime`); all records then have the largest one.
    pub is_log_append_time: bool,
    pub is_transactional: bool,
    /// For a control batch, the marker type and the coordinator epoch.
    pub control: Option<(MarkerKind, u32)>,
    /// When the batch's tombstones may be removed, in milliseconds. Set by the first compaction that sees them.
    pub delete_horizon: Option<i64>,
    /// The retained records and their offsets. Empty for filler records.
    pub records: Vec<(u64, std::rc::Rc<crate::record::Record>)>,
}

/// A replica's state for one producer id.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ProducerStateView {
    pub producer_id: u64,
    pub producer_epoch: u16,
    /// Sequence of its last record; -1 if no batch is cached.
    pub last_sequence: i32,
    /// First sequence of its last batch; -1 if no batch is cached.
    pub first_sequence: i32,
    /// Offset of its last record; -1 if no batch is cached.
    pub last_offset: i64,
    /// Offset of the last record of its last batch, relative to the first.
    pub offset_delta: u32,
    /// Timestamp of the producer's last batch or marker, in milliseconds.
    pub last_timestamp: i64,
    /// The coordinator's epoch in the producer's last marker.
    pub coordinator_epoch: Option<u32>,
    /// First offset of the producer's open transaction.
    pub transaction_start: Option<u64>,
}

/// The steps of a lookup from an offset to a file position.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Lookup {
    /// The target offset.
    pub offset: u64,
    /// Base offset of the segment.
    pub segment: u64,
    /// The index entry at or below it: relative offset and position; (0, 0) if there is none.
    pub entry: (u32, u32),
    /// The number of batches skipped by the linear scan.
    pub batches_scanned: u32,
    /// Position of the batch that holds the offset.
    pub position: u64,
    /// Base offset of that batch.
    pub batch_base_offset: u64,
}

/// The steps of a lookup from a timestamp to the first record at or after it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct TimestampLookup {
    /// The target timestamp, in milliseconds.
    pub timestamp: i64,
    /// The base offset of the first segment whose largest timestamp is at least the target.
    pub segment: u64,
    /// The entry of the time index at or below it: timestamp and relative offset; `None` if there is none.
    pub time_entry: Option<(i64, u32)>,
    /// The entry of the offset index at or below that offset: relative offset and position; (0, 0) if
    /// there is none.
    pub entry: (u32, u32),
    /// The number of batches skipped by the linear scan.
    pub batches_scanned: u32,
    /// Position of the batch that holds the record.
    pub position: u64,
    /// Timestamp and offset of the record.
    pub found: (i64, u64),
}
