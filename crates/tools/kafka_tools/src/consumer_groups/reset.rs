//! `--reset-offsets`: computes a group's new offsets and optionally commits them.
//!
//! Follows `ConsumerGroupCommand` and `GroupOffsetsResetter` of 4.3.1. What the tool only logs is left out.

use std::collections::BTreeMap;

use engine::command::PartitionName;
use engine::event::TopicPartition;
use engine::group::GroupState;
use engine::snapshot::{PartitionSnapshot, Snapshot};
use engine::{Command, Observer};

use super::arguments::{Arguments, SCENARIOS, Settings};
use super::plan::{self, Named};
use super::service::{Service, committed, group, partition, unknown_topic};
use super::{describe, list, print_error, when};
use crate::exception::Exception;
use crate::get_offsets::first_not_older;
use crate::java_order::{copied_hash_order, hash_order, partition_hash, string_hash};
use crate::options::Options;
use crate::place::unix_millis;
use crate::stop::Stop;
use crate::{Input, Printed};

/// Offsets to set, by partition.
type Offsets = Vec<(TopicPartition, u64)>;

/// The state for computing one group's reset.
struct Reset<'a> {
    arguments: &'a Arguments,
    settings: &'a Settings,
    input: &'a Input,
    group: &'a str,
    logs: Logs<'a>,
}

/// What a reset looks up in the logs, for consumer groups and share groups alike (`OffsetsUtils`).
pub(crate) struct Logs<'a> {
    pub(crate) snapshot: &'a Snapshot,
}

/// Computes and sets the offsets of each group.
pub(super) fn reset<O: Observer>(
    service: &mut Service<'_, O>,
    arguments: &Arguments,
    settings: &Settings,
    input: &Input,
    printed: &mut Printed,
) -> Result<(), Stop> {
    let options = &arguments.options;
    let mut ids = if options.has("all-groups") { list::ids(service)? } else { options.all("group").to_vec() };
    ids.sort();
    ids.dedup();
    let found = service.coordinated(&ids, "describeGroups");
    let snapshot = found.map_err(|error| Stop::Failed(error.in_future().inside("java.lang.RuntimeException")))?;
    let mut plans = Vec::new();
    for id in hash_order(ids, |id| string_hash(id)) {
        // A group of another type is treated as missing.
        let state = match describe::unknown_group(&snapshot, &id) {
            Some(_) => GroupState::Dead,
            None => group(&snapshot, &id).map_or(GroupState::Dead, |group| group.state),
        };
        if ![GroupState::Empty, GroupState::Dead].contains(&state) {
            let text = format!(
                "Assignments can only be reset if the group '{id}' is inactive, but the current state is {}.",
                state.name()
            );
            print_error(&text, None, printed);
            plans.push((id, Offsets::new()));
            continue;
        }
        let reset = Reset { arguments, settings, input, group: &id, logs: Logs { snapshot: &snapshot } };
        let offsets = reset.offsets(service, printed)?;
        let mut offsets = hash_order(offsets, |(name, _)| hash(name));
        let is_committed = |(known, _): &(TopicPartition, _)| offsets.iter().any(|(name, _)| name == known);
        if options.has("to-current") && !committed(&snapshot, &id).iter().any(is_committed) {
            offsets = copied_hash_order(offsets, |(name, _)| hash(name));
        }
        if options.has("execute") && !options.has("dry-run") {
            alter(service, &offsets, |offsets| Command::AlterConsumerGroupOffsets { group: id.clone(), offsets })?;
        }
        plans.push((id, offsets));
    }
    if options.has("export") {
        export(&plans, options.all("group").len() == 1, printed);
    } else {
        print_plans(&plans, printed);
    }
    Ok(())
}

/// `TopicPartition.hashCode`.
pub(crate) fn hash(name: &TopicPartition) -> i32 {
    partition_hash(&PartitionName { topic: name.topic.to_string(), partition: name.partition })
}

/// Sends the command that sets these offsets. Whatever the reason of a refusal, the Admin client names the partitions.
pub(crate) fn alter<O: Observer>(
    service: &mut Service<'_, O>,
    offsets: &Offsets,
    command: impl FnOnce(BTreeMap<String, u64>) -> Command,
) -> Result<(), Stop> {
    let command = command(BTreeMap::from_iter(offsets.iter().map(|(name, offset)| (name.to_string(), *offset))));
    let Err(mut error) = service.send(command)? else { return Ok(()) };
    let names: Vec<String> = offsets.iter().map(|(name, _)| name.to_string()).collect();
    error.message = format!("Failed altering group offsets for the following partitions: [{}]", names.join(", "));
    Err(Stop::Failed(Exception::of_kafka(&error)))
}

