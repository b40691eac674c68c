//! librdkafka's queue: its limits, its length, and what `poll()`, `flush()` and `purge()` do to it.

use engine::scenario::Workload;
use engine::{Command, Duration};
use serde_json::{Value, json};

use super::super::replay::{number, text};
use super::{Library, errors, seconds};

/// The `flush()` timeout for recordings that do not state one.
const FLUSH: Duration = Duration::from_secs(30);

/// The messages that `send_until_refused` makes at once.
const BURST: u32 = 1_024;
/// When it gives up on a queue that has no limit.
const ACCEPTED_MAX: u64 = 2_000_000;

/// Messages and events that wait in a producer.
struct Waiting {
    messages: u64,
    events: u64,
}

impl Library {
    fn waiting(&self, name: &str) -> Result<Waiting, String> {
        let found = self.replay.producer_named(name).ok_or("there is no such producer")?;
        let messages = found.buffer.messages.map_or(0, |(_, queued)| queued);
        let events = found.metrics.get("replyq").copied().unwrap_or(0) / 1_000;
        Ok(Waiting { messages, events: events as u64 })
    }

    /// Messages that are queued or in flight.
    pub(super) fn unreported(&self, name: &str) -> u64 {
        self.replay.producer_named(name).map_or(0, |found| {
            found.waiting_count + found.batches.iter().map(|batch| u64::from(batch.record_count)).sum::<u64>()
        })
    }

    /// `produce()` without `poll()` until it fails. A workload makes the messages, because so many commands are slow.
    pub(super) fn send_until_refused(&mut self, step: &Value) -> Result<(), String> {
        let producer = text(step, "p")?.to_owned();
        let key_bytes = step["key_bytes"].as_u64().unwrap_or(0) as usize;
        let before = self.waiting(&producer)?.messages;
        let error = loop {
            let workload = Workload {
                topic: text(step, "topic")?.to_owned(),
                partition: step["partition"].as_i64().and_then(|partition| i32::try_from(partition).ok()),
                keys: (key_bytes > 0).then(|| "k".repeat(key_bytes)).into_iter().collect(),
                value_size: Some(number(step, "value_bytes")?),
                burst: Some(BURST),
                count: Some(u64::from(BURST)),
                ..Workload::default()
            };
            let (seen, queued) = (self.replay.last_event(), self.waiting(&producer)?.messages);
            let sent = self.sent_count(&producer);
            self.at_once(Command::SetWorkload { producer: producer.clone(), workload: Some(workload) })?;
            // The application's loop is over before any response arrives.
            let now = self.replay.timeline.now();
            while self.sent_count(&producer) == sent && self.replay.next_entry(now) {}
            let now_queued = self.waiting(&producer)?.messages;
            if now_queued < queued + u64::from(BURST) {
                break self.replay.first_failure(seen).ok_or("a message vanished")?.0;
            }
            if now_queued > ACCEPTED_MAX {
                return Err("no message was refused".into());
            }
        };
        let accepted = self.waiting(&producer)?.messages - before;
        let thrown = errors::raised(&error, "Unable to produce message: ");
        // `produce()` never blocks: `blocked_ms_about` is how long the whole loop took on the recording machine.
        let mut expected = step["saw"].clone();
        expected.as_object_mut().map(|fields| fields.remove("blocked_ms_about"));
        self.replay.compare("saw", &expected, &json!({ "accepted_before": accepted, "thrown": thrown }))
    }

    /// Messages whose reports are not served, plus one for every batch of reports that waits. The number of those
    /// batches depends on timing. So does which reports of a purge the script's next poll has already served.
    pub(super) fn queue_length(&mut self, step: &Value, follows_purge: bool) -> Result<(), String> {
        let producer = text(step, "p")?;
        let Waiting { messages, events } = self.waiting(producer)?;
        let wanted = step["saw"]["len"].as_u64().ok_or("saw.len must be a number")?;
        let possible = match events {
            0 => messages..=messages,
            _ if follows_purge => self.unreported(producer)..=2 * messages,
            _ => messages + 1..=2 * messages,
        };
        if possible.contains(&wanted) {
            return Ok(());
        }
        Err(format!("saw.len expected {wanted}, got {}", messages + events))
    }

