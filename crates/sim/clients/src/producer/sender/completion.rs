//! Completes batches: responses, retries, disconnects and timeouts.
//!
//! Follows `Sender.completeBatch` and `NetworkClient` of Kafka 4.3.1.
//! Simplified: after a disconnect, the producer sends its next request directly; Kafka's client first reconnects and
//! sends ApiVersions. Messages expire exactly on time; librdkafka checks once a second.

use std::rc::Rc;

use config::definitions::Dialect;
use ordering::Order;
use protocol::error::KafkaError;
use protocol::event::{BatchView, EventKind, RefreshReason};
use protocol::message::{AppendError, ProduceResult};
use protocol::time::Time;
use runtime::outbox::Outbox;

use super::Sender;
use crate::producer::accumulator::{Accumulator, Batch, Key};
use crate::producer::failures;
use crate::producer::in_flight::SentBatch;
use crate::producer::reporter::Reporter;

impl Sender {
    /// Returns false if the response is stale.
    pub fn produce_response(
        &mut self,
        request: u64,
        results: &[ProduceResult],
        accumulator: &mut Accumulator,
        reporter: &mut Reporter,
        outbox: &mut Outbox,
    ) -> bool {
        let Some(in_flight) = self.in_flight.remove(request) else { return false };
        self.client.connections.responded(in_flight.broker);
        reporter.metrics.responded(outbox.now().since(in_flight.sent), outbox.now());
        for (sent, result) in in_flight.batches.into_iter().zip(results) {
            self.complete(sent, result.clone(), accumulator, reporter, outbox);
        }
        true
    }

    /// `Sender.completeBatch`.
    pub(super) fn complete(
        &mut self,
        (key, batch, view): SentBatch,
        result: ProduceResult,
        accumulator: &mut Accumulator,
        reporter: &mut Reporter,
        outbox: &mut Outbox,
    ) {
        let AppendError { error, records, current_leader } = match result {
            Ok(base_offset) => return self.succeed((&key, &batch), &view, base_offset, accumulator, reporter, outbox),
            // The batch is in the log, but the broker no longer knows its offset.
            Err(failed) if failed.error.error == "DUPLICATE_SEQUENCE_NUMBER" => {
                return self.succeed((&key, &batch), &view, None, accumulator, reporter, outbox);
            }
            Err(failed) => failed,
        };
        if failures::is_stale_metadata(&error) {
            self.client.metadata.request(RefreshReason::Error);
        }
        // Simplified: every Java producer learns the new leader from a Produce response. Real clients older than 3.7
        // wait for a metadata refresh.
        if let Some(&(leader, epoch)) = current_leader.as_deref().filter(|_| self.plan.dialect == Dialect::Java) {
            self.client.metadata.update_leader(&key.0, key.1, leader, epoch);
            self.client.connections.begin_handshake(leader, outbox.now());
        }
        let is_too_large = error.error == "MESSAGE_TOO_LARGE" && batch.records.len() > 1;
        if is_too_large && batch.is_part && batch.clone().split(self.plan.settings.batch_size).len() == 1 {
            // Simplified: if an oversized batch cannot be split further, the producer resends it after each retry
            // backoff until it expires. Kafka's client resends the batch immediately.
            self.retry((key, batch, view), error, accumulator, reporter, outbox);
        } else if is_too_large {
            self.split((key, batch, view), error, accumulator, reporter, outbox);
        } else if self.may_retry(&key, &batch, &error, outbox.now()) {
            self.retry((key, batch, view), error, accumulator, reporter, outbox);
        } else {
            // If the retries are exhausted, the broker may or may not have accepted the sequence.
            let is_gap = batch.attempts < self.plan.settings.retries;
            let failed = AppendError { error, records, current_leader };
            self.fail_batch((&key, &batch), &failed, is_gap, accumulator, reporter, outbox);
        }
    }

