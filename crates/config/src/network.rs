//! The network's jitter and packet loss.
//!
//! They are cluster configs, because a new field on [`Network`](protocol::scenario::Network) would break programs that
//! build one.

use protocol::decimal::Decimal;
use protocol::error::InputError;
use protocol::scenario::Cluster;
use protocol::time::Duration;

/// The maximum random delay added to a message's latency, in milliseconds.
pub const JITTER_MS: &str = "simulator.network.jitter.ms";
/// The percentage of transmissions that are lost, so that TCP has to retransmit them.
pub const LOSS_PERCENT: &str = "simulator.network.loss.percent";

const JITTER_MS_MAX: u64 = 60_000;
const LOSS_PERCENT_MAX: u64 = 50;

/// How unreliable the network is. By default it is perfect.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NetworkFaults {
    pub jitter: Duration,
    pub loss_per_million: u64,
}

/// Whether a cluster config belongs to the network, so that no broker sees it.
pub fn is_config(name: &str) -> bool {
    name == JITTER_MS || name == LOSS_PERCENT
}

impl NetworkFaults {
    /// Reads and validates the two configs.
    pub fn new(cluster: &Cluster) -> Result<NetworkFaults, InputError> {
        Ok(NetworkFaults {
            jitter: Duration(billionths(cluster, JITTER_MS, JITTER_MS_MAX)? / 1_000_000),
            loss_per_million: billionths(cluster, LOSS_PERCENT, LOSS_PERCENT_MAX)? / 100_000,
        })
    }
}

fn billionths(cluster: &Cluster, name: &str, max: u64) -> Result<u64, InputError> {
    let Some(text) = cluster.configs.get(name) else { return Ok(0) };
    let value = Decimal::parse(text.trim()).and_then(Decimal::billionths);
    value.filter(|value| *value <= max * 1_000_000_000).ok_or_else(|| {
        InputError::new("scenario.config", format!("{name} must be a number from 0 to {max}, not \"{text}\"."))
            .at(format!("cluster.configs.\"{name}\""))
    })
}
