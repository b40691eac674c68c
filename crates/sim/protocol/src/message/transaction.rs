//! Transaction requests: producer ids, added partitions, commits and aborts, markers and offsets.
//!
//! A request has a `version` field if Kafka's response depends on its API version.

use crate::error::KafkaError;
use crate::ids::{Name, Target, TopicPartition};
use crate::time::Duration;
use crate::transaction::MarkerKind;

/// A producer id with its epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProducerIdentity {
    pub producer_id: u64,
    pub epoch: u16,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CoordinatorKind {
    Group,
    Transaction,
}

/// Can be sent to any broker.
#[derive(Clone, Debug)]
pub struct FindCoordinator {
    pub kind: CoordinatorKind,
    pub key: Name,
    pub sender: Target,
}

/// Sent to the transaction coordinator, or to any broker if there is no transactional id.
#[derive(Clone, Debug)]
pub struct InitProducerId {
    pub transactional_id: Option<Name>,
    pub timeout: Duration,
    /// The producer's current id and epoch, when it requests an epoch bump (KIP-360).
    pub expected: Option<ProducerIdentity>,
    pub keep_prepared: bool,
    pub enable_two_phase_commit: bool,
    pub sender: Target,
}

/// Sent by a client (up to version 3) or by a partition leader (version 4 and later).
#[derive(Clone, Debug)]
pub struct AddPartitionsToTxn {
    pub transactional_id: Name,
    pub identity: ProducerIdentity,
    pub partitions: Vec<TopicPartition>,
    /// Verifies that the partitions are in the transaction without adding them.
    pub is_verify_only: bool,
    pub version: u16,
    pub sender: Target,
}

/// Sent by clients that use transaction version 0 or 1.
#[derive(Clone, Debug)]
pub struct AddOffsetsToTxn {
    pub transactional_id: Name,
    pub identity: ProducerIdentity,
    pub group: Name,
    pub sender: Target,
}

/// API version 5 and later use transaction version 2, where the response carries the next producer id and epoch.
#[derive(Clone, Debug)]
pub struct EndTxn {
    pub transactional_id: Name,
    pub identity: ProducerIdentity,
    pub end: MarkerKind,
    pub version: u16,
    pub sender: Target,
}

/// The markers of one transaction for the partitions that one broker leads.
#[derive(Clone, Debug)]
pub struct TxnMarkers {
    pub identity: ProducerIdentity,
    pub end: MarkerKind,
    pub coordinator_epoch: u32,
    pub partitions: Vec<TopicPartition>,
    /// With version 2, the marker's epoch must be greater than the producer's (KIP-1228).
    pub transaction_version: u16,
}

/// Sent to the group coordinator.
#[derive(Clone, Debug)]
pub struct TxnOffsetCommit {
    pub transactional_id: Name,
    pub identity: ProducerIdentity,
    pub group: Name,
    /// The generation and member id, if the application passed a member's group metadata.
    pub member: Option<(i32, Name)>,
    pub offsets: Vec<(TopicPartition, u64)>,
    /// From version 5 on the coordinator adds its partition to the transaction itself.
    pub version: u16,
    pub sender: Target,
}

/// One result per partition.
pub type PartitionResults = Vec<(TopicPartition, Result<(), KafkaError>)>;
