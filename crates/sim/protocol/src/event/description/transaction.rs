//! Descriptions of events about producer ids, blocking calls, client processes and transactions.

use units::{count, duration};

use crate::time::Duration;
use crate::transaction::{MarkerKind, TransactionEvent, TransactionState, WaitReason};

pub(super) fn sentence(event: &TransactionEvent) -> String {
    match event {
        TransactionEvent::ProducerIdAssigned { producer, producer_id, epoch } => {
            format!("{producer} has producer id {producer_id} with epoch {epoch}.")
        }
        TransactionEvent::ProducerEpochRaised { producer, producer_id, epoch } => {
            format!(
                "{producer} bumped the epoch of producer id {producer_id} to {epoch}. Sequence numbers restart at 0."
            )
        }
        TransactionEvent::ClientStateChanged { producer, state, error, .. } => {
            let end = error.as_ref().map_or_else(|| ".".to_owned(), |error| format!(": {error}"));
            format!("{producer} entered the state {}{end}", state.name())
        }
        TransactionEvent::CallBlocked { producer, call, reason, .. } => {
            let what = match reason {
                WaitReason::Metadata => "metadata",
                WaitReason::Buffer => "buffer memory",
                WaitReason::Coordinator => "the transaction coordinator",
                WaitReason::Batches => "batches to be acknowledged",
            };
            format!("{producer}: {}() waits for {what}.", call.method())
        }
        TransactionEvent::CallReturned { producer, call, waited, error } => {
            let waited = if waited.0 < 1_000 { *waited } else { Duration::from_millis(waited.millis()) };
            match error {
                Some(error) => format!("{producer}: {}() failed after {waited} with {error}", call.method()),
                None => format!("{producer}: {}() returned after {waited}.", call.method()),
            }
        }
        TransactionEvent::ClientCrashed { client } => format!("{client} crashed."),
        TransactionEvent::ClientFrozen { client } => format!("{client} is frozen."),
        TransactionEvent::ClientThawed { client } => format!("{client} is running again."),
        other => broker(other),
    }
}

fn broker(event: &TransactionEvent) -> String {
    match event {
        TransactionEvent::CoordinatorLoaded { broker, partition, transactional_ids } => {
            let ids = count(*transactional_ids, "transactional id");
            format!("Broker {broker} loaded {ids} from __transaction_state-{partition}.")
        }
        TransactionEvent::TransactionStateLogged { transactional_id, state, .. } => {
            format!("The coordinator wrote the state {} for {transactional_id} to the transaction log.", state.name())
        }
        TransactionEvent::TransactionStateChanged { transactional_id, state, epoch, partitions, .. } => {
            let added = match state {
                TransactionState::Ongoing | TransactionState::PrepareCommit | TransactionState::PrepareAbort => {
                    format!(", {}", count(partitions.len(), "partition"))
                }
                _ => String::new(),
            };
            format!("{transactional_id} is {}, epoch {epoch}{added}.", state.name())
        }
        TransactionEvent::TransactionTimedOut { transactional_id, open_for, limit, .. } => {
            let (open_for, limit) = (duration(open_for.0), duration(limit.0));
            format!("The coordinator aborts the transaction of {transactional_id} after {open_for} (timeout {limit}).")
        }
        TransactionEvent::ProducerFenced { broker, transactional_id, producer_id, epoch, current } => {
            let who = transactional_id.as_ref().map_or_else(|| format!("producer {producer_id}"), ToString::to_string);
            format!("Broker {broker} fenced {who}: it sent epoch {epoch}, but the current epoch is {current}.")
        }
        TransactionEvent::MarkerAppended { broker, partition, marker, epoch, offset, .. } => {
            let marker = if *marker == MarkerKind::Commit { "a COMMIT" } else { "an ABORT" };
            format!("Broker {broker} appended {marker} marker to {partition} at offset {offset} (epoch {epoch}).")
        }
        TransactionEvent::MarkerSkipped { partition, .. } => {
            format!("No marker was sent to {partition}: it has no leader.")
        }
        TransactionEvent::LastStableOffsetAdvanced { partition, last_stable_offset } => {
            format!("The last stable offset of {partition} advanced to {last_stable_offset}.")
        }
        TransactionEvent::TransactionalIdExpired { transactional_id, .. } => {
            format!("Transactional id {transactional_id} expired: it was unused for transactional.id.expiration.ms.")
        }
        _ => unreachable!("the other kinds are handled above"),
    }
}
