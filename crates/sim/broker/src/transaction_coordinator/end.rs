//! Ends transactions: on EndTxn, after a timeout, or when a new producer instance fences the old one.
//!
//! Follows `TransactionCoordinator.endTransaction` of Kafka 4.3.1. The decision is replicated first, then the client
//! gets its response, and only then are markers sent. `coordinator::transactions::decision` has the rules.

use std::rc::Rc;

use coordinator::requester::Requester;
use coordinator::transactions::decision;
use coordinator::transactions::decision::{Decision, End, marker_of};
use coordinator::transactions::refusals::Refusal;
use protocol::event::MessageView;
use protocol::ids::Name;
use protocol::message::{EndTxn, Payload, ProducerIdentity};
use protocol::transaction::TransactionState;
use replication::context::Context;
use replication::replica_manager::ReplicaManager;
use replication::responses::send_response;
use runtime::outbox::Outbox;

use super::requests::{emit_fenced, error_for, respond_with_identity};
use super::writing::Then;
use super::{Place, TransactionCoordinator, partition_of};

/// From this EndTxn version, every commit and abort bumps the epoch.
const RAISES_EPOCHS: u16 = 5;

/// A commit or abort in progress.
#[derive(Clone, Debug)]
pub(crate) struct Ending {
    pub request: End,
    /// A new instance or a timeout has fenced the transaction.
    pub is_fence: bool,
    pub waiting: Waiting,
}

/// The request that waits for a commit or abort.
#[derive(Clone, Debug)]
pub(crate) enum Waiting {
    /// A client, for EndTxn.
    Client(Requester),
    /// A new instance's InitProducerId, which it will have to retry.
    Init(Requester),
    /// Nobody: the transaction timed out.
    Nobody,
}

impl TransactionCoordinator {
    pub fn end_txn(
        &mut self,
        message: &Rc<MessageView>,
        request: &EndTxn,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let waiting = Waiting::Client(Requester { message: Rc::clone(message), sender: request.sender });
        let version = if request.version >= RAISES_EPOCHS { 2 } else { 0 };
        let end = End { identity: request.identity, end: request.end, is_from_client: true, version };
        self.end_transaction(
            &request.transactional_id,
            Ending { request: end, is_fence: false, waiting },
            replicas,
            cx,
            outbox,
        );
    }

    /// Validates a commit or abort, and writes the prepare state.
    pub(super) fn end_transaction(
        &mut self,
        id: &Name,
        ending: Ending,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let partition = partition_of(id, cx);
        let epoch = match self.epoch_of(partition, id) {
            Ok(epoch) => epoch,
            Err(refusal) => return respond_to_end(&ending.waiting, Err(refusal), outbox),
        };
        let now = outbox.now();
        let known = self.find_in_epoch(partition, id, epoch).expect("it was just there");
        let current = ProducerIdentity { producer_id: known.producer_id, epoch: known.epoch.unwrap_or(0) };
        let (decision, is_fence) = decision::end(known, ending.request, now, || outbox.allocate_producer_id());
        match decision {
            Decision::Write(step) => {
                let then = Then::Markers(Ending { is_fence, ..ending });
                self.write_step(Place { id, partition, epoch }, step, then, replicas, cx, outbox);
            }
            Decision::Refuse(refusal) => {
                emit_fenced(id, ending.request.identity, Some(current.epoch), refusal, cx, outbox);
                respond_to_end(&ending.waiting, Err(refusal), outbox);
            }
            Decision::Done | Decision::Fence(_) => respond_to_end(&ending.waiting, Ok(current), outbox),
        }
    }

    /// `sendTxnMarkersCallback`: the prepare state is replicated or its write has failed.
    pub(super) fn end_written(
        &mut self,
        place: Place,
        ending: Ending,
        refusal: Option<Refusal>,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Place { id, partition, epoch } = place;
        let known = match self.find(partition, id) {
            Ok(_) => self.find_in_epoch(partition, id, epoch).ok_or(Refusal::NotCoordinator),
            Err(unknown) => Err(unknown),
        };
        if let Some(refusal) = refusal {
            if let Ok(known) = known
                && ending.is_fence
            {
                known.has_failed_fence = true;
            }
            return respond_to_end(&ending.waiting, Err(refusal), outbox);
        }
        let known = match known {
            Ok(known) => known,
            Err(refusal) => return respond_to_end(&ending.waiting, Err(refusal), outbox),
        };
        let identity = ending.request.identity;
        let is_epoch_known = known.epoch.is_some_and(|epoch| epoch == identity.epoch || epoch == identity.epoch + 1);
        let refusal = if known.producer_id != identity.producer_id {
            Some(Refusal::InvalidProducerIdMapping)
        } else if !is_epoch_known {
            Some(Refusal::ProducerFenced)
        } else if known.pending.is_some() {
            Some(Refusal::ConcurrentTransactions)
        } else {
            let is_decided = matches!(known.state, TransactionState::PrepareCommit | TransactionState::PrepareAbort);
            (!is_decided).then_some(Refusal::InvalidTxnState)
        };
        if let Some(refusal) = refusal {
            return respond_to_end(&ending.waiting, Err(refusal), outbox);
        }
        let end = marker_of(known.state);
        let step = known.prepare_complete(outbox.now());
        respond_to_end(&ending.waiting, Ok(step.identity()), outbox);
        self.add_markers(place, end, step, replicas, cx, outbox);
    }
}

fn respond_to_end(waiting: &Waiting, result: Result<ProducerIdentity, Refusal>, outbox: &mut Outbox) {
    match waiting {
        Waiting::Client(requester) => {
            let result = result.map_err(|refusal| error_for(requester, refusal));
            let error = result.as_ref().err().cloned();
            let payload = Payload::EndTxnResponse { request: requester.message.id, result };
            send_response(requester, payload, error, outbox);
        }
        // The new instance retries until the abort completes.
        Waiting::Init(requester) => {
            let refusal = result.err().unwrap_or(Refusal::ConcurrentTransactions);
            respond_with_identity(requester, Err(refusal), outbox);
        }
        Waiting::Nobody => {}
    }
}
