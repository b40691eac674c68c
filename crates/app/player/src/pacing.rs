//! Pacing: turns the beats of a view into keyframes and gives each its display time. Kafka's own timing is untouched.

use std::collections::BTreeMap;

use engine::{Duration, Moment, Time};
use views::{Beat, Cue, Milestone, Sample};

use crate::position::{Position, SIDES_MAX};

/// A lesson step plays for this long at least and at most.
pub const STEP: (u64, u64) = (Duration::from_secs(1).0, 7_800_000);
/// Outside lessons, one simulated second takes at most this long.
pub const FREE_SECOND: (u64, u64) = (0, Duration::from_secs(4).0);
/// Keyframes are dropped until each lasts this long on average.
const KEYFRAME_MIN: u64 = 200_000;
const TRIP: u64 = Beat::TRIP as u64 * 1_000;
/// In a step with more trips than this, only key moments dim the rest of the picture.
const SPOTLIGHTS_MAX: usize = 6;
/// The motion into a resting picture that no beat leads to.
const SETTLE: u64 = 200_000;
/// The same after a command that nothing else follows, which leaves time to read its confirmation.
const SETTLE_AFTER_COMMAND: u64 = 1_200_000;
/// A view with a clock shows waits of at least this much simulated time.
const WAIT_MIN: u64 = 20_000;
/// The display time of the longest wait, and the same in the highlight of a home tab.
pub const WAIT_SHOWN_MAX: u64 = 1_600_000;
pub const HIGHLIGHT_WAIT_SHOWN_MAX: u64 = 250_000;

/// In live play, a quiet period has a picture at this interval.
const TICK: u64 = 500_000;
/// Nobody would sit through a longer quiet period, so it is skipped.
const LIVE_WAIT_MAX: u64 = Duration::from_secs(900).0;
const TICKS_MAX: usize = 20_000;

/// With even pacing, the picture is drawn at least this far apart in simulated time, and at most this many times.
const EVEN_INTERVAL_MIN: u64 = 100_000;
const EVEN_INTERVALS_MAX: u64 = 10_000;

/// How simulated time becomes display time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PaceMode {
    /// Each beat gets time to be seen, and quiet periods are skipped.
    #[default]
    Elastic,
    /// One simulated second takes one second on screen.
    Even,
    /// Each beat gets time to be seen, quiet periods pass in real time, and playing goes on past the time bar's end.
    Live,
}

/// A picture that playing passes through.
#[derive(Clone, Debug, PartialEq)]
pub struct Keyframe {
    pub position: Position,
    /// The side and beat that it is drawn for.
    pub cue: Option<(usize, Cue)>,
    /// Display time from the keyframe before, in microseconds.
    pub micros: u64,
    pub key_moment: Option<Milestone>,
    /// Playing can end here.
    pub is_stop: bool,
    /// Only time has passed since the keyframe before, so things move at a constant speed.
    pub is_tick: bool,
    /// It ends a wait, in a view that has a clock.
    pub is_wait: bool,
    /// Something travels on the way to it.
    pub has_trip: bool,
    pub dims_the_rest: bool,
}

impl Keyframe {
    pub fn resting(position: Position, is_stop: bool) -> Keyframe {
        Keyframe {
            position,
            cue: None,
            micros: SETTLE,
            key_moment: None,
            is_stop,
            is_tick: false,
            is_wait: false,
            has_trip: false,
            dims_the_rest: false,
        }
    }
}

/// The beats of all sides on one axis. The nth beats of an instant on different sides share a keyframe.
pub fn merge(sides: Vec<Vec<(Moment, Beat)>>) -> Vec<Keyframe> {
    // Group the beats by time, and within a time by side.
    let mut instants: BTreeMap<Time, [Vec<(Moment, Beat)>; SIDES_MAX]> = BTreeMap::new();
    for (side, beats) in sides.into_iter().enumerate() {
        join(beats).into_iter().for_each(|beat| instants.entry(beat.0.time).or_default()[side].push(beat));
    }

    // A keyframe lasts as long as its longest beat. A side with fewer beats stays at its last one.
    let mut keyframes = Vec::new();
    for (time, sides) in instants {
        for nth in 0..sides.iter().map(Vec::len).max().unwrap_or(0) {
            let mut keyframe = Keyframe { micros: 1_000, ..Keyframe::resting(Position::after(time), false) };
            for (side, beats) in sides.iter().enumerate() {
                if let Some((moment, _)) = beats.get(nth).or(beats.last()) {
                    keyframe.position.sequences[side] = moment.sequence;
                }
                if let Some((_, beat)) = beats.get(nth) {
                    keyframe.cue = keyframe.cue.or(Some((side, beat.cue)));
                    keyframe.micros = keyframe.micros.max(u64::from(beat.millis) * 1_000);
                    keyframe.has_trip |= beat.millis >= Beat::TRIP;
                    keyframe.key_moment = keyframe.key_moment.or_else(|| beat.key_moment.clone());
                }
            }
            keyframes.push(keyframe);
        }
    }
    keyframes
}

