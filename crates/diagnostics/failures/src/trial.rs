//! One run with faults, in slices, until the faults have healed and the timeouts have passed.

use std::collections::VecDeque;
use std::rc::Rc;

use audit::{OUTAGE_MIN, Outage};
use engine::event::{Name, TopicPartition};
use engine::{Command, Duration, Scenario, Snapshot, Time};

use crate::aim::Aim;
use crate::cue::{Cue, Sighting, sight, sight_position};
use crate::fault::{Effect, TimedFault};
use crate::incidents::Incident;
use crate::plans::Plan;
use crate::report::Kind;
use crate::rest::is_at_rest;
use crate::run::FaultRun;
use crate::timing::Timing;

/// The work of one slice, which takes a few milliseconds.
const SLICE_WORK: u64 = 2_000;

/// A fault that has happened, with the state just before it and the cues of its instant.
#[derive(Clone)]
pub struct Injection {
    pub fault: TimedFault,
    pub state: Rc<Snapshot>,
    pub seen: Vec<Sighting>,
}

impl Injection {
    /// The outage of a partition that has all its replicas taken down by this one fault.
    fn total_outage(&self, producer: &str) -> Option<Outage> {
        let TimedFault { at: since, until, ref effect } = self.fault;
        let partition = self.state.topics.iter().filter(|topic| !topic.is_internal).find_map(|topic| {
            let down = topic.partitions.iter().find(|it| it.replicas.iter().all(|id| effect.downed().contains(id)))?;
            Some(TopicPartition { topic: topic.name.clone(), partition: down.partition })
        })?;
        (since + OUTAGE_MIN <= until).then(|| Outage { producer: producer.into(), partition, since, until })
    }
}

#[derive(PartialEq)]
pub enum Status {
    Running,
    Finished,
    /// The run refused a fault or a recovery, or no fault found a victim.
    Impossible,
}

/// What happens when the run reaches its deadline.
#[derive(Clone)]
enum Next {
    /// It starts to look for the cue.
    Watch(Aim),
    /// The cue has come, or will no longer be waited for.
    Strike(Aim, Option<Sighting>),
    Inject(TimedFault),
    /// The run goes on until it is at rest, or at most until this time.
    Drain(Time),
    End,
    /// The engine does not accept the scenario.
    Refuse,
}

#[derive(Clone)]
pub struct Trial {
    pub scenario: Rc<Scenario>,
    pub run: FaultRun,
    pub injections: Vec<Injection>,
    pub timing: Timing,
    /// It has a scenario of its own, and at most one fault.
    pub is_incident: bool,
    /// What it is judged for.
    kinds: Rc<[Kind]>,
    /// The least time that it goes on after a fault has ended.
    aftermath: Duration,
    next: Next,
    deadline: Time,
    earliest_end: Time,
    aims: VecDeque<Aim>,
    faults: VecDeque<TimedFault>,
    commands: Vec<(Time, Command)>,
    topic: Name,
    /// The partition of that topic which the first cue concerned.
    partition: Option<u32>,
    /// The cues of the latest instant with an entry.
    seen: (Time, Vec<Sighting>),
}

impl Trial {
    /// A run without faults.
    pub fn new(scenario: Rc<Scenario>, run: FaultRun, end: Time) -> Trial {
        Trial {
            timing: Timing::of(&scenario),
            scenario,
            run,
            injections: Vec::new(),
            is_incident: false,
            kinds: Kind::ALL.into(),
            aftermath: Duration::ZERO,
            next: Next::End,
            deadline: end,
            earliest_end: end,
            aims: VecDeque::new(),
            faults: VecDeque::new(),
            commands: Vec::new(),
            topic: Name::default(),
            partition: None,
            seen: (Time::ZERO, Vec::new()),
        }
    }

