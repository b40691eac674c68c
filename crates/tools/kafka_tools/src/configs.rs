//! kafka-configs.sh: describes and alters dynamic configs of topics, brokers and groups, and client quotas.
//!
//! Follows `ConfigCommand` of 4.3.1. The controller validates the values.

mod arguments;
mod pairs;
mod quotas;

#[cfg(test)]
mod tests;

use engine::config_view::{ConfigEntry, ConfigSource, ConfigsOf};
use engine::snapshot::Snapshot;
use engine::topic_names::check_name;
use engine::{Command, Observer, Timeline};

use crate::client::{SHORT_TIMEOUT, live_brokers, read, send};
use crate::exception::Exception;
use crate::java_order::in_listing_order;
use crate::stop::Stop;
use crate::{Input, Printed};
pub(crate) use arguments::OPTIONS;
use arguments::{Action, Arguments, CommandTarget, Kind};

/// Runs the tool.
pub(crate) fn run<O: Observer>(timeline: &mut Timeline<O>, words: &[String], input: &Input) -> Printed {
    let mut printed = Printed::default();
    let stopped = Arguments::read(words, input).and_then(|arguments| match (arguments.action, &arguments.subject) {
        (Action::Describe, CommandTarget::Configs(kind)) => describe(timeline, *kind, &arguments, &mut printed),
        (Action::Alter, CommandTarget::Configs(kind)) => alter(timeline, *kind, &arguments, &mut printed),
        (Action::Describe, CommandTarget::Quotas(types)) => {
            quotas::describe(timeline, types, &arguments.names, &mut printed)
        }
        (Action::Alter, CommandTarget::Quotas(types)) => quotas::alter(timeline, types, &arguments, &mut printed),
    });
    if let Some(exception) = stopped.err().and_then(|stop| stop.print(OPTIONS, &mut printed)) {
        printed.stderr.push_str(&error_output(&exception, words));
    }
    printed
}

/// Invalid arguments print only their message. Other exceptions print the whole trace.
fn error_output(exception: &Exception, words: &[String]) -> String {
    let is_argument = exception.class.ends_with(".IllegalArgumentException")
        || exception.class.ends_with(".InvalidConfigurationException")
        || exception.class.ends_with(".InvalidTopicException")
        || exception.class.starts_with("joptsimple.");
    if is_argument {
        return format!("{}\n", exception.text());
    }
    format!("Error while executing config command with args '{}'\n{}", words.join(" "), exception.trace())
}

fn describe<O: Observer>(
    timeline: &mut Timeline<O>,
    kind: Kind,
    arguments: &Arguments,
    printed: &mut Printed,
) -> Result<(), Stop> {
    let snapshot = read(timeline, "describeConfigs", SHORT_TIMEOUT).map_err(|error| Stop::Failed(error.in_future()))?;
    let names = match (arguments.names.first(), kind) {
        (Some(name), _) if !arguments.shows_all && !exists(timeline, &snapshot, kind, name)? => {
            printed.out(&format!("The {} '{name}' doesn't exist and doesn't have dynamic config.\n", kind.name()));
            return Ok(());
        }
        (Some(name), _) => vec![name.clone()],
        (None, Kind::Topic) => in_listing_order(&snapshot.topics).iter().map(|topic| topic.name.to_string()).collect(),
        (None, Kind::Broker) => live_brokers(&snapshot).iter().map(u32::to_string).chain([String::new()]).collect(),
        (None, Kind::Group) => groups(timeline, &snapshot),
    };
    for name in names {
        let scope = if arguments.shows_all { "All" } else { "Dynamic" };
        printed.out(&match name.as_str() {
            "" => format!("Default configs for {}s in the cluster are:\n", kind.name()),
            name => format!("{scope} configs for {} {name} are:\n", kind.name()),
        });
        let resource = resource(kind, &name);
        check_describable(timeline, &snapshot, &resource)?;
        let own = match &resource {
            ConfigsOf::Topic(_) => ConfigSource::DynamicTopicConfig,
            ConfigsOf::Broker(_) => ConfigSource::DynamicBrokerConfig,
            ConfigsOf::Brokers => ConfigSource::DynamicDefaultBrokerConfig,
            ConfigsOf::Group(_) => ConfigSource::DynamicGroupConfig,
        };
        let mut entries = timeline.configs(&resource).unwrap_or_default();
        entries.retain(|entry| arguments.shows_all || entry.source == own);
        entries.sort_by(|one, other| one.name.cmp(&other.name));
        for entry in &entries {
            printed.stdout.push_str(&line(entry));
        }
    }
    Ok(())
}

fn line(entry: &ConfigEntry) -> String {
    // Java prints a missing value as null.
    let shown = |value: &Option<String>| value.clone().unwrap_or_else(|| "null".to_string());
    let synonyms: Vec<String> = entry
        .synonyms
        .iter()
        .map(|synonym| format!("{}:{}={}", synonym.source, synonym.name, shown(&synonym.value)))
        .collect();
    format!(
        "  {}={} sensitive={} synonyms={{{}}}\n",
        entry.name,
        shown(&entry.value),
        entry.is_sensitive,
        synonyms.join(", ")
    )
}

