//! Records of share partitions in `__share_group_state`.
//!
//! `coordinator::shares` writes and reads them.

use serde::Serialize;

use std::rc::Rc;

use crate::ids::{Name, TopicPartition};

/// Identifies a share partition.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ShareKey {
    pub group: Name,
    pub partition: TopicPartition,
}

/// A record of a share partition.
#[derive(Clone, Debug, PartialEq)]
pub enum ShareStateRecord {
    /// `ShareSnapshotKey`: the full state, or a tombstone.
    Snapshot { key: ShareKey, value: Option<Rc<ShareState>> },
    /// `ShareUpdateKey`: what has changed since the last record.
    Update {
        key: ShareKey,
        /// Contains only the state batches that changed.
        value: Rc<ShareState>,
    },
}

/// The state of a share partition.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ShareState {
    /// Incremented for each snapshot.
    pub snapshot_epoch: u32,
    /// Updates since the last snapshot.
    pub update_count: u64,
    /// Bumped whenever the group coordinator initializes the share partition.
    pub state_epoch: i32,
    /// The leader epoch of the last write.
    pub leader_epoch: u32,
    /// `None` until the leader has written a start offset.
    pub start_offset: Option<u64>,
    /// The number of acknowledged or archived records at or above the start offset.
    pub delivery_complete_count: u64,
    /// States of records from the start offset on, in order.
    pub batches: Vec<StateBatch>,
}

/// A range of consecutive records in the same state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StateBatch {
    pub first_offset: u64,
    pub last_offset: u64,
    /// AVAILABLE, ACKNOWLEDGED or ARCHIVED: acquisitions are not persisted.
    pub state: RecordState,
    /// The number of delivery attempts.
    pub delivery_count: u16,
}

/// The state of a record in a share partition (`RecordState`).
/// Simplified: share records never enter the ARCHIVING state, which belongs to dead-letter queues (KIP-1191).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum RecordState {
    /// The record can be delivered to a member.
    #[default]
    Available,
    /// The record is locked for a member until it is acknowledged or the lock expires.
    Acquired,
    /// The record was processed successfully.
    Acknowledged,
    /// The record will not be delivered again.
    Archived,
}

impl RecordState {
    pub fn name(self) -> &'static str {
        match self {
            RecordState::Available => "AVAILABLE",
            RecordState::Acquired => "ACQUIRED",
            RecordState::Acknowledged => "ACKNOWLEDGED",
            RecordState::Archived => "ARCHIVED",
        }
    }
}
