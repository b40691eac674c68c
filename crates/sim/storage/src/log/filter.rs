//! Decides which records of a batch survive compaction.
//!
//! Follows `MemoryRecords.filterTo`, `Cleaner.shouldRetainRecord` and `CleanedTransactionMetadata` of Kafka 4.3.1.
//! `cleaner.rs` selects the segments.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use litemap::LiteMap;
use protocol::batch::{BATCH_OVERHEAD, Batch, Compacted, Control, Records, stored_size};
use protocol::record::Record;
use protocol::snapshot::AbortedTransaction;
use protocol::transaction::MarkerKind;

use super::markers::marker_size;
use crate::producers::ProducerStates;

/// The retention rules of one cleaner pass.
pub(crate) struct Filter<'a> {
    /// The offset map: the last offset of each key in the dirty section. Records with other keys are not superseded.
    pub keys: BTreeMap<Rc<[u8]>, u64>,
    /// The end of the cleaned range. Its last batch is retained even if empty, to preserve the offset.
    pub clean_until: u64,
    pub now_ms: i64,
    pub delete_retention_ms: i64,
    pub producers: &'a ProducerStates,
}

/// Tracks transactions while the cleaner scans a log in offset order.
#[derive(Debug, Default)]
pub(crate) struct CleanedTransactions {
    /// Aborted transactions that the scan has not reached, by first offset.
    ahead: BTreeMap<u64, AbortedTransaction>,
    /// Ongoing aborted transactions by producer id, and whether any of their batches has been seen.
    aborted: LiteMap<u64, (AbortedTransaction, bool)>,
    /// Producers with batches seen in a transaction that was not aborted.
    committed: BTreeSet<u64>,
    /// The cleaned segment's transaction index: the aborted transactions whose batches were seen.
    pub index: Vec<AbortedTransaction>,
}

impl CleanedTransactions {
    /// Adds the aborted transactions of the next range to be scanned.
    pub fn add_aborted(&mut self, aborted: impl IntoIterator<Item = AbortedTransaction>) {
        self.ahead.extend(aborted.into_iter().map(|entry| (entry.first_offset, entry)));
    }

    /// Whether the batch was aborted, or is the marker of a transaction that has no records left.
    pub fn discards(&mut self, batch: &Batch) -> bool {
        let Some(stamp) = batch.stamp.filter(|_| batch.is_transactional) else { return false };
        while let Some(next) = self.ahead.first_entry().filter(|next| *next.key() <= batch.last_offset) {
            let entry = next.remove();
            self.aborted.entry(entry.producer_id).or_insert((entry, false));
        }
        match batch.control {
            None => match self.aborted.get_mut(&stamp.producer_id) {
                Some((_, is_met)) => {
                    *is_met = true;
                    true
                }
                None => {
                    self.committed.insert(stamp.producer_id);
                    false
                }
            },
            Some(_) if batch.count == 0 => true,
            Some(Control { marker: MarkerKind::Commit, .. }) => !self.committed.remove(&stamp.producer_id),
            Some(Control { marker: MarkerKind::Abort, .. }) => match self.aborted.remove(&stamp.producer_id) {
                Some((entry, true)) => {
                    self.index.push(entry);
                    false
                }
                _ => true,
            },
        }
    }
}

