//! What a consumer's Fetch request asks for.

use std::rc::Rc;

use super::EpochOffset;
use crate::ids::TopicPartition;

/// The partitions and offsets of a request. It lists all of them, and says which differ from the request before, so
/// that the broker need not look at the others.
#[derive(Clone, Debug)]
pub struct FetchPositions {
    /// Sorted.
    pub partitions: Rc<[TopicPartition]>,
    /// One for each partition.
    pub positions: Vec<FetchPosition>,
    /// The id of an earlier request with the same partitions.
    pub previous: Option<u64>,
    /// The indexes of the positions that may differ from that request's.
    pub moved: Vec<u32>,
}

/// Where a consumer reads in one partition.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct FetchPosition {
    pub offset: u64,
    /// The position and the leader epoch of the last record read, to detect truncation.
    pub last_read: Option<EpochOffset>,
}

impl FetchPositions {
    /// Each partition with its fetch offset.
    pub fn offsets(&self) -> impl Iterator<Item = (&TopicPartition, u64)> {
        self.partitions.iter().zip(self.positions.iter().map(|position| position.offset))
    }
}
