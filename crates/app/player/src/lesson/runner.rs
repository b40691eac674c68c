//! The state of an open lesson, and everything that a user can do to it.

use std::collections::BTreeSet;
use std::rc::Rc;

use course::{Act, Answer, Lesson, Panel, Progress, Settings, Step};
use engine::timeline::TimedCommand;
use engine::{InputError, Moment, Scenario};
use slices::at_once;
use views::View;

use super::binding::{self, BoundText};
use super::goal::OpenGoal;
use super::needs::Deferred;
use super::opening::{Opening, Place};
use super::script::{self, Script, Taken};
use super::verdicts::{Verdict, Verdicts};
use crate::player::Player;
use crate::position::Position;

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

/// An open lesson. It drives a [`Player`] that its caller owns, and may replace that player's runs.
///
/// Its `async` methods have [pauses](slices). Do not display the runner or the player during one.
#[derive(Clone, Debug)]
pub struct LessonRunner {
    pub(super) opening: Opening,
    pub(super) place: Place,
    /// What the user has changed.
    pub(super) own: Settings,
    /// The part of that which the embedding page has set. It is no detour, and stays for the next step.
    pub(super) kept: Settings,
    pub(super) settings: Settings,
    pub(super) panels: BTreeSet<Panel>,
    pub(super) taken: Taken,
    /// The [`command_signature`] after the steps so far; `None` for a run that came from a link.
    pub(super) scripted: Option<Signature>,
    pub(super) bound: BoundText,
    /// The step's text for the lesson's own run, which stays during a detour.
    pub(super) lesson_text: Option<BoundText>,
    pub(super) goal: Option<OpenGoal>,
    /// The text's view, if the text was bound without it.
    pub(super) missing_view: Option<View>,
    /// What the user has asked for while the console was missing.
    pub(super) deferred: Option<Deferred>,
    /// The rehearsal was made without the console, which the act uses.
    pub(super) is_rehearsal_short: bool,
    /// The number of the terminal's last entry when the step began.
    pub(super) seen_entry: Option<u64>,
    pub(super) is_asking: bool,
    /// Going on to this step or question undid changes of the user.
    pub(super) has_undone: bool,
    /// The predictions that are not asked under the settings that the lesson was opened with.
    pub(super) unfit_questions: Vec<String>,
    /// The step has reached its result.
    pub(super) is_reported: bool,
    events: Vec<LessonEvent>,
}

impl LessonRunner {
    /// Opens a lesson, paused.
    ///
    /// # Errors
    /// An unknown act or step, settings that do not fit the scenario, or a [missing console](Opening::needs_console).
    pub fn open(opening: Opening) -> Result<(LessonRunner, Player), InputError> {
        at_once(LessonRunner::open_in_slices(opening))
    }

    /// [`LessonRunner::open`] with pauses.
    pub async fn open_in_slices(mut opening: Opening) -> Result<(LessonRunner, Player), InputError> {
        let place = opening.find(opening.act.as_deref(), opening.step.as_deref())?;
        if opening.lacks_console(place) {
            return Err(InputError::new("file.unreachable", "This step needs the terminal, which has not loaded."));
        }
        let (saved, given) = (opening.saved.take(), opening.settings.clone());
        let script = opening.script(place.0, &given)?;
        let is_solved = opening.is_solved || opening.step.as_ref().is_some_and(|id| opening.is_alias(id));
        let mut own = binding::without(&given, &script.written_settings(place.1), |own, written| own == written);
        if saved.is_some() && place.1.is_some_and(|step| script.act.steps[step].goal.is_some()) {
            // The settings of the link are moves toward the goal.
            own = Settings::default();
        }
        let (mut player, taken) = Script { own: &own, ..script }.replay(place.1, is_solved).await?;
        opening.settings = if saved.is_some() { Settings::default() } else { own.clone() };
        let mut runner = LessonRunner {
            kept: opening.settings.clone(),
            opening,
            place,
            settings: Settings::default(),
            own,
            panels: BTreeSet::new(),
            taken: taken.clone(),
            scripted: None,
            bound: BoundText::default(),
            lesson_text: None,
            goal: None,
            missing_view: None,
            deferred: None,
            is_rehearsal_short: false,
            seen_entry: None,
            is_asking: false,
            has_undone: false,
            unfit_questions: Vec::new(),
            is_reported: false,
            events: Vec::new(),
        };
        // A link records the view that was on screen. If that is the lesson's own, later steps keep theirs.
        let written = runner.written_view(&player);
        runner.opening.view.take_if(|view| *view == written && saved.is_some());
        runner.update_for_place(&mut player, taken, true).await;
        runner.set_the_scene(&mut player).await;
        if let Some((commands, moment)) = saved {
            runner.restore(&mut player, &given, &commands, moment)?;
        }
        runner.settle_in_slices(&mut player).await;
        Ok((runner, player))
    }

