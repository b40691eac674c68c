//! The queue of messages and timers, ordered by time, then kind, then insertion order.

use std::cmp::{Ordering, Reverse};
use std::collections::{BinaryHeap, VecDeque};
use std::rc::Rc;

use litemap::LiteMap;
use protocol::event::MessageView;
use protocol::ids::Target;
use protocol::message::Payload;
use protocol::time::Time;

use crate::sockets::ConnectionId;

const AGE_BITS: u32 = 62;

/// A timer that fires at one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The node starts.
    Start,
    /// Something may be due: linger, a timeout, a refresh.
    Wake,
    /// The workload sends its next records.
    Workload {
        /// Identifies stale timers of a replaced workload.
        generation: u32,
    },
    /// A broker has finished processing a Produce request.
    Produced,
    /// A consumer's fetch has waited for `fetch.max.wait.ms` without reaching its minimum size.
    FetchExpired {
        /// The id of the Fetch request.
        request: u64,
    },
    /// A waiting fetch no longer holds up the requests behind it on its connection.
    LongPollEnded { request: u64 },
    /// The earliest Produce request that waits for the high watermark times out.
    ProduceExpired,
    /// A leader's verification request to a transaction coordinator times out.
    VerificationExpired,
    /// A leader retries a verification because the transaction coordinator was busy.
    VerifyAgain {
        /// The id of the Produce request being verified.
        request: u64,
    },
    /// A leader looks for followers that lag.
    IsrCheck,
    /// A follower's fetch has been parked for `replica.fetch.wait.max.ms`.
    ReplicaFetchExpired { follower: u32 },
    /// The replication throttle allows more data to be sent to a follower.
    ThrottleFree { follower: u32 },
    /// A replica fetcher retries its delayed partitions.
    FetchRetry { leader: u32 },
    /// A replica fetcher tries to reconnect.
    Reconnect { leader: u32 },
    /// A broker looks for segments to delete.
    Retention,
    /// The log cleaner looks for logs to clean.
    Cleaner,
    /// A broker looks for segments to copy to remote storage, or to delete there.
    Remote,
    /// A connection to a broker broke.
    Disconnected { broker: u32 },
    /// A broker closed a working connection because a Produce request with `acks=0` failed.
    ConnectionClosed { broker: u32 },
    /// A paused broker has resumed, and its fetchers restart.
    Resumed,
    /// Another broker becomes the active controller.
    Failover {
        /// Identifies stale timers of a superseded failover.
        generation: u32,
    },
    /// A broker has been silent for `broker.session.timeout.ms`.
    Session {
        broker: u32,
        /// Identifies timers that became stale when the broker's heartbeats resumed.
        generation: u32,
    },
    /// The controller unfences a broker whose heartbeats have resumed.
    Unfence {
        broker: u32,
        /// Identifies timers that became stale when contact was lost again.
        generation: u32,
    },
    /// A coordinator loads a partition of `__transaction_state`.
    CoordinatorLoad {
        partition: u32,
        /// The leader epoch at the time of the election.
        epoch: u32,
    },
    /// A coordinator's earliest unreplicated append times out.
    CoordinatorAppends,
    /// WriteTxnMarkers requests are retried or time out.
    Markers,
    /// A coordinator checks for timed-out transactions.
    TransactionTimeouts,
    /// A coordinator checks for expired transactional ids.
    TransactionExpiry,
    /// A coordinator loads a partition of `__consumer_offsets`.
    GroupLoad {
        partition: u32,
        /// The leader epoch at the time of the election.
        epoch: u32,
    },
    /// A group deadline is due: a session timeout, a rebalance timeout or offset expiration.
    Groups,
    /// A share coordinator loads a partition of `__share_group_state`.
    ShareLoad {
        partition: u32,
        /// The leader epoch at the time of the election.
        epoch: u32,
    },
    /// A deadline is due at a share partition's leader: a lock, a fetch or a request to a share coordinator.
    Shares,
    /// A share consumer would not repeat its pending fetch, whose `fetch.max.wait.ms` is over.
    ShareFetchExpired {
        /// The id of the ShareFetch request.
        request: u64,
    },
    /// The connection of a share consumer broke.
    ShareClientLost {
        /// The share consumer's index.
        consumer: u32,
    },
    /// The cluster-wide rate limit admits the next batch.
    BatchDue {
        /// Identifies stale timers after a rate change.
        generation: u32,
    },
    /// The controller looks for partitions that their preferred replica could lead.
    PreferredLeaders,
    /// The controller looks for leaderless partitions that allow an unclean election.
    UncleanElections,
    /// A command of the scenario's script is due.
    Scripted {
        /// The command's index in the script.
        index: u32,
    },
}

