//! What the playground suggests doing next.

pub mod bubble;
mod tour;

use player::Player;

use crate::examples::Example;
use crate::{Workbench, fields};

const GENERAL_ADVICE: &str = "Click a broker, client, partition or link to act on it.";
const EMPTY_ADVICE: &str = "Add a topic, a producer and a consumer to build your own system.";

/// A suggestion for the user's next action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hint {
    /// A step of the default example's tour. It stays beside the result of the last action, until it is done.
    Step {
        text: &'static str,
        /// The id of the control in the picture that takes the step.
        control: &'static str,
    },
    /// An introduction to what is open. The result of any action replaces it.
    Advice(String),
}

/// Returns the hint for the run as it is at the playhead.
pub fn hint(bench: &Workbench, player: &Player) -> Option<Hint> {
    if let Some(step) = tour::next_step(player).filter(|_| bench.comparison().is_none() && !bench.has_left_tour) {
        return Some(step);
    }
    let run = player.timeline(0);
    if !run.commands().is_empty() {
        return None;
    }

    // Only an example has a title. The name of any other scenario is an id, which cannot start a sentence.
    let advice = match Example::find(&run.scenario().name) {
        Some(example) => format!("{}: {}", example.title, example.text),
        None if fields::topics(&run.snapshot(0)).next().is_none() => EMPTY_ADVICE.to_owned(),
        None => GENERAL_ADVICE.to_owned(),
    };
    Some(Hint::Advice(advice))
}

/// Returns the ids of all controls that a hint can point at.
pub fn controls() -> impl Iterator<Item = &'static str> {
    tour::STEPS.iter().map(|step| step.control)
}
