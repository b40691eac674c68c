//! Keeps a viewport's animation in sync with the simulation runs. A rehearsal is a copy of the runs, simulated ahead.
//! A key moment is an important event, which has a labelled dot on the time bar.

use std::rc::Rc;

use engine::timeline::TimedCommand;
use engine::{Time, Timeline};
use messages::tr;
use run_stats::RunStats;
use views::{Definition, Subject};

use super::Viewport;
use crate::animation::{Animation, Extent, Rehearsal};
use crate::cursor::Cursor;
use crate::key_moment::KeyMoment;
use crate::look_ahead;
use crate::pacing::{HIGHLIGHT_WAIT_SHOWN_MAX, PaceMode, WAIT_SHOWN_MAX};
use crate::position::Position;
use crate::runs::Runs;
use crate::scale::Scale;

impl Viewport {
    /// Returns the animation's cursor, or `None` until the view is loaded and the animation has been built.
    pub fn cursor(&self) -> Option<&Cursor> {
        self.cursor.as_ref()
    }

    /// Works on a missing animation while `has_time` returns true. Returns false if some of that work is left.
    ///
    /// `stop` is the position at which playback will pause.
    pub fn animate_while(&mut self, runs: &Runs, stop: Option<Position>, has_time: &dyn Fn() -> bool) -> bool {
        // If the playhead has jumped during the work, a second round moves the cursor or builds another animation.
        while !self.is_held {
            if !self.building.is_under_way() {
                if let Some((extent, definition)) = self.missing_animation(runs, stop) {
                    self.begin_animation(extent, definition);
                } else {
                    // The room is measured on an animation.
                    self.fit();
                    break;
                }
            }
            self.cursor = self.building.work(has_time);
            if self.cursor.is_none() {
                return false;
            }
        }
        true
    }

    fn begin_animation(&mut self, extent: Extent, definition: &'static Definition) {
        let here = extent.here;
        let language = self.options.view.language(self.options.subject.language);
        let subject = Subject { language, ..self.options.subject.clone() };
        let view = self.options.view;
        self.building.begin(async move { Animation::new(extent, view, definition, &subject).await }, here);
    }

    /// See [`Building::is_urgent`](super::Building::is_urgent).
    pub fn is_animation_urgent(&self) -> bool {
        self.building.is_urgent()
    }

    /// Discards the animation if the animation cannot stop at the given position.
    pub fn require_stop(&mut self, stop: Position) {
        if self.cursor().is_none_or(|cursor| cursor.animation.stop_at(stop).is_none()) {
            self.discard_animation();
        }
    }

    /// The scale of the time bar. While the future is hidden it has no breaks, which would show when something happens.
    pub fn scale(&self) -> Scale {
        match self.cursor() {
            Some(cursor) if !self.options.hides_future => cursor.scale(),
            _ => Scale::default(),
        }
    }

    pub fn key_moments(&self) -> Vec<KeyMoment> {
        let mut moments = self.cursor().map(|cursor| cursor.key_moments(&self.scale())).unwrap_or_default();
        moments.extend(self.cursor().and_then(|cursor| cursor.animation.deadline.clone()));
        self.add_followed_send(&mut moments);
        moments.retain(|moment| moment.is_past || !self.options.hides_future);
        moments
    }

    /// Marks the time at which the record was sent whose card is open.
    fn add_followed_send(&self, moments: &mut Vec<KeyMoment>) -> Option<()> {
        let subject = &self.options.subject;
        let path = subject.path.as_ref()?;
        let cursor = self.cursor()?;
        let time = path.sent.filter(|time| *time >= cursor.animation.window.0)?;
        let label = self.options.view.language(subject.language).within(|| tr!("Record sent").to_owned());
        let moment = KeyMoment {
            progress: self.scale().place(cursor.progress_at(time)?),
            time,
            short_label: Some(label.clone()),
            label,
            tone: path.tone,
            is_past: time <= cursor.position().time,
        };
        moments.insert(moments.partition_point(|other| other.time < time), moment);
        Some(())
    }

    /// Moves the cursor to the playhead. If the animation does not cover that time, returns the inputs for a new
    /// animation.
    fn missing_animation(&mut self, runs: &Runs, stop: Option<Position>) -> Option<(Extent, &'static Definition)> {
        let definition = self.options.view.definition()?;

        // An existing cursor is still in the right place unless the playhead has jumped.
        let has_jumped = runs.take_jump();
        if has_jumped {
            self.headline.release();
        }
        if self.cursor.is_some() && !has_jumped {
            return None;
        }

        // The animation has to reach the last stop of a replay or rehearsal, or else the end of the time bar.
        let here = runs.position();
        let rehearsal = self.replay.clone().or_else(|| self.rehearsed(runs, stop));
        let end = match &rehearsal {
            Some(rehearsal) => rehearsal.stops.last().copied().unwrap_or(here),
            None => Position::after(runs.horizon().max(runs.now())),
        };
        self.touch();

        // Building an animation is expensive, so the old one is kept if it covers the new position.
        if let Some(cursor) = &mut self.cursor
            && cursor.animation.is_lesson == rehearsal.is_some()
            && covers(&cursor.animation, here.time, end.time)
        {
            cursor.locate(here);
            return None;
        }

        let mut extent = self.extent(runs, rehearsal.as_deref(), end);
        extent.stops.extend(stop);
        Some((extent, definition))
    }

