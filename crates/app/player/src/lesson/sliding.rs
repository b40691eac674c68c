//! Applies a value (a stop) of a goal's slider. A goal is a task that the learner solves by acting on the simulation.

use course::Move;
use engine::InputError;
use picture::Action;
use slices::at_once;

use super::card::GoalState;
use super::runner::LessonRunner;
use crate::player::Player;

impl LessonRunner {
    /// Applies the slider value at index `stop`. If the slider changes a setting, the run is replayed. If it performs
    /// an action, the action is applied at the start of the goal.
    ///
    /// # Errors
    ///
    /// Fails if the index is out of range or Kafka rejects the value.
    pub fn slide(&mut self, player: &mut Player, stop: usize) -> Result<(), InputError> {
        at_once(self.slide_in_slices(player, stop))
    }

    /// [`LessonRunner::slide`] with pauses.
    pub async fn slide_in_slices(&mut self, player: &mut Player, stop: usize) -> Result<(), InputError> {
        let slider = self.stage.written_goal().and_then(|goal| goal.slider.clone()).unwrap_or_default();
        let missing = || InputError::new("lesson.step", "The slider in this step does not have that value.");
        let written = slider.moves().nth(stop).ok_or_else(missing)?;
        self.finish_try(player).await;
        if let Move::Set(name, value) = Move::read(&written) {
            let action = Action::assigning(name, value);
            return Box::pin(self.perform_in_slices(player, &action)).await;
        }
        if self.has_open_goal() {
            Box::pin(self.try_again_in_slices(player)).await;
        } else if let Some(attempt) = &mut self.stage.taken.attempt {
            // Rewinding would reopen the goal, so only replace the old value with the new value.
            attempt.moves.retain(|made| slider.value_in(&made.written).is_none());
        }
        Box::pin(self.press_in_slices(player, &written)).await
    }

    /// Finishes the attempt that is still playing, so that the list of attempts shows its result.
    async fn finish_try(&mut self, player: &mut Player) {
        let is_showing = self.goal.as_ref().is_some_and(|goal| goal.page().state == GoalState::Showing);
        if is_showing {
            return;
        }
        let Some(end) = self.stage.taken.attempt.as_ref().map(|it| it.end) else { return };
        player.skip_replay();
        player.pause();
        if !player.runs.has_reached(end) {
            player.runs.go_in_slices(end, None).await;
        }
        Box::pin(self.settle_in_slices(player)).await;
    }
}
