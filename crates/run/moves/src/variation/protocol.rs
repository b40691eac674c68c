//! The three rebalance protocols, and the consumer configs that choose each.

pub use config_keys::names::STRATEGY;
use engine::Scenario;
use engine::client::libraries::{Assignor, Feature};
use engine::scenario::ConsumerSpec;
use messages::tr;

use crate::variation::Switch;
use crate::variation::configs::{self, Switchable};

pub const REMOTE: &str = "group.remote.assignor";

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
        Switch::find("protocol").and_then(|switch| switch.title(self.text())).unwrap_or(self.text())
    }

    /// The protocol of the scenario's first group member.
    pub fn of(scenario: &Scenario) -> Option<Protocol> {
        crate::variation::clients::members(scenario).next().map(Protocol::of_member)
    }

    /// The protocol that a consumer's configs select.
    pub fn of_member(member: &ConsumerSpec) -> Protocol {
        let config = |name: &str| member.configs.get(name).map_or(String::new(), |value| value.to_lowercase());
        let strategy = configs::of_consumer(member, STRATEGY).unwrap_or_default().to_lowercase();
        match () {
            () if config("group.protocol") == "consumer" => Protocol::Consumer,
            () if strategy.contains("cooperative") && !strategy.contains(',') => Protocol::Cooperative,
            () => Protocol::Eager,
        }
    }

    /// Why a consumer cannot use it.
    pub fn obstacle(self, member: &ConsumerSpec) -> Option<&'static str> {
        let feature = match self {
            Protocol::Eager => return None,
            Protocol::Cooperative => Feature::Assignor(Assignor::CooperativeSticky),
            Protocol::Consumer => Feature::ConsumerProtocol,
        };
        (!configs::consumer_library(member).has(feature))
            .then_some(tr!("The client library does not support this protocol."))
    }

    /// Makes a consumer use this protocol, with the assignor and timeouts that it last had there.
    pub fn ask_for(self, member: &mut ConsumerSpec) {
        match Protocol::of_member(member) {
            old if old == self => return,
            Protocol::Eager => Switchable::of_consumer(member).disable(STRATEGY),
            Protocol::Cooperative => drop(member.configs.remove(STRATEGY)),
            Protocol::Consumer => {
                member.configs.remove("group.protocol");
                Switchable::of_consumer(member).disable(REMOTE);
                Switchable::of_consumer(member).enable_if(&|name, _| CLASSIC_ONLY.contains(&name));
                (member.member_id, member.pattern) = (None, member.pattern.take().or(member.re2j.take()));
            }
        }
        match self {
            Protocol::Eager => {
                let library = configs::consumer_library(member);
                let own = library.assignors.iter().copied().find(|it| *it != Assignor::CooperativeSticky);
                Switchable::of_consumer(member)
                    .enable_or(STRATEGY, library.assignor_name(own.unwrap_or(Assignor::Range)));
            }
            Protocol::Cooperative => ask_for_assignors(member, &["cooperative-sticky"]),
            Protocol::Consumer => {
                configs::set(&mut member.configs, "group.protocol", "consumer");
                Switchable::of_consumer(member).enable_if(&|name, _| name == REMOTE);
                Switchable::of_consumer(member).disable_if(&|name, _| CLASSIC_ONLY.contains(&name));
            }
        }
    }
}

/// Sets a classic member's list of assignors, spelled as its library expects.
pub fn ask_for_assignors(member: &mut ConsumerSpec, assignors: &[&str]) {
    let library = configs::consumer_library(member);
    let list: Vec<&str> =
        assignors.iter().map(|name| Assignor::from_name(name).map_or(*name, |it| library.assignor_name(it))).collect();
    configs::set(&mut member.configs, STRATEGY, &list.join(","));
}
