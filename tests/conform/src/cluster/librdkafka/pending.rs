//! Messages that are not awaited, and when the recorded script polled for their reports.

use engine::{Duration, Event, EventKind, Time};
use serde_json::{Value, json};

use super::super::races::Race;
use super::super::replay::text;
use super::Library;
use super::sends::{ABOUT, WAIT_MAX, compare_took};

/// How long the script usually takes to go on after it has resumed a broker. That is enough for the broker to be
/// unfenced.
/// Simplified: tuned to the recordings, which do not state how long a step took.
const AFTER_RESUME: Duration = Duration::from_millis(1_000);

/// A message whose report is compared at the end.
#[derive(Debug)]
pub(super) struct Pending {
    number: usize,
    command: u64,
    producer: String,
    begun: Time,
    step: Value,
}

impl Library {
    pub(super) fn send_async(&mut self, number: usize, step: &Value, next: &Value) -> Result<(), String> {
        if let Some(later) = step["note"].as_str().and_then(seconds_later) {
            self.pass(later);
        }
        let producer = text(step, "p")?.to_owned();
        let begun = self.replay.timeline.now();
        let command = self.submit(step)?;
        self.pending.push(Pending { number, command, producer, begun, step: step.clone() });
        // Without linger, batch boundaries depend on timing. They are taken from the recorded log, and so not compared.
        if next["do"] == "send_async" && self.setting(step, "linger.ms").is_some_and(|linger| linger == "0") {
            self.replay.batches_vary = true;
            if self.recorded_batch(step) != self.recorded_batch(next) {
                self.pass(Duration::ZERO);
            }
        }
        // The scripts wait for the reports of a group of messages before they send others.
        if matches!(next["do"].as_str(), Some("send" | "producer")) { self.await_reports() } else { Ok(()) }
    }

    /// The batch that holds a message in the recorded log.
    fn recorded_batch(&self, step: &Value) -> Option<&str> {
        let partition = format!("{}-{}", step["topic"].as_str()?, step["partition"].as_i64()?);
        let value = match step["value_bytes"].as_u64() {
            Some(bytes) => json!(format!("<{bytes} bytes>")),
            None => step["value"].clone(),
        };
        self.logs[&partition].as_array()?.iter().find(|record| record["value"] == value)?["batch"].as_str()
    }

    /// A script that resumes a broker right after it has sent messages has usually polled for their reports first.
    pub(super) fn resume_broker(&mut self, number: usize, step: &Value) -> Result<(), String> {
        let follows_send = self.pending.last().is_some_and(|last| last.number + 1 == number);
        if self.has_unserved() && follows_send != self.replay.races.happens(Race::UnusualWait) {
            self.await_reports()?;
            if self.replay.races.happens(Race::ScanIsLate) {
                self.pass(Duration::from_millis(ABOUT));
            }
        }
        self.replay.step(number, "resume_broker", step)?;
        if self.has_unserved() && !self.replay.races.happens(Race::ResumeIsQuick) {
            self.pass(AFTER_RESUME);
        }
        Ok(())
    }

    fn has_unserved(&self) -> bool {
        self.pending.iter().any(|pending| !self.is_over(pending.command))
    }

    /// Polls for every report that the recording has. Some were never fetched.
    fn await_reports(&mut self) -> Result<(), String> {
        let recorded = self.pending.iter().filter(|pending| !pending.step["saw"]["ok"].is_null());
        let open = recorded.filter(|pending| !self.is_over(pending.command));
        let open: Vec<_> = open.map(|pending| (pending.producer.clone(), pending.command, pending.begun)).collect();
        open.iter().try_for_each(|(producer, command, begun)| self.poll_until(producer, *command, *begun + WAIT_MAX))
    }

    /// Compares the reports.
    pub(super) fn settle(&mut self) -> Result<(), String> {
        self.await_reports()?;
        for pending in std::mem::take(&mut self.pending).iter().filter(|pending| !pending.step["saw"]["ok"].is_null()) {
            let compared = self.compare_report(pending);
            compared.map_err(|difference| super::at_step(pending.number, "send_async", &difference))?;
        }
        Ok(())
    }

    /// A report that waited for a poll was served at a time that the recording does not state. Then its recorded time
    /// only shows that it was ready by then.
    fn compare_report(&mut self, Pending { command, begun, step, .. }: &Pending) -> Result<(), String> {
        let is_ready = |event: &Event| match &event.kind {
            EventKind::BatchAcknowledged { batch, .. } => batch.records.iter().any(|it| it.command == Some(*command)),
            EventKind::SendFailed { records, .. } => records.iter().any(|it| it.command == Some(*command)),
            _ => false,
        };
        let is_served = |event: &Event| matches!(&event.kind, EventKind::CommandFinished { outcome } if outcome.command == *command);
        let mut took = |accept: &dyn Fn(&Event) -> bool| {
            let found = self.replay.timeline.recent(1, accept);
            found.last().map(|event| event.moment.time.since(*begun).millis()).ok_or("there is no delivery report")
        };
        let (ready, served) = (took(&is_ready)?, took(&is_served)?);
        let latest = if ready == served { ready + ABOUT } else { u64::MAX };
        compare_took(step, ready.saturating_sub(ABOUT)..=latest, ready)?;
        self.compare_message(step, self.result(*command, step)?)
    }
}

/// `0.3 s later` as a time.
fn seconds_later(note: &str) -> Option<Duration> {
    super::seconds(&Value::from(note.strip_suffix(" s later")?.parse::<f64>().ok()?))
}
