//! Normalizes scenarios and commands, so that equivalent ones compare as equal.

use std::collections::BTreeMap;

use engine::client::libraries::Library;
use engine::scenario::{BrokerSpec, Brokers, ConsumerSpec, ProducerSpec, Scripted, TopicSpec, Workload};
use engine::{Command, Duration, Scenario};
use moves::variation::OFFSET_RESET;

use crate::compile::ENDLESS;
use crate::compile::rates::USUAL_INTERVAL;
use crate::limits;

pub fn is_same(one: &Command, other: &Command) -> bool {
    one == other || command(one.clone()) == command(other.clone())
}

pub fn is_same_entry(one: &Scripted, other: &Scripted) -> bool {
    one.at == other.at && one.after_entries == other.after_entries && is_same(&one.command, &other.command)
}

/// Returns the scripted commands of the scenario's selected variant, sorted by time.
pub fn script(scenario: &Scenario) -> Vec<Scripted> {
    let mut script = scenario.chosen().script;
    script.sort_by_cached_key(|entry| entry.at);
    script
}

/// Returns the normalized initial state of a scenario, without its script.
pub fn scenario(scenario: &Scenario) -> Scenario {
    let mut normal = scenario.chosen();
    (normal.name, normal.duration, normal.choices, normal.script) = Default::default();
    normal.cluster.brokers = Brokers::List(brokers(scenario));
    normal.topics.iter_mut().for_each(topic);
    normal.producers.iter_mut().for_each(producer);
    normal.consumers.iter_mut().for_each(consumer);
    normal.share_consumers.iter_mut().for_each(|spec| spec.only.clear());
    normal
}

pub fn brokers(scenario: &Scenario) -> Vec<BrokerSpec> {
    match &scenario.cluster.brokers {
        Brokers::Count(count) => (1..=*count).map(|id| BrokerSpec { id, ..BrokerSpec::default() }).collect(),
        Brokers::List(brokers) => brokers.clone(),
    }
}

pub fn command(mut command: Command) -> Command {
    match &mut command {
        Command::Producer(spec) => producer(spec),
        Command::Consumer(spec) => consumer(spec),
        Command::SetWorkload { workload: Some(own), .. } => workload(own),
        Command::AlterTopicConfig { topic, name, value } => {
            let set = BTreeMap::from_iter(value.clone().map(|value| (name.clone(), value)));
            let delete = Vec::from_iter(value.is_none().then(|| name.clone()));
            return Command::AlterConfigs { topic: Some(topic.clone()), broker: None, set, delete };
        }
        Command::Send { key_encoding, .. } => drop(key_encoding.take_if(|name| name == "text")),
        Command::Reassign { allow_replication_factor_change: is_allowed, .. } => _ = is_allowed.take_if(|is| *is),
        _ => {}
    }
    command
}

fn topic(spec: &mut TopicSpec) {
    let count = |given: Option<u32>| spec.assignment.is_none().then_some(given.unwrap_or(1));
    (spec.partitions, spec.replication_factor) = (count(spec.partitions), count(spec.replication_factor));
    spec.only.clear();
    for preload in &mut spec.preloads {
        let values = (0..).zip(preload.values.iter().cycle().take(preload.keys.len()));
        let written = |(index, value): (u64, &String)| {
            if preload.tombstones.contains(&index) { "null".to_owned() } else { value.clone() }
        };
        preload.values = values.map(written).collect();
    }
}

fn producer(spec: &mut ProducerSpec) {
    spec.only.clear();
    spec.workload.iter_mut().for_each(workload);
}

fn consumer(spec: &mut ConsumerSpec) {
    spec.only.clear();
    spec.client.take_if(|client| client == "java");
    spec.start.take_if(|start| *start == Duration::ZERO);
    spec.established &= !spec.configs.contains_key(OFFSET_RESET);

    // This is a scenario's default for a consumer without a group.
    let is_librdkafka = Library::of_consumer(spec.client.as_deref()).is_librdkafka();
    if !spec.established && !is_librdkafka && !spec.configs.contains_key("group.id") {
        spec.configs.entry(OFFSET_RESET.to_owned()).or_insert_with(|| "earliest".to_owned());
    }
}

fn workload(workload: &mut Workload) {
    let is_one_pass = !workload.keys.is_empty() && workload.skew_percent.is_none();
    workload.count.get_or_insert(if is_one_pass {
        workload.keys.len().max(workload.values.len()) as u64
    } else {
        ENDLESS
    });
    workload.values.extend(workload.value.take());
    if let Some(pattern) = workload.key_pattern.take_if(|pattern| pattern.count <= limits::RANGE_NAMES as u64) {
        let numbers = pattern.first..pattern.first.saturating_add(pattern.count);
        workload.keys = numbers.map(|number| format!("{}{number}", pattern.prefix)).collect();
    }
    workload.every = workload.every.or(workload.rate.is_none().then_some(USUAL_INTERVAL));
    workload.key_encoding.take_if(|name| name == "text");
    workload.burst.take_if(|burst| *burst == 1);
    workload.start.take_if(|start| *start == Duration::ZERO);
}
