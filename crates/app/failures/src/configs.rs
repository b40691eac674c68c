//! The configs that matter most for what a setup survives, with the values in effect.

use engine::application::COMMIT;
use engine::config_view::ConfigsOf;
use engine::pipeline::{OUTPUT_TOPIC, PRODUCER_PREFIX, TRANSACTIONAL_ID_PREFIX};
use engine::scenario::{ConsumerSpec, ProducerSpec};
use engine::{Scenario, Simulation};
use moves::variation;

use crate::setup::Configs;

/// Names and values. A name repeats if topics or clients differ in it.
#[derive(Default)]
pub struct InEffect(Vec<(String, String)>);

impl InEffect {
    pub fn values<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.0.iter().filter(move |(own, _)| own == name).map(|(_, value)| value.as_str())
    }

    /// Each as `NAME=VALUE`.
    pub fn lines(&self) -> Vec<String> {
        self.0.iter().map(|(name, value)| format!("{name}={value}")).collect()
    }

    /// Adds those of a scenario.
    pub fn add(&mut self, scenario: &Scenario, simulation: &Simulation) {
        let mut add = |name: &str, value: Option<&str>| {
            let entry = value.map(|value| (name.to_owned(), value.to_lowercase()));
            self.0.extend(entry.filter(|entry| !self.0.contains(entry)));
        };
        for spec in scenario.producers.iter().cloned().chain(scenario.consumers.iter().filter_map(pipeline_producer)) {
            for name in ["acks", "enable.idempotence"] {
                add(name, variation::of_producer(&spec, name));
            }
            let plain = ProducerSpec { configs: Configs::new(), ..spec.clone() };
            for name in ["retries", "max.in.flight.requests.per.connection"] {
                add(
                    name,
                    variation::of_producer(&spec, name).filter(|it| Some(*it) != variation::of_producer(&plain, name)),
                );
            }
        }
        for topic in simulation.snapshot(0).topics.iter().filter(|topic| !topic.is_internal) {
            add("replication.factor", Some(&topic.replication_factor.to_string()));
            for entry in simulation.configs(&ConfigsOf::Topic(topic.name.to_string())).unwrap_or_default() {
                if matches!(&*entry.name, "min.insync.replicas" | "unclean.leader.election.enable") {
                    add(&entry.name, entry.value.as_deref());
                }
            }
        }
        for ConsumerSpec { configs, .. } in &scenario.consumers {
            let given = |name: &str| configs.get(name).map(String::as_str);
            let default = if given(COMMIT).or(given(OUTPUT_TOPIC)).is_some() { "false" } else { "true" };
            add("enable.auto.commit", given("enable.auto.commit").or(Some(default)));
            add(COMMIT, given(COMMIT));
            add("transactions", given(OUTPUT_TOPIC).map(|_| given(TRANSACTIONAL_ID_PREFIX).map_or("off", |_| "on")));
        }
    }
}

/// The producer that a pipeline creates.
pub fn pipeline_producer(consumer: &ConsumerSpec) -> Option<ProducerSpec> {
    consumer.configs.get(OUTPUT_TOPIC)?;
    let mut configs = Configs::new();
    for (name, value) in &consumer.configs {
        let own =
            if name == TRANSACTIONAL_ID_PREFIX { Some("transactional.id") } else { name.strip_prefix(PRODUCER_PREFIX) };
        configs.extend(own.map(|name| (name.to_owned(), value.clone())));
    }
    let (name, client) = (consumer.name.clone(), consumer.client.as_deref().unwrap_or("java").to_owned());
    Some(ProducerSpec {
        name,
        client,
        configs,
        workload: None,
        metadata_age: None,
        random_start: None,
        only: Vec::new(),
    })
}
