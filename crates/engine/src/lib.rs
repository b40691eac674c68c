//! The simulator of one Kafka cluster, and the public API of the crates that it is made of.
//!
//! A run is determined by its scenario, its seed and its commands. [`Simulation`] runs one forward, and [`Timeline`]
//! adds seeking and branches.
#![warn(missing_docs)]

mod checks;
pub mod downtime;
mod plan;
pub mod simulation;
pub mod timeline;

pub use config::internal_topics::{brokers_needed, replication_config};
pub use config::{ignored, pipeline};
pub use controller::placement;
pub use protocol::command::{self, Command, Outcome, RecordMetadata, Status};
pub use protocol::error::{self, InputError, KafkaError};
pub use protocol::message::MessageDetails;
pub use protocol::snapshot::{self, Snapshot};
pub use protocol::time::{self, Duration, Time};
pub use protocol::{
    edit_distance, group, internal_partition, limits, log_view, quota, re2j, size, topic_names, transaction, version,
};
pub use runtime::rng;

pub use event::{Event, EventKind, Moment, NodeId};
pub use scenario::Scenario;
pub use simulation::Simulation;
pub use timeline::{Observer, Timeline};

/// The configs and error codes of the client libraries.
pub mod client {
    pub use clients::consumer::plan::check_consumer;
    pub use clients::librdkafka;
    pub use clients::producer::plan::check_producer;
    pub use config::definitions as configs;
    pub use config::definitions::libraries;
}

/// Configs as DescribeConfigs lists them.
pub mod config_view {
    pub use config::view::{ConfigEntry, ConfigSource, ConfigSynonym, ConfigsOf};
}

/// What happened in a run, and the names and records that events mention.
pub mod event {
    pub use protocol::event::*;
    pub use protocol::ids::{Moment, Name, NodeId, TopicPartition};
    pub use protocol::record::{Decision, Record, RecordId, internal};
}

/// What exists at time 0, as data and after validation.
pub mod scenario {
    pub use clients::producer::plan::{ProducerPlan, WorkloadPlan};
    pub use protocol::scenario::*;
    pub use protocol::spec::*;

    pub use crate::plan::Plan;
}

/// The spellings of typed fields and commands as configs, such as `app.commit`, and their conversion.
pub mod spelling {
    pub use config::definitions::spellings::*;
    pub use protocol::spelling::*;
}

/// The events of share groups and the states of their records.
pub mod share {
    pub use protocol::record::internal::RecordState;
    pub use protocol::share::*;
}
