//! Converts a Quarkus channel into a client, and applies the SmallRye defaults that differ from Kafka's.

use std::collections::BTreeMap;

use config_keys::Key;
use engine::client::libraries::UNLIMITED;
use engine::limits::POLL_AHEAD_MAX;
use engine::spelling::{COMMIT, POLL_AHEAD, RESEND};

use crate::Report;
use crate::clients::{self, AUTO_COMMIT, Application, Commits};
use crate::draft::Draft;
use crate::names::{self, Config, Role};
use crate::origins::{Origin, Syntax};
use crate::templates;

const FRAMEWORK: &str = "SmallRye";

/// The attributes of the SmallRye connector that affect the imported client.
const OF_CONNECTOR: [&str; 11] = [
    "commit-strategy",
    "concurrency",
    "connector",
    "enabled",
    "kafka-configuration",
    "max-queue-size-factor",
    "partitions",
    "pattern",
    "pause-if-no-requests",
    "topic",
    "topics",
];

pub(super) fn is_used(attribute: &str) -> bool {
    OF_CONNECTOR.contains(&attribute) || names::is_java(attribute)
}

pub(super) struct Channel {
    pub name: String,
    pub role: Role,
    pub line: usize,
    pub attributes: BTreeMap<String, Config>,
}

impl Channel {
    fn get(&self, name: &str) -> Option<&str> {
        self.attributes.get(name)?.value.as_deref()
    }

    fn is(&self, name: &str, value: &str) -> bool {
        self.get(name).is_some_and(|own| own.eq_ignore_ascii_case(value))
    }

    /// Applies a default if the attribute is unset, and returns true in that case. An attribute with an unknown value
    /// is also simulated with the default, but stays marked as unknown.
    fn set_default(&mut self, name: &str, value: &str) -> bool {
        if let Some(config) = self.attributes.get_mut(name).filter(|config| config.is_set()) {
            config.value.get_or_insert(value.to_string());
            return false;
        }
        let config = Config::implied(self.line, name, value, Origin::Default(FRAMEWORK.to_string()));
        self.attributes.insert(name.to_string(), config);
        true
    }

    fn syntax(&self) -> Syntax {
        let direction = if self.role == Role::Producer { "outgoing" } else { "incoming" };
        let quote = if self.name.contains('.') { "\"" } else { "" };
        Syntax::keys(format!("mp.messaging.{direction}.{quote}{}{quote}.", self.name))
    }

