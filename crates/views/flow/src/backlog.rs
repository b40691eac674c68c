//! Computes how far a consumer is behind, including the records that it has polled but not yet processed.

use engine::event::TopicPartition;
use engine::snapshot::{ClientProcess, ConsumerSnapshot};
use messages::{tr, trn};
use viewkit::logs::Log;

use crate::model::Model;
use crate::words;

/// Returns how many records of a consumer's latest poll are unprocessed, by partition. Returns nothing if the view's
/// optional `backlog` layer is off.
fn polled<'a>(model: &Model<'_>, consumer: &'a ConsumerSnapshot) -> &'a [(TopicPartition, u64)] {
    if !model.layers.backlog || consumer.process != ClientProcess::Running {
        return &[];
    }
    &consumer.unprocessed
}

pub fn unprocessed(model: &Model<'_>, consumer: &ConsumerSnapshot) -> u64 {
    polled(model, consumer).iter().map(|(_, count)| count).sum()
}

/// Returns how many of a consumer's unprocessed records are in this log.
pub fn unprocessed_in(model: &Model<'_>, consumer: &ConsumerSnapshot, log: &Log<'_>) -> u64 {
    polled(model, consumer).iter().filter(|(partition, _)| log.is(partition)).map(|(_, count)| count).sum()
}

/// The partitions on which a running consumer has called `pause()`.
pub fn paused(consumer: &ConsumerSnapshot) -> &[TopicPartition] {
    match &consumer.membership {
        Some(membership) if consumer.process == ClientProcess::Running => &membership.paused,
        _ => &[],
    }
}

pub fn has_paused(consumer: &ConsumerSnapshot, log: &Log<'_>) -> bool {
    paused(consumer).iter().any(|partition| log.is(partition))
}

/// Returns the name of the paused partition, or a count if there are several.
pub fn paused_words(model: &Model<'_>, consumer: &ConsumerSnapshot) -> String {
    match paused(consumer) {
        [only] => model.run.partition_name(&only.topic, only.partition),
        all => words::partitions(all.len()),
    }
}

/// Formats a backlog as "lag N". Uses "N behind" instead if any consumer is still processing polled records.
pub fn words(model: &Model<'_>, count: u64) -> String {
    let mut consumers = model.consumers.iter().filter_map(|consumer| consumer.now);
    if consumers.any(|now| unprocessed(model, now) > 0) {
        // Translators: The number of records that a consumer has not processed yet. There is little room.
        trn!(count, "{records} behind", "{records} behind", records = count)
    } else {
        tr!("lag {lag}", lag = count)
    }
}
