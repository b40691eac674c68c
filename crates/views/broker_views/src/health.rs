//! What the cluster and replication views both need to know about brokers, their links and their replicas.

use engine::event::LinkState;
use engine::snapshot::{BrokerSnapshot, BrokerState, PartitionSnapshot};
use engine::{NodeId, Snapshot};

/// Whether the link between a broker and another node is cut, in either direction.
pub fn is_cut(snapshot: &Snapshot, broker: u32, other: NodeId) -> bool {
    let ends = [NodeId::Broker { id: broker }, other];
    snapshot.links.iter().any(|it| it.link == LinkState::Cut && ends.contains(&it.from) && ends.contains(&it.to))
}

/// Whether a broker goes on as a partition's leader, because it has not heard that the controller has fenced it.
pub fn is_stale_leader(partition: &PartitionSnapshot, broker: &BrokerSnapshot) -> bool {
    let leads = || partition.logs.iter().any(|log| log.broker == broker.id && log.is_leader);
    broker.is_fenced && broker.state == BrokerState::Running && partition.leader != Some(broker.id) && leads()
}

/// Whether the controller has elected a leader that has not heard of it yet. The audit counts a loss only once it has.
pub fn is_changing_leader(partition: &PartitionSnapshot) -> bool {
    partition.leader_epoch > 0 && partition.logs.iter().any(|it| Some(it.broker) == partition.leader && !it.is_leader)
}

/// As in Kafka's metric, a replica that is being added does not make its partition under-replicated.
pub fn is_under_replicated(partition: &PartitionSnapshot) -> bool {
    partition.leader.is_some() && partition.isr.len() + partition.adding.len() < partition.replicas.len()
}
