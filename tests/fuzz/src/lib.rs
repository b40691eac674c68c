//! Random clusters, faults, commands and seeks, and the invariants that hold for all of them.
//!
//! A run is determined by its seed, so a failing seed reproduces the failure. Nothing is timed.

mod acts;
mod at_rest;
mod clusters;
pub mod commands;
pub mod crash;
mod faults;
pub mod groups;
mod logs;
mod model;
mod recording;
mod recovery;
pub mod trace;
pub mod transactions;

use std::collections::BTreeMap;

use engine::rng::Stream;
use engine::{Command, Duration, Time, Timeline};

use model::{Watch, Watched};
pub use recording::Recording;

/// Starts a random scenario and gives it random commands.
fn inject_faults(seed: u64, adds_brokers: bool) -> (Stream, Watched, logs::HighWatermarks) {
    let mut random = Stream::new(seed, "fuzz", "");
    let scenario = clusters::scenario(&mut random);
    let watch = Watch::new(seed, &scenario);
    let started = Timeline::new(scenario, watch);
    let mut timeline = started.unwrap_or_else(|error| panic!("seed {seed}: {error}"));
    if adds_brokers && seed.is_multiple_of(3) {
        // An early join leaves the new broker exposed to every later command.
        let _ = timeline.act(Command::StartBroker { broker: 4 });
    }
    let mut at = Time::ZERO;
    let mut watermarks = logs::HighWatermarks::new();
    let pause = if random.below(2) == 0 { 900_000 } else { 4_000_000 };
    for _ in 0..random.below(16) + 3 {
        at = at + Duration(random.below(pause));
        timeline.advance_to(at);
        logs::check(seed, &timeline, &mut watermarks);
        let command = acts::command(&mut random);
        let is_new = |id: u32| timeline.snapshot(0).brokers.iter().all(|broker| broker.id != id);
        if adds_brokers || !matches!(command, Command::StartBroker { broker } if is_new(broker)) {
            // A refused command is not a failure.
            let _ = timeline.act(command);
        }
    }
    timeline.advance_to(at + Duration::from_secs(3));
    (random, timeline, watermarks)
}

/// The scenario and the commands of one seed. No broker joins, because other tests rely on what these runs contain.
pub fn record(seed: u64) -> Recording {
    let (_, timeline, _) = inject_faults(seed, false);
    Recording { scenario: timeline.scenario().clone(), commands: timeline.commands().to_vec(), end: timeline.now() }
}

/// Runs one seed; panics with the rule that it breaks.
pub fn run(seed: u64) {
    let (mut random, mut timeline, mut watermarks) = inject_faults(seed, true);
    logs::check(seed, &timeline, &mut watermarks);
    recovery::check(seed, &mut timeline);
    // Seeking to a time includes all events at that time.
    timeline.advance_to(timeline.now());
    logs::check(seed, &timeline, &mut watermarks);
    let hash = timeline.trace_hash();
    check_jumps(seed, &mut random, &mut timeline);
    check_repeat(seed, &timeline, hash);
    check_past(seed, &mut random, &mut timeline);
}

/// Playing a second time, from the commands alone, gives the same trace.
fn check_repeat(seed: u64, timeline: &Watched, hash: u64) {
    let commands = timeline.commands().to_vec();
    let again = Timeline::with_commands(timeline.scenario().clone(), commands, Watch::new(seed, timeline.scenario()));
    let mut again = again.unwrap_or_else(|error| panic!("seed {seed}: {error}"));
    again.advance_to(timeline.now());
    assert_eq!(again.trace_hash(), hash, "seed {seed}: a second run differs");
}

/// A moment looks the same however it is reached.
fn check_jumps(seed: u64, random: &mut Stream, timeline: &mut Watched) {
    let end = timeline.now();
    let hash = timeline.trace_hash();
    let mut seen = BTreeMap::new();
    for _ in 0..12 {
        timeline.seek(Time(random.below(end.0 + 1)));
        let here = timeline.trace_hash();
        assert_eq!(
            *seen.entry(timeline.now()).or_insert(here),
            here,
            "seed {seed}: two visits of {} differ",
            timeline.now()
        );
        if random.below(2) == 0 && timeline.step_back().is_some() {
            timeline.step();
        }
    }
    timeline.seek(end);
    assert_eq!(timeline.trace_hash(), hash, "seed {seed}: the end differs after seeking");
}

/// A command in the past keeps the old future as a branch, which can be reopened.
fn check_past(seed: u64, random: &mut Stream, timeline: &mut Watched) {
    let (end, hash) = (timeline.now(), timeline.trace_hash());
    let branches = timeline.branches().len();
    timeline.seek(Time(end.0 / 2));
    if timeline.act(acts::command(random)).is_err() || timeline.branches().len() == branches {
        return;
    }
    timeline.advance_to(end);
    let Some(branch) = timeline.branches().pop() else { return };
    assert!(timeline.open_branch(branch.id), "seed {seed}: a listed branch opens");
    timeline.seek(end);
    assert_eq!(timeline.trace_hash(), hash, "seed {seed}: the future that was set aside differs");
}
