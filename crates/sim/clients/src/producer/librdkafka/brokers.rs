//! The state of each broker connection, and which messages were lost when one closed.
//!
//! Connections are sparse: librdkafka connects only to the brokers that it has something to send to.
//! Simplified: librdkafka's first connection to a reachable broker takes no time, and its transaction coordinator has
//! no connection state of its own. To reconnect, it exchanges an empty Metadata request in place of ApiVersions.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::rc::Rc;

use litemap::LiteMap;
use protocol::event::MessageView;
use protocol::ids::NodeId;
use protocol::time::{Duration, Time};
use runtime::rng::Stream;

use crate::backoff::Backoff;

/// The connection to one broker.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Link {
    /// The client has not connected yet. The first request opens the connection without delay.
    #[default]
    Unused,
    Up,
    /// The connection is closed, and no request has needed it since it closed.
    Idle,
    /// A request needs the connection, but the reconnect backoff has not ended yet.
    Wanted,
    /// A reconnection attempt is in progress.
    Probing,
}

#[derive(Clone, Copy, Debug, Default)]
struct Broker {
    link: Link,
    /// Messages with a smaller id were sent on an earlier connection.
    since: u64,
    /// How many times the reconnect backoff has doubled.
    doublings: u32,
    reconnect_at: Time,
    last_request: Time,
    last_response: Time,
}

/// All connections of one client.
#[derive(Clone, Debug)]
pub(super) struct Brokers {
    /// The ids of the bootstrap servers and of the brokers that the client has discovered through metadata.
    pub ids: Rc<[u32]>,
    known: LiteMap<u32, Broker>,
    /// Requests that a broker may still read although their connection has closed.
    readable: BTreeSet<u64>,
    backoff: Backoff,
    jitter: Stream,
}

impl Brokers {
    pub fn new(bootstrap: Rc<[u32]>, backoff: Backoff, jitter: Stream) -> Brokers {
        Brokers { ids: bootstrap, known: LiteMap::new(), readable: BTreeSet::new(), backoff, jitter }
    }

    fn link(&self, broker: u32) -> Link {
        self.known.get(&broker).map_or(Link::Unused, |known| known.link)
    }

    fn entry(&mut self, broker: u32) -> &mut Broker {
        self.known.entry(broker).or_default()
    }

    /// Whether requests can be sent to the broker.
    pub fn is_up(&self, broker: u32) -> bool {
        matches!(self.link(broker), Link::Unused | Link::Up)
    }

    pub fn is_connected(&self, broker: u32) -> bool {
        self.link(broker) == Link::Up
    }

    pub fn has_connection(&self) -> bool {
        self.known.values().any(|known| known.link == Link::Up)
    }

    /// Returns whether all brokers can be used without reconnecting.
    pub fn are_all_up(&self) -> bool {
        self.known.values().all(|known| matches!(known.link, Link::Unused | Link::Up))
    }

    pub fn reconnecting(&self) -> impl Iterator<Item = u32> {
        self.known.iter().filter(|(_, it)| matches!(it.link, Link::Wanted | Link::Probing)).map(|(broker, _)| *broker)
    }

    /// Starts to reconnect if that is necessary. Returns whether requests can be sent to the broker.
    pub fn connect(&mut self, broker: u32) -> bool {
        if self.link(broker) == Link::Idle {
            self.entry(broker).link = Link::Wanted;
        }
        self.is_up(broker)
    }

    /// Returns the most recently used broker, or connects to a broker if none is connected. Idle times are compared in
    /// whole seconds, as in `rd_kafka_broker_any_usable`.
    ///
    /// Simplified: if several brokers are equally suitable, librdkafka chooses the broker that responded last, and then
    /// the lowest id. The real library chooses at random.
    pub fn choose(&mut self, now: Time) -> Option<u32> {
        let rank = |known: &Broker| (now.since(known.last_request).millis() / 1_000, Reverse(known.last_response));
        let connected = self.known.iter().filter(|(_, known)| known.link == Link::Up);
        connected.min_by_key(|(_, known)| rank(known)).map(|(broker, _)| *broker).or_else(|| self.connect_any(now))
    }

