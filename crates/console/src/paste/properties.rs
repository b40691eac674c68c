//! Properties files: `server.properties` of a broker, or settings of a topic one under the other.

use engine::client::configs::{broker_definitions, validate_broker, validate_topic};
use engine::scenario::TopicSpec;

use super::Pasted;
use crate::properties::entries;

/// The topic that gets settings which are a topic's only.
const TOPIC: &str = "pasted";

/// Settings of hosts, roles and directories: a simulated broker has none of these.
const OF_HOSTS: [&str; 11] = [
    "process.roles",
    "listeners",
    "advertised.listeners",
    "listener.security.protocol.map",
    "inter.broker.listener.name",
    "controller.listener.names",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "log.dir",
    "log.dirs",
    "metadata.log.dir",
];

/// Reads the text.
pub(super) fn read(text: &str) -> Pasted {
    let mut pasted = Pasted::default();
    let mut topic = TopicSpec { name: TOPIC.to_string(), ..TopicSpec::default() };
    let mut left_out = Vec::new();
    for entry in entries(text) {
        let (number, line, name) = (*entry.lines.start(), entry.text, entry.name.as_str());
        let Some(value) = entry.value.as_deref() else {
            pasted.unread(number, line, "Expected a config in the form name=value.");
            continue;
        };
        if pasted.dropped.catches(name, value) {
            continue;
        }
        let is_broker = broker_definitions().iter().any(|definition| definition.name == name);
        match name {
            "node.id" | "broker.id" => match value.parse() {
                Ok(id) => {
                    pasted.brokers.insert(id);
                }
                Err(_) => pasted.unread(number, line, "A broker id must be a number, 0 or greater."),
            },
            name if OF_HOSTS.contains(&name) => left_out.push(name.to_string()),
            name => match if is_broker { validate_broker(name, value) } else { validate_topic(name, value) } {
                Ok(_) if is_broker => {
                    pasted.configs.insert(name.to_string(), value.to_string());
                }
                Ok(_) => {
                    topic.configs.insert(name.to_string(), value.to_string());
                }
                Err(refusal) => {
                    let expected = format!("Not a valid broker or topic config in Kafka 4.3: {}.", refusal.message);
                    pasted.unread(number, line, expected);
                }
            },
        }
    }
    if !left_out.is_empty() {
        pasted.note(format!("Hosts and directories are not simulated, so {} has no effect.", left_out.join(", ")));
    }
    if !topic.configs.is_empty() {
        pasted.note(format!("Topic-only configs are applied to a topic named {TOPIC}."));
        pasted.topics.push(topic);
    }
    pasted
}