    fn succeed(
        &mut self,
        (key, batch): (&Key, &Batch),
        view: &BatchView,
        base: Option<u64>,
        accumulator: &mut Accumulator,
        reporter: &mut Reporter,
        outbox: &mut Outbox,
    ) {
        if let (Some(own), Some(stamp)) = (&mut self.manager.idempotence, batch.stamp) {
            own.acknowledged(key, stamp, view.records.len() as u32);
        }
        accumulator.deallocate(Some(batch.memory));
        if !batch.records.is_empty() {
            reporter.acknowledge(view, base, outbox);
        }
    }

    fn may_retry(&mut self, key: &Key, batch: &Batch, error: &KafkaError, now: Time) -> bool {
        let settings = &self.plan.settings;
        let is_exhausted = batch.created + settings.delivery_timeout <= now || batch.attempts >= settings.retries;
        !is_exhausted && !batch.records.is_empty() && self.manager.can_retry(key, batch, error)
    }

    fn retry(
        &mut self,
        (key, mut batch, view): SentBatch,
        error: KafkaError,
        accumulator: &mut Accumulator,
        reporter: &mut Reporter,
        outbox: &mut Outbox,
    ) {
        let settings = &self.plan.settings;
        let backoff = settings.retry_backoff();
        batch.not_before = outbox.now() + backoff.pause(batch.attempts, &mut self.jitter);
        batch.attempts += 1;
        reporter.metrics.retried(batch.records.len() as u64, outbox.now());
        outbox.emit(EventKind::BatchRetried { producer: Rc::clone(&self.plan.name), batch: view, error: error.into() });
        accumulator.put_back(&key, batch);
    }

    /// Splits and re-enqueues a batch after MESSAGE_TOO_LARGE. This does not count as a retry.
    fn split(
        &mut self,
        (key, batch, view): SentBatch,
        error: KafkaError,
        accumulator: &mut Accumulator,
        reporter: &mut Reporter,
        outbox: &mut Outbox,
    ) {
        outbox.emit(EventKind::BatchRetried { producer: Rc::clone(&self.plan.name), batch: view, error: error.into() });
        reporter.metrics.split(outbox.now());
        // Split batches are allocated outside the pool.
        accumulator.deallocate(Some(batch.memory));
        let stamp = batch.stamp;
        let parts = batch.split(self.plan.settings.batch_size);
        if let (Some(own), Some(stamp)) = (&mut self.manager.idempotence, stamp) {
            own.split(&key, stamp, &parts);
        }
        for part in parts.into_iter().rev() {
            accumulator.put_back(&key, part);
        }
    }

    /// `Sender.failBatch`. A batch that expired in flight has already been reported, but has kept its buffer until now
    /// (KAFKA-19012).
    pub(super) fn fail_batch(
        &mut self,
        (key, batch): (&Key, &Batch),
        failed: &AppendError,
        is_gap: bool,
        accumulator: &mut Accumulator,
        reporter: &mut Reporter,
        outbox: &mut Outbox,
    ) {
        accumulator.deallocate(Some(batch.memory));
        if batch.records.is_empty() {
            return;
        }
        reporter.fail_batch(batch, failed, outbox);
        self.manager.handle_failed_batch((key, batch), &failed.error, is_gap, &mut self.in_flight, accumulator, outbox);
    }

    /// Fails or retries the requests in flight to a broker.
    pub fn lose_connection(
        &mut self,
        broker: u32,
        reason: Option<&str>,
        accumulator: &mut Accumulator,
        reporter: &mut Reporter,
        outbox: &mut Outbox,
    ) {
        outbox.hang_up(self.client.target(), Some(broker));
        self.client.connections.broke(broker, outbox.now());
        self.client.metadata.lost(broker, outbox.now());
        self.manager.disconnected(broker);
        let text = format!("Disconnected from node {broker}{}", reason.unwrap_or_default());
        let error = match reason {
            Some(_) => KafkaError::new("REQUEST_TIMED_OUT", "TimeoutException", text),
            None => KafkaError::new("NETWORK_EXCEPTION", "NetworkException", text),
        };
        // Each batch is re-enqueued at the front. The Java client begins with the oldest, so without idempotence it
        // sends them again in reverse order.
        let mut lost: Vec<u64> = self.in_flight.sent_to(broker).collect();
        if self.plan.dialect != Dialect::Java {
            lost.reverse();
        }
        for id in lost {
            let request = self.in_flight.remove(id).expect("it was just listed");
            for sent in request.batches {
                self.complete(sent, Err(error.clone().into()), accumulator, reporter, outbox);
            }
        }
        // NetworkClient asks for new metadata after every disconnection.
        self.client.metadata.request(RefreshReason::Error);
    }

