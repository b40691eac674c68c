//! Transactional calls, and closing or destroying a producer.

use std::collections::BTreeMap;

use engine::error::KafkaError;
use engine::{Command, Duration};
use serde_json::{Value, json};

use super::super::races::Race;
use super::super::replay::text;
use super::{Library, errors, seconds};

/// Timeout of commit and abort in the recordings.
const END_TIMEOUT_MS: u32 = 10_000;
/// The timeout of other calls, which the recordings do not state. If it expires, the time is not compared.
const ASSUMED_TIMEOUT_MS: u32 = 30_000;
/// How long a call without a timeout may take.
const WAIT_MAX: Duration = Duration::from_secs(120);
/// The tolerance for recorded times, in milliseconds.
const ABOUT: i64 = 1_000;

impl Library {
    pub(super) fn call(&mut self, verb: &str, step: &Value) -> Result<(), String> {
        let producer = text(step, "p")?.to_owned();
        let command = self.command(verb, step)?;
        let begun = self.replay.timeline.now();
        let has_queued = verb == "abort_transaction" && self.unreported(&producer) > 0;
        if has_queued && !self.replay.races.happens(Race::AbortOvertakes) {
            // The library registers a partition with the coordinator after a millisecond.
            self.replay.timeline.advance_to(begun + Duration::from_millis(1));
        }
        let command = self.replay.timeline.submit(command).map_err(|error| error.to_string())?;
        while !self.is_over(command) {
            if !self.replay.next_entry(begun + WAIT_MAX) {
                return Err("the call does not return".into());
            }
        }
        let took = (self.replay.timeline.now().since(begun).0 / 1_000) as i64;
        let outcome = self.replay.timeline.outcome(command).ok_or("there is no outcome")?;
        let mut got = match &outcome.error {
            None => json!({ "ok": true, "returned": true }),
            Some(error) => json!({ "ok": false, "thrown": errors::raised(error, "") }),
        };
        self.newly_raised(&producer);
        let mut expected = step["saw"].clone();
        // The number of InitProducerId retries, one every 500 ms, varies between runs.
        let is_assumed = step["timeout_s"].is_null() && took >= i64::from(ASSUMED_TIMEOUT_MS);
        let time_varies = is_assumed || (verb == "init_transactions" && outcome.error.is_none());
        if let Some(fields) = expected.as_object_mut() {
            fields.remove("requests");
            let wanted = fields.remove("took_ms_about").and_then(|took| took.as_i64());
            if wanted.is_some_and(|wanted| !time_varies && (wanted - took).abs() > ABOUT) {
                return Err(format!("saw.took_ms_about expected {}, got {took}", wanted.unwrap_or(0)));
            }
        }
        self.hide_numbers(&mut expected, &mut got);
        self.replay.compare("saw", &expected, &got)?;
        // Requests sent during a close are recorded with the next step.
        if verb == "close" { Ok(()) } else { self.compare_requests(&producer, step) }
    }

    /// Destroys the producer without closing it.
    pub(super) fn drop(&mut self, step: &Value) -> Result<(), String> {
        self.at_once(Command::Crash { client: text(step, "p")?.to_owned() })?;
        self.replay.compare("saw", &step["saw"], &json!({ "ok": true }))
    }

    /// The fatal error of a producer, the first time that it is seen.
    pub(super) fn newly_raised(&mut self, producer: &str) -> Option<KafkaError> {
        let snapshot = self.replay.snapshot();
        let found = snapshot.producers.into_iter().find(|found| *found.name == *producer)?;
        let error = found.client_error.filter(|error| error.flags.is_some_and(|flags| flags.is_fatal))?;
        self.raised.insert(producer.to_owned()).then_some(error)
    }

    /// Masks what varies between runs in both texts: broker ids, wait times and producer ids.
    pub(super) fn hide_numbers(&mut self, expected: &mut Value, got: &mut Value) {
        for value in [expected, got] {
            for path in ["/thrown/error/text", "/delivery_failed/text", "/poll_raised/error/text"] {
                if let Some(text) = value.pointer_mut(path)
                    && let Some(words) = text.as_str()
                {
                    *text = Value::from(hidden(words));
                }
            }
        }
    }

    fn command(&mut self, verb: &str, step: &Value) -> Result<Command, String> {
        let producer = text(step, "p")?.to_owned();
        let is_end = matches!(verb, "commit_transaction" | "abort_transaction");
        let default = if is_end { END_TIMEOUT_MS } else { ASSUMED_TIMEOUT_MS };
        let timeout_ms = Some(seconds(&step["timeout_s"]).map_or(default, |timeout| timeout.millis() as u32));
        Ok(match verb {
            "init_transactions" => Command::InitTransactions { producer, timeout_ms },
            "begin_transaction" => Command::BeginTransaction { producer },
            "commit_transaction" => Command::CommitTransaction { producer, timeout_ms },
            "abort_transaction" => Command::AbortTransaction { producer, timeout_ms },
            "close" => Command::Close { producer, timeout_ms: None },
            _ => {
                let (generation, member) = self.group_metadata(step)?.unzip();
                let (group, offsets) = (text(step, "group")?.to_owned(), offsets(step)?);
                Command::SendOffsetsToTransaction { producer, group, offsets, generation, member, timeout_ms }
            }
        })
    }
}

/// Masks the numbers that vary between runs.
fn hidden(text: &str) -> String {
    // A fatal sequence error ends with the library's internal state and its age, which the simulator omits.
    let mut text = text.split_once(" (PID{").map_or(text, |(reason, _)| reason).to_owned();
    for (before, after) in [
        ("(broker ", " PID"),
        ("TxnCoordinator/", ":"),
        ("(after ", " ms)"),
        ("(after ", "ms)"),
        ("PID{Id:", ","),
        ("on broker ", ": "),
    ] {
        if let Some(start) = text.find(before).map(|at| at + before.len())
            && let Some(length) = text[start..].find(after)
        {
            text.replace_range(start..start + length, "N");
        }
    }
    text
}

fn offsets(step: &Value) -> Result<BTreeMap<String, u64>, String> {
    let map = step["offsets"].as_object().ok_or("offsets must be named by partition")?;
    let offset = |(partition, offset): (&String, &Value)| Some((partition.clone(), offset.as_u64()?));
    map.iter().map(offset).collect::<Option<_>>().ok_or_else(|| "an offset must be a number".to_owned())
}

#[cfg(test)]
mod tests {
    use super::hidden;

    #[test]
    fn accidental_numbers_are_hidden() {
        let check = |text: &str, expected: &str| assert_eq!(hidden(text), expected);
        check(
            "failed (broker 1 PID{Id:P1,Epoch:0}, base seq 1): fenced",
            "failed (broker N PID{Id:N,Epoch:0}, base seq 1): fenced",
        );
        check("from broker TxnCoordinator/3: Broker: no", "from broker TxnCoordinator/N: Broker: no");
        check("with broker 2 (PID{Id:7,Epoch:0}, base seq 1, idemp state change 9ms ago)", "with broker 2");
        check("1 message(s) timed out on t [0]", "1 message(s) timed out on t [0]");
    }
}
