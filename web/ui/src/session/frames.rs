//! What a session does in a frame: it runs queued jobs, looks ahead, advances the clock and paints.

use std::rc::Rc;

use picture::Picture;
use player::Player;
use views::{Room, Stage};

use super::{Inner, Session};
use crate::frame_loop::{self, Animated};
use crate::statistics;

/// How long commands in the terminal may work in one frame.
const TERMINAL_MS: f64 = 12.0;
/// A longer gap between two frames (a busy machine, a tab that was hidden) counts as this long.
const FRAME_MS_MAX: f64 = 100.0;
/// Longer than any blend between two pictures.
const BLEND_US_MAX: u64 = 10_000_000;

impl Inner {
    /// Applies the queued jobs.
    fn run_jobs(&self) {
        let jobs = self.jobs.take();
        if jobs.is_empty() {
            return;
        }
        let mut player = self.player.borrow_mut();
        jobs.into_iter().for_each(|job| job(&mut player));
        player.set_reduced_motion(self.reduces_motion.get());
        self.revision.set(self.revision.get() + 1);
        self.key_styles.replace(None);
        self.listeners.mark_urgent();
        self.is_dirty.set(true);
    }

    /// Advances the clock. Returns whether anything has to be painted.
    fn advance(&self, elapsed_ms: f64) -> bool {
        let mut has_moved = self.is_dirty.replace(false);
        let mut player = self.player.borrow_mut();
        let before = player.runs.revision();
        if !self.places.is_seen() {
            // Off screen nothing plays, and a goal would wait for its judgment forever.
            player.skip_replay();
        } else if player.is_animating() {
            let sequence = player.timeline(0).moment().sequence;
            let changed = player.tick((elapsed_ms * 1_000.0) as u64);
            statistics::entries_processed(player.timeline(0).moment().sequence.saturating_sub(sequence));
            has_moved = true;
            if changed.finished || !player.is_animating() {
                self.revision.set(self.revision.get() + 1);
            }
        }
        if player.attach_terminal().advance(&frame_loop::time_slice(TERMINAL_MS)) {
            self.key_styles.replace(None);
        }
        if player.runs.revision() != before {
            self.revision.set(self.revision.get() + 1);
            has_moved = true;
        }
        has_moved
    }

    /// Works on the look-ahead that the next picture needs. If that takes the whole frame, it returns false, and the
    /// last picture stays on screen for another frame.
    pub(super) fn look_ahead(&self, has_time: &dyn Fn() -> bool) -> bool {
        let mut player = self.player.borrow_mut();
        // Without a figure nothing is drawn. A running command changes the run in every frame, and its output must not
        // wait.
        let is_needed = self.describe_figure(&mut player).is_some() && !player.terminal.is_busy();
        let is_ready = !is_needed || player.look_ahead_while(has_time);
        self.is_looking_ahead.set(!is_ready);
        if !is_ready {
            self.is_dirty.set(true);
            // Time spent on the work does not count as playback time.
            self.last_frame_ms.set(None);
        }
        is_ready
    }

    /// Tells the player about its figure, and returns the stage if there is one. This is repeated for each frame,
    /// because a job may have replaced the player or changed the number of its runs.
    fn describe_figure(&self, player: &mut Player) -> Option<Stage> {
        let stage = self.stage.get()?;
        player.set_offers_why(self.offers_why.get());
        player.set_stage(stage);
        Some(stage)
    }

    /// How the picture uses its figure; `None` without a figure.
    pub(super) fn room(&self, player: &mut Player) -> Option<Room> {
        let stage = self.describe_figure(player)?;
        // A player cannot choose a room while a copy of it is being changed.
        Some(player.room().unwrap_or_else(|| stage.fixed()))
    }

    /// Makes the frame that painters show.
    pub(super) fn draw(&self) -> Option<Rc<Picture>> {
        let mut player = self.player.borrow_mut();
        let Room { size, factor } = self.room(&mut player)?;
        self.factor.set(factor);
        let mut picture = player.picture(size);
        // Off screen there are no further frames, and a printout must not show the start of a blend.
        if player.is_animating() && !player.is_playing() && !self.places.is_seen() {
            player.tick(BLEND_US_MAX);
            picture = player.picture(size);
        }
        picture
    }

    /// Uses a frame for pending work, or else for the next picture.
    fn work_or_paint(self: Rc<Self>, now_ms: f64) {
        // Queued jobs wait for a change that is under way. Its first picture is painted in a frame of its own.
        if self.is_changing() || (self.has_work() && !self.is_dirty.get()) {
            return self.work_one_slice();
        }
        // Both a job and the clock can outdate the look-ahead.
        let has_time = frame_loop::time_slice(frame_loop::SLICE_MS);
        self.run_jobs();
        if !self.look_ahead(&has_time) {
            return;
        }
        let elapsed_ms = self.last_frame_ms.replace(Some(now_ms)).map_or(0.0, |last| now_ms - last);
        let has_moved = self.advance(elapsed_ms.clamp(0.0, FRAME_MS_MAX));
        if !self.look_ahead(&has_time) {
            return;
        }
        // First, because a listener may change the player.
        self.notify(now_ms);
        if has_moved {
            let picture = self.draw();
            Session(self).paint(picture);
        }
        statistics::frame_ended(now_ms);
    }

    fn notify(&self, now_ms: f64) {
        let is_playing = self.player.borrow().is_playing();
        self.listeners.notify(self.revision.get(), is_playing, now_ms);
    }
}

impl Animated for Inner {
    fn wants_frame(&self) -> bool {
        if self.is_dead.get() {
            return false;
        }
        let is_running = self.player.try_borrow().is_ok_and(|player| player.is_animating()) && self.places.is_seen();
        if !is_running {
            self.last_frame_ms.set(None);
        }
        let is_busy = self.player.try_borrow().is_ok_and(|player| player.terminal.is_busy() || player.is_replaying());
        self.is_dirty.get() || is_running || is_busy || self.has_work()
    }

    fn frame(self: Rc<Self>, now_ms: f64) {
        Rc::clone(&self).work_or_paint(now_ms);
        self.listeners.notify_always(self.revision.get());
    }
}
