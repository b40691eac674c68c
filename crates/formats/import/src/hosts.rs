//! Who runs a cluster, and the broker configs in which their defaults differ from Apache Kafka's.

pub(crate) use config_keys::names::{DEFAULT_FACTOR, MIN_ISR, UNCLEAN};

/// A way to run Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Host {
    /// The value of [`crate::origins::HOST`].
    pub id: &'static str,
    pub name: &'static str,
    /// Broker configs.
    pub defaults: &'static [(&'static str, &'static str)],
    /// Broker configs whose defaults we have no source for.
    pub unknown: &'static [&'static str],
}

const NO_AUTO_CREATION: (&str, &str) = ("auto.create.topics.enable", "false");

pub(crate) const SELF_MANAGED: Host = Host { id: "self-managed", name: "Self-managed", defaults: &[], unknown: &[] };

/// From MSK's developer guide: "Default Amazon MSK configuration" and "Express brokers read-only configurations".
pub(crate) const MSK: Host = Host {
    id: "msk",
    name: "Amazon MSK",
    defaults: &[NO_AUTO_CREATION, (DEFAULT_FACTOR, "3"), (MIN_ISR, "2"), (UNCLEAN, "true")],
    unknown: &[],
};
pub(crate) const MSK_TWO_ZONES: Host = Host {
    id: "msk-two-zones",
    name: "Amazon MSK, two zones",
    defaults: &[NO_AUTO_CREATION, (DEFAULT_FACTOR, "2"), (MIN_ISR, "1"), (UNCLEAN, "true")],
    unknown: &[],
};
pub(crate) const MSK_TIERED: Host = Host {
    id: "msk-tiered",
    name: "Amazon MSK, tiered or Express",
    defaults: &[NO_AUTO_CREATION, (DEFAULT_FACTOR, "3"), (MIN_ISR, "2")],
    unknown: &[],
};
pub(crate) const MSK_TIERED_TWO_ZONES: Host = Host {
    id: "msk-tiered-two-zones",
    name: "Amazon MSK, tiered, two zones",
    defaults: &[NO_AUTO_CREATION, (DEFAULT_FACTOR, "2"), (MIN_ISR, "1")],
    unknown: &[],
};

/// What a `confluent_kafka_topic` is assumed to get.
pub(crate) const CONFLUENT_CLOUD: Host = Host {
    id: "confluent-cloud",
    name: "Confluent Cloud",
    defaults: &[(DEFAULT_FACTOR, "3"), (MIN_ISR, "2")],
    unknown: &[],
};

pub(crate) const OTHER: Host =
    Host { id: "other", name: "Another managed service", defaults: &[], unknown: &[DEFAULT_FACTOR, MIN_ISR, UNCLEAN] };

/// The first has Apache Kafka's defaults.
pub const HOSTS: &[Host] =
    &[SELF_MANAGED, MSK, MSK_TWO_ZONES, MSK_TIERED, MSK_TIERED_TWO_ZONES, CONFLUENT_CLOUD, OTHER];
