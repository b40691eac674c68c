//! The paths of transactional ids, producers and single records.

use engine::snapshot::{ClientProcess, Fate, LogRecord, PartitionSnapshot, ProducerSnapshot, TransactionSnapshot};
use engine::transaction::{MarkerKind, WaitReason};

use super::Reading;

/// A value of a transactional id.
pub(super) fn of_transaction(transaction: &TransactionSnapshot, field: &str) -> Option<Reading> {
    Some(match field {
        "state" => text(transaction.state.name()),
        "pending_state" => text(transaction.pending_state.map_or("none", |state| state.name())),
        "partition" => Reading::Number(u64::from(transaction.partition)),
        "coordinator" => transaction.coordinator.into(),
        "producer_id" => Reading::Number(transaction.producer_id),
        "epoch" => transaction.epoch.into(),
        "last_epoch" => transaction.last_epoch.into(),
        "partitions" => Reading::joined(transaction.partitions.iter()),
        "log" => {
            let states = transaction.log.iter().map(|entry| entry.state.map_or("tombstone", |state| state.name()));
            Reading::joined(states)
        }
        "log_records" => Reading::Number(transaction.log.len() as u64),
        _ => return None,
    })
}

/// A value of a record of a partition's leader.
pub(super) fn of_record(partition: &PartitionSnapshot, offset: &str, field: &str) -> Option<Reading> {
    let record = partition.records.iter().find(|record| record.offset.to_string() == offset)?;
    let origin = record.origin.as_ref();
    Some(match field {
        "key" => text(record.record.key_text.as_deref().unwrap_or("none")),
        "value" => text(record.record.value.as_deref().unwrap_or("none")),
        "producer_id" => origin.map(|origin| origin.producer_id).into(),
        "epoch" => origin.map(|origin| origin.epoch).into(),
        "sequence" => origin.and_then(|origin| origin.sequence).and_then(|first| u64::try_from(first).ok()).into(),
        "marker" => marker(record).into(),
        "fate" => text(origin.and_then(|origin| origin.fate).map_or("none", |fate| match fate {
            Fate::Open => "open",
            Fate::Committed => "committed",
            Fate::Aborted => "aborted",
        })),
        _ => return None,
    })
}

/// Aborted transactions of a partition: producer id, first and last offset of each.
pub(super) fn aborted(partition: &PartitionSnapshot) -> Reading {
    let entries = partition.aborted.iter();
    Reading::Numbers(entries.flat_map(|entry| [entry.producer_id, entry.first_offset, entry.last_offset]).collect())
}

/// A value of a producer's transaction manager, process or buffer pool.
pub(super) fn of_client(producer: &ProducerSnapshot, field: &str) -> Option<Reading> {
    let buffer = &producer.buffer;
    Some(match field {
        "client_state" => text(producer.client_state.map_or("none", |state| state.name())),
        "client_error" => text(producer.client_error.as_ref().map_or("none", |error| &error.exception)),
        "producer_id" => producer.producer_id.into(),
        "epoch" => producer.producer_epoch.into(),
        "partitions" => Reading::joined(producer.transaction_partitions.iter()),
        "process" => process(producer.process),
        "call" => text(producer.calls.first().map_or("none", |call| call.call.method())),
        "waits_for" => text(producer.calls.first().map_or("none", |call| match call.reason {
            WaitReason::Metadata => "metadata",
            WaitReason::Buffer => "buffer",
            WaitReason::Coordinator => "coordinator",
            WaitReason::Batches => "batches",
        })),
        // A blocked call has not appended its record yet.
        "accepted" => Reading::Number(producer.sent_count.saturating_sub(producer.calls.len() as u64)),
        "buffers" => Reading::Number(buffer.batches.iter().map(|(_, count)| u64::from(*count)).sum()),
        "buffer_used" => Reading::Number(buffer.total_bytes.saturating_sub(buffer.available_bytes)),
        "buffer_available" => Reading::Number(buffer.available_bytes),
        "queued" => buffer.messages.map(|(_, queued)| queued).into(),
        _ => return None,
    })
}

/// Batches of a producer that hold memory for one partition.
pub(super) fn buffers_of(producer: &ProducerSnapshot, partition: &str) -> Reading {
    let of = producer.buffer.batches.iter().filter(|(of, _)| of.to_string() == partition);
    Reading::Number(of.map(|(_, count)| u64::from(*count)).sum())
}

/// A metric in thousandths of its unit; absent if the client has none of that name, or none yet.
pub(super) fn metric(producer: &ProducerSnapshot, name: &str) -> Option<Reading> {
    producer.metrics.get(name).and_then(|value| u64::try_from(*value).ok()).map(Reading::Number)
}

/// `COMMIT` or `ABORT`, if the record is a transaction marker.
pub fn marker(record: &LogRecord) -> Option<&'static str> {
    Some(match record.origin.as_ref()?.marker? {
        MarkerKind::Commit => "COMMIT",
        MarkerKind::Abort => "ABORT",
    })
}

pub(super) fn process(process: ClientProcess) -> Reading {
    text(match process {
        ClientProcess::Running => "running",
        ClientProcess::Frozen => "frozen",
        ClientProcess::Crashed => "crashed",
    })
}

pub(super) fn text(text: &str) -> Reading {
    text.into()
}
