//! A simulation with its audit. It keeps only the events of its last entry.

use audit::{Audit, Harm};
use engine::event::TopicPartition;
use engine::simulation::evidence::Evidence;
use engine::transaction::TransactionEvent;
use engine::{Command, Event, EventKind, InputError, Observer, Scenario, Simulation, Time};
use serde::{Deserialize, Serialize};

use crate::symptoms::Symptoms;

/// What the clients of a run have got done.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub struct Traffic {
    pub acknowledged: u64,
    /// The time from `send` to the acknowledgement, summed over those records.
    pub latency_micros: u64,
    pub read: u64,
    /// Messages between all nodes.
    pub messages: u64,
}

#[derive(Clone)]
pub struct FaultRun {
    pub simulation: Simulation,
    pub audit: Audit,
    pub events: Vec<Event>,
    /// By harm: since when the audit has counted it without interruption.
    pub harmed_since: [Option<Time>; 5],
    /// The first transaction marker that was not sent because its partition had no leader.
    pub skipped_marker: Option<(Time, TopicPartition)>,
    pub traffic: Traffic,
    pub symptoms: Symptoms,
    /// Whether any consumer has received a record.
    pub has_read: bool,
    /// Entries and events so far, as a measure of CPU time.
    pub work: u64,
    commands: u64,
    has_crash: bool,
    /// A broker has appended a request that a crashed producer left in its socket. Idempotence keeps the order only
    /// within one instance, so reordering that begins after this is not a finding.
    has_orphaned_append: bool,
}

impl FaultRun {
    pub fn new(scenario: &Scenario) -> Result<FaultRun, InputError> {
        let (mut simulation, audit, traffic) = (Simulation::new(scenario)?, Audit::default(), Traffic::default());
        simulation.stop_trace_hash();
        Ok(FaultRun {
            simulation,
            audit,
            events: Vec::new(),
            harmed_since: [None; 5],
            skipped_marker: None,
            traffic,
            symptoms: Symptoms::new(scenario),
            has_read: false,
            work: 0,
            commands: 0,
            has_crash: false,
            has_orphaned_append: false,
        })
    }

    pub fn now(&self) -> Time {
        self.simulation.now()
    }

    /// Handles one entry that is due by `time`. If there is none, moves the clock there and returns false.
    pub fn step(&mut self, time: Time) -> bool {
        self.events.clear();
        if self.simulation.next_time().is_none_or(|next| next > time) {
            self.simulation.wait_until(time);
            return false;
        }
        self.simulation.step(&mut self.events);
        self.observe();
        true
    }

    pub fn act(&mut self, command: &Command) -> Result<(), InputError> {
        self.events.clear();
        self.simulation.act(self.commands, command, &mut self.events)?;
        self.commands += 1;
        self.has_crash |= matches!(command, Command::Crash { .. });
        self.observe();
        Ok(())
    }

    fn is_orphaned_append(&self, event: &Event) -> bool {
        let EventKind::BatchAppended { batch, .. } = &event.kind else { return false };
        !engine::topic_names::INTERNAL_TOPICS.contains(&&*batch.partition.topic)
            && batch.records.first().is_some_and(|it| !Evidence(&self.simulation).is_producer_running(it.id.producer))
    }

    fn observe(&mut self) {
        let now = self.now();
        self.work += 1 + self.events.len() as u64;
        self.audit.inspect(&self.simulation, &self.events);
        self.has_orphaned_append |= self.has_crash && self.events.iter().any(|event| self.is_orphaned_append(event));
        for (since, harm) in self.harmed_since.iter_mut().zip(Harm::ALL) {
            let may_begin = !(harm == Harm::Reordered && self.has_orphaned_append);
            *since = if self.audit.count(harm) > 0 { since.or(may_begin.then_some(now)) } else { None };
        }
        for event in &self.events {
            self.symptoms.observe(now, &event.kind);
            match &event.kind {
                EventKind::BatchAcknowledged { batch, .. } => {
                    self.traffic.acknowledged += batch.records.len() as u64;
                    self.traffic.latency_micros +=
                        batch.records.iter().map(|it| now.since(it.timestamp).0).sum::<u64>();
                }
                EventKind::RecordsRead { records, .. } => {
                    self.traffic.read += records.len() as u64;
                    self.has_read = true;
                }
                EventKind::MessageSent { .. } => self.traffic.messages += 1,
                EventKind::Transaction(TransactionEvent::MarkerSkipped { partition, .. }) => {
                    self.skipped_marker.get_or_insert_with(|| (now, partition.clone()));
                }
                _ => {}
            }
        }
    }
}
