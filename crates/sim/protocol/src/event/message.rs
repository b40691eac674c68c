//! Summaries of messages and batches, for events and views.
//!
//! The full requests and responses are in [`crate::message`].

use std::fmt;
use std::rc::Rc;

use serde::Serialize;

use crate::error::KafkaError;
use crate::ids::{Moment, NodeId, TopicPartition};
use crate::record::Record;
use crate::time::Time;
use crate::transaction::MarkerKind;

/// The API of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum Api {
    /// Fetches topics, partitions and leaders.
    Metadata,
    /// Appends record batches.
    Produce,
    /// Reads record batches.
    Fetch,
    /// Creates topics.
    CreateTopics,
    /// Adds partitions to a topic.
    CreatePartitions,
    /// Deletes topics.
    DeleteTopics,
    /// Changes configs.
    IncrementalAlterConfigs,
    /// Advances a log start offset.
    DeleteRecords,
    /// Starts or cancels partition reassignments.
    AlterPartitionReassignments,
    /// Triggers leader elections.
    ElectLeaders,
    /// Proposes an ISR change to the controller.
    AlterPartition,
    /// Registers a broker with the controller.
    BrokerRegistration,
    /// Requests a controlled shutdown.
    BrokerHeartbeat,
    /// Obtains a producer id and epoch.
    InitProducerId,
    /// Looks up offsets by timestamp.
    ListOffsets,
    /// Finds the coordinator of a transactional id or group.
    FindCoordinator,
    /// Adds partitions to a transaction.
    AddPartitionsToTxn,
    /// Adds a group's offsets to a transaction.
    AddOffsetsToTxn,
    /// Commits or aborts a transaction.
    EndTxn,
    /// Writes a transaction's markers to its partitions.
    WriteTxnMarkers,
    /// Commits offsets as part of a transaction.
    TxnOffsetCommit,
    /// Joins a classic group.
    JoinGroup,
    /// Distributes a classic group's assignment.
    SyncGroup,
    /// Keeps a classic group member's session alive.
    Heartbeat,
    /// Leaves a classic group.
    LeaveGroup,
    /// Commits a group's offsets.
    OffsetCommit,
    /// Fetches a group's committed offsets.
    OffsetFetch,
    /// Maintains membership and assignment in a consumer group (KIP-848).
    ConsumerGroupHeartbeat,
    /// Deletes groups.
    DeleteGroups,
    /// Deletes a group's committed offsets.
    OffsetDelete,
    /// Maintains membership and assignment in a share group.
    ShareGroupHeartbeat,
    /// Acquires records for a share group member.
    ShareFetch,
    /// Acknowledges acquired records.
    ShareAcknowledge,
    /// Initializes a share partition's state.
    InitializeShareGroupState,
    /// Reads a share partition's state.
    ReadShareGroupState,
    /// Persists changes to a share partition's state.
    WriteShareGroupState,
    /// Deletes a share partition's state.
    DeleteShareGroupState,
    /// Sets a share group's start offsets.
    AlterShareGroupOffsets,
    /// Deletes a share group's offsets for some topics.
    DeleteShareGroupOffsets,
}

impl fmt::Display for Api {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{self:?}")
    }
}

/// A record batch, in flight or in a log.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Batch"))]
pub struct BatchView {
    #[serde(flatten)]
    pub partition: TopicPartition,
    pub records: Rc<[Rc<Record>]>,
    pub size_bytes: u32,
    #[serde(skip_serializing_if = "Codec::is_none")]
    pub codec: Codec,
}

/// The compression codec of a batch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Codec {
    /// No compression.
    #[default]
    None,
    /// GZIP.
    Gzip,
    /// Snappy.
    Snappy,
    /// LZ4.
    Lz4,
    /// Zstandard.
    Zstd,
}

impl Codec {
    /// The corresponding value of `compression.type`.
    pub fn name(self) -> &'static str {
        match self {
            Codec::None => "none",
            Codec::Gzip => "gzip",
            Codec::Snappy => "snappy",
            Codec::Lz4 => "lz4",
            Codec::Zstd => "zstd",
        }
    }

    /// The codec for a value of `compression.type`. Any other value means no compression.
    pub fn of(name: &str) -> Codec {
        let all = [Codec::Gzip, Codec::Snappy, Codec::Lz4, Codec::Zstd];
        all.into_iter().find(|codec| codec.name() == name).unwrap_or_default()
    }

    fn is_none(&self) -> bool {
        *self == Codec::None
    }
}

/// A request or response between two nodes. Its arrival time is determined when it is sent.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Message"))]
pub struct MessageView {
    /// Unique in a run.
    pub id: u64,
    pub api: Api,
    /// The request's API version. Set only for APIs whose behavior depends on it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<u16>,
    /// True for a response, false for a request.
    pub is_response: bool,
    pub from: NodeId,
    pub to: NodeId,
    /// When the message was sent.
    pub sent: Moment,
    /// When the message arrives, in milliseconds of simulated time.
    pub arrives: Time,
    /// Batches inside a Produce request.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub batches: Vec<BatchView>,
    /// False for routine traffic, such as empty fetches.
    pub is_notable: bool,
    /// The error in a response, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<KafkaError>,
    /// Whether an EndTxn or WriteTxnMarkers request commits or aborts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub end: Option<MarkerKind>,
    /// The partitions to which a WriteTxnMarkers request writes markers.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub markers: Vec<TopicPartition>,
}