/// A keyframe at each sample of any side, with its turning point as a key moment. A stop has a keyframe of its own.
pub fn at_samples<'a>(sides: impl Iterator<Item = &'a [Sample]>, stops: &[Position]) -> Vec<Keyframe> {
    let mut instants: BTreeMap<Time, Keyframe> = BTreeMap::new();
    let pairs = sides.flat_map(|samples| samples.windows(2));
    for pair in pairs.filter(|pair| stops.iter().all(|stop| stop.time != pair[1].time)) {
        let keyframe = instants.entry(pair[1].time).or_insert(Keyframe::resting(Position::after(pair[1].time), false));
        keyframe.key_moment = keyframe.key_moment.take().or_else(|| pair[1].turning_point(&pair[0]));
    }
    instants.into_values().collect()
}

fn join(beats: Vec<(Moment, Beat)>) -> Vec<(Moment, Beat)> {
    let mut joined: Vec<(Moment, Beat)> = Vec::new();
    for (moment, mut beat) in beats {
        if let Some((_, before)) = joined.pop_if(|_| beat.is_joined) {
            beat.millis = beat.millis.max(before.millis);
            beat.key_moment = before.key_moment.or(beat.key_moment);
        }
        joined.push((moment, beat));
    }
    joined
}

/// For a view with a clock: time first passes up to each beat, and then the beat happens.
pub fn with_waits(keyframes: Vec<Keyframe>, start: Time, shown_max: u64) -> Vec<Keyframe> {
    let mut paced = Vec::new();
    let mut before = start;
    for mut keyframe in keyframes {
        let time = keyframe.position.time;
        let gap = time.0.saturating_sub(before.0);
        let wait = (250_000 + gap / 3).min(shown_max);
        match keyframe.cue {
            _ if gap < WAIT_MIN => {}
            None => keyframe = Keyframe { micros: wait, is_wait: true, ..keyframe },
            Some(_) => paced.push(Keyframe {
                micros: wait,
                is_wait: true,
                ..Keyframe::resting(Position::after(Time(time.0 - 1)), false)
            }),
        }
        paced.push(keyframe);
        before = time;
    }
    paced
}

/// For a view without a clock: if the last beat is a command, its picture stays for a moment. The quiet period up to the
/// end is skipped, which would otherwise take the command's confirmation away as soon as it has appeared.
pub fn linger_on_last_command(keyframes: &mut [Keyframe], is_command: impl Fn((usize, Cue)) -> bool) {
    if let [.., last_beat, end] = keyframes
        && end.cue.is_none()
        && last_beat.cue.is_some_and(is_command)
    {
        end.micros = SETTLE_AFTER_COMMAND;
    }
}

/// For live play: the time before each keyframe passes in real time, which leaves the user time to act. In a view
/// without a clock, a beat's own motion covers the last part of it.
pub fn with_ticks(keyframes: Vec<Keyframe>, start: Time, has_clock: bool) -> Vec<Keyframe> {
    let mut paced = Vec::new();
    let mut before = start.0;
    for keyframe in keyframes {
        let time = keyframe.position.time.0;
        let end = time.saturating_sub(if has_clock { 1 } else { keyframe.micros });
        while (WAIT_MIN..=LIVE_WAIT_MAX).contains(&end.saturating_sub(before)) && paced.len() < TICKS_MAX {
            let next = ((before + WAIT_MIN) / TICK * TICK + TICK).min(end);
            paced.push(Keyframe {
                micros: next - before,
                is_tick: true,
                ..Keyframe::resting(Position::after(Time(next)), false)
            });
            before = next;
        }
        paced.push(keyframe);
        before = time;
    }
    paced
}

/// Stretches or compresses keyframes into a range of display time. The last one and every stop are kept.
///
/// A trip keeps its time. If there are too many for that, neighbors become one keyframe and travel together.
pub fn fit(keyframes: &[Keyframe], (least, most): (u64, u64)) -> Vec<Keyframe> {
    // Keep as many keyframes as there is time for. Key moments keep their own pictures unless even they are too many.
    let fitting = |keeps_key_moments: bool| {
        let counts = 1..=keyframes.len().min((most / KEYFRAME_MIN) as usize);
        let strides = counts.rev().map(|count| keyframes.len().div_ceil(count));
        let mut groupings = strides.map(|stride| grouped(keyframes, stride, keeps_key_moments));
        groupings.find(|groups| groups.iter().map(|group| shortest(group)).sum::<u64>() <= most)
    };
    let groups = fitting(true).or_else(|| fitting(false)).unwrap_or_else(|| grouped(keyframes, keyframes.len(), false));

    // Only the time above each group's shortest is compressed.
    let total = length(keyframes);
    let fitted = total.clamp(least, most);
    let fixed: u64 = groups.iter().map(|group| shortest(group)).sum();
    let scaled = |micros: u64, to: u64, from: u64| (u128::from(micros) * u128::from(to)).div_ceil(from.max(1).into());
    let merge = |group: &[Keyframe]| {
        let micros = if fitted >= total {
            scaled(length(group), fitted, total) as u64
        } else {
            let flexible = length(group) - shortest(group);
            shortest(group) + scaled(flexible, fitted.saturating_sub(fixed), total - fixed) as u64
        };
        let key_moment = group.iter().rev().find_map(|keyframe| keyframe.key_moment.clone());
        let has_trip = group.iter().any(|keyframe| keyframe.has_trip);
        let is_wait = group.iter().all(|keyframe| keyframe.is_wait);
        Keyframe { micros: micros.max(1), key_moment, is_wait, has_trip, ..group[group.len() - 1].clone() }
    };
    groups.into_iter().map(merge).collect()
}

