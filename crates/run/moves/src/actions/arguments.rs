//! Builds the simulator commands for user actions that have arguments, and parses such actions from text.

use std::collections::BTreeMap;

use engine::Command;

use crate::actions::producers::java_producer;
use crate::actions::{Target, Verb, record};

/// Returns the command that increases a topic's partition count to `count`.
pub fn grow(topic: &str, count: u32) -> Command {
    Command::CreatePartitions { topic: topic.to_owned(), partitions: count as i32, assignment: None }
}

pub fn subscribe(consumer: String, topics: Vec<String>) -> Command {
    Command::Subscribe { consumer, topics, pattern: None, re2j: None }
}

/// Parses an action such as `add-partition topic:orders 12` into a command. The troubleshooting exercises use this
/// small parser, so that the browser does not have to download the much larger `figure` crate.
pub fn command_of(written: &str) -> Option<Command> {
    let words = Vec::from_iter(written.split(' '));
    let [id, subject, arguments @ ..] = &words[..] else { return None };
    Some(match (Verb::from_id(id)?, target(subject)?, arguments) {
        (Verb::AddPartition, Target::Topic(topic), [count]) => grow(&topic, count.parse().ok()?),
        (Verb::AddProducer, Target::Cluster, [name]) => Command::Producer(java_producer((*name).to_owned())),
        (Verb::Subscribe, Target::Client(name), [topic]) => subscribe(name, vec![(*topic).to_owned()]),
        (Verb::Send, Target::Client(name), [topic, key, value]) => record(&name, topic, Some(key), Some(value), None),
        (Verb::Create, Target::Topic(topic), [partitions, replicas, configs @ ..]) => Command::CreateTopic {
            topic,
            partitions: Some(partitions.parse().ok()?),
            replication_factor: Some(replicas.parse().ok()?),
            assignment: None,
            configs: BTreeMap::from_iter(pairs(configs)?),
        },
        (Verb::Set, Target::Topic(topic), configs) => {
            let mut set = pairs(configs)?;
            let delete = set.extract_if(.., |(_, value)| value.is_empty()).map(|(name, _)| name).collect();
            Command::AlterConfigs { topic: Some(topic), broker: None, set: BTreeMap::from_iter(set), delete }
        }
        (verb, target, []) => verb.command(target)?,
        _ => return None,
    })
}

fn target(written: &str) -> Option<Target> {
    Some(match written.split_once(':').unwrap_or((written, "")) {
        ("cluster", "") => Target::Cluster,
        ("broker", id) => Target::Broker(id.parse().ok()?),
        ("producer" | "consumer", name) => Target::Client(name.to_owned()),
        ("topic", name) => Target::Topic(name.to_owned()),
        ("partition", name) => {
            let (topic, number) = name.rsplit_once('-')?;
            Target::Partition(topic.to_owned(), number.parse().ok()?)
        }
        _ => return None,
    })
}

fn pairs(words: &[&str]) -> Option<Vec<(String, String)>> {
    words.iter().map(|word| word.split_once('=').map(|(name, value)| (name.to_owned(), value.to_owned()))).collect()
}
