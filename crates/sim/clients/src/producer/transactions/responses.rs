//! Handles the responses to transactional requests.
//!
//! Follows the request handlers inside `TransactionManager` of Kafka 4.3.1. Failed batches are handled in `batches.rs`.

use std::collections::BTreeSet;
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::message::{CoordinatorKind, PartitionResults, Payload, ProducerIdentity};
use protocol::transaction::ClientState;
use runtime::outbox::Outbox;

use super::requests::{Request, RequestKind};
use super::{Thread, Transactions, kafka};
use crate::producer::accumulator::Key;
use crate::producer::failures;
use crate::producer::idempotence::Idempotence;

impl Transactions {
    /// Returns the broker that responded, or `None` if the response is stale.
    pub(crate) fn handle_response(
        &mut self,
        response: &Payload,
        idempotence: &mut Idempotence,
        outbox: &mut Outbox,
    ) -> Option<u32> {
        let request = match response {
            Payload::FindCoordinatorResponse { request, .. }
            | Payload::InitProducerIdResponse { request, .. }
            | Payload::AddPartitionsToTxnResponse { request, .. }
            | Payload::AddOffsetsToTxnResponse { request, .. }
            | Payload::EndTxnResponse { request, .. }
            | Payload::TxnOffsetCommitResponse { request, .. } => *request,
            _ => return None,
        };
        let sent = self.requests.sent.take_if(|sent| sent.id == request)?;
        let request = sent.request;
        match response {
            Payload::FindCoordinatorResponse { result, .. } => self.coordinator_found(request, result, outbox),
            Payload::InitProducerIdResponse { result, .. } => {
                self.producer_id_received(request, result, idempotence, outbox)
            }
            Payload::AddPartitionsToTxnResponse { results, .. } => {
                self.partitions_added(request, results, idempotence, outbox)
            }
            Payload::AddOffsetsToTxnResponse { result, .. } => self.offsets_added(request, result, outbox),
            Payload::EndTxnResponse { result, .. } => self.transaction_ended(request, result, idempotence, outbox),
            Payload::TxnOffsetCommitResponse { results, .. } => self.offsets_committed(request, results, outbox),
            _ => unreachable!("the response belongs to no transactional request"),
        }
        Some(sent.broker)
    }

    /// Re-enqueues the request in flight to the broker, and looks up its coordinator again.
    pub(crate) fn disconnected(&mut self, broker: u32) {
        let Some(sent) = self.requests.sent.take_if(|sent| sent.broker == broker) else { return };
        if let Some((kind, key)) = sent.request.coordinator(&self.id) {
            self.requests.look_up(kind, key);
        }
        self.requests.again(sent.request);
    }

    fn coordinator_found(&mut self, request: Request, result: &Result<u32, KafkaError>, outbox: &mut Outbox) {
        let RequestKind::FindCoordinator { kind, key } = &request.kind else { return };
        match result {
            Ok(broker) => match kind {
                CoordinatorKind::Transaction => self.requests.transaction_coordinator = Some(*broker),
                CoordinatorKind::Group => self.requests.group_coordinator = Some(*broker),
            },
            Err(error) if failures::is_retriable(error) => self.requests.again(request),
            Err(error) => match error.error.as_str() {
                "TRANSACTIONAL_ID_AUTHORIZATION_FAILED" => self.fatal(error.clone(), outbox),
                "GROUP_AUTHORIZATION_FAILED" | "TRANSACTION_ABORTABLE" => {
                    self.fail_abortable(&request, error.clone(), outbox);
                }
                _ => {
                    let kind = match kind {
                        CoordinatorKind::Transaction => "TRANSACTION",
                        CoordinatorKind::Group => "GROUP",
                    };
                    let text = format!(
                        "Could not find a coordinator with type {kind} with key {key} due to unexpected error: {}",
                        error.message
                    );
                    self.fatal(kafka(text), outbox);
                }
            },
        }
    }

    fn producer_id_received(
        &mut self,
        request: Request,
        result: &Result<ProducerIdentity, KafkaError>,
        idempotence: &mut Idempotence,
        outbox: &mut Outbox,
    ) {
        let RequestKind::InitProducerId { expected } = request.kind else { return };
        let error = match result {
            Ok(identity) => {
                idempotence.take_identity(Some(*identity), outbox);
                // An invalid transition to READY is fatal and fails the call.
                let result = self.transition(ClientState::Ready, None, Thread::Sender, outbox);
                self.settle(request.waiter, result);
                if expected.is_some() {
                    idempotence.reset_sequences();
                }
                return;
            }
            Err(error) => error,
        };
        match error.error.as_str() {
            "TRANSACTIONAL_ID_AUTHORIZATION_FAILED" | "CLUSTER_AUTHORIZATION_FAILED" => {
                self.not_authorized(&request, error, outbox);
            }
            _ => self.refused(request, error, "Unexpected error in InitProducerIdResponse; ", outbox),
        }
    }

