//! Updates the origins of config values with information that is available only after all files are read.
//! The origin of a value says where the value comes from, such as a line in a file or a default.

use std::collections::BTreeSet;

use crate::draft::Draft;
use crate::hosts::{DEFAULT_FACTOR, MIN_ISR, UNCLEAN};
use crate::origins::{Origin, Owner, REPLICATION_FACTOR, REPUBLISHES, Side};
use crate::report::Mention;
use crate::sections::Section;

/// Updates the origins. Call this after all clients and topics have been added to the draft.
pub(crate) fn apply(sections: &[Section], draft: &mut Draft) {
    for mention in std::mem::take(&mut draft.report.mentions) {
        apply_mention(&mention, sections, draft);
    }
    for name in draft.host.iter().flat_map(|host| host.unknown) {
        if draft.report.origins.entry(&Owner::Cluster, name).is_none() {
            let origin = Origin::Unknown { cause: "the managed service's default".to_string(), place: None };
            draft.report.origins.record(&Owner::Cluster, name, origin);
        }
    }
    for name in [DEFAULT_FACTOR, MIN_ISR, UNCLEAN] {
        compare_brokers(name, draft);
    }
    inherit_factors(draft);
    mark_transactional_sends_unknown(draft);
}

/// Marks `republishes` as unknown if a producer is transactional, because a framework may commit the consumer's offsets
/// in that producer's transaction.
fn mark_transactional_sends_unknown(draft: &mut Draft) {
    if draft.producers.iter().any(|producer| producer.configs.contains_key(config_keys::names::TRANSACTIONAL_ID)) {
        for entry in draft.report.origins.entries.iter_mut().filter(|entry| entry.name == REPUBLISHES) {
            let cause = "a send that may be in the same transaction as the offset commit".to_string();
            entry.origin = Origin::Unknown { cause, place: entry.origin.place().cloned() };
        }
    }
}

/// Handles an unparsed line that mentions a config. The config becomes unknown for the clients or topics in the same
/// file, or for all of them if the file declares none.
fn apply_mention(&Mention { line, name, side, overrides }: &Mention, sections: &[Section], draft: &mut Draft) {
    let origins = &mut draft.report.origins;
    let Some(file) = sections.iter().rfind(|section| section.lines.start < line) else { return };
    let declared = || origins.declarations.iter().filter(|it| it.owner.side() == side);
    let in_file = declared().filter(|it| file.lines.contains(&it.place.line.saturating_sub(1)));
    let mut owners: Vec<Owner> = in_file.map(|it| it.owner.clone()).collect();
    if owners.is_empty() && side == Side::Cluster {
        owners.extend(draft.topics.iter().map(|topic| Owner::Topic(topic.name.clone())));
        owners.extend(draft.topics.is_empty().then_some(Owner::Cluster));
    } else if owners.is_empty() {
        owners.extend(declared().map(|it| it.owner.clone()));
    }
    if owners.is_empty() {
        let reason = format!("Line {} may set {name} for a client that was not read.", line - file.lines.start);
        return draft.report.gap_in(file, &[side], &reason);
    }
    for owner in owners {
        let name = if owner == Owner::Cluster { broker_name(name) } else { name };
        match origins.origin(&owner, name) {
            Some(Origin::Unknown { .. }) => {}
            Some(Origin::Read(_)) if !overrides => {}
            _ => origins.record(&owner, name, Origin::unknown(line, "a line that was not understood")),
        }
    }
}

fn broker_name(topic_config: &str) -> &str {
    match topic_config {
        REPLICATION_FACTOR => DEFAULT_FACTOR,
        "retention.ms" => "log.retention.ms",
        "retention.bytes" => "log.retention.bytes",
        same => same,
    }
}

/// Marks a config as unknown if the brokers disagree. The effective value then depends on which broker is the
/// controller, leads a partition or creates a topic.
fn compare_brokers(name: &str, draft: &mut Draft) {
    let values: BTreeSet<_> =
        draft.brokers.values().map(|it| it.configs.get(name).or(draft.configs.get(name))).collect();
    let origins = &mut draft.report.origins;
    let known = origins.origin(&Owner::Cluster, name).filter(|origin| !origin.is_unknown());
    if let Some(place) = known.filter(|_| values.len() > 1).map(|origin| origin.place().cloned()) {
        origins.record(
            &Owner::Cluster,
            name,
            Origin::Unknown { cause: "the brokers have different values".to_string(), place },
        );
    }
}

/// Applies the brokers' default replication factor, if it is known, to the topics that do not set one.
fn inherit_factors(draft: &mut Draft) {
    let origins = &mut draft.report.origins;
    let mut origin = origins.origin(&Owner::Cluster, DEFAULT_FACTOR).or(origins.unseen(&Owner::Cluster)).cloned();
    // Simulated topics inherit only cluster-wide configs, so copy a per-broker default to the topics here.
    let mut factor = draft.brokers.values().filter_map(|it| it.configs.get(DEFAULT_FACTOR)?.parse::<u32>().ok()).min();
    if origin.is_none() && draft.has_whole_broker {
        let default = Origin::Default("Kafka".to_string());
        origins.record_value(&Owner::Cluster, DEFAULT_FACTOR, "1", default.clone());
        (origin, factor) = (Some(default), Some(1));
    }
    let Some(origin) = origin else { return };
    for topic in draft.topics.iter_mut().filter(|topic| topic.factor.is_none() && topic.partitions.is_empty()) {
        let owner = Owner::Topic(topic.name.clone());
        if origins.entry(&owner, REPLICATION_FACTOR).is_none() && origins.unseen(&owner).is_none() {
            origins.record(&owner, REPLICATION_FACTOR, origin.clone());
            topic.factor = factor.filter(|_| !origin.is_unknown());
            topic.is_declared = true;
        }
    }
}
