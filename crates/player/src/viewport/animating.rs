//! Keeps a viewport's reel and the runs at the same position, whichever of them moves.

use std::rc::Rc;

use engine::Time;
use views::Definition;

use super::Viewport;
use crate::position::Position;
use crate::projector::{KeyMoment, Projector};
use crate::reel::{Reel, Rehearsal, Stretch};
use crate::runs::Runs;

impl Viewport {
    /// `None` until the view has been loaded and has looked ahead.
    pub fn projector(&self) -> Option<&Projector> {
        self.projector.as_ref()
    }

    pub fn set_reel(&mut self, reel: Reel, here: Position) {
        self.projector = Some(Projector::new(reel, here));
    }

    /// Discards the reel unless playing can end at this position in it.
    pub fn require_stop(&mut self, stop: Position) {
        self.projector.take_if(|projector| projector.reel.stop_at(stop).is_none());
    }

    pub fn key_moments(&self) -> Vec<KeyMoment> {
        let mut moments = self.projector().map(Projector::key_moments).unwrap_or_default();
        moments.retain(|moment| moment.is_past || !self.framing.hides_future);
        moments
    }

    /// Moves the projector to the playhead. If its reel does not reach there, returns what a new one is made from.
    pub fn missing_reel(&mut self, runs: &Runs, stop: Option<Position>) -> Option<(Stretch, &'static Definition)> {
        let definition = self.framing.view.definition().filter(|_| !self.is_held)?;
        let has_jumped = runs.take_jump();
        if self.projector.is_some() && !has_jumped {
            return None;
        }
        let (here, rehearsal) = (runs.position(), self.rehearsed(runs, stop));
        let (start, end) = match &rehearsal {
            Some(rehearsal) => (rehearsal.start, rehearsal.stops.last().copied().unwrap_or(here)),
            None => (Position::after(Time::ZERO), Position::after(runs.horizon().max(runs.now()))),
        };
        self.touch();
        if let Some(projector) = &mut self.projector {
            let Reel { window, is_cut, is_lesson, .. } = projector.reel;
            let is_covered = window.0 <= here.time && if is_cut { here.time < window.1 } else { window.1 == end.time };
            if is_covered && is_lesson == rehearsal.is_some() {
                projector.locate(here);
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
        let sampler = self.framing.view.is_sampled().then(|| simulated.unwrap_or_default());
        Some((Stretch { timelines, here, start, end, stops, is_lesson, mode: self.mode, sampler }, definition))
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
        self.move_projector(runs, |projector, last| {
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
        self.rehearsal.take_if(|_| is_lesson && !is_cut);
        if is_cut || is_lesson || runs.now() < runs.horizon() {
            self.invalidate();
            return false;
        }
        true
    }

    /// Moves the projector, which may go up to the keyframe that it is given, and lets the runs follow.
    pub fn move_projector(&mut self, runs: &mut Runs, step: impl FnOnce(&mut Projector, usize)) {
        let rehearsal = self.rehearsal.clone();
        let Some(projector) = &mut self.projector else { return };
        let given = runs.timelines()[0].commands().len();
        let planned = rehearsal.as_ref().filter(|_| projector.reel.is_lesson).and_then(|rehearsal| {
            let command = rehearsal.timelines[0].commands().get(given)?.moment;
            rehearsal.stops.iter().rev().chain([&rehearsal.start]).find(|stop| stop.moment(0) < command).copied()
        });
        let last = planned.map_or(projector.reel.keyframes.len(), |stop| projector.reel.next_after(stop)) - 1;
        let before = projector.position();
        step(projector, last);
        let position = projector.position();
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
        self.move_projector(runs, |projector, last| {
            let neighbor = projector.neighbor(forward, only_key, last);
            has_moved = neighbor.map(|index| projector.go_to_keyframe(index)).is_some();
        });
        has_moved
    }
}
