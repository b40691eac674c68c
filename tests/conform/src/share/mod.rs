//! Share group recordings: deliveries, acknowledgements and tool output.
//!
//! Steps have no times. Each starts when the previous one has returned.

mod compare;
mod play;
mod steps;

#[cfg(test)]
mod tests;

use serde_json::Value;

use super::draw::{Draw, Match};
use super::relaxed::Mode;
use super::strict::{self, Step, only};
use play::Play;

/// Fields of a recording.
const FIELDS: [&str; 12] =
    ["id", "title", "family", "kafka", "times", "group", "note", "brokers", "configs", "topics", "steps", "final"];

/// Parts of `configs`.
const CONFIGS: [&str; 3] = ["broker", "group", "member_defaults"];

/// Verbs, and the fields that each may have: arguments and results.
const VERBS: [(&str, &[&str]); 9] = [
    ("join", &["member", "configs", "member_id"]),
    ("produce", &["partition", "count"]),
    ("wait", &["ms"]),
    ("poll", &["member", "timeout_ms", "records", "error", "message"]),
    ("acknowledge", &["member", "type", "partition", "offset", "result", "error", "message"]),
    ("commit_sync", &["member", "result", "error", "message"]),
    ("close", &["member", "result", "error", "message"]),
    ("describe", &["state", "group_epoch", "target_epoch", "members", "start_offsets"]),
    ("cli", &["command", "text"]),
];

/// How many seeds the search tries. The hash order of the random member ids decides the assignment.
const SEEDS: u64 = 64;

#[derive(Debug)]
struct Recording {
    group: String,
    configs: Value,
    topics: Vec<(String, u32)>,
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
            steps: strict::steps(case, &VERBS)?,
        })
    }
}

/// Replays a recording with one draw, or else searches for a seed. The error is the first difference.
pub(super) fn run(case: &Value, mode: Option<&Mode>, draw: Option<&Draw>) -> Result<Match, String> {
    let recording = Recording::read(case)?;
    let replay = |seed: u64| run_once(&recording, seed, mode == Some(&Mode::Shape));
    if let Some(draw) = draw {
        return replay(draw.seed).map(|()| Match { draw: draw.clone(), replays: 1 });
    }
    let found = |seed: u64| Match { draw: Draw { seed, ..Draw::default() }, replays: seed as usize + 1 };
    let Err(difference) = replay(0) else { return Ok(found(0)) };
    let has_several_joins = recording.steps.iter().filter(|step| step.verb == "join").count() > 1;
    (1..SEEDS).find(|seed| has_several_joins && replay(*seed).is_ok()).map(found).ok_or(difference)
}

fn run_once(recording: &Recording, seed: u64, is_shape: bool) -> Result<(), String> {
    let mut play = Play::new(recording, seed)?;
    for (number, step) in recording.steps.iter().enumerate() {
        play.perform(step, is_shape).map_err(|difference| format!("step {number} {}: {difference}", step.verb))?;
    }
    compare::nothing_left(&play.surplus)
}
