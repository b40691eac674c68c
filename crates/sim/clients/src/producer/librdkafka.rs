//! The producer of librdkafka and its bindings: a non-blocking queue, one request per partition, and delivery reports
//! that the application polls.
//!
//! Follows librdkafka 2.16.0. An instance is one `rd_kafka_t`. `run` does the work of all its threads.
//! Simplified: the librdkafka producer has no compression, statistics callback or TLS.

mod backlog;
mod brokers;
mod coordinator;
mod dispatch;
mod identity;
mod message;
mod partitioning;
mod reports;
mod requests;
mod responses;
mod sending;
mod settings;
#[cfg(test)]
mod tests;
mod timeouts;
mod topics;
mod transactions;
mod view;

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::{EventKind, RefreshReason};
use protocol::heap;
use protocol::ids::{Name, NodeId, Target};
use protocol::record::RecordId;
use protocol::snapshot::{LastRecord, ProducerState};
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;
use runtime::rng::{PartitionerSource, Stream};

use super::Outgoing;
use super::key_memory::KeyMemories;
use crate::Bootstrap;
use crate::alarm::Alarm;
use crate::librdkafka::errors;
use crate::named::Named;
use crate::producer::plan::ProducerPlan;
use brokers::Brokers;
use identity::Identity;
use message::{Key, Message, wire_size_max};
use reports::Report;
use requests::Requests;
use sending::InFlight;
use settings::Settings;
use topics::{Partition, Query, Topic};
use transactions::{ClientPhase, Offsets, Step, Transactions};

#[derive(Clone, Debug)]
pub struct Librdkafka {
    number: u32,
    plan: Rc<ProducerPlan>,
    settings: Settings,
    pub state: ProducerState,
    started: Time,
    brokers: Brokers,
    /// The reconnection probes in flight, by request id: the broker and the deadline.
    probes: BTreeMap<u64, (u32, Time)>,
    topics: Named<Topic>,
    query: Query,
    requests: Requests,
    /// The partition at which each broker's next send pass starts, if the in-flight limit cut the last pass short.
    turns: BTreeMap<u32, Key>,
    /// `None` if idempotence is disabled.
    identity: Option<Identity>,
    /// `None` without a `transactional.id`.
    txn: Option<Transactions>,
    /// Once this is set, the producer is unusable.
    fatal: Option<KafkaError>,
    /// An error requires the queues to be purged.
    purge_wanted: bool,
    reports: VecDeque<Report>,
    is_polling: bool,
    /// The messages whose delivery reports have not been served, and the size of their values.
    queued_records: u64,
    queued_bytes: u64,
    /// The last message was rejected because the queue is full.
    was_queue_full: bool,
    /// The blocked `flush()` calls, with their commands and deadlines.
    flushes: Vec<(Option<u64>, Option<Time>)>,
    /// The error of the last transactional call that had no command.
    pub thrown: Option<KafkaError>,
    closing: Option<u64>,
    /// When the `flush()` that precedes `rd_kafka_destroy` times out.
    closes_by: Option<Time>,
    /// The next Produce request breaks its connection.
    breaks_next: bool,
    /// The time of the last timeout scan.
    scanned: Option<Time>,
    pub keys: Rc<KeyMemories>,
    random: PartitionerSource,
    jitter: Stream,
    alarm: Alarm,
    pub last: Option<LastRecord>,
    pub sent_count: u64,
    pub acknowledged_count: u64,
    pub failed_count: u64,
}

