//! Transaction states, markers, blocking producer calls, and transaction events.
//!
//! These types appear in events, snapshots and messages. The logic is in `coordinator` and `clients`.

use serde::{Deserialize, Serialize};

use crate::error::KafkaError;
use crate::ids::{Name, NodeId, TopicPartition};
use crate::time::{Duration, Time};

/// Whether a transaction marker commits or aborts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum MarkerKind {
    /// Commits the transaction.
    Commit,
    /// Aborts the transaction.
    Abort,
}

/// The coordinator's state for a transaction (Kafka's `TransactionState`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum TransactionState {
    /// The transactional id exists, but no transaction is open.
    #[default]
    Empty,
    /// A transaction is open and partitions have been added to it.
    Ongoing,
    /// The decision to commit is logged, and markers are being written.
    PrepareCommit,
    /// The decision to abort is logged, and markers are being written.
    PrepareAbort,
    /// COMMIT markers have been written to all partitions.
    CompleteCommit,
    /// ABORT markers have been written to all partitions.
    CompleteAbort,
    /// The id has expired. Never written to the log.
    Dead,
    /// A new producer instance is fencing the old one and aborting its transaction. Never written to the log.
    PrepareEpochFence,
}

impl TransactionState {
    /// The name that Kafka's tools print.
    pub fn name(self) -> &'static str {
        match self {
            TransactionState::Empty => "Empty",
            TransactionState::Ongoing => "Ongoing",
            TransactionState::PrepareCommit => "PrepareCommit",
            TransactionState::PrepareAbort => "PrepareAbort",
            TransactionState::CompleteCommit => "CompleteCommit",
            TransactionState::CompleteAbort => "CompleteAbort",
            TransactionState::Dead => "Dead",
            TransactionState::PrepareEpochFence => "PrepareEpochFence",
        }
    }

    /// Whether no transaction is open or being completed.
    pub fn is_over(self) -> bool {
        matches!(self, TransactionState::Empty | TransactionState::CompleteCommit | TransactionState::CompleteAbort)
    }
}

/// The producer's state for a transaction (`TransactionManager.State` in the Java client).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum ClientState {
    /// `initTransactions` has not been called.
    #[default]
    Uninitialized,
    /// `initTransactions` is in progress.
    Initializing,
    /// A transaction can begin.
    Ready,
    /// A transaction has begun.
    InTransaction,
    /// The first phase of a two-phase commit is complete (KIP-939).
    PreparedTransaction,
    /// `commitTransaction` is in progress.
    CommittingTransaction,
    /// `abortTransaction` is in progress.
    AbortingTransaction,
    /// An error occurred, and the transaction must be aborted.
    AbortableError,
    /// An unrecoverable error occurred, and the producer must be closed.
    FatalError,
}

impl ClientState {
    /// The name in the Java client, as its exceptions print it.
    pub fn name(self) -> &'static str {
        match self {
            ClientState::Uninitialized => "UNINITIALIZED",
            ClientState::Initializing => "INITIALIZING",
            ClientState::Ready => "READY",
            ClientState::InTransaction => "IN_TRANSACTION",
            ClientState::PreparedTransaction => "PREPARED_TRANSACTION",
            ClientState::CommittingTransaction => "COMMITTING_TRANSACTION",
            ClientState::AbortingTransaction => "ABORTING_TRANSACTION",
            ClientState::AbortableError => "ABORTABLE_ERROR",
            ClientState::FatalError => "FATAL_ERROR",
        }
    }
}

/// A producer method that can block.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Call {
    /// `send`.
    Send,
    /// `partitionsFor`.
    PartitionsFor,
    /// `flush`.
    Flush,
    /// `close`.
    Close,
    /// `initTransactions`.
    InitTransactions,
    /// `beginTransaction`. It does not block by itself, but can appear in the queue of calls.
    BeginTransaction,
    /// `commitTransaction`.
    CommitTransaction,
    /// `abortTransaction`.
    AbortTransaction,
    /// `sendOffsetsToTransaction`.
    SendOffsetsToTransaction,
}

impl Call {
    /// The method's name in the Java client.
    pub fn method(self) -> &'static str {
        match self {
            Call::Send => "send",
            Call::PartitionsFor => "partitionsFor",
            Call::Flush => "flush",
            Call::Close => "close",
            Call::InitTransactions => "initTransactions",
            Call::BeginTransaction => "beginTransaction",
            Call::CommitTransaction => "commitTransaction",
            Call::AbortTransaction => "abortTransaction",
            Call::SendOffsetsToTransaction => "sendOffsetsToTransaction",
        }
    }
}

/// What a blocked call is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum WaitReason {
    /// The topic's metadata.
    Metadata,
    /// Free memory in the buffer pool.
    Buffer,
    /// A response from the transaction coordinator.
    Coordinator,
    /// Batches that are not acknowledged yet.
    Batches,
}

