//! A workload: an application that generates records and calls `send`.
//!
//! The application is one thread here: while a call blocks, it makes no more records.

mod driver;
mod transactional;

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::ids::{Name, Target};
use protocol::spec::WhenFull;
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;
use runtime::queue::Timer;
use runtime::rng::Stream;

use self::transactional::TransactionLoop;
use super::Outgoing;
use super::plan::{KeySource, Pace, ProducerPlan, WorkloadPlan, remainder};

/// How long the application polls before it retries a rejected record.
const POLL: Duration = Duration::from_millis(10);

/// A producer's workload, which a command can replace at any time.
#[derive(Clone, Debug, Default)]
pub(super) struct Workload {
    /// Incremented whenever the workload is set or ended, which invalidates its timers.
    pub generation: u32,
    pub running: Option<Box<RunningWorkload>>,
    /// The workload that ran last, if none runs now.
    pub stopped: Option<Box<RunningWorkload>>,
}

impl Workload {
    /// Whether the latest workload sends a record again that a full queue has refused.
    pub fn retries_when_full(&self) -> bool {
        let latest = self.running.as_ref().or(self.stopped.as_ref());
        latest.is_some_and(|workload| workload.plan.when_full != WhenFull::Drop)
    }

    /// Replaces the workload. Its start time is relative to now.
    pub fn set(&mut self, plan: Option<Rc<WorkloadPlan>>, number: u32, producer: &Name, outbox: &mut Outbox) {
        self.end();
        self.stopped.take_if(|_| plan.is_some());
        let start = plan.as_ref().map(|plan| outbox.now() + plan.start);
        let owner = format!("{producer}/{}", self.generation);
        let draws = Stream::new(u64::from(number), "workload", &owner);
        let begun = |plan| RunningWorkload {
            target: Target::Producer(number),
            generation: self.generation,
            plan,
            sent: 0,
            bursts: 0,
            due: start.unwrap_or_default(),
            draws,
            is_blocked: false,
            kept: VecDeque::new(),
            retry_at: Time::ZERO,
            transactions: TransactionLoop::default(),
        };
        self.running = plan.map(begun).map(Box::new);
        if let Some(running) = &self.running {
            running.arm(running.due, outbox);
        }
    }

    /// Continues where `stopped` left off. Its transaction goes on if that is still open.
    pub fn continue_from(&mut self, stopped: RunningWorkload, is_in_transaction: bool) {
        let Some(running) = &mut self.running else { return };
        (running.sent, running.draws) = (stopped.sent, stopped.draws);
        if running.plan.records_per_transaction.is_none() {
            running.kept = stopped.kept;
        } else if is_in_transaction {
            (running.transactions, running.kept) = (stopped.transactions, stopped.kept);
        }
    }

    pub fn end(&mut self) {
        self.stopped = self.running.take().or(self.stopped.take());
        self.generation += 1;
    }

    /// The most records that its workload will still send in one second.
    pub fn records_per_second(&self, producer: &ProducerPlan) -> u64 {
        match &self.running {
            Some(workload) if workload.is_over() => 0,
            Some(workload) => workload.plan.records_per_second(),
            None if self.generation == 0 => {
                producer.workload.as_ref().map_or(0, |planned| planned.records_per_second())
            }
            None => 0,
        }
    }

    /// Resumes a workload that was waiting for a call to return.
    #[inline]
    pub fn unblock(&mut self, outbox: &mut Outbox) {
        let Some(workload) = self.running.as_mut().filter(|workload| workload.is_blocked) else { return };
        workload.is_blocked = false;
        if workload.plan.records_per_transaction.is_some() {
            return workload.arm(outbox.now(), outbox);
        }
        workload.arm_next_burst(outbox);
    }
}

/// What the application observes after it calls `send`.
pub(crate) struct SendOutcome {
    pub is_blocked: bool,
    /// librdkafka rejected the record with `_QUEUE_FULL`.
    pub is_queue_full: bool,
}

/// A workload with its progress.
#[derive(Clone, Debug)]
pub(crate) struct RunningWorkload {
    target: Target,
    generation: u32,
    plan: Rc<WorkloadPlan>,
    sent: u64,
    bursts: u64,
    draws: Stream,
    /// The scheduled time of the latest burst.
    due: Time,
    /// `send` blocks: the next burst waits for it.
    is_blocked: bool,
    /// Rejected records that will be retried, in order.
    kept: VecDeque<Outgoing>,
    /// The end of the retry backoff.
    retry_at: Time,
    /// Only used by a transactional workload.
    transactions: TransactionLoop,
}

impl RunningWorkload {
    pub fn plan(&self) -> &Rc<WorkloadPlan> {
        &self.plan
    }