impl Librdkafka {
    pub fn new(number: u32, plan: Rc<ProducerPlan>, bootstrap: &Bootstrap, seed: u64) -> Librdkafka {
        let shared = &plan.settings;
        let settings = Settings::new(shared, &plan.configs);
        let random = match plan.random_start {
            Some(start) => PartitionerSource::Counting(start),
            None => PartitionerSource::Seeded(Stream::new(seed, "partitioner", &plan.name)),
        };
        let backoff = shared.reconnect_backoff();
        Librdkafka {
            number,
            state: ProducerState::Ready,
            started: Time::ZERO,
            brokers: Brokers::new(Rc::clone(&bootstrap.brokers), backoff, Stream::new(seed, "reconnect", &plan.name)),
            probes: BTreeMap::new(),
            topics: Named::default(),
            query: Query::new(plan.metadata_age),
            requests: Requests::default(),
            turns: BTreeMap::new(),
            identity: settings.is_idempotent.then(Identity::default),
            txn: settings.transactional_id.clone().map(Transactions::new),
            fatal: None,
            purge_wanted: false,
            reports: VecDeque::new(),
            is_polling: true,
            queued_records: 0,
            queued_bytes: 0,
            was_queue_full: false,
            flushes: Vec::new(),
            thrown: None,
            closing: None,
            closes_by: None,
            breaks_next: false,
            scanned: None,
            keys: Rc::default(),
            random,
            jitter: Stream::new(seed, "backoff", &plan.name),
            alarm: Alarm::default(),
            last: None,
            sent_count: 0,
            acknowledged_count: 0,
            failed_count: 0,
            settings,
            plan,
        }
    }

    fn node(&self) -> NodeId {
        NodeId::Producer { name: Rc::clone(&self.plan.name) }
    }

    pub fn start(&mut self, outbox: &mut Outbox) {
        self.started = outbox.now();
        if let Some(own) = self.identity.as_mut().filter(|_| self.txn.is_none()) {
            own.request_soon(outbox.now());
        }
        self.wake_soon(outbox);
    }

