//! Records the learner's work on each goal of a lesson, and the solutions that later steps continue from.
//! A goal is a task that the learner solves by acting on the simulation.

use course::{Settings, Step};
use engine::timeline::TimedCommand;
use engine::{Moment, Time};
use serde::{Deserialize, Serialize};

use super::made::MadeMove;
use super::tries::Tries;

/// The state that is needed, in addition to a share link, to resume a lesson after a reload.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Journal {
    /// The solutions that replace those of the lesson file.
    pub(super) solutions: Vec<OwnSolution>,
    /// The tries at the current step.
    pub(super) tries: Tries,
    /// The tries at the other steps.
    #[serde(default)]
    pub(super) other_tries: Vec<Tries>,
    /// For each goal, the latest run that has met it, whether or not later steps can continue from it.
    #[serde(default)]
    pub(super) met: GoalRuns,
    /// For each goal, the run that the learner is still working on.
    #[serde(default)]
    pub(super) unfinished: GoalRuns,
    /// The actions taken on the current goal when the journal was saved.
    pub(super) moves: Vec<MadeMove>,
    /// Whether the current goal was already solved, or its solution was shown.
    pub(super) is_solved: bool,
}

/// A run in which the learner met a goal. It replaces the solution from the lesson file.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OwnSolution {
    /// The id of the goal's step.
    pub step: String,
    pub moves: Vec<MadeMove>,
    /// All commands of the run.
    pub commands: Vec<TimedCommand>,
    pub end: Moment,
    /// The time at which the solution in the lesson file ends.
    pub written_end: Time,
}

/// A run of the learner at a goal, with all that is needed to show it again.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct GoalRun {
    /// The id of the goal's step.
    pub step: String,
    pub settings: Settings,
    /// All commands of the run.
    pub commands: Vec<TimedCommand>,
    pub moves: Vec<MadeMove>,
    /// Where the last move ends.
    pub end: Moment,
    /// The learner's solutions of the act's earlier goals, which the run continues from.
    pub earlier: Vec<OwnSolution>,
}

impl GoalRun {
    /// Whether the run continues from exactly these solutions.
    pub fn continues(&self, solutions: &[OwnSolution]) -> bool {
        let own = self.earlier.iter().map(|solution| (&solution.step, &solution.moves));
        own.eq(solutions.iter().map(|solution| (&solution.step, &solution.moves)))
    }
}

/// At most one run for each step.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct GoalRuns(Vec<GoalRun>);

impl GoalRuns {
    pub fn get(&self, step: &str) -> Option<&GoalRun> {
        self.0.iter().find(|run| run.step == step)
    }

    pub fn insert(&mut self, run: GoalRun) {
        self.remove(&run.step);
        self.0.push(run);
    }

    pub fn remove(&mut self, step: &str) {
        self.0.retain(|run| run.step != step);
    }
}

impl Journal {
    /// Whether it holds any try or solution.
    pub(super) fn has_work(&self) -> bool {
        let has_tries = !self.tries.all.is_empty() || !self.other_tries.is_empty();
        has_tries || !self.solutions.is_empty() || !self.met.0.is_empty() || !self.unfinished.0.is_empty()
    }

    /// Makes a step the current one. Tries that have no result yet are dropped.
    pub(super) fn enter(&mut self, step: &str) {
        self.tries.all.retain(|tried| tried.is_judged);
        if self.tries.step == step {
            return;
        }
        let known = self.other_tries.iter().position(|tries| tries.step == step);
        let entered = known.map_or_else(|| Tries::new(step), |index| self.other_tries.remove(index));
        let left = std::mem::replace(&mut self.tries, entered);
        if !left.all.is_empty() {
            self.other_tries.push(left);
        }
    }

    /// Returns the solutions of these steps.
    pub(super) fn solutions_of(&self, steps: &[Step]) -> Vec<OwnSolution> {
        self.solutions.iter().filter(|solution| solution.is_of(steps)).cloned().collect()
    }

    /// Lets these steps use the solutions of the lesson file again.
    pub(super) fn drop_solutions(&mut self, steps: &[Step]) {
        self.solutions.retain(|solution| !solution.is_of(steps));
    }
}

impl OwnSolution {
    fn is_of(&self, steps: &[Step]) -> bool {
        steps.iter().any(|step| step.id == self.step)
    }
}
