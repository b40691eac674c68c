//! Reads one value of a snapshot by its path. A path that matches nothing is an error, so a misspelling is caught.
//!
//! Examples: `controller`, `broker/2/state`, `topic/orders/partitions`, `partition/orders-0/isr`,
//! `replica/orders-0/2/log_end_offset`, `record/fares-2/41/marker`, `producer/shop/metric/bufferpool-wait-ratio`,
//! `consumer/A/owned`, `group/analytics/state`, `share/workers/tasks-0/start_offset`, `transaction/fares-7/state`.

mod groups;
mod shares;
mod transactions;

pub(super) use transactions::marker;

use engine::event::TopicPartition;
use engine::snapshot::{
    BrokerSnapshot, ConsumerSnapshot, LogRecord, PartitionSnapshot, ProducerSnapshot, ReplicaSnapshot, TopicSnapshot,
};
use engine::{InputError, Snapshot};

use super::Reading;

/// Reads a value.
///
/// ```
/// use course::query::{Reading, state::read};
///
/// let simulation = engine::Simulation::new(&engine::Scenario::empty(3))?;
/// assert_eq!(read(&simulation.snapshot(0), "broker/2/state")?, Reading::Text("running".to_string()));
/// assert!(read(&simulation.snapshot(0), "broker/2/stat").is_err());
/// # Ok::<(), engine::InputError>(())
/// ```
pub fn read(snapshot: &Snapshot, path: &str) -> Result<Reading, InputError> {
    find(snapshot, &parts(path)).ok_or_else(|| missing(path))
}

pub(super) fn missing(path: &str) -> InputError {
    InputError::new("probe.path", format!("\"{path}\" does not match anything in this scenario."))
}

pub(crate) fn parts(path: &str) -> Vec<&str> {
    path.split('/').collect()
}

/// Like [`read`], for a path that is already split. Its names may contain slashes.
pub fn find(snapshot: &Snapshot, path: &[&str]) -> Option<Reading> {
    match path {
        ["controller"] => Some(snapshot.controller.into()),
        ["topic", name, field] => of_topic(topic(snapshot, name)?, field),
        ["partition", name, field] => of_partition(partition(snapshot, name)?, field),
        ["replica", name, broker, field] => {
            let partition = partition(snapshot, name)?;
            of_replica(partition, partition.logs.iter().find(|log| log.broker.to_string() == *broker)?, field)
        }
        ["broker", id, field] => of_broker(snapshot.brokers.iter().find(|broker| broker.id.to_string() == *id)?, field),
        ["producer", name, field] => of_producer(producer(snapshot, name)?, field),
        ["producer", name, "buffers", partition] => {
            Some(transactions::buffers_of(producer(snapshot, name)?, partition))
        }
        ["producer", name, "metric", metric] => transactions::metric(producer(snapshot, name)?, metric),
        ["transaction", id, field] => {
            let transaction = snapshot.transactions.iter().find(|known| &*known.transactional_id == *id)?;
            transactions::of_transaction(transaction, field)
        }
        ["record", name, offset, field] => transactions::of_record(partition(snapshot, name)?, offset, field),
        ["share", name, rest @ ..] => shares::of_share(snapshot, name, rest),
        ["group", name, rest @ ..] => groups::of_group(snapshot, name, rest),
        ["consumer", name, field] => {
            let found = consumer(snapshot, name).and_then(|consumer| of_consumer(consumer, field));
            found.or_else(|| shares::of_member(snapshot, name, field))
        }
        ["consumer", name, "position", partition] => position(consumer(snapshot, name)?, partition),
        _ => None,
    }
}

pub(super) fn topic<'a>(snapshot: &'a Snapshot, name: &str) -> Option<&'a TopicSnapshot> {
    snapshot.topics.iter().find(|topic| &*topic.name == name)
}

/// The partition of a name such as `orders-0`.
pub(super) fn partition<'a>(snapshot: &'a Snapshot, name: &str) -> Option<&'a PartitionSnapshot> {
    let (name, number) = TopicPartition::split(name)?;
    topic(snapshot, name)?.partitions.get(number as usize)
}

/// The newest instance of a producer.
pub(super) fn producer<'a>(snapshot: &'a Snapshot, name: &str) -> Option<&'a ProducerSnapshot> {
    snapshot.producers.iter().rev().find(|producer| &*producer.name == name)
}

/// The newest instance of a consumer.
pub(super) fn consumer<'a>(snapshot: &'a Snapshot, name: &str) -> Option<&'a ConsumerSnapshot> {
    snapshot.consumers.iter().rfind(|consumer| &*consumer.name == name)
}

