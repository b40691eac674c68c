//! Whether the engine's corrections since a link was saved can have changed its run.
//!
//! Versions 2 to 4 changed libraries other than the Java client, share groups, how long any consumer waits behind its
//! fetch, and what happens to any client when something is slow or fails. A run counts as changed unless it is known
//! to have none of these.

use engine::scenario::Brokers;
use engine::{Command, Duration, Scenario};

use super::{ENGINE_VERSION, Shared};

const JAVA: &str = "java";

/// `scenario` has the link's settings applied.
pub(super) fn engine_may_differ(shared: &Shared, scenario: &Scenario) -> bool {
    if !matches!(shared.engine, 1..=3) {
        return shared.engine != ENGINE_VERSION;
    }
    let is_unchanged = shared.settings.compare.is_none()
        && !has_latency(scenario)
        && scenario.producers.iter().all(|producer| producer.client == JAVA)
        && scenario.consumers.is_empty()
        && scenario.share_consumers.is_empty()
        && scenario.script.iter().all(|scripted| is_routine(&scripted.command))
        && shared.commands.iter().all(|saved| is_routine(&saved.command));
    !is_unchanged
}

/// Whether a request can take time, so that another may wait behind it.
fn has_latency(Scenario { cluster, network, .. }: &Scenario) -> bool {
    let has_slow_broker = match &cluster.brokers {
        Brokers::List(brokers) => brokers.iter().any(|it| it.produce_time.is_some() || it.bandwidth.is_some()),
        Brokers::Count(_) => false,
    };
    has_slow_broker
        || network.delay > Duration::ZERO
        || cluster.batch_time.is_some()
        || cluster.configs.keys().any(|name| name.starts_with("simulator.network."))
}

/// Whether a command is an everyday call of a Java producer or the Admin client.
fn is_routine(command: &Command) -> bool {
    match command {
        Command::Producer(producer) => producer.client == JAVA,
        Command::CreateTopic { .. }
        | Command::CreatePartitions { .. }
        | Command::Send { .. }
        | Command::SetWorkload { .. }
        | Command::Flush { .. }
        | Command::InitTransactions { .. }
        | Command::BeginTransaction { .. }
        | Command::CommitTransaction { .. }
        | Command::AbortTransaction { .. }
        | Command::RollSegment { .. }
        | Command::CleanLog { .. } => true,
        _ => false,
    }
}
