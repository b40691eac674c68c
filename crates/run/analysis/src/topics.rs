//! The topics that a reader looks at, their logs, and the clients that write and read them.

use std::collections::BTreeSet;

use audit::Harm;
use engine::event::TopicPartition;
use engine::snapshot::{ConsumerSnapshot, LogRecord, PartitionSnapshot, ProducerSnapshot};
use engine::{Scenario, Snapshot, pipeline};
use messages::tr;
use ordering::Order;

use crate::find::Find;
use crate::scene::{RunState, Scene};

/// Ends a focus that asks for whole logs, drawn to scale.
pub const WHOLE: &str = ":whole";
/// Topics are in view together up to this many, with this many partitions between them.
const TOGETHER_MAX: (usize, usize) = (8, 24);

/// A set of topics, each with a partition number, or with `None` for the whole topic.
pub type Reads<'a> = BTreeSet<(&'a str, Option<u32>)>;

/// The leader's log of a partition, or the longest replica while there is no leader.
#[derive(Clone, Copy, Debug)]
pub struct StoredLog<'a> {
    pub start: u64,
    pub end: u64,
    pub high_watermark: u64,
    /// With transaction markers.
    pub record_count: u64,
    /// The newest records, oldest first.
    pub records: &'a [LogRecord],
}

impl<'a> StoredLog<'a> {
    pub fn of(state: &'a PartitionSnapshot) -> StoredLog<'a> {
        match state.logs.iter().max_by_key(|replica| replica.log_end_offset) {
            Some(longest) if state.leader.is_none() => StoredLog {
                start: longest.log_start_offset,
                end: longest.log_end_offset,
                high_watermark: longest.high_watermark,
                record_count: longest.log_end_offset.saturating_sub(longest.log_start_offset),
                records: &longest.records,
            },
            _ => StoredLog {
                start: state.log_start_offset,
                end: state.log_end_offset,
                high_watermark: state.high_watermark,
                record_count: state.record_count,
                records: &state.records,
            },
        }
    }
}

/// The logs of a topic in partition order. A topic that does not exist has none.
pub fn logs<'a>(snapshot: &'a Snapshot, topic: &str) -> Vec<StoredLog<'a>> {
    snapshot.topic(topic).iter().flat_map(|topic| &topic.partitions).map(StoredLog::of).collect()
}

/// The topic that a focus names, by itself or by one of its partitions, and that partition.
pub fn focused_topic<'a>(snapshot: &'a Snapshot, focus: &str) -> Option<(&'a str, Option<u32>)> {
    let find = |name: &str| snapshot.topic(name).map(|topic| &*topic.name);
    let by_partition = || TopicPartition::split(focus).and_then(|(topic, number)| Some((find(topic)?, Some(number))));
    find(focus).map(|topic| (topic, None)).or_else(by_partition)
}

/// What a chip says for a key.
pub fn key_label(key: Option<&str>) -> &str {
    match key {
        None => tr!("no key"),
        Some("") => "\"\"",
        Some(key) => key,
    }
}

/// The topics that the `topic` view is about, the most important one first.
///
/// If there are too many and the focus chooses none, it is the one with the lowest `rank`.
pub fn in_view<'a>(
    scenario: &'a Scenario,
    snapshot: &'a Snapshot,
    focus: Option<&str>,
    rank: &dyn Fn(&str) -> usize,
) -> Vec<&'a str> {
    let focus = focus.unwrap_or_default();
    let named = focus.trim_end_matches(WHOLE);
    let focused = focused_topic(snapshot, named).map(|(topic, _)| topic);
    let declared = || scenario.topics.iter().map(|spec| spec.name.as_str());
    // The topic may be deleted by the time of the snapshot.
    if let Some(topic) = focused.or(declared().find(|name| *name == named))
        // That focus then sets the scale for all topics.
        && !focus.ends_with(WHOLE)
    {
        return vec![topic];
    }

    // The topics of the focused client or group come first.
    let producers = snapshot.producers.iter().filter(|producer| &*producer.name == focus);
    let consumers = snapshot.consumers.iter().filter(|each| &*each.name == focus || group_of(each) == Some(focus));
    let mut used: Vec<&str> = producers.flat_map(|producer| writes(scenario, producer)).collect();
    used.extend(consumers.flat_map(reads).map(|(topic, _)| topic));
    used.extend(focused);
    let mut names: Vec<&str> = snapshot.user_topics().map(|topic| &*topic.name).collect();
    names.order_by_key(|name| !used.contains(name));

    let partitions: usize = snapshot.user_topics().map(|topic| topic.partitions.len()).sum();
    if names.len() > TOGETHER_MAX.0 || partitions > TOGETHER_MAX.1 {
        // A topic that is created later does not displace one that has been in view.
        let is_late = |name: &str| declared().all(|own| own != name);
        let order = |name: &&str| if used.is_empty() { (rank(name), is_late(name)) } else { (0, false) };
        names = Vec::from_iter(names.iter().copied().min_by_key(order));
    }
    if names.is_empty() {
        // They have all been deleted.
        names.extend(declared().find(|name| !name.starts_with("__")));
    }
    names
}

