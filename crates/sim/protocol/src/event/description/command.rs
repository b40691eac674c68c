//! Descriptions of events about commands: what the user or the scenario's script did.

use units::count;

use crate::command::{Command, ElectionKind, RawRequest, SCRIPT_FROM};

/// "You stopped broker 1 cleanly.", or "The script stopped broker 1 cleanly."
pub(super) fn sentence(command: &Command, number: u64) -> String {
    let subject = if number < SCRIPT_FROM { "You" } else { "The script" };
    format!("{subject} {}.", command.in_past_tense())
}

impl Command {
    /// What giving this command did, without a subject or a period, such as "stopped broker 1 cleanly".
    pub fn in_past_tense(&self) -> String {
        admin(self)
    }
}

fn admin(command: &Command) -> String {
    match command {
        Command::CreateTopic { topic, .. } => format!("asked to create topic {topic}"),
        Command::CreatePartitions { topic, partitions, .. } => {
            let noun = units::plural(partitions.unsigned_abs(), "partition");
            format!("asked to grow {topic} to {partitions} {noun}")
        }
        Command::DeleteTopic { topic } => format!("asked to delete {topic}"),
        Command::AlterTopicConfig { topic, name, value: Some(value) } => format!("set {name} of {topic} to {value}"),
        Command::AlterTopicConfig { topic, name, value: None } => format!("reset {name} of {topic} to its default"),
        Command::AlterConfigs { topic: Some(topic), .. } => format!("changed the configs of {topic}"),
        Command::AlterConfigs { broker: Some(broker), .. } => format!("changed the configs of broker {broker}"),
        Command::AlterConfigs { set, delete, .. } if crate::quota::has_quota_keys(set, delete) => {
            "changed client quotas".to_owned()
        }
        Command::AlterConfigs { .. } => "changed the default configs of all brokers".to_owned(),
        Command::DeleteRecords { topic, partition, before_offset: -1 } => {
            format!("asked to delete all records of {topic}-{partition}")
        }
        Command::DeleteRecords { topic, partition, before_offset } => {
            format!("asked to delete the records of {topic}-{partition} below offset {before_offset}")
        }
        Command::Reassign { partitions, .. } => {
            format!("asked to reassign {}", count(partitions.len(), "partition"))
        }
        Command::CancelReassignment { partitions } => {
            format!("cancelled the reassignment of {}", count(partitions.len(), "partition"))
        }
        Command::RollSegment { topic, partition } => format!("rolled the active segment of {topic}-{partition}"),
        Command::CleanLog { topic, partition } => format!("ran the log cleaner on {topic}-{partition}"),
        Command::ElectLeaders { election, .. } => match election {
            ElectionKind::Preferred => "asked for a preferred leader election".to_owned(),
            ElectionKind::Unclean => "asked for an unclean leader election".to_owned(),
        },
        Command::Request(request) => String::from(match request {
            RawRequest::InitProducerId { .. } => "sent an InitProducerId request",
            RawRequest::AddPartitionsToTxn { .. } => "sent an AddPartitionsToTxn request",
            RawRequest::EndTxn { .. } => "sent an EndTxn request",
            RawRequest::Produce { .. } => "sent a Produce request",
            RawRequest::AbortPartition { .. } => "sent an abort marker with WriteTxnMarkers",
        }),
        other => group(other),
    }
}

fn group(command: &Command) -> String {
    match command {
        Command::AlterGroupConfigs { group, .. } => format!("changed the configs of group {group}"),
        Command::AlterConsumerGroupOffsets { group, offsets } => {
            format!("set {} of group {group}", count(offsets.len(), "offset"))
        }
        Command::DeleteConsumerGroupOffsets { group, partitions } => {
            format!("asked to delete {} of group {group}", count(partitions.len(), "offset"))
        }
        Command::DeleteConsumerGroup { group } => format!("asked to delete group {group}"),
        Command::RemoveMembers { group, .. } => format!("removed members of group {group}"),
        Command::AlterShareGroupOffsets { group, offsets } => {
            format!("set {} of share group {group}", count(offsets.len(), "start offset"))
        }
        Command::DeleteShareGroupOffsets { group, topics } => {
            format!("asked to delete the offsets of share group {group} in {}", topics.join(", "))
        }
        other => producer(other),
    }
}

fn producer(command: &Command) -> String {
    match command {
        Command::Producer(spec) => format!("started {} ({})", spec.name, spec.client),
        Command::Send { producer, key: Some(key), .. } => format!("sent {key} with {producer}"),
        Command::Send { producer, key: None, .. } => format!("sent a record without a key with {producer}"),
        Command::PartitionsFor { producer, topic } => format!("asked {producer} for the partitions of {topic}"),
        Command::Flush { producer, .. } => format!("flushed {producer}"),
        Command::Purge { producer, .. } => format!("purged the queue of {producer}"),
        Command::Close { producer, timeout_ms: None } => format!("closed {producer}"),
        Command::Close { producer, timeout_ms: Some(millis) } => {
            format!("closed {producer} with a timeout of {millis} ms")
        }
        Command::SetWorkload { producer, workload: Some(_) } => format!("changed the workload of {producer}"),
        Command::SetWorkload { producer, workload: None } => format!("stopped the workload of {producer}"),
        Command::ResumeWorkload { producer } => format!("resumed the workload of {producer}"),
        Command::DropResponse { producer } => format!("made the network drop the next response to {producer}"),
        Command::Disconnect { producer } => format!("dropped the connections of {producer}"),
        Command::InitTransactions { producer, .. } => format!("called initTransactions() on {producer}"),
        Command::BeginTransaction { producer } => format!("called beginTransaction() on {producer}"),
        Command::CommitTransaction { producer, .. } => format!("asked {producer} to commit"),
        Command::AbortTransaction { producer, .. } => format!("asked {producer} to abort"),
        Command::SendOffsetsToTransaction { producer, group, .. } => {
            format!("added offsets of group {group} to the transaction of {producer}")
        }
        Command::Poll { producer } => format!("called poll() on {producer}"),
        other => consumer(other),
    }
}

