//! The event loop, which takes entries from the queue and dispatches them to their nodes.
//!
//! A simulation only runs forward. The timeline seeks backward by keeping clones of it.

mod act;
mod client_processes;
mod configs;
mod drain;
pub mod evidence;
mod joining;
mod lookup;
mod members;
mod memory;
mod pipelines;
mod processes;
mod read;
pub(crate) mod resolve;
mod resolve_group;
mod responses;
mod script;
mod shares;
mod timers;
pub(crate) mod workloads;

use std::rc::Rc;

use broker::{Broker, Preloads};
use controller::Controller;
use protocol::command::Outcome;
use protocol::error::InputError;
use protocol::event::{Event, EventKind, MessageView};
use protocol::ids::{Moment, Name, Target, TopicPartition};
use protocol::limits;
use protocol::message::Payload;
use protocol::scenario::{Preload, Scenario};
use protocol::snapshot::ClientProcess;
use protocol::time::{Duration, Time};
use runtime::outbox::Runtime;
use runtime::queue::{Body, Entry, Timer};
use runtime::transport::Transport;
use storage::preload::batches;

use crate::plan::Plan;
use clients::Bootstrap;
use clients::admin::Admin;
use clients::consumer::Consumer;
use clients::pipeline::Pipeline;
use clients::producer::Producer;
use clients::share_consumer::ShareConsumer;
use drain::Drain;
use processes::{Hosting, Process};
use script::Positioned;

/// A simulated cluster and its clients. A clone serves as a checkpoint.
#[derive(Debug)]
pub struct Simulation {
    plan: Rc<Plan>,
    moment: Moment,
    /// Entries handled at the present time.
    at_this_time: u64,
    pub(crate) controller: Controller,
    pub(crate) brokers: Vec<Broker>,
    /// The brokers' processes, in the same order.
    processes: Vec<Process>,
    hosting: Hosting,
    drain: Drain,
    pub(crate) producers: Vec<Producer>,
    consumers: Vec<Consumer>,
    shares: Vec<ShareConsumer>,
    pipelines: Vec<Pipeline>,
    /// Entries held for frozen clients, in order.
    frozen: Vec<Entry>,
    /// The producers whose next Produce response is dropped.
    losing_response: Vec<u32>,
    positioned: Positioned,
    admin: Admin,
    bootstrap: Bootstrap,
    pub(crate) runtime: Runtime,
}

// A derived `clone` is inline, so every crate that copies a simulation would compile the copying of every node.
impl Clone for Simulation {
    #[inline(never)]
    fn clone(&self) -> Simulation {
        Simulation {
            plan: Rc::clone(&self.plan),
            moment: self.moment,
            at_this_time: self.at_this_time,
            controller: self.controller.clone(),
            brokers: self.brokers.clone(),
            processes: self.processes.clone(),
            hosting: self.hosting.clone(),
            drain: self.drain.clone(),
            producers: self.producers.clone(),
            consumers: self.consumers.clone(),
            shares: self.shares.clone(),
            pipelines: self.pipelines.clone(),
            frozen: self.frozen.clone(),
            losing_response: self.losing_response.clone(),
            positioned: self.positioned.clone(),
            admin: self.admin.clone(),
            bootstrap: self.bootstrap.clone(),
            runtime: self.runtime.clone(),
        }
    }
}

/// The entry that will be processed next.
#[derive(Clone, Debug, PartialEq)]
pub struct NextEntry {
    /// When the entry is due.
    pub time: Time,
    /// The arriving message, or `None` for a timer or a command.
    pub message: Option<Rc<MessageView>>,
}