fn export(plans: &[(String, Offsets)], is_single: bool, printed: &mut Printed) {
    for (id, offsets) in plans {
        for (name, offset) in offsets {
            printed.out(&plan::exported((!is_single).then_some(id), name, *offset));
        }
    }
    printed.out("\n");
}

/// The table of new offsets.
pub(crate) fn print_plans(plans: &[(String, Offsets)], printed: &mut Printed) {
    let length = |text: &str| text.chars().count();
    let width = plans.iter().map(|(id, _)| length(id)).max().unwrap_or(0).max(15);
    let names = plans.iter().flat_map(|(_, offsets)| offsets).map(|(name, _)| length(&name.topic));
    let topic_width = names.max().unwrap_or(0).max(15);
    let mut line = |id: &str, topic: &str, partition: &str, offset: &str| {
        printed.out(&format!("\n{id:<width$} {topic:<topic_width$} {partition:<10} {offset}"));
    };
    if !plans.is_empty() {
        line("GROUP", "TOPIC", "PARTITION", "NEW-OFFSET");
    }
    for (id, offsets) in plans {
        for (name, offset) in offsets {
            line(id, &name.topic, &name.partition.to_string(), &offset.to_string());
        }
    }
    printed.out("\n");
}

impl Reset<'_> {
    /// New offsets of the group.
    fn offsets<O: Observer>(&self, service: &mut Service<'_, O>, printed: &mut Printed) -> Result<Offsets, Stop> {
        let names = self.scope()?;
        self.logs.check(&names)?;
        let has = |name: &str| self.arguments.options.has(name);
        if has("to-offset") {
            let offset = self.settings.to_offset.unwrap_or(0);
            return self.in_range(names.into_iter().map(|name| (name, offset)).collect());
        }
        if has("to-earliest") || has("to-latest") || has("to-datetime") {
            return self.logs.offsets(service, names, &self.arguments.options, printed);
        }
        if has("shift-by") {
            return self.shifted(names);
        }
        if let Some(text) = &self.settings.by_duration {
            let span = when::duration(text).map_err(Stop::Failed)?;
            let now = unix_millis(service.timeline.now().millis() as i64);
            return self.logs.not_older(service, names, now.saturating_sub(span), printed);
        }
        if let Some(file) = self.arguments.options.all("from-file").first() {
            return self.of_file(file, printed);
        }
        if has("to-current") {
            let current = committed(self.logs.snapshot, self.group);
            let offset =
                |name: &TopicPartition| current.iter().find(|(known, _)| known == name).map(|(_, offset)| *offset);
            let (known, unknown): (Vec<_>, Vec<_>) = names.into_iter().partition(|name| offset(name).is_some());
            let known = known.into_iter().filter_map(|name| offset(&name).map(|offset| (name, offset)));
            return Ok(known.chain(self.logs.at(unknown, |found| found.high_watermark)?).collect());
        }
        let all = SCENARIOS.map(|scenario| format!("[{scenario}]")).join(", ");
        Err(Stop::Usage(format!("Option '[reset-offsets]' requires one of the following scenarios: [{all}]")))
    }

    /// The partitions that the options name.
    fn scope(&self) -> Result<Vec<TopicPartition>, Stop> {
        let options = &self.arguments.options;
        if options.has("all-topics") {
            let committed = committed(self.logs.snapshot, self.group);
            return Ok(hash_order(committed.into_iter().map(|(name, _)| name).collect(), hash));
        }
        if options.has("topic") {
            return self.logs.named(options.all("topic"));
        }
        if options.has("from-file") {
            return Ok(Vec::new());
        }
        Err(Stop::Usage("One of the reset scopes should be defined: --all-topics, --topic.".to_string()))
    }

    /// Clamps offsets to the log's range.
    fn in_range(&self, wanted: Vec<(TopicPartition, i64)>) -> Result<Offsets, Stop> {
        let names = wanted.iter().map(|(name, _)| name.clone()).collect();
        let ranges = self.logs.at(names, |found| found.log_start_offset)?;
        let ranges = ranges.into_iter().zip(wanted).map(|((name, start), (_, offset))| {
            let end = partition(self.logs.snapshot, &name).map_or(start, |found| found.high_watermark);
            let offset = if offset > end as i64 { end } else { u64::try_from(offset).unwrap_or(0).max(start) };
            (name, offset)
        });
        Ok(ranges.collect())
    }

    fn shifted(&self, names: Vec<TopicPartition>) -> Result<Offsets, Stop> {
        let current = committed(self.logs.snapshot, self.group);
        let shift = self.settings.shift_by.unwrap_or(0);
        let shifted = names.into_iter().map(|name| match current.iter().find(|(known, _)| *known == name) {
            Some((_, offset)) => Ok((name, (*offset as i64).saturating_add(shift))),
            None => Err(Stop::Failed(Exception::of_argument(format!(
                "Cannot shift offset for partition {}-{} since there is no current committed offset",
                name.topic, name.partition
            )))),
        });
        self.in_range(shifted.collect::<Result<Vec<_>, _>>()?)
    }

    fn of_file(&self, file: &str, printed: &mut Printed) -> Result<Offsets, Stop> {
        let text = self.input.file(file).map_err(|cause| {
            let mut unread = Exception::new("java.io.IOException", format!("Unable to read file {file}"));
            unread.cause = Some(Box::new(cause));
            Stop::Failed(unread.inside("java.lang.RuntimeException"))
        })?;
        let mut plans = plan::read(text, self.arguments.options.all("group")).map_err(Stop::Failed)?;
        match plans.remove(self.group) {
            Some(wanted) => self.in_range(wanted),
            None => {
                print_error(&format!("No reset plan for group {} found.", self.group), None, printed);
                Ok(Offsets::new())
            }
        }
    }
}