fn of_topic(topic: &TopicSnapshot, field: &str) -> Option<Reading> {
    Some(match field {
        "partitions" => Reading::Number(topic.partitions.len() as u64),
        "replication_factor" => Reading::Number(u64::from(topic.replication_factor)),
        "log_end_offsets" => {
            Reading::Numbers(topic.partitions.iter().map(|partition| partition.log_end_offset).collect())
        }
        "leaders" => {
            let leaders = topic.partitions.iter().map(|partition| partition.leader.map_or(0, u64::from));
            Reading::Numbers(leaders.collect())
        }
        _ => return topic.configs.get(field).map(|value| Reading::Text(value.to_string())),
    })
}

fn of_partition(partition: &PartitionSnapshot, field: &str) -> Option<Reading> {
    Some(match field {
        "leader" => partition.leader.into(),
        "leader_epoch" => Reading::Number(u64::from(partition.leader_epoch)),
        "replicas" => brokers(&partition.replicas),
        "isr" => brokers(&partition.isr),
        "elr" => brokers(&partition.elr),
        "last_known_elr" => brokers(&partition.last_known_elr),
        "adding" => brokers(&partition.adding),
        "removing" => brokers(&partition.removing),
        "min_isr" => Reading::Number(u64::from(partition.min_isr)),
        "is_recovering" => Reading::YesNo(partition.is_recovering),
        "log_start_offset" => Reading::Number(partition.log_start_offset),
        "high_watermark" => Reading::Number(partition.high_watermark),
        "last_stable_offset" => Reading::Number(partition.last_stable_offset),
        "log_end_offset" => Reading::Number(partition.log_end_offset),
        "aborted" => transactions::aborted(partition),
        "record_count" => Reading::Number(partition.record_count),
        "size_bytes" => Reading::Number(partition.size_bytes),
        "offsets" => offsets(&partition.records),
        _ => return None,
    })
}

fn of_replica(partition: &PartitionSnapshot, replica: &ReplicaSnapshot, field: &str) -> Option<Reading> {
    Some(match field {
        "is_in_sync" => Reading::YesNo(replica.is_in_sync),
        "log_start_offset" => Reading::Number(replica.log_start_offset),
        "local_log_start_offset" => Reading::Number(replica.local_log_start_offset),
        "high_watermark" => Reading::Number(replica.high_watermark),
        "checkpointed_high_watermark" => Reading::Number(replica.checkpointed_high_watermark),
        "log_end_offset" => Reading::Number(replica.log_end_offset),
        "size_bytes" => Reading::Number(replica.size_bytes),
        "segment_count" => Reading::Number(u64::from(replica.segment_count)),
        "active_base_offset" => Reading::Number(replica.active_base_offset),
        "clean_until" => Reading::Number(replica.clean_until),
        "epochs" => {
            let pairs = replica.epochs.iter().flat_map(|(epoch, start)| [u64::from(*epoch), *start]);
            Reading::Numbers(pairs.collect())
        }
        "offsets" if replica.is_leader => offsets(&partition.records),
        "offsets" => offsets(&replica.records),
        _ => return None,
    })
}

fn of_broker(broker: &BrokerSnapshot, field: &str) -> Option<Reading> {
    use engine::snapshot::BrokerState;
    Some(match field {
        "state" => {
            let state = match broker.state {
                BrokerState::Running => "running",
                BrokerState::ShuttingDown => "shutting_down",
                BrokerState::Paused => "paused",
                BrokerState::Stopped => "stopped",
            };
            Reading::Text(state.to_string())
        }
        "is_fenced" => Reading::YesNo(broker.is_fenced),
        "leader_count" => Reading::Number(u64::from(broker.leader_count)),
        _ => return None,
    })
}

fn of_producer(producer: &ProducerSnapshot, field: &str) -> Option<Reading> {
    Some(Reading::Number(match field {
        "sent" => producer.sent_count,
        "acknowledged" => producer.acknowledged_count,
        "failed" => producer.failed_count,
        "waiting" => producer.waiting_count,
        _ => return transactions::of_client(producer, field),
    }))
}

fn of_consumer(consumer: &ConsumerSnapshot, field: &str) -> Option<Reading> {
    let values = consumer.recent.iter().map(|read| read.record.value.as_deref().unwrap_or("null"));
    Some(Reading::Number(match field {
        "values" => return Some(Reading::joined(values)),
        "read_count" => consumer.read_count,
        "bytes_near" => consumer.read_bytes.0,
        "bytes_far" => consumer.read_bytes.1,
        _ => return groups::of_membership(consumer, field),
    }))
}

fn position(consumer: &ConsumerSnapshot, partition: &str) -> Option<Reading> {
    let (topic, number) = TopicPartition::split(partition)?;
    let found = consumer.positions.iter().find(|position| &*position.topic == topic && position.partition == number);
    found.map(|position| Reading::Number(position.position))
}

fn offsets(records: &[LogRecord]) -> Reading {
    Reading::Numbers(records.iter().map(|record| record.offset).collect())
}

fn brokers(ids: &[u32]) -> Reading {
    Reading::Numbers(ids.iter().map(|id| u64::from(*id)).collect())
}
