//! The brokers of a plan: ids, racks, `server.properties`, feature levels.

use std::collections::{BTreeMap, BTreeSet};

use protocol::error::InputError;
use protocol::limits::BROKERS_MAX;
use protocol::message::ClusterImage;
use protocol::scenario::{BrokerSpec, Brokers, Cluster};
use protocol::spelling::Spelled;
use protocol::time::Duration;

use crate::definitions::{dynamic_only_definitions, validate_broker};
use crate::input::refused;
use crate::kafka_3::to_validate;
use crate::view::{ConfigView, StaticConfigs, shared_configs};

#[derive(Clone, Debug)]
pub struct BrokerPlan {
    pub id: u32,
    pub rack: Option<String>,
    pub produce_time: Duration,
    /// Outbound bytes per second. `None` means unlimited.
    pub bandwidth: Option<u64>,
    pub is_ephemeral: bool,
}

/// Feature levels of the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Features {
    /// `eligible.leader.replicas.version` is 1.
    pub elr: bool,
    /// `transaction.version`.
    pub transaction_version: u16,
    /// `group.version` is 1.
    pub consumer_groups: bool,
    /// `share.version` is 1.
    pub share_groups: bool,
}

impl Features {
    /// Whether the cluster has none of Kafka 4's features, which is how a scenario selects Kafka 3.9.
    pub fn is_kafka_3(self) -> bool {
        !self.elr && self.transaction_version == 0 && !self.consumer_groups && !self.share_groups
    }
}

/// Features of Kafka 4.3.1 with the smallest level that is simulated, and the level of a new cluster.
const FEATURES: [(&str, u16, u16); 6] = [
    ("eligible.leader.replicas.version", 0, 1),
    ("group.version", 0, 1),
    ("metadata.version", 30, 30),
    ("share.version", 0, 1),
    ("streams.version", 0, 1),
    ("transaction.version", 0, 2),
];

/// Durations that the simulation uses as divisors or timer periods.
const TIMES: [&str; 6] = [
    "broker.heartbeat.interval.ms",
    "broker.session.timeout.ms",
    "log.cleaner.backoff.ms",
    "replica.fetch.wait.max.ms",
    "replica.high.watermark.checkpoint.interval.ms",
    "replica.lag.time.max.ms",
];

pub fn brokers(cluster: &Cluster) -> Result<Vec<BrokerPlan>, InputError> {
    let specs = match &cluster.brokers {
        Brokers::Count(count) => {
            let count = (*count).min(BROKERS_MAX + 1);
            (1..=count).map(|id| BrokerSpec { id, ..BrokerSpec::default() }).collect()
        }
        Brokers::List(list) => list.clone(),
    };
    if specs.is_empty() || specs.len() > BROKERS_MAX as usize {
        let text = format!("A cluster must have 1 to {BROKERS_MAX} brokers.");
        return Err(InputError::new("scenario.brokers", text).at("cluster.brokers"));
    }
    let mut ids = BTreeSet::new();
    for (index, spec) in specs.iter().enumerate() {
        let path = format!("cluster.brokers[{index}]");
        spec.check_spellings(&path)?;
        if spec.id > i32::MAX as u32 || !ids.insert(spec.id) {
            let text = format!("Broker id {} is used twice or too large.", spec.id);
            return Err(InputError::new("scenario.broker_id", text).at(format!("{path}.id")));
        }
        if spec.bandwidth.is_some_and(|bandwidth| bandwidth.0 == 0) {
            let text = "A broker's bandwidth must be greater than 0.";
            return Err(InputError::new("scenario.bandwidth", text)
                .at(format!("{path}.bandwidth"))
                .hint("Remove it for unlimited bandwidth. To block all traffic, cut the broker's links."));
        }
    }
    let plan = |spec: BrokerSpec| BrokerPlan {
        id: spec.id,
        rack: spec.rack,
        produce_time: spec.produce_time.unwrap_or_default(),
        bandwidth: spec.bandwidth.map(|bandwidth| bandwidth.0),
        is_ephemeral: cluster.is_ephemeral(spec.id),
    };
    Ok(specs.into_iter().map(plan).collect())
}

/// Validates the static configs of every broker.
pub(super) fn static_configs(cluster: &Cluster, features: Features) -> Result<StaticConfigs, InputError> {
    check(&cluster.configs, features, "cluster.configs")?;
    let mut fixed = StaticConfigs { cluster: shared_configs(&cluster.configs), ..StaticConfigs::default() };
    let list = match &cluster.brokers {
        Brokers::List(list) => list.as_slice(),
        Brokers::Count(_) => &[],
    };
    for (index, spec) in list.iter().enumerate() {
        check(&spec.configs, features, &format!("cluster.brokers[{index}].configs"))?;
        fixed.brokers.insert(spec.id, shared_configs(&spec.configs));
    }
    let ids: Vec<u32> = if list.is_empty() { vec![0] } else { list.iter().map(|spec| spec.id).collect() };
    let image = ClusterImage::default();
    for broker in ids {
        let view = ConfigView { fixed: &fixed, image: &image, broker };
        // The message is from the source of `KafkaConfig.validateValues`, not from a recording.
        if view.broker_number("replica.fetch.wait.max.ms") > view.broker_number("replica.lag.time.max.ms") {
            let text = "replica.fetch.wait.max.ms should always be less than or equal to replica.lag.time.max.ms to \
                        prevent frequent changes in ISR";
            return Err(InputError::new("scenario.config", text).at("cluster.configs"));
        }
    }
    Ok(fixed)
}

