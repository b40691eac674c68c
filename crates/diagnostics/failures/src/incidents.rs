//! Builds incidents, which are special tests for consumer groups. They need their own workload or a longer run.

mod absence;
mod backlog;
mod crashes;
mod incident;
mod reset;

use engine::{Duration, InputError, Scenario};

use crate::fault::FAULTS_MAX;
pub use absence::BYTES_PER_SECOND;
pub use backlog::has_late_polls;
use incident::Group;
pub use incident::Incident;

/// The longest consumer downtime that can be tested. It is twice Kafka's default retention time.
const AWAY_MAX: Duration = Duration::from_secs(14 * 86_400);

/// Returns the special test cases (incidents) for a scenario's consumer groups, with the most useful first.
pub fn of(small: &Scenario, away: Duration) -> Vec<Incident> {
    let mut incidents = Vec::new();
    for group in Group::all(small) {
        incidents.extend(crashes::during_background_commit(&group));
        incidents.extend(backlog::incident(&group));
        incidents.extend(crashes::during_slow_work(&group));
        incidents.extend(reset::incidents(&group));
        incidents.extend(absence::incidents(&group, away));
    }
    incidents
}

pub fn check_away(away: Duration) -> Result<(), InputError> {
    if away > AWAY_MAX {
        let text = format!("Consumer downtime is limited to {}.", units::duration(AWAY_MAX.0));
        return Err(InputError::new("failures.away", text).at("away"));
    }
    Ok(())
}

/// Returns the report text that explains what the search has and has not tested.
pub fn caveat(fault_kinds: &[String], away: Duration) -> String {
    let kinds = if fault_kinds.is_empty() { String::new() } else { format!(": {}", units::list(fault_kinds)) };
    format!(
        "Each run had up to {FAULTS_MAX} faults{kinds}. A consumer group is down for at most {}. Disks survive a \
         crash unless storage is ephemeral. In that case a run may lose one disk, together with at most one other \
         fault. The search assumes that your code never throws an exception and ignores failed sends. Stopped writes \
         are not reported if the run cuts a network link. Reordering is not reported if the last request of a crashed \
         producer arrives late. “Not found” is not a proof that a problem cannot happen.",
        units::period(away.0)
    )
}