impl<'a> Scene<'a> {
    /// See [`in_view`].
    pub fn topics_in_view(&self) -> Vec<&'a str> {
        let run = self.run();
        in_view(run.scenario, run.snapshot, self.viewpoint.focus, &|_| 0)
    }
}

pub fn group_of(consumer: &ConsumerSnapshot) -> Option<&str> {
    consumer.membership.as_ref().map(|membership| &*membership.group)
}

/// The topics that a producer has used so far, or is set to use.
pub fn writes<'a>(scenario: &'a Scenario, producer: &'a ProducerSnapshot) -> Vec<&'a str> {
    let spec = scenario.producers.iter().find(|spec| spec.name == *producer.name);
    let planned = spec.and_then(|spec| spec.workload.as_ref()).map(|workload| workload.topic.as_str());
    let last = producer.last.as_ref().map(|last| &*last.topic);
    let planned = planned.or(engine::pipeline::output_topic(producer));
    planned.into_iter().chain(last).chain(producer.metadata.keys().map(|topic| &**topic)).collect()
}

/// Returns the topics that a consumer is subscribed to, or else the partitions in which it has a position.
pub fn reads(consumer: &ConsumerSnapshot) -> Reads<'_> {
    let subscribed = consumer.membership.iter().flat_map(|membership| &membership.topics);
    let mut reads = Reads::new();
    reads.extend(subscribed.map(|topic| (&**topic, None)));
    if reads.is_empty() {
        reads.extend(consumer.positions.iter().map(|position| (&*position.topic, Some(position.partition))));
    }
    reads
}

/// The sum of a consumer's positions in a topic, if it has any.
pub fn position(consumer: &ConsumerSnapshot, topic: &str) -> Option<u64> {
    let positions = consumer.positions.iter().filter(|at| &*at.topic == topic);
    positions.map(|at| at.position).reduce(|sum, next| sum + next)
}

/// The number of offsets between a consumer's positions in a topic and the high watermarks.
pub fn lag(snapshot: &Snapshot, consumer: &ConsumerSnapshot, topic: &str) -> u64 {
    let lags = consumer.positions.iter().filter(|at| &*at.topic == topic).filter_map(|at| {
        let log = snapshot.partition(topic, at.partition)?;
        Some(log.high_watermark.saturating_sub(at.position.max(log.log_start_offset)))
    });
    lags.sum()
}

/// Whether a consume-transform-produce application writes to a topic.
pub fn is_output(snapshot: &Snapshot, topic: &str) -> bool {
    snapshot.producers.iter().any(|producer| pipeline::output_topic(producer) == Some(topic))
}

/// The number of duplicates in a topic that [is an output](is_output).
pub fn duplicates_written(run: RunState<'_>, topic: &str) -> Option<u64> {
    if !is_output(run.snapshot, topic) {
        return None;
    }
    let findings = run.audit().findings(Harm::Duplicated);
    let own = findings.iter().filter(|finding| &*finding.partition.topic == topic).count();
    // The audit lists only its latest findings.
    Some(if own == findings.len() { run.audit().count(Harm::Duplicated) } else { own as u64 })
}
