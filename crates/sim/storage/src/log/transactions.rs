//! A log's transaction state: the last stable offset, aborted transactions and pending verifications.
//!
//! Follows `ProducerStateManager`, `UnifiedLog.fetchLastStableOffsetMetadata` and `TransactionIndex` of Kafka 4.3.1.
//! `producers.rs` validates appends.

use litemap::LiteMap;
use protocol::batch::{Batch, ProducerStamp};
use protocol::heap;
use protocol::snapshot::AbortedTransaction;
use protocol::transaction::MarkerKind;

use super::Log;
use crate::producers::{self, ProducerStates};

/// The transaction state that a log keeps in addition to its producer state.
#[derive(Clone, Debug, Default)]
pub(crate) struct Transactions {
    /// Whether anything in this log was ever part of a transaction.
    pub(crate) are_used: bool,
    /// The producer id of each open transaction, by first offset (`ongoingTxns`).
    ongoing: LiteMap<u64, u64>,
    /// The marker offset of each completed but unreplicated transaction, by first offset (`unreplicatedTxns`).
    unreplicated: LiteMap<u64, u64>,
    /// Producers whose first batch of a transaction is being verified (`verificationStates`).
    verifications: LiteMap<u64, Verification>,
    /// The number of verification guards issued.
    guards: u64,
}

/// A `VerificationStateEntry`.
#[derive(Clone, Copy, Debug)]
struct Verification {
    guard: u64,
    epoch: u16,
    lowest_sequence: i32,
    /// Transaction version 2.
    supports_epoch_bump: bool,
}

impl Transactions {
    /// First offset of the oldest transaction that is open, or whose marker is not yet replicated.
    fn first_unstable(&self) -> Option<u64> {
        let ongoing = self.ongoing.first().map(|(first, _)| *first);
        let unreplicated = self.unreplicated.first().map(|(first, _)| *first);
        ongoing.into_iter().chain(unreplicated).min()
    }

    /// Removes the completed transactions whose markers are below the high watermark.
    pub(crate) fn replicated(&mut self, high_watermark: u64) {
        if !self.unreplicated.is_empty() {
            self.unreplicated.retain(|_, marker| *marker >= high_watermark);
        }
    }

    /// Rebuilds the open transactions from a producer snapshot.
    pub(crate) fn load(&mut self, states: &ProducerStates) {
        self.ongoing.clear();
        for (id, state) in states.iter() {
            if let Some(start) = state.transaction_start {
                self.ongoing.insert(start, id);
            }
        }
        self.are_used |= !self.ongoing.is_empty();
        self.unreplicated.clear();
    }

    /// Bytes that a clone copies.
    pub(crate) fn own_bytes(&self) -> u64 {
        let offsets = heap::list::<(u64, u64)>(self.ongoing.len()) + heap::list::<(u64, u64)>(self.unreplicated.len());
        offsets + heap::list::<(u64, Verification)>(self.verifications.len())
    }

    /// Clears pending verifications, which do not survive a restart.
    pub(crate) fn clear_verifications(&mut self) {
        self.verifications.clear();
    }

    /// The lowest sequence seen during verification, and whether the producer uses transaction version 2.
    pub(crate) fn verification(&self, producer_id: u64) -> Option<(i32, bool)> {
        self.verifications.get(&producer_id).map(|entry| (entry.lowest_sequence, entry.supports_epoch_bump))
    }

    /// Whether `guard` is the producer's current verification guard.
    pub(crate) fn is_verified(&self, producer_id: u64, guard: Option<u64>) -> bool {
        let own = self.verifications.get(&producer_id).map(|entry| entry.guard);
        own.is_some() && own == guard
    }
}

impl Log {
    /// The first offset of an open or unreplicated transaction (`firstUnstableOffset`).
    pub fn first_unstable_offset(&self) -> Option<u64> {
        self.transactions.first_unstable().map(|first| first.max(self.log_start_offset))
    }

