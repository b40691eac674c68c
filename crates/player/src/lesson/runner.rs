//! The state of an open lesson, and everything that a user can do to it.

use std::collections::BTreeSet;
use std::rc::Rc;

use course::slices::{at_once, pause};
use course::{Act, Answer, Control, Lesson, Panel, Progress, Settings, Step};
use engine::timeline::TimedCommand;
use engine::{InputError, Moment, Scenario};
use picture::Action;
use views::View;

use super::binding::{self, BoundText, Sources};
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
/// Its `async` methods have [pauses](course::slices). Do not display the runner or the player during one.
#[derive(Clone, Debug)]
pub struct LessonRunner {
    pub(super) opening: Opening,
    pub(super) place: Place,
    /// What the user has changed.
    pub(super) own: Settings,
    pub(super) settings: Settings,
    pub(super) panels: BTreeSet<Panel>,
    pub(super) taken: Taken,
    /// The [`command_signature`] after the steps so far; `None` for a run that came from a link.
    pub(super) scripted: Option<(usize, Option<engine::Time>)>,
    pub(super) bound: BoundText,
    /// The label of the next step's button, bound like the text.
    pub(super) next_label: String,
    /// The text's view, if the text was bound without it.
    pub(super) missing_view: Option<View>,
    /// What the user has asked for while the console was missing.
    pub(super) deferred: Option<Deferred>,
    /// The rehearsal was made without the console, which the act uses.
    pub(super) is_rehearsal_short: bool,
    pub(super) is_asking: bool,
    /// Asking the question undid changes of the user.
    pub(super) has_undone: bool,
    /// The predictions that are not asked under the settings that the lesson was opened with.
    pub(super) unfit_questions: Vec<String>,
    is_reported: bool,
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
        let own = binding::without(&given, &script.written_settings(place.1), |own, written| own == written);
        let (mut player, taken) = Script { own: &own, ..script }.replay(place.1).await?;
        opening.settings = if saved.is_some() { Settings::default() } else { own.clone() };
        let mut runner = LessonRunner {
            opening,
            place,
            settings: Settings::default(),
            own,
            panels: BTreeSet::new(),
            taken: taken.clone(),
            scripted: None,
            bound: BoundText::default(),
            next_label: String::new(),
            missing_view: None,
            deferred: None,
            is_rehearsal_short: false,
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
        runner.sync(&player);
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
        Ok(())
    }

    /// Presses the step's button: asks the next prediction, or takes the next step.
    pub fn advance(&mut self, player: &mut Player) {
        at_once(self.advance_in_slices(player));
    }

    /// Takes the next step on copies, so that its runs and its prediction are known when the button is pressed.
    pub async fn prepare_next(mut self, mut player: Player) {
        self.is_asking = true;
        self.advance_in_slices(&mut player).await;
        player.prepare().await;
    }

