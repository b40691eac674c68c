//! InitProducerId, AddPartitionsToTxn and AddOffsetsToTxn.
//!
//! Follows `TransactionCoordinator` and `KafkaApis` of Kafka 4.3.1. `coordinator::transactions::decision` has the
//! rules.

use std::rc::Rc;

use coordinator::requester::Requester;
use coordinator::transactions::decision;
use coordinator::transactions::decision::{Decision, End};
use coordinator::transactions::metadata::{NO_TIMEOUT, TransactionMetadata};
use coordinator::transactions::refusals::Refusal;
use protocol::error::KafkaError;
use protocol::event::{EventKind, MessageView};
use protocol::ids::{Name, TopicPartition};
use protocol::internal_partition::partition_for;
use protocol::message::{AddOffsetsToTxn, AddPartitionsToTxn, InitProducerId, Payload, ProducerIdentity};
use protocol::time::Duration;
use protocol::topic_names::CONSUMER_OFFSETS;
use protocol::transaction::{MarkerKind, TransactionEvent};
use replication::context::{Context, partition_count};
use replication::replica_manager::ReplicaManager;
use replication::responses::send_response;
use runtime::outbox::Outbox;

use super::end::{Ending, Waiting};
use super::writing::Then;
use super::{Place, TransactionCoordinator, partition_of};

/// From this AddPartitionsToTxn version, the sender is a partition leader.
const ADDED_BY_LEADERS: u16 = 4;

/// Partitions that a producer adds to its transaction.
struct Addition<'a> {
    id: &'a Name,
    identity: ProducerIdentity,
    partitions: &'a [TopicPartition],
    /// The transaction version that the request implies.
    version: u16,
}

impl TransactionCoordinator {
    pub fn init_producer_id(
        &mut self,
        message: &Rc<MessageView>,
        request: &InitProducerId,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let requester = Requester { message: Rc::clone(message), sender: request.sender };
        let Some(id) = &request.transactional_id else {
            let identity = ProducerIdentity { producer_id: outbox.allocate_producer_id(), epoch: 0 };
            return respond_with_identity(&requester, Ok(identity), outbox);
        };
        let timeout = if request.enable_two_phase_commit { NO_TIMEOUT } else { request.timeout };
        if let Err(refusal) = check_init(id, request, cx) {
            return respond_with_identity(&requester, Err(refusal), outbox);
        }
        let partition = partition_of(id, cx);
        let (now, expected) = (outbox.now(), request.expected);
        let epoch = match self.known(partition, id, timeout, outbox) {
            Ok(epoch) => epoch,
            Err(refusal) => return respond_with_identity(&requester, Err(refusal), outbox),
        };
        let known = self.find_in_epoch(partition, id, epoch).expect("it is known by now");
        let current = known.epoch;
        match decision::init(known, timeout, expected, now, || outbox.allocate_producer_id()) {
            Decision::Write(step) => {
                self.write_step(Place { id, partition, epoch }, step, Then::Identity(requester), replicas, cx, outbox)
            }
            Decision::Fence(identity) => {
                let (version, waiting) = (cx.transaction_version, Waiting::Init(requester));
                let end = End { identity, end: MarkerKind::Abort, is_from_client: false, version };
                self.end_transaction(id, Ending { request: end, is_fence: false, waiting }, replicas, cx, outbox);
            }
            Decision::Refuse(refusal) => {
                if let Some(identity) = expected {
                    emit_fenced(id, identity, current, refusal, cx, outbox);
                }
                respond_with_identity(&requester, Err(refusal), outbox);
            }
            Decision::Done => unreachable!("an instance that starts always changes something"),
        }
    }

    /// Creates the id's metadata if necessary, and returns the coordinator epoch.
    fn known(&mut self, partition: u32, id: &Name, timeout: Duration, outbox: &mut Outbox) -> Result<u32, Refusal> {
        if let Some((epoch, _)) = self.find(partition, id)? {
            return Ok(epoch);
        }
        let new = TransactionMetadata::new(Rc::clone(id), outbox.allocate_producer_id(), timeout, outbox.now());
        let coordinated = self.partitions.get_mut(&partition).ok_or(Refusal::NotCoordinator)?;
        let ids = coordinated.ids.as_mut().ok_or(Refusal::LoadInProgress)?;
        ids.insert(Rc::clone(id), Rc::new(new));
        Ok(coordinated.epoch)
    }