    /// Returns the input for an animation up to `end`. If `rehearsal` is set, its precomputed runs replace `runs`.
    fn extent(&self, runs: &Runs, rehearsal: Option<&Rehearsal>, end: Position) -> Extent {
        let here = runs.position();
        let start = match rehearsal {
            Some(rehearsal) => rehearsal.start,
            // An unplayed run starts at its current position, so that the events at time 0 are also shown.
            None if here.time == Time::ZERO => here,
            None => Position::after(Time::ZERO),
        };
        let simulated = self.rehearsal.as_ref().map(|rehearsal| rehearsal.simulated.clone());
        Extent {
            timelines: rehearsal.map_or_else(|| runs.timelines().to_vec(), |rehearsal| rehearsal.timelines.clone()),
            here,
            start,
            end,
            stops: rehearsal.map(|rehearsal| rehearsal.stops.clone()).unwrap_or_default(),
            is_lesson: rehearsal.is_some(),
            mode: if self.replay.is_some() { PaceMode::Elastic } else { self.mode },
            wait_shown_max: if self.is_highlight { HIGHLIGHT_WAIT_SHOWN_MAX } else { WAIT_SHOWN_MAX },
            sampler: self.options.view.is_sampled().then(|| simulated.unwrap_or_default()),
        }
    }

    /// Returns the copy that was simulated in advance, if it still matches the runs and includes the current time.
    fn rehearsed(&self, runs: &Runs, stop: Option<Position>) -> Option<Rc<Rehearsal>> {
        let rehearsal = self.rehearsal.clone()?;
        let is_on_script = runs.timelines().len() == rehearsal.timelines.len()
            && runs.timelines().iter().zip(&rehearsal.timelines).all(|(run, planned)| follows(run, planned));
        let end = stop.map_or(runs.now(), |stop| stop.time.max(runs.now()));
        let is_within =
            rehearsal.start.time <= runs.now() && rehearsal.stops.last().is_some_and(|last| end <= last.time);
        (is_on_script && is_within).then_some(rehearsal)
    }

    /// Returns the start time of the time bar in a lesson or a figure.
    pub fn bar_start(&self, runs: &Runs) -> Option<Time> {
        self.rehearsed(runs, None).map(|rehearsal| rehearsal.start.time)
    }

    /// Returns a copy of a run that stands where its picture's look-ahead ends. It needs no animation.
    pub fn at_bar_end<'a>(&self, runs: &'a Runs, side: usize) -> impl Future<Output = Timeline<RunStats>> + use<'a> {
        let rehearsal = self.rehearsed(runs, None);
        async move {
            if let Some(rehearsal) = rehearsal
                && let Some(end) = rehearsal.stops.last()
            {
                let mut copy = rehearsal.timelines[side].clone();
                end.revisit(side, &mut copy).await;
                end.place(side, &mut copy);
                return copy;
            }
            let mut copy = runs.timelines()[side].clone();
            let end = Position::after(runs.horizon().max(runs.now()));
            let entries = look_ahead::entries_ahead(&copy);
            look_ahead::play(&mut copy, end.moment(side), entries).await;
            copy
        }
    }

    /// Animates the runs between `from` and their current position, as a single step. The picture still reserves space
    /// for later steps.
    pub fn begin_replay(&mut self, runs: &Runs, from: Position) {
        let end = runs.position();
        let unrehearsed = || Rehearsal {
            timelines: runs.timelines().to_vec(),
            start: Position::after(Time::ZERO),
            stops: Vec::new(),
            simulated: Default::default(),
        };
        let mut replay = self.rehearsed(runs, None).map_or_else(unrehearsed, Rc::unwrap_or_clone);
        replay.stops.retain(|stop| stop.time > end.time);
        replay.stops.insert(0, end);
        if from.time <= replay.start.time {
            replay.start = from;
        } else {
            replay.stops.insert(0, from);
        }
        self.replay = Some(Rc::new(replay));
        self.invalidate();
    }

    /// Like [`Viewport::begin_replay`], but for the excerpt that a home page tab plays.
    pub fn begin_highlight(&mut self, runs: &Runs, from: Position) {
        self.begin_replay(runs, from);
        self.is_highlight = true;
    }

    pub fn end_replay(&mut self) {
        self.is_highlight = false;
        if self.replay.take().is_some() {
            self.invalidate();
            self.shorten_blend();
        }
    }

    /// Advances the animation by `micros` of real time. Returns whether playback has ended.
    pub fn advance(&mut self, runs: &mut Runs, stop: Option<Position>, micros: u64) -> bool {
        let progress = self.move_cursor(runs, |cursor, last| play(cursor, stop, last, micros));
        match progress {
            None | Some(Progress::Playing) => false,
            Some(Progress::Arrived) => true,
            Some(Progress::UsedUp { is_lesson, is_cut }) => {
                if is_lesson && !is_cut {
                    self.rehearsal = None;
                }
                // The animation covers a limited time, so the run may continue after the animation has ended.
                let goes_on = is_cut || is_lesson || runs.now() < runs.horizon();
                if goes_on {
                    self.extend();
                }
                !goes_on
            }
        }
    }

    /// Returns the real time until the animation reaches `stop` or its end.
    pub fn micros_left(&self, runs: &Runs, stop: Option<Position>) -> u64 {
        let Some(cursor) = &self.cursor else { return 0 };
        let last = last_keyframe(&cursor.animation, self.replay.as_deref().or(self.rehearsal.as_deref()), runs);
        let target = stop.and_then(|stop| cursor.animation.stop_at(stop));
        cursor.micros_until(target.map_or(last, |target| target.min(last)))
    }

    /// Calls `step` with the cursor and the last reachable keyframe, and then moves the runs to the cursor. Returns the
    /// result of `step`, or `None` if there is no cursor.
    pub fn move_cursor<T>(&mut self, runs: &mut Runs, step: impl FnOnce(&mut Cursor, usize) -> T) -> Option<T> {
        let cursor = self.cursor.as_mut()?;
        let last = last_keyframe(&cursor.animation, self.replay.as_deref().or(self.rehearsal.as_deref()), runs);
        let before = cursor.position();
        let result = step(cursor, last);
        let position = cursor.position();
        self.touch();
        if position != before {
            runs.go(position);
            runs.take_jump();
        }
        Some(result)
    }

    /// Moves the cursor and the runs to a keyframe, with pauses.
    pub async fn go_to_keyframe(&mut self, runs: &mut Runs, index: usize) {
        let Some(cursor) = &mut self.cursor else { return };
        let position = cursor.animation.keyframes[index].position;
        cursor.animation.revisit(position).await;
        if position != cursor.position() {
            runs.revisit(position).await;
        }
        self.move_cursor(runs, |cursor, _| cursor.go_to_keyframe(index));
    }

    /// Goes to the next or previous keyframe or key moment. Returns false if there is none.
    pub fn go_to_neighbor(&mut self, runs: &mut Runs, forward: bool, only_key: bool) -> bool {
        self.blend();
        let has_moved = self.move_cursor(runs, |cursor, last| {
            let Some(neighbor) = cursor.neighbor(forward, only_key, last) else { return false };
            cursor.go_to_keyframe(neighbor);
            true
        });
        has_moved.unwrap_or(false)
    }
}