    /// Continues with the run of a link. It is the step's own run if it has the same settings and commands.
    fn restore(
        &mut self,
        player: &mut Player,
        settings: &Settings,
        commands: &[TimedCommand],
        at: Moment,
    ) -> Result<(), InputError> {
        let brief = |commands: &[TimedCommand]| -> Vec<_> {
            commands.iter().map(|timed| (timed.moment.time, Rc::clone(&timed.command))).collect()
        };
        if *settings != self.settings || brief(commands) != brief(player.timeline(0).commands()) {
            player.replace_with_replay(script::new_player(self.scenario(), settings, commands)?);
            (self.settings, self.scripted) = (settings.clone(), None);
        }
        if at == Moment::default() {
            player.to_start()
        } else {
            player.runs.go(Position::at(at))
        }
        if self.scripted.is_none() {
            self.adopt_attempt(player);
        }
        Ok(())
    }

    /// Presses the step's button: shows a goal's solution, skips to a result, asks a prediction, or takes the next step.
    pub fn advance(&mut self, player: &mut Player) {
        at_once(self.advance_in_slices(player));
    }

    /// Takes the next step on copies, so that its runs and its prediction are known when the button is pressed.
    pub async fn prepare_next(mut self, mut player: Player) {
        if self.has_open_goal() {
            return;
        }
        self.is_asking = true;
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
        let Some(next) = self.next_place() else { return };
        let (was_asking, was_goal) = (self.is_asking, self.goal.is_some());
        let has_undone = self.return_to_lesson(player).await;
        match self.open_question() {
            Some(_) if !was_asking => return (self.is_asking, self.has_undone) = (true, has_undone),
            Some(id) => self.answer_in_slices(player, &id, None).await,
            None => {}
        }
        if self.opening.lacks_part(next) {
            return self.deferred = Some(Deferred::Advance);
        }
        match next {
            (act, Some(index)) if act == self.place.0 => self.take_step(player, index, was_goal).await,
            _ => self.enter_act(player, next, false).await,
        }
        self.has_undone = has_undone;
    }

