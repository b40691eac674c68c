//! Exercises: figures with `step`, `ask` or `goal` lines. Each of these lines starts a section, which contains the
//! actions and `expect` lines below it.
//!
//! Each picture is drawn from a simulation run that contains only the actions so far, so it cannot reveal what follows.
//! The learner's actions are compiled in the same way as the author's actions.

mod answers;
mod checking;
mod excerpts;
mod goals;
mod hashing;
mod offers;
mod outline;
mod planning;
mod progress;
mod reasons;
mod sections;
mod wording;

use engine::Duration;

use crate::figure::Figure;
use crate::output::Compiled;
pub use offers::Offer;
use outline::Outline;
use progress::Progress;
pub use reasons::Reason;

/// An exercise that has been simulated to find its timing, correct answers and solutions.
#[derive(Clone, Debug)]
pub struct Exercise {
    pub figure: Figure,
    /// The steps, questions and goals. There is always at least one.
    pub sections: Vec<Section>,
    outlines: Vec<Outline>,
    /// The values of the figure's view.
    values: &'static values::Section,
    /// Where the time bar begins, in microseconds.
    from: u64,
}

#[derive(Clone, Debug)]
pub struct Section {
    /// The section's text, without markup.
    pub text: String,
    pub task: Task,
    /// For each switch (an option such as `acks=1 | all`), the index of its value when the section begins.
    pub choices: Vec<usize>,
    /// The simulation run before the section's actions.
    pub scene: RunExcerpt,
    /// The simulation run after the section's actions.
    pub result: RunExcerpt,
    /// For a goal, the figure that the learner's actions are added to.
    before: Option<Progress>,
}

#[derive(Clone, Debug)]
pub enum Task {
    Step,
    Ask {
        choices: Vec<String>,
        /// The index of the right choice.
        answer: usize,
        reason: Reason,
        /// The author's reply to each choice, which may be empty. A question about a value has no replies.
        replies: Vec<String>,
        /// What the learner needs in order to work out the answer, such as a key's hash. Each item is one line.
        clues: Vec<String>,
        /// The key whose partition is asked for, if its hash decides that.
        key: Option<String>,
        /// Whether to hide the initial picture because it would reveal the answer.
        hides_scene: bool,
    },
    Goal {
        hint: Option<String>,
        offers: Vec<Offer>,
        solution: Vec<Move>,
    },
}

/// An action that a learner can take to reach a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// Presses one of the goal's action buttons. The field is the button's index.
    Act(usize),
    /// Sets a switch. The fields are the index of the switch and the index of the value.
    Switch(usize, usize),
}

/// A simulation run that is cut off at the end of a section or of a learner's action.
#[derive(Clone, Debug)]
pub struct RunExcerpt {
    pub compiled: Compiled,
    /// The time at which the section or the action begins.
    pub start: Duration,
    pub meets_goal: bool,
}

impl Move {
    /// Returns the id that identifies this action in the solution of a lesson's goal.
    pub fn id(self) -> String {
        match self {
            Move::Act(offer) => format!("act:{offer}"),
            Move::Switch(switch, value) => format!("switch:{value}@{switch}"),
        }
    }

    pub fn from_id(id: &str) -> Option<Move> {
        if let Some(offer) = id.strip_prefix("act:") {
            return offer.parse().ok().map(Move::Act);
        }
        let (value, switch) = id.strip_prefix("switch:")?.split_once('@')?;
        Some(Move::Switch(switch.parse().ok()?, value.parse().ok()?))
    }

    /// Returns the selected value of each switch after the actions in `moves` are applied.
    pub fn switched(before: &[usize], moves: &[Move]) -> Vec<usize> {
        let mut choices = before.to_vec();
        for made in moves {
            if let Move::Switch(switch, value) = *made
                && let Some(choice) = choices.get_mut(switch)
            {
                *choice = value;
            }
        }
        choices
    }
}

impl Task {
    /// Returns a question's choices as the learner reads them. The author's own words stay as they were written.
    pub fn choice_labels(&self) -> Vec<&str> {
        let Task::Ask { choices, replies, .. } = self else { return Vec::new() };
        let is_computed = replies.is_empty();
        choices.iter().map(|choice| if is_computed { answers::value_label(choice) } else { choice }).collect()
    }
}
