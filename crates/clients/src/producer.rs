//! A producer: from `send` to the acknowledged batch.
//!
//! Follows `KafkaProducer` and `Sender` of Kafka 4.3.1, with the differences of other libraries in
//! `settings.rs`.
//!
//! The client library decides what blocks, what a request holds, which configs exist and where an error surfaces. The
//! crate `partitioner` chooses partitions; the producer gives it queue sizes, leaders, the time and a random source.
//!
//! A producer's application is one thread. Its calls are queued, so a call that blocks delays the later ones, and a
//! frozen process makes no calls.

pub(crate) mod accumulator;
pub mod calls;
mod closing;
pub(crate) mod draining;
pub(crate) mod failures;
pub(crate) mod idempotence;
mod key_memory;
pub mod librdkafka;
mod memory;
pub(crate) mod metrics;
mod partition_set;
pub(crate) mod partitioning;
pub mod plan;
pub(crate) mod pool;
pub(crate) mod queues;
mod retries;
pub(crate) mod sender;
pub(crate) mod sending;
pub mod serializing;
pub(crate) mod settings;
#[cfg(test)]
mod tests;
pub(crate) mod transactions;
pub(crate) mod workload;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::{Codec, EventKind};
use protocol::ids::{Name, NodeId, Target};
use protocol::record::{Record, RecordId};
use protocol::snapshot::{ClientProcess, LastRecord, ProducerState};
use protocol::time::{RUN_START_MS, Time};
use protocol::transaction::{Call, WaitReason};
use runtime::outbox::Outbox;
use runtime::queue::Timer;
use runtime::rng::{PartitionerSource, Stream};

use super::alarm::Alarm;
use super::connections::Connections;
use crate::Bootstrap;
use crate::metadata::Metadata;
use crate::producer::librdkafka::Librdkafka;
use crate::producer::plan::ProducerPlan;
use accumulator::Accumulator;
use calls::{Calls, Progress, Wait};
use config::definitions::Dialect;
use draining::Lane;
use idempotence::Idempotence;
use key_memory::KeyMemories;
use metrics::Metrics;
use partitioning::Sticky;
use pool::BufferPool;
use sender::InFlight;
use sending::Waiting;
use transactions::Transactions;
use workload::RunningWorkload;

/// A record that the application wants to send.
#[derive(Clone, Debug)]
pub struct Outgoing {
    pub topic: Name,
    pub key: Option<(Rc<[u8]>, Name)>,
    /// Java classes of key and value, where a serializer may look at them.
    pub classes: [Option<&'static str>; 2],
    pub value: Option<Name>,
    pub value_size: u32,
    pub partition: Option<i32>,
    /// An explicit timestamp, in milliseconds.
    pub timestamp: Option<i64>,
    pub headers: Option<Rc<[(Name, Name)]>>,
    pub command: Option<u64>,
}

impl Outgoing {
    /// A record that was read, as a copier sends it on: the producer chooses the partition again.
    pub fn copy(record: &Record, topic: Name) -> Outgoing {
        Outgoing {
            topic,
            key: record.key.clone().zip(record.key_text.clone()),
            classes: [None, None],
            value: record.value.clone(),
            value_size: record.value_size,
            partition: None,
            timestamp: None,
            headers: record.headers.clone(),
            command: None,
        }
    }

