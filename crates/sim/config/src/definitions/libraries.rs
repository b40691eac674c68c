//! The table of client libraries: their defaults, what they lack, and the row that each catalogue entry runs with.

mod behavior;
mod consumer;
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
pub use producer::{DELIVERY_CONFIGS, Delivery, RemovedPartition};
pub use rows::LIBRARIES;

type Configs = BTreeMap<String, String>;

/// The largest value of a count, which stands for no limit.
pub const UNLIMITED: u32 = i32::MAX as u32;

/// One version of a client library.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Library {
    /// Its entry in the catalogue of partitioners.
    pub id: &'static str,
    pub name: &'static str,
    pub version: &'static str,
    /// Where the values were read.
    pub source: &'static str,
    /// The model that it runs on, and whose config names it takes.
    pub dialect: Dialect,
    /// The start of its default `client.id`, or the module path in it.
    pub client_id_mark: Option<&'static str>,
    pub acks: Acks,
    pub is_idempotent: bool,
    pub retries: u32,
    /// Requests in flight per connection, without idempotence.
    pub in_flight: u32,
    /// The same with idempotence.
    pub idempotent_in_flight: u32,
    /// Whether a partition has at most one batch in flight.
    pub mutes_partitions: bool,
    /// Whether every retry waits for `retry.backoff.ms`, however long that is.
    pub has_fixed_backoff: bool,
    /// The newest transaction protocol that it speaks. Version 2 (KIP-890) raises the epoch with every transaction.
    pub transaction_version: u16,
    /// Whether an abort first writes the records that are still buffered, instead of failing them.
    pub flushes_before_abort: bool,
    /// Whether its producer asks the broker to create a missing topic.
    pub producer_creates_topics: bool,
    /// How long a record waits for a topic that the broker reports as missing. `None` if a config decides that.
    pub missing_topic_wait: Option<Duration>,
    pub removed_partition: RemovedPartition,
    /// Other defaults that differ from those of its dialect.
    pub producer_defaults: &'static [(&'static str, &'static str)],
    pub commit: CommitStyle,
    /// Whether a new group starts at the earliest offset, rather than the latest.
    pub starts_at_earliest: bool,
    pub reads_committed: bool,
    /// In order of preference.
    pub assignors: &'static [Assignor],
    /// Other defaults that differ from those of its dialect.
    pub consumer_defaults: &'static [(&'static str, &'static str)],
    /// The config whose value it sends as the rebalance timeout.
    pub rebalance_timeout_config: &'static str,
    /// Whether it joins with the classic protocol, instead of failing, if the cluster refuses the consumer protocol.
    pub falls_back_to_classic: bool,
    pub consumer: ConsumerBehavior,
    pub lacks: &'static [Feature],
}

/// Something that only some libraries have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Feature {
    Idempotence,
    Transactions,
    RetryLimit,
    InFlightLimit,
    ConsumerProtocol,
    StaticMembership,
    ManualAssignment,
    ReadCommitted,
    /// Leaving the group after `max.poll.interval.ms`. Without it, that config is only the rebalance timeout.
    PollTimeout,
    Assignor(Assignor),
}

impl Feature {
    /// A phrase that follows "does not support".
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
    /// The row that a client of the catalogue runs with. See [`is_partitioner_only`] for whether that is its own.
    pub fn of(client: &str) -> &'static Library {
        rows::own(client).unwrap_or_else(|| rows::stand_in(client))
    }

    /// The row of a consumer's `client`, which is Java by default.
    pub fn of_consumer(client: Option<&str>) -> &'static Library {
        Library::of(client.unwrap_or("java"))
    }

    /// The library whose default `client.id` this looks like.
    pub fn of_client_id(client_id: &str) -> Option<&'static Library> {
        let has = |mark: &str| client_id.starts_with(mark) || (mark.contains('/') && client_id.contains(mark));
        LIBRARIES.iter().find(|library| library.client_id_mark.is_some_and(has))
    }

    pub fn has(&self, feature: Feature) -> bool {
        !self.lacks.contains(&feature)
    }

    /// Whether it runs on the model of librdkafka, rather than that of the Java client.
    pub fn is_librdkafka(&self) -> bool {
        self.dialect == Dialect::Librdkafka
    }

    /// Its name and version.
    pub fn title(&self) -> String {
        format!("{} {}", self.name, self.version).trim_end().to_owned()
    }

    /// Fails with a sentence if it lacks the feature.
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

/// Whether a client is in the catalogue but has no row, so that it runs with another library's defaults.
pub fn is_partitioner_only(client: &str) -> bool {
    rows::own(client).is_none() && partitioner::client(client).is_some()
}

/// What to say, wherever delivery matters, about a client of the catalogue that has no row.
pub fn caveat(client: &str) -> Option<String> {
    let entry = partitioner::client(client).filter(|_| is_partitioner_only(client))?;
    Some(format!(
        "Only the partitioner of {} is modelled. It runs with the defaults of {}, so the real one may lose or \
         duplicate records differently.",
        entry.name,
        rows::stand_in(client).title()
    ))
}
