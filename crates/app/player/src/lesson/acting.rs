//! Handles the learner's actions in a lesson. An action either works toward a goal, performs the next step manually, or
//! starts a detour, which is a change that the lesson's script does not contain.
//! A goal is a task that the learner solves by acting on the simulation.

use course::{Move, Settings};
use engine::InputError;
use messages::tr;
use picture::{Action, ViewChange};
use slices::at_once;

use super::attempt::Turn;
use super::board;
use super::by_hand;
use super::card::GoalState;
use super::detour::Transition;
use super::runner::LessonRunner;
use crate::player::Player;
use crate::position::Position;

impl LessonRunner {
    /// Performs an action from the picture or from a setting's control.
    ///
    /// # Errors
    ///
    /// Fails if the setting or the command is rejected.
    pub fn perform(&mut self, player: &mut Player, action: &Action) -> Result<(), InputError> {
        at_once(self.perform_in_slices(player, action))
    }

    /// [`LessonRunner::perform`] with pauses.
    ///
    /// # Errors
    ///
    /// A rejection comes before the first pause, so that the control which was pressed can show it.
    pub async fn perform_in_slices(&mut self, player: &mut Player, action: &Action) -> Result<(), InputError> {
        // The branches are boxed, because their futures would otherwise overflow the stack of a development build.
        match action {
            Action::Reset => Box::pin(self.press_reset(player)).await?,
            Action::Set(name, value) => Box::pin(self.choose(player, name, value)).await?,
            Action::Skip(_) if player.is_replaying() => player.skip_replay(),
            _ if !self.has_open_goal() && by_hand::is_next_step(&self.stage, player, action) => {
                self.take_by_hand(player).await
            }
            _ if self.goal.is_some() => self.take_turn(player, &Turn::Act(action.clone())).await?,
            Action::View(ViewChange::Select(_) | ViewChange::Focus(_) | ViewChange::Query(_)) => {
                player.perform(action)?;
                self.bind_text(player, player.view()).await;
            }
            Action::Run(_) | Action::Skip(_) if self.step().is_some() => {
                // After the learner's own command, playback continues past the end of the step.
                player.perform(action)?;
                player.play();
            }
            _ => player.perform(action)?,
        }
        Box::pin(self.settle_in_slices(player)).await;
        Ok(())
    }

    /// Performs the action of a button in the goal's card.
    ///
    /// # Errors
    ///
    /// Fails if the action is not possible at the current time.
    pub fn press(&mut self, player: &mut Player, id: &str) -> Result<(), InputError> {
        at_once(self.press_in_slices(player, id))
    }

    /// [`LessonRunner::press`] with pauses.
    pub async fn press_in_slices(&mut self, player: &mut Player, id: &str) -> Result<(), InputError> {
        if Move::read(id) == Move::Wait {
            if player.is_replaying() {
                player.skip_replay();
            }
            self.take_turn(player, &Turn::Wait).await?;
            Box::pin(self.settle_in_slices(player)).await;
            return Ok(());
        }
        match self.stage.script().resolve(self.stage.place.step, player, Move::Press(id)).await {
            Ok((Turn::Act(action), _)) => Box::pin(self.perform_in_slices(player, &action)).await,
            _ => {
                let message = self.language().within(|| tr!("That action is not possible right now."));
                Err(InputError::new("lesson.step", message))
            }
        }
    }

    /// Performs an action in an exercise, where a `Director` provides the simulation runs.
    pub(crate) async fn direct(&mut self, player: &mut Player, id: &str) -> Result<(), InputError> {
        let Some(goal) = &mut self.goal else { return Ok(()) };
        goal.direct(&mut self.stage, player, id).await?;
        self.settle_in_slices(player).await;
        Ok(())
    }

    /// Whether the next `settle` call would judge a goal or continue "Show me". Both simulate and draw copies of the
    /// run.
    pub fn is_goal_due(&self, player: &Player) -> bool {
        self.goal.as_ref().is_some_and(|goal| goal.is_due(&self.stage, player))
    }

