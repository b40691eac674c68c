//! Reads the value that a variation has in a scenario.

use engine::Scenario;
use engine::client::configs::{broker_definitions, topic_definitions};
use engine::scenario::{Brokers, ProducerSpec, TopicSpec};
use engine::spelling::{BROKER_SPELLINGS, Spelled};

use crate::variation::clients::{consumers, members, producers};
use crate::variation::configs::{self, INSTANCE_ID, SELECTOR};
use crate::variation::consumer_library::is_named;
use crate::variation::{KafkaVersion, Protocol, assignor};

/// The value in force, which for an unset config is its default. `None` if the variation does not apply.
///
/// Where clients differ, the first one counts.
pub fn current(scenario: &Scenario, name: &str) -> Option<String> {
    let member = || members(scenario).next();
    let word = match name.split_once('.').unwrap_or((name, "")) {
        ("client", own) => match producers(scenario).find(|spec| own.is_empty() || spec.name == own) {
            Some(producer) => producer.client.as_str(),
            None => consumers(scenario).find(|spec| is_named(spec, own))?.client.as_deref().unwrap_or("java"),
        },
        ("partitions", own) => return Some(partition_count(topic(scenario, own)?).to_string()),
        ("replication_factor", "") => {
            let topic = topic(scenario, "")?;
            let listed = topic.assignment.iter().flatten().next().map(|replicas| replicas.len() as u32);
            return Some(topic.replication_factor.or(listed).unwrap_or(1).to_string());
        }
        ("seed", "") => return Some(scenario.seed.to_string()),
        ("protocol", "") => Protocol::of(scenario)?.text(),
        ("assignor", "") => assignor::of_member(member()?),
        ("membership", "") if member()?.configs.contains_key(INSTANCE_ID) => "static",
        ("membership", "") => "dynamic",
        ("members", "") => {
            let count = crate::variation::clients::first_group(scenario).len();
            return (count > 0).then(|| count.to_string());
        }
        ("transactions", "") => crate::variation::transactions::current(scenario)?,
        ("commit", "") => {
            configs::commit_order(consumers(scenario).find(|spec| spec.configs.contains_key("group.id"))?)
        }
        ("fetch_from", "") => fetch_source(scenario)?,
        ("version", "") => KafkaVersion::of(&scenario.cluster).text(),
        ("producer", config) => {
            // A transactional producer has no choice in these.
            let is_fixed = |spec: &&ProducerSpec| {
                matches!(config, "acks" | "enable.idempotence") && spec.configs.contains_key(configs::TRANSACTIONAL_ID)
            };
            let free = producers(scenario).filter(|spec| !is_fixed(spec));
            return free.chain(producers(scenario)).find_map(|spec| configs::of_producer(spec, config));
        }
        ("consumer", config) => return configs::of_consumer(consumers(scenario).next()?, config),
        ("topic", config) => return topic_config(scenario, config),
        ("cluster", config) => {
            let mut definitions = broker_definitions().iter().chain(BROKER_SPELLINGS);
            let default = || Some(definitions.find(|known| known.name == config)?.default.to_owned());
            return scenario.spelled_config(config).or_else(default);
        }
        ("choice", choice) => scenario.choices.get(choice)?,
        _ => return workload_setting(scenario, name),
    };
    Some(word.to_owned())
}

/// The topic with this name, or the first one for an empty name.
pub(super) fn topic<'a>(scenario: &'a Scenario, name: &str) -> Option<&'a TopicSpec> {
    let mut topics = scenario.topics.iter().filter(|topic| scenario.includes(&topic.only));
    topics.find(|topic| name.is_empty() || topic.name == name)
}

pub(super) fn partition_count(topic: &TopicSpec) -> u32 {
    topic.partitions.or(topic.assignment.as_ref().map(|assignment| assignment.len() as u32)).unwrap_or(1)
}

/// The rack of each broker that has one.
pub(super) fn racks(scenario: &Scenario) -> Vec<&str> {
    match &scenario.cluster.brokers {
        Brokers::Count(_) => Vec::new(),
        Brokers::List(brokers) => brokers.iter().filter_map(|broker| broker.rack.as_deref()).collect(),
    }
}

fn fetch_source(scenario: &Scenario) -> Option<&'static str> {
    racks(scenario).first()?;
    let has_selector = scenario.cluster.configs.get(SELECTOR).is_some_and(|class| class.contains("RackAware"));
    let has_rack = consumers(scenario).map(|spec| spec.configs.contains_key("client.rack")).max();
    Some(if has_selector && has_rack != Some(false) { "rack" } else { "leader" })
}

fn topic_config(scenario: &Scenario, name: &str) -> Option<String> {
    let own = &topic(scenario, "")?.configs;
    let synonyms = engine::client::configs::SYNONYMS.iter().filter(|(known, _)| *known == name);
    let inherited = synonyms.flat_map(|(_, synonyms)| *synonyms).find_map(|(synonym, factor)| {
        let value = scenario.cluster.configs.get(*synonym)?;
        let number = value.parse::<i64>().ok().filter(|number| *number > 0);
        Some(number.map_or_else(|| value.clone(), |number| number.saturating_mul(*factor).to_string()))
    });
    (inherited.filter(|_| !own.contains_key(name)))
        .or_else(|| configs::given_or_default(own, topic_definitions(), name).map(str::to_owned))
}

/// The settings that describe the traffic and its timing.
fn workload_setting(scenario: &Scenario, name: &str) -> Option<String> {
    let workload = || producers(scenario).find_map(|spec| spec.workload.as_ref());
    Some(match name {
        "key" => match workload()?.keys.as_slice() {
            [] if workload()?.key_pattern.is_none() => "null".to_owned(),
            [only] if only.is_empty() => "empty".to_owned(),
            _ => "keyed".to_owned(),
        },
        "key_encoding" => workload()?.key_encoding.as_deref().unwrap_or("text").to_owned(),
        "partition" => workload()?.partition?.to_string(),
        "every" => workload()?.every?.to_string(),
        "rate" => workload()?.rate?.to_string(),
        "skew" => workload()?.skew_percent?.to_string(),
        "value_size" => workload()?.value_size?.to_string(),
        "records_per_transaction" => workload()?.records_per_transaction?.to_string(),
        "linger" => format!("{} ms", current(scenario, "producer.linger.ms")?),
        "delay" => scenario.network.delay.to_string(),
        "batch_time" => scenario.cluster.batch_time.unwrap_or_default().to_string(),
        "processing" => consumers(scenario).next()?.processing.unwrap_or_default().to_string(),
        "reload" => members(scenario).next()?.listener.reload.unwrap_or_default().to_string(),
        _ => return None,
    })
}
