//! Infers unrecorded changes: topics that existed before the first step, and topics that were deleted so that a later
//! step could create them again.
//!
//! The recorded results imply both: a topic that is described must exist, and one that is created must not. Kafka
//! creates internal topics on first use, so their presence implies an earlier transaction or group.

use std::collections::{BTreeMap, BTreeSet};

use engine::Command;
use engine::scenario::{ProducerSpec, TopicSpec};
use serde_json::Value;

use super::sends::java;

/// The recorder backdates records by 20 minutes so that `find-hanging` lists them at once.
const HANGING_AGE_MS: i64 = 20 * 60_000;

/// Topic changes that no step records.
#[derive(Debug, Default)]
pub(super) struct Unrecorded {
    /// Assignment and configs of topics that exist at the first step.
    present: BTreeMap<String, Present>,
    /// Internal topics that appear in a result.
    internal: BTreeSet<String>,
    /// Topics that are gone before a step, by the step's number.
    deleted: BTreeMap<usize, String>,
    /// Whether some step runs `find-hanging`.
    finds_hanging: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Present {
    assignment: Vec<Vec<u32>>,
    configs: BTreeMap<String, String>,
}

impl Unrecorded {
    /// Scans a case's results in order.
    pub fn of(case: &Value) -> Unrecorded {
        let mut found = Unrecorded::default();
        // The differential recorder starts from an empty cluster and leaves no step out.
        if case["new_cluster"] == true {
            return found;
        }
        let mut seen = BTreeSet::new();
        for (number, step) in case["steps"].as_array().into_iter().flatten().enumerate() {
            found.finds_hanging |= step["args"].as_array().is_some_and(|words| words.contains(&"find-hanging".into()));
            if let Some(topic) = created(step) {
                if !seen.insert(topic.to_owned()) {
                    found.deleted.insert(number, topic.to_owned());
                }
                continue;
            }
            for (topic, present) in shown(step) {
                let is_known = seen.contains(&topic) && !found.present.contains_key(&topic);
                if topic.starts_with("__") {
                    found.internal.insert(topic);
                    continue;
                }
                if is_known {
                    continue;
                }
                // A description adds detail to an earlier listing.
                let known = found.present.entry(topic).or_default();
                if known.assignment.is_empty() {
                    *known = present;
                }
            }
            seen.extend(found.present.keys().cloned());
        }
        found
    }

    /// The commands that make the topics of the first step. Without a description a topic has one partition.
    pub fn before_the_first_step(&self) -> Vec<Command> {
        let create = |(topic, present): (&String, &Present)| Command::CreateTopic {
            topic: topic.clone(),
            partitions: None,
            replication_factor: None,
            assignment: Some(match &present.assignment[..] {
                [] => vec![vec![1]],
                lists => lists.to_vec(),
            }),
            configs: present.configs.clone(),
        };
        self.present.iter().map(create).chain(self.first_use_of_internal_topics()).collect()
    }

    /// A transaction with offsets that makes Kafka create its internal topics before the first step.
    fn first_use_of_internal_topics(&self) -> Vec<Command> {
        if self.internal.is_empty() {
            return Vec::new();
        }
        let producer = || "offstage".to_owned();
        let configs = BTreeMap::from([("transactional.id".to_owned(), producer())]);
        let spec = ProducerSpec { name: producer(), ..java(configs) };
        let mut commands =
            vec![Command::Producer(spec), Command::InitTransactions { producer: producer(), timeout_ms: None }];
        if self.internal.contains("__consumer_offsets") {
            commands.push(Command::BeginTransaction { producer: producer() });
            commands.push(Command::SendOffsetsToTransaction {
                producer: producer(),
                group: producer(),
                offsets: BTreeMap::from([("offstage-0".to_owned(), 0)]),
                generation: None,
                member: None,
                timeout_ms: None,
            });
        }
        commands.push(Command::Close { producer: producer(), timeout_ms: None });
        commands
    }

    /// How long before they are sent the records of `raw_produce` are stamped, in milliseconds.
    pub fn backdating_ms(&self) -> i64 {
        if self.finds_hanging { HANGING_AGE_MS } else { 0 }
    }

