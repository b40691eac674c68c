//! The sentence of each event, for the event log, cause lists, screen readers and the JavaScript API.

mod cluster;
mod command;
mod group;
mod share;
mod transaction;

use units::count;

use super::{BatchView, Event, EventKind, MessageView, RefreshReason};
use crate::command::{Outcome, Status};
use crate::ids::{Name, NodeId, TopicPartition};
use crate::record::{Decision, Record};

/// Longest value that a sentence quotes, in bytes.
const QUOTED_BYTES_MAX: usize = 40;

impl Event {
    /// The event in plain English, such as "Broker 2 shut down cleanly."
    ///
    /// The wording may change between releases, so code must match on the event's fields instead.
    pub fn description(&self) -> String {
        self.kind.description()
    }
}

impl EventKind {
    /// The event in plain English; see [`Event::description`].
    pub fn description(&self) -> String {
        match self {
            EventKind::CommandApplied { command, number } => command::sentence(command, *number),
            EventKind::CommandFinished { outcome } => finished(outcome),
            EventKind::Transaction(event) => transaction::sentence(event),
            EventKind::Group(event) => group::sentence(event),
            EventKind::Share(event) => share::sentence(event),
            other => client(other),
        }
    }
}

/// Describes what producers and consumers do, and passes other events on.
fn client(kind: &EventKind) -> String {
    match kind {
        EventKind::ProducerStarted { producer, client } => format!("{producer} started ({client})."),
        EventKind::ProducerClosed { producer } => format!("{producer} closed."),
        EventKind::MetadataRefreshed { client, reason, topics } => metadata(client, *reason, topics),
        EventKind::RecordPartitioned { record, producer, partition, decision, moved_from, .. } => {
            let moved = |before| format!("{record} now goes to {partition} (was {}-{before}). ", partition.topic);
            moved_from.map(moved).unwrap_or_default() + &partitioned(record, producer, partition, decision)
        }
        EventKind::StickyPartitionSwitched { producer, topic, after, records, .. } => {
            format!("{producer} switched its sticky partition to {topic}-{after} after {}.", count(*records, "record"))
        }
        EventKind::BatchAcknowledged { producer, batch, base_offset } => {
            let (records, partition) = (count(batch.records.len(), "record"), &batch.partition);
            match base_offset {
                Some(offset) => format!("{producer} got an ack for {records} in {partition} at offset {offset}."),
                None => format!("{producer} sent {records} to {partition} without waiting for an ack (acks=0)."),
            }
        }
        EventKind::Warned { client, text, .. } => format!("{} logged a warning: {text}", subject(client)),
        EventKind::BatchRetried { producer, batch, error } => {
            format!("{producer} will retry a batch for {} after {}.", batch.partition, error.error)
        }
        EventKind::PositionReset { consumer, partition, before, position, error: Some(error) }
            if error.exception == "LogTruncationException" =>
        {
            format!(
                "{consumer} detected log truncation in {partition} and went back from offset {before} to {position}."
            )
        }
        EventKind::PositionReset { consumer, partition, before, position, error: Some(error) } => {
            format!("{consumer} got {} at offset {before} of {partition} and reset to offset {position}.", error.error)
        }
        EventKind::PositionReset { consumer, partition, position, .. } => {
            format!("{consumer} set its position in {partition} to offset {position}.")
        }
        EventKind::SendFailed { producer, records, error } => {
            format!("{producer}: {} failed with {error}", count(records.len(), "record"))
        }
        EventKind::RecordsRead { consumer, partition, first_offset, records } => {
            format!("{consumer} read {partition} {}.", offsets(*first_offset, records.len()))
        }
        EventKind::ConsumerFailed { consumer, error } => format!("{consumer} failed with {error}"),
        other => network(other),
    }
}

fn metadata(client: &NodeId, reason: RefreshReason, topics: &[(Name, u32)]) -> String {
    let did = match reason {
        RefreshReason::FirstUse => "fetched metadata",
        RefreshReason::Age => "refreshed its metadata",
        RefreshReason::Error => "refreshed its metadata after an error",
    };
    let known = Vec::from_iter(topics.iter().map(|(topic, it)| format!("{topic} has {}", count(*it, "partition"))));
    let found = match reason {
        _ if !known.is_empty() => known.join(", "),
        // A producer forgets a topic that it has not used for `metadata.max.idle.ms`, although the topic still exists.
        RefreshReason::Age => "it knows no topic".to_owned(),
        RefreshReason::FirstUse | RefreshReason::Error => "no topic was found".to_owned(),
    };
    format!("{} {did}: {found}.", subject(client))
}

