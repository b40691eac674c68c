//! The three rebalance protocols, and the consumer configs that choose each.

use std::collections::BTreeMap;

use engine::Scenario;
use engine::scenario::ConsumerSpec;

/// How a group rebalances.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Protocol {
    /// Classic, with an assignor that revokes all partitions.
    Eager,
    /// Classic, with CooperativeSticky.
    Cooperative,
    /// The consumer protocol (KIP-848).
    Consumer,
}

/// Configs that choose a protocol or an assignor.
const CHOOSING: [&str; 3] = ["group.protocol", "group.remote.assignor", "partition.assignment.strategy"];
/// Configs that a client of the consumer protocol refuses, because the broker sets them.
const CLASSIC_ONLY: [&str; 2] = ["heartbeat.interval.ms", "session.timeout.ms"];

impl Protocol {
    pub const ALL: [Protocol; 3] = [Protocol::Eager, Protocol::Cooperative, Protocol::Consumer];

    /// Its name in settings.
    pub fn text(self) -> &'static str {
        match self {
            Protocol::Eager => "eager",
            Protocol::Cooperative => "cooperative",
            Protocol::Consumer => "consumer",
        }
    }

    /// Its label in a comparison.
    pub fn title(self) -> &'static str {
        match self {
            Protocol::Eager => "Classic, eager",
            Protocol::Cooperative => "Classic, cooperative",
            Protocol::Consumer => "Consumer (KIP-848)",
        }
    }

    /// The protocol of the scenario's first group member.
    pub fn of(scenario: &Scenario) -> Option<Protocol> {
        let member = scenario.consumers.iter().find(|consumer| consumer.configs.contains_key("group.id"))?;
        Some(Protocol::of_member(member))
    }

    /// The protocol that a consumer's configs select.
    pub fn of_member(member: &ConsumerSpec) -> Protocol {
        let config = |name: &str| member.configs.get(name).map_or(String::new(), |value| value.to_lowercase());
        let strategy = config("partition.assignment.strategy");
        match () {
            () if config("group.protocol") == "consumer" => Protocol::Consumer,
            () if strategy.contains("cooperative") && !strategy.contains(',') => Protocol::Cooperative,
            () => Protocol::Eager,
        }
    }

    /// Switches every group member to it, through the scenario's choice `protocol` if there is one.
    pub fn apply(self, scenario: &mut Scenario) {
        if let Some(choice) = scenario.choices.get_mut("protocol") {
            *choice = self.text().to_string();
            return;
        }
        let members = scenario.consumers.iter_mut().filter(|consumer| consumer.configs.contains_key("group.id"));
        for member in members {
            // Compared runs use the default timeouts, whichever protocol they have.
            member.configs.retain(|name, _| !CLASSIC_ONLY.contains(&name.as_str()));
            self.ask_for(member);
        }
    }

    /// Changes a consumer's configs so that it uses this protocol.
    pub fn ask_for(self, member: &mut ConsumerSpec) {
        let is_java = member.client.as_deref().is_none_or(|client| client == "java");
        let configs: &mut BTreeMap<String, String> = &mut member.configs;
        let is_refused = |name: &str| self == Protocol::Consumer && CLASSIC_ONLY.contains(&name);
        configs.retain(|name, _| !CHOOSING.contains(&name.as_str()) && !is_refused(name));
        let strategy = |java, librdkafka| ("partition.assignment.strategy", if is_java { java } else { librdkafka });
        let (name, value) = match self {
            Protocol::Eager => strategy("RangeAssignor", "range"),
            Protocol::Cooperative => strategy("CooperativeStickyAssignor", "cooperative-sticky"),
            Protocol::Consumer => ("group.protocol", "consumer"),
        };
        configs.insert(name.to_string(), value.to_string());
    }
}
