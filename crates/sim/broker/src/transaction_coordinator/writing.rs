//! Appends a state transition, and completes or reverts it when the append has finished.
//!
//! Follows `TransactionStateManager.appendTransactionToLog` of Kafka 4.3.1: acks=all, limited by the transaction's
//! timeout.

use std::rc::Rc;

use coordinator::requester::Requester;
use coordinator::transactions::metadata::Transit;
use coordinator::transactions::refusals::Refusal;
use coordinator::transactions::state_record::step_record;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::ids::{Name, TopicPartition};
use protocol::transaction::TransactionEvent;
use replication::context::Context;
use replication::replica_manager::{NoListener, ReplicaManager, writer};
use runtime::outbox::Outbox;

use super::end::Ending;
use super::requests::{respond_to_add_offsets, respond_to_add_partitions, respond_with_identity};
use super::{Place, TransactionCoordinator, state_partition};

/// An append that is not replicated yet.
#[derive(Clone, Debug)]
pub(crate) struct Append {
    /// Partition of `__transaction_state`.
    pub(super) partition: u32,
    /// The coordinator's epoch when it appended.
    pub(super) epoch: u32,
    pub(super) what: Appending,
}

/// What was appended.
#[derive(Clone, Debug)]
pub(crate) enum Appending {
    /// A state transition.
    Step { id: Name, step: Box<Transit>, then: Then },
    /// Tombstones of ids that expired.
    Tombstones { ids: Vec<Name> },
}

/// What to do once a transition is replicated or its write has failed.
#[derive(Clone, Debug)]
pub(crate) enum Then {
    /// InitProducerId gets the identity.
    Identity(Requester),
    /// AddPartitionsToTxn gets the result for these partitions.
    Partitions(Requester, Vec<TopicPartition>),
    /// AddOffsetsToTxn gets its response.
    Offsets(Requester),
    /// The transaction is prepared: respond to the client, and send the markers.
    Markers(Ending),
    /// The transaction is over.
    Nothing,
}

impl TransactionCoordinator {
    /// Appends a prepared transition.
    pub(super) fn write_step(
        &mut self,
        place: Place,
        step: Transit,
        then: Then,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Place { id, partition, epoch } = place;
        let now = outbox.now();
        let ticket = replicas.next_ticket();
        let record = step_record(id, &step, cx.transaction_version, writer(ticket, now, cx));
        let log = state_partition(partition);
        let offset = replicas.append_internal(&log, vec![record], None, ticket, &mut NoListener, cx, outbox);
        let deadline = now + step.timeout;
        if let Ok(offset) = offset {
            outbox.emit(EventKind::Transaction(TransactionEvent::TransactionStateLogged {
                broker: cx.id,
                transactional_id: Rc::clone(id),
                state: step.state,
                producer_id: step.producer_id,
                epoch: step.epoch,
                partitions: step.partitions.iter().cloned().collect(),
                offset,
            }));
        }
        let what = Appending::Step { id: Rc::clone(id), step: Box::new(step), then };
        self.appends.insert(ticket, Append { partition, epoch, what });
        replicas.track_append(ticket, log, deadline, offset.err(), cx, outbox);
    }

    /// Called when an append is replicated or has failed.
    pub fn append_completed(
        &mut self,
        ticket: u64,
        error: Option<KafkaError>,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Some(append) = self.appends.remove(&ticket) else { return };
        let Append { partition, epoch, what, .. } = append;

        match what {
            Appending::Step { id, step, then } => {
                let place = Place { id: &id, partition, epoch };
                let refusal = self.step_settled(place, &step, &then, error.as_ref(), cx, outbox);
                self.after_step(place, &step, (then, refusal), replicas, cx, outbox);
            }
            Appending::Tombstones { ids } => {
                self.tombstones_settled(partition, epoch, &ids, error.is_none(), cx, outbox)
            }
        }
    }

    /// `updateCacheCallback`: applies or rolls back the transition.
    fn step_settled(
        &mut self,
        place: Place,
        step: &Transit,
        then: &Then,
        error: Option<&KafkaError>,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> Option<Refusal> {
        let Place { id, partition, epoch } = place;
        let refusal = error.map(Refusal::of_append);
        let known = match self.find(partition, id) {
            Ok(Some(_)) => self.find_in_epoch(partition, id, epoch),
            Ok(None) => None,
            Err(unknown) => return refusal.or(Some(unknown)),
        };
        let Some(known) = known else { return refusal.or(Some(Refusal::NotCoordinator)) };
        if let Some(refusal) = refusal {
            let is_tried_again = matches!(then, Then::Nothing) && refusal == Refusal::NotAvailable;
            if !is_tried_again {
                known.pending = None;
            }
            return Some(refusal);
        }
        let before = known.state;
        known.complete(step);
        outbox.emit_cause(EventKind::Transaction(TransactionEvent::TransactionStateChanged {
            broker: cx.id,
            transactional_id: Rc::clone(id),
            before,
            state: step.state,
            producer_id: step.producer_id,
            epoch: step.epoch,
            partitions: step.partitions.iter().cloned().collect(),
        }));
        self.watch_ids(partition, cx, outbox);
        None
    }

    /// Runs a transition's continuation.
    fn after_step(
        &mut self,
        place: Place,
        step: &Transit,
        (then, refusal): (Then, Option<Refusal>),
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        match then {
            Then::Identity(requester) => {
                let result = refusal.map_or(Ok(step.identity()), Err);
                respond_with_identity(&requester, result, outbox);
            }
            Then::Partitions(requester, partitions) => {
                respond_to_add_partitions(&requester, &partitions, refusal.map_or(Ok(()), Err), outbox);
            }
            Then::Offsets(requester) => respond_to_add_offsets(&requester, refusal.map_or(Ok(()), Err), outbox),
            Then::Markers(ending) => self.end_written(place, ending, refusal, replicas, cx, outbox),
            Then::Nothing if refusal == Some(Refusal::NotAvailable) => {
                self.complete_later(place.id, place.epoch, step.clone(), cx, outbox);
            }
            Then::Nothing => {}
        }
    }
}
