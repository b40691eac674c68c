//! Queries about brokers, replicas and racks.

use engine::Duration;
use engine::snapshot::{BrokerSnapshot, BrokerState, PartitionSnapshot};

use crate::events::{self, Filter};
use crate::{QueryInput, records, state};

fn broker(run: QueryInput<'_>, id: u32) -> Option<&BrokerSnapshot> {
    run.snapshot.brokers.iter().find(|broker| broker.id == id)
}

/// The most partitions that one broker leads.
pub fn most_leaders(run: QueryInput<'_>) -> Option<u32> {
    run.snapshot.brokers.iter().map(|broker| broker.leader_count).max()
}

/// Counts the running brokers that have a partition's whole log.
pub fn complete_replicas(run: QueryInput<'_>, partition: &str) -> Option<usize> {
    let logs = &state::partition(run.snapshot, partition)?.logs;
    let end = logs.iter().map(|log| log.log_end_offset).max();
    let is_running = |id| broker(run, id).is_some_and(|broker| broker.state == BrokerState::Running);
    Some(logs.iter().filter(|log| Some(log.log_end_offset) == end && is_running(log.broker)).count())
}

/// A partition's ISR, sorted by broker id.
pub fn in_sync(run: QueryInput<'_>, partition: &str) -> Option<Vec<u32>> {
    Some(ordering::set(state::partition(run.snapshot, partition)?.isr.iter().copied()).into_iter().collect())
}

/// Counts the partitions of a topic that have no leader, or an ISR below `min.insync.replicas`.
pub fn unwritable(run: QueryInput<'_>, topic: &str) -> Option<usize> {
    let refuses =
        |partition: &&PartitionSnapshot| partition.leader.is_none() || partition.isr.len() < partition.min_isr as usize;
    Some(state::topic(run.snapshot, topic)?.partitions.iter().filter(refuses).count())
}

/// The fewest racks that any partition of a topic has replicas in.
pub fn fewest_racks(run: QueryInput<'_>, topic: &str) -> Option<usize> {
    let count = |partition: &PartitionSnapshot| {
        ordering::set(partition.replicas.iter().filter_map(|id| broker(run, *id)?.rack.as_deref())).len()
    };
    state::topic(run.snapshot, topic)?.partitions.iter().map(count).min()
}

/// Counts the replication throttles that are set on brokers and topics.
pub fn throttles(run: QueryInput<'_>) -> usize {
    let of_brokers = run.snapshot.brokers.iter().flat_map(|broker| &broker.configs);
    let of_topics = run.snapshot.topics.iter().flat_map(|topic| &topic.configs);
    let configs = of_brokers.chain(of_topics).chain(&run.snapshot.broker_defaults);
    configs.filter(|(name, value)| name.contains(".throttled.") && !value.is_empty()).count()
}

/// How long the last reassignment took, if it has completed.
pub fn reassignment_time(run: QueryInput<'_>) -> Option<Duration> {
    let last = |kind| events::last(run, Filter::kind(kind));
    let (start, end) = (last("reassignment_started")?, last("reassignment_completed")?);
    (start <= end).then(|| end.since(start))
}

/// The value bytes per second that a consumer reads: all of them, or those from brokers outside a rack.
/// The caller names the rack, because the consumer's `client.rack` may be wrong.
pub fn read_rate(run: QueryInput<'_>, consumer: &str, outside: Option<&str>) -> Option<u64> {
    let positions = &state::consumer(run.snapshot, consumer)?.positions;
    let source_rack = |topic: &str, number: u32| {
        let position = positions.iter().find(|position| *position.topic == *topic && position.partition == number)?;
        let leader = state::topic(run.snapshot, topic)?.partitions.get(number as usize)?.leader;
        broker(run, position.read_from.or(leader)?)?.rack.as_deref()
    };
    let counted = records::received(run, Some(consumer))
        .filter(|(from, _)| outside.is_none() || source_rack(&from.topic, from.partition) != outside);
    Some(counted.map(|(_, record)| u64::from(record.value_size)).sum::<u64>() / run.seconds())
}
