//! Resolves the effective value of a config at a broker, and its source.
//!
//! Follows `DynamicBrokerConfig`, `ServerTopicConfigSynonyms` and `ConfigHelper` of Kafka 4.3.1. Only the controller
//! changes configs.

mod entries;

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

use protocol::ids::Name;
use protocol::message::{ClusterImage, TopicImage};
use protocol::time::Duration;
use serde::Serialize;

use crate::definitions;
use crate::definitions::{Definition, SYNONYMS};

/// Where a value comes from, in order of precedence. Printed as the tools print it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum ConfigSource {
    /// A topic override.
    DynamicTopicConfig,
    /// A group override.
    DynamicGroupConfig,
    /// A dynamic per-broker config.
    DynamicBrokerConfig,
    /// A dynamic cluster-wide default.
    DynamicDefaultBrokerConfig,
    /// From `server.properties`.
    StaticBrokerConfig,
    /// Kafka's built-in default.
    DefaultConfig,
}

impl fmt::Display for ConfigSource {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            ConfigSource::DynamicTopicConfig => "DYNAMIC_TOPIC_CONFIG",
            ConfigSource::DynamicGroupConfig => "DYNAMIC_GROUP_CONFIG",
            ConfigSource::DynamicBrokerConfig => "DYNAMIC_BROKER_CONFIG",
            ConfigSource::DynamicDefaultBrokerConfig => "DYNAMIC_DEFAULT_BROKER_CONFIG",
            ConfigSource::StaticBrokerConfig => "STATIC_BROKER_CONFIG",
            ConfigSource::DefaultConfig => "DEFAULT_CONFIG",
        })
    }
}

/// The resource in a DescribeConfigs request.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConfigsOf {
    /// A topic, as the first broker sees it.
    Topic(String),
    Broker(u32),
    /// The dynamic defaults of all brokers; only those that are set are listed.
    Brokers,
    /// A group, which need not exist.
    Group(String),
}

/// A config and its effective value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ConfigEntry {
    pub name: String,
    /// `None` if the config is sensitive, or is unset and has no default.
    pub value: Option<String>,
    pub source: ConfigSource,
    /// Whether the value is a secret.
    pub is_sensitive: bool,
    /// Whether it can only be set in `server.properties`.
    pub is_read_only: bool,
    /// Every source that sets this config, in order of precedence.
    pub synonyms: Vec<ConfigSynonym>,
}

/// A config's value in one source.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ConfigSynonym {
    pub source: ConfigSource,
    /// The config's name in that source.
    pub name: String,
    /// `None` if the config is sensitive.
    pub value: Option<String>,
}

/// The contents of the brokers' `server.properties` files.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StaticConfigs {
    /// The configs common to all brokers.
    pub cluster: BTreeMap<Name, Name>,
    /// Per-broker configs, which override the common ones.
    pub brokers: BTreeMap<u32, BTreeMap<Name, Name>>,
}

impl StaticConfigs {
    fn get(&self, broker: u32, name: &str) -> Option<&Name> {
        self.brokers.get(&broker).and_then(|own| own.get(name)).or_else(|| self.cluster.get(name))
    }
}

/// The effective configs as seen by one broker.
#[derive(Clone, Copy, Debug)]
pub struct ConfigView<'a> {
    pub fixed: &'a StaticConfigs,
    pub image: &'a ClusterImage,
    pub broker: u32,
}

impl<'a> ConfigView<'a> {
    /// The values set for a broker config under exactly this name, in order of precedence.
    fn given(&self, name: &str) -> impl Iterator<Item = (ConfigSource, &'a Name)> {
        let own = self.image.broker_configs.get(&self.broker).and_then(|own| own.get(name));
        let all = self.image.broker_defaults.get(name);
        let fixed = self.fixed.get(self.broker, name);
        [
            (ConfigSource::DynamicBrokerConfig, own),
            (ConfigSource::DynamicDefaultBrokerConfig, all),
            (ConfigSource::StaticBrokerConfig, fixed),
        ]
        .into_iter()
        .filter_map(|(source, value)| Some((source, value?)))
    }

