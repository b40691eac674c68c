//! TCP between the nodes: jitter, retransmissions and slow links delay messages, but never reorder them.
//!
//! Simplified: all messages between two nodes stay in order. Each message is one packet, and a lost packet is resent
//! after a timeout until it arrives. Real TCP preserves order only within a connection. It also uses fast
//! retransmission and congestion control, and gives up after about 15 minutes.

use litemap::LiteMap;
use protocol::ids::NodeId;
use protocol::time::{Duration, Time};

use crate::rng::Stream;

/// Linux waits for the round trip and at least this long before it repeats a packet.
const RETRANSMISSION_TIMEOUT_MIN: Duration = Duration::from_millis(200);
/// The timeout doubles up to this.
const RETRANSMISSION_TIMEOUT_MAX: Duration = Duration::from_secs(120);
/// A message on a slow link holds up later ones for at most this long, which matters once the link is healed. By then a
/// client with the default `request.timeout.ms` has opened a new connection.
pub(crate) const CONNECTION_TIMEOUT: Duration = Duration::from_secs(30);

/// The state of all connections.
#[derive(Clone, Debug, Default)]
pub struct Transport {
    /// Absent in a perfect network.
    faults: Option<Faults>,
    /// When the last late message arrives, by sender and receiver. Later messages queue behind it.
    blocked_until: LiteMap<(NodeId, NodeId), Time>,
}

#[derive(Clone, Debug)]
struct Faults {
    jitter: Duration,
    loss_per_million: u64,
    random: Stream,
}

impl Transport {
    /// A network with up to `jitter` of extra latency. `loss_per_million` must be less than a million.
    pub fn new(seed: u64, jitter: Duration, loss_per_million: u64) -> Transport {
        let is_faulty = jitter > Duration::ZERO || loss_per_million > 0;
        let faults = is_faulty.then(|| Faults { jitter, loss_per_million, random: Stream::new(seed, "network", "") });
        Transport { faults, blocked_until: LiteMap::new() }
    }

    /// Draws the time that jitter and retransmissions add to a message on a link with this latency.
    #[inline]
    pub(crate) fn extra_delay(&mut self, latency: Duration) -> Duration {
        let Some(Faults { jitter, loss_per_million, random }) = &mut self.faults else { return Duration::ZERO };
        let mut extra = random.below(jitter.0 + 1);
        let mut timeout = RETRANSMISSION_TIMEOUT_MIN.0.saturating_add(latency.0.saturating_mul(2));
        while random.below(1_000_000) < *loss_per_million {
            timeout = timeout.min(RETRANSMISSION_TIMEOUT_MAX.0);
            extra += timeout;
            timeout *= 2;
        }
        Duration(extra)
    }

    /// When a message that is due at `time` arrives, given the late messages before it on its connection.
    #[inline]
    pub(crate) fn in_order(&mut self, from: &NodeId, to: &NodeId, time: Time, now: Time) -> Time {
        if self.blocked_until.is_empty() {
            return time;
        }
        let connection = (from.clone(), to.clone());
        let until = self.blocked_until.get(&connection).copied().unwrap_or_default();
        if until < now {
            self.blocked_until.remove(&connection);
        }
        time.max(until)
    }

    /// A message is late, so nothing that is sent after it on its connection arrives before `time`.
    pub(crate) fn block(&mut self, from: &NodeId, to: &NodeId, time: Time) {
        self.blocked_until.insert((from.clone(), to.clone()), time);
    }
}
