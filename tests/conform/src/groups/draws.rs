//! The first round of the search: other member ids, and steps that start a little later than planned.

use super::library;
use super::recording::{Recording, Seen, Step};
use super::search::{Miss, Round};
use crate::draw::Draw;

/// How many steps before a difference may have caused it.
const STEPS: usize = 8;

/// How many fresh starts are tried.
const STARTS: u64 = 24;

/// The same for librdkafka, whose members choose their own ids. A recording has only the final ones.
const STARTS_OF_LIBRARY: u64 = 64;

/// How many other seeds are tried for each step.
const SEEDS: u64 = 3;

/// The delays that are tried, in milliseconds. A Java member's first connection takes up to about a second.
const DELAYS: [u64; 12] = [0, 5, 15, 30, 60, 100, 150, 250, 350, 500, 700, 900];

/// How long a slow callback takes for each partition, in milliseconds.
const CALLBACK: u64 = 25;

/// How late a late heartbeat is, in milliseconds.
const DRIFT: u64 = 2;

/// The longest time that a broker takes to start, in milliseconds.
const BOOT: u64 = 20_000;

/// Ids and start times only decide between members, so a recording with a single join has nothing to try.
pub(super) fn round(recording: &Recording) -> Round {
    let starts = if recording.is_library { STARTS_OF_LIBRARY } else { STARTS };
    let starts = if has_several_joins(recording) { starts } else { 0 };
    Round { starts, start, after_progress: neighbors, after_start: neighbors }
}

fn has_several_joins(recording: &Recording) -> bool {
    recording.steps.iter().filter(|step| step.verb == "join").count() > 1
}

/// The first start has members leave when they were seen to. The others have random delays.
fn start(recording: &Recording, number: u64) -> Draw {
    let draw = Draw { seed: number, drift: number % 2 * DRIFT, ..Draw::default() };
    recording.steps.iter().enumerate().fold(draw, |draw, (place, step)| {
        let delay = match number {
            0 => seen_delay(recording, step),
            _ => scramble(number, place) % (longest(recording, step) + 1),
        };
        draw.with_delay(place, delay)
    })
}

/// A pseudo-random number for one input of one start.
pub(super) fn scramble(start: u64, input: usize) -> u64 {
    (start << 32 | input as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 33
}

/// The steps that may have caused a difference, with their numbers. The latest comes first.
pub(super) fn steps_before<'a>(recording: &'a Recording, miss: &Miss) -> impl Iterator<Item = (usize, &'a Step)> {
    let at_ms = miss.at_ms;
    recording.steps.iter().enumerate().rev().filter(move |(_, step)| step.at_ms <= at_ms).take(STEPS)
}

/// Draws that differ from `draw` in one input that may have caused the difference.
pub(super) fn neighbors(recording: &Recording, draw: &Draw, miss: &Miss) -> Vec<Draw> {
    let mut found = Vec::new();
    if !has_several_joins(recording) {
        return found;
    }
    for (place, (number, step)) in steps_before(recording, miss).enumerate() {
        let delays = DELAYS.into_iter().chain((1_000..=BOOT).step_by(1_000));
        let delays = delays.filter(|delay| *delay <= longest(recording, step));
        found.extend(delays.map(|delay| draw.clone().with_delay(number, delay)));
        let seeds = (0..SEEDS).map(|index| draw.seed + 1 + place as u64 * SEEDS + index);
        found.extend(seeds.map(|seed| Draw { seed, ..draw.clone() }));
        if place == 0 {
            found.push(Draw { callback: if draw.callback == 0 { CALLBACK } else { 0 }, ..draw.clone() });
            found.push(Draw { drift: if draw.drift == 0 { DRIFT } else { 0 }, ..draw.clone() });
        }
        if has_broker_patterns(recording) {
            let next = recording.steps.get(number + 1).map_or(miss.at_ms, |next| next.at_ms);
            let other_topic = Some(u64::midpoint(step.at_ms, next));
            found.push(Draw { other_topic, ..draw.clone() });
        }
    }
    found
}

/// An unrelated topic only matters to members whose pattern the broker evaluates.
fn has_broker_patterns(recording: &Recording) -> bool {
    recording.steps.iter().any(|step| step.arguments["re2j"].is_string())
}

/// How much later than planned a step can have started. A call waits for the `poll` before it.
pub(super) fn longest(recording: &Recording, step: &Step) -> u64 {
    match step.verb.as_str() {
        "join" if recording.is_library && !library::is_java(&step.arguments) => 45,
        "join" => 900,
        // A resumed Java member looks for its coordinator first, and that request can wait behind a Fetch request.
        "thaw" if !recording.is_library => 500,
        "leave" => 250,
        "broker_start" => BOOT,
        "commit_sync" | "commit_at" | "subscribe" | "unsubscribe" => 100,
        _ => 0,
    }
}

/// How long after a `leave` step its member was seen to revoke its partitions.
fn seen_delay(recording: &Recording, step: &Step) -> u64 {
    let is_meant = |seen: &&Seen| {
        step.verb == "leave"
            && seen.event == "revoked"
            && step.arguments["member"] == *seen.member
            && seen.at_ms >= step.at_ms
    };
    recording.saw.iter().find(is_meant).map_or(0, |seen| (seen.at_ms - step.at_ms).min(longest(recording, step)))
}