impl Simulation {
    /// Validates a scenario and creates its simulation at time 0.
    ///
    /// ```
    /// let scenario = engine::Scenario::empty(3);
    /// let mut simulation = engine::Simulation::new(&scenario).unwrap();
    /// let mut trace = Vec::new();
    /// simulation.run_until(engine::Time::from_millis(1), &mut trace);
    /// assert_eq!(simulation.snapshot(10).brokers.len(), 3);
    /// ```
    pub fn new(scenario: &Scenario) -> Result<Simulation, InputError> {
        let plan = Rc::new(Plan::new(scenario)?);
        let mut runtime = Runtime {
            transport: Transport::new(plan.cluster.seed, plan.cluster.jitter, plan.cluster.loss_per_million.into()),
            delay: plan.cluster.delay,
            brokers: plan.cluster.brokers.iter().map(|broker| broker.id).collect(),
            producer_ids: plan.cluster.first_producer_id,
            ..Runtime::default()
        };
        runtime.queue.push(Time::ZERO, Target::Controller, Body::Timer(Timer::Start));
        let bootstrap = Bootstrap {
            brokers: runtime.brokers.as_slice().into(),
            transaction_version: plan.cluster.features.transaction_version,
            has_consumer_protocol: runtime.brokers.iter().all(|id| plan.cluster.has_consumer_protocol(*id)),
        };
        let preloads = Rc::new(preloads(&plan));
        let mut simulation = Simulation {
            moment: Moment::default(),
            at_this_time: 0,
            controller: Controller::new(&plan.cluster),
            brokers: (0..)
                .zip(&plan.cluster.brokers)
                .map(|(number, broker)| Broker::new(number, broker, &plan.cluster, Rc::clone(&preloads)))
                .collect(),
            processes: vec![Process::default(); plan.cluster.brokers.len()],
            hosting: Hosting::default(),
            drain: Drain::new(plan.cluster.batch_time),
            producers: Vec::new(),
            consumers: Vec::new(),
            shares: Vec::new(),
            pipelines: Vec::new(),
            frozen: Vec::new(),
            losing_response: Vec::new(),
            positioned: Positioned::default(),
            admin: Admin::new(&bootstrap),
            bootstrap,
            runtime,
            plan,
        };
        simulation.try_topics()?;
        let plan = Rc::clone(&simulation.plan);
        for producer in &plan.producers {
            simulation.add_producer(Rc::clone(producer));
        }
        for (number, consumer) in (0..).zip(&plan.consumers) {
            simulation.add_pipeline(consumer);
            simulation.consumers.push(Consumer::new(number, consumer.clone(), &simulation.bootstrap));
            let start = Time::ZERO + consumer.start;
            simulation.runtime.queue.push(start, Target::Consumer(number), Body::Timer(Timer::Start));
        }
        for consumer in &plan.share_consumers {
            simulation.add_share_consumer(Rc::clone(consumer));
        }
        simulation.positioned = Positioned::new(&plan.script, &mut simulation.runtime.queue);
        Ok(simulation)
    }

    /// Simulated time.
    pub fn now(&self) -> Time {
        self.moment.time
    }

    /// The current time and the number of entries processed so far.
    pub fn moment(&self) -> Moment {
        self.moment
    }

    /// The entry that comes next, without processing it.
    pub fn peek(&self) -> Option<NextEntry> {
        self.runtime.queue.peek().map(|entry| NextEntry {
            time: entry.time,
            message: match &entry.body {
                Body::Message(view, ..) => Some(Rc::clone(view)),
                Body::Timer(_) => None,
            },
        })
    }

    /// Time of the entry that comes next.
    pub fn next_time(&self) -> Option<Time> {
        self.runtime.queue.peek().map(|entry| entry.time)
    }

    /// Processes one entry and appends its events to `trace`. Returns false if the queue is empty.
    pub fn step(&mut self, trace: &mut Vec<Event>) -> bool {
        self.step_after(0, trace)
    }

    /// [`Simulation::step`] in a run whose first `checked` entries have passed the invariant checks before.
    // A timeline is compiled with its caller, which wasm builds optimize for size.
    #[inline(never)]
    pub(crate) fn step_after(&mut self, checked: u64, trace: &mut Vec<Event>) -> bool {
        let Some(entry) = self.runtime.queue.pop() else { return false };
        let time = entry.time.max(self.moment.time);
        self.at_this_time = if time == self.moment.time { self.at_this_time + 1 } else { 0 };
        let is_crowded = self.at_this_time >= limits::ENTRIES_AT_ONCE_MAX;
        self.runtime.chain = if is_crowded { limits::CHAIN_MAX } else { entry.chain };
        self.begin_entry(time);
        let is_of_client = matches!(entry.target, Target::Producer(_) | Target::Consumer(_) | Target::Share(_));
        self.handle(entry, trace);
        self.run_pipelines(trace);
        if !self.runtime.copied.is_empty() {
            self.send_copies(trace);
        }
        self.positioned.follow(time, &mut self.runtime.queue);
        if cfg!(any(debug_assertions, feature = "invariants")) && self.moment.sequence > checked {
            // An entry for a client cannot change a log.
            if is_of_client { self.check_clients() } else { self.check() }
        }
        true
    }

