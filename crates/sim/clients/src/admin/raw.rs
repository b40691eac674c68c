//! Raw protocol requests of a chosen version, sent directly to a coordinator or leader.
//!
//! Kafka has no such client. This one looks up the destination, sends the request once, and returns the response
//! unchanged. The calls of Kafka's Admin client are in `admin.rs`.

use std::rc::Rc;

use protocol::command::RawRequest;
use protocol::error::KafkaError;
use protocol::event::Api;
use protocol::ids::{Name, Target, TopicPartition};
use protocol::message::{
    AddPartitionsToTxn, CoordinatorKind, EndTxn, FindCoordinator, InitProducerId, PartitionResults, Payload,
    ProducerIdentity,
};
use protocol::time::Duration;
use runtime::outbox::Outbox;

use super::raw_leader::leader_wanted;
use super::{Admin, CallKind, Sent};

/// `transaction.timeout.ms`.
const TIMEOUT: Duration = Duration::from_secs(60);

impl Admin {
    /// Sends a request for a command.
    pub fn raw_request(&mut self, request: RawRequest, command: u64, outbox: &mut Outbox) {
        self.call(CallKind::Raw(request), command, outbox);
    }

    /// Looks up the request's leader or coordinator.
    pub(super) fn advance_raw(&mut self, command: u64, outbox: &mut Outbox) {
        let CallKind::Raw(request) = &self.calls[&command].request else { return };
        if leader_wanted(request).is_some() {
            let payload = Payload::Metadata { creates: Vec::new(), sender: Target::Admin };
            return self.send_to_any(command, Sent::Metadata, Api::Metadata, payload, outbox);
        }
        match transactional_id(request) {
            Some(id) => {
                let key = Name::from(id);
                let requested = FindCoordinator { kind: CoordinatorKind::Transaction, key, sender: Target::Admin };
                let payload = Payload::FindCoordinator(requested);
                self.send_to_any(command, Sent::Finding, Api::FindCoordinator, payload, outbox);
            }
            None => {
                let (api, payload) = wire(request);
                self.send_to_any(command, Sent::Coordinator, api, payload, outbox);
            }
        }
    }

    /// Handles a FindCoordinator response.
    pub fn coordinator_response(&mut self, request: u64, result: &Result<u32, KafkaError>, outbox: &mut Outbox) {
        let Some((command, sent)) = self.take(request) else { return };
        self.responded(sent);
        let (api, payload) = match &self.calls[&command].request {
            CallKind::Raw(raw) => wire(raw),
            CallKind::Group(requested) => super::groups::wire(requested),
            CallKind::Admin(_) => return,
        };
        let coordinator = result.as_ref().ok().copied();
        match coordinator.filter(|id| self.connections.may_send(*id, outbox.now())) {
            Some(id) => {
                self.send(command, Sent::Coordinator(id), api, payload, outbox);
            }
            None => self.try_later(command, outbox),
        }
    }

    /// Handles a coordinator's response, which may include a producer id and epoch.
    pub fn raw_response(
        &mut self,
        request: u64,
        result: Result<Option<ProducerIdentity>, KafkaError>,
        outbox: &mut Outbox,
    ) {
        let Some((command, sent)) = self.take(request) else { return };
        self.responded(sent);
        if result.as_ref().err().is_some_and(is_elsewhere) {
            self.try_later(command, outbox);
            return;
        }
        self.calls.remove(&command);
        outbox.finish_request(command, result);
    }

    /// Handles a coordinator's response that has a result for each partition.
    pub fn raw_partitions_response(&mut self, request: u64, results: &PartitionResults, outbox: &mut Outbox) {
        let error = results.iter().find_map(|(_, result)| result.as_ref().err().cloned());
        self.raw_response(request, error.map_or(Ok(None), Err), outbox);
    }
}

/// Whether the coordinator has moved or is not ready.
fn is_elsewhere(error: &KafkaError) -> bool {
    let names = ["NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS"];
    names.contains(&error.error.as_str())
}

/// The transactional id that determines the request's coordinator, if any.
fn transactional_id(request: &RawRequest) -> Option<&str> {
    match request {
        RawRequest::InitProducerId { transactional_id, .. } => transactional_id.as_deref(),
        RawRequest::AddPartitionsToTxn { transactional_id, .. } | RawRequest::EndTxn { transactional_id, .. } => {
            Some(transactional_id)
        }
        RawRequest::Produce { .. } | RawRequest::AbortPartition { .. } => None,
    }
}

/// The request as it is sent.
fn wire(request: &RawRequest) -> (Api, Payload) {
    let sender = Target::Admin;
    let identity = |producer_id: &u64, epoch: &u16| ProducerIdentity { producer_id: *producer_id, epoch: *epoch };
    match request {
        RawRequest::InitProducerId {
            transactional_id,
            timeout_ms,
            producer_id,
            epoch,
            enable_2pc,
            keep_prepared_txn,
        } => {
            let millis = |millis: i32| Duration::from_millis(u64::try_from(millis).unwrap_or(0));
            let expected = producer_id.as_ref().zip(epoch.as_ref()).map(|(id, epoch)| identity(id, epoch));
            let requested = InitProducerId {
                transactional_id: transactional_id.as_deref().map(Name::from),
                timeout: timeout_ms.map_or(TIMEOUT, millis),
                expected,
                keep_prepared: *keep_prepared_txn,
                enable_two_phase_commit: *enable_2pc,
                sender,
            };
            (Api::InitProducerId, Payload::InitProducerId(requested))
        }
        RawRequest::AddPartitionsToTxn { transactional_id, producer_id, epoch, partition, api_version } => {
            let partition = TopicPartition { topic: partition.topic.as_str().into(), partition: partition.partition };
            let requested = AddPartitionsToTxn {
                transactional_id: transactional_id.as_str().into(),
                identity: identity(producer_id, epoch),
                partitions: vec![partition],
                is_verify_only: false,
                version: *api_version,
                sender,
            };
            (Api::AddPartitionsToTxn, Payload::AddPartitionsToTxn(requested))
        }
        RawRequest::EndTxn { transactional_id, producer_id, epoch, end, api_version } => {
            let requested = EndTxn {
                transactional_id: Rc::from(transactional_id.as_str()),
                identity: identity(producer_id, epoch),
                end: *end,
                version: *api_version,
                sender,
            };
            (Api::EndTxn, Payload::EndTxn(requested))
        }
        _ => unreachable!("any other request goes to a partition's leader"),
    }
}

/// The request's name in timeout messages.
pub(super) fn call_name(request: &RawRequest) -> &'static str {
    match request {
        RawRequest::InitProducerId { .. } => "initProducerId",
        RawRequest::AddPartitionsToTxn { .. } => "addPartitionsToTxn",
        RawRequest::EndTxn { .. } => "endTxn",
        RawRequest::Produce { .. } => "produce",
        RawRequest::AbortPartition { .. } => "abortTransaction",
    }
}
