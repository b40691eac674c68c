//! Reads the config files of dedicated KRaft controllers, and applies the configs that take effect on the controller.

use std::collections::BTreeSet;

use crate::brokers;
use crate::draft::{Draft, Node};
use crate::origins::{self, Origin};
use crate::versions::Version;

/// The first Kafka version that enables eligible leader replicas (ELR) by default in new clusters.
const ELR_BY_DEFAULT: Version = Version(4, 1);

/// Which node's value takes effect if a broker and the controller both set a config.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Owner {
    Controller,
    /// With ELR, the controller publishes its value as the cluster's default, which overrides the brokers' files.
    ControllerWithElr,
    /// The broker's value applies to automatically created topics. The controller's value applies to other topics.
    Creator,
}

/// The node that decides each config. Based on `ControllerServer`, `ConfigurationControlManager` and
/// `DefaultAutoTopicCreationManager` in Kafka 4.3.1.
const OWNERS: [(&str, Owner); 8] = [
    ("auto.leader.rebalance.enable", Owner::Controller),
    ("broker.session.timeout.ms", Owner::Controller),
    ("default.replication.factor", Owner::Creator),
    ("leader.imbalance.check.interval.seconds", Owner::Controller),
    ("min.insync.replicas", Owner::ControllerWithElr),
    ("num.partitions", Owner::Creator),
    ("unclean.leader.election.enable", Owner::Controller),
    ("unclean.leader.election.interval.ms", Owner::Controller),
];

/// Applies the controllers' configs after all files are read. The `observed` configs come from a running cluster, so
/// they are never overridden.
pub(crate) fn apply(observed: &BTreeSet<String>, draft: &mut Draft) {
    let controllers = std::mem::take(&mut draft.controllers);
    let Some(active) = controllers.first().filter(|_| !draft.is_empty()) else { return };
    let has_elr = !draft.version.is_before(ELR_BY_DEFAULT);
    for (name, owner) in OWNERS.into_iter().filter(|(name, _)| !observed.contains(*name)) {
        if owner == Owner::ControllerWithElr && !has_elr {
            continue;
        }
        take_config(active, name, owner, draft);
        if let Some(other) = controllers.iter().find(|other| other.value(name) != active.value(name)) {
            let line = other.config(name).or(active.config(name)).map_or(other.line, |config| config.line);
            draft.report.origins.record(
                &origins::Owner::Cluster,
                name,
                Origin::unknown(line, "the controllers have different values"),
            );
            let label = active.label();
            draft.report.note(format!(
                "The controllers have different values for {name}, and {label} is assumed to be active."
            ));
        }
    }
}

fn take_config(controller: &Node, name: &str, owner: Owner, draft: &mut Draft) {
    let value = controller.value(name);
    let files = draft.brokers.values().map(|broker| &broker.configs).chain([&draft.configs]);
    let other = files.filter_map(|configs| configs.get(name)).find(|it| Some(it.as_str()) != value).cloned();
    let config = controller.config(name).filter(|config| config.is_set());
    let is_unknown = config.is_some() || controller.unseen.is_some();
    let shown = value.unwrap_or(if is_unknown { "unknown" } else { "Kafka's default" });
    let cluster = origins::Owner::Cluster;
    if owner == Owner::Creator && draft.report.origins.origin(&cluster, name).is_some_and(Origin::is_unknown) {
        return;
    }
    match other {
        Some(other) if owner == Owner::Creator => {
            return draft.report.note(format!(
                "The brokers' {name}={other} is used, but it only applies to automatically created topics. Other \
                 topics use the controller's value, which is {shown}."
            ));
        }
        Some(other) => draft
            .report
            .note(format!("The brokers' {name}={other} has no effect. The controller's value, {shown}, applies.")),
        None if value.is_some() => draft.report.note(format!("{name}={shown} is taken from the controller.")),
        None => {}
    }
    draft.configs.remove(name);
    for broker in draft.brokers.values_mut() {
        broker.configs.remove(name);
    }
    draft.report.origins.entries.retain(|entry| entry.owner != cluster || entry.name != name);
    if let Some(unseen) = &controller.unseen {
        draft.report.origins.record(&cluster, name, unseen.clone());
    }
    if let Some(Err(reason)) = config.map(|config| brokers::set(None, config, draft)) {
        draft.report.note(format!("The controller's {name} is left out. {reason}"));
    }
}