    /// The record that this becomes when `send` is called.
    pub fn into_record(self, id: RecordId, producer: &Name, now: Time) -> Rc<Record> {
        let (key, key_text) = self.key.unzip();
        Rc::new(Record {
            id,
            producer: Rc::clone(producer),
            key,
            key_text,
            value: self.value,
            value_size: self.value_size,
            timestamp: now,
            create_time: self.timestamp.unwrap_or(now.millis() as i64),
            headers: self.headers,
            command: self.command,
            internal: None,
        })
    }
}

/// One producer instance.
#[derive(Clone, Debug)]
pub struct Producer {
    pub number: u32,
    pub plan: Rc<ProducerPlan>,
    pub state: ProducerState,
    /// The cluster's `transaction.version`.
    transaction_version: u16,
    /// librdkafka's producer is another client; all calls and answers are its own.
    pub librdkafka: Option<Box<Librdkafka>>,
    pub process: ClientProcess,
    /// Messages with a smaller id went over a connection that is broken.
    pub connected_since: u64,
    /// The next Produce request breaks the connection.
    pub breaks_next: bool,
    pub metadata: Metadata,
    connections: Connections,
    /// Absent where idempotence is off.
    idempotence: Option<Idempotence>,
    /// Present with a `transactional.id`. librdkafka keeps its own.
    pub transactions: Option<Box<Transactions>>,
    waiting: VecDeque<Waiting>,
    /// The Java client's memory; other libraries have none of this kind.
    pub pool: Option<BufferPool>,
    pub metrics: Metrics,
    /// The sender has something to look at.
    is_stirred: bool,
    /// The application makes a call at this moment.
    is_called: bool,
    /// When `close` gives up what is not over.
    closes_by: Option<Time>,
    /// The topic that `partitionsFor` waits for, and until when.
    asking: Option<(Name, Time)>,
    lanes: BTreeMap<u32, Lane>,
    pub accumulator: Accumulator,
    pub sticky: BTreeMap<Name, Sticky>,
    pub keys: Rc<KeyMemories>,
    pub in_flight: BTreeMap<u64, InFlight>,
    random: PartitionerSource,
    jitter: Stream,
    workload: Option<Box<RunningWorkload>>,
    workload_generation: u32,
    /// The application's thread.
    pub calls: Calls,
    alarm: Alarm,
    /// When `run` was last called: timers up to then have done their work.
    ran_at: Time,
    pub last: Option<LastRecord>,
    pub sent_count: u64,
    pub acknowledged_count: u64,
    pub failed_count: u64,
}

impl Producer {
    /// A producer that has not started.
    pub fn new(number: u32, plan: Rc<ProducerPlan>, bootstrap: &Bootstrap, seed: u64) -> Producer {
        let settings = &plan.settings;
        let random = match plan.random_start {
            Some(start) => PartitionerSource::Counting(start),
            None => PartitionerSource::Seeded(Stream::new(seed, "partitioner", &plan.name)),
        };
        let transactional_id = settings.transactional_id.clone().filter(|_| plan.dialect != Dialect::Librdkafka);
        let transactions = transactional_id.map(|id| Box::new(Transactions::new(id, Rc::clone(&plan.name))));
        let backoff = settings.reconnect_backoff();
        let mut metadata = Metadata::new(
            settings.metadata_age_max,
            plan.metadata_age,
            settings.metadata_idle_max,
            settings.retry_backoff(),
        );
        metadata.has_partial_updates = plan.dialect == Dialect::Java;
        Producer {
            number,
            state: ProducerState::Ready,
            librdkafka: (plan.dialect == Dialect::Librdkafka)
                .then(|| Box::new(Librdkafka::new(number, Rc::clone(&plan), bootstrap, seed))),
            process: ClientProcess::Running,
            connected_since: 0,
            breaks_next: false,
            metadata,
            transaction_version: bootstrap.transaction_version,
            connections: Connections::new(bootstrap, backoff, Stream::new(seed, "reconnect", &plan.name)),
            idempotence: settings.is_idempotent.then(|| Idempotence::new(transactions.is_some())),
            transactions,
            waiting: VecDeque::new(),
            pool: (plan.dialect == Dialect::Java).then(|| BufferPool::new(settings.buffer_memory, settings.batch_size)),
            metrics: Metrics::default(),
            is_stirred: false,
            is_called: false,
            closes_by: None,
            asking: None,
            lanes: BTreeMap::new(),
            accumulator: Accumulator::new(settings.codec != Codec::None),
            sticky: BTreeMap::new(),
            keys: Rc::default(),
            in_flight: BTreeMap::new(),
            random,
            jitter: Stream::new(seed, "backoff", &plan.name),
            workload: None,
            workload_generation: 0,
            calls: Calls::default(),
            alarm: Alarm::default(),
            ran_at: Time::ZERO,
            last: None,
            sent_count: 0,
            acknowledged_count: 0,
            failed_count: 0,
            plan,
        }
    }

    /// The producer's name on the stage.
    pub fn node(&self) -> NodeId {
        NodeId::Producer { name: Rc::clone(&self.plan.name) }
    }

    fn target(&self) -> Target {
        Target::Producer(self.number)
    }

