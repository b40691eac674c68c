//! Read-only views of a producer: values for snapshots, and memory estimates for the limits on checkpoints and runs.

use std::collections::BTreeMap;
use std::rc::Rc;

use litemap::LiteMap;
use protocol::heap;
use protocol::ids::TopicPartition;
use protocol::message::ProducerIdentity;
use protocol::record::Record;
use protocol::snapshot::BufferSnapshot;
use protocol::time::Time;

use super::Producer;
use super::accumulator::{Batch, Key};
use super::key_memory::KeyMemories;
use super::metrics::Gauges;

/// A record, with a key of its own.
const RECORD_BYTES: u64 = heap::shared::<Record>(1) + 64;
/// The state for each broker: its rack and its connection.
const BROKER_BYTES: u64 = 128;

impl Producer {
    /// Whether its workload sends a record again that librdkafka's full queue has refused.
    pub fn retries_when_full(&self) -> bool {
        self.workload.retries_when_full()
    }

    pub fn identity(&self) -> Option<ProducerIdentity> {
        self.sender.manager.identity()
    }

    pub fn transaction_partitions(&self) -> Vec<TopicPartition> {
        self.sender.manager.partitions()
    }

    /// The peak rate of the rest of the workload.
    pub fn records_per_second(&self) -> u64 {
        self.workload.records_per_second(&self.plan)
    }

    /// The records that are waiting for metadata, memory or an earlier call.
    pub fn waiting_count(&self) -> u64 {
        self.appender.waiting_count() as u64 + self.calls.sends_ahead()
    }

    /// The buffer pool's usage, by partition.
    pub fn buffer(&self) -> BufferSnapshot {
        let Some(pool) = &self.accumulator.pool else { return BufferSnapshot::default() };
        let mut batches: LiteMap<&Key, u32> = LiteMap::new();
        for (key, queue) in self.accumulator.firsts() {
            let held = queue.iter().filter(|batch| batch.memory > 0).count() as u32;
            if held > 0 {
                batches.insert(key, held);
            }
        }
        let sent = self.sender.in_flight.batches();
        for (key, ..) in sent.filter(|(_, batch, _)| batch.memory > 0) {
            *batches.entry(key).or_default() += 1;
        }
        let partition = |((topic, partition), count): (&Key, u32)| {
            (TopicPartition { topic: topic.clone(), partition: *partition }, count)
        };
        BufferSnapshot {
            total_bytes: pool.total(),
            available_bytes: pool.available(),
            buffer_bytes: pool.poolable() as u32,
            messages: None,
            batches: batches.into_iter().map(partition).collect(),
        }
    }

    /// The metrics by name, in thousandths.
    pub fn named_metrics(&self, now: Time) -> BTreeMap<&'static str, i64> {
        let buffer = self.accumulator.pool.as_ref().map(|pool| (pool.total(), pool.available(), pool.waiting()));
        let gauges = Gauges {
            buffer,
            in_flight: self.sender.in_flight.count() as u32,
            metadata_age: self.sender.client.metadata.refreshed.map(|refreshed| now.since(refreshed)),
        };
        let mut named = self.reporter.metrics.by_name(&gauges, now);
        named.extend(self.sender.manager.transactions.as_ref().map(|it| it.times.metrics()).into_iter().flatten());
        named
    }

    /// The bytes of the records that are neither acknowledged nor failed.
    pub fn unsent_bytes(&self) -> u64 {
        let (sent, acknowledged, failed) = self.counts();
        let kept = self.workload.running.as_ref().map_or(0, |workload| workload.own_bytes()) + self.calls.own_bytes();
        sent.saturating_sub(acknowledged + failed) * (RECORD_BYTES + 96) + kept as u64
    }

    /// The heap bytes that it does not share with an earlier clone.
    pub fn bytes_beyond(&self, earlier: Option<&Producer>) -> u64 {
        let (sent, _, failed) = self.counts();
        let (sent_before, acknowledged_before, failed_before) = earlier.map_or((0, 0, 0), Producer::counts);
        // A failed record is in no log, so only the earlier clone still holds it.
        let lost = (failed - failed_before).min(sent_before.saturating_sub(acknowledged_before + failed_before));
        let queued = self.accumulator.record_count();
        let new = queued.min(sent - sent_before);
        let batches = u64::from(self.accumulator.waiting()) * new / queued.max(1) * (heap::shared::<Batch>(1) + 128);
        let is_shared = earlier.is_some_and(|earlier| Rc::ptr_eq(earlier.own_keys(), self.own_keys()));
        let keys = if is_shared { 0 } else { self.own_keys().bytes_beyond(earlier.map(|it| &**it.own_keys())) };
        let metadata = self.sender.client.metadata.bytes_beyond(earlier.map(|earlier| &earlier.sender.client.metadata));
        self.copied_bytes() + lost * RECORD_BYTES + new * 8 + batches + keys + metadata
    }

    /// The bytes that every clone copies.
    fn copied_bytes(&self) -> u64 {
        let workload = self.workload.running.as_ref().map_or(0, |workload| 256 + workload.own_bytes());
        (512 + workload + self.calls.own_bytes() + self.accumulator.own_bytes()) as u64
            + self.appender.own_bytes()
            + self.sender.in_flight.own_bytes()
            + self.sender.drainer.own_bytes()
            + self.sender.manager.own_bytes()
            + self.sender.client.metadata.racks.len() as u64 * BROKER_BYTES
            + self.librdkafka.as_ref().map_or(0, |own| own.own_bytes())
    }

    /// Records that were sent, acknowledged and failed, in any library.
    fn counts(&self) -> (u64, u64, u64) {
        match &self.librdkafka {
            Some(own) => own.counts(),
            None => (self.reporter.sent_count, self.reporter.acknowledged_count, self.reporter.failed_count),
        }
    }

    fn own_keys(&self) -> &Rc<KeyMemories> {
        self.librdkafka.as_ref().map_or(&self.appender.partitioner.keys, |own| &own.partitioner.keys)
    }

    /// Each key's last partition, for the next instance with this name.
    pub fn remembered_keys(&self) -> Rc<KeyMemories> {
        Rc::clone(self.own_keys())
    }
}
