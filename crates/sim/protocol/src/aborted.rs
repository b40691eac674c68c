//! Filters the batches of aborted transactions out of a fetch response.

use std::collections::BTreeSet;

use ordering::Order;

use crate::batch::{Batch, Control};
use crate::transaction::MarkerKind;

/// Tracks aborted transactions while a fetch response is read (`CompletedFetch.consumeAbortedTransactionsUpTo`). Empty
/// for `read_uncommitted` consumers.
pub struct AbortedFilter {
    /// Producer id and first offset of each aborted transaction not yet reached, in descending offset order.
    ahead: Vec<(u64, u64)>,
    /// Producers that are inside an aborted transaction at the current offset.
    ids: BTreeSet<u64>,
}

impl AbortedFilter {
    /// From the producer ids and first offsets that a fetch response lists as aborted.
    pub fn new(aborted: &[(u64, u64)]) -> AbortedFilter {
        let mut ahead = aborted.to_vec();
        ahead.order_by_key(|(_, first)| std::cmp::Reverse(*first));
        AbortedFilter { ahead, ids: BTreeSet::new() }
    }

    /// Whether the next batch belongs to an aborted transaction.
    pub fn drops(&mut self, batch: &Batch) -> bool {
        let Some(stamp) = batch.stamp else { return false };
        while let Some((id, _)) = self.ahead.pop_if(|(_, first)| *first <= batch.last_offset) {
            self.ids.insert(id);
        }
        match batch.control {
            Some(Control { marker: MarkerKind::Abort, .. }) => {
                self.ids.remove(&stamp.producer_id);
                false
            }
            Some(_) => false,
            None => batch.is_transactional && self.ids.contains(&stamp.producer_id),
        }
    }
}
