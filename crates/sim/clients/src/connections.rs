//! A client's connections: broker selection and reconnect backoff.
//!
//! Follows `ClusterConnectionStates` and `NetworkClient.leastLoadedNode` of Kafka 4.3.1. Bytes and sockets
//! are not modelled.
//! Simplified: a client keeps using the broker that last responded, and tries the next broker id after a failure. Only
//! Java consumers and producers' Metadata requests avoid busy connections. Kafka's client always prefers the broker
//! with the fewest requests in flight, and breaks ties at random.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::Bootstrap;
use crate::alarm::Earliest;
use crate::backoff::Backoff;
use litemap::LiteMap;
use protocol::event::Api;
use protocol::time::{Duration, Time};
use runtime::rng::Stream;
use runtime::sockets::Channel;

/// `request.timeout.ms` of consumers: the connection is closed if a response takes longer.
pub const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
/// `retry.backoff.ms` and `retry.backoff.max.ms` of consumers.
pub const RETRY: Backoff = Backoff::new(Duration::from_millis(100), Duration::from_secs(1));
/// `reconnect.backoff.ms` and `reconnect.backoff.max.ms` of consumers.
pub const RECONNECT: Backoff = Backoff::new(Duration::from_millis(50), Duration::from_secs(1));

/// A consumer keeps the metadata of its topics for as long as it lives.
pub const NEVER_IDLE: Duration = Duration(u64::MAX / 4);

/// How many requests a Java consumer can have in flight on a connection.
pub const CONSUMER_IN_FLIGHT_MAX: u32 = 100;

/// The connection for a consumer's request. Group requests have their own, so that they never wait behind a fetch.
pub fn consumer_channel(api: Api) -> Channel {
    match api {
        Api::Fetch
        | Api::ListOffsets
        | Api::Metadata
        | Api::FindCoordinator
        | Api::ShareFetch
        | Api::ShareAcknowledge => Channel::Main,
        _ => Channel::Coordinator,
    }
}

/// The connections of one client.
#[derive(Clone, Debug)]
pub(crate) struct Connections {
    /// The bootstrap servers, and the brokers that the client has discovered since.
    pub brokers: Rc<[u32]>,
    /// Brokers whose link drops every packet, so that an attempt to connect gets no response.
    unreachable: BTreeSet<u32>,
    /// Brokers that refuse connections, because their process is not listening.
    refusing: BTreeSet<u32>,
    /// The broker that was chosen last.
    current: u32,
    /// The brokers with an open connection.
    open: LiteMap<u32, ()>,
    /// A broker that was only used as a bootstrap server. Java does not reuse that connection once it has metadata.
    pub bootstrap_only: Option<u32>,
    broken: LiteMap<u32, Broken>,
    /// The brokers that do not respond to connection attempts: the time of the next attempt, and the number so far.
    silent: LiteMap<u32, (Time, u32)>,
    backoff: Backoff,
    jitter: Stream,
}

/// TCP retransmits after a second, and doubles the interval each time.
const FIRST_RETRANSMISSION: Duration = Duration::from_secs(1);
const RETRANSMISSIONS_DOUBLED: u32 = 3;

/// The least time that connecting and ApiVersions take.
const HANDSHAKE: Duration = Duration::from_millis(1);

/// A broker whose connection broke, or is not ready yet.
#[derive(Clone, Copy, Debug)]
struct Broken {
    /// The number of disconnects since the last response.
    failures: u32,
    /// The end of the reconnect backoff.
    not_before: Time,
}

impl Connections {
    pub fn new(bootstrap: &Bootstrap, backoff: Backoff, jitter: Stream) -> Connections {
        Connections {
            brokers: Rc::clone(&bootstrap.brokers),
            unreachable: BTreeSet::new(),
            refusing: BTreeSet::new(),
            current: 0,
            bootstrap_only: None,
            open: LiteMap::default(),
            broken: LiteMap::default(),
            silent: LiteMap::default(),
            backoff,
            jitter,
        }
    }

    /// Whether something may be sent to the broker now.
    pub fn may_send(&self, broker: u32, now: Time) -> bool {
        let is_left_alone = self.broken.get(&broker).is_some_and(|broken| broken.not_before > now);
        !is_left_alone && !self.silent.contains_key(&broker)
    }

    /// Whether no broker can be tried now.
    pub fn all_unavailable(&self, now: Time) -> bool {
        self.brokers.iter().all(|broker| !self.may_send(*broker, now))
    }

    /// The network reports which brokers it cannot reach.
    pub fn set_unreachable(&mut self, brokers: BTreeSet<u32>) {
        self.unreachable = brokers;
    }

    /// The network reports which brokers refuse connections.
    pub fn set_refusing(&mut self, brokers: BTreeSet<u32>) {
        self.refusing = brokers;
    }

    /// Whether the client has to connect to a broker first, and is refused.
    pub fn is_refused(&self, broker: u32) -> bool {
        self.refusing.contains(&broker) && (!self.is_open(broker) || self.broken.contains_key(&broker))
    }

    /// Tries to connect to each broker.
    /// Simplified: connecting to a broker succeeds or fails without a handshake, so
    /// `socket.connection.setup.timeout.ms` has no effect.
    pub fn connect_all(&mut self, now: Time) {
        if !self.unreachable.is_empty() || !self.silent.is_empty() {
            Rc::clone(&self.brokers).iter().for_each(|broker| self.connect(*broker, now));
        }
    }

