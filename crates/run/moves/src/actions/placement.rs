//! Choosing new brokers for all partitions of a topic, without regard to racks.

use engine::Snapshot;
use engine::command::Reassignment;
use engine::snapshot::{PartitionSnapshot, TopicSnapshot};

/// A partition's replicas once its reassignment has finished.
pub fn target(partition: &PartitionSnapshot) -> Vec<u32> {
    partition.replicas.iter().copied().filter(|id| !partition.removing.contains(id)).collect()
}

/// Gives every partition `factor` replicas. Listed brokers get them in turn. Without a list, the existing replicas
/// stay, and new ones go to any unfenced broker.
///
/// # Errors
/// There are too few brokers.
pub fn spread(
    snapshot: &Snapshot,
    topic: &TopicSnapshot,
    listed: &[u32],
    factor: usize,
) -> Result<Vec<Reassignment>, String> {
    let unfenced = Vec::from_iter(snapshot.brokers.iter().filter(|it| !it.is_fenced).map(|it| it.id));
    let brokers = if listed.is_empty() { &unfenced } else { listed };
    if brokers.len() < factor.max(1) {
        let (replicas, brokers) = (units::count(factor, "replica"), units::count(brokers.len(), "broker"));
        return Err(format!("A partition cannot have {replicas} on {brokers}."));
    }
    let moved = topic.partitions.iter().map(|own| {
        let kept = if listed.is_empty() { target(own) } else { Vec::new() };
        // With few partitions, longer steps reach every broker.
        let first = own.partition as usize * brokers.len() / topic.partitions.len().min(brokers.len());
        let others = brokers.iter().cycle().skip(first).take(brokers.len()).filter(|id| !kept.contains(id));
        let replicas = kept.iter().chain(others).copied().take(factor).collect();
        Reassignment { topic: topic.name.to_string(), partition: own.partition, replicas }
    });
    Ok(moved.collect())
}
