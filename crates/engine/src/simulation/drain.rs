//! A cluster-wide limit on the rate of produced batches.
//!
//! Kafka has no such queue. It models any bottleneck, for lessons that need a throughput limit but not its cause. A
//! single slow broker is modeled by `produce_time` in `broker`.

use std::collections::VecDeque;

use protocol::event::Event;
use protocol::ids::Target;
use protocol::message::Payload;
use protocol::time::{Duration, Time};
use runtime::queue::{Body, Entry, Timer};

use super::Simulation;

#[derive(Clone, Debug, Default)]
pub(crate) struct Drain {
    /// The interval between batches, or 0 for no limit.
    pub time: Duration,
    /// No batches are admitted.
    pub is_stalled: bool,
    /// When the last batch was admitted.
    last: Option<Time>,
    queue: VecDeque<Queued>,
    generation: u32,
}

/// A Produce request in the queue.
#[derive(Clone, Debug)]
struct Queued {
    entry: Entry,
    /// The number of its batches that have not been admitted yet.
    batches: u32,
}

impl Drain {
    pub fn new(time: Duration) -> Drain {
        Drain { time, ..Drain::default() }
    }

    /// Whether requests queue at all.
    fn is_on(&self) -> bool {
        self.is_stalled || self.time > Duration::ZERO || !self.queue.is_empty()
    }

    /// The number of queued requests for a broker.
    pub fn waiting(&self, target: Target) -> u32 {
        self.queue.iter().filter(|queued| queued.entry.target == target).count() as u32
    }

    /// Rough size in bytes.
    pub fn own_bytes(&self) -> usize {
        self.queue.len() * 96
    }

    /// When the next batch can be admitted.
    fn next(&self) -> Option<Time> {
        let last = self.last.map_or(Time::ZERO, |last| last + self.time);
        (!self.is_stalled && !self.queue.is_empty()).then_some(last)
    }
}

impl Simulation {
    /// Queues a Produce request, and returns any other entry.
    #[inline(always)]
    pub(super) fn enqueue_produce(&mut self, entry: Entry, trace: &mut Vec<Event>) -> Option<Entry> {
        if !self.drain.is_on() {
            return Some(entry);
        }
        let batches = match &entry.body {
            Body::Message(_, payload, _) => match &**payload {
                Payload::Produce(produce) => produce.batches.len() as u32,
                _ => return Some(entry),
            },
            Body::Timer(_) => return Some(entry),
        };
        let is_first = self.drain.queue.is_empty();
        self.drain.queue.push_back(Queued { entry, batches });
        if is_first {
            self.admit_due(trace);
        }
        None
    }

    /// Changes the interval between batches, or stalls the queue.
    pub(super) fn set_drain(&mut self, time: Duration, is_stalled: bool, trace: &mut Vec<Event>) {
        self.drain.time = time;
        self.drain.is_stalled = is_stalled;
        self.admit_due(trace);
    }

    /// Handles `Timer::BatchDue`.
    pub(super) fn drained(&mut self, generation: u32, trace: &mut Vec<Event>) {
        if generation == self.drain.generation {
            self.admit_due(trace);
        }
    }

    /// Admits the batches that are due, and sets the timer for the next one.
    fn admit_due(&mut self, trace: &mut Vec<Event>) {
        let now = self.moment.time;
        self.drain.generation += 1;
        while self.drain.next().is_some_and(|next| next <= now) {
            self.drain.last = Some(now);
            let Some(first) = self.drain.queue.front_mut() else { break };
            first.batches = first.batches.saturating_sub(1);
            if first.batches > 0 {
                continue;
            }
            let Some(done) = self.drain.queue.pop_front() else { break };
            // The broker may have stopped while the request was queued.
            if let Some(entry) = self.withhold(done.entry, trace) {
                self.deliver(&entry, trace);
            }
        }
        if let Some(next) = self.drain.next() {
            let timer = Timer::BatchDue { generation: self.drain.generation };
            self.runtime.queue.push(next, Target::Controller, Body::Timer(timer));
        }
    }
}
