//! Messages that are awaited: single ones and bursts.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use engine::{Command, Duration, Event, EventKind, Outcome, Time};
use serde_json::{Value, json};

use super::super::replay::{number, text};
use super::{Library, errors, given};

/// How long any message may take: longer than `message.timeout.ms`.
pub(super) const WAIT_MAX: Duration = Duration::from_secs(330);
/// The tolerance for recorded times, in milliseconds. librdkafka scans for expired messages once a second.
pub(super) const ABOUT: u64 = 1_000;

/// How a message's partition is chosen if the application names none.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Choice {
    Named,
    Hashed,
    Drawn,
}

impl Library {
    /// `produce()`, then `poll()` until its report.
    pub(super) fn send(&mut self, step: &Value) -> Result<(), String> {
        let producer = text(step, "p")?.to_owned();
        let begun = self.replay.timeline.now();
        let command = self.submit(step)?;
        self.poll_until(&producer, command, begun + WAIT_MAX)?;
        let mut got = self.result(command, step)?;
        if let Some(error) = self.newly_raised(&producer).filter(|_| !got["delivery_failed"].is_null()) {
            got["poll_raised"] = errors::raised(&error, "");
        }
        let took = self.replay.timeline.now().since(begun).millis();
        compare_took(step, took.saturating_sub(ABOUT)..=took + ABOUT, took)?;
        self.compare_message(step, got)?;
        self.compare_requests(&producer, step)
    }

    /// Calls `produce()` and returns the command's number.
    pub(super) fn submit(&mut self, step: &Value) -> Result<u64, String> {
        let topic = text(step, "topic")?.to_owned();
        let partition = step["partition"].as_i64().and_then(|partition| i32::try_from(partition).ok());
        if self.choice(step) == Choice::Drawn {
            self.drawn.insert(topic.clone());
        }
        let command = Command::Send {
            producer: text(step, "p")?.to_owned(),
            topic,
            key: given(step, "key"),
            key_encoding: None,
            value_encoding: None,
            value: given(step, "value"),
            value_bytes: step["value_bytes"].as_u64().and_then(|bytes| u32::try_from(bytes).ok()),
            partition,
            timestamp_ms: step["timestamp_ms"].as_i64(),
            headers: Vec::new(),
        };
        self.replay.timeline.submit(command).map_err(|error| error.to_string())
    }

    /// How this message's partition is chosen.
    pub(super) fn choice(&self, step: &Value) -> Choice {
        if step["partition"].as_i64().is_some_and(|partition| partition != -1) || step["partition"].is_string() {
            return Choice::Named;
        }
        let rule = self.setting(step, "partitioner").unwrap_or_else(|| "consistent_random".to_owned());
        let is_drawn = match step["key"].as_str() {
            None => rule.contains("random"),
            Some("") => matches!(rule.as_str(), "random" | "consistent_random"),
            Some(_) => rule == "random",
        };
        if is_drawn { Choice::Drawn } else { Choice::Hashed }
    }

    /// An explicit config of the step's producer.
    pub(super) fn setting(&self, step: &Value, name: &str) -> Option<String> {
        let producer = step["p"].as_str()?;
        let snapshot = self.replay.snapshot();
        let found = snapshot.producers.iter().find(|found| *found.name == *producer)?;
        found.configs.get(name).map(|value| value.to_string())
    }

    /// Polls until a command completes.
    pub(super) fn poll_until(&mut self, producer: &str, command: u64, limit: Time) -> Result<(), String> {
        self.poll_until_all(producer, &[command], limit)
    }

    /// Polls until several commands complete.
    pub(super) fn poll_until_all(&mut self, producer: &str, commands: &[u64], limit: Time) -> Result<(), String> {
        self.at_once(Command::ResumePoll { consumer: producer.to_owned() })?;
        for command in commands {
            while !self.is_over(*command) {
                if !self.replay.next_entry(limit) {
                    return Err("no delivery report".into());
                }
            }
        }
        self.at_once(Command::StopPoll { consumer: producer.to_owned() })
    }

    /// A message's delivery report.
    pub(super) fn result(&self, command: u64, step: &Value) -> Result<Value, String> {
        Ok(self.sent(&self.replay.timeline.outcome(command).ok_or("there is no outcome")?, step))
    }

    pub(super) fn sent(&self, outcome: &Outcome, step: &Value) -> Value {
        if let Some(mut failed) = errors::failed_message(outcome) {
            failed["partition"] = step["partition"].as_i64().map_or(Value::Null, |partition| json!(partition));
            return failed;
        }
        let record = outcome.record.as_ref();
        json!({
            "ok": true,
            "partition": record.map(|record| record.partition),
            "offset": record.and_then(|record| record.offset),
        })
    }