    /// Whether the next `settle` call would play part of an exercise's solution, which needs a slow simulation.
    pub fn awaits_director(&self, player: &Player) -> bool {
        let shown = self.goal.as_ref().filter(|goal| goal.page().state == GoalState::Showing);
        self.stage.opening.director.is_some() && shown.is_some_and(|goal| goal.is_due(&self.stage, player))
    }

    /// Returns the move ids of the actions taken toward the goal so far.
    pub(crate) fn moves(&self) -> impl Iterator<Item = &str> {
        self.stage.taken.attempt.iter().flat_map(|attempt| &attempt.moves).map(|made| made.written.as_str())
    }

    /// Returns the position at which playback of the current step or action stops.
    pub(crate) fn stop(&self) -> Position {
        self.stage.taken.attempt.as_ref().map_or(self.stage.taken.stop, |attempt| attempt.end)
    }

    /// Performs the next step immediately. A question before that step is skipped, so that the control acts at once.
    pub(super) async fn take_by_hand(&mut self, player: &mut Player) {
        self.skip_to_result(player);
        self.questions.is_asking = self.questions.next(&self.stage).is_some();
        Box::pin(self.advance_in_slices(player)).await;
    }

    /// Whether the learner has just run the next step's command line in the terminal.
    pub(super) fn has_typed_next_step(&self, player: &Player) -> bool {
        !self.has_open_goal() && !self.questions.is_asking && by_hand::has_typed_next_step(&self.stage, player)
    }

    /// Restores the state that the next step starts from. After a goal, this is the end of the learner's solution if
    /// possible, and otherwise the end of the lesson's solution.
    pub(super) async fn return_to_lesson(&mut self, player: &mut Player) -> Transition {
        // If the run on screen is the lesson's own, only the playhead has to move.
        let is_replayed = self.stage.taken.attempt.as_ref().is_none_or(|attempt| attempt.is_solved);
        if is_replayed && !self.stage.detour.is_active(player) {
            if self.step().is_some() || !player.runs.has_reached(self.stage.taken.stop) {
                player.pause();
                player.runs.go_in_slices(self.stage.taken.stop, None).await;
                self.sync(player);
            }
            return Transition::Unchanged;
        }

        // Later steps depend on the solution's settings, so these override the host page's settings.
        let mut solved = Settings::default();
        for (name, value) in self.step().iter().flat_map(|step| &step.goal).flat_map(|goal| goal.switches()) {
            solved.set(name, value).ok();
        }
        self.stage.detour.yield_to(&solved);

        // Remember the learner's run, and then replace it with the lesson's.
        let run_of = |player: &Player| {
            let commands = player.timeline(0).commands().iter().map(|timed| timed.command.clone());
            (player.timeline(0).scenario().clone(), commands.collect::<Vec<_>>(), player.sides())
        };
        let before = run_of(player);
        let settings = self.stage.settings.clone();
        let is_run_over = self.ends_run_with_goal();
        let own = self.own_solution(player);
        if let Some(own) = &own {
            self.stage.opening.journal.solutions.retain(|earlier| earlier.step != own.step);
        }
        if self.replay_to(player, self.stage.place, self.stage.detour.kept.clone()).await.is_err() {
            return Transition::Unchanged;
        }

        // Continue from the learner's solution if the later steps allow it. Otherwise report what was undone.
        let note = match &own {
            Some(own) => Box::pin(self.continue_from(player, own, &settings)).await,
            None => None,
        };
        let is_kept = own.is_some() && note.is_none();
        if is_kept || is_run_over || run_of(player) == before {
            return Transition::Unchanged;
        }
        Transition::Undone(note)
    }

    /// Whether the step is a goal, and the next step starts a new run that does not depend on it.
    pub(super) fn ends_run_with_goal(&self) -> bool {
        self.goal.is_some() && self.stage.opening.director.is_none() && self.stage.path().starts_new_run()
    }