    pub fn add(mut self, application_name: Option<&str>, draft: &mut Draft) {
        let name = self.name.clone();
        if self.is("enabled", "false") {
            return draft.leave_out(format!("The channel {name} is disabled."));
        }
        // If a channel specifies no connector, Quarkus uses the only connector that is installed.
        if let Some(connector) =
            self.get("connector").filter(|it| *it != "smallrye-kafka" && templates::cause(it).is_none())
        {
            return draft.leave_out(format!("The channel {name} uses {connector}, and only smallrye-kafka is read."));
        }
        let topics = self.get("topics").or(self.get("topic")).unwrap_or(&name);
        // If the topic depends on an unset variable, the topics in other files are a better guess than the channel's
        // name.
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
            line: Some(self.line),
            topic_line: ["topics", "topic"].iter().find_map(|name| Some(self.attributes.get(*name)?.line)),
            syntax: Some(self.syntax()),
            unseen: self
                .attributes
                .get("kafka-configuration")
                .map(|it| Origin::unknown(it.line, "a config map that is defined in code")),
            ..Application::default()
        };
        match self.role {
            Role::Producer => {
                application.has_refused_acks = self.is("enable.idempotence", "true")
                    && ["acks", "transactional.id"].iter().all(|name| !self.attributes.contains_key(*name));
                self.set_producer_defaults(draft);
                if self.resends(&mut draft.report) {
                    self.set_default(RESEND, "true");
                }
            }
            Role::Consumer => {
                if application_name.is_some_and(|name| self.set_default("group.id", name)) {
                    draft.report.note("A channel without a group.id uses quarkus.application.name as its group id.");
                }
                self.set_default(AUTO_COMMIT, "false");
                application.commits = self.commits(&mut draft.report);
                self.set_default(POLL_AHEAD, &self.queue_size(&mut draft.report).to_string());
            }
        }
        let configs = self.attributes.into_values().filter(|config| !OF_CONNECTOR.contains(&config.name.as_str()));
        let (configs, misplaced): (Vec<_>, Vec<_>) =
            configs.partition(|it| clients::role(it).is_none_or(|it| it == self.role));
        for config in misplaced {
            config.skip(
                format!("{} does not apply to this channel's direction (incoming or outgoing).", config.name),
                &mut draft.report,
            );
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
            draft.report.note(format!("The channel {} uses acks={acks}, {reason}.", self.name));
        }
        if self.set_default("reconnect.backoff.max.ms", "10000") {
            draft.report.note("Producers use reconnect.backoff.max.ms=10000, which is SmallRye's default.");
        }
    }

    fn number(&self, name: &str) -> Option<u32> {
        self.get(name)?.trim().parse().ok()
    }

    /// Whether SmallRye's `KafkaSink` resends failed records. `retries` limits both these resends and the producer's
    /// retries.
    fn resends(&self, report: &mut Report) -> bool {
        let retries = self.number("retries").unwrap_or(UNLIMITED);
        let resends = retries > 0 && self.get("transactional.id").is_none();
        if resends && retries < UNLIMITED {
            report.note(format!(
                "With retries={retries}, SmallRye also resends a record after the producer reports a failure. That \
                 can duplicate or reorder the record, even with idempotence."
            ));
        }
        resends
    }

    /// Returns the maximum number of polled records that can wait in the queue to be processed.
    fn queue_size(&self, report: &mut Report) -> usize {
        let factor = if self.is("pause-if-no-requests", "false") {
            Some(u32::MAX)
        } else {
            self.number("max-queue-size-factor")
        };
        let records = self.number(Key::PollRecords.name()).unwrap_or(Key::PollRecords.default_number() as u32);
        let size = records.saturating_mul(factor.unwrap_or(2)) as usize;
        if size > POLL_AHEAD_MAX as usize {
            report.note(format!("A simulated consumer queues at most {POLL_AHEAD_MAX} polled records for processing."));
        }
        size.clamp(1, POLL_AHEAD_MAX as usize)
    }

    /// Returns how the channel commits offsets.
    ///
    /// Simplified: SmallRye's `throttled` strategy commits processed records immediately, as the `latest` strategy
    /// does. A channel in batch mode processes its records one by one.
    fn commits(&mut self, report: &mut Report) -> Option<Commits> {
        let given = self.attributes.get("commit-strategy").filter(|config| config.is_set());
        let origin = given.map_or(Origin::Default(FRAMEWORK.to_string()), |config| config.origin.clone());
        let line = given.map_or(self.line, |config| config.line);
        let after = |note: &str| Some(Commits { framework: FRAMEWORK, origin, note: note.to_string() });
        let note = match self.get("commit-strategy").unwrap_or("throttled").to_lowercase().as_str() {
            _ if self.is(AUTO_COMMIT, "true") => {
                "SmallRye polls ahead, so enable.auto.commit=true commits records that are not processed yet. A crash \
                 or a rebalance skips them."
            }
            "throttled" => {
                return after(
                    "SmallRye's throttled strategy commits processed records periodically. The simulation commits \
                     them immediately.",
                );
            }
            "latest" => return after("SmallRye's latest strategy commits after each record."),
            "ignore" => "SmallRye's ignore strategy commits nothing.",
            _ => "Only these SmallRye commit strategies are simulated: throttled, latest and ignore.",
        };
        report.note(note);
        if !self.is(AUTO_COMMIT, "true") {
            self.attributes.insert(COMMIT.to_string(), Config::unknown(line, COMMIT, "the commit strategy"));
        }
        None
    }
}
