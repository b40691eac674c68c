//! Runs what is typed into the terminal: in slices while a command has work, and along with the playhead while a
//! console client waits.

use console::Activity;
use engine::{Duration, Moment, Time};
use shell::Job;

use super::Interpreter;
use super::tab::Tab;
use crate::player::Player;

/// Texts that can be typed ahead of a busy command.
const TYPED_MAX: usize = 100;
/// Playing goes past the end of the time bar for this long after a client was last used or printed something. That is
/// enough for a rebalance, and an idle cluster still comes to rest.
const PLAY_ON: Duration = Duration::from_secs(15);

/// What the terminal remembers of the playhead between frames.
#[derive(Clone, Debug, Default)]
pub(super) struct Follower {
    /// The player's revision when the clients last caught up.
    revision: u64,
    /// Commands have moved the runs, and the picture has not followed yet.
    has_moved: bool,
    was_playing: bool,
    play_until: Time,
}

impl Player {
    /// Enter in the active tab: a command, or lines for the running producer. A busy tab reads them when it is done.
    /// False if they are refused, because a consumer runs there or too much was typed ahead.
    pub fn enter(&mut self, text: &str) -> bool {
        self.type_ahead(Some(text.to_string()))
    }

    /// Ctrl+D in the active tab.
    pub fn end_input(&mut self) {
        self.type_ahead(None);
    }

    fn type_ahead(&mut self, typed: Option<String>) -> bool {
        let tab = self.terminal.active_mut();
        let is_taken = tab.activity() != Activity::Waiting && tab.typed.len() < TYPED_MAX;
        if is_taken {
            tab.typed.push_back(typed);
            self.advance_terminal(&|| false);
        }
        is_taken
    }

    /// Ctrl+C in the active tab. A client commits and closes in the next calls of [`Player::advance_terminal`].
    pub fn interrupt(&mut self) {
        self.signal(self.terminal.active, &|job, timeline| job.interrupt(timeline));
    }

    /// Ends the command of a tab at once.
    pub(super) fn cancel(&mut self, index: usize) {
        self.signal(index, &|job, timeline| (Interpreter::get().cancel)(job, timeline));
        let before = self.moments();
        while self.terminal.tabs[index].foreground.is_some() {
            self.step_tab(index);
        }
        self.follow_commands(&before, true);
    }

    fn signal(&mut self, index: usize, send: &dyn Fn(&mut Job, &mut engine::Timeline<crate::run_stats::RunStats>)) {
        self.align();
        let (before, tab) = (self.moments(), &mut self.terminal.tabs[index]);
        tab.typed.clear();
        tab.signal(&mut self.sides, "^C\n", send);
        self.follow_commands(&before, true);
    }

    /// Whether a command has work left. Until it is done, the playhead belongs to it and the picture stands still.
    pub fn is_terminal_busy(&self) -> bool {
        self.terminal.tabs.iter().any(Tab::has_work)
    }

    /// Whether every tab is at its prompt.
    pub fn is_terminal_idle(&self) -> bool {
        self.terminal.tabs.iter().all(|tab| tab.foreground.is_none() && tab.typed.is_empty())
    }

    /// Lets commands work while `has_time` returns true, and running clients print what has happened since the last
    /// call. Call it in every frame, after [`Player::tick`]. Returns whether a command has moved or changed the runs.
    pub fn advance_terminal(&mut self, has_time: &dyn Fn() -> bool) -> bool {
        if self.is_terminal_idle() {
            return false;
        }
        if self.is_out_of_memory() {
            // A command that waits, such as `sleep`, would simulate further.
            for index in 0..self.terminal.tabs.len() {
                if self.terminal.tabs[index].has_work() && self.terminal.follower.has_moved {
                    self.cancel(index);
                }
            }
        }
        let (was_busy, mut has_acted) = (self.is_terminal_busy(), false);
        if was_busy || self.revision != self.terminal.follower.revision {
            self.align();
            let before = self.moments();
            while self.step_tabs(true) && has_time() {}
            self.step_tabs(false);
            has_acted = self.follow_commands(&before, was_busy);
        }
        let follower = &self.terminal.follower;
        let has_run_out = follower.was_playing && !self.is_playing && self.now >= self.horizon;
        if has_run_out && self.now < follower.play_until && self.has_live_client() {
            self.play();
        }
        (self.terminal.follower.revision, self.terminal.follower.was_playing) = (self.revision, self.is_playing);
        has_acted
    }

    /// One step in each tab that has work, or in each that has none. Whether there was such a tab.
    fn step_tabs(&mut self, with_work: bool) -> bool {
        let mut has_stepped = false;
        for index in 0..self.terminal.tabs.len() {
            if self.terminal.tabs[index].has_work() == with_work {
                self.step_tab(index);
                has_stepped = true;
            }
        }
        has_stepped
    }

    fn step_tab(&mut self, index: usize) {
        let entry_count = self.terminal.tabs[index].entry_count;
        self.terminal.swap_files(index);
        self.terminal.tabs[index].step(&mut self.sides);
        self.terminal.swap_files(index);
        self.revision += u64::from(self.terminal.tabs[index].entry_count != entry_count);
    }

    fn has_live_client(&self) -> bool {
        self.terminal.tabs.iter().any(|tab| matches!(tab.activity(), Activity::Reading | Activity::Waiting))
    }

    fn moments(&self) -> Vec<Moment> {
        self.sides.iter().map(|side| side.timeline.moment()).collect()
    }

    /// Updates the screens and the playhead after jobs have used the runs. If the user asked for that, clients that
    /// keep running start the playback.
    fn follow_commands(&mut self, before: &[Moment], was_asked: bool) -> bool {
        let has_acted = self.moments() != before;
        let has_printed = self.terminal.tabs.iter_mut().map(Tab::refresh).filter(|is_new| *is_new).count() > 0;
        self.revision += u64::from(was_asked || has_acted || has_printed);
        self.terminal.follower.has_moved |= has_acted;
        if self.is_terminal_busy() {
            // A new picture needs a new look-ahead, which would take longer than the slice itself.
            if has_acted {
                self.now = self.sides.iter().map(|side| side.timeline.now()).min().unwrap_or(self.now);
                self.horizon = self.horizon.max(self.now);
            }
        } else if std::mem::take(&mut self.terminal.follower.has_moved) {
            self.operate(|_| ());
            if was_asked && !self.is_playing && self.has_live_client() {
                self.play();
            }
        }
        if has_acted || has_printed {
            self.terminal.follower.play_until = self.now + PLAY_ON;
        }
        has_acted
    }
}