    /// AddPartitionsToTxn, by a client or by a partition's leader.
    pub fn add_partitions(
        &mut self,
        message: &Rc<MessageView>,
        request: &AddPartitionsToTxn,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let requester = Requester { message: Rc::clone(message), sender: request.sender };
        let (id, partitions, identity) = (&request.transactional_id, &request.partitions, request.identity);
        if request.is_verify_only {
            let results = self.verify_partitions(id, identity, partitions, cx);
            return send_partition_results(&requester, results, outbox);
        }
        let image = &cx.image;
        let exists = |partition: &TopicPartition| {
            let topic = image.topics.get(&partition.topic);
            topic.is_some_and(|topic| topic.partitions.len() > partition.partition as usize)
        };
        if !partitions.iter().all(exists) {
            let result = |partition: &TopicPartition| {
                let refusal = if exists(partition) { Refusal::NotAttempted } else { Refusal::UnknownPartition };
                (partition.clone(), Err(refusal.error()))
            };
            return send_partition_results(&requester, partitions.iter().map(result).collect(), outbox);
        }
        let version = if request.version >= ADDED_BY_LEADERS { 2 } else { 0 };
        let then = Then::Partitions(requester, partitions.clone());
        self.add(Addition { id, identity, partitions, version }, then, replicas, cx, outbox);
    }

    /// AddOffsetsToTxn: adds the group's partition of `__consumer_offsets` to the transaction.
    pub fn add_offsets(
        &mut self,
        message: &Rc<MessageView>,
        request: &AddOffsetsToTxn,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let requester = Requester { message: Rc::clone(message), sender: request.sender };
        let then = Then::Offsets(requester);
        // The client finds the group's coordinator first, which creates the topic.
        let count = partition_count(&cx.image, CONSUMER_OFFSETS).unwrap_or(cx.config.offsets_partitions);
        let partition = partition_for(&request.group, count);
        let partitions = [TopicPartition { topic: CONSUMER_OFFSETS.into(), partition }];
        let addition =
            Addition { id: &request.transactional_id, identity: request.identity, partitions: &partitions, version: 0 };
        self.add(addition, then, replicas, cx, outbox);
    }

    /// The coordinator's epoch for an id that exists.
    pub(super) fn epoch_of(&self, partition: u32, id: &Name) -> Result<u32, Refusal> {
        if id.is_empty() {
            return Err(Refusal::InvalidRequest);
        }
        let found = self.find(partition, id)?;
        found.map(|(epoch, _)| epoch).ok_or(Refusal::InvalidProducerIdMapping)
    }

    fn add(
        &mut self,
        addition: Addition,
        then: Then,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Addition { id, identity, partitions, version } = addition;
        let partition = partition_of(id, cx);
        let now = outbox.now();
        let epoch = match self.epoch_of(partition, id) {
            Ok(epoch) => epoch,
            Err(refusal) => return respond_to_add(then, Err(refusal), outbox),
        };
        let known = self.find_in_epoch(partition, id, epoch).expect("it was just there");
        let current = known.epoch;
        match decision::add_partitions(known, identity, partitions, version, now) {
            Decision::Write(step) => self.write_step(Place { id, partition, epoch }, step, then, replicas, cx, outbox),
            Decision::Refuse(refusal) => {
                emit_fenced(id, identity, current, refusal, cx, outbox);
                respond_to_add(then, Err(refusal), outbox);
            }
            Decision::Done | Decision::Fence(_) => respond_to_add(then, Ok(()), outbox),
        }
    }

    /// `handleVerifyPartitionsInTransaction`. Ignores pending transitions, because the leader checks again on append.
    fn verify_partitions(
        &self,
        id: &Name,
        identity: ProducerIdentity,
        partitions: &[TopicPartition],
        cx: &Context,
    ) -> Vec<(TopicPartition, Result<(), KafkaError>)> {
        let found = match self.find(partition_of(id, cx), id) {
            Ok(found) => found.map(|(_, known)| known).ok_or(Refusal::InvalidProducerIdMapping),
            Err(refusal) => Err(refusal),
        };
        let found = found.and_then(|known| decision::check_identity(known, identity).map_or(Ok(known), Err));
        let result = |partition: &TopicPartition| match found {
            Ok(known) if known.partitions.contains(partition) => Ok(()),
            Ok(_) => Err(Refusal::TransactionAbortable.error()),
            Err(refusal) => Err(refusal.error()),
        };
        partitions.iter().map(|partition| (partition.clone(), result(partition))).collect()
    }
}

