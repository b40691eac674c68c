//! The requests and responses that nodes exchange.
//!
//! Simplified: requests are not encoded, and have no headers or API versions. Kafka sends each one as a versioned
//! binary message.

mod append_error;
mod details;
mod fetch_positions;
pub mod group;
pub mod share;
mod transaction;

use std::any::Any;
use std::collections::BTreeMap;
use std::rc::Rc;

use crate::batch::{Batch, ProducerStamp};
use crate::command::{ElectionKind, PartitionOutcome};
use crate::error::KafkaError;
use crate::event::BatchView;
use crate::ids::{Name, Target, TopicPartition};
use crate::record::internal::ShareState;
use crate::shared_list::SharedList;
use crate::time::Duration;
use crate::transaction::MarkerKind;

pub use append_error::{AppendError, RecordError};
pub use details::MessageDetails;
pub use fetch_positions::{FetchPosition, FetchPositions};
pub use group::{
    ConsumerGroupHeartbeat, DeleteGroup, FetchedOffsets, Heartbeat, JoinGroup, JoinGroupResponse, LeaderEpochs,
    LeaveGroup, MemberHeartbeat, OffsetCommit, OffsetDelete, OffsetFetch, SyncGroup,
};
pub use share::{
    Acknowledgements, AlterShareOffsets, DeleteShareOffsets, ShareAcknowledge, ShareFetch, ShareFetched,
    ShareGroupHeartbeat, ShareStateAsked, ShareStateRequest,
};
pub use transaction::{
    AddOffsetsToTxn, AddPartitionsToTxn, CoordinatorKind, EndTxn, FindCoordinator, InitProducerId, PartitionResults,
    ProducerIdentity, TxnMarkers, TxnOffsetCommit,
};

