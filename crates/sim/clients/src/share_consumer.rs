//! The share consumer: a member of a share group, its share sessions, and the application that works on records.
//!
//! Follows `ShareConsumerImpl`, `ShareConsumeRequestManager` and `ShareMembershipManager` of Kafka 4.3.1. The
//! application's thread is in `thread.rs`. The membership (`membership.rs`) is that of the consumer protocol without
//! callbacks. The member has a share session with each leader, for fetches and acknowledgements (`sessions.rs`).
//!
//! The leader decides which records a member gets. After a `poll` that finds none, the member fetches until it has
//! some, even if that `poll` has long returned. Such a fetch waits at the leader without a timer.
//!
//! Simplified: the share consumer's background thread takes no time.

mod acknowledgements;
mod application;
mod buffer;
mod membership;
pub mod plan;
mod sessions;
mod thread;
mod view;

#[cfg(test)]
mod tests;

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::{Api, EventKind, RefreshReason, WarningReason};
use protocol::group::GroupEvent;
use protocol::ids::{Name, NodeId, Target, TopicPartition};
use protocol::message::{ClusterImage, Payload};
use protocol::share::{AcknowledgeType, DeliveredRecord, ShareEvent};
use protocol::snapshot::{ClientProcess, ReadRecord};
use protocol::spec::Acknowledging;
use protocol::time::{Duration, Time};
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::Timer;
use runtime::rng::Stream;

use super::alarm::Alarm;
use super::connections::Connections;
use super::coordinator::Coordinator;
use super::metadata::Metadata;
use crate::Bootstrap;
use crate::connections::{CONSUMER_IN_FLIGHT_MAX, NEVER_IDLE, RECONNECT, REQUEST_TIMEOUT, RETRY, consumer_channel};
use crate::consumer_protocol::Member;
use crate::share_consumer::plan::ShareConsumerPlan;
use application::Application;
use buffer::Buffer;
use sessions::Session;
use thread::Frame;

/// A call of `KafkaShareConsumer`, or a change to the application's behavior.
#[derive(Clone, Debug, PartialEq)]
pub enum ShareCall {
    Subscribe(Vec<Name>),
    Unsubscribe,
    Poll(Duration),
    Acknowledge(TopicPartition, u64, AcknowledgeType),
    CommitSync,
    CommitAsync,
    Close,
    SetProcessing(Duration),
    SetAcknowledging(Acknowledging),
}

#[derive(Clone, Debug)]
pub struct ShareConsumer {
    number: u32,
    pub plan: Rc<ShareConsumerPlan>,
    pub process: ClientProcess,
    metadata: Metadata,
    connections: Connections,
    jitter: Stream,
    alarm: Alarm,
    /// Brokers that are not responding, because they are paused or cut off.
    silent: BTreeSet<u32>,
    member: Member,
    /// The heartbeat in flight: its id, broker and deadline.
    heartbeat: Option<(u64, u32, Time)>,
    has_emitted_id: bool,
    coordinator: Coordinator,
    topics: Vec<Name>,
    assigned: BTreeSet<TopicPartition>,
    sessions: LiteMap<u32, Session>,
    /// The end of each partition's fetch backoff, and its number of failures.
    not_before: LiteMap<TopicPartition, (Time, u32)>,
    /// `fetchMoreRecords`: set by `poll`, and cleared by the first response with records.
    wants_records: bool,
    buffer: Buffer,
    /// The records that `poll` returned and whose acknowledgement has not completed, in order.
    held: Vec<Held>,
    /// Errors that the next `poll` throws.
    failures: VecDeque<KafkaError>,
    /// Calls that wait until the user thread is free, each with its command.
    calls: VecDeque<(ShareCall, u64)>,
    /// The call that has not returned.
    frame: Option<Frame>,
    application: Application,
    /// When the application was last in `poll`.
    polled: Time,
    has_started: bool,
    is_paused: bool,
    is_closed: bool,
    error: Option<KafkaError>,
    read_count: u64,
    acknowledged_counts: [u64; 3],
    recent: VecDeque<ReadRecord>,
}

/// A record that the application holds.
#[derive(Clone, Debug)]
struct Held {
    /// Where it came from, and where its acknowledgement goes.
    broker: u32,
    record: DeliveredRecord,
    ack: Option<AcknowledgeType>,
    /// Its acknowledgement is queued or in flight.
    is_sent: bool,
    /// Its lock was renewed: `poll` returns it again.
    is_renewed: bool,
}

impl Held {
    fn is_at(&self, partition: &TopicPartition, offset: u64) -> bool {
        self.record.offset == offset && self.record.partition == *partition
    }
}

