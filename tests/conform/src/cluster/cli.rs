//! The verb `cli`: runs a command line and compares its output with the recording.
//!
//! The `console` crate implements the tools.

use std::collections::BTreeMap;

use engine::event::TopicPartition;
use kafka_tools::{Input, Invocation, Printed, Tool};
use serde_json::Value;

use super::replay::{Replay, text};
use super::tables;
use super::text::normalize;

/// Files that a step may bring along, by the name that the arguments use.
const FILES: [&str; 2] = [".json", ".properties"];

/// What precedes a list of options or states whose order changes with every start of the JVM.
const BEFORE_SETS: [&str; 4] = [" options: ", " scenarios: ", "Option combination ", "Valid states are: "];

impl Replay {
    pub fn cli(&mut self, step: &Value) -> Result<(), String> {
        let name = text(step, "tool")?;
        let tool = match Tool::named(name) {
            None | Some(Tool::Later(_)) => return Err(format!("{name} is not in the console yet")),
            Some(tool) => tool,
        };
        let given = step["args"].as_array().ok_or("args must be a list")?;
        let mut arguments = Vec::new();
        if !name.starts_with("kafka-dump-log") {
            arguments.extend(["--bootstrap-server".to_owned(), "broker:19091".to_owned()]);
        }
        arguments.extend(given.iter().map(|word| word.as_str().map_or_else(|| word.to_string(), str::to_owned)));
        let is_assigned = has_assignment(&arguments);
        self.settle_instant();
        let fields = step.as_object().into_iter().flatten();
        let files = fields.filter(|(field, _)| FILES.iter().any(|ending| field.ends_with(ending)));
        let files = files.filter_map(|(field, content)| Some((field.clone(), content.as_str()?.to_owned())));
        let input = Input { lines: Vec::new(), files: files.collect() };
        let before = self.all_leaders();
        let printed = kafka_tools::invoke(&mut self.timeline, &Invocation { tool, arguments, input });
        self.remember_placement(&before, is_assigned);
        self.compare_printed(&step["saw"], &printed)
    }

    /// Compares what a tool printed with what was recorded of it.
    pub fn compare_printed(&mut self, saw: &Value, printed: &Printed) -> Result<(), String> {
        let brokers = self.broker_ids();
        let [stdout, stderr] = [&printed.stdout, &printed.stderr].map(|text| normalize(text, &brokers));
        for (field, got) in [("stdout", &stdout), ("stderr", &stderr)] {
            // Log lines are left out of the recordings, their blank lines are not.
            let blank: &[char] = if field == "stderr" { &['\n'] } else { &[] };
            let Some(expected) = saw[field].as_str() else { continue };
            let comparable = |text: &str| Value::from(self.comparable(text.trim_matches(blank)));
            let (expected, got) = (comparable(&normalize(expected, &[])), comparable(got));
            self.compare(&format!("saw.{field}"), &expected, &got)?;
        }
        if !saw["exit"].is_null() {
            self.compare("saw.exit", &saw["exit"], &Value::from(printed.exit))?;
        }
        match saw["exit_message"].as_str() {
            Some(_) => {
                let first = stderr.trim_start_matches('\n').lines().next().unwrap_or_default();
                self.compare("saw.exit_message", &saw["exit_message"], &Value::from(first))
            }
            None => Ok(()),
        }
    }

    pub fn broker_ids(&self) -> Vec<u32> {
        self.snapshot().brokers.iter().map(|broker| broker.id).collect()
    }

    /// Without an assignment, the controller chooses the brokers of new partitions at random.
    fn remember_placement(&mut self, before: &BTreeMap<String, Option<u32>>, is_assigned: bool) {
        for name in self.all_leaders().keys().filter(|name| !before.contains_key(*name)) {
            match TopicPartition::split(name) {
                Some((topic, 0)) if is_assigned => drop(self.placed.remove(topic)),
                Some((topic, _)) if !is_assigned => drop(self.placed.insert(topic.to_owned())),
                _ => {}
            }
        }
    }

    /// Removes what differs between two runs of Kafka: the order of configs, of in-sync replicas and of partitions in a
    /// message, and brokers that the controller chose.
    fn comparable(&self, text: &str) -> String {
        let text = any_proposal(&entries_in_order(text));
        let text = tables::comparable(&text, &self.names);
        text.split('\n').map(|line| self.comparable_line(line)).collect::<Vec<_>>().join("\n")
    }

