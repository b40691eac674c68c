//! Schedules the tasks of one scenario's failure search and collects their results. It runs no simulation itself.
//!
//! Fault plans do not depend on earlier results, so they can be sent to workers in advance. Results are applied in
//! queue order, regardless of when they arrive. A parallel search therefore finds the same as a sequential search.
//! A finding is a sequence of faults that causes a delivery problem. A blind spot is a case that cannot be tested.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use engine::rng::Stream;
use engine::{Duration, InputError, Scenario};

use crate::configs::InEffect;
use crate::culprits;
use crate::fault::KINDS;
use crate::options::Options;
use crate::plans::{Plan, Plans};
use crate::report::{BlindSpot, Culprit, Finding, Kind};
use crate::run::{FaultRun, Traffic};
use crate::setup::Setup;
use crate::tasks::{Answer, Blame, Explored, Fingerprint, Found, Goal, Outcome, Shortest, Task, TaskId};
use crate::timing::Timing;
use crate::{blind_spots, scale};

/// The search ends after this many consecutive plans produce no new fault schedule.
const MISSES_MAX: u32 = 500;
/// Limits how often the search minimizes a run that is not shorter than the best finding of the same kind.
const RESHRINKS_MAX: u32 = 6;
/// The maximum queue length, which limits how far the workers can run ahead of a slow task.
const QUEUE_MAX: usize = 256;
/// A task includes a list of schedules that were already tried. This is the maximum length of that list.
const LIKELY_REPEATS_MAX: usize = 256;

type ByKind<T> = [T; Kind::ALL.len()];

/// A scaled-down scenario and the fault schedules that were tried on it.
struct Subject {
    scenario: Rc<Scenario>,
    plans: Plans,
    runs: u32,
    tried: BTreeSet<Fingerprint>,
    /// The single-fault schedules that were already tried, keyed by duration. Schedules with more faults rarely repeat,
    /// so they are checked for duplicates only after they have run.
    likely_repeats: BTreeMap<Duration, Vec<Fingerprint>>,
}

#[derive(Default)]
pub struct Results {
    pub runs: u32,
    /// The finding with the fewest faults, for each kind of problem.
    pub findings: ByKind<Option<Finding>>,
    pub harmful_runs: ByKind<u32>,
    /// For each kind of problem, the shortest run in which a Kafka bug causes the problem.
    pub kafka_bugs: ByKind<Option<Finding>>,
    pub tried_kinds: [bool; KINDS.len()],
    pub assumptions: Vec<String>,
    pub blind_spots: Vec<BlindSpot>,
    pub configs: InEffect,
    /// The traffic in a run without faults, for each reduced copy of the scenario that the search simulates.
    pub traffic: Vec<Traffic>,
    /// The number of scaled-down scenarios in which records are not delivered even without faults.
    pub stalled: u32,
    /// Counts changes to the findings, assumptions and blind spots.
    pub revision: u32,
}

impl Results {
    /// Returns the problems that were found only as the result of a Kafka bug.
    pub fn only_by_kafka_bugs(&self) -> impl Iterator<Item = &Finding> {
        self.kafka_bugs.iter().flatten().filter(|it| self.findings[it.kind as usize].is_none())
    }

    fn shortest(&self, kind: Kind) -> Shortest {
        let faults = |list: &ByKind<Option<Finding>>| list[kind as usize].as_ref().map(|it| it.faults.len());
        Shortest { by_setup: faults(&self.findings), by_kafka_bug: faults(&self.kafka_bugs) }
    }

    fn keep(&mut self, Found { finding, blame }: Found) {
        let kind = finding.kind;
        if self.shortest(kind).is_beaten_by(finding.faults.len(), blame) {
            let list = match blame {
                Blame::Setup => &mut self.findings,
                Blame::KafkaBug => &mut self.kafka_bugs,
            };
            list[kind as usize] = Some(finding);
            self.revision += 1;
        }
    }

    fn take_baseline(&mut self, traffic: Traffic, stall: Option<BlindSpot>) {
        if let Some(stall) = stall {
            self.assumptions.push(stall.reason.clone());
            self.blind_spots.push(stall);
            self.stalled += 1;
        }
        self.traffic.push(traffic);
        self.revision += 1;
    }
}

/// A task whose result has not been applied yet.
struct Pending {
    task: Task,
    is_handed_out: bool,
    answer: Option<Answer>,
}

/// Describes the shortest failing run of a scenario: its number of faults, and the clients that are responsible.
struct ShortestFailure {
    faults: usize,
    culprits: Vec<Culprit>,
}

