//! The search as its caller drives it: first for findings, and then, if asked, for their remedies.

use std::collections::BTreeSet;

use engine::{InputError, Scenario};

use crate::explorer::{Explorer, Results};
use crate::fault::KINDS;
use crate::incidents;
use crate::options::Options;
use crate::remedy::{self, Treatment};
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
    /// The runs with the config change that is being tried.
    pub remedy_runs: u32,
    /// Grows whenever the report's findings, remedies, assumptions or blind spots change.
    pub revision: u32,
}

/// A search with changes that may prevent a kind of harm.
struct Attempt {
    kind: Kind,
    treatment: Treatment,
    changes: Vec<Change>,
    explorer: Explorer,
}

/// A search that does nothing by itself. Drop it to cancel it.
///
/// Call [`Search::step`], or give each [`Search::next_task`] to any [`Runner`] and its outcome to [`Search::finish`].
/// The two can be mixed. The report is the same for any number of runners and any order of outcomes.
pub struct Search {
    scenario: Scenario,
    options: Options,
    main: Explorer,
    /// The kinds for which remedies were asked, and those of them that have had their turn.
    wanted: BTreeSet<Kind>,
    treated: BTreeSet<Kind>,
    attempt: Option<Attempt>,
    rounds: u32,
    /// The attempts that ran to their end. Another kind may need the same changes.
    completed: Vec<(Vec<Change>, Results)>,
    runner: Runner,
}

impl Search {
    /// # Errors
    /// The scenario or an option is invalid.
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

    /// Asks for remedies after the main search. Each takes about as long as that.
    pub fn search_remedies(&mut self) {
        self.search_remedies_for(&Kind::ALL);
    }

    /// The same for some kinds only.
    pub fn search_remedies_for(&mut self, kinds: &[Kind]) {
        self.wanted.extend(kinds);
        self.begin_treatments();
    }

    /// Works for at most a few milliseconds. Returns whether there is more to do.
    ///
    /// It also does tasks that were handed out and have not come back, so it can take over from a lost worker.
    pub fn step(&mut self) -> bool {
        let explorer = self.attempt.as_mut().map_or(&mut self.main, |attempt| &mut attempt.explorer);
        if let Some(outcome) = explorer.first_task().and_then(|task| self.runner.advance(task)) {
            self.finish(outcome);
        }
        self.phase() != Phase::Done
    }

    /// None if the search is done, or needs the outcome of an earlier task first.
    pub fn next_task(&mut self) -> Option<Task> {
        self.explorer().hand_out()
    }

    /// Takes the outcome of one of its tasks. One that is no longer needed is ignored.
    pub fn finish(&mut self, outcome: Outcome) {
        self.explorer().receive(outcome);
        // An attempt must end after the same answer, however many later ones have arrived.
        while self.explorer().take_answer() {
            self.review_attempt();
        }
        self.begin_treatments();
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

    /// What has been found so far. A finding may still be replaced by a shorter one.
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

    /// Takes the findings in turn, the worst first, until one needs an attempt.
    fn begin_treatments(&mut self) {
        while self.phase() == Phase::Done {
            let Some(&kind) = self.wanted.difference(&self.treated).next() else { return };
            self.treated.insert(kind);
            let results = &self.main.results;
            if let Some(finding) = &results.findings[kind as usize] {
                let treatment = Treatment::new(finding, results);
                self.treat(kind, treatment);
            }
        }
    }

    /// Begins the next attempt that a treatment needs, or else keeps its remedy.
    fn treat(&mut self, kind: Kind, mut treatment: Treatment) {
        while let Some(changes) = treatment.changes() {
            if let Some((_, after)) = self.completed.iter().find(|(own, _)| *own == changes) {
                treatment.conclude(&self.main.results, Some(after));
                continue;
            }
            self.rounds += 1;
            match remedy::apply(&changes, &self.scenario).and_then(|it| Explorer::new(&it, self.options, self.rounds)) {
                Ok(explorer) => {
                    self.attempt = Some(Attempt { kind, treatment, changes, explorer });
                    return;
                }
                // Changes that a client refuses are no remedy.
                Err(_) => treatment.conclude(&self.main.results, None),
            }
        }
        if let Some(finding) = &mut self.main.results.findings[kind as usize] {
            finding.remedy = treatment.remedy();
            self.main.results.revision += 1;
        }
    }

    fn review_attempt(&mut self) {
        let before = &self.main.results;
        let is_over = |it: &mut Attempt| it.explorer.is_done() || it.treatment.is_refuted(before, &it.explorer.results);
        let Some(Attempt { kind, mut treatment, changes, explorer }) = self.attempt.take_if(is_over) else { return };
        treatment.conclude(before, Some(&explorer.results));
        if explorer.is_done() {
            self.completed.push((changes, explorer.results));
        }
        self.treat(kind, treatment);
    }
}
