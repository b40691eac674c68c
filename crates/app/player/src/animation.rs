//! An animation: the keyframes of one view over a part of one to three runs, and the look-ahead to draw them from.
//!
//! The player copies the timelines, plays the copies ahead, asks the view for its beats and gives each beat display
//! time. During playback the real timelines follow from keyframe to keyframe, so panels and the API see the state that
//! the picture has reached. A command or a change of view discards the animation.

use engine::{Snapshot, Time, Timeline};
use picture::{Picture, Size};
use run_stats::RunStats;
use slices::pause;
use views::{Baseline, Cue, Definition, Input, Subject, View};

use crate::annotations::Annotations;
use crate::deadline;
use crate::elections;
use crate::key_moment::KeyMoment;
use crate::look_ahead::LookAhead;
use crate::pacing::{self, Keyframe, PaceMode};
use crate::position::Position;
use crate::simulated::Simulated;

/// Orders positions by what a view can tell apart: the time, then the number of its events that have happened.
pub type Rank = (Time, usize);

/// What the coming steps of a lesson will do, rehearsed on copies of the runs.
#[derive(Clone, Debug)]
pub struct Rehearsal {
    /// The runs with the commands of all those steps.
    pub timelines: Vec<Timeline<RunStats>>,
    /// Where the time bar begins.
    pub start: Position,
    /// Where each step ends, in order.
    pub stops: Vec<Position>,
    /// What the lesson knows of these runs and of earlier ones.
    pub simulated: Simulated,
}

/// The extent that an animation covers.
#[derive(Clone, Debug)]
pub struct Extent {
    /// Copies of the runs, which the animation keeps.
    pub timelines: Vec<Timeline<RunStats>>,
    /// The playhead.
    pub here: Position,
    pub start: Position,
    pub end: Position,
    /// Where playing may have to end.
    pub stops: Vec<Position>,
    /// Whether the stops are those of lesson steps.
    pub is_lesson: bool,
    pub mode: PaceMode,
    /// The display time of the longest wait, in microseconds.
    pub wait_shown_max: u64,
    /// Where the samples come from, if the view works from samples.
    pub sampler: Option<Simulated>,
}

/// Draws around a view. It is a trait so that lessons do not download the code that only figures need.
pub trait Overlay {
    fn draw_view(&self, view: View, input: &Input<'_>) -> Picture;
    /// The height that the view and the overlay need together. See [`View::measure`].
    fn measure_view(&self, view: View, input: &Input<'_>) -> Option<f32>;
    /// How many of its notes point at something that the picture does not draw.
    fn missing_notes(&self, picture: &Picture) -> u64;
}

impl std::fmt::Debug for dyn Overlay + '_ {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.write_str("Overlay")
    }
}

/// How to draw.
#[derive(Clone, Copy, Debug)]
pub struct DrawOptions<'a> {
    pub view: View,
    pub size: Size,
    pub subject: &'a Subject,
    pub baseline: Option<&'a Baseline>,
    pub shows_future: bool,
    pub annotations: &'a Annotations,
    pub overlay: Option<&'a dyn Overlay>,
}

#[derive(Clone, Debug)]
pub struct Animation {
    sides: Vec<LookAhead>,
    /// In order of rank. The first is the start and takes no time.
    pub keyframes: Vec<Keyframe>,
    /// The display time at which each keyframe is reached.
    pub arrivals: Vec<u64>,
    pub window: (Time, Time),
    /// The look-ahead ended before the extent did.
    pub is_cut: bool,
    /// It was made from a rehearsal.
    pub is_lesson: bool,
    pub mode: PaceMode,
    /// Whether quiet periods pass in real time instead of being skipped.
    pub keeps_real_time: bool,
    /// In the playground, a timer that is still running at the end.
    pub deadline: Option<KeyMoment>,
}

