//! Runs the schedules for one scenario, and shrinks those that do harm.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use engine::rng::Stream;
use engine::{Duration, InputError, Scenario, Time};

use crate::configs::InEffect;
use crate::fault::{KINDS, TimedFault};
use crate::plans::Plans;
use crate::report::{Finding, Kind};
use crate::run::{Run, Traffic};
use crate::timing::Timing;
use crate::trial::{Status, Trial};
use crate::{describe, scale};

/// The work after which the run of the scenario as given is cut short.
const GIVEN_WORK_MAX: u64 = 150_000;
/// After this many plans in a row without a new schedule, a setup has none left.
const MISSES_MAX: u32 = 500;
/// How many runs of one kind are shrunk although they are no shorter than its finding.
const RESHRINKS_MAX: u32 = 6;

/// A small scenario, run up to where its faults begin.
struct Subject {
    start: Trial,
    /// The runs at the end of the wait before a first fault, by their time.
    waited: BTreeMap<Time, Trial>,
    plans: Plans,
    tried: BTreeSet<Vec<TimedFault>>,
}

impl Subject {
    /// A trial of the next plan. It skips its first wait if an earlier plan has had the same one.
    fn draw(&mut self) -> Trial {
        let mut plan = self.plans.draw();
        let wait_end = self.start.run.now() + plan.aims[0].wait;
        let Some(waited) = self.waited.get(&wait_end) else { return self.start.with_plan(plan) };
        plan.aims[0].wait = Duration::ZERO;
        waited.with_plan(plan)
    }
}

/// Why a trial is run. The numbers are indexes of subjects.
enum Purpose {
    /// The scenario as given, with its own workloads and commands.
    Given,
    WarmUp,
    WithoutFaults,
    Explore {
        subject: usize,
        is_new: bool,
    },
    /// A finding's one fault in a clearer form of its scenario, or, as a control, that form without the fault.
    Clarify(Clarification),
    /// The schedule of `best` without the fault at `removed`.
    Shrink {
        subject: usize,
        kind: Kind,
        best: Rc<Trial>,
        removed: usize,
    },
}

struct Clarification {
    kind: Kind,
    best: Rc<Trial>,
    /// The forms still to try, the next one last.
    forms: Vec<Scenario>,
    /// During the control: the run with the fault.
    harmful: Option<Rc<Trial>>,
}

#[derive(Default)]
pub struct Results {
    pub runs: u32,
    /// By kind: the shortest finding, and how many runs showed the kind.
    pub findings: [Option<Finding>; 6],
    pub harmful_runs: [u32; 6],
    /// By kind: the shortest run in which the harm follows a bug in Kafka.
    pub kafka_bugs: [Option<Finding>; 6],
    pub tried_kinds: [bool; KINDS.len()],
    pub assumptions: Vec<String>,
    pub configs: InEffect,
    /// Of each small scenario without faults.
    pub traffic: Vec<Traffic>,
    /// The small scenarios whose records do not get through even without faults.
    pub stalled: u32,
    /// Counts changes to the findings, configs and assumptions.
    pub revision: u32,
}

impl Results {
    /// Where the finding of a trial belongs.
    fn place(&mut self, kind: Kind, trial: &Trial) -> &mut Option<Finding> {
        let list = if trial.skipped_marker_before(kind).is_some() { &mut self.kafka_bugs } else { &mut self.findings };
        &mut list[kind as usize]
    }

    /// Those of `kafka_bugs` whose kind has no finding.
    pub fn only_by_kafka_bugs(&self) -> impl Iterator<Item = &Finding> {
        self.kafka_bugs.iter().flatten().filter(|it| self.findings[it.kind as usize].is_none())
    }
}

pub struct Explorer {
    pub results: Results,
    runs_max: u32,
    seed: u64,
    subjects: Vec<Subject>,
    queue: VecDeque<(Purpose, Trial)>,
    turn: usize,
    misses: u32,
    reshrinks: [u32; 6],
}

