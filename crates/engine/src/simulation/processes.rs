//! The lifecycle of broker processes, and their contact with the controller.
//!
//! The behavior of a running broker is in `broker`.
//! Simplified: every broker is also a controller, and one running broker is enough for an active controller. KRaft
//! needs a majority.
//!
//! A restarted process does nothing until the controller has registered it, which may wait for the old process's
//! session. An image that arrives meanwhile still shows the old process as a leader, and applying it would let two
//! logs of one epoch differ.

use std::rc::Rc;

use broker::Broker;
use protocol::event::{Api, Event, EventKind, MessageView};
use protocol::ids::{NodeId, Target};
use protocol::message::Payload;
use protocol::note::Note;
use protocol::snapshot::BrokerState;
use protocol::time::{Duration, Time};
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::{Body, Entry, Timer};

use super::Simulation;

/// The process of one broker.
#[derive(Clone, Debug)]
pub(crate) struct Process {
    pub state: BrokerState,
    /// Heartbeats are sent at multiples of their interval after this.
    started: Time,
    /// Whether its heartbeats reach the controller.
    reaches_controller: bool,
    /// Whether the controller has registered this process.
    is_registered: bool,
    /// It got SIGTERM and waits for the controller's permission to stop, also while it is paused.
    pub is_stopping: bool,
    /// Whether its last shutdown was clean.
    is_clean: bool,
    /// The messages and timers held while it is paused.
    kept: Vec<Entry>,
}

/// The state of controller failover.
#[derive(Clone, Debug, Default)]
pub(crate) struct Hosting {
    /// Counts failovers, to identify stale timers.
    generation: u32,
    /// Entries held until there is an active controller.
    kept: Vec<Entry>,
}

impl Default for Process {
    fn default() -> Process {
        Process {
            state: BrokerState::Running,
            started: Time::ZERO,
            reaches_controller: true,
            is_registered: true,
            is_stopping: false,
            is_clean: true,
            kept: Vec::new(),
        }
    }
}

impl Process {
    /// True during a controlled shutdown too.
    pub fn is_running(&self) -> bool {
        matches!(self.state, BrokerState::Running | BrokerState::ShuttingDown)
    }

    /// Whether its heartbeats keep a session at the controller alive.
    pub fn has_session(&self) -> bool {
        self.reaches_controller && self.is_registered
    }

    /// Rough size in bytes.
    pub fn own_bytes(&self) -> u64 {
        (64 + self.kept.len() * 64) as u64
    }
}

impl Simulation {
    /// Holds or drops an entry that its target cannot handle now, and returns any other.
    #[inline(always)]
    pub(super) fn intercept(&mut self, entry: Entry, trace: &mut Vec<Event>) -> Option<Entry> {
        if let Body::Message(view, ..) = &entry.body
            && self.runtime.links.is_cut(&view.from, &view.to)
        {
            self.lose(&entry, trace);
            return None;
        }
        self.withhold(entry, trace)
    }

    /// Like `intercept`, for an entry that has already crossed its link.
    #[inline(always)]
    pub(super) fn withhold(&mut self, entry: Entry, trace: &mut Vec<Event>) -> Option<Entry> {
        match entry.target {
            Target::Broker(number) => {
                let process = &mut self.processes[number as usize];
                if process.state == BrokerState::Stopped
                    || (!process.is_registered && is_of_client(&entry.body))
                    || entry.incarnation != self.runtime.queue.incarnation(entry.target)
                {
                    self.lose(&entry, trace);
                    return None;
                }
                if process.state == BrokerState::Paused {
                    process.kept.push(entry);
                    return None;
                }
            }
            Target::Controller if self.controller.host().is_none() && !is_own(&entry.body) => {
                self.hosting.kept.push(entry);
                return None;
            }
            Target::Producer(_) | Target::Consumer(_) | Target::Share(_) => return self.intercept_client(entry, trace),
            _ => {}
        }
        Some(entry)
    }

