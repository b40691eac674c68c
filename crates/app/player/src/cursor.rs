//! The playhead on an animation: which two keyframes it is between, and the picture there.

use std::cell::RefCell;
use std::rc::Rc;

use engine::{Duration, Time};
use picture::{
    ARRIVAL, Action, Control, Picture, REST_MILLIS, Staging, Tone, Tween, carry_controls, ease, without_easing,
};
use views::Milestone;

use crate::animation::{Animation, DrawOptions};
use crate::annotations::Annotations;
use crate::drawings::{Drawings, Still};
use crate::headline;
use crate::key_moment::KeyMoment;
use crate::pacing::{Keyframe, PaceMode};
use crate::position::Position;
use crate::scale::Scale;

/// Things rest at the end of a keyframe's time, but for no more than this share of it.
const REST_SHARE_MAX: f32 = 0.16;
/// What is left of a motion in which nothing travels or counts down, in microseconds. Its effects fade in then.
const FADING: u64 = 400_000;
/// A press skips at most this much of a wait, to let the things that travel during that wait land.
const SKIPPED_WAIT_MAX: Duration = Duration::from_millis(600);
/// Dots on a time bar. Beyond this, problems and other key moments are each thinned out evenly.
const KEY_MOMENTS_MAX: usize = 40;

#[derive(Clone, Debug)]
pub struct Cursor {
    pub animation: Animation,
    /// Where the present motion began: a keyframe, or wherever a seek ended.
    from: Still,
    /// The keyframe that it leads to.
    next: usize,
    elapsed: u64,
    /// The display time up to which the run has happened: where the cursor began, or the furthest that it has played.
    /// Seeking leaves it alone, so that the scale does not change under the pointer.
    played: u64,
    /// The view's own pictures. Clones share them for as long as they draw in the same way.
    drawn: Rc<RefCell<Drawings>>,
    annotated: Drawings,
    /// That of the latest frame between two keyframes.
    tween: Option<Tween>,
    /// Playback skips the present motion up to here, once its pictures have shown that nothing happens before.
    idle_until: u64,
}

impl Cursor {
    pub fn new(animation: Animation, here: Position) -> Cursor {
        let next = animation.next_after(here);
        Cursor {
            next,
            played: animation.arrivals[next - 1],
            from: (here, None),
            elapsed: 0,
            animation,
            drawn: Rc::default(),
            annotated: Drawings::default(),
            tween: None,
            idle_until: 0,
        }
    }

    /// Where the runs themselves stand.
    pub fn position(&self) -> Position {
        self.from.0
    }

    /// The index of the last keyframe that was reached.
    pub fn reached(&self) -> usize {
        self.next - 1
    }

    pub fn is_at_end(&self) -> bool {
        self.next >= self.animation.keyframes.len()
    }

    pub fn locate(&mut self, here: Position) {
        self.from = (here, None);
        self.next = self.animation.next_after(here);
        self.elapsed = 0;
        self.idle_until = 0;
    }

    pub fn go_to_keyframe(&mut self, index: usize) {
        let keyframe = &self.animation.keyframes[index];
        self.from = (keyframe.position, keyframe.cue);
        self.next = index + 1;
        self.elapsed = 0;
        self.idle_until = 0;
    }

    /// The index of the last key moment up to a position, or without one that of the last keyframe.
    pub fn key_moment_before(&self, position: Position) -> usize {
        let passed = &self.animation.keyframes[..self.animation.next_after(position)];
        let key_moment = passed.iter().rposition(|keyframe| keyframe.key_moment.is_some());
        key_moment.unwrap_or(passed.len() - 1)
    }

    /// Lets display time pass, up to keyframe `last`.
    pub fn advance(&mut self, mut micros: u64, last: usize) {
        while self.next <= last
            && let Some(keyframe) = self.animation.keyframes.get(self.next)
        {
            let needed = keyframe.micros - self.elapsed;
            if micros < needed {
                self.elapsed += micros;
                return;
            }
            micros -= needed;
            self.go_to_keyframe(self.next);
        }
    }