/// An event about a producer id, a transaction or its markers.
#[derive(Clone, Debug, PartialEq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum TransactionEvent {
    /// A producer got its producer id and epoch from a broker.
    ProducerIdAssigned {
        /// The producer's name.
        producer: Name,
        producer_id: u64,
        /// The producer epoch.
        epoch: u16,
    },
    /// A producer's epoch was bumped, either locally or at the end of a transaction.
    ProducerEpochRaised {
        /// The producer's name.
        producer: Name,
        producer_id: u64,
        /// The new producer epoch.
        epoch: u16,
    },
    /// A producer's transaction manager changed state.
    ClientStateChanged {
        /// The producer's name.
        producer: Name,
        /// The previous state.
        before: ClientState,
        /// The new state.
        state: ClientState,
        /// The error that caused an error state, if any.
        #[serde(skip_serializing_if = "Option::is_none")]
        error: Option<Box<KafkaError>>,
    },
    /// A producer call blocked.
    CallBlocked {
        /// The producer's name.
        producer: Name,
        call: Call,
        reason: WaitReason,
        /// When the call times out. Absent if it has no timeout.
        #[serde(skip_serializing_if = "Option::is_none")]
        deadline: Option<Time>,
    },
    /// A blocked call returned or threw an exception.
    CallReturned {
        /// The producer's name.
        producer: Name,
        call: Call,
        /// How long the call blocked.
        waited: Duration,
        /// The error that the call threw or that its future failed with, if any.
        #[serde(skip_serializing_if = "Option::is_none")]
        error: Option<Box<KafkaError>>,
    },
    /// A client's process crashed.
    ClientCrashed { client: NodeId },
    /// A client's process was suspended. Its connections stay open.
    ClientFrozen { client: NodeId },
    /// A suspended client resumed.
    ClientThawed { client: NodeId },
    /// A broker loaded a partition of `__transaction_state` and became the coordinator of its transactional ids.
    CoordinatorLoaded {
        /// The broker id.
        broker: u32,
        /// The partition of `__transaction_state`.
        partition: u32,
        /// The number of transactional ids loaded.
        transactional_ids: u32,
    },
    /// A coordinator appended a state transition to its log. The transition takes effect once it is replicated.
    TransactionStateLogged {
        /// The coordinator's broker id.
        broker: u32,
        transactional_id: Name,
        state: TransactionState,
        producer_id: u64,
        /// The producer epoch.
        epoch: u16,
        /// Partitions of the transaction.
        partitions: Vec<TopicPartition>,
        /// The record's offset in `__transaction_state`.
        offset: u64,
    },
    /// A state transition was replicated and took effect. It now survives a coordinator failure.
    TransactionStateChanged {
        /// The coordinator's broker id.
        broker: u32,
        transactional_id: Name,
        /// The previous state.
        before: TransactionState,
        /// The new state.
        state: TransactionState,
        producer_id: u64,
        /// The new producer epoch.
        epoch: u16,
        /// Partitions of the transaction.
        partitions: Vec<TopicPartition>,
    },
    /// A transaction exceeded its timeout, so the coordinator is aborting it.
    TransactionTimedOut {
        /// The coordinator's broker id.
        broker: u32,
        transactional_id: Name,
        /// How long the transaction has been open.
        open_for: Duration,
        /// `transaction.timeout.ms`.
        limit: Duration,
    },
    /// A request with a stale producer epoch was rejected.
    ProducerFenced {
        /// The broker id of the coordinator or partition leader that rejected the request.
        broker: u32,
        /// Absent if the broker does not know the transactional id.
        #[serde(skip_serializing_if = "Option::is_none")]
        transactional_id: Option<Name>,
        producer_id: u64,
        /// The epoch of the request.
        epoch: u16,
        /// The current producer epoch.
        current: u16,
    },
    /// A leader appended a marker.
    MarkerAppended {
        /// The leader's broker id.
        broker: u32,
        #[serde(flatten)]
        partition: TopicPartition,
        /// Commit or abort.
        marker: MarkerKind,
        producer_id: u64,
        /// The producer epoch.
        epoch: u16,
        /// The coordinator's epoch.
        coordinator_epoch: u32,
        offset: u64,
    },
    /// A coordinator skipped the marker for a partition that has no leader.
    MarkerSkipped {
        /// The coordinator's broker id.
        broker: u32,
        #[serde(flatten)]
        partition: TopicPartition,
    },
    /// A partition's last stable offset advanced, making the records below it visible to `read_committed` consumers.
    LastStableOffsetAdvanced {
        #[serde(flatten)]
        partition: TopicPartition,
        /// The new last stable offset.
        last_stable_offset: u64,
    },
    /// A transactional id was removed after being unused for `transactional.id.expiration.ms`.
    TransactionalIdExpired {
        /// The coordinator's broker id.
        broker: u32,
        transactional_id: Name,
    },
}

impl TransactionEvent {
    /// The value of `kind` in JSON, such as `marker_appended`.
    pub fn name(&self) -> &'static str {
        match self {
            TransactionEvent::ProducerIdAssigned { .. } => "producer_id_assigned",
            TransactionEvent::ProducerEpochRaised { .. } => "producer_epoch_raised",
            TransactionEvent::ClientStateChanged { .. } => "client_state_changed",
            TransactionEvent::CallBlocked { .. } => "call_blocked",
            TransactionEvent::CallReturned { .. } => "call_returned",
            TransactionEvent::ClientCrashed { .. } => "client_crashed",
            TransactionEvent::ClientFrozen { .. } => "client_frozen",
            TransactionEvent::ClientThawed { .. } => "client_thawed",
            TransactionEvent::CoordinatorLoaded { .. } => "coordinator_loaded",
            TransactionEvent::TransactionStateLogged { .. } => "transaction_state_logged",
            TransactionEvent::TransactionStateChanged { .. } => "transaction_state_changed",
            TransactionEvent::TransactionTimedOut { .. } => "transaction_timed_out",
            TransactionEvent::ProducerFenced { .. } => "producer_fenced",
            TransactionEvent::MarkerAppended { .. } => "marker_appended",
            TransactionEvent::MarkerSkipped { .. } => "marker_skipped",
            TransactionEvent::LastStableOffsetAdvanced { .. } => "last_stable_offset_advanced",
            TransactionEvent::TransactionalIdExpired { .. } => "transactional_id_expired",
        }
    }
}
