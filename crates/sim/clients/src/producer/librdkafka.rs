//! The producer of librdkafka and its bindings: a non-blocking queue, one request per partition, and delivery reports
//! that the application polls.
//!
//! Follows librdkafka 2.16.0. An instance is one `rd_kafka_t`. `run` does the work of all its threads.
//! Simplified: the librdkafka producer has no compression, statistics callback or TLS.
//!
//! Each part has its own state, and its methods take the other parts that they need as arguments:
//! * `Partitioner`: chooses a message's partition.
//! * `Topics`: the known partitions and their queues. `Query` requests their metadata.
//! * `Sender`: batches messages, tracks Produce requests, and handles their errors.
//! * `Reports`: the delivery reports, and the count of messages that the queue limits apply to.
//! * `Eos`: the producer id (`Identity`), the transactional calls (`Transactions`) and fatal errors.
//! * `Network`: the broker connections.
//!
//! `Librdkafka` runs them in order (this file), and routes calls and responses to them (`dispatch.rs`).

mod backlog;
mod brokers;
mod coordinator;
mod dispatch;
mod eos;
mod error_state;
mod flushes;
mod identity;
mod message;
mod metadata;
mod network;
mod partitioning;
mod reports;
mod requests;
mod sending;
mod settings;
#[cfg(test)]
mod tests;
mod timeouts;
mod topics;
mod transactions;
mod view;

use std::rc::Rc;

use ordering::Order;
use protocol::error::KafkaError;
use protocol::event::{EventKind, RefreshReason};
use protocol::ids::Name;
use protocol::record::RecordId;
use protocol::snapshot::ProducerState;
use protocol::time::{Duration, Time};
use protocol::transaction::ClientState;
use runtime::outbox::Outbox;
use runtime::rng::Stream;

use super::Outgoing;
use crate::Bootstrap;
use crate::alarm::Alarm;
use crate::librdkafka::errors;
use crate::producer::plan::ProducerPlan;
use brokers::Brokers;
use eos::Eos;
use flushes::Flushes;
use message::{Message, wire_size_max};
use metadata::Query;
use network::Network;
use partitioning::Partitioner;
use reports::Reports;
use sending::{Context, Sender};
use settings::Settings;
use timeouts::ScanTimer;
use topics::Topics;
use transactions::Transactions;

#[derive(Clone, Debug)]
pub struct Librdkafka {
    number: u32,
    plan: Rc<ProducerPlan>,
    settings: Rc<Settings>,
    pub state: ProducerState,
    pub(super) partitioner: Partitioner,
    topics: Topics,
    query: Query,
    sender: Sender,
    reports: Reports,
    eos: Eos,
    network: Network,
    flushes: Flushes,
    scan_timer: ScanTimer,
    alarm: Alarm,
    sent_count: u64,
    /// Whether the last message was rejected because the queue was full.
    was_queue_full: bool,
    /// The id of the simulation command that is waiting for the producer to close.
    closing: Option<u64>,
    /// The deadline for flushing while the producer closes. At this time, outstanding messages are dropped.
    closes_by: Option<Time>,
}

impl Librdkafka {
    pub fn new(number: u32, plan: Rc<ProducerPlan>, bootstrap: &Bootstrap, seed: u64) -> Librdkafka {
        let shared = &plan.settings;
        let settings = Rc::new(Settings::new(shared, &plan.configs));
        let jitter = Stream::new(seed, "reconnect", &plan.name);
        let brokers = Brokers::new(Rc::clone(&bootstrap.brokers), shared.reconnect_backoff(), jitter);
        Librdkafka {
            number,
            state: ProducerState::Ready,
            partitioner: Partitioner::new(&plan, seed),
            topics: Topics::default(),
            query: Query::new(&plan, &settings),
            sender: Sender::new(&plan, &settings, seed),
            reports: Reports::new(Rc::clone(&plan.name)),
            eos: Eos::new(&plan, &settings),
            network: Network::new(number, Rc::clone(&plan.name), settings.socket_timeout, brokers),
            flushes: Flushes::default(),
            scan_timer: ScanTimer::default(),
            alarm: Alarm::default(),
            sent_count: 0,
            was_queue_full: false,
            closing: None,
            closes_by: None,
            settings,
            plan,
        }
    }

