//! Routes the application's calls, the brokers' responses and disconnects to the producer's parts.

use std::collections::BTreeSet;
use std::rc::Rc;

use protocol::event::{EventKind, MessageView, RefreshReason};
use protocol::message::{ClusterImage, Payload};
use protocol::snapshot::ProducerState;
use protocol::transaction::Call;
use runtime::outbox::Outbox;

use super::Librdkafka;
use super::transactions::{Invocation, Offsets};
use crate::librdkafka::errors;
use crate::producer::calls::Calling;

impl Librdkafka {
    /// Handles a producer API call from the application. `timeout_ms` applies to the calls that accept a timeout.
    pub fn dispatch(&mut self, calling: Calling, command: Option<u64>, timeout_ms: Option<u32>, outbox: &mut Outbox) {
        match calling {
            Calling::Send(outgoing) => self.produce(outgoing, outbox),
            Calling::Flush => {
                self.flushes.add(command, timeout_ms, outbox.now());
                self.wake_soon(outbox);
            }
            Calling::Close(timeout) => self.close(command, timeout, outbox),
            Calling::PartitionsFor(_) => {
                // Only the Java client has this call. librdkafka's `metadata()` describes the whole cluster.
                let error = errors::with_message("_NOT_IMPLEMENTED", "Local: Not implemented");
                command.into_iter().for_each(|command| outbox.throw(command, error.clone()));
            }
            Calling::InitTransactions => self.call(Call::InitTransactions, command, timeout_ms, None, outbox),
            Calling::BeginTransaction => self.call(Call::BeginTransaction, command, None, None, outbox),
            Calling::CommitTransaction => self.call(Call::CommitTransaction, command, timeout_ms, None, outbox),
            Calling::AbortTransaction => self.call(Call::AbortTransaction, command, timeout_ms, None, outbox),
            Calling::SendOffsets(given) => {
                let offsets =
                    Offsets { group: given.group, member: given.member, offsets: given.offsets, coordinator: None };
                self.call(Call::SendOffsetsToTransaction, command, timeout_ms, Some(offsets), outbox);
            }
        }
    }

    /// Handles a transactional API call from the application.
    pub(super) fn call(
        &mut self,
        call: Call,
        command: Option<u64>,
        timeout_ms: Option<u32>,
        offsets: Option<Offsets>,
        outbox: &mut Outbox,
    ) {
        if command.is_some() && self.state != ProducerState::Ready {
            // Reject calls after `close()`. The abort that `close()` itself starts is allowed: its `command` is `None`.
            return self.eos.errors.end_command(command, Some(errors::plain("_STATE")), outbox);
        }
        self.eos.call(Invocation { call, command, timeout_ms, offsets }, &self.reports, outbox);
        self.wake_soon(outbox);
    }

    /// Implements `purge()`, which fails the queued messages. If `in_flight` is true, in-flight messages fail too.
    pub fn call_purge(&mut self, in_flight: bool, outbox: &mut Outbox) {
        let (sender, mut context) = self.sender_with_context();
        if in_flight {
            sender.purge_in_flight(&mut context, outbox);
        }
        sender.purge_unsent(&mut context, outbox);
        self.topics.purge(&mut self.reports, outbox);
        self.wake_soon(outbox);
    }

    /// Passes all queued delivery reports to the application, as `poll()` does.
    pub fn poll(&mut self, outbox: &mut Outbox) {
        self.reports.serve(outbox);
        self.wake_soon(outbox);
    }

    /// Sets whether the application polls continuously.
    pub fn set_polling(&mut self, is_polling: bool, outbox: &mut Outbox) {
        self.reports.set_polling(is_polling, outbox);
        self.wake_soon(outbox);
    }

    pub fn receive(&mut self, response: &Payload, outbox: &mut Outbox) {
        let was_awaited = match response {
            Payload::MetadataResponse { request, image } => self.metadata_response(*request, image, outbox),
            Payload::ProduceResponse { request, results } => {
                let (sender, mut context) = self.sender_with_context();
                sender.produce_response(*request, results, &mut context, outbox)
            }
            Payload::InitProducerIdResponse { request, result } => {
                let was_awaited = self.eos.producer_id_response(*request, result, &mut self.network, outbox);
                if was_awaited && result.is_ok() {
                    self.scan_timer.wake_threads(outbox.now());
                }
                was_awaited
            }
            Payload::FindCoordinatorResponse { request, .. }
            | Payload::AddPartitionsToTxnResponse { request, .. }
            | Payload::AddOffsetsToTxnResponse { request, .. }
            | Payload::EndTxnResponse { request, .. }
            | Payload::TxnOffsetCommitResponse { request, .. } => {
                self.eos.transaction_response(*request, response, &mut self.network, outbox)
            }
            _ => panic!("a producer does not handle this message"),
        };
        if was_awaited {
            self.run(outbox);
        }
    }