impl Animation {
    pub async fn new(extent: Extent, view: View, definition: &Definition, subject: &Subject) -> Animation {
        let Extent { timelines, here, mut start, mut end, stops, is_lesson, mode, wait_shown_max, sampler } = extent;

        // Play a copy of each run ahead of the playhead.
        let mut sides = Vec::new();
        for (side, mut timeline) in timelines.into_iter().enumerate() {
            pause().await;
            here.revisit(side, &mut timeline).await;
            here.place(side, &mut timeline);
            sides.push(if let Some(sampler) = &sampler {
                let stops: Vec<Time> = stops.iter().map(|stop| stop.time).collect();
                LookAhead::sampled(timeline, &stops, end.moment(side), is_lesson, sampler).await
            } else {
                let rehearsed: Vec<_> =
                    if is_lesson { stops.iter().map(|stop| stop.moment(side)).collect() } else { Vec::new() };
                LookAhead::new(timeline, &rehearsed, end.moment(side), definition.keeps).await
            });
        }
        sides.iter_mut().for_each(|side| side.keys.continue_from(&subject.earlier_keys));

        // The animation covers only the time for which every side has its events.
        let cut = sides.iter().enumerate().filter_map(|(side, ahead)| Some((ahead.cut?, side))).min();
        if let Some((moment, side)) = cut {
            end = Position::after(moment.time);
            end.sequences[side] = moment.sequence;
        }
        if let Some(first) = sides.iter().map(|side| side.first).max().filter(|first| *first > start.time) {
            start = if first < here.time { Position::after(first) } else { here };
        }
        let window = (start.time, end.time);
        let mut animation = Animation {
            sides,
            keyframes: Vec::new(),
            arrivals: Vec::new(),
            window,
            is_cut: cut.is_some(),
            is_lesson,
            mode,
            keeps_real_time: false,
            deadline: None,
        };

        // Find the keyframes, and give each its display time.
        pause().await;
        let mut keyframes = animation.unpaced(definition, subject, (start, end), &stops);
        pause().await;
        // Samples are evenly spaced already.
        let is_open_ended = subject.changes.leave_end_open();
        let has_ticks =
            sampler.is_none() && (mode == PaceMode::Live || (mode == PaceMode::Elastic && is_open_ended && !is_lesson));
        if has_ticks {
            keyframes = pacing::with_ticks(keyframes, start.time, definition.has_clock);
        } else if definition.has_clock {
            keyframes = pacing::with_waits(keyframes, start.time, wait_shown_max);
        } else if !is_lesson {
            pacing::linger_on_last_command(&mut keyframes, |(side, cue)| animation.sides[side].is_command(cue.event));
        }
        animation.pace(keyframes, start, has_ticks.then_some(here));

        // The time bar of a live run also shows a timer that expires after its end.
        if is_open_ended && has_ticks && !animation.is_cut && animation.sides.len() == 1 {
            animation.deadline = animation.deadline_after(end, view, subject);
            pause().await;
        }

        // The copies stand at the end of the look-ahead, and the first picture is usually that of the playhead.
        animation.revisit(here).await;
        animation
    }

    /// Gives each keyframe its display time. `playhead` is the present of a live run, which has no fixed end.
    fn pace(&mut self, keyframes: Vec<Keyframe>, start: Position, playhead: Option<Position>) {
        let paced = if self.mode == PaceMode::Even {
            pacing::evenly(keyframes, self.window)
        } else if self.is_lesson {
            let steps = keyframes.split_inclusive(|keyframe| keyframe.is_stop);
            steps.flat_map(|step| pacing::fit(step, pacing::STEP)).collect()
        } else {
            // Each of several quick actions gets the time of a whole second.
            let is_past =
                |keyframe: &Keyframe| playhead.is_some_and(|here| self.rank(keyframe.position) <= self.rank(here));
            let (past, future) = keyframes.split_at(keyframes.partition_point(is_past));
            let seconds = [past, future].into_iter().flat_map(|part| part.chunk_by(pacing::in_one_second));
            seconds.flat_map(|second| pacing::fit(second, pacing::FREE_SECOND)).collect()
        };
        self.keyframes.push(Keyframe { micros: 0, ..Keyframe::resting(start, true) });
        self.keyframes.extend(paced);
        self.keeps_real_time = playhead.is_some() || self.mode == PaceMode::Even;
        pacing::add_spotlights(&mut self.keyframes, playhead.is_some());

        let arrive = |sum: &mut u64, keyframe: &Keyframe| {
            *sum += keyframe.micros;
            Some(*sum)
        };
        self.arrivals = self.keyframes.iter().scan(0, arrive).collect();
    }

    fn deadline_after(&mut self, end: Position, view: View, subject: &Subject) -> Option<KeyMoment> {
        let annotations = &Annotations::default();
        let size = views::SIZE_MIN;
        let options =
            DrawOptions { view, size, subject, baseline: None, shows_future: true, annotations, overlay: None };
        self.with_input(end, None, options, deadline::pending)
    }

