//! Read-only snapshots of the simulation's state.
//!
//! A snapshot is detached from the simulation, so modifying it has no effect on the run.

mod consumer;
mod group;
mod share;
mod timer;

use std::collections::BTreeMap;
use std::rc::Rc;

use serde::Serialize;

use crate::event::MessageView;
use crate::ids::{Moment, Name, TopicPartition};
use crate::record::Record;
use crate::time::{Duration, Time};
use crate::transaction::{Call, ClientState, MarkerKind, TransactionState, WaitReason};

pub use consumer::{
    CommitTiming, ConsumerSnapshot, ConsumerState, PollDeadline, PollLoop, PositionSnapshot, ReadRecord,
};
pub use group::{GroupMemberSnapshot, GroupSnapshot, MembershipSnapshot};
pub use share::{
    HeldRecord, InFlightRecord, ShareConsumerSnapshot, SharePartitionSnapshot, ShareStateSnapshot, WorkSnapshot,
};
pub use timer::{Owner, Timer, TimerKind};

/// The whole cluster at one moment.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Snapshot {
    #[serde(flatten)]
    pub moment: Moment,
    /// The Kafka version.
    pub kafka: Name,
    /// The brokers, in the scenario's order.
    pub brokers: Vec<BrokerSnapshot>,
    /// The topics, in the order of their creation.
    pub topics: Vec<TopicSnapshot>,
    /// The producers in order of creation, including closed ones.
    pub producers: Vec<ProducerSnapshot>,
    pub consumers: Vec<ConsumerSnapshot>,
    /// The broker id of the active controller. Null while there is none.
    pub controller: Option<u32>,
    /// Links that are cut or slow.
    pub links: Vec<LinkSnapshot>,
    /// Cluster-wide dynamic broker configs.
    pub broker_defaults: BTreeMap<Name, Name>,
    /// The requests and responses in flight.
    pub in_flight: Vec<Rc<MessageView>>,
    /// The coordinators' transaction metadata, sorted by transactional id.
    pub transactions: Vec<TransactionSnapshot>,
    /// Committed offsets of groups, by group.
    pub group_offsets: Vec<GroupOffsetsSnapshot>,
    /// The coordinators' group metadata, sorted by group id.
    pub groups: Vec<GroupSnapshot>,
    /// The share consumers in order of creation. Only the latest instance of each name is listed.
    pub share_consumers: Vec<ShareConsumerSnapshot>,
    /// The share partitions, sorted by group and partition.
    pub share_partitions: Vec<SharePartitionSnapshot>,
    /// The timers that will expire unless something intervenes, the earliest first. A session that heartbeats keep
    /// alive is not among them, and neither is a poll interval that the application will meet.
    pub timers: Vec<Timer>,
}

/// The coordinator's metadata for a transactional id.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TransactionSnapshot {
    pub transactional_id: Name,
    /// The partition of `__transaction_state` that stores this id.
    pub partition: u32,
    /// The coordinator's broker id. Null while there is no coordinator.
    pub coordinator: Option<u32>,
    /// The current state, which has been replicated.
    pub state: TransactionState,
    /// The state that is being written to the log, if any.
    pub pending_state: Option<TransactionState>,
    pub producer_id: u64,
    /// The producer epoch. Null until one has been assigned.
    pub epoch: Option<u16>,
    /// The epoch before the last bump, if the coordinator retains it.
    pub last_epoch: Option<u16>,
    /// The producer's `transaction.timeout.ms`.
    pub timeout: Duration,
    /// When the transaction's first partition was added.
    pub started: Option<Time>,
    /// The partitions in the transaction. While markers are being written, only those that have no marker yet.
    pub partitions: Vec<TopicPartition>,
    /// This id's records in `__transaction_state`, oldest first.
    pub log: Vec<TransactionLogSnapshot>,
}

/// One record of a transactional id in `__transaction_state`.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TransactionLogSnapshot {
    pub offset: u64,
    /// Null for a tombstone.
    pub state: Option<TransactionState>,
    pub producer_id: u64,
    /// The producer id before the last rotation, in format 1.
    pub previous_producer_id: Option<u64>,
    /// The next producer id. Stored only in record format 1.
    pub next_producer_id: Option<u64>,
    /// The producer epoch. Null until one has been assigned.
    pub epoch: Option<u16>,
    /// Partitions of the transaction.
    pub partitions: Rc<[TopicPartition]>,
    /// The producer's `transaction.timeout.ms`.
    pub timeout: Duration,
    /// When the transaction began, if a time is stored.
    pub started: Option<Time>,
    /// Record format: 0 with transaction.version 0, else 1.
    pub value_version: u16,
    /// 0 until the first request of a version 2 client, then 2.
    pub client_transaction_version: u16,
}

