//! Chooses the view that shows a finding. It also lists the brokers, clients or topics affected by each fault.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use std::collections::BTreeSet;

use config_keys::names::GROUP_ID;
use engine::Scenario;
use engine::event::{Name, TopicPartition};

use crate::aim::process;
use crate::fault::Effect;
use crate::report::{Fault, Kind};
use crate::trial::Injection;

/// The consumer view has space for this many consumers, even on a phone.
const CARDS_MIN: usize = 2;

/// Returns the id of the view, and the topic, partition or client that the view should focus on.
pub fn view(
    kind: Kind,
    scenario: &Scenario,
    partition: Option<&TopicPartition>,
    faults: &[Fault],
) -> (&'static str, Option<String>) {
    let topic = partition.map(|partition| partition.topic.to_string());
    let is_output = topic.is_some() && scenario.consumers.iter().any(|spec| spec.application.output_topic == topic);
    // The pipeline view draws no brokers, so it is used only if all faults affect consumers.
    let hits_only_consumers = faults.iter().flat_map(|fault| &fault.victims).all(|it| it.starts_with("consumer:"));
    match kind {
        Kind::Lost | Kind::Unavailable => ("replication", partition.map(ToString::to_string)),
        Kind::Duplicated if is_output && hits_only_consumers => ("pipeline", partition.map(ToString::to_string)),
        Kind::Skipped | Kind::Reprocessed | Kind::Rebalancing if is_about_one_group(kind, scenario, faults) => {
            ("consumer", partition.map(ToString::to_string))
        }
        _ => ("topic", topic),
    }
}

/// Whether the consumer view draws everything that the faults affect. That view draws one group and no brokers.
fn is_about_one_group(kind: Kind, scenario: &Scenario, faults: &[Fault]) -> bool {
    let groups: BTreeSet<_> = scenario.consumers.iter().filter_map(|spec| spec.configs.get(GROUP_ID)).collect();
    let victims: BTreeSet<_> = faults.iter().flat_map(|fault| &fault.victims).collect();
    let is_drawn =
        |it: &&String| it.starts_with("consumer:") || (kind == Kind::Rebalancing && it.starts_with("producer:"));
    groups.len() == 1
        && scenario.share_consumers.is_empty()
        && victims.len() <= CARDS_MIN
        && victims.iter().all(is_drawn)
}

pub fn victims(Injection { fault, state, .. }: &Injection) -> Vec<String> {
    let broker = |id: &u32| format!("broker:{id}");
    let client = |name: &Name| {
        let name = process(state, name.clone());
        let role = if state.producers.iter().any(|it| it.name == name) { "producer" } else { "consumer" };
        format!("{role}:{name}")
    };
    match &fault.effect {
        Effect::Kill(_) | Effect::Stop(_) | Effect::LoseDisk(_) | Effect::LoseRack { .. } => {
            fault.effect.downed().iter().map(broker).collect()
        }
        Effect::CutOff { broker: id, .. } => vec![broker(id)],
        Effect::Disconnect(name)
        | Effect::DropResponse(name)
        | Effect::DropMessage { client: name, .. }
        | Effect::Crash(name)
        | Effect::Freeze(name)
        | Effect::Backlog { producer: name, .. } => vec![client(name)],
        Effect::Away(names) => names.iter().map(client).collect(),
        Effect::AddPartition { topic, .. } => vec![format!("topic:{topic}")],
    }
}
