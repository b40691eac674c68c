//! Remembers the learner's run at each goal, and shows it again when the learner returns to that goal.

use super::board;
use super::card::GoalState;
use super::journal::{GoalRun, OwnSolution};
use super::made::MadeMove;
use super::runner::LessonRunner;
use crate::player::Player;

impl LessonRunner {
    /// Writes the run on screen into the journal, if it is the learner's work on a goal.
    pub(super) fn remember_goal_run(&mut self, player: &Player) {
        let (Some(state), Some(attempt), Some(step)) = (self.goal_state(), &self.stage.taken.attempt, self.step())
        else {
            return;
        };
        let is_met = state == GoalState::Met && !self.stage.detour.is_forked(player);
        if !is_met && state != GoalState::Open {
            return;
        }
        let end = if is_met { self.stage.taken.stop } else { attempt.end };
        let run = GoalRun {
            step: step.id.clone(),
            settings: self.stage.settings.clone(),
            commands: player.timeline(0).commands().to_vec(),
            moves: attempt.moves.clone(),
            end: end.moment(0),
            earlier: self.earlier_solutions(),
        };

        // The run of a share link has no moves, and must not replace the learner's own.
        let journal = &mut self.stage.opening.journal;
        let has_moves = !run.moves.is_empty();
        if is_met && (has_moves || journal.met.get(&run.step).is_none()) {
            journal.unfinished.remove(&run.step);
            journal.met.insert(run);
        } else if !is_met && has_moves {
            journal.unfinished.insert(run);
        }
    }

    /// Forgets the unfinished run at this goal, because the learner starts over.
    pub(super) fn abandon_goal_run(&mut self) {
        let Some(step) = self.step().map(|step| step.id.clone()) else { return };
        self.stage.opening.journal.unfinished.remove(&step);
    }

    /// Replaces the goal that was just entered with the run that the learner has left there.
    pub(super) async fn revisit_goal(&mut self, player: &mut Player) {
        let Some(step) = self.step() else { return };
        let journal = &self.stage.opening.journal;
        let met = journal.met.get(&step.id);
        let run = match self.goal_state() {
            // If an earlier goal has been solved in another way since, this goal starts from another run.
            Some(GoalState::Open) => {
                let earlier = self.earlier_solutions();
                journal.unfinished.get(&step.id).into_iter().chain(met).find(|run| run.continues(&earlier))
            }
            Some(GoalState::Shown) => met,
            _ => None,
        };
        if let Some(run) = run.cloned() {
            // Unboxed, its copies in the callers' frames overflow the stack of a development build.
            Box::pin(self.show_goal_run(player, run)).await;
        }
    }

    async fn show_goal_run(&mut self, player: &mut Player, run: GoalRun) {
        // The run takes the place of the lesson's solution, so the goal has to be open.
        if !self.has_open_goal() {
            let opening = &mut self.stage.opening;
            opening.journal.drop_solutions(&opening.lesson.acts[self.stage.place.act].steps);
            opening.journal.solutions.extend(run.earlier);
            if self.replay(player, self.stage.place, self.stage.detour.kept.clone(), false).await.is_err() {
                return;
            }
        }
        player.pause();
        if self.stage.opening.director.is_some() {
            return self.repeat_directed(player, &run.moves).await;
        }
        if self.restore(player, &run.settings, &run.commands, run.end).await.is_ok() {
            self.resume_moves(player, run.moves).await;
        }
    }

    /// Continues the goal with the moves that have led to the run on screen.
    pub(super) async fn resume_moves(&mut self, player: &mut Player, moves: Vec<MadeMove>) {
        let journal = &self.stage.opening.journal;
        let met = self.step().and_then(|step| journal.met.get(&step.id));
        let was_met = met.is_some_and(|met| !moves.is_empty() && met.moves == moves && met.end.time == player.now());
        let tries = journal.tries.clone();
        if let Some(goal) = &mut self.goal {
            goal.resume(&mut self.stage, player, moves).await;
        }
        self.settle_in_slices(player).await;

        // A goal may depend on what the terminal has printed, which is not stored.
        if was_met && let Some(goal) = self.goal.as_mut().filter(|goal| !goal.page().is_over()) {
            self.stage.opening.journal.tries = tries;
            goal.end_as_met(&mut self.stage, player);
            board::reveal(player);
            self.bind_text(player, player.view()).await;
            self.settle_in_slices(player).await;
        }
    }

    /// Makes the learner's moves again in an exercise, where a `Director` provides the runs.
    pub(super) async fn repeat_directed(&mut self, player: &mut Player, moves: &[MadeMove]) {
        for made in moves {
            if self.direct(player, &made.written).await.is_err() {
                break;
            }
        }
        player.pause();
        player.runs.go_in_slices(self.stop(), None).await;
        self.settle_in_slices(player).await;
    }

    pub(super) fn goal_state(&self) -> Option<GoalState> {
        self.goal.as_ref().map(|goal| goal.page().state)
    }

    /// Returns the learner's solutions that the current step continues from.
    fn earlier_solutions(&self) -> Vec<OwnSolution> {
        let earlier_steps = &self.act().steps[..self.stage.place.step.unwrap_or(0)];
        self.stage.opening.journal.solutions_of(earlier_steps)
    }
}
