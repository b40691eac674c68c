//! Handles Produce responses and their errors.
//!
//! Follows `rd_kafka_handle_Produce_error` and `rd_kafka_handle_idempotent_Produce_error` of librdkafka 2.16.0. A batch
//! that is too large is not split.

use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::{EventKind, RefreshReason};
use protocol::message::{AppendError, ProduceResult};
use runtime::outbox::Outbox;

use super::{Context, InFlight, Sender};
use crate::librdkafka::errors;
use crate::producer::failures;
use crate::producer::librdkafka::eos::Eos;
use crate::producer::librdkafka::message::{Key, Message};

/// Errors after which the leader is looked up again.
const REFRESHES: [&str; 8] = [
    "_TRANSPORT",
    "UNKNOWN_TOPIC_OR_PART",
    "NOT_LEADER_FOR_PARTITION",
    "LEADER_NOT_AVAILABLE",
    "REPLICA_NOT_AVAILABLE",
    "KAFKA_STORAGE_ERROR",
    "FENCED_LEADER_EPOCH",
    "UNKNOWN_LEADER_EPOCH",
];
/// The other retriable errors.
const RETRIES: [&str; 6] = [
    "_TIMED_OUT",
    "REQUEST_TIMED_OUT",
    "NOT_ENOUGH_REPLICAS",
    "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
    "INVALID_MSG",
    "BROKER_NOT_AVAILABLE",
];

impl Sender {
    /// Returns false if the response is stale.
    pub fn produce_response(
        &mut self,
        request: u64,
        results: &[ProduceResult],
        context: &mut Context,
        outbox: &mut Outbox,
    ) -> bool {
        let Some(in_flight) = self.requests.remove(request) else { return false };
        context.network.brokers.responded(in_flight.broker);
        if let Some(result) = results.first() {
            self.settle(in_flight, result.clone(), context, outbox);
        }
        true
    }

    /// Fails the requests in flight to a broker. `is_read` means that the broker may still read some of them.
    pub fn lose_connection(
        &mut self,
        broker: u32,
        reason: &str,
        is_read: bool,
        context: &mut Context,
        outbox: &mut Outbox,
    ) {
        let lost = self.requests.ids_at(broker);
        let unread: &[u64] = if is_read { &lost } else { &[] };
        context.network.brokers.broke(broker, unread, outbox.next_message_id(), outbox.now());
        context.query.lost(broker);
        context.eos.connection_lost(broker, outbox.now());
        let error = KafkaError::new(reason, "", errors::text(reason));
        for id in lost {
            let request = self.requests.remove(id).expect("it was just listed");
            self.settle(request, Err(error.clone().into()), context, outbox);
        }
    }

    /// Completes a request.
    pub(super) fn settle(
        &mut self,
        request: InFlight,
        result: ProduceResult,
        context: &mut Context,
        outbox: &mut Outbox,
    ) {
        if let Some((in_flight, _)) = context.topics.progress_mut(&request.key) {
            *in_flight -= 1;
        }
        match result {
            Ok(base_offset) => self.written(request, base_offset, context, outbox),
            // The batch is in the log, but the broker no longer knows its offset.
            Err(failed) if failed.error.error == "DUPLICATE_SEQUENCE_NUMBER" => {
                self.written(request, None, context, outbox)
            }
            Err(failed) => self.refused(request, &failed, context, outbox),
        }
    }

    fn written(&mut self, request: InFlight, base_offset: Option<u64>, context: &mut Context, outbox: &mut Outbox) {
        let next = request.first + request.view.records.len() as u64;
        if let Some((_, Some(numbering))) = context.topics.progress_mut(&request.key)
            && request.stamp.is_some_and(|stamp| stamp.epoch == numbering.identity.epoch)
        {
            numbering.next_ack = numbering.next_ack.max(next);
        }
        context.reports.written(request, base_offset, outbox);
    }

    fn refused(&mut self, request: InFlight, failed: &AppendError, context: &mut Context, outbox: &mut Outbox) {
        let error = errors::of_broker(&failed.error);
        let name = error.error.as_str();
        if REFRESHES.contains(&name) {
            context.query.want(RefreshReason::Error);
        }
        if name == "OUT_OF_ORDER_SEQUENCE_NUMBER" && request.stamp.is_some() {
            self.out_of_order(request, error, context, outbox);
        } else if REFRESHES.contains(&name) || RETRIES.contains(&name) {
            self.retry(request, error, context, outbox);
        } else {
            self.lost_for_good(request, &error, failed, context, outbox);
        }
    }

