//! A node's interface to the simulation: it emits events, sends messages and sets timers, but cannot access other
//! nodes.
//!
//! A message's arrival time is fixed when it is sent, so a view can draw it in flight. Each queue entry carries the
//! event that led to it, so `Event::cause` leads back across messages and timers.

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::command::{Outcome, PartitionOutcome, RecordMetadata, Status, Surface};
use protocol::error::KafkaError;
use protocol::event::{Api, BatchView, Event, EventKind, MessageView, WarningReason};
use protocol::ids::{Moment, Name, NodeId, Target};
use protocol::limits::CHAIN_MAX;
use protocol::message::{Payload, ProducerIdentity};
use protocol::note::{Note, Source};
use protocol::record::Record;
use protocol::time::{Duration, Time};

use crate::digest::Digest;
use crate::links::Links;
use crate::processed::Processed;
use crate::queue::{Body, Queue, Timer};
use crate::sockets::{Channel, ConnectionId, Sockets};
use crate::transport::{CONNECTION_TIMEOUT, Transport};
use protocol::ids::TopicPartition;

/// The delay for each further entry in a chain that has reached [`CHAIN_MAX`].
///
/// Simplified: brokers and clients process messages instantly. To keep time advancing, an exchange that has repeated
/// 20,000 times at one instant takes 1 ms for each further step. In Kafka every step takes some time.
const CHAIN_PAUSE: Duration = Duration::from_millis(1);

/// The queue, the network and the counters of a run. Nodes reach it only through an [`Outbox`].
#[derive(Clone, Debug, Default)]
pub struct Runtime {
    pub queue: Queue,
    pub digest: Digest,
    pub events: u64,
    pub messages: u64,
    /// The index of the event that led to the entry or command being handled.
    pub cause: Option<u64>,
    /// The [`chain`](crate::queue::Entry::chain) of the entry being handled.
    pub chain: u32,
    pub delay: Duration,
    pub links: Links,
    pub transport: Transport,
    pub sockets: Sockets,
    /// The clients' requests that a broker has just responded to, until it unmutes their connections.
    pub responded: VecDeque<(Target, u64)>,
    /// Broker ids in the order of the plan.
    pub brokers: Vec<u32>,
    /// The next producer id.
    pub producer_ids: u64,
    pub outcomes: std::collections::BTreeMap<u64, Outcome>,
    /// The records that groups have processed, for display only. Kafka does not track this.
    pub processed: Processed,
    /// Records that consumers have passed to a producer in the same process, in order. The simulation delivers them
    /// immediately, without a message.
    pub copied: Vec<Copied>,
    /// The notes of the entry that was handled last.
    pub notes: Vec<Note>,
}

/// A consumed record that an application forwards to its producer.
#[derive(Clone, Debug)]
pub struct Copied {
    pub producer: Name,
    pub topic: Name,
    pub record: Rc<Record>,
    pub source: Source,
}

/// A message that is about to be sent.
pub struct OutgoingMessage {
    pub api: Api,
    /// The request's API version, where it matters.
    pub version: Option<u16>,
    pub from: NodeId,
    pub to: NodeId,
    pub target: Target,
    pub payload: Rc<Payload>,
    pub batches: Vec<BatchView>,
    /// The id of the request, if this is a response.
    pub responds_to: Option<u64>,
    pub channel: Channel,
    pub is_notable: bool,
    pub error: Option<KafkaError>,
    /// The message is not sent before this time.
    pub held_until: Time,
}

impl Runtime {
    /// Creates the outbox for handling one queue entry.
    pub fn open<'a>(&'a mut self, moment: Moment, trace: &'a mut Vec<Event>) -> Outbox<'a> {
        Outbox { moment, cause: self.cause, runtime: self, trace }
    }

    /// Starts a client at a time.
    pub fn start(&mut self, time: Time, client: Target) {
        self.queue.push_caused(time, client, Body::Timer(Timer::Start), self.cause);
    }
}

impl OutgoingMessage {
    pub fn request(
        api: Api,
        from: NodeId,
        to: NodeId,
        target: Target,
        payload: Payload,
        is_notable: bool,
    ) -> OutgoingMessage {
        OutgoingMessage {
            api,
            version: payload.version(),
            from,
            to,
            target,
            payload: Rc::new(payload),
            batches: Vec::new(),
            responds_to: None,
            channel: Channel::Main,
            is_notable,
            error: None,
            held_until: Time::ZERO,
        }
    }

