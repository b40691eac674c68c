//! Proposes how a person would write a command. The writer checks each proposal, so these need not be exact.

use std::collections::BTreeMap;

use engine::command::ElectionKind;
use engine::scenario::Workload;
use engine::{Command, Duration};
use moves::actions::Verb;

use super::{Writer, clients, normal, quote};
use crate::compile::{ENDLESS, numbered_values};
use crate::names::{self, usual};
use crate::problem::Place;

/// A shorter list is easier to read than its range.
const RANGE_MIN: usize = 4;

pub fn seconds(time: Duration) -> String {
    let text = format!("{}.{:06}", time.0 / units::SECOND, time.0 % units::SECOND);
    format!("{}s", text.trim_end_matches('0').trim_end_matches('.'))
}

pub fn duration(time: Duration) -> String {
    if time.0 < units::SECOND { format!("{}ms", units::decimal(time.0, 1_000, 3)) } else { seconds(time) }
}

pub fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    let items = Vec::from_iter(items.into_iter().map(|item| quote(&item.to_string())));
    if let [first, .., last] = &items[..]
        && items.len() >= RANGE_MIN
    {
        let number = last.rsplit(|sign: char| !sign.is_ascii_digit()).next().unwrap_or_default();
        let range = format!("{first}..{number}");
        if names::expand(&range, Place::START, &mut items.len()).is_ok_and(|expanded| expanded == items) {
            return range;
        }
    }
    items.join(",")
}

/// An option with a space before it, or nothing if it has no value.
pub fn option(name: &str, value: Option<impl ToString>) -> String {
    let value = value.map(|value| value.to_string()).filter(|value| !value.is_empty());
    value.map(|value| format!(" {name}={value}")).unwrap_or_default()
}

/// The options that turn one set of configs into another.
pub fn changed_configs(old: &BTreeMap<String, String>, new: &BTreeMap<String, String>) -> String {
    let set = new.iter().filter(|(name, value)| old.get(*name) != Some(value));
    let unset = list(old.keys().filter(|name| !new.contains_key(*name)));
    String::from_iter(set.map(|(name, value)| option(name, Some(quote(value))))) + &option("unset", Some(unset))
}

pub fn configs(configs: &BTreeMap<String, String>) -> String {
    changed_configs(&BTreeMap::new(), configs)
}

pub fn action(subject: &str, verb: Verb) -> String {
    format!("{} {}", quote(subject), usual(verb.spellings()))
}

/// The phrases that may give the first of these commands and some that follow it, the best first.
pub fn propose(writer: &Writer, commands: &[&Command]) -> Vec<String> {
    let mut phrases = match commands {
        [Command::BeginTransaction { .. }, Command::Send { .. }, ..]
        | [Command::AlterGroupConfigs { .. }, Command::ShareConsumer(_), ..] => propose(writer, &commands[1..]),
        _ => Vec::new(),
    };
    let command = normal::command(commands[0].clone());
    phrases.extend(throttle(commands));
    phrases.extend(plain_moves(&command).into_iter().map(|(subject, verb)| action(&subject, verb)));
    phrases.extend(of_client(writer, &command).or_else(|| of_cluster(&command)));
    phrases.extend(clients::starts(writer, &command));
    phrases
}

/// The moves without arguments that may start with a command.
fn plain_moves(command: &Command) -> Vec<(String, Verb)> {
    let of_broker = |id: &u32, verb| vec![(format!("broker-{id}"), verb)];
    let of = |name: &str, verb| vec![(name.to_owned(), verb)];
    match command {
        Command::KillBroker { broker } => of_broker(broker, Verb::Kill),
        Command::StopBroker { broker } => of_broker(broker, Verb::Stop),
        Command::PauseBroker { broker } => of_broker(broker, Verb::Freeze),
        Command::ResumeBroker { broker } => of_broker(broker, Verb::Unfreeze),
        Command::HoldFetches { broker } => of_broker(broker, Verb::PauseFetching),
        Command::FetchOnce { broker } => of_broker(broker, Verb::FetchOnce),
        Command::ReleaseFetches { broker } => of_broker(broker, Verb::ResumeFetching),
        Command::SlowDisk { broker, .. } => of_broker(broker, Verb::SpeedUp),
        Command::CutLink { from, .. } => of(from, Verb::Isolate),
        Command::HealLink { from, .. } => of(from, Verb::Reconnect),
        Command::Crash { client } => of(client, Verb::Crash),
        Command::Freeze { client } => of(client, Verb::Freeze),
        Command::Thaw { client } => of(client, Verb::Unfreeze),
        Command::InitTransactions { producer, .. } => of(producer, Verb::Init),
        Command::BeginTransaction { producer } => of(producer, Verb::Begin),
        Command::CommitTransaction { producer, .. } => of(producer, Verb::Commit),
        Command::AbortTransaction { producer, .. } => of(producer, Verb::Abort),
        Command::Flush { producer, .. } => of(producer, Verb::Flush),
        Command::Close { producer, .. } => of(producer, Verb::Close),
        Command::SetWorkload { producer, workload: None } => of(producer, Verb::StopSending),
        Command::SetWorkload { producer, .. } => of(producer, Verb::ResumeSending),
        Command::CloseConsumer { consumer, .. } => of(consumer, Verb::Leave),
        Command::StopPoll { consumer } => of(consumer, Verb::StopPolling),
        Command::ResumePoll { consumer } => of(consumer, Verb::ResumePolling),
        Command::CommitSync { consumer, .. } => of(consumer, Verb::CommitOffsets),
        Command::Seek { consumer, .. } | Command::SeekToBeginning { consumer, .. } => of(consumer, Verb::Rewind),
        Command::SeekToEnd { consumer, .. } => of(consumer, Verb::SeekToEnd),
        Command::SetProcessing { consumer, .. } => [of(consumer, Verb::SlowDown), of(consumer, Verb::SpeedUp)].concat(),
        Command::DeleteTopic { topic } => of(topic, Verb::Delete),
        Command::RollSegment { topic, partition } => of(&format!("{topic}-{partition}"), Verb::Roll),
        Command::CleanLog { topic, partition } => of(&format!("{topic}-{partition}"), Verb::Clean),
        Command::ElectLeaders { election, partitions: Some(partitions) } => {
            let verb = if *election == ElectionKind::Unclean { Verb::ElectUnclean } else { Verb::ElectPreferred };
            partitions.iter().take(1).map(|it| (format!("{}-{}", it.topic, it.partition), verb)).collect()
        }
        other => engine::response_dropped_by(other).map_or_else(Vec::new, |name| of(name, Verb::DropResponse)),
    }
}