/// Committed offsets of a group.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct GroupOffsetsSnapshot {
    pub group: Name,
    /// The coordinator's broker id. Null while there is no coordinator.
    pub coordinator: Option<u32>,
    /// The partition of `__consumer_offsets` that stores this group.
    pub partition: u32,
    /// Offsets that are committed, by partition.
    pub committed: Vec<(TopicPartition, u64)>,
    /// Offsets inside open transactions: producer id, partition, offset.
    pub pending: Vec<(u64, TopicPartition, u64)>,
}

/// A broker.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct BrokerSnapshot {
    /// The `broker.id`.
    pub id: u32,
    /// The `broker.rack`, if set.
    pub rack: Option<Name>,
    /// Whether this node is also the active controller.
    pub is_controller: bool,
    /// The number of partitions that the broker leads.
    pub leader_count: u32,
    /// The number of queued Produce requests, including the one being handled.
    pub queue_size: u32,
    pub state: BrokerState,
    /// Whether the controller has fenced the broker.
    pub is_fenced: bool,
    /// Whether `hold_fetches` has stopped the broker's follower replicas from fetching.
    pub fetches_held: bool,
    /// The broker's static configs.
    pub static_configs: BTreeMap<Name, Name>,
    /// The broker's dynamic per-broker configs.
    pub configs: BTreeMap<Name, Name>,
    /// How long the broker takes to handle one Produce request.
    pub produce_time: crate::time::Duration,
    /// Increases each time the broker starts.
    pub broker_epoch: u64,
}

/// The state of a broker's process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum BrokerState {
    /// The process is running.
    #[default]
    Running,
    /// The broker is in controlled shutdown, handing over partition leadership.
    ShuttingDown,
    /// The process is suspended (SIGSTOP).
    Paused,
    /// The process is not running.
    Stopped,
}

/// A network link that is cut or slow.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LinkSnapshot {
    /// One end of the link.
    pub from: crate::ids::NodeId,
    /// The other end.
    pub to: crate::ids::NodeId,
    pub link: crate::event::LinkState,
}

/// A topic.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TopicSnapshot {
    pub name: Name,
    /// The topic id: 22 characters of URL-safe base64.
    pub topic_id: Name,
    pub replication_factor: u32,
    /// The configs that were set explicitly.
    pub configs: BTreeMap<Name, Name>,
    /// The partitions, indexed by partition number.
    pub partitions: Vec<PartitionSnapshot>,
    /// Whether this is an internal topic, such as `__consumer_offsets` or `__transaction_state`.
    pub is_internal: bool,
}

/// A partition.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "PartitionState"))]
pub struct PartitionSnapshot {
    /// The partition number.
    pub partition: u32,
    /// The leader's broker id. Null while the partition is offline.
    pub leader: Option<u32>,
    /// Incremented by every leader election.
    pub leader_epoch: u32,
    /// The broker ids of the replicas, preferred leader first.
    pub replicas: Vec<u32>,
    /// The broker ids of the in-sync replicas.
    pub isr: Vec<u32>,
    /// First offset of the log.
    pub log_start_offset: u64,
    /// Consumers can read the records below this offset.
    pub high_watermark: u64,
    /// No transaction is open below this offset, so `read_committed` consumers read up to it.
    pub last_stable_offset: u64,
    /// The offset of the next record to be appended.
    pub log_end_offset: u64,
    /// Bytes in the log.
    pub size_bytes: u64,
    /// Records in the log.
    pub record_count: u64,
    /// The most recent records, oldest first, up to the requested limit.
    pub records: Vec<LogRecord>,
    /// Incremented by every change to the leader, replicas or ISR.
    pub partition_epoch: u32,
    /// Eligible leader replicas (KIP-966).
    pub elr: Vec<u32>,
    /// Holds the last known leader while no replica is eligible to lead.
    pub last_known_elr: Vec<u32>,
    /// Replicas that a reassignment adds.
    pub adding: Vec<u32>,
    /// Replicas that a reassignment removes.
    pub removing: Vec<u32>,
    /// Whether the leader is still recovering from an unclean election.
    pub is_recovering: bool,
    /// The effective `min.insync.replicas`, which is capped at the number of replicas.
    pub min_isr: u32,
    /// The log of each replica, in the order of `replicas`. Replicas whose broker no longer exists are omitted.
    pub logs: Vec<ReplicaSnapshot>,
    /// The leader's producer state, sorted by producer id.
    pub producers: Vec<ProducerStateSnapshot>,
    /// Aborted transactions, oldest first: the leader's `.txnindex` files.
    pub aborted: Vec<AbortedTransaction>,
}