    /// Re-enqueues the messages, and fails those that have no retries left.
    fn retry(&mut self, request: InFlight, error: KafkaError, context: &mut Context, outbox: &mut Outbox) {
        let settings = &self.plan.settings;
        let backoff = settings.retry_backoff();
        let retries_max = settings.retries;
        let (again, over): (Vec<_>, Vec<_>) =
            request.messages.into_iter().partition(|message| message.retries < retries_max);
        if !again.is_empty() {
            let retries = again.first().map_or(0, |message| message.retries);
            let not_before = outbox.now() + backoff.pause(retries, &mut self.jitter);
            let again =
                again.into_iter().map(|message| Message { retries: message.retries + 1, not_before, ..message });
            let again: Vec<_> = again.collect();
            outbox.emit(EventKind::BatchRetried {
                producer: Rc::clone(&self.plan.name),
                batch: request.view,
                error: error.clone().into(),
            });
            match context.topics.partition_mut(&request.key) {
                Some(partition) => {
                    partition.sending_to = None;
                    partition.queue.put_back(again);
                }
                None => context.reports.failed(again, Some(&request.key), &errors::plain("_UNKNOWN_PARTITION"), outbox),
            }
        }
        if !over.is_empty() {
            let reported = if error.error == "_TIMED_OUT" { errors::plain("_MSG_TIMED_OUT") } else { error };
            self.gap(&request.key, over.len(), request.broker, request.stamp, &reported, context.eos);
            context.reports.failed(over, Some(&request.key), &reported, outbox);
        }
    }

    fn lost_for_good(
        &mut self,
        request: InFlight,
        error: &KafkaError,
        failed: &AppendError,
        context: &mut Context,
        outbox: &mut Outbox,
    ) {
        if !request.messages.is_empty() {
            self.gap(&request.key, request.messages.len(), request.broker, request.stamp, error, context.eos);
        }
        let of_message = |index| match failed.of_record(index) {
            Some(own) => errors::of_broker(&own),
            None if failed.records.is_empty() => error.clone(),
            None => errors::plain("_INVALID_DIFFERENT_RECORD"),
        };
        let mut messages = request.messages.into_iter();
        for (length, error) in failures::runs(failed, messages.len(), of_message) {
            context.reports.failed(messages.by_ref().take(length).collect(), Some(&request.key), &error, outbox);
        }
    }

    /// Handles the sequence gap that an idempotent producer's failed messages leave.
    fn gap(
        &self,
        key: &Key,
        count: usize,
        broker: u32,
        stamp: Option<protocol::batch::ProducerStamp>,
        error: &KafkaError,
        eos: &mut Eos,
    ) {
        let Some(stamp) = stamp else { return };
        let what = format!(
            "ProduceRequest for {} [{}] with {count} message(s) failed: {} (broker {broker} PID{{Id:{},Epoch:{}}}, base \
             seq {})",
            key.0, key.1, error.message, stamp.producer_id, stamp.epoch, stamp.base_sequence
        );
        let is_fenced = matches!(error.error.as_str(), "INVALID_PRODUCER_EPOCH" | "PRODUCER_FENCED");
        if eos.txn.is_some() && is_fenced {
            let text = format!("{what}: transactional producer fenced by newer producer instance");
            eos.raise_fatal(errors::with_message("_FENCED", text));
        } else if let Some(txn) = &mut eos.txn {
            txn.raise_abortable(
                errors::with_message(&error.error, format!("{what}: current transaction must be aborted")),
                false,
                &mut eos.errors,
            );
        } else if self.settings.is_gapless {
            let text = format!("{what}: unable to satisfy gap-less guarantee");
            eos.raise_fatal(errors::with_message("_GAPLESS_GUARANTEE", text));
        } else {
            eos.drain(&error.error, "message sequence gap".to_string());
        }
    }

    /// A batch after a gap is retried with the next epoch. If the broker should have expected this batch, the client
    /// and the broker are out of sync, which is fatal.
    fn out_of_order(&mut self, request: InFlight, error: KafkaError, context: &mut Context, outbox: &mut Outbox) {
        let next_ack =
            context.topics.partition_mut(&request.key).and_then(|partition| partition.numbering).map(|it| it.next_ack);
        if next_ack.is_none_or(|next| request.first > next) {
            context.eos.drain(&error.error, "skipped sequence numbers".to_string());
            let again = request.messages.into_iter().map(|message| Message { batch_end: None, ..message });
            let again: Vec<_> = again.collect();
            outbox.emit(EventKind::BatchRetried {
                producer: Rc::clone(&self.plan.name),
                batch: request.view,
                error: error.into(),
            });
            match context.topics.partition_mut(&request.key) {
                Some(partition) => partition.queue.put_back(again),
                None => context.reports.failed(again, Some(&request.key), &errors::plain("_UNKNOWN_PARTITION"), outbox),
            }
            return;
        }
        // Simplified: the sequence desynchronization error omits the partition's last error and its age, which
        // librdkafka includes.
        let text = format!(
            "ProduceRequest for {} [{}] with {} message(s) failed due to sequence desynchronization with broker {}",
            request.key.0,
            request.key.1,
            request.messages.len(),
            request.broker
        );
        context.eos.raise_fatal(errors::with_message(&error.error, text));
        context.reports.failed(request.messages, Some(&request.key), &error, outbox);
    }
}