    /// The process starts: constructor, then its workload.
    pub fn start(&mut self, outbox: &mut Outbox) {
        outbox.emit_cause(EventKind::ProducerStarted {
            producer: Rc::clone(&self.plan.name),
            client: self.plan.client.id.into(),
        });
        for warning in &self.plan.warnings {
            outbox.emit(EventKind::Warned { client: self.node(), text: warning.text.as_str().into() });
        }
        self.start_librdkafka(outbox);
        // A workload that was set before the start takes the place of the planned one.
        if self.workload_generation == 0
            && let Some(workload) = self.plan.workload.clone()
        {
            self.set_workload(Some(workload), outbox);
        }
    }

    /// What `send` does first.
    fn send(&mut self, outgoing: Outgoing, outbox: &mut Outbox) {
        let id = RecordId { producer: self.number, number: self.sent_count };
        let (topic, classes) = (Rc::clone(&outgoing.topic), outgoing.classes);
        let (wanted, timestamp) = (outgoing.partition, outgoing.timestamp);
        let record = outgoing.into_record(id, &self.plan.name, outbox.now());
        self.sent_count += 1;
        if self.state != ProducerState::Ready {
            let text = "Cannot perform operation after producer has been closed";
            self.throw(record, KafkaError::new("", "IllegalStateException", text), outbox);
            return;
        }
        let partition = match wanted.map(u32::try_from).transpose() {
            Ok(partition) => partition,
            Err(_) => {
                // The ProducerRecord constructor refuses it, before any producer sees it.
                let number = wanted.unwrap_or(-1);
                let text =
                    format!("Invalid partition: {number}. Partition number should always be non-negative or null.");
                self.throw(record, KafkaError::new("", "IllegalArgumentException", text), outbox);
                return;
            }
        };
        self.metadata.want(&topic, outbox.now());
        if let Some(error) = timestamp.and_then(negative_timestamp) {
            self.throw(record, error, outbox);
            return;
        }
        self.find_a_place(Waiting { record, topic, partition, classes, deadline: None, memory: None }, outbox);
    }

    /// Only the Java client's `send` waits.
    fn send_goes_on(&self) -> Progress {
        match self.send_waits() {
            Some((reason, deadline)) if self.plan.dialect == Dialect::Java => {
                Progress::Waits(Wait { reason, deadline })
            }
            _ => Progress::Returned(Ok(())),
        }
    }

    fn flush_goes_on(&self) -> Progress {
        match self.is_idle() {
            true => Progress::Returned(Ok(())),
            false => Progress::Waits(Wait { reason: WaitReason::Batches, deadline: None }),
        }
    }

    /// The process dies: nothing in its memory is left, and nobody learns what became of it.
    pub fn crash(&mut self, outbox: &mut Outbox) {
        self.end_workload();
        self.process = ClientProcess::Crashed;
        self.state = ProducerState::Closed;
        let waiting = std::mem::take(&mut self.waiting).into_iter().map(|waiting| waiting.record);
        let queued = std::mem::take(&mut self.accumulator).queues.into_batches();
        let sent = std::mem::take(&mut self.in_flight).into_values().flat_map(|request| request.batches);
        let queued = queued.map(Rc::unwrap_or_clone);
        let batches = queued.chain(sent.map(|(_, batch, _)| batch)).flat_map(|batch| batch.records);
        let mut commands: Vec<u64> = waiting.chain(batches).filter_map(|record| record.command).collect();
        commands.extend(self.calls.abandon());
        commands.extend(self.vanish_librdkafka());
        let text = "The process died before the call had come to an end.";
        for command in commands {
            outbox.finish(command, Err(KafkaError::new("CLIENT_CRASHED", "", text)));
        }
        // What is left is what a picture of the past may still show: names, settings and counters.
        self.transactions = None;
        self.idempotence = None;
        self.sticky.clear();
    }

    /// The application makes no more records by itself.
    pub fn end_workload(&mut self) {
        self.workload = None;
        self.workload_generation += 1;
    }