fn check(configs: &BTreeMap<String, String>, features: Features, path: &str) -> Result<(), InputError> {
    for (name, value) in &to_validate(configs, "log.segment.bytes", features.is_kafka_3()) {
        let path = format!("{path}.\"{name}\"");
        if dynamic_only_definitions().iter().any(|definition| definition.name == name) {
            let text = format!("{name} can only be set as a dynamic config.");
            return Err(InputError::new("scenario.config", text).at(path).hint("Set it with alter_configs."));
        }
        if ["broker.id", "broker.rack", "node.id"].contains(&name.as_str()) {
            let text = format!("{name} is set in the list of brokers, not in configs.");
            return Err(InputError::new("scenario.config", text)
                .at(path)
                .hint("Write brokers = [{ id = 1, rack = \"a\" }]."));
        }
        let found = validate_broker(name, value).map_err(|refusal| refused(&refusal, path.clone()))?;
        if TIMES.contains(&name.as_str()) && found.as_int().is_some_and(|millis| millis < 1) {
            let text = format!("{name} must be at least 1 ms in the simulator.");
            return Err(InputError::new("scenario.config", text).at(path));
        }
    }
    Ok(())
}

pub(super) fn features(given: &BTreeMap<String, u16>) -> Result<Features, InputError> {
    for (name, level) in given {
        let error = |text: String| InputError::new("scenario.feature", text).at(format!("cluster.features.\"{name}\""));
        let Some((_, least, most)) = FEATURES.iter().find(|(known, ..)| known == name) else {
            let known: Vec<&str> = FEATURES.iter().map(|(known, ..)| *known).collect();
            let text = format!("There is no feature \"{name}\".");
            return Err(error(text).hint(format!("Choose one of {}.", known.join(", "))));
        };
        if level < least || level > most {
            let levels = if least == most { format!("only {most}") } else { format!("{least} to {most}") };
            return Err(error(format!(
                "Level {level} of {name} is not simulated. The simulator supports {levels} for this feature."
            )));
        }
    }
    let level = |name: &str| {
        let new = FEATURES.iter().find(|(known, ..)| *known == name).map_or(0, |(.., most)| *most);
        given.get(name).copied().unwrap_or(new)
    };
    Ok(Features {
        elr: level("eligible.leader.replicas.version") == 1,
        transaction_version: level("transaction.version"),
        consumer_groups: level("group.version") == 1,
        share_groups: level("share.version") == 1,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Validates a cluster written in TOML. `expected` is the error's path and message, or empty if there is none.
    fn check(cluster: &str, expected: &str) {
        let cluster: Cluster = toml::from_str(cluster).unwrap();
        let found = brokers(&cluster)
            .and_then(|_| features(&cluster.features))
            .and_then(|features| static_configs(&cluster, features))
            .map_or_else(|error| format!("{}: {}", error.path, error.message), |_| String::new());
        assert_eq!(found, expected, "{cluster:?}");
    }

    #[test]
    fn an_invalid_cluster_is_rejected_with_its_path() {
        check("brokers = 3\nconfigs = { \"num.partitions\" = \"6\" }", "");
        check("brokers = [{ id = 1, bandwidth = \"60 MB\", configs = { \"log.retention.ms\" = \"1\" } }]", "");
        check("brokers = 0", "cluster.brokers: A cluster must have 1 to 64 brokers.");
        check("brokers = [{ id = 1 }, { id = 1 }]", "cluster.brokers[1].id: Broker id 1 is used twice or too large.");
        check(
            "brokers = [{ id = 1, bandwidth = \"0 B\" }]",
            "cluster.brokers[0].bandwidth: A broker's bandwidth must be greater than 0.",
        );
        check(
            "brokers = [{ id = 1, configs = { \"node.id\" = \"2\" } }]",
            "cluster.brokers[0].configs.\"node.id\": node.id is set in the list of brokers, not in configs.",
        );
        check(
            "configs = { \"leader.replication.throttled.rate\" = \"1\" }",
            "cluster.configs.\"leader.replication.throttled.rate\": leader.replication.throttled.rate can only be set as a \
             dynamic config.",
        );
        check(
            "configs = { \"broker.heartbeat.interval.ms\" = \"0\" }",
            "cluster.configs.\"broker.heartbeat.interval.ms\": broker.heartbeat.interval.ms must be at least 1 ms in the simulator.",
        );
        check(
            "configs = { \"replica.lag.time.max.ms\" = \"100\" }",
            "cluster.configs: replica.fetch.wait.max.ms should always be less than or equal to replica.lag.time.max.ms \
             to prevent frequent changes in ISR",
        );
    }

    #[test]
    fn features_have_the_levels_of_the_version() {
        check("features = { \"eligible.leader.replicas.version\" = 0, \"transaction.version\" = 1 }", "");
        check(
            "features = { \"transaction.version\" = 3 }",
            "cluster.features.\"transaction.version\": Level 3 of transaction.version is not simulated. The simulator supports 0 to 2 for this feature.",
        );
        check("features = { \"elr\" = 1 }", "cluster.features.\"elr\": There is no feature \"elr\".");
        let given = BTreeMap::from([("eligible.leader.replicas.version".to_string(), 0)]);
        let expected = Features { elr: false, transaction_version: 2, consumer_groups: true, share_groups: true };
        assert_eq!(features(&given), Ok(expected));
    }
}