/// The content of a message.
#[derive(Clone, Debug)]
pub enum Payload {
    /// The broker may auto-create missing topics that are listed in `creates`.
    Metadata {
        creates: Vec<Name>,
        sender: Target,
    },
    /// The requested part of the cluster image.
    MetadataResponse {
        request: u64,
        image: Rc<ClusterImage>,
    },
    /// Batches to append, at most one per partition.
    Produce(Produce),
    /// One result per batch, in request order.
    ProduceResponse {
        request: u64,
        results: Vec<ProduceResult>,
    },
    /// Requests a producer id or an epoch bump.
    InitProducerId(InitProducerId),
    /// The producer id and its epoch.
    InitProducerIdResponse {
        request: u64,
        result: Result<ProducerIdentity, KafkaError>,
    },
    /// Can be sent to any broker.
    FindCoordinator(FindCoordinator),
    /// The coordinator's broker id.
    FindCoordinatorResponse {
        request: u64,
        result: Result<u32, KafkaError>,
    },
    /// Adds partitions to a transaction, or verifies that they are in it.
    AddPartitionsToTxn(AddPartitionsToTxn),
    AddPartitionsToTxnResponse {
        request: u64,
        results: PartitionResults,
    },
    /// Adds a group's offsets to a transaction.
    AddOffsetsToTxn(AddOffsetsToTxn),
    AddOffsetsToTxnResponse {
        request: u64,
        result: Result<(), KafkaError>,
    },
    /// Commits or aborts a transaction.
    EndTxn(EndTxn),
    /// The identity for the next transaction.
    EndTxnResponse {
        request: u64,
        result: Result<ProducerIdentity, KafkaError>,
    },
    /// A coordinator's markers for partitions of one leader. `sender` is a broker or the Admin client.
    WriteTxnMarkers {
        markers: Vec<TxnMarkers>,
        sender: Target,
    },
    /// Per-partition results for each transaction in the request.
    WriteTxnMarkersResponse {
        request: u64,
        results: Vec<PartitionResults>,
    },
    /// Commits offsets as part of a transaction.
    TxnOffsetCommit(TxnOffsetCommit),
    TxnOffsetCommitResponse {
        request: u64,
        results: PartitionResults,
    },
    JoinGroup(JoinGroup),
    JoinGroupResponse(JoinGroupResponse),
    SyncGroup(SyncGroup),
    /// The member's assignment.
    SyncGroupResponse {
        request: u64,
        result: Result<Vec<TopicPartition>, KafkaError>,
    },
    Heartbeat(Heartbeat),
    HeartbeatResponse {
        request: u64,
        result: Result<(), KafkaError>,
    },
    LeaveGroup(LeaveGroup),
    /// One result per member, in request order.
    LeaveGroupResponse {
        request: u64,
        result: Result<Vec<Result<(), KafkaError>>, KafkaError>,
    },
    OffsetCommit(OffsetCommit),
    OffsetCommitResponse {
        request: u64,
        results: PartitionResults,
    },
    OffsetFetch(OffsetFetch),
    OffsetFetchResponse {
        request: u64,
        result: Result<FetchedOffsets, KafkaError>,
        leader_epochs: LeaderEpochs,
    },
    ConsumerGroupHeartbeat(ConsumerGroupHeartbeat),
    ConsumerGroupHeartbeatResponse {
        request: u64,
        result: Result<MemberHeartbeat, KafkaError>,
    },
    ShareGroupHeartbeat(ShareGroupHeartbeat),
    ShareGroupHeartbeatResponse {
        request: u64,
        result: Result<MemberHeartbeat, KafkaError>,
    },
    ShareFetch(ShareFetch),
    ShareFetchResponse {
        request: u64,
        result: Result<ShareFetched, KafkaError>,
    },
    ShareAcknowledge(ShareAcknowledge),
    ShareAcknowledgeResponse {
        request: u64,
        result: Result<PartitionResults, KafkaError>,
    },
    /// Initializes, reads, writes or deletes a share partition's state.
    ShareState(ShareStateRequest),
    /// Contains the state if the request was a read.
    ShareStateResponse {
        request: u64,
        result: Result<Option<Rc<ShareState>>, KafkaError>,
    },
    /// The Admin client sets start offsets of a share group.
    AlterShareOffsets(AlterShareOffsets),
    /// The Admin client deletes a share group's state for some topics.
    DeleteShareOffsets(DeleteShareOffsets),
    /// The response to `AlterShareOffsets` or `DeleteShareOffsets`.
    ShareOffsetsResponse {
        request: u64,
        result: Result<PartitionResults, KafkaError>,
    },
    /// The Admin client deletes a group.
    DeleteGroup(DeleteGroup),
    DeleteGroupResponse {
        request: u64,
        result: Result<(), KafkaError>,
    },
    /// The Admin client deletes offsets of a group.
    OffsetDelete(OffsetDelete),
    OffsetDeleteResponse {
        request: u64,
        result: Result<PartitionResults, KafkaError>,
    },
    /// A consumer's Fetch request. It replaces any fetch from the same consumer that is still waiting at the broker.
    Fetch {
        from: Rc<FetchPositions>,
        sender: u32,
        rack: Option<Name>,
        limits: FetchLimits,
        /// `isolation.level=read_committed`: nothing at or above the last stable offset.
        is_committed_only: bool,
    },
    /// Batches and high watermarks, or errors.
    FetchResponse {
        request: u64,
        partitions: Vec<FetchedPartition>,
    },
    ListOffsets {
        partitions: Vec<TopicPartition>,
        at: OffsetSpec,
        sender: u32,
    },
    ListOffsetsResponse {
        request: u64,
        offsets: Vec<(TopicPartition, Result<u64, KafkaError>)>,
    },
    /// A follower's Fetch request.
    ReplicaFetch(ReplicaFetch),
    /// Contains only the partitions that have new data, changed offsets or an error.
    ReplicaFetchResponse {
        request: u64,
        partitions: Vec<ReplicaFetched>,
    },
    /// A leader proposes an ISR change.
    AlterPartition(AlterPartition),
    AlterPartitionResponse {
        request: u64,
        partition: TopicPartition,
        result: Result<PartitionImage, KafkaError>,
    },
    /// Sent when a broker starts. `is_clean` is true if it found its clean-shutdown marker.
    BrokerRegistration {
        broker: u32,
        is_clean: bool,
    },
    BrokerRegistrationResponse {
        broker_epoch: u64,
    },
    /// A broker requests a controlled shutdown.
    ControlledShutdown {
        broker: u32,
    },
    /// The broker no longer leads any partition and may stop.
    ControlledShutdownResponse,
    /// A change of the cluster by the Admin client.
    Admin(AdminRequest),
    /// The top-level result and the per-partition results.
    AdminResponse {
        request: u64,
        result: Result<(), KafkaError>,
        partitions: Vec<PartitionOutcome>,
    },
    /// The controller's latest image for the brokers.
    Image(Rc<ClusterImage>),
}

