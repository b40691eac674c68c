//! Turns the configs of Kafka's nodes into brokers. A node comes from a `server.properties`, a container or a log.

use std::collections::{BTreeMap, BTreeSet};

use engine::client::configs::{broker_definitions, validate_broker};
use engine::spelling::STORAGE;
use slices::pause;

use crate::deciding;
use crate::draft::{Draft, Node, broker_id};
use crate::hosts::SELF_MANAGED;
use crate::names::{Config, ID_NAMES, is_about_connections, is_about_host, is_client, is_in};
use crate::origins::{INVALID, Origin, Owner};

/// The source in the report of a broker's file or log.
pub(crate) const SOURCE: &str = "A broker config";

/// A config that all the brokers have with the same value becomes a config of the cluster.
pub(crate) async fn add(nodes: Vec<Node>, source: &'static str, draft: &mut Draft) {
    let (controllers, brokers): (Vec<Node>, Vec<Node>) = nodes.into_iter().partition(Node::is_controller_only);
    if !controllers.is_empty() {
        let labels = crate::report::list(controllers.iter().map(Node::label));
        draft.leave_out(format!(
            "A node with process.roles=controller is not a broker, so it is left out: {labels}. Its controller \
             configs are applied to the simulation's own controller."
        ));
    }
    draft.controllers.extend(controllers);
    let ids = assign_ids(&brokers, draft);
    let files: Vec<BTreeMap<&str, &Config>> = brokers.iter().map(|node| last_values(node, draft)).collect();
    brokers.iter().rev().for_each(|node| declare(node, draft));
    // The version decides which values are valid, so it is read first.
    for (name, config) in files.iter().flatten() {
        config.value.iter().for_each(|value| draft.version.add_config(name, value));
    }
    let (mut ignored, first_entry) = (Vec::new(), draft.report.origins.entries.len());
    for (file, id) in files.iter().zip(ids) {
        if id.is_some() {
            draft.report.found(source);
        }
        for (name, config) in file {
            pause().await;
            let Some(value) = &config.value else {
                if set_unknown(config, draft) {
                    draft.report.found(source);
                }
                continue;
            };
            if is_about_host(name) {
                ignored.extend((!ignored.contains(&config.name)).then(|| config.name.clone()));
            } else if !ID_NAMES.contains(name) || broker_id(value).is_none() && value != "-1" {
                let is_shared = files.iter().all(|other| other.get(name).is_some_and(|it| it.value == config.value));
                let broker = (*name == "broker.rack" || !is_shared).then(|| id.unwrap_or(1));
                match set(broker, config, draft) {
                    Ok(()) => draft.report.found(source),
                    Err(reason) => config.skip(reason, &mut draft.report),
                }
            }
        }
    }
    // What is unknown for one broker is unknown for the cluster.
    draft.report.origins.entries[first_entry..].sort_by_key(|entry| entry.origin.is_unknown());
    draft.report.note_list("Hosts, roles and directories are not simulated, so these configs are left out", &ignored);
}

fn declare(node: &Node, draft: &mut Draft) {
    // A broker cannot start without roles or ZooKeeper, but excerpts often keep only its id and listeners.
    let has = |test: fn(&str) -> bool| node.configs.iter().any(|config| test(&config.name));
    let is_whole = node.service.is_some() || has(is_about_host) && has(|name| ID_NAMES.contains(&name));
    if is_whole || !node.configs.is_empty() {
        draft.report.origins.declare(&Owner::Cluster, node.line, node.syntax.clone(), node.unseen.clone());
    }
    if is_whole && draft.host.is_none() {
        draft.set_host(SELF_MANAGED, Origin::read(node.line));
    }
    draft.has_whole_broker |= is_whole;
}

/// Records a config without a value, and returns whether the simulation could have used it.
fn set_unknown(Config { name, origin, .. }: &Config, draft: &mut Draft) -> bool {
    let is_ignored = is_about_host(name) || is_about_connections(name) || secrets::is_secret_name(name);
    let is_used =
        origin.is_unknown() && is_in(broker_definitions(), name) && !is_ignored && !ID_NAMES.contains(&&**name);
    if is_used {
        draft.has_unknown_configs = true;
        draft.report.origins.record(&Owner::Cluster, name, origin.clone());
    }
    is_used
}

/// Adds a broker for each node that has an id or is a service, and returns the ids.
fn assign_ids(nodes: &[Node], draft: &mut Draft) -> Vec<Option<u32>> {
    let mut taken: BTreeSet<u32> = nodes.iter().filter_map(Node::id).collect();
    let mut seen = BTreeSet::new();
    let assign = |node: &Node| {
        let id = match (node.id(), &node.service) {
            (Some(id), service) if seen.insert(id) || service.is_none() => id,
            (own, service) => {
                let (service, id) = (service.as_ref()?, (1..).find(|id| !taken.contains(id))?);
                taken.insert(id);
                let problem = if own.is_some() { "the id of another service" } else { "no node id" };
                draft.report.note(format!("The service {service} has {problem}, so it becomes broker {id}."));
                id
            }
        };
        Some(draft.broker(id).id)
    };
    nodes.iter().map(assign).collect()
}

fn last_values<'a>(node: &'a Node, draft: &mut Draft) -> BTreeMap<&'a str, &'a Config> {
    let mut last = BTreeMap::new();
    for config in &node.configs {
        let name = config.name.as_str();
        if last.insert(name, config).is_some_and(|before| before.value != config.value)
            && is_in(broker_definitions(), name)
        {
            draft.report.note(format!("{name} is set more than once, and the last value is used."));
        }
    }
    last
}

/// Sets a config of one broker, or of all. One with an invalid value is unknown.
pub(crate) fn set(broker: Option<u32>, config: &Config, draft: &mut Draft) -> Result<(), String> {
    let (name, Some(value)) = (config.name.as_str(), config.value.as_deref()) else {
        set_unknown(config, draft);
        return Ok(());
    };
    if ID_NAMES.contains(&name) {
        draft.broker(broker_id(value).ok_or(format!("{name} must be a number, 0 or greater."))?);
        return Ok(());
    }
    if !is_in(broker_definitions(), name) && name != STORAGE {
        deciding::mention_setting(config.line, name, &mut draft.report);
        return Err(match is_client(name) {
            true => format!("{name} is a client config, but the text is read as a broker's file."),
            false if name.contains('.') => format!("{name} is not a config of Kafka 4.3."),
            false => "This line is neither a config nor the output of a Kafka tool.".to_string(),
        });
    }
    if let Err(refusal) = validate_broker(name, value)
        && !draft.version.accepts_old_value(name, value)
    {
        draft.report.origins.record(&Owner::Cluster, name, Origin::unknown(config.line, INVALID));
        return Err(format!("{}.", refusal.message.trim_end_matches('.')));
    }
    draft.report.origins.record(&Owner::Cluster, name, config.origin.clone());
    let replaced = match broker {
        Some(id) if name == "broker.rack" => draft.broker(id).rack.replace(value.to_string()),
        Some(id) => draft.broker(id).configs.insert(name.to_string(), value.to_string()),
        None => draft.configs.insert(name.to_string(), value.to_string()),
    };
    if replaced.is_some_and(|before| before != value) {
        draft.report.note(format!("{name} is set more than once, and the last value is used."));
    }
    Ok(())
}
