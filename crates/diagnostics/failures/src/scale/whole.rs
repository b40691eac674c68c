//! Reports the values that the search really uses for the whole setup.

use engine::Scenario;
use engine::scenario::{ConsumerSpec, ProducerSpec, ShareConsumerSpec, Workload};

use super::{Scaler, brokers};
use crate::flows::{Flow, all_flows};
use crate::setup::{Member, Setup};

/// Returns the scenario with the replication factors, configs and processing times that the search uses. It includes
/// the topics and clients that the search adds, but no script. A producer with no workload is tried on every topic.
pub fn as_searched(scenario: &Scenario) -> Scenario {
    let setup = Setup::new(scenario);
    let flows = all_flows(&setup);
    let mut scaler = Scaler::new(&setup, &flows);
    let mut whole = Scenario { script: Vec::new(), ..setup.base.clone() };
    scaler.add_brokers(&mut whole);
    let broker_count = brokers(&whole).len() as u32;
    for name in setup.topics.iter().map(|topic| &topic.name).chain(flows.iter().flat_map(Flow::topics)) {
        if !whole.topics.iter().any(|topic| topic.name == *name) {
            whole.topics.push(scaler.replicated_topic(name, broker_count));
        }
    }
    for spec in &setup.producers {
        let workload = setup.writes.iter().find(|(name, _)| *name == spec.name).map(|(_, it)| it.clone());
        whole.producers.push(ProducerSpec { workload, ..spec.clone() });
    }
    whole.producers.extend(stand_in_producer(&mut scaler, &flows));
    for member in &setup.members {
        match member {
            Member::Consumer(given) if !member.has_progress() => whole.consumers.push(*given.clone()),
            Member::Consumer(given) => {
                let ConsumerSpec { configs, application, processing, .. } = scaler.consumer(given, "");
                let only = Vec::new();
                whole.consumers.push(ConsumerSpec { configs, application, processing, only, ..*given.clone() });
            }
            Member::Share(given) => {
                let subscribe = given.subscribe.clone();
                whole.share_consumers.push(ShareConsumerSpec { subscribe, ..scaler.share_consumer(given, "") });
            }
        }
    }
    whole
}

fn stand_in_producer(scaler: &mut Scaler, flows: &[Flow]) -> Option<ProducerSpec> {
    let mut workloads = flows.iter().filter(|flow| flow.producer.is_none()).map(|flow| &flow.workload);
    let first: &Workload = workloads.next()?;
    let workload = workloads.all(|it| it.topic == first.topic).then(|| first.clone());
    Some(ProducerSpec { workload, ..scaler.producer(&first.topic) })
}
