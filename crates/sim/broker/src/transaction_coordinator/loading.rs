//! Loads a partition of `__transaction_state` on election, and drops it on resignation.
//!
//! Follows `TransactionCoordinator.onElection` and `TransactionStateManager.loadTransactionMetadata` of Kafka
//! 4.3.1.
//! Simplified: a transaction coordinator loads `__transaction_state` instantly, although it still rejects requests that
//! arrive at that instant.

use std::rc::Rc;

use coordinator::transactions::decision::marker_of;
use coordinator::transactions::metadata::TransactionMetadata;
use coordinator::transactions::state_record;
use litemap::LiteMap;
use protocol::event::EventKind;
use protocol::ids::{Name, TopicPartition};
use protocol::record::internal::InternalRecord;
use protocol::transaction::{TransactionEvent, TransactionState};
use replication::context::Context;
use replication::replica_manager::ReplicaManager;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use super::{Coordinated, Place, TransactionCoordinator, state_partition};

impl TransactionCoordinator {
    /// This broker leads a partition of `__transaction_state`, in a new epoch.
    pub fn on_election(
        &mut self,
        partition: &TopicPartition,
        epoch: u32,
        replicas: &ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let number = partition.partition;
        self.drop_markers(number, cx);
        let log = replicas.get(partition).map(|replica| &replica.log);
        let is_empty = log.is_none_or(|log| log.log_end_offset == log.log_start_offset);
        let ids = is_empty.then(LiteMap::new);
        self.partitions.insert(number, Coordinated { epoch, ids });
        if !is_empty {
            outbox.wake(cx.target(), outbox.now(), Timer::CoordinatorLoad { partition: number, epoch });
        }
    }

    /// Loads the log, and resends all markers of transactions that are prepared but not complete.
    pub(super) fn load(
        &mut self,
        partition: u32,
        epoch: u32,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let is_present = |coordinated: &&Coordinated| coordinated.epoch == epoch && coordinated.ids.is_none();
        if self.partitions.get(&partition).filter(is_present).is_none() {
            return;
        }
        let ids = read_ids(partition, replicas);
        let is_decided =
            |state: TransactionState| matches!(state, TransactionState::PrepareCommit | TransactionState::PrepareAbort);
        let decided: Vec<Name> =
            ids.iter().filter(|(_, known)| is_decided(known.state)).map(|(id, _)| Rc::clone(id)).collect();
        outbox.emit_cause(EventKind::Transaction(TransactionEvent::CoordinatorLoaded {
            broker: cx.id,
            partition,
            transactional_ids: ids.len() as u32,
        }));
        self.partitions.insert(partition, Coordinated { epoch, ids: Some(ids) });
        for id in decided {
            let known = self.find_in_epoch(partition, &id, epoch).expect("it was just read");
            let end = marker_of(known.state);
            let step = known.prepare_complete(outbox.now());
            self.add_markers(Place { id: &id, partition, epoch }, end, step, replicas, cx, outbox);
        }
        self.watch_ids(partition, cx, outbox);
    }

    /// This broker no longer leads a partition of `__transaction_state`.
    pub fn on_resignation(&mut self, partition: u32, cx: &Context) {
        if !self.partitions.is_empty() {
            self.drop_markers(partition, cx);
            self.partitions.remove(&partition);
        }
    }
}

/// The latest state of each id. A new leader replays up to the log end offset.
fn read_ids(partition: u32, replicas: &ReplicaManager) -> LiteMap<Name, Rc<TransactionMetadata>> {
    let mut ids = LiteMap::new_vec();
    let Some(replica) = replicas.get(&state_partition(partition)) else { return ids };
    let log = &replica.log;
    for batch in log.read(log.log_start_offset, u32::MAX, log.log_end_offset) {
        for (_, record) in batch.entries() {
            let Some(id) = &state_record::transactional_id(&record) else { continue };
            match record.internal.as_deref() {
                Some(InternalRecord::State(state)) => {
                    ids.insert(Rc::clone(id), Rc::new(state_record::read(id, state)));
                }
                _ => {
                    ids.remove(id);
                }
            }
        }
    }
    ids
}
