//! Runs what is typed into the terminal: in slices while a command has work, and along with the playhead while a
//! console client waits.

use engine::{Duration, Moment, Time};
use kafka_tools::Activity;
use run_stats::RunStats;
use shell::Job;

use super::Interpreter;
use super::Terminal;
use super::tab::Tab;
use crate::runs::Runs;
use crate::transport::Transport;

/// Texts that can be typed ahead of a busy command.
const TYPED_MAX: usize = 100;
/// Playing goes past the end of the time bar for this long after a client was last used or printed something. That is
/// enough for a rebalance, and an idle cluster still comes to rest.
const PLAY_ON: Duration = Duration::from_secs(15);

/// What the terminal remembers of the playhead between frames.
#[derive(Clone, Debug, Default)]
pub(super) struct Follower {
    /// The revision of the runs when the clients last caught up.
    revision: u64,
    /// Commands have moved the runs, and the picture has not followed yet.
    has_moved: bool,
    was_playing: bool,
    play_until: Time,
}

/// A terminal with the runs that its commands act on, and the transport that its clients start.
#[derive(Debug)]
pub struct AttachedTerminal<'a> {
    pub(crate) terminal: &'a mut Terminal,
    pub(crate) runs: &'a mut Runs,
    pub(crate) transport: &'a mut Transport,
}

impl AttachedTerminal<'_> {
    /// Enter in the active tab: a command, or lines for the running producer. A busy tab reads them when it is done.
    /// False if they are refused, because a consumer runs there or too much was typed ahead.
    pub fn enter(&mut self, text: &str) -> bool {
        self.terminal.has_typed_input |= !text.trim().is_empty();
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
            self.transport.finish_replay(self.runs);
            self.advance(&|| false);
        }
        is_taken
    }

    /// Ctrl+C in the active tab. A client commits and closes in the next calls of [`Self::advance`].
    pub fn interrupt(&mut self) {
        self.signal(self.terminal.active, &|job, timeline| job.interrupt(timeline));
    }

    /// Closes the active tab, unless it is the only one. Its command is stopped as by Ctrl+C.
    pub fn close_tab(&mut self) {
        let index = self.terminal.active;
        if self.terminal.tabs.len() > 1 {
            self.cancel(index);
            self.terminal.activate(if index == 0 { 1 } else { index - 1 });
            self.terminal.tabs.remove(index);
            self.terminal.active = index.saturating_sub(1);
        }
    }

    /// Ends the command of a tab at once.
    fn cancel(&mut self, index: usize) {
        self.signal(index, &|job, timeline| (Interpreter::get().cancel)(job, timeline));
        let before = self.moments();
        while self.terminal.tabs[index].foreground.is_some() {
            self.step_tab(index);
        }
        self.follow_commands(&before, true);
    }

    fn signal(&mut self, index: usize, send: &dyn Fn(&mut Job, &mut engine::Timeline<RunStats>)) {
        self.runs.align();
        let before = self.moments();
        let tab = &mut self.terminal.tabs[index];
        tab.typed.clear();
        tab.signal(self.runs.timelines_mut(), "^C\n", send);
        self.follow_commands(&before, true);
    }

    /// Lets commands work while `has_time` returns true, and running clients print what has happened since the last
    /// call. Call it in every frame, after [`crate::Player::tick`]. Returns whether a command has moved or changed
    /// the runs.
    pub fn advance(&mut self, has_time: &dyn Fn() -> bool) -> bool {
        if self.terminal.is_idle() {
            return false;
        }

        if self.runs.is_out_of_memory() {
            // A command that waits, such as `sleep`, would simulate further.
            for index in 0..self.terminal.tabs.len() {
                if self.terminal.tabs[index].has_work() && self.terminal.follower.has_moved {
                    self.cancel(index);
                }
            }
        }

        // Commands work while there is time. Then the other tabs catch up with the runs.
        let was_busy = self.terminal.is_busy();
        let mut has_acted = false;
        if was_busy || self.runs.revision() != self.terminal.follower.revision {
            self.runs.align();
            let before = self.moments();
            while self.step_tabs(true) && has_time() {}
            self.step_tabs(false);
            has_acted = self.follow_commands(&before, was_busy);
        }

        // A running client keeps playback going for a while past the end of the time bar.
        let follower = &self.terminal.follower;
        let has_run_out =
            follower.was_playing && !self.transport.is_playing() && self.runs.now() >= self.runs.horizon();
        if has_run_out && self.runs.now() < follower.play_until && self.has_live_client() {
            self.transport.play(self.runs);
        }

        // The next frame compares with this state.
        self.terminal.follower.revision = self.runs.revision();
        self.terminal.follower.was_playing = self.transport.is_playing();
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
        self.terminal.tabs[index].step(self.runs.timelines_mut());
        self.terminal.swap_files(index);
        if self.terminal.tabs[index].entry_count != entry_count {
            self.runs.touch();
        }
    }

    fn has_live_client(&self) -> bool {
        self.terminal.tabs.iter().any(|tab| matches!(tab.activity(), Activity::Reading | Activity::Waiting))
    }

    fn moments(&self) -> Vec<Moment> {
        self.runs.timelines().iter().map(|run| run.moment()).collect()
    }

    /// Updates the screens and the playhead after jobs have used the runs. If the user asked for that, clients that
    /// keep running start the playback.
    fn follow_commands(&mut self, before: &[Moment], was_asked: bool) -> bool {
        let has_acted = self.moments() != before;
        let has_printed = self.terminal.tabs.iter_mut().map(Tab::refresh).filter(|is_new| *is_new).count() > 0;
        if was_asked || has_acted || has_printed {
            self.runs.touch();
        }
        self.terminal.follower.has_moved |= has_acted;
        if self.terminal.is_busy() {
            if has_acted {
                self.runs.follow_timelines();
            }
        } else if std::mem::take(&mut self.terminal.follower.has_moved) {
            self.runs.operate(|_| ());
            if was_asked && !self.transport.is_playing() && self.has_live_client() {
                self.transport.play(self.runs);
            }
        }
        if has_acted || has_printed {
            self.terminal.follower.play_until = self.runs.now() + PLAY_ON;
        }
        has_acted
    }
}