impl Filter<'_> {
    /// Returns the filtered batch (the same `Rc` if unchanged), or `None` if it is removed. `is_discarded` comes from
    /// [`CleanedTransactions::discards`].
    pub fn apply(&self, batch: &Rc<Batch>, is_discarded: bool) -> Option<Rc<Batch>> {
        if batch.control.is_some() {
            return self.apply_to_marker(batch, is_discarded);
        }
        // Filler records have no keys to compare, so their batches are retained unchanged.
        if batch.records.is_empty() && batch.count > 0 {
            return Some(Rc::clone(batch));
        }
        if is_discarded {
            return self.retains_empty(batch).then(|| Rc::new(header_only(batch)));
        }
        let retained: Vec<(u64, Rc<Record>)> =
            batch.entries().filter(|(offset, record)| self.keeps(batch, *offset, record)).collect();
        if retained.is_empty() {
            return self.retains_empty(batch).then(|| Rc::new(header_only(batch)));
        }
        let has_tombstone = retained.iter().any(|(_, record)| record.value.is_none());
        let sets_horizon = has_tombstone && batch.delete_horizon().is_none();
        if retained.len() == batch.count as usize && !sets_horizon {
            return Some(Rc::clone(batch));
        }
        let new_horizon = sets_horizon.then(|| self.now_ms.saturating_add(self.delete_retention_ms));
        Some(Rc::new(rebuilt(batch, &retained, new_horizon.or(batch.delete_horizon()))))
    }

    fn keeps(&self, batch: &Batch, offset: u64, record: &Record) -> bool {
        let Some(key) = &record.key else { return false };
        let is_latest = self.keys.get(key).is_none_or(|latest| offset >= *latest);
        let is_tombstone_kept = batch.delete_horizon().is_none_or(|horizon| self.now_ms < horizon);
        is_latest && (record.value.is_some() || is_tombstone_kept)
    }

    /// A marker whose transaction has no records left gets a delete horizon, and is removed once that has passed.
    fn apply_to_marker(&self, batch: &Rc<Batch>, is_discarded: bool) -> Option<Rc<Batch>> {
        if !is_discarded || batch.count == 0 {
            let stays = !is_discarded || self.retains_empty(batch);
            return stays.then(|| Rc::clone(batch));
        }
        match batch.delete_horizon() {
            Some(horizon) if horizon <= self.now_ms => self.retains_empty(batch).then(|| Rc::new(header_only(batch))),
            Some(_) => Some(Rc::clone(batch)),
            None => {
                let horizon = self.now_ms.saturating_add(self.delete_retention_ms);
                let size_bytes = marker_size(batch.max_timestamp.saturating_sub(horizon));
                let offsets = batch.entries().map(|(offset, _)| offset).collect();
                let compacted = Some(Box::new(Compacted { offsets, delete_horizon: Some(horizon) }));
                Some(Rc::new(Batch { size_bytes, base_timestamp: horizon, compacted, ..(**batch).clone() }))
            }
        }
    }

    /// Whether an empty batch is retained, because it ends the cleaned range or is a producer's last batch.
    fn retains_empty(&self, batch: &Batch) -> bool {
        batch.end() == self.clean_until || self.is_last_of_producer(batch)
    }

    /// An active producer's last batch is retained to preserve its sequence. If it has no data batch, its marker is
    /// retained to preserve its epoch.
    fn is_last_of_producer(&self, batch: &Batch) -> bool {
        let Some(stamp) = batch.stamp else { return false };
        let Some(state) = self.producers.get(stamp.producer_id) else { return false };
        match state.last_data_offset() {
            Some(last) => last == batch.last_offset,
            None => batch.control.is_some() && stamp.epoch == state.epoch,
        }
    }
}

/// A copy of the batch with only its header.
fn header_only(batch: &Batch) -> Batch {
    Batch { size_bytes: BATCH_OVERHEAD, count: 0, records: Records::default(), compacted: None, ..batch.clone() }
}

/// Rebuilds a batch from its retained records. A delete horizon replaces the base timestamp.
fn rebuilt(batch: &Batch, retained: &[(u64, Rc<Record>)], delete_horizon: Option<i64>) -> Batch {
    let timestamp = |record: &Record| if batch.is_log_append_time { batch.max_timestamp } else { record.create_time };
    let base = delete_horizon.or_else(|| retained.first().map(|(_, record)| timestamp(record)));
    let base_timestamp = base.unwrap_or(batch.base_timestamp);
    let sizes = retained.iter().map(|(offset, record)| {
        stored_size(record, (offset - batch.base_offset) as u32, timestamp(record).saturating_sub(base_timestamp))
    });
    let offsets = retained.iter().map(|(offset, _)| *offset).collect();
    let newest = retained.iter().map(|(_, record)| timestamp(record)).max();
    Batch {
        size_bytes: BATCH_OVERHEAD + sizes.sum::<u32>(),
        count: retained.len() as u32,
        records: retained.iter().map(|(_, record)| Rc::clone(record)).collect(),
        compacted: Some(Box::new(Compacted { offsets, delete_horizon })),
        base_timestamp,
        max_timestamp: newest.unwrap_or(batch.max_timestamp),
        ..batch.clone()
    }
}
