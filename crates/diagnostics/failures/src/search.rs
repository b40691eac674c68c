//! The public API of the failure search. It first finds problems, and then optionally searches for fixes.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use std::collections::BTreeSet;

use engine::{InputError, Scenario};

use crate::explorer::{Explorer, Results};
use crate::fault::KINDS;
use crate::incidents;
use crate::options::Options;
use crate::remedy::{self, FixSearch};
use crate::report::{Change, Kind, Report};
use crate::runner::Runner;
use crate::tasks::{Outcome, Task};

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
    /// The number of runs so far with the config change that is being tested.
    pub remedy_runs: u32,
    /// A counter that increases when the report's findings, fixes, assumptions or blind spots change.
    pub revision: u32,
}

/// A search that tests whether config changes prevent one kind of problem.
struct Attempt {
    kind: Kind,
    fix_search: FixSearch,
    changes: Vec<Change>,
    explorer: Explorer,
}

/// A failure search. It advances only when its methods are called. Drop it to cancel it.
///
/// Either call [`Search::step`], or pass each [`Search::next_task`] to a [`Runner`] and the result to
/// [`Search::finish`]. You can mix both approaches. The report does not depend on the number of runners or on the order
/// of results.
pub struct Search {
    scenario: Scenario,
    options: Options,
    main: Explorer,
    /// The kinds of problem that need a search for fixes. A kind is added to `treated` when its search starts.
    wanted: BTreeSet<Kind>,
    treated: BTreeSet<Kind>,
    attempt: Option<Attempt>,
    rounds: u32,
    /// The results of completed attempts. They are cached because another problem may need the same changes.
    completed: Vec<(Vec<Change>, Results)>,
    runner: Runner,
}

impl Search {
    /// Creates a search.
    ///
    /// # Errors
    ///
    /// Fails if the scenario or an option is invalid.
    pub fn new(scenario: &Scenario, options: Options) -> Result<Search, InputError> {
        options.check()?;
        Ok(Search {
            main: Explorer::new(scenario, options, 0)?,
            scenario: scenario.clone(),
            options,
            wanted: BTreeSet::new(),
            treated: BTreeSet::new(),
            attempt: None,
            rounds: 0,
            completed: Vec::new(),
            runner: Runner::default(),
        })
    }

    /// Requests a search for fixes after the main search. Testing one fix takes about as long as the main search.
    pub fn search_remedies(&mut self) {
        self.search_remedies_for(&Kind::ALL);
    }

    /// Requests a search for fixes, but only for these kinds of problem.
    pub fn search_remedies_for(&mut self, kinds: &[Kind]) {
        self.wanted.extend(kinds);
        self.begin_fix_searches();
    }

    /// Advances the search for at most a few milliseconds. Returns whether work remains.
    ///
    /// It also runs tasks that a worker has not finished, so the search can continue if a worker fails.
    pub fn step(&mut self) -> bool {
        let explorer = self.attempt.as_mut().map_or(&mut self.main, |attempt| &mut attempt.explorer);
        if let Some(outcome) = explorer.first_task().and_then(|task| self.runner.advance(task)) {
            self.finish(outcome);
        }
        self.phase() != Phase::Done
    }

    /// Returns the next task, or `None` if the search is done or is waiting for the result of an earlier task.
    pub fn next_task(&mut self) -> Option<Task> {
        self.explorer().hand_out()
    }

    /// Accepts the result of a task. A result that is no longer needed is ignored.
    pub fn finish(&mut self, outcome: Outcome) {
        self.explorer().receive(outcome);
        // Check after every result, so that the test of a fix ends at the same point with any number of workers.
        while self.explorer().take_answer() {
            self.review_attempt();
        }
        self.begin_fix_searches();
        if self.phase() == Phase::Done {
            self.runner = Runner::default();
        }
    }

    pub fn progress(&self) -> Progress {
        Progress {
            phase: self.phase(),
            runs: self.main.results.runs,
            runs_max: self.options.runs,
            remedy_runs: self.attempt.as_ref().map_or(0, |attempt| attempt.explorer.results.runs),
            revision: self.main.results.revision,
        }
    }

    /// Returns the results so far. A finding may later be replaced by a finding with fewer faults.
    pub fn report(&self) -> Report {
        let results = &self.main.results;
        let tried = KINDS.into_iter().zip(results.tried_kinds).filter(|(_, is_tried)| *is_tried);
        let fault_kinds: Vec<String> = tried.map(|(kind, _)| kind.to_owned()).collect();
        let caveat = incidents::caveat(&fault_kinds, self.options.away);
        Report {
            runs: results.runs,
            assumptions: results.assumptions.clone(),
            configs: results.configs.lines(),
            fault_kinds,
            caveat: [results.configs.caveats(), vec![caveat]].concat().join(" "),
            findings: results.findings.iter().flatten().cloned().collect(),
            culprits: self.main.culprits().cloned().collect(),
            kafka_bugs: results.only_by_kafka_bugs().cloned().collect(),
            blind_spots: results.blind_spots.clone(),
        }
    }

    fn phase(&self) -> Phase {
        match self.attempt {
            Some(_) => Phase::Remedies,
            None if self.main.is_done() => Phase::Done,
            None => Phase::Searching,
        }
    }

    fn explorer(&mut self) -> &mut Explorer {
        self.attempt.as_mut().map_or(&mut self.main, |attempt| &mut attempt.explorer)
    }

    /// Starts the fix search for the next finding that needs it, with the most severe finding first.
    fn begin_fix_searches(&mut self) {
        while self.phase() == Phase::Done {
            let Some(&kind) = self.wanted.difference(&self.treated).next() else { return };
            self.treated.insert(kind);
            let results = &self.main.results;
            if let Some(finding) = &results.findings[kind as usize] {
                let fix_search = FixSearch::new(finding, results);
                self.treat(kind, fix_search);
            }
        }
    }

    /// Starts testing the next set of changes. If there is nothing more to test, stores the fix in the finding.
    fn treat(&mut self, kind: Kind, mut fix_search: FixSearch) {
        while let Some(changes) = fix_search.changes() {
            if let Some((_, after)) = self.completed.iter().find(|(own, _)| *own == changes) {
                fix_search.conclude(&self.main.results, Some(after));
                continue;
            }
            self.rounds += 1;
            match remedy::apply(&changes, &self.scenario).and_then(|it| Explorer::new(&it, self.options, self.rounds)) {
                Ok(explorer) => {
                    self.attempt = Some(Attempt { kind, fix_search, changes, explorer });
                    return;
                }
                // Changes that a client rejects are not a valid fix.
                Err(_) => fix_search.conclude(&self.main.results, None),
            }
        }
        if let Some(finding) = &mut self.main.results.findings[kind as usize] {
            finding.remedy = fix_search.remedy();
            self.main.results.revision += 1;
        }
    }

    fn review_attempt(&mut self) {
        let before = &self.main.results;
        let is_over =
            |it: &mut Attempt| it.explorer.is_done() || it.fix_search.is_refuted(before, &it.explorer.results);
        let Some(Attempt { kind, mut fix_search, changes, explorer }) = self.attempt.take_if(is_over) else { return };
        fix_search.conclude(before, Some(&explorer.results));
        if explorer.is_done() {
            self.completed.push((changes, explorer.results));
        }
        self.treat(kind, fix_search);
    }
}
