//! Read access to the brokers' log directories, which are too large to be part of every snapshot.

use std::fmt;

use engine::Timeline;
use engine::config_view::{ConfigEntry, ConfigsOf};
use engine::log_view::{BatchInSegment, LogView, Lookup, TimestampLookup};
use engine::simulation::evidence::Evidence;
use run_stats::RunStats;

/// The log directories of one run at one moment. The methods follow those of [`Timeline`].
pub trait Disks {
    /// A replica's directory, if the broker has one.
    fn log(&self, broker: u32, topic: &str, partition: u32) -> Option<LogView>;
    /// The batches of the local or remote segment with this base offset.
    fn batches(&self, log: &LogView, segment: u64) -> Vec<BatchInSegment>;
    /// The way to an offset, if it is on the local disk.
    fn find_offset(&self, log: &LogView, offset: u64) -> Option<Lookup>;
    /// The way to the first record that is not older than `millis` after the start of the run.
    fn find_timestamp(&self, log: &LogView, millis: i64) -> Option<TimestampLookup>;
    /// The configs in force for a topic, defaults included.
    fn topic_configs(&self, topic: &str) -> Vec<ConfigEntry>;
    /// The same for a broker.
    fn broker_configs(&self, broker: u32) -> Vec<ConfigEntry>;
    /// The run itself, which explanations are made from.
    fn timeline(&self) -> &Timeline<RunStats>;
    /// The logs as the audit reads them, and the consumers' poll loops.
    fn evidence(&self) -> Evidence<'_>;
}

// As a supertrait, `Debug` would put the formatting code of the whole engine into every lesson's download.
impl fmt::Debug for dyn Disks + '_ {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Disks")
    }
}

impl Disks for Timeline<RunStats> {
    fn timeline(&self) -> &Timeline<RunStats> {
        self
    }

    fn evidence(&self) -> Evidence<'_> {
        Timeline::evidence(self)
    }

    fn log(&self, broker: u32, topic: &str, partition: u32) -> Option<LogView> {
        self.log_view(broker, topic, partition)
    }

    fn batches(&self, log: &LogView, segment: u64) -> Vec<BatchInSegment> {
        Timeline::batches(self, log.broker, &log.topic, log.partition, segment)
    }

    fn find_offset(&self, log: &LogView, offset: u64) -> Option<Lookup> {
        self.lookup(log.broker, &log.topic, log.partition, offset)
    }

    fn find_timestamp(&self, log: &LogView, millis: i64) -> Option<TimestampLookup> {
        self.lookup_timestamp(log.broker, &log.topic, log.partition, millis)
    }

    fn broker_configs(&self, broker: u32) -> Vec<ConfigEntry> {
        self.configs(&ConfigsOf::Broker(broker)).unwrap_or_default()
    }

    fn topic_configs(&self, topic: &str) -> Vec<ConfigEntry> {
        self.configs(&ConfigsOf::Topic(topic.to_owned())).unwrap_or_default()
    }
}
