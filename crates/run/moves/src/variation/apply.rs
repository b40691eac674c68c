//! Changes a scenario, including the clients that its script starts.

use engine::client::libraries::{Assignor, Feature};
use engine::limits::{BROKERS_MAX, CONSUMERS_MAX, PARTITIONS_MAX};
use engine::scenario::{ProducerSpec, TopicSpec};
use engine::spelling::Spelled;
use engine::{InputError, Scenario};

use crate::variation::clients::{self, consumers_mut, producers, producers_mut};
use crate::variation::configs::{self, SELECTOR, TRANSACTIONAL_ID};
use crate::variation::consumer_library::{is_named, set_consumer_library};
use crate::variation::current::{partition_count, racks, topic};
use crate::variation::{KafkaVersion, Switch, current, members, transactions};

const RACK_AWARE: &str = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

/// Gives a variation a value, as a file states it: a config is set even if the client then refuses to start.
///
/// # Errors
/// The value is unknown, or the scenario has nothing to apply it to. The scenario is unchanged then.
pub fn apply(scenario: &mut Scenario, name: &str, value: &str) -> Result<(), InputError> {
    let number = |max: u32| {
        let number = value.parse().ok().filter(|number| (1..=max).contains(number));
        number.ok_or_else(|| refused(name, format!("{name} must be a whole number from 1 to {max}.")))
    };
    match name.split_once('.').unwrap_or((name, "")) {
        ("client", producer) => set_client(scenario, producer, value).ok_or_else(|| nothing(name, "no producer"))?,
        ("partitions", topic) => {
            let count = number(PARTITIONS_MAX)?;
            edit_topic(scenario, name, topic, &|topic| (topic.partitions, topic.assignment) = (Some(count), None))?;
        }
        ("replication_factor", "") => {
            let factor = number(BROKERS_MAX)?;
            edit_topic(scenario, name, "", &|topic| {
                let listed = topic.assignment.take().map(|assignment| assignment.len() as u32);
                (topic.partitions, topic.replication_factor) = (topic.partitions.or(listed), Some(factor));
            })?;
        }
        ("members", "") => members::set_count(scenario, number(CONSUMERS_MAX)? as usize)
            .ok_or_else(|| nothing(name, "no consumer group"))?,
        ("topic", config) => {
            edit_topic(scenario, "topic", "", &|topic| configs::set(&mut topic.configs, config, value))?
        }
        ("cluster", config) => scenario.edit_configs(|own| configs::set(own, config, value)),
        ("producer", config) => set_producer_config(scenario, config, value),
        ("consumer", config) => set_consumer_config(scenario, config, value),
        _ => set_switch(scenario, name, value)?,
    }
    Ok(())
}

/// Like [`apply`], as a user asks for it: whatever conflicts with the value gives way, such as idempotence to `acks=1`.
///
/// # Errors
/// Those of [`apply`], and a config that transactions rule out.
pub fn switch(scenario: &Scenario, name: &str, value: &str) -> Result<Scenario, InputError> {
    let mut result = scenario.clone();
    choose(&mut result, name, value);
    apply(&mut result, name, value)?;
    match name.split_once('.').unwrap_or((name, "")) {
        ("producer", config) => {
            if configs::prevents_transactions(config, value)
                && producers(scenario).map(is_transactional).min() == Some(true)
            {
                let error = refused(name, format!("A transactional producer cannot have {config}={value}."));
                return Err(error.hint("Turn transactions off first."));
            }
            producers_mut(&mut result).for_each(|spec| configs::settle_idempotence(spec, config));
        }
        ("partitions", own) => {
            if let Some(before) = topic(scenario, own) {
                resize(&mut result, before, value.parse().ok());
            }
        }
        _ => {}
    }
    Ok(result)
}

/// Selects the scenario's own variant for a value, if it has a choice of that name that leads to it.
pub fn choose(scenario: &mut Scenario, name: &str, value: &str) {
    let Some(before) = scenario.choices.get(name).cloned() else { return };
    configs::set(&mut scenario.choices, name, value);
    let is_offered = scenario.consumers.iter().any(|spec| spec.only.contains(&format!("{name}={value}")));
    if !is_offered || current(scenario, name).as_deref() != Some(value) {
        configs::set(&mut scenario.choices, name, &before);
    }
}

/// Keeps a resized topic's replication factor, and its workloads on all partitions.
fn resize(scenario: &mut Scenario, before: &TopicSpec, count: Option<u32>) {
    let listed = before.assignment.iter().flatten().next().map(|replicas| replicas.len() as u32);
    for topic in scenario.topics.iter_mut().filter(|topic| topic.name == before.name) {
        topic.replication_factor = topic.replication_factor.or(listed);
    }
    for workload in producers_mut(scenario).filter_map(|spec| spec.workload.as_mut()) {
        if workload.topic == before.name && workload.partitions == Some(partition_count(before)) {
            workload.partitions = count;
        }
    }
}