/// A partition leader's state for one producer id.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ProducerStateSnapshot {
    pub producer_id: u64,
    /// The epoch of the producer's last write.
    pub epoch: u16,
    /// The last sequence number. Null if no batch metadata is cached.
    pub last_sequence: Option<i32>,
    /// Timestamp of the producer's last batch or marker, in milliseconds.
    pub last_timestamp: i64,
    /// The coordinator's epoch in the producer's last marker.
    pub coordinator_epoch: Option<u32>,
    /// First offset of the producer's open transaction.
    pub transaction_start: Option<u64>,
}

/// An entry of a partition's index of aborted transactions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct AbortedTransaction {
    pub producer_id: u64,
    /// The offset of the transaction's first record.
    pub first_offset: u64,
    /// The offset of the abort marker.
    pub last_offset: u64,
    /// The last stable offset when the marker was written.
    pub last_stable_offset: u64,
}

/// One replica's own log.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ReplicaSnapshot {
    /// The broker id.
    pub broker: u32,
    /// Whether the broker considers itself the leader.
    pub is_leader: bool,
    /// Whether the replica is in the ISR.
    pub is_in_sync: bool,
    /// First offset, remote storage included.
    pub log_start_offset: u64,
    /// First offset on the local disk.
    pub local_log_start_offset: u64,
    /// This replica's own high watermark, which may trail the leader's.
    pub high_watermark: u64,
    /// The high watermark in its checkpoint file.
    pub checkpointed_high_watermark: u64,
    /// The offset of the next record to be appended.
    pub log_end_offset: u64,
    /// Bytes on the local disk.
    pub size_bytes: u64,
    /// Segments on the local disk.
    pub segment_count: u32,
    /// First offset of the active segment.
    pub active_base_offset: u64,
    /// The first dirty offset: the log below it has been compacted.
    pub clean_until: u64,
    /// A follower's most recent records (at most 64), oldest first. Empty for the leader: see the partition's
    /// `records`.
    pub records: Vec<LogRecord>,
    /// Leader epochs and the offsets at which they began, as in `leader-epoch-checkpoint`.
    pub epochs: Vec<(u32, u64)>,
}

/// A record in a log.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LogRecord {
    pub offset: u64,
    /// When the leader appended the record.
    pub appended: Moment,
    /// The leader epoch of its batch.
    pub leader_epoch: u32,
    /// Producer and transaction metadata. Null if the batch has no producer id.
    #[serde(flatten)]
    pub origin: Option<RecordOrigin>,
    #[serde(flatten)]
    pub record: Rc<Record>,
}

/// The producer and transaction metadata of a record from an idempotent or transactional producer.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RecordOrigin {
    pub producer_id: u64,
    /// The producer epoch.
    pub epoch: u16,
    /// The record's sequence number. Null for markers.
    pub sequence: Option<i32>,
    /// First and last offset of its batch.
    pub batch: (u64, u64),
    /// Whether its batch is part of a transaction.
    pub is_transactional: bool,
    /// Set for control records.
    pub marker: Option<MarkerKind>,
    /// The coordinator's epoch, in markers.
    pub coordinator_epoch: Option<u32>,
    /// The transaction's outcome according to this log. Null for markers and non-transactional records.
    pub fate: Option<Fate>,
}

/// The outcome of a record's transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Fate {
    /// No marker yet.
    Open,
    /// A COMMIT marker was written.
    Committed,
    /// An ABORT marker was written.
    Aborted,
}

/// A consume-transform-produce application.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Pipeline {
    /// The name of its consumer.
    pub consumer: Name,
    /// The topic that it writes to.
    pub output_topic: Name,
}