    /// The topic that a step creates although an earlier one did.
    pub fn deleted_before(&self, step: usize) -> Option<&str> {
        self.deleted.get(&step).map(String::as_str)
    }
}

/// The topic that a step created, with success.
fn created(step: &Value) -> Option<&str> {
    match step["do"].as_str()? {
        "create_topic" => step["topic"].as_str().filter(|_| step["saw"]["ok"] == true),
        "cli" => {
            let line = step["saw"]["stdout"].as_str()?.lines().find(|line| line.starts_with("Created topic "))?;
            line.strip_prefix("Created topic ")?.strip_suffix('.')
        }
        _ => None,
    }
}

/// The topics that the output of kafka-topics.sh shows.
fn shown(step: &Value) -> Vec<(String, Present)> {
    let is_topics = step["tool"].as_str().is_some_and(|tool| tool.starts_with("kafka-topics"));
    let args: Vec<&str> = step["args"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
    let stdout = step["saw"]["stdout"].as_str().unwrap_or_default();
    let existing = stdout.split_once(" : Topic '").and_then(|(_, rest)| rest.strip_suffix("' already exists.\n"));
    if let Some(topic) = existing.filter(|topic| is_topics && topic.starts_with("__")) {
        return vec![(topic.to_owned(), Present::default())];
    }
    if !is_topics || step["saw"]["exit"] != 0 {
        return Vec::new();
    }
    if args.contains(&"--list") {
        let names = stdout.lines().filter(|line| !line.is_empty());
        return names.map(|name| (name.to_owned(), Present::default())).collect();
    }
    if args.contains(&"--describe") { described(stdout) } else { Vec::new() }
}

/// The topics in `--describe` output, as the importer reads them.
fn described(text: &str) -> Vec<(String, Present)> {
    let present = |topic: TopicSpec| {
        // Every topic shows this config, because it is a cluster default.
        let own = topic.configs.into_iter().filter(|(name, value)| (&**name, &**value) != ("min.insync.replicas", "1"));
        (topic.name, Present { assignment: topic.assignment.unwrap_or_default(), configs: own.collect() })
    };
    import::read(text).scenario.into_iter().flat_map(|scenario| scenario.topics).map(present).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::{Present, Unrecorded};

    fn check(steps: Value, present: &[(&str, Present)], deleted: &[(usize, &str)]) {
        let found = Unrecorded::of(&json!({ "steps": steps }));
        assert_eq!(found.present, present.iter().map(|(name, topic)| ((*name).to_owned(), topic.clone())).collect());
        assert_eq!(found.deleted, deleted.iter().map(|(step, name)| (*step, (*name).to_owned())).collect());
    }

    fn cli(line: &str, stdout: &str) -> Value {
        let args: Vec<&str> = line.split(' ').collect();
        json!({ "do": "cli", "tool": "kafka-topics.sh", "args": args, "saw": { "exit": 0, "stdout": stdout } })
    }

    #[test]
    fn what_is_shown_before_it_is_made_was_there() {
        let described = "Topic: a\tTopicId: x\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: min.insync.replicas=1,retention.ms=5\n\
                         \tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\tElr: \tLastKnownElr: \n\
                         \tTopic: a\tPartition: 1\tLeader: 2\tReplicas: 2,1\tIsr: 1,2\tElr: \tLastKnownElr: \n";
        let assignment = vec![vec![1, 2], vec![2, 1]];
        let configs = [("retention.ms".to_owned(), "5".to_owned())].into();
        let a = Present { assignment, configs };
        check(
            json!([cli("--list", "__consumer_offsets\na\nb\n"), cli("--describe", described)]),
            &[("a", a.clone()), ("b", Present::default())],
            &[],
        );
        check(json!([cli("--describe", described)]), &[("a", a)], &[]);
        check(json!([cli("--create --topic a", "Created topic a.\n"), cli("--describe", described)]), &[], &[]);
    }

    #[test]
    fn records_are_backdated_for_find_hanging_whatever_it_printed() {
        let backdating = |line| Unrecorded::of(&json!({ "steps": [cli(line, "")] })).backdating_ms();
        assert_eq!((backdating("find-hanging --topic t"), backdating("list")), (1_200_000, 0));
    }

    #[test]
    fn what_is_made_twice_was_deleted_in_between() {
        let create = || cli("--create --topic a", "Created topic a.\n");
        check(json!([create(), cli("--create --topic a", ""), create()]), &[], &[(2, "a")]);
    }
}