    pub fn start(&mut self, outbox: &mut Outbox) {
        self.scan_timer.start(outbox.now());
        self.eos.start(outbox.now());
        self.wake_soon(outbox);
    }

    /// Queues or rejects a message immediately, because librdkafka's `produce()` never blocks.
    pub fn produce(&mut self, outgoing: Outgoing, outbox: &mut Outbox) {
        let id = RecordId { producer: self.number, number: self.sent_count };
        let (topic, wanted) = (Rc::clone(&outgoing.topic), outgoing.partition);
        let record = outgoing.into_record(id, &self.plan.name, outbox);
        self.sent_count += 1;
        let message = Message {
            wanted: wanted.filter(|partition| *partition != -1),
            number: 0,
            enqueued: outbox.now(),
            expires: self.settings.message_timeout.map(|timeout| outbox.now() + timeout),
            retries: 0,
            not_before: Time::ZERO,
            batch_end: None,
            stored_bytes: 0,
            record,
        };
        let refused = self.enqueue(&topic, message, outbox).err();
        self.was_queue_full = refused.as_ref().is_some_and(|(_, error)| error.error == "_QUEUE_FULL");
        if let Some((message, error)) = refused {
            self.reports.rejected(&message, error, outbox);
        }
        self.wake_soon(outbox);
    }

    /// Validates and queues a message. The checks run in the same order as in `rd_kafka_produce`.
    #[expect(clippy::result_large_err, reason = "a refused message goes back as it is, and rarely")]
    fn enqueue(&mut self, topic: &Name, message: Message, outbox: &mut Outbox) -> Result<(), (Message, KafkaError)> {
        let settings = &self.settings;
        let bytes = message.queue_bytes();
        let is_outside = self.eos.txn.as_ref().is_some_and(|txn| !txn.accepts_messages());
        let is_full = settings.queue_records_max > 0 && self.reports.queued_records() >= settings.queue_records_max;
        let refusal = if self.eos.errors.fatal().is_some() {
            Some("_FATAL")
        } else if self.state != ProducerState::Ready || is_outside {
            Some("_STATE")
        } else if wire_size_max(&message.record) > u64::from(settings.record_size_max) {
            Some("MSG_SIZE_TOO_LARGE")
        } else if is_full || self.reports.queued_bytes() + bytes > settings.queue_bytes_max {
            Some("_QUEUE_FULL")
        } else {
            None
        };
        if let Some(name) = refusal {
            return Err((message, errors::plain(name)));
        }
        if !self.topics.contains(topic) {
            self.query.want(RefreshReason::FirstUse);
        }
        self.partitioner.assign(topic, self.topics.entry(topic, outbox.now()), message, &mut self.eos, outbox)?;
        self.reports.accepted(bytes);
        Ok(())
    }

    /// Closes the producer. `command` is the id of the simulation command that closes it, or `None` if the process is
    /// being replaced. `timeout` limits how long the application flushes before it calls `rd_kafka_destroy`.
    pub fn close(&mut self, command: Option<u64>, timeout: Option<Duration>, outbox: &mut Outbox) {
        if self.state == ProducerState::Ready {
            self.state = ProducerState::Closing;
            self.closes_by = timeout.map(|timeout| outbox.now() + timeout);
        }
        self.closing = command.or(self.closing);
        if self.state == ProducerState::Closing
            && let Some(call) = self.eos.open_transaction().and_then(Transactions::closing_call)
        {
            self.call(call, None, None, None, outbox);
        }
        self.wake_soon(outbox);
    }

    /// Discards all messages and the producer id, so that the producer behaves like a new instance.
    pub fn reset(&mut self, outbox: &mut Outbox) {
        self.call_purge(true, outbox);
        self.eos = Eos::new(&self.plan, &self.settings);
        self.topics = Topics::default();
    }

    /// Stops the producer without delivery reports or requests. Returns the ids of unfinished simulation commands.
    pub fn abandon(&mut self) -> Vec<u64> {
        let mut commands = self.forget_messages();
        commands.extend(self.eos.txn.take().and_then(|txn| txn.command()));
        commands.extend(self.closing.take());
        commands
    }

