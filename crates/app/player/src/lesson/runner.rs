//! The state of an open lesson, and everything that a user can do to it.

mod open;

use std::collections::BTreeSet;
use std::rc::Rc;

use course::{Act, Answer, Lesson, Panel, Progress, Settings, Step};
use engine::{InputError, Scenario};
use messages::Language;
use slices::at_once;
use views::View;

use super::asking::Questions;
use super::card::GoalState;
use super::detour::Transition;
use super::goal::OpenGoal;
use super::journal::Journal;
use super::opening::Opening;
use super::place::Place;
use super::script::{self, Taken};
use super::stage::ActState;
use super::text::StepText;
use super::verdicts::{Verdict, Verdicts};
use crate::player::Player;

/// Progress that a page saves or reports. Acts, steps and predictions are given by id.
#[derive(Clone, Debug, PartialEq)]
pub enum LessonEvent {
    /// A step was played to its end.
    StepCompleted { act: String, step: String },
    /// The last step of an act was played to its end.
    ActCompleted { act: String },
    /// A prediction was answered or skipped.
    Predicted {
        id: String,
        /// `None` if it was skipped.
        answer: Option<Answer>,
        /// The correct answer.
        verdict: Verdict,
    },
}

/// A move that waits for the console, or for the view of a goal.
#[derive(Clone, Copy, Debug)]
pub(super) enum Deferred {
    /// The step's button was pressed.
    Advance,
    /// A place was asked for, with its goal solved or open.
    Enter(Place, bool),
}

/// An open lesson. It drives a [`Player`] that its caller owns, and may replace that player's runs.
///
/// Its `async` methods have [pauses](slices). Do not display the runner or the player during one.
#[derive(Clone, Debug)]
pub struct LessonRunner {
    pub(super) stage: ActState,
    pub(super) goal: Option<OpenGoal>,
    pub(super) questions: Questions,
    pub(super) text: StepText,
    panels: BTreeSet<Panel>,
    /// What the user has asked for while the console was missing.
    pub(super) deferred: Option<Deferred>,
    /// The rehearsal was made without the console, which the act uses.
    pub(super) is_rehearsal_short: bool,
    /// The step has reached its result.
    pub(super) is_reported: bool,
    pub(super) has_card: bool,
    events: Vec<LessonEvent>,
}

impl LessonRunner {
    /// Presses the step's button: shows a goal's solution, skips to a result, asks a prediction or takes the next step.
    pub fn advance(&mut self, player: &mut Player) {
        at_once(self.advance_in_slices(player));
    }

    /// Takes the next step on copies, so that its runs and its prediction are known when the button is pressed.
    pub async fn prepare_next(mut self, mut player: Player) {
        if self.has_open_goal() {
            return;
        }
        self.questions.is_asking = true;
        self.advance_in_slices(&mut player).await;
        player.prepare().await;
    }

    /// [`LessonRunner::advance`] with pauses.
    pub async fn advance_in_slices(&mut self, player: &mut Player) {
        if self.has_open_goal() {
            return self.show_solution(player).await;
        } else if self.is_watching(player) {
            return self.skip_to_result(player);
        }

        // The next step starts from the lesson's run, so the learner's changes may have to be undone.
        let Some(next) = self.stage.path().next() else { return };
        let was_asking = self.questions.is_asking;
        let was_goal = self.goal.is_some();
        if !was_asking {
            self.text.remember(self.stage.place);
        }
        // A question about a new run leaves the learner's solution on screen.
        let will_ask = !was_asking && self.questions.next(&self.stage).is_some();
        let keeps_solution = will_ask && self.ends_run_with_goal() && self.own_solution(player).is_some();
        let transition = if keeps_solution { Transition::Unchanged } else { self.return_to_lesson(player).await };

        // The first press asks the next step's question, and a second press skips it.
        match self.questions.next(&self.stage) {
            Some(_) if !was_asking => {
                self.questions.is_asking = true;
                self.stage.detour.transition = transition;
                self.frame(player);
                return;
            }
            Some(id) => self.answer_in_slices(player, &id, None).await,
            None => {}
        }

        // Take the step, unless it has to wait for the console or a view to load.
        if self.stage.opening.lacks_part(next) {
            return self.deferred = Some(Deferred::Advance);
        }
        match next {
            Place { act, step: Some(index) } if act == self.stage.place.act => {
                self.take_step(player, index, was_goal).await;
                self.revisit_goal(player).await;
            }
            _ => self.enter_act(player, next, false).await,
        }
        self.stage.detour.transition = transition;
    }

