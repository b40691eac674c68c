//! How the run on screen differs from the lesson's own: the learner's settings, commands and command lines.

use course::Settings;
use engine::Time;

use super::binding;
use crate::player::Player;

#[derive(Clone, Debug)]
pub(super) struct Detour {
    /// What the user has changed.
    pub own: Settings,
    /// The part of that which the embedding page has set. It is no detour, and stays for the next step.
    pub kept: Settings,
    /// What going on to this step or question did with the user's changes.
    pub transition: Transition,
    /// The commands after the steps so far; `None` if the run is not the lesson's, whatever its commands are.
    scripted: Option<Signature>,
    /// The number of the terminal's last entry when the step began.
    seen_entry: Option<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Transition {
    Unchanged,
    /// They were undone. If they had met a goal, a sentence names the difference to the lesson's solution.
    Undone(Option<String>),
}

impl Detour {
    pub fn new(own: Settings, kept: Settings) -> Detour {
        Detour { own, kept, transition: Transition::Unchanged, scripted: None, seen_entry: None }
    }

    /// Measures later changes from the run and the terminal as they are now.
    pub fn begin_step(&mut self, player: &Player) {
        self.accept_run(player);
        self.accept_typed_line(player);
        self.transition = Transition::Unchanged;
    }

    /// Counts the run's commands as the lesson's.
    pub fn accept_run(&mut self, player: &Player) {
        self.scripted = Some(Signature::of(player));
    }

    /// Counts the run as the learner's, even if it has the lesson's commands.
    pub fn fork(&mut self) {
        self.scripted = None;
    }

    /// Whether the run has commands that are not the lesson's.
    pub fn is_forked(&self, player: &Player) -> bool {
        self.scripted != Some(Signature::of(player))
    }

    /// Whether the learner has changed the run.
    pub fn is_active(&self, player: &Player) -> bool {
        self.is_forked(player) || self.has_changed_settings()
    }

    pub fn has_changed_settings(&self) -> bool {
        self.own != self.kept
    }

    /// Stops keeping the embedding page's values for the settings that the lesson now sets itself.
    pub fn yield_to(&mut self, written: &Settings) {
        self.kept = binding::without(&self.kept, written, |_, _| true);
    }

    /// The last command line that the learner has run during this step, until it is accepted.
    pub fn typed_line<'a>(&self, player: &'a Player) -> Option<&'a str> {
        let entry = player.terminal.transcript().last()?;
        (Some(entry.number) != self.seen_entry).then_some(&*entry.line)
    }

    pub fn accept_typed_line(&mut self, player: &Player) {
        self.seen_entry = last_entry(player);
    }
}

/// Enough of a run's commands to notice a change.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Signature {
    pub count: usize,
    /// The time of the last command, which the user may have dragged.
    last: Option<Time>,
}

impl Signature {
    pub fn of(player: &Player) -> Signature {
        let commands = player.timeline(0).commands();
        Signature { count: commands.len(), last: commands.last().map(|last| last.moment.time) }
    }
}

pub(super) fn last_entry(player: &Player) -> Option<u64> {
    player.terminal.transcript().last().map(|entry| entry.number)
}
