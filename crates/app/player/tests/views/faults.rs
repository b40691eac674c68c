//! Every view is legible on the fuzzers' scenarios, while their faults are in effect.

use std::collections::BTreeSet;

use engine::event::{DeleteReason, LinkState};
use engine::timeline::by_time;
use engine::{Duration, Event, EventKind, Scenario, Time};
use fuzz::Recording;
use player::Player;

use crate::sampling::{self, Dice};

/// Every view replays the run, so long runs are cut short.
const END_MAX: Time = Time::from_millis(25_000);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    Crash,
    Shutdown,
    Pause,
    CutLink,
    NoLeader,
    Compaction,
    Retention,
}

const IN_EVERY_FUZZER: [Fault; 4] = [Fault::Crash, Fault::Shutdown, Fault::Pause, Fault::CutLink];

fn fault(event: &Event) -> Option<Fault> {
    Some(match event.kind {
        EventKind::BrokerStopped { is_clean: false, .. } => Fault::Crash,
        EventKind::BrokerStopped { .. } => Fault::Shutdown,
        EventKind::BrokerPaused { .. } => Fault::Pause,
        EventKind::LinkChanged { link: LinkState::Cut, .. } => Fault::CutLink,
        EventKind::LeaderLost { .. } => Fault::NoLeader,
        EventKind::LogCleaned { before, kept, .. } if kept < before => Fault::Compaction,
        EventKind::SegmentDeleted { reason: DeleteReason::Time, .. } => Fault::Retention,
        _ => return None,
    })
}

/// Compacts the logs of a third of the seeds and expires those of another third, soon enough for a short run.
fn speed_up_cleanup(scenario: &mut Scenario, seed: u64) {
    let policy = match seed % 3 {
        0 => return,
        1 => ("log.cleanup.policy", "compact"),
        _ => ("log.retention.ms", "3000"),
    };
    let intervals =
        ["log.roll.ms", "log.initial.task.delay.ms", "log.retention.check.interval.ms", "log.cleaner.backoff.ms"];
    let configs = intervals.map(|name| (name, "2000")).into_iter().chain([policy]);
    scenario.cluster.configs.extend(configs.map(|(name, value)| (name.to_owned(), value.to_owned())));
}

fn check(name: &str, record: fn(u64) -> Recording, seed_count: u64, also_expected: &[Fault]) {
    let (mut found, mut seen) = (Vec::new(), BTreeSet::new());
    for seed in seeds::up_to(seed_count) {
        let Recording { mut scenario, mut commands, end } = record(seed);
        let end = end.min(END_MAX);
        commands.retain(|timed| timed.moment.time <= end);
        scenario.duration = Some(Duration(end.0 + 1_000_000));
        speed_up_cleanup(&mut scenario, seed);
        let mut player = Player::new(vec![(scenario, by_time(&commands))]).expect("the fuzzer ran this scenario");
        player.seek(end);
        let faults = player.timeline(0).clone().events(Time::ZERO, end, usize::MAX, &|event| fault(event).is_some());
        if faults.is_empty() {
            continue;
        }
        seen.extend(faults.iter().filter_map(fault));
        let starts: Vec<Time> = faults.iter().map(|event| event.moment.time).collect();
        let times = |dice: &mut Dice| [dice.pick(&starts), Time(dice.below(end.0)), end];
        found.extend(sampling::flaws(name, seed, &mut player, &times));
    }
    sampling::assert_none(&found);
    if seeds::are_complete(seed_count) {
        let missing: Vec<_> = IN_EVERY_FUZZER.iter().chain(also_expected).filter(|it| !seen.contains(it)).collect();
        assert!(missing.is_empty(), "no seed causes {missing:?}; run more seeds");
    }
}

#[test]
fn every_view_is_legible_under_cluster_faults() {
    check("clusters", fuzz::record, 12, &[Fault::NoLeader, Fault::Compaction, Fault::Retention]);
}

#[test]
fn every_view_is_legible_under_transaction_faults() {
    check("transactions", fuzz::transactions::record, 4, &[]);
}

#[test]
fn every_view_is_legible_under_group_faults() {
    check("groups", fuzz::groups::record, 4, &[]);
}
