//! Every change to the playground's run: commands, a new initial state, a comparison, opening, undo and redo.
//!
//! The player belongs to the page and is passed in. A change that has to simulate becomes [`work::Work`] on copies of the
//! runs. The page advances that in slices, and the player is untouched until it is done, so it can be cancelled.
//!
//! A click is applied to the live run and written into the script at once. After any other change to either of them,
//! [`syncing`] brings the other up to date.
//!
//! Undo keeps the script with whole timelines, which share their checkpoints.

mod commands;
mod document;
mod history;
mod opening;
mod provenance;
mod rehearsal;
mod report;
mod script;
mod syncing;
mod version;
mod work;

use course::link::Placing;
use course::settings::is_view_input;
use course::{LinkScenario, LinkWriter, Settings, Shared, Side};
use engine::{Command, InputError, Scenario, Time, Timeline};
use moves::variation;
use picture::{Action, ItemId};
use player::{EarlierRuns, Player, Position, RunStats};
use secrets::Dropped;
use slices::Slices;
use views::live;

use crate::configs::{Edit, Owner, deciding};
use crate::current::{self, Reach, current_setup};
use crate::live_settings::{self, Effect};
use crate::recording::Recording;
use crate::{Change, deeds};
use document::SyncState;
use history::History;
pub use opening::Opening;
pub use provenance::Provenance;
use report::Status;
pub use report::{Report, error_text};
use syncing::Synced;
use version::{Setup, Version};
pub use work::Progress;
use work::{Finished, Purpose, Task, Work};

/// The state of the playground besides its player.
#[derive(Default)]
pub struct Workbench {
    /// The lesson that is being recorded. Undo does not touch it.
    pub recording: Recording,
    /// Whether the user has closed a hint of the tour.
    pub has_left_tour: bool,
    setup: Setup,
    history: History,
    work: Option<Work>,
    /// It is dropped whenever the script or the run changes, and begins again.
    syncing: Option<Slices<'static, Synced>>,
    /// The view that the script named when it last had a run.
    script_view: Option<&'static str>,
    status: Option<Status>,
    notices: Vec<String>,
    link_writer: LinkWriter,
}

