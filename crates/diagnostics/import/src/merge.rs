//! Adds a pasted scenario to an existing one.

use engine::scenario::{BrokerSpec, Brokers, Scripted, TopicSpec};
use engine::{Duration, Scenario};

/// Network delays that a scripted command gets to finish before the next one starts.
const DELAYS_PER_COMMAND: u64 = 20;

/// Missing brokers are added. A client of the same name is replaced. A topic of the same name gets the pasted replicas
/// and configs, and keeps the rest.
pub fn merge(mut scenario: Scenario, pasted: &Scenario) -> Scenario {
    merge_brokers(&mut scenario, pasted);
    scenario.cluster.configs.extend(pasted.cluster.configs.clone());
    scenario.cluster.storage = pasted.cluster.storage.or(scenario.cluster.storage);
    scenario.network.jitter = pasted.network.jitter.or(scenario.network.jitter);
    scenario.network.loss_per_million = pasted.network.loss_per_million.or(scenario.network.loss_per_million);
    scenario.cluster.features.extend(pasted.cluster.features.clone());
    scenario.cluster.coordinators.extend(pasted.cluster.coordinators.clone());
    for topic in &pasted.topics {
        match scenario.topics.iter_mut().find(|known| known.name == topic.name) {
            None => scenario.topics.push(topic.clone()),
            Some(known) => merge_topic(known, topic),
        }
    }
    // The pasted script relies on each command being done before the next one, and before the consumers start.
    let step = scenario.network.delay.0.saturating_mul(DELAYS_PER_COMMAND);
    let later = |at: Duration, steps: usize| Duration(at.0.saturating_add(step.saturating_mul(steps as u64)));
    let script = (1..).zip(&pasted.script).map(|(steps, it)| Scripted { at: later(it.at, steps), ..it.clone() });
    let script: Vec<Scripted> = script.filter(|scripted| !scenario.script.contains(scripted)).collect();
    scenario.script.extend(script);
    scenario.producers.retain(|known| pasted.producers.iter().all(|producer| producer.name != known.name));
    scenario.producers.extend(pasted.producers.iter().cloned());
    scenario.consumers.retain(|known| pasted.consumers.iter().all(|consumer| consumer.name != known.name));
    for mut consumer in pasted.consumers.iter().cloned() {
        consumer.start = consumer.start.map(|start| later(start, pasted.script.len() + 1));
        scenario.consumers.push(consumer);
    }
    scenario
}

fn merge_brokers(scenario: &mut Scenario, pasted: &Scenario) {
    let new = |id| BrokerSpec { id, ..BrokerSpec::default() };
    let before: Vec<BrokerSpec> = match &scenario.cluster.brokers {
        Brokers::Count(count) => (1..=*count).map(new).collect(),
        Brokers::List(brokers) => brokers.clone(),
    };
    let mut brokers = before.clone();
    // A count stands for brokers that the text does not name.
    if let Brokers::List(named) = &pasted.cluster.brokers {
        for broker in named {
            match brokers.iter_mut().find(|known| known.id == broker.id) {
                None => brokers.push(broker.clone()),
                Some(known) => {
                    known.rack = broker.rack.clone().or(known.rack.take());
                    known.storage = broker.storage.or(known.storage);
                    known.configs.extend(broker.configs.clone());
                }
            }
        }
    }
    if brokers != before {
        scenario.cluster.brokers = Brokers::List(brokers);
    }
}

fn merge_topic(known: &mut TopicSpec, pasted: &TopicSpec) {
    let count = known.assignment.as_ref().map_or(known.partitions.unwrap_or(1), |lists| lists.len() as u32);
    if pasted.assignment.is_some() || pasted.replication_factor.is_some() {
        (known.partitions, known.replication_factor) = (pasted.partitions, pasted.replication_factor);
        known.assignment.clone_from(&pasted.assignment);
    } else if pasted.partitions > Some(count) {
        // A group shows how many partitions there are at least, but not where they are.
        let factor = known.assignment.take().and_then(|lists| Some(lists.first()?.len() as u32));
        (known.partitions, known.replication_factor) = (pasted.partitions, factor.or(known.replication_factor));
    }
    if !pasted.preloads.is_empty() {
        known.preloads.clone_from(&pasted.preloads);
    }
    known.configs.extend(pasted.configs.clone());
}