impl ShareConsumer {
    pub fn new(number: u32, plan: Rc<ShareConsumerPlan>, bootstrap: &Bootstrap) -> ShareConsumer {
        let base = &plan.member;
        let age = base.settings.metadata_age_max;
        let owner = format!("{}/share", base.name);
        ShareConsumer {
            number,
            process: ClientProcess::Running,
            metadata: Metadata::new(age, Duration::ZERO, NEVER_IDLE, RETRY),
            connections: Connections::new(bootstrap, RECONNECT, Stream::new(base.seed, "reconnect", &owner)),
            jitter: Stream::new(base.seed, "backoff", &owner),
            alarm: Alarm::default(),
            silent: BTreeSet::new(),
            member: base.member(number),
            heartbeat: None,
            has_emitted_id: false,
            coordinator: Coordinator::default(),
            topics: Vec::new(),
            assigned: BTreeSet::new(),
            sessions: LiteMap::new(),
            not_before: LiteMap::new(),
            wants_records: false,
            buffer: Buffer::default(),
            held: Vec::new(),
            failures: VecDeque::new(),
            calls: VecDeque::new(),
            frame: None,
            application: Application::new(&plan),
            polled: Time::ZERO,
            has_started: false,
            is_paused: false,
            is_closed: false,
            error: None,
            read_count: 0,
            acknowledged_counts: [0; 3],
            recent: VecDeque::new(),
            plan,
        }
    }

    pub fn name(&self) -> &Name {
        &self.plan.member.name
    }

    pub fn node(&self) -> NodeId {
        NodeId::Consumer { name: Rc::clone(self.name()) }
    }

    /// Whether another one may take its name.
    pub fn has_ended(&self) -> bool {
        self.process == ClientProcess::Crashed || self.is_closed
    }

    fn target(&self) -> Target {
        Target::Share(self.number)
    }

    pub fn wake(&mut self, timer: Timer, outbox: &mut Outbox) {
        match timer {
            Timer::Start => {
                for text in &self.plan.member.warnings {
                    outbox.warn(self.node(), WarningReason::Config, text);
                }
                self.has_started = true;
                self.subscribe(self.plan.topics.clone(), outbox.now());
            }
            _ => self.alarm.fired(outbox.now()),
        }
        self.run(outbox);
    }

    /// The application calls a method.
    pub fn call(&mut self, call: ShareCall, command: u64, outbox: &mut Outbox) {
        self.calls.push_back((call, command));
        self.run(outbox);
    }

    /// One iteration: timeouts, the membership, the user thread and requests. A frozen or crashed process does nothing.
    fn run(&mut self, outbox: &mut Outbox) {
        if self.process != ClientProcess::Running {
            return;
        }
        if self.has_started {
            self.expire(outbox);
            self.run_membership(outbox);
            self.advance(outbox);
            self.run_membership(outbox);
            self.send_requests(outbox);
            // Acknowledgements that cannot be sent fail at once, which may end the call that waits for them.
            while self.is_call_complete() {
                self.advance(outbox);
                self.run_membership(outbox);
                self.send_requests(outbox);
            }
            self.refresh_metadata(outbox);
        }
        self.set_alarm(outbox);
    }

    fn set_alarm(&mut self, outbox: &mut Outbox) {
        if self.is_closed {
            return;
        }
        let now = outbox.now();
        let requests = self.sessions.values().filter_map(Session::next_wake);
        let partitions = self.not_before.values().map(|(at, _)| *at);
        let due = [
            self.metadata.due().map(|(at, _)| at),
            self.metadata.pending().map(|(_, deadline)| deadline),
            self.connections.next_attempt(now),
            self.heartbeat.map(|(.., deadline)| deadline),
            self.coordinator.due(),
            self.member.next_due(now),
            self.frame.as_ref().and_then(Frame::due),
            self.application.due(),
        ];
        let due = due.into_iter().flatten().chain(requests).chain(partitions).filter(|at| *at > now).min();
        if let Some(due) = due {
            self.alarm.set(self.target(), due, outbox);
        }
    }

    /// Closes the connections to brokers whose response is overdue.
    fn expire(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        let metadata = self.metadata.pending().filter(|(_, deadline)| *deadline <= now).map(|(broker, _)| broker);
        let heartbeat = self.heartbeat.filter(|(.., deadline)| *deadline <= now).map(|(_, broker, _)| broker);
        let late = self.sessions.iter().filter(|(_, session)| session.due().is_some_and(|due| due <= now));
        let sessions: Vec<u32> = late.map(|(broker, _)| *broker).collect();
        let lost = [metadata, heartbeat, self.coordinator.late(now)].into_iter().flatten().chain(sessions);
        for broker in ordering::set(lost) {
            self.lose_connection(broker, outbox);
        }
    }

    fn refresh_metadata(&mut self, outbox: &mut Outbox) {
        if self.is_closed {
            return;
        }
        let Some((_, reason)) = self.metadata.due().filter(|(at, _)| *at <= outbox.now()) else { return };
        let Some(broker) = self.choose_broker(outbox.now()) else { return };
        let creates =
            if self.plan.member.settings.member.allows_auto_create { self.topics.clone() } else { Vec::new() };
        let payload = Payload::Metadata { creates, sender: self.target() };
        let id = self.send(Api::Metadata, broker, payload, outbox);
        self.metadata.sent(id, reason, broker, outbox.now(), REQUEST_TIMEOUT);
    }

