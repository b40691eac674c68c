//! Warnings about features and broker configs that the simulator accepts but ignores.
//!
//! A warning never quotes a config's value, which may be a secret.

use std::collections::BTreeMap;

use protocol::error::InputError;
use protocol::scenario::{Brokers, Cluster};
use protocol::spelling::is_spelling;

use crate::view::broker_definition;

/// The advice that is shown with each of these warnings.
pub const HINT: &str = "Remove it, or expect a real cluster to behave differently.";

/// Returns a warning if the simulator ignores a broker config, according to the `modelled` flag in its definition.
pub fn broker_config(name: &str, value: &str) -> Option<String> {
    let is_modelled = match name {
        "replica.selector.class" => value.is_empty() || value.ends_with("RackAwareReplicaSelector"),
        "group.coordinator.rebalance.protocols" if !value.split(',').any(|it| it.trim() == "classic") => {
            return Some(format!("Kafka does not start unless {name} includes classic, so classic stays enabled."));
        }
        _ if is_spelling(name) => true,
        _ => broker_definition(name).is_some_and(|definition| definition.is_modelled),
    };
    (!is_modelled).then(|| format!("The broker config {name} is not simulated, so it has no effect."))
}

/// Returns a warning for each ignored feature or config, with the path at which the scenario first sets it.
pub fn in_cluster(cluster: &Cluster) -> Vec<InputError> {
    let mut warnings: Vec<InputError> = Vec::new();
    let mut warn = |text: String, path: String| {
        if warnings.iter().all(|warning| warning.message != text) {
            warnings.push(InputError::new("scenario.ignored", text).at(path).hint(HINT));
        }
    };
    for name in cluster.features.keys().filter(|name| *name == "streams.version") {
        let text = format!("The feature {name} is not simulated, so it has no effect.");
        warn(text, format!("cluster.features.\"{name}\""));
    }
    let mut check = |configs: &BTreeMap<String, String>, owner: &str| {
        for (name, value) in configs {
            if let Some(text) = broker_config(name, value) {
                warn(text, format!("{owner}.configs.\"{name}\""));
            }
        }
    };
    check(&cluster.configs, "cluster");
    if let Brokers::List(brokers) = &cluster.brokers {
        for (index, broker) in brokers.iter().enumerate() {
            check(&broker.configs, &format!("cluster.brokers[{index}]"));
        }
    }
    warnings
}
