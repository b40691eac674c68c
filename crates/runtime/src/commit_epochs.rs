//! The leader epochs that consumers commit with their offsets, so that the next owner of a partition can detect log
//! truncation (KIP-320).
//!
//! Simplified: the leader epoch of a committed offset is kept outside `__consumer_offsets`, from the moment the commit
//! is sent. Kafka stores it in the offset's record.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::ids::{Name, TopicPartition};

/// The offset of the last commit and its leader epoch, by group and partition.
#[derive(Clone, Debug, Default)]
pub struct CommitEpochs(Rc<BTreeMap<(Name, TopicPartition), (u64, u32)>>);

impl CommitEpochs {
    /// Records a commit. An offset that the application or an operator chose has no epoch.
    pub fn set(&mut self, group: &Name, partition: &TopicPartition, offset: u64, epoch: Option<u32>) {
        let key = (Rc::clone(group), partition.clone());
        let entry = epoch.map(|epoch| (offset, epoch));
        if self.0.get(&key) == entry.as_ref() {
            return;
        }
        let entries = Rc::make_mut(&mut self.0);
        match entry {
            Some(entry) => entries.insert(key, entry),
            None => entries.remove(&key),
        };
    }

    /// The epoch that was committed with this offset.
    pub fn get(&self, group: &Name, partition: &TopicPartition, offset: u64) -> Option<u32> {
        let (committed, epoch) = self.0.get(&(Rc::clone(group), partition.clone()))?;
        (*committed == offset).then_some(*epoch)
    }
}
