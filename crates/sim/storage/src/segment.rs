//! A segment: a file of batches with its sparse offset and time indexes.
//!
//! Follows `LogSegment`, `OffsetIndex` and `TimeIndex` of Kafka 4.3.1.

use std::rc::Rc;

use protocol::batch::Batch;
use protocol::event::RollReason;
use protocol::heap;
use protocol::snapshot::AbortedTransaction;
use protocol::time::Time;

use super::chunked_list::ChunkedList;
use super::settings::LogConfig;

/// A batch and its position in the file.
#[derive(Clone, Debug)]
pub(crate) struct Stored {
    pub batch: Rc<Batch>,
    pub position: u32,
}

#[derive(Clone, Debug)]
pub(crate) struct Segment {
    pub base_offset: u64,
    pub batches: ChunkedList<Stored>,
    pub size_bytes: u64,
    pub record_count: u64,
    /// How many of those records are transaction markers.
    pub marker_count: u64,
    /// Relative offset and position.
    pub offset_index: ChunkedList<(u32, u32)>,
    /// Timestamp and relative offset.
    pub time_index: ChunkedList<(i64, u32)>,
    /// The largest timestamp of the first batch, if there is one. Every append compares with it.
    first_timestamp: i64,
    /// Largest timestamp, and the last offset of the first batch that has it.
    pub largest: Option<(i64, u64)>,
    pub bytes_since_index: u64,
    pub created: Time,
    pub last_modified: Time,
    /// How much earlier than `segment.ms` the segment may be rolled.
    pub jitter_ms: i64,
    /// Whether the offset index file exists. The first append creates it.
    pub has_index_file: bool,
    /// The transactions whose ABORT marker is in this segment. The `.txnindex` file exists only if there are any.
    pub aborted: Vec<AbortedTransaction>,
}

fn markers_in(batch: &Batch) -> u64 {
    if batch.control.is_some() { u64::from(batch.count) } else { 0 }
}

impl Segment {
    pub fn new(base_offset: u64, created: Time, jitter_ms: i64) -> Segment {
        Segment {
            base_offset,
            batches: ChunkedList::default(),
            size_bytes: 0,
            record_count: 0,
            marker_count: 0,
            offset_index: ChunkedList::default(),
            time_index: ChunkedList::default(),
            first_timestamp: 0,
            largest: None,
            bytes_since_index: 0,
            created,
            last_modified: created,
            jitter_ms,
            has_index_file: false,
            aborted: Vec::new(),
        }
    }

    /// The offset after its last batch.
    pub fn end(&self) -> u64 {
        self.batches.last().map_or(self.base_offset, |last| last.batch.end())
    }

    /// The reason to roll before appending this batch, if any.
    pub fn roll_reason(&self, settings: &LogConfig, batch: &Batch, now: Time) -> Option<RollReason> {
        let has_content = self.size_bytes > 0;
        let waited = match self.batches.is_empty() {
            false => batch.max_timestamp.saturating_sub(self.first_timestamp),
            true => now.since(self.created).millis() as i64,
        };
        // An empty segment accepts a batch of any size. The leader has already rejected those above `segment.bytes`.
        if has_content && self.size_bytes + u64::from(batch.size_bytes) > settings.segment_bytes {
            Some(RollReason::Size)
        } else if has_content && waited > settings.segment_ms - self.jitter_ms {
            Some(RollReason::Time)
        } else if self.offset_index.len() as u64 >= settings.offset_entries_max() {
            Some(RollReason::OffsetIndex)
        } else if self.time_index.len() as u64 + 1 >= settings.time_entries_max() {
            Some(RollReason::TimeIndex)
        } else if batch.last_offset - self.base_offset > i32::MAX as u64 {
            Some(RollReason::Offsets)
        } else {
            None
        }
    }

    /// Appends a batch at the end of the file.
    pub fn append(&mut self, batch: Rc<Batch>, index_interval_bytes: u64, now: Time) {
        // A position above 4 GiB is impossible: segment.bytes is an int, and a larger batch gets its own segment.
        let position = u32::try_from(self.size_bytes).expect("positions fit into 32 bits");
        if self.batches.is_empty() {
            self.first_timestamp = batch.max_timestamp;
        }
        if self.largest.is_none_or(|largest| batch.max_timestamp > largest.0) {
            self.largest = Some((batch.max_timestamp, batch.last_offset));
        }
        if self.bytes_since_index > index_interval_bytes {
            self.offset_index.push((self.relative(batch.last_offset), position));
            self.index_time();
            self.bytes_since_index = 0;
        }
        self.bytes_since_index += u64::from(batch.size_bytes);
        self.size_bytes += u64::from(batch.size_bytes);
        self.record_count += u64::from(batch.count);
        self.marker_count += markers_in(&batch);
        self.last_modified = now;
        self.has_index_file = true;
        self.batches.push(Stored { batch, position });
    }

    /// Appends the final time index entry.
    pub fn close(&mut self) {
        self.index_time();
    }

    /// Appends a time index entry for the largest timestamp so far, unless the last entry has it.
    fn index_time(&mut self) {
        if let Some((timestamp, offset)) = self.largest
            && self.time_index.last().is_none_or(|last| last.0 < timestamp)
        {
            self.time_index.push((timestamp, self.relative(offset)));
        }
    }

    fn relative(&self, offset: u64) -> u32 {
        u32::try_from(offset - self.base_offset).expect("relative offsets fit into 32 bits")
    }

    /// The index of the first batch that ends after an offset.
    pub fn index_of(&self, offset: u64) -> usize {
        self.batches.partition_point(|stored| stored.batch.end() <= offset)
    }

    /// Removes everything at or above `offset`, including the whole batch that contains it.
    pub fn truncate(&mut self, offset: u64, now: Time) {
        let kept = self.batches.partition_point(|stored| stored.batch.end() <= offset);
        if kept == self.batches.len() {
            return;
        }
        let removed: u64 = self.batches.from(kept).map(|stored| u64::from(stored.batch.count)).sum();
        self.record_count -= removed;
        self.marker_count -= self.batches.from(kept).map(|stored| markers_in(&stored.batch)).sum::<u64>();
        self.size_bytes = self.batches.get(kept).map_or(self.size_bytes, |first| u64::from(first.position));
        self.batches.truncate(kept);
        let base_offset = self.base_offset;
        let is_below = |relative: u32| base_offset + u64::from(relative) < offset;
        self.offset_index.truncate(self.offset_index.partition_point(|entry| is_below(entry.0)));
        self.time_index.truncate(self.time_index.partition_point(|entry| is_below(entry.1)));
        self.aborted.retain(|entry| entry.last_offset < offset);
        self.largest = None;
        for stored in self.batches.iter() {
            if self.largest.is_none_or(|largest| stored.batch.max_timestamp > largest.0) {
                self.largest = Some((stored.batch.max_timestamp, stored.batch.last_offset));
            }
        }
        // `LogSegment.truncateTo` resets this too.
        self.bytes_since_index = 0;
        self.last_modified = now;
        if self.batches.is_empty() {
            self.created = now;
        }
    }

    /// Heap bytes not shared with an earlier clone, excluding batches and index entries.
    pub fn bytes_beyond(&self, earlier: &Segment) -> u64 {
        let indexes = self.offset_index.bytes_beyond(&earlier.offset_index) * 2;
        let aborted = heap::list::<AbortedTransaction>(self.aborted.len());
        heap::shared::<Segment>(1) + self.batches.bytes_beyond(&earlier.batches) + indexes + aborted
    }
}
