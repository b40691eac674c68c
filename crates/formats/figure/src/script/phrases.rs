//! Proposes readable script lines for an engine command. A wrong proposal is harmless, because `Writer` compiles each
//! line to verify it. A script is the figure text that describes the playground's simulation.

use std::collections::BTreeMap;

use engine::command::{ElectionKind, Reassignment};
use engine::scenario::Workload;
use engine::{Command, Duration};
use moves::actions::{Target, Verb};

use super::{Writer, clients, normal, quote};
use crate::compile::{ENDLESS, numbered_values};
use crate::names::{self, usual};
use crate::problem::Place;

/// The minimum number of names that are written as a range. Fewer names are easier to read as a list.
const RANGE_MIN: usize = 4;

/// Formats microseconds as a decimal number of seconds.
pub fn decimal_seconds(micros: u64) -> String {
    units::decimal(micros, units::SECOND, 6).replace(',', "")
}

pub fn seconds(time: Duration) -> String {
    format!("{}s", decimal_seconds(time.0))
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

/// Formats `name=value` with a leading space. Returns an empty string if there is no value.
pub fn option(name: &str, value: Option<impl ToString>) -> String {
    let value = value.map(|value| value.to_string()).filter(|value| !value.is_empty());
    value.map(|value| format!(" {name}={value}")).unwrap_or_default()
}

/// Formats the options that change the configs from `old` to `new`, such as ` acks=1 unset=linger.ms`.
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

/// Returns candidate lines for the first command, best first. A line may also cover some of the following commands.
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
    phrases.extend(match &command {
        Command::Reassign { partitions, .. } => reassignments(partitions),
        Command::SetBatchTime { time: Some(time), .. } => drains(writer, *time),
        _ => clients::starts(writer, &command),
    });
    phrases.extend(links(commands));
    phrases
}

/// Returns the target and verb of each action that could produce `command`. Actions with arguments are excluded.
fn plain_moves(command: &Command) -> Vec<(String, Verb)> {
    let of = |name: &str, verb| vec![(name.to_owned(), verb)];
    if let Some((verb, target)) = Verb::of(command.clone()) {
        return match target {
            // The broker may be new, in which case it needs a declaration instead of a `start` action.
            Target::Broker(_) if verb == Verb::Start => Vec::new(),
            Target::Broker(id) => of(&format!("broker-{id}"), verb),
            Target::Cluster => of("cluster", verb),
            Target::Client(name) | Target::Topic(name) => of(&name, verb),
            Target::Partition(topic, number) => of(&format!("{topic}-{number}"), verb),
            Target::Link(from, _) => of(&from, if verb == Verb::CutLink { Verb::Isolate } else { Verb::Reconnect }),
        };
    }
    match command {
        Command::SlowDisk { broker, .. } => of(&format!("broker-{broker}"), Verb::SpeedUp),
        Command::CloseConsumer { consumer, .. } => of(consumer, Verb::LeaveGroup),
        Command::Seek { consumer, .. } | Command::SeekToBeginning { consumer, .. } => of(consumer, Verb::Rewind),
        Command::SeekToEnd { consumer, .. } => of(consumer, Verb::SeekToEnd),
        Command::SetProcessing { consumer, .. } => [of(consumer, Verb::SlowDown), of(consumer, Verb::SpeedUp)].concat(),
        Command::ElectLeaders { election, partitions: Some(partitions) } => {
            let verb = if *election == ElectionKind::Unclean { Verb::ElectUnclean } else { Verb::ElectPreferred };
            partitions.iter().take(1).map(|it| (format!("{}-{}", it.topic, it.partition), verb)).collect()
        }
        _ => Vec::new(),
    }
}

/// Combines the first commands into one line, if they all cut, heal or slow down links from the same node to brokers.
fn links(commands: &[&Command]) -> Option<String> {
    let parts = |command: &&Command| match command {
        Command::CutLink { from, to } => Some((action(from, Verb::CutLink), to.clone(), None)),
        Command::HealLink { from, to } => Some((action(from, Verb::HealLink), to.clone(), None)),
        Command::SlowLink { from, to, delay } => Some((action(from, Verb::SlowLink), to.clone(), Some(*delay))),
        _ => None,
    };
    let (head, _, delay) = parts(commands.first()?)?;
    let alike = commands.iter().map_while(parts).take_while(|(own, _, time)| *own == head && *time == delay);
    let brokers = list(alike.map(|(_, to, _)| to).take_while(|to| names::broker(to).is_some()));
    Some(format!("{head} {brokers}{}", option("delay", delay.map(duration))))
}