    /// Starts the next step of the act.
    pub(super) async fn take_step(&mut self, player: &mut Player, index: usize, follows_goal: bool) {
        let next = Place { step: Some(index), ..self.stage.place };
        let action = self.act().steps[index].action.clone().unwrap_or_default();
        if let Some(written) = &action.settings {
            // The step shows its change against the lesson's run, even if the page has made that change already.
            self.stage.detour.yield_to(written);
            if self.stage.detour.has_changed_settings() {
                self.replay_to(player, self.stage.place, self.stage.detour.kept.clone()).await.ok();
            }
        }
        let Ok(script) = self.stage.opening.script(next.act, &self.stage.detour.own) else { return };
        let begins_bar = script::begins_bar(&self.act().steps[index], player.now());
        let before = if begins_bar { Vec::new() } else { script.bar(self.stage.place.step, &self.stage.taken) };
        let mut taken = Taken { before, ..script.take(index, player).await };
        self.stage.place = next;
        self.text.leave_step();
        self.is_reported = false;
        // The step is simulated once, here. Its copies and the playback then find checkpoints.
        script.finish(&mut taken, player).await;
        script.open_goal(index, &mut taken);
        player.runs.go_in_slices(if action.instant { taken.stop } else { taken.start }, None).await;
        if !action.instant && taken.start != taken.stop {
            player.play_to(taken.stop);
        }
        let is_new_bar = begins_bar || follows_goal || taken.attempt.is_some();
        self.update_for_place(player, taken, is_new_bar).await;
    }

    /// Jumps to the end of the step, unless the user has changed its run.
    pub fn skip_to_result(&mut self, player: &mut Player) {
        if !self.stage.detour.is_forked(player) && !self.has_open_goal() {
            player.pause();
            player.runs.go(self.stage.taken.stop);
            self.sync(player);
            self.annotate(player);
        }
    }

    /// Goes to the end of the step before.
    pub fn back(&mut self, player: &mut Player) {
        at_once(self.back_in_slices(player));
    }

    /// [`LessonRunner::back`] with pauses.
    pub async fn back_in_slices(&mut self, player: &mut Player) {
        self.deferred = None;
        match self.stage.path().previous() {
            _ if self.questions.is_asking => {
                self.questions.is_asking = false;
                self.frame(player);
                self.revisit_goal(player).await;
            }
            Some(place) if place.act != self.stage.place.act => self.enter_act(player, place, true).await,
            Some(place) => {
                self.replay_to(player, place, self.stage.detour.kept.clone()).await.ok();
                self.revisit_goal(player).await;
            }
            None => {}
        }
    }

    /// Drops the user's own settings and commands, and returns to the end of the step.
    pub fn reset(&mut self, player: &mut Player) {
        at_once(self.reset_in_slices(player));
    }

    /// [`LessonRunner::reset`] with pauses.
    pub async fn reset_in_slices(&mut self, player: &mut Player) {
        // The learner returns to their own solution, unless that is the run which the text does not describe.
        let has_changed_since = self.stage.detour.is_forked(player);
        let keeps_solution =
            self.goal_state() == Some(GoalState::Met) && (has_changed_since || self.mismatches(player).is_empty());
        self.abandon_goal_run();
        if !self.act().steps.is_empty() {
            self.stage.opening.settings = Settings::default();
        }
        self.stage.detour.kept = self.stage.opening.settings.clone();
        self.replay(player, self.stage.place, self.stage.detour.kept.clone(), !self.has_open_goal()).await.ok();
        if keeps_solution {
            self.revisit_goal(player).await;
        }
    }

