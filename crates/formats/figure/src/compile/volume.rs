//! Rejects a figure that sends so many records that opening it would freeze the page.

use course::Diagnostic;
use engine::scenario::Workload;
use engine::{Command, Scenario};
use units::SECOND;

use super::sending::ENDLESS;
use crate::limits;
use crate::story::Story;

/// A moment when a producer starts, resumes or stops sending records.
struct Change<'a> {
    at: u64,
    producer: &'a str,
    new_workload: Option<&'a Workload>,
    resumes: bool,
}

/// Fails if the producers would send more records before `until` than the limit allows.
pub fn check(scenario: &Scenario, until: u64, story: &Story) -> Result<(), Diagnostic> {
    let changes = changes(scenario);
    let mut total = 0;
    for (index, change) in changes.iter().enumerate() {
        if let Some(workload) = change.new_workload {
            let records = records_in(running_time(change, &changes[index + 1..], until), workload);
            total = records.saturating_add(total);
        }
    }
    if total <= story.scope.limits().records {
        return Ok(());
    }
    let place = story.acts.iter().find(|act| act.is_stream()).map_or(story.place, |act| act.place);
    let message = format!("The figure sends too many records. The limit is {}.", units::grouped(limits::RECORDS));
    Err(place.problem(message, "Lower the rate, add count=, or end earlier with until=."))
}

/// Returns how long a workload runs before `until`, excluding pauses.
fn running_time(start: &Change<'_>, later: &[Change<'_>], until: u64) -> u64 {
    let (mut time, mut since) = (0, Some(start.at));
    for change in later.iter().filter(|change| change.producer == start.producer) {
        time += since.map_or(0, |since| change.at.min(until).saturating_sub(since));
        if change.new_workload.is_some() {
            return time;
        }
        since = change.resumes.then_some(change.at);
    }
    time + since.map_or(0, |since| until.saturating_sub(since))
}

fn changes(scenario: &Scenario) -> Vec<Change<'_>> {
    let mut changes = Vec::new();
    for spec in &scenario.producers {
        changes.push(Change { at: 0, producer: &spec.name, new_workload: spec.workload.as_ref(), resumes: false });
    }
    for entry in &scenario.script {
        let (producer, workload) = match &entry.command {
            Command::SetWorkload { producer, workload } => (producer, workload.as_ref()),
            Command::Producer(spec) => (&spec.name, spec.workload.as_ref()),
            Command::ResumeWorkload { producer } => (producer, None),
            _ => continue,
        };
        let resumes = matches!(entry.command, Command::ResumeWorkload { .. });
        changes.push(Change { at: entry.at.0, producer, new_workload: workload, resumes });
    }
    changes
}

fn records_in(micros: u64, workload: &Workload) -> u64 {
    let records = match workload.every {
        Some(interval) => micros / interval.0.max(1),
        None => micros.saturating_mul(workload.rate.unwrap_or(1).into()) / SECOND,
    };
    records.saturating_mul(workload.burst.unwrap_or(1).into()).min(workload.count.unwrap_or(ENDLESS))
}