#[derive(Clone, Debug)]
pub enum Body {
    /// A message arrives. A producer's request also has its connection.
    Message(Rc<MessageView>, Rc<Payload>, Option<ConnectionId>),
    /// A timer fires.
    Timer(Timer),
}

#[derive(Clone, Debug)]
pub struct Entry {
    pub time: Time,
    /// The body's rank, above [`AGE_BITS`] bits that count the entries.
    order: u64,
    pub target: Target,
    /// The target broker's incarnation when the entry was queued. The entry is dropped if that process has ended.
    pub incarnation: u32,
    /// The index of the event that led to it.
    pub cause: Option<u64>,
    /// The number of consecutive entries that led to this one without any time passing.
    pub chain: u32,
    pub body: Body,
}

impl Body {
    /// Messages precede timers at the same instant, so a round trip without network delay completes before anything
    /// else that is due. Scripted commands come last, like a user's commands at that time.
    fn rank(&self) -> u64 {
        match self {
            Body::Message(..) => 0,
            Body::Timer(Timer::Scripted { .. }) => 2,
            Body::Timer(_) => 1,
        }
    }
}

impl Entry {
    #[inline]
    fn key(&self) -> (u64, u64) {
        (self.time.0, self.order)
    }
}

impl PartialEq for Entry {
    fn eq(&self, other: &Entry) -> bool {
        self.key() == other.key()
    }
}

impl Eq for Entry {}

impl PartialOrd for Entry {
    fn partial_cmp(&self, other: &Entry) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Entry {
    fn cmp(&self, other: &Entry) -> Ordering {
        self.key().cmp(&other.key())
    }
}

/// A heap with a shortcut for a busy workload, whose timer is nearly always the next one when it is set.
#[derive(Clone, Debug, Default)]
struct Heap {
    /// Precedes all others.
    first: Option<Entry>,
    others: BinaryHeap<Reverse<Entry>>,
}

impl Heap {
    #[inline(always)]
    fn push(&mut self, entry: Entry) {
        if self.peek().is_some_and(|next| *next < entry) {
            return self.push_later(entry);
        }
        if let Some(second) = self.first.take() {
            self.push_later(second);
        }
        self.first = Some(entry);
    }

    #[inline(never)]
    fn push_later(&mut self, entry: Entry) {
        self.others.push(Reverse(entry));
    }

    #[inline]
    fn peek(&self) -> Option<&Entry> {
        self.first.as_ref().or_else(|| self.others.peek().map(|entry| &entry.0))
    }

    #[inline]
    fn pop(&mut self) -> Option<Entry> {
        if self.first.is_some() { self.first.take() } else { self.others.pop().map(|entry| entry.0) }
    }

    fn len(&self) -> usize {
        usize::from(self.first.is_some()) + self.others.len()
    }

    fn iter(&self) -> impl Iterator<Item = &Entry> {
        self.first.iter().chain(self.others.iter().map(|entry| &entry.0))
    }
}

/// The pending entries.
#[derive(Clone, Debug, Default)]
pub struct Queue {
    /// Messages in order. Most arrive in the order in which they were sent, and need no heap.
    messages: VecDeque<Entry>,
    /// Timers, and messages that overtake another.
    heap: Heap,
    next_order: u64,
    /// How often the process of each broker has ended, by the broker's place in the plan.
    incarnations: LiteMap<u32, u32>,
}

impl Queue {
    /// Adds an entry without a cause.
    pub fn push(&mut self, time: Time, target: Target, body: Body) {
        self.push_caused(time, target, body, None);
    }

    /// Adds an entry that precedes everything else at its time.
    pub fn push_first(&mut self, time: Time, target: Target, body: Body) {
        let incarnation = self.incarnation(target);
        self.heap.push(Entry { time, order: 0, target, incarnation, cause: None, chain: 0, body });
    }

    /// Adds an entry that was held back.
    pub fn push_again(&mut self, time: Time, entry: Entry) {
        self.push_caused(time, entry.target, entry.body, entry.cause);
    }

    /// Removes the messages that are due for a node at `now`, and returns them in order.
    pub fn take_due_messages(&mut self, now: Time, target: Target) -> Vec<Entry> {
        let (mut taken, mut others) = (Vec::new(), Vec::new());
        while self.peek().is_some_and(|next| next.time <= now && matches!(next.body, Body::Message(..)))
            && let Some(entry) = self.pop()
        {
            let is_taken = entry.target == target && entry.incarnation == self.incarnation(target);
            if is_taken { taken.push(entry) } else { others.push(entry) }
        }
        others.into_iter().for_each(|entry| self.heap.push(entry));
        taken
    }

