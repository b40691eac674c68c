//! Playing and the time bar: what moves the transport, the viewport and the runs together.

use std::ops::Range;

use engine::{Event, Time};
use picture::{Action, ViewChange};

use super::Player;
use crate::cursor::Cursor;
use crate::key_moment::KeyMoment;
use crate::pacing::PaceMode;
use crate::position::Position;
use crate::runs::Runs;
use crate::transport::Replay;
use crate::viewport::Viewport;

/// One press of "Skip ahead" simulates at most this many queue entries, so that it cannot freeze the page.
const SKIPPED_ENTRIES_MAX: usize = 200_000;

/// What a tick changed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Changed {
    /// The [revision](Runs::revision) after it.
    pub revision: u64,
    /// The picture has to be painted again.
    pub moved: bool,
    /// Playing ended by itself.
    pub finished: bool,
}

impl Player {
    pub fn is_playing(&self) -> bool {
        self.transport.is_playing()
    }

    /// Whether time changes the picture: it plays, or one picture is turning into another.
    pub fn is_animating(&self) -> bool {
        self.is_playing() || self.viewport().is_blending()
    }

    /// Starts playing, also past the end of the time bar. False if nothing is left to happen, or at the memory limit.
    pub fn play(&mut self) -> bool {
        self.transport.play(&mut self.runs)
    }

    /// Plays up to a time and pauses there.
    pub fn play_until(&mut self, time: Time) {
        self.play_to(Position::after(time.max(self.now())));
    }

    /// Plays up to a position and pauses there.
    pub fn play_to(&mut self, stop: Position) {
        self.runs.extend_to(stop.time);
        self.runs.touch();
        self.transport.play_to(stop);
        self.viewport().require_stop(stop);
    }

    /// Jumps to just before a time, and plays what happens from then on.
    pub(super) fn skip_to(&mut self, time: Time) {
        let target = Position::after(Time(time.0.saturating_sub(1)).max(self.now()));
        let first = &mut self.runs.timelines_mut()[0];
        let reached = if first.approach(target.moment(0), SKIPPED_ENTRIES_MAX) { target.time } else { first.now() };
        self.seek(reached);
        self.runs.extend();
        self.play();
    }

    /// Brings the runs to the state that the picture's buttons were drawn for.
    /// A replay goes to its end instead, so that a command does not discard the rest of the run.
    fn catch_up(&mut self) {
        self.skip_replay();
        let now = self.now();
        drop(self.viewport());
        let viewport = self.viewport.get_mut();
        if viewport.cursor().is_some_and(|cursor| cursor.position().time == now) {
            let is_motion_reduced = viewport.is_motion_reduced;
            viewport.move_cursor(&mut self.runs, |cursor, _| cursor.catch_up(is_motion_reduced));
        }
    }

    /// Call it before giving the commands of a press. What is on its way lands first, even if playback is paused.
    pub fn catch_up_before(&mut self, action: &Action) {
        self.catch_up();
        self.land_before(action);
    }

    /// Lets what is on its way land, if the action is going to start the animation again from the runs' position.
    pub(super) fn land_before(&mut self, action: &Action) {
        let restarts = matches!(
            action,
            Action::Run(_)
                | Action::Set(..)
                | Action::View(ViewChange::Show(..) | ViewChange::Focus(_) | ViewChange::Query(_))
        );
        if restarts && self.transport.stop().is_none() && !self.is_replaying() {
            drop(self.viewport());
            self.viewport.get_mut().land_before(&mut self.runs, action);
        }
    }

    pub fn pause(&mut self) {
        self.transport.pause();
    }

    /// Goes to the start, paused.
    pub fn to_start(&mut self) {
        self.pause();
        self.runs.go_to_start();
    }

    pub fn mode(&self) -> PaceMode {
        self.viewport.borrow().mode()
    }

    /// Chooses elastic or even pacing. The simulated time stays.
    pub fn set_mode(&mut self, mode: PaceMode) {
        self.viewport().set_mode(mode);
        self.runs.touch();
    }

    /// The simulated time to show beside the picture. It runs smoothly between keyframes.
    pub fn shown_time(&self) -> Time {
        let rewinding = self.transport.replay().and_then(Replay::rewinding_time);
        rewinding.unwrap_or_else(|| self.prepared().cursor().map_or(self.now(), Cursor::shown_time))
    }

    /// The place on the time bar, from 0 to 1.
    pub fn progress(&mut self) -> f32 {
        let rewinding = self.transport.replay().and_then(Replay::rewinding_time);
        if let Some(progress) = rewinding.and_then(|time| self.progress_at(time)) {
            return progress;
        }
        let by_time = (self.now().0 as f64 / self.runs.horizon().0.max(1) as f64).min(1.0) as f32;
        let viewport = self.prepared();
        viewport.cursor().map_or(by_time, |cursor| viewport.scale().place(cursor.progress()))
    }