    /// `shouldHandleAuthorizationError`: the application may call `initTransactions` again.
    fn not_authorized(&mut self, request: &Request, error: &KafkaError, outbox: &mut Outbox) {
        self.fail_abortable(request, error.clone(), outbox);
        self.requests.abandon();
        // The transition from ABORTABLE_ERROR to UNINITIALIZED is valid.
        self.transition(ClientState::Uninitialized, None, Thread::Sender, outbox).ok();
        self.settle(request.waiter, Err(error.clone()));
    }

    fn partitions_added(
        &mut self,
        request: Request,
        results: &PartitionResults,
        idempotence: &mut Idempotence,
        outbox: &mut Outbox,
    ) {
        let errors: Vec<_> = results.iter().filter_map(|(at, result)| Some((at, result.as_ref().err()?))).collect();
        let named = |names: &[&str]| {
            errors.iter().map(|(_, error)| *error).find(|error| names.contains(&error.error.as_str())).cloned()
        };
        let is_first = idempotence.has_no_added_partitions();
        if let Some((_, error)) = errors.first()
            && !["TOPIC_AUTHORIZATION_FAILED", "OPERATION_NOT_ATTEMPTED"].contains(&error.error.as_str())
            && is_named(error)
        {
            // KAFKA-5482: the previous transaction is still completing, which does not take long.
            let has_short_backoff = error.error == "CONCURRENT_TRANSACTIONS" && is_first;
            let error = (*error).clone();
            return self.refused(Request { has_short_backoff, ..request }, &error, "", outbox);
        }
        let keys: BTreeSet<Key> = ordering::set(results.iter().map(|(at, _)| (Rc::clone(&at.topic), at.partition)));
        self.pending_partitions.retain(|key| !keys.contains(key));
        if let Some(error) = named(&["TOPIC_AUTHORIZATION_FAILED"]) {
            return self.fail_abortable(&request, error, outbox);
        }
        if !errors.is_empty() {
            let list = results.iter().map(|(at, result)| {
                let name = result.as_ref().err().map_or("NONE", |error| error.error.as_str());
                format!("{at}={name}")
            });
            let list: Vec<String> = list.collect();
            let text = format!("Could not add partitions to transaction due to errors: {{{}}}", list.join(", "));
            return self.fail_abortable(&request, kafka(text), outbox);
        }
        self.is_started = true;
        if let Some(added_partitions) = &mut idempotence.added_partitions {
            added_partitions.extend(keys);
        }
    }

    fn offsets_added(&mut self, request: Request, result: &Result<(), KafkaError>, outbox: &mut Outbox) {
        match result {
            Ok(()) => {
                let RequestKind::AddOffsets { offsets, identity } = request.kind else { return };
                self.is_started = true;
                self.requests.add(Request::new(RequestKind::CommitOffsets { offsets, identity }, request.waiter));
            }
            Err(error) if error.error == "GROUP_AUTHORIZATION_FAILED" => {
                self.fail_abortable(&request, error.clone(), outbox);
            }
            Err(error) => self.refused(request, error, "Unexpected error in AddOffsetsToTxnResponse: ", outbox),
        }
    }

    fn transaction_ended(
        &mut self,
        request: Request,
        result: &Result<ProducerIdentity, KafkaError>,
        idempotence: &mut Idempotence,
        outbox: &mut Outbox,
    ) {
        match result {
            Ok(identity) => {
                if matches!(request.kind, RequestKind::EndTxn { is_v2: true, .. }) {
                    idempotence.take_identity(Some(*identity), outbox);
                    idempotence.reset_sequences();
                }
                if let Some(added_partitions) = &mut idempotence.added_partitions {
                    added_partitions.clear();
                }
                self.complete(outbox);
                self.settle(request.waiter, Ok(()));
            }
            Err(error) => self.refused(request, error, "Unhandled error in EndTxnResponse: ", outbox),
        }
    }

