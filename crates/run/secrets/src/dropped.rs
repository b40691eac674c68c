//! Removes what must not be stored from scenarios and commands, and remembers its names for a notice.

use std::collections::{BTreeMap, BTreeSet};

use engine::scenario::{Brokers, ConsumerSpec, ProducerSpec};
use engine::{Command, Scenario};
use redaction::{hide_url_credentials, is_secret, leading_name};

use crate::known::is_known;

/// What is stored in place of the value of an unknown config.
pub const NOT_STORED: &str = "(not stored)";

/// What a notice calls the credentials in a URL outside a config, which have no name.
const URL_CREDENTIALS: &str = "credentials in a URL";
/// Names that a notice lists; further ones are counted.
const LISTED_MAX: usize = 12;
/// Characters of a name that are remembered.
const NAME_CHARS_MAX: usize = 120;

/// The names of the secrets that were dropped, and of the unknown configs. It never holds a value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dropped {
    secrets: BTreeSet<String>,
    unknown: BTreeSet<String>,
}

impl Dropped {
    /// Remembers that a secret was dropped.
    pub fn add(&mut self, name: &str) {
        self.secrets.insert(if name == URL_CREDENTIALS { name.to_string() } else { short_name(name) });
    }

    /// Remembers that the value of an unknown config is not stored.
    pub fn add_unknown(&mut self, name: &str) {
        self.unknown.insert(short_name(name));
    }

    /// Whether a config is a secret; if so, its name is remembered.
    pub fn catches(&mut self, name: &str, value: &str) -> bool {
        let is_caught = is_secret(name, value);
        if is_caught {
            self.add(name);
        }
        is_caught
    }

    /// The name and the value to store for a config: nothing of a secret, all of any other known config, and only the
    /// name of an unknown one. A list of secret names can never be complete, and an unknown config has no effect.
    pub fn stored<'a>(&mut self, name: &'a str, value: &'a str) -> Option<(&'a str, &'a str)> {
        if self.catches(name, value) {
            return None;
        }
        if is_known(name) {
            return Some((name, value));
        }
        // A mistyped entry has its value in its name. The separator stays, so that the name remains unknown.
        let bare = name.find(['=', ':', ' ', '\t']).map_or(name, |at| &name[..=at]);
        let kept = if value.is_empty() { value } else { NOT_STORED };
        if (bare, kept) != (name, value) {
            self.add_unknown(name);
        }
        Some((bare, kept))
    }

    /// Hides the credentials of the URLs in a text.
    pub fn scrub_text(&mut self, text: &mut String) {
        if let Some(hidden) = hide_url_credentials(text) {
            *text = hidden;
            self.add(URL_CREDENTIALS);
        }
    }

    /// Leaves in a map of configs what may be [stored](Dropped::stored).
    pub fn scrub_configs(&mut self, configs: &mut BTreeMap<String, String>) {
        for (name, value) in std::mem::take(configs) {
            if let Some((name, value)) = self.stored(&name, &value) {
                configs.insert(name.to_string(), value.to_string());
            }
        }
    }

    /// Scrubs the configs and the records in every part of a scenario, including its script.
    pub fn scrub_scenario(&mut self, scenario: &mut Scenario) {
        self.scrub_text(&mut scenario.name);
        self.scrub_configs(&mut scenario.cluster.configs);
        if let Brokers::List(brokers) = &mut scenario.cluster.brokers {
            brokers.iter_mut().for_each(|broker| self.scrub_configs(&mut broker.configs));
        }
        for topic in &mut scenario.topics {
            self.scrub_configs(&mut topic.configs);
            for preload in &mut topic.preloads {
                preload.keys.iter_mut().chain(&mut preload.values).for_each(|text| self.scrub_text(text));
            }
        }
        scenario.producers.iter_mut().for_each(|producer| self.scrub_producer(producer));
        scenario.consumers.iter_mut().for_each(|consumer| self.scrub_consumer(consumer));
        scenario.share_consumers.iter_mut().for_each(|consumer| self.scrub_configs(&mut consumer.configs));
        scenario.script.iter_mut().for_each(|scripted| self.scrub_command(&mut scripted.command));
    }

    /// Scrubs the configs and the records of a command. The command itself stays, so that later commands keep their
    /// positions. Do this before it is given: a record's size and key decide what happens to it.
    pub fn scrub_command(&mut self, command: &mut Command) {
        match command {
            Command::CreateTopic { configs, .. } => self.scrub_configs(configs),
            Command::AlterConfigs { set, .. } | Command::AlterGroupConfigs { set, .. } => self.scrub_configs(set),
            Command::Producer(producer) => self.scrub_producer(producer),
            Command::Consumer(consumer) => self.scrub_consumer(consumer),
            Command::ShareConsumer(consumer) => self.scrub_configs(&mut consumer.configs),
            Command::AlterTopicConfig { name, value, .. } => {
                *value = value.take().and_then(|value| Some(self.stored(name, &value)?.1.to_string()));
            }
            Command::Send { key, value, headers, .. } => {
                let headers = headers.iter_mut().flat_map(|(name, value)| [name, value]);
                key.iter_mut().chain(value).chain(headers).for_each(|text| self.scrub_text(text));
            }
            _ => {}
        }
    }

    fn scrub_consumer(&mut self, consumer: &mut ConsumerSpec) {
        self.scrub_configs(&mut consumer.configs);
        self.scrub_configs(&mut consumer.disabled_configs);
        for application in [&mut consumer.application, &mut consumer.disabled_application] {
            self.scrub_configs(&mut application.producer_configs);
            let names = application.output_topic.iter_mut().chain(&mut application.transactional_id_prefix);
            names.for_each(|text| self.scrub_text(text));
        }
    }

    fn scrub_producer(&mut self, producer: &mut ProducerSpec) {
        self.scrub_configs(&mut producer.configs);
        self.scrub_configs(&mut producer.disabled_configs);
        if let Some(workload) = &mut producer.workload {
            let prefix = workload.key_pattern.as_mut().map(|pattern| &mut pattern.prefix);
            let values = workload.values.iter_mut().chain(&mut workload.value);
            workload.keys.iter_mut().chain(prefix).chain(values).for_each(|text| self.scrub_text(text));
        }
    }

    /// Whether there is nothing to tell the user.
    pub fn is_empty(&self) -> bool {
        self.secrets.is_empty() && self.unknown.is_empty()
    }

    /// The names of the secrets, in alphabetical order.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.secrets.iter().map(String::as_str)
    }

    /// What to tell the user, if anything was dropped. Secrets come first.
    pub fn notice(&self) -> Option<String> {
        let secrets = sentence(&self.secrets, "A secret was dropped", "Secrets were dropped")
            .map(|names| format!("{names} The simulation does not use credentials and never stores them."));
        let unknown = sentence(
            &self.unknown,
            "The value of an unknown config is not stored",
            "The values of unknown configs are not stored",
        )
        .map(|names| format!("{names} Such a value has no effect here, and it could be a secret."));
        secrets.into_iter().chain(unknown).reduce(|first, second| format!("{first} {second}"))
    }
}