    /// Compares a message's result. A randomly chosen partition may have any value.
    pub(super) fn compare_message(&mut self, step: &Value, mut got: Value) -> Result<(), String> {
        let mut expected = step["saw"].clone();
        if let Some(fields) = expected.as_object_mut() {
            fields.remove("requests");
            if self.choice(step) == Choice::Drawn {
                fields.remove("partition");
            }
            if step["topic"].as_str().is_some_and(|topic| self.drawn.contains(topic)) {
                fields.remove("offset");
            }
            fields.remove("took_ms_about");
        }
        // A message that failed before it had a partition has none in its report.
        if expected["partition"].is_null() && got["ok"] == false {
            got["partition"] = Value::Null;
        }
        self.hide_numbers(&mut expected, &mut got);
        self.replay.compare("saw", &expected, &got)
    }

    /// Sends many messages at once, then waits for their reports.
    pub(super) fn send_burst(&mut self, step: &Value) -> Result<(), String> {
        let producer = text(step, "p")?.to_owned();
        let count: u32 = number(step, "count")?;
        let begun = self.replay.timeline.now();
        let burst = self.bursts;
        self.bursts += 1;
        let before = self.log_ends(text(step, "topic")?);
        let mut commands = Vec::new();
        for index in 0..count {
            let mut one = step.clone();
            if let Some(modulus) = step["partition"].as_str().and_then(|rule| rule.strip_prefix("index % ")) {
                let modulus: u32 = modulus.parse().map_err(|_| "partition must be a number or index % n")?;
                one["partition"] = json!(index % modulus);
            }
            if one["value_bytes"].is_null() && one["value"].is_null() {
                one["value"] = json!(format!("{burst}-{index}"));
            }
            commands.push(self.submit(&one)?);
        }
        let first_event = self.replay.last_event();
        self.poll_until_all(&producer, &commands, begun + WAIT_MAX)?;
        let is_finish = |event: &Event| match &event.kind {
            EventKind::CommandFinished { outcome } => commands.binary_search(&outcome.command).is_ok(),
            _ => false,
        };
        let finishes = self.replay.timeline.recent_from(first_event, usize::MAX, &is_finish);
        let [first, last] = [finishes.first(), finishes.last()]
            .map(|event| event.map(|event| event.moment.time.since(begun)).unwrap_or_default());
        let outcomes = commands.iter().filter_map(|command| self.replay.timeline.outcome(*command));
        let failed = outcomes.filter(|outcome| outcome.error.is_some()).count();
        let delivered = commands.len() - failed;
        let mut expected = step["saw"].clone();
        for (field, found) in [("first_report_ms_about", first), ("last_report_ms_about", last)] {
            let wanted = expected.as_object_mut().and_then(|fields| fields.remove(field)).and_then(|it| it.as_u64());
            let found = found.millis();
            if wanted.is_some_and(|wanted| wanted.abs_diff(found) > ABOUT / 5) {
                return Err(format!("saw.{field} expected {}, got {found}", wanted.unwrap_or(0)));
            }
        }
        let mut got = json!({ "ok": failed == 0, "delivered": delivered, "failed": failed });
        if !expected["batches"].is_null() {
            got["batches"] = self.batches_since(step, &before)?;
            if self.setting(step, "linger.ms").is_some_and(|linger| linger == "0") {
                // Without linger, batch boundaries depend on timing.
                let [wanted, found] = [&expected["batches"], &got["batches"]].map(records_in);
                (expected["batches"], got["batches"]) = (json!(wanted), json!(found));
            }
        }
        self.replay.compare("saw", &expected, &got)
    }

    fn log_ends(&self, topic: &str) -> BTreeMap<u32, u64> {
        let snapshot = self.replay.snapshot();
        let found = snapshot.topics.iter().find(|found| *found.name == *topic);
        let partitions = found.into_iter().flat_map(|topic| &topic.partitions);
        partitions.map(|partition| (partition.partition, partition.log_end_offset)).collect()
    }

    fn batches_since(&self, step: &Value, before: &BTreeMap<u32, u64>) -> Result<Value, String> {
        let partition: u32 = number(step, "partition")?;
        let name = format!("{}-{partition}", text(step, "topic")?);
        let start = before.get(&partition).copied().unwrap_or(0);
        let directory = self.replay.leader_directory(&name)?;
        let batches = self.replay.batches_on(&directory);
        let new = batches.iter().filter(|batch| batch.base_offset >= start);
        let shown = new.map(|batch| {
            let range = format!("{}-{}", batch.base_offset, batch.last_offset);
            json!({ "batch": range, "records": batch.count, "bytes": batch.size_bytes })
        });
        Ok(Value::Array(shown.collect()))
    }
}

fn records_in(batches: &Value) -> u64 {
    batches.as_array().into_iter().flatten().filter_map(|batch| batch["records"].as_u64()).sum()
}

/// Compares the time from a call to its report, where the recording has one.
pub(super) fn compare_took(step: &Value, accepted: RangeInclusive<u64>, took: u64) -> Result<(), String> {
    match step["saw"]["took_ms_about"].as_u64() {
        Some(wanted) if !accepted.contains(&wanted) => Err(format!("saw.took_ms_about expected {wanted}, got {took}")),
        _ => Ok(()),
    }
}