    /// [`Cursor::advance`] during playback.
    pub fn play(&mut self, micros: u64, last: usize) {
        self.advance(micros + self.idle_until.saturating_sub(self.elapsed), last);
        self.played = self.played.max(self.animation.arrivals[self.reached()] + self.elapsed);
    }

    /// The scale of the time bar. A lesson's steps are short anyway, and constant speed needs a linear scale.
    pub fn scale(&self) -> Scale {
        let Animation { keyframes, arrivals, is_lesson, mode, .. } = &self.animation;
        if *is_lesson || *mode == PaceMode::Even {
            return Scale::default();
        }
        Scale::fitted(keyframes, arrivals, self.played, self.animation.deadline.is_some())
    }

    /// The display time that is left until a keyframe.
    pub fn micros_until(&self, index: usize) -> u64 {
        let arrivals = &self.animation.arrivals;
        arrivals[index].saturating_sub(arrivals[self.reached()] + self.elapsed)
    }

    /// Goes to a share of the animation's display time, but not beyond keyframe `last`.
    pub fn seek(&mut self, progress: f32, last: usize) {
        self.go_to_keyframe(0);
        self.advance((f64::from(progress.clamp(0.0, 1.0)) * self.animation.micros() as f64).round() as u64, last);
    }

    fn share(&self) -> f32 {
        let Some(next) = self.animation.keyframes.get(self.next) else { return 0.0 };
        let share = self.elapsed as f32 / next.micros as f32;
        if next.is_tick {
            without_easing(share)
        } else {
            (self.elapsed as f32 / 1_000.0 / moving_millis(next)).min(1.0)
        }
    }

    /// Completes the present motion if its effect is on screen already.
    pub fn catch_up(&mut self, is_motion_reduced: bool) {
        if self.share() >= if is_motion_reduced { 0.5 } else { ARRIVAL } {
            self.go_to_keyframe(self.next);
        }
    }

    /// The present motion and its share, if things are on their way that may land before `action` is performed.
    pub fn motion_before(&mut self, action: &Action, options: DrawOptions<'_>) -> Option<(Tween, f32)> {
        let next = self.animation.keyframes.get(self.next).filter(|_| self.elapsed > 0 && !self.animation.is_lesson)?;
        if next.cue.is_none() && next.position.time > self.from.0.time + SKIPPED_WAIT_MAX {
            return None;
        }
        let to = self.still((next.position, next.cue), options);
        let from = self.last_still(options);

        // The button must do the same afterwards.
        let pressed = from.controls.iter().find(|control| control.actions().contains(&action));
        let is_same = |pressed: &Control, later: &Control| {
            let is_enabled = later.actions().iter().any(|action| !matches!(action, Action::Refuse(_)));
            later.id == pressed.id && later.label == pressed.label && is_enabled
        };
        let stays_offered = pressed.is_none_or(|pressed| to.controls.iter().any(|later| is_same(pressed, later)));
        let tween = self.motion(from, to);
        (stays_offered && tween.has_travel()).then(|| (tween, self.share()))
    }

    pub fn shown_time(&self) -> Time {
        let from = self.from.0.time;
        let to = self.animation.keyframes.get(self.next).map_or(from, |keyframe| keyframe.position.time);
        if self.animation.mode == PaceMode::Even {
            return Time(from.0 + self.elapsed).min(to);
        }
        Time(from.0 + (to.0.saturating_sub(from.0) as f64 * f64::from(ease(self.share()))) as u64)
    }

    pub fn progress(&self) -> f32 {
        let Some(next) = self.animation.keyframes.get(self.next) else { return 1.0 };
        // A seek may have ended between two keyframes.
        let before = self.animation.keyframes[self.reached()].position.time.0;
        let skipped = self.from.0.time.0.saturating_sub(before) as f32
            / next.position.time.0.saturating_sub(before).max(1) as f32;
        let within = skipped * next.micros as f32 + (1.0 - skipped) * self.elapsed as f32;
        (self.animation.arrivals[self.reached()] as f32 + within) / self.animation.micros().max(1) as f32
    }

