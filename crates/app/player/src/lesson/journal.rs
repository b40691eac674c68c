//! What the learner has done on goals: the solutions that later steps continue from, and the tries on the open one.

use course::{Settings, Step};
use engine::timeline::TimedCommand;
use engine::{InputError, Moment, Time};
use moves::variation;
use serde::{Deserialize, Serialize};

use super::goal::{Attempt, MadeMove, Tries};
use super::script::{Script, new_player, restarts};
use crate::player::Player;
use crate::position::Position;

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

impl Script<'_> {
    pub fn own_solution(&self, index: usize) -> Option<&OwnSolution> {
        self.solutions.iter().find(|solution| solution.step == self.act.steps[index].id)
    }

    /// The settings that solving a step's goal changes, in order.
    pub fn solved_switches(&self, index: usize) -> Vec<(&str, &str)> {
        match self.own_solution(index) {
            Some(solution) => solution.moves.iter().filter_map(MadeMove::switch).collect(),
            None => self.act.steps[index].goal.iter().flat_map(|goal| goal.switches()).collect(),
        }
    }

    /// A step's `run_to`, moved by as much as the learner's solutions were slower or faster than the written ones.
    pub fn shifted(&self, index: usize, until: Time) -> Time {
        let first = self.act.steps[..=index].iter().rposition(restarts).unwrap_or(0);
        let solutions = (first..index).filter_map(|earlier| self.own_solution(earlier));
        solutions
            .fold(until, |until, own| Time(until.0.saturating_add(own.end.time.0).saturating_sub(own.written_end.0)))
    }

    /// Puts the learner's run in place of an attempt that has just begun.
    pub async fn restore_solution(
        &self,
        index: usize,
        solution: &OwnSolution,
        attempt: &mut Attempt,
        player: &mut Player,
    ) -> Result<(), InputError> {
        let settings = self.settings(Some(index));
        let (commands, end) = if *self.own == Settings::default() {
            (solution.commands.clone(), Position::at(solution.end))
        } else {
            let solved = self.written_settings(Some(index)).apply(self.scenario)?;
            let carried = variation::carry(&solved, &settings.apply(self.scenario)?, &solution.commands);
            (carried, Position::after(solution.end.time))
        };
        let before = (settings != attempt.settings).then(|| player.as_baseline());
        player.replace_runs(new_player(self.scenario, &settings, &commands)?);
        player.runs.go_in_slices(end, None).await;
        if before.is_some() {
            player.show_against(before);
        }
        attempt.start = if attempt.start.time < end.time { Position::after(attempt.start.time) } else { end };
        (attempt.settings, attempt.moves) = (settings, solution.moves.clone());
        Ok(())
    }
}
