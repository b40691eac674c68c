//! Appends at the leader, and the start of transaction verification.
//!
//! Follows `ReplicaManager.appendRecords` of Kafka 4.3.1. The log in `storage` checks epochs and sequence numbers, and
//! keeps the last stable offset and the index of aborted transactions.
//!
//! A leader applies the following checks in order. They follow Kafka's source from `KafkaApis` to `LogValidator` and
//! `ProducerAppendInfo`. Unless stated otherwise, they also cover coordinator records and transaction markers.
//!
//! 1. The partition exists. For a marker, it must exist on this broker (`UNKNOWN_TOPIC_OR_PARTITION`).
//! 2. The transaction coordinator confirms a new partition for transactional records or offsets.
//! 3. A producer's topic is not internal (`INVALID_TOPIC_EXCEPTION`).
//! 4. The broker is the leader (`NOT_LEADER_OR_FOLLOWER`).
//! 5. The ISR contains `min.insync.replicas` replicas or all replicas (`NOT_ENOUGH_REPLICAS`). This applies to
//!    `acks=all`, to `__transaction_state`, and to markers outside `__consumer_offsets`.
//! 6. The batch does not exceed `max.message.bytes` (`MESSAGE_TOO_LARGE`).
//! 7. Every record for a compacted topic has a key (`INVALID_RECORD`).
//! 8. A `CreateTime` timestamp is in the allowed range or is -1 (`INVALID_TIMESTAMP`).
//! 9. The batch does not exceed `segment.bytes` (`RECORD_LIST_TOO_LARGE`).
//! 10. A duplicate of one of an idempotent producer's last five batches is not appended again.
//! 11. The producer epoch is not older than the stored epoch (`INVALID_PRODUCER_EPOCH`). With transaction version 2, a
//!     marker's epoch must be newer, unless the marker is a retry.
//! 12. Transactional records and offsets belong to an open or just confirmed transaction (`INVALID_TXN_STATE`).
//! 13. An idempotent batch has the next sequence number (`OUT_OF_ORDER_SEQUENCE_NUMBER`). A new epoch starts at 0. An
//!     unknown producer may start at any number, except with transaction version 2.
//! 14. A producer with an open transaction writes only transactional batches (`INVALID_TXN_STATE`).
//! 15. A marker's coordinator epoch is not older than the stored epoch (`TRANSACTION_COORDINATOR_FENCED`).
//! 16. Check 5 still passes after replication (`NOT_ENOUGH_REPLICAS_AFTER_APPEND`).
//!
//! With `acks=0`, any error closes the connection, so later requests on that connection are lost. If the ISR is too
//! small, the records of a group or share coordinator are appended, but the request times out with
//! `COORDINATOR_NOT_AVAILABLE`. If a coordinator's record is too large, the client receives `UNKNOWN_SERVER_ERROR`. A
//! marker that is too large is not retried, so its transaction stays open.
//!
//! Simplified: a leader does not check authorization, a batch's encoding or the topic id in a request, and it never
//! recompresses a batch. Kafka performs these steps before it appends.

use std::rc::Rc;

use litemap::LiteMap;
use protocol::batch::ProducerStamp;
use protocol::error::KafkaError;
use protocol::event::{EventKind, MessageView};
use protocol::ids::TopicPartition;
use protocol::message::{Acks, AppendError, Produce, ProduceBatch, ProducerIdentity};
use protocol::topic_names::INTERNAL_TOPICS;
use protocol::transaction::TransactionEvent;
use runtime::outbox::Outbox;
use storage::Verified;

use super::delayed_produce::WaitingResponse;
use super::{PartitionListener, ReplicaManager};
use crate::context::Context;
use crate::log_manager::emit_roll;
use crate::responses::not_leader;

/// The result of transaction verification for a Produce request.
#[derive(Clone, Debug, Default)]
pub struct Verdict {
    /// The partitions that failed verification.
    pub errors: LiteMap<TopicPartition, KafkaError>,
    /// Partitions that were verified, with their guards.
    pub guards: LiteMap<TopicPartition, u64>,
}

