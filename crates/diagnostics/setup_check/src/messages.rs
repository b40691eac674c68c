//! Serializes the tasks and results that a setup check exchanges with its workers.

use engine::InputError;
use failures::{Outcome, Runner, Task};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::check::Check;

/// Returns the next task of a check, as text for a worker.
pub fn next_task(check: &mut Check) -> Option<String> {
    check.next_task().map(|task| to_text(&task))
}

/// Passes a worker's serialized result to the check.
pub fn finish(check: &mut Check, outcome: &str) -> Result<(), InputError> {
    let (variant, outcome): (usize, Outcome) = from_text(outcome, "outcome")?;
    check.finish(variant, outcome);
    Ok(())
}

/// Runs a serialized task in a worker, and returns the serialized result.
pub fn run(runner: &mut Runner, task: &str) -> Result<String, InputError> {
    let (variant, task): (usize, Task) = from_text(task, "task")?;
    Ok(to_text(&(variant, runner.run(&task))))
}

fn to_text(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("tasks and outcomes are plain data")
}

pub fn from_text<T: DeserializeOwned>(text: &str, what: &str) -> Result<T, InputError> {
    serde_json::from_str(text)
        .map_err(|error| InputError::new("input.invalid", format!("Cannot read the {what}: {error}.")).at(what))
}