impl Explorer {
    pub fn new(scenario: &Scenario, runs_max: u32, seed: u64) -> Result<Explorer, InputError> {
        let (run, timing) = (Run::new(scenario)?, Timing::of(scenario));
        let last = scenario.script.iter().map(|it| Time::ZERO + it.at).fold(run.simulation.horizon(), Time::max);
        let end = (last + timing.expiry + timing.delivery + timing.delivery).min(engine::limits::TIME_MAX);
        let mut queue = VecDeque::from([(Purpose::Given, Trial::new(Rc::new(scenario.clone()), run, end))]);
        let (scenarios, assumptions) = scale::scale(scenario);
        for small in scenarios {
            let (run, end) = (Run::new(&small)?, Time::ZERO + Timing::of(&small).warm_up);
            queue.push_back((Purpose::WarmUp, Trial::new(Rc::new(small), run, end)));
        }
        let results = Results { assumptions, ..Results::default() };
        Ok(Explorer { results, runs_max, seed, subjects: Vec::new(), queue, turn: 0, misses: 0, reshrinks: [0; 6] })
    }

    pub fn is_done(&self) -> bool {
        self.queue.is_empty() && (self.results.runs >= self.runs_max || self.misses >= MISSES_MAX)
    }

    /// Does one slice of work. It must not be done yet.
    pub fn step(&mut self) {
        let (mut purpose, mut trial) = self.queue.pop_front().unwrap_or_else(|| {
            let subject = self.turn % self.subjects.len();
            (self.turn, self.misses) = (subject + 1, self.misses + 1);
            (Purpose::Explore { subject, is_new: false }, self.subjects[subject].draw())
        });
        let mut status = trial.advance();
        match &mut purpose {
            Purpose::Given if status == Status::Running && trial.run.work > GIVEN_WORK_MAX => {
                let time = units::duration(trial.run.now().0);
                self.results.assumptions.push(format!("Your own workload ran without faults for its first {time}."));
                status = Status::Finished;
            }
            Purpose::Explore { subject, .. } if trial.has_just_waited() => {
                self.subjects[*subject].waited.entry(trial.run.now()).or_insert_with(|| trial.clone());
            }
            Purpose::Explore { subject, is_new, .. } if !*is_new && trial.has_all_faults() => {
                *is_new = self.subjects[*subject].tried.insert(trial.schedule());
                if !*is_new {
                    return;
                }
            }
            _ => {}
        }
        match (purpose, status) {
            (purpose, Status::Running) => self.queue.push_front((purpose, trial)),
            (Purpose::Shrink { subject, kind, .. }, Status::Finished) if trial.shows(kind) => {
                self.shrink(subject, kind, Rc::new(trial), 0);
            }
            (Purpose::Shrink { subject, kind, best, removed }, _) => self.shrink(subject, kind, best, removed + 1),
            (Purpose::Clarify(own), status) => self.judge_form(own, trial, status == Status::Finished),
            (_, Status::Impossible) => {}
            (Purpose::Given, _) => self.keep_all(&trial),
            (Purpose::WarmUp, _) => self.add_subject(trial),
            (Purpose::WithoutFaults, _) => self.take_baseline(&trial),
            (Purpose::Explore { subject, .. }, _) => self.judge(subject, &Rc::new(trial)),
        }
    }

    fn add_subject(&mut self, mut start: Trial) {
        // What clients do once, when they start, is no cost of a config.
        start.run.traffic = Traffic::default();
        let random = Stream::new(self.seed, "faults", &self.subjects.len().to_string());
        let plans = Plans::new(&start.scenario, start.timing, random);
        self.results.configs.add(&start.scenario, &start.run.simulation);
        self.queue.push_back((Purpose::WithoutFaults, start.with_schedule(Vec::new(), Time::ZERO)));
        self.subjects.push(Subject { start, waited: BTreeMap::new(), plans, tried: BTreeSet::new() });
    }

    fn take_baseline(&mut self, trial: &Trial) {
        let (traffic, topic) = (trial.run.traffic, &trial.scenario.topics[0].name);
        let is_unread = traffic.read == 0 && !trial.scenario.consumers.is_empty();
        if traffic.acknowledged == 0 || is_unread {
            let verb = if traffic.acknowledged == 0 { "acknowledged" } else { "consumed" };
            let warning = format!("No record of {topic} is {verb} even without faults, so its runs show little.");
            self.results.assumptions.push(warning);
            self.results.stalled += 1;
        }
        self.results.traffic.push(traffic);
        self.results.revision += 1;
        self.keep_all(trial);
    }

