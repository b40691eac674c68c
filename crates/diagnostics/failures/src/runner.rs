//! Executes the tasks of a failure search. All simulation runs of the search happen here.

use std::collections::{BTreeMap, VecDeque};
use std::ops::ControlFlow::{self, Break, Continue};
use std::rc::Rc;

use engine::{Duration, Scenario, Time};

use crate::plans::Plan;
use crate::report::Kind;
use crate::run::{FaultRun, Traffic};
use crate::shrink::Shrinker;
use crate::tasks::{Answer, Blame, Explored, Fingerprint, Found, Goal, Outcome, Task, TaskId};
use crate::timing::Timing;
use crate::trial::{Status, Trial};
use crate::{blind_spots, describe};

/// The work limit for simulating the user's original scenario.
const GIVEN_WORK_MAX: u64 = 150_000;
/// The maximum number of scenarios that are cached after their warm-up. A single search never reaches this limit.
const STARTS_MAX: usize = 32;

/// Executes search tasks. A result depends only on its task, because the runner's state is only a cache.
#[derive(Default)]
pub struct Runner {
    /// The cached scenarios, with the most recently used first. The current task uses the first entry.
    starts: VecDeque<Start>,
    /// The latest failing run of the current scenario. It is cached because the next task may minimize it.
    harmful: Option<(Plan, Rc<Trial>)>,
    current: Option<(TaskId, Work)>,
}

/// A scaled-down scenario that has been simulated up to the time when faults begin.
struct Start {
    trial: Trial,
    /// Cached simulation states just before a plan's first fault, keyed by time.
    waited: BTreeMap<Time, Trial>,
}

impl Start {
    /// Starts a trial for the plan. It reuses a cached state if an earlier plan had the same initial delay.
    fn with_plan(&self, mut plan: Plan) -> Trial {
        let wait = plan.aims.first().filter(|_| plan.own.is_none()).map(|aim| aim.wait);
        let waited = wait.and_then(|wait| self.waited.get(&(self.trial.run.now() + wait)));
        let Some(waited) = waited else { return self.trial.with_plan(plan) };
        plan.aims[0].wait = Duration::ZERO;
        waited.with_plan(plan)
    }
}

/// Why a trial is run.
enum Purpose {
    WarmUp,
    /// The trial is the run that the task requested.
    Goal,
    Shrink(Shrinker),
}

type Work = (Purpose, Trial);
type Next = ControlFlow<Answer, Work>;

impl Runner {
    /// Runs a task to completion. The task may belong to any search.
    pub fn run(&mut self, task: &Task) -> Outcome {
        loop {
            if let Some(outcome) = self.advance(task) {
                return outcome;
            }
        }
    }

    /// Runs a task briefly, and returns its result if it finished. Passing a different task discards the unfinished
    /// task.
    pub(crate) fn advance(&mut self, task: &Task) -> Option<Outcome> {
        let next = match self.current.take() {
            Some((id, work)) if id == task.id => self.resume(task, work),
            _ => self.begin(task),
        };
        match next {
            Break(answer) => return Some(Outcome { id: task.id, answer }),
            Continue(work) => self.current = Some((task.id, work)),
        }
        None
    }

    fn begin(&mut self, task: &Task) -> Next {
        let scenario = &task.scenario;
        let trial = match &task.goal {
            Goal::Given => from_the_beginning(scenario, |run| given_end(scenario, run))?,
            _ if !self.bring_to_front(scenario) => {
                let trial = from_the_beginning(scenario, |_| Time::ZERO + Timing::of(scenario).warm_up)?;
                return Continue((Purpose::WarmUp, trial));
            }
            Goal::Baseline => self.starts[0].trial.with_schedule(Vec::new(), Time::ZERO),
            Goal::Explore { plan, .. } => self.starts[0].with_plan(plan.clone()),
            Goal::Shrink { plan, kind, .. } => match &self.harmful {
                Some((own, trial)) if own == plan => return self.shrink(task, Shrinker::new(*kind, Rc::clone(trial))),
                _ => self.starts[0].with_plan(plan.clone()),
            },
        };
        Continue((Purpose::Goal, trial))
    }

    /// Moves a scenario to the front of the cache. Returns false if it is not cached.
    fn bring_to_front(&mut self, scenario: &Scenario) -> bool {
        let index = self.starts.iter().position(|start| *start.trial.scenario == *scenario);
        if index != Some(0) {
            self.harmful = None;
        }
        let Some(start) = index.and_then(|index| self.starts.remove(index)) else { return false };
        self.starts.push_front(start);
        true
    }