fn short_name(name: &str) -> String {
    leading_name(name).chars().take(NAME_CHARS_MAX).collect()
}

/// `lead: a, b.` with the lead for one name or for several.
fn sentence(names: &BTreeSet<String>, one: &str, several: &str) -> Option<String> {
    let listed = names.iter().take(LISTED_MAX).map(String::as_str).collect::<Vec<_>>().join(", ");
    match names.len() {
        0 => None,
        1 => Some(format!("{one}: {listed}.")),
        2..=LISTED_MAX => Some(format!("{several}: {listed}.")),
        count => Some(format!("{several}: {listed} and {} more.", count - LISTED_MAX)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_notice_has_names_and_no_values() {
        let mut dropped = Dropped::default();
        assert!(!dropped.catches("linger.ms", "5"));
        assert_eq!(dropped.notice(), None);
        assert!(dropped.catches("ssl.key.password=hunter2", ""));
        assert!(dropped.catches("sasl.jaas.config", "hunter2"));
        let notice = dropped.notice().expect("two were dropped");
        assert!(notice.starts_with("Secrets were dropped: sasl.jaas.config, ssl.key.password. "), "{notice}");
    }

    #[test]
    fn only_a_known_config_that_is_no_secret_keeps_its_value() {
        let mut dropped = Dropped::default();
        assert_eq!(dropped.stored("acks", "all"), Some(("acks", "all")));
        assert_eq!(dropped.stored("plugin.mode", NOT_STORED), Some(("plugin.mode", NOT_STORED)));
        assert!(dropped.is_empty());
        assert_eq!(dropped.stored("encryption.key", "hunter2"), Some(("encryption.key", NOT_STORED)));
        assert_eq!(dropped.stored("plugin.salt:hunter2", ""), Some(("plugin.salt:", "")));
        assert_eq!(dropped.stored("client.id", "https://a:hunter2@example.org"), None);
        let notice = dropped.notice().expect("three were dropped");
        assert!(notice.starts_with("A secret was dropped: client.id. "), "{notice}");
        assert!(notice.contains("not stored: encryption.key, plugin.salt. "), "{notice}");
    }
}
