//! Searches for config changes that fix a delivery problem. It adds one change at a time until no run has the problem.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

mod changes;
mod cost;

pub use changes::apply;

use crate::cures;
use crate::explorer::Results;
use crate::report::{Change, Cure, Finding, Kind, Remedy};

/// The maximum number of candidate fixes that are tested for one problem. Most tests end after a few runs.
const SEARCHES_MAX: u32 = 12;

/// The search for one finding's fix. It adds changes until the problem is gone, and then removes unneeded changes.
pub struct FixSearch {
    kind: Kind,
    cures: Vec<Cure>,
    stage: Stage,
    remedy: Option<Remedy>,
    searches: u32,
}

enum Stage {
    /// Fixes are being added. `alternatives` can replace the most recently added fix.
    Adding {
        alternatives: Vec<Cure>,
    },
    /// The search tests whether the fix at this index can be removed.
    Dropping(usize),
    Finished,
}

impl FixSearch {
    pub fn new(finding: &Finding, results: &Results) -> FixSearch {
        let mut fix_search =
            FixSearch { kind: finding.kind, cures: Vec::new(), stage: Stage::Finished, remedy: None, searches: 0 };
        fix_search.add_one_of(cures::of(finding, &results.configs));
        fix_search
    }

    /// Returns the config changes to test next, or `None` if the search has finished.
    pub fn changes(&self) -> Option<Vec<Change>> {
        let mut cures = self.cures.clone();
        match self.stage {
            Stage::Adding { .. } => {}
            Stage::Dropping(index) => drop(cures.remove(index)),
            Stage::Finished => return None,
        }
        Some(merged(&cures))
    }

    /// Whether the results in `after`, which may be incomplete, show that the changes do not fix the problem.
    pub fn is_refuted(&self, before: &Results, after: &Results) -> bool {
        // A change that stops all delivery also hides the problem, so it does not count as a fix.
        after.stalled > before.stalled || self.counterexample(before, after).is_some()
    }

    /// Processes the results of testing the current changes. `after` is `None` if the changes were invalid.
    pub fn conclude(&mut self, before: &Results, after: Option<&Results>) {
        let after = after.filter(|after| after.stalled <= before.stalled);
        let counterexample = after.and_then(|after| self.counterexample(before, after));
        match (std::mem::replace(&mut self.stage, Stage::Finished), after, counterexample) {
            (Stage::Adding { alternatives }, None, _) => {
                self.cures.pop();
                self.add_one_of(alternatives);
            }
            (Stage::Adding { .. }, Some(after), Some(finding)) => self.add_one_of(cures::of(finding, &after.configs)),
            (Stage::Adding { .. }, Some(after), None) => self.accept(before, after, 0),
            (Stage::Dropping(index), Some(after), None) => {
                self.cures.remove(index);
                self.accept(before, after, index);
            }
            (Stage::Dropping(index), ..) => self.try_without(index + 1),
            (Stage::Finished, ..) => {}
        }
        self.searches += 1;
        if self.searches >= SEARCHES_MAX {
            self.stage = Stage::Finished;
        }
    }

    pub fn remedy(&self) -> Option<Remedy> {
        self.remedy.clone()
    }

    /// Finds a run that still has the problem, or that loses or skips records with fewer faults than before.
    fn counterexample<'a>(&self, before: &Results, after: &'a Results) -> Option<&'a Finding> {
        let faults_before = |kind| cost::faults(before, kind).unwrap_or(usize::MAX);
        after.findings.iter().flatten().find(|finding| match finding.kind {
            Kind::Unavailable => self.kind == Kind::Unavailable && finding.faults.len() <= 1,
            kind if kind == self.kind => true,
            kind @ (Kind::Lost | Kind::Skipped) => finding.faults.len() < faults_before(kind),
            // More retries can cause duplicates, so the fix should also enable idempotence if the library supports it.
            Kind::Duplicated if self.kind == Kind::Undelivered => {
                cost::faults(before, Kind::Duplicated).is_none() && !cures::of(finding, &after.configs).is_empty()
            }
            _ => false,
        })
    }

    fn add_one_of(&mut self, mut alternatives: Vec<Cure>) {
        alternatives.retain(|cure| !self.cures.contains(cure));
        if !alternatives.is_empty() {
            self.cures.push(alternatives.remove(0));
            self.stage = Stage::Adding { alternatives };
        }
    }

    fn accept(&mut self, before: &Results, after: &Results, next: usize) {
        let mut titles = Vec::from_iter(self.cures.iter().map(|cure| cure.title));
        titles.dedup();
        let mut title = units::list(titles);
        title[..1].make_ascii_uppercase();
        self.remedy = Some(Remedy {
            title,
            summary: cost::summary(self.kind, before, after),
            changes: merged(&self.cures),
            runs: after.runs,
            cost: cost::cost(before, after),
        });
        self.try_without(next);
    }

    /// Tries to remove the fix at `index`. The last fix is kept, because the other fixes already failed without it.
    fn try_without(&mut self, index: usize) {
        if index + 1 < self.cures.len() {
            self.stage = Stage::Dropping(index);
        }
    }
}

/// Combines the changes of several fixes. If two changes set the same config, the later value is used.
fn merged(cures: &[Cure]) -> Vec<Change> {
    let mut changes = Vec::<Change>::new();
    for change in cures.iter().flat_map(|cure| &cure.changes) {
        changes.retain(|known| known.name != change.name);
        changes.push(change.clone());
    }
    changes
}
