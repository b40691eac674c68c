//! The TCP connections that producers and consumers hold open to brokers.

use std::num::NonZeroU32;

use litemap::LiteMap;
use protocol::ids::Target;
use protocol::time::Time;

/// Identifies a connection within a simulation run. Every reconnect creates a new id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ConnectionId(NonZeroU32);

/// Which of a client's connections to a broker carries a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Channel {
    /// The connection for records and metadata. The Java producer uses only this connection.
    Main,
    /// The connection to a consumer's group coordinator, or to a librdkafka producer's transaction coordinator.
    Coordinator,
}

/// The open connections, by client, broker id and channel.
#[derive(Clone, Debug, Default)]
pub struct Sockets {
    open: LiteMap<(Target, u32, Channel), ConnectionId>,
    opened_count: u32,
    pub(crate) abandoned_fetches: LiteMap<(Target, u32), AbandonedFetches>,
}

/// The last two fetches that a consumer left waiting at a broker when it stopped polling. Each entry contains the
/// request id and the time at which the consumer stopped repeating the fetch.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct AbandonedFetches {
    pub last: Option<(u64, Time)>,
    /// The fetch that was sent before `last`. This earlier fetch still waits at the broker while `last` is in transit.
    pub previous: Option<(u64, Time)>,
}

impl Sockets {
    /// Returns the client's connection to a broker, and opens it first if necessary.
    pub(crate) fn connect(&mut self, client: Target, broker: u32, channel: Channel) -> ConnectionId {
        if let Some(connection) = self.open.get(&(client, broker, channel)) {
            return *connection;
        }
        let connection = ConnectionId(NonZeroU32::MIN.saturating_add(self.opened_count));
        self.opened_count = self.opened_count.wrapping_add(1);
        self.open.insert((client, broker, channel), connection);
        connection
    }

    /// Closes a client's connections to `broker`, or to all brokers if `broker` is `None`.
    pub(crate) fn close(&mut self, client: Target, broker: Option<u32>) {
        self.open.retain(|(from, to, _), _| *from != client || broker.is_some_and(|broker| broker != *to));
    }

    pub(crate) fn close_channel(&mut self, client: Target, broker: u32, channel: Channel) {
        self.open.remove(&(client, broker, channel));
    }

    pub(crate) fn is_open(&self, client: Target, broker: u32, connection: ConnectionId) -> bool {
        let is_on = |channel| self.open.get(&(client, broker, channel)) == Some(&connection);
        is_on(Channel::Main) || is_on(Channel::Coordinator)
    }
}