/// "offset 3", or "offsets 3 to 5".
fn offsets(first: u64, records: usize) -> String {
    if records <= 1 { format!("offset {first}") } else { format!("offsets {first} to {}", first + records as u64 - 1) }
}

fn partitioned(record: &Record, producer: &str, partition: &TopicPartition, decision: &Decision) -> String {
    match decision {
        Decision::Explicit => format!("{producer} sends {record} to {partition}: the partition was set explicitly."),
        Decision::Hashed { explanation } => explanation.sentence(),
        Decision::Keyless { .. } if record.key.is_some() => {
            format!("{producer} sends {record} to {partition} without hashing the key.")
        }
        Decision::Keyless { threshold_bytes: 0, .. } => format!("No key: {producer} sends the record to {partition}."),
        Decision::Keyless { produced_bytes, threshold_bytes, .. } => {
            format!(
                "No key: {producer} keeps using its sticky partition {partition} ({produced_bytes} of \
                 {threshold_bytes} bytes)."
            )
        }
    }
}

/// Describes messages and what a leader does with the batches in them, and passes other events on.
fn network(kind: &EventKind) -> String {
    match kind {
        EventKind::MessageSent { message } => sent(message),
        EventKind::MessageArrived { message } => format!("The {} reached {}.", name(message), message.to),
        EventKind::MessageLost { message } => {
            format!("The {} from {} was lost because the connection dropped.", name(message), message.from)
        }
        EventKind::BatchAppended { broker, batch, base_offset } => appended(*broker, batch, *base_offset),
        EventKind::DuplicateIgnored { broker, batch, base_offset } => {
            let partition = &batch.partition;
            format!("Broker {broker} ignored a duplicate batch: {partition} already has it at offset {base_offset}.")
        }
        other => cluster::sentence(other),
    }
}

/// "Produce request".
fn name(message: &MessageView) -> String {
    format!("{} {}", message.api, if message.is_response { "response" } else { "request" })
}

fn sent(message: &MessageView) -> String {
    let name = name(message);
    let article = if name.starts_with(['A', 'E', 'I', 'O', 'U']) { "an" } else { "a" };
    let records: usize = message.batches.iter().map(|batch| batch.records.len()).sum();
    let content = match &message.error {
        Some(error) => format!(": {}", error.error),
        None if message.batches.is_empty() => String::new(),
        None => format!(" with {}", count(records, "record")),
    };
    format!("{} sent {article} {name} to {}{content}.", subject(&message.from), message.to)
}

fn appended(broker: u32, batch: &BatchView, base_offset: u64) -> String {
    let partition = &batch.partition;
    let [record] = &*batch.records else {
        let records = batch.records.len();
        return format!(
            "Broker {broker} appended {records} records to {partition} at {}.",
            offsets(base_offset, records)
        );
    };
    let value = match &record.value {
        Some(value) if value.len() <= QUOTED_BYTES_MAX => format!(", {value}"),
        Some(_) => String::new(),
        None => ", a tombstone".to_owned(),
    };
    format!("Broker {broker} appended to {partition} at offset {base_offset}: {record}{value}.")
}

fn finished(outcome: &Outcome) -> String {
    match (&outcome.error, &outcome.record) {
        // This error is the simulator's own; Kafka has no such name.
        (Some(error), _) if error.error == "NOT_APPLICABLE" => format!("The command was skipped. {}", error.message),
        (Some(error), _) => format!("The command failed with {error}"),
        (None, Some(record)) => match record.offset {
            Some(offset) => {
                format!("The record was written to {}-{} at offset {offset}.", record.topic, record.partition)
            }
            None => format!("The record was sent to {}-{}.", record.topic, record.partition),
        },
        (None, None) if outcome.status == Status::Pending => "The command is still running.".to_owned(),
        (None, None) => "The command completed.".to_owned(),
    }
}

/// A node at the start of a sentence. Client names keep their case.
fn subject(node: &NodeId) -> String {
    let mut name = node.to_string();
    if !matches!(node, NodeId::Producer { .. } | NodeId::Consumer { .. }) {
        name[..1].make_ascii_uppercase();
    }
    name
}

#[cfg(test)]
mod tests {
    use super::*;

    fn empty_refresh(reason: RefreshReason) -> String {
        let client = NodeId::Producer { name: "shop".into() };
        EventKind::MetadataRefreshed { client, reason, topics: Vec::new() }.description()
    }

    #[test]
    fn a_periodic_refresh_does_not_call_a_forgotten_topic_missing() {
        assert_eq!(empty_refresh(RefreshReason::Age), "shop refreshed its metadata: it knows no topic.");
        assert_eq!(empty_refresh(RefreshReason::FirstUse), "shop fetched metadata: no topic was found.");
    }
}
