//! The transaction coordinator's decisions, which depend only on the transactional id's metadata.
//!
//! Follows `prepareInitProducerIdTransit`, `handleAddPartitionsToTransaction`, `endTransactionWithTV1` and
//! `endTransaction` of Kafka 4.3.1. The broker writes the transition and sends the response.

use protocol::ids::TopicPartition;
use protocol::message::ProducerIdentity;
use protocol::time::{Duration, Time};
use protocol::transaction::{MarkerKind, TransactionState};

use super::metadata::{TransactionMetadata, Transit, is_exhausted};
use super::refusals::Refusal;

/// How to handle a request.
#[derive(Clone, Debug, PartialEq)]
pub enum Decision {
    /// Write this transition.
    Write(Transit),
    /// First abort the open transaction, with this producer id and epoch.
    Fence(ProducerIdentity),
    /// Respond with the current producer id and epoch, without writing.
    Done,
    Refuse(Refusal),
}

/// A request to commit or abort.
#[derive(Clone, Copy, Debug)]
pub struct End {
    pub identity: ProducerIdentity,
    pub end: MarkerKind,
    /// False if a timeout or a new producer instance ends the transaction.
    pub is_from_client: bool,
    /// The client's transaction version: 0 or 2.
    pub version: u16,
}

/// InitProducerId, after the id was found. `new_id` gives the next producer id.
pub fn init(
    known: &mut TransactionMetadata,
    timeout: Duration,
    expected: Option<ProducerIdentity>,
    now: Time,
    new_id: impl FnOnce() -> u64,
) -> Decision {
    use TransactionState::{CompleteAbort, CompleteCommit, Empty, Ongoing, PrepareAbort, PrepareCommit};
    if known.pending.is_some() {
        return Decision::Refuse(Refusal::ConcurrentTransactions);
    }
    let is_valid = |expected: ProducerIdentity| {
        known.epoch.is_none()
            || expected.producer_id == known.producer_id
            || (Some(expected.producer_id) == known.previous_producer_id && is_exhausted(expected.epoch))
    };
    if expected.is_some_and(|expected| !is_valid(expected)) {
        return Decision::Refuse(Refusal::ProducerFenced);
    }
    match known.state {
        PrepareAbort | PrepareCommit => Decision::Refuse(Refusal::ConcurrentTransactions),
        CompleteAbort | CompleteCommit | Empty => {
            let is_current = expected.is_none_or(|expected| Some(expected.epoch) == known.epoch);
            if known.is_exhausted() && is_current {
                return Decision::Write(known.prepare_rotation(new_id(), timeout, expected.is_some(), now));
            }
            let step = known.prepare_next_epoch(timeout, expected.map(|expected| expected.epoch), now);
            step.map_or(Decision::Refuse(Refusal::ProducerFenced), Decision::Write)
        }
        Ongoing => Decision::Fence(known.prepare_fence(now).identity()),
        state => unreachable!("{state:?} is never the state that counts"),
    }
}

/// AddPartitionsToTxn.
pub fn add_partitions(
    known: &mut TransactionMetadata,
    identity: ProducerIdentity,
    partitions: &[TopicPartition],
    client_version: u16,
    now: Time,
) -> Decision {
    if known.pending.is_some() {
        return Decision::Refuse(Refusal::ConcurrentTransactions);
    }
    if let Some(refusal) = check_identity(known, identity) {
        return Decision::Refuse(refusal);
    }
    let has_all = partitions.iter().all(|partition| known.partitions.contains(partition));
    if known.state == TransactionState::Ongoing && has_all {
        return Decision::Done;
    }
    Decision::Write(known.prepare_partitions(partitions.iter().cloned(), client_version, now))
}

/// The reason, if any, why this producer id and epoch cannot add to the transaction now.
pub fn check_identity(known: &TransactionMetadata, identity: ProducerIdentity) -> Option<Refusal> {
    use TransactionState::{PrepareAbort, PrepareCommit};
    if known.producer_id != identity.producer_id {
        Some(Refusal::InvalidProducerIdMapping)
    } else if known.epoch != Some(identity.epoch) {
        Some(Refusal::ProducerFenced)
    } else if matches!(known.state, PrepareCommit | PrepareAbort) {
        Some(Refusal::ConcurrentTransactions)
    } else {
        None
    }
}

/// Decides EndTxn. Also returns whether a timeout or a new instance is fencing the producer.
pub fn end(known: &mut TransactionMetadata, request: End, now: Time, new_id: impl FnOnce() -> u64) -> (Decision, bool) {
    let is_fence = known.pending == Some(TransactionState::PrepareEpochFence);
    let decision = if request.version < 2 {
        end_in_version_1(known, request, is_fence, now)
    } else {
        end_in_version_2(known, request, is_fence, now, new_id)
    };
    (decision, is_fence)
}

