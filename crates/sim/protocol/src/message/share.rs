//! Share group requests: heartbeats, fetches, acknowledgements and share partition state.
//!
//! Follows the request schemas of Kafka 4.3.1.
//! Simplified: a share request lists all of its partitions, whereas Kafka's share sessions send only changes. State is
//! read and written one share partition at a time.

use std::rc::Rc;

use super::PartitionResults;
use crate::error::KafkaError;
use crate::ids::{Name, Target, TopicPartition};
use crate::record::internal::{ShareKey, ShareState};
use crate::share::{AcknowledgeType, DeliveredRecord};
use crate::time::{Duration, Time};

/// ShareGroupHeartbeat. Fields that are unchanged since the last request are `None`.
#[derive(Clone, Debug)]
pub struct ShareGroupHeartbeat {
    pub group: Name,
    pub member: Name,
    /// 0 joins, -1 leaves.
    pub epoch: i32,
    pub client_id: Name,
    pub rack: Option<Name>,
    pub topics: Option<Vec<Name>>,
    pub sender: Target,
}

/// The acknowledgements for one partition, sorted by offset.
pub type Acknowledgements = Vec<(u64, AcknowledgeType)>;

#[derive(Clone, Debug)]
pub struct ShareFetch {
    pub group: Name,
    pub member: Name,
    /// The share session epoch. 0 opens a session.
    pub epoch: i32,
    pub partitions: Vec<TopicPartition>,
    pub acknowledgements: Vec<(TopicPartition, Acknowledgements)>,
    /// `max.poll.records`. The broker may exceed it to return whole batches. With 0, the request only acknowledges.
    pub records_max: u32,
    /// `share.acquire.mode=RECORD_LIMIT`: `records_max` is a strict limit.
    pub is_limited: bool,
    /// `fetch.max.wait.ms`.
    pub wait_max: Duration,
    pub sender: Target,
}

impl ShareFetch {
    /// When the wait that is running at `now` ends, for a fetch that has been repeated every `wait_max` from `since`.
    pub fn wait_end(since: Time, wait_max: Duration, now: Time) -> Time {
        let wait = wait_max.max(Duration::from_millis(1)).0;
        since + Duration(now.since(since).0.div_ceil(wait).max(1) * wait)
    }
}

/// The body of a ShareFetch response: the acquired records and the results of the acknowledgements.
#[derive(Clone, Debug, Default)]
pub struct ShareFetched {
    pub acknowledged: PartitionResults,
    pub records: Vec<(TopicPartition, Result<Vec<DeliveredRecord>, KafkaError>)>,
    /// For each of those records in turn, whether it is the last one from its batch in the log.
    pub ends_batch: Vec<bool>,
}

#[derive(Clone, Debug)]
pub struct ShareAcknowledge {
    pub group: Name,
    pub member: Name,
    /// The share session epoch. -1 closes the session and releases the records that are still acquired.
    pub epoch: i32,
    pub acknowledgements: Vec<(TopicPartition, Acknowledgements)>,
    pub sender: Target,
}

/// InitializeShareGroupState, ReadShareGroupState, WriteShareGroupState or DeleteShareGroupState.
#[derive(Clone, Debug)]
pub struct ShareStateRequest {
    pub key: ShareKey,
    pub asked: ShareStateAsked,
    pub sender: Target,
}

#[derive(Clone, Debug)]
pub enum ShareStateAsked {
    /// Sent by the group coordinator.
    Initialize {
        state_epoch: i32,
        start_offset: Option<u64>,
    },
    /// Sent by the partition leader.
    Read {
        leader_epoch: u32,
    },
    /// Sent by the partition leader, with only the state batches that changed.
    Write(Rc<ShareState>),
    Delete,
}

/// AlterShareGroupOffsets, sent by the Admin client.
#[derive(Clone, Debug)]
pub struct AlterShareOffsets {
    pub group: Name,
    pub offsets: Vec<(TopicPartition, u64)>,
    pub sender: Target,
}

/// DeleteShareGroupOffsets, sent by the Admin client.
#[derive(Clone, Debug)]
pub struct DeleteShareOffsets {
    pub group: Name,
    pub topics: Vec<Name>,
    pub sender: Target,
}
