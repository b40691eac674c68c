//! A way for Kafka 4.3.1 itself to leave a hanging transaction.
//!
//! A new coordinator loads its log up to the log end offset, not the high watermark
//! (`TransactionStateManager.loadTransactionMetadata`), and confirms a partition that it finds there without another
//! append. If that state record is then lost in a second failover, no coordinator knows of the records that followed.

use std::collections::{BTreeMap, BTreeSet};

use engine::event::{Name, TopicPartition};
use engine::snapshot::Snapshot;
use engine::transaction::{TransactionEvent, TransactionState};

/// A partition in a transaction, with the producer id and epoch.
type Enrolled = (TopicPartition, u64, u16);

/// Follows the state records that were not replicated when a coordinator loaded its log.
#[derive(Default)]
pub(super) struct Orphans {
    unreplicated: BTreeMap<Name, Vec<Enrolled>>,
    loaded: BTreeSet<Enrolled>,
}

impl Orphans {
    pub fn take(&mut self, event: &TransactionEvent) {
        use TransactionEvent::{CoordinatorLoaded, TransactionStateChanged, TransactionStateLogged};
        match event {
            TransactionStateLogged { transactional_id, state, producer_id, epoch, partitions, .. }
                if *state == TransactionState::Ongoing =>
            {
                let enrolled = partitions.iter().map(|partition| (partition.clone(), *producer_id, *epoch));
                self.unreplicated.entry(transactional_id.clone()).or_default().extend(enrolled);
            }
            TransactionStateChanged { transactional_id, .. } => drop(self.unreplicated.remove(transactional_id)),
            CoordinatorLoaded { .. } => self.loaded.extend(self.unreplicated.values().flatten().cloned()),
            _ => {}
        }
    }

    /// The partitions that hold records of such a transaction, which the coordinator's log has lost.
    pub fn partitions<'a>(&'a self, snapshot: &'a Snapshot) -> impl Iterator<Item = TopicPartition> + 'a {
        let is_orphan = |(name, producer_id, epoch): &&Enrolled| {
            let mut log = snapshot.transactions.iter().flat_map(|known| &known.log);
            let is_logged = log.any(|entry| {
                (entry.producer_id, entry.epoch) == (*producer_id, Some(*epoch)) && entry.partitions.contains(name)
            });
            let topic = snapshot.topics.iter().find(|topic| topic.name == name.topic);
            let partition = topic.and_then(|topic| topic.partitions.get(name.partition as usize));
            let mut origins = partition.iter().flat_map(|found| &found.records).filter_map(|record| record.origin);
            !is_logged && origins.any(|at| at.marker.is_none() && (at.producer_id, at.epoch) == (*producer_id, *epoch))
        };
        self.loaded.iter().filter(is_orphan).map(|(partition, ..)| partition.clone())
    }
}
