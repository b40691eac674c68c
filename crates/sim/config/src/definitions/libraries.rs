//! The table of simulated client libraries, with their defaults and unsupported features.
//!
//! The `partitioner` crate has a larger catalogue of clients. Each client in that catalogue is mapped to a row of this
//! table.

mod behavior;
mod consumer;
mod habits;
mod producer;
mod rows;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

pub use assignor::client::Assignor;
pub use protocol::message::Acks;
use protocol::time::Duration;

pub use crate::commit_style::CommitStyle;
use crate::definitions::Dialect;
pub use behavior::{AssignorVariant, ConsumerBehavior, MissingTopic, NewPartitions, Prefetch};
pub use habits::{EmptyCommit, ProducerBehavior, StraySend, TopicLookup};
pub use producer::{DELIVERY_CONFIGS, Delivery, RemovedPartition};
pub use rows::LIBRARIES;

type Configs = BTreeMap<String, String>;

/// The maximum value of an integer config, which is treated as "no limit".
pub const UNLIMITED: u32 = i32::MAX as u32;

/// One version of a client library.
#[derive(Debug, PartialEq, Eq)]
pub struct Library {
    /// The library's id in the catalogue of partitioners.
    pub id: &'static str,
    pub name: &'static str,
    pub version: &'static str,
    /// The source of these values, usually files in the library's source code.
    pub source: &'static str,
    /// The client model (Java, librdkafka or other) that simulates this library. It also determines the accepted config
    /// names.
    pub dialect: Dialect,
    /// Text that identifies the library's default `client.id`: a prefix, or a module path that the id contains.
    pub client_id_mark: Option<&'static str>,
    pub acks: Acks,
    pub is_idempotent: bool,
    pub retries: u32,
    /// The default limit on in-flight requests per connection when idempotence is disabled.
    pub in_flight: u32,
    /// The default limit on in-flight requests per connection when idempotence is enabled.
    pub idempotent_in_flight: u32,
    /// Whether a partition has at most one batch in flight.
    pub mutes_partitions: bool,
    /// Whether the retry backoff is always `retry.backoff.ms`, with no exponential growth or upper limit.
    pub has_fixed_backoff: bool,
    /// The newest supported transaction protocol. Version 2 (KIP-890) bumps the epoch with every transaction.
    pub transaction_version: u16,
    /// Whether an abort first writes the records that are still buffered, instead of failing them.
    pub flushes_before_abort: bool,
    /// Whether the library's producer asks the broker to create a missing topic.
    pub producer_creates_topics: bool,
    /// How long a record waits for a missing topic to appear, or `None` if a config sets this timeout.
    pub missing_topic_wait: Option<Duration>,
    pub removed_partition: RemovedPartition,
    pub producer: ProducerBehavior,
    /// Other producer defaults that differ from the defaults of `dialect`.
    pub producer_defaults: &'static [(&'static str, &'static str)],
    pub commit: CommitStyle,
    /// Whether a new group starts at the earliest offset, rather than the latest.
    pub starts_at_earliest: bool,
    pub reads_committed: bool,
    /// The default assignors, in order of preference.
    pub assignors: &'static [Assignor],
    /// Other consumer defaults that differ from the defaults of `dialect`.
    pub consumer_defaults: &'static [(&'static str, &'static str)],
    /// The config whose value the consumer sends as its rebalance timeout.
    pub rebalance_timeout_config: &'static str,
    /// Whether the consumer falls back to the classic protocol if the cluster does not support KIP-848.
    pub falls_back_to_classic: bool,
    pub consumer: ConsumerBehavior,
    pub lacks: &'static [Feature],
}

/// A feature that only some client libraries support.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Feature {
    Idempotence,
    Transactions,
    RetryLimit,
    InFlightLimit,
    ConsumerProtocol,
    StaticMembership,
    ManualAssignment,
    /// The consumer drops aborted records. Without this feature, `read_committed` only waits for open transactions.
    ReadCommitted,
    /// The consumer leaves its group if it exceeds `max.poll.interval.ms`. Without this feature, the config only sets
    /// the rebalance timeout.
    PollTimeout,
    Assignor(Assignor),
}

impl Feature {
    /// Returns a name that completes the sentence "The library does not support ...".
    pub fn name(self) -> &'static str {
        match self {
            Feature::Idempotence => "idempotence",
            Feature::Transactions => "transactions",
            Feature::RetryLimit => "a limit on retries",
            Feature::InFlightLimit => "setting the number of requests in flight",
            Feature::ConsumerProtocol => "the consumer protocol (KIP-848)",
            Feature::StaticMembership => "static membership",
            Feature::ManualAssignment => "consuming without a group subscription",
            Feature::ReadCommitted => "filtering out aborted records",
            Feature::PollTimeout => "a poll timeout",
            Feature::Assignor(Assignor::Range) => "the range assignor",
            Feature::Assignor(Assignor::RoundRobin) => "the round-robin assignor",
            Feature::Assignor(Assignor::Sticky) => "the eager sticky assignor",
            Feature::Assignor(Assignor::CooperativeSticky) => "cooperative rebalancing",
        }
    }
}

impl Library {
    /// Returns the library with the id `client`. If only its partitioner is modelled, returns the most similar library.
    pub fn of(client: &str) -> &'static Library {
        rows::own(client).unwrap_or_else(|| rows::stand_in(client))
    }

    /// Returns the library for a consumer's `client` field. The default is the Java client.
    pub fn of_consumer(client: Option<&str>) -> &'static Library {
        Library::of(client.unwrap_or("java"))
    }

    /// Returns the library whose default `client.id` matches `client_id`.
    pub fn of_client_id(client_id: &str) -> Option<&'static Library> {
        let has = |mark: &str| client_id.starts_with(mark) || (mark.contains('/') && client_id.contains(mark));
        LIBRARIES.iter().find(|library| library.client_id_mark.is_some_and(has))
    }

    pub fn has(&self, feature: Feature) -> bool {
        !self.lacks.contains(&feature)
    }

    /// Returns whether this library is simulated with the librdkafka model instead of the Java client model.
    pub fn is_librdkafka(&self) -> bool {
        self.dialect == Dialect::Librdkafka
    }

    /// Returns the library's name and version.
    pub fn title(&self) -> String {
        format!("{} {}", self.name, self.version).trim_end().to_owned()
    }

    /// Returns an error message if the library does not support `feature`.
    pub fn require(&self, feature: Feature) -> Result<(), String> {
        if self.has(feature) {
            Ok(())
        } else if self.id == rows::GENERIC.id {
            Err(format!("Only the partitioner of this library is modelled, not {}.", feature.name()))
        } else {
            Err(format!("{} does not support {}.", self.title(), feature.name()))
        }
    }
}

/// Returns whether only a client's partitioner is modelled. Such a client uses another library's defaults.
pub fn is_partitioner_only(client: &str) -> bool {
    rows::own(client).is_none() && partitioner::client(client).is_some()
}

/// Returns a warning that delivery results may be inaccurate, if only the client's partitioner is modelled.
pub fn caveat(client: &str) -> Option<String> {
    let entry = partitioner::client(client).filter(|_| is_partitioner_only(client))?;
    Some(format!(
        "Only the partitioner of {} is modelled. The simulation uses the defaults of {}, so the real library may \
         lose or duplicate records differently.",
        entry.name,
        rows::stand_in(client).title()
    ))
}