fn reassignments(partitions: &[Reassignment]) -> Vec<String> {
    let Some(first) = partitions.first() else { return Vec::new() };
    let subject =
        if partitions.len() == 1 { format!("{}-{}", first.topic, first.partition) } else { first.topic.clone() };
    let mut brokers = Vec::new();
    for id in partitions.iter().flat_map(|moved| &moved.replicas) {
        if !brokers.contains(id) {
            brokers.push(*id);
        }
    }
    let listed = format!("{} {}", action(&subject, Verb::Reassign), list(brokers));
    let factor = option("replication-factor", Some(first.replicas.len()));
    vec![listed.clone(), action(&subject, Verb::Set) + &factor, listed + &factor]
}

/// Converts the cluster's time per batch into a `drain` rate for each producer. Round numbers come first, because the
/// user probably typed a round number.
fn drains(writer: &Writer, time: Duration) -> Vec<String> {
    let producers = writer.cursor.names.producers.iter();
    let mut rates =
        Vec::from_iter(producers.filter_map(|it| Some((writer.cursor.full_batch(it)?.rate(time), quote(it)))));
    rates.sort_by_cached_key(|(rate, _)| rate.replace('0', "").len());
    rates.iter().map(|(rate, name)| format!("{} drain={rate} producer={name}", action("cluster", Verb::Set))).collect()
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
        Command::AlterConfigs { topic, broker, set, delete } => {
            let owner = topic.clone().or(broker.map(|id| format!("broker-{id}")));
            action(owner.as_deref().unwrap_or("cluster"), Verb::Set)
                + &configs(set)
                + &option("unset", Some(list(delete)))
        }
        Command::DeleteRecords { topic, partition, before_offset } => {
            action(&format!("{topic}-{partition}"), Verb::DeleteRecords)
                + &option("before", u64::try_from(*before_offset).ok())
        }
        Command::SetBatchTime { time: None, .. } => action("cluster", Verb::Set) + " unset=drain",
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
        Command::Assign { consumer, partitions } => format!("{} {}", action(consumer, Verb::Assign), list(partitions)),
        Command::Pause { consumer, partitions } => format!("{} {}", action(consumer, Verb::Pause), list(partitions)),
        Command::Resume { consumer, partitions } => format!("{} {}", action(consumer, Verb::Resume), list(partitions)),
        _ => return None,
    })
}

fn encoding(writer: &Writer, own: &Option<String>) -> String {
    option("encoding", own.as_deref().or(writer.names_encodings.then_some("text")).map(quote))
}

/// Formats the keys and values of a `send`. Quoted keys need `keys=`, because they would otherwise be parsed as a
/// value.
fn records(keys: &[String], values: &[String]) -> String {
    let keys = list(keys);
    let keys = if keys.is_empty() || keys.starts_with('"') { option("keys", Some(keys)) } else { format!(" {keys}") };
    keys + &option("value", Some(list(values)))
}

pub fn stream(writer: &Writer, producer: &str, workload: &Workload) -> String {
    let values = if workload.values == numbered_values() { &[][..] } else { &workload.values };
    let parts = [
        records(&workload.keys, values),
        option("value", (workload.values.is_empty() && workload.value_size.is_none()).then_some("null")),
        option("size", workload.value_size),
        option("every", workload.every.map(duration)),
        option("rate", workload.rate.map(|rate| format!("{rate}/s"))),
        option("burst", workload.burst),
        option("after", workload.start.map(duration)),
        option("count", workload.count.filter(|count| *count != ENDLESS)),
        option("skew", workload.skew_percent),
        option("per-transaction", workload.records_per_transaction),
        option("partition", workload.partition),
        option("spread", workload.partitions),
        encoding(writer, &workload.key_encoding),
    ];
    format!("{} {}{}", action(producer, Verb::Send), quote(&workload.topic), parts.concat())
}
