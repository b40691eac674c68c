//! Builds the client and the topics of one binding.
//!
//! The rules are those of the Kafka binder's `BindingUtils`, `KafkaBinderConfigurationProperties` and
//! `KafkaTopicProvisioner`.

use std::collections::BTreeMap;

use super::{Entry, PREFIX, Properties};
use crate::Report;
use crate::clients::{self, AUTO_COMMIT, Application};
use crate::draft::{Draft, Topic};
use crate::names::{Config, Role};
use crate::origins::{Origin, REPLICATION_FACTOR, Syntax};
use crate::spring::{self, Property, values};
use crate::topics::Declared;

const FRAMEWORK: &str = "Spring Cloud Stream";

/// The binder's defaults that differ from the Java client's. See `BindingUtils`, `requiredAcks` and `batchTimeout`.
const PRODUCER_DEFAULTS: &[(&str, &str)] = &[("acks", "1"), ("linger.ms", "0")];
const GROUP_DEFAULTS: &[(&str, &str)] = &[("auto.offset.reset", "earliest")];
const ANONYMOUS_DEFAULTS: &[(&str, &str)] = &[("auto.offset.reset", "latest")];

/// The producer binding properties that apply only if the corresponding Kafka config is not set.
const FALLBACKS: [(&str, &str); 3] =
    [("buffer-size", "batch.size"), ("batch-timeout", "linger.ms"), ("compression-type", "compression.type")];
/// The words in a binding's name that show whether it produces or consumes.
const DIRECTIONS: [(&str, Role); 6] = [
    ("-out-", Role::Producer),
    ("-in-", Role::Consumer),
    ("output", Role::Producer),
    ("input", Role::Consumer),
    ("producer", Role::Producer),
    ("consumer", Role::Consumer),
];

pub(super) struct Binding<'a> {
    name: &'a str,
    pub role: Role,
    /// The properties under `bindings.NAME`.
    common: Properties<'a>,
    /// The properties under `kafka.bindings.NAME.producer` or `kafka.bindings.NAME.consumer`.
    kafka: Properties<'a>,
    /// The properties under `kafka.binder`.
    binder: Properties<'a>,
    /// The properties under `spring.kafka`.
    boot: Properties<'a>,
    /// The properties under `spring.cloud.stream`.
    stream: Properties<'a>,
}

/// The configs of a client, by name.
#[derive(Default)]
struct Configs(BTreeMap<String, Config>);

impl Configs {
    fn set(&mut self, config: Config) {
        self.0.insert(config.name.clone(), config);
    }

    /// Sets a config from a dedicated Spring property, and converts the value as Spring does.
    fn set_typed(&mut self, name: &str, entry: Option<&Entry>) {
        if let Some(config) = entry.and_then(|entry| entry.config(name)) {
            self.set(values::converted(config));
        }
    }

    fn set_map(&mut self, map: &Properties) {
        map_configs(map).into_iter().for_each(|config| self.set(config));
    }

    fn is_true(&self, name: &str) -> bool {
        self.0.get(name).and_then(|config| config.value.as_ref()).is_some_and(|it| it.eq_ignore_ascii_case("true"))
    }
}

/// Converts the entries of a Spring properties map into Kafka configs.
fn map_configs(map: &Properties) -> Vec<Config> {
    map.0.iter().filter_map(|(key, entry)| entry.config(&spring::map_key(key))).collect()
}

/// Infers from a name such as `ship-out-0` whether a binding produces or consumes. If `function.bindings` has renamed
/// the binding, the original name is used.
fn function_direction(name: &str, stream: &Properties) -> Option<Role> {
    let mut original = name.to_lowercase();
    for (key, entry) in stream.below("function.bindings").0 {
        if entry.value.as_deref() == Some(name) {
            entry.is_used.set(true);
            original = key.to_lowercase();
        }
    }
    let mut words = original.rsplit(['-', '_']);
    let has_index = words.next()?.parse::<u32>().is_ok();
    match words.next()? {
        "in" if has_index => Some(Role::Consumer),
        "out" if has_index => Some(Role::Producer),
        _ => None,
    }
}

fn direction(name: &str, stream: &Properties, report: &mut Report) -> Role {
    if let Some(role) = function_direction(name, stream) {
        return role;
    }
    let own = stream.below("bindings").overridden_by(stream.below("kafka.bindings")).below(name);
    let words = format!("-{}-", name.to_lowercase().replace('_', "-"));
    let by_name = DIRECTIONS.into_iter().find(|(word, _)| words.contains(word));
    let fields = [("producer", Role::Producer), ("consumer", Role::Consumer), ("group", Role::Consumer)];
    let Some((_, role)) = by_name.or_else(|| fields.into_iter().find(|(field, _)| own.has(field))) else {
        report.note(format!(
            "The config does not show whether the binding {name} is an input or an output. It is assumed to be a \
             producer."
        ));
        return Role::Producer;
    };
    role
}

