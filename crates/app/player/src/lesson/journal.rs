//! What the learner has done on goals: the solutions that later steps continue from, and the tries on the open one.

use course::Step;
use engine::timeline::TimedCommand;
use engine::{Moment, Time};
use serde::{Deserialize, Serialize};

use super::made::MadeMove;
use super::tries::Tries;

/// What a share link lacks to resume a lesson after a reload.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Journal {
    pub(super) solutions: Vec<OwnSolution>,
    pub(super) tries: Tries,
    /// The moves on the open goal when the journal was saved.
    pub(super) moves: Vec<MadeMove>,
    /// That goal was not waiting for the learner: it was shown, or had been solved earlier.
    pub(super) is_solved: bool,
}

/// A run in which the learner has met a goal. It takes the place of the written solution.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OwnSolution {
    /// The id of the goal's step.
    pub step: String,
    pub moves: Vec<MadeMove>,
    /// All commands of the run.
    pub commands: Vec<TimedCommand>,
    pub end: Moment,
    /// When the written solution ends.
    pub written_end: Time,
}

impl Journal {
    /// Forgets the solutions of all other steps.
    pub(super) fn keep_solutions(&mut self, steps: &[Step]) {
        self.solutions.retain(|solution| steps.iter().any(|step| step.id == solution.step));
    }
}