fn resource(kind: Kind, name: &str) -> ConfigsOf {
    match kind {
        Kind::Topic => ConfigsOf::Topic(name.to_string()),
        Kind::Group => ConfigsOf::Group(name.to_string()),
        Kind::Broker if name.is_empty() => ConfigsOf::Brokers,
        // Negative ids match no broker, so they map to the largest id.
        Kind::Broker => ConfigsOf::Broker(name.parse().unwrap_or(u32::MAX)),
    }
}

/// Groups that exist or have configs.
fn groups<O: Observer>(timeline: &Timeline<O>, snapshot: &Snapshot) -> Vec<String> {
    let mut ids: Vec<String> = snapshot.groups.iter().map(|group| group.group.to_string()).collect();
    ids.extend(timeline.configured_groups().iter().map(|id| id.to_string()));
    ids.sort();
    ids.dedup();
    ids
}

/// What the tool checks first, unless `--all` is given.
fn exists<O: Observer>(timeline: &Timeline<O>, snapshot: &Snapshot, kind: Kind, name: &str) -> Result<bool, Stop> {
    Ok(match kind {
        Kind::Topic => {
            check_name(name).map_err(|error| Exception::of_kafka(&error))?;
            snapshot.topics.iter().any(|topic| *topic.name == *name)
        }
        Kind::Broker => name.is_empty() || live_brokers(snapshot).iter().any(|id| id.to_string() == name),
        Kind::Group => groups(timeline, snapshot).iter().any(|id| id == name),
    })
}

/// The errors of DescribeConfigs. Any group can be described, whether it exists or not.
fn check_describable<O: Observer>(
    timeline: &mut Timeline<O>,
    snapshot: &Snapshot,
    resource: &ConfigsOf,
) -> Result<(), Exception> {
    match resource {
        ConfigsOf::Topic(name) if !snapshot.topics.iter().any(|topic| *topic.name == **name) => {
            let invalid = check_name(name).err().map(|error| Exception::of_kafka(&error));
            let unknown = Exception::new("org.apache.kafka.common.errors.UnknownTopicOrPartitionException", "");
            Err(match invalid {
                Some(invalid) if !name.is_empty() => invalid,
                invalid => invalid.unwrap_or(unknown).in_future(),
            })
        }
        ConfigsOf::Broker(id) if !live_brokers(snapshot).contains(id) => {
            let deadline = timeline.now() + SHORT_TIMEOUT;
            timeline.advance_to(deadline);
            Err(Exception::timeout("describeConfigs").in_future())
        }
        _ => Ok(()),
    }
}

fn alter<O: Observer>(
    timeline: &mut Timeline<O>,
    kind: Kind,
    arguments: &Arguments,
    printed: &mut Printed,
) -> Result<(), Stop> {
    let name = arguments.names.first().map_or("", String::as_str);
    let resource = resource(kind, name);
    let snapshot =
        read(timeline, "incrementalAlterConfigs", SHORT_TIMEOUT).map_err(|error| Stop::Failed(error.in_future()))?;
    // The request for a broker goes to that broker.
    if let ConfigsOf::Broker(id) = resource
        && !live_brokers(&snapshot).contains(&id)
    {
        let deadline = timeline.now() + SHORT_TIMEOUT;
        timeline.advance_to(deadline);
        return Err(Stop::Failed(Exception::timeout("incrementalAlterConfigs").in_future()));
    }
    let (set, mut delete) = (arguments.set.clone(), arguments.delete.clone());
    // Kafka accepts a request without changes, but a command needs one. Deleting an unknown name is a no-op.
    if set.is_empty() && delete.is_empty() {
        delete.push(String::new());
    }
    let command = match &resource {
        ConfigsOf::Topic(name) => Command::AlterConfigs { topic: Some(name.clone()), broker: None, set, delete },
        ConfigsOf::Broker(id) => Command::AlterConfigs { topic: None, broker: Some(*id), set, delete },
        ConfigsOf::Brokers => Command::AlterConfigs { topic: None, broker: None, set, delete },
        ConfigsOf::Group(group) => Command::AlterGroupConfigs { group: group.clone(), set, delete },
    };
    submit(timeline, command)?;
    printed.stdout.push_str(&match &resource {
        ConfigsOf::Topic(name) => format!("Completed updating config for topic {name}.\n"),
        ConfigsOf::Broker(id) => format!("Completed updating config for broker {id}.\n"),
        ConfigsOf::Brokers => "Completed updating default config for brokers in the cluster.\n".to_string(),
        ConfigsOf::Group(id) => format!("Completed updating config for group {id}.\n"),
    });
    Ok(())
}

/// Sends a change and waits for it. The tool gets every error from a future.
fn submit<O: Observer>(timeline: &mut Timeline<O>, command: Command) -> Result<(), Stop> {
    match send(timeline, command, SHORT_TIMEOUT) {
        Ok(Ok(_)) => Ok(()),
        Ok(Err(error)) => Err(Stop::Failed(Exception::of_kafka(&error).in_future())),
        Err(Stop::Failed(exception)) => Err(Stop::Failed(exception.in_future())),
        Err(stop) => Err(stop),
    }
}