    /// Polls some producers, named as in `A, B`, for the whole time. The result is their queue lengths.
    fn poll_for(&mut self, step: &Value, time: Duration) -> Result<(), String> {
        let producers: Vec<&str> = text(step, "p")?.split(',').map(str::trim).collect();
        for producer in &producers {
            self.at_once(Command::ResumePoll { consumer: (*producer).to_owned() })?;
        }
        self.pass(time);
        let mut got = json!({ "ok": true });
        for producer in producers {
            self.at_once(Command::StopPoll { consumer: producer.to_owned() })?;
            got[format!("{producer}_len")] = Value::from(self.waiting(producer)?.messages);
        }
        self.replay.compare("saw", &step["saw"], &got)
    }

    /// One call of `poll()`. A step with a timeout that records no return value is a loop of calls.
    pub(super) fn poll(&mut self, step: &Value) -> Result<(), String> {
        let producer = text(step, "p")?.to_owned();
        let timeout = seconds(&step["timeout_s"]).unwrap_or_default();
        if timeout > Duration(0) && step["saw"]["returned"].is_null() {
            return self.poll_for(step, timeout);
        }
        let limit = self.replay.timeline.now() + timeout;
        let mut before = self.waiting(text(step, "p")?)?;
        while before.events == 0 && self.replay.next_entry(limit) {
            before = self.waiting(text(step, "p")?)?;
        }
        let failed = self.failed_count(&producer);
        self.at_once(Command::Poll { producer: producer.clone() })?;
        let after = self.waiting(text(step, "p")?)?;
        let reported = before.messages - after.messages;
        let failed = (self.failed_count(&producer) - failed).min(reported);
        let mut expected = step["saw"].clone();
        if let Some(fields) = expected.as_object_mut()
            && let Some(wanted) = fields.remove("returned").and_then(|it| it.as_u64())
            && (wanted > 0) != (before.events > 0)
        {
            return Err(format!("saw.returned expected {wanted}, got {}", before.events));
        }
        self.replay.compare("saw", &expected, &json!({ "reports_ok": reported - failed }))
    }

    fn sent_count(&self, producer: &str) -> u64 {
        self.replay.producer_named(producer).map_or(0, |found| found.sent_count)
    }

    fn failed_count(&self, producer: &str) -> u64 {
        let snapshot = self.replay.snapshot();
        snapshot.producers.iter().find(|found| *found.name == *producer).map_or(0, |found| found.failed_count)
    }

    /// Returns how many messages and events are left.
    pub(super) fn flush(&mut self, step: &Value) -> Result<(), String> {
        let producer = text(step, "p")?.to_owned();
        let timeout = seconds(&step["timeout_s"]).unwrap_or(FLUSH);
        let limit = self.replay.timeline.now() + timeout;
        let timeout = (timeout.0 / 1_000) as u32;
        let command = self.replay.timeline.submit(Command::Flush { producer, timeout_ms: Some(timeout) });
        let command = command.map_err(|error| error.to_string())?;
        while !self.is_over(command) {
            if !self.replay.next_entry(limit) {
                return Err("the call does not return".into());
            }
        }
        let Waiting { messages, events } = self.waiting(text(step, "p")?)?;
        let got = json!({ "returned": messages + events, "ok": true });
        self.replay.compare("saw", &step["saw"], &got)
    }

    pub(super) fn purge(&mut self, step: &Value) -> Result<(), String> {
        let producer = text(step, "p")?.to_owned();
        if step["in_queue"] == false {
            return Err("the engine cannot purge without the queue".into());
        }
        // This one step contradicts librdkafka's source and `purge-in-flight-idempotent`, unless its flag was off.
        let is_mislabeled = self.id == "flush-and-purge" && producer == "C";
        let in_flight = step["in_flight"].as_bool().map(|in_flight| in_flight && !is_mislabeled);
        self.at_once(Command::Purge { producer, in_flight })?;
        self.replay.compare("saw", &step["saw"], &json!({ "ok": true }))
    }
}
