//! The stable text of share group events.

use std::fmt;

use super::count;
use crate::ids::TopicPartition;
use crate::share::{AcknowledgementResult, ArchiveReason, DeliveredRecord, RecordRange, ShareEvent};

/// The maximum number of polled records to list. Further ones are only counted.
const LISTED_MAX: usize = 8;

pub(super) fn sentence(out: &mut fmt::Formatter<'_>, event: &ShareEvent) -> fmt::Result {
    match event {
        ShareEvent::ShareCoordinatorLoaded { broker, partition, share_partitions } => {
            let known = count(u64::from(*share_partitions), "share partition");
            write!(out, "Broker {broker} read __share_group_state-{partition}: {known}.")
        }
        ShareEvent::SharePartitionsInitialized { group, partitions, .. } => {
            let names: Vec<String> = partitions.iter().map(TopicPartition::to_string).collect();
            write!(out, "Share group {group} may be given {}.", names.join(", "))
        }
        ShareEvent::SharePartitionOpened { broker, group, partition, start_offset, .. } => {
            write!(out, "Broker {broker} delivers {partition} to {group} from offset {start_offset} on.")
        }
        ShareEvent::ShareStateWritten { group, partition, start_offset, delivery_complete_count, .. } => {
            let done = count(*delivery_complete_count, "record");
            write!(out, "{group}, {partition}: start offset {start_offset} is written, and {done} done above it.")
        }
        ShareEvent::ShareStartOffsetMoved { group, partition, start_offset, .. } => {
            write!(out, "{group}, {partition}: everything below {start_offset} is done.")
        }
        ShareEvent::RecordsPolled { consumer, records } => {
            let mut render: Vec<String> = records.iter().take(LISTED_MAX).map(polled).collect();
            render.extend(records.len().checked_sub(LISTED_MAX + 1).map(|more| format!("{} more", more + 1)));
            write!(out, "{consumer} polled {}.", render.join(", "))
        }
        ShareEvent::RecordWorkStarted { consumer, partition, offset, until } => {
            write!(out, "{consumer} works on {partition}@{offset} until {until}.")
        }
        ShareEvent::AcknowledgementChosen { consumer, partition, offset, acknowledgement } => {
            write!(out, "{consumer} says {} of {partition}@{offset}.", acknowledgement.name())
        }
        ShareEvent::AcknowledgementsReturned { consumer, results } => {
            let render: Vec<String> = results.iter().map(returned).collect();
            write!(out, "{consumer}: {}.", render.join("; "))
        }
        of_records => records(out, of_records),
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

/// "2 acknowledgements for tasks-0 taken".
fn returned(result: &AcknowledgementResult) -> String {
    let records = count(result.offsets.len() as u64, "acknowledgement");
    match &result.error {
        None => format!("{records} for {} taken", result.partition),
        // The error message ends with a period, which the sentence would repeat.
        Some(error) => {
            format!("{records} for {} failed with {}", result.partition, error.to_string().trim_end_matches('.'))
        }
    }
}

/// Formats record state changes at the partition leader.
fn records(out: &mut fmt::Formatter<'_>, event: &ShareEvent) -> fmt::Result {
    match event {
        ShareEvent::RecordsAcquired { range, member, delivery_count, locked_until } => {
            write!(out, "{} locked for {member} until {locked_until}, delivery {delivery_count}.", text(range))
        }
        ShareEvent::RecordsAcknowledged { range, member, acknowledgement } => {
            write!(out, "{}: {} by {member} counts.", text(range), acknowledgement.name())
        }
        ShareEvent::LocksExpired { range, member } => write!(out, "{}: the lock of {member} expired.", text(range)),
        ShareEvent::LocksReleased { range, member } => {
            write!(out, "{}: {member} is gone, its lock with it.", text(range))
        }
        ShareEvent::RecordsArchived { range, reason } => {
            let why = match reason {
                ArchiveReason::Rejected => "a member rejected it",
                ArchiveReason::DeliveryLimit => "it was delivered often enough",
                ArchiveReason::LogStartMoved => "the log does not have it any more",
                ArchiveReason::NotForReaders => "there is nothing for readers",
            };
            write!(out, "{} archived: {why}.", text(range))
        }
        _ => unreachable!("the other kinds are handled above"),
    }
}

fn text(range: &RecordRange) -> String {
    let RecordRange { group, partition, first_offset, last_offset, .. } = range;
    if first_offset == last_offset {
        format!("{group}, {partition}@{first_offset}")
    } else {
        format!("{group}, {partition}@{first_offset} to {last_offset}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::error::KafkaError;
    use crate::event::EventKind;

    fn render(event: ShareEvent) -> String {
        EventKind::Share(event).to_string()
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
        let expected = "worker: 2 acknowledgements for tasks-0 taken; \
            2 acknowledgements for tasks-0 failed with InvalidRecordStateException: It is invalid.";
        assert_eq!(render(ShareEvent::AcknowledgementsReturned { consumer: "worker".into(), results }), expected);
    }
}