    /// Connects to any broker, preferring an untried one (`rd_kafka_connect_any`). Returns the broker if it can be used
    /// immediately.
    pub fn connect_any(&mut self, now: Time) -> Option<u32> {
        let unused = self.ids.iter().copied().filter(|broker| self.link(*broker) == Link::Unused).min();
        match unused {
            Some(broker) => self.sent(broker, now),
            None => self
                .known
                .iter_mut()
                .map(|(_, value)| value)
                .filter(|it| it.link == Link::Idle)
                .for_each(|it| it.link = Link::Wanted),
        }
        unused
    }

    /// Starts a reconnection attempt to a broker whose backoff has ended, and returns that broker.
    pub fn start_probe(&mut self, now: Time) -> Option<u32> {
        let (&broker, known) =
            self.known.iter_mut().find(|(_, it)| it.link == Link::Wanted && it.reconnect_at <= now)?;
        known.link = Link::Probing;
        self.back_off(broker, now);
        Some(broker)
    }

    /// Updates the reconnect backoff when an attempt starts or fails (`rd_kafka_broker_update_reconnect_backoff`).
    fn back_off(&mut self, broker: u32, now: Time) {
        let (backoff, percent) = (self.backoff, 75 + self.jitter.below(76));
        let known = self.entry(broker);
        if known.reconnect_at + backoff.longest() < now {
            known.doublings = 0;
        }
        known.reconnect_at = now + Duration(backoff.doubled(known.doublings).0 * percent / 100).min(backoff.longest());
        known.doublings += 1;
    }

    /// Returns the time of the next reconnection attempt.
    pub fn next_probe(&self) -> Option<Time> {
        self.known.values().filter(|known| known.link == Link::Wanted).map(|known| known.reconnect_at).min()
    }

    /// Whether a request has been sent since the last disconnect.
    pub fn is_used(&self, broker: u32) -> bool {
        matches!(self.link(broker), Link::Up | Link::Probing)
    }

    /// Returns the brokers whose connection is open or is being reopened.
    pub fn used(&self) -> Vec<u32> {
        self.known.keys().copied().filter(|broker| self.is_used(*broker)).collect()
    }

    pub fn sent(&mut self, broker: u32, now: Time) {
        let known = self.entry(broker);
        known.last_request = now;
        if known.link == Link::Unused {
            known.link = Link::Up;
        }
    }

    pub fn responded(&mut self, broker: u32, now: Time) {
        let known = self.entry(broker);
        known.link = Link::Up;
        known.last_response = now;
    }

    /// Requires a response from a broker before the first connection counts as open, because the broker may be
    /// unreachable.
    pub fn require_probe(&mut self, broker: u32) {
        if self.link(broker) == Link::Unused {
            self.entry(broker).link = Link::Idle;
        }
    }

    /// Closes the bootstrap connection after the first Metadata response. A producer that starts sending immediately is
    /// then connected only to partition leaders. Any other producer also has a connection for Metadata requests.
    pub fn close_bootstrap(&mut self, started: Time) {
        for known in self
            .known
            .iter_mut()
            .map(|(_, value)| value)
            .filter(|known| known.link == Link::Up && known.last_request == started)
        {
            known.link = Link::Unused;
        }
    }

    /// Stops reconnecting to a broker, and resets its backoff.
    pub fn forget(&mut self, broker: u32) {
        let known = self.entry(broker);
        *known = Broker { link: Link::Idle, since: known.since, ..Broker::default() };
    }

    /// Records a disconnect. `unread` are the requests that may still be in the broker's socket buffer, oldest first.
    /// `next` is the next message id.
    pub fn broke(&mut self, broker: u32, unread: &[u64], next: u64, now: Time) {
        if self.link(broker) == Link::Probing {
            self.back_off(broker, now);
        }
        let known = self.entry(broker);
        known.link = Link::Idle;
        known.since = next;
        self.readable.extend(unread);
    }

    /// Injects a disconnect that the client has not noticed yet. Network messages with an id below `next` are lost.
    pub fn cut(&mut self, broker: u32, next: u64) {
        self.entry(broker).since = next;
    }

    /// Whether a network message was sent on a connection that has since closed.
    pub fn has_lost(&self, message: &MessageView) -> bool {
        let broker = match (&message.from, &message.to) {
            (NodeId::Broker { id }, _) | (_, NodeId::Broker { id }) => *id,
            _ => return false,
        };
        let since = self.known.get(&broker).map_or(0, |known| known.since);
        message.id < since && !self.readable.contains(&message.id)
    }
}
