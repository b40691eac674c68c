//! When faults begin, how long they last and how long a run goes on, from a scenario's timeouts.

use audit::OUTAGE_MIN;
use config_keys::names::{
    BROKER_SESSION, COMMIT_INTERVAL, DELIVERY_TIMEOUT, LINGER, REPLICA_LAG, REQUEST_TIMEOUT, SESSION_TIMEOUT,
    TRANSACTION_CHECK, TRANSACTION_TIMEOUT, TRANSACTIONAL_ID,
};
use engine::scenario::Brokers;
use engine::{Command, Duration, Scenario};

use crate::setup::Configs;

/// Each of two partitions then gets records often enough for the audit to see failing sends as one outage.
pub const SEND_INTERVAL: Duration = Duration::from_millis(2_500);
/// A longer timeout is not waited for.
pub const TIMEOUT_MAX: Duration = Duration::from_secs(1_800);
const TIMEOUT_MAX_MS: u64 = TIMEOUT_MAX.millis();
/// A producer should outlast a fault of this length, from which the cluster recovers within a minute.
pub const PASSING_FAULT_MAX: Duration = Duration::from_secs(55);
/// Added to a timeout, for what its expiry starts.
const MARGIN_MS: u64 = 5_000;

#[derive(Clone, Copy)]
pub struct Timing {
    /// By then records flow, and groups have committed offsets.
    pub warm_up: Duration,
    /// How long a fault waits for its cue.
    pub patience: Duration,
    /// Long enough for a silent broker to be fenced.
    pub fencing: Duration,
    /// Long enough for a request to time out.
    pub request: Duration,
    /// Long enough for a follower that does not fetch to leave the ISR.
    pub lag: Duration,
    /// Long enough for a failover and then an outage.
    pub outage: Duration,
    /// Long enough for every session, request and transaction to time out.
    pub expiry: Duration,
    /// Long enough for every send to fail.
    pub delivery: Duration,
}

impl Timing {
    pub fn of(scenario: &Scenario) -> Timing {
        let configs = all_configs(scenario);
        // Some node may run with the default, so that is the least.
        let longest = |names: &[&str], default: u64| {
            let entries = configs.iter().copied().flatten();
            let named = entries.filter(|(name, _)| names.contains(&name.as_str()));
            named.filter_map(|(_, value)| value.trim().parse().ok()).fold(default, u64::max).min(TIMEOUT_MAX_MS)
        };
        let failover = scenario.cluster.controller_failover.map_or(0, Duration::millis).min(TIMEOUT_MAX_MS);
        let fencing = longest(&[BROKER_SESSION], 9_000) + failover;
        let lag = longest(&[REPLICA_LAG], 30_000) * 3 / 2;
        let shares = scenario.share_consumers.iter().map(|spec| spec.processing);
        let processing = scenario.consumers.iter().map(|spec| spec.processing).chain(shares).max();
        let work = processing.flatten().map_or(0, Duration::millis).min(60_000);
        let linger = longest(&[LINGER, "queue.buffering.max.ms"], 0);
        let mut warm_up = 4_000 + linger + 20 * scenario.network.delay.millis().min(10_000);
        let request = longest(&[REQUEST_TIMEOUT, "socket.timeout.ms"], 30_000);
        let mut expiry = request.max(fencing).max(lag);
        if processing.is_some() {
            warm_up += longest(&["group.initial.rebalance.delay.ms"], 3_000) + MARGIN_MS + 3 * work;
            warm_up += longest(&[COMMIT_INTERVAL], 5_000);
            expiry = expiry.max(longest(&SESSIONS, 45_000));
        }
        if has_transactions(scenario) {
            let check = longest(&[TRANSACTION_CHECK], 10_000);
            expiry = expiry.max(longest(&[TRANSACTION_TIMEOUT], 60_000) + check);
        }
        let beyond = |millis| Duration::from_millis(millis + MARGIN_MS);
        Timing {
            warm_up: Duration::from_millis(warm_up),
            patience: beyond(work + linger),
            fencing: beyond(fencing),
            request: beyond(request),
            lag: beyond(lag),
            outage: beyond(fencing + OUTAGE_MIN.millis()),
            expiry: beyond(expiry),
            delivery: beyond(longest(&[DELIVERY_TIMEOUT, "message.timeout.ms"], 300_000)),
        }
    }

    /// Enough to keep sending throughout an outage.
    pub fn record_count(&self) -> u64 {
        (self.warm_up.0 + self.outage.0).div_ceil(SEND_INTERVAL.0)
    }
}

const SESSIONS: [&str; 5] = [
    SESSION_TIMEOUT,
    "consumer.session.timeout.ms",
    "group.consumer.session.timeout.ms",
    "share.session.timeout.ms",
    "group.share.session.timeout.ms",
];

pub fn has_transactions(scenario: &Scenario) -> bool {
    scenario.consumers.iter().any(|spec| spec.application.is_transactional())
        || all_configs(scenario).iter().any(|configs| configs.contains_key(TRANSACTIONAL_ID))
}

fn all_configs(scenario: &Scenario) -> Vec<&Configs> {
    let mut all = vec![&scenario.cluster.configs];
    if let Brokers::List(brokers) = &scenario.cluster.brokers {
        all.extend(brokers.iter().map(|broker| &broker.configs));
    }
    all.extend(scenario.producers.iter().map(|spec| &spec.configs));
    all.extend(scenario.consumers.iter().flat_map(|spec| [&spec.configs, &spec.application.producer_configs]));
    all.extend(scenario.script.iter().filter_map(|entry| match &entry.command {
        Command::AlterGroupConfigs { set, .. } => Some(set),
        _ => None,
    }));
    all
}