    /// How many records it has yet to send; `None` if it has no end.
    pub fn records_left(&self) -> Option<u64> {
        Some(self.plan.count?.saturating_sub(self.sent))
    }

    /// Whether every record was sent.
    fn is_over(&self) -> bool {
        self.plan.count.is_some_and(|count| self.sent >= count)
    }

    /// Whether rejected records must be sent before the workload continues.
    fn is_held_up(&self) -> bool {
        !self.kept.is_empty() && (self.plan.when_full == WhenFull::Retry || self.is_over())
    }

    /// Rough size in bytes.
    pub fn own_bytes(&self) -> usize {
        self.kept.len() * 160
    }

    #[inline(always)]
    fn next(&mut self) -> Outgoing {
        let plan = &*self.plan;
        let number = self.sent;
        self.sent += 1;
        let key_count = plan.keys.count();
        let index = match plan.skew_percent {
            Some(percent) if key_count > 1 => skewed(&mut self.draws, percent, key_count),
            _ => remainder(number, key_count),
        };
        let value = match plan.values.len() as u64 {
            0 => None,
            count => Some(Rc::clone(&plan.values[remainder(number, count) as usize])),
        };
        let value_size = plan.value_size.unwrap_or(value.as_ref().map_or(0, |value| value.len() as u32));
        Outgoing {
            topic: Rc::clone(&plan.topic),
            key: key(&plan.keys, index),
            classes: [None, None],
            value,
            value_size,
            partition: plan.partitions.map(|count| remainder(number, u64::from(count)) as i32).or(plan.partition),
            timestamp: None,
            headers: None,
            command: None,
            source: None,
        }
    }

    /// The time from this burst to the next.
    #[inline]
    fn pause(&mut self) -> Duration {
        let pause = self.plan.pace.pause(self.bursts);
        self.bursts += 1;
        pause
    }

    /// Retries the rejected records, sends the records that are due, and sets the timer for the next burst.
    pub fn send_burst(
        &mut self,
        is_in_call: bool,
        mut send: impl FnMut(Outgoing, &mut Outbox) -> SendOutcome,
        outbox: &mut Outbox,
    ) {
        let now = outbox.now();
        self.is_blocked = is_in_call;
        while self.retry_at <= now
            && let Some(record) = self.kept.front()
        {
            let outcome = send(record.clone(), outbox);
            self.is_blocked = outcome.is_blocked;
            if outcome.is_queue_full {
                self.retry_at = now + POLL;
                break;
            }
            self.kept.pop_front();
        }
        for _ in 0..self.plan.burst {
            if self.is_over() || self.is_held_up() || self.is_blocked {
                break;
            }
            let record = self.next();
            if self.plan.when_full == WhenFull::Drop {
                self.is_blocked = send(record, outbox).is_blocked;
                continue;
            }
            let outcome = send(record.clone(), outbox);
            self.is_blocked = outcome.is_blocked;
            if outcome.is_queue_full {
                self.kept.push_back(record);
                self.retry_at = now + POLL;
            }
        }
        if !self.is_blocked {
            self.arm_next_burst(outbox);
        }
    }

    /// Schedules the next burst. An interval is a fixed schedule, so a blocked thread catches up. A rate counts from
    /// this burst, so the delay is permanent.
    fn arm_next_burst(&mut self, outbox: &mut Outbox) {
        if self.is_held_up() {
            return self.arm(self.retry_at, outbox);
        }
        if self.is_over() {
            return;
        }
        let pause = self.pause();
        let from = match self.plan.pace {
            Pace::Every(_) => self.due,
            Pace::Rate(_) => outbox.now(),
        };
        self.due = from + pause;
        let next = self.due.max(outbox.now());
        // Catching up with the schedule always terminates.
        outbox.restart_chain();
        self.arm(next, outbox);
    }

    fn arm(&self, at: Time, outbox: &mut Outbox) {
        outbox.wake(self.target, at, Timer::Workload { generation: self.generation });
    }
}

fn skewed(draws: &mut Stream, percent: u32, key_count: u64) -> u64 {
    if draws.below(100) < u64::from(percent) { 0 } else { 1 + draws.below(key_count - 1) }
}

#[inline(always)]
fn key(source: &KeySource, index: u64) -> Option<(Rc<[u8]>, Name)> {
    match source {
        KeySource::None => None,
        KeySource::List(keys) => Some(keys[index as usize].clone()),
        KeySource::Pattern { prefix, first, encoding, .. } => {
            let text = format!("{prefix}{}", first.saturating_add(index));
            let bytes = encoding.encode(&text).unwrap_or_else(|_| text.clone().into_bytes());
            Some((bytes.into(), text.into()))
        }
    }
}
