//! Snapshots of transactional ids, from the coordinator's state and from its log.

use std::rc::Rc;

use coordinator::transactions::metadata::TransactionMetadata;
use coordinator::transactions::state_record;
use litemap::LiteMap;
use protocol::batch::Batch;
use protocol::ids::Name;
use protocol::message::PartitionImage;
use protocol::record::Record;
use protocol::record::internal::{InternalRecord, StateRecord};
use protocol::snapshot::{TransactionLogSnapshot, TransactionSnapshot};

use super::TransactionCoordinator;

impl TransactionCoordinator {
    /// Adds the snapshots of the ids in one partition, given its last records.
    pub fn add_snapshots(
        &self,
        number: u32,
        partition: &PartitionImage,
        records: Vec<(&Batch, u64, Rc<Record>)>,
        all: &mut LiteMap<Name, TransactionSnapshot>,
    ) {
        let mut logs: LiteMap<Name, Vec<TransactionLogSnapshot>> = LiteMap::new();
        let mut states: LiteMap<Name, Option<&StateRecord>> = LiteMap::new();
        for (_, offset, record) in &records {
            let Some(id) = state_record::transactional_id(record) else { continue };
            let state = match record.internal.as_deref() {
                Some(InternalRecord::State(state)) => Some(state),
                _ => None,
            };
            logs.entry(Rc::clone(&id)).or_default().push(log_snapshot(*offset, state));
            states.insert(id, state);
        }
        let known = self.partitions.get(&number).and_then(|own| own.ids.as_ref());
        let coordinator = partition.leader.filter(|_| known.is_some());
        let from_log = states.into_iter().filter_map(|(id, state)| {
            let known = state_record::read(&id, state?);
            Some((id, Rc::new(known)))
        });
        let ids: Vec<(Name, Rc<TransactionMetadata>)> = match known {
            Some(known) => known.as_slice().to_vec(),
            None => from_log.collect(),
        };
        for (id, known) in ids {
            let log = logs.remove(&id).unwrap_or_default();
            all.insert(id, TransactionSnapshot { partition: number, coordinator, log, ..snapshot(&known) });
        }
    }
}

fn snapshot(known: &TransactionMetadata) -> TransactionSnapshot {
    TransactionSnapshot {
        transactional_id: Rc::clone(&known.transactional_id),
        state: known.state,
        pending_state: known.pending,
        producer_id: known.producer_id,
        epoch: known.epoch,
        last_epoch: known.last_epoch,
        timeout: known.timeout,
        started: known.started,
        partitions: known.partitions.iter().cloned().collect(),
        ..TransactionSnapshot::default()
    }
}

fn log_snapshot(offset: u64, state: Option<&StateRecord>) -> TransactionLogSnapshot {
    let Some(state) = state else { return TransactionLogSnapshot { offset, ..TransactionLogSnapshot::default() } };
    TransactionLogSnapshot {
        offset,
        state: Some(state.state),
        producer_id: state.producer_id,
        previous_producer_id: state.previous_producer_id,
        next_producer_id: state.next_producer_id,
        epoch: Some(state.epoch),
        partitions: Rc::clone(&state.partitions),
        timeout: state.timeout,
        started: state.started,
        value_version: state.value_version,
        client_transaction_version: state.client_transaction_version,
    }
}
