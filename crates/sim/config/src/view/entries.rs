//! Configs as DescribeConfigs lists them: value, source and synonyms.
//!
//! The `console` crate formats them for the command-line tools.

use ordering::Order;
use protocol::message::TopicImage;

use super::{ConfigEntry, ConfigSource, ConfigSynonym, ConfigView, broker_definition, default_of, topic_definition};
use crate::definitions;
use crate::definitions::{Definition, Kind, SYNONYMS};

/// Broker configs that are synonyms of each other, in order of precedence.
const FAMILIES: [&[&str]; 4] = [
    &["log.roll.ms", "log.roll.hours"],
    &["log.roll.jitter.ms", "log.roll.jitter.hours"],
    &["log.flush.interval.ms", "log.flush.scheduler.interval.ms"],
    &["log.retention.ms", "log.retention.minutes", "log.retention.hours"],
];

/// Broker configs whose default is an empty value. For the others, an empty default in the table means null.
const EMPTY_BY_DEFAULT: [&str; 8] = [
    "authorizer.class.name",
    "config.providers",
    "controller.quorum.bootstrap.servers",
    "cordoned.log.dirs",
    "kafka.metrics.reporters",
    "max.connections.per.ip.overrides",
    "sasl.oauthbearer.expected.audience",
    "ssl.cipher.suites",
];

/// Name prefixes of internal broker configs, which are listed only when they are set.
const INTERNAL: [&str; 14] = [
    "controller.performance.",
    "group.consumer.regex.",
    "group.share.initialize.",
    "group.share.persister.",
    "internal.",
    "log.initial.",
    "producer.id.expiration.check.",
    "remote.log.index.file.cache.ttl.",
    "remote.log.manager.task.retry.",
    "server.max.",
    "share.coordinator.cold.",
    "share.coordinator.state.topic.prune.",
    "unclean.leader.election.interval.",
    "unstable.",
];

impl<'a> ConfigView<'a> {
    /// Every config of a topic that is public or was set.
    pub fn topic_entries(&self, topic: &'a TopicImage) -> Vec<ConfigEntry> {
        let public = definitions::topic_definitions().iter().map(|definition| definition.name);
        let public = public.filter(|name| !name.starts_with("internal."));
        let names = ordering::set(public.chain(topic.configs.keys().map(|name| &**name)));
        names.into_iter().map(|name| self.topic_entry(topic, name)).collect()
    }

    fn topic_entry(&self, topic: &'a TopicImage, name: &str) -> ConfigEntry {
        let value = text(topic_definition(name), &self.topic(topic, name));
        let mut synonyms = Vec::new();
        if topic.configs.contains_key(name) {
            synonyms.push(ConfigSynonym {
                source: ConfigSource::DynamicTopicConfig,
                name: name.to_string(),
                value: value.clone(),
            });
        }
        if let Some((_, names)) = SYNONYMS.iter().find(|(known, _)| *known == name) {
            synonyms.extend(self.broker_synonyms(names[0].0));
        }
        ConfigEntry {
            name: name.to_string(),
            value,
            source: source_of(&synonyms),
            is_sensitive: false,
            is_read_only: false,
            synonyms,
        }
    }

