//! The producer: the owner of its parts, and the timer that runs them.
//!
//! Follows `KafkaProducer` and `Sender` of Kafka 4.3.1, with the differences of other libraries in
//! `settings.rs`.
//!
//! The client library decides what blocks, what a request holds, which configs exist and where an error surfaces. The
//! crate `partitioner` chooses partitions; the producer gives it queue sizes, leaders, the time and a random source.
//!
//! A producer's application is one thread. Its calls are queued, so a call that blocks delays the later ones, and a
//! frozen process makes no calls.
//!
//! Each part has its own state and shares only the immutable plan. A part's methods take the other parts that they need
//! as arguments:
//! * `Workload`: the records and transactions that the application produces without commands.
//! * `Calls`: the call that the application thread is blocked in, and the calls queued behind it.
//! * `Appender`: validates records and holds those that wait for metadata or memory. It owns the `Partitioner`.
//! * `Accumulator`: the queued batches. It owns the `BufferPool`.
//! * `Sender`: sends, retries and expires batches. It owns the `NetworkClient` with the metadata, the
//!   `TransactionManager`, the `Drainer` and the `InFlightRequests`.
//! * `Reporter`: completes futures, and keeps the counters and metrics. It owns a framework's `Resends`.
//!
//! `Producer` routes timers and responses (this file) and the application's calls (`application.rs`) to them.

pub(crate) mod accumulator;
mod appender;
mod application;
pub mod calls;
pub(crate) mod draining;
pub(crate) mod failures;
pub(crate) mod idempotence;
mod in_flight;
mod key_memory;
pub mod librdkafka;
pub(crate) mod metrics;
mod network_client;
mod outgoing;
mod partition_set;
pub(crate) mod partitioning;
pub mod plan;
pub(crate) mod pool;
pub(crate) mod queues;
mod reporter;
mod resends;
pub(crate) mod sender;
pub mod serializing;
pub(crate) mod settings;
#[cfg(test)]
mod tests;
mod transaction_manager;
pub(crate) mod transactions;
mod view;
pub(crate) mod workload;

use std::collections::BTreeSet;
use std::rc::Rc;

use config::definitions::Dialect;
use protocol::error::KafkaError;
use protocol::event::{Codec, EventKind, MessageView, WarningReason};
use protocol::ids::NodeId;
use protocol::message::{ClusterImage, Payload, ProduceResult, ProducerIdentity};
use protocol::snapshot::{ClientProcess, ProducerState};
use protocol::transaction::Call;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use self::accumulator::Accumulator;
use self::appender::Appender;
use self::calls::Calls;
use self::key_memory::KeyMemories;
use self::librdkafka::Librdkafka;
pub use self::outgoing::Outgoing;
use self::plan::ProducerPlan;
use self::pool::BufferPool;
use self::reporter::Reporter;
use self::sender::Sender;
use self::workload::Workload;
use crate::Bootstrap;
use crate::alarm::Alarm;

/// One producer instance and the application that calls it.
#[derive(Clone, Debug)]
pub struct Producer {
    pub number: u32,
    pub plan: Rc<ProducerPlan>,
    pub state: ProducerState,
    pub process: ClientProcess,
    /// librdkafka is a separate implementation. If it is present, it handles all calls and responses.
    pub librdkafka: Option<Box<Librdkafka>>,
    workload: Workload,
    pub calls: Calls,
    pub appender: Appender,
    pub accumulator: Accumulator,
    pub sender: Sender,
    pub reporter: Reporter,
    alarm: Alarm,
}

