//! Commands that a user, lesson or script can apply to a running cluster, and their outcomes.
//!
//! A command has no timestamp: the timeline records when it was applied.

mod outcome;
mod request;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::group::Callback;
use crate::share::AcknowledgeType;
use crate::spec::{Acknowledging, ConsumerSpec, ProducerSpec, ShareConsumerSpec, Workload};
use crate::time::Duration;

/// The first number of scripted commands, high enough not to collide with the numbers of user commands.
pub const SCRIPT_FROM: u64 = 1 << 32;

pub use outcome::{
    ElectionKind, Outcome, PartitionName, PartitionOutcome, Reassignment, RecordMetadata, Status, Surface,
};
pub use request::RawRequest;

/// An action on the cluster or a client. The field `do` names the action.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Command"))]
#[serde(remote = "Self", tag = "do", rename_all = "snake_case", deny_unknown_fields)]
pub enum Command {
    /// Creates a topic.
    CreateTopic {
        /// The topic's name.
        topic: String,
        /// The number of partitions. Omit it or use -1 for the broker's default.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partitions: Option<i32>,
        /// The number of replicas of each partition. Omit it or use -1 for the broker's default.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        replication_factor: Option<i32>,
        /// The broker ids of each partition's replicas. Use this instead of the two numbers.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        assignment: Option<Vec<Vec<u32>>>,
        /// Topic configs.
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        configs: BTreeMap<String, String>,
    },
    /// Adds partitions to a topic.
    CreatePartitions {
        topic: String,
        /// The new total number of partitions.
        partitions: i32,
        /// The broker ids of each new partition's replicas.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        assignment: Option<Vec<Vec<u32>>>,
    },
    /// Deletes a topic.
    DeleteTopic { topic: String },
    /// Starts a producer. An existing producer with the same name is closed first, as in a redeployment.
    Producer(ProducerSpec),
    /// Sends one record with `producer.send(...)`.
    Send {
        /// The producer's name.
        producer: String,
        topic: String,
        /// The key. Omit it for a null key.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        key: Option<String>,
        /// How the key is serialized. The default is `text`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        key_encoding: Option<String>,
        /// The value. Omit it for a tombstone.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        value: Option<String>,
        /// How the value is serialized. The default is `text`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        value_encoding: Option<String>,
        /// Sends a filler value of this many bytes instead of text.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        value_bytes: Option<u32>,
        /// Sends the record to this partition, bypassing the partitioner.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partition: Option<i32>,
        /// The record's timestamp, in milliseconds after the start of the run. It may be negative.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timestamp_ms: Option<i64>,
        /// The headers, as pairs of name and value.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        headers: Vec<(String, String)>,
    },
    /// Calls `producer.partitionsFor(topic)`, which waits for the topic's metadata.
    PartitionsFor {
        /// The producer's name.
        producer: String,
        topic: String,
    },
    /// `producer.flush()`.
    Flush {
        /// The producer's name.
        producer: String,
        /// The timeout in milliseconds, for librdkafka only. By default there is none.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timeout_ms: Option<u32>,
    },
    /// Calls `producer.close()`. With librdkafka, the application flushes and then destroys the producer.
    Close {
        /// The producer's name.
        producer: String,
        /// How long to wait for pending records before failing them, in milliseconds. By default there is no limit.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timeout_ms: Option<u32>,
    },
    /// `producer.initTransactions()`.
    InitTransactions {
        /// The producer's name.
        producer: String,
        /// The timeout in milliseconds, for librdkafka only. By default there is none.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timeout_ms: Option<u32>,
    },
    /// `producer.beginTransaction()`.
    BeginTransaction {
        /// The producer's name.
        producer: String,
    },
    /// `producer.commitTransaction()`.
    CommitTransaction {
        /// The producer's name.
        producer: String,
        /// The timeout in milliseconds, for librdkafka only. By default there is none.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timeout_ms: Option<u32>,
    },
    /// `producer.abortTransaction()`.
    AbortTransaction {
        /// The producer's name.
        producer: String,
        /// The timeout in milliseconds, for librdkafka only. By default there is none.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timeout_ms: Option<u32>,
    },
    /// `producer.sendOffsetsToTransaction(...)`.
    SendOffsetsToTransaction {
        /// The producer's name.
        producer: String,
        group: String,
        /// Offsets by partition, such as `in-0`.
        offsets: BTreeMap<String, u64>,
        /// The consumer's generation, if the application passes its group metadata.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        generation: Option<i32>,
        /// The consumer's member id.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        member: Option<String>,
        /// The timeout in milliseconds, for librdkafka only. By default there is none.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timeout_ms: Option<u32>,
    },
    /// Calls librdkafka's `purge`, which fails the records that are queued or in flight.
    Purge {
        /// The producer's name.
        producer: String,
        /// Whether records in flight are purged too. The default is true.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        in_flight: Option<bool>,
    },
    /// Calls librdkafka's `poll` to serve pending delivery reports. This is only needed after `stop_poll`.
    Poll {
        /// The producer's name.
        producer: String,
    },
    /// Suspends a client's process (SIGSTOP). Its connections stay open.
    Freeze {
        /// The name of a producer or consumer.
        client: String,
    },
    /// Resumes a suspended client (SIGCONT).
    Thaw {
        /// The name of a producer or consumer.
        client: String,
    },
    /// Kills a client's process. Everything in its memory is lost.
    Crash {
        /// The name of a producer or consumer.
        client: String,
    },
    /// Sends a single request directly to the coordinator or leader, without a client.
    Request(RawRequest),
    /// Replaces or stops a producer's workload.
    SetWorkload {
        /// The producer's name.
        producer: String,
        /// The new workload, whose `start` is measured from now. Omit it to stop sending.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        workload: Option<Workload>,
    },
    /// Resumes a producer's stopped workload at its next record, so that `count` stays its total.
    ResumeWorkload {
        /// The producer's name.
        producer: String,
    },
    /// Drops a producer's next Produce response and closes that connection. The broker has written the batch by then.
    DropResponse {
        /// The producer's name.
        producer: String,
    },
    /// Drops a producer's connections. Requests in flight are lost.
    Disconnect {
        /// The producer's name.
        producer: String,
    },
    /// Sets one topic config, or resets it to its default.
    AlterTopicConfig {
        topic: String,
        /// The config's name.
        name: String,
        /// The new value. Omit it to reset the config.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        value: Option<String>,
    },
    /// Changes the configs of a topic or broker atomically. Without either, it changes the defaults of all brokers, or
    /// client quotas with keys such as `users/alice/clients/<default>/producer_byte_rate`.
    AlterConfigs {
        /// The topic whose configs change.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        topic: Option<String>,
        /// The id of the broker whose dynamic configs change.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        broker: Option<u32>,
        /// The configs to set.
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        set: BTreeMap<String, String>,
        /// The names of the configs to delete.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        delete: Vec<String>,
    },
    /// Deletes the oldest records of a partition by advancing its log start offset.
    DeleteRecords {
        topic: String,
        /// The partition number.
        partition: u32,
        /// Records before this offset are deleted. Use -1 for the high watermark.
        before_offset: i64,
    },
    /// Reassigns partitions to other brokers.
    Reassign {
        /// The partitions and their new replicas.
        partitions: Vec<Reassignment>,
        /// Whether the replication factor may change. The default is true.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        allow_replication_factor_change: Option<bool>,
    },
    /// Cancels reassignments that are in progress.
    CancelReassignment { partitions: Vec<PartitionName> },
    /// Triggers a leader election.
    ElectLeaders {
        /// The type of election.
        election: ElectionKind,
        /// The partitions. The default is all of them.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        partitions: Option<Vec<PartitionName>>,
    },
    /// Starts a broker that was stopped or killed. A new id adds an empty broker to the cluster.
    StartBroker {
        /// The broker's id.
        broker: u32,
    },
    /// Shuts a broker down cleanly (SIGTERM). It hands over leadership first.
    StopBroker {
        /// The broker's id.
        broker: u32,
    },
    /// Kills a broker (SIGKILL). Its connections are dropped.
    KillBroker {
        /// The broker's id.
        broker: u32,
    },
    /// Suspends a broker's process (SIGSTOP). Its connections stay open.
    PauseBroker {
        /// The broker's id.
        broker: u32,
    },
    /// Resumes a suspended broker (SIGCONT).
    ResumeBroker {
        /// The broker's id.
        broker: u32,
    },
    /// Cuts the network link between two nodes, in both directions.
    CutLink {
        /// One end of the link: a broker such as `broker-1`, `controller`, or a client's name.
        from: String,
        /// The other end of the link.
        to: String,
    },
    /// Restores a link that was cut or slowed.
    HealLink {
        /// One end of the link: a broker such as `broker-1`, `controller`, or a client's name.
        from: String,
        /// The other end of the link.
        to: String,
    },
    /// Adds latency to the link between two nodes.
    SlowLink {
        /// One end of the link: a broker such as `broker-1`, `controller`, or a client's name.
        from: String,
        /// The other end of the link.
        to: String,
        /// The additional delay.
        delay: Duration,
    },
    /// Slows down a broker's handling of Produce requests.
    SlowDisk {
        /// The broker's id.
        broker: u32,
        /// The time per request. Use 0 to restore normal speed.
        time: Duration,
    },
    /// Limits the cluster's throughput, like `batch_time` in the scenario.
    SetBatchTime {
        /// The time between accepted batches. Omit it to remove the limit.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        time: Option<Duration>,
        /// Stops accepting batches altogether.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_stalled: bool,
    },
    /// Stops a broker's follower replicas from fetching. The broker keeps running.
    HoldFetches {
        /// The broker's id.
        broker: u32,
    },
    /// After `hold_fetches`, lets the broker fetch once from each leader that it follows.
    FetchOnce {
        /// The broker's id.
        broker: u32,
    },
    /// Lets a broker's follower replicas fetch normally again.
    ReleaseFetches {
        /// The broker's id.
        broker: u32,
    },
    /// Rolls the active segment on every replica of a partition, unless it is empty.
    RollSegment {
        topic: String,
        /// The partition number.
        partition: u32,
    },
    /// Compacts every replica of a partition now, regardless of its dirty ratio.
    CleanLog {
        topic: String,
        /// The partition number.
        partition: u32,
    },
    /// Moves a consumer's position to an offset.
    Seek {
        /// The consumer's name.
        consumer: String,
        topic: String,
        /// The partition number.
        partition: u32,
        /// The next offset to read.
        offset: u64,
    },
    /// Makes a consumer or a librdkafka producer stop polling.
    StopPoll {
        /// The name of the consumer or producer.
        consumer: String,
    },
    /// Makes a consumer or a librdkafka producer poll again.
    ResumePoll {
        /// The name of the consumer or producer.
        consumer: String,
    },
    /// Starts a consumer. It replaces a closed or crashed consumer with the same name.
    Consumer(ConsumerSpec),
    /// Calls `consumer.subscribe(...)`, which replaces the subscription.
    Subscribe {
        /// The consumer's name.
        consumer: String,
        /// The topics. An empty list unsubscribes.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        topics: Vec<String>,
        /// A Java regular expression that the client evaluates. Use this instead of `topics`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pattern: Option<String>,
        /// An RE2/J regular expression that the broker evaluates. Use this instead of `topics`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        re2j: Option<String>,
    },
    /// `consumer.unsubscribe()`.
    Unsubscribe {
        /// The consumer's name.
        consumer: String,
    },
    /// `consumer.assign(...)`.
    Assign {
        /// The consumer's name.
        consumer: String,
        /// Partitions such as `orders-0`.
        partitions: Vec<String>,
    },
    /// `consumer.commitSync()`.
    CommitSync {
        /// The consumer's name.
        consumer: String,
        /// The next offset to read, by partition (`orders-0`). The default is the consumer's current positions.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        offsets: Option<BTreeMap<String, u64>>,
    },
    /// `consumer.commitAsync()`.
    CommitAsync {
        /// The consumer's name.
        consumer: String,
        /// The next offset to read, by partition (`orders-0`). The default is the consumer's current positions.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        offsets: Option<BTreeMap<String, u64>>,
    },
    /// `consumer.seekToBeginning(...)`.
    SeekToBeginning {
        /// The consumer's name.
        consumer: String,
        /// Partitions such as `orders-0`. The default is all assigned partitions.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        partitions: Vec<String>,
    },
    /// `consumer.seekToEnd(...)`.
    SeekToEnd {
        /// The consumer's name.
        consumer: String,
        /// Partitions such as `orders-0`. The default is all assigned partitions.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        partitions: Vec<String>,
    },
    /// `consumer.pause(...)`.
    Pause {
        /// The consumer's name.
        consumer: String,
        /// Partitions such as `orders-0`.
        partitions: Vec<String>,
    },
    /// `consumer.resume(...)`.
    Resume {
        /// The consumer's name.
        consumer: String,
        /// Partitions such as `orders-0`.
        partitions: Vec<String>,
    },
    /// `consumer.enforceRebalance()`.
    EnforceRebalance {
        /// The consumer's name.
        consumer: String,
    },
    /// `consumer.close(...)`.
    CloseConsumer {
        /// The consumer's name.
        consumer: String,
        /// Whether the consumer leaves its group (`CloseOptions.groupMembershipOperation`).
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "schema", schemars(extend("enum" = ["DEFAULT", "LEAVE_GROUP", "REMAIN_IN_GROUP"])))]
        operation: Option<String>,
    },
    /// Slows down the next call of a rebalance callback that has at least one partition.
    SlowCallback {
        /// The consumer's name.
        consumer: String,
        /// The callback to slow down.
        callback: Callback,
        /// How long the call takes.
        time: Duration,
    },
    /// Changes how long a consumer takes to process each record.
    SetProcessing {
        /// The consumer's name.
        consumer: String,
        /// The time per record.
        time: Duration,
    },
    /// Changes a group's configs, such as `consumer.session.timeout.ms`.
    AlterGroupConfigs {
        group: String,
        /// The configs to set.
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        set: BTreeMap<String, String>,
        /// The names of the configs to delete.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        delete: Vec<String>,
    },
    /// Resets a consumer group's committed offsets. This fails if the group has members.
    AlterConsumerGroupOffsets {
        group: String,
        /// The next offset by partition, such as `orders-0`.
        offsets: BTreeMap<String, u64>,
    },
    /// Deletes a consumer group's committed offsets.
    DeleteConsumerGroupOffsets {
        group: String,
        /// Partitions such as `orders-0`.
        partitions: Vec<String>,
    },
    /// Deletes a consumer group.
    DeleteConsumerGroup { group: String },
    /// Removes members from a consumer group.
    RemoveMembers {
        group: String,
        /// The `group.instance.id` of each static member to remove. The default is all members.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        instances: Vec<String>,
    },
    /// Starts a share consumer. It replaces a closed or crashed one with the same name. These commands also accept its
    /// name: `subscribe`, `unsubscribe`, `commit_sync`, `commit_async`, `close_consumer`, `stop_poll`, `resume_poll`,
    /// `set_processing`, `freeze`, `thaw`, `crash` and the link commands.
    ShareConsumer(ShareConsumerSpec),
    /// Calls `shareConsumer.poll(...)` once. The outcome lists the records in `delivered`.
    SharePoll {
        /// The share consumer's name.
        consumer: String,
        /// How long to wait for records, in milliseconds. The default is 1000.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timeout_ms: Option<u32>,
    },
    /// `shareConsumer.acknowledge(record, type)`.
    Acknowledge {
        /// The share consumer's name.
        consumer: String,
        topic: String,
        /// The partition number.
        partition: u32,
        /// The record's offset.
        offset: u64,
        /// The type of acknowledgement. The default is `ACCEPT`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        acknowledgement: Option<AcknowledgeType>,
    },
    /// Changes how a share consumer acknowledges records.
    SetAcknowledging {
        /// The share consumer's name.
        consumer: String,
        /// The rules.
        acknowledge: Acknowledging,
    },
    /// Resets a share group's start offsets. This fails if the group has members.
    AlterShareGroupOffsets {
        group: String,
        /// The start offset by partition, such as `orders-0`.
        offsets: BTreeMap<String, u64>,
    },
    /// Deletes a share group's offsets for some topics.
    DeleteShareGroupOffsets { group: String, topics: Vec<String> },
}

impl Command {
    /// The `timeout` argument of a librdkafka call.
    pub fn timeout_ms(&self) -> Option<u32> {
        match self {
            Command::Flush { timeout_ms, .. }
            | Command::Close { timeout_ms, .. }
            | Command::InitTransactions { timeout_ms, .. }
            | Command::CommitTransaction { timeout_ms, .. }
            | Command::AbortTransaction { timeout_ms, .. }
            | Command::SendOffsetsToTransaction { timeout_ms, .. } => *timeout_ms,
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests;
