//! Removes the parts of a scenario that the engine rejects, and records which values are unknown as a result.

use std::collections::BTreeMap;

use engine::scenario::Brokers;
use engine::spelling::{read_scenario, spelled_path};
use engine::{InputError, Scenario, Simulation};
use slices::pause;

use super::refusal::Refusal;
use crate::Report;
use crate::origins::{INVALID, Origin, Owner};

/// The maximum number of parts to remove before the engine's error is returned.
const REPAIRS_MAX: usize = 100;

/// Validates a scenario that still has everything in its configs, under the names that the report uses.
fn check(scenario: &Scenario) -> Result<(), InputError> {
    let mut typed = scenario.clone();
    read_scenario(&mut typed);
    let Err(error) = Simulation::new(&typed) else { return Ok(()) };
    let path = spelled_path(&error.path);
    Err(error.at(path))
}

/// Removes each part that the engine rejects, and adds a note with the engine's reason.
pub(super) async fn repair(scenario: &mut Scenario, report: &mut Report) -> Result<(), InputError> {
    for _ in 0..REPAIRS_MAX {
        pause().await;
        let Err(error) = check(scenario) else { return Ok(()) };
        let note = |part: String| format!("{part} was left out: {}.", error.message.trim_end_matches('.'));
        let owner = owner_at(scenario, &error.path);
        let refusal = Refusal::of(scenario, &owner, &report.origins);
        if let Some(Removed { whose, name, value }) = remove_config(scenario, &error) {
            report.note(note(format!("The config {name} of {whose}")));
            record_removal(&owner, &name, &value, refusal, report);
        } else if let Some(part) = remove_part(scenario, &error.path).map(note) {
            if owner != Owner::Cluster && !error.path.ends_with(".topic_id") {
                report.gap(&format!("rejected:{}", owner.name()), &[owner.side()], &part);
            }
            report.note(part);
        } else {
            return Err(error);
        }
    }
    check(scenario)
}

struct Removed {
    whose: String,
    name: String,
    value: String,
}

/// Records the consequence of a rejected config: either the client cannot start, or the value counts as unknown.
fn record_removal(owner: &Owner, name: &str, value: &str, refusal: Refusal, report: &mut Report) {
    if name.ends_with("serializer") {
        return;
    }
    let origins = &mut report.origins;
    let origin = origins.origin(owner, name).cloned().unwrap_or(Origin::Assumed);
    let cause = match refusal {
        Refusal::CannotStart(error) => {
            origins.record_value(owner, name, value, origin);
            return report.cannot_start(owner, &error.to_string());
        }
        Refusal::Unreadable => INVALID,
        Refusal::NotSimulated => "a value that cannot be simulated",
    };
    if !origin.is_unknown() {
        origins.record(owner, name, Origin::Unknown { cause: cause.to_string(), place: origin.place().cloned() });
    }
}

fn owner_at(scenario: &Scenario, path: &str) -> Owner {
    let named = match owner(path) {
        Some(("topic", at)) => scenario.topics.get(at).map(|it| Owner::Topic(it.name.clone())),
        Some(("producer", at)) => scenario.producers.get(at).map(|it| Owner::Producer(it.name.clone())),
        Some(("consumer", at)) => scenario.consumers.get(at).map(|it| Owner::Consumer(it.name.clone())),
        _ => None,
    };
    named.unwrap_or(Owner::Cluster)
}

/// Extracts the list name and the index from a path such as `producer[1].configs`.
fn owner(path: &str) -> Option<(&str, usize)> {
    let (list, rest) = path.split_once('[')?;
    Some((list, rest.split_once(']')?.0.parse().ok()?))
}

/// Returns the config map that `path` points into, and a description of its owner.
fn configs_at<'a>(scenario: &'a mut Scenario, path: &str) -> Option<(String, &'a mut BTreeMap<String, String>)> {
    if path.starts_with("cluster.configs") {
        return Some(("the brokers".to_string(), &mut scenario.cluster.configs));
    }
    match (owner(path).filter(|_| path.contains("].configs"))?, &mut scenario.cluster.brokers) {
        (("topic", at), _) => scenario.topics.get_mut(at).map(|topic| (topic.name.clone(), &mut topic.configs)),
        (("producer", at), _) => scenario.producers.get_mut(at).map(|it| (it.name.clone(), &mut it.configs)),
        (("consumer", at), _) => scenario.consumers.get_mut(at).map(|it| (it.name.clone(), &mut it.configs)),
        (("cluster.brokers", at), Brokers::List(brokers)) => {
            brokers.get_mut(at).map(|broker| (format!("broker {}", broker.id), &mut broker.configs))
        }
        _ => None,
    }
}

/// Removes the config that caused an error. If the config in the error's path is not set, the cause is a conflict with
/// another config. To find that config, each one is removed in turn until the error changes.
fn remove_config(scenario: &mut Scenario, error: &InputError) -> Option<Removed> {
    let names: Vec<String> = configs_at(scenario, &error.path)?.1.keys().cloned().collect();
    let blamed = names.iter().find(|name| error.path.ends_with(&format!("\"{name}\"")));
    let resolves = |name: &&String| {
        let mut trial = scenario.clone();
        configs_at(&mut trial, &error.path).map(|(_, configs)| configs.remove(*name));
        *name != "group.id" && check(&trial).err().as_ref() != Some(error)
    };
    let name = blamed.or_else(|| names.iter().take(REPAIRS_MAX).find(resolves))?;
    let (whose, configs) = configs_at(scenario, &error.path)?;
    Some(Removed { whose, name: name.clone(), value: configs.remove(name)? })
}

fn remove_part(scenario: &mut Scenario, path: &str) -> Option<String> {
    if let Some(group) = path.strip_prefix("cluster.coordinators.\"").and_then(|rest| rest.strip_suffix('"')) {
        return scenario.cluster.coordinators.remove(group).map(|_| format!("The coordinator of {group}"));
    }
    Some(match owner(path)? {
        ("topic", at) if path.ends_with(".topic_id") => {
            scenario.topics[at].topic_id = None;
            format!("The id of {}", scenario.topics[at].name)
        }
        ("topic", at) => format!("The topic {}", scenario.topics.remove(at).name),
        ("producer", at) => format!("The producer {}", scenario.producers.remove(at).name),
        ("consumer", at) => format!("The consumer {}", scenario.consumers.remove(at).name),
        _ => return None,
    })
}