impl Logs<'_> {
    /// The partitions that arguments of `--topic` name.
    pub(crate) fn named(&self, arguments: &[String]) -> Result<Vec<TopicPartition>, Stop> {
        let Named { mut partitions, topics } = plan::named(arguments)?;
        for topic in hash_order(topics, |topic| string_hash(topic)) {
            let found = self.snapshot.topics.iter().find(|known| *known.name == *topic);
            let found = found.ok_or_else(|| Stop::Failed(unknown_topic()))?;
            let all = found.partitions.iter();
            partitions.extend(all.map(|one| TopicPartition { topic: found.name.clone(), partition: one.partition }));
        }
        Ok(partitions)
    }

    /// Offsets by `--to-earliest`, by `--to-latest`, or else by `--to-datetime`.
    pub(crate) fn offsets<O: Observer>(
        &self,
        service: &Service<'_, O>,
        names: Vec<TopicPartition>,
        options: &Options,
        printed: &mut Printed,
    ) -> Result<Offsets, Stop> {
        if options.has("to-earliest") {
            return self.at(names, |found| found.log_start_offset);
        }
        if options.has("to-latest") {
            return self.at(names, |found| found.high_watermark);
        }
        let text = options.all("to-datetime").first().map_or("", String::as_str);
        self.not_older(service, names, when::datetime(text).map_err(Stop::Failed)?, printed)
    }

    /// Every partition must exist and have a leader.
    pub(crate) fn check(&self, names: &[TopicPartition]) -> Result<(), Stop> {
        let has_topic = |name: &&TopicPartition| self.snapshot.topics.iter().any(|topic| *topic.name == *name.topic);
        if !names.iter().all(|name| has_topic(&name)) {
            return Err(Stop::Failed(unknown_topic().in_future().inside("java.lang.RuntimeException")));
        }
        let listed = |is_meant: &dyn Fn(Option<&PartitionSnapshot>) -> bool| {
            let meant = names.iter().filter(|name| is_meant(partition(self.snapshot, name)));
            meant.map(|name| format!("{}-{}", name.topic, name.partition.cast_signed())).collect::<Vec<_>>().join(",")
        };
        for (class, names, what) in [
            ("UnknownTopicOrPartitionException", listed(&|found| found.is_none()), "do not exist"),
            (
                "LeaderNotAvailableException",
                listed(&|found| found.is_some_and(|found| found.leader.is_none())),
                "have no leader",
            ),
        ] {
            if !names.is_empty() {
                let class = format!("org.apache.kafka.common.errors.{class}");
                return Err(Stop::Failed(Exception::new(&class, format!("The partitions \"{names}\" {what}"))));
            }
        }
        Ok(())
    }

    fn at(&self, names: Vec<TopicPartition>, offset: impl Fn(&PartitionSnapshot) -> u64) -> Result<Offsets, Stop> {
        let found = |name: &TopicPartition| {
            partition(self.snapshot, name)
                .ok_or_else(|| Stop::Failed(unknown_topic().in_future().inside("java.lang.RuntimeException")))
        };
        names.into_iter().map(|name| found(&name).map(|found| (name, offset(found)))).collect()
    }

    /// The first record at or after the timestamp, or else the log end.
    fn not_older<O: Observer>(
        &self,
        service: &Service<'_, O>,
        names: Vec<TopicPartition>,
        millis: i64,
        printed: &mut Printed,
    ) -> Result<Offsets, Stop> {
        let mut offsets = Offsets::new();
        for name in hash_order(names, hash) {
            let Some(found) = partition(self.snapshot, &name) else { continue };
            let offset = match first_not_older(&*service.timeline, &name.topic, found, millis) {
                Some(offset) => offset,
                None => {
                    printed.out(&format!(
                        "\nWarn: Partition {} from topic {} is empty. Falling back to latest known offset.\n",
                        name.partition, name.topic
                    ));
                    found.high_watermark
                }
            };
            offsets.push((name, offset));
        }
        Ok(offsets)
    }
}
