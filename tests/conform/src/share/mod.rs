//! Share group recordings: deliveries, acknowledgements and tool output.
//!
//! Each step starts when the previous one has returned. If `times` is `measured`, it also waits for its `at_ms`, and a
//! `poll` step is exactly one call.

mod compare;
mod play;
mod search;
mod steps;

#[cfg(test)]
mod tests;

use serde_json::Value;

use super::draw::{Draw, Match};
use super::relaxed::Mode;
use super::strict::{self, Step, only};
use play::Play;

/// Fields of a recording.
const FIELDS: [&str; 13] = [
    "id",
    "title",
    "family",
    "kafka",
    "times",
    "group",
    "note",
    "brokers",
    "configs",
    "topics",
    "topic_ids",
    "steps",
    "final",
];

/// Parts of `configs`.
const CONFIGS: [&str; 3] = ["broker", "group", "member_defaults"];

/// Verbs, and the fields that each may have: arguments and results.
const VERBS: [(&str, &[&str]); 15] = [
    ("join", &["member", "configs", "member_id"]),
    ("produce", &["partition", "count"]),
    ("wait", &["ms"]),
    ("poll", &["member", "timeout_ms", "records", "error", "message"]),
    ("acknowledge", &["member", "type", "partition", "offset", "result", "error", "message"]),
    ("commit_sync", &["member", "result", "error", "message"]),
    ("acknowledge_each", &["member", "types", "records"]),
    ("commit_async", &["member"]),
    ("kill", &["member"]),
    ("freeze", &["member"]),
    ("thaw", &["member"]),
    ("move_leadership", &["partition", "replicas"]),
    ("close", &["member", "result", "error", "message"]),
    ("describe", &["state", "group_epoch", "target_epoch", "members", "start_offsets"]),
    ("cli", &["command", "text"]),
];

#[derive(Debug)]
struct Recording {
    group: String,
    configs: Value,
    topics: Vec<(String, u32)>,
    topic_ids: Value,
    brokers: u32,
    is_measured: bool,
    steps: Vec<Step>,
}

impl Recording {
    fn read(case: &Value) -> Result<Recording, String> {
        only(case, &FIELDS, "")?;
        only(&case["configs"], &CONFIGS, "configs: ")?;
        let topics = case["topics"].as_object().ok_or("topics must be named")?.iter().map(|(name, count)| {
            let count = count.as_u64().and_then(|count| u32::try_from(count).ok());
            Ok((name.clone(), count.ok_or_else(|| format!("topics: {name} must be a number of partitions"))?))
        });
        Ok(Recording {
            group: strict::text(case, "group")?.to_owned(),
            configs: case["configs"].clone(),
            topics: topics.collect::<Result<_, String>>()?,
            topic_ids: case["topic_ids"].clone(),
            brokers: case["brokers"].as_u64().map_or(Ok(1), u32::try_from).map_err(|_| "brokers is too large")?,
            is_measured: case["times"] == "measured",
            steps: strict::steps(case, &VERBS)?,
        })
    }
}

/// Replays a recording with one draw, or else searches for one. The error is the first difference.
pub(super) fn run(case: &Value, mode: Option<&Mode>, draw: Option<&Draw>) -> Result<Match, String> {
    let recording = Recording::read(case)?;
    let replay = |draw: &Draw| run_once(&recording, draw, mode == Some(&Mode::Shape));
    let result = match draw {
        Some(draw) => replay(draw).map(|()| Match { draw: draw.clone(), replays: 1 }),
        None => search::search(&recording, &replay),
    };
    result.map_err(|difference| difference.text)
}

/// The first difference of a replay.
struct Difference {
    /// How many steps matched.
    step: usize,
    text: String,
}

fn run_once(recording: &Recording, draw: &Draw, is_shape: bool) -> Result<(), Difference> {
    let mut play = Play::new(recording, draw.seed).map_err(|text| Difference { step: 0, text })?;
    for (number, step) in recording.steps.iter().enumerate() {
        play.await_start(step, draw.delay(number));
        let placed = |text| Difference { step: number, text: format!("step {number} {}: {text}", step.verb) };
        play.perform(step, is_shape).map_err(placed)?;
    }
    compare::nothing_left(&play.surplus).map_err(|text| Difference { step: recording.steps.len(), text })
}
