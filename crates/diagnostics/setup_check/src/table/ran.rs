//! Looks up the effective values that the failure search uses for a setup.

use config_keys::rows::normalized;
use engine::client::libraries::Library;
use engine::config_view::ConfigsOf;
use engine::scenario::{Brokers, ConsumerSpec, ProducerSpec, TopicSpec};
use engine::spelling::Spelled;
use engine::{InputError, Scenario, Simulation};
use import::hosts::HOSTS;
use import::origins::Owner;

use crate::edit::broker_count;
use crate::names::*;

/// A setup after the failure search has added its own defaults and limits.
pub struct EffectiveSetup {
    pub scenario: Scenario,
    /// A simulation that is used only to resolve the configs that topics inherit.
    simulation: Simulation,
}

impl EffectiveSetup {
    pub fn new(given: &Scenario) -> Result<EffectiveSetup, InputError> {
        let scenario = failures::as_searched(given);
        let without_clients = Scenario { producers: Vec::new(), consumers: Vec::new(), ..scenario.clone() };
        let mut simulation = Simulation::new(&without_clients)?;
        while simulation.next_time() == Some(engine::Time::ZERO) {
            simulation.step(&mut Vec::new());
        }
        Ok(EffectiveSetup { scenario, simulation })
    }

    pub fn owners(&self) -> Vec<Owner> {
        let producers = self.scenario.producers.iter().map(|it| Owner::Producer(it.name.clone()));
        let topics = self.scenario.topics.iter().map(|it| Owner::Topic(it.name.clone()));
        let consumers = self.scenario.consumers.iter().map(|it| Owner::Consumer(it.name.clone()));
        producers.chain(topics).chain([Owner::Cluster]).chain(consumers).collect()
    }

    /// Returns the effective value, or `None` if the client, topic or cluster has no such value.
    pub fn value(&self, owner: &Owner, name: &str) -> Option<String> {
        let Scenario { producers, topics, consumers, .. } = &self.scenario;
        let value = match owner {
            Owner::Producer(own) => of_producer(producers.iter().find(|it| it.name == *own)?, name),
            Owner::Topic(own) => self.of_topic(topics.iter().find(|it| it.name == *own)?, name),
            Owner::Cluster => of_cluster(&self.scenario, name),
            Owner::Consumer(own) => of_consumer(consumers.iter().find(|it| it.name == *own)?, name),
        };
        value.filter(|value| !value.is_empty()).map(|value| normalized(name, &value))
    }

    fn of_topic(&self, topic: &TopicSpec, name: &str) -> Option<String> {
        let count = |own: Option<u32>, placed: Option<usize>, default| {
            let own = placed.or(own.map(|count| count as usize));
            own.or_else(|| of_cluster(&self.scenario, default)?.trim().parse().ok()).unwrap_or(1)
        };
        let fewest = topic.assignment.iter().flatten().map(Vec::len).min();
        match name {
            REPLICATION_FACTOR => Some(count(topic.replication_factor, fewest, DEFAULT_FACTOR).to_string()),
            PARTITIONS => {
                let all = count(topic.partitions, topic.assignment.as_ref().map(Vec::len), "num.partitions");
                Some(all.min(failures::PARTITIONS_MAX).to_string())
            }
            _ => {
                let entries = self.simulation.configs(&ConfigsOf::Topic(topic.name.clone()))?;
                entries.into_iter().find(|entry| entry.name == name)?.value
            }
        }
    }
}

fn of_producer(spec: &ProducerSpec, name: &str) -> Option<String> {
    match name {
        LIBRARY => Some(spec.client.clone()),
        LIBRARY_VERSION => Some(Library::of(&spec.client).version.to_owned()),
        TOPIC => Some(spec.workload.as_ref()?.topic.clone()),
        _ => config_keys::of_producer(spec, name),
    }
}

fn of_consumer(spec: &ConsumerSpec, name: &str) -> Option<String> {
    let library = Library::of_consumer(spec.client.as_deref());
    match name {
        LIBRARY => Some(library.id.to_owned()),
        LIBRARY_VERSION => Some(library.version.to_owned()),
        TOPIC => Some(spec.subscribe.join(",")),
        PROCESSING => spec.processing.map(|time| units::period(time.0)),
        COMMIT_STYLE => Some(commit_style(spec).to_owned()),
        COMMIT_INTERVAL if config_keys::commit_order(spec) != "auto" => None,
        // A librdkafka poll always returns one record.
        POLL_RECORDS if library.is_librdkafka() => None,
        AUTO_STORE => library.is_librdkafka().then(|| (!spec.application.stores_offsets()).to_string()),
        _ => config_keys::of_consumer(spec, name),
    }
}

fn commit_style(spec: &ConsumerSpec) -> &str {
    match config_keys::commit_order(spec) {
        _ if spec.application.is_transactional() => "transaction",
        "auto" if spec.application.stores_offsets() => "store",
        order => order,
    }
}

fn of_cluster(scenario: &Scenario, name: &str) -> Option<String> {
    let brokers = if let Brokers::List(brokers) = &scenario.cluster.brokers { &brokers[..] } else { &[] };
    let mut values =
        brokers.iter().filter_map(|broker| broker.spelled_config(name)).chain(scenario.spelled_config(name));
    match name {
        HOST => Some(HOSTS[0].id.to_owned()),
        BROKERS => {
            let placed = scenario.topics.iter().flat_map(|it| it.assignment.iter().flatten()).map(|it| it.len() as u32);
            let factors = scenario.topics.iter().filter_map(|it| it.replication_factor).chain(placed);
            Some(factors.fold(failures::BROKERS_MAX as u32, u32::max).min(broker_count(scenario)).to_string())
        }
        AWAY => Some(units::period(failures::Options::default().away.0)),
        STORAGE => Some(if values.any(|it| it == "ephemeral") { "ephemeral" } else { "persistent" }.to_owned()),
        _ => values.next(),
    }
}
