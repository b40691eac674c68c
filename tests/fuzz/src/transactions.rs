//! Random producers, zombies, timeouts and faults around transactions, and the invariants after recovery.
//!
//! They are those of the crash matrix (`crash.rs`), for any number of transactions and faults.

mod acts;
mod orphans;
mod rules;
mod setup;

use std::collections::{BTreeMap, BTreeSet};

use engine::command::Outcome;
use engine::event::{RecordId, TopicPartition};
use engine::rng::Stream;
use engine::scenario::ProducerSpec;
use engine::timeline::TimedCommand;
use engine::transaction::TransactionEvent;
use engine::{Command, Duration, Event, EventKind, Scenario, Simulation};

use crate::Recording;

/// The longest wait after the last fault: the delivery timeout, the transaction timeout and its cleanup interval.
const SETTLED: Duration = Duration::from_secs(120);
/// Repairs are repeated for this many seconds, because a broker can only be restarted after its shutdown has finished.
const REPAIR_SECONDS_MIN: u64 = 30;
/// How many seconds the applications' calls may stay queued.
const REPAIR_SECONDS_MAX: u64 = 900;

/// The state that is tracked from a run's events.
#[derive(Default)]
struct Seen {
    /// Partitions that got no marker, because they had no leader or no coordinator knew of the transaction.
    skipped: BTreeSet<TopicPartition>,
    orphans: orphans::Orphans,
    /// The records that each consumer received from each partition, in order.
    read: BTreeMap<String, BTreeMap<TopicPartition, Vec<RecordId>>>,
}

impl Seen {
    fn take(&mut self, trace: &mut Vec<Event>) {
        for event in trace.drain(..) {
            match event.kind {
                EventKind::Transaction(TransactionEvent::MarkerSkipped { partition, .. }) => {
                    self.skipped.insert(partition);
                }
                EventKind::Transaction(event) => self.orphans.take(&event),
                EventKind::RecordsRead { consumer, partition, records, .. } => {
                    let read = self.read.entry(consumer.to_string()).or_default().entry(partition).or_default();
                    read.extend(records.iter().map(|record| record.id));
                }
                _ => {}
            }
        }
    }
}

/// A run and its commands.
struct Run {
    simulation: Simulation,
    trace: Vec<Event>,
    seen: Seen,
    scenario: Scenario,
    /// Every accepted command, by its number.
    commands: BTreeMap<u64, Command>,
    timed_commands: Vec<TimedCommand>,
    /// The spec of each producer's latest instance.
    specs: BTreeMap<String, ProducerSpec>,
    /// The command that started or ended each producer's latest instance.
    starts: BTreeMap<String, u64>,
    /// Records that must not be written twice: those of Java's producers and of transactions.
    idempotent: BTreeSet<u64>,
    /// Number of the next command.
    next: u64,
}

impl Run {
    fn new(seed: u64, scenario: Scenario) -> Run {
        let simulation = Simulation::new(&scenario).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        let specs = scenario.producers.iter().map(|spec| (spec.name.clone(), spec.clone())).collect();
        Run {
            simulation,
            trace: Vec::new(),
            seen: Seen::default(),
            scenario,
            commands: BTreeMap::new(),
            timed_commands: Vec::new(),
            specs,
            starts: BTreeMap::new(),
            idempotent: BTreeSet::new(),
            next: 0,
        }
    }

    /// Applies a command. A refusal is not a failure.
    fn act(&mut self, command: Command) -> Option<u64> {
        let number = self.next;
        let taken = self.simulation.act(number, &command, &mut self.trace).is_ok();
        // A refused command uses up its number too.
        self.next += 1;
        if taken {
            if let Command::Producer(ProducerSpec { name, .. }) | Command::Crash { client: name } = &command {
                self.starts.insert(name.clone(), number);
            }
            if let Command::Send { producer, .. } = &command
                && self.specs.get(producer).is_some_and(is_idempotent)
            {
                self.idempotent.insert(number);
            }
            self.timed_commands
                .push(TimedCommand { moment: self.simulation.moment(), command: command.clone().into() });
            self.commands.insert(number, command);
        }
        taken.then_some(number)
    }

    fn pass(&mut self, time: Duration) {
        let until = self.simulation.now() + time;
        self.simulation.run_until(until, &mut self.trace);
        crate::trace::print(&self.trace);
        self.seen.take(&mut self.trace);
    }

    fn outcome(&self, number: u64) -> Option<&Outcome> {
        self.simulation.outcome(number)
    }
}

/// After one message times out, librdkafka may give a new sequence number to another that is already written.
fn is_idempotent(spec: &ProducerSpec) -> bool {
    spec.client == "java" || spec.configs.contains_key("transactional.id")
}

/// Starts a random scenario and gives it random commands.
fn inject_faults(seed: u64) -> Run {
    let mut random = Stream::new(seed, "transactions", "");
    let scenario = setup::scenario(&mut random);
    let mut run = Run::new(seed, scenario);
    run.pass(Duration::from_millis(500));
    let pause = if random.below(2) == 0 { 60_000 } else { 900_000 };
    for _ in 0..random.below(60) + 20 {
        acts::act(&mut random, &mut run);
        run.pass(Duration(random.below(pause)));
        rules::while_it_runs(&run).unwrap_or_else(|broken| panic!("seed {seed}: {broken}"));
    }
    run
}

/// The scenario and the commands of one seed.
pub fn record(seed: u64) -> Recording {
    let run = inject_faults(seed);
    Recording { end: run.simulation.now(), scenario: run.scenario, commands: run.timed_commands }
}

/// Runs one seed; panics with the rule that it breaks.
pub fn run(seed: u64) {
    let mut run = inject_faults(seed);
    settle(&mut run);
    let snapshot = run.simulation.snapshot(rules::RECORDS);
    run.seen.skipped.extend(run.seen.orphans.partitions(&snapshot));
    rules::at_rest(&run, &snapshot).unwrap_or_else(|broken| panic!("seed {seed}: {broken}"));
}

/// Repairs every fault and waits for the run to settle.
fn settle(run: &mut Run) {
    let is_busy = |run: &Run| run.simulation.snapshot(0).producers.iter().any(|producer| !producer.calls.is_empty());
    let mut repairs = 0;
    while repairs < REPAIR_SECONDS_MIN || (repairs < REPAIR_SECONDS_MAX && is_busy(run)) {
        repairs += 1;
        for command in super::recovery::repairs(&run.simulation.snapshot(0), false) {
            run.act(command);
        }
        let snapshot = run.simulation.snapshot(0);
        for producer in &snapshot.producers {
            if producer.process == engine::snapshot::ClientProcess::Frozen {
                run.act(Command::Thaw { client: producer.name.to_string() });
            }
        }
        for consumer in &snapshot.consumers {
            run.act(Command::ResumePoll { consumer: consumer.name.to_string() });
        }
        for producer in run.specs.keys().cloned().collect::<Vec<_>>() {
            run.act(Command::ResumePoll { consumer: producer });
        }
        run.pass(Duration::from_secs(1));
    }
    run.pass(SETTLED);
}
