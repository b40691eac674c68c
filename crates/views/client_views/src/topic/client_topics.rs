//! Finds the topics and partitions that a client reads or writes.

use std::collections::BTreeSet;

use engine::Scenario;
use engine::group::GroupType;
use engine::snapshot::{ConsumerSnapshot, ProducerSnapshot};
use viewkit::{Run, logs};

/// A set of topics, each with a partition number, or with `None` for the whole topic.
pub type Reads<'a> = BTreeSet<(&'a str, Option<u32>)>;

pub fn group_of(consumer: &ConsumerSnapshot) -> Option<&str> {
    consumer.membership.as_ref().map(|membership| &*membership.group)
}

/// Whether it is a member of a share group.
pub fn is_share(consumer: &ConsumerSnapshot) -> bool {
    consumer.membership.as_ref().is_some_and(|membership| membership.protocol == GroupType::Share)
}

/// Its partitions, as topic and number, with its positions. A member of a share group has none and reports 0.
pub fn assigned(consumer: &ConsumerSnapshot) -> impl Iterator<Item = (&str, u32, u64)> {
    let share_membership = if is_share(consumer) { consumer.membership.as_ref() } else { None };
    let shared = share_membership.into_iter().flat_map(|membership| &membership.owned);
    let positions = consumer.positions.iter().map(|at| (&*at.topic, at.partition, at.position));
    positions.chain(shared.map(|owned| (&*owned.topic, owned.partition, 0)))
}

/// The topics that a producer has used so far, or is set to use.
pub fn writes<'a>(scenario: &'a Scenario, producer: &'a ProducerSnapshot) -> Vec<&'a str> {
    let spec = scenario.producers.iter().find(|spec| spec.name == *producer.name);
    let planned = spec.and_then(|spec| spec.workload.as_ref()).map(|workload| workload.topic.as_str());
    let last = producer.last.as_ref().map(|last| &*last.topic);
    let planned = planned.or(engine::pipeline::output_topic(producer));
    planned.into_iter().chain(last).chain(producer.metadata.keys().map(|topic| &**topic)).collect()
}

/// Whether a consumer is subscribed to other topics only.
pub fn ignores(consumer: &ConsumerSnapshot, topic: &str) -> bool {
    consumer.membership.as_ref().is_some_and(|it| !it.topics.is_empty() && it.topics.iter().all(|own| &**own != topic))
}

/// Returns the topics that a consumer is subscribed to, or else the partitions in which it has a position.
pub fn reads(consumer: &ConsumerSnapshot) -> Reads<'_> {
    let subscribed = consumer.membership.iter().flat_map(|membership| &membership.topics);
    let mut reads: Reads<'_> = BTreeSet::from_iter(subscribed.map(|topic| (&**topic, None)));
    if reads.is_empty() {
        reads.extend(consumer.positions.iter().map(|position| (&*position.topic, Some(position.partition))));
    }
    reads
}

/// The topics of a consumer that has closed, and so has forgotten them.
pub fn former_topics<'a>(run: &Run<'a>, consumer: &'a ConsumerSnapshot) -> Vec<&'a str> {
    let started = run.starts.consumer(&consumer.name, run.last.moment);
    let sources = started.iter().flat_map(|spec| spec.subscribe.iter().chain(&spec.assign));
    let planned = sources.filter_map(|source| logs::focused_topic(run.last, source)).map(|(topic, _)| topic);
    planned.chain(consumer.recent.iter().map(|record| &*record.topic)).collect()
}