    /// Drops an entry. A node that awaits a response from a dead process sees a disconnect, unless the link is cut.
    fn lose(&mut self, entry: &Entry, trace: &mut Vec<Event>) {
        let Body::Message(view, payload, _) = &entry.body else { return };
        let is_cut = self.runtime.links.is_cut(&view.from, &view.to);
        let mut outbox = self.runtime.open(self.moment, trace);
        if view.is_notable {
            outbox.emit_cause(EventKind::MessageLost { message: Rc::clone(view) });
        }
        if let (NodeId::Broker { id }, false, false) = (&view.to, view.is_response, is_cut)
            && let Some(sender) = sender(payload, &outbox)
        {
            outbox.refuse(*id, sender);
        }
        // A fetch has no deadline while its broker is expected to respond.
        let (broker, client) =
            if view.is_response { (&view.from, Some(entry.target)) } else { (&view.to, payload.sender()) };
        match (broker, client.filter(|_| is_cut)) {
            (NodeId::Broker { id }, Some(Target::Consumer(number))) => {
                self.consumers[number as usize].link_cut(*id, &mut outbox);
            }
            (NodeId::Broker { id }, Some(Target::Share(number))) => {
                self.shares[number as usize].link_cut(*id, &mut outbox);
            }
            _ => {}
        }
    }

    pub(super) fn start_process(&mut self, number: u32, trace: &mut Vec<Event>) {
        let now = self.moment.time;
        let process = &mut self.processes[number as usize];
        // The marker of a clean shutdown is a file on the disk.
        let is_clean = process.is_clean && !self.brokers[number as usize].is_ephemeral();
        *process =
            Process { started: now, reaches_controller: false, is_registered: false, is_clean, ..Process::default() };
        let broker = &mut self.brokers[number as usize];
        let id = broker.id();
        broker.started(is_clean, now);
        self.runtime.open(self.moment, trace).emit_cause(EventKind::BrokerStarted { broker: id });
        self.silence(&NodeId::Broker { id }, None, false, trace);
        if self.controller.host().is_none() {
            self.begin_failover(trace);
        }
        self.update_controller_contact(number, trace);
    }

    /// SIGTERM: the broker requests a controlled shutdown, and stops once its leaderships have moved. If it cannot
    /// reach the controller it stops immediately, whereas Kafka first waits for several minutes.
    pub(super) fn shut_down_process(&mut self, number: u32, trace: &mut Vec<Event>) {
        let process = &mut self.processes[number as usize];
        if !process.reaches_controller || !process.is_registered {
            self.stop_process(number, true, trace);
            return;
        }
        (process.state, process.is_stopping) = (BrokerState::ShuttingDown, true);
        self.request_shutdown(number, trace);
    }

    fn request_shutdown(&mut self, number: u32, trace: &mut Vec<Event>) {
        let broker = self.brokers[number as usize].id();
        let payload = Payload::ControlledShutdown { broker };
        let (from, to) = (NodeId::Broker { id: broker }, NodeId::Controller);
        let outgoing = OutgoingMessage::request(Api::BrokerHeartbeat, from, to, Target::Controller, payload, true);
        self.runtime.open(self.moment, trace).send(outgoing);
    }

    pub(super) fn stop_process(&mut self, number: u32, is_clean: bool, trace: &mut Vec<Event>) {
        let now = self.moment.time;
        let process = &mut self.processes[number as usize];
        process.state = BrokerState::Stopped;
        process.is_clean = is_clean;
        let kept = process.kept.drain(..).filter_map(|entry| match entry.body {
            Body::Message(view, ..) => Some(view),
            Body::Timer(_) => None,
        });
        let waiting = self.brokers[number as usize].waiting_produces().cloned();
        self.runtime.notes.extend(waiting.chain(kept).map(Note::Discarded));
        self.runtime.queue.end_incarnation(number);
        let broker = &mut self.brokers[number as usize];
        let id = broker.id();
        broker.stopped(is_clean, now);
        self.runtime.open(self.moment, trace).emit_cause(EventKind::BrokerStopped { broker: id, is_clean });
        self.break_connections(number, trace);
        self.report_refusing_brokers();
        self.update_controller_contact(number, trace);
        self.leave_controller(id, trace);
    }

