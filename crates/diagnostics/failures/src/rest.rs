//! Whether a run still waits for something, so that its audit could change.

use engine::Snapshot;
use engine::group::GroupState;
use engine::snapshot::{ClientProcess, ConsumerSnapshot, GroupSnapshot, PartitionSnapshot};

/// No send, transaction or rebalance is open, no member is dead, and followers and consumers have caught up.
pub fn is_at_rest(state: &Snapshot) -> bool {
    let is_settled = |it: &PartitionSnapshot| {
        it.isr.len() == it.replicas.len() && it.producers.iter().all(|it| it.transaction_start.is_none())
    };
    let mut producers = state.producers.iter().filter(|it| it.process == ClientProcess::Running);
    producers.all(|it| it.batches.is_empty() && it.calls.is_empty())
        && state.topics.iter().flat_map(|topic| &topic.partitions).all(is_settled)
        && state.groups.iter().all(is_stable)
        && state.consumers.iter().all(|consumer| has_caught_up(consumer, state))
}

/// A client that has crashed and restarted is two members until its old session expires.
fn is_stable(group: &GroupSnapshot) -> bool {
    let instances = |client| group.members.iter().filter(move |it| &it.client == client).count();
    matches!(group.state, GroupState::Stable | GroupState::Empty)
        && group.members.iter().all(|it| instances(&it.client) == 1)
}

fn has_caught_up(consumer: &ConsumerSnapshot, state: &Snapshot) -> bool {
    consumer.error.is_some()
        || consumer.positions.iter().all(|own| {
            let topic = state.topics.iter().find(|topic| topic.name == own.topic);
            let log = topic.and_then(|topic| topic.partitions.get(own.partition as usize));
            log.is_none_or(|log| own.position >= log.high_watermark)
        })
}