    /// The play button: pauses, resumes the step, or plays it again. Without steps it plays the run.
    pub fn toggle_play(&mut self, player: &mut Player) {
        let Taken { start, stop, .. } = self.stage.taken;
        let plays_on = self.step().is_none() || self.stage.opening.plays_past_steps;
        if player.is_playing() {
            player.pause();
        } else if !plays_on && let Some(goal) = &mut self.goal {
            goal.play_turn(&mut self.stage, player);
            self.remember_goal_run(player);
        } else if plays_on && player.runs.has_reached(stop) || self.stage.detour.is_forked(player) {
            // A sandbox has no start to go back to: what lies before its first picture only sets the scene.
            if !player.play() && self.stage.opening.sandbox.is_none() {
                player.to_start();
                player.play();
            }
        } else if !player.runs.has_reached(stop) {
            player.play_to(stop);
        } else if start == stop || self.stage.place.step.is_some_and(|step| self.stage.script().sets_scene(step)) {
            self.advance(player);
        } else {
            player.runs.go(start);
            player.play_to(stop);
        }
    }

    /// Opens an act by its id.
    ///
    /// # Errors
    /// If there is no such act.
    pub fn open_act(&mut self, player: &mut Player, id: &str) -> Result<(), InputError> {
        at_once(self.open_act_in_slices(player, id))
    }

    /// [`LessonRunner::open_act`] with pauses.
    ///
    /// # Errors
    /// If there is no such act. This is known before the first pause.
    pub async fn open_act_in_slices(&mut self, player: &mut Player, id: &str) -> Result<(), InputError> {
        let place = self.stage.opening.find(Some(id), None)?;
        self.enter_act(player, place, false).await;
        Ok(())
    }

    /// Goes to the end of a step, by its id.
    ///
    /// # Errors
    /// If there is no such step.
    pub fn open_step(&mut self, player: &mut Player, id: &str) -> Result<(), InputError> {
        let place = self.stage.opening.find(None, Some(id))?;
        at_once(self.enter_act(player, place, self.stage.opening.is_alias(id)));
        Ok(())
    }

    /// Answers a prediction, or skips it with `None`. The next press of the button takes its step.
    pub fn answer(&mut self, player: &mut Player, id: &str, answer: Option<Answer>) {
        at_once(self.answer_in_slices(player, id, answer));
    }

    /// [`LessonRunner::answer`] with pauses.
    pub async fn answer_in_slices(&mut self, player: &mut Player, id: &str, answer: Option<Answer>) {
        let lesson = Rc::clone(&self.stage.opening.lesson);
        let Some(prediction) = lesson.prediction(id) else { return };
        if self.questions.is_asking && (self.stage.detour.is_active(player) || self.ends_run_with_goal()) {
            self.return_to_lesson(player).await;
        }
        let settings = self.stage.settings.clone();
        let Some(scenario) = self.stage.opening.scenarios.get(&self.act().scenario).cloned() else { return };
        let Opening { verdicts, simulated, .. } = &mut self.stage.opening;
        let verdict = verdicts.compute_once(&lesson.slug, prediction, (&scenario, &settings), simulated).await;
        if let Some(answer) = &answer {
            self.stage.opening.progress.answer(&lesson.slug, id, answer.clone());
        }
        self.events.push(LessonEvent::Predicted { id: id.to_owned(), answer, verdict });
        self.questions.is_asking = false;
        player.set_hides_future(self.questions.has_any_ahead(&self.stage));
    }

    /// Notices that the step has reached its end. Call it after the player has moved.
    pub fn sync(&mut self, player: &Player) {
        let Some(step) = self.step() else { return };
        if self.is_reported || !self.has_ended(player) {
            return;
        }
        let act = self.act().id.clone();
        let ids = [&step.aliases[..], std::slice::from_ref(&step.id)].concat();
        self.is_reported = true;
        // A page may be waiting for one of the steps that this one has replaced.
        for step in ids {
            self.stage.opening.progress.complete(&self.stage.opening.lesson.slug, &step);
            self.events.push(LessonEvent::StepCompleted { act: act.clone(), step });
        }
        if self.stage.place.step == self.act().steps.len().checked_sub(1) {
            self.events.push(LessonEvent::ActCompleted { act });
        }
    }

