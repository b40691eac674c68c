//! The scale of the time bar. It is linear in display time, except that a long period without news is a short break.

use std::ops::Range;

use crate::pacing::Keyframe;

/// Only a period of more than this much display time becomes a break, in microseconds.
const QUIET_MIN: u64 = 40_000_000;
/// The display time at the start and at the end of such a period that stays at full scale.
const LEAD: u64 = 12_000_000;
const TAIL: u64 = 3_000_000;
/// The longest periods become breaks, and each takes this share of the track.
const BREAKS_MAX: usize = 4;
const BREAK_SHARE: f32 = 0.05;
/// With a deadline after its end, the run ends at this place, and a break leads to the deadline's dot.
const END_BEFORE_DEADLINE: f32 = 0.85;
const DEADLINE_BREAK: Range<f32> = 0.87..0.91;
pub const DEADLINE_PLACE: f32 = 0.95;

/// Converts between a share of the display time and a place on the track. Both run from 0 to 1.
#[derive(Clone, Debug, Default)]
pub struct Scale {
    /// The shares of the display time that are squeezed, in order.
    squeezed: Vec<Range<f32>>,
    /// Whether the end of the track is kept for a deadline that lies after the run.
    has_deadline: bool,
}

impl Scale {
    /// Fits the scale to what has happened, which is the display time up to `played`. Until then every beat keeps its
    /// room, and afterward only the key moments do.
    pub fn fitted(keyframes: &[Keyframe], arrivals: &[u64], played: u64, has_deadline: bool) -> Scale {
        let total = arrivals.last().copied().unwrap_or(0);

        // A quiet period is a long gap between two times that must stay at full scale.
        let mut quiet: Vec<Range<u64>> = Vec::new();
        let mut previous = 0;
        let mut keep = |time: u64| {
            if time > previous + QUIET_MIN {
                quiet.push(previous + LEAD..time - TAIL);
            }
            previous = previous.max(time);
        };
        for (keyframe, &arrival) in keyframes.iter().zip(arrivals) {
            let has_happened = arrival <= played;
            if !has_happened {
                keep(played);
            }
            if keyframe.key_moment.is_some() || (has_happened && keyframe.cue.is_some()) {
                keep(arrival);
            }
        }
        keep(total);

        // Many breaks would leave no room for anything else.
        while quiet.len() > BREAKS_MAX {
            let shortest = (0..quiet.len()).min_by_key(|&index| quiet[index].end - quiet[index].start);
            quiet.remove(shortest.unwrap_or(0));
        }
        let share = |time: u64| time as f32 / total as f32;
        Scale { squeezed: quiet.iter().map(|period| share(period.start)..share(period.end)).collect(), has_deadline }
    }

    /// The place on the track of a share of the display time.
    pub fn place(&self, share: f32) -> f32 {
        interpolate(self.corners(), share) * self.end()
    }

    /// The inverse of [`Scale::place`].
    pub fn share(&self, place: f32) -> f32 {
        interpolate(self.corners().into_iter().map(|(share, place)| (place, share)).collect(), place / self.end())
    }

    /// The place at which the run ends.
    fn end(&self) -> f32 {
        if self.has_deadline { END_BEFORE_DEADLINE } else { 1.0 }
    }

    /// The parts of the track that are breaks.
    pub fn breaks(&self) -> Vec<Range<f32>> {
        let within = self.squeezed.iter().map(|period| self.place(period.start)..self.place(period.end));
        within.chain(self.has_deadline.then_some(DEADLINE_BREAK)).collect()
    }

    /// The share and the place at both ends of each break.
    fn corners(&self) -> Vec<(f32, f32)> {
        let squeezed: f32 = self.squeezed.iter().map(|period| period.end - period.start).sum();
        let stretch = (1.0 - BREAK_SHARE * self.squeezed.len() as f32) / (1.0 - squeezed);
        let mut corners = Vec::new();
        for period in &self.squeezed {
            let (share, place) = corners.last().copied().unwrap_or((0.0, 0.0));
            let start = place + (period.start - share) * stretch;
            corners.extend([(period.start, start), (period.end, start + BREAK_SHARE)]);
        }
        corners
    }
}

/// The value at `x` of the line that leads from (0, 0) through the corners to (1, 1).
fn interpolate(corners: Vec<(f32, f32)>, x: f32) -> f32 {
    if x >= 1.0 {
        return 1.0;
    }
    let next = corners.partition_point(|corner| corner.0 <= x);
    let from = corners[..next].last().unwrap_or(&(0.0, 0.0));
    let to = corners.get(next).unwrap_or(&(1.0, 1.0));
    from.1 + (x - from.0) / (to.0 - from.0) * (to.1 - from.1)
}