    /// Adds an entry. `cause` is an event index.
    pub fn push_caused(&mut self, time: Time, target: Target, body: Body, cause: Option<u64>) {
        self.push_chained(time, target, body, cause, 0);
    }

    /// Adds an entry at a position in a chain.
    #[inline(always)]
    pub(crate) fn push_chained(&mut self, time: Time, target: Target, body: Body, cause: Option<u64>, chain: u32) {
        let order = body.rank() << AGE_BITS | self.next_order;
        self.next_order += 1;
        let incarnation = self.incarnation(target);
        let entry = Entry { time, order, target, incarnation, cause, chain, body };
        if matches!(entry.body, Body::Message(..)) && self.messages.back().is_none_or(|last| last.time <= time) {
            self.messages.push_back(entry);
        } else {
            self.heap.push(entry);
        }
    }

    /// A broker's current incarnation, or 0 for other nodes.
    pub fn incarnation(&self, target: Target) -> u32 {
        match target {
            Target::Broker(number) if !self.incarnations.is_empty() => {
                self.incarnations.get(&number).copied().unwrap_or(0)
            }
            _ => 0,
        }
    }

    /// Invalidates all entries queued for a broker whose process has ended.
    pub fn end_incarnation(&mut self, number: u32) {
        *self.incarnations.entry(number).or_default() += 1;
    }

    #[inline]
    pub fn peek(&self) -> Option<&Entry> {
        if self.is_heap_next() { self.heap.peek() } else { self.messages.front() }
    }

    #[inline]
    pub fn pop(&mut self) -> Option<Entry> {
        if self.is_heap_next() { self.heap.pop() } else { self.messages.pop_front() }
    }

    #[inline]
    fn is_heap_next(&self) -> bool {
        self.messages.front().is_none_or(|message| self.heap.peek().is_some_and(|other| other < message))
    }

    pub fn len(&self) -> usize {
        self.heap.len() + self.messages.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Every entry, in no order.
    pub fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.messages.iter().chain(self.heap.iter())
    }

    /// In-flight messages, oldest first.
    pub fn messages(&self) -> Vec<Rc<MessageView>> {
        let mut messages: Vec<_> = self
            .entries()
            .filter_map(|entry| match &entry.body {
                Body::Message(view, ..) => Some(Rc::clone(view)),
                Body::Timer(_) => None,
            })
            .collect();
        messages.sort_by_cached_key(|message| message.id);
        messages
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_leave_by_time_and_then_by_age() {
        let mut queue = Queue::default();
        for (millis, target) in [(5, 0), (1, 1), (5, 2), (0, 3)] {
            queue.push(Time::from_millis(millis), Target::Broker(target), Body::Timer(Timer::Wake));
        }
        let order: Vec<_> = std::iter::from_fn(|| queue.pop()).map(|entry| entry.target).collect();
        assert_eq!(order, [Target::Broker(3), Target::Broker(1), Target::Broker(0), Target::Broker(2)]);
    }

    fn message() -> Body {
        let view = MessageView {
            id: 0,
            api: protocol::event::Api::Fetch,
            version: None,
            is_response: true,
            from: protocol::ids::NodeId::Controller,
            to: protocol::ids::NodeId::Controller,
            sent: Default::default(),
            arrives: Time::ZERO,
            batches: Vec::new(),
            is_notable: false,
            error: None,
            end: None,
            markers: Vec::new(),
        };
        Body::Message(Rc::new(view), Rc::new(Payload::ControlledShutdownResponse), None)
    }

    #[test]
    fn what_is_pushed_between_two_pops_finds_its_place() {
        let mut queue = Queue::default();
        let mut left = Vec::new();
        for round in 0..200_u64 {
            for step in 0..round % 4 {
                let millis = round + (round * 7 + step * 5) % 11;
                let body = if (round + step) % 3 == 0 { Body::Timer(Timer::Wake) } else { message() };
                queue.push(Time::from_millis(millis), Target::Admin, body);
            }
            let first = queue.entries().map(Entry::key).min();
            let next = queue.pop().map(|entry| entry.key());
            assert_eq!(next, first, "round {round}");
            left.extend(next);
        }
        left.extend(std::iter::from_fn(|| queue.pop()).map(|entry| entry.key()));
        left.sort_unstable_by_key(|key| key.1 % (1 << AGE_BITS));
        assert!(left.iter().map(|key| key.1 % (1 << AGE_BITS)).eq(0..300), "each leaves once");
    }
}