impl<'a> Binding<'a> {
    /// Collects the properties of a binding. Returns `None` if the binding does not use the Kafka binder.
    pub fn new(name: &'a str, all: &Properties<'a>, report: &mut Report) -> Option<Binding<'a>> {
        let stream = all.below(PREFIX);
        let with_defaults =
            |root: &Properties<'a>| root.below("default").overridden_by(root.below("bindings").below(name));
        let (common, binders) = (with_defaults(&stream), stream.below("binders"));
        let declared = binders.0.iter().find_map(|(rest, _)| rest.strip_suffix(".type"));
        let implied = ["kafka", "rabbit", "rocketmq", "kinesis", "pulsar", "gcp"].into_iter().find(|it| stream.has(it));
        let chosen = common.value("binder").or_else(|| stream.value("default-binder")).or(declared).or(implied);
        let chosen = chosen.unwrap_or_else(|| {
            report.note("The Spring Cloud Stream config does not specify a binder, so the Kafka binder is assumed.");
            "kafka"
        });
        let declaration = binders.below(chosen);
        let kind = declaration.value("type").unwrap_or(chosen);
        if kind != "kafka" {
            report.note(format!("The binding {name} uses the binder {kind}, so it is left out."));
            return None;
        }
        let types = binders.0.iter().filter(|(rest, _)| rest.ends_with(".type"));
        if types.filter(|(_, entry)| entry.value.as_deref() == Some("kafka")).count() > 1 {
            report.note("The config has several Kafka binders, but all bindings are simulated on a single cluster.");
        }
        let all = all.clone().overridden_by(declaration.below("environment"));
        let (role, root) = (direction(name, &stream, report), all.below(PREFIX).below("kafka"));
        let kafka = with_defaults(&root).below(role.noun());
        let (binder, boot) = (root.below("binder"), all.below("spring.kafka"));
        Some(Binding { name, role, common, kafka, binder, boot, stream })
    }

    pub fn add(&self, unseen: Option<&Origin>, draft: &mut Draft) {
        let destination = self.common.value("destination").unwrap_or(self.name);
        let mut application = Application {
            java_source: Some(spring::SOURCE),
            channel: Some(self.name.to_string()),
            role: Some(self.role),
            line: Some(self.line()),
            topic_line: self.common.entry("destination").map(|entry| entry.line),
            syntax: Some(self.syntax("configuration")),
            unseen: unseen.cloned(),
            ..Application::default()
        };
        if self.kafka.is("destination-is-pattern", "true") {
            application.pattern = Some(destination.to_string());
        } else {
            application.topics = destination.split(',').map(|topic| topic.trim().to_string()).collect();
        }
        application.topics.iter().for_each(|topic| self.provision(topic, draft));
        let configs = if self.role == Role::Producer {
            self.producer_configs(&mut application, &mut draft.report)
        } else {
            if application.topics.len() > 1 && !self.common.is("consumer.multiplex", "true") {
                let name = self.name;
                draft.report.note(format!(
                    "The binding {name} has separate consumers for each topic. In the simulation, each consumer \
                         reads all of the topics."
                ));
            }
            let manual = Config::implied(self.line(), "ack-mode", "manual", Origin::Assumed);
            let manual = self.kafka.is("auto-commit-offset", "false").then_some(manual);
            let mode = self.kafka.entry("ack-mode").and_then(|entry| entry.config("ack-mode")).or(manual);
            application.commits = Some(spring::commits(mode.as_ref()));
            application.concurrency = self.common.value("consumer.concurrency").and_then(|it| it.parse().ok());
            self.consumer_configs(&mut draft.report)
        };
        let own = configs.0.into_values().filter(|it| clients::role(it).is_none_or(|role| role == self.role));
        clients::add(own.collect(), application, draft);
    }

    fn syntax(&self, map: &str) -> Syntax {
        Syntax::keys(format!("{PREFIX}.kafka.bindings.{}.{}.{map}.", self.name, self.role.noun()))
    }

    /// Adds Spring Boot's configs, and then the binder's.
    fn add_shared(&self, configs: &mut Configs) {
        configs.set_map(&self.boot.below("properties"));
        configs.0.remove(spring::ISOLATION);
        for &(rest, entry) in &self.boot.0 {
            // The binder has its own transactions, and ignores Spring Boot's property for auto-commit.
            if let (role, Property::Typed(name)) = spring::property(rest)
                && role.is_none_or(|role| role == self.role)
                && !["transactional.id", AUTO_COMMIT].contains(&name)
            {
                configs.set_typed(name, Some(entry));
            }
        }
        let own_map = format!("{}.properties", self.role.noun());
        configs.set_map(&self.boot.below(&own_map));
        configs.set_map(&self.binder.below("configuration"));
        configs.set_map(&self.binder.below(&own_map));
    }

    fn producer_configs(&self, application: &mut Application, report: &mut Report) -> Configs {
        let mut configs = Configs::default();
        let prefix = self.binder.entry("transaction.transaction-id-prefix").filter(|it| it.value.is_some());
        // With transactions, the binder's producer properties replace those of the binding.
        let own = if prefix.is_some() { self.binder.below("transaction.producer") } else { self.kafka.clone() };
        configs.set_typed("acks", self.binder.entry("required-acks"));
        FALLBACKS.into_iter().for_each(|(property, name)| configs.set_typed(name, own.entry(property)));
        self.add_shared(&mut configs);
        configs.set_map(&own.below("configuration"));
        configs.set_typed("transactional.id", prefix);
        if !configs.0.contains_key("acks") && (prefix.is_some() || configs.is_true("enable.idempotence")) {
            report.note(format!(
                "The producer of {} cannot start: idempotence needs acks=all, and the binder's default is 1. It is \
                 simulated with acks=all.",
                self.name
            ));
            application.has_refused_acks = true;
            configs.set(Config::implied(self.line(), "acks", "all", Origin::Default(FRAMEWORK.to_string())));
        }
        self.with_defaults(configs, PRODUCER_DEFAULTS, report)
    }

    fn consumer_configs(&self, report: &mut Report) -> Configs {
        let (mut configs, name, group) = (Configs::default(), self.name, self.common.value("group"));
        self.add_shared(&mut configs);
        if configs.0.contains_key("group.id") {
            report.note("The Kafka binder ignores a shared group.id. Each binding has its own group property.");
        }
        if group.is_none() {
            report.note(format!(
                "The binding {name} has no group, so it joins a new one on each start and loses its offsets. The \
                 simulated consumer keeps its group."
            ));
        }
        configs.set(Config::implied(self.line(), "group.id", &format!("anonymous.{name}"), Origin::Assumed));
        configs.set_typed("group.id", self.common.entry("group"));
        configs.set_map(&self.kafka.below("configuration"));
        configs.set_typed("auto.offset.reset", self.kafka.entry("start-offset"));
        self.with_defaults(configs, if group.is_some() { GROUP_DEFAULTS } else { ANONYMOUS_DEFAULTS }, report)
    }

    fn with_defaults(&self, mut configs: Configs, defaults: &[(&str, &str)], report: &mut Report) -> Configs {
        for &(name, value) in defaults {
            if !configs.0.contains_key(name) {
                configs.set(Config::implied(self.line(), name, value, Origin::Default(FRAMEWORK.to_string())));
                report
                    .note(format!("Spring Cloud Stream's default {name}={value} is used where the config is not set."));
            }
        }
        configs
    }

    fn line(&self) -> usize {
        [&self.common, &self.kafka, &self.stream]
            .into_iter()
            .find_map(|it| it.0.last())
            .map_or(1, |(_, entry)| entry.line)
    }

    fn partition_count(&self) -> u32 {
        let number = |text: Option<&str>| text.and_then(|it| it.parse::<u32>().ok());
        let needed = if self.role == Role::Producer {
            number(self.common.value("producer.partition-count")).unwrap_or(1)
        } else {
            let own = number(self.common.value("consumer.instance-count"));
            let instances = own.or_else(|| number(self.stream.value("instance-count"))).unwrap_or(1);
            instances.saturating_mul(number(self.common.value("consumer.concurrency")).unwrap_or(1))
        };
        needed.max(number(self.binder.value("min-partition-count")).unwrap_or(1))
    }

    /// Adds partitions if `auto-add-partitions` is true. A topic imported from a Kafka tool's output is not changed,
    /// because that output shows the real partitions.
    fn grow(&self, topic: &mut Topic, report: &mut Report) {
        let Some(count) = topic.count else { return };
        let wanted = self.partition_count();
        if topic.partitions.is_empty() && self.binder.is("auto-add-partitions", "true") {
            topic.count = Some(count.max(wanted));
        } else if count < wanted {
            report.note(format!(
                "The binding {} asks for {wanted} partitions, but {} is assumed to exist already with a partition \
                 count of {count}.",
                self.name, topic.name
            ));
        }
    }

    /// Creates a missing topic, as the binder does.
    fn provision(&self, topic: &str, draft: &mut Draft) {
        if self.binder.is("auto-create-topics", "false") {
            return;
        }
        if let Some(existing) = draft.topics.iter_mut().find(|it| it.name == topic) {
            return self.grow(existing, &mut draft.report);
        }
        let factor = [self.kafka.entry("topic.replication-factor"), self.binder.entry("replication-factor")];
        draft.report.note("The Kafka binder is assumed to create the topics that no other file declares.");
        let declared = Declared {
            line: self.line(),
            name: topic.to_string(),
            partitions: Some(self.partition_count().to_string()),
            factor: factor.into_iter().find_map(|entry| entry?.config(REPLICATION_FACTOR)),
            configs: map_configs(&self.kafka.below("topic.properties")),
            syntax: self.syntax("topic.properties"),
            unseen: None,
        };
        declared.add(draft);
    }
}
