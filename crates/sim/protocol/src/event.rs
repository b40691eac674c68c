//! The events of a simulation, each with its moment and its cause.
//!
//! Their sentences are in `event/description.rs`.

mod description;
mod kind_name;
mod message;
mod reason;
mod warning;

use std::rc::Rc;

use serde::Serialize;

use crate::command::{Command, Outcome};
use crate::error::KafkaError;
use crate::group::GroupEvent;
use crate::ids::{Moment, Name, NodeId, TopicPartition};
use crate::record::{Decision, Record};
use crate::share::ShareEvent;
use crate::transaction::TransactionEvent;

pub use message::{Api, BatchView, Codec, MessageView};
pub use reason::{DeleteReason, LinkState, RefreshReason, RollReason};
pub use warning::WarningReason;

/// An event in the trace of a simulation.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Event {
    #[serde(flatten)]
    pub moment: Moment,
    /// The event's position in the trace, starting at 0.
    pub index: u64,
    /// The `index` of the event that caused this one, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<u64>,
    #[serde(flatten)]
    pub kind: EventKind,
}

/// The event's data. The field `kind` determines which other fields are present.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum EventKind {
    /// A broker joined the cluster.
    BrokerRegistered {
        /// The broker id.
        broker: u32,
    },
    /// A topic was created.
    TopicCreated {
        topic: Name,
        /// The number of partitions.
        partitions: u32,
        replication_factor: u32,
    },
    /// Partitions were added to a topic.
    PartitionsCreated {
        topic: Name,
        /// The previous partition count.
        before: u32,
        /// The new partition count.
        after: u32,
    },
    /// A topic was deleted.
    TopicDeleted { topic: Name },
    /// A leader was elected for a partition.
    LeaderElected {
        #[serde(flatten)]
        partition: TopicPartition,
        /// The leader's broker id.
        leader: u32,
        /// The new epoch.
        leader_epoch: u32,
    },
    /// A producer instance started.
    ProducerStarted {
        producer: Name,
        /// The id of the client library, such as `java`.
        client: Name,
    },
    /// A producer instance was closed.
    ProducerClosed { producer: Name },
    /// A client updated its metadata from a Metadata response.
    MetadataRefreshed {
        client: NodeId,
        reason: RefreshReason,
        /// Pairs of topic name and partition count, sorted by name.
        topics: Vec<(Name, u32)>,
    },
    /// A producer chose a partition for a record and added the record to a batch.
    RecordPartitioned {
        record: Rc<Record>,
        /// The producer's name.
        producer: Name,
        #[serde(flatten)]
        partition: TopicPartition,
        decision: Decision,
        /// The partition count in the producer's metadata.
        partitions: u32,
        /// Whether the record started a new batch.
        opened_batch: bool,
        /// The size of the record's batch so far.
        batch_size_bytes: u32,
        /// The partition that this producer previously chose for the same key, if it was a different one.
        #[serde(skip_serializing_if = "Option::is_none")]
        moved_from: Option<u32>,
    },
    /// A producer switched the partition that it uses for records without a key.
    StickyPartitionSwitched {
        /// The producer's name.
        producer: Name,
        topic: Name,
        /// The previous partition.
        before: u32,
        /// The new partition.
        after: u32,
        /// The number of records sent to the previous partition.
        records: u64,
        /// The number of bytes sent to the previous partition.
        bytes: u64,
    },
    /// A request or response was sent.
    MessageSent { message: Rc<MessageView> },
    /// A request or response arrived.
    MessageArrived { message: Rc<MessageView> },
    /// A message was lost on a broken connection.
    MessageLost { message: Rc<MessageView> },
    /// A leader appended a batch.
    BatchAppended {
        /// The leader's broker id.
        broker: u32,
        #[serde(flatten)]
        batch: BatchView,
        /// The offset of the batch's first record.
        base_offset: u64,
    },
    /// A leader detected a duplicate batch and returned the original offset without appending it.
    DuplicateIgnored {
        /// The leader's broker id.
        broker: u32,
        #[serde(flatten)]
        batch: BatchView,
        /// The offset at which the batch was originally appended.
        base_offset: u64,
    },
    /// A partition's high watermark advanced, making the records below it visible to consumers.
    HighWatermarkAdvanced {
        #[serde(flatten)]
        partition: TopicPartition,
        /// The new high watermark.
        high_watermark: u64,
    },
    /// A producer completed a batch successfully.
    BatchAcknowledged {
        /// The producer's name.
        producer: Name,
        #[serde(flatten)]
        batch: BatchView,
        /// The offset of the batch's first record. Null with `acks=0`.
        base_offset: Option<u64>,
    },
    /// A producer re-enqueued a batch for a retry.
    BatchRetried {
        /// The producer's name.
        producer: Name,
        #[serde(flatten)]
        batch: BatchView,
        error: Box<KafkaError>,
    },
    /// A producer reported records as failed. They may still have been written.
    SendFailed {
        /// The producer's name.
        producer: Name,
        records: Rc<[Rc<Record>]>,
        /// The error reported to the application.
        error: Box<KafkaError>,
    },
    /// A consumer received records.
    RecordsRead {
        /// The consumer's name.
        consumer: Name,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The offset of the first record.
        first_offset: u64,
        records: Vec<Rc<Record>>,
    },
    /// A command was applied.
    CommandApplied {
        /// The command's index on its branch, starting at 0.
        number: u64,
        command: Rc<Command>,
    },
    /// A command completed or failed.
    CommandFinished { outcome: Box<Outcome> },
    /// A broker's process started.
    BrokerStarted {
        /// The broker id.
        broker: u32,
    },
    /// A broker's process ended.
    BrokerStopped {
        /// The broker id.
        broker: u32,
        /// Whether this was a clean shutdown, which leaves a clean-shutdown marker.
        is_clean: bool,
    },
    /// A broker's process was suspended.
    BrokerPaused {
        /// The broker id.
        broker: u32,
    },
    /// A suspended broker resumed.
    BrokerResumed {
        /// The broker id.
        broker: u32,
    },
    /// The controller fenced a broker, removing it from partition leadership and from ISRs.
    BrokerFenced {
        /// The broker id.
        broker: u32,
    },
    /// The controller unfenced a broker.
    BrokerUnfenced {
        /// The broker id.
        broker: u32,
    },
    /// The active controller changed.
    ControllerElected {
        /// The broker id of the active controller. Null while there is none.
        controller: Option<u32>,
    },
    /// A partition lost its leader and is offline.
    LeaderLost {
        #[serde(flatten)]
        partition: TopicPartition,
    },
    /// A partition's ISR, ELR or last known ELR changed.
    IsrChanged {
        #[serde(flatten)]
        partition: TopicPartition,
        /// The previous in-sync replicas.
        before: Box<[u32]>,
        /// The new in-sync replicas.
        isr: Box<[u32]>,
        /// The new eligible leader replicas (KIP-966).
        elr: Box<[u32]>,
        /// Holds the last known leader while no replica is eligible to lead.
        last_known_elr: Box<[u32]>,
    },
    /// A follower appended batches fetched from the leader.
    BatchReplicated {
        /// The follower's broker id.
        broker: u32,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The follower's new log end offset.
        log_end_offset: u64,
    },
    /// A follower learned the leader's high watermark.
    FollowerHighWatermarkAdvanced {
        /// The follower's broker id.
        broker: u32,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The follower's new high watermark.
        high_watermark: u64,
    },
    /// A replica truncated its log.
    LogTruncated {
        /// The broker id.
        broker: u32,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The previous log end offset.
        before: u64,
        /// The new log end offset.
        log_end_offset: u64,
    },
    /// A replica rolled a new segment.
    SegmentRolled {
        /// The broker id.
        broker: u32,
        #[serde(flatten)]
        partition: TopicPartition,
        /// First offset of the new segment.
        base_offset: u64,
        reason: RollReason,
    },
    /// A replica deleted a segment.
    SegmentDeleted {
        /// The broker id.
        broker: u32,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The segment's base offset.
        base_offset: u64,
        reason: DeleteReason,
    },
    /// A replica's log start offset moved.
    LogStartMoved {
        /// The broker id.
        broker: u32,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The new log start offset.
        log_start_offset: u64,
    },
    /// The log cleaner compacted a replica's log.
    LogCleaned {
        /// The broker id.
        broker: u32,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The first dirty offset: the log below it has been compacted.
        clean_until: u64,
        /// The number of records in the cleaned range before compaction.
        before: u64,
        /// The number of records retained.
        kept: u64,
    },
    /// A segment was copied to remote storage.
    SegmentUploaded {
        /// The leader's broker id.
        broker: u32,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The segment's base offset.
        base_offset: u64,
    },
    /// A partition reassignment started.
    ReassignmentStarted {
        #[serde(flatten)]
        partition: TopicPartition,
        /// All replicas during the reassignment, both old and new.
        replicas: Vec<u32>,
        /// The replicas being added.
        adding: Box<[u32]>,
        /// The replicas being removed.
        removing: Box<[u32]>,
    },
    /// A partition reassignment completed.
    ReassignmentCompleted {
        #[serde(flatten)]
        partition: TopicPartition,
        replicas: Vec<u32>,
    },
    /// A partition reassignment was cancelled.
    ReassignmentCancelled {
        #[serde(flatten)]
        partition: TopicPartition,
        replicas: Vec<u32>,
    },
    /// A config was set, or reset to its default.
    ConfigChanged {
        /// Set for a topic config.
        #[serde(skip_serializing_if = "Option::is_none")]
        topic: Option<Name>,
        /// Set for a per-broker config. A cluster-wide default has neither `topic` nor `broker`.
        #[serde(skip_serializing_if = "Option::is_none")]
        broker: Option<u32>,
        /// The config's name.
        name: Name,
        /// The new value. Null if the config was reset.
        value: Option<Name>,
    },
    /// A link between two nodes changed.
    LinkChanged {
        /// One end of the link.
        from: NodeId,
        /// The other end.
        to: NodeId,
        link: LinkState,
    },
    /// A consumer's position changed because of a seek or an offset reset.
    PositionReset {
        /// The consumer's name.
        consumer: Name,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The previous position.
        before: u64,
        /// The new position.
        position: u64,
        /// The error that triggered the reset. Absent if the application requested it.
        #[serde(skip_serializing_if = "Option::is_none")]
        error: Option<Box<KafkaError>>,
    },
    /// A consumer stopped with a fatal error.
    ConsumerFailed {
        /// The consumer's name.
        consumer: Name,
        /// The error reported to the application.
        error: Box<KafkaError>,
    },
    /// A client logged a warning.
    Warned {
        client: NodeId,
        reason: WarningReason,
        /// The text, as the library prints it.
        text: Name,
    },
    /// An event about a producer id, a transaction or its markers. In JSON it is flattened and has its own `kind`.
    #[serde(untagged)]
    Transaction(TransactionEvent),
    /// An event about a group, its members or its offsets. In JSON it is flattened and has its own `kind`.
    #[serde(untagged)]
    Group(GroupEvent),
    /// An event about a share group's records. In JSON it is flattened and has its own `kind`.
    #[serde(untagged)]
    Share(ShareEvent),
}
