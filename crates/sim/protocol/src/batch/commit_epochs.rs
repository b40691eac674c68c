//! The leader epochs of committed offsets (KIP-320).
//!
//! Kafka stores the epoch in `OffsetCommitValue`. `OffsetRecord` is a released type without that field, so the batch
//! carries it.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::Batch;
use crate::ids::TopicPartition;
use crate::record::internal::InternalRecord;

/// The committed leader epoch of each record in a batch, by offset delta, which compaction preserves.
#[derive(Clone, Debug, PartialEq)]
pub struct CommitEpochs(Box<[Option<u32>]>);

impl CommitEpochs {
    /// The epochs for a batch of `records`, or `None` if the request had none.
    pub fn new(records: &[InternalRecord], epochs: &BTreeMap<TopicPartition, u32>) -> Option<Rc<CommitEpochs>> {
        let epoch = |record: &InternalRecord| match record {
            InternalRecord::Offset(commit) => epochs.get(&commit.partition).copied(),
            _ => None,
        };
        (!epochs.is_empty()).then(|| Rc::new(CommitEpochs(records.iter().map(epoch).collect())))
    }
}

impl Batch {
    /// The leader epoch that the record at `offset` commits, if any.
    pub fn committed_leader_epoch(&self, offset: u64) -> Option<u32> {
        *self.commit_epochs.as_ref()?.0.get(offset.checked_sub(self.base_offset)? as usize)?
    }
}
