//! Read-only access to a replica's log: segments, batches and index lookups. It takes no simulated time.

use protocol::ids::TopicPartition;
use protocol::log_view::{BatchInSegment, LogView, Lookup, TimestampLookup};
use storage::Log;

use super::Simulation;

impl Simulation {
    /// A replica's log directory; none if the broker has no replica of the partition.
    pub fn log_view(&self, broker: u32, topic: &str, partition: u32) -> Option<LogView> {
        let now = self.moment.time;
        self.log(broker, topic, partition).map(|log| log.view(&topic.into(), partition, broker, now))
    }

    /// The steps of an index lookup for an offset. `None` if the log does not contain it.
    pub fn lookup(&self, broker: u32, topic: &str, partition: u32, offset: u64) -> Option<Lookup> {
        self.log(broker, topic, partition)?.lookup(offset)
    }

    /// The steps of an index lookup for the first record at or after a timestamp in milliseconds.
    pub fn lookup_timestamp(&self, broker: u32, topic: &str, partition: u32, millis: i64) -> Option<TimestampLookup> {
        self.log(broker, topic, partition)?.timestamp_path(millis)
    }

    /// The batches of the segment that begins at that offset, in order; empty if there is none.
    pub fn batches(&self, broker: u32, topic: &str, partition: u32, segment: u64) -> Vec<BatchInSegment> {
        self.log(broker, topic, partition).map_or_else(Vec::new, |log| log.batches(segment))
    }

    fn log(&self, broker: u32, topic: &str, partition: u32) -> Option<&Log> {
        let broker = self.brokers.iter().find(|other| other.id() == broker)?;
        let replica = broker.replicas().get(&TopicPartition { topic: topic.into(), partition })?;
        Some(&replica.log)
    }
}
