//! Finds the topics and partitions that a client reads or writes.

pub use analysis::topics::{Reads, group_of, reads, writes};
use engine::group::GroupType;
use engine::snapshot::ConsumerSnapshot;
use viewkit::{Run, logs};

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

/// The topics of a consumer that has closed, and so has forgotten them.
pub fn former_topics<'a>(run: &Run<'a>, consumer: &'a ConsumerSnapshot) -> Vec<&'a str> {
    let started = run.starts.consumer(&consumer.name, run.last.moment);
    let sources = started.iter().flat_map(|spec| spec.subscribe.iter().chain(&spec.assign));
    let planned = sources.filter_map(|source| logs::focused_topic(run.last, source)).map(|(topic, _)| topic);
    planned.chain(consumer.recent.iter().map(|record| &*record.topic)).collect()
}