    /// The offset up to which `read_committed` consumers can read.
    pub fn last_stable_offset(&self) -> u64 {
        self.first_unstable_offset().map_or(self.high_watermark, |first| first.min(self.high_watermark))
    }

    /// Whether anything in this log was ever part of a transaction.
    pub fn has_transactions(&self) -> bool {
        self.transactions.are_used
    }

    /// Whether a producer has a transaction open here, in this epoch.
    pub fn has_ongoing_transaction(&self, producer_id: u64, epoch: u16) -> bool {
        let state = self.producers.get(producer_id);
        state.is_some_and(|state| state.transaction_start.is_some() && state.epoch == epoch)
    }

    /// Returns the guard that a batch needs to open a transaction in this log (`maybeStartTransactionVerification`), or
    /// `None` if the transaction is already open.
    pub fn start_verification(&mut self, stamp: ProducerStamp, supports_epoch_bump: bool) -> Option<u64> {
        if self.has_ongoing_transaction(stamp.producer_id, stamp.epoch) {
            return None;
        }
        let transactions = &mut self.transactions;
        transactions.guards += 1;
        let new = Verification {
            guard: transactions.guards,
            epoch: stamp.epoch,
            lowest_sequence: stamp.base_sequence,
            supports_epoch_bump,
        };
        let entry = transactions.verifications.entry(stamp.producer_id).or_insert(new);
        if stamp.epoch > entry.epoch {
            (entry.epoch, entry.lowest_sequence) = (stamp.epoch, stamp.base_sequence);
        } else if stamp.epoch == entry.epoch {
            entry.lowest_sequence = entry.lowest_sequence.min(stamp.base_sequence);
        }
        Some(entry.guard)
    }

    /// Updates the producer state after an append. Returns a transaction index entry if the batch aborts a transaction.
    pub(crate) fn update_producer_state(&mut self, batch: &Batch) -> Option<AbortedTransaction> {
        let stamp = batch.stamp?;
        let states = std::rc::Rc::make_mut(&mut self.producers);
        if batch.is_transactional {
            self.transactions.are_used = true;
            self.transactions.verifications.remove(&stamp.producer_id);
        }
        let Some(control) = batch.control else {
            if producers::record_batch(states, batch) {
                self.transactions.ongoing.insert(batch.base_offset, stamp.producer_id);
            }
            return None;
        };
        // The cleaner empties a control batch only after the transaction's records are gone.
        if batch.count == 0 {
            return None;
        }
        let first_offset = producers::complete(states, batch, control)?;
        let transactions = &mut self.transactions;
        let others = transactions.ongoing.iter().find(|(_, id)| **id != stamp.producer_id);
        let last_stable_offset = others.map_or(batch.end(), |(first, _)| *first);
        transactions.ongoing.remove(&first_offset);
        transactions.unreplicated.insert(first_offset, batch.last_offset);
        let (producer_id, last_offset) = (stamp.producer_id, batch.last_offset);
        let entry = AbortedTransaction { producer_id, first_offset, last_offset, last_stable_offset };
        (control.marker == MarkerKind::Abort).then_some(entry)
    }

    /// The aborted transactions that overlap `[from, below)` (`collectAbortedTransactions`).
    pub fn aborted_between(&self, from: u64, below: u64) -> Vec<AbortedTransaction> {
        let mut found = Vec::new();
        if !self.transactions.are_used {
            return found;
        }
        let segments: Vec<_> = self.all_segments().collect();
        let first = segments.partition_point(|segment| segment.base_offset <= from).saturating_sub(1);
        for entry in segments[first..].iter().flat_map(|segment| segment.aborted.iter()) {
            if entry.last_offset >= from && entry.first_offset < below {
                found.push(*entry);
            }
            if entry.last_stable_offset >= below {
                break;
            }
        }
        found
    }

    /// All entries of the index of aborted transactions, oldest first.
    pub fn aborted(&self) -> Vec<AbortedTransaction> {
        if !self.transactions.are_used {
            return Vec::new();
        }
        self.all_segments().flat_map(|segment| segment.aborted.iter().copied()).collect()
    }
}