    /// Handles a Metadata response. Returns false if the response is stale.
    fn metadata_response(&mut self, request: u64, image: &ClusterImage, outbox: &mut Outbox) -> bool {
        let (was_awaited, is_first) = (self.query.awaits(request), self.query.refreshed.is_none());
        let Some((reason, scope)) = self.query.responded(request, &mut self.network, outbox) else {
            return was_awaited;
        };
        if is_first && self.eos.txn.is_none() {
            self.network.brokers.close_bootstrap(self.scan_timer.started);
        }
        crate::bootstrap::discover(&mut self.network.brokers.ids, image);
        // librdkafka ignores a leader whose epoch is older than the cached epoch.
        if image.version >= self.topics.version {
            self.topics.update(image, scope, self.settings.propagation_max, &mut self.reports, outbox);
            for (broker, _) in image.brokers.iter().filter(|(_, broker)| broker.is_fenced) {
                self.decommission(*broker, outbox);
            }
        }
        if !self.topics.are_settled() {
            self.query.want(RefreshReason::FirstUse);
        }
        let topics = self.topics.partition_counts().collect();
        outbox.emit_cause(EventKind::MetadataRefreshed { client: self.network.node(), reason, topics });
        self.partitioner.assign_waiting(&mut self.topics, &mut self.eos, &mut self.reports, outbox);
        true
    }

    /// Forgets a broker that is no longer in the metadata, and fails its requests (`rd_kafka_broker_decommission`).
    fn decommission(&mut self, broker: u32, outbox: &mut Outbox) {
        if self.network.brokers.is_used(broker) {
            let (sender, mut context) = self.sender_with_context();
            sender.lose_connection(broker, "_DESTROY_BROKER", true, &mut context, outbox);
        }
        self.network.brokers.forget(broker);
        if let Some(txn) = &mut self.eos.txn {
            txn.coordinator.broker.take_if(|coordinator| *coordinator == broker);
        }
    }

    /// Records which brokers are unreachable, so that the first connection to them can fail.
    pub fn set_unreachable(&mut self, brokers: &BTreeSet<u32>) {
        brokers.iter().for_each(|broker| self.network.brokers.require_probe(*broker));
    }

    /// Handles a closed connection or a failed connection attempt.
    pub fn broker_disconnected(&mut self, broker: u32, outbox: &mut Outbox) {
        self.network.brokers.require_probe(broker);
        if self.network.brokers.is_used(broker) {
            self.lose_connection(broker, outbox);
            self.run(outbox);
        }
    }

    /// Whether a network message was sent on a connection that has since closed.
    pub fn has_lost(&self, message: &MessageView) -> bool {
        self.network.brokers.has_lost(message)
    }

    /// Drops a network message that was sent on a closed connection.
    pub fn lose(&mut self, message: &Rc<MessageView>, outbox: &mut Outbox) {
        outbox.emit_cause(EventKind::MessageLost { message: Rc::clone(message) });
        if let Some(broker) = self.sender.requests().get(message.id).map(|request| request.broker) {
            self.lose_connection(broker, outbox);
            self.run(outbox);
        }
    }

    /// Injects a disconnect that loses the in-flight requests. If there are none, the next Produce request is lost.
    pub fn disconnect(&mut self, outbox: &mut Outbox) {
        if self.sender.requests().is_empty() {
            self.network.break_after_next_produce();
            return;
        }
        for broker in self.network.brokers.used() {
            self.lose_connection(broker, outbox);
        }
        self.run(outbox);
    }

    fn lose_connection(&mut self, broker: u32, outbox: &mut Outbox) {
        let (sender, mut context) = self.sender_with_context();
        sender.lose_connection(broker, "_TRANSPORT", false, &mut context, outbox);
    }
}