/// A producer instance.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "ProducerState"))]
pub struct ProducerSnapshot {
    pub name: Name,
    /// The id of the client library, such as `java`.
    pub client: Name,
    pub state: ProducerState,
    /// The producer id. Null until an idempotent producer has obtained one.
    pub producer_id: Option<u64>,
    /// The producer epoch. Null until one has been assigned.
    pub producer_epoch: Option<u16>,
    /// The configs that were set explicitly.
    pub configs: BTreeMap<Name, Name>,
    /// The consume-transform-produce application that owns this producer, if one does.
    pub pipeline: Option<Pipeline>,
    /// The partition count of each topic in the producer's cached metadata.
    pub metadata: BTreeMap<Name, u32>,
    /// When the metadata was last refreshed.
    pub metadata_refreshed: Option<Time>,
    /// When the next periodic metadata refresh is due.
    pub metadata_due: Option<Time>,
    /// The record that the producer partitioned most recently.
    pub last: Option<LastRecord>,
    /// Open and waiting batches.
    pub batches: Vec<BatchSnapshot>,
    /// The per-topic state of the partitioning strategy for records without a key.
    pub sticky: Vec<StickySnapshot>,
    /// The number of records passed to `send`.
    pub sent_count: u64,
    /// The number of records acknowledged.
    pub acknowledged_count: u64,
    /// The number of records that failed.
    pub failed_count: u64,
    /// The number of records waiting for metadata.
    pub waiting_count: u64,
    /// The `transactional.id`, if set.
    pub transactional_id: Option<Name>,
    /// The transaction manager's state. Null without a `transactional.id`.
    pub client_state: Option<ClientState>,
    /// The error that caused an error state, if any.
    pub client_error: Option<crate::error::KafkaError>,
    /// Partitions of the open transaction, as far as the client knows.
    pub transaction_partitions: Vec<TopicPartition>,
    pub process: ClientProcess,
    /// The application's blocked calls, oldest first. Later calls queue behind the first.
    pub calls: Vec<CallSnapshot>,
    pub buffer: BufferSnapshot,
    /// The client's metrics under their real names, in thousandths of their unit.
    pub metrics: BTreeMap<&'static str, i64>,
    /// Whether its library is built on librdkafka.
    pub is_librdkafka: bool,
    /// Whether its workload sends a record again that librdkafka's full queue has refused.
    pub retries_when_full: bool,
    /// `linger.ms`.
    pub linger: Duration,
}

impl ProducerSnapshot {
    /// Its lifecycle state and the state of its process in one.
    pub fn condition(&self) -> ProducerCondition {
        match self.process {
            ClientProcess::Crashed => ProducerCondition::Crashed,
            _ if self.state == ProducerState::Closed => ProducerCondition::Closed,
            ClientProcess::Frozen => ProducerCondition::Frozen,
            ClientProcess::Running => ProducerCondition::Running,
        }
    }
}

/// The state of a producer. If several apply, it is the one that is listed first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProducerCondition {
    /// Its process was killed.
    Crashed,
    /// `close` has returned.
    Closed,
    /// Its process is suspended.
    Frozen,
    /// Its process is running.
    Running,
}

/// The state of a client's process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ClientProcess {
    /// The process is running.
    #[default]
    Running,
    /// The process is suspended (SIGSTOP).
    Frozen,
    /// The process has crashed.
    Crashed,
}

/// A blocked producer call.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CallSnapshot {
    pub call: Call,
    pub reason: WaitReason,
    /// When the call started blocking.
    pub since: Time,
    /// When the call times out. Null if it has no timeout.
    pub deadline: Option<Time>,
}

/// A producer's memory for records: the Java client's buffer pool, or librdkafka's queue.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct BufferSnapshot {
    /// `buffer.memory`, or `queue.buffering.max.kbytes` in bytes.
    pub total_bytes: u64,
    /// The memory that is not allocated.
    pub available_bytes: u64,
    /// Size of a pooled buffer: `batch.size`; 0 for librdkafka.
    pub buffer_bytes: u32,
    /// `queue.buffering.max.messages` and how many are queued; librdkafka only.
    pub messages: Option<(u64, u64)>,
    /// Batches that hold memory, those in flight included, by partition.
    pub batches: Vec<(TopicPartition, u32)>,
}

/// The record that the producer partitioned most recently.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LastRecord {
    pub record: Rc<Record>,
    pub topic: Name,
    /// The partition number.
    pub partition: u32,
    /// How the record's partition was chosen.
    pub decision: crate::record::Decision,
}

/// The lifecycle state of a producer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "ProducerStatus"))]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum ProducerState {
    /// The producer accepts records.
    #[default]
    Ready,
    /// `close()` was called, and batches are still pending.
    Closing,
    /// The producer is closed.
    Closed,
}

/// A batch in a producer's buffer.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct BatchSnapshot {
    pub topic: Name,
    /// The partition number.
    pub partition: u32,
    pub record_count: u32,
    pub size_bytes: u32,
    /// Whether the batch has been sent and is awaiting a response.
    pub is_in_flight: bool,
}

/// The state of the partitioning strategy for records without a key, for one topic.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct StickySnapshot {
    pub topic: Name,
    /// The current sticky partition. Null until one is chosen.
    pub partition: Option<u32>,
    /// The bytes sent to this partition since the last switch, if the strategy counts bytes.
    pub produced_bytes: u32,
    /// The byte count at which the producer may switch partitions, or 0 if the strategy does not count bytes.
    pub threshold_bytes: u32,
}