impl Payload {
    /// An estimate of the heap bytes of a message with this payload.
    pub fn own_bytes(&self) -> u64 {
        let items = match self {
            Payload::Fetch { from, .. } => from.positions.len() / 2,
            Payload::Produce(produce) => 2 * produce.batches.len(),
            Payload::FetchResponse { partitions, .. } => 5 * partitions.len(),
            Payload::ReplicaFetch(fetch) => fetch.partitions.len(),
            Payload::ReplicaFetchResponse { partitions, .. } => 4 * partitions.len(),
            _ => 2,
        };
        crate::heap::shared::<Payload>(1) + crate::heap::shared::<crate::event::MessageView>(1) + items as u64 * 64
    }

    /// The node that expects the response, if the request identifies it.
    pub fn sender(&self) -> Option<Target> {
        match self {
            Payload::Metadata { sender, .. } | Payload::WriteTxnMarkers { sender, .. } => Some(*sender),
            Payload::Produce(produce) => Some(produce.sender),
            Payload::InitProducerId(asked) => Some(asked.sender),
            Payload::FindCoordinator(asked) => Some(asked.sender),
            Payload::AddPartitionsToTxn(asked) => Some(asked.sender),
            Payload::AddOffsetsToTxn(asked) => Some(asked.sender),
            Payload::EndTxn(asked) => Some(asked.sender),
            Payload::TxnOffsetCommit(asked) => Some(asked.sender),
            Payload::Fetch { sender, .. } | Payload::ListOffsets { sender, .. } => Some(Target::Consumer(*sender)),
            Payload::JoinGroup(asked) => Some(asked.sender),
            Payload::SyncGroup(asked) => Some(asked.sender),
            Payload::Heartbeat(asked) => Some(asked.sender),
            Payload::LeaveGroup(asked) => Some(asked.sender),
            Payload::OffsetCommit(asked) => Some(asked.sender),
            Payload::OffsetFetch(asked) => Some(asked.sender),
            Payload::ConsumerGroupHeartbeat(asked) => Some(asked.sender),
            Payload::DeleteGroup(asked) => Some(asked.sender),
            Payload::ShareGroupHeartbeat(asked) => Some(asked.sender),
            Payload::ShareFetch(asked) => Some(asked.sender),
            Payload::ShareAcknowledge(asked) => Some(asked.sender),
            Payload::ShareState(asked) => Some(asked.sender),
            Payload::AlterShareOffsets(asked) => Some(asked.sender),
            Payload::DeleteShareOffsets(asked) => Some(asked.sender),
            Payload::OffsetDelete(asked) => Some(asked.sender),
            Payload::Admin(_) => Some(Target::Admin),
            _ => None,
        }
    }

    /// The API version, for requests whose handling depends on it.
    pub fn version(&self) -> Option<u16> {
        match self {
            Payload::Produce(produce) => Some(produce.version),
            Payload::AddPartitionsToTxn(asked) => Some(asked.version),
            Payload::EndTxn(asked) => Some(asked.version),
            Payload::TxnOffsetCommit(asked) => Some(asked.version),
            _ => None,
        }
    }

    /// Whether an EndTxn or WriteTxnMarkers request commits or aborts.
    pub fn end(&self) -> Option<MarkerKind> {
        match self {
            Payload::EndTxn(asked) => Some(asked.end),
            Payload::WriteTxnMarkers { markers, .. } => markers.first().map(|one| one.end),
            _ => None,
        }
    }

    /// The partitions to which a WriteTxnMarkers request writes markers.
    pub fn markers(&self) -> Vec<TopicPartition> {
        match self {
            Payload::WriteTxnMarkers { markers, .. } => {
                markers.iter().flat_map(|one| one.partitions.iter().cloned()).collect()
            }
            _ => Vec::new(),
        }
    }
}

#[derive(Clone, Debug)]
pub struct Produce {
    pub acks: Acks,
    pub batches: Vec<ProduceBatch>,
    /// A producer, or the Admin client for a raw request.
    pub sender: Target,
    pub timeout: Duration,
    /// The transactional id, if the batches belong to a transaction.
    pub transactional_id: Option<Name>,
    /// The API version: from 12 on the leader adds the partition to the transaction itself (TV2).
    pub version: u16,
}

/// The base offset of an appended batch, if the leader knows it, or why the batch was rejected.
pub type ProduceResult = Result<Option<u64>, AppendError>;

/// A batch in a Produce request.
#[derive(Clone, Debug)]
pub struct ProduceBatch {
    pub view: BatchView,
    /// Set by idempotent producers.
    pub stamp: Option<ProducerStamp>,
}