    /// Starts the next step of the act.
    async fn take_step(&mut self, player: &mut Player, index: usize, follows_goal: bool) {
        let next = (self.place.0, Some(index));
        let action = self.act().steps[index].action.clone().unwrap_or_default();
        if let Some(written) = &action.settings {
            // The step shows its change against the lesson's run, even if the page has made that change already.
            self.kept = binding::without(&self.kept, written, |_, _| true);
            if self.kept != self.own {
                self.replay_to(player, self.place, self.kept.clone()).await.ok();
            }
        }
        let Ok(script) = self.opening.script(next.0, &self.own) else { return };
        let begins_bar = script::begins_bar(&self.act().steps[index], player.now());
        let before = if begins_bar { Vec::new() } else { script.bar(self.place.1, &self.taken) };
        let mut taken = Taken { before, ..script.take(index, player).await };
        (self.place, self.lesson_text, self.is_reported) = (next, None, false);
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
        if !self.is_forked(player) && !self.has_open_goal() {
            player.pause();
            player.runs.go(self.taken.stop);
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
        match self.previous_place() {
            _ if self.is_asking => self.is_asking = false,
            Some(place) if place.0 != self.place.0 => self.enter_act(player, place, true).await,
            Some(place) => drop(self.replay_to(player, place, self.kept.clone()).await),
            None => {}
        }
    }

    /// Drops the user's own settings and commands, and returns to the end of the step.
    pub fn reset(&mut self, player: &mut Player) {
        if !self.act().steps.is_empty() {
            self.opening.settings = Settings::default();
        }
        self.kept = self.opening.settings.clone();
        at_once(self.replay(player, self.place, self.kept.clone(), !self.has_open_goal())).ok();
    }

    /// The play button: pauses, resumes the step, or plays it again. Without steps it plays the run.
    pub fn toggle_play(&mut self, player: &mut Player) {
        let Taken { start, stop, .. } = self.taken;
        let plays_on = self.step().is_none() || self.opening.plays_past_steps;
        if player.is_playing() {
            player.pause();
        } else if self.goal.is_some() && !plays_on {
            self.play_turn(player);
        } else if plays_on && player.runs.has_reached(stop) || self.is_forked(player) {
            // A sandbox has no start to go back to: what lies before its first picture only sets the scene.
            if !player.play() && self.opening.sandbox.is_none() {
                player.to_start();
                player.play();
            }
        } else if !player.runs.has_reached(stop) {
            player.play_to(stop);
        } else if start == stop || self.place.1.is_some_and(|step| self.script().sets_scene(step)) {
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
        self.opening.find(Some(id), None).map(|place| at_once(self.enter_act(player, place, false)))
    }

    /// Goes to the end of a step, by its id.
    ///
    /// # Errors
    /// If there is no such step.
    pub fn open_step(&mut self, player: &mut Player, id: &str) -> Result<(), InputError> {
        self.opening.find(None, Some(id)).map(|place| at_once(self.enter_act(player, place, self.opening.is_alias(id))))
    }

    /// Answers a prediction, or skips it with `None`. The next press of the button takes its step.
    pub fn answer(&mut self, player: &mut Player, id: &str, answer: Option<Answer>) {
        at_once(self.answer_in_slices(player, id, answer));
    }

    /// [`LessonRunner::answer`] with pauses.
    pub async fn answer_in_slices(&mut self, player: &mut Player, id: &str, answer: Option<Answer>) {
        let lesson = Rc::clone(&self.opening.lesson);
        let Some(prediction) = lesson.prediction(id) else { return };
        if self.is_asking && self.is_on_detour(player) {
            self.return_to_lesson(player).await;
        }
        let act = prediction.act.as_deref().and_then(|act| lesson.act(act)).unwrap_or(self.act());
        let settings = if act.id == self.act().id { self.settings.clone() } else { act.settings.clone() };
        let Some(scenario) = self.opening.scenarios.get(&act.scenario).cloned() else { return };
        let Opening { verdicts, simulated, .. } = &mut self.opening;
        let verdict = verdicts.compute_once(&lesson.slug, prediction, (&scenario, &settings), simulated).await;
        if let Some(answer) = &answer {
            self.opening.progress.answer(&lesson.slug, id, answer.clone());
        }
        self.events.push(LessonEvent::Predicted { id: id.to_owned(), answer, verdict });
        self.is_asking = false;
        player.set_hides_future(self.has_question_ahead());
    }

    /// Notices that the step has reached its end. Call it after the player has moved.
    pub fn sync(&mut self, player: &Player) {
        let Some(step) = self.step().filter(|_| !self.is_reported && self.has_ended(player)) else { return };
        let (act, ids) = (self.act().id.clone(), [&step.aliases[..], std::slice::from_ref(&step.id)].concat());
        self.is_reported = true;
        // A page may be waiting for one of the steps that this one has replaced.
        for step in ids {
            self.opening.progress.complete(&self.opening.lesson.slug, &step);
            self.events.push(LessonEvent::StepCompleted { act: act.clone(), step });
        }
        if self.place.1 == self.act().steps.len().checked_sub(1) {
            self.events.push(LessonEvent::ActCompleted { act });
        }
    }

    /// Whether the step has reached its result.
    pub(super) fn has_ended(&self, player: &Player) -> bool {
        let stop = self.taken.stop;
        !self.has_open_goal() && player.runs.has_reached(stop) && !player.transport.is_playing_to(stop)
    }

    /// Whether [`LessonRunner::settle`] would change the player.
    pub fn is_unsettled(&self, player: &Player) -> bool {
        let annotations = self.annotations(player);
        self.is_goal_due(player) || self.has_typed_next_step(player) || *player.viewport().annotations() != annotations
    }

    /// Reacts to where the player has got to: judges a goal, continues "Show me", and shows or hides the callout.
    pub fn settle(&mut self, player: &mut Player) {
        at_once(self.settle_in_slices(player));
    }

    /// [`LessonRunner::settle`] with pauses.
    pub async fn settle_in_slices(&mut self, player: &mut Player) {
        if self.has_typed_next_step(player) {
            self.seen_entry = last_entry(player);
            self.take_by_hand(player);
            self.has_undone = false;
        }
        while self.is_goal_due(player) {
            self.continue_goal(player).await;
        }
        self.sync(player);
        self.annotate(player);
    }

    /// What has happened since the last call.
    pub fn take_events(&mut self) -> Vec<LessonEvent> {
        std::mem::take(&mut self.events)
    }

    /// Forgets the progress and the answers of this lesson, and starts it again.
    pub fn forget(&mut self, player: &mut Player) {
        self.opening.progress.lessons.remove(&self.opening.lesson.slug);
        self.is_reported = false;
        self.opening.verdicts.forget(&self.opening.lesson.slug);
        at_once(self.enter_act(
            player,
            self.opening.first_place(if self.opening.only_act { self.place.0 } else { 0 }),
            false,
        ));
    }

    /// The settings that the lesson was opened with carry over to another act if they fit it.
    pub(super) async fn enter_act(&mut self, player: &mut Player, place: Place, is_solved: bool) {
        if self.opening.lacks_part(place) {
            return self.deferred = Some(Deferred::Enter(place, is_solved));
        }
        for settings in [self.opening.settings.clone(), Settings::default()] {
            self.kept = settings.clone();
            match self.replay(player, place, settings, is_solved).await {
                Ok(()) => break,
                Err(error) => self.taken.refused = Some(error),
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
        self.replay(player, place, own, true).await
    }

    /// The same, but a goal is left open unless `is_solved`.
    pub(super) async fn replay(
        &mut self,
        player: &mut Player,
        place: Place,
        own: Settings,
        is_solved: bool,
    ) -> Result<(), InputError> {
        let (fresh, taken) = self.opening.script(place.0, &own)?.replay(place.1, is_solved).await?;
        let baseline = fresh.viewport().baseline();
        player.replace_with_replay(fresh);
        player.viewport().set_baseline(baseline);
        if place != self.place {
            (self.lesson_text, self.is_reported) = (None, false);
        }
        (self.place, self.own) = (place, own);
        self.update_for_place(player, taken, true).await;
        Ok(())
    }

    /// Sets everything that follows from the place.
    async fn update_for_place(&mut self, player: &mut Player, taken: Taken, is_new_bar: bool) {
        let Ok(script) = self.opening.script(self.place.0, &self.own) else { return };
        if is_new_bar || !player.viewport().has_rehearsal() || (self.is_rehearsal_short && script.has_console) {
            let rehearsal = script.rehearse(self.place.1, &taken, player).await;
            player.viewport().set_rehearsal(rehearsal);
            self.is_rehearsal_short = !script.has_console && script.act.steps.iter().any(script::uses_console);
        }
        self.settings = taken.attempt.as_ref().map_or_else(|| script.settings(self.place.1), |it| it.settings.clone());
        self.panels = script.panels(self.place.1);
        (self.taken, self.scripted) = (taken, Some(command_signature(player)));
        (self.is_asking, self.has_undone, self.deferred) = (false, false, None);
        self.seen_entry = last_entry(player);
        self.unfit_questions = self.find_unfit_questions();
        player.set_subject(self.subject(player.subject()));
        player.set_hides_future(self.has_question_ahead());
        player.set_view(self.opening.view.unwrap_or(self.written_view(player)));
        self.goal = self.entered_goal(player).await;
        self.bind_text(player, player.view()).await;
        self.sync(player);
        self.annotate(player);
    }

    /// The open act under the user's settings.
    pub(super) fn script(&self) -> Script<'_> {
        self.opening.script(self.place.0, &self.own).expect("the open act has its scenario")
    }

    /// Whether the run has commands that are not the lesson's.
    pub(super) fn is_forked(&self, player: &Player) -> bool {
        self.scripted != Some(command_signature(player))
    }

    /// The open lesson.
    pub fn lesson(&self) -> &Rc<Lesson> {
        &self.opening.lesson
    }

    /// The open act.
    pub fn act(&self) -> &Act {
        &self.opening.lesson.acts[self.place.0]
    }

    /// The step that is shown; `None` on an introduction.
    pub fn step(&self) -> Option<&Step> {
        self.act().steps.get(self.place.1?)
    }

    /// The act's scenario, without settings.
    pub fn scenario(&self) -> &Scenario {
        &self.opening.scenarios[&self.act().scenario]
    }

    /// The settings in force.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The panels that the act and its steps so far have opened.
    pub fn panels(&self) -> &BTreeSet<Panel> {
        &self.panels
    }

    /// Completed steps and given answers, of all lessons.
    pub fn progress(&self) -> &Progress {
        &self.opening.progress
    }

    /// The correct answers to predictions, for all lessons.
    pub fn verdicts(&self) -> &Verdicts {
        &self.opening.verdicts
    }
}

/// The number of commands and the time of the last, which the user may have dragged.
pub(super) type Signature = (usize, Option<engine::Time>);

pub(super) fn command_signature(player: &Player) -> Signature {
    let commands = player.timeline(0).commands();
    (commands.len(), commands.last().map(|last| last.moment.time))
}

pub(super) fn last_entry(player: &Player) -> Option<u64> {
    player.terminal.transcript().last().map(|entry| entry.number)
}