fn edit_topic(
    scenario: &mut Scenario,
    setting: &str,
    name: &str,
    edit: &dyn Fn(&mut TopicSpec),
) -> Result<(), InputError> {
    let name = topic(scenario, name).ok_or_else(|| nothing(setting, "no topic"))?.name.clone();
    scenario.topics.iter_mut().filter(|topic| topic.name == name).for_each(edit);
    Ok(())
}

/// `name` is that of a producer, or else of a consumer or a group.
/// A script that redeploys the producer with another library keeps that library.
fn set_client(scenario: &mut Scenario, name: &str, client: &str) -> Option<()> {
    let Some(first) = producers(scenario).find(|spec| name.is_empty() || spec.name == name).cloned() else {
        clients::consumers(scenario).find(|spec| is_named(spec, name))?;
        consumers_mut(scenario).filter(|spec| is_named(spec, name)).for_each(|spec| set_consumer_library(spec, client));
        return Some(());
    };
    for spec in producers_mut(scenario).filter(|spec| spec.name == first.name && spec.client == first.client) {
        configs::set_library(spec, client);
    }
    Some(())
}

fn is_transactional(spec: &ProducerSpec) -> bool {
    spec.configs.contains_key(TRANSACTIONAL_ID)
}

/// Producers that cannot have the config are left out, unless none can. So is a scripted start with its own value.
fn set_producer_config(scenario: &mut Scenario, name: &str, value: &str) {
    let fits = |spec: &ProducerSpec| {
        configs::has_producer_config(&spec.client, name)
            && !(is_transactional(spec) && configs::prevents_transactions(name, value))
    };
    let (fits_any, declared) = (producers(scenario).any(fits), scenario.producers.clone());
    for spec in producers_mut(scenario) {
        if (fits(spec) || !fits_any) && follows(spec, &declared, name) {
            configs::set_of_producer(spec, name, value);
        }
    }
}

fn set_consumer_config(scenario: &mut Scenario, name: &str, value: &str) {
    let fits_any = clients::consumers(scenario).any(|spec| configs::of_consumer(spec, name).is_some());
    let declared = scenario.consumers.clone();
    for spec in consumers_mut(scenario) {
        let fits = configs::is_java(spec) || configs::of_consumer(spec, name).is_some();
        if (fits || !fits_any) && follows(spec, &declared, name) {
            spec.edit_configs(|own| configs::set(own, name, value));
        }
    }
}

/// Whether a client has the same value as a declared one, if there are any.
fn follows<T: Spelled>(own: &T, declared: &[T], name: &str) -> bool {
    declared.iter().map(|other| other.spelled_config(name) == own.spelled_config(name)).max().unwrap_or(true)
}

fn set_switch(scenario: &mut Scenario, name: &str, value: &str) -> Result<(), InputError> {
    if Switch::find(name).and_then(|switch| switch.title(value)).is_none() {
        return Err(refused(name, format!("\"{value}\" is not a value of {name}.")));
    }
    if current(scenario, name).is_none() {
        return Err(nothing(
            name,
            match name {
                "transactions" => "no producer that supports transactions",
                "fetch_from" => "no racks",
                _ => "no consumer group",
            },
        ));
    }
    match (name, value) {
        ("assignor", _) => {
            if let Some(feature) = Assignor::from_name(value).map(Feature::Assignor) {
                let checked =
                    clients::members(scenario).try_for_each(|it| configs::consumer_library(it).require(feature));
                checked.map_err(|text| refused(name, text).hint("Choose another assignor or client library."))?;
            }
        }
        ("transactions", _) => transactions::set_of_producers(scenario, value == "on"),
        ("fetch_from", "rack") => configs::set(&mut scenario.cluster.configs, SELECTOR, RACK_AWARE),
        ("fetch_from", _) => drop(scenario.cluster.configs.remove(SELECTOR)),
        ("version", _) => {
            if let Some(version) = KafkaVersion::from_text(value) {
                version.apply(&mut scenario.cluster);
            }
        }
        _ => {}
    }
    let rack = racks(scenario).first().map(|rack| (*rack).to_owned());
    consumers_mut(scenario).for_each(|spec| members::set(spec, name, value, rack.as_deref()));
    Ok(())
}

fn refused(name: &str, text: impl Into<String>) -> InputError {
    InputError::new("settings.value", text).at(name)
}

fn nothing(name: &str, what: &str) -> InputError {
    InputError::new("settings.no_effect", format!("This scenario has {what} to set \"{name}\" on.")).at(name)
}