    /// `produce()` never blocks: it queues or rejects the message immediately.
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
            was_sent: false,
            retries: 0,
            not_before: Time::ZERO,
            batch_end: None,
            stored_bytes: 0,
            record,
        };
        let refused = self.enqueue(&topic, message, outbox).err();
        self.was_queue_full = refused.as_ref().is_some_and(|(_, error)| error.error == "_QUEUE_FULL");
        if let Some((message, error)) = refused {
            self.failed_count += 1;
            outbox.emit(EventKind::SendFailed {
                producer: Rc::clone(&self.plan.name),
                records: [Rc::clone(&message.record)].into(),
                error: error.clone().into(),
            });
            if let Some(command) = message.record.command {
                outbox.throw(command, error);
            }
        }
        self.wake_soon(outbox);
    }

    /// The checks of `rd_kafka_produce`, in the same order.
    #[expect(clippy::result_large_err, reason = "a refused message goes back as it is, and rarely")]
    fn enqueue(&mut self, topic: &Name, message: Message, outbox: &mut Outbox) -> Result<(), (Message, KafkaError)> {
        let settings = &self.settings;
        let bytes = message.queue_bytes();
        let is_outside =
            self.txn.as_ref().is_some_and(|txn| txn.phase != ClientPhase::InTransaction || txn.is_ending());
        let is_full = settings.queue_records_max > 0 && self.queued_records >= settings.queue_records_max;
        let refusal = if self.fatal.is_some() {
            Some("_FATAL")
        } else if self.state != ProducerState::Ready || is_outside {
            Some("_STATE")
        } else if wire_size_max(&message.record) > u64::from(settings.record_size_max) {
            Some("MSG_SIZE_TOO_LARGE")
        } else if is_full || self.queued_bytes + bytes > settings.queue_bytes_max {
            Some("_QUEUE_FULL")
        } else {
            None
        };
        if let Some(name) = refusal {
            return Err((message, errors::plain(name)));
        }
        let now = outbox.now();
        if !self.topics.contains_key(topic) {
            self.topics.insert(Rc::clone(topic), Topic::new(now));
            self.query.want(RefreshReason::FirstUse);
        }
        self.assign(topic, message, outbox)?;
        self.queued_records += 1;
        self.queued_bytes += bytes;
        Ok(())
    }

    /// The application calls `flush()`, which polls as well.
    pub fn flush(&mut self, command: Option<u64>, timeout_ms: Option<u32>, outbox: &mut Outbox) {
        let deadline = timeout_ms.map(|millis| outbox.now() + Duration::from_millis(u64::from(millis)));
        self.flushes.push((command, deadline));
        self.wake_soon(outbox);
    }

    /// The application calls `purge()`.
    pub fn call_purge(&mut self, in_flight: bool, outbox: &mut Outbox) {
        self.purge(true, in_flight, outbox);
        self.wake_soon(outbox);
    }

    /// Closes the producer. `command` is `None` if the process is being replaced. `rd_kafka_destroy` has no timeout, so
    /// `timeout` models an application that flushes for that long and then destroys the producer.
    pub fn close(&mut self, command: Option<u64>, timeout: Option<Duration>, outbox: &mut Outbox) {
        if self.state == ProducerState::Ready {
            self.state = ProducerState::Closing;
            self.closes_by = timeout.map(|timeout| outbox.now() + timeout);
        }
        self.closing = command.or(self.closing);
        self.abort_for_close(outbox);
        self.wake_soon(outbox);
    }

    /// Drops all state without delivery reports or requests. Returns the unfinished commands.
    pub fn abandon(&mut self) -> Vec<u64> {
        let mut commands = self.forget_messages();
        commands.extend(self.txn.take().and_then(|txn| txn.running).and_then(|running| running.command));
        commands.extend(self.closing.take());
        commands
    }

    /// Drops all messages and returns the commands that were waiting for them.
    fn forget_messages(&mut self) -> Vec<u64> {
        self.state = ProducerState::Closed;
        let sent = self.requests.take().flat_map(|request| request.messages);
        let queued = self.topics.values_mut().flat_map(|topic| {
            let waiting = Vec::from_iter(topic.partitions_mut().iter_mut().flat_map(|it| it.queue.take_all()));
            topic.unassigned.take_all().into_iter().chain(waiting)
        });
        let mut commands: Vec<u64> = sent.chain(queued).filter_map(|message| message.record.command).collect();
        commands.extend(self.reports.drain(..).flat_map(|report| report.commands()));
        commands.extend(std::mem::take(&mut self.flushes).into_iter().filter_map(|(command, _)| command));
        (self.queued_records, self.queued_bytes) = (0, 0);
        commands
    }

    /// Schedules `run` at the current time, after the application's other calls.
    pub fn wake_soon(&mut self, outbox: &mut Outbox) {
        if self.state != ProducerState::Closed {
            self.alarm.set(Target::Producer(self.number), outbox.now(), outbox);
        }
    }

    pub fn fired(&mut self, outbox: &mut Outbox) {
        self.alarm.fired(outbox.now());
        self.run(outbox);
    }

    /// Does all the work that is due, then sets the next timer.
    pub(crate) fn run(&mut self, outbox: &mut Outbox) {
        if self.state == ProducerState::Closed {
            return;
        }
        self.scan(outbox);
        if std::mem::take(&mut self.purge_wanted) {
            self.purge_for_abort(outbox);
        }
        self.ensure_producer_id(outbox);
        self.drive_transaction(outbox);
        self.send_ready_batches(outbox);
        self.refresh_metadata(outbox);
        if !self.flushes.is_empty() || self.state == ProducerState::Closing || self.ignores_linger() {
            self.serve_reports(outbox);
        }
        let before = self.call_step().cloned();
        self.advance_call(outbox);
        if before.as_ref() != self.call_step() || self.purge_wanted {
            self.wake_soon(outbox);
        }
        self.finish_flush_and_close(outbox);
        self.topics.values_mut().for_each(|topic| topic.update_backlog(self.settings.linger, outbox.now()));
        self.set_next_wake(outbox);
    }

    /// The progress of the transactional call, if there is one.
    fn call_step(&self) -> Option<&Step> {
        Some(&self.txn.as_ref()?.running.as_ref()?.step)
    }

    fn finish_flush_and_close(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        let is_over = |deadline: Option<Time>| deadline.is_some_and(|deadline| deadline <= now);
        if self.state == ProducerState::Closing && is_over(self.closes_by) {
            return self.destroy(outbox);
        }
        if self.queued_records > 0 {
            let late: Vec<_> = self.flushes.extract_if(.., |(_, deadline)| is_over(*deadline)).collect();
            for command in late.into_iter().filter_map(|(command, _)| command) {
                outbox.throw(command, errors::plain("_TIMED_OUT"));
            }
            return;
        }
        for command in std::mem::take(&mut self.flushes).into_iter().filter_map(|(command, _)| command) {
            outbox.finish(command, Ok(None));
        }
        let is_ending = self.fatal.is_none()
            && self.txn.as_ref().is_some_and(|txn| {
                !matches!(txn.phase, ClientPhase::Init | ClientPhase::Ready | ClientPhase::FatalError)
            });
        if self.state == ProducerState::Closing && !is_ending {
            self.state = ProducerState::Closed;
            outbox.emit(EventKind::ProducerClosed { producer: Rc::clone(&self.plan.name) });
            if let Some(command) = self.closing.take() {
                outbox.finish(command, Ok(None));
            }
            // Fail any call that is still blocked in another thread.
            self.end_call(Some(errors::plain("_DESTROY")), outbox);
        }
    }

    /// `rd_kafka_destroy` drops outstanding messages without delivery reports. Messages that were sent may be in the
    /// log, and an open transaction stays open.
    fn destroy(&mut self, outbox: &mut Outbox) {
        self.end_call(Some(errors::plain("_DESTROY")), outbox);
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
        let ready = self.topics.values().filter_map(|topic| topic.backlog.next_ready);
        let identity = self.identity.as_ref().and_then(Identity::due);
        let txn = self.txn.iter().flat_map(|txn| {
            let deadline = txn.running.as_ref().filter(|running| running.is_awaited).and_then(|it| it.deadline);
            deadline.into_iter().chain([txn.not_before])
        });
        let query = self.query.due().map(|(at, _)| at).filter(|_| !self.topics.is_empty());
        let calls = self.flushes.iter().filter_map(|(_, deadline)| *deadline).chain(self.closes_by);
        let due = calls.chain(ready).chain(identity).chain(txn).chain(query).chain(self.brokers.next_probe());
        // A batch that is already due is waiting for an in-flight slot, so it needs no timer.
        let due = due.filter(|at| *at > now).chain(self.next_scan().filter(|at| *at > now));
        if let Some(next) = due.min() {
            self.alarm.set(Target::Producer(self.number), next, outbox);
        }
    }

    /// `rd_kafka_outq_len`: the messages whose delivery reports have not been served, plus the queued report events.
    pub fn outq_len(&self) -> u64 {
        self.queued_records + self.report_count()
    }

    /// Whether `flush()` or a transactional call has not returned yet.
    pub fn is_in_call(&self) -> bool {
        let running = self.txn.as_ref().and_then(|txn| txn.running.as_ref());
        !self.flushes.is_empty() || running.is_some_and(|running| running.is_awaited)
    }

    /// Whether the producer has failed permanently and can only be closed.
    pub fn has_fatal_error(&self) -> bool {
        self.fatal.is_some()
    }

    /// Whether the last message was rejected because the queue is full.
    pub fn was_queue_full(&self) -> bool {
        self.was_queue_full
    }

    /// Messages that are neither written nor failed.
    pub fn open_records(&self) -> u64 {
        let sent: u64 = self.requests.values().map(|request| request.messages.len() as u64).sum();
        let queued = self.topics.values().map(|topic| {
            topic.unassigned.len() + topic.partitions().iter().map(|partition| partition.queue.len()).sum::<u64>()
        });
        sent + queued.sum::<u64>()
    }

    /// Rough size of what a checkpoint copies, in bytes.
    pub fn own_bytes(&self) -> u64 {
        let partitions: u64 = self.topics.values().map(|topic| heap::list::<Partition>(topic.partitions().len())).sum();
        let requests = heap::tree::<(u64, InFlight)>(self.requests.len()) + self.requests.len() as u64 * 64;
        heap::list::<Librdkafka>(2) + partitions + requests + heap::list::<Message>(self.queued_records as usize)
    }
}
