//! The TCP connections that producers hold open to brokers.

use std::num::NonZeroU32;

use crate::small_map::SmallMap;

/// Identifies a connection within a run. A producer that reconnects gets a new one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ConnectionId(NonZeroU32);

/// Which of a producer's connections to a broker carries a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Channel {
    /// The Java producer's only connection.
    Main,
    /// librdkafka's separate connection to its transaction coordinator.
    Coordinator,
}

/// The open connections, by producer number, broker id and channel.
#[derive(Clone, Debug, Default)]
pub struct Sockets {
    open: SmallMap<(u32, u32, Channel), ConnectionId>,
    opened_count: u32,
}

impl Sockets {
    /// The open connection, or a new one.
    pub(crate) fn connect(&mut self, producer: u32, broker: u32, channel: Channel) -> ConnectionId {
        if let Some(connection) = self.open.get(&(producer, broker, channel)) {
            return *connection;
        }
        let connection = ConnectionId(NonZeroU32::MIN.saturating_add(self.opened_count));
        self.opened_count = self.opened_count.wrapping_add(1);
        self.open.insert((producer, broker, channel), connection);
        connection
    }

    /// Closes a producer's connections to one broker, or to all.
    pub(crate) fn close(&mut self, producer: u32, broker: Option<u32>) {
        self.open.retain(|(from, to, _), _| *from != producer || broker.is_some_and(|broker| broker != *to));
    }

    pub(crate) fn is_open(&self, producer: u32, broker: u32, connection: ConnectionId) -> bool {
        let is_on = |channel| self.open.get(&(producer, broker, channel)) == Some(&connection);
        is_on(Channel::Main) || is_on(Channel::Coordinator)
    }
}
