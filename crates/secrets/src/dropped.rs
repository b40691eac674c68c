//! Removes secrets from scenarios and commands, and remembers their names for a notice.

use std::collections::{BTreeMap, BTreeSet};

use engine::scenario::Brokers;
use engine::{Command, Scenario};

use crate::detect::{is_secret, leading_name};

/// Names that a notice lists; further ones are counted.
const LISTED_MAX: usize = 12;
/// Characters of a name that are remembered.
const NAME_CHARS_MAX: usize = 120;

/// The names of the secrets that were dropped. It never holds a value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dropped(BTreeSet<String>);

impl Dropped {
    /// Remembers that a config was dropped.
    pub fn add(&mut self, name: &str) {
        self.0.insert(leading_name(name).chars().take(NAME_CHARS_MAX).collect());
    }

    /// Whether a config has to be dropped; if so, its name is remembered.
    pub fn catches(&mut self, name: &str, value: &str) -> bool {
        let is_caught = is_secret(name, value);
        if is_caught {
            self.add(name);
        }
        is_caught
    }

    /// Removes the secrets from a map of configs.
    pub fn scrub_configs(&mut self, configs: &mut BTreeMap<String, String>) {
        configs.retain(|name, value| !self.catches(name, value));
    }

    /// Removes the secrets from every part of a scenario, including its script.
    pub fn scrub_scenario(&mut self, scenario: &mut Scenario) {
        self.scrub_configs(&mut scenario.cluster.configs);
        if let Brokers::List(brokers) = &mut scenario.cluster.brokers {
            brokers.iter_mut().for_each(|broker| self.scrub_configs(&mut broker.configs));
        }
        scenario.topics.iter_mut().for_each(|topic| self.scrub_configs(&mut topic.configs));
        scenario.producers.iter_mut().for_each(|producer| self.scrub_configs(&mut producer.configs));
        scenario.consumers.iter_mut().for_each(|consumer| self.scrub_configs(&mut consumer.configs));
        scenario.share_consumers.iter_mut().for_each(|consumer| self.scrub_configs(&mut consumer.configs));
        scenario.script.iter_mut().for_each(|scripted| self.scrub_command(&mut scripted.command));
    }

    /// Removes the secrets from a command. The command itself stays, so that later commands keep their positions.
    pub fn scrub_command(&mut self, command: &mut Command) {
        match command {
            Command::CreateTopic { configs, .. } => self.scrub_configs(configs),
            Command::AlterConfigs { set, .. } | Command::AlterGroupConfigs { set, .. } => self.scrub_configs(set),
            Command::Producer(producer) => self.scrub_configs(&mut producer.configs),
            Command::Consumer(consumer) => self.scrub_configs(&mut consumer.configs),
            Command::ShareConsumer(consumer) => self.scrub_configs(&mut consumer.configs),
            Command::AlterTopicConfig { name, value, .. } => drop(value.take_if(|value| self.catches(name, value))),
            _ => {}
        }
    }

    /// Whether nothing was dropped.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The names, in alphabetical order.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(String::as_str)
    }

    /// What to tell the user, if anything was dropped.
    pub fn notice(&self) -> Option<String> {
        let mut names = self.names().take(LISTED_MAX).collect::<Vec<_>>().join(", ");
        if self.0.len() > LISTED_MAX {
            names.push_str(&format!(" and {} more", self.0.len() - LISTED_MAX));
        }
        let subject = match self.0.len() {
            0 => return None,
            1 => "A secret was",
            _ => "Secrets were",
        };
        Some(format!("{subject} dropped: {names}. The simulation does not use credentials and never stores them."))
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
}
