//! TxnOffsetCommit: offsets that take effect when their transaction commits.
//!
//! Follows `GroupCoordinatorService.commitTransactionalOffsets` and `OffsetMetadataManager` of Kafka 4.3.1.
//! `coordinator::groups::offset_state` replays the records.

use std::rc::Rc;

use coordinator::groups::records::record;
use coordinator::groups::serving::check_transactional;
use coordinator::requester::Requester;
use protocol::batch::ProducerStamp;
use protocol::error::KafkaError;
use protocol::event::MessageView;
use protocol::ids::TopicPartition;
use protocol::message::{ClusterImage, PartitionResults, Payload, TxnOffsetCommit};
use protocol::record::internal::{InternalRecord, OffsetRecord};
use protocol::time::Duration;
use replication::context::Context;
use replication::replica_manager::ReplicaManager;
use replication::responses::{client_error, send_response};
use runtime::outbox::Outbox;

use super::writing::{Append, Appending};
use super::{GroupCoordinator, group_partition, offsets_partition};
use crate::add_partitions_manager::Verification;

/// From this version of TxnOffsetCommit on the coordinator adds its partition to the transaction itself.
const ADDS_PARTITION: u16 = 5;
/// `offsets.commit.timeout.ms`.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(5);

impl GroupCoordinator {
    /// TxnOffsetCommit: the transaction is verified first, then the group, then offsets are written. Returns the
    /// verification to wait for, if one is needed.
    pub fn commit_offsets(
        &mut self,
        message: &Rc<MessageView>,
        request: &TxnOffsetCommit,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> Option<Verification> {
        let requester = Requester { message: Rc::clone(message), sender: request.sender };
        let number = match self.coordinated(&request.group, cx) {
            Ok(number) => number,
            Err(error) => {
                respond_with_error(&requester, request, &error, outbox);
                return None;
            }
        };
        let id = message.id;
        self.held.insert(id, (requester, request.clone()));
        let is_added = request.version >= ADDS_PARTITION;
        let partition = offsets_partition(number);
        let identity = request.identity;
        let stamp = ProducerStamp { producer_id: identity.producer_id, epoch: identity.epoch, base_sequence: -1 };
        let needs_coordinator = cx.config.verifies_partitions || is_added;
        let guard = if needs_coordinator { replicas.start_verification(&partition, stamp, is_added) } else { None };
        let Some(guard) = guard else {
            self.offsets_verified(id, Ok(None), replicas, cx, outbox);
            return None;
        };
        self.guards.insert(id, guard);
        let (transactional_id, partitions) = (Rc::clone(&request.transactional_id), vec![partition]);
        Some(Verification { request: id, transactional_id, identity, partitions, is_verify_only: !is_added })
    }

    /// Resumes a TxnOffsetCommit with its verification result: an error, or the guard for the append.
    fn offsets_verified(
        &mut self,
        id: u64,
        verified: Result<Option<u64>, KafkaError>,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Some((requester, request)) = self.held.remove(&id) else { return };
        let number = group_partition(&request.group, cx);
        let written = verified
            .and_then(|guard| self.check_group(number, &request).map(|()| guard))
            .map_err(|error| client_error(&error));
        let guard = match written {
            Ok(guard) => guard,
            Err(error) => return respond_with_error(&requester, &request, &error, outbox),
        };
        let known: Vec<_> = request.offsets.iter().filter(|(partition, _)| cx.image.has_partition(partition)).collect();
        if known.is_empty() {
            return respond_with_results(&requester, results(&cx.image, &request, &Ok(())), outbox);
        }
        let mut records = Vec::new();
        for (partition, offset) in known {
            let writer = replicas.next_writer(outbox.now(), cx);
            let content = OffsetRecord {
                group: Rc::clone(&request.group),
                partition: partition.clone(),
                offset: *offset,
                leader_epoch: None,
            };
            records.push(record(InternalRecord::Offset(content), writer));
        }
        let stamp = ProducerStamp {
            producer_id: request.identity.producer_id,
            epoch: request.identity.epoch,
            base_sequence: -1,
        };
        let ticket = replicas.next_ticket();
        let deadline = outbox.now() + COMMIT_TIMEOUT;
        let log = offsets_partition(number);
        let appended = replicas.append_internal(&log, records, Some((stamp, guard)), ticket, self, cx, outbox);
        let what = Appending::Offsets { requester, request };
        self.appends.insert(ticket, Append { partition: number, what });
        replicas.track_append(ticket, log, deadline, appended.err(), cx, outbox);
    }

    /// `validateTransactionalOffsetCommit`.
    fn check_group(&self, partition: u32, request: &TxnOffsetCommit) -> Result<(), KafkaError> {
        let Some(own) = self.partitions.get(&partition) else {
            return Err(KafkaError::protocol("NOT_COORDINATOR"));
        };
        let (generation, member) =
            request.member.as_ref().map_or((-1, ""), |(generation, member)| (*generation, &**member));
        let group = own.groups.get(&request.group).map(|group| &**group);
        check_transactional(group, member, generation, &request.offsets)
    }

    /// Handles the transaction coordinator's response for a TxnOffsetCommit.
    pub fn finish_verification(
        &mut self,
        request: u64,
        errors: &[(TopicPartition, String)],
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Some(guard) = self.guards.remove(&request) else { return };
        // TxnOffsetCommit clients understand these errors. A fenced epoch is mapped as for Produce.
        let mapped = |error: &str| match error {
            "PRODUCER_FENCED" => KafkaError::protocol("INVALID_PRODUCER_EPOCH"),
            "CLUSTER_AUTHORIZATION_FAILED" => KafkaError::protocol("INVALID_TXN_STATE"),
            other => KafkaError::protocol(other),
        };
        let verified = errors.first().map_or(Ok(Some(guard)), |(_, error)| Err(mapped(error)));
        self.offsets_verified(request, verified, replicas, cx, outbox);
    }
}

/// Responds once the offsets are replicated or their write has failed.
pub(super) fn offsets_settled(
    requester: &Requester,
    request: &TxnOffsetCommit,
    error: Option<&KafkaError>,
    cx: &Context,
    outbox: &mut Outbox,
) {
    let result = error.map_or(Ok(()), |error| Err(client_error(error)));
    respond_with_results(requester, results(&cx.image, request, &result), outbox);
}

/// The result for each partition. Unknown partitions fail individually.
fn results(image: &ClusterImage, request: &TxnOffsetCommit, result: &Result<(), KafkaError>) -> PartitionResults {
    let of = |(partition, _): &(TopicPartition, u64)| {
        let unknown = || KafkaError::protocol("UNKNOWN_TOPIC_OR_PARTITION");
        let result = if image.has_partition(partition) { result.clone() } else { Err(unknown()) };
        (partition.clone(), result)
    };
    request.offsets.iter().map(of).collect()
}

fn respond_with_error(requester: &Requester, request: &TxnOffsetCommit, error: &KafkaError, outbox: &mut Outbox) {
    let results = request.offsets.iter().map(|(partition, _)| (partition.clone(), Err(error.clone()))).collect();
    respond_with_results(requester, results, outbox);
}

fn respond_with_results(requester: &Requester, results: PartitionResults, outbox: &mut Outbox) {
    let error = results.iter().find_map(|(_, result)| result.as_ref().err().cloned());
    let payload = Payload::TxnOffsetCommitResponse { request: requester.message.id, results };
    send_response(requester, payload, error, outbox);
}