    /// SIGSTOP.
    /// Simplified: when a broker is paused, its pending fetches get no response. In Kafka they may still get one for up
    /// to 500 ms.
    pub(super) fn pause_process(&mut self, number: u32, trace: &mut Vec<Event>) {
        self.processes[number as usize].state = BrokerState::Paused;
        let id = self.brokers[number as usize].id();
        self.runtime.open(self.moment, trace).emit_cause(EventKind::BrokerPaused { broker: id });
        self.withdraw_fetches(id);
        self.silence(&NodeId::Broker { id }, None, true, trace);
        self.update_controller_contact(number, trace);
        self.leave_controller(id, trace);
    }

    /// SIGCONT: handles the backlog in order.
    pub(super) fn resume_process(&mut self, number: u32, trace: &mut Vec<Event>) {
        let now = self.moment.time;
        let process = &mut self.processes[number as usize];
        process.state = if process.is_stopping { BrokerState::ShuttingDown } else { BrokerState::Running };
        let mut kept = std::mem::take(&mut process.kept);
        if kept.iter().any(|entry| matches!(entry.body, Body::Message(..))) {
            // A request that arrives at this very instant must not overtake earlier ones on its connection.
            kept.extend(self.runtime.queue.take_due_messages(now, Target::Broker(number)));
        }
        let id = self.brokers[number as usize].id();
        self.runtime.open(self.moment, trace).emit_cause(EventKind::BrokerResumed { broker: id });
        for entry in kept {
            self.runtime.queue.push_again(now, entry);
        }
        self.runtime.queue.push(now, Target::Broker(number), Body::Timer(Timer::Resumed));
        self.silence(&NodeId::Broker { id }, None, false, trace);
        if self.controller.host().is_none() {
            self.begin_failover(trace);
        }
        self.update_controller_contact(number, trace);
    }

    /// Lets each producer know which brokers are not listening.
    pub(super) fn report_refusing_brokers(&mut self) {
        let brokers = self.brokers.iter().zip(&self.processes);
        let down = brokers.filter(|(_, process)| process.state == BrokerState::Stopped || !process.is_registered);
        let refusing = ordering::set(down.map(|(broker, _)| broker.id()));
        self.producers.iter_mut().for_each(|producer| producer.set_refusing(refusing.clone()));
    }

    /// Disconnects clients and other brokers from a process that has ended.
    fn break_connections(&mut self, number: u32, trace: &mut Vec<Event>) {
        let now = self.moment.time;
        let id = self.brokers[number as usize].id();
        let node = NodeId::Broker { id };
        self.withdraw_fetches(id);
        let clients = (0..).zip(&self.producers).map(|(number, it)| (Target::Producer(number), it.node()));
        let consumers = (0..).zip(&self.consumers).map(|(number, it)| (Target::Consumer(number), it.node()));
        let shares = (0..).zip(&self.shares).map(|(number, it)| (Target::Share(number), it.node()));
        let ends: Vec<_> = clients
            .chain(consumers)
            .chain(shares)
            .filter(|(_, other)| !self.runtime.links.is_cut(&node, other))
            .collect();
        for (target, other) in ends {
            let at = now + self.runtime.delay + self.runtime.links.delay(&node, &other);
            self.runtime.open(self.moment, trace).wake(target, at, Timer::Disconnected { broker: id });
        }
        let mut outbox = self.runtime.open(self.moment, trace);
        if self.admin.waits_for(id) {
            let at = now + self.plan.cluster.delay;
            outbox.wake(Target::Admin, at, Timer::Disconnected { broker: id });
        }
        for broker in &mut self.brokers {
            broker.leader_disconnected(id, now);
            broker.marker_peer_lost(id, &mut outbox);
        }
        // Brokers that await its response as a coordinator are disconnected like clients.
        let waiting: Vec<Target> = (0..)
            .zip(&self.brokers)
            .filter(|(_, other)| other.waits_for(id))
            .filter(|(_, other)| !self.runtime.links.is_cut(&node, &other.node()))
            .map(|(other, _)| Target::Broker(other))
            .collect();
        let at = now + self.runtime.delay;
        let mut outbox = self.runtime.open(self.moment, trace);
        waiting.into_iter().for_each(|target| outbox.wake(target, at, Timer::Disconnected { broker: id }));
    }