    fn connect(&mut self, broker: u32, now: Time) {
        if !self.unreachable.contains(&broker) || self.open.contains_key(&broker) {
            self.silent.remove(&broker);
            return;
        }
        let (next, tries) = self.silent.entry(broker).or_default();
        if *next <= now {
            *next = now + Duration(FIRST_RETRANSMISSION.0 << (*tries).min(RETRANSMISSIONS_DOUBLED));
            *tries += 1;
        }
    }

    /// Chooses a broker: the last one chosen, or else the next id that is not backing off.
    pub fn choose(&mut self, now: Time) -> Option<u32> {
        let usable = self.brokers.iter().copied().filter(|broker| self.may_send(*broker, now));
        let chosen = usable.min_by_key(|broker| (*broker < self.current, *broker))?;
        self.current = chosen;
        Some(chosen)
    }

    /// As [`Connections::choose`], unless a request might have to wait behind others. Then an open connection with the
    /// fewest in flight is best, and a new connection is better only than one that has `load_max`.
    pub fn least_loaded(&mut self, load: &dyn Fn(u32) -> u32, load_max: u32, now: Time) -> Option<u32> {
        let chosen = self.choose(now)?;
        if load(chosen) > 0 || (!self.is_connected(chosen) && self.open.keys().any(|id| load(*id) > 0)) {
            let usable = self.brokers.iter().copied().filter(|broker| self.may_send(*broker, now));
            self.current = usable.min_by_key(|id| (load(*id) >= load_max, !self.is_connected(*id), load(*id), *id))?;
        }
        Some(self.current)
    }

    /// When the next reconnection attempt is due.
    pub fn next_attempt(&self, now: Time) -> Option<Time> {
        let mut next = Earliest::after(now);
        self.broken.iter().for_each(|(_, broken)| next.add(Some(broken.not_before)));
        self.silent.iter().for_each(|(_, (at, _))| next.add(Some(*at)));
        next.get()
    }

    /// Whether a request has been sent since the last disconnect.
    pub fn is_open(&self, broker: u32) -> bool {
        self.open.contains_key(&broker)
    }

    fn is_connected(&self, broker: u32) -> bool {
        self.is_open(broker) && self.bootstrap_only != Some(broker)
    }

    /// Connects to a broker that a response has just named. The responses behind that one arrive meanwhile.
    pub fn begin_handshake(&mut self, broker: u32, now: Time) {
        if !self.is_connected(broker) && !self.broken.contains_key(&broker) {
            self.broken.insert(broker, Broken { failures: 0, not_before: now + HANDSHAKE });
        }
    }

    /// The brokers with an open connection.
    pub fn open(&self) -> Vec<u32> {
        self.open.keys().copied().collect()
    }

    pub fn sent(&mut self, broker: u32) {
        self.open.insert(broker, ());
    }

    /// Resets the broker's reconnect backoff.
    pub fn responded(&mut self, broker: u32) {
        self.broken.remove(&broker);
    }

    /// Starts the backoff after a disconnect or a failed connection attempt.
    pub fn broke(&mut self, broker: u32, now: Time) {
        self.open.remove(&broker);
        let failures = self.broken.get(&broker).map_or(0, |broken| broken.failures);
        let not_before = now + self.backoff.pause(failures, &mut self.jitter);
        self.broken.insert(broker, Broken { failures: failures + 1, not_before });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn connections() -> Connections {
        let backoff = Backoff::new(Duration::from_millis(50), Duration::from_secs(1));
        Connections::new(
            &Bootstrap { brokers: [3, 1, 2].into(), transaction_version: 2, has_consumer_protocol: true },
            backoff,
            Stream::new(1, "test", ""),
        )
    }

    #[test]
    fn brokers_are_tried_in_the_order_of_their_ids() {
        let mut connections = connections();
        let mut chosen = Vec::new();
        for _ in 0..4 {
            let broker = connections.choose(Time::ZERO);
            chosen.push(broker);
            broker.into_iter().for_each(|broker| connections.broke(broker, Time::ZERO));
        }
        assert_eq!(chosen, [Some(1), Some(2), Some(3), None]);
        assert_eq!(connections.choose(Time::from_millis(60)), Some(3), "the one asked last comes first");
    }

    #[test]
    fn a_busy_connection_is_avoided() {
        let choice = |open: &[u32], loads: [u32; 3]| {
            let mut connections = connections();
            open.iter().for_each(|broker| connections.sent(*broker));
            connections.least_loaded(&|broker| loads[broker as usize - 1], 5, Time::ZERO)
        };
        assert_eq!(choice(&[1, 3], [2, 0, 1]), Some(3));
        assert_eq!(choice(&[1], [4, 0, 0]), Some(1));
        assert_eq!(choice(&[1], [5, 0, 0]), Some(2));
    }

    #[test]
    fn the_reconnect_backoff_grows_with_each_failure() {
        let mut connections = connections();
        let mut pauses = Vec::new();
        let mut now = Time::ZERO;
        for _ in 0..8 {
            connections.broke(7, now);
            let next = connections.next_attempt(now).unwrap();
            pauses.push(next.since(now).millis());
            now = next;
        }
        let expected = [50, 100, 200, 400, 800, 1_000, 1_000, 1_000];
        let is_near = |(pause, middle): (&u64, &u64)| *pause >= middle * 8 / 10 && *pause <= middle * 12 / 10;
        assert!(pauses.iter().zip(&expected).all(is_near), "{pauses:?}");
        connections.responded(7);
        assert!(connections.may_send(7, now));
        connections.broke(7, now);
        assert!(connections.next_attempt(now).unwrap().since(now) <= Duration::from_millis(60), "it begins anew");
    }
}