impl ReplicaManager {
    /// Appends the batches of a Produce request whose transaction, if it has one, was verified. Returns whether
    /// all of them were accepted.
    ///
    /// Simplified: a Produce request identifies topics by name. Kafka's latest version uses topic ids, so a request for
    /// a topic that was deleted or recreated fails with `UNKNOWN_TOPIC_ID`.
    #[inline(never)]
    pub fn append_produced(
        &mut self,
        message: &Rc<MessageView>,
        produce: &Produce,
        verdict: &Verdict,
        listener: &mut dyn PartitionListener,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> bool {
        let Produce { acks, batches, sender, timeout, transactional_id, .. } = produce;
        let mut results = Vec::with_capacity(batches.len());
        let mut waiting = Vec::new();
        let mut readable = Vec::new();
        let appended_before = self.appended_count;
        for (index, batch) in (0..).zip(batches) {
            let partition = &self.replicas.interned(&batch.view.partition);
            let is_transactional = transactional_id.is_some() && batch.stamp.is_some();
            let appended = match verdict.errors.get(partition) {
                Some(error) => Err(error.clone().into()),
                None if is_internal(partition, cx) => Err(KafkaError::protocol("INVALID_TOPIC_EXCEPTION").into()),
                None => {
                    let guard = verdict.guards.get(partition).copied();
                    let verified = Verified { guard, is_demanded: cx.config.verifies_partitions };
                    self.append(batch, is_transactional.then_some(verified), *acks, cx, outbox)
                }
            };
            if let Ok((_, end)) = &appended {
                if self.advance_high_watermark(partition, listener, cx, outbox) {
                    readable.push(partition.clone());
                }
                if *acks == Acks::All && self.wait_for(partition, *end, message.id, index) {
                    waiting.push((index, partition.clone()));
                }
            }
            results.push(match appended {
                Ok((base_offset, _)) => Ok(Some(base_offset)),
                Err(failed) => Err(cx.with_current_leader(failed, partition)),
            });
        }
        if self.appended_count > appended_before {
            self.sessions.serve_followers(&self.replicas, &mut self.uplink, cx, outbox);
        }
        self.complete_fetches(&readable, listener, cx, outbox);
        let is_accepted = results.iter().all(Result::is_ok);
        if *acks != Acks::None {
            let response = WaitingResponse::Produce;
            self.respond_when_replicated(message, *sender, response, results, waiting, *timeout, cx, outbox);
        }
        is_accepted
    }

    /// Appends a batch. Returns its base offset and the offset after it.
    pub(super) fn append(
        &mut self,
        produced: &ProduceBatch,
        transactional: Option<Verified>,
        acks: Acks,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> Result<(u64, u64), AppendError> {
        let batch = &produced.view;
        let partition = &self.replicas.interned(&batch.partition);
        let Some(replica) = self.replicas.get(partition) else { return Err(cx.not_hosted(partition).into()) };
        let Some(leadership) = replica.leadership() else { return Err(not_leader().into()) };
        if acks == Acks::All && leadership.is_under_min_isr() {
            return Err(KafkaError::protocol("NOT_ENOUGH_REPLICAS").into());
        }
        self.sessions.before_append(partition, outbox.now(), &mut self.replicas, cx);
        let replica = Rc::make_mut(self.replicas.get_mut(partition).expect("it was just there"));
        let (epoch, log) = (replica.leader_epoch, &mut replica.log);
        let appended = log.append_produced(batch, produced.stamp, transactional, epoch, outbox.moment);
        let appended = appended.inspect_err(|AppendError { error, .. }| {
            if let Some(ProducerStamp { producer_id, epoch, .. }) = produced.stamp {
                self.emit_producer_fenced(partition, ProducerIdentity { producer_id, epoch }, error, cx, outbox);
            }
        })?;
        let base_offset = appended.base_offset;
        if let Some(base_offset) = appended.duplicate_of {
            outbox.emit(EventKind::DuplicateIgnored { broker: cx.id, batch: batch.clone(), base_offset });
            return Ok((base_offset, appended.last_offset + 1));
        }
        self.appended_count += 1;
        emit_roll(partition, appended.roll, cx, outbox);
        outbox.cause =
            Some(outbox.emit_with(|| EventKind::BatchAppended { broker: cx.id, batch: batch.clone(), base_offset }));
        self.sessions.mark_changed(partition, true, &self.replicas, cx, outbox);
        self.arm_isr_check(partition, cx, outbox);
        Ok((base_offset, appended.last_offset + 1))
    }

    /// Emits `ProducerFenced` if a batch or marker was rejected for a stale epoch.
    pub fn emit_producer_fenced(
        &self,
        partition: &TopicPartition,
        identity: ProducerIdentity,
        error: &KafkaError,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let log = self.replicas.get(partition).map(|replica| &replica.log);
        let known = log.and_then(|log| log.producer(identity.producer_id, outbox.now()));
        if let Some(known) = known.filter(|_| error.error == "INVALID_PRODUCER_EPOCH") {
            outbox.emit(EventKind::Transaction(TransactionEvent::ProducerFenced {
                broker: cx.id,
                transactional_id: None,
                producer_id: identity.producer_id,
                epoch: identity.epoch,
                current: known.epoch,
            }));
        }
    }

    /// Starts the verification of a producer's transaction in a log. Returns its guard, if one is needed.
    pub fn start_verification(
        &mut self,
        partition: &TopicPartition,
        stamp: ProducerStamp,
        is_added: bool,
    ) -> Option<u64> {
        Rc::make_mut(self.replicas.get_mut(partition)?).log.start_verification(stamp, is_added)
    }
}

/// Whether the partition exists and only coordinators may write records to it.
///
/// Simplified: no client can produce to an internal topic. Kafka allows it with the client id `__admin_client`.
fn is_internal(partition: &TopicPartition, cx: &Context) -> bool {
    INTERNAL_TOPICS.contains(&&*partition.topic) && cx.image.has_partition(partition)
}
