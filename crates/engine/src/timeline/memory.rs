//! An estimate of the memory that a timeline holds: logs, checkpoints, trace and branches.
//!
//! Every record that was ever appended counts, because checkpoints keep the ones that retention has deleted.

use std::collections::BTreeSet;
use std::rc::Rc;

use protocol::batch::Batch;
use protocol::event::{BatchView, Event, EventKind, MessageView};
use protocol::heap;
use protocol::ids::{Name, NodeId};
use protocol::record::internal::InternalRecord;
use protocol::record::{Decision, Record};
use protocol::transaction::TransactionEvent;

use super::{Observer, TimedCommand, Timeline};

/// A replica's overhead per batch, and the size of the index entries per 4 KiB.
const STORED_BYTES: u64 = 20;
const INDEX_BYTES: u64 = 40;
/// A closed segment with its producer snapshot.
const SEGMENT_BYTES: u64 = 1_536;
/// The steps of a key's hash, without copies of the key.
const EXPLANATION_BYTES: u64 = 512;
/// The estimated heap size of a command or a rare event.
const DETAILS_BYTES: u64 = 192;

/// Running totals at the present moment.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Usage {
    /// Bytes of everything that was appended to a log since time 0.
    pub logs: u64,
    /// Bytes of the events since the last checkpoint.
    pub trace: u64,
}

impl Usage {
    /// Adds the events of one entry.
    // Not inlined into the timeline, which wasm builds optimize for size.
    #[inline(never)]
    pub fn add(&mut self, events: &[Event]) {
        self.trace += size_of_val(events) as u64;
        for event in events {
            match &event.kind {
                EventKind::MessageArrived { .. }
                | EventKind::BatchReplicated { .. }
                | EventKind::BatchAcknowledged { .. }
                | EventKind::HighWatermarkAdvanced { .. }
                | EventKind::FollowerHighWatermarkAdvanced { .. } => {}
                EventKind::MessageSent { message } => self.add_message(message),
                EventKind::RecordPartitioned { record, decision, .. } => {
                    if matches!(decision, Decision::Hashed { explanation } if Rc::strong_count(explanation) == 1) {
                        self.trace += EXPLANATION_BYTES + 2 * record.key.as_ref().map_or(0, |key| key.len() as u64);
                    }
                }
                EventKind::BatchAppended { batch, .. } => self.logs += batch_bytes(&batch.records),
                EventKind::Transaction(TransactionEvent::MarkerAppended { .. }) => {
                    self.logs += batch_bytes(&[]) + heap::shared::<Record>(1) + DETAILS_BYTES;
                }
                EventKind::SegmentRolled { .. } => self.logs += SEGMENT_BYTES,
                EventKind::LogCleaned { kept, .. } => self.logs += SEGMENT_BYTES + kept * STORED_BYTES,
                EventKind::RecordsRead { records, .. } => {
                    // Records that were unpacked for a consumer now belong to the event alone.
                    let own = records.iter().filter(|record| Rc::strong_count(record) == 1).count() as u64;
                    self.trace += heap::list::<Rc<Record>>(records.capacity()) + own * heap::shared::<Record>(1);
                }
                EventKind::SendFailed { records, .. } => self.trace += DETAILS_BYTES + batch_bytes(records),
                _ => self.trace += DETAILS_BYTES,
            }
        }
    }

    fn add_message(&mut self, message: &MessageView) {
        self.trace += heap::shared::<MessageView>(1) + heap::list::<BatchView>(message.batches.capacity());
        if matches!(message.to, NodeId::Broker { .. }) {
            let stored =
                |batch: &BatchView| STORED_BYTES + INDEX_BYTES * u64::from(batch.size_bytes.min(4_096)) / 4_096;
            self.logs += message.batches.iter().map(stored).sum::<u64>();
        }
    }
}

/// An estimate of the bytes that some events have added to the logs, for a run without a timeline.
pub fn log_bytes_of(events: &[Event]) -> u64 {
    let mut usage = Usage::default();
    usage.add(events);
    usage.logs
}

fn batch_bytes(records: &[Rc<Record>]) -> u64 {
    let own: u64 = records.iter().map(|record| record_bytes(record)).sum();
    heap::shared::<Batch>(1) + heap::shared::<Rc<Record>>(records.len()) + own
}

/// Most records share their key and value with their workload.
fn record_bytes(record: &Record) -> u64 {
    let own = |text: &Name| if Rc::strong_count(text) == 1 { heap::shared::<u8>(text.len()) } else { 0 };
    let internal =
        record.internal.as_ref().map_or(0, |_| heap::shared::<InternalRecord>(1) + 2 * u64::from(record.value_size));
    let headers = record.headers.as_ref().filter(|headers| Rc::strong_count(headers) == 1).map_or(0, |headers| {
        let texts: u64 = headers.iter().map(|(name, value)| own(name) + own(value)).sum();
        heap::shared::<(Name, Name)>(headers.len()) + texts
    });
    let (key, value) = (record.key_text.as_ref().map_or(0, own), record.value.as_ref().map_or(0, own));
    heap::shared::<Record>(1) + 2 * key + value + headers + internal
}

impl<O: Observer> Timeline<O> {
    /// An estimate of the bytes that this timeline holds, up to the end of what was run. It is cheap enough to ask for
    /// after every entry.
    pub fn memory_bytes(&self) -> u64 {
        with_margin(self.counted_bytes())
    }

    fn counted_bytes(&self) -> u64 {
        let commands = self.commands.len() + self.branches.command_count();
        let commands = heap::list::<TimedCommand>(commands) + self.commands.len() as u64 * DETAILS_BYTES;
        // The present state differs from the last checkpoint about as much as that does from the one before.
        let present = self.checkpoints.last().bytes + self.simulation.buffered_bytes();
        let trace = self.chunks.bytes() + self.usage.trace.max(heap::list::<Event>(self.trace_capacity));
        self.logs_at_end + self.checkpoints.bytes() + trace + present + commands
    }
}

/// The bytes that several timelines hold together. What copies of one run share is counted once.
pub fn memory_bytes_of<'a, O: Observer + 'a>(timelines: impl IntoIterator<Item = &'a Timeline<O>>) -> u64 {
    let mut seen = BTreeSet::new();
    let mut total = 0;
    for timeline in timelines {
        let (mut shared, mut shared_logs) = (0, 0);
        for checkpoint in &timeline.checkpoints.list {
            if !seen.insert(Rc::as_ptr(checkpoint).addr()) {
                shared += checkpoint.bytes;
                shared_logs = checkpoint.logs;
            }
        }
        for chunk in timeline.chunks.iter().filter(|chunk| !seen.insert(Rc::as_ptr(&chunk.events).addr())) {
            shared += chunk.bytes;
        }
        total += timeline.counted_bytes().saturating_sub(shared + shared_logs);
    }
    with_margin(total)
}

/// Adds an eighth for the small allocations that nothing counts.
fn with_margin(bytes: u64) -> u64 {
    bytes + bytes / 8
}
