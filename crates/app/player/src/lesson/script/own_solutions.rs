//! Replays the learner's solutions instead of the solutions in the lesson file.
//! A goal is a task that the learner solves by acting on the simulation.

use course::Settings;
use engine::{InputError, Time};
use moves::variation;

use super::{Script, new_player, restarts};
use crate::lesson::attempt::Attempt;
use crate::lesson::journal::OwnSolution;
use crate::lesson::made::MadeMove;
use crate::player::Player;
use crate::position::Position;

impl Script<'_> {
    pub fn own_solution(&self, index: usize) -> Option<&OwnSolution> {
        self.solutions.iter().find(|solution| solution.step == self.act.steps[index].id)
    }

    /// Returns the setting changes in the solution of a step's goal, in order.
    pub fn solved_switches(&self, index: usize) -> Vec<(&str, &str)> {
        match self.own_solution(index) {
            Some(solution) => solution.moves.iter().filter_map(MadeMove::switch).collect(),
            None => self.act.steps[index].goal.iter().flat_map(|goal| goal.switches()).collect(),
        }
    }

    /// Shifts a step's `run_to` time by the difference in duration between the learner's and the lesson's solutions.
    pub fn shifted(&self, index: usize, until: Time) -> Time {
        let first = self.act.steps[..=index].iter().rposition(restarts).unwrap_or(0);
        let solutions = (first..index).filter_map(|earlier| self.own_solution(earlier));
        solutions
            .fold(until, |until, own| Time(until.0.saturating_add(own.end.time.0).saturating_sub(own.written_end.0)))
    }

    /// Replaces a newly started attempt with the learner's saved solution.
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
        let shares_past = attempt.shares_past(player, &settings, &commands);
        player.replace_runs(new_player(self.scenario, &settings, &commands)?);
        player.runs.go_in_slices(end, None).await;
        if before.is_some() {
            player.show_against(before);
        }
        if !shares_past || !player.runs.has_reached(attempt.start) {
            attempt.start = if attempt.start.time < end.time { Position::after(attempt.start.time) } else { end };
        }
        attempt.settings = settings;
        attempt.moves = solution.moves.clone();
        Ok(())
    }
}
