//! The time bar of a player: playing up to a position, progress, and key moments, in every view.

use course::slices::{pause, pause_at_entry};
use engine::{Time, Timeline};

use super::{Changed, Player};
use crate::position::Position;
use crate::projector::{KeyMoment, Projector};
use crate::run_stats::RunStats;
use crate::simulated::Simulated;

impl Player {
    /// Where the runs stand.
    pub fn position(&self) -> Position {
        let mut position = Position::after(self.now);
        position
            .sequences
            .iter_mut()
            .zip(&self.sides)
            .for_each(|(sequence, side)| *sequence = side.timeline.moment().sequence);
        position
    }

    /// Goes to a position, or as far toward it as the memory limit allows.
    pub fn go(&mut self, position: Position) {
        let position = self.approach_within_memory(position);
        self.sides.iter_mut().enumerate().for_each(|(index, side)| position.place(index, &mut side.timeline));
        self.horizon = self.horizon.max(position.time);
        self.settle(position.time);
    }

    /// The same with pauses. What is in `simulated` is not simulated again.
    pub(crate) async fn go_in_slices(&mut self, position: Position, simulated: Option<&Simulated>) {
        let (before, share) = (Time(position.time.0.saturating_sub(1)), self.memory_share());
        for (index, side) in self.sides.iter_mut().enumerate() {
            if let Some(simulated) = simulated {
                let go = async |run: &mut Timeline<RunStats>| {
                    simulate_until(run, before, share).await;
                    if run.seek_within(before, share) {
                        position.place(index, run);
                    }
                };
                simulated.advance(&mut side.timeline, position.time, go).await;
            }
            simulate_until(&mut side.timeline, before, share).await;
        }
        self.go(position);
        pause().await;
    }

    /// Whether the playhead is at a position or beyond it. The first run decides.
    pub fn has_reached(&self, position: Position) -> bool {
        let first = &self.sides[0].timeline;
        let is_instant_over = || first.peek().is_none_or(|next| next.time > position.time);
        self.now > position.time
            || (self.now == position.time && (first.moment().sequence >= position.sequences[0] || is_instant_over()))
    }

    pub(crate) fn is_playing_to(&self, stop: Position) -> bool {
        self.is_playing && self.stop == Some(stop)
    }

    /// Plays up to a time and pauses there.
    pub fn play_until(&mut self, time: Time) {
        self.play_to(Position::after(time.max(self.now)));
    }

    /// Plays up to a position and pauses there.
    pub fn play_to(&mut self, stop: Position) {
        self.horizon = self.horizon.max(stop.time);
        self.is_playing = true;
        self.stop = Some(stop);
        self.revision += 1;
        let screen = self.screen.get_mut();
        screen.projector.take_if(|projector| projector.reel.stop_at(stop).is_none());
    }

    /// The simulated time to show beside the picture. It runs smoothly between keyframes.
    pub fn shown_time(&self) -> Time {
        self.prepared().projector.as_ref().map_or(self.now, Projector::shown_time)
    }

    /// The playhead's place on the time bar, from 0 to 1.
    pub fn progress(&mut self) -> f32 {
        self.prepared().projector.as_ref().map_or_else(|| self.share_of_horizon(self.now), Projector::progress)
    }

    /// Pauses at a place on the time bar. In a lesson it stops short of steps that were not taken yet.
    pub fn seek_progress(&mut self, progress: f32) {
        self.pause();
        self.project(|projector, last| projector.seek(progress, last));
        self.screen.get_mut().cut();
    }

    /// The dots of the time bar, in order. Those ahead are left out while a prediction is open.
    pub fn key_moments(&mut self) -> Vec<KeyMoment> {
        let screen = self.prepared();
        let mut moments = screen.projector.as_ref().map(Projector::key_moments).unwrap_or_default();
        moments.retain(|moment| moment.is_past || !screen.framing.hides_future);
        moments
    }

    /// To the next key moment, or to the one before; false if there is none.
    pub fn next_mark(&mut self, forward: bool) -> bool {
        self.go_to_neighbor(forward, true)
    }

    /// To the next change that the view shows, or to the one before; false if there is none.
    pub fn step_beat(&mut self, forward: bool) -> bool {
        self.go_to_neighbor(forward, false)
    }