    /// Processes every entry up to and including `time`, and sets the clock to `time`. Returns the number of entries.
    pub fn run_until(&mut self, time: Time, trace: &mut Vec<Event>) -> u64 {
        let before = self.moment.sequence;
        while self.next_time().is_some_and(|next| next <= time) {
            self.step(trace);
        }
        self.wait_until(time);
        self.moment.sequence - before
    }

    /// Advances the clock to `time`. No entry may be due earlier.
    pub fn wait_until(&mut self, time: Time) {
        self.moment.time = self.moment.time.max(time);
    }

    /// The initial length of a time bar: the scenario's duration if it has one, otherwise a second past the last record
    /// of its workloads, or 10 seconds.
    pub fn horizon(&self) -> Time {
        if let Some(duration) = self.plan.duration {
            return Time::ZERO + duration;
        }
        let scripted = self.plan.script.iter().map(|scripted| scripted.at).max();
        let workloads = self.plan.producers.iter().filter_map(|producer| producer.workload.as_ref());
        let ends = workloads.map(|workload| workload.ends_after());
        let last = ends.map(|end| end.unwrap_or(Duration::from_secs(60))).chain(scripted).max();
        Time::ZERO + last.unwrap_or(Duration::from_secs(9)) + Duration::from_secs(1)
    }

    /// The outcome of a command, once it has one.
    pub fn outcome(&self, number: u64) -> Option<&Outcome> {
        self.runtime.outcomes.get(&number)
    }

    /// A digest of everything that has happened.
    pub fn trace_hash(&self) -> u64 {
        self.runtime.digest.value()
    }

    /// Stops updating [`Simulation::trace_hash`], which saves a little time in a run whose hash nobody reads.
    pub fn stop_trace_hash(&mut self) {
        self.runtime.digest.stop();
    }

    #[inline]
    fn begin_entry(&mut self, time: Time) {
        self.moment = Moment { time, sequence: self.moment.sequence + 1 };
        self.runtime.notes.clear();
    }

    fn handle(&mut self, entry: Entry, trace: &mut Vec<Event>) {
        self.runtime.cause = entry.cause;
        // Most entries of a busy run are a workload's timers, which only a stopped process holds back.
        if let (Target::Producer(number), Body::Timer(timer @ Timer::Workload { .. })) = (entry.target, &entry.body)
            && let producer = &mut self.producers[number as usize]
            && producer.process == ClientProcess::Running
        {
            return producer.wake(*timer, &mut self.runtime.open(self.moment, trace));
        }
        let Some(mut entry) = self.intercept(entry, trace) else { return };
        match &entry.body {
            Body::Timer(Timer::Scripted { index }) => self.act_scripted(*index, trace),
            Body::Timer(timer) => self.wake(entry.target, *timer, trace),
            Body::Message(view, payload, _) => {
                if matches!(**payload, Payload::ProduceResponse { .. })
                    && self.drops_response(entry.target, view, trace)
                {
                    return;
                }
                let sender = producer_of(entry.target, payload);
                let mut outbox = self.runtime.open(self.moment, trace);
                if let Some(number) = sender.filter(|number| self.producers[*number as usize].has_lost(view)) {
                    self.producers[number as usize].lose(view, &mut outbox);
                    return;
                }
                if view.is_notable {
                    outbox.cause = Some(outbox.emit_with(|| EventKind::MessageArrived { message: Rc::clone(view) }));
                }
                entry.cause = outbox.cause;
                if let Some(entry) = self.enqueue_produce(entry, trace) {
                    self.deliver(&entry, trace);
                }
            }
        }
    }