fn end_in_version_1(known: &mut TransactionMetadata, request: End, is_fence: bool, now: Time) -> Decision {
    use TransactionState::{CompleteAbort, CompleteCommit, Ongoing, PrepareAbort, PrepareCommit};
    let epoch = request.identity.epoch;
    if known.producer_id != request.identity.producer_id {
        return Decision::Refuse(Refusal::InvalidProducerIdMapping);
    }
    if (request.is_from_client && known.epoch != Some(epoch)) || known.epoch.is_none_or(|current| epoch < current) {
        return Decision::Refuse(Refusal::ProducerFenced);
    }
    if known.pending.is_some() && !is_fence {
        return Decision::Refuse(Refusal::ConcurrentTransactions);
    }
    let refusal = match (known.state, request.end) {
        (Ongoing, end) => {
            if is_fence && end == MarkerKind::Abort {
                known.pending = None;
                known.epoch = Some(epoch);
                known.last_epoch = None;
            } else if is_fence {
                return Decision::Refuse(Refusal::ConcurrentTransactions);
            }
            return Decision::Write(known.prepare_end(prepared(end), 0, None, false, now));
        }
        (CompleteCommit, MarkerKind::Commit) | (CompleteAbort, MarkerKind::Abort) => return Decision::Done,
        (PrepareCommit, MarkerKind::Commit) | (PrepareAbort, MarkerKind::Abort) => Refusal::ConcurrentTransactions,
        _ => Refusal::InvalidTxnState,
    };
    Decision::Refuse(refusal)
}

fn end_in_version_2(
    known: &mut TransactionMetadata,
    request: End,
    is_fence: bool,
    now: Time,
    new_id: impl FnOnce() -> u64,
) -> Decision {
    use TransactionState::{CompleteAbort, CompleteCommit, Empty, Ongoing, PrepareAbort, PrepareCommit};
    let current = known.epoch.unwrap_or(0);
    let epoch = request.identity.epoch;
    let is_after_bump = current.checked_sub(1) == Some(epoch);
    let is_after_overflow = !is_fence
        && known.previous_producer_id == Some(request.identity.producer_id)
        && epoch == super::metadata::EPOCH_MAX - 1
        && current == 0;
    let is_valid = match known.state {
        _ if is_fence => (!request.is_from_client || epoch == current) && epoch >= current,
        PrepareCommit | PrepareAbort => is_after_bump,
        CompleteCommit | CompleteAbort => is_after_bump || is_after_overflow || epoch == current,
        _ => epoch == current,
    };
    let is_retry = is_after_bump || is_after_overflow;
    if known.pending.is_some() && !is_fence {
        // Checked first, so that a pending epoch overflow is not mistaken for another producer.
        return Decision::Refuse(Refusal::ConcurrentTransactions);
    }
    if known.producer_id != request.identity.producer_id && !is_after_overflow {
        return Decision::Refuse(Refusal::InvalidProducerIdMapping);
    }
    if !is_valid {
        return Decision::Refuse(Refusal::ProducerFenced);
    }
    let refusal = match (known.state, request.end) {
        (Ongoing, MarkerKind::Commit) if is_fence => Refusal::ConcurrentTransactions,
        (Ongoing, end) => return end_now(known, end, is_fence, false, now, new_id),
        (CompleteCommit, MarkerKind::Commit) | (CompleteAbort, MarkerKind::Abort) if is_retry => return Decision::Done,
        (Empty, MarkerKind::Abort) if is_retry => Refusal::ProducerFenced,
        (Empty | CompleteCommit | CompleteAbort, MarkerKind::Abort) if !is_retry => {
            return end_now(known, MarkerKind::Abort, is_fence, true, now, new_id);
        }
        (PrepareCommit, MarkerKind::Commit) | (PrepareAbort, MarkerKind::Abort) => Refusal::ConcurrentTransactions,
        _ => Refusal::InvalidTxnState,
    };
    Decision::Refuse(refusal)
}

/// Ends a version 2 transaction, reserving a new producer id if the epoch is exhausted.
fn end_now(
    known: &mut TransactionMetadata,
    end: MarkerKind,
    is_fence: bool,
    has_no_partitions: bool,
    now: Time,
    new_id: impl FnOnce() -> u64,
) -> Decision {
    let next = known.is_exhausted().then(new_id);
    if is_fence {
        // The epoch bump of ending the transaction already fences the producer.
        known.pending = None;
    }
    Decision::Write(known.prepare_end(prepared(end), 2, next, has_no_partitions, now))
}

/// The prepare state for a commit or an abort.
pub(crate) fn prepared(end: MarkerKind) -> TransactionState {
    match end {
        MarkerKind::Commit => TransactionState::PrepareCommit,
        MarkerKind::Abort => TransactionState::PrepareAbort,
    }
}

/// The marker for a prepared or completed transaction.
pub fn marker_of(state: TransactionState) -> MarkerKind {
    match state {
        TransactionState::PrepareCommit | TransactionState::CompleteCommit => MarkerKind::Commit,
        _ => MarkerKind::Abort,
    }
}

#[cfg(test)]
mod tests;