    /// Every config of a group.
    pub fn group_entries(&self, group: &str) -> Vec<ConfigEntry> {
        let own = self.image.group_configs.get(group);
        let entry = |definition: &'static Definition| {
            let name = definition.name;
            let value = text(Some(definition), &self.group(group, name));
            let mut synonyms = Vec::new();
            if own.is_some_and(|own| own.contains_key(name)) {
                let (source, name) = (ConfigSource::DynamicGroupConfig, name.to_string());
                synonyms.push(ConfigSynonym { source, name, value: value.clone() });
            }
            let of_broker = format!("group.{name}");
            if broker_definition(&of_broker).is_some() {
                synonyms.extend(self.broker_synonyms(&of_broker));
            } else {
                let value = Some(definition.default.to_string());
                synonyms.push(ConfigSynonym { source: ConfigSource::DefaultConfig, name: name.to_string(), value });
            }
            ConfigEntry {
                name: name.to_string(),
                value,
                source: source_of(&synonyms),
                is_sensitive: false,
                is_read_only: false,
                synonyms,
            }
        };
        definitions::group_definitions().iter().map(entry).collect()
    }

    /// Every config of this broker that exists or was set.
    pub fn broker_entries(&self) -> Vec<ConfigEntry> {
        let known = definitions::broker_definitions().iter().map(|definition| definition.name);
        let is_internal = |name: &str| INTERNAL.iter().any(|start| name.starts_with(start));
        let known = known.filter(|name| !is_internal(name) || self.given(name).next().is_some());
        let own = self.image.broker_configs.get(&self.broker).into_iter().flatten();
        let given = own.chain(&*self.image.broker_defaults).map(|(name, _)| &**name);
        let names = ordering::set(known.chain(given));
        names.into_iter().map(|name| self.broker_entry(name, self.broker(name), |_| true)).collect()
    }

    /// The dynamic defaults of all brokers.
    pub fn default_entries(&self) -> Vec<ConfigEntry> {
        let is_default = |source| source == ConfigSource::DynamicDefaultBrokerConfig;
        let defaults = self.image.broker_defaults.iter();
        defaults.map(|(name, value)| self.broker_entry(name, value, is_default)).collect()
    }

    fn broker_entry(&self, name: &str, value: &str, shows: impl Fn(ConfigSource) -> bool) -> ConfigEntry {
        let definition = broker_definition(name);
        // An unknown config may be a plugin's secret.
        let is_sensitive = definition.is_none_or(|definition| definition.kind == Kind::Password);
        let mut synonyms = self.broker_synonyms(name);
        synonyms.retain(|synonym| shows(synonym.source));
        if is_sensitive {
            synonyms.iter_mut().for_each(|synonym| synonym.value = None);
        }
        let id = ["broker.id", "node.id"].contains(&name).then(|| self.broker.to_string());
        ConfigEntry {
            name: name.to_string(),
            value: id
                .or_else(|| text(definition, value))
                .filter(|value| !(is_sensitive || value.is_empty() && synonyms.is_empty())),
            source: source_of(&synonyms),
            is_sensitive,
            is_read_only: !definitions::is_dynamic(name),
            synonyms,
        }
    }

    /// `ConfigHelper.configSynonyms`: sorted by source and then by name, starting at the first entry with exactly this
    /// name. As a result, `log.retention.hours` alone is not listed as a synonym of `retention.ms`.
    fn broker_synonyms(&self, name: &str) -> Vec<ConfigSynonym> {
        let family = FAMILIES.iter().find(|family| family.contains(&name)).copied();
        let names = family.unwrap_or(std::slice::from_ref(&name));
        let mut synonyms = Vec::new();
        for synonym in names {
            for (source, value) in self.given(synonym) {
                synonyms.push((source, *synonym, value.to_string()));
            }
            let definition = broker_definition(synonym);
            let default = text(definition, default_of(definition)).unwrap_or_default();
            // The replication throttles exist only as dynamic configs, and no default is listed for them.
            let is_dynamic_only = definitions::dynamic_only_definitions().iter().any(|known| known.name == *synonym);
            if (!default.is_empty() || EMPTY_BY_DEFAULT.contains(synonym)) && !is_dynamic_only {
                synonyms.push((ConfigSource::DefaultConfig, *synonym, default));
            }
        }
        synonyms.order_by_key(|(source, ..)| *source);
        let shown = synonyms.into_iter().skip_while(|(_, synonym, _)| *synonym != name);
        shown
            .map(|(source, synonym, value)| ConfigSynonym { source, name: synonym.to_string(), value: Some(value) })
            .collect()
    }
}

fn source_of(synonyms: &[ConfigSynonym]) -> ConfigSource {
    synonyms.first().map_or(ConfigSource::DefaultConfig, |synonym| synonym.source)
}

/// The value as Kafka prints it after parsing, or `None` for null.
fn text(definition: Option<&'static Definition>, value: &str) -> Option<String> {
    match definition {
        Some(definition) if value.is_empty() && !matches!(definition.kind, Kind::List | Kind::String) => None,
        Some(definition) => Some(definitions::printed(definition, value)),
        None => Some(value.to_string()),
    }
}
