//! The consumer: the owner of its parts, and the timer that runs them.
//!
//! Follows `ClassicKafkaConsumer` of Kafka 4.3.1, and `AsyncKafkaConsumer` where the consumer protocol differs.
//!
//! Each part has its own state and shares only the immutable plan. A part's methods take the other parts that they need
//! as arguments:
//! * `NetworkClient`: connections, metadata and sending.
//! * `SubscriptionState`: the subscription, the assignment and the position in each partition.
//! * `Fetcher`: Fetch and ListOffsets requests, offset resets and truncation detection.
//! * `ConsumerCoordinator`: the coordinator lookup, offset commits and committed offsets.
//! * `Membership`: the classic protocol or the consumer protocol (KIP-848).
//! * `ApplicationThread`: what the application is doing, and the calls and callbacks that wait for it.
//!
//! `Consumer` routes responses (`responses.rs`) and the application's calls (`calls.rs`, `closing.rs`, `output.rs`) to
//! them, and runs the application's thread (`poll_loop.rs`) and the membership (`membership.rs`).
//!
//! A consumer that has no group and gets no calls has no poll loop: it reads records as soon as they arrive.
//!
//! Like Java's consumer, it creates a missing topic that it names, even one that was just deleted, unless
//! `allow.auto.create.topics` is off. Where Kafka iterates over a hash map, this code uses the same order.

mod auto_commit;
mod background;
mod calls;
mod classic;
mod closing;
mod coordinator;
mod established;
mod fetcher;
mod librdkafka;
mod manual_commit;
mod membership;
mod network_client;
mod notes;
pub(crate) mod output;
pub mod plan;
mod poll_ahead;
mod poll_loop;
mod prefetch;
mod responses;
pub(crate) mod settings;
mod state;
mod subscriptions;
#[cfg(test)]
mod tests;
mod thread;
mod view;

use std::rc::Rc;

use protocol::event::WarningReason;
use protocol::ids::{NodeId, Target, TopicPartition};
use protocol::snapshot::ClientProcess;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use self::coordinator::ConsumerCoordinator;
use self::fetcher::Fetcher;
use self::membership::Membership;
use self::network_client::NetworkClient;
use self::plan::ConsumerPlan;
use self::subscriptions::SubscriptionState;
use self::thread::ApplicationThread;
pub use self::view::Cursor;
use crate::Bootstrap;
use crate::alarm::{Alarm, Earliest};

/// A consumer and the application that calls it.
#[derive(Clone, Debug)]
pub struct Consumer {
    pub plan: Rc<ConsumerPlan>,
    pub process: ClientProcess,
    client: NetworkClient,
    subscriptions: SubscriptionState,
    fetcher: Fetcher,
    coordinator: ConsumerCoordinator,
    membership: Membership,
    thread: ApplicationThread,
    alarm: Alarm,
}

impl Consumer {
    /// Continues the first reads of the previous instance with its name, unless that was in another group.
    pub fn inherit_first_reads(&mut self, earlier: &[Consumer]) {
        let previous = earlier.iter().rfind(|other| other.plan.name == self.plan.name);
        if let Some(previous) = previous
            && previous.plan.settings.member.group == self.plan.settings.member.group
        {
            self.fetcher.first_reads = previous.fetcher.first_reads.clone();
        }
    }

    /// An estimate of the heap bytes that it does not share with an earlier clone.
    pub fn bytes_beyond(&self, earlier: Option<&Consumer>) -> u64 {
        let states = self.subscriptions.partitions.own_bytes() + self.queue_bytes();
        let recent = self.fetcher.recent.len() * size_of::<protocol::snapshot::ReadRecord>();
        let metadata = self.client.metadata.bytes_beyond(earlier.map(|earlier| &earlier.client.metadata));
        let first_reads = self.fetcher.first_reads.bytes_beyond(earlier.map(|earlier| &earlier.fetcher.first_reads));
        (3_072 + recent + self.client.metadata.racks.len() * 256) as u64
            + states
            + self.fetched_bytes()
            + metadata
            + first_reads
    }

    /// The bytes of the records that it has fetched and `poll` has not returned yet.
    #[inline]
    pub fn fetched_bytes(&self) -> u64 {
        let buffer = &self.subscriptions.buffer;
        if buffer.is_empty() {
            return 0;
        }
        buffer.iter().map(|completed| completed.own_bytes()).sum::<u64>() + self.subscriptions.backlog.own_bytes
    }

    pub fn new(number: u32, plan: ConsumerPlan, bootstrap: &Bootstrap) -> Consumer {
        let plan = Rc::new(plan.negotiate_protocol(bootstrap));
        Consumer {
            process: ClientProcess::Running,
            client: NetworkClient::new(number, &plan, bootstrap),
            subscriptions: SubscriptionState::new(&plan),
            fetcher: Fetcher::new(&plan),
            coordinator: ConsumerCoordinator::new(&plan),
            membership: Membership::new(&plan, number),
            thread: ApplicationThread::new(&plan),
            alarm: Alarm::default(),
            plan,
        }
    }

    pub fn wake(&mut self, timer: Timer, outbox: &mut Outbox) {
        if matches!(timer, Timer::Start) {
            for text in &self.plan.warnings {
                outbox.warn(self.plan.node(), WarningReason::Config, text);
            }
        }
        match timer {
            Timer::Start if self.thread.has_poll_loop => self.start_poll_loop(outbox),
            Timer::Start => self.subscriptions.want_assigned(outbox.now(), &mut self.client),
            _ => self.alarm.fired(outbox.now()),
        }
        self.run(outbox);
    }

    /// Whether an application polls it.
    pub fn has_poll_loop(&self) -> bool {
        self.thread.has_poll_loop
    }