    pub fn progress_at(&self, time: Time) -> Option<f32> {
        let Animation { keyframes, arrivals, .. } = &self.animation;
        let next = keyframes.iter().position(|keyframe| keyframe.position.time >= time)?;
        let [from, to] = [next.saturating_sub(1), next].map(|index| keyframes[index].position.time.0);
        let early = ((to - time.0) as f32 / (to - from).max(1) as f32).min(1.0) * keyframes[next].micros as f32;
        Some((arrivals[next] as f32 - early).max(0.0) / self.animation.micros().max(1) as f32)
    }

    pub fn key_moments(&self, scale: &Scale) -> Vec<KeyMoment> {
        let Animation { keyframes, arrivals, .. } = &self.animation;
        let all = keyframes.iter().enumerate().filter_map(|(index, it)| Some((index, it.key_moment.as_ref()?)));

        // Problems are counted apart, so that a single timeout is not lost among hundreds of commits.
        let class = |milestone: &Milestone| usize::from(matches!(milestone.tone, Tone::Bad | Tone::Warn));
        let mut counts = [0_usize; 2];
        all.clone().for_each(|(_, milestone)| counts[class(milestone)] += 1);

        // Keep every nth key moment of each class, so that the class stays within the limit.
        let mut seen = [0_usize; 2];
        let mut moments = Vec::new();
        for (index, milestone) in all {
            let class = class(milestone);
            if seen[class].is_multiple_of(counts[class].div_ceil(KEY_MOMENTS_MAX)) {
                let is_past = index < self.next;
                let short_label = milestone.short_label.as_ref().unwrap_or(&milestone.sentence);
                let is_labelled = is_past || !self.animation.is_lesson;
                moments.push(KeyMoment {
                    progress: scale.place(arrivals[index] as f32 / self.animation.micros().max(1) as f32),
                    time: keyframes[index].position.time,
                    label: milestone.sentence.clone(),
                    short_label: (is_labelled && !short_label.is_empty()).then(|| short_label.clone()),
                    tone: milestone.tone,
                    is_past,
                });
            }
            seen[class] += 1;
        }
        moments
    }

    /// The nearest keyframe ahead, up to `last`, or behind. With `only_key`, the nearest key moment or stop.
    pub fn neighbor(&self, forward: bool, only_key: bool, last: usize) -> Option<usize> {
        let keyframes = &self.animation.keyframes;
        let counts = |index: &usize| {
            !(only_key || keyframes[*index].is_tick)
                || keyframes[*index].is_stop
                || keyframes[*index].key_moment.is_some()
        };
        if forward {
            return (self.next..=last).find(counts);
        }
        let is_on_keyframe = self.elapsed == 0
            && self.animation.rank(self.from.0) == self.animation.rank(keyframes[self.reached()].position);
        (0..self.next - usize::from(is_on_keyframe)).rev().find(counts)
    }

    /// Forgets what was drawn, after a change of how to draw.
    pub fn redraw(&mut self) {
        self.drawn = Rc::default();
        self.forget_annotations();
    }

    /// The view need not draw again when only the annotations have changed.
    pub fn forget_annotations(&mut self) {
        self.annotated = Drawings::default();
    }

    /// The resting picture at a position.
    pub fn still(&mut self, still: Still, options: DrawOptions<'_>) -> Rc<Picture> {
        let mut draw = || Rc::new(self.animation.draw(still.0, still.1, options));
        self.annotated.get_or_draw(still, options.size, &mut || {
            let mut picture = self.drawn.borrow_mut().get_or_draw(still, options.size, &mut draw);
            if *options.annotations != Annotations::default() {
                options.annotations.apply(Rc::make_mut(&mut picture));
            }
            picture
        })
    }

