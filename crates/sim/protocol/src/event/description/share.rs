//! Descriptions of events about share groups: acquisition locks, acknowledgements and share partition state.

use units::count;

use super::group::list;
use crate::share::{AcknowledgementResult, ArchiveReason, DeliveredRecord, RecordRange, ShareEvent};

/// The maximum number of polled records to list. Further ones are only counted.
const LISTED_MAX: usize = 8;

pub(super) fn sentence(event: &ShareEvent) -> String {
    match event {
        ShareEvent::ShareCoordinatorLoaded { broker, partition, share_partitions } => {
            let loaded = count(*share_partitions, "share partition");
            format!("Broker {broker} loaded {loaded} from __share_group_state-{partition}.")
        }
        ShareEvent::SharePartitionsInitialized { group, partitions, .. } => {
            format!("Share group {group} initialized its state for {}.", list(partitions))
        }
        ShareEvent::SharePartitionOpened { broker, group, partition, start_offset, .. } => {
            format!("Broker {broker} starts delivering {partition} to {group} at offset {start_offset}.")
        }
        ShareEvent::ShareStateWritten { group, partition, start_offset, delivery_complete_count, .. } => {
            let complete = count(*delivery_complete_count, "later record");
            format!(
                "Share group {group} saved its state for {partition}: the start offset is {start_offset}, and \
                 delivery is complete for {complete}."
            )
        }
        ShareEvent::ShareStartOffsetMoved { group, partition, start_offset, .. } => {
            format!("The start offset of {partition} in {group} advanced to {start_offset}.")
        }
        ShareEvent::RecordsPolled { consumer, records } => {
            let mut listed: Vec<String> = records.iter().take(LISTED_MAX).map(polled).collect();
            if records.len() > LISTED_MAX {
                listed.push(format!("{} more", records.len() - LISTED_MAX));
            }
            format!("{consumer} polled {}.", listed.join(", "))
        }
        ShareEvent::RecordWorkStarted { consumer, partition, offset, until } => {
            format!("{consumer} processes {partition}@{offset} until {until}.")
        }
        ShareEvent::AcknowledgementChosen { consumer, partition, offset, acknowledgement } => {
            format!("{consumer} acknowledges {partition}@{offset} with {}.", acknowledgement.name())
        }
        ShareEvent::AcknowledgementsReturned { consumer, results } => {
            format!("{consumer}: {}.", results.iter().map(result).collect::<Vec<_>>().join("; "))
        }
        other => at_leader(other),
    }
}

fn at_leader(event: &ShareEvent) -> String {
    match event {
        ShareEvent::RecordsAcquired { range, member, delivery_count, locked_until } => {
            format!(
                "{member} acquired {} in {} with a lock until {locked_until} (delivery attempt {delivery_count}).",
                records(range),
                range.group
            )
        }
        ShareEvent::RecordsAcknowledged { range, member, acknowledgement } => {
            format!(
                "Broker {} applied the {} acknowledgement from {member} to {} in {}.",
                range.broker,
                acknowledgement.name(),
                records(range),
                range.group
            )
        }
        ShareEvent::LocksExpired { range, member } => {
            format!("The lock that {member} held on {} in {} expired.", records(range), range.group)
        }
        ShareEvent::LocksReleased { range, member } => {
            format!("{member} lost its lock on {} in {} because its share session ended.", records(range), range.group)
        }
        ShareEvent::RecordsArchived { range, reason } => {
            let why = match reason {
                ArchiveReason::Rejected => "rejected by a consumer",
                ArchiveReason::DeliveryLimit => "delivery count limit reached",
                ArchiveReason::LogStartMoved => "below the log start offset",
                ArchiveReason::NotForReaders => "transaction marker or aborted record",
            };
            format!("Share group {} archived {}: {why}.", range.group, records(range))
        }
        _ => unreachable!("the other kinds are handled above"),
    }
}

/// "tasks-0@3", followed by the delivery count for a redelivery.
fn polled(record: &DeliveredRecord) -> String {
    let DeliveredRecord { partition, offset, delivery_count, .. } = record;
    match delivery_count {
        0 | 1 => format!("{partition}@{offset}"),
        again => format!("{partition}@{offset} (delivery {again})"),
    }
}

/// "2 acknowledgements for tasks-0 succeeded".
fn result(result: &AcknowledgementResult) -> String {
    let outcome = match &result.error {
        None => "succeeded".to_owned(),
        Some(error) => format!("failed with {}", error.to_string().trim_end_matches('.')),
    };
    format!("{} for {} {outcome}", count(result.offsets.len(), "acknowledgement"), result.partition)
}

/// "tasks-0@3", or "tasks-0@3 to 5".
fn records(range: &RecordRange) -> String {
    let RecordRange { partition, first_offset, last_offset, .. } = range;
    if first_offset == last_offset {
        format!("{partition}@{first_offset}")
    } else {
        format!("{partition}@{first_offset} to {last_offset}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::error::KafkaError;
    use crate::event::EventKind;
    use crate::ids::TopicPartition;

    fn render(event: ShareEvent) -> String {
        EventKind::Share(event).description()
    }

    fn tasks() -> TopicPartition {
        TopicPartition { topic: "tasks".into(), partition: 0 }
    }

    #[test]
    fn polled_records_are_listed_and_many_are_counted() {
        let record = |offset| {
            let delivery_count = if offset == 1 { 2 } else { 1 };
            DeliveredRecord { partition: tasks(), offset, delivery_count, record: None }
        };
        let polled = |count| {
            render(ShareEvent::RecordsPolled { consumer: "worker".into(), records: (0..count).map(record).collect() })
        };
        assert_eq!(polled(2), "worker polled tasks-0@0, tasks-0@1 (delivery 2).");
        assert!(polled(8).ends_with(" tasks-0@7."));
        assert!(polled(10).ends_with(" tasks-0@7, 2 more."));
    }

    #[test]
    fn acknowledgement_results_form_one_sentence() {
        let error = KafkaError::new("INVALID_RECORD_STATE", "InvalidRecordStateException", "It is invalid.");
        let result = |error| AcknowledgementResult { partition: tasks(), offsets: vec![3, 4], error };
        let results = vec![result(None), result(Some(error))];
        let expected = "worker: 2 acknowledgements for tasks-0 succeeded; \
            2 acknowledgements for tasks-0 failed with InvalidRecordStateException: It is invalid.";
        assert_eq!(render(ShareEvent::AcknowledgementsReturned { consumer: "worker".into(), results }), expected);
    }
}