    /// The place of a time on the time bar, unless it is beyond the end.
    pub fn progress_at(&mut self, time: Time) -> Option<f32> {
        let viewport = self.prepared();
        Some(viewport.scale().place(viewport.cursor()?.progress_at(time)?))
    }

    /// The parts of the time bar into which long quiet periods are squeezed, in order.
    pub fn time_bar_breaks(&mut self) -> Vec<Range<f32>> {
        self.prepared().scale().breaks()
    }

    /// Pauses at a place on the time bar. In a lesson it stops short of steps that were not taken yet.
    pub fn seek_progress(&mut self, progress: f32) {
        self.pause();
        let (viewport, runs) = self.prepared_with_runs();
        let share = viewport.scale().share(progress.max(0.0));
        viewport.move_cursor(runs, |cursor, last| cursor.seek(share, last));
        viewport.cut();
    }

    /// The dots of the time bar, in order. Those ahead are left out while a prediction is open.
    pub fn key_moments(&mut self) -> Vec<KeyMoment> {
        self.prepared().key_moments()
    }

    /// Pauses at the next key moment, or at the one before. False if there is none.
    pub fn next_mark(&mut self, forward: bool) -> bool {
        self.pause();
        let (viewport, runs) = self.prepared_with_runs();
        viewport.go_to_neighbor(runs, forward, true)
    }

    /// Pauses at the next change that the view shows, or at the one before. False if there is none.
    pub fn step_beat(&mut self, forward: bool) -> bool {
        self.pause();
        let (viewport, runs) = self.prepared_with_runs();
        viewport.go_to_neighbor(runs, forward, false)
    }

    /// Pauses after the next event, or before the last one. Returns the events that were passed, with their sides.
    pub fn step_event(&mut self, forward: bool) -> Vec<(usize, Event)> {
        self.pause();
        if forward { self.runs.step() } else { self.runs.step_back() }
    }

    /// The display time for which playing goes on at least.
    pub(crate) fn micros_left(&self) -> u64 {
        if self.is_playing() { self.prepared().micros_left(&self.runs, self.transport.stop()) } else { 0 }
    }

    /// Advances by `elapsed_us` of real time.
    pub fn tick(&mut self, elapsed_us: u64) -> Changed {
        let moved = self.is_animating();
        if self.is_playing() && !self.terminal.is_busy() {
            self.prepared().begin_blend();
        }
        let played_us = self.viewport().tick(elapsed_us);

        // Advance the animation, unless the terminal is using the runs or they have reached the memory limit.
        let stop = self.transport.stop();
        let micros = self.transport.spend(elapsed_us, played_us);
        let has_arrived = self.is_playing() && !self.terminal.is_busy() && !self.runs.is_out_of_memory() && {
            let (viewport, runs) = self.prepared_with_runs();
            viewport.advance(runs, stop, micros)
        };

        // A replay ends at its result, or when it has taken too long.
        if self.transport.replay().is_some_and(|replay| has_arrived || replay.is_overdue()) {
            self.skip_replay();
            return Changed { revision: self.runs.revision(), moved, finished: !self.is_playing() };
        }

        if has_arrived && let Some(stop) = stop {
            // A frame may have gone further, or stopped at a keyframe that looks the same.
            self.runs.go(stop);
        }

        // At the end of the time bar, an open-ended run goes on for as long as the user is active.
        let is_attended = self.transport.count_time(elapsed_us);
        let goes_on =
            has_arrived && stop.is_none() && self.plays_past_end() && is_attended && self.runs.make_room_to_play();
        if goes_on && self.runs.take_edit() {
            let viewport = self.viewport.get_mut();
            viewport.extend();
            viewport.shorten_blend();
        }

        // Any other run pauses there, and every run pauses at the memory limit.
        let finished = (has_arrived && !goes_on) || (self.is_playing() && self.runs.is_out_of_memory());
        if finished {
            self.pause();
            self.runs.touch();
        }
        Changed { revision: self.runs.revision(), moved, finished }
    }

    /// Whether the time bar grows as playing reaches its end. An example that nobody has touched rests on its result.
    fn plays_past_end(&self) -> bool {
        self.mode() == PaceMode::Live || (self.subject().changes.leave_end_open() && self.runs.is_open_ended())
    }

    pub(super) fn prepared_with_runs(&mut self) -> (&mut Viewport, &mut Runs) {
        drop(self.prepared());
        (self.viewport.get_mut(), &mut self.runs)
    }
}
