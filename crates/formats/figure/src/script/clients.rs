//! Generates script lines that could start a client. Each line prefers shorthand options such as `protocol=`, and then
//! lists the remaining configs. A script is the figure text that describes the playground's simulation.

use std::collections::BTreeMap;

use engine::scenario::{ConsumerSpec, ShareConsumerSpec};
use engine::spelling::Spelled;
use engine::{Command, Scenario};
use moves::actions::Verb;
use moves::variation;

use super::phrases::{action, changed_configs, duration, list, option, stream};
use super::{Line, Writer, normal, quote};

/// The options that abbreviate several configs, or one long config.
const SHORTHANDS: [&str; 5] = ["protocol", "assignor", "membership", "commit", "transactions"];

/// Returns candidate lines for a command that starts a client or a broker, best first.
pub fn starts(writer: &Writer, command: &Command) -> Vec<String> {
    let (starts, now) = (&writer.cursor.starts, writer.cursor.moment());
    let heads = match command {
        Command::StartBroker { broker } => {
            let is_known = writer.cursor.simulation.snapshot(0).brokers.iter().any(|own| own.id == *broker);
            return vec![if is_known {
                action(&format!("broker-{broker}"), Verb::Start)
            } else {
                format!("broker {broker}")
            }];
        }
        Command::Producer(spec) => match (starts.producer(&spec.name, now), &spec.workload) {
            (Some(_), _) => vec![action(&spec.name, Verb::Restart)],
            (None, workload) => Vec::from_iter(workload.iter().map(|workload| stream(writer, &spec.name, workload))),
        },
        Command::Consumer(ConsumerSpec { name, configs, .. })
        | Command::ShareConsumer(ShareConsumerSpec { name, configs, .. }) => {
            let (group, join) = (configs.get("group.id").map(String::as_str), action(name, Verb::AddConsumer));
            if writer.cursor.names.consumers.iter().any(|(known, _)| known == name) {
                vec![action(name, Verb::Restart), join]
            } else {
                let joined = group.filter(|group| starts.latest_member(group, now).is_some());
                Vec::from_iter(joined.map(|group| format!("{join} group={}", quote(group))))
            }
        }
        _ => return Vec::new(),
    };
    let mut phrases = Vec::from_iter(heads.into_iter().filter_map(|head| complete(writer, head, command)));
    if let Some(line) = declaration(writer, command) {
        let from_earliest = matches!(command, Command::ShareConsumer(_)).then(|| format!("{line} reset=earliest"));
        phrases.extend([line].into_iter().chain(from_earliest));
    }
    phrases
}

/// Returns the line that declares the client that `command` starts, or `None` if no line can express it.
pub fn declaration(writer: &Writer, command: &Command) -> Option<String> {
    let group = |name: &str| option(name, configs(command).and_then(|own| Some(quote(own.get("group.id")?))));
    let head = match command {
        Command::Producer(spec) => format!("producer {}", quote(&spec.name)),
        Command::Consumer(spec) => format!("consumer {}{}{}", quote(&spec.name), group("group"), sources(spec)),
        Command::ShareConsumer(spec) => {
            let rules = option("release-every", spec.acknowledge.release_every)
                + &option("reject-every", spec.acknowledge.reject_every);
            format!("share-group {}{} topics={}{rules}", quote(&spec.name), group("name"), list(&spec.subscribe))
        }
        _ => return None,
    };
    complete(writer, head, command)
}

/// Changes a consumer's declaration so that it is not established, but starts where the default of `config` says.
pub fn with_default_reset(line: &str, config: &str) -> String {
    let line = Line::new(line);
    let unset = line.option("unset").map_or(config.to_owned(), |others| format!("{others},{config}"));
    line.with_option("unset", Some(&unset))
}

fn sources(spec: &ConsumerSpec) -> String {
    let output = option("to", spec.application.output_topic.as_deref().map(quote));
    option("topics", Some(list(&spec.subscribe))) + &option("assign", Some(list(&spec.assign))) + &output
}

/// The configs and spelled fields of the client that a command starts.
fn configs(command: &Command) -> Option<BTreeMap<String, String>> {
    match command {
        Command::Producer(spec) => Some(spec.spelled_configs()),
        Command::Consumer(spec) => Some(spec.spelled_configs()),
        Command::ShareConsumer(spec) => Some(spec.configs.clone()),
        _ => None,
    }
}

/// Adds options to a line until the line compiles to `wanted`. A shorthand option is used if it shortens the line.
fn complete(writer: &Writer, mut head: String, wanted: &Command) -> Option<String> {
    let started = |line: &str| {
        writer.meaning(line).ok()?.commands.into_iter().find(|it| configs(it).is_some()).map(normal::command)
    };
    let with_configs = |head: &str| {
        let line = format!("{head}{}", changed_configs(&configs(&started(head)?)?, &configs(wanted)?));
        (started(&line)? == *wanted).then_some(line)
    };
    head += &changed_fields(&started(&head)?, wanted);
    let mut best = with_configs(&head);
    for shorthand in shorthands(wanted) {
        if best.as_ref() == Some(&head) {
            break;
        }
        let line = with_configs(&format!("{head}{shorthand}"));
        if line.as_ref().is_some_and(|line| best.as_ref().is_none_or(|best| line.len() < best.len())) {
            (best, head) = (line, head + &shorthand);
        }
    }
    best
}

fn changed_fields(old: &Command, new: &Command) -> String {
    let fields = |command: &Command| match command {
        Command::Producer(spec) => vec![option("client", Some(&spec.client))],
        Command::Consumer(spec) => vec![
            sources(spec),
            option("client", spec.client.as_deref().or(Some("java"))),
            option("processing", spec.processing.map(duration)),
            option("reload", spec.listener.reload.map(duration)),
        ],
        Command::ShareConsumer(spec) => {
            vec![option("topics", Some(list(&spec.subscribe))), option("processing", spec.processing.map(duration))]
        }
        _ => Vec::new(),
    };
    let old = fields(old);
    fields(new).into_iter().filter(|field| !old.contains(field)).collect()
}

fn shorthands(command: &Command) -> Vec<String> {
    let Command::Consumer(spec) = command else {
        return vec![" transactional".to_owned(), option("transactions", Some("off"))];
    };
    let alone = Scenario { consumers: vec![spec.clone()], ..Scenario::empty(1) };
    let current = SHORTHANDS.iter().map(|name| option(name, variation::current(&alone, name)));
    current.chain([option("assignor", Some("cooperative-sticky,range"))]).collect()
}
