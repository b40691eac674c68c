//! Estimates of what a producer holds in memory, for the limits on checkpoints and runs.

use std::rc::Rc;

use protocol::heap;
use protocol::record::Record;

use super::Producer;
use super::accumulator::Batch;
use super::draining::Lane;
use super::idempotence::Idempotence;
use super::key_memory::KeyMemories;
use super::sender::InFlight;
use super::sending::Waiting;

/// A record, with a key of its own.
const RECORD_BYTES: u64 = heap::shared::<Record>(1) + 64;
/// What is kept for each broker: its rack and its connection.
const BROKER_BYTES: u64 = 128;

impl Producer {
    /// The bytes of the records that are neither acknowledged nor failed.
    pub fn unsent_bytes(&self) -> u64 {
        let (sent, acknowledged, failed) = self.counts();
        let kept = self.workload.as_ref().map_or(0, |workload| workload.own_bytes()) + self.calls.own_bytes();
        sent.saturating_sub(acknowledged + failed) * (RECORD_BYTES + 96) + kept as u64
    }

    /// The heap bytes that it does not share with an earlier clone.
    pub fn bytes_beyond(&self, earlier: Option<&Producer>) -> u64 {
        let (sent, _, failed) = self.counts();
        let (sent_before, acknowledged_before, failed_before) = earlier.map_or((0, 0, 0), Producer::counts);
        // A record that fails gets into no log, so only the earlier clone still holds it.
        let lost = (failed - failed_before).min(sent_before.saturating_sub(acknowledged_before + failed_before));
        let queued = self.accumulator.record_count();
        let new = queued.min(sent - sent_before);
        let batches = u64::from(self.accumulator.waiting()) * new / queued.max(1) * (heap::shared::<Batch>(1) + 128);
        let is_shared = earlier.is_some_and(|earlier| Rc::ptr_eq(earlier.own_keys(), self.own_keys()));
        let keys = if is_shared { 0 } else { self.own_keys().bytes_beyond(earlier.map(|it| &**it.own_keys())) };
        let metadata = self.metadata.bytes_beyond(earlier.map(|earlier| &earlier.metadata));
        self.copied_bytes() + lost * RECORD_BYTES + new * 8 + batches + keys + metadata
    }

    /// What every clone copies.
    fn copied_bytes(&self) -> u64 {
        let in_flight: usize = self.in_flight.values().map(InFlight::own_bytes).sum();
        let workload = self.workload.as_ref().map_or(0, |workload| 256 + workload.own_bytes());
        let sticky: usize =
            self.sticky.values().map(|sticky| 1_024 + sticky.queue_sizes.as_ref().map_or(0, Vec::len) * 4).sum();
        (512 + in_flight + workload + sticky + self.calls.own_bytes() + self.accumulator.own_bytes()) as u64
            + heap::list::<Waiting>(self.waiting.len())
            + heap::tree::<(u64, InFlight)>(self.in_flight.len())
            + heap::tree::<(u32, Lane)>(self.lanes.len())
            + self.metadata.racks.len() as u64 * BROKER_BYTES
            + self.transactions.as_ref().map_or(0, |_| 2_048)
            + self.idempotence.as_ref().map_or(0, Idempotence::own_bytes)
            + self.librdkafka.as_ref().map_or(0, |own| own.own_bytes())
    }

    /// Records that were sent, acknowledged and failed, in any library.
    fn counts(&self) -> (u64, u64, u64) {
        match &self.librdkafka {
            Some(own) => (own.sent_count, own.acknowledged_count, own.failed_count),
            None => (self.sent_count, self.acknowledged_count, self.failed_count),
        }
    }

    fn own_keys(&self) -> &Rc<KeyMemories> {
        self.librdkafka.as_ref().map_or(&self.keys, |own| &own.keys)
    }
}
