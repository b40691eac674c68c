//! Reading and editing the playground's script.
//! Figure text is the small language in which an author describes a simulation and its picture.

use course::Diagnostic;
use engine::timeline::TimedCommand;
use engine::{Command, InputError, Scenario, Time, Timeline};
use figure::script::{Script, Writer};
use player::{Player, Position, RunStats};
use slices::Slices;
use views::View;

use super::Workbench;
use super::document::SyncState;
use super::report::Status;
use super::syncing::{self, Synced};
use super::version::{Setup, Version};
use super::work::{Purpose, Task};

impl Workbench {
    /// Returns the script as the user typed it, even if it has errors.
    pub fn script(&self) -> &Script {
        &self.setup.document.script
    }

    /// Returns the script's errors, or its warnings if there are no errors.
    pub fn problems(&self) -> &[Diagnostic] {
        &self.setup.document.problems
    }

    /// Returns the line that the last action added, counted from 1.
    pub fn written_line(&self) -> Option<usize> {
        self.setup.document.written_line
    }

    /// Whether [`Workbench::advance`] has anything to do.
    pub fn is_busy(&self) -> bool {
        self.work.is_some()
            || (self.is_open() && !matches!(self.setup.document.sync_state, SyncState::Agreed | SyncState::WithoutRun))
    }

    /// Replaces the text. Nothing is compiled before [`Workbench::advance`].
    pub fn edit(&mut self, player: &mut Player, text: String) {
        if text == self.script().text {
            return;
        }
        // Cancel pending work, because its result would overwrite the new text.
        self.cancel(player);
        self.follow(player);
        let (before, document) = (Version::of(player, &self.setup), &mut self.setup.document);
        let line = document.script.text.split('\n').zip(text.split('\n')).take_while(|(old, new)| old == new).count();
        (document.script.text, document.sync_state, document.written_line) = (text, SyncState::Typed, None);
        self.syncing = None;
        self.setup.provenance.is_edited = true;
        self.history.record_typing(line, before, Version::of(player, &self.setup));
    }

    /// Runs one script line at the current time. The line is a declaration or an action, without a time.
    ///
    /// # Errors
    ///
    /// Fails without changing anything if the line is invalid or the engine rejects its commands.
    pub fn make(&mut self, player: &mut Player, line: &str) -> Result<(), InputError> {
        self.prepare_move(player);
        let commands = Writer::new(player.timeline(0), &self.script().text).commands(line)?;
        self.finish_move(player, commands, Some(line))
    }

    /// Starts replacing the current run with another run. `text` is updated to match the new run, and the status
    /// line says `sentence`.
    ///
    /// # Errors
    ///
    /// Fails if the scenario is invalid or the script has an error.
    pub fn rewrite(
        &mut self,
        player: &mut Player,
        text: String,
        scenario: Scenario,
        commands: Vec<TimedCommand>,
        sentence: String,
    ) -> Result<(), InputError> {
        player.skip_replay();
        let mut setup = self.varied_setup()?;
        setup.document.script.text = text;
        let first = Timeline::with_commands(scenario, commands, RunStats::default())?;
        let version = Version::around(first, Position::after(player.now()), setup)
            .map_err(|error| error.hint("The comparison depends on what you are changing. Stop comparing first."))?;
        self.begin(player, Task::Seek(version.into()), Purpose::Change { sentence });
        Ok(())
    }

    /// Returns the figure text for embedding this run.
    ///
    /// # Errors
    ///
    /// Returns a sentence that explains why this run can only be embedded as a link.
    pub fn figure_text(&self, player: &Player, view: View) -> Result<String, String> {
        if self.setup.compare.is_some() {
            return Err("The script does not include the comparison.".to_owned());
        }
        match self.problems().first().filter(|_| self.setup.document.sync_state == SyncState::WithoutRun) {
            Some(error) => Err(format!("The script has an error. {error}")),
            None => self.script().figure(player.timeline(0), view.id()),
        }
    }

    /// Returns a copy of the setup for a changed run, and marks its script as needing an update.
    pub(super) fn varied_setup(&self) -> Result<Setup, InputError> {
        let mut setup = self.setup.clone();
        if setup.document.has_unapplied_edits() {
            let error = InputError::new("script.edited", "The script has changes that have not been applied yet.");
            return Err(error.hint("Correct or undo them first."));
        }
        (setup.document.sync_state, setup.document.written_line) = (SyncState::Behind, None);
        Ok(setup)
    }

    pub(super) fn sync(&mut self, player: &mut Player, has_time: &dyn Fn() -> bool) {
        self.follow(player);
        if !self.is_busy() {
            return;
        }
        let begin = || Slices::new(syncing::sync(Version::of(player, &self.setup), player.runs.memory_limit()));
        let Some(Synced { document, version, is_what_if }) = self.syncing.get_or_insert_with(begin).work(has_time)
        else {
            return;
        };
        if document.sync_state == SyncState::Agreed && self.script_view != document.script.view() {
            self.script_view = document.script.view();
            self.script_view.and_then(View::from_id).into_iter().for_each(|view| player.set_view(view));
        }
        (self.syncing, self.setup.document) = (None, document);
        if let Some(version) = version {
            self.setup.compare.clone_from(&version.setup.compare);
            self.status.take_if(|_| version.timelines[0].commands().len() != player.timeline(0).commands().len());
            if player.now() > Time::ZERO && (is_what_if || has_other_past(&version, player)) {
                self.status = Some(Status::NewRun);
            }
            show(version, player, is_what_if);
            self.history.end_typing();
        }
        self.history.amend(Version::of(player, &self.setup));
        self.history.trim(player.runs.memory_limit());
    }
}

/// Whether an edit of the script has changed, added or removed an action before the playhead.
fn has_other_past(version: &Version, player: &Player) -> bool {
    let now = version.position.time;
    let old = actions_before(player.timeline(0), now);
    let new = actions_before(&version.timelines[0], now);
    old.len() != new.len() || old.iter().any(|action| !new.contains(action))
}

/// Returns a run's actions with their times. An action may be scripted in one run and a command in another.
fn actions_before(run: &Timeline<RunStats>, end: Time) -> Vec<(Time, &Command)> {
    let scripted = run.scenario().script.iter().map(|entry| (Time(entry.at.0), &entry.command));
    let given = run.commands().iter().map(|timed| (timed.moment.time, &*timed.command));
    scripted.chain(given).filter(|(time, _)| *time < end).collect()
}

/// Shows the new runs at the current playhead, which may have advanced while they were simulated.
fn show(version: Version, player: &mut Player, is_what_if: bool) {
    player.skip_replay();
    let (earlier, baseline) = is_what_if.then(|| (player.before_setting(), player.as_baseline())).unzip();
    let plays = player.is_playing();
    Version { position: Position::after(player.now()), ..version }.show(player, plays);
    player.show_against(baseline);
    if let Some(earlier) = earlier {
        player.replay_against(&earlier);
    }
}