    fn comparable_line(&self, line: &str) -> String {
        if let Some((text, set)) =
            BEFORE_SETS.iter().find_map(|words| Some(line.split_at(line.find(words)? + words.len())))
        {
            return format!("{text}{}", sorted(&set.replace(['[', ']', ',', '"'], ""), " "));
        }
        // A request to all brokers fails with the error of the one that responds first.
        if let Some((start, rest)) = line.split_once("ListTransactions request sent to broker ") {
            return format!("{start}ListTransactions to any broker{}", rest.trim_start_matches(char::is_numeric));
        }
        // The coordinator in `--state` leads a randomly placed partition.
        if let Some((start, rest)) = line.split_once(" broker:1909").filter(|(_, rest)| rest.contains("  (")) {
            return format!("{start} any broker{}", rest.split_once(')').map_or(rest, |(_, end)| end));
        }
        if !line.contains("\tPartitionCount: ") && !line.contains("\tPartition: ") {
            return partitions_in_order(line);
        }
        let is_internal = line.contains("Topic: __");
        let is_placed = is_internal || self.placed.iter().any(|topic| line.contains(&format!("Topic: {topic}\t")));
        let fields = line.split('\t').map(|field| match field.split_once(": ") {
            Some(("Configs", settings)) => format!("Configs: {}", sorted(settings, ",")),
            Some((list @ ("Replicas" | "Isr"), brokers)) if is_placed => {
                format!("{list}: {} brokers", brokers.split(',').filter(|broker| !broker.is_empty()).count())
            }
            Some(("Leader", broker)) if is_placed && broker != "none" => "Leader: any broker".to_owned(),
            Some((list @ ("Isr" | "Elr" | "LastKnownElr"), brokers)) => format!("{list}: {}", sorted(brokers, ",")),
            _ => field.to_owned(),
        });
        fields.collect::<Vec<_>>().join("\t")
    }
}

/// Whether kafka-topics.sh is told where to put replicas. A list of only commas is empty to it.
fn has_assignment(arguments: &[String]) -> bool {
    let mut rest = arguments.iter().skip_while(|word| !word.starts_with("--replica-assignment"));
    rest.next().is_some() && !rest.next().is_some_and(|list| list.chars().all(|letter| letter == ','))
}

/// Sorts the partitions that kafka-delete-records.sh and kafka-log-dirs.sh list. Their order varies between runs.
fn entries_in_order(text: &str) -> String {
    if let Some((start, lines)) = text.split_once("Records delete operation completed:\n") {
        return format!("{start}Records delete operation completed:\n{}\n", sorted(lines.trim_end(), "\n"));
    }
    let directory = |part: &str| match part.split_once("}],\"error\"") {
        Some((entries, rest)) => format!("{}}}],\"error\"{rest}", sorted(entries, "},{")),
        None => part.to_owned(),
    };
    let start = "\"logDirs\":[{\"partitions\":[{";
    text.split(start).map(directory).collect::<Vec<_>>().join(start)
}

/// `--generate` proposes a random placement, so only the number of distinct brokers in each replica list is compared.
fn any_proposal(text: &str) -> String {
    let Some(at) = text.find("Proposed partition reassignment configuration") else { return text.to_owned() };
    let mut parts = text[at..].split("\"replicas\":[");
    let start = format!("{}{}", &text[..at], parts.next().unwrap_or_default());
    parts.filter_map(|part| part.split_once(']')).fold(start, |shown, (brokers, rest)| {
        let count = brokers.split(',').collect::<std::collections::BTreeSet<_>>().len();
        format!("{shown}\"replicas\":{count} brokers{rest}")
    })
}

/// Puts the list of partitions that ends a message, such as `le-1, le-0`, in order.
fn partitions_in_order(line: &str) -> String {
    let is_partition = |word: &str| TopicPartition::split(word).is_some_and(|(topic, _)| !topic.is_empty());
    let separator = if line.contains(", ") { ", " } else { "," };
    let before_list = line.split(separator).next().and_then(|first| first.rfind(' ')).map_or(0, |at| at + 1);
    let (text, list) = line.split_at(before_list);
    if list.contains(separator) && list.split(separator).all(is_partition) {
        return format!("{text}{}", sorted(list, separator));
    }
    line.to_owned()
}

fn sorted(list: &str, separator: &str) -> String {
    let mut entries: Vec<&str> = list.split(separator).collect();
    entries.sort_unstable();
    entries.join(separator)
}

#[cfg(test)]
mod unit {
    use super::partitions_in_order;

    #[test]
    fn partitions_of_a_message_have_no_order() {
        let message = "Valid replica already elected for partitions le-1, le-0";
        assert_eq!(partitions_in_order(message), "Valid replica already elected for partitions le-0, le-1");
        let started = "Successfully started partition reassignments for payments-0,payments-1";
        assert_eq!(partitions_in_order(started), started);
        assert_eq!(partitions_in_order("Missing required partitions b, a"), "Missing required partitions b, a");
    }
}