/// A follower's Fetch request. It is incremental (KIP-227): it lists only changes since the session's last request.
#[derive(Clone, Debug)]
pub struct ReplicaFetch {
    pub replica: u32,
    pub broker_epoch: u64,
    /// A full fetch lists every partition and replaces the leader's session state.
    pub is_full: bool,
    /// The leader responds immediately, even if it has no new data.
    pub is_once: bool,
    pub partitions: Vec<ReplicaFetchPartition>,
    pub forgotten: Vec<TopicPartition>,
}

/// A follower's fetch position in one partition.
#[derive(Clone, Debug)]
pub struct ReplicaFetchPartition {
    pub partition: TopicPartition,
    pub fetch_offset: u64,
    /// Epoch of the last batch in the follower's log.
    pub last_fetched_epoch: Option<u32>,
    /// The leader epoch that the follower knows.
    pub leader_epoch: u32,
    pub log_start_offset: u64,
}

/// One partition of the response to a follower's fetch.
#[derive(Clone, Debug)]
pub struct ReplicaFetched {
    pub partition: TopicPartition,
    pub answer: ReplicaResponse,
}

#[derive(Clone, Debug)]
pub enum ReplicaResponse {
    /// Zero or more batches, the leader's offsets, and the metadata of its remote segments.
    Records { batches: Vec<Rc<Batch>>, high_watermark: u64, log_start_offset: u64, remote: RemoteMetadata },
    /// The follower's log diverges from the leader's after the end of this epoch.
    Diverging { epoch: u32, end_offset: u64 },
    /// The fetch offset is outside the leader's log.
    OutOfRange { log_start_offset: u64, log_end_offset: u64 },
    /// The leader has the fetch offset only in remote storage.
    MovedToTieredStorage { log_start_offset: u64, local_start_offset: u64, remote: RemoteMetadata },
    /// NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH ...
    Failed(KafkaError),
}

/// AlterPartition for one partition.
#[derive(Clone, Debug)]
pub struct AlterPartition {
    pub broker: u32,
    pub broker_epoch: u64,
    pub partition: TopicPartition,
    pub leader_epoch: u32,
    pub partition_epoch: u32,
    /// The proposed ISR, as pairs of broker id and the broker epoch that the leader last saw.
    pub isr: Vec<(u32, u64)>,
    /// Whether the leader has recovered from an unclean election.
    pub is_recovered: bool,
}

/// How many replicas must have a batch before it is acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Acks {
    /// `acks=0`: the broker sends no response.
    None,
    /// `acks=1`: only the leader.
    Leader,
    /// `acks=all`: all in-sync replicas.
    All,
}

impl Acks {
    /// The value in a Produce request, with -1 for `all`.
    pub fn number(self) -> i8 {
        match self {
            Acks::None => 0,
            Acks::Leader => 1,
            Acks::All => -1,
        }
    }
}

/// The size and time limits of a consumer's fetch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FetchLimits {
    /// `fetch.min.bytes`.
    pub bytes_min: u32,
    /// `fetch.max.wait.ms`: how long the broker waits for `bytes_min` if some data is available.
    pub wait_max: Duration,
    /// `max.partition.fetch.bytes`. The first batch may exceed it.
    pub partition_bytes_max: u32,
    /// `fetch.max.bytes`. The first batch may exceed it.
    pub bytes_max: u32,
}

/// The offset that a ListOffsets request looks up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OffsetSpec {
    /// The log start offset.
    Earliest,
    /// The high watermark.
    Latest,
    /// The last stable offset, which is the latest offset for `read_committed` consumers.
    LastStable,
    /// The first record that is not older than a timestamp, in milliseconds after the start of the run; the high
    /// watermark if there is none.
    Since(i64),
}

/// A request from the Admin client.
#[derive(Clone, Debug)]
pub enum AdminRequest {
    /// CreateTopics with one topic.
    CreateTopic(NewTopic),
    /// CreatePartitions of one topic.
    CreatePartitions { topic: Name, partitions: i32, assignment: Option<Vec<Vec<u32>>> },
    /// DeleteTopics with one topic.
    DeleteTopic { topic: Name },
    /// IncrementalAlterConfigs for one resource. A value of `None` deletes the config.
    AlterConfigs { resource: ConfigResource, changes: Vec<(Name, Option<Name>)> },
    /// DeleteRecords of one partition, handled by its leader. -1 stands for the high watermark.
    DeleteRecords { partition: TopicPartition, before_offset: i64 },
    /// AlterPartitionReassignments. `None` instead of replicas cancels a reassignment.
    AlterReassignments { changes: Vec<(TopicPartition, Option<Vec<u32>>)>, allow_factor_change: bool },
    /// ElectLeaders. `None` means all partitions.
    ElectLeaders { election: ElectionKind, partitions: Option<Vec<TopicPartition>> },
}