    /// Whether the step has reached its result.
    pub(super) fn has_ended(&self, player: &Player) -> bool {
        let stop = self.stage.taken.stop;
        !self.has_open_goal() && player.runs.has_reached(stop) && !player.transport.is_playing_to(stop)
    }

    /// Whether [`LessonRunner::settle`] would change the player.
    pub fn is_unsettled(&self, player: &Player) -> bool {
        let annotations = self.annotations(player);
        self.goal
            .as_ref()
            .is_some_and(|goal| goal.is_due(&self.stage, player) || goal.picture_language != player.language())
            || self.has_typed_next_step(player)
            || *player.viewport().annotations() != annotations
    }

    /// Reacts to where the player has got to: judges a goal, continues "Show me", and shows or hides the callout.
    pub fn settle(&mut self, player: &mut Player) {
        at_once(self.settle_in_slices(player));
    }

    /// [`LessonRunner::settle`] with pauses.
    pub async fn settle_in_slices(&mut self, player: &mut Player) {
        if self.has_typed_next_step(player) {
            self.stage.detour.accept_typed_line(player);
            at_once(self.take_by_hand(player));
            self.stage.detour.transition = Transition::Unchanged;
        }
        if let Some(goal) = &mut self.goal {
            goal.follow_language(&self.stage, player).await;
        }
        while self.is_goal_due(player) {
            self.continue_goal(player).await;
        }
        self.remember_goal_run(player);
        self.sync(player);
        self.annotate(player);
    }

    /// What has happened since the last call.
    pub fn take_events(&mut self) -> Vec<LessonEvent> {
        std::mem::take(&mut self.events)
    }

    /// Forgets the progress and the answers of this lesson, and starts it again.
    pub fn forget(&mut self, player: &mut Player) {
        at_once(self.forget_in_slices(player));
    }

    /// [`LessonRunner::forget`] with pauses.
    pub async fn forget_in_slices(&mut self, player: &mut Player) {
        self.stage.opening.progress.lessons.remove(&self.stage.opening.lesson.slug);
        self.is_reported = false;
        self.stage.opening.verdicts.forget(&self.stage.opening.lesson.slug);
        let act = if self.stage.opening.only_act { self.stage.place.act } else { 0 };
        self.stage.opening.journal = Journal::default();
        self.enter_act(player, self.stage.opening.first_place(act), false).await;
    }

    /// The settings that the lesson was opened with carry over to another act if they fit it.
    pub(super) async fn enter_act(&mut self, player: &mut Player, place: Place, is_solved: bool) {
        if self.stage.opening.lacks_part(place) {
            return self.deferred = Some(Deferred::Enter(place, is_solved));
        }
        for settings in [self.stage.opening.settings.clone(), Settings::default()] {
            self.stage.detour.kept = settings.clone();
            match self.replay(player, place, settings, is_solved).await {
                Ok(()) => return self.revisit_goal(player).await,
                Err(error) => self.stage.taken.refused = Some(error),
            }
        }
    }

    /// Goes to the result of a step at once.
    pub(super) async fn replay_to(
        &mut self,
        player: &mut Player,
        place: Place,
        own: Settings,
    ) -> Result<(), InputError> {
        // Unboxed, its copies in the callers' frames overflow the stack of a development build.
        Box::pin(self.replay(player, place, own, true)).await
    }

    /// The same, but a goal is left open unless `is_solved`.
    pub(super) async fn replay(
        &mut self,
        player: &mut Player,
        place: Place,
        own: Settings,
        is_solved: bool,
    ) -> Result<(), InputError> {
        self.stage.opening.drop_later_solutions(place, is_solved);
        let (fresh, taken) = self.stage.opening.script(place.act, &own)?.replay(place.step, is_solved).await?;
        let baseline = fresh.viewport().baseline();
        player.replace_with_replay(fresh);
        player.viewport().set_baseline(baseline);
        if place != self.stage.place {
            self.text.leave_step();
            self.is_reported = false;
        }
        self.stage.place = place;
        self.stage.detour.own = own;
        self.update_for_place(player, taken, true).await;
        Ok(())
    }

