//! Which services run Kafka, and how their images turn variables into configs.

use super::service::Service;
use crate::names::{self, of_variable};

/// The last part of the name of an image that runs a broker.
const KAFKA_IMAGES: [&str; 11] = [
    "kafka",
    "apache-kafka",
    "kafka-broker",
    "kafka-zookeeper",
    "fast-data-dev",
    "kafka-native",
    "kafka-kraft",
    "cp-kafka",
    "cp-server",
    "cp-enterprise-kafka",
    "confluent-local",
];

/// Parts of a command that starts a broker.
const START_COMMANDS: [&str; 5] =
    ["kafka-server-start", "/docker/run", "/docker/launch", "/kafka/run.sh", "start-kafka"];

/// Parts of a command that does something else.
const OTHER_COMMANDS: [&str; 6] =
    ["zookeeper-server-start", "connect-distributed", "kafka-topics", "kafka-console", "sleep infinity", "tail -f"];

/// Variables that only a node has, without their prefix.
const NODE_VARIABLES: [&str; 6] =
    ["NODE_ID", "BROKER_ID", "PROCESS_ROLES", "LISTENERS", "ADVERTISED_LISTENERS", "ADVERTISED_HOST_NAME"];

/// Beginnings of the variables that configure an image's scripts or the JVM, without their prefix.
const ABOUT_THE_IMAGE: [&str; 10] =
    ["OPTS", "HEAP_OPTS", "JMX_", "JVM_", "GC_LOG_", "LOG4J_", "TOOLS_LOG4J_", "KRAFT_", "CLUSTER_ID", "CREATE_TOPICS"];

/// The configs that Bitnami's image also takes from `KAFKA_` variables, besides those about hosts.
const BITNAMI_ALIASES: [&str; 22] = [
    "auto.create.topics.enable",
    "broker.id",
    "default.replication.factor",
    "delete.topic.enable",
    "log.flush.interval.messages",
    "log.flush.interval.ms",
    "log.retention.bytes",
    "log.retention.hours",
    "log.segment.bytes",
    "message.max.bytes",
    "node.id",
    "num.io.threads",
    "num.network.threads",
    "num.partitions",
    "num.recovery.threads.per.data.dir",
    "offsets.topic.replication.factor",
    "socket.receive.buffer.bytes",
    "socket.request.max.bytes",
    "socket.send.buffer.bytes",
    "ssl.endpoint.identification.algorithm",
    "transaction.state.log.min.isr",
    "transaction.state.log.replication.factor",
];

/// What Kafka's sample `server.properties` lowers to 1, so that one broker is enough.
const SINGLE_REPLICA: [&str; 3] =
    ["offsets.topic.replication.factor", "transaction.state.log.replication.factor", "transaction.state.log.min.isr"];

/// A family of images.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Image {
    /// `KAFKA_` variables. Without any, the sample file is used.
    Apache,
    /// `KAFKA_` variables.
    Confluent,
    /// `KAFKA_CFG_` variables on top of the sample file.
    Bitnami,
    /// Either prefix may be meant.
    Other,
}

impl Image {
    /// `None` for a service that is not a Kafka node. Kafka's images are also used to run its tools and ZooKeeper.
    pub fn of_node(service: &Service) -> Option<Image> {
        let path: Vec<&str> = service.image.split('@').next()?.rsplit('/').collect();
        let name = path[0].split(':').next()?;
        // Containers that only run tools set these variables to `ignored`.
        let is_set = |name: String| service.variable(&name).is_some_and(|value| value != "ignored");
        let has_variables =
            NODE_VARIABLES.iter().any(|it| is_set(format!("KAFKA_{it}")) || is_set(format!("KAFKA_CFG_{it}")));
        let is_node = match service.command.as_str() {
            // The images of Kafka Connect and Schema Registry have a script of the same name.
            command if command.contains("/docker/") && !KAFKA_IMAGES.contains(&name) => has_variables,
            command if START_COMMANDS.iter().any(|start| command.contains(start)) => true,
            "" if service.image.is_empty() && service.context.is_none() => {
                has_variables || has_only_broker_configs(service)
            }
            "" => has_variables || KAFKA_IMAGES.contains(&name),
            command => has_variables && !OTHER_COMMANDS.iter().any(|other| command.contains(other)),
        };
        is_node.then_some(match path.get(1).copied().unwrap_or_default() {
            "apache" => Image::Apache,
            "confluentinc" if name == "confluent-local" => Image::Other,
            "confluentinc" => Image::Confluent,
            owner if owner.starts_with("bitnami") => Image::Bitnami,
            _ => Image::Other,
        })
    }