/// The resource whose configs are changed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConfigResource {
    Topic(Name),
    /// Dynamic configs of one broker.
    Broker(u32),
    /// Dynamic defaults of all brokers.
    Brokers,
    Group(Name),
    /// Client quotas; each key names its entity.
    Quotas,
}

/// A topic to create. -1 stands for the broker's default, as in the protocol.
#[derive(Clone, Debug)]
pub struct NewTopic {
    pub name: Name,
    pub partitions: i32,
    pub replication_factor: i32,
    pub assignment: Option<Vec<Vec<u32>>>,
    /// Random by default.
    pub topic_id: Option<Name>,
    pub configs: BTreeMap<Name, Name>,
}

/// One partition of the response to a consumer's fetch.
#[derive(Clone, Debug)]
pub struct FetchedPartition {
    pub partition: TopicPartition,
    pub high_watermark: u64,
    pub last_stable_offset: u64,
    /// Aborted transactions among the batches, for `read_committed` consumers: producer id and first offset.
    pub aborted: Vec<(u64, u64)>,
    pub batches: Vec<Rc<Batch>>,
    /// OFFSET_OUT_OF_RANGE, NOT_LEADER_OR_FOLLOWER ...
    pub error: Option<KafkaError>,
    /// Read from this follower from now on (KIP-392).
    pub preferred_read_replica: Option<u32>,
    /// Set if the log diverges from what the consumer has read: the last common epoch and its end offset.
    pub diverging: Option<EpochOffset>,
}

/// An offset, and the leader epoch of the record before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EpochOffset {
    pub epoch: u32,
    pub offset: u64,
}

/// An immutable snapshot of the cluster metadata, published by the controller to brokers and clients. An unchanged
/// topic keeps the same `Rc` in the next image.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClusterImage {
    /// Incremented for each published image. Brokers read the metadata log in order, so they never apply an older one.
    pub version: u64,
    pub topics: BTreeMap<Name, Rc<TopicImage>>,
    /// All registered brokers, by id.
    pub brokers: BTreeMap<u32, BrokerImage>,
    /// Dynamic defaults of all brokers.
    pub broker_defaults: Rc<BTreeMap<Name, Name>>,
    /// Dynamic per-broker configs.
    pub broker_configs: Rc<BTreeMap<u32, BTreeMap<Name, Name>>>,
    pub group_configs: Rc<BTreeMap<Name, BTreeMap<Name, Name>>>,
    /// Client quotas by key.
    pub quotas: Rc<BTreeMap<Name, Name>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct BrokerImage {
    pub rack: Option<Name>,
    pub epoch: u64,
    pub is_fenced: bool,
    pub is_shutting_down: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct TopicImage {
    /// Order of creation.
    pub number: u64,
    pub topic_id: Name,
    pub replication_factor: u32,
    pub configs: BTreeMap<Name, Name>,
    pub partitions: SharedList<PartitionImage>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct PartitionImage {
    pub leader: Option<u32>,
    pub leader_epoch: u32,
    pub partition_epoch: u32,
    /// The preferred leader comes first. During a reassignment, the target replicas precede those being removed.
    pub replicas: Vec<u32>,
    pub isr: Vec<u32>,
    pub elr: Vec<u32>,
    pub last_known_elr: Vec<u32>,
    pub adding: Vec<u32>,
    pub removing: Vec<u32>,
    /// Whether the leader is still recovering from an unclean election.
    pub is_recovering: bool,
}

/// The segments that a leader has copied to remote storage. Only `storage` knows their type.
pub type RemoteMetadata = Rc<dyn Any>;

impl TopicImage {
    /// The partitions that differ from an older image of this topic, with their numbers. Without one, all of them.
    pub fn changes_since<'a>(&'a self, old: Option<&'a TopicImage>) -> impl Iterator<Item = (u32, &'a PartitionImage)> {
        let old = old.map(|old| &old.partitions);
        let unshared = self.partitions.unshared(old);
        unshared.filter(move |(number, state)| old.and_then(|old| old.get(*number as usize)) != Some(state))
    }
}

impl ClusterImage {
    /// Whether the topic exists and has this partition.
    pub fn has_partition(&self, partition: &TopicPartition) -> bool {
        self.topics.get(&partition.topic).is_some_and(|topic| topic.partitions.len() > partition.partition as usize)
    }
}