    /// Advances by `elapsed_us` of real time.
    pub fn tick(&mut self, elapsed_us: u64) -> Changed {
        let is_blending = self.screen.get_mut().tick(elapsed_us);
        let mut changed = Changed { moved: self.is_playing, ..Changed::default() };
        let has_arrived = if !self.is_playing || self.is_terminal_busy() || self.is_out_of_memory() {
            false
        } else {
            self.tick_reel(elapsed_us.saturating_mul(u64::from(self.speed)) / 1_000)
        };
        if has_arrived {
            // A frame may have gone further, or stopped at a keyframe that looks the same.
            self.stop.into_iter().for_each(|stop| self.go(stop));
            self.pause();
            self.revision += 1;
            changed.finished = true;
        }
        if self.is_playing && self.is_out_of_memory() {
            self.pause();
            self.revision += 1;
            changed.finished = true;
        }
        Changed { revision: self.revision, moved: changed.moved || is_blending, ..changed }
    }

    /// Whether playing has reached its end.
    fn tick_reel(&mut self, micros: u64) -> bool {
        let stop = self.stop;
        let (mut has_arrived, mut is_used_up, mut is_lesson, mut is_cut) = (false, false, false, false);
        self.project(|projector, last| {
            let target = stop.and_then(|stop| projector.reel.stop_at(stop)).filter(|target| *target <= last);
            projector.advance(micros, target.unwrap_or(last));
            has_arrived = target.is_some_and(|target| projector.reached() >= target);
            is_used_up = projector.is_at_end() || projector.reached() >= last;
            (is_lesson, is_cut) = (projector.reel.is_lesson, projector.reel.is_cut);
        });
        if has_arrived || !is_used_up {
            return has_arrived;
        }
        // The run goes on beyond the look-ahead, or beyond what the lesson has in store.
        let screen = self.screen.get_mut();
        screen.rehearsal.take_if(|_| is_lesson && !is_cut);
        if is_cut || is_lesson || self.now < self.horizon {
            screen.invalidate();
            return false;
        }
        true
    }

    /// Moves the projector, which may go up to the keyframe that it is given, and lets the runs follow. False in the
    /// cluster view.
    fn project(&mut self, step: impl FnOnce(&mut Projector, usize)) -> bool {
        let mut screen = self.prepared();
        let rehearsal = screen.rehearsal.clone();
        let Some(projector) = &mut screen.projector else { return false };
        let given = self.sides[0].timeline.commands().len();
        let planned = rehearsal.as_ref().filter(|_| projector.reel.is_lesson).and_then(|rehearsal| {
            let command = rehearsal.timelines[0].commands().get(given)?.moment;
            rehearsal.stops.iter().rev().chain([&rehearsal.start]).find(|stop| stop.moment(0) < command).copied()
        });
        let last = planned.map_or(projector.reel.keyframes.len(), |stop| projector.reel.next_after(stop)) - 1;
        let before = projector.position();
        step(projector, last);
        let position = projector.position();
        screen.touch();
        drop(screen);
        if position != before {
            self.go(position);
            self.screen.get_mut().has_jumped = false;
        }
        true
    }

    fn go_to_neighbor(&mut self, forward: bool, only_key: bool) -> bool {
        self.pause();
        let mut has_moved = false;
        self.screen.get_mut().blend();
        self.project(|projector, last| {
            let neighbor = projector.neighbor(forward, only_key, last);
            has_moved = neighbor.map(|index| projector.go_to_keyframe(index)).is_some();
        });
        has_moved
    }

    fn share_of_horizon(&self, time: Time) -> f32 {
        (time.0 as f64 / self.horizon.0.max(1) as f64).min(1.0) as f32
    }

    /// The runs themselves. A copy would duplicate every checkpoint.
    pub(crate) fn into_timelines(self) -> Vec<Timeline<RunStats>> {
        self.sides.into_iter().map(|side| side.timeline).collect()
    }

    /// Copies of the runs.
    pub fn timelines(&self) -> Vec<Timeline<RunStats>> {
        self.sides.iter().map(|side| side.timeline.clone()).collect()
    }
}

/// Simulates what is new up to `time`, within a memory limit. A seek to that time then finds a checkpoint nearby.
async fn simulate_until(run: &mut Timeline<RunStats>, time: Time, bytes_max: u64) {
    if time <= run.end().time {
        return;
    }
    run.approach(Position::after(time).moment(0), 0);
    while run.peek().is_some_and(|next| next.time <= time) && !run.is_full(bytes_max) && run.step_entry() {
        pause_at_entry(run.moment().sequence).await;
    }
}
