//! The playground's script, and whether it is in sync with the simulation run.
//! The script is the editable text that describes the playground's simulation.

use std::rc::Rc;

use course::Diagnostic;
use course::link::SavedScript;
use engine::Scenario;
use figure::script::{self, Script};

/// The synchronization state of the script and the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SyncState {
    Agreed,
    /// The run has changed, and the script has not been updated yet.
    #[default]
    Behind,
    /// An action was inserted before other lines, which may now have a different effect.
    Moved,
    /// The script was edited and has not been compiled yet.
    Typed,
    /// The script has an error or is a sketch, so the last valid run is kept.
    WithoutRun,
}

#[derive(Clone, Debug, Default)]
pub struct Document {
    pub(super) script: Script,
    pub(super) sync_state: SyncState,
    pub(super) problems: Vec<Diagnostic>,
    /// The line that the last action added, counted from 1.
    pub(super) written_line: Option<usize>,
}

impl Document {
    pub(super) fn new(script: Script, sync_state: SyncState) -> Document {
        Document { script, sync_state, ..Document::default() }
    }

    pub(super) fn of_link(saved: &SavedScript, scenario: &Scenario) -> Document {
        let base = saved.has_base.then(|| Rc::new(scenario.clone()));
        let script = Script { text: script::without_secrets(&saved.text), base };
        let script = if saved.has_former_defaults { script.upgraded() } else { script };
        Document::new(script, if saved.is_ahead { SyncState::Typed } else { SyncState::Behind })
    }

    pub(super) fn for_link(&self) -> SavedScript {
        let is_ahead = !matches!(self.sync_state, SyncState::Agreed | SyncState::Behind);
        SavedScript {
            text: script::without_secrets(&self.script.text),
            has_base: self.script.base.is_some(),
            is_ahead,
            has_former_defaults: false,
        }
    }

    /// Whether the script has edits that would be lost if the script were updated from the run.
    pub(super) fn has_unapplied_edits(&self) -> bool {
        matches!(self.sync_state, SyncState::Typed | SyncState::WithoutRun)
    }

    /// Adds the lines for a user action. `has_future` is true if other commands are scheduled after the action.
    pub(super) fn write(&mut self, lines: &[String], has_future: bool) {
        if lines.is_empty() || self.script.is_sketch() {
            return;
        }
        let (text, last) = script::with_moves(&self.script.text, lines);
        (self.script.text, self.written_line) = (text, Some(last));
        for line in self.problems.iter_mut().filter_map(|problem| problem.line.as_mut()) {
            *line += if *line + lines.len() > last { lines.len() } else { 0 };
        }
        if self.has_unapplied_edits() {
            return;
        }
        if let Some(text) = script::without_inference(&self.script.text) {
            // The script relied on inferred values. The next update writes those values into the script explicitly.
            (self.script.text, self.sync_state) = (text, SyncState::Behind);
        } else if has_future && self.sync_state == SyncState::Agreed {
            self.sync_state = SyncState::Moved;
        }
    }
}