    /// The beats and stops after the start, up to the end.
    fn unpaced(
        &self,
        view: &Definition,
        subject: &Subject,
        range: (Position, Position),
        stops: &[Position],
    ) -> Vec<Keyframe> {
        let _language = subject.language.enter();
        let subject = Subject { selection: None, path: None, ..subject.clone() };

        // Put the beats and the samples of all sides on one axis.
        let beats = |side: &LookAhead| {
            let trace = side.trace(&subject);
            let beats = views::with_fault_beats(&trace, (view.beats)(&trace)).into_iter();
            let mut beats: Vec<_> = beats.filter_map(|beat| Some((side.moment_of(beat.cue.event)?, beat))).collect();
            elections::postpone(&mut beats, &trace, &[stops, &[range.1]].concat());
            beats
        };
        let mut keyframes = pacing::merge(self.sides.iter().map(beats).collect());
        keyframes.extend(pacing::at_samples(self.sides.iter().map(|side| &side.samples[..]), stops));

        // The look-ahead also has events outside the range.
        let first = self.rank(range.0);
        let last = self.rank(range.1);
        keyframes.retain(|&Keyframe { position, .. }| {
            // Comparing the times first spares most of the searches for a rank.
            (first.0 < position.time || first < self.rank(position))
                && (position.time < last.0 || self.rank(position) <= last)
        });

        // Playback can only pause on a keyframe, so each stop and the end need one.
        for stop in stops.iter().chain([&range.1]) {
            let rank = self.rank(*stop);
            let place = keyframes.partition_point(|keyframe| self.rank(keyframe.position) <= rank);
            let is_new =
                !keyframes[..place].last().is_some_and(|before| before.is_stop && self.rank(before.position) == rank);
            if is_new && first < rank && rank <= last {
                keyframes.insert(place, Keyframe::resting(*stop, true));
            }
        }
        keyframes
    }

    pub fn rank(&self, position: Position) -> Rank {
        let counts = self.sides.iter().enumerate().map(|(side, ahead)| ahead.count_until(position.moment(side)));
        (position.time, counts.sum())
    }

    /// The index of the first keyframe after a position.
    pub fn next_after(&self, position: Position) -> usize {
        let rank = self.rank(position);
        self.keyframes.partition_point(|keyframe| self.rank(keyframe.position) <= rank).max(1)
    }

    /// The index of the stop at a position.
    pub fn stop_at(&self, position: Position) -> Option<usize> {
        let index = self.next_after(position) - 1;
        let keyframe = &self.keyframes[index];
        (keyframe.is_stop && self.rank(keyframe.position) == self.rank(position)).then_some(index)
    }

    /// Display time of the whole animation.
    pub fn micros(&self) -> u64 {
        self.arrivals.last().copied().unwrap_or(0)
    }

    /// Moves its copies of the runs to a position with pauses, so that a picture of that position takes little time.
    pub async fn revisit(&mut self, position: Position) {
        for (side, ahead) in self.sides.iter_mut().enumerate() {
            ahead.revisit(side, position).await;
        }
    }

    /// The view's picture, without the annotations.
    pub fn draw(&mut self, position: Position, cue: Option<(usize, Cue)>, options: DrawOptions<'_>) -> Picture {
        self.with_input(position, cue, options, |input| match options.overlay {
            Some(overlay) => overlay.draw_view(options.view, input),
            None => options.view.draw(input).unwrap_or_default(),
        })
    }

    /// Calls `read` with what the view is given at a position.
    pub fn with_input<T>(
        &mut self,
        position: Position,
        cue: Option<(usize, Cue)>,
        options: DrawOptions<'_>,
        read: impl FnOnce(&Input<'_>) -> T,
    ) -> T {
        let snapshots: Vec<Snapshot> = self
            .sides
            .iter_mut()
            .enumerate()
            .map(|(side, ahead)| ahead.snapshot_at(side, position, options.subject))
            .collect();
        let runs: Vec<_> = self.sides.iter().zip(&snapshots).map(|(side, snapshot)| side.run(snapshot)).collect();
        let input = Input {
            runs: &runs,
            now: position.time,
            window: (self.window.0.min(position.time), self.window.1.max(position.time)),
            cue: cue.filter(|(side, _)| *side == 0).map(|(_, cue)| cue),
            baseline: options.baseline,
            first: None,
            size: options.size,
            subject: options.subject,
            shows_future: options.shows_future,
            story: options.view.section().story,
        };
        options.view.language(options.subject.language).within(|| read(&input))
    }
}