/// The playback state after advancing the animation.
enum Progress {
    Playing,
    /// Playback has reached the requested stop.
    Arrived,
    /// The animation has nothing more to play.
    UsedUp {
        is_lesson: bool,
        is_cut: bool,
    },
}

/// Plays for `micros` of real time, but never past `stop` or the keyframe `last`.
fn play(cursor: &mut Cursor, stop: Option<Position>, last: usize, micros: u64) -> Progress {
    let target = stop.and_then(|stop| cursor.animation.stop_at(stop)).filter(|target| *target <= last);
    cursor.play(micros, target.unwrap_or(last));
    if target.is_some_and(|target| cursor.reached() >= target) {
        Progress::Arrived
    } else if cursor.is_at_end() || cursor.reached() >= last {
        Progress::UsedUp { is_lesson: cursor.animation.is_lesson, is_cut: cursor.animation.is_cut }
    } else {
        Progress::Playing
    }
}

/// Whether an animation can play from `here` toward `end`. A truncated animation only needs to extend past `here`.
fn covers(animation: &Animation, here: Time, end: Time) -> bool {
    let (from, until) = animation.window;
    let is_long_enough = if animation.is_cut { here < until } else { until == end };
    from <= here && is_long_enough
}

/// Whether a run has received exactly the planned commands up to its current time.
fn follows(run: &Timeline<RunStats>, planned: &Timeline<RunStats>) -> bool {
    let Some((due, later)) = planned.commands().split_at_checked(run.commands().len()) else { return false };
    let is_same = |(one, other): (&TimedCommand, &TimedCommand)| {
        one.moment.time == other.moment.time && one.command == other.command
    };
    let has_missed_none = later.first().is_none_or(|next| run.moment() < next.moment);
    has_missed_none && run.commands().iter().zip(due).all(is_same)
}

/// Returns the last keyframe that the cursor may reach. In a lesson, this is before the first unapplied command.
fn last_keyframe(animation: &Animation, rehearsal: Option<&Rehearsal>, runs: &Runs) -> usize {
    if animation.is_lesson
        && let Some(rehearsal) = rehearsal
        && let Some(stop) = stop_before_next_command(rehearsal, runs)
    {
        return animation.next_after(stop) - 1;
    }
    animation.keyframes.len() - 1
}

fn stop_before_next_command(rehearsal: &Rehearsal, runs: &Runs) -> Option<Position> {
    let given = runs.timelines()[0].commands().len();
    let next = rehearsal.timelines[0].commands().get(given)?;
    rehearsal.stops.iter().rev().chain([&rehearsal.start]).find(|stop| stop.moment(0) < next.moment).copied()
}