    pub fn lose_all_connections(
        &mut self,
        accumulator: &mut Accumulator,
        reporter: &mut Reporter,
        outbox: &mut Outbox,
    ) {
        // Messages sent after the request that detected the disconnect are lost too.
        self.client.drop_sent_messages(outbox);
        for broker in self.client.connections.open() {
            self.lose_connection(broker, None, accumulator, reporter, outbox);
        }
    }

    /// Expires requests, as the end of a `poll` does, and then batches.
    pub fn expire(&mut self, accumulator: &mut Accumulator, reporter: &mut Reporter, outbox: &mut Outbox) {
        let now = outbox.now();
        self.expire_requests(accumulator, reporter, outbox);
        self.expire_queued(accumulator, reporter, outbox);
        for (key, batch) in self.in_flight.take_expired(self.plan.settings.delivery_timeout, now) {
            self.expire_batch(&key, &batch, now, accumulator, reporter, outbox);
        }
    }

    /// A request timeout closes the connection, which fails every request in flight to that broker.
    fn expire_requests(&mut self, accumulator: &mut Accumulator, reporter: &mut Reporter, outbox: &mut Outbox) {
        let now = outbox.now();
        let metadata =
            self.client.metadata.pending().filter(|(_, deadline)| *deadline <= now).map(|(broker, _)| broker);
        let late = self.in_flight.values().filter(|request| request.deadline <= now).map(|request| request.broker);
        let transaction = self.manager.timed_out_broker(now);
        let mut brokers: Vec<u32> = late.collect();
        if brokers.is_empty() && metadata.is_none() && transaction.is_none() {
            return;
        }
        brokers.extend(metadata.into_iter().chain(transaction));
        brokers.order();
        brokers.dedup();
        for broker in brokers {
            self.lose_connection(broker, Some(" due to timeout"), accumulator, reporter, outbox);
        }
    }

    fn expire_queued(&mut self, accumulator: &mut Accumulator, reporter: &mut Reporter, outbox: &mut Outbox) {
        let now = outbox.now();
        let timeout = self.plan.settings.delivery_timeout;
        if accumulator.summary().oldest + timeout > now {
            return;
        }
        let is_expired = |batch: &Batch| batch.created + timeout <= now;
        let late = accumulator.firsts().filter(|(_, queue)| queue.front().is_some_and(|first| is_expired(first)));
        let late: Vec<Key> = late.map(|(key, _)| key.clone()).collect();
        for key in late {
            while let Some(batch) = accumulator.take_first(&key, is_expired) {
                self.expire_batch(&key, &batch, now, accumulator, reporter, outbox);
            }
        }
    }

    fn expire_batch(
        &mut self,
        key: &Key,
        batch: &Batch,
        now: Time,
        accumulator: &mut Accumulator,
        reporter: &mut Reporter,
        outbox: &mut Outbox,
    ) {
        // Expiry alone is not a gap. A retried batch is marked as unresolved below.
        self.fail_batch((key, batch), &expiry(key, batch, now).into(), false, accumulator, reporter, outbox);
        if let (Some(own), Some(stamp)) = (&mut self.manager.idempotence, batch.stamp)
            && batch.is_in_retry()
        {
            own.leave_unresolved(key, stamp, batch.records.len() as u32);
        }
    }
}

/// The error of a batch that was not written within `delivery.timeout.ms`.
fn expiry(key: &Key, batch: &Batch, now: Time) -> KafkaError {
    let text = format!(
        "Expiring {} record(s) for {}-{}:{} ms has passed since batch creation. The request has not been sent, or no \
         server response has been received yet.",
        batch.records.len(),
        key.0,
        key.1,
        now.since(batch.created).millis()
    );
    KafkaError::new("", "TimeoutException", text)
}