impl Producer {
    pub fn new(number: u32, plan: Rc<ProducerPlan>, bootstrap: &Bootstrap, seed: u64) -> Producer {
        let settings = &plan.settings;
        let pool =
            (plan.dialect == Dialect::Java).then(|| BufferPool::new(settings.buffer_memory, settings.batch_size));
        Producer {
            number,
            state: ProducerState::Ready,
            librdkafka: (plan.dialect == Dialect::Librdkafka)
                .then(|| Box::new(Librdkafka::new(number, Rc::clone(&plan), bootstrap, seed))),
            process: ClientProcess::Running,
            workload: Workload::default(),
            calls: Calls::default(),
            appender: Appender::new(number, &plan, seed),
            accumulator: Accumulator::new(settings.codec != Codec::None, pool),
            sender: Sender::new(number, &plan, bootstrap, seed),
            reporter: Reporter::new(&plan),
            alarm: Alarm::default(),
            plan,
        }
    }

    pub fn node(&self) -> NodeId {
        self.sender.client.node()
    }

    /// Constructs the client and starts its workload.
    pub fn start(&mut self, outbox: &mut Outbox) {
        outbox.emit_cause(EventKind::ProducerStarted {
            producer: Rc::clone(&self.plan.name),
            client: self.plan.client.id.into(),
        });
        for warning in &self.plan.warnings {
            outbox.warn(self.node(), WarningReason::Config, &warning.text);
        }
        self.with_librdkafka(|own| own.start(outbox));
        // A workload that was set before the start replaces the planned one.
        if self.workload.generation == 0
            && let Some(workload) = self.plan.workload.clone()
        {
            self.set_workload(Some(workload), outbox);
        }
    }

    /// Kills the process. Buffered records are lost, and the application never learns their results.
    pub fn crash(&mut self, outbox: &mut Outbox) {
        self.end_workload();
        self.process = ClientProcess::Crashed;
        self.state = ProducerState::Closed;
        let waiting = self.appender.take_waiting().into_iter();
        let batches =
            self.accumulator.abandon().chain(self.sender.in_flight.take_batches()).flat_map(|batch| batch.records);
        let mut commands: Vec<u64> = waiting.chain(batches).filter_map(|record| record.command).collect();
        commands.extend(self.calls.abandon());
        commands.extend(self.reporter.stop_resends());
        commands.extend(self.with_librdkafka(Librdkafka::abandon).unwrap_or_default());
        let text = "The process died before the call had come to an end.";
        for command in commands {
            outbox.finish(command, Err(KafkaError::new("CLIENT_CRASHED", "", text)));
        }
        // Keep only what a snapshot still shows: names, configs and counters.
        self.sender.manager.transactions = None;
        self.sender.manager.idempotence = None;
        self.appender.partitioner.sticky.clear();
    }

    pub fn wake(&mut self, timer: Timer, outbox: &mut Outbox) {
        match timer {
            Timer::Start => self.start(outbox),
            Timer::Workload { generation } if generation == self.workload.generation => {
                self.run_workload(outbox);
                // As in Java, an append that neither opens nor fills a batch does not wake the sender.
                if !std::mem::take(&mut self.reporter.wakes_sender) && self.appender.waiting_count() == 0 {
                    return;
                }
            }
            Timer::Wake => {
                self.alarm.fired(outbox.now());
                // An outdated timer must not make the sender look for timed-out requests.
                if self.sender.in_flight.count() > 0 && self.alarm.snooze(self.sender.client.target(), outbox) {
                    return;
                }
            }
            Timer::ConnectionClosed { broker } => {
                // The connection was established, so the reconnect backoff starts again from its minimum.
                self.sender.client.connections.responded(broker);
                return self.broker_disconnected(broker, outbox);
            }
            _ => return,
        }
        self.run(outbox);
    }

    /// Handles timeouts, resumes blocked calls, sends ready batches, refreshes metadata, and sets the next timer.
    pub fn run(&mut self, outbox: &mut Outbox) {
        self.run_sender(false, outbox);
    }