    fn wake(&mut self, target: Target, timer: Timer, trace: &mut Vec<Event>) {
        let mut outbox = self.runtime.open(self.moment, trace);
        match (target, timer) {
            (Target::Producer(number), timer)
                if self.producers[number as usize].wake_librdkafka(timer, &mut outbox) => {}
            (Target::Controller, Timer::Start) => self.controller.start(&self.plan.cluster, &mut outbox),
            (Target::Controller, Timer::Failover { generation }) => self.failover(generation, trace),
            (Target::Controller, Timer::BatchDue { generation }) => self.drained(generation, trace),
            (Target::Controller, timer) => self.controller.wake(timer, &mut outbox),
            (Target::Broker(number), Timer::Disconnected { broker }) => {
                self.brokers[number as usize].broker_disconnected(broker, &mut outbox);
                self.brokers[number as usize].leader_disconnected(broker, self.moment.time);
                self.brokers[number as usize].marker_peer_lost(broker, &mut outbox);
                self.reach_again(number, broker, trace);
            }
            (Target::Broker(number), Timer::Resumed) => self.brokers[number as usize].restart_fetchers(&mut outbox),
            (Target::Broker(number), timer) => self.brokers[number as usize].wake(timer, &mut outbox),
            (Target::Producer(number), Timer::Disconnected { broker }) => {
                self.producers[number as usize].broker_disconnected(broker, &mut outbox);
            }
            (Target::Consumer(number), Timer::Disconnected { broker }) => {
                self.consumers[number as usize].broker_disconnected(broker, &mut outbox);
            }
            (Target::Share(number), Timer::Disconnected { broker }) => {
                self.shares[number as usize].broker_disconnected(broker, &mut outbox);
            }
            (Target::Share(number), timer) => self.shares[number as usize].wake(timer, &mut outbox),
            (Target::Admin, Timer::Disconnected { broker }) => self.admin.broker_disconnected(broker, &mut outbox),
            (Target::Producer(number), timer) => self.producers[number as usize].wake(timer, &mut outbox),
            (Target::Consumer(number), timer) => self.consumers[number as usize].wake(timer, &mut outbox),
            (Target::Admin, _) => self.admin.wake(&mut outbox),
        }
    }

    fn deliver(&mut self, entry: &Entry, trace: &mut Vec<Event>) {
        let Body::Message(view, payload, connection) = &entry.body else { return };
        self.runtime.cause = entry.cause;
        let mut outbox = self.runtime.open(self.moment, trace);
        match (entry.target, &**payload) {
            (Target::Producer(number), payload)
                if self.producers[number as usize].answer_librdkafka(payload, &mut outbox) => {}
            (Target::Controller, Payload::BrokerRegistration { broker, is_clean }) => {
                self.deliver_registration(view, *broker, *is_clean, trace);
            }
            (Target::Controller, payload) => self.controller.handle(view, payload, &mut outbox),
            (Target::Broker(number), Payload::ControlledShutdownResponse) => {
                // A response to the previous process does not stop this one.
                if self.processes[number as usize].is_stopping {
                    self.stop_process(number, true, trace);
                }
            }
            (Target::Broker(number), payload_of_broker) => {
                self.brokers[number as usize].handle(view, payload, *connection, &mut outbox);
                match payload_of_broker {
                    Payload::BrokerRegistrationResponse { .. } => self.registered(number, trace),
                    // A fetch that was in flight when the follower's fetches were held must not wait for records.
                    Payload::ReplicaFetch(fetch) if !fetch.is_once => {
                        if let Target::Broker(follower) = outbox.broker_target(fetch.replica)
                            && self.brokers[follower as usize].fetches_held()
                        {
                            self.withdraw_fetches(fetch.replica);
                        }
                    }
                    _ => {}
                }
            }
            (Target::Producer(number), Payload::MetadataResponse { request, image }) => {
                self.producers[number as usize].metadata_response(*request, image, &mut outbox);
            }
            (Target::Producer(number), Payload::ProduceResponse { request, results }) => {
                self.producers[number as usize].produce_response(*request, results, &mut outbox);
            }
            (Target::Producer(number), Payload::InitProducerIdResponse { request, result }) => {
                self.producers[number as usize].producer_id_response(*request, result, &mut outbox);
                self.producers[number as usize].transaction_response(payload, &mut outbox);
            }
            (
                Target::Producer(number),
                Payload::FindCoordinatorResponse { .. }
                | Payload::AddPartitionsToTxnResponse { .. }
                | Payload::AddOffsetsToTxnResponse { .. }
                | Payload::EndTxnResponse { .. }
                | Payload::TxnOffsetCommitResponse { .. },
            ) => self.producers[number as usize].transaction_response(payload, &mut outbox),
            (Target::Consumer(number), Payload::MetadataResponse { request, image }) => {
                self.consumers[number as usize].metadata_response(*request, image, &mut outbox);
            }
            (Target::Consumer(number), Payload::FetchResponse { request, partitions }) => {
                self.consumers[number as usize].fetch_response(*request, partitions, &mut outbox);
            }
            (Target::Consumer(number), Payload::ListOffsetsResponse { request, offsets }) => {
                self.consumers[number as usize].offsets_response(*request, offsets, &mut outbox);
            }
            (Target::Consumer(number), _) => self.consumers[number as usize].group_response(payload, &mut outbox),
            (Target::Share(number), payload) => self.shares[number as usize].receive(payload, &mut outbox),
            (Target::Admin, payload) => self.deliver_to_admin(payload, trace),
            (target, _) => panic!("{target:?} does not handle this message"),
        }
    }

