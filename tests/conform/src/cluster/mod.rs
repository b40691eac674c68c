//! Replays the families recorded from a whole cluster, which share one set of verbs.

mod admin;
mod await_state;
mod bursts;
mod calls;
mod cli;
mod codes;
mod compare;
mod coordinator;
mod disk;
mod faults;
mod finals;
pub(super) mod librdkafka;
mod logs;
mod notes;
mod races;
mod raw;
mod reading;
mod replay;
mod sends;
mod setup;
mod tables;
mod text;
mod unrecorded;

#[cfg(test)]
mod tests;

use std::rc::Rc;

use serde_json::Value;

use super::draw::{Draw, Match};
use super::relaxed::Mode;
use races::Races;
use replay::Replay;

pub(super) use sends::exception;

/// Replays a scenario with one draw, or else searches for a draw. The error is the first difference.
pub(super) fn run(case: &Value, _: Option<&Mode>, draw: Option<&Draw>) -> Result<Match, String> {
    races::search(draw, |races| replay(case, races))
}

fn replay(case: &Value, races: Rc<Races>) -> Result<(), String> {
    let mut replay = Replay::new(case, races)?;
    let steps = case["steps"].as_array().ok_or("steps must be a list")?;
    for (number, step) in steps.iter().enumerate() {
        let verb = step["do"].as_str().unwrap_or_default();
        replay.step(number, verb, step).map_err(|difference| at_step(number, verb, &difference))?;
    }
    replay.settle()?;
    finals::compare(&mut replay, &case["final"])
}

/// Prefixes a difference with its step.
fn at_step(number: usize, verb: &str, difference: &str) -> String {
    format!("step {number} {verb}: {difference}")
}
