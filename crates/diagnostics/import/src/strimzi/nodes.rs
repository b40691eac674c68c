//! The brokers of a Strimzi cluster, with their ids, racks and storage.

use std::collections::BTreeSet;

use engine::limits::BROKERS_MAX;
use engine::scenario::Storage;
use engine::spelling::STORAGE;

use super::Resource;
use crate::draft::{Draft, broker_id};
use crate::origins::{BROKERS, INVALID, Origin, Owner, Place};
use crate::templates;
use crate::yaml::{Node, Schema};

/// The size of a pool that does not show it, and the zones of a region.
const ASSUMED: usize = 3;
/// One more than can be built, so that a larger cluster is refused.
const NODES_MAX: usize = BROKERS_MAX as usize + 1;

/// Node pools replace `spec.kafka.replicas`. Of several `Kafka` resources, later ones patch earlier ones.
pub(super) fn add(kafkas: &[&Resource], mut pools: Vec<&Resource>, draft: &mut Draft) {
    let field = |path: &[&str]| kafkas.iter().rev().find_map(|kafka| kafka.text(path));
    let topology = field(&["spec", "kafka", "rack", "topologyKey"]);
    pools.reverse();
    pools.sort_by_key(|pool| pool.name());
    pools.dedup_by_key(|pool| pool.name());
    pools.truncate(NODES_MAX);
    let mut taken: BTreeSet<u32> = pools.iter().flat_map(|pool| running_ids(pool)).collect();
    let mut groups = Vec::new();
    for pool in pools {
        let ids = assign_ids(pool, pool.text(&["spec", "replicas"]), &mut taken, draft);
        if texts(pool.at(&["spec", "roles"])) == ["controller"] {
            draft.leave_out(format!(
                "{} has only controllers, and the simulation uses its own controller.",
                pool.label()
            ));
        } else {
            groups.push((pool.at(&["spec"]), pool.at(&["spec", "storage"]), ids));
        }
    }
    if let Some(kafka) = kafkas.first().filter(|_| groups.is_empty()) {
        let ids = assign_ids(kafka, field(&["spec", "kafka", "replicas"]), &mut taken, draft);
        let storage = kafkas.iter().rev().find_map(|kafka| kafka.at(&["spec", "kafka", "storage"]));
        groups.push((kafka.at(&["spec", "kafka"]), storage, ids));
    }
    record_storage(groups.iter().filter_map(|(_, storage, _)| *storage), draft);
    let brokers = groups.iter().flat_map(|(spec, storage, ids)| ids.iter().map(move |id| (*spec, *storage, *id)));
    for (index, (spec, storage, id)) in brokers.take(NODES_MAX).enumerate() {
        draft.broker(id).rack = topology.as_ref().map(|key| rack(spec, key, index, draft));
        if let Some(storage) = storage {
            set_storage(id, storage, draft);
        }
    }
}

fn texts(list: Option<&Node>) -> Vec<String> {
    list.into_iter().flat_map(Node::entries).filter_map(|item| item.value.text(Schema::Compose)).collect()
}

fn running_ids(pool: &Resource) -> Vec<u32> {
    texts(pool.at(&["status", "nodeIds"])).iter().filter_map(|id| broker_id(id)).take(NODES_MAX).collect()
}

/// The ids that a pool has, then those that its annotation asks for, and then the lowest free ones.
fn assign_ids(pool: &Resource, replicas: Option<String>, taken: &mut BTreeSet<u32>, draft: &mut Draft) -> Vec<u32> {
    let count = replicas.and_then(|count| count.parse().ok()).unwrap_or_else(|| {
        draft.report.note(format!(
            "The text does not specify the number of nodes for {}, so {ASSUMED} are assumed.",
            pool.label()
        ));
        draft.report.origins.record(&Owner::Cluster, BROKERS, Origin::Assumed);
        ASSUMED
    });
    let wanted = pool.text(&["metadata", "annotations", "strimzi.io/next-node-ids"]).unwrap_or_default();
    let ranges = wanted.trim_matches(['[', ']']).split(',').take(NODES_MAX).filter_map(|range| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        Some(broker_id(first.trim())?..=broker_id(last.trim())?)
    });
    let free = ranges.flatten().chain(0..).filter(|id| taken.insert(*id));
    running_ids(pool).into_iter().chain(free).take(count.min(NODES_MAX)).collect()
}

/// A broker's rack is a label of the Kubernetes node that it runs on, which only a node affinity shows.
fn rack(spec: Option<&Node>, key: &str, index: usize, draft: &mut Draft) -> String {
    let zones = spec.and_then(|spec| spec.get("template")).map(|it| pinned_zones(it, key)).unwrap_or_default();
    if !zones.is_empty() {
        zones[index % zones.len()].clone()
    } else if key.ends_with("hostname") {
        draft.report.note(format!(
            "The rack is set from the node label {key}, so each broker is assumed to have its own rack."
        ));
        format!("host-{}", index + 1)
    } else {
        draft.report.note(format!(
            "The rack is set from the node label {key}. The brokers are assumed to be spread over {ASSUMED} zones."
        ));
        format!("zone-{}", index % ASSUMED + 1)
    }
}

fn has(node: &Node, key: &str, value: &str) -> bool {
    node.get(key).and_then(|it| it.text(Schema::Compose)).is_some_and(|it| it == value)
}

fn pinned_zones(node: &Node, key: &str) -> Vec<String> {
    if has(node, "key", key) && has(node, "operator", "In") {
        return texts(node.get("values"));
    }
    node.entries().iter().flat_map(|entry| pinned_zones(&entry.value, key)).collect()
}

/// One ephemeral volume decides, and otherwise one whose type is unknown.
fn record_storage<'a>(storages: impl Iterator<Item = &'a Node>, draft: &mut Draft) {
    let volumes = storages.flat_map(|storage| match storage.get("volumes") {
        Some(Node::List(volumes)) => volumes.iter().map(|volume| &volume.value).collect(),
        _ => vec![storage],
    });
    let ranked = volumes.filter_map(|volume| {
        let kind = volume.get("type").unwrap_or(volume).text(Schema::Compose)?;
        let place = volume.line_of("type").map(Place::at);
        Some(match kind.as_str() {
            "ephemeral" => (0, Origin::Read(place)),
            "persistent-claim" => (2, Origin::Read(place)),
            other => (1, Origin::Unknown { cause: templates::cause(other).unwrap_or(INVALID.to_string()), place }),
        })
    });
    if let Some((_, origin)) = ranked.min_by_key(|(rank, _)| *rank) {
        draft.report.origins.record(&Owner::Cluster, STORAGE, origin);
    }
}

fn set_storage(broker: u32, storage: &Node, draft: &mut Draft) {
    if !has_volume(storage, "ephemeral") {
        return;
    }
    draft.broker(broker).configs.insert(STORAGE.to_owned(), Storage::Ephemeral.text().to_owned());
    draft.report.note("Ephemeral storage is lost with its pod, so brokers that use it restart with no data.");
    if has_volume(storage, "persistent-claim") {
        draft.report.note(
            "A simulated broker has one disk. If a broker has both ephemeral and persistent volumes, its disk is \
             assumed to be ephemeral.",
        );
    }
}

fn has_volume(storage: &Node, kind: &str) -> bool {
    has(storage, "type", kind) || storage.entries().iter().any(|entry| has_volume(&entry.value, kind))
}
