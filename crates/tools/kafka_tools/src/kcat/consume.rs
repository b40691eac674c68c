//! kcat as a consumer: of assigned partitions (`-C`), or as a member of a group (`-G`).
//!
//! Simplified: `kcat -C` runs as a librdkafka consumer with the group id `kcat`, which it never joins or commits to.
//! The real tool has no group id in this mode.

use config_keys::names::AUTO_COMMIT;
use engine::event::TopicPartition;
use engine::group::Callback;
use engine::scenario::ConsumerSpec;
use engine::{Observer, Timeline};

use super::arguments::{Arguments, Mode};
use super::format::Format;
use super::{fatal, metadata};
use crate::Printed;
use crate::process::{
    Application, Consumer, Ending, Item, Limits, Message, PRINTED_RECORDS_MAX, Process, Source, Start,
};
use crate::stop::Stop;

struct Kcat {
    arguments: Arguments,
    format: Format,
    /// The partitions that it has and has not finished. `-e` exits when none is left.
    open: Vec<TopicPartition>,
    count: u64,
    has_failed: bool,
}

/// Starts consuming. What has been printed so far moves into the process.
pub(super) fn start<O: Observer>(
    timeline: &mut Timeline<O>,
    arguments: Arguments,
    printed: &mut Printed,
) -> Result<Process, Stop> {
    let format = Format::new(&arguments)?;
    let mut configs = arguments.configs.clone();
    configs.entry("client.id".to_string()).or_insert_with(|| "rdkafka".to_string());
    let (source, start, open) = if arguments.mode == Mode::Group {
        if arguments.operands.is_empty() {
            return fatal("Failed to subscribe to 0 topics: Local: Invalid argument or configuration");
        }
        (Source::Topics(arguments.operands.clone()), arguments.start, Vec::new())
    } else {
        let partitions = partitions(timeline, &arguments)?;
        if !arguments.resumes {
            configs.entry("group.id".to_string()).or_insert_with(|| "kcat".to_string());
            configs.insert(AUTO_COMMIT.to_string(), "false".to_string());
        } else if !configs.contains_key("group.id") {
            return fatal("-o stored needs a group: add -X group.id=NAME");
        }
        let start = (!arguments.resumes).then(|| arguments.start.unwrap_or(Start::Beginning));
        (Source::Partitions(partitions.clone()), start, partitions)
    };
    let (name, client) = ("kcat-consumer".to_string(), Some("librdkafka".to_string()));
    let spec = ConsumerSpec { name, client, configs, ..ConsumerSpec::default() };
    let has_timestamps = format.prints_timestamp() || arguments.has('J') || arguments.stop_timestamp.is_some();
    let consumer = Consumer::start(timeline, spec, &source, start)?.with_timestamps(has_timestamps);
    if arguments.mode == Mode::Group {
        arguments.inform(printed, "Waiting for group rebalance");
    }
    let has_goal = arguments.has('e') || arguments.count.is_some() || arguments.stop_timestamp.is_some();
    let limits = Limits { timeout: None, has_goal, records_max: PRINTED_RECORDS_MAX };
    let application = Kcat { arguments, format, open, count: 0, has_failed: false };
    Ok(Process::consuming(consumer, Box::new(application), limits, std::mem::take(printed)))
}

fn partitions<O: Observer>(timeline: &mut Timeline<O>, arguments: &Arguments) -> Result<Vec<TopicPartition>, Stop> {
    let name = arguments.topic().unwrap_or_default();
    let snapshot = metadata::fetch(timeline, arguments, &format!("Failed to query metadata for topic {name}"))?;
    let Some(topic) = snapshot.topics.iter().find(|topic| *topic.name == *name) else {
        return fatal(format!("Topic {name} error: {}", metadata::UNKNOWN_TOPIC));
    };
    let count = topic.partitions.len() as i32;
    let numbers = match arguments.partition {
        None => 0..count,
        Some(only) if (0..count).contains(&only) => only..only + 1,
        Some(only) => {
            return fatal(format!("Topic {name} (with partitions 0..{}): partition {only} does not exist", count - 1));
        }
    };
    Ok(numbers.map(|number| TopicPartition { topic: topic.name.clone(), partition: number as u32 }).collect())
}