    fn deliver_to_admin(&mut self, payload: &Payload, trace: &mut Vec<Event>) {
        let mut outbox = self.runtime.open(self.moment, trace);
        match payload {
            Payload::OffsetCommitResponse { .. }
            | Payload::LeaveGroupResponse { .. }
            | Payload::DeleteGroupResponse { .. }
            | Payload::ShareOffsetsResponse { .. }
            | Payload::OffsetDeleteResponse { .. } => self.admin.group_response(payload, &mut outbox),
            Payload::MetadataResponse { request, image } => {
                self.admin.metadata_response(*request, image, &mut outbox);
            }
            Payload::FindCoordinatorResponse { request, result } => {
                self.admin.coordinator_response(*request, result, &mut outbox);
            }
            Payload::InitProducerIdResponse { request, result } | Payload::EndTxnResponse { request, result } => {
                self.admin.raw_response(*request, result.clone().map(Some), &mut outbox);
            }
            Payload::AddPartitionsToTxnResponse { request, results } => {
                self.admin.raw_partitions_response(*request, results, &mut outbox);
            }
            Payload::ProduceResponse { request, results } => {
                self.admin.produce_response(*request, results, &mut outbox);
            }
            Payload::WriteTxnMarkersResponse { request, results } => {
                self.admin.markers_response(*request, results, &mut outbox);
            }
            Payload::AdminResponse { request, result, partitions } => {
                self.admin.answer(*request, result, partitions, &mut outbox);
            }
            _ => panic!("the Admin client does not handle this message"),
        }
    }

    /// Creates the scenario's topics on a copy of the controller, to refuse what Kafka would refuse.
    fn try_topics(&self) -> Result<(), InputError> {
        let mut controller = self.controller.clone();
        let mut runtime = self.runtime.clone();
        let mut trace = Vec::new();
        let mut outbox = runtime.open(self.moment, &mut trace);
        for (index, topic) in self.plan.cluster.topics.iter().enumerate() {
            controller.create_topic(topic, &mut outbox).map_err(|error| {
                InputError::new("scenario.topic_refused", format!("Kafka rejects the topic: {}", error.message))
                    .at(format!("topic[{index}]"))
            })?;
        }
        Ok(())
    }
}

/// Builds the preloaded batches once, for all replicas to share.
fn preloads(plan: &Plan) -> Preloads {
    let mut number = 0;
    let filled = |(topic, preload): &(Name, Preload)| {
        let partition = TopicPartition { topic: Rc::clone(topic), partition: preload.partition };
        (partition, (batches(preload, &mut number), preload.segments.clone()))
    };
    ordering::map(plan.cluster.preloads.iter().map(filled))
}

/// The producer that sends or receives a message, if any.
fn producer_of(target: Target, payload: &Payload) -> Option<u32> {
    match (target, payload.sender()) {
        (Target::Producer(number), _) | (_, Some(Target::Producer(number))) => Some(number),
        _ => None,
    }
}