pub struct Explorer {
    pub results: Results,
    setup: Setup,
    /// The key is the kind of problem and an index into `subjects`. The index is `None` for the original scenario.
    shortest_failures: BTreeMap<(Kind, Option<usize>), ShortestFailure>,
    runs_max: u32,
    subjects: Vec<Subject>,
    queue: VecDeque<Pending>,
    last_id: TaskId,
    /// The number of plans generated so far. Plans are assigned to `subjects` in round-robin order.
    drawn: u32,
    judged: u32,
    misses: u32,
    reshrinks: ByKind<u32>,
}

impl Explorer {
    pub fn new(scenario: &Scenario, options: Options, round: u32) -> Result<Explorer, InputError> {
        FaultRun::new(scenario)?;
        let (scenarios, assumptions) = scale::scale(scenario);
        let mut explorer = Explorer {
            results: Results { assumptions, blind_spots: blind_spots::of_setup(scenario), ..Results::default() },
            setup: Setup::new(scenario),
            shortest_failures: BTreeMap::new(),
            runs_max: options.runs,
            subjects: Vec::new(),
            queue: VecDeque::new(),
            last_id: TaskId { round, number: 0 },
            drawn: 0,
            judged: 0,
            misses: 0,
            reshrinks: ByKind::default(),
        };
        explorer.enqueue(0, Rc::new(scenario.clone()), Goal::Given);
        scenarios.into_iter().try_for_each(|small| explorer.add_subject(Rc::new(small), options))?;
        Ok(explorer)
    }

    pub fn culprits(&self) -> impl Iterator<Item = &Culprit> {
        self.shortest_failures.values().flat_map(|it| &it.culprits)
    }

    pub fn is_done(&self) -> bool {
        self.queue.is_empty() && !self.needs_plan()
    }

    /// Returns the first task that has not been sent to a worker yet.
    pub fn hand_out(&mut self) -> Option<Task> {
        if self.queue.iter().all(|it| it.is_handed_out) {
            self.draw();
        }
        let pending = self.queue.iter_mut().find(|it| !it.is_handed_out)?;
        pending.is_handed_out = true;
        Some(pending.task.clone())
    }

    /// Returns the task at the front of the queue, even if it has already been sent to a worker.
    pub fn first_task(&mut self) -> Option<&Task> {
        if self.queue.is_empty() {
            self.draw();
        }
        self.queue.front().map(|it| &it.task)
    }

    /// Stores a task's result until earlier tasks are done. A result that is no longer needed is ignored.
    pub fn receive(&mut self, Outcome { id, answer }: Outcome) {
        if let Some(pending) = self.queue.iter_mut().find(|it| it.task.id == id) {
            pending.answer = Some(answer);
        }
    }

    /// Applies the result of the first task in the queue. Returns false if that result has not arrived.
    pub fn take_answer(&mut self) -> bool {
        let Some(answer) = self.queue.front_mut().and_then(|it| it.answer.take()) else { return false };
        let Some(Pending { task, .. }) = self.queue.pop_front() else { return false };
        let subject = self.subjects.iter().position(|it| Rc::ptr_eq(&it.scenario, &task.scenario));
        match (task.goal, answer) {
            (Goal::Explore { plan, .. }, answer) => self.judge(&plan, &answer),
            (_, Answer::Given { found, cut_short_at }) => {
                if let Some(time) = cut_short_at.map(|time| units::duration(time.0)) {
                    self.results.assumptions.push(format!(
                        "Only the first {time} of your own workload were simulated, with no faults added."
                    ));
                }
                found.into_iter().for_each(|found| self.keep(subject, found));
            }
            (_, Answer::Baseline { found, traffic, stall }) => {
                self.results.take_baseline(traffic, stall);
                found.into_iter().for_each(|found| self.keep(subject, found));
            }
            (_, Answer::Shrunk(found)) => self.keep(subject, *found),
            (_, Answer::Nothing | Answer::Explored(_)) => {}
        }
        if self.is_done() {
            let untried = self.subjects.iter().filter(|it| it.runs == 0);
            self.results.blind_spots.extend(untried.map(|it| blind_spots::without_runs(&it.scenario)));
            self.results.revision += 1;
        }
        true
    }

    fn keep(&mut self, subject: Option<usize>, found: Found) {
        let (key, faults) = ((found.finding.kind, subject), found.finding.faults.len());
        if matches!(found.blame, Blame::Setup) && self.shortest_failures.get(&key).is_none_or(|it| faults < it.faults) {
            let culprits = culprits::of(&found.finding, &self.setup, &self.results.configs);
            self.shortest_failures.insert(key, ShortestFailure { faults, culprits });
            self.results.revision += 1;
        }
        self.results.keep(found);
    }

