//! Makes background commits fall into the processing of a record.
//!
//! With real traffic that happens sooner or later. A small workload is as regular as the timer, so the two would never
//! meet unless they start in step.

use engine::application::POLL_AHEAD;
use engine::client::libraries::Library;
use engine::scenario::ConsumerSpec;
use engine::{Duration, Scenario, Time};
use moves::variation;

use crate::cue::{Cue, sight};
use crate::run::Run;
use crate::timing::{SEND_INTERVAL, Timing};

/// A commit interval that divides this meets a record while a fault waits for its cue.
pub const PERIOD_MS: u64 = 2 * SEND_INTERVAL.0 / 1_000;
/// Bounds the run that measures when a group works and commits.
const PROBE_WORK_MAX: u64 = 20_000;

/// Whether auto-commit goes on while the application processes a record.
pub fn runs_during_work(spec: &ConsumerSpec) -> bool {
    let has_timer = Library::of_consumer(spec.client.as_deref()).commit.has_timer();
    (has_timer || spec.configs.contains_key(POLL_AHEAD)) && variation::commit_order(spec) == "auto"
}

/// Delays the start of each such group, so that its timer fires halfway through a record.
pub fn align(scenario: &mut Scenario) {
    for index in 0..scenario.consumers.len() {
        let spec = &scenario.consumers[index];
        if spec.start.is_some() || !runs_during_work(spec) {
            continue;
        }
        let (start, group) = (delay(scenario, spec), spec.configs.get("group.id").cloned());
        for member in scenario.consumers.iter_mut().filter(|it| it.configs.get("group.id") == group.as_ref()) {
            member.start = start;
        }
    }
}

/// `None` if the consumer does not both process and commit.
fn delay(scenario: &Scenario, spec: &ConsumerSpec) -> Option<Duration> {
    let (mut run, end) = (Run::new(scenario).ok()?, Time::ZERO + Timing::of(scenario).warm_up);
    let (mut polled, mut committed, mut seen) = (None, None, Vec::new());
    while run.work < PROBE_WORK_MAX && run.step(end) {
        sight(&run, &mut seen);
        for sighting in seen.drain(..).filter(|it| it.client.as_deref() == Some(spec.name.as_str())) {
            match sighting.cue {
                Cue::Polled => polled = Some(run.now()),
                Cue::Committing => committed = Some(run.now()),
                _ => {}
            }
        }
    }
    let (halfway, period) = (polled?.0 + spec.processing?.0 / 2, SEND_INTERVAL.0);
    Some(Duration((halfway + period - committed?.0 % period) % period))
}
