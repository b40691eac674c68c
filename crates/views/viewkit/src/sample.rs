//! Samples: the memory of each producer at one time, and the turning points between two samples.

pub mod partitions;

use std::rc::Rc;

use engine::event::{EventKind, Name};
use engine::snapshot::{CallSnapshot, ProducerSnapshot};
use engine::transaction::{Call, TransactionEvent, WaitReason};
use engine::{Event, KafkaError, Snapshot, Time};
use picture::Tone;

use crate::milestone::Milestone;

/// A call that has waited this many microseconds is blocked. Shorter waits only slow the application down.
const BLOCKED_AFTER: u64 = 250_000;

/// The producers of a run at one time.
#[derive(Clone, Debug, Default)]
pub struct Sample {
    /// It was taken after everything that happens at this time.
    pub time: Time,
    levels: Vec<Level>,
}

/// One producer in a sample.
#[derive(Clone, Debug, Default)]
pub struct Level {
    name: Name,
    /// The share of its memory that is in use, and the share that stuck partitions hold.
    pub used: f32,
    pub stuck: f32,
    /// Partitions whose leader it can't reach.
    pub unreachable: usize,
    /// Calls of `send()` that have returned.
    pub sent: u64,
    pub acknowledged: u64,
    pub failed: u64,
    /// Microseconds of finished waits for memory.
    pub waited: u64,
    /// Whether a call has ever found its memory full.
    pub was_full: bool,
    /// Whether a batch is waiting for its response.
    pub is_in_flight: bool,
    /// The records and the bytes of the fullest batch in any sample so far.
    pub fullest_batch: (u32, u32),
    pub blocked: Option<CallSnapshot>,
    /// The last error that the application got.
    pub error: Option<Rc<KafkaError>>,
}

/// Whether the error says that the record found no room in the producer.
pub fn is_refusal(error: &KafkaError) -> bool {
    error.error == "_QUEUE_FULL" || error.exception == "BufferExhaustedException"
}

/// Whether the error says that the record was not acknowledged within the delivery timeout.
pub fn is_expiry(error: &KafkaError) -> bool {
    error.error == "_MSG_TIMED_OUT" || error.message.starts_with("Expiring ")
}

/// The exception class, or librdkafka's name for the error.
pub fn error_name(error: &KafkaError) -> &str {
    if error.exception.is_empty() { error.error.trim_start_matches('_') } else { &error.exception }
}

fn failure(event: &Event) -> Option<(&Name, &KafkaError)> {
    match &event.kind {
        EventKind::SendFailed { producer, error, .. }
        | EventKind::Transaction(TransactionEvent::CallReturned { producer, error: Some(error), .. }) => {
            Some((producer, error))
        }
        _ => None,
    }
}

impl Level {
    /// What a snapshot does not contain is carried over from the level `before`.
    pub fn new(snapshot: &Snapshot, producer: &ProducerSnapshot, before: Option<&Level>) -> Level {
        let buffer = &producer.buffer;
        let call = producer.calls.first();

        // The buffer is limited in bytes, and in librdkafka also in messages. The limit that is closer counts.
        let share = |part: u64, whole: u64| (part as f32 / whole.max(1) as f32).min(1.0);
        let by_bytes = share(buffer.total_bytes.saturating_sub(buffer.available_bytes), buffer.total_bytes);
        let used = by_bytes.max(buffer.messages.map_or(0.0, |(most, queued)| share(queued, most)));

        // The used memory is divided between stuck and healthy partitions in proportion to what they hold.
        let partitions = partitions::of(snapshot, producer);
        let [stuck, healthy] = [true, false].map(|is_stuck| partitions::held(&partitions, is_stuck));

        // Metrics count in thousandths of their unit.
        let waited = producer.metrics.get("bufferpool-wait-time-ns-total").map_or(0, |total| *total as u64 / 1_000_000);
        let is_waiting = call.is_some_and(|call| call.reason == WaitReason::Buffer);
        let batches = producer.batches.iter().map(|batch| (batch.record_count, batch.size_bytes));

        Level {
            name: Rc::clone(&producer.name),
            used,
            stuck: used * share(stuck, stuck + healthy),
            unreachable: partitions.iter().filter(|partition| !partition.is_reachable).count(),
            sent: producer.sent_count.saturating_sub(u64::from(call.is_some_and(|call| call.call == Call::Send))),
            acknowledged: producer.acknowledged_count,
            failed: producer.failed_count,
            waited,
            was_full: waited > 0 || is_waiting || before.is_some_and(|before| before.was_full),
            is_in_flight: producer.batches.iter().any(|batch| batch.is_in_flight),
            fullest_batch: batches.chain(before.map(|before| before.fullest_batch)).max().unwrap_or_default(),
            blocked: call.filter(|call| snapshot.moment.time.since(call.since).0 >= BLOCKED_AFTER).cloned(),
            error: before.and_then(|before| before.error.clone()),
        }
    }