impl Workbench {
    /// A player to use until something is opened.
    pub fn blank_player() -> Player {
        let mut player = Player::new(vec![(Scenario::empty(1), Vec::new())]).expect("an empty scenario is valid");
        player.set_subject(views::Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
        player
    }

    /// Whether something has been opened.
    pub fn is_open(&self) -> bool {
        self.history.has_begun()
    }

    /// Whether what is open is the user's own work, and what is stored of it.
    pub fn provenance(&self) -> &Provenance {
        &self.setup.provenance
    }

    /// What the open scenario is called.
    pub fn title(&self) -> &str {
        &self.setup.title
    }

    /// How the other runs differ from the first.
    pub fn comparison(&self) -> Option<&Side> {
        self.setup.compare.as_ref()
    }

    /// Why the run may differ from its link or file, and which secrets were dropped.
    pub fn notices(&self) -> &[String] {
        &self.notices
    }

    /// Adds notices that are not there yet.
    pub fn note(&mut self, mut notices: Vec<String>) {
        notices.retain(|notice| !self.notices.contains(notice));
        self.notices.extend(notices);
    }

    /// Adds a notice that names the secrets that were dropped, if there were any.
    pub fn note_dropped(&mut self, dropped: &Dropped) {
        self.note(Vec::from_iter(dropped.notice()));
    }

    /// Removes the notices and the report.
    pub fn dismiss(&mut self) {
        (self.notices, self.status) = (Vec::new(), None);
    }

    /// Reports a sentence, or a problem.
    pub fn say(&mut self, result: Result<String, String>) {
        self.status = Some(Status::Said(result));
    }

    /// The result of the user's last action.
    pub fn report(&self, player: &Player) -> Option<Report> {
        self.status.as_ref()?.report(player)
    }

    /// Starts opening a scenario. Undo brings back what was open before.
    ///
    /// # Errors
    /// The scenario is invalid.
    pub fn open(&mut self, player: &mut Player, opening: Opening) -> Result<(), InputError> {
        let task = match opening.document.sync_state {
            SyncState::Typed if !opening.compiles_later => Task::Script(Box::new(opening.clone())),
            _ => Task::Seek(opening.version()?.into()),
        };
        self.begin(player, task, Purpose::Open { notices: opening.notices });
        self.work.iter_mut().for_each(|work| work.plays = opening.plays);
        Ok(())
    }

    /// Starts opening a link. `scenario` is the one that the link names.
    ///
    /// # Errors
    /// The link does not fit its scenario.
    pub fn open_link(&mut self, player: &mut Player, shared: Shared, scenario: &Scenario) -> Result<(), InputError> {
        self.open_link_as(player, shared, scenario, Provenance::default(), Vec::new())
    }

    /// [`Workbench::open_link`] for a link that may come from the browser's storage.
    ///
    /// # Errors
    /// The link does not fit its scenario.
    pub fn open_link_as(
        &mut self,
        player: &mut Player,
        shared: Shared,
        scenario: &Scenario,
        provenance: Provenance,
        notices: Vec<String>,
    ) -> Result<(), InputError> {
        let opening = Opening { provenance, ..Opening::of_link(&shared, scenario) };
        let task = Task::Link(Box::new((Placing::new(shared, scenario)?, opening)));
        self.begin(player, task, Purpose::Open { notices });
        self.work.iter_mut().for_each(|work| work.plays = false);
        Ok(())
    }

    /// Applies commands, or starts replacing the initial state.
    ///
    /// # Errors
    /// The engine's own. Nothing is changed then.
    pub fn change(&mut self, player: &mut Player, change: Change) -> Result<(), InputError> {
        match change {
            Change::Commands(commands) => self.give(player, commands),
            Change::Scenario(scenario) => {
                let earlier = player.before_setting();
                let version = self.restarted(player, *scenario)?;
                let run = Box::new(version.timelines[0].clone());
                self.begin(player, Task::Seek(version.into()), Purpose::Switch { run, earlier });
                Ok(())
            }
        }
    }

    /// Starts replacing the whole initial state. Unlike a changed config, this is shown without a replay.
    ///
    /// # Errors
    /// The engine's own. Nothing is changed then.
    pub fn replace_scenario(&mut self, player: &mut Player, scenario: Scenario) -> Result<(), InputError> {
        player.skip_replay();
        let version = self.restarted(player, scenario)?;
        self.begin(player, Task::Seek(version.into()), Purpose::NewRun);
        Ok(())
    }

    /// The runs with their commands and their playhead, from another initial state.
    fn restarted(&mut self, player: &Player, mut scenario: Scenario) -> Result<Version, InputError> {
        let mut dropped = Dropped::default();
        dropped.scrub_scenario(&mut scenario);
        self.note_dropped(&dropped);
        let first = player.timeline(0).restarted(scenario)?;
        Version::around(first, Position::after(player.now()), self.varied_setup()?)
            .map_err(|error| error.hint("The comparison depends on what you are changing. Stop comparing first."))
    }

    /// Applies commands to all runs and plays.
    ///
    /// # Errors
    /// The first refusal. No command is given then.
    pub fn give(&mut self, player: &mut Player, commands: Vec<Command>) -> Result<(), InputError> {
        self.prepare_move(player);
        self.finish_move(player, commands, None)
    }

    fn prepare_move(&mut self, player: &mut Player) {
        player.skip_replay();
        self.follow(player);
        commands::settle(player, self.recording.has_begun());
        player.forget_chosen_explanation();
    }

    fn finish_move(
        &mut self,
        player: &mut Player,
        mut commands: Vec<Command>,
        wording: Option<&str>,
    ) -> Result<(), InputError> {
        let mut dropped = Dropped::default();
        commands.iter_mut().for_each(|command| dropped.scrub_command(command));
        self.note_dropped(&dropped);
        let sentence = deeds::sentence(player, &commands);
        let (before, was_playing) = (Version::of(player, &self.setup), player.is_playing());
        self.syncing = None;
        let starts_step = self.recording.steps().iter().any(|step| step.time() == player.now());
        match commands::give(
            player,
            &mut self.setup.document,
            &commands,
            commands::ApplyOptions { wording, starts_step },
        ) {
            Ok(numbers) => {
                if self.recording.has_begun() {
                    commands::pause_at_result(player);
                }
                // The earlier result belongs to a run without this action, which may even have changed its setting.
                player.dismiss_previous_result();
                self.status = Some(Status::Given(numbers, sentence));
                self.setup.provenance.is_edited = true;
                self.history.record(before, Version::of(player, &self.setup));
                self.history.trim(player.runs.memory_limit());
                Ok(())
            }
            Err(error) => {
                self.setup = before.setup.clone();
                before.show(player, was_playing);
                Err(error)
            }
        }
    }

    /// Does what was asked for in the picture.
    ///
    /// # Errors
    /// A command's or the view's own.
    pub fn perform(&mut self, player: &mut Player, action: &Action) -> Result<(), InputError> {
        match action {
            Action::Run(_) => self.give(player, views::click::commands(action).to_vec()),
            Action::Set(name, value) => match live::split(name) {
                Some((name, target)) => self.set_now(player, name, &target, value),
                None => self.set(player, name, value),
            },
            _ => {
                let result = player.perform(action);
                self.follow(player);
                result
            }
        }
    }

    /// Changes a setting of a running topic, client or group. What has happened so far stays as it is.
    fn set_now(&mut self, player: &mut Player, name: &str, target: &ItemId, value: &str) -> Result<(), InputError> {
        player.skip_replay();
        match live_settings::effect(player, name, target, value)? {
            Effect::Commands(commands) if commands.is_empty() => Ok(()),
            Effect::Commands(commands) => self.give(player, commands),
            Effect::Impossible(reason, what_if) => {
                self.status = Some(Status::Impossible(reason, what_if));
                Ok(())
            }
        }
    }

    /// Starts replaying the run, with its commands and up to its playhead, under another value of a setting.
    fn set(&mut self, player: &mut Player, name: &str, value: &str) -> Result<(), InputError> {
        if name == "compare" {
            let mut settings = Settings::default();
            settings.set(name, value)?;
            return self.compare(player, settings.compare);
        }
        // A switch that is still being replayed must not be lost to the next one.
        let run = match &self.work {
            Some(Work { purpose: Purpose::Switch { run, .. }, .. }) => run.as_ref(),
            _ => player.timeline(0),
        };
        let added = variation::Added::for_setting(run.scenario(), run.commands(), name);
        let (from, to) = (&added.whole, Settings::switch_scenario(&added.whole, name, value)?);
        player::refuse_conflict(from, name, value, &|_| true)?;
        if to != *from {
            added.check(&to)?;
            let first = run.restarted_with(added.undeclare(&to), &|commands| variation::carry(from, &to, &commands))?;
            let earlier = player.before_setting();
            let version = Version::around(first, Position::after(player.now()), self.varied_setup()?)?;
            let run = Box::new(version.timelines[0].clone());
            self.begin(player, Task::Seek(version.into()), Purpose::Switch { run, earlier });
        }
        Ok(())
    }

    /// Starts replaying the run with a variation of its [`current_setup`].
    ///
    /// # Errors
    /// The variation fails, or changes nothing.
    pub fn vary(
        &mut self,
        player: &mut Player,
        variation: &dyn Fn(&Scenario) -> Result<Scenario, InputError>,
    ) -> Result<(), InputError> {
        player.skip_replay();
        let setup = current_setup(player.timeline(0));
        let varied = variation(&setup)?;
        if varied == setup {
            let error = InputError::new("scenario.unchanged", "This change does not apply to anything in your setup.");
            return Err(error.hint("Add the client or topic first."));
        }
        let first = current::restarted(player.timeline(0), varied, Reach::Similar)?;
        let version = Version::around(first, Position::after(player.now()), self.varied_setup()?)?;
        self.begin(player, Task::Seek(version.into()), Purpose::NewRun);
        // At its first instant no consumer has joined, which would look like the effect of the change.
        self.work.iter_mut().for_each(|work| work.plays |= player.now() == Time::ZERO);
        Ok(())
    }

    /// Starts replaying the run as if a config had had another value ever since its owner was created.
    ///
    /// # Errors
    /// Kafka would refuse the value.
    pub fn reconfigure(&mut self, player: &mut Player, owner: &Owner, edit: &Edit) -> Result<(), InputError> {
        player.skip_replay();
        let run = player.timeline(0);
        let first = current::restarted(run, deciding::applied(run, owner, edit)?, Reach::Named)?;
        let earlier = player.before_setting();
        let version = Version::around(first, Position::after(player.now()), self.varied_setup()?)?;
        let run = Box::new(version.timelines[0].clone());
        self.begin(player, Task::Seek(version.into()), Purpose::Switch { run, earlier });
        Ok(())
    }

    /// Starts comparing the run with others that have the same commands, or ends the comparison.
    ///
    /// # Errors
    /// The difference makes the scenario invalid.
    pub fn compare(&mut self, player: &mut Player, compare: Option<Side>) -> Result<(), InputError> {
        player.skip_replay();
        let sentence =
            if compare.is_some() { "You started a comparison with another run." } else { "You ended the comparison." };
        let (first, setup) = (player.timeline(0).clone(), Setup { compare, ..self.setup.clone() });
        let version = Version::around(first, Position::at(player.timeline(0).moment()), setup)?;
        self.begin(player, Task::Seek(version.into()), Purpose::Change { sentence: sentence.to_owned() });
        Ok(())
    }

    /// Makes lines and an undo step of commands that reached the player in another way, such as through the terminal.
    /// True if there were any.
    pub fn follow(&mut self, player: &Player) -> bool {
        let Some((before, shared)) = self.history.unrecorded(player) else { return false };
        let (run, document) = (player.timeline(0), &mut self.setup.document);
        match &run.commands()[shared..] {
            [] if !document.has_unapplied_edits() => document.sync_state = SyncState::Behind,
            given => commands::write_given(run, document, given),
        }
        self.syncing = None;
        // The terminal shows its own results, and the report of an earlier action would pass for one of them.
        self.status.take_if(|status| matches!(status, Status::Given(..)));
        self.setup.provenance.is_edited = true;
        self.history.record(before, Version::of(player, &self.setup));
        self.history.trim(player.runs.memory_limit());
        true
    }

    /// Whether there is a step to undo, and one to redo.
    pub fn can_undo_and_redo(&self) -> (bool, bool) {
        (self.history.previous().is_some(), self.history.next().is_some())
    }

    /// Starts going back to the moment before the last change.
    pub fn undo(&mut self, player: &mut Player) {
        self.follow(player);
        if let Some(version) = self.history.previous().cloned() {
            self.begin(player, Task::Seek(version.into()), Purpose::Undo);
        }
    }

    /// Starts going back to the moment of the last undo.
    pub fn redo(&mut self, player: &mut Player) {
        self.follow(player);
        if let Some(version) = self.history.next().cloned() {
            self.begin(player, Task::Seek(version.into()), Purpose::Redo);
        }
    }

    fn begin(&mut self, player: &mut Player, task: Task, purpose: Purpose) {
        player.skip_replay();
        let was_playing = self.work.as_ref().map_or(player.is_playing(), |work| work.was_playing);
        player.pause();
        self.syncing = None;
        self.work = Some(Work::new(task, purpose, player.runs.memory_limit(), was_playing));
    }

    /// The progress of the pending work, if there is any.
    pub fn progress(&self) -> Option<Progress> {
        self.work.as_ref().map(Work::progress)
    }

    /// Cancels the pending work and leaves the run unchanged.
    pub fn cancel(&mut self, player: &mut Player) {
        if self.work.take().is_some_and(|work| work.was_playing) {
            player.play();
        }
    }

    /// Works for as long as `has_time` allows, and shows the result if that was enough.
    ///
    /// # Errors
    /// A link's commands do not fit its scenario, or a change needs more than the memory limit. The work is dropped.
    pub fn advance(&mut self, player: &mut Player, has_time: &dyn Fn() -> bool) -> Result<(), InputError> {
        if let Some(earlier) = self.advance_until_replay(player, has_time)? {
            player.replay_against(&earlier);
            self.sync(player, has_time);
        }
        Ok(())
    }

    /// [`Workbench::advance`] for a caller that prepares the replay of a changed setting in slices. It must pass the
    /// returned runs to [`Player::replay_against_in_slices`], and then call this again to update the script.
    pub fn advance_until_replay(
        &mut self,
        player: &mut Player,
        has_time: &dyn Fn() -> bool,
    ) -> Result<Option<EarlierRuns>, InputError> {
        let earlier = self.advance_work(player, has_time)?;
        if self.work.is_none() && earlier.is_none() {
            self.sync(player, has_time);
        }
        Ok(earlier)
    }

    fn advance_work(
        &mut self,
        player: &mut Player,
        has_time: &dyn Fn() -> bool,
    ) -> Result<Option<EarlierRuns>, InputError> {
        let Some(mut work) = self.work.take() else { return Ok(None) };
        let Some(Finished { version, link_notices }) = work.slices.work(has_time).transpose()? else {
            self.work = Some(work);
            return Ok(None);
        };
        self.follow(player);
        let before = Version::of(player, &self.setup);
        version.setup.frame(&self.setup, player);
        self.setup = version.setup.clone();
        self.setup.provenance.is_edited |=
            !matches!(work.purpose, Purpose::Open { .. } | Purpose::Undo | Purpose::Redo);
        self.script_view = self.script().view();
        let icons = self.script().icons();
        if icons != player.subject().icons {
            player.set_subject(views::Subject { icons, ..player.subject().clone() });
        }
        let is_same_run = differs_only_in_view_inputs(player.timeline(0), &version.timelines[0]);
        let baseline = matches!(work.purpose, Purpose::Switch { .. }).then(|| player.as_baseline());
        version.show(player, work.plays);
        player.show_against(baseline);
        let present = Version::of(player, &self.setup);
        self.status = None;
        let mut replayed = None;
        match work.purpose {
            Purpose::Undo => {
                self.history.undo(before, present);
                self.say(Ok("You undid a change.".to_owned()));
            }
            Purpose::Redo => {
                self.history.redo(before, present);
                self.say(Ok("You redid a change.".to_owned()));
            }
            Purpose::Change { sentence } => {
                self.history.record(before, present);
                self.say(Ok(sentence));
            }
            Purpose::NewRun => {
                self.history.record(before, present);
                self.status = Some(Status::NewRun);
            }
            Purpose::Switch { earlier, .. } => {
                self.history.record(before, present);
                self.status = (!is_same_run).then_some(Status::NewRun);
                replayed = Some(earlier);
            }
            Purpose::Open { notices } => {
                self.history.record(before, present);
                self.notices = [notices, link_notices].concat();
                player.terminal.clear_screens();
            }
        }
        self.history.trim(player.runs.memory_limit());
        Ok(replayed)
    }

    /// The share link of the present moment.
    pub fn link(&mut self, player: &Player) -> String {
        self.follow(player);
        let timeline = player.timeline(0);
        let scenario = match &self.setup.file {
            Some((name, file)) if **file == *timeline.scenario() => LinkScenario::Name(name.clone()),
            _ => LinkScenario::Full(Box::new(timeline.scenario().clone())),
        };
        let settings = Settings { compare: self.setup.compare.clone(), ..Settings::default() };
        let (view, focus) = (Some(player.view().id().to_owned()), player.subject().focus.clone());
        let script = Some(self.setup.document.for_link());
        let head = Shared { script, settings, view, focus, ..Shared::new(scenario) };
        self.link_writer.write(head, timeline, |time| timeline.observer().entries_before(time))
    }
}

/// Whether a setting has changed only what a view calculates with, such as the growth factor of the sizing view.
fn differs_only_in_view_inputs(one: &Timeline<RunStats>, other: &Timeline<RunStats>) -> bool {
    let simulated = |run: &Timeline<RunStats>| {
        let mut scenario = run.scenario().clone();
        scenario.choices.retain(|name, _| !is_view_input(name));
        scenario
    };
    simulated(one) == simulated(other) && one.commands() == other.commands()
}
