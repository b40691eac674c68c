//! Keeps a viewport's animation and the runs at the same position, whichever of them moves.

use std::rc::Rc;

use engine::Time;
use views::Definition;

use super::Viewport;
use crate::animation::{Animation, Extent, Rehearsal};
use crate::cursor::{Cursor, KeyMoment};
use crate::position::Position;
use crate::runs::Runs;

impl Viewport {
    /// `None` until the view has been loaded and has looked ahead.
    pub fn cursor(&self) -> Option<&Cursor> {
        self.cursor.as_ref()
    }

    pub fn set_animation(&mut self, animation: Animation, here: Position) {
        self.cursor = Some(Cursor::new(animation, here));
    }

    /// Discards the animation unless playing can end at this position in it.
    pub fn require_stop(&mut self, stop: Position) {
        self.cursor.take_if(|cursor| cursor.animation.stop_at(stop).is_none());
    }

    pub fn key_moments(&self) -> Vec<KeyMoment> {
        let mut moments = self.cursor().map(Cursor::key_moments).unwrap_or_default();
        moments.retain(|moment| moment.is_past || !self.options.hides_future);
        moments
    }

    /// Moves the cursor to the playhead. If its animation does not reach there, returns what a new one is made from.
    pub fn missing_animation(&mut self, runs: &Runs, stop: Option<Position>) -> Option<(Extent, &'static Definition)> {
        let definition = self.options.view.definition().filter(|_| !self.is_held)?;
        let has_jumped = runs.take_jump();
        if self.cursor.is_some() && !has_jumped {
            return None;
        }
        let (here, rehearsal) = (runs.position(), self.rehearsed(runs, stop));
        let (start, end) = match &rehearsal {
            Some(rehearsal) => (rehearsal.start, rehearsal.stops.last().copied().unwrap_or(here)),
            None => (Position::after(Time::ZERO), Position::after(runs.horizon().max(runs.now()))),
        };
        self.touch();
        if let Some(cursor) = &mut self.cursor {
            let Animation { window, is_cut, is_lesson, .. } = cursor.animation;
            let is_covered = window.0 <= here.time && if is_cut { here.time < window.1 } else { window.1 == end.time };
            if is_covered && is_lesson == rehearsal.is_some() {
                cursor.locate(here);
                return None;
            }
        }
        let is_lesson = rehearsal.is_some();
        let (timelines, mut stops) = match rehearsal {
            Some(rehearsal) => (rehearsal.timelines.clone(), rehearsal.stops.clone()),
            None => (runs.timelines().to_vec(), Vec::new()),
        };
        stops.extend(stop);
        // A run that has not been played yet starts where it stands, so that its first instant is seen too.
        let start = if !is_lesson && here.time == Time::ZERO { here } else { start };
        let simulated = self.rehearsal.as_ref().map(|rehearsal| rehearsal.simulated.clone());
        let sampler = self.options.view.is_sampled().then(|| simulated.unwrap_or_default());
        Some((Extent { timelines, here, start, end, stops, is_lesson, mode: self.mode, sampler }, definition))
    }

    /// The rehearsal, if the runs have done only what it did and the playhead is within it.
    fn rehearsed(&self, runs: &Runs, stop: Option<Position>) -> Option<Rc<Rehearsal>> {
        let rehearsal = self.rehearsal.clone()?;
        let is_on_script = runs.timelines().iter().zip(&rehearsal.timelines).all(|(run, planned)| {
            let (given, planned) = (run.commands(), planned.commands());
            let is_same = given.len() <= planned.len()
                && given
                    .iter()
                    .zip(planned)
                    .all(|(one, other)| one.moment.time == other.moment.time && one.command == other.command);
            is_same && planned.get(given.len()).is_none_or(|next| run.moment() < next.moment)
        });
        let end = stop.map_or(runs.now(), |stop| stop.time.max(runs.now()));
        let is_within =
            rehearsal.start.time <= runs.now() && rehearsal.stops.last().is_some_and(|last| end <= last.time);
        (is_on_script && is_within && runs.timelines().len() == rehearsal.timelines.len()).then_some(rehearsal)
    }

    /// Lets display time pass. Returns whether playing has reached its end.
    pub fn advance(&mut self, runs: &mut Runs, stop: Option<Position>, micros: u64) -> bool {
        let (mut has_arrived, mut is_used_up, mut is_lesson, mut is_cut) = (false, false, false, false);
        self.move_cursor(runs, |cursor, last| {
            let target = stop.and_then(|stop| cursor.animation.stop_at(stop)).filter(|target| *target <= last);
            cursor.advance(micros, target.unwrap_or(last));
            has_arrived = target.is_some_and(|target| cursor.reached() >= target);
            is_used_up = cursor.is_at_end() || cursor.reached() >= last;
            (is_lesson, is_cut) = (cursor.animation.is_lesson, cursor.animation.is_cut);
        });
        if has_arrived || !is_used_up {
            return has_arrived;
        }
        // The run goes on beyond the look-ahead, or beyond what the lesson has in store.
        self.rehearsal.take_if(|_| is_lesson && !is_cut);
        if is_cut || is_lesson || runs.now() < runs.horizon() {
            self.invalidate();
            return false;
        }
        true
    }

    /// Moves the cursor, which may go up to the keyframe that it is given, and lets the runs follow.
    pub fn move_cursor(&mut self, runs: &mut Runs, step: impl FnOnce(&mut Cursor, usize)) {
        let rehearsal = self.rehearsal.clone();
        let Some(cursor) = &mut self.cursor else { return };
        let given = runs.timelines()[0].commands().len();
        let planned = rehearsal.as_ref().filter(|_| cursor.animation.is_lesson).and_then(|rehearsal| {
            let command = rehearsal.timelines[0].commands().get(given)?.moment;
            rehearsal.stops.iter().rev().chain([&rehearsal.start]).find(|stop| stop.moment(0) < command).copied()
        });
        let last = planned.map_or(cursor.animation.keyframes.len(), |stop| cursor.animation.next_after(stop)) - 1;
        let before = cursor.position();
        step(cursor, last);
        let position = cursor.position();
        self.touch();
        if position != before {
            runs.go(position);
            runs.take_jump();
        }
    }

    /// Goes to the next keyframe or key moment, or to the one before. False if there is none.
    pub fn go_to_neighbor(&mut self, runs: &mut Runs, forward: bool, only_key: bool) -> bool {
        let mut has_moved = false;
        self.blend();
        self.move_cursor(runs, |cursor, last| {
            let neighbor = cursor.neighbor(forward, only_key, last);
            has_moved = neighbor.map(|index| cursor.go_to_keyframe(index)).is_some();
        });
        has_moved
    }
}