    fn judge(&mut self, subject: usize, trial: &Rc<Trial>) {
        (self.results.runs, self.misses) = (self.results.runs + 1, 0);
        trial.injections.iter().for_each(|it| self.results.tried_kinds[it.fault.effect.kind()] = true);
        for kind in Kind::ALL.into_iter().filter(|kind| trial.shows(*kind)) {
            self.results.harmful_runs[kind as usize] += 1;
            let (shortest, reshrinks) = (self.shortest(kind, trial), &mut self.reshrinks[kind as usize]);
            if trial.injections.len() < shortest || (shortest > 1 && *reshrinks < RESHRINKS_MAX) {
                *reshrinks += 1;
                self.shrink(subject, kind, Rc::clone(trial), 0);
            }
        }
    }

    /// Tries `best` without its fault at `removed`. Those before that one are known to be needed.
    fn shrink(&mut self, subject: usize, kind: Kind, best: Rc<Trial>, removed: usize) {
        let mut schedule = best.schedule();
        if removed == schedule.len() {
            let forms = match &schedule[..] {
                [fault] if kind != Kind::Unavailable => scale::clearer(&best.scenario, fault.at),
                _ => Vec::new(),
            };
            return self.clarify(Clarification { kind, best, forms, harmful: None });
        }
        schedule.remove(removed);
        let trial = self.subjects[subject].start.with_schedule(schedule, best.run.now());
        self.queue.push_front((Purpose::Shrink { subject, kind, best, removed }, trial));
    }

    fn clarify(&mut self, mut own: Clarification) {
        let (form, schedule) = match &own.harmful {
            Some(harmful) => (Some(Rc::clone(&harmful.scenario)), Vec::new()),
            None => (own.forms.pop().map(Rc::new), own.best.schedule()),
        };
        let Some((run, form)) = form.and_then(|form| Some((Run::new(&form).ok()?, form))) else {
            return self.keep(own.kind, &own.best);
        };
        let trial = Trial::new(form, run, Time::ZERO).with_schedule(schedule, own.best.run.now());
        self.queue.push_front((Purpose::Clarify(own), trial));
    }

    fn judge_form(&mut self, mut own: Clarification, trial: Trial, is_finished: bool) {
        match (own.harmful.take(), is_finished && trial.shows(own.kind)) {
            (Some(harmful), false) => return self.keep(own.kind, &harmful),
            (None, true) => own.harmful = Some(Rc::new(trial)),
            _ => {}
        }
        self.clarify(own);
    }

    /// The number of faults that a trial must be below to be kept.
    fn shortest(&mut self, kind: Kind, trial: &Trial) -> usize {
        self.results.place(kind, trial).as_ref().map_or(usize::MAX, |finding| finding.faults.len())
    }

    fn keep_all(&mut self, trial: &Trial) {
        Kind::ALL.into_iter().filter(|kind| trial.shows(*kind)).for_each(|kind| self.keep(kind, trial));
    }

    fn keep(&mut self, kind: Kind, trial: &Trial) {
        if trial.injections.len() < self.shortest(kind, trial) {
            *self.results.place(kind, trial) = Some(describe::finding(kind, trial));
            self.results.revision += 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Explorer;

    fn explore(shares_waits: bool) -> Explorer {
        let text = r#"
            name = "waits"
            cluster = { brokers = 3 }
            topic = [{ name = "orders", partitions = 1, replication_factor = 3 }]
            producer = [{ name = "app", configs = { acks = "1" }, workload = { topic = "orders", value = "x", every = "1 s" } }]
        "#;
        let mut explorer = Explorer::new(&course::scenario_from_text(text).unwrap(), 60, 0).unwrap();
        while !explorer.is_done() {
            if !shares_waits {
                explorer.subjects.iter_mut().for_each(|subject| subject.waited.clear());
            }
            explorer.step();
        }
        explorer
    }

    #[test]
    fn sharing_waits_changes_neither_the_schedules_nor_the_findings() {
        let [shared, separate] = [true, false].map(explore);
        let waits = shared.subjects[0].waited.len();
        assert!((1..shared.results.runs as usize).contains(&waits), "some plans share a wait");
        assert!(shared.subjects[0].tried == separate.subjects[0].tried, "the schedules differ");
        assert_eq!(shared.results.harmful_runs, separate.results.harmful_runs);
        assert_eq!(shared.results.findings, separate.results.findings);
    }
}