    fn of_incident(Incident { scenario, patience, aftermath, kinds, .. }: Incident) -> Option<Trial> {
        let run = FaultRun::new(&scenario).ok()?;
        let plain = Trial::new(Rc::new(scenario), run, Time::ZERO + aftermath);
        let timing = Timing { patience, ..plain.timing };
        Some(Trial { timing, is_incident: true, kinds: kinds.into(), aftermath, ..plain })
    }

    /// A copy that goes on with a plan, or a new run if that is an incident.
    pub fn with_plan(&self, plan: Plan) -> Trial {
        let start = match plan.own.map(|incident| Trial::of_incident(*incident)) {
            None => self.clone(),
            Some(Some(own)) => own,
            Some(None) => return Trial { next: Next::Refuse, ..self.clone() },
        };
        let mut trial = Trial { aims: plan.aims.into(), topic: plan.topic, ..start };
        trial.take_next();
        trial
    }

    /// A copy that goes on with faults at fixed times, at least until `end`.
    pub fn with_schedule(&self, faults: Vec<TimedFault>, end: Time) -> Trial {
        let mut trial = Trial { faults: faults.into(), earliest_end: end, ..self.clone() };
        trial.take_next();
        trial
    }

    pub fn schedule(&self) -> Vec<TimedFault> {
        self.injections.iter().map(|injection| injection.fault.clone()).collect()
    }

    pub fn has_all_faults(&self) -> bool {
        matches!(self.next, Next::Drain(_) | Next::End)
    }

    /// Whether the wait before its first fault has just ended. Until then, all plans with that wait run alike.
    pub fn has_just_waited(&self) -> bool {
        let Next::Strike(aim, None) = &self.next else { return false };
        !self.is_incident && self.injections.is_empty() && self.deadline == self.cue_deadline(aim)
    }

    /// When a fault that starts to wait for its cue now stops waiting.
    fn cue_deadline(&self, aim: &Aim) -> Time {
        self.run.now() + aim.cue.map_or(Duration::ZERO, |_| self.timing.patience)
    }

    pub fn shows(&self, kind: Kind) -> bool {
        let (symptoms, mut faults) = (&self.run.symptoms, self.injections.iter().map(|it| &it.fault));
        let is_shown = match kind {
            Kind::Unavailable => !faults.any(TimedFault::stalls_requests) && self.outage().is_some(),
            Kind::Undelivered => symptoms.failed_send.is_some() && self.is_mild(),
            // A frozen member misses its poll interval whatever its configs are.
            Kind::Rebalancing => {
                symptoms.rebalance_loop().is_some() && !faults.any(|it| matches!(it.effect, Effect::Freeze(_)))
            }
            _ => kind.harm().is_some_and(|harm| self.run.harmed_since[harm as usize].is_some()),
        };
        is_shown && self.kinds.contains(&kind)
    }

    /// Whether it has at most one fault, and that one passes. A script may hold any number.
    fn is_mild(&self) -> bool {
        self.scenario.script.iter().all(|it| matches!(it.command, Command::AlterGroupConfigs { .. }))
            && self.injections.len() <= 1
            && self.injections.iter().all(|it| it.fault.is_transient())
    }

    /// The first time that writes stopped. The audit leaves out a producer that reaches no broker at all.
    pub fn outage(&self) -> Option<Outage> {
        let audited = self.run.audit.unavailable(self.run.now()).into_iter().min_by_key(|it| it.since);
        audited.or_else(|| self.injections.iter().find_map(|it| it.total_outage(&self.scenario.producers[0].name)))
    }

    /// The marker that Kafka 4.3.1 skipped (KAFKA-20734) before a harm began. The next marker then decides the
    /// transaction in that partition, which breaks its atomicity whatever the configs are. It removes no record.
    pub fn skipped_marker_before(&self, kind: Kind) -> Option<&(Time, TopicPartition)> {
        let harm = kind.harm().filter(|_| kind != Kind::Lost && !self.injections.is_empty())?;
        let since = self.run.harmed_since[harm as usize]?;
        self.run.skipped_marker.as_ref().filter(|(time, _)| *time <= since)
    }

