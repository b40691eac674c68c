//! Sets up consumers that stay at a fixed `offset`. They assign their partitions manually, seek, and never poll.
//! Several members share an offset differently: it is committed for their group, which they then join.

use std::collections::BTreeMap;

use course::Diagnostic;
use engine::{Command, Duration, Simulation};

use super::clients;
use crate::options::{Given, Options};
use crate::problem::Reporter;
use crate::story::{Story, Thing, find};

/// When members that share an offset start. Kafka resets the offsets of a group only while the group is empty.
pub const AFTER_RESET: Duration = Duration(units::SECOND / 2);

/// Returns the topic and partition number of each partition that a consumer reads.
pub fn partitions(story: &Story, options: &Options) -> Vec<(String, u32)> {
    let assigned = options.of_consumer().assign;
    let names = if assigned.is_empty() { clients::topics(story, options) } else { assigned.to_vec() };
    let mut partitions = Vec::new();
    for name in &names {
        let (topic, number) = story.target(name);
        let count = find(&story.topics, topic).map_or(0, |topic| story.partition_count(topic));
        partitions.extend(number.map_or(0..count, |own| own..own + 1).map(|number| (topic.to_owned(), number)));
    }
    partitions
}

/// Returns the names of the partitions that a consumer reads, such as `orders-0`.
pub fn partition_names(story: &Story, options: &Options) -> Vec<String> {
    partitions(story, options).iter().map(|(topic, number)| format!("{topic}-{number}")).collect()
}

/// Returns the commands that move a consumer to its `offset` at the start. Empty if the consumer has no offset.
pub fn commands(story: &Story, thing: &Thing) -> Result<Vec<Command>, Diagnostic> {
    let own = thing.options.of_consumer();
    let Some(offset) = own.offset.or(own.committed) else { return Ok(Vec::new()) };
    let (partitions, consumer) = (partitions(story, &thing.options), || thing.name.clone());
    if let Some(group) = own.group.filter(|_| own.shares_offset) {
        let offsets = offsets_by_partition(story, thing, own.committed.unwrap_or(offset))?;
        return Ok(vec![Command::AlterConsumerGroupOffsets { group: group.to_owned(), offsets }]);
    }
    if matches!(story.defaults(), "group" | "timeline") {
        let message = format!("The {} view does not draw offsets.", story.view_id());
        return Err(offset.place.problem(message, "Use the topic view."));
    }
    if let ([(topic, _), _, ..], []) = (&partitions[..], own.assign) {
        let message = format!(
            "{} reads {} partitions, but an offset applies to only one partition.",
            thing.name,
            partitions.len()
        );
        return Err(offset.place.problem(message, format!("Add assign={topic}-0, or set partitions=1 on the topic.")));
    }
    let mut commands = vec![Command::StopPoll { consumer: consumer() }];
    // The scenario's own `assign` waits for metadata, which would be too late for the seek.
    commands.push(Command::Assign { consumer: consumer(), partitions: partition_names(story, &thing.options) });
    for ((topic, partition), offset) in partitions.iter().cloned().zip(spread(offset, partitions.len())?) {
        commands.push(Command::Seek { consumer: consumer(), topic, partition, offset });
    }
    if own.group.is_some() {
        let offsets = offsets_by_partition(story, thing, own.committed.unwrap_or(offset))?;
        commands.push(Command::CommitSync { consumer: consumer(), offsets: Some(offsets) });
    }
    Ok(commands)
}

fn offsets_by_partition(
    story: &Story,
    thing: &Thing,
    given: Given<&[u64]>,
) -> Result<BTreeMap<String, u64>, Diagnostic> {
    let names = partition_names(story, &thing.options);
    let each = spread(given, names.len())?;
    let mut offsets = BTreeMap::new();
    offsets.extend(names.into_iter().zip(each));
    Ok(offsets)
}

/// Returns one offset for each of `count` partitions. A single offset applies to all of them.
fn spread(offsets: Given<&[u64]>, count: usize) -> Result<Vec<u64>, Diagnostic> {
    match offsets.value {
        [only] => Ok(vec![*only; count]),
        each if each.len() == count => Ok(each.to_vec()),
        other => Err(offsets.value_place.problem(
            format!("This option lists {} offsets for {}.", other.len(), units::count(count, "partition")),
            "Write one offset, or one for each partition that is read.",
        )),
    }
}

/// Reports each consumer offset that is still beyond the end of the log when the simulation ends.
pub fn check_reached(story: &Story, simulation: &Simulation, report: &mut Reporter) {
    // The compiler does not simulate streams to their end, so the final log end offsets are unknown.
    if story.acts.iter().any(|act| act.is_stream()) {
        return;
    }
    for thing in &story.consumers {
        let own = thing.options.of_consumer();
        for given in own.offset.into_iter().chain(own.committed) {
            let snapshot = simulation.snapshot(0);
            for ((topic, number), offset) in partitions(story, &thing.options).iter().zip(given.value.iter().cycle()) {
                let topic_state = snapshot.topics.iter().find(|state| *state.name == **topic);
                let Some(state) = topic_state.and_then(|state| state.partitions.get(*number as usize)) else {
                    continue;
                };
                let end = state.logs.iter().map(|log| log.log_end_offset).fold(state.log_end_offset, u64::max);
                if *offset > end {
                    let message = format!("{topic}-{number} ends at offset {end}, before {offset}.");
                    let hint = format!("Use a lower offset, or add: topic {topic} records={}", offset + 1);
                    report.error(given.value_place.problem(message, hint));
                }
            }
        }
    }
}
