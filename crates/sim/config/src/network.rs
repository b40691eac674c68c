//! The network's jitter, packet loss and dropped responses.
//!
//! They are cluster configs, because a new field on [`Network`](protocol::scenario::Network) would break programs that
//! build one.

use std::collections::BTreeMap;

use protocol::command::Command;
use protocol::decimal::Decimal;
use protocol::error::InputError;
use protocol::scenario::Cluster;
use protocol::time::Duration;

/// The maximum random delay added to a message's latency, in milliseconds.
pub const JITTER_MS: &str = "simulator.network.jitter.ms";
/// The percentage of transmissions that are lost, so that TCP has to retransmit them.
pub const LOSS_PERCENT: &str = "simulator.network.loss.percent";
/// Set to a producer's name with `alter_configs`, it drops that producer's next Produce response. It is not stored.
pub const DROP_RESPONSE: &str = "simulator.network.drop.response";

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

/// The command that drops a producer's next Produce response by breaking its connection.
pub fn drop_response(producer: &str) -> Command {
    let mut set = BTreeMap::new();
    set.insert(DROP_RESPONSE.to_owned(), producer.to_owned());
    Command::AlterConfigs { topic: None, broker: None, set, delete: Vec::new() }
}

/// The producer whose next response this command drops, if it does.
pub fn response_dropped_by(command: &Command) -> Option<&str> {
    let Command::AlterConfigs { set, .. } = command else { return None };
    set.get(DROP_RESPONSE).map(String::as_str)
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
