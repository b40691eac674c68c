//! Turns a channel into a client, with the defaults in which SmallRye differs from Kafka.

use std::collections::BTreeMap;

use crate::clients::{self, AFTER_POLL_MS, Application, Commits};
use crate::draft::Draft;
use crate::names::{self, Config, Role};

/// The connector's own attributes that change what is built.
const OF_CONNECTOR: [&str; 8] =
    ["commit-strategy", "concurrency", "connector", "enabled", "partitions", "pattern", "topic", "topics"];
/// The default of `auto.commit.interval.ms`, which the `throttled` strategy uses too.
const THROTTLED_MS: u64 = 5_000;

pub(super) fn is_used(attribute: &str) -> bool {
    OF_CONNECTOR.contains(&attribute) || names::is_java(attribute)
}

pub(super) struct Channel {
    pub name: String,
    pub role: Role,
    pub attributes: BTreeMap<String, Config>,
}

impl Channel {
    fn get(&self, name: &str) -> Option<&str> {
        self.attributes.get(name)?.value.as_deref()
    }

    fn is(&self, name: &str, value: &str) -> bool {
        self.get(name).is_some_and(|own| own.eq_ignore_ascii_case(value))
    }

    /// Returns whether the attribute had no value.
    fn set_default(&mut self, name: &str, value: &str) -> bool {
        let is_missing = self.get(name).is_none();
        if is_missing {
            let config = Config { line: 1, name: name.to_string(), value: Some(value.to_string()), role: None };
            self.attributes.insert(name.to_string(), config);
        }
        is_missing
    }

    pub fn add(mut self, application_name: Option<&str>, draft: &mut Draft) {
        let name = self.name.clone();
        if self.is("enabled", "false") {
            return draft.leave_out(format!("The channel {name} is disabled."));
        }
        // Quarkus attaches a channel without a connector to the only one that is installed.
        if let Some(connector) = self.get("connector").filter(|it| *it != "smallrye-kafka") {
            return draft.leave_out(format!("The channel {name} uses {connector}, and only smallrye-kafka is read."));
        }
        let topics = self.get("topics").or(self.get("topic")).unwrap_or(&name);
        // With a variable that is not set, the topics of the other files are a better guess than the channel's name.
        let is_known =
            ["topic", "topics"].iter().filter_map(|it| self.attributes.get(*it)).all(|it| it.value.is_some());
        let is_pattern = is_known && self.is("pattern", "true");
        let mut application = Application {
            java_source: Some(super::SOURCE),
            topics: topics
                .split(',')
                .filter(|_| is_known && !is_pattern)
                .map(|topic| topic.trim().to_string())
                .collect(),
            pattern: is_pattern.then(|| topics.to_string()),
            concurrency: self.get("concurrency").or(self.get("partitions")).and_then(|count| count.parse().ok()),
            channel: Some(name),
            role: Some(self.role),
            commits: None,
        };
        match self.role {
            Role::Producer => self.set_producer_defaults(draft),
            Role::Consumer => {
                if application_name.is_some_and(|name| self.set_default("group.id", name)) {
                    draft.report.note("A channel without a group.id uses quarkus.application.name.");
                }
                self.set_default("enable.auto.commit", "false");
                application.commits = self.commits();
            }
        }
        let configs = self.attributes.into_values().filter(|config| !OF_CONNECTOR.contains(&config.name.as_str()));
        let (configs, misplaced): (Vec<_>, Vec<_>) =
            configs.partition(|it| clients::role(it).is_none_or(|it| it == self.role));
        for config in misplaced {
            config.skip(format!("{} is for a channel in the other direction.", config.name), &mut draft.report);
        }
        clients::add(configs, application, draft);
    }

    fn set_producer_defaults(&mut self, draft: &mut Draft) {
        let (acks, reason) = if self.get("transactional.id").is_some() {
            ("all", "which Quarkus sets for KafkaTransactions")
        } else if self.is("enable.idempotence", "true") {
            ("all", "because an idempotent producer does not start with SmallRye's default of 1")
        } else {
            ("1", "which is SmallRye's default and turns idempotence off. Kafka's own default is all")
        };
        if self.set_default("acks", acks) {
            draft.report.note(format!("The channel {} gets acks={acks}, {reason}.", self.name));
        }
        if self.set_default("reconnect.backoff.max.ms", "10000") {
            draft.report.note("Producers get reconnect.backoff.max.ms=10000, which is SmallRye's default.");
        }
    }

    /// The auto-commit that comes closest to the commit strategy; `None` if the connector does not commit.
    fn commits(&self) -> Option<Commits> {
        let interval = self.get("auto.commit.interval.ms").and_then(|ms| ms.parse().ok()).unwrap_or(THROTTLED_MS);
        let strategy = self.get("commit-strategy").unwrap_or("throttled").to_lowercase();
        let (interval_ms, when) = match strategy.as_str() {
            "throttled" => (interval, "the processed records periodically"),
            "latest" => (AFTER_POLL_MS, "after each record"),
            _ => return None,
        };
        Some(Commits { interval_ms, note: format!("SmallRye's {strategy} strategy commits {when}.") })
    }
}