    /// The picture that the present motion began with.
    pub fn last_still(&mut self, options: DrawOptions<'_>) -> Rc<Picture> {
        self.still(self.from, options)
    }

    /// Gives each control the label and the actions that it has in the last keyframe.
    pub fn adopt_final_actions(&mut self, controls: &mut [Control], options: DrawOptions<'_>) {
        let Some(end) = self.animation.keyframes.last().map(|keyframe| keyframe.position) else { return };
        let result = self.still((end, None), options);
        for control in controls {
            if let Some(last) = result.controls.iter().find(|last| last.id == control.id) {
                *control = last.clone().at(control.area);
            }
        }
    }

    /// The motion to the next keyframe. At a constant speed, nothing has time of its own.
    fn motion(&self, from: Rc<Picture>, to: Rc<Picture>) -> Tween {
        let next = &self.animation.keyframes[self.next];
        if next.is_tick || self.animation.mode == PaceMode::Even {
            return Tween::new(from, to);
        }
        Tween::staged(from, to, Staging { millis: moving_millis(next), dims_the_rest: next.dims_the_rest })
    }

    /// The time at the start of a motion in which nothing is to be seen.
    fn idle_time(&self, tween: &Tween, from: &Picture) -> u64 {
        let next = &self.animation.keyframes[self.next];

        // A key moment is also announced, and the picture at a stop may have to be read.
        let is_only_seen = next.key_moment.is_none() && (next.is_wait || !next.is_stop);
        let idle = if !is_only_seen || next.is_tick {
            0
        } else if tween.is_still() {
            next.micros
        } else if only_fades(tween, from) {
            next.micros.saturating_sub(FADING)
        } else {
            0
        };

        // A live run never gets ahead of the real time.
        let kept = if self.animation.keeps_real_time { next.position.time.since(self.from.0.time).0 } else { 0 };
        idle.min(next.micros.saturating_sub(kept))
    }

    /// The picture at the playhead. With reduced motion it is always a resting one.
    pub fn picture(&mut self, options: DrawOptions<'_>, is_motion_reduced: bool) -> Rc<Picture> {
        let share = if is_motion_reduced { self.share().round() } else { self.share() };
        let next = if share > 0.0 { self.animation.keyframes.get(self.next) } else { None };
        let Some(next) = next.map(|next| (next.position, next.cue)) else { return self.last_still(options) };
        if share >= 1.0 {
            return self.still(next, options);
        }
        let from = self.last_still(options);
        let to = self.still(next, options);
        self.tween.take_if(|tween| !tween.is_between(&from, &to));
        let known = self.tween.take();
        let is_new = known.is_none();
        let tween = known.unwrap_or_else(|| self.motion(Rc::clone(&from), Rc::clone(&to)));
        if is_new {
            self.idle_until = self.idle_time(&tween, &from);
        }
        let mut frame = tween.without_controls(share);
        self.tween = Some(tween);
        // A button must not offer what only the next state allows.
        frame.controls = if share < ARRIVAL {
            carry_controls(&from, &to, &frame.items, ease(share))
        } else {
            carry_controls(&to, &from, &frame.items, 1.0 - ease(share))
        };
        // The next headline describes what is still on its way.
        headline::copy(&from, &mut frame);
        Rc::new(frame)
    }
}

/// Whether nothing travels, grows or counts, so that the picture is still the same halfway through a motion.
fn only_fades(tween: &Tween, from: &Picture) -> bool {
    let mut halfway = tween.without_controls(0.5);
    headline::copy(from, &mut halfway);
    let earlier = ordering::map(from.items.iter().map(|item| (item.id.as_str(), item)));
    halfway.items.iter().all(|item| earlier.get(item.id.as_str()).is_some_and(|old| old.looks_like(item)))
}

/// For how long things move on the way to a keyframe.
fn moving_millis(keyframe: &Keyframe) -> f32 {
    let millis = keyframe.micros as f32 / 1_000.0;
    millis - (millis * REST_SHARE_MAX).min(REST_MILLIS as f32)
}
