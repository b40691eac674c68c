//! Says in one sentence what the user did with an action's commands.
//!
//! The sentence depends only on the commands and on the run before them. A control therefore needs no wording of its
//! own, and the same action reads the same from a picture, a card and the Add menu.

mod means;
mod starts;

use std::collections::BTreeMap;

use engine::Command;
use engine::scenario::Workload;
use figure::script::Pace;
use moves::actions::{Starts, State};
use player::Player;

use crate::fields;

/// The most names, configs or deeds that are listed. The rest are counted.
const LISTED_MAX: usize = 3;

/// One thing that the user did, such as "restarted A with acks=1". Deeds that differ only in their names are merged.
struct Deed {
    before: String,
    names: Vec<String>,
    after: String,
}

impl Deed {
    fn new(before: impl Into<String>, name: impl ToString, after: impl Into<String>) -> Deed {
        Deed { before: before.into(), names: vec![name.to_string()], after: after.into() }
    }

    fn plain(words: String) -> Deed {
        Deed { before: words, names: Vec::new(), after: String::new() }
    }

    fn words(&self) -> String {
        let names = units::list_at_most(&self.names, LISTED_MAX);
        let parts = [self.before.as_str(), &names, &self.after];
        Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join(" ")
    }
}

/// Returns a sentence that starts with "You". The commands must not have been given to the player yet.
pub fn sentence(player: &Player, commands: &[Command]) -> String {
    let run = player.timeline(0);
    let snapshot = &run.snapshot(0);
    let state = State { snapshot, last: snapshot, starts: &Starts::new(run.scenario(), run.commands()) };
    let mut deeds: Vec<Deed> = Vec::new();
    for command in means::ends(commands) {
        let deed = deed(state, command, commands);
        match deeds.iter_mut().find(|known| known.before == deed.before && known.after == deed.after) {
            Some(known) => known.names.extend(deed.names),
            None => deeds.push(deed),
        }
    }
    let sentence = format!("You {}.", units::list_at_most(deeds.iter().map(Deed::words), LISTED_MAX));
    match commands.iter().find_map(|command| starts::agreement_with_java(state, command)) {
        Some(remark) => format!("{sentence} {remark}"),
        None => sentence,
    }
}

fn deed(state: State<'_>, command: &Command, action: &[Command]) -> Deed {
    match command {
        Command::Producer(spec) => starts::producer(state, spec),
        Command::Consumer(spec) => starts::consumer(state, spec),
        Command::ShareConsumer(spec) => starts::share_consumer(state, spec),
        Command::CloseConsumer { consumer, .. } => Deed::new("closed", consumer, ""),
        Command::Send { producer, topic, key, value, value_bytes, partition, .. } => {
            let destination = partition.map_or(topic.clone(), |number| format!("partition {number} of {topic}"));
            let record = record(key.as_deref(), value.as_deref(), *value_bytes);
            let begins = action.iter().any(|other| matches!(other, Command::BeginTransaction { .. }));
            let transaction = if begins { "in a new transaction" } else { "" };
            Deed::new(format!("sent {record} from {producer} to"), destination, transaction)
        }
        Command::SetWorkload { producer, workload } => Deed::new("made", producer, sending(workload.as_ref())),
        Command::ResumeWorkload { producer } => Deed::new("made", producer, "resume sending"),
        Command::Seek { consumer, topic, partition, offset } => {
            Deed::new(format!("made {consumer} seek to offset {offset} of"), format!("{topic}-{partition}"), "")
        }
        Command::SeekToBeginning { consumer, .. } => Deed::new("made", consumer, "seek to the beginning"),
        Command::SeekToEnd { consumer, .. } => Deed::new("made", consumer, "seek to the end"),
        Command::CleanLog { topic, partition } => {
            Deed::new("ran the log cleaner on", format!("{topic}-{partition}"), "")
        }
        Command::Reassign { partitions, .. } => {
            let names = partitions.iter().map(|moved| format!("{}-{}", moved.topic, moved.partition));
            Deed { names: names.collect(), ..Deed::plain("asked to reassign".to_owned()) }
        }
        Command::AlterConfigs { topic: Some(topic), set, delete, .. } if delete.is_empty() && !set.is_empty() => {
            Deed::new(format!("set {} on", configs(set)), format!("topic {topic}"), "")
        }
        Command::AlterConfigs { broker: Some(broker), set, delete, .. } if delete.is_empty() && !set.is_empty() => {
            Deed::new(format!("set {} on", configs(set)), format!("broker {broker}"), "")
        }
        Command::AlterConsumerGroupOffsets { group, .. } | Command::AlterShareGroupOffsets { group, .. } => {
            Deed::new("asked to reset offsets of group", group, "")
        }
        Command::StartBroker { broker } if state.snapshot.brokers.iter().all(|known| known.id != *broker) => {
            Deed::new("added", format!("broker {broker}"), "")
        }
        Command::StartBroker { broker } => Deed::new("started", format!("broker {broker}"), ""),
        Command::KillBroker { broker } => Deed::new("killed", format!("broker {broker}"), ""),
        Command::CutLink { from, to } => Deed::new(format!("cut off {} from", node(from)), node(to), ""),
        Command::HealLink { from, to } => Deed::new(format!("reconnected {} to", node(from)), node(to), ""),
        Command::SlowLink { from, to, delay } => {
            Deed::new(format!("delayed the traffic from {} to", node(from)), node(to), format!("by {delay}"))
        }
        _ => Deed::plain(command.in_past_tense()),
    }
}

fn record(key: Option<&str>, value: Option<&str>, value_bytes: Option<u32>) -> String {
    let key = key.map_or("no key".to_owned(), |key| format!("key {key}"));
    match (value, value_bytes) {
        (Some(value), _) => format!("“{value}” with {key}"),
        (None, Some(size)) => format!("{} with {key}", units::bytes(size.into())),
        (None, None) => format!("a tombstone with {key}"),
    }
}

/// Says what a producer does with a new workload, to follow "made web-shop".
fn sending(workload: Option<&Workload>) -> String {
    let Some(workload) = workload else { return "stop sending".to_owned() };
    let records = match &workload.keys[..] {
        [] if workload.key_pattern.is_some() => "numbered keys".to_owned(),
        [] => "records without keys".to_owned(),
        keys => units::list_at_most(keys, LISTED_MAX),
    };
    let pace = match Pace::of(workload) {
        pace @ Pace::PerSecond(_) => format!("at {}", fields::pace_text(pace)),
        pace @ Pace::Every(_) => fields::pace_text(pace),
    };
    format!("send {records} to {} {pace}", workload.topic)
}

fn configs(configs: &BTreeMap<String, String>) -> String {
    units::list_at_most(configs.iter().map(|(name, value)| format!("{name}={value}")), LISTED_MAX)
}

/// Words the name by which a command refers to one end of a link.
fn node(name: &str) -> String {
    match name.strip_prefix("broker-").filter(|id| id.parse::<u32>().is_ok()) {
        Some(id) => format!("broker {id}"),
        None if name == "controller" => "the controller".to_owned(),
        None => name.to_owned(),
    }
}
