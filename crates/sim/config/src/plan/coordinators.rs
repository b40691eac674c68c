//! The internal topics that a scenario defines, and the coordinators that it chooses.
//!
//! Any other internal topic is created by a broker on the first FindCoordinator request.

use std::collections::BTreeMap;

use protocol::error::InputError;
use protocol::ids::Name;
use protocol::internal_partition::partition_for;
use protocol::message::NewTopic;
use protocol::scenario::Cluster;
use protocol::topic_names::{INTERNAL_TOPICS, TRANSACTION_STATE};

use crate::internal_topics::internal_topic;
use crate::plan::BrokerPlan;
use crate::view::ConfigView;

/// The limit on the first producer id, which leaves half of the id range available.
const FIRST_PRODUCER_ID_MAX: u64 = i64::MAX as u64 / 2;

/// The first producer id of the cluster.
pub(super) fn first_producer_id(cluster: &Cluster) -> Result<u64, InputError> {
    let first = cluster.first_producer_id.unwrap_or(0);
    if first > FIRST_PRODUCER_ID_MAX {
        let text = format!("The first producer id must be at most {FIRST_PRODUCER_ID_MAX}.");
        return Err(InputError::new("scenario.producer_id", text).at("cluster.first_producer_id"));
    }
    Ok(first)
}

/// Validates the scenario's chosen coordinators against each other and the cluster.
pub(super) fn chosen_coordinators(
    cluster: &Cluster,
    brokers: &[BrokerPlan],
    topics: &[NewTopic],
    view: &ConfigView,
) -> Result<BTreeMap<Name, u32>, InputError> {
    let count = state_partitions(topics, view);
    let mut wished: BTreeMap<u32, (&str, u32)> = BTreeMap::new();
    for (id, broker) in &cluster.coordinators {
        let error =
            |text: String| InputError::new("scenario.coordinators", text).at(format!("cluster.coordinators.\"{id}\""));
        if id.is_empty() {
            return Err(error("The transactional id or group id must not be empty.".to_string()));
        }
        if !brokers.iter().any(|known| known.id == *broker) {
            return Err(error(format!("There is no broker {broker}.")));
        }
        let partition = partition_for(id, count);
        match wished.insert(partition, (id, *broker)) {
            Some((other, elsewhere)) if elsewhere != *broker => {
                let text = format!(
                    "\"{id}\" and \"{other}\" both belong to partition {partition} of {TRANSACTION_STATE}, which has one \
                     leader."
                );
                return Err(error(text).hint("Give both the same broker, or rename one of them."));
            }
            _ => {}
        }
    }
    Ok(ordering::map(cluster.coordinators.iter().map(|(id, broker)| (Name::from(id.as_str()), *broker))))
}

fn state_partitions(topics: &[NewTopic], view: &ConfigView) -> u32 {
    let defined = topics.iter().find(|topic| *topic.name == *TRANSACTION_STATE);
    let count = defined.map(|topic| match &topic.assignment {
        Some(lists) => lists.len() as u32,
        None => topic.partitions.unsigned_abs(),
    });
    count.unwrap_or_else(|| internal_topic(TRANSACTION_STATE, view).partitions.unsigned_abs())
}

/// Fills in what a scenario omits from an internal topic, with the values that a broker would use.
pub fn complete(topic: &mut NewTopic, view: &ConfigView) {
    if !INTERNAL_TOPICS.contains(&&*topic.name) {
        return;
    }
    let made = internal_topic(&topic.name, view);
    if topic.assignment.is_none() {
        let or = |given: i32, made: i32| if given == -1 { made } else { given };
        topic.partitions = or(topic.partitions, made.partitions);
        topic.replication_factor = or(topic.replication_factor, made.replication_factor);
    }
    for (name, value) in made.configs {
        topic.configs.entry(name).or_insert(value);
    }
}

#[cfg(test)]
mod tests {
    use crate::plan::ClusterPlan;
    use protocol::scenario::Scenario;

    /// Validates a three-broker cluster with additional TOML lines. `expected` is empty if it is valid.
    fn check(lines: &str, expected: &str) {
        let scenario: Scenario =
            inputs::scenario_from_toml(&format!("name = \"s\"\n[cluster]\nbrokers = 3\n{lines}")).unwrap();
        let found = ClusterPlan::new(&scenario)
            .map_or_else(|error| format!("{}: {}", error.path, error.message), |_| String::new());
        assert_eq!(found, expected, "{lines}");
    }

    #[test]
    fn chosen_coordinators_must_exist_and_not_conflict() {
        check("coordinators = { x = 2, payment-tx-1 = 3 }\nfirst_producer_id = 4001", "");
        check("coordinators = { x = 4 }", "cluster.coordinators.\"x\": There is no broker 4.");
        check(
            "coordinators = { \"\" = 1 }",
            "cluster.coordinators.\"\": The transactional id or group id must not be empty.",
        );
        let twice = "[[topic]]\nname = \"__transaction_state\"\npartitions = 1";
        check(
            &format!("coordinators = {{ a = 1, b = 2 }}\n{twice}"),
            "cluster.coordinators.\"b\": \"b\" and \"a\" both belong to partition 0 of __transaction_state, which has one \
             leader.",
        );
        check(
            "first_producer_id = 9223372036854775807",
            "cluster.first_producer_id: The first producer id must be at most 4611686018427387903.",
        );
    }

    #[test]
    fn an_internal_topic_of_a_scenario_is_completed_as_a_broker_would_make_it() {
        let text = "name = \"s\"\n[cluster]\nbrokers = 3\n[[topic]]\nname = \"__transaction_state\"\npartitions = 4";
        let plan = ClusterPlan::new(&toml::from_str(text).unwrap()).unwrap();
        let topic = &plan.topics[0];
        assert_eq!((topic.partitions, topic.replication_factor), (4, 3));
        assert_eq!(topic.configs["min.insync.replicas"], "2".into());
        assert_eq!(topic.configs["cleanup.policy"], "compact".into());
    }
}