    /// Notifies consumers that a broker has stopped or resumed responding. `consumer` limits this to one link.
    pub(super) fn silence(&mut self, broker: &NodeId, consumer: Option<&NodeId>, begins: bool, trace: &mut Vec<Event>) {
        let NodeId::Broker { id } = *broker else { return };
        let mut outbox = self.runtime.open(self.moment, trace);
        for other in self.consumers.iter_mut().filter(|other| consumer.is_none_or(|consumer| other.node() == *consumer))
        {
            if begins {
                other.responses_stopped(id, &mut outbox);
                if consumer.is_some() {
                    other.link_cut(id, &mut outbox);
                }
            } else {
                // Messages in flight on a cut link were lost.
                other.responses_resumed(id, consumer.is_none());
            }
        }
        for other in self.shares.iter_mut().filter(|other| consumer.is_none_or(|consumer| other.node() == *consumer)) {
            if begins {
                other.responses_stopped(id, &mut outbox);
                if consumer.is_some() {
                    other.link_cut(id, &mut outbox);
                }
            } else {
                other.responses_resumed(id, consumer.is_none());
            }
        }
    }

    /// Cancels a follower's parked fetches at all leaders.
    pub(super) fn withdraw_fetches(&mut self, follower: u32) {
        let now = self.moment.time;
        self.brokers.iter_mut().for_each(|broker| broker.withdraw_fetch(follower, now));
    }

    /// Marks a broker as reachable again, so that the next reconnect of each follower succeeds.
    fn reach(&mut self, number: u32, trace: &mut Vec<Event>) {
        let id = self.brokers[number as usize].id();
        let mut outbox = self.runtime.open(self.moment, trace);
        self.brokers.iter_mut().for_each(|broker| broker.leader_reachable(id, &mut outbox));
    }

    /// After a disconnect, lets the next reconnect succeed if the other broker is back up.
    pub(super) fn reach_again(&mut self, number: u32, other: u32, trace: &mut Vec<Event>) {
        let is_up = |(broker, process): (&Broker, &Process)| {
            broker.id() == other && process.state != BrokerState::Stopped && process.is_registered
        };
        if self.brokers.iter().zip(&self.processes).any(is_up) {
            let mut outbox = self.runtime.open(self.moment, trace);
            self.brokers[number as usize].leader_reachable(other, &mut outbox);
        }
    }

    /// Checks whether a broker's heartbeats reach the controller, and notifies the controller of a change.
    pub(super) fn update_controller_contact(&mut self, number: u32, trace: &mut Vec<Event>) {
        let id = self.brokers[number as usize].id();
        let process = &self.processes[number as usize];
        let is_linked = !self.runtime.links.is_cut(&NodeId::Broker { id }, &NodeId::Controller);
        let reaches_controller = process.is_running() && is_linked;
        if reaches_controller == process.reaches_controller {
            return;
        }
        if !reaches_controller {
            let last = self.last_heartbeat(number);
            self.processes[number as usize].reaches_controller = false;
            let mut outbox = self.runtime.open(self.moment, trace);
            self.controller.contact_lost(id, last, &mut outbox);
        } else {
            self.processes[number as usize].reaches_controller = true;
            self.contact_controller(number, trace);
        }
    }

    /// Registers a broker that can now reach the controller, or resumes its heartbeats.
    fn contact_controller(&mut self, number: u32, trace: &mut Vec<Event>) {
        let id = self.brokers[number as usize].id();
        let process = &self.processes[number as usize];
        let mut outbox = self.runtime.open(self.moment, trace);
        if process.is_registered {
            self.controller.contact_restored(id, &mut outbox);
            self.brokers[number as usize].resend_proposals(&mut outbox);
            // Every heartbeat repeats the request, in case it or its response was lost.
            if process.is_stopping {
                self.request_shutdown(number, trace);
            }
            return;
        }
        let payload = Payload::BrokerRegistration { broker: id, is_clean: process.is_clean };
        let (from, to) = (NodeId::Broker { id }, NodeId::Controller);
        outbox.send(OutgoingMessage::request(Api::BrokerRegistration, from, to, Target::Controller, payload, true));
    }

