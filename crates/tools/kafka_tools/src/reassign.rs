//! kafka-reassign-partitions.sh: generates, executes, verifies and cancels reassignments.
//!
//! Follows `ReassignPartitionsCommand` of 4.3.1: same checks, same order, same messages. The controller carries out the
//! reassignments.

mod arguments;
mod execute;
mod generate;
mod plan;
mod throttle;
mod verify;

#[cfg(test)]
mod tests;

use engine::command::PartitionName;
use engine::snapshot::{PartitionSnapshot, Snapshot, TopicSnapshot};
use engine::topic_names::check_name;
use engine::{Command, KafkaError, Observer, Timeline};

use crate::client::{API_TIMEOUT, ask, read};
use crate::describe::{ids, partition_name};
use crate::exception::Exception;
use crate::java_order::{sized_hash_order, string_hash};
use crate::stop::Stop;
use crate::{Input, Printed};
pub(crate) use arguments::OPTIONS;
use arguments::{Action, Arguments};

/// Runs the tool.
pub(crate) fn run<O: Observer>(timeline: &mut Timeline<O>, words: &[String], input: &Input) -> Printed {
    let mut printed = Printed::default();
    let stopped = match Arguments::read(words) {
        Ok(arguments) => act(timeline, &arguments, input, &mut printed),
        // The tool does not catch the parser's exceptions.
        Err(stop) => {
            if let Some(exception) = stop.print(OPTIONS, &mut printed) {
                printed.stderr.push_str(&format!("Exception in thread \"main\" {}", exception.trace()));
            }
            return printed;
        }
    };
    match stopped {
        Ok(()) => {}
        Err(Stop::Terse(text)) => {
            printed.exit = 1;
            printed.stdout.push_str(&format!("{text}\n"));
        }
        Err(stop) => {
            if let Some(exception) = stop.print(OPTIONS, &mut printed) {
                printed.stdout.push_str(&format!("Error: {}\n{}\n", exception.text(), exception.trace()));
            }
        }
    }
    printed
}

fn act<O: Observer>(
    timeline: &mut Timeline<O>,
    arguments: &Arguments,
    input: &Input,
    printed: &mut Printed,
) -> Result<(), Stop> {
    arguments.text("bootstrap-server")?;
    let file = |option: &str| Ok::<_, Stop>(input.json(arguments.text(option)?)?);
    let plan = || file("reassignment-json-file");
    let preserves_throttles = arguments.options.has("preserve-throttles");
    match arguments.action {
        Action::Generate => {
            let (topics, brokers) = (file("topics-to-move-json-file")?, arguments.text("broker-list")?);
            generate::generate(timeline, topics, brokers, !arguments.options.has("disable-rack-aware"), printed)
        }
        Action::Execute => execute::execute(timeline, plan()?, arguments, printed),
        Action::Verify => verify::verify(timeline, plan()?, preserves_throttles, printed),
        Action::Cancel => {
            let plan = plan()?;
            arguments.number("timeout")?;
            verify::cancel(timeline, plan, preserves_throttles, printed)
        }
        Action::List => list(timeline, printed),
    }
}

fn list<O: Observer>(timeline: &mut Timeline<O>, printed: &mut Printed) -> Result<(), Stop> {
    let snapshot = cluster(timeline, "listPartitionReassignments")?;
    let moving = moving(&snapshot);
    if moving.is_empty() {
        printed.stdout.push_str("No partition reassignments found.\n");
        return Ok(());
    }
    printed.stdout.push_str("Current partition reassignments:\n");
    for (name, partition) in moving {
        let mut line = format!("{name}: replicas: {}.", ids(&partition.replicas));
        if !partition.adding.is_empty() {
            line.push_str(&format!(" adding: {}.", ids(&partition.adding)));
        }
        if !partition.removing.is_empty() {
            line.push_str(&format!(" removing: {}.", ids(&partition.removing)));
        }
        printed.stdout.push_str(&format!("{line}\n"));
    }
    Ok(())
}

/// The cluster's state, or the timeout of the call that would have asked for it.
fn cluster<O: Observer>(timeline: &mut Timeline<O>, call: &str) -> Result<Snapshot, Stop> {
    read(timeline, call, API_TIMEOUT).map_err(|error| Stop::Failed(error.in_future()))
}

/// Starts or cancels the reassignments of some partitions. Returns a line for each partition that was refused.
fn alter<'a, O: Observer>(
    timeline: &mut Timeline<O>,
    command: Command,
    names: impl Iterator<Item = &'a PartitionName>,
) -> Result<Vec<String>, Stop> {
    let outcome =
        ask(timeline, command, API_TIMEOUT)?.ok_or_else(|| Exception::timeout("alterPartitionReassignments"))?;
    let line = |name: &PartitionName, error: &KafkaError| format!("{}: {}", partition_name(name), error.message);
    if let Some(error) = outcome.error.as_ref().filter(|_| outcome.partitions.is_empty()) {
        return Ok(names.map(|name| line(name, error)).collect());
    }
    Ok(outcome.partitions.iter().filter_map(|done| Some(line(&done.partition, done.error.as_ref()?))).collect())
}

/// Whether a reassignment of the partition is going on.
fn is_moving(partition: &PartitionSnapshot) -> bool {
    !partition.adding.is_empty() || !partition.removing.is_empty()
}

/// Every partition that is being reassigned with its name, in name order.
fn moving(snapshot: &Snapshot) -> Vec<(String, &PartitionSnapshot)> {
    let mut topics: Vec<_> = snapshot.topics.iter().collect();
    topics.sort_by(|one, other| one.name.cmp(&other.name));
    let partitions = topics.into_iter().flat_map(|topic| {
        let moving = topic.partitions.iter().filter(|partition| is_moving(partition));
        moving.map(|partition| (format!("{}-{}", topic.name, partition.partition), partition))
    });
    partitions.collect()
}

fn find<'a>(snapshot: &'a Snapshot, name: &PartitionName) -> Option<&'a PartitionSnapshot> {
    let topic = snapshot.topics.iter().find(|topic| *topic.name == *name.topic)?;
    topic.partitions.iter().find(|partition| partition.partition == name.partition)
}

/// Looks topics up as `Admin.describeTopics` does, and fails with the first one that is missing.
fn describe_topics<'a>(snapshot: &'a Snapshot, names: Vec<&str>) -> Result<Vec<&'a TopicSnapshot>, Stop> {
    let describe = |name: &str| {
        check_topic_name(name)?;
        let found = snapshot.topics.iter().find(|topic| *topic.name == *name);
        found.ok_or_else(|| unknown(format!("Topic {name} not found.")))
    };
    sized_hash_order(names, |name| string_hash(name)).into_iter().map(describe).collect()
}

fn check_topic_name(name: &str) -> Result<(), Exception> {
    let text = match name {
        "" => "The given topic name '' cannot be represented in a request.",
        name if check_name(name).is_err() => "The request attempted to perform an operation on an invalid topic.",
        _ => return Ok(()),
    };
    Err(Exception::new("org.apache.kafka.common.errors.InvalidTopicException", text).in_future())
}

/// `UnknownTopicOrPartitionException` as a future throws it.
fn unknown(text: String) -> Stop {
    let inner = Exception::new("org.apache.kafka.common.errors.UnknownTopicOrPartitionException", text);
    Stop::Failed(inner.in_future())
}
