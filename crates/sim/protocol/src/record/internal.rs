//! The decoded records of Kafka's internal topics.
//!
//! They are stored alongside the record that represents them. `coordinator` writes and reads them.

mod group;
mod share;

use std::rc::Rc;

use crate::ids::{Name, TopicPartition};
use crate::time::{Duration, Time};
use crate::transaction::TransactionState;

pub use share::{RecordState, ShareKey, ShareState, ShareStateRecord, StateBatch};

pub use group::{
    ClassicGroupValue, ClassicMemberValue, CurrentValue, EpochValue, GroupRecord, MemberValue, RegexValue,
    ShareGroupRecord, TargetValue,
};

/// The content of a record in an internal topic. Transaction state tombstones have none.
#[derive(Clone, Debug, PartialEq)]
pub enum InternalRecord {
    /// `TransactionLogValue`.
    State(StateRecord),
    /// `OffsetCommitValue`.
    Offset(OffsetRecord),
    /// Group, member or assignment metadata, or its tombstone.
    Group(GroupRecord),
    /// Share partition state in `__share_group_state`, or its tombstone.
    Share(ShareStateRecord),
}

/// The state of a transactional id, which is the record's key.
#[derive(Clone, Debug, PartialEq)]
pub struct StateRecord {
    pub state: TransactionState,
    pub producer_id: u64,
    /// The previous producer id. Stored only in record format 1.
    pub previous_producer_id: Option<u64>,
    /// The next producer id. Stored only in record format 1.
    pub next_producer_id: Option<u64>,
    /// The producer epoch.
    pub epoch: u16,
    /// The producer's `transaction.timeout.ms`.
    pub timeout: Duration,
    /// Partitions of the transaction, in order.
    pub partitions: Rc<[TopicPartition]>,
    /// When the state last changed.
    pub updated: Time,
    /// When the transaction began.
    pub started: Option<Time>,
    /// Record format: 0 with transaction.version 0, else 1.
    pub value_version: u16,
    /// The client's transaction version, 0 or 2. Stored only in record format 1.
    pub client_transaction_version: u16,
}

/// A committed offset. The record's key consists of the group and the partition.
#[derive(Clone, Debug, PartialEq)]
pub struct OffsetRecord {
    pub group: Name,
    pub partition: TopicPartition,
    /// The next offset to read.
    pub offset: u64,
    /// The leader epoch of the last record that was read, if the commit has one (KIP-320).
    pub leader_epoch: Option<u32>,
}