/// Validates InitProducerId before the id is looked up.
fn check_init(id: &str, request: &InitProducerId, cx: &Context) -> Result<(), Refusal> {
    let max = cx.config.transaction_timeout_max;
    if id.is_empty() {
        Err(Refusal::InvalidRequest)
    } else if request.enable_two_phase_commit && !cx.config.has_two_phase_commit {
        Err(Refusal::NotAuthorized)
    } else if request.keep_prepared {
        Err(Refusal::UnsupportedVersion)
    } else if !request.enable_two_phase_commit && (request.timeout == Duration::ZERO || request.timeout > max) {
        Err(Refusal::InvalidTimeout)
    } else {
        Ok(())
    }
}

fn respond_to_add(then: Then, result: Result<(), Refusal>, outbox: &mut Outbox) {
    match then {
        Then::Partitions(requester, partitions) => respond_to_add_partitions(&requester, &partitions, result, outbox),
        Then::Offsets(requester) => respond_to_add_offsets(&requester, result, outbox),
        _ => unreachable!("no other request adds anything"),
    }
}

pub(super) fn respond_with_identity(
    requester: &Requester,
    result: Result<ProducerIdentity, Refusal>,
    outbox: &mut Outbox,
) {
    let result = result.map_err(Refusal::error);
    let error = result.as_ref().err().cloned();
    let payload = Payload::InitProducerIdResponse { request: requester.message.id, result };
    send_response(requester, payload, error, outbox);
}

pub(super) fn respond_to_add_partitions(
    requester: &Requester,
    partitions: &[TopicPartition],
    result: Result<(), Refusal>,
    outbox: &mut Outbox,
) {
    let result = result.map_err(|refusal| error_for(requester, refusal));
    let results = partitions.iter().map(|partition| (partition.clone(), result.clone())).collect();
    send_partition_results(requester, results, outbox);
}

pub(super) fn respond_to_add_offsets(requester: &Requester, result: Result<(), Refusal>, outbox: &mut Outbox) {
    let result = result.map_err(|refusal| error_for(requester, refusal));
    let error = result.as_ref().err().cloned();
    let payload = Payload::AddOffsetsToTxnResponse { request: requester.message.id, result };
    send_response(requester, payload, error, outbox);
}

/// Emits `ProducerFenced` if that is why the request was rejected.
pub(super) fn emit_fenced(
    id: &Name,
    identity: ProducerIdentity,
    current: Option<u16>,
    refusal: Refusal,
    cx: &Context,
    outbox: &mut Outbox,
) {
    if refusal == Refusal::ProducerFenced {
        outbox.emit(EventKind::Transaction(TransactionEvent::ProducerFenced {
            broker: cx.id,
            transactional_id: Some(Rc::clone(id)),
            producer_id: identity.producer_id,
            epoch: identity.epoch,
            current: current.unwrap_or(0),
        }));
    }
}

fn send_partition_results(
    requester: &Requester,
    results: Vec<(TopicPartition, Result<(), KafkaError>)>,
    outbox: &mut Outbox,
) {
    let error = results.iter().find_map(|(_, result)| result.as_ref().err().cloned());
    let payload = Payload::AddPartitionsToTxnResponse { request: requester.message.id, results };
    send_response(requester, payload, error, outbox);
}

/// The first versions of AddPartitionsToTxn, AddOffsetsToTxn and EndTxn do not know PRODUCER_FENCED.
const KNOWS_FENCED: u16 = 2;

/// Maps an error to one that the request's version supports.
pub(super) fn error_for(requester: &Requester, refusal: Refusal) -> KafkaError {
    match (refusal, requester.message.version) {
        (Refusal::ProducerFenced, Some(version)) if version < KNOWS_FENCED => {
            KafkaError::protocol("INVALID_PRODUCER_EPOCH")
        }
        _ => refusal.error(),
    }
}