    /// A timer fired.
    pub fn wake(&mut self, timer: Timer, outbox: &mut Outbox) {
        match timer {
            Timer::Start => self.start(outbox),
            Timer::Workload { generation } if generation == self.workload_generation => {
                self.send_burst(outbox);
                // As in Java, an append that neither opens nor fills a batch does not wake the sender.
                if !std::mem::take(&mut self.is_stirred) && self.waiting.is_empty() {
                    return;
                }
            }
            Timer::Wake => self.alarm.rang(outbox.now()),
            Timer::ConnectionClosed { broker } => {
                // The connection was established, so the reconnect backoff starts again from its minimum.
                self.connections.answered(broker);
                return self.broker_disconnected(broker, outbox);
            }
            _ => return,
        }
        self.run(outbox);
    }

    /// Everything that is due: metadata, records that wait for it, batches, timeouts, then the next timer.
    pub fn run(&mut self, outbox: &mut Outbox) {
        if self.state == ProducerState::Closed || self.librdkafka.is_some() {
            return;
        }
        self.ran_at = outbox.now();
        self.connections.connect_all(outbox.now());
        self.resolve_sequences(outbox);
        self.expire(outbox);
        self.work_off_waiting(outbox);
        self.work_off_calls(outbox);
        loop {
            self.look_after_identity(outbox);
            if !self.drive_transactions(outbox) {
                self.send_ready_batches(outbox);
            }
            self.refresh_metadata(outbox);
            // A call that returns here makes room for the next one, which may have something to send.
            if !self.calls.is_busy() || !self.work_off_calls(outbox) {
                break;
            }
        }
        self.is_called = false;
        self.set_next_wake(outbox);
    }

    /// The network reports which brokers it cannot reach.
    pub fn set_unreachable(&mut self, brokers: BTreeSet<u32>) {
        self.connections.set_unreachable(brokers);
    }

    /// Whether every record is either acknowledged or given up.
    fn is_idle(&self) -> bool {
        let is_open = |request: &InFlight| request.batches.iter().any(|(_, batch, _)| !batch.records.is_empty());
        self.waiting.is_empty() && self.accumulator.is_empty() && !self.in_flight.values().any(is_open)
    }

    /// Whether `linger.ms` counts for nothing at present.
    fn is_hurried(&self) -> bool {
        let is_completing = self.transactions.as_ref().is_some_and(|own| own.is_completing());
        self.state == ProducerState::Closing || self.calls.current() == Some(Call::Flush) || is_completing
    }

    fn set_next_wake(&mut self, outbox: &mut Outbox) {
        let waiting = self.waiting.front().and_then(|waiting| waiting.deadline);
        let identity = self.idempotence.as_ref().and_then(|own| own.asks_again(outbox.now()));
        let transactions = self.transactions_due();
        let next =
            [waiting, self.calls.deadline(), self.next_due(), identity, transactions].into_iter().flatten().min();
        if let Some(next) = next.filter(|_| self.state != ProducerState::Closed) {
            self.alarm.set(self.target(), next, outbox);
        }
    }

    /// The application learns that records failed.
    fn fail(&mut self, records: &[Rc<Record>], error: KafkaError, outbox: &mut Outbox) {
        self.failed_count += records.len() as u64;
        self.is_stirred = true;
        self.metrics.failed(records.len() as u64, outbox.now());
        outbox.emit(EventKind::SendFailed {
            producer: Rc::clone(&self.plan.name),
            records: records.into(),
            error: error.clone().into(),
        });
        for command in records.iter().filter_map(|record| record.command) {
            outbox.fail_future(command, error.clone());
        }
    }

    /// `send` throws: there is no Future.
    fn throw(&mut self, record: Rc<Record>, error: KafkaError, outbox: &mut Outbox) {
        self.failed_count += 1;
        let command = record.command;
        let (producer, records) = (Rc::clone(&self.plan.name), [record].into());
        outbox.emit(EventKind::SendFailed { producer, records, error: error.clone().into() });
        if let Some(command) = command {
            outbox.throw(command, error);
        }
    }

    /// Records that wait for metadata, or for the call before them.
    pub fn waiting_count(&self) -> u64 {
        self.waiting.len() as u64 + self.calls.sends_ahead()
    }
}

/// The `ProducerRecord` constructor refuses times before 1970.
fn negative_timestamp(millis: i64) -> Option<KafkaError> {
    let timestamp = millis.saturating_add(RUN_START_MS);
    let text = || format!("Invalid timestamp: {timestamp}. Timestamp should always be non-negative or null.");
    (timestamp < 0).then(|| KafkaError::new("", "IllegalArgumentException", text()))
}