    /// Freezes, resumes or kills the process.
    pub fn set_process(&mut self, process: ClientProcess, outbox: &mut Outbox) {
        self.process = process;
        match process {
            ClientProcess::Running => {}
            ClientProcess::Frozen => self.fetcher.stop_repeating(outbox.now(), &mut self.client, outbox),
            ClientProcess::Crashed => outbox.hang_up(self.client.target(), None),
        }
        if self.thread.has_poll_loop {
            self.process_changed(outbox);
        }
    }

    /// Whether another consumer may take its name.
    pub fn has_ended(&self) -> bool {
        self.process == ClientProcess::Crashed || self.thread.is_closed
    }

    /// The application stops calling `poll`.
    pub fn stop_poll(&mut self, outbox: &mut Outbox) {
        if self.thread.has_poll_loop {
            self.thread.leave_poll(outbox.now());
        }
        self.thread.is_paused = true;
        if self.thread.has_poll_loop {
            self.abandon_unpolled_fetches(outbox);
        }
        if self.thread.library.has_failed && self.process == ClientProcess::Running {
            // librdkafka still checks the poll interval, but has no heartbeat that would wake it.
            self.set_alarm(outbox);
        }
    }

    /// The application calls `poll` again.
    pub fn resume_poll(&mut self, outbox: &mut Outbox) {
        self.thread.is_paused = false;
        self.run(outbox);
    }

    pub fn node(&self) -> NodeId {
        self.plan.node()
    }

    /// Whether a partition is part of the manual assignment.
    pub fn is_assigned(&self, partition: &TopicPartition) -> bool {
        self.subscriptions.is_manually_assigned(partition)
    }

    /// The consumer's process starts: it subscribes and polls.
    fn start_poll_loop(&mut self, outbox: &mut Outbox) {
        self.thread.has_started = true;
        if self.thread.is_producing {
            // `max.poll.interval.ms` runs while the application waits in `initTransactions`.
            self.thread.polled = outbox.now();
        }
        match self.plan.subscription.clone() {
            Some(topics) => self.apply_subscription(topics, outbox),
            None => self.subscriptions.want_assigned(outbox.now(), &mut self.client),
        }
    }

    /// One iteration: timeouts, the heartbeat or background thread, the application thread, and metadata.
    fn run_poll_loop(&mut self, outbox: &mut Outbox) {
        self.expire(outbox);
        if self.thread.is_closed {
            return;
        }
        self.expire_coordinator(outbox);
        self.watch_poll(outbox);
        self.wake_membership(outbox);
        self.commit_on_timer(outbox);
        self.advance(outbox);
        self.membership.emit_state(&self.subscriptions, outbox);
        if !self.thread.is_closed {
            self.fetch_between_polls(outbox);
            self.client.refresh_metadata(|| self.subscriptions.topics_to_create(), outbox);
        }
    }

    /// Updates the application thread after a freeze or a crash.
    fn process_changed(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        match self.process {
            ClientProcess::Running if self.thread.was_frozen && self.plan.is_librdkafka() && !self.thread.is_closed => {
                self.continue_after_thaw(outbox)
            }
            ClientProcess::Running => {}
            ClientProcess::Frozen => {
                self.thread.leave_poll(now);
                self.thread.was_frozen = true;
            }
            ClientProcess::Crashed => self.thread.finish_work(now, outbox),
        }
    }

    /// A Fetch request from before a freeze has expired, so records that were written since take a new one.
    /// Simplified: when a frozen librdkafka consumer resumes, the random seed determines whether it fetches or sends a
    /// heartbeat first. In the real library, this is a race between two threads.
    fn continue_after_thaw(&mut self, outbox: &mut Outbox) {
        self.client.queue_overdue_refresh(outbox.now());
        // Overdue timers fire before any response has been read.
        self.client.refresh_metadata(|| self.subscriptions.topics_to_create(), outbox);
        self.fetcher.cancel_requests();
        if self.client.jitter.below(2) == 0 {
            self.fetcher.fetch(&mut self.client, &mut self.subscriptions, outbox);
        }
        self.run(outbox);
    }

    /// Handles timeouts, positions, metadata and fetches, then sets the next timer. A frozen or crashed process does
    /// nothing.
    fn run(&mut self, outbox: &mut Outbox) {
        if self.process != ClientProcess::Running {
            return;
        }
        if self.thread.has_poll_loop {
            self.run_poll_loop(outbox);
            return self.set_alarm(outbox);
        }
        if self.thread.is_paused || self.thread.error.is_some() {
            return;
        }
        self.expire(outbox);
        if let Err(error) = self.subscriptions.demand_positions() {
            self.fail(error, outbox);
        }
        if self.thread.error.is_some() {
            return;
        }
        self.fetcher.request_offsets(&mut self.client, &self.subscriptions, outbox);
        self.fetcher.fetch(&mut self.client, &mut self.subscriptions, outbox);
        self.client.refresh_metadata(Vec::new, outbox);
        self.set_alarm(outbox);
    }

    fn set_alarm(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        let mut next = Earliest::after(now);
        if self.thread.has_poll_loop {
            if self.has_ended() {
                return;
            }
            next.add(self.thread.due(now));
            next.add(self.membership_due(now));
            next.add(self.thread.poll_limit_due(now, &self.subscriptions));
            self.coordinator.deadlines(self.thread.is_in_poll(now)).iter().for_each(|at| next.add(*at));
        }
        self.client.add_deadlines(now, &mut next);
        if self.fetcher.has_deadlines() {
            self.fetcher.deadlines().for_each(|(_, at)| next.add(Some(at)));
        }
        next.add(Some(self.subscriptions.partitions.next_deadline(now)));
        if let Some(next) = next.get() {
            self.alarm.set(Target::Consumer(self.client.number), next, outbox);
        }
    }
}