    pub fn blocked_since(&self) -> Option<Time> {
        self.blocked.as_ref().map(|call| call.since)
    }

    fn turning_point(&self, before: &Level) -> Option<Milestone> {
        let error =
            self.error.as_deref().filter(|error| before.error.as_deref().map(error_name) != Some(error_name(error)));
        Some(if let Some(error) = error {
            Milestone::new(format!("The application gets {}", error_name(error)), Tone::Bad).short(error_name(error))
        } else if self.was_full && !before.was_full {
            Milestone::new("The buffer pool is full", Tone::Warn).short("Buffer full")
        } else if self.blocked_since() != before.blocked_since() {
            match before.blocked {
                Some(_) => Milestone::new("The blocked call returns", Tone::Accent).short("Unblocked"),
                None => Milestone::new("The application is blocked", Tone::Warn).short("Blocked"),
            }
        } else if self.unreachable > before.unreachable {
            let partitions = units::count(self.unreachable, "partition");
            Milestone::new(format!("{partitions} can't be reached"), Tone::Bad).short("Unreachable")
        } else if self.unreachable == 0 && before.unreachable > 0 {
            Milestone::new("All partitions can be reached again", Tone::Good).short("Reachable")
        } else {
            return None;
        })
    }
}

impl Sample {
    /// The sample that follows `before`. `failures` is called if a call or a record may have failed since then, and
    /// returns the latest events for which [`Sample::is_failure`] holds.
    pub fn new(snapshot: &Snapshot, before: &Sample, failures: impl FnOnce() -> Vec<Event>) -> Sample {
        let level = |producer: &ProducerSnapshot| Level::new(snapshot, producer, before.level(&producer.name));
        let mut levels: Vec<Level> = snapshot.producers.iter().map(level).collect();
        let may_have_failed = |level: &Level| match before.level(&level.name) {
            Some(before) => level.failed != before.failed || level.blocked_since() != before.blocked_since(),
            None => level.failed > 0,
        };
        let events = if levels.iter().any(may_have_failed) { failures() } else { Vec::new() };
        for (name, error) in events.iter().filter_map(failure) {
            if let Some(level) = levels.iter_mut().find(|level| level.name == *name) {
                level.was_full |= is_refusal(error);
                level.error = Some(Rc::new(error.clone()));
            }
        }
        Sample { time: snapshot.moment.time, levels }
    }

    /// Whether an event reports an error to a producer's application.
    pub fn is_failure(event: &Event) -> bool {
        failure(event).is_some()
    }

    /// What has changed since the sample `before` that is worth a key moment.
    pub fn turning_point(&self, before: &Sample) -> Option<Milestone> {
        self.levels.iter().find_map(|level| level.turning_point(before.level(&level.name)?))
    }

    pub fn level(&self, producer: &str) -> Option<&Level> {
        self.levels.iter().find(|level| *level.name == *producer)
    }
}
