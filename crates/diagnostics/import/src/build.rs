//! Turns a draft into a scenario that the engine accepts.

mod refusal;
mod repair;

use std::collections::BTreeSet;

use config_keys::names::{OFFSETS_FACTOR, TRANSACTIONS_FACTOR};
use engine::limits::BROKERS_MAX;
use engine::scenario::{Brokers, Cluster, Scripted};
use engine::{Command, Duration, InputError, Scenario};
use slices::pause;

use crate::draft::Draft;
use crate::origins::{BROKERS, Origin, Owner, Side};
use crate::report::list;
use crate::sections::Section;
use crate::{health, inferred, layout, members, topics};
use repair::repair;

/// Brokers of a cluster whose size the text does not show. It is also the default replication factor of internal topics.
const DEFAULT_BROKERS: u32 = 3;

pub(crate) async fn scenario(sections: &[Section], draft: &mut Draft) -> Result<Scenario, InputError> {
    topics::connect_clients(draft);
    topics::assign_standalone_consumers(draft);
    inferred::apply(sections, draft);
    layout::limit(draft);
    let down = health::down_brokers(draft);
    let brokers = brokers(draft, &down)?;
    let ids: Vec<u32> = draft.brokers.keys().copied().collect();
    for topic in &mut draft.topics {
        pause().await;
        layout::fill(topic, &ids, &mut draft.report);
    }
    let commands = health::commands(draft, &down);
    fit_internal_topics(draft, commands.iter().any(|command| matches!(command, Command::CutLink { .. })));
    let at_start = commands.into_iter().map(|command| Scripted::new(Duration::ZERO, None, command));
    if !draft.commits.is_empty() {
        draft.consumers.iter_mut().for_each(|consumer| consumer.start = Some(members::START_AT));
    }
    let (configs, coordinators) = (draft.configs.clone(), draft.coordinators.clone());
    let mut scenario = Scenario {
        name: "pasted".to_string(),
        cluster: Cluster { brokers, configs, coordinators, ..Cluster::default() },
        topics: draft.topics.iter().map(|topic| layout::spec(topic, &mut draft.report)).collect(),
        producers: draft.producers.clone(),
        consumers: draft.consumers.clone(),
        script: at_start.chain(draft.commits.clone()).collect(),
        ..Scenario::empty(1)
    };
    draft.version.simulated().apply(&mut scenario.cluster);
    draft.report.dropped.scrub_scenario(&mut scenario);
    repair(&mut scenario, &mut draft.report).await?;
    engine::spelling::read_scenario(&mut scenario);
    note_ignored_configs(draft);
    Ok(scenario)
}

fn note_ignored_configs(draft: &mut Draft) {
    let configs = draft.configs.iter().chain(draft.brokers.values().flat_map(|broker| &broker.configs));
    let ignored = configs.filter(|(name, value)| engine::ignored::broker_config(name, value).is_some());
    let names = Vec::from_iter(BTreeSet::from_iter(ignored.map(|(name, _)| name.clone())));
    draft.report.note_list("These broker configs have no effect on the simulation", &names);
}

/// The brokers that the text names, and as many others as its topics and clients need.
fn brokers(draft: &mut Draft, down: &BTreeSet<u32>) -> Result<Brokers, InputError> {
    let partitions = draft.topics.iter().flat_map(|topic| topic.partitions.values());
    let replicas: Vec<u32> = partitions.flat_map(|partition| partition.replicas.iter().copied()).collect();
    let is_listed = !replicas.is_empty() || !draft.brokers.is_empty();
    for id in replicas.into_iter().chain(draft.running.clone()) {
        draft.broker(id);
    }
    let named = draft.brokers.len();
    let factor = |name: &str| draft.configs.get(name).and_then(|factor| factor.parse::<u32>().ok()).unwrap_or(1);
    let default = factor("default.replication.factor");
    let unplaced = |topic: &crate::draft::Topic| if topic.partitions.is_empty() { default } else { 1 };
    let needs = draft.topics.iter().map(|topic| topic.factor.unwrap_or_else(|| unplaced(topic))).chain([
        if is_listed { 1 } else { DEFAULT_BROKERS },
        if has_groups(draft) { factor(OFFSETS_FACTOR) } else { 1 },
        if has_transactions(draft) { factor(TRANSACTIONS_FACTOR) } else { 1 },
        down.len() as u32 + 1,
    ]);
    let needed = needs.max().unwrap_or(1).max(named as u32);
    if needed > BROKERS_MAX {
        let message = format!("The text needs at least {needed} brokers, but the limit is {BROKERS_MAX}.");
        return Err(InputError::new("import.too_large", message).hint("Use fewer topics."));
    }
    let wanted = [default, factor(OFFSETS_FACTOR), factor(TRANSACTIONS_FACTOR)].into_iter().max().unwrap_or(1);
    if wanted > needed {
        draft
            .report
            .note(format!("The configs require {wanted} replicas. Add brokers before you create topics or groups."));
    }
    let added: Vec<u32> = (1..).filter(|id| !draft.brokers.contains_key(id)).take(needed as usize - named).collect();
    for id in &added {
        draft.broker(*id);
    }
    if named == 0 {
        draft.report.note(format!("The text does not list any brokers, so the number of brokers is set to {needed}."));
        return Ok(Brokers::Count(needed));
    }
    let origins = &mut draft.report.origins;
    if !added.is_empty() {
        draft.report.note(format!("The text lists too few brokers, so these were added: {}.", list(added)));
    } else if origins.entry(&Owner::Cluster, BROKERS).is_none() {
        let of_topic = origins.declarations.iter().find(|it| it.owner.side() == Side::Cluster);
        let place = origins.declaration(&Owner::Cluster).or(of_topic).map(|it| it.place.clone());
        origins.record(&Owner::Cluster, BROKERS, Origin::Read(place));
    }
    Ok(Brokers::List(draft.brokers.values().cloned().collect()))
}

fn has_groups(draft: &Draft) -> bool {
    !draft.consumers.is_empty() || !draft.commits.is_empty()
}

fn has_transactions(draft: &Draft) -> bool {
    draft.producers.iter().any(|producer| producer.configs.contains_key("transactional.id"))
}

/// Without its internal topic a group or a transaction gets no coordinator. Over a cut link, its writes would stall.
fn fit_internal_topics(draft: &mut Draft, has_cut_links: bool) {
    let factor = if has_cut_links { 1 } else { draft.brokers.len() as u32 };
    let configs = [
        (has_groups(draft), OFFSETS_FACTOR, DEFAULT_BROKERS),
        (has_transactions(draft), TRANSACTIONS_FACTOR, DEFAULT_BROKERS),
        (has_transactions(draft), "transaction.state.log.min.isr", 2),
    ];
    for (is_used, name, default) in configs {
        if is_used && factor < default && !draft.configs.contains_key(name) {
            draft.configs.insert(name.to_string(), factor.to_string());
            draft.report.note(format!("{name} is set to {factor}, so that this cluster can have a coordinator."));
        }
    }
}