    /// The response to a request.
    pub fn response(request: &MessageView, target: Target, payload: Payload, is_notable: bool) -> OutgoingMessage {
        let (from, to) = (request.to.clone(), request.from.clone());
        let mut response = OutgoingMessage::request(request.api, from, to, target, payload, is_notable);
        response.responds_to = Some(request.id);
        response
    }
}

/// A node's access to the runtime while it handles one queue entry.
pub struct Outbox<'a> {
    pub moment: Moment,
    pub cause: Option<u64>,
    runtime: &'a mut Runtime,
    trace: &'a mut Vec<Event>,
}

impl Outbox<'_> {
    pub fn now(&self) -> Time {
        self.moment.time
    }

    /// The queue target for a broker id.
    pub fn broker_target(&self, id: u32) -> Target {
        let number = self.runtime.brokers.iter().position(|broker| *broker == id);
        Target::Broker(number.expect("leaders are brokers of the plan") as u32)
    }

    /// Emits an event, and returns its index.
    pub fn emit(&mut self, kind: EventKind) -> u64 {
        self.emit_with(|| kind)
    }

    /// As [`Outbox::emit`], for the events of every record and batch: the event is built in the trace, not copied.
    #[inline(always)]
    pub fn emit_with(&mut self, kind: impl FnOnce() -> EventKind) -> u64 {
        let (moment, index, cause) = (self.moment, self.runtime.events, self.cause);
        self.trace.extend(std::iter::once_with(|| Event { moment, index, cause, kind: kind() }));
        self.runtime.events += 1;
        self.runtime.digest.event(moment, &self.trace[self.trace.len() - 1].kind);
        index
    }

    /// Emits an event and makes it the cause of everything that follows in this entry.
    pub fn emit_cause(&mut self, kind: EventKind) {
        self.cause = Some(self.emit(kind));
    }

    /// Emits a `Warned` event and returns its index.
    pub fn warn(&mut self, client: NodeId, reason: WarningReason, text: &str) -> u64 {
        self.emit(EventKind::Warned { client, reason, text: text.into() })
    }

    /// Tells the audit something that no event says.
    pub fn note(&mut self, note: Note) {
        self.runtime.notes.push(note);
    }

    /// Lets later outboxes of this queue entry start from the present cause.
    pub fn keep_cause(&mut self) {
        self.runtime.cause = self.cause;
    }

    /// Sends a message; returns its id.
    pub fn send(&mut self, outgoing: OutgoingMessage) -> u64 {
        let id = self.runtime.messages;
        self.runtime.messages += 1;
        let (arrives, chain) = self.arrival(&outgoing);
        let connection = self.connection_for(&outgoing);
        if let Some(request) = outgoing.responds_to
            && matches!(outgoing.target, Target::Producer(_) | Target::Consumer(_) | Target::Share(_))
        {
            self.runtime.responded.push_back((outgoing.target, request));
        }
        let view = Rc::new(MessageView {
            id,
            api: outgoing.api,
            version: outgoing.version,
            is_response: outgoing.responds_to.is_some(),
            from: outgoing.from,
            to: outgoing.to,
            sent: self.moment,
            arrives,
            batches: outgoing.batches,
            is_notable: outgoing.is_notable,
            error: outgoing.error,
            end: outgoing.payload.end(),
            markers: outgoing.payload.markers(),
        });
        let sent = view.is_notable.then(|| self.emit_with(|| EventKind::MessageSent { message: Rc::clone(&view) }));
        let body = Body::Message(view, outgoing.payload, connection);
        self.runtime.queue.push_chained(arrives, outgoing.target, body, sent.or(self.cause), chain);
        id
    }

    /// The connection that carries a producer's or a consumer's request.
    #[inline]
    fn connection_for(&mut self, outgoing: &OutgoingMessage) -> Option<ConnectionId> {
        let (NodeId::Producer { .. } | NodeId::Consumer { .. }, NodeId::Broker { id }) = (&outgoing.from, &outgoing.to)
        else {
            return None;
        };
        let client = outgoing.payload.sender().filter(|sender| *sender != Target::Admin)?;
        Some(self.runtime.sockets.connect(client, *id, outgoing.channel))
    }

    /// A client closes its connections to one broker, or to all. Its next request opens a new one.
    pub fn hang_up(&mut self, client: Target, broker: Option<u32>) {
        self.runtime.sockets.close(client, broker);
    }

    /// A consumer closes its connection to its former coordinator, and keeps the one for fetches.
    pub fn hang_up_on_coordinator(&mut self, client: Target) {
        for broker in &self.runtime.brokers {
            self.runtime.sockets.close_channel(client, *broker, Channel::Coordinator);
        }
    }

    /// A waiting fetch stands for a series of empty ones. Notes that the consumer starts no more of them after `at`.
    pub fn abandon_fetch(&mut self, client: Target, broker: u32, request: u64, at: Time) {
        let abandoned = self.runtime.sockets.abandoned_fetches.entry((client, broker)).or_default();
        abandoned.previous = abandoned.last.replace((request, at));
    }

    /// Undoes [`Outbox::abandon_fetch`].
    pub fn resume_fetch(&mut self, client: Target, broker: u32) {
        self.runtime.sockets.abandoned_fetches.remove(&(client, broker));
    }

    /// When a consumer stopped repeating this fetch, if it has.
    pub fn fetch_abandoned_at(&self, client: Target, fetch: &MessageView) -> Option<Time> {
        let NodeId::Broker { id } = fetch.to else { return None };
        let abandoned = self.runtime.sockets.abandoned_fetches.get(&(client, id))?;
        let mut both = [abandoned.last, abandoned.previous].into_iter().flatten();
        both.find(|(request, _)| *request == fetch.id).map(|(_, at)| at)
    }

    /// Whether TCP resets a connection when the broker responds to `request`, because the client has hung up.
    pub fn is_reset(&self, request: &MessageView, client: Target, connection: ConnectionId) -> bool {
        let NodeId::Broker { id } = request.to else { return false };
        !self.runtime.sockets.is_open(client, id, connection) && !self.runtime.links.is_cut(&request.to, &request.from)
    }

    /// Takes the client and the id of a request to which this broker has just responded.
    #[inline]
    pub fn next_responded(&mut self) -> Option<(Target, u64)> {
        self.runtime.responded.pop_front()
    }

    /// When a message arrives, and its place in a chain.
    fn arrival(&mut self, OutgoingMessage { from, to, held_until, .. }: &OutgoingMessage) -> (Time, u32) {
        let now = self.now();
        let mut due = now.max(*held_until);
        let (mut slow, mut extra) = (Duration::ZERO, Duration::ZERO);
        // What a broker sends to itself does not cross the network.
        if from != to {
            slow = self.runtime.links.delay(from, to);
            let latency = Duration(self.runtime.delay.0.saturating_add(slow.0));
            due = due + latency;
            // The first entry gives the brokers the scenario's initial state, which they must all have at once.
            if self.moment.sequence > 1 {
                extra = self.runtime.transport.extra_delay(latency);
            }
        }
        let (time, chain) = self.schedule(due + extra);
        let arrives = self.runtime.transport.in_order(from, to, time, now);
        // A message that is held back has not entered its connection yet.
        if (arrives > due || slow > Duration::ZERO) && *held_until <= now {
            let until = if arrives > due { arrives } else { arrives.min(now + CONNECTION_TIMEOUT) };
            self.runtime.transport.block(from, to, until);
        }
        (arrives, chain)
    }

    /// The actual due time and chain position of an entry requested for `time`. Every message and timer goes through
    /// here, so no node can stall the clock.
    #[inline]
    fn schedule(&self, time: Time) -> (Time, u32) {
        match self.runtime.chain {
            _ if time > self.now() => (time, 0),
            CHAIN_MAX.. => (self.now() + CHAIN_PAUSE, CHAIN_MAX),
            chain => (self.now(), chain + 1),
        }
    }

    /// Starts a new chain. Only for work that is known to be finite at each instant, such as a workload's records.
    pub fn restart_chain(&mut self) {
        self.runtime.chain = 0;
    }

    /// Resets the sender's connection, because the broker's current process does not know it.
    pub fn refuse(&mut self, broker: u32, sender: Target) {
        self.disconnect(sender, Timer::Disconnected { broker });
    }

    /// Closes a connection. The peer's timer fires one network delay later.
    pub fn disconnect(&mut self, peer: Target, timer: Timer) {
        self.wake(peer, self.now() + self.runtime.delay, timer);
    }

    /// A broker closes the connection on which `request` came. Returns when the sender learns of it, unless the link is
    /// cut.
    pub fn close_connection(&mut self, broker: u32, request: &MessageView, sender: Target) -> Time {
        let links = &self.runtime.links;
        let noticed = self.now() + self.runtime.delay + links.delay(&request.to, &request.from);
        if !links.is_cut(&request.to, &request.from) {
            self.wake(sender, noticed, Timer::ConnectionClosed { broker });
        }
        noticed
    }

    /// The correlation id that the next message will get. Ids only grow, so a node can tell the requests of an old
    /// connection from those of a new one.
    pub fn next_message_id(&self) -> u64 {
        self.runtime.messages
    }

    /// A producer id that was never used.
    /// Simplified: producer ids come from one cluster-wide counter. Kafka's brokers get them from the controller in
    /// blocks of 1,000.
    pub fn allocate_producer_id(&mut self) -> u64 {
        self.runtime.producer_ids += 1;
        self.runtime.producer_ids - 1
    }

    /// Hands records to a producer in the consumer's own process.
    pub fn copy(&mut self, records: impl IntoIterator<Item = Copied>) {
        self.runtime.copied.extend(records);
    }

    /// Notes that a group's application has processed the offsets from `first` up to `end`.
    pub fn mark_processed(&mut self, group: &Name, partition: &TopicPartition, first: u64, end: u64) {
        self.runtime.processed.mark(group, partition, first, end);
    }

    /// The ranges between `first` and `end` that were processed before. No Kafka client knows this, so use it only
    /// for events and counters, never to decide anything.
    pub fn already_processed(&self, group: &Name, partition: &TopicPartition, first: u64, end: u64) -> Vec<(u64, u64)> {
        self.runtime.processed.overlap(group, partition, first, end)
    }

    /// Stores a command's outcome and emits it.
    pub fn finish_with(&mut self, outcome: Outcome) {
        self.runtime.outcomes.insert(outcome.command, outcome.clone());
        self.emit(EventKind::CommandFinished { outcome: outcome.into() });
    }

    /// Sets a timer for a node.
    pub fn wake(&mut self, target: Target, time: Time, timer: Timer) {
        let (time, chain) = self.schedule(time);
        self.runtime.queue.push_chained(time, target, Body::Timer(timer), self.cause, chain);
    }

    /// Fails a command with an exception that the client call throws.
    pub fn throw(&mut self, command: u64, error: KafkaError) {
        self.fail(command, error, Surface::Thrown);
    }

    /// Fails a command through the record's Future or delivery report.
    pub fn fail_future(&mut self, command: u64, error: KafkaError) {
        self.fail(command, error, Surface::Future);
    }

    fn fail(&mut self, command: u64, error: KafkaError, surface: Surface) {
        let outcome = Outcome {
            status: Status::Failed,
            error: Some(error),
            surfaced: Some(surface),
            ..Outcome::pending(command)
        };
        self.finish_with(outcome);
    }

    /// Completes a command.
    pub fn finish(&mut self, command: u64, result: Result<Option<RecordMetadata>, KafkaError>) {
        self.finish_partitions(command, result, Vec::new());
    }

    /// Completes a command that sent a raw request.
    pub fn finish_request(&mut self, command: u64, result: Result<Option<ProducerIdentity>, KafkaError>) {
        let outcome = match result {
            Ok(identity) => Outcome {
                status: Status::Done,
                identity: identity.map(|identity| (identity.producer_id, identity.epoch)),
                ..Outcome::pending(command)
            },
            Err(error) => Outcome { status: Status::Failed, error: Some(error), ..Outcome::pending(command) },
        };
        self.finish_with(outcome);
    }

    /// Completes a command with a result for each partition.
    pub fn finish_partitions(
        &mut self,
        command: u64,
        result: Result<Option<RecordMetadata>, KafkaError>,
        partitions: Vec<PartitionOutcome>,
    ) {
        let (status, record, error) = match result {
            Ok(record) => (Status::Done, record, None),
            Err(error) => (Status::Failed, None, Some(error)),
        };
        let outcome = Outcome { status, record, error, partitions, ..Outcome::pending(command) };
        self.finish_with(outcome);
    }
}