    /// The config that a variable sets, or why the image ignores a variable that was meant to set one.
    pub fn config(self, variable: &str, service: &Service) -> Result<Option<String>, String> {
        if let Some(name) = variable.strip_prefix("KAFKA_CFG_") {
            return match self {
                Image::Bitnami | Image::Other => Ok(Some(of_variable(name))),
                _ => Err(format!("Only Bitnami's image reads {variable}. This image needs KAFKA_{name}.")),
            };
        }
        let is_config = |name: &&str| !ABOUT_THE_IMAGE.iter().any(|start| name.starts_with(start));
        let Some(name) = variable.strip_prefix("KAFKA_").filter(is_config) else {
            let debezium = [("NODE_ID", "node.id"), ("BROKER_ID", "broker.id"), ("NODE_ROLE", "process.roles")];
            let found = debezium.iter().find(|(name, _)| *name == variable && service.image.contains("debezium/"));
            return Ok(found.map(|(_, config)| config.to_string()));
        };
        let config = of_variable(name);
        let is_alias = BITNAMI_ALIASES.contains(&config.as_str()) || names::is_about_host(&config);
        match self {
            Image::Bitnami if !names::is_server(&config) => Ok(None),
            Image::Bitnami if !is_alias => {
                Err(format!("Bitnami's image ignores {variable}. It needs KAFKA_CFG_{name}."))
            }
            _ => Ok(Some(config)),
        }
    }

    /// The prefix of the variables that set configs.
    pub fn prefix(self, service: &Service) -> &'static str {
        let has_long = service.environment.iter().any(|setting| setting.name.starts_with("KAFKA_CFG_"));
        if self == Image::Bitnami || self == Image::Other && has_long { "KAFKA_CFG_" } else { "KAFKA_" }
    }

    /// Where the logs may be unless the service says so.
    pub fn log_dirs(self, is_unconfigured: bool) -> &'static str {
        match self {
            Image::Apache if is_unconfigured => "/tmp/kraft-combined-logs",
            Image::Confluent => "/var/lib/kafka/data",
            Image::Bitnami => "/bitnami/kafka/data",
            Image::Apache | Image::Other => "/var/lib/kafka/data,/tmp/kafka-logs,/tmp/kraft-combined-logs,/kafka/data",
        }
    }

    /// The configs that are 1 unless the service sets them.
    pub fn single_replica_defaults(self, is_unconfigured: bool) -> &'static [&'static str] {
        if self == Image::Bitnami || self == Image::Apache && is_unconfigured { &SINGLE_REPLICA } else { &[] }
    }
}

/// Without an image, a broker's variables are told from an application's by having no client config among them.
fn has_only_broker_configs(service: &Service) -> bool {
    let variables = service.environment.iter().filter_map(|setting| setting.name.strip_prefix("KAFKA_"));
    let configs: Vec<String> = variables.map(|name| of_variable(name.trim_start_matches("CFG_"))).collect();
    configs.iter().any(|name| names::is_server(name) && !names::is_client(name) && !name.starts_with("zookeeper."))
        && !configs.iter().any(|name| names::is_client(name) && !names::is_server(name))
}
