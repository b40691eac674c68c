//! Managed Kafka services, with the broker defaults that differ from Apache Kafka's.

pub(crate) use config_keys::names::{DEFAULT_FACTOR, MIN_ISR, UNCLEAN};

/// A managed Kafka service, or a self-managed cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Host {
    /// The id that is stored under [`crate::origins::HOST`], such as `msk`.
    pub id: &'static str,
    pub name: &'static str,
    /// The broker configs whose defaults differ from Apache Kafka's.
    pub defaults: &'static [(&'static str, &'static str)],
    /// The broker configs whose default values on this service are unknown.
    pub unknown: &'static [&'static str],
}

const NO_AUTO_CREATION: (&str, &str) = ("auto.create.topics.enable", "false");

pub(crate) const SELF_MANAGED: Host = Host { id: "self-managed", name: "Self-managed", defaults: &[], unknown: &[] };

/// Amazon MSK's defaults, from "Default Amazon MSK configuration" and "Express brokers read-only configurations" in its
/// developer guide.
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

/// The defaults that are assumed for a `confluent_kafka_topic` resource.
pub(crate) const CONFLUENT_CLOUD: Host = Host {
    id: "confluent-cloud",
    name: "Confluent Cloud",
    defaults: &[(DEFAULT_FACTOR, "3"), (MIN_ISR, "2")],
    unknown: &[],
};

pub(crate) const OTHER: Host =
    Host { id: "other", name: "Another managed service", defaults: &[], unknown: &[DEFAULT_FACTOR, MIN_ISR, UNCLEAN] };

/// All known ways to host Kafka. The first entry is a self-managed cluster with Apache Kafka's defaults.
pub const HOSTS: &[Host] =
    &[SELF_MANAGED, MSK, MSK_TWO_ZONES, MSK_TIERED, MSK_TIERED_TWO_ZONES, CONFLUENT_CLOUD, OTHER];
