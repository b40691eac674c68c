//! What one consumer group has polled, processed and committed, record by record.

mod batch;
mod log;

use audit::Audit;
use engine::Snapshot;
use engine::event::{Name, TopicPartition};
use engine::group::GroupType;
use engine::simulation::evidence::Evidence;
use engine::snapshot::{ConsumerSnapshot, ConsumerState};
use ordering::Order;

use crate::Find;
pub use batch::{Held, ProcessingState, batch_of, batch_size, state_of};
pub use log::{Fate, Log, Stretch};

/// Returns a consumer's group. Share groups are excluded, because they have no positions or committed offsets.
pub fn group_of(consumer: &ConsumerSnapshot) -> Option<&str> {
    consumer.membership.as_ref().filter(|it| it.protocol != GroupType::Share).map(|it| &*it.group)
}

/// The group that the focus names, or else one that reads the topic or partition in focus, or else the first.
pub fn group_in_focus<'a>(snapshot: &'a Snapshot, focus: Option<&str>) -> Option<&'a str> {
    let focus = focus.unwrap_or_default();
    let is_topic = |topic: &str| topic == focus || focus.rsplit_once('-').is_some_and(|(name, _)| name == topic);
    let all = || snapshot.consumers.iter();
    let named = all().filter(|it| &*it.name == focus || group_of(it) == Some(focus));
    let reading = all().filter(|it| it.membership.iter().flat_map(|it| &it.topics).any(|topic| is_topic(topic)));
    named.chain(reading).chain(all()).find_map(group_of)
}

pub fn members<'a>(snapshot: &'a Snapshot, group: &str) -> Vec<&'a ConsumerSnapshot> {
    snapshot.consumers.iter().filter(|consumer| group_of(consumer) == Some(group)).collect()
}

/// The partitions that a group reads, sorted.
pub fn partitions(snapshot: &Snapshot, group: &str) -> Vec<TopicPartition> {
    let mut topics: Vec<&Name> = Vec::new();
    let mut partitions = Vec::new();
    for member in members(snapshot, group) {
        topics.extend(member.membership.iter().flat_map(|membership| &membership.topics));
        partitions.extend(member.known_positions().map(|(partition, _)| partition));

        // A consumer forgets its subscription when it closes.
        if member.state == ConsumerState::Closed {
            let offsets = snapshot.group_offsets.iter().filter(|offsets| *offsets.group == *group);
            let known = offsets.flat_map(|offsets| &offsets.committed).chain(member.first_reads.iter());
            topics.extend(known.map(|(partition, _)| &partition.topic));
        }
    }
    for topic in snapshot.user_topics().filter(|topic| topics.contains(&&topic.name)) {
        let numbers = topic.partitions.iter().map(|state| state.partition);
        partitions.extend(numbers.map(|partition| TopicPartition { topic: topic.name.clone(), partition }));
    }
    partitions.order();
    partitions.dedup();
    partitions
}

/// The fate of each record of these partitions. `audit` must have [caught up](Audit::caught_up).
pub fn logs(snapshot: &Snapshot, audit: &Audit, group: &str, partitions: Vec<TopicPartition>) -> Vec<Log> {
    let members = members(snapshot, group);
    let held: Vec<Held> = members.iter().flat_map(|member| batch_of(audit, member)).collect();
    let reads_aborted = members.iter().any(|member| !member.is_read_committed);
    partitions.into_iter().map(|partition| Log::new(snapshot, audit, group, partition, &held, reads_aborted)).collect()
}

pub fn stretches(logs: &[Log]) -> impl Iterator<Item = (&Log, Stretch)> {
    logs.iter().flat_map(|log| log.stretches.iter().map(move |stretch| (log, *stretch)))
}

/// The number of records that have one of these fates.
pub fn count(logs: &[Log], fates: &[Fate]) -> u64 {
    stretches(logs).filter(|(_, it)| fates.contains(&it.fate)).map(|(_, it)| it.count()).sum()
}

pub fn record_count(logs: &[Log]) -> u64 {
    stretches(logs).map(|(_, stretch)| stretch.count()).sum()
}

/// A record's key, unless it is missing or empty.
pub fn key_at(audit: &Audit, evidence: Evidence<'_>, partition: &TopicPartition, offset: u64) -> Option<String> {
    let record = audit.record_at(partition, offset, evidence)?;
    record.key_text.as_deref().filter(|key| !key.is_empty()).map(str::to_owned)
}
