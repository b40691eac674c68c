//! Divides a motion among the things that travel. A cause lands before its effect sets out, and things that move
//! together leave one after the other.

use std::ops::Range;
use std::rc::Rc;

use super::{Change, FADE, STILL};
use crate::item::Item;

/// The least time for which a record, a marker or a tag travels.
pub const TRAVEL_MILLIS: u32 = 600;
/// The rest between a cause and its effect.
pub const REST_MILLIS: u32 = 120;
/// The time between the departures of things that move together.
const STAGGER_MILLIS: u32 = 70;
/// More things than this leave in groups.
const WAVES_MAX: usize = 5;
/// If more new things than this arrive at once, only a sample of them travels.
const SAMPLE_MAX: usize = 12;
/// A cause, an effect that is a cause itself, and its effect.
const STAGES: usize = 3;

/// The times above as shares of one motion. They are all 0 if its length is not known.
#[derive(Clone, Copy, Debug, Default)]
pub struct Timing {
    travel: f32,
    rest: f32,
    stagger: f32,
}

impl Timing {
    pub fn within(millis: f32) -> Timing {
        let share = |own: u32| own as f32 / millis.max(1.0);
        Timing { travel: share(TRAVEL_MILLIS), rest: share(REST_MILLIS), stagger: share(STAGGER_MILLIS) }
    }
}

/// Whether a change is the arrival of the item with this id, or a delivery to it if it has children.
fn arrives_at(change: &Change, id: &str, has_children: bool) -> bool {
    let top = |item: &Item| item.parts.first().map_or(0.0, |body| body.bounds().y) + item.shift.y;
    let is_inside = |item: &Item| item.parent.as_deref() == Some(id) && item.motion.from.is_some();
    match change {
        Change::Enters(item) => (item.id == id && !has_children) || is_inside(item),
        Change::Travels(old, new) if new.id == id => !has_children && (top(old) - top(new)).abs() > STILL,
        Change::Travels(old, new) => is_inside(new) && old.parent != new.parent,
        _ => false,
    }
}

/// The stage of the motion in which each change happens. One without a stage takes the whole motion.
fn stages(changes: &[Change]) -> Vec<Option<usize>> {
    let mut is_awaited = vec![false; changes.len()];
    let mut waits = vec![false; changes.len()];
    for (place, change) in changes.iter().enumerate() {
        let Some(id) = change.coming().and_then(|item| item.motion.awaits.as_ref()) else { continue };
        let has_children = changes.iter().filter_map(Change::coming).any(|other| other.parent.as_ref() == Some(id));
        for cause in (0..changes.len()).filter(|cause| arrives_at(&changes[*cause], id, has_children)) {
            is_awaited[cause] = true;
            waits[place] = true;
        }
    }

    let stage = |(place, change): (usize, &Change)| match (waits[place], is_awaited[place]) {
        (true, true) => Some(1),
        (true, false) => Some(2),
        (false, true) => Some(0),
        (false, false) => change.is_delivery().then_some(0),
    };
    changes.iter().enumerate().map(stage).collect()
}

/// The places of the deliveries of each stage.
fn deliveries(changes: &[Change], stages: &[Option<usize>]) -> [Vec<usize>; STAGES] {
    let of_stage = |stage: usize| {
        (0..changes.len()).filter(|place| stages[*place] == Some(stage) && changes[*place].is_delivery()).collect()
    };
    std::array::from_fn(of_stage)
}

/// Lets the new things appear in their places if there are too many to follow, or if there is no time for their trip.
pub fn keep_sample(changes: &mut [Change], timing: Timing) {
    if timing.travel == 0.0 {
        return;
    }
    let affordable = (((1.0 + timing.rest) / (timing.travel + timing.rest)) as usize).max(1);
    let stages = deliveries(changes, &stages(changes)).into_iter().filter(|places| !places.is_empty());
    for (stage, places) in stages.enumerate() {
        let stride = places.len().div_ceil(SAMPLE_MAX);

        // The last one always travels, because it is the one that a dial or a status tells of.
        for (index, place) in places.into_iter().rev().enumerate() {
            if let Change::Enters(item) = &mut changes[place]
                && (stage >= affordable || !index.is_multiple_of(stride))
            {
                Rc::make_mut(item).motion.from = None;
            }
        }
    }
}

/// The part of the motion that each change takes.
pub fn turns(changes: &[Change], timing: Timing) -> Vec<Range<f32>> {
    let stages = stages(changes);
    let deliveries = deliveries(changes, &stages);
    let used = Vec::from_iter((0..STAGES).filter(|stage| stages.contains(&Some(*stage))));

    // The trips come first. What is left staggers the departures, and then makes every stage longer.
    let trips = deliveries.iter().filter(|places| !places.is_empty()).count().max(1) as f32;
    let needed = trips * timing.travel + (trips - 1.0) * timing.rest;
    let fitting = needed.max(1.0).recip();
    let spare = (1.0 - needed).max(0.0);
    let affordable = if timing.stagger > 0.0 { 1 + (spare / trips / timing.stagger) as usize } else { 1 };
    let waves = deliveries.each_ref().map(|places| places.len().min(affordable).clamp(1, WAVES_MAX));
    let delays = waves.map(|count| (count - 1) as f32 * timing.stagger);
    let extra = (spare - delays.iter().sum::<f32>()) / used.len().max(1) as f32;

    let mut turns = vec![0.0..1.0; changes.len()];
    let mut start = 0.0_f32;
    let mut has_traveled = false;
    for stage in used {
        let places = &deliveries[stage];
        let mut length = extra;
        if !places.is_empty() {
            start += if has_traveled { timing.rest * fitting } else { 0.0 };
            length += timing.travel * fitting;
            has_traveled = true;
        }
        let end = (start + length + delays[stage]).min(1.0);

        // What only shifts or fades needs some time too, even if that overlaps a trip.
        let first = start.min(1.0 - FADE);
        for place in (0..changes.len()).filter(|place| stages[*place] == Some(stage)) {
            turns[place] = first..end.max(first + FADE);
        }
        for (index, place) in places.iter().enumerate() {
            let departure = start + (index * waves[stage] / places.len()) as f32 * timing.stagger;
            turns[*place] = departure..(departure + length).min(1.0);
        }
        start = end;
    }
    turns
}
