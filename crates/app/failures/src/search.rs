//! The search as its caller drives it: first for findings, and then, if asked, for their remedies.

use std::collections::VecDeque;

use engine::{InputError, Scenario};

use crate::explorer::Explorer;
use crate::fault::KINDS;
use crate::plans::FAULTS_MAX;
use crate::remedy;
use crate::report::{Change, Kind, Remedy, Report};

/// A search remembers every schedule that it has run.
pub const RUNS_MAX: u32 = 100_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    /// How many distinct schedules to run.
    pub runs: u32,
    /// Chooses the schedules. The runs keep the scenario's own seed.
    pub seed: u64,
}

impl Default for Options {
    fn default() -> Options {
        Options { runs: 1_000, seed: 0 }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Searching,
    Remedies,
    Done,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    pub phase: Phase,
    pub runs: u32,
    pub runs_max: u32,
    /// The runs with the config change that is being tried.
    pub remedy_runs: u32,
    /// Grows whenever the report's findings, remedies, configs or assumptions change.
    pub revision: u32,
}

/// Changes that may prevent a kind of harm.
type Candidate = (Kind, Vec<Change>);

/// A search that does nothing between calls of [`Search::step`]. Drop it to cancel it.
pub struct Search {
    scenario: Scenario,
    options: Options,
    main: Explorer,
    wants_remedies: bool,
    /// Those not tried yet. They are chosen when the main search is done.
    candidates: Option<VecDeque<Candidate>>,
    attempt: Option<(Candidate, Explorer)>,
}

impl Search {
    /// # Errors
    /// The scenario or the number of runs is invalid.
    pub fn new(scenario: &Scenario, options: Options) -> Result<Search, InputError> {
        if !(1..=RUNS_MAX).contains(&options.runs) {
            let text = format!("runs must be a whole number from 1 to {}.", units::grouped(RUNS_MAX));
            return Err(InputError::new("failures.runs", text).at("runs"));
        }
        let main = Explorer::new(scenario, options.runs, options.seed)?;
        Ok(Search { scenario: scenario.clone(), options, main, wants_remedies: false, candidates: None, attempt: None })
    }

    /// Asks for remedies after the main search. Each takes about as long as that.
    pub fn search_remedies(&mut self) {
        self.wants_remedies = true;
    }

    /// Works for at most a few milliseconds. Returns whether there is more to do.
    pub fn step(&mut self) -> bool {
        match self.phase() {
            Phase::Searching => self.main.step(),
            Phase::Remedies if self.attempt.is_none() => self.begin_attempt(),
            Phase::Remedies => self.continue_attempt(),
            Phase::Done => {}
        }
        self.phase() != Phase::Done
    }

    pub fn progress(&self) -> Progress {
        Progress {
            phase: self.phase(),
            runs: self.main.results.runs,
            runs_max: self.options.runs,
            remedy_runs: self.attempt.as_ref().map_or(0, |(_, explorer)| explorer.results.runs),
            revision: self.main.results.revision,
        }
    }

    /// What has been found so far. A finding may still be replaced by a shorter one.
    pub fn report(&self) -> Report {
        let results = &self.main.results;
        let tried = KINDS.into_iter().zip(results.tried_kinds).filter(|(_, is_tried)| *is_tried);
        let fault_kinds: Vec<String> = tried.map(|(kind, _)| kind.to_owned()).collect();
        let kinds = if fault_kinds.is_empty() { String::new() } else { format!(": {}", units::list(&fault_kinds)) };
        let caveat = format!(
            "Each run had up to {FAULTS_MAX} faults{kinds}. Disks survive a crash unless they are ephemeral, and \
             your code never throws, so its error handling is not tested. Writes that stop in a run with a cut link \
             are not reported, nor is a crashed producer's last request arriving out of order. \
             “Not found” is not a proof that it cannot happen."
        );
        Report {
            runs: results.runs,
            assumptions: results.assumptions.clone(),
            configs: results.configs.lines(),
            fault_kinds,
            caveat: [results.configs.caveats(), vec![caveat]].concat().join(" "),
            findings: results.findings.iter().flatten().cloned().collect(),
            kafka_bugs: results.only_by_kafka_bugs().cloned().collect(),
        }
    }

    fn phase(&self) -> Phase {
        let has_more = self.attempt.is_some() || self.candidates.as_ref().is_none_or(|left| !left.is_empty());
        match self.main.is_done() {
            false => Phase::Searching,
            true if self.wants_remedies && has_more => Phase::Remedies,
            true => Phase::Done,
        }
    }

    fn begin_attempt(&mut self) {
        let results = &self.main.results;
        let of_kind = |kind| remedy::candidates(kind, &results.configs).into_iter().map(move |changes| (kind, changes));
        let all = || results.findings.iter().flatten().flat_map(|finding| of_kind(finding.kind)).collect();
        // Changes that a client refuses are no remedy.
        self.attempt = self.candidates.get_or_insert_with(all).pop_front().and_then(|candidate| {
            let changed = remedy::apply(&candidate.1, &self.scenario).ok()?;
            Some((candidate, Explorer::new(&changed, self.options.runs, self.options.seed).ok()?))
        });
    }

    fn continue_attempt(&mut self) {
        let (Some(((kind, changes), explorer)), Some(left)) = (&mut self.attempt, &mut self.candidates) else { return };
        explorer.step();
        let (before, after) = (&mut self.main.results, &explorer.results);
        // A setup that no longer works does no harm either.
        if after.findings[*kind as usize].is_some() || after.stalled > before.stalled {
            self.attempt = None;
        } else if explorer.is_done() {
            let remedy = Remedy { changes: changes.clone(), runs: after.runs, cost: remedy::cost(before, after) };
            for finding in before.findings.iter_mut().flatten() {
                let is_next = left.iter().find(|it| it.0 == finding.kind).is_some_and(|it| it.1 == *changes);
                if finding.kind == *kind || (is_next && after.findings[finding.kind as usize].is_none()) {
                    finding.remedy = Some(remedy.clone());
                    left.retain(|it| it.0 != finding.kind);
                }
            }
            before.revision += 1;
            self.attempt = None;
        }
    }
}
