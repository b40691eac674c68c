//! The state of each broker connection, and which messages were lost when one closed.
//!
//! Simplified: librdkafka's connections are established from the start. After a disconnect it sends a Metadata request
//! and waits for the response; the real library sends ApiVersions first.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use protocol::event::MessageView;
use protocol::ids::NodeId;
use protocol::time::Time;
use runtime::rng::Stream;

use crate::backoff::Backoff;

/// Simplified: a paused broker that resumes reads two requests from a connection that librdkafka has closed, as in the
/// recordings. In Kafka the number depends on when the network thread notices the close.
const READ_FROM_CLOSED: usize = 2;

/// The connection to one broker.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) enum Link {
    #[default]
    Up,
    /// Disconnected, and backing off until this time.
    Down(Time),
    /// Reconnecting, with the request that has this id.
    Probing(u64),
}

#[derive(Clone, Copy, Debug, Default)]
struct Broker {
    link: Link,
    /// Messages with a smaller id were sent on an earlier connection.
    since: u64,
    /// The number of consecutive disconnects.
    failures: u32,
    is_used: bool,
}

/// All connections of one client.
#[derive(Clone, Debug)]
pub(super) struct Brokers {
    bootstrap: Rc<[u32]>,
    known: BTreeMap<u32, Broker>,
    /// Requests that a broker still reads although their connection has closed.
    readable: BTreeSet<u64>,
    backoff: Backoff,
    jitter: Stream,
    current: u32,
}

impl Brokers {
    pub fn new(bootstrap: Rc<[u32]>, backoff: Backoff, jitter: Stream) -> Brokers {
        Brokers { bootstrap, known: BTreeMap::new(), readable: BTreeSet::new(), backoff, jitter, current: 0 }
    }

    /// Whether requests can be sent to the broker.
    pub fn is_up(&self, broker: u32) -> bool {
        self.known.get(&broker).is_none_or(|known| known.link == Link::Up)
    }

    /// A broker that is up: the last one chosen, or else the next id.
    pub fn choose(&mut self) -> Option<u32> {
        let up = self.bootstrap.iter().copied().filter(|broker| self.is_up(*broker));
        let chosen = up.min_by_key(|broker| (*broker < self.current, *broker))?;
        self.current = chosen;
        Some(chosen)
    }

    /// The brokers that are due for a reconnection attempt.
    pub fn to_probe(&self, now: Time) -> Vec<u32> {
        let is_due = |known: &Broker| matches!(known.link, Link::Down(at) if at <= now);
        self.known.iter().filter(|(_, known)| is_due(known)).map(|(broker, _)| *broker).collect()
    }

    /// When the next reconnection attempt is due.
    pub fn next_probe(&self) -> Option<Time> {
        let due = self.known.values().filter_map(|known| match known.link {
            Link::Down(at) => Some(at),
            Link::Up | Link::Probing(_) => None,
        });
        due.min()
    }

    /// Whether a request has been sent since the last disconnect.
    pub fn is_used(&self, broker: u32) -> bool {
        self.known.get(&broker).is_some_and(|known| known.is_used)
    }

    /// The brokers with an open connection.
    pub fn used(&self) -> Vec<u32> {
        self.known.iter().filter(|(_, known)| known.is_used).map(|(broker, _)| *broker).collect()
    }

    pub fn sent(&mut self, broker: u32) {
        self.known.entry(broker).or_default().is_used = true;
    }

    /// Records the request that tests whether the broker is back.
    pub fn probed(&mut self, broker: u32, request: u64) {
        let known = self.known.entry(broker).or_default();
        known.link = Link::Probing(request);
        known.is_used = true;
    }

    pub fn responded(&mut self, broker: u32) {
        let known = self.known.entry(broker).or_default();
        known.link = Link::Up;
        known.failures = 0;
    }

    /// Records a disconnect. `unread` are the requests that may still be in the broker's socket buffer, oldest first.
    /// `next` is the next message id.
    pub fn broke(&mut self, broker: u32, unread: &[u64], next: u64, now: Time) {
        let pause = self.backoff.pause(self.known.get(&broker).map_or(0, |known| known.failures), &mut self.jitter);
        let known = self.known.entry(broker).or_default();
        known.failures += 1;
        known.link = Link::Down(now + pause);
        known.since = next;
        known.is_used = false;
        self.readable.extend(unread.iter().take(READ_FROM_CLOSED));
    }

    /// Injects a disconnect that the client has not noticed yet. Messages with an id below `next` are lost.
    pub fn cut(&mut self, broker: u32, next: u64) {
        self.known.entry(broker).or_default().since = next;
    }

    /// Whether a message was sent on a connection that has since closed.
    pub fn has_lost(&self, message: &MessageView) -> bool {
        let broker = match (&message.from, &message.to) {
            (NodeId::Broker { id }, _) | (_, NodeId::Broker { id }) => *id,
            _ => return false,
        };
        let since = self.known.get(&broker).map_or(0, |known| known.since);
        message.id < since && !self.readable.contains(&message.id)
    }
}