fn throttle(commands: &[&Command]) -> Option<String> {
    let mut sets =
        commands.iter().map_while(|it| if let Command::AlterConfigs { set, .. } = it { Some(set) } else { None });
    let rate = sets.find_map(|set| set.get("leader.replication.throttled.rate"))?;
    Some(format!("{} {rate}B/s", action("cluster", Verb::Throttle)))
}

fn of_cluster(command: &Command) -> Option<String> {
    Some(match command {
        Command::CreateTopic { topic, partitions, replication_factor, configs: own, .. } => {
            let counts = option("partitions", *partitions) + &option("replicas", *replication_factor);
            format!("topic {}{counts}{}", quote(topic), configs(own))
        }
        Command::CreatePartitions { topic, partitions, .. } => {
            format!("{} {partitions}", action(topic, Verb::AddPartition))
        }
        Command::AlterConfigs { topic, set, delete, .. } => {
            action(topic.as_deref().unwrap_or("cluster"), Verb::Set)
                + &configs(set)
                + &option("unset", Some(list(delete)))
        }
        Command::DeleteRecords { topic, partition, before_offset } => {
            action(&format!("{topic}-{partition}"), Verb::DeleteRecords)
                + &option("before", u64::try_from(*before_offset).ok())
        }
        Command::Reassign { partitions, .. } => {
            let first = partitions.first()?;
            let subject = if partitions.len() == 1 {
                format!("{}-{}", first.topic, first.partition)
            } else {
                first.topic.clone()
            };
            format!("{} {}", action(&subject, Verb::Reassign), list(&first.replicas))
        }
        Command::SlowDisk { broker, time } => {
            format!("{} {}", action(&format!("broker-{broker}"), Verb::SlowDown), duration(*time))
        }
        _ => return None,
    })
}

fn of_client(writer: &Writer, command: &Command) -> Option<String> {
    Some(match command {
        Command::Send { producer, topic, key, key_encoding, value, value_bytes, partition, .. } => {
            let verb = if value.is_none() && value_bytes.is_none() { Verb::Tombstone } else { Verb::Send };
            let options =
                option("size", *value_bytes) + &option("partition", *partition) + &encoding(writer, key_encoding);
            format!("{} {}{}{options}", action(producer, verb), quote(topic), records(key.as_slice(), value.as_slice()))
        }
        Command::SetWorkload { producer, workload: Some(workload) } => stream(writer, producer, workload),
        Command::SetProcessing { consumer, time } => {
            format!("{} {}", action(consumer, Verb::SlowDown), duration(*time))
        }
        Command::Seek { consumer, topic, partition, offset } => {
            format!("{} {topic}-{partition} {offset}", action(consumer, Verb::Seek))
        }
        Command::Subscribe { consumer, topics, .. } => {
            format!("{} {}", action(consumer, Verb::Subscribe), list(topics))
        }
        Command::Pause { consumer, partitions } => format!("{} {}", action(consumer, Verb::Pause), list(partitions)),
        Command::Resume { consumer, partitions } => format!("{} {}", action(consumer, Verb::Resume), list(partitions)),
        _ => return None,
    })
}

fn encoding(writer: &Writer, own: &Option<String>) -> String {
    option("encoding", own.as_deref().or(writer.names_encodings.then_some("text")).map(quote))
}

/// One text in quotes after a topic would be taken for a value.
fn records(keys: &[String], values: &[String]) -> String {
    let keys = list(keys);
    let keys = if keys.is_empty() || keys.starts_with('"') { option("keys", Some(keys)) } else { format!(" {keys}") };
    keys + &option("value", Some(list(values)))
}

pub fn stream(writer: &Writer, producer: &str, workload: &Workload) -> String {
    let values = if workload.values == numbered_values() { &[][..] } else { &workload.values };
    let parts = [
        records(&workload.keys, values),
        option("size", workload.value_size),
        option("every", workload.every.map(duration)),
        option("rate", workload.rate.map(|rate| format!("{rate}/s"))),
        option("burst", workload.burst),
        option("after", workload.start.map(duration)),
        option("count", workload.count.filter(|count| *count != ENDLESS)),
        option("skew", workload.skew_percent),
        option("per-transaction", workload.records_per_transaction),
        option("partition", workload.partition),
        encoding(writer, &workload.key_encoding),
    ];
    format!("{} {}{}", action(producer, Verb::Send), quote(&workload.topic), parts.concat())
}