    /// Lists the differences between the step's text and the simulation on screen.
    pub fn mismatches(&self, player: &Player) -> Vec<String> {
        let mut mismatches = self.text.bound.mismatches.clone();
        if self.step().is_some() && !self.has_open_goal() {
            if self.stage.detour.is_forked(player) {
                mismatches.push("the run has other commands".to_owned());
            } else if !player.is_replaying()
                && !(self.stage.taken.start.time..=self.stage.taken.stop.time).contains(&player.now())
            {
                mismatches.push("the playhead is outside the step".to_owned());
            }
        }
        mismatches
    }

    /// Whether opening this step again would undo something that the learner did.
    pub fn has_own_moves(&self, player: &Player) -> bool {
        let has_tried = self.goal.as_ref().is_some_and(|goal| goal.page().has_acted || !goal.page().tries.is_empty());
        self.stage.detour.is_active(player) || has_tried || self.is_on_own_run()
    }

    pub(super) fn has_open_goal(&self) -> bool {
        self.goal.as_ref().is_some_and(|goal| !goal.page().is_over())
    }

    /// Applies an action of the learner, if the current step is a goal.
    pub(super) async fn take_turn(&mut self, player: &mut Player, turn: &Turn) -> Result<(), InputError> {
        let Some(goal) = &mut self.goal else { return Ok(()) };
        goal.take_turn(&mut self.stage, player, turn).await
    }

    /// Advances the current goal. If the goal ends, its explanation is filled with values from the run on screen.
    pub(super) async fn continue_goal(&mut self, player: &mut Player) {
        let Some(goal) = &mut self.goal else { return };
        goal.advance(&mut self.stage, player).await;
        if goal.page().is_over() && !self.stage.detour.is_forked(player) {
            board::reveal(player);
            self.bind_text(player, player.view()).await;
        }
    }

    /// Handles "Show me": plays the solution from the start, or skips to the result if it is already playing.
    pub(super) async fn show_solution(&mut self, player: &mut Player) {
        if self.goal.as_ref().is_some_and(|goal| goal.page().state == GoalState::Showing) {
            while self.has_open_goal()
                && let Some(end) = self.stage.taken.attempt.as_ref().map(|it| it.end)
            {
                player.pause();
                player.runs.go_in_slices(end, None).await;
                self.continue_goal(player).await;
            }
        } else if self.replay(player, self.stage.place, self.stage.detour.kept.clone(), false).await.is_ok()
            && let Some(goal) = &mut self.goal
        {
            goal.start_showing();
        }
        self.abandon_goal_run();
        self.settle_in_slices(player).await;
    }

    /// Tries every way to place the tiles on the goal's board. Returns how many placements solve the goal, and how many
    /// placements exist.
    pub fn count_placements(&self, player: &Player) -> Option<(u64, u64)> {
        board::count_placements(self.stage.written_goal()?, player)
    }

    /// Resets the simulation to the start of the goal.
    pub fn try_again(&mut self, player: &mut Player) {
        at_once(self.try_again_in_slices(player));
    }

    /// Like [`LessonRunner::try_again`], but yields regularly to keep the page responsive.
    pub async fn try_again_in_slices(&mut self, player: &mut Player) {
        self.abandon_goal_run();
        self.replay(player, self.stage.place, self.stage.detour.kept.clone(), false).await.ok();
    }

    /// Shows the hint, and highlights the control for the next action of the solution.
    pub fn hint(&mut self, player: &mut Player) {
        let Some(goal) = self.goal.as_mut().filter(|goal| !goal.page().is_over()) else { return };
        goal.show_hint(&self.stage, player);
        self.annotate(player);
    }

    /// Runs the command line that the learner has edited.
    pub fn run_line(&mut self, player: &mut Player, line: &str) {
        at_once(self.run_line_in_slices(player, line));
    }

    /// [`LessonRunner::run_line`] with pauses.
    pub async fn run_line_in_slices(&mut self, player: &mut Player, line: &str) {
        // The terminal prints the errors of a command line, so the result can be ignored.
        self.take_turn(player, &Turn::Type(line.to_owned())).await.ok();
        self.settle_in_slices(player).await;
    }
}
