//! Minimizes a failing run: removes the faults that the problem does not need, and then simplifies the scenario.
//! A trial is one simulation run with a given list of faults.

use std::rc::Rc;

use engine::{Scenario, Time};

use crate::report::Kind;
use crate::run::FaultRun;
use crate::scale;
use crate::trial::Trial;

/// Chooses the trials that minimize a failing run. The caller runs each trial.
pub struct Shrinker {
    /// The shortest run so far that has the problem.
    pub best: Rc<Trial>,
    kind: Kind,
    stage: Stage,
    /// A stack of the simplified scenarios that have not been tried yet.
    forms: Vec<Scenario>,
}

enum Stage {
    /// Repeats the shortest failing run without the fault at this index. All earlier faults are needed.
    Without(usize),
    /// Tries the only remaining fault in a simplified scenario.
    Clearer,
    /// Runs the simplified scenario without the fault, to confirm that the fault causes the problem.
    Control(Rc<Trial>),
    Done,
}

impl Shrinker {
    pub fn new(kind: Kind, best: Rc<Trial>) -> Shrinker {
        let stage = if best.is_incident { Stage::Done } else { Stage::Without(0) };
        Shrinker { best, kind, stage, forms: Vec::new() }
    }

    /// Returns the next trial, or `None` when `best` is final. `start` is the simulation state before any fault.
    pub fn next_trial(&mut self, start: &Trial) -> Option<Trial> {
        let (mut schedule, end) = (self.best.schedule(), self.best.run.now());
        let (form, schedule) = match &self.stage {
            Stage::Without(index) if *index < schedule.len() => {
                schedule.remove(*index);
                return Some(start.with_schedule(schedule, end));
            }
            Stage::Without(_) => {
                let ([fault], Some(_)) = (&schedule[..], self.kind.harm()) else { return None };
                (self.stage, self.forms) = (Stage::Clearer, scale::clearer(&self.best.scenario, fault.at));
                return self.next_trial(start);
            }
            Stage::Clearer => (Rc::new(self.forms.pop()?), schedule),
            Stage::Control(harmful) => (Rc::clone(&harmful.scenario), Vec::new()),
            Stage::Done => return None,
        };
        let run = FaultRun::new(&form).ok()?;
        Some(Trial::new(form, run, Time::ZERO).with_schedule(schedule, end))
    }

    /// Processes the finished trial. Pass `None` if the trial could not be run.
    pub fn judge(&mut self, trial: Option<Trial>) {
        let harmful = trial.filter(|trial| trial.shows(self.kind)).map(Rc::new);
        self.stage = match (std::mem::replace(&mut self.stage, Stage::Done), harmful) {
            (Stage::Without(_), Some(shorter)) => {
                self.best = shorter;
                Stage::Without(0)
            }
            (Stage::Without(index), None) => Stage::Without(index + 1),
            (Stage::Clearer, Some(harmful)) => Stage::Control(harmful),
            (Stage::Clearer, None) | (Stage::Control(_), Some(_)) => Stage::Clearer,
            (Stage::Control(clearer), None) => {
                self.best = clearer;
                Stage::Done
            }
            (Stage::Done, _) => Stage::Done,
        };
    }
}
