//! Distinguishes a fenced producer from a transaction timeout. The producer's error alone does not show the difference.

use std::collections::BTreeMap;

use super::finding::Verdict::{Certain, Open};
use super::finding::{Finding, Uncertainty};
use super::line::{Line, SEARCH_MAX};
use crate::incident::Cause;
use crate::observation::{Fact, ProducerError};

/// The maximum delay between a fenced producer's error and the line that logs the new producer's epoch. The error can
/// come first, because the coordinator aborts the old transaction before it assigns the epoch.
const ABORT_MS: i64 = 5_000;
/// If the producer's epoch is unknown, only events within this time are linked to its error.
const RECENT_MS: i64 = 60_000;

/// The state of one producer instance.
#[derive(Default)]
struct Run {
    /// The index of the line in which the producer received its epoch.
    initialized: Option<usize>,
    finding: Option<usize>,
}

pub fn diagnose<'a>(lines: &[Line<'a>]) -> Vec<Finding<'a>> {
    let mut findings: Vec<Finding> = Vec::new();
    let mut runs: BTreeMap<usize, Run> = BTreeMap::new();
    let mut holder: Option<&Line> = None;
    // The latest transaction timeout, as an index in `lines` and an index in `findings`.
    let mut timeout = None;
    for (position, line) in lines.iter().enumerate() {
        let run = runs.entry(line.log).or_default();
        match line.fact() {
            Fact::ProducerInitialized { .. } => {
                *run = Run { initialized: Some(position), finding: None };
                holder = holder.filter(|holder| line.is_broker() && is_same_epoch(holder, line)).or(Some(line));
            }
            Fact::TransactionTimedOut => {
                timeout = Some((position, findings.len()));
                findings.push(Finding::new(Certain(Cause::TransactionTimeout), holder.and_then(|it| it.member), line));
            }
            Fact::ProducerFailed(error) => {
                let is_own = |&(at, index): &(usize, usize)| match run.initialized {
                    Some(own) => own < at && (line.is_broker() || findings[index].member == line.member),
                    None => !lines[at..position].iter().take(SEARCH_MAX).any(is_initialization),
                };
                let echo = findings.last().filter(|last| {
                    (last.member.is_none() || line.is_broker()) && line.is_within(ABORT_MS, last.time_ms)
                });
                let known =
                    timeout.filter(is_own).map(|(_, index)| index).or(run.finding).or(echo.map(|_| findings.len() - 1));
                let index = known.unwrap_or(findings.len());
                if known.is_none() {
                    let uncertainty = if *error == ProducerError::InvalidState {
                        Uncertainty::InvalidState
                    } else {
                        Uncertainty::OldEpoch
                    };
                    findings.push(Finding::new(Open(uncertainty), None, line));
                }
                let finding = &mut findings[index];
                finding.member = finding.member.or(line.member);
                finding.cite(line);
                if finding.verdict.uncertainty().is_some()
                    && *error != ProducerError::InvalidState
                    && let Some(successor) = successor(lines, position, run.initialized)
                {
                    finding.support(Certain(Cause::ProducerFenced), successor);
                }
                run.finding = Some(index);
            }
            _ => {}
        }
    }
    if findings.is_empty() {
        findings.extend(reinitialization(lines));
    }
    findings
}

fn is_initialization(line: &Line) -> bool {
    matches!(line.fact(), Fact::ProducerInitialized { .. })
}

fn is_same_epoch(one: &Line, other: &Line) -> bool {
    one.observation.generation == other.observation.generation
}

/// Finds the line in which another producer took over the transactional id. `failed` is the index of the error line.
fn successor<'l, 'a>(lines: &'l [Line<'a>], failed: usize, initialized: Option<usize>) -> Option<&'l Line<'a>> {
    let failure = &lines[failed];
    let before = &lines[failed.saturating_sub(SEARCH_MAX)..failed];
    let own_lines = || before.iter().rev().filter(|line| line.log == failure.log);
    if own_lines().take_while(|line| !is_initialization(line)).any(|line| *line.fact() == Fact::EpochBumpRequested) {
        return None;
    }
    // An application may create a new producer after a timeout. So an epoch that is assigned after the error proves
    // fencing only if the broker's log is available and shows no timeout.
    let has_broker = before.iter().any(Line::is_broker);
    let after = lines[failed..]
        .iter()
        .take(SEARCH_MAX)
        .take_while(|line| has_broker && line.is_within(ABORT_MS, failure.time_ms));
    let mut epochs = before.iter().chain(after.filter(|line| line.is_broker())).filter(|line| is_initialization(line));
    if let Some(own) = initialized.map(|position| &lines[position]) {
        let is_newer =
            |line: &&Line| line.fact() == own.fact() && line.observation.generation > own.observation.generation;
        // If two instances share a client id and a log file, they look like one producer that starts twice without
        // closing.
        let starts =
            own_lines().take_while(|line| *line.fact() != Fact::Closed).filter(|line| *line.fact() == Fact::Started);
        let is_shared = has_broker && starts.count() > 1 && own.is_within(ABORT_MS, failure.time_ms);
        return epochs.find(is_newer).or(is_shared.then_some(own));
    }
    epochs.filter(|line| line.is_broker()).skip(1).find(|line| line.is_within(RECENT_MS, failure.time_ms))
}

/// Finds a second producer epoch that is not accompanied by an error. This may also be an ordinary restart.
fn reinitialization<'a>(lines: &[Line<'a>]) -> Option<Finding<'a>> {
    let is_orderly = |line: &Line| matches!(line.fact(), Fact::Closed | Fact::EpochBumpRequested);
    let last = lines.iter().rposition(is_initialization)?;
    let mut earlier = lines[..last].iter().rev().take_while(|line| !is_orderly(line));
    let first = earlier.find(|line| is_initialization(line) && !is_same_epoch(line, &lines[last]))?;
    let mut finding = Finding::new(Open(Uncertainty::Reinitialized), first.member, &lines[last]);
    finding.cite(first);
    Some(finding)
}
