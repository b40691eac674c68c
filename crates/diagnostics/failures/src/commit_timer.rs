//! Aligns a consumer's auto-commit timer so that it fires while a record is being processed.
//!
//! With real traffic this eventually happens by chance. The simulated workload is as regular as the timer, so the
//! commit and the processing overlap only if the consumer starts at the right time.

use engine::client::libraries::Library;
use engine::scenario::ConsumerSpec;
use engine::{Duration, Scenario, Time};
use moves::variation;

use crate::cue::{Cue, sight};
use crate::run::FaultRun;
use crate::timing::{SEND_INTERVAL, Timing};

/// The work limit for the simulation that measures when a group processes records and when it commits.
const PROBE_WORK_MAX: u64 = 200_000;

/// Whether auto-commit continues while the application processes a record.
pub fn runs_during_work(spec: &ConsumerSpec) -> bool {
    let has_timer = Library::of_consumer(spec.client.as_deref()).commit.has_timer();
    (has_timer || spec.application.poll_ahead.is_some()) && variation::commit_order(spec) == "auto"
}

/// A start time that makes a consumer commit while it processes a record. The commit happens at `time`.
pub struct CommitOverlap {
    pub start: Duration,
    pub time: Time,
}

/// Finds a start time at which the consumer will commit during processing. Returns `None` if there is no such time.
pub fn meeting(scenario: &Scenario, spec: &ConsumerSpec) -> Option<CommitOverlap> {
    let (mut run, end) = (FaultRun::new(scenario).ok()?, Time::ZERO + Timing::of(scenario).warm_up);
    let (mut polled, mut committed, mut seen) = (None, None, Vec::new());
    // Watch all similar consumers, because any of them may be assigned the partition with the records.
    let is_peer = |name: &str| {
        scenario.consumers.iter().any(|it| it.name == name && it.subscribe == spec.subscribe && runs_during_work(it))
    };
    while run.work < PROBE_WORK_MAX && run.step(end) {
        sight(&run, &mut seen);
        for sighting in seen.drain(..).filter(|it| it.client.as_deref().is_some_and(is_peer)) {
            match sighting.cue {
                Cue::Polled => polled = Some(run.now()),
                Cue::Committing => committed = Some(run.now()),
                _ => {}
            }
        }
    }
    let (halfway, period) = (polled?.0 + spec.processing?.0 / 2, SEND_INTERVAL.0);
    let start = Duration((halfway + period - committed?.0 % period) % period);
    Some(CommitOverlap { start, time: committed? + start })
}