    /// `defers_resolving` is for a transactional `send` while requests are in flight. If a sequence is unresolved, that
    /// `send` throws before it wakes Kafka's sender, so a response can still resolve the sequence.
    fn run_sender(&mut self, defers_resolving: bool, outbox: &mut Outbox) {
        if self.state == ProducerState::Closed || self.librdkafka.is_some() {
            return;
        }
        let Producer { appender, accumulator, sender, reporter, .. } = self;
        sender.begin_iteration(defers_resolving, accumulator, outbox);
        appender.expire(&sender.client.metadata, accumulator, &mut sender.manager, reporter, outbox);
        sender.expire(accumulator, reporter, outbox);
        appender.resume(&mut sender.client.metadata, accumulator, &mut sender.manager, reporter, outbox);
        self.resend(outbox);
        self.make_calls(None, outbox);
        loop {
            let Producer { appender, accumulator, sender, reporter, .. } = self;
            sender.ensure_producer_id(defers_resolving, accumulator, outbox);
            if !sender.drive_transactions(accumulator, reporter, outbox) {
                appender.partitioner.update_load_stats(&sender.client.metadata, accumulator, &sender.drainer);
                let is_flushing = self.state == ProducerState::Closing || self.calls.current() == Some(Call::Flush);
                let compressed_percent = self.workload.running.as_ref().and_then(|it| it.plan().compressed_percent);
                sender.send_ready_batches(is_flushing, compressed_percent, accumulator, reporter, outbox);
            }
            sender.client.refresh_metadata(&sender.in_flight, outbox);
            // If a call returns here, the next call may have something to send.
            if !self.calls.is_busy() || !self.make_calls(None, outbox) {
                break;
            }
        }
        self.sender.manager.is_in_command = false;
        self.set_alarm(outbox);
    }

    fn set_alarm(&mut self, outbox: &mut Outbox) {
        let (client, now) = (&self.sender.client, outbox.now());
        let due = [
            self.appender.send_waits().and_then(|(_, deadline)| deadline),
            self.calls.deadline(),
            self.reporter.resend_due(),
            self.sender.next_due(&self.accumulator, now),
            self.sender.manager.transactions.as_ref().and_then(|it| it.next_due(client, now)),
        ];
        if let Some(next) = due.into_iter().flatten().min().filter(|_| self.state != ProducerState::Closed) {
            self.alarm.set(client.target(), next, outbox);
        }
    }

    pub fn metadata_response(&mut self, request: u64, image: &Rc<ClusterImage>, outbox: &mut Outbox) {
        if self.sender.client.metadata_response(request, image, outbox) {
            let Producer { appender, accumulator, sender, reporter, .. } = self;
            appender.partition_again(sender.drop_stranded(accumulator, reporter, outbox), outbox.now());
            appender.reject_missing(&mut sender.client.metadata, &mut sender.manager, reporter, outbox);
            self.run(outbox);
        }
    }

    pub fn produce_response(&mut self, request: u64, results: &[ProduceResult], outbox: &mut Outbox) {
        if self.sender.produce_response(request, results, &mut self.accumulator, &mut self.reporter, outbox) {
            self.run(outbox);
        }
    }

    /// Handles the InitProducerId response of a producer without a `transactional.id`.
    pub fn producer_id_response(
        &mut self,
        request: u64,
        result: &Result<ProducerIdentity, KafkaError>,
        outbox: &mut Outbox,
    ) {
        let Some(idempotence) = &mut self.sender.manager.idempotence else { return };
        let backoff = self.plan.settings.retry_backoff().first();
        if let Some(broker) = idempotence.producer_id_response(request, result, backoff, outbox) {
            self.sender.client.connections.responded(broker);
            self.run(outbox);
        }
    }

    /// Handles the response to a transactional request or a coordinator lookup.
    pub fn transaction_response(&mut self, response: &Payload, outbox: &mut Outbox) {
        if let Some(broker) = self.sender.manager.handle_response(response, outbox) {
            self.sender.client.connections.responded(broker);
            self.run(outbox);
        }
    }

    /// The network reports which brokers it cannot reach.
    pub fn set_unreachable(&mut self, brokers: BTreeSet<u32>) {
        self.with_librdkafka(|own| own.set_unreachable(&brokers));
        self.sender.client.connections.set_unreachable(brokers);
    }

    /// The network reports which brokers refuse connections.
    pub fn set_refusing(&mut self, brokers: BTreeSet<u32>) {
        self.sender.client.connections.set_refusing(brokers);
    }

