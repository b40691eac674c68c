//! Descriptions of events about topics, brokers, replication and storage.

use std::cmp::Ordering;

use units::count;

use crate::event::{DeleteReason, EventKind, LinkState, RollReason};

pub(super) fn sentence(kind: &EventKind) -> String {
    match kind {
        EventKind::TopicCreated { topic, partitions, replication_factor } => {
            let partitions = count(*partitions, "partition");
            format!("Topic {topic} was created with {partitions} and replication factor {replication_factor}.")
        }
        EventKind::PartitionsCreated { topic, before, after } => {
            format!("{topic} grew from {before} to {after} partitions; 0 records moved.")
        }
        EventKind::TopicDeleted { topic } => format!("Topic {topic} was deleted."),
        other => brokers(other),
    }
}

fn brokers(kind: &EventKind) -> String {
    match kind {
        EventKind::BrokerRegistered { broker } => format!("Broker {broker} registered."),
        EventKind::BrokerStarted { broker } => format!("Broker {broker} started."),
        EventKind::BrokerStopped { broker, is_clean: true } => format!("Broker {broker} shut down cleanly."),
        EventKind::BrokerStopped { broker, is_clean: false } => format!("Broker {broker} crashed."),
        EventKind::BrokerPaused { broker } => format!("Broker {broker} is paused."),
        EventKind::BrokerResumed { broker } => format!("Broker {broker} resumed."),
        EventKind::BrokerFenced { broker } => format!("The controller fenced broker {broker}."),
        EventKind::BrokerUnfenced { broker } => format!("The controller unfenced broker {broker}."),
        EventKind::ControllerElected { controller: Some(broker) } => {
            format!("Broker {broker} is the active controller.")
        }
        EventKind::ControllerElected { controller: None } => "There is no active controller.".to_owned(),
        EventKind::LinkChanged { from, to, link } => match link {
            LinkState::Whole => format!("The link between {from} and {to} works again."),
            LinkState::Cut => format!("The link between {from} and {to} is cut."),
            LinkState::Slow { delay } => format!("The link between {from} and {to} has {delay} of extra latency."),
        },
        EventKind::ConfigChanged { topic, broker, name, value } => {
            let (resource, name) = match (topic, broker, crate::quota::Entity::split_key(name)) {
                (Some(topic), ..) => (format!("topic {topic}"), &**name),
                (None, Some(broker), _) => (format!("broker {broker}"), &**name),
                (None, None, Some((entity, quota))) => (entity.to_string(), quota),
                (None, None, None) => ("all brokers".to_owned(), &**name),
            };
            match value {
                Some(value) => format!("{name} is now {value} for {resource}."),
                None => format!("{name} was reset to its default for {resource}."),
            }
        }
        other => replication(other),
    }
}

fn replication(kind: &EventKind) -> String {
    match kind {
        EventKind::LeaderElected { partition, leader, leader_epoch } => {
            format!("Broker {leader} leads {partition}, leader epoch {leader_epoch}.")
        }
        EventKind::LeaderLost { partition } => format!("{partition} has no leader."),
        EventKind::IsrChanged { partition, before, isr, elr, last_known_elr } => {
            let (from, to) = (ids(before), ids(isr));
            let change = match isr.len().cmp(&before.len()) {
                Ordering::Less => format!("shrank from {from} to {to}"),
                Ordering::Greater => format!("expanded from {from} to {to}"),
                Ordering::Equal if before == isr => format!("is still {to}"),
                Ordering::Equal => format!("changed from {from} to {to}"),
            };
            let others = [("Eligible leader replicas", elr), ("Last known leader", last_known_elr)];
            let others = others.iter().filter(|(_, brokers)| !brokers.is_empty());
            let others: String = others.map(|(what, brokers)| format!(" {what}: {}.", ids(brokers))).collect();
            format!("The ISR of {partition} {change}.{others}")
        }
        EventKind::HighWatermarkAdvanced { partition, high_watermark } => {
            format!("The high watermark of {partition} advanced to {high_watermark}.")
        }
        EventKind::BatchReplicated { broker, partition, log_end_offset } => {
            format!("Broker {broker} replicated {partition} up to offset {}.", log_end_offset.saturating_sub(1))
        }
        EventKind::FollowerHighWatermarkAdvanced { broker, partition, high_watermark } => {
            format!("Broker {broker} learned that the high watermark of {partition} is {high_watermark}.")
        }
        EventKind::LogTruncated { broker, partition, before, log_end_offset } => {
            format!("Broker {broker} truncated {partition} from offset {before} to {log_end_offset}.")
        }
        EventKind::ReassignmentStarted { partition, adding, removing, .. } => {
            format!("Reassignment of {partition} started: adding {}, removing {}.", ids(adding), ids(removing))
        }
        EventKind::ReassignmentCompleted { partition, replicas } => {
            format!("Reassignment of {partition} completed. Replicas: {}.", ids(replicas))
        }
        EventKind::ReassignmentCancelled { partition, replicas } => {
            format!("Reassignment of {partition} was cancelled. Replicas: {}.", ids(replicas))
        }
        other => storage(other),
    }
}

fn storage(kind: &EventKind) -> String {
    match kind {
        EventKind::SegmentRolled { broker, partition, base_offset, reason } => {
            let why = match reason {
                RollReason::Size => "the next batch would exceed segment.bytes",
                RollReason::Time => "the previous segment spans more than segment.ms",
                RollReason::OffsetIndex => "the offset index is full",
                RollReason::TimeIndex => "the time index is full",
                RollReason::Offsets => "relative offsets would not fit in 32 bits",
                RollReason::Retention => "retention is about to delete the active segment",
                RollReason::Command => "a roll was requested",
            };
            format!("Broker {broker} rolled a new segment of {partition} at offset {base_offset}: {why}.")
        }
        EventKind::SegmentDeleted { broker, partition, base_offset, reason } => {
            let why = match reason {
                DeleteReason::LogStart => "it is below the log start offset",
                DeleteReason::Size => "the log is larger than retention.bytes",
                DeleteReason::Time => "its newest record is older than retention.ms",
                DeleteReason::Local => "it was copied to remote storage and has exceeded the local retention limit",
                DeleteReason::Truncated => "the replica restarts from the leader's log start offset",
            };
            format!("Broker {broker} deleted segment {base_offset} of {partition}: {why}.")
        }
        EventKind::LogStartMoved { broker, partition, log_start_offset } => {
            format!("The log start offset of {partition} on broker {broker} is now {log_start_offset}.")
        }
        EventKind::LogCleaned { broker, partition, clean_until, before, kept } => {
            let before = count(*before, "record");
            format!("Broker {broker} compacted {partition} up to offset {clean_until} and kept {kept} of {before}.")
        }
        EventKind::SegmentUploaded { partition, base_offset, .. } => {
            format!("Segment {base_offset} of {partition} was copied to remote storage.")
        }
        _ => unreachable!("the other kinds are handled above"),
    }
}

/// Broker ids as Kafka's tools list them, or "none".
fn ids(brokers: &[u32]) -> String {
    if brokers.is_empty() {
        return "none".to_owned();
    }
    brokers.iter().map(u32::to_string).collect::<Vec<_>>().join(",")
}