    fn resume(&mut self, task: &Task, (purpose, mut trial): Work) -> Next {
        let had_all_faults = trial.has_all_faults();
        match (purpose, trial.advance()) {
            (Purpose::Goal, Status::Running) => self.go_on(task, trial, had_all_faults),
            (purpose, Status::Running) => Continue((purpose, trial)),
            (Purpose::Shrink(mut shrinker), status) => {
                shrinker.judge((status == Status::Finished).then_some(trial));
                self.shrink(task, shrinker)
            }
            (_, Status::Impossible) => Break(Answer::Nothing),
            (Purpose::Goal, Status::Finished) => self.conclude(task, Rc::new(trial)),
            (Purpose::WarmUp, Status::Finished) => {
                // Startup requests happen only once, so they do not count toward the cost of a config.
                trial.run.traffic = Traffic::default();
                self.starts.push_front(Start { trial, waited: BTreeMap::new() });
                self.starts.truncate(STARTS_MAX);
                self.begin(task)
            }
        }
    }

    /// Decides whether an unfinished run should continue or stop early.
    fn go_on(&mut self, task: &Task, trial: Trial, had_all_faults: bool) -> Next {
        let is_among = |tried: &[Fingerprint]| fingerprint(&trial).is_some_and(|own| tried.contains(&own));
        match &task.goal {
            Goal::Given if trial.run.work > GIVEN_WORK_MAX => {
                return Break(Answer::Given { found: all_found(&trial), cut_short_at: Some(trial.run.now()) });
            }
            Goal::Explore { .. } if trial.has_just_waited() => {
                self.starts[0].waited.entry(trial.run.now()).or_insert_with(|| trial.clone());
            }
            Goal::Explore { tried, .. } if !had_all_faults && trial.has_all_faults() && is_among(tried) => {
                return Break(Answer::Nothing);
            }
            _ => {}
        }
        Continue((Purpose::Goal, trial))
    }

    fn conclude(&mut self, task: &Task, trial: Rc<Trial>) -> Next {
        Break(match &task.goal {
            Goal::Given => Answer::Given { found: all_found(&trial), cut_short_at: None },
            Goal::Baseline => {
                let stall = blind_spots::of_baseline(&trial);
                Answer::Baseline { found: all_found(&trial), traffic: trial.run.traffic, stall }
            }
            Goal::Explore { plan, .. } => {
                let faults = trial.injections.iter().map(|it| it.fault.effect.kind()).collect();
                let explored = Explored { schedule: fingerprint(&trial), faults, harms: harms(&trial).collect() };
                self.harmful = (!explored.harms.is_empty()).then(|| (plan.clone(), trial));
                Answer::Explored(explored)
            }
            Goal::Shrink { kind, .. } => return self.shrink(task, Shrinker::new(*kind, trial)),
        })
    }

    fn shrink(&self, task: &Task, mut shrinker: Shrinker) -> Next {
        if let Some(trial) = shrinker.next_trial(&self.starts[0].trial) {
            return Continue((Purpose::Shrink(shrinker), trial));
        }
        let best = &shrinker.best;
        Break(match task.goal {
            Goal::Shrink { kind, shortest, .. } if shortest.is_beaten_by(best.injections.len(), blame(kind, best)) => {
                Answer::Shrunk(Box::new(Found { finding: describe::finding(kind, best), blame: blame(kind, best) }))
            }
            _ => Answer::Nothing,
        })
    }
}

fn from_the_beginning(scenario: &Rc<Scenario>, end: impl Fn(&FaultRun) -> Time) -> ControlFlow<Answer, Trial> {
    let Ok(run) = FaultRun::new(scenario) else { return Break(Answer::Nothing) };
    let end = end(&run);
    Continue(Trial::new(Rc::clone(scenario), run, end))
}

/// Returns an end time that allows the scenario's workloads and commands to finish and all timeouts to expire.
fn given_end(scenario: &Scenario, run: &FaultRun) -> Time {
    let timing = Timing::of(scenario);
    let last = scenario.script.iter().map(|it| Time::ZERO + it.at).fold(run.simulation.horizon(), Time::max);
    (last + timing.expiry + timing.delivery + timing.delivery).min(engine::limits::TIME_MAX)
}

fn fingerprint(trial: &Trial) -> Option<Fingerprint> {
    (!trial.is_incident).then(|| Fingerprint::of(&trial.schedule()))
}

fn blame(kind: Kind, trial: &Trial) -> Blame {
    if trial.skipped_marker_before(kind).is_some() { Blame::KafkaBug } else { Blame::Setup }
}

fn harms(trial: &Trial) -> impl Iterator<Item = (Kind, Blame)> {
    Kind::ALL.into_iter().filter(|kind| trial.shows(*kind)).map(|kind| (kind, blame(kind, trial)))
}

fn all_found(trial: &Trial) -> Vec<Found> {
    harms(trial).map(|(kind, blame)| Found { finding: describe::finding(kind, trial), blame }).collect()
}