    /// Handles a closed connection or a failed connection attempt.
    pub fn broker_disconnected(&mut self, broker: u32, outbox: &mut Outbox) {
        if self.sender.client.connections.is_open(broker) {
            self.sender.lose_connection(broker, None, &mut self.accumulator, &mut self.reporter, outbox);
            self.run(outbox);
        }
    }

    /// Injects a disconnect. The requests in flight are lost; if there are none, the next Produce request is.
    pub fn disconnect(&mut self, outbox: &mut Outbox) {
        if self.run_librdkafka(Librdkafka::disconnect, outbox) {
            return;
        }
        if self.sender.in_flight.count() == 0 {
            self.sender.client.break_after_next_produce();
        } else {
            self.sender.lose_all_connections(&mut self.accumulator, &mut self.reporter, outbox);
            self.run(outbox);
        }
    }

    /// Drops a message that was sent on a closed connection.
    pub fn lose(&mut self, message: &Rc<MessageView>, outbox: &mut Outbox) {
        if self.run_librdkafka(|own, outbox| own.lose(message, outbox), outbox) {
            return;
        }
        outbox.emit_cause(EventKind::MessageLost { message: Rc::clone(message) });
        if self.sender.in_flight.contains(message.id) {
            self.sender.lose_all_connections(&mut self.accumulator, &mut self.reporter, outbox);
            self.run(outbox);
        }
    }

    /// Whether a message was sent on a connection that has since closed.
    pub fn has_lost(&self, message: &MessageView) -> bool {
        match &self.librdkafka {
            Some(own) => own.has_lost(message),
            None => self.sender.client.has_lost(message),
        }
    }

    /// Inherits the previous instance's record of where each key went.
    pub fn remember_keys(&mut self, keys: Rc<KeyMemories>) {
        match &mut self.librdkafka {
            Some(own) => own.partitioner.keys = keys,
            None => self.appender.partitioner.keys = keys,
        }
    }

    /// Passes a response to librdkafka. Returns false for other libraries.
    pub fn answer_librdkafka(&mut self, response: &Payload, outbox: &mut Outbox) -> bool {
        self.run_librdkafka(|own, outbox| own.receive(response, outbox), outbox)
    }

    /// Passes a timer to librdkafka. Returns false if librdkafka does not handle it.
    pub fn wake_librdkafka(&mut self, timer: Timer, outbox: &mut Outbox) -> bool {
        match timer {
            Timer::Wake => {
                // After a thaw, the deferred calls come first.
                self.make_librdkafka_calls(outbox);
                self.run_librdkafka(Librdkafka::fired, outbox)
            }
            Timer::Disconnected { broker } | Timer::ConnectionClosed { broker } => {
                self.run_librdkafka(|own, outbox| own.broker_disconnected(broker, outbox), outbox)
            }
            _ => false,
        }
    }

    /// Lets librdkafka do work that may end a blocked call. Returns false for other libraries.
    fn run_librdkafka(&mut self, work: impl FnOnce(&mut Librdkafka, &mut Outbox), outbox: &mut Outbox) -> bool {
        let Some(was_in_call) = self.librdkafka.as_ref().map(|own| own.is_in_call()) else { return false };
        self.with_librdkafka(|own| work(own, outbox));
        if was_in_call {
            self.make_librdkafka_calls(outbox);
        }
        true
    }

    /// Runs `act` if the library is librdkafka, then copies its state and counters to the fields that snapshots read.
    fn with_librdkafka<T>(&mut self, act: impl FnOnce(&mut Librdkafka) -> T) -> Option<T> {
        let own = self.librdkafka.as_mut()?;
        let result = act(own);
        self.state = own.state;
        (self.reporter.sent_count, self.reporter.acknowledged_count, self.reporter.failed_count) = own.counts();
        if let Some(last) = own.partitioner.last.take() {
            self.appender.partitioner.last = Some(last);
        }
        Some(result)
    }
}
