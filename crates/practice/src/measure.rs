//! What questions and checks read from a run. Every reading is text: a number, a name or a list.

mod calculation;
mod cluster;
mod records;

use std::collections::BTreeSet;

use course::query::state::{self, Reading};
use engine::group::GroupEvent;
use engine::snapshot::ProducerSnapshot;
use engine::transaction::TransactionEvent;
use engine::{Duration, Event, EventKind, InputError, KafkaError, Snapshot};
use serde::Deserialize;

pub use calculation::Calculation;

use crate::run::Run;

/// One reading, tagged by `what`. The start is that of the question or the test.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(tag = "what", rename_all = "snake_case", deny_unknown_fields)]
#[expect(missing_docs, reason = "the fields are named in the text of their variants")]
pub enum Measure {
    /// A calculation that needs no run.
    Calculate { of: Calculation },
    /// `yes` if the stage cannot start because of this config, else `no`.
    Refused { config: String },
    /// The value at a path of `course::query::state`, at the end.
    State { path: String },
    /// By how much the number at a path has grown since the start.
    Growth { path: String },
    /// The same per second, rounded.
    Rate { path: String },
    /// Seconds from the start to the first event of a kind, or `never`.
    When { kind: String },
    /// Partitions of a group that were without an owner at some time since the start.
    Stopped { group: String },
    /// `ok` or the exception of a producer's last call of this method.
    CallResult { producer: String, call: String },
    /// `ok` or the exception of a consumer's last commit.
    CommitResult { consumer: String },
    /// The longest time that `send()` has blocked a producer, in milliseconds.
    LongestBlock { producer: String },
    /// The size of a producer's buffer pool, in KiB.
    BufferSize { producer: String },
    /// The most partitions that one broker leads.
    MostLeaders,
    /// How often partitions were added to a topic since the start.
    Grown,
    /// How many records went to the first partition that got any, before another got one.
    FirstRun,
    /// Batches that a lookup of an offset skips in the leader's log.
    Scanned { topic: String, partition: u32, offset: u64 },
    /// Pairs of a topic's records that share a partition.
    OrderedPairs { topic: String },
    /// Running brokers that have the whole log of a topic's first partition.
    Replicas { topic: String },
    /// The in-sync replicas of a topic's first partition, sorted.
    InSync { topic: String },
    /// Partitions of a topic that have no leader, or fewer in-sync replicas than their minimum.
    Unwritable { topic: String },
    /// The fewest racks that any partition of a topic has replicas in.
    Racks { topic: String },
    /// Replication throttles that are set on brokers and topics.
    Throttles,
    /// Seconds that the last reassignment took, or `none`.
    MoveSeconds,
    /// The longest or the shortest time that a topic kept a record, in hours. Older records count from the start.
    HoursKept { topic: String, longest: bool },
    /// MB/s that a consumer reads: all of it, or only from brokers outside a rack.
    Traffic { consumer: String, outside: Option<String> },
    /// Acknowledged records of a topic that its leaders do not have.
    Lost { topic: String },
    /// Records whose `send()` failed and whose key never reached a topic.
    Dropped { topic: String },
    /// Records with this key that a consumer has received.
    Received { consumer: String, key: String },
    /// Keys for which a consumer did not get exactly what a producer sent, in order.
    Garbled { producer: String, consumer: String },
    /// The partition count that a producer last chose from.
    WritesTo { producer: String },
    /// Keys with records in several partitions of the topic that a producer last wrote to.
    SplitKeys { producer: String },
    /// The latest value of each key, or of one key, in each partition of a topic. Sorted, without deleted ones.
    LiveValues { topic: String, key: Option<String> },
}

/// Takes readings. `run` is absent if there is no stage, and an error if the stage does not start.
pub fn read_all(measures: &[Measure], run: Option<&Result<Run, InputError>>) -> Result<Vec<String>, InputError> {
    let read = |measure: &Measure| match (measure, run) {
        (Measure::Calculate { of }, _) => of.result(),
        (Measure::Refused { config }, Some(Err(error))) if error.to_string().contains(config) => Ok("yes".to_owned()),
        (_, Some(Ok(run))) => measure.read(run).ok_or_else(unreadable),
        (_, Some(Err(error))) => Err(error.clone()),
        (_, None) => Err(unreadable()),
    };
    measures.iter().map(read).collect()
}

fn unreadable() -> InputError {
    InputError::new("practice.invalid", "A measure names something that the run does not have.")
}