fn length(keyframes: &[Keyframe]) -> u64 {
    keyframes.iter().map(|keyframe| keyframe.micros).sum()
}

/// Groups of `stride` keyframes, counted from the last one. A stop ends its group, and so may a key moment.
fn grouped(keyframes: &[Keyframe], stride: usize, keeps_key_moments: bool) -> Vec<&[Keyframe]> {
    let ends_group =
        move |keyframe: &Keyframe| keyframe.is_stop || (keeps_key_moments && keyframe.key_moment.is_some());
    let chunks = keyframes.rchunks(stride.max(1)).rev();
    chunks.flat_map(|chunk| chunk.split_inclusive(ends_group)).collect()
}

/// The least time for keyframes that are shown as one. Of several trips, one may be the effect of another.
fn shortest(group: &[Keyframe]) -> u64 {
    let trips = group.iter().filter(|keyframe| keyframe.has_trip).take(2).count() as u64;
    (trips * TRIP).max(KEYFRAME_MIN).min(length(group))
}

/// Dims the rest of the picture at each key moment, and at every trip of a step that has only a few. With more of them,
/// or in a run without an end, it would flicker.
pub fn add_spotlights(keyframes: &mut [Keyframe], is_endless: bool) {
    for step in keyframes.split_inclusive_mut(|keyframe| keyframe.is_stop) {
        let is_sparse = !is_endless && step.iter().filter(|keyframe| keyframe.has_trip).count() <= SPOTLIGHTS_MAX;
        step.iter_mut().for_each(|keyframe| keyframe.dims_the_rest = is_sparse || keyframe.key_moment.is_some());
    }
}

/// For even pacing: the stops and key moments, with a keyframe at regular times between them. Each takes as long on
/// screen as in the simulation.
pub fn evenly(keyframes: Vec<Keyframe>, (start, end): (Time, Time)) -> Vec<Keyframe> {
    let interval = (end.since(start).0 / EVEN_INTERVALS_MAX).max(EVEN_INTERVAL_MIN);
    let mut regular = (1..).map(|count| Time(start.0 + count * interval)).peekable();
    let mut paced = Vec::new();
    let mut before = start;
    let mut push = |keyframe: Keyframe| {
        let micros = keyframe.position.time.since(before).0.max(1);
        before = keyframe.position.time;
        paced.push(Keyframe { micros, ..keyframe });
    };
    for keyframe in keyframes.into_iter().filter(|keyframe| keyframe.is_stop || keyframe.key_moment.is_some()) {
        while let Some(time) = regular.next_if(|time| *time < keyframe.position.time) {
            push(Keyframe::resting(Position::after(time), false));
        }
        // A stop has to be the last keyframe of its rank.
        regular.next_if_eq(&keyframe.position.time);
        push(keyframe);
    }
    paced
}

/// Whether two keyframes belong to one simulated second.
pub fn in_one_second(one: &Keyframe, other: &Keyframe) -> bool {
    one.position.time.millis() / 1_000 == other.position.time.millis() / 1_000
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_trip_keeps_its_time_however_many_there_are() {
        for count in [1, 8, 12, 40, 5_000] {
            let keyframe = |time: u64| Keyframe {
                micros: if time.is_multiple_of(3) { 900_000 } else { 400_000 },
                has_trip: time.is_multiple_of(3),
                ..Keyframe::resting(Position::after(Time(time)), false)
            };
            let fitted = fit(&Vec::from_iter((0..3 * count).map(keyframe)), STEP);
            assert!(length(&fitted) <= Duration::from_secs(8).0, "{count}");
            assert!(fitted.iter().any(|keyframe| keyframe.has_trip), "{count}");
            assert!(fitted.iter().all(|keyframe| !keyframe.has_trip || keyframe.micros >= TRIP), "{count}");
        }
    }

    #[test]
    fn a_step_plays_for_one_to_eight_seconds_and_ends_where_it_should() {
        for count in [1, 5, 40, 5_000] {
            let keyframes: Vec<_> =
                (0..count).map(|time| Keyframe::resting(Position::after(Time(time)), false)).collect();
            let fitted = fit(&keyframes, STEP);
            let total: u64 = fitted.iter().map(|keyframe| keyframe.micros).sum();
            assert!(
                (Duration::from_secs(1).0..=Duration::from_secs(8).0).contains(&total),
                "{count} keyframes take {total} us"
            );
            assert!(total / fitted.len() as u64 >= KEYFRAME_MIN);
            assert_eq!(fitted.last().map(|last| last.position.time), Some(Time(count - 1)));
        }
    }
}