    /// Does one slice of work. A slice also ends with each fault.
    pub fn advance(&mut self) -> Status {
        let limit = self.run.work + SLICE_WORK;
        while self.run.work < limit {
            let due = self.commands.first().map(|(time, _)| *time).filter(|time| *time <= self.deadline);
            if self.run.step(due.unwrap_or(self.deadline)) {
                if !self.has_all_faults() {
                    self.look();
                }
            } else if due.is_none() {
                return self.reach_deadline();
            } else if self.run.act(&self.commands.remove(0).1).is_err() {
                return Status::Impossible;
            }
        }
        Status::Running
    }

    fn look(&mut self) {
        let (instant, seen) = &mut self.seen;
        if std::mem::replace(instant, self.run.now()) < self.run.now() {
            seen.clear();
        }
        let known = seen.len();
        sight(&self.run, seen);
        let Next::Strike(aim, found @ None) = &mut self.next else { return };
        if aim.cue == Some(Cue::Positioned) {
            sight_position(&self.run, seen);
        }
        let is_own =
            |it: &TopicPartition| it.topic == self.topic && self.partition.is_none_or(|own| own == it.partition);
        *found = seen[known..]
            .iter()
            .find(|it| Some(it.cue) == aim.cue && it.partition.as_ref().is_none_or(is_own))
            .cloned();
        if let Some(found) = found {
            self.partition = self.partition.or(found.partition.as_ref().map(|it| it.partition));
            self.deadline = self.run.now();
        }
    }

    fn reach_deadline(&mut self) -> Status {
        let now = self.run.now();
        match std::mem::replace(&mut self.next, Next::End) {
            Next::Watch(aim) => {
                self.deadline = self.cue_deadline(&aim);
                self.next = Next::Strike(aim, None);
            }
            Next::Strike(aim, seen) => {
                let state = self.run.simulation.snapshot(0);
                let partition = TopicPartition { topic: self.topic.clone(), partition: self.partition.unwrap_or(0) };
                let is_free = |new: &TimedFault| new.may_follow(&self.schedule(), &self.scenario);
                match aim.resolve(&self.scenario, &state, &partition, seen.as_ref()).filter(is_free) {
                    Some(fault) => self.inject(fault, state),
                    None if self.injections.is_empty() => return Status::Impossible,
                    None => self.take_next(),
                }
            }
            Next::Inject(fault) => self.inject(fault, self.run.simulation.snapshot(0)),
            Next::Drain(limit) if now < limit && !is_at_rest(&self.run.simulation.snapshot(0)) => {
                (self.deadline, self.next) = (now + self.timing.fencing, Next::Drain(limit));
            }
            Next::Drain(_) | Next::End => return Status::Finished,
            Next::Refuse => return Status::Impossible,
        }
        Status::Running
    }

    fn inject(&mut self, fault: TimedFault, state: Snapshot) {
        fault.schedule(&self.scenario, &mut self.commands);
        let seen = if self.seen.0 == fault.at { self.seen.1.clone() } else { Vec::new() };
        self.injections.push(Injection { fault, state: Rc::new(state), seen });
        self.take_next();
    }

    fn take_next(&mut self) {
        let now = self.run.now();
        (self.deadline, self.next) = if let Some(aim) = self.aims.pop_front() {
            (now + aim.wait, Next::Watch(aim))
        } else if let Some(fault) = self.faults.pop_front() {
            (fault.at, Next::Inject(fault))
        } else {
            // Sessions and transactions time out from the fault. A cut link loses requests until it heals.
            let Timing { expiry, request, fencing, delivery, .. } = self.timing;
            let recovered = |it: &Injection| {
                let recovery = if it.fault.stalls_requests() { request.max(fencing) } else { fencing };
                it.fault.until + recovery.max(self.aftermath)
            };
            let end = self.injections.iter().map(recovered).fold(self.earliest_end.max(now + expiry), Time::max);
            (end, Next::Drain(end + expiry.max(delivery)))
        };
    }
}