impl Application for Kcat {
    fn handle(&mut self, item: &Item, printed: &mut Printed) -> bool {
        match item {
            Item::Record(message) => return self.print(message, printed),
            Item::EndOfPartition(partition, offset) if self.open.contains(partition) => {
                return self.reach("end of topic", partition, *offset, self.arguments.has('e'), printed);
            }
            Item::Rebalance { callback, partitions, member, .. } => {
                self.open.retain(|partition| !partitions.contains(partition));
                if *callback == Callback::Assigned {
                    self.open.extend(partitions.iter().cloned());
                }
                self.arguments.inform(printed, &self.rebalanced(*callback, partitions, member));
            }
            Item::Error(error) => return self.fail(&format!("Consumer error: {}", error.message), printed),
            Item::Warning(text) => self.arguments.inform(printed, text),
            _ => {}
        }
        true
    }

    fn finish(&mut self, _ending: Ending, _printed: &mut Printed) -> i32 {
        i32::from(self.has_failed)
    }
}

impl Kcat {
    fn print(&mut self, message: &Message, printed: &mut Printed) -> bool {
        let Message { partition, offset, .. } = message;
        if self.arguments.mode == Mode::Consume && !self.open.contains(partition) {
            return true;
        }
        if self.arguments.stop_timestamp.is_some_and(|stop| message.timestamp >= stop) {
            return self.reach("stop timestamp for topic", partition, *offset, true, printed);
        }
        if let Err(reason) = self.format.write(message, &self.arguments, &mut printed.stdout) {
            let text = format!("Failed to format message in {} at offset {offset}: {reason}", named(partition));
            return self.fail(&format!("{text}: terminating"), printed);
        }
        self.count += 1;
        self.arguments.count != Some(self.count)
    }

    /// Reports that a partition has reached `what`, which finishes it if `is_final`. False if it was the last one.
    fn reach(
        &mut self,
        what: &str,
        partition: &TopicPartition,
        offset: u64,
        is_final: bool,
        out: &mut Printed,
    ) -> bool {
        self.open.retain(|other| !is_final || other != partition);
        let exiting = if self.open.is_empty() { ": exiting" } else { "" };
        self.arguments.inform(out, &format!("Reached {what} {} at offset {offset}{exiting}", named(partition)));
        !self.open.is_empty()
    }

    fn fail(&mut self, text: &str, printed: &mut Printed) -> bool {
        printed.err(&format!("% ERROR: {text}\n"));
        self.has_failed = true;
        false
    }

    fn rebalanced(&self, callback: Callback, partitions: &[TopicPartition], member: &str) -> String {
        let config = |name: &str| self.arguments.configs.get(name).map_or("", String::as_str);
        let (group, list) = (config("group.id"), partitions.iter().map(named).collect::<Vec<_>>().join(", "));
        let is_assigned = callback == Callback::Assigned;
        if config("partition.assignment.strategy") != "cooperative-sticky" && config("group.protocol") != "consumer" {
            let change = if is_assigned { "assigned" } else { "revoked" };
            return format!("Group {group} rebalanced (memberid {member}): {change}: {list}");
        }
        let change = if is_assigned { "assignment" } else { "revoke" };
        let lost = if callback == Callback::Lost { ", assignment lost" } else { "" };
        format!(
            "Group {group} rebalanced: incremental {change} of {} partition(s) (memberid {member}{lost}, COOPERATIVE \
             rebalance protocol): {list}",
            partitions.len()
        )
    }
}

fn named(partition: &TopicPartition) -> String {
    format!("{} [{}]", partition.topic, partition.partition)
}
