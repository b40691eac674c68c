//! Lays out a finding as a row of boxes. Records are labelled A, B and C in the order in which they were sent.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use audit::Harm;
use engine::Time;

use super::history::{Fact, History};
use crate::fault::Effect;
use crate::report::Fault;
use crate::story::RecordState::{Harmed, Intact, Missing};
use crate::story::{Beat, Mark, RecordState};
use crate::trial::Trial;

pub fn record(label: impl Into<String>, state: RecordState) -> Beat {
    Beat::Record { label: label.into(), state, marks: Vec::new() }
}

/// Returns a row that shows the faults followed by their outcome.
pub fn after_faults(faults: &[Fault], outcome: impl IntoIterator<Item = Beat>) -> Vec<Beat> {
    faults.iter().map(|fault| Beat::Fault(fault.label.clone())).chain(outcome).collect()
}

pub fn of_harm(trial: &Trial, history: &History, faults: &[Fault]) -> Vec<Beat> {
    let (own, next) = if history.has_intact_before { ("record B", "record C") } else { ("record A", "record B") };
    let following = history.has_intact_after.then(|| record(next, Intact));
    let (label, state, last) = match history.harmed.harm {
        Harm::Lost => (format!("{own}, lost"), Missing, following),
        Harm::Skipped if history.has(Fact::Polled) => (format!("{own}, never finished"), Missing, following),
        Harm::Skipped => (format!("{own}, never read"), Missing, following),
        Harm::Duplicated | Harm::Reprocessed => (own.to_owned(), Intact, Some(record(format!("{own} again"), Harmed))),
        Harm::Reordered => {
            let late = record("record A, late", Harmed);
            return after_faults(
                faults,
                [record("record B", Intact)].into_iter().chain(step(trial, history)).chain([late]),
            );
        }
    };
    let start = start(history);
    let (earlier, later) = faults.split_at(faults.partition_point(|fault| fault.time < start));
    let mut marks = notes(history);
    marks.extend(later.iter().map(|fault| (fault.time, Mark::Fault(fault.label.clone()))));
    marks.sort_by_key(|(time, _)| *time);
    let harmed = Beat::Record { label, state, marks: marks.into_iter().map(|(_, mark)| mark).collect() };

    let mut strip = Vec::from_iter(history.has_intact_before.then(|| record("record A", Intact)));
    strip.extend(after_faults(earlier, [harmed]));
    if let Some(last) = last {
        strip.extend(step(trial, history).into_iter().chain([last]));
    }
    strip
}

/// Returns the time of the earliest event to show in the affected record's box.
fn start(history: &History) -> Time {
    let is_new_output = history.harmed.harm == Harm::Duplicated && history.times(Fact::Appended).count() < 2;
    if is_new_output {
        return Time::ZERO;
    }
    history.first(Fact::Polled).or(history.first(Fact::Sent)).unwrap_or(history.harmed.time)
}

fn notes(history: &History) -> Vec<(Time, Mark)> {
    let wanted: &[(Fact, &str)] = match history.harmed.harm {
        Harm::Lost if history.harmed.offset.is_none() => &[(Fact::Acknowledged, "Reported as sent")],
        Harm::Lost => &[(Fact::Acknowledged, "Acknowledged")],
        // Use the send time, so that "Written" appears before the fault that drops the response.
        Harm::Duplicated if history.times(Fact::Appended).count() > 1 => &[(Fact::Sent, "Written")],
        Harm::Skipped if history.has(Fact::Polled) && history.has(Fact::CommittedPast) => {
            &[(Fact::CommitSent, "Committed as done")]
        }
        Harm::Skipped => &[(Fact::Appended, "Written"), (Fact::Deleted, "Deleted")],
        Harm::Reprocessed if !history.has(Fact::CommittedPast) => &[(Fact::Polled, "Not committed")],
        _ => &[],
    };
    wanted.iter().filter_map(|(fact, text)| Some((history.first(*fact)?, Mark::Note((*text).to_owned())))).collect()
}

/// Returns the labelled arrow between two boxes, such as "Restart".
fn step(trial: &Trial, history: &History) -> Option<Beat> {
    let has_new_leader = history.has(Fact::LeaderChanged) || history.has(Fact::UncleanElection);
    let label = match history.harmed.harm {
        Harm::Lost if history.has(Fact::DiskLost { had_appended: true }) => "Empty disk",
        Harm::Lost if has_new_leader => "Election",
        Harm::Duplicated | Harm::Reordered if history.harmed.group.is_none() && history.has(Fact::Retried) => "Retry",
        _ => {
            let mut healed = trial.injections.iter().rev().filter(|it| it.fault.until <= trial.run.now());
            healed.find_map(|it| match it.fault.effect {
                Effect::Crash(_) | Effect::Away(_) => Some("Restart"),
                Effect::Freeze(_) => Some("Resume"),
                _ => None,
            })?
        }
    };
    Some(Beat::Recovery(label.to_owned()))
}