    /// The controller has registered a process.
    ///
    /// Simplified: a restarted broker accepts connections as soon as it registers. Kafka's broker first catches up on
    /// metadata.
    pub(super) fn registered(&mut self, number: u32, trace: &mut Vec<Event>) {
        self.processes[number as usize].is_registered = true;
        self.report_refusing_brokers();
        self.reach(number, trace);
    }

    /// Passes a registration to the controller. The process may have stopped or paused since it sent the request.
    pub(super) fn deliver_registration(&mut self, view: &MessageView, id: u32, is_clean: bool, trace: &mut Vec<Event>) {
        let mut brokers = self.brokers.iter().zip(&self.processes);
        let is_heartbeating = brokers.any(|(broker, process)| broker.id() == id && process.reaches_controller);
        let mut outbox = self.runtime.open(self.moment, trace);
        self.controller.registration(view, id, is_clean, is_heartbeating, &mut outbox);
    }

    /// The time of a broker's latest heartbeat.
    fn last_heartbeat(&self, number: u32) -> Time {
        let started = self.processes[number as usize].started;
        let id = self.brokers[number as usize].id();
        let interval = self.controller.configs(Some(id)).broker_millis("broker.heartbeat.interval.ms");
        let passed = self.moment.time.since(started).0 / interval.0.max(1);
        started + Duration(passed * interval.0)
    }

    /// Starts a failover if a stopped or paused broker was the active controller.
    fn leave_controller(&mut self, broker: u32, trace: &mut Vec<Event>) {
        if self.controller.host() == Some(broker) {
            self.begin_failover(trace);
        }
    }

    fn begin_failover(&mut self, trace: &mut Vec<Event>) {
        self.hosting.generation += 1;
        let wait = self.plan.cluster.controller_failover;
        if wait == Duration::ZERO {
            self.finish_failover(trace);
            return;
        }
        let mut outbox = self.runtime.open(self.moment, trace);
        if self.controller.host().is_some() {
            self.controller.activate(None, &mut outbox);
        }
        let timer = Timer::Failover { generation: self.hosting.generation };
        outbox.wake(Target::Controller, self.moment.time + wait, timer);
    }

    /// Completes a failover after the `controller_failover` delay.
    pub(super) fn failover(&mut self, generation: u32, trace: &mut Vec<Event>) {
        if generation == self.hosting.generation && self.controller.host().is_none() {
            self.finish_failover(trace);
        }
    }

    /// Makes the running broker with the lowest id the active controller.
    fn finish_failover(&mut self, trace: &mut Vec<Event>) {
        let running = self.brokers.iter().zip(&self.processes).filter(|(_, process)| process.is_running());
        let host = running.map(|(broker, _)| broker.id()).min();
        if host.is_none() && self.controller.host().is_none() {
            return;
        }
        let mut outbox = self.runtime.open(self.moment, trace);
        self.controller.activate(host, &mut outbox);
        if host.is_some() {
            for entry in std::mem::take(&mut self.hosting.kept) {
                self.runtime.queue.push_again(self.moment.time, entry);
            }
        }
    }
}

/// Whether the simulation handles this timer itself.
fn is_own(body: &Body) -> bool {
    matches!(body, Body::Timer(Timer::Failover { .. } | Timer::BatchDue { .. } | Timer::Start))
}

/// Whether this is a request from a client or another broker.
fn is_of_client(body: &Body) -> bool {
    matches!(body, Body::Message(view, ..) if !view.is_response && view.from != NodeId::Controller)
}

/// The node that awaits the response to a request.
fn sender(payload: &Payload, outbox: &Outbox) -> Option<Target> {
    match payload {
        Payload::ReplicaFetch(fetch) => Some(outbox.broker_target(fetch.replica)),
        other => other.sender(),
    }
}