fn consumer(command: &Command) -> String {
    match command {
        Command::Consumer(spec) => format!("started {}", spec.name),
        Command::ShareConsumer(spec) => format!("started {}", spec.name),
        Command::Subscribe { consumer, topics, pattern, re2j } => match (pattern, re2j) {
            (Some(pattern), _) | (_, Some(pattern)) => format!("subscribed {consumer} to {pattern}"),
            _ if topics.is_empty() => format!("subscribed {consumer} to nothing"),
            _ => format!("subscribed {consumer} to {}", topics.join(", ")),
        },
        Command::Unsubscribe { consumer } => format!("unsubscribed {consumer}"),
        Command::Assign { consumer, partitions } if partitions.is_empty() => format!("assigned nothing to {consumer}"),
        Command::Assign { consumer, partitions } => format!("assigned {} to {consumer}", partitions.join(", ")),
        Command::CloseConsumer { consumer, operation: None } => format!("closed {consumer}"),
        Command::CloseConsumer { consumer, operation: Some(operation) } => {
            format!("closed {consumer} with {operation}")
        }
        Command::CommitSync { consumer, .. } => format!("asked {consumer} to commit synchronously"),
        Command::CommitAsync { consumer, .. } => format!("asked {consumer} to commit asynchronously"),
        Command::SeekToBeginning { consumer, .. } => format!("made {consumer} seek to the beginning"),
        Command::SeekToEnd { consumer, .. } => format!("made {consumer} seek to the end"),
        Command::Seek { consumer, topic, partition, offset } => {
            format!("made {consumer} seek to offset {offset} of {topic}-{partition}")
        }
        Command::Pause { consumer, partitions } => {
            format!("made {consumer} pause fetching from {}", partitions.join(", "))
        }
        Command::Resume { consumer, partitions } => {
            format!("made {consumer} resume fetching from {}", partitions.join(", "))
        }
        Command::EnforceRebalance { consumer } => format!("called enforceRebalance() on {consumer}"),
        Command::SlowCallback { consumer, callback, time } => {
            format!("set the duration of the next {} callback of {consumer} to {time}", callback.method())
        }
        Command::SetProcessing { consumer, time } => {
            format!("set the processing time of {consumer} to {time} per record")
        }
        Command::StopPoll { consumer } => format!("made {consumer} stop polling"),
        Command::ResumePoll { consumer } => format!("let {consumer} poll again"),
        Command::SharePoll { consumer, .. } => format!("called poll() on {consumer}"),
        Command::Acknowledge { consumer, topic, partition, offset, acknowledgement } => {
            let kind = acknowledgement.unwrap_or_default().name();
            format!("made {consumer} acknowledge {topic}-{partition}@{offset} with {kind}")
        }
        Command::SetAcknowledging { consumer, .. } => format!("changed how {consumer} acknowledges records"),
        other => fault(other),
    }
}

fn fault(command: &Command) -> String {
    match command {
        Command::Crash { client } => format!("crashed {client}"),
        Command::Freeze { client } => format!("froze {client}"),
        Command::Thaw { client } => format!("thawed {client}"),
        Command::StartBroker { broker } => format!("started broker {broker}"),
        Command::StopBroker { broker } => format!("stopped broker {broker} cleanly"),
        Command::KillBroker { broker } => format!("killed broker {broker}"),
        Command::PauseBroker { broker } => format!("paused broker {broker}"),
        Command::ResumeBroker { broker } => format!("resumed broker {broker}"),
        Command::CutLink { from, to } => format!("cut the link between {from} and {to}"),
        Command::SlowLink { from, to, delay } => format!("slowed the link between {from} and {to} by {delay}"),
        Command::HealLink { from, to } => format!("restored the link between {from} and {to}"),
        Command::SetBatchTime { is_stalled: true, .. } => "stopped the brokers from accepting batches".to_owned(),
        Command::SetBatchTime { time: Some(time), .. } => format!("limited the cluster to one batch every {time}"),
        Command::SetBatchTime { .. } => "let the brokers accept batches at full speed again".to_owned(),
        Command::SlowDisk { broker, time } => {
            format!("slowed down broker {broker} so that each Produce request takes {time}")
        }
        Command::HoldFetches { broker } => format!("paused replica fetching on broker {broker}"),
        Command::FetchOnce { broker } => format!("let broker {broker} fetch once"),
        Command::ReleaseFetches { broker } => format!("resumed replica fetching on broker {broker}"),
        _ => unreachable!("the other commands are handled above"),
    }
}