    /// The value of a broker config; empty if it has none.
    pub fn broker(&self, name: &str) -> &'a str {
        self.given(name).next().map_or_else(|| default_of(broker_definition(name)), |(_, value)| value)
    }

    /// A numeric broker config.
    pub fn broker_number(&self, name: &str) -> i64 {
        number(self.broker(name), name)
    }

    /// A boolean broker config.
    pub fn broker_flag(&self, name: &str) -> bool {
        is_true(self.broker(name))
    }

    /// A broker config in milliseconds. Negative values become zero.
    pub fn broker_millis(&self, name: &str) -> Duration {
        millis(self.broker_number(name))
    }

    /// The effective group config: the group's override, the broker config with the prefix `group.`, or the default.
    pub fn group(&self, group: &str, name: &str) -> Cow<'a, str> {
        if let Some(own) = self.image.group_configs.get(group).and_then(|own| own.get(name)) {
            return Cow::Borrowed(own);
        }
        let of_broker = format!("group.{name}");
        match self.given(&of_broker).next() {
            Some((_, value)) => Cow::Borrowed(value),
            None => {
                let known = definitions::group_definitions().iter().find(|definition| definition.name == name);
                Cow::Borrowed(default_of(broker_definition(&of_broker).or(known)))
            }
        }
    }

    /// The effective topic config: the topic's override, its broker synonym, or the default.
    pub fn topic(&self, topic: &'a TopicImage, name: &str) -> Cow<'a, str> {
        if let Some(own) = topic.configs.get(name) {
            return Cow::Borrowed(own);
        }
        let names = SYNONYMS.iter().find(|(known, _)| *known == name).map_or(&[][..], |(_, names)| *names);
        let set = names.iter().find_map(|(synonym, unit)| Some((self.given(synonym).next()?.1, *unit)));
        match set {
            // Any negative retention time on the broker means unlimited.
            Some((value, _)) if name == "retention.ms" && value.trim().starts_with('-') => Cow::Borrowed("-1"),
            Some((value, 1)) => Cow::Borrowed(value),
            Some((value, unit)) => Cow::Owned(scaled(value, unit)),
            None => Cow::Borrowed(default_of(topic_definition(name))),
        }
    }

    /// A numeric topic config.
    pub fn topic_number(&self, topic: &'a TopicImage, name: &str) -> i64 {
        number(&self.topic(topic, name), name)
    }

    /// A boolean topic config.
    pub fn topic_flag(&self, topic: &'a TopicImage, name: &str) -> bool {
        is_true(&self.topic(topic, name))
    }

    /// The effective `min.insync.replicas`, which is capped at the number of replicas.
    pub fn min_isr(&self, topic: &'a TopicImage) -> u32 {
        let set = self.topic_number(topic, "min.insync.replicas");
        let replicas = topic.partitions.first().map_or(1, |partition| partition.replicas.len() as u32);
        u32::try_from(set).unwrap_or(u32::MAX).min(replicas)
    }
}

/// -1 means "no limit" in every unit.
fn scaled(value: &str, unit: i64) -> String {
    match value.trim().parse::<i64>() {
        Ok(number) if number >= 0 => number.saturating_mul(unit).to_string(),
        _ => value.to_string(),
    }
}

fn number(text: &str, name: &str) -> i64 {
    text.trim().parse().unwrap_or_else(|_| panic!("{name} was found to be a number, not \"{text}\""))
}

fn is_true(text: &str) -> bool {
    text.trim().eq_ignore_ascii_case("true")
}

fn millis(number: i64) -> Duration {
    Duration(u64::try_from(number).unwrap_or(0).saturating_mul(1_000))
}

pub(crate) fn broker_definition(name: &str) -> Option<&'static Definition> {
    find(definitions::broker_definitions(), name).or_else(|| find(definitions::dynamic_only_definitions(), name))
}

fn topic_definition(name: &str) -> Option<&'static Definition> {
    find(definitions::topic_definitions(), name)
}

fn find(table: &'static [Definition], name: &str) -> Option<&'static Definition> {
    let at = table.binary_search_by(|definition| definition.name.cmp(name));
    at.ok().map(|at| &table[at])
}

fn default_of(definition: Option<&'static Definition>) -> &'static str {
    definition.map_or("", |definition| definition.default)
}

#[cfg(test)]
mod tests;

/// Converts configs to the shared strings that the metadata image uses.
pub fn shared_configs(configs: &BTreeMap<String, String>) -> BTreeMap<Name, Name> {
    let mut shared = BTreeMap::new();
    shared.extend(configs.iter().map(|(name, value)| (Name::from(name.as_str()), Name::from(value.as_str()))));
    shared
}
