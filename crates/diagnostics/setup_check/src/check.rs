//! Runs a failure search for each guess at a setup's unknown values, and combines the results into one report.
//! A variant is a copy of the setup in which sample values replace the unknown values.

use engine::InputError;
use failures::{Kind, Options, Outcome, Phase, Progress, Task};

use crate::answers::Question;
use crate::answers::effects::Outdated;
use crate::causes::{self, Cause};
use crate::distinct::distinct;
use crate::questions;
use crate::searches::Searches;
use crate::setup::Setup;
use crate::standing::AnswerStatus;
use crate::verdict::{Evidence, Judgment, Verdict};

#[derive(Clone, Debug, PartialEq)]
pub struct Report {
    /// One result for each kind of problem, in the order of [`Kind::ALL`].
    pub verdicts: Vec<Verdict>,
    /// The causes of the problems that were found, in the same order.
    pub causes: Vec<Cause>,
    /// The combined search report. Its `findings` are those whose verdict is "found" without a bug in Kafka.
    pub search: failures::Report,
    /// The names of the unknown configs for which the search tried sample values.
    pub varied: Vec<String>,
    /// The questions that must be answered to check all problems. Questions about stale answers come first.
    pub questions: Vec<Question>,
    /// The answers that apply but should be renewed, sorted by line number.
    pub outdated: Vec<Outdated>,
}

/// A setup check in progress. Call [`Check::step`], or run its tasks in workers. Drop it to cancel it.
pub struct Check {
    setup: Setup,
    searches: Searches,
    /// Whether a search for fixes was requested and will start once the verdicts are known.
    has_remedies_pending: bool,
}

impl Check {
    pub fn new(setup: Setup, options: Options) -> Result<Check, InputError> {
        let options = Options { away: setup.away().unwrap_or(options.away), ..options };
        Ok(Check { searches: Searches::new(&setup.variants.list, options)?, setup, has_remedies_pending: false })
    }

    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// Requests a search for a fix for each problem that is found.
    pub fn search_remedies(&mut self) {
        self.has_remedies_pending = true;
        self.begin_remedies_if_due();
    }

    /// Advances the check for at most a few milliseconds. Returns whether work remains.
    pub fn step(&mut self) -> bool {
        if let Some(&index) = self.unfinished().first() {
            self.searches.all[index].step();
            self.begin_remedies_if_due();
        }
        self.progress().phase != Phase::Done
    }

    /// Returns the next task and a search index. Pass this index and the task's result to [`Check::finish`].
    pub fn next_task(&mut self) -> Option<(usize, Task)> {
        self.unfinished().into_iter().find_map(|index| Some((index, self.searches.all[index].next_task()?)))
    }

    pub fn finish(&mut self, index: usize, outcome: Outcome) {
        let Some(search) = self.searches.all.get_mut(index) else { return };
        search.finish(outcome);
        self.begin_remedies_if_due();
    }

    /// Returns the unfinished searches, slowest first, because a problem is reported only after all searches find it.
    fn unfinished(&self) -> Vec<usize> {
        let progress = |index: &usize| self.searches.all[*index].progress();
        let mut indexes =
            Vec::from_iter((0..self.searches.all.len()).filter(|index| progress(index).phase != Phase::Done));
        indexes.sort_by_key(|index| progress(index).runs);
        indexes
    }

    fn is_searching(&self) -> bool {
        self.searches.all.iter().any(|search| search.progress().phase == Phase::Searching)
    }

    fn begin_remedies_if_due(&mut self) {
        if self.has_remedies_pending && !self.is_searching() {
            self.has_remedies_pending = false;
            let found = Vec::from_iter(self.report().search.findings.iter().map(|finding| finding.kind));
            self.searches.search_remedies_for(&found);
        }
    }

    /// Returns the progress. If several variants of the setup are searched, the run count is their average.
    pub fn progress(&self) -> Progress {
        self.searches.progress()
    }

    pub fn report(&self) -> Report {
        let reports = self.searches.reports(self.setup.scenario());
        let (setup, runs, is_finished) = (&self.setup, self.progress().runs, !self.is_searching());
        let answers = &AnswerStatus::new(setup, &reports, is_finished);
        let evidence = Kind::ALL.map(|kind| Evidence { kind, setup, answers, reports: &reports, runs, is_finished });
        let verdicts = evidence.each_ref().map(Evidence::verdict);
        let points = Vec::from_iter(evidence.iter().zip(&verdicts).flat_map(|(it, verdict)| it.open_points(verdict)));
        let questions = questions::ask(setup, &answers.stale, &points);
        let found = verdicts.iter().filter(|verdict| verdict.result == Judgment::Found && !verdict.is_kafka_bug);
        let causes = found.clone().flat_map(|verdict| causes::of(verdict.kind, setup, &reports)).collect();
        let through_bug = verdicts.iter().filter(|verdict| verdict.is_kafka_bug);
        let search = failures::Report {
            runs,
            findings: found.filter_map(|verdict| verdict.finding.clone()).collect(),
            kafka_bugs: through_bug.filter_map(|verdict| verdict.finding.clone()).collect(),
            configs: distinct(reports.iter().flat_map(|report| report.configs.clone())),
            fault_kinds: distinct(reports.iter().flat_map(|report| report.fault_kinds.clone())),
            ..reports[0].clone()
        };
        let varied = distinct(setup.variants.rows.iter().map(|row| row.name.to_owned()));
        Report { verdicts: verdicts.into(), causes, search, varied, questions, outdated: answers.outdated.clone() }
    }
}