    fn offsets_committed(&mut self, request: Request, results: &PartitionResults, outbox: &mut Outbox) {
        let Request { kind: RequestKind::CommitOffsets { mut offsets, identity }, waiter, .. } = request.clone() else {
            return;
        };
        let mut looks_up = false;
        for (partition, result) in results {
            let Err(error) = result else {
                offsets.offsets.retain(|(other, _)| other != partition);
                continue;
            };
            match error.error.as_str() {
                "COORDINATOR_NOT_AVAILABLE" | "NOT_COORDINATOR" | "REQUEST_TIMED_OUT" => looks_up = true,
                _ if failures::is_retriable(error) => {}
                "UNKNOWN_MEMBER_ID" | "ILLEGAL_GENERATION" => {
                    let text = "Transaction offset Commit failed due to consumer group metadata mismatch:";
                    let error = KafkaError::new("", "CommitFailedException", format!("{text} {}", error.message));
                    return self.fail_abortable(&request, error, outbox);
                }
                "GROUP_AUTHORIZATION_FAILED" | "FENCED_INSTANCE_ID" | "TRANSACTION_ABORTABLE" => {
                    return self.fail_abortable(&request, error.clone(), outbox);
                }
                "INVALID_PRODUCER_EPOCH" | "PRODUCER_FENCED" => {
                    return self.fail_fatal(&request, fenced(), outbox);
                }
                "TRANSACTIONAL_ID_AUTHORIZATION_FAILED" | "UNSUPPORTED_FOR_MESSAGE_FORMAT" => {
                    return self.fail_fatal(&request, error.clone(), outbox);
                }
                _ => {
                    let text = format!("Unexpected error in TxnOffsetCommitResponse: {}", error.message);
                    return self.fail_fatal(&request, kafka(text), outbox);
                }
            }
        }
        if looks_up {
            self.requests.look_up(CoordinatorKind::Group, Rc::clone(&offsets.group));
        }
        if offsets.offsets.is_empty() {
            self.settle(waiter, Ok(()));
        } else {
            self.requests.again(Request { kind: RequestKind::CommitOffsets { offsets, identity }, ..request });
        }
    }

    /// The error handling that the transaction coordinator's responses share.
    fn refused(&mut self, request: Request, error: &KafkaError, unexpected: &str, outbox: &mut Outbox) {
        match error.error.as_str() {
            "NOT_COORDINATOR" | "COORDINATOR_NOT_AVAILABLE" => {
                let id = Rc::clone(&self.id);
                self.requests.look_up(CoordinatorKind::Transaction, id);
                self.requests.again(request);
            }
            _ if failures::is_retriable(error) => self.requests.again(request),
            "INVALID_PRODUCER_EPOCH" | "PRODUCER_FENCED" => self.fail_fatal(&request, fenced(), outbox),
            "TRANSACTION_ABORTABLE" => self.fail_abortable(&request, error.clone(), outbox),
            // InitProducerId precedes any transaction, so these errors are unexpected there.
            "TRANSACTIONAL_ID_AUTHORIZATION_FAILED" | "INVALID_TXN_STATE" | "INVALID_PRODUCER_ID_MAPPING"
                if !matches!(request.kind, RequestKind::InitProducerId { .. }) =>
            {
                self.fail_fatal(&request, error.clone(), outbox);
            }
            "UNKNOWN_PRODUCER_ID" if !matches!(request.kind, RequestKind::InitProducerId { .. }) => {
                self.needs_bump |= self.needs_client_epoch_bump();
                self.fail_abortable(&request, error.clone(), outbox);
            }
            _ => self.fail_fatal(&request, kafka(format!("{unexpected}{}", error.message)), outbox),
        }
    }

    /// A handler's `abortableError`. An abortable error during an abort is fatal, because aborting again would loop.
    fn fail_abortable(&mut self, request: &Request, error: KafkaError, outbox: &mut Outbox) {
        let aborts = self.state == ClientState::AbortingTransaction;
        if aborts && error.exception == "TransactionAbortableException" {
            return self.fail_fatal(request, kafka("Failed to abort transaction").caused_by(error), outbox);
        }
        self.settle(request.waiter, Err(error.clone()));
        // On the sender thread, an invalid transition has already put the producer in the fatal state.
        self.abortable(error, Thread::Sender, outbox).ok();
    }

    /// `fatalError` of a handler.
    fn fail_fatal(&mut self, request: &Request, error: KafkaError, outbox: &mut Outbox) {
        self.settle(request.waiter, Err(error.clone()));
        self.fatal(error, outbox);
    }
}

/// Whether this error decides the whole AddPartitionsToTxn response, regardless of the other partitions.
fn is_named(error: &KafkaError) -> bool {
    const NAMED: [&str; 9] = [
        "NOT_COORDINATOR",
        "COORDINATOR_NOT_AVAILABLE",
        "INVALID_PRODUCER_EPOCH",
        "PRODUCER_FENCED",
        "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
        "INVALID_TXN_STATE",
        "INVALID_PRODUCER_ID_MAPPING",
        "UNKNOWN_PRODUCER_ID",
        "TRANSACTION_ABORTABLE",
    ];
    NAMED.contains(&error.error.as_str()) || failures::is_retriable(error)
}

/// `Errors.PRODUCER_FENCED.exception()`. Older coordinators return INVALID_PRODUCER_EPOCH instead.
fn fenced() -> KafkaError {
    let text = "There is a newer producer with the same transactionalId which fences the current one.";
    KafkaError::new("PRODUCER_FENCED", "ProducerFencedException", text)
}