    /// Drops all messages and returns the commands that were waiting for them.
    fn forget_messages(&mut self) -> Vec<u64> {
        self.state = ProducerState::Closed;
        let messages = self.sender.take_messages().chain(self.topics.take_messages());
        let mut commands: Vec<u64> = messages.filter_map(|message| message.record.command).collect();
        commands.extend(self.reports.abandon());
        commands.extend(self.flushes.take_commands());
        commands
    }

    /// Schedules `run` at the current time, after the application's other calls.
    pub fn wake_soon(&mut self, outbox: &mut Outbox) {
        if self.state != ProducerState::Closed {
            self.alarm.set(self.network.target(), outbox.now(), outbox);
        }
    }

    pub fn fired(&mut self, outbox: &mut Outbox) {
        self.alarm.fired(outbox.now());
        self.run(outbox);
    }

    /// Does all the work that is scheduled up to now, and then sets the next timer.
    pub(crate) fn run(&mut self, outbox: &mut Outbox) {
        if self.state == ProducerState::Closed {
            return;
        }
        if self.scan_timer.take_due(outbox.now()) {
            self.expire_requests(outbox);
            self.topics.expire(self.sender.requests().is_empty(), &mut self.eos, &mut self.reports, outbox);
        }
        let scans = self.scan_timer;
        let (sender, mut context) = self.sender_with_context();
        if std::mem::take(&mut context.eos.errors.purge_wanted) {
            // Simplified: after a fatal error, librdkafka always sends the request in its output queue before it purges
            // its queues. In the real library, this is a race between two threads.
            if context.eos.errors.fatal().is_some() {
                sender.serve_output_queues(&scans, &mut context, outbox);
            }
            sender.purge_unsent(&mut context, outbox);
            context.topics.purge_for_abort(context.reports, outbox);
        }
        sender.serve_output_queues(&scans, &mut context, outbox);
        self.eos.send_requests(self.sender.requests().is_empty(), &self.settings, &mut self.network, outbox);
        let is_flushing = self.is_flushing();
        let (sender, mut context) = self.sender_with_context();
        sender.send_ready_batches(is_flushing, &mut context, outbox);
        self.query.refresh(&self.topics, &mut self.network, outbox);
        if is_flushing {
            self.reports.serve(outbox);
        }
        let has_advanced = self.eos.advance_call(&self.reports, outbox);
        if has_advanced || self.eos.errors.purge_wanted {
            self.wake_soon(outbox);
        }
        self.finish_flush_and_close(outbox);
        self.topics.update_backlogs(self.settings.linger, outbox.now());
        self.reconnect(outbox);
        self.set_next_wake(outbox);
    }

    /// Reconnects to the leaders for which messages are queued. Until the connection succeeds, each periodic scan
    /// refreshes the metadata (`rd_kafka_toppar_needs_query`).
    fn reconnect(&mut self, outbox: &mut Outbox) {
        let brokers = &mut self.network.brokers;
        let scheduled = self.query.due_by_scan.take().filter(|at| *at > outbox.now());
        if self.state == ProducerState::Closed || brokers.are_all_up() {
            return;
        }
        for leader in self.topics.iter().flat_map(|(_, topic)| &topic.backlog.leaders) {
            brokers.connect(*leader);
        }
        if brokers.reconnecting().any(|broker| self.topics.has_leader(broker)) {
            self.query.due_by_scan = scheduled.or(Some(self.scan_timer.next_topic_scan(outbox.now())));
        }
        self.query.probe(&mut self.network, outbox);
    }

    fn sender_with_context(&mut self) -> (&mut Sender, Context<'_>) {
        let Librdkafka { sender, network, query, topics, eos, reports, .. } = self;
        (sender, Context { network, query, topics, eos, reports })
    }

    /// Returns whether the application is flushing. A flush ignores `linger.ms` and runs the delivery callbacks.
    fn is_flushing(&self) -> bool {
        let is_ending = self.eos.txn.as_ref().is_some_and(|txn| txn.is_flushing());
        !self.flushes.is_empty() || self.state == ProducerState::Closing || is_ending
    }

    /// Closes each connection on which a request has timed out. All requests in flight on that connection fail.
    fn expire_requests(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        let late = |(broker, deadline): (u32, Time)| (deadline <= now).then_some(broker);
        let produce = self.sender.requests().values().map(|request| (request.broker, request.deadline));
        let mut brokers: Vec<u32> = produce.chain(self.request_deadlines()).filter_map(late).collect();
        brokers.order();
        brokers.dedup();
        let (sender, mut context) = self.sender_with_context();
        for broker in brokers {
            sender.lose_connection(broker, "_TIMED_OUT", true, &mut context, outbox);
        }
    }