impl Measure {
    fn read(&self, run: &Run) -> Option<String> {
        let topic = |name: &String| run.last.topics.iter().find(|topic| *topic.name == **name);
        let number = match self {
            Measure::Calculate { of } => return of.result().ok(),
            Measure::Refused { .. } => return Some("no".to_owned()),
            Measure::State { path } => return state(&run.last, path),
            Measure::Growth { path } => growth(run, path)?,
            Measure::Rate { path } => (growth(run, path)? + run.seconds() / 2) / run.seconds(),
            Measure::When { kind } => match run.recent().iter().find(|event| event.kind.name() == kind) {
                Some(event) => event.moment.time.since(run.start).millis() / 1_000,
                None => return Some("never".to_owned()),
            },
            Measure::Stopped { group } => run.ownership.of(group, run.last.moment.time).stopped.into(),
            Measure::CallResult { producer, call } => {
                return calls(run, producer, call).next_back().map(|(_, error)| result(error));
            }
            Measure::CommitResult { consumer } => return commit_result(&run.events, consumer),
            Measure::LongestBlock { producer } => longest_block(run, producer)?.millis(),
            Measure::BufferSize { producer } => newest(run, producer)?.buffer.total_bytes.div_ceil(1_024),
            Measure::MostLeaders => run.last.brokers.iter().map(|broker| broker.leader_count).max()?.into(),
            Measure::Grown => {
                run.recent().iter().filter(|event| matches!(event.kind, EventKind::PartitionsCreated { .. })).count()
                    as u64
            }
            Measure::FirstRun => records::first_run(run),
            Measure::Scanned { topic: name, partition, offset } => {
                let leader = topic(name)?.partitions.get(*partition as usize)?.leader?;
                run.simulation.lookup(leader, name, *partition, *offset)?.batches_scanned.into()
            }
            Measure::OrderedPairs { topic: name } => records::ordered_pairs(topic(name)?),
            Measure::Replicas { topic: name } => topic(name).map_or(0, |topic| cluster::replicas(run, topic)),
            Measure::InSync { topic: name } => {
                return Some(list(BTreeSet::from_iter(&topic(name)?.partitions.first()?.isr)));
            }
            Measure::Unwritable { topic: name } => cluster::unwritable(topic(name)?),
            Measure::Racks { topic: name } => cluster::racks(run, topic(name)?),
            Measure::Throttles => cluster::throttles(&run.last),
            Measure::MoveSeconds => return Some(cluster::move_seconds(run).map_or("none".into(), |s| s.to_string())),
            Measure::HoursKept { topic: name, longest } => records::hours_kept(run, topic(name)?, *longest)?,
            Measure::Traffic { consumer, outside } => cluster::traffic(run, consumer, outside.as_deref())?,
            Measure::Lost { topic: name } => records::lost(run, topic(name)?),
            Measure::Dropped { topic: name } => records::dropped(run, topic(name)?),
            Measure::Received { consumer, key } => {
                records::received(run, consumer).filter(|record| record.key_text.as_deref() == Some(key)).count() as u64
            }
            Measure::Garbled { producer, consumer } => records::garbled(run, producer, consumer),
            Measure::WritesTo { producer } => records::destination(run, producer)?.1.into(),
            Measure::SplitKeys { producer } => {
                records::split_keys(topic(&records::destination(run, producer)?.0.to_owned())?)
            }
            Measure::LiveValues { topic: name, key } => {
                return Some(list(records::live_values(topic(name)?, key.as_deref())));
            }
        };
        Some(number.to_string())
    }
}

fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    if items.is_empty() { "none".to_owned() } else { items.join(", ") }
}

fn state(snapshot: &Snapshot, path: &str) -> Option<String> {
    Some(match state::read(snapshot, path).ok()? {
        Reading::YesNo(is_so) => if is_so { "yes" } else { "no" }.to_owned(),
        Reading::Number(number) => number.to_string(),
        Reading::Numbers(numbers) => list(numbers),
        Reading::Text(text) => text,
    })
}

fn growth(run: &Run, path: &str) -> Option<u64> {
    let number = |snapshot| state(snapshot, path)?.parse::<u64>().ok();
    Some(number(&run.last)?.saturating_sub(number(&run.first).unwrap_or(0)))
}

fn result(error: Option<&KafkaError>) -> String {
    error.map_or("ok", |error| &error.exception).to_owned()
}

/// How long each finished call took, and its error.
fn calls<'a>(
    run: &'a Run,
    name: &'a str,
    method: &'a str,
) -> impl DoubleEndedIterator<Item = (Duration, Option<&'a KafkaError>)> {
    run.events.iter().filter_map(move |event| match &event.kind {
        EventKind::Transaction(TransactionEvent::CallReturned { producer, call, waited, error })
            if **producer == *name && call.method() == method =>
        {
            Some((*waited, error.as_deref()))
        }
        _ => None,
    })
}

fn newest<'a>(run: &'a Run, name: &str) -> Option<&'a ProducerSnapshot> {
    run.last.producers.iter().rfind(|producer| *producer.name == *name)
}

fn longest_block(run: &Run, name: &str) -> Option<Duration> {
    let open = newest(run, name)?.calls.first().map(|call| run.last.moment.time.since(call.since));
    Some(calls(run, name, "send").map(|(waited, _)| waited).chain(open).max().unwrap_or_default())
}

fn commit_result(events: &[Event], name: &str) -> Option<String> {
    events.iter().rev().find_map(|event| match &event.kind {
        EventKind::Group(GroupEvent::CommitReturned { consumer, error, .. }) if **consumer == *name => {
            Some(result(error.as_deref()))
        }
        _ => None,
    })
}