    /// [`LessonRunner::advance`] with pauses.
    pub async fn advance_in_slices(&mut self, player: &mut Player) {
        let Some(next) = self.next_place() else { return };
        let is_forked = self.is_forked(player);
        if !is_forked && (self.step().is_some() || !player.runs.has_reached(self.taken.stop)) {
            player.pause();
            player.runs.go_in_slices(self.taken.stop, None).await;
            self.sync(player);
        }
        match self.open_question() {
            Some(id) if !self.is_asking => {
                self.has_undone = self.return_to_question(player, &id).await;
                return self.is_asking = true;
            }
            Some(id) => self.answer_in_slices(player, &id, None).await,
            None => {}
        }
        if self.opening.lacks_console(next) {
            return self.deferred = Some(Deferred::Advance);
        }
        let (true, Some(index)) = (next.0 == self.place.0, next.1) else { return self.enter_act(player, next).await };
        // The next text is about the lesson's run, not about one that the user has changed by commands.
        if is_forked {
            self.replay_to(player, self.place, self.own.clone()).await.ok();
        }
        let action = self.act().steps[index].action.clone().unwrap_or_default();
        if let Some(written) = &action.settings {
            // The step shows its change against the lesson's run, even if the user has made that change already.
            let own = binding::without(&self.own, written, |_, _| true);
            if own != self.own {
                self.replay_to(player, self.place, own).await.ok();
            }
        }
        let Ok(script) = self.opening.script(next.0, &self.own) else { return };
        let begins_bar = script::begins_bar(&self.act().steps[index], player.now());
        let before = if begins_bar { Vec::new() } else { script.bar(self.place.1, &self.taken) };
        let mut taken = Taken { before, ..script.take(index, player).await };
        self.place = next;
        // The step is simulated once, here. Its copies and the playback then find checkpoints.
        script.finish(&mut taken, player).await;
        player.runs.go_in_slices(if action.instant { taken.stop } else { taken.start }, None).await;
        if !action.instant && taken.start != taken.stop {
            player.play_to(taken.stop);
        }
        self.update_for_place(player, taken, begins_bar).await;
        self.sync(player);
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
            Some(place) if place.0 != self.place.0 => self.enter_act(player, place).await,
            Some(place) => drop(self.replay_to(player, place, self.own.clone()).await),
            None => {}
        }
    }

    /// Drops the user's own settings and commands, and returns to the end of the step.
    pub fn reset(&mut self, player: &mut Player) {
        if !self.act().steps.is_empty() {
            self.opening.settings = Settings::default();
        }
        at_once(self.replay_to(player, self.place, self.opening.settings.clone())).ok();
    }

    /// The play button: pauses, resumes the step, or plays it again. Without steps it plays the run.
    pub fn toggle_play(&mut self, player: &mut Player) {
        let Taken { start, stop, .. } = self.taken;
        let plays_on = self.step().is_none() || self.opening.plays_past_steps;
        if player.is_playing() {
            player.pause();
        } else if plays_on && player.runs.has_reached(stop) || self.is_forked(player) {
            // A sandbox has no start to go back to: what lies before its first picture only sets the scene.
            if !player.play() && self.opening.sandbox.is_none() {
                player.to_start();
                player.play();
            }
        } else if !player.runs.has_reached(stop) {
            player.play_to(stop);
        } else if start == stop
            || self.step().and_then(|step| step.action.as_ref()).is_some_and(|action| action.instant)
        {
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
        self.opening.find(Some(id), None).map(|place| at_once(self.enter_act(player, place)))
    }

    /// Goes to the end of a step, by its id.
    ///
    /// # Errors
    /// If there is no such step.
    pub fn open_step(&mut self, player: &mut Player, id: &str) -> Result<(), InputError> {
        self.opening.find(None, Some(id)).map(|place| at_once(self.enter_act(player, place)))
    }

    /// Does what was asked for in the picture.
    ///
    /// # Errors
    /// That of the setting or the command.
    pub fn perform(&mut self, player: &mut Player, action: &Action) -> Result<(), InputError> {
        match action {
            Action::Set(name, value) if name != views::QUERY => self.set(player, name, value),
            Action::Set(..) | Action::Select(_) | Action::Focus(_) => {
                player.perform(action).map(|()| at_once(self.bind_text(player, player.view())))
            }
            Action::Reset => self.press_reset(player),
            _ => player.perform(action),
        }
    }

    /// Answers a prediction, or skips it with `None`. The next press of the button takes its step.
    pub fn answer(&mut self, player: &mut Player, id: &str, answer: Option<Answer>) {
        at_once(self.answer_in_slices(player, id, answer));
    }

    /// [`LessonRunner::answer`] with pauses.
    pub async fn answer_in_slices(&mut self, player: &mut Player, id: &str, answer: Option<Answer>) {
        let lesson = Rc::clone(&self.opening.lesson);
        let Some(prediction) = lesson.prediction(id) else { return };
        self.return_to_question(player, id).await;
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
        let Some(step) = self.step().map(|step| step.id.clone()) else { return };
        if self.is_reported
            || !player.runs.has_reached(self.taken.stop)
            || player.transport.is_playing_to(self.taken.stop)
        {
            return;
        }
        self.is_reported = true;
        self.opening.progress.complete(&self.opening.lesson.slug, &step);
        let act = self.act().id.clone();
        self.events.push(LessonEvent::StepCompleted { act: act.clone(), step });
        if self.place.1 == self.act().steps.len().checked_sub(1) {
            self.events.push(LessonEvent::ActCompleted { act });
        }
    }

    /// What has happened since the last call.
    pub fn take_events(&mut self) -> Vec<LessonEvent> {
        std::mem::take(&mut self.events)
    }

    /// Forgets the progress and the answers of this lesson, and starts it again.
    pub fn forget(&mut self, player: &mut Player) {
        self.opening.progress.lessons.remove(&self.opening.lesson.slug);
        self.opening.verdicts.forget(&self.opening.lesson.slug);
        at_once(self.enter_act(player, self.opening.first_place(if self.opening.only_act { self.place.0 } else { 0 })));
    }

    /// The settings that the lesson was opened with carry over to another act if they fit it.
    pub(super) async fn enter_act(&mut self, player: &mut Player, place: Place) {
        if self.opening.lacks_console(place) {
            self.deferred = Some(Deferred::Enter(place));
        } else if self.replay_to(player, place, self.opening.settings.clone()).await.is_err()
            && let Err(error) = self.replay_to(player, place, Settings::default()).await
        {
            self.taken.refused = Some(error);
        }
    }

    /// Goes to the end of a step at once.
    pub(super) async fn replay_to(
        &mut self,
        player: &mut Player,
        place: Place,
        own: Settings,
    ) -> Result<(), InputError> {
        let (fresh, taken) = self.opening.script(place.0, &own)?.replay(place.1).await?;
        let baseline = fresh.viewport().baseline();
        player.replace_with_replay(fresh);
        player.viewport().set_baseline(baseline);
        (self.place, self.own) = (place, own);
        self.update_for_place(player, taken, true).await;
        self.sync(player);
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
        (self.settings, self.panels) = (script.settings(self.place.1), script.panels(self.place.1));
        (self.taken, self.scripted) = (taken, Some(command_signature(player)));
        (self.is_asking, self.is_reported, self.deferred) = (false, false, None);
        self.unfit_questions = self.find_unfit_questions();
        player.set_subject(self.subject(player.subject()));
        player.set_hides_future(self.has_question_ahead());
        self.bind_text(player, self.opening.view.unwrap_or(self.written_view(player))).await;
    }

    /// Binds the step's text to its own view at its end, and then shows `shown`.
    pub(super) async fn bind_text(&mut self, player: &mut Player, shown: View) {
        player.set_view(shown);
        let view = self.written_view(player);
        self.missing_view = view.definition().is_none().then_some(view);
        let Ok(script) = self.opening.script(self.place.0, &self.own) else { return };
        let mut bound = BoundText::default();
        self.next_label = self.next_action_label();
        // An introduction has only its button to bind.
        if self.step().is_some() || self.next_label.contains(['{', '}']) {
            let mut copy = player.copy_in_view(view);
            copy.set_subject(self.subject_of_text(player.subject()));
            copy.runs.go_in_slices(self.taken.stop, None).await;
            // In the rehearsal, the end of that instant would include the commands of the next step.
            let stop = copy.runs.position();
            let is_shown = shown == view && copy.subject() == player.subject();
            let picture = (if is_shown { &*player } else { &copy }).picture_at(stop).await;
            pause().await;
            let sources = Sources {
                picture: picture.as_deref(),
                snapshot: &copy.snapshot(0, 64),
                audit: copy.timeline(0).observer().audit(),
                settings: &self.settings,
            };
            bound = self.step().map(|step| sources.bind_step(step)).unwrap_or_default();
            let is_as_written = self.own == self.opening.settings
                && self.step().is_some_and(|step| step.select == player.subject().selection);
            if self.lesson().is_own && is_as_written && picture.is_some() {
                // An unknown name is a typo or plain text, such as `orders-{shard}`. The page reports it.
                bound.mismatches.clone_from(&bound.false_claims);
            }
            let label = sources.bind(&self.next_label, false, &mut bound.unbound);
            if self.step().is_some() || bound.unbound.is_empty() {
                self.next_label = label;
            }
        }
        let changed = binding::changed_settings(script.scenario, &script.written_settings(self.place.1), &self.own);
        let unfollowed = changed.iter().filter(|name| self.step().is_some_and(|step| !step.follows.contains(name)));
        bound.mismatches.extend(unfollowed.map(|name| format!("{name} was changed")));
        self.bound = bound;
    }

    /// The view that the lesson names, or else one that suits the run.
    fn written_view(&self, player: &Player) -> View {
        let id = self.step().and_then(|step| step.view.as_deref()).or(self.act().view.as_deref());
        id.and_then(View::from_id).unwrap_or_else(|| suiting(player))
    }

    /// The views that the lesson uses on its main path and in the open act, and the one that it was opened in.
    pub fn views(&self, player: &Player) -> Vec<View> {
        let acts = self.opening.lesson.acts.iter().filter(|act| !act.deeper || act.id == self.act().id);
        let ids = acts.flat_map(|act| act.view.iter().chain(act.steps.iter().flat_map(|step| &step.view)));
        let mut views = Vec::new();
        for view in ids.filter_map(|id| View::from_id(id)).chain([self.written_view(player)]).chain(self.opening.view) {
            if !views.contains(&view) {
                views.push(view);
            }
        }
        views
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

    /// The controls of the act, the most useful first. Those that mean nothing to its scenario are left out.
    pub fn controls(&self) -> Vec<&Control> {
        let lesson = &self.opening.lesson;
        let fits = |control: &&Control| {
            let with = |choice: &course::Choice| {
                let mut settings = self.act().settings.clone();
                settings.set(&control.setting, &choice.value).is_ok() && settings.apply(self.scenario()).is_ok()
            };
            control.choices.is_empty() || control.choices.iter().any(with)
        };
        match &self.act().controls {
            Some(settings) => settings.iter().filter_map(|setting| lesson.control(setting)).collect(),
            None => lesson.controls.iter().filter(fits).collect(),
        }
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
fn command_signature(player: &Player) -> (usize, Option<engine::Time>) {
    let commands = player.timeline(0).commands();
    (commands.len(), commands.last().map(|last| last.moment.time))
}

fn suiting(player: &Player) -> View {
    let timeline = player.timeline(0);
    View::suiting(timeline.scenario(), timeline.commands().iter().map(|timed| &*timed.command))[0]
}
