//! The limits on all topics of a scenario together: their replicas and their preloaded batches.

use protocol::error::InputError;
use protocol::limits::{PRELOAD_BATCHES_TOTAL_MAX, REPLICAS_MAX};
use protocol::message::NewTopic;
use protocol::scenario::{Preload, TopicSpec};

/// Rejects the first topic that exceeds a limit. `topics` are the validated `specs`.
pub fn check(
    specs: &[TopicSpec],
    topics: &[NewTopic],
    partitions_default: u32,
    replication_default: u32,
) -> Result<(), InputError> {
    let (mut replicas, mut batches) = (0_u64, 0_u64);
    for (index, (spec, topic)) in specs.iter().zip(topics).enumerate() {
        let or_default = |given: i32, default: u32| u64::try_from(given).unwrap_or(u64::from(default));
        let (partitions, factor) = match &topic.assignment {
            Some(lists) => (lists.len() as u64, lists.first().map_or(0, Vec::len) as u64),
            None => (
                or_default(topic.partitions, partitions_default),
                or_default(topic.replication_factor, replication_default),
            ),
        };
        replicas += partitions * factor;
        if replicas > REPLICAS_MAX {
            let text = format!(
                "With this topic the cluster has {replicas} replicas (partitions times replication factor). The \
                 simulator supports {REPLICAS_MAX} in total."
            );
            return Err(InputError::new("scenario.too_many", text).at(format!("topic[{index}]")));
        }
        batches += factor * spec.preloads.iter().map(batch_count).sum::<u64>();
        if batches > PRELOAD_BATCHES_TOTAL_MAX {
            let text = format!(
                "With this topic the replicas start with {batches} batches. At most {PRELOAD_BATCHES_TOTAL_MAX} can be \
                 preloaded in total. Increase batch_records."
            );
            return Err(InputError::new("scenario.preload", text).at(format!("topic[{index}].preload")));
        }
    }
    Ok(())
}

fn batch_count(preload: &Preload) -> u64 {
    let records = preload.records.unwrap_or(preload.keys.len() as u64);
    records.div_ceil(u64::from(preload.batch_records.unwrap_or(1)))
}