    /// Returns the lowest fault counts found so far. Only the main search tracks these counts per scenario.
    fn shortest_of(&self, plan_number: u32, kind: Kind) -> Shortest {
        let own = self.shortest_failures.get(&(kind, Some(plan_number as usize % self.subjects.len())));
        let overall = self.results.shortest(kind);
        if self.last_id.round == 0 { Shortest { by_setup: own.map(|it| it.faults), ..overall } } else { overall }
    }

    fn add_subject(&mut self, scenario: Rc<Scenario>, options: Options) -> Result<(), InputError> {
        let mut run = FaultRun::new(&scenario)?;
        // Topics are created at time 0.
        while run.step(engine::Time::ZERO) {}
        self.results.configs.add(&scenario, &run.simulation);
        let random = Stream::new(options.seed, "faults", &self.subjects.len().to_string());
        let plans = Plans::new(&scenario, Timing::of(&scenario), random, options.away);
        self.enqueue(self.queue.len(), Rc::clone(&scenario), Goal::Baseline);
        self.subjects.push(Subject {
            scenario,
            plans,
            runs: 0,
            tried: BTreeSet::new(),
            likely_repeats: BTreeMap::new(),
        });
        Ok(())
    }

    fn enqueue(&mut self, index: usize, scenario: Rc<Scenario>, goal: Goal) {
        self.last_id.number += 1;
        let task = Task { id: self.last_id, scenario, goal };
        self.queue.insert(index, Pending { task, is_handed_out: false, answer: None });
    }

    /// Whether another plan is needed, regardless of the results of the plans that are still running.
    fn needs_plan(&self) -> bool {
        let under_way = self.drawn - self.judged;
        self.results.runs + under_way < self.runs_max && self.misses + under_way < MISSES_MAX
    }

    fn subject_of(&mut self, plan_number: u32) -> &mut Subject {
        let index = plan_number as usize % self.subjects.len();
        &mut self.subjects[index]
    }

    fn draw(&mut self) {
        if self.needs_plan() && self.queue.len() < QUEUE_MAX {
            let subject = self.subject_of(self.drawn);
            let plan = subject.plans.draw();
            let goal = Goal::Explore { tried: subject.likely_repeats_of(&plan).clone(), plan };
            let scenario = Rc::clone(&subject.scenario);
            self.enqueue(self.queue.len(), scenario, goal);
            self.drawn += 1;
        }
    }

    fn judge(&mut self, plan: &Plan, answer: &Answer) {
        let number = self.judged;
        (self.judged, self.misses) = (number + 1, self.misses + 1);
        let Answer::Explored(explored) = answer else { return };
        if !self.subject_of(number).count(plan, explored) {
            return;
        }
        (self.results.runs, self.misses) = (self.results.runs + 1, 0);
        explored.faults.iter().for_each(|kind| self.results.tried_kinds[*kind] = true);
        for &(kind, blame) in &explored.harms {
            self.results.harmful_runs[kind as usize] += 1;
            let (shortest, reshrinks) = (self.results.shortest(kind), &mut self.reshrinks[kind as usize]);
            let may_shrink = plan.own.is_none() && shortest.is_beaten_by(1, blame) && *reshrinks < RESHRINKS_MAX;
            *reshrinks += u32::from(may_shrink || shortest.is_beaten_by(explored.faults.len(), blame));
            let shortest = self.shortest_of(number, kind);
            if may_shrink || shortest.is_beaten_by(explored.faults.len(), blame) {
                let scenario = Rc::clone(&self.subject_of(number).scenario);
                self.enqueue(0, scenario, Goal::Shrink { plan: plan.clone(), kind, shortest });
            }
        }
    }
}

impl Subject {
    fn likely_repeats_of(&mut self, plan: &Plan) -> &mut Vec<Fingerprint> {
        self.likely_repeats.entry(plan.aims.first().map_or(Duration::ZERO, |aim| aim.lasts)).or_default()
    }

    /// Counts a run. Returns false if its schedule was already counted.
    fn count(&mut self, plan: &Plan, explored: &Explored) -> bool {
        if explored.schedule.is_some_and(|schedule| !self.tried.insert(schedule)) {
            return false;
        }
        let likely_repeats = self.likely_repeats_of(plan);
        if explored.faults.len() == 1 && likely_repeats.len() < LIKELY_REPEATS_MAX {
            likely_repeats.extend(explored.schedule);
        }
        self.runs += 1;
        true
    }
}