    fn send(&mut self, api: Api, broker: u32, payload: Payload, outbox: &mut Outbox) -> u64 {
        let (to, target) = (NodeId::Broker { id: broker }, outbox.broker_target(broker));
        self.connections.sent(broker);
        let request = OutgoingMessage::request(api, self.node(), to, target, payload, true);
        outbox.send(OutgoingMessage { channel: consumer_channel(api), ..request })
    }

    /// The broker for a Metadata or FindCoordinator request, preferably one without a request in flight.
    fn choose_broker(&mut self, now: Time) -> Option<u32> {
        let load = |broker: u32| u32::from(self.sessions.get(&broker).is_some_and(Session::has_request_in_flight));
        self.connections.least_loaded(&load, CONSUMER_IN_FLIGHT_MAX, now)
    }

    pub fn receive(&mut self, response: &Payload, outbox: &mut Outbox) {
        match response {
            Payload::MetadataResponse { request, image } => self.metadata_response(*request, image, outbox),
            Payload::FindCoordinatorResponse { request, result } => self.coordinator_found(*request, result, outbox),
            Payload::ShareGroupHeartbeatResponse { request, result } => {
                self.heartbeat_response(*request, result, outbox)
            }
            Payload::ShareFetchResponse { request, result } => self.fetch_response(*request, result, outbox),
            Payload::ShareAcknowledgeResponse { request, result } => {
                self.acknowledge_response(*request, result, outbox);
            }
            _ => panic!("a share consumer does not handle this message"),
        }
        self.run(outbox);
    }

    fn metadata_response(&mut self, request: u64, image: &ClusterImage, outbox: &mut Outbox) {
        let Some((broker, reason)) = self.metadata.update(request, image, outbox.now()) else { return };
        self.connections.responded(broker);
        self.not_before.clear();
        crate::bootstrap::discover(&mut self.connections.brokers, image);
        let counts = self.metadata.topics.iter().map(|(name, topic)| (Rc::clone(name), topic.leaders.len() as u32));
        let topics = counts.collect();
        outbox.emit_cause(EventKind::MetadataRefreshed { client: self.node(), reason, topics });
    }

    /// Handles a closed connection or a failed connection attempt.
    pub fn broker_disconnected(&mut self, broker: u32, outbox: &mut Outbox) {
        if self.connections.is_open(broker) {
            self.lose_connection(broker, outbox);
            self.run(outbox);
        }
    }

    fn lose_connection(&mut self, broker: u32, outbox: &mut Outbox) {
        outbox.hang_up(self.target(), Some(broker));
        self.connections.broke(broker, outbox.now());
        self.metadata.lost(broker, outbox.now());
        self.metadata.request(RefreshReason::Error);
        self.lose_session(broker, outbox);
        self.lose_coordinator_connection(broker, outbox);
    }

    /// A broker stops responding, so a request to it can now time out.
    pub fn responses_stopped(&mut self, broker: u32, outbox: &mut Outbox) {
        self.silent.insert(broker);
        if let Some(session) = self.sessions.get_mut(&broker) {
            session.set_deadline(outbox.now() + REQUEST_TIMEOUT);
        }
        self.run(outbox);
    }

    /// A broker responds again. `keeps_requests` means that it still has the earlier requests, as after a pause.
    pub fn responses_resumed(&mut self, broker: u32, keeps_requests: bool) {
        self.silent.remove(&broker);
        if let Some(session) = self.sessions.get_mut(&broker).filter(|_| keeps_requests) {
            session.clear_deadline();
        }
    }

    /// The link to a broker is cut, so a fetch may never get its response.
    pub fn link_cut(&mut self, broker: u32, outbox: &mut Outbox) {
        if let Some(session) = self.sessions.get_mut(&broker) {
            session.link_cut(outbox.now() + REQUEST_TIMEOUT);
        }
        self.set_alarm(outbox);
    }

    /// The application stops calling `poll` by itself.
    pub fn stop_poll(&mut self, outbox: &mut Outbox) {
        self.is_paused = true;
        if matches!(&self.frame, Some(Frame::Poll { command: None, .. })) {
            self.end_poll(outbox.now());
        }
        self.run(outbox);
    }

    /// The application calls `poll` again.
    pub fn resume_poll(&mut self, outbox: &mut Outbox) {
        self.is_paused = false;
        self.run(outbox);
    }

    /// Freezes, resumes or kills the process.
    pub fn set_process(&mut self, process: ClientProcess, outbox: &mut Outbox) {
        self.process = process;
        match process {
            ClientProcess::Running => {}
            ClientProcess::Frozen => self.abandon_fetches(outbox),
            ClientProcess::Crashed => {
                outbox.hang_up(self.target(), None);
                // The brokers see the connections break.
                for broker in self.connections.open() {
                    let timer = Timer::ShareClientLost { consumer: self.number };
                    outbox.disconnect(outbox.broker_target(broker), timer);
                }
            }
        }
    }

    fn emit(&self, event: ShareEvent, outbox: &mut Outbox) {
        outbox.emit(EventKind::Share(event));
    }

    fn emit_group(&self, event: GroupEvent, outbox: &mut Outbox) {
        outbox.emit(EventKind::Group(event));
    }
}