    /// Sets everything that follows from the place.
    async fn update_for_place(&mut self, player: &mut Player, taken: Taken, is_new_bar: bool) {
        let Ok(script) = self.stage.opening.script(self.stage.place.act, &self.stage.detour.own) else { return };
        // Steps on one time bar share a rehearsal, unless it is incomplete and the console has loaded since.
        if is_new_bar || !player.viewport().has_rehearsal() || (self.is_rehearsal_short && script.has_console) {
            let rehearsal = script.rehearse(self.stage.place.step, &taken, player).await;
            player.viewport().set_rehearsal(rehearsal);
            self.is_rehearsal_short = !script.has_console && script.act.steps.iter().any(script::uses_console);
        }

        // Replace the state of the previous step.
        self.stage.settings =
            taken.attempt.as_ref().map_or_else(|| script.settings(self.stage.place.step), |it| it.settings.clone());
        self.panels = script.panels(self.stage.place.step);
        self.stage.taken = taken;
        self.stage.detour.begin_step(player);
        player.dismiss_previous_result();
        self.deferred = None;
        self.questions = Questions::new(&self.stage);

        // Draw the step as it is written. The view that the lesson was opened in cannot replace a board.
        player.set_subject(self.stage.subject(player.subject()));
        player.set_hides_future(self.questions.has_any_ahead(&self.stage));
        let written = self.stage.written_view(player);
        let chosen = if written == View::Board { None } else { self.stage.opening.view };
        player.turn_to_view(chosen.unwrap_or(written));
        self.frame(player);

        // The goal and the text come last, because they depend on the view and its subject.
        let step = self.step().map(|step| step.id.clone()).unwrap_or_default();
        self.stage.opening.journal.enter(&step);
        // The next goal looks for the switches that the last one has taken out of the picture.
        if self.goal.take().is_some() {
            self.annotate(player);
        }
        self.goal = OpenGoal::enter(&self.stage, player).await;
        self.bind_text(player, player.view()).await;
        self.sync(player);
        self.annotate(player);
    }

    /// Shows a view, and binds the step's text again.
    pub(super) async fn bind_text(&mut self, player: &mut Player, shown: View) {
        player.set_view(shown);
        self.text.bind(&self.stage, self.goal.as_ref().map(OpenGoal::page), player).await;
    }

    /// Returns the language of the text that the runner adds to the lesson's own.
    pub fn language(&self) -> Language {
        self.stage.language()
    }

    /// Changes that language. The player has [its own](Player::set_language).
    pub fn set_language(&mut self, language: Language) {
        self.stage.opening.language = Some(language);
    }

    /// The open lesson.
    pub fn lesson(&self) -> &Rc<Lesson> {
        self.stage.lesson()
    }

    /// The open act.
    pub fn act(&self) -> &Act {
        self.stage.act()
    }

    /// The step that is shown; `None` on an introduction.
    pub fn step(&self) -> Option<&Step> {
        self.stage.step()
    }

    /// The act's scenario, without settings.
    pub fn scenario(&self) -> &Scenario {
        self.stage.scenario()
    }

    /// The settings in force.
    pub fn settings(&self) -> &Settings {
        &self.stage.settings
    }

    /// The panels that the act and its steps so far have opened.
    pub fn panels(&self) -> &BTreeSet<Panel> {
        &self.panels
    }

    /// Completed steps and given answers, of all lessons.
    pub fn progress(&self) -> &Progress {
        &self.stage.opening.progress
    }

    /// The correct answers to predictions, for all lessons.
    pub fn verdicts(&self) -> &Verdicts {
        &self.stage.opening.verdicts
    }

    /// The questions that the lesson no longer asks.
    pub fn former_questions(&self) -> &[course::former_progress::FormerQuestion] {
        &self.stage.opening.former_questions
    }
}
