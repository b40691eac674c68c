//! Knows which component has which config.

use engine::client::configs::{
    ConfigLibrary, Definition, broker_definitions, consumer_definitions, definitions, is_librdkafka_config,
    librdkafka_consumer_definitions, topic_definitions,
};

use crate::origins::Origin;
use crate::{Report, templates};

pub(crate) const ID_NAMES: [&str; 2] = ["node.id", "broker.id"];
/// Names that nobody puts into a client's file by mistake.
pub(crate) const BROKER_MARKS: [&str; 5] =
    ["node.id", "broker.id", "process.roles", "log.dirs", "default.replication.factor"];

/// The cause of an unknown value that was dropped.
pub(crate) const SECRET: &str = "a secret";

/// Beginnings of names that only librdkafka has, for features that are not simulated.
const LIBRDKAFKA_CONNECTION: [&str; 11] = [
    "sasl.mechanisms",
    "sasl.username",
    "sasl.password",
    "sasl.kerberos.keytab",
    "sasl.oauthbearer.method",
    "ssl.ca.",
    "ssl.certificate.",
    "ssl.key.location",
    "enable.ssl.",
    "api.version.",
    "broker.version.",
];

/// Beginnings of names about hosts, roles and directories.
const ABOUT_HOSTS: [&str; 11] = [
    "process.roles",
    "listeners",
    "listener.name.",
    "listener.security.",
    "advertised.",
    "inter.broker.listener.",
    "controller.listener.",
    "controller.quorum.",
    "log.dir",
    "metadata.log.dir",
    "zookeeper.",
];

/// Beginnings of names about addresses, authentication, encryption and schema registries.
const ABOUT_CONNECTIONS: [&str; 11] = [
    "bootstrap.servers",
    "metadata.broker.list",
    "security.",
    "sasl.",
    "ssl.",
    "enable.ssl.",
    "api.version.",
    "broker.version.",
    "schema.registry.",
    "basic.auth.",
    "bearer.auth.",
];

pub(crate) fn is_about_connections(name: &str) -> bool {
    ABOUT_CONNECTIONS.iter().any(|start| name.starts_with(start))
}

pub(crate) fn is_about_host(name: &str) -> bool {
    ABOUT_HOSTS.iter().any(|start| name.starts_with(start))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Role {
    Producer,
    Consumer,
}

impl Role {
    pub fn noun(self) -> &'static str {
        if self == Role::Producer { "producer" } else { "consumer" }
    }
}

/// A setting under Kafka's name.
#[derive(Clone, Debug)]
pub(crate) struct Config {
    pub line: usize,
    pub name: String,
    /// `None` if it has been dropped and reported. The name still helps to recognize the file.
    pub value: Option<String>,
    /// The role that the text gives it.
    pub role: Option<Role>,
    /// An unknown config has at most a stand-in for its value, and still overrides those before it.
    pub origin: Origin,
}

impl Config {
    /// A value that is a secret or a placeholder is dropped, and the config is unknown.
    pub fn new(line: usize, name: String, value: Option<String>, report: &mut Report) -> Config {
        if value.as_ref().is_some_and(|value| report.dropped.catches(&name, value)) {
            return Config::unknown(line, &name, SECRET);
        }
        match value.as_deref().and_then(templates::cause) {
            Some(cause)
                if is_known(&name) && !is_id(&name) && !is_about_host(&name) && !is_about_connections(&name) =>
            {
                report.skip(line, &name, format!("{name} has a placeholder for its value."));
                Config::unknown(line, &name, cause)
            }
            _ => Config { line, name, value, role: None, origin: Origin::read(line) },
        }
    }

    /// Whether it overrides a default.
    pub fn is_set(&self) -> bool {
        self.value.is_some() || self.origin.is_unknown()
    }

    /// For the formats in which an empty value is no value.
    pub fn unless_empty(self) -> Config {
        Config { value: self.value.filter(|value| !value.trim().is_empty()), ..self }
    }

    pub fn unknown(line: usize, name: &str, cause: impl Into<String>) -> Config {
        Config { line, name: name.to_string(), value: None, role: None, origin: Origin::unknown(line, cause) }
    }

    /// A value that the text does not have, such as a framework's default.
    pub fn implied(line: usize, name: &str, value: &str, origin: Origin) -> Config {
        Config { line, name: name.to_string(), value: Some(value.to_string()), role: None, origin }
    }

    pub fn is_client_only(&self) -> bool {
        self.role.is_some() || is_client(&self.name) && !is_server(&self.name)
    }

    pub fn is_broker_only(&self) -> bool {
        is_server(&self.name) && !is_client(&self.name)
    }

    /// Reports the line as skipped, unless it has been reported already.
    pub fn skip(&self, reason: impl AsRef<str>, report: &mut Report) {
        if let Some(value) = &self.value {
            // The value of an unknown config may be a secret that is not recognized as one.
            let shown = if is_known(&self.name) { value } else { "…" };
            report.skip(self.line, &format!("{}={shown}", self.name), reason);
        }
    }
}

pub(crate) fn is_in(table: &[Definition], name: &str) -> bool {
    table.iter().any(|definition| definition.name == name)
}

pub(crate) fn is_java(name: &str) -> bool {
    is_in(definitions(ConfigLibrary::Java), name) || is_in(consumer_definitions(), name)
}

/// Whether it is a consumer config that librdkafka has and the Java client does not.
pub(crate) fn is_librdkafka_consumer(name: &str) -> bool {
    is_librdkafka_config(name)
        && !is_java(name)
        && !is_in(definitions(ConfigLibrary::Librdkafka), name)
        && librdkafka_consumer_definitions().any(|definition| definition.name == name)
}

pub(crate) fn is_librdkafka_only(name: &str) -> bool {
    is_in(definitions(ConfigLibrary::Librdkafka), name) && !is_java(name)
        || is_librdkafka_consumer(name)
        || LIBRDKAFKA_CONNECTION.iter().any(|start| name.starts_with(start))
}

pub(crate) fn is_client(name: &str) -> bool {
    is_java(name) || is_librdkafka_only(name)
}

/// Any id will do, but without one a producer would not be transactional, or a member not static.
pub(crate) fn is_id(name: &str) -> bool {
    name.ends_with(".id") && is_client(name)
}

pub(crate) fn is_server(name: &str) -> bool {
    is_in(broker_definitions(), name) || is_in(topic_definitions(), name) || is_about_host(name)
}

/// Whether a name is that of an environment variable, such as `KAFKA_NUM_PARTITIONS`.
pub(crate) fn is_variable(name: &str) -> bool {
    name.contains('_') && name.chars().all(|letter| matches!(letter, 'A'..='Z' | '0'..='9' | '_'))
}

pub(crate) fn is_known(name: &str) -> bool {
    is_client(name) || is_server(name)
}

/// The config that a variable stands for in Kafka's container images, given its name without the prefix.
pub(crate) fn of_variable(name: &str) -> String {
    name.to_lowercase().replace('_', ".").replace("...", "-").replace("..", "_")
}

/// A name without case and separators, which is how Spring compares names.
pub(crate) fn letters(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase()).collect()
}

/// The client config that `groupId` or `group_id` stands for.
pub(crate) fn respelled(written: &str) -> Option<&'static str> {
    let tables = [definitions(ConfigLibrary::Java), consumer_definitions(), definitions(ConfigLibrary::Librdkafka)];
    let mut names =
        tables.into_iter().flatten().chain(librdkafka_consumer_definitions()).map(|definition| definition.name);
    let written = letters(written);
    names.find(|name| name.bytes().filter(u8::is_ascii_alphanumeric).eq(written.bytes()))
}