    /// Returns the broker and deadline of each in-flight request, except for Produce requests.
    fn request_deadlines(&self) -> impl Iterator<Item = (u32, Time)> {
        self.query.request_deadlines().chain(self.eos.request_deadlines())
    }

    /// Returns when the periodic timeout check will next find an expired request or message.
    fn next_scan(&self) -> Option<Time> {
        let request_deadlines = self.request_deadlines().map(|(_, deadline)| deadline);
        let first =
            request_deadlines.chain(self.sender.requests().next_deadline()).chain(self.topics.next_expiry()).min()?;
        Some(self.scan_timer.scan_at(first))
    }

    fn finish_flush_and_close(&mut self, outbox: &mut Outbox) {
        let is_overdue = self.closes_by.is_some_and(|deadline| deadline <= outbox.now());
        if self.state == ProducerState::Closing && is_overdue {
            return self.destroy(outbox);
        }
        if self.reports.queued_records() > 0 {
            return self.flushes.expire(outbox);
        }
        for command in self.flushes.take_commands() {
            outbox.finish(command, Ok(None));
        }
        if self.state == ProducerState::Closing && self.eos.open_transaction().is_none() {
            self.state = ProducerState::Closed;
            outbox.emit(EventKind::ProducerClosed { producer: Rc::clone(&self.plan.name) });
            if let Some(command) = self.closing.take() {
                outbox.finish(command, Ok(None));
            }
            // Fail any call that is still blocked in another thread.
            self.eos.cancel_call(outbox);
        }
    }

    /// Drops outstanding messages without delivery reports, as `rd_kafka_destroy` does. Messages that were already sent
    /// may still reach the log. An open transaction stays open.
    fn destroy(&mut self, outbox: &mut Outbox) {
        self.eos.cancel_call(outbox);
        outbox.hang_up(self.network.target(), None);
        for command in self.forget_messages() {
            outbox.fail_future(command, errors::plain("_DESTROY"));
        }
        outbox.emit(EventKind::ProducerClosed { producer: Rc::clone(&self.plan.name) });
        if let Some(command) = self.closing.take() {
            outbox.finish(command, Ok(None));
        }
    }

    fn set_next_wake(&mut self, outbox: &mut Outbox) {
        if self.state == ProducerState::Closed {
            return;
        }
        let now = outbox.now();
        let ready = self.topics.iter().filter_map(|(_, topic)| topic.backlog.next_ready);
        let query = self.query.due().map(|(at, _)| at).filter(|_| !self.topics.is_empty());
        let calls = self.flushes.deadlines().chain(self.closes_by);
        let due = calls.chain(ready).chain(self.eos.due()).chain(query).chain(self.network.brokers.next_probe());
        // A batch that is past its send time needs no timer, because it is waiting for an earlier request to finish.
        let due = due.filter(|at| *at > now).chain(self.next_scan().filter(|at| *at > now));
        if let Some(next) = due.min() {
            self.alarm.set(self.network.target(), next, outbox);
        }
    }

    /// Whether `flush()` or a transactional call has not returned yet.
    pub fn is_in_call(&self) -> bool {
        !self.flushes.is_empty() || self.eos.txn.as_ref().is_some_and(|txn| txn.blocked_call().is_some())
    }

    /// Returns the transaction state, or `None` if the producer has no `transactional.id`.
    pub fn transaction_state(&self) -> Option<ClientState> {
        self.eos.txn.as_ref().map(Transactions::state)
    }

    pub fn is_in_transaction(&self) -> bool {
        self.eos.open_transaction().is_some()
    }

    /// Whether the producer has failed permanently and can only be closed.
    pub fn has_fatal_error(&self) -> bool {
        self.eos.errors.fatal().is_some()
    }

    /// Whether the last message was rejected because the queue is full.
    pub fn was_queue_full(&self) -> bool {
        self.was_queue_full
    }

    /// Removes and returns the error of the last transactional call. Calls made by a simulation command are excluded,
    /// because the command reports their errors.
    pub fn take_thrown(&mut self) -> Option<KafkaError> {
        self.eos.errors.thrown.take()
    }
}
