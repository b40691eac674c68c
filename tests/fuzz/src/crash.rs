//! The crash matrix: runs one transaction with a fault before and after each of its events, and checks the invariants
//! after recovery. The results of the client's calls are tested by the recordings.

use std::collections::BTreeMap;

use engine::command::Status;
use engine::scenario::ProducerSpec;
use engine::snapshot::PartitionSnapshot;
use engine::transaction::{MarkerKind, TransactionState};
use engine::{Command, Duration, Event, EventKind, Scenario, Simulation};
use serde_json::json;

use crate::at_rest::{ends_clean, is_committed};

/// How long a fault lasts: longer than a broker's session, so that a failover happens.
const FAULT: Duration = Duration::from_secs(15);
/// The time to settle: the delivery timeout, plus the transaction timeout and its cleanup interval.
const SETTLED: Duration = Duration::from_secs(260);
/// How long a run continues once nothing more is expected to happen.
const QUIET_PERIOD: Duration = Duration::from_secs(2);
/// Steps of a run without a fault, at most.
const STEPS_MAX: usize = 5_000;
/// The producer, its transactional id, and its topic.
const PRODUCER: &str = "A";

/// The parameters that a family of cases shares.
#[derive(Clone, Copy, Debug)]
pub struct Parameters {
    /// Partitions that take part: the leaders are brokers 2, 3 and 1, the coordinator is broker 1.
    pub partitions: u32,
    /// `transaction.version`.
    pub transaction_version: u16,
    /// How the application ends the transaction.
    pub end: MarkerKind,
}

#[derive(Clone, Copy, Debug)]
enum Fault {
    /// The producer's process dies and is started again.
    Producer,
    /// A broker is killed and started again.
    Broker(u32),
    /// The link between two nodes is cut for a while.
    Link(&'static str, &'static str),
}

const FAULTS: [Fault; 13] = [
    Fault::Producer,
    Fault::Broker(1),
    Fault::Broker(2),
    Fault::Broker(3),
    Fault::Link(PRODUCER, "broker-1"),
    Fault::Link(PRODUCER, "broker-2"),
    Fault::Link(PRODUCER, "broker-3"),
    Fault::Link("broker-1", "broker-2"),
    Fault::Link("broker-1", "broker-3"),
    Fault::Link("broker-2", "broker-3"),
    Fault::Link("controller", "broker-1"),
    Fault::Link("controller", "broker-2"),
    Fault::Link("controller", "broker-3"),
];

/// A run with its trace and the number of its next command.
#[derive(Clone)]
struct Run {
    simulation: Simulation,
    trace: Vec<Event>,
    commands: u64,
}

impl Run {
    fn new(parameters: Parameters) -> Run {
        let assignment: Vec<_> =
            [[2, 3, 1], [3, 1, 2], [1, 2, 3]].into_iter().take(parameters.partitions as usize).collect();
        let scenario = json!({
            "name": "crash",
            "cluster": {
                "brokers": 3,
                "coordinators": { "tx": 1 },
                "configs": { "min.insync.replicas": "2" },
                "features": { "transaction.version": parameters.transaction_version },
            },
            "topic": [{ "name": "t", "assignment": assignment }],
            "producer": [producer()],
            "network": { "delay": "2 ms" },
        });
        let scenario: Scenario = inputs::scenario_from_value(scenario).expect("the scenario is written above");
        let simulation = Simulation::new(&scenario).expect("the scenario makes sense");
        let mut run = Run { simulation, trace: Vec::new(), commands: 0 };
        run.pass(Duration::from_secs(1));
        run
    }

    fn act(&mut self, command: &Command) -> u64 {
        let number = self.commands;
        self.commands += 1;
        let acted = self.simulation.act(number, command, &mut self.trace);
        acted.unwrap_or_else(|error| panic!("{command:?}: {error}"));
        number
    }

    fn pass(&mut self, time: Duration) {
        let until = self.simulation.now() + time;
        self.simulation.run_until(until, &mut self.trace);
    }

    /// Queues all of the application's calls, in order.
    fn queue_calls(&mut self, parameters: Parameters) {
        let name = || PRODUCER.to_owned();
        self.act(&Command::InitTransactions { producer: name(), timeout_ms: None });
        self.act(&Command::BeginTransaction { producer: name() });
        for partition in 0..parameters.partitions {
            self.act(&send(partition));
        }
        // An abort drops what has not been sent, so that there would be little to abort.
        self.act(&Command::Flush { producer: name(), timeout_ms: None });
        self.act(&match parameters.end {
            MarkerKind::Commit => Command::CommitTransaction { producer: name(), timeout_ms: None },
            MarkerKind::Abort => Command::AbortTransaction { producer: name(), timeout_ms: None },
        });
    }

    fn inject(&mut self, fault: Fault) {
        self.act(&match fault {
            Fault::Producer => Command::Crash { client: PRODUCER.to_owned() },
            Fault::Broker(broker) => Command::KillBroker { broker },
            Fault::Link(from, to) => Command::CutLink { from: from.to_owned(), to: to.to_owned() },
        });
    }

    fn repair(&mut self, fault: Fault) {
        match fault {
            Fault::Producer => {
                let spec = serde_json::from_value::<ProducerSpec>(producer()).expect("it is written below");
                self.act(&Command::Producer(spec));
                self.act(&Command::InitTransactions { producer: PRODUCER.to_owned(), timeout_ms: None });
            }
            Fault::Broker(broker) => {
                self.act(&Command::StartBroker { broker });
            }
            Fault::Link(from, to) => {
                self.act(&Command::HealLink { from: from.to_owned(), to: to.to_owned() });
            }
        }
    }
}

fn producer() -> serde_json::Value {
    json!({ "name": PRODUCER, "configs": { "transactional.id": "tx", "linger.ms": "0" } })
}

fn send(partition: u32) -> Command {
    let send = json!({ "do": "send", "producer": PRODUCER, "topic": "t", "partition": partition, "value": format!("v{partition}") });
    inputs::command_from_value(send).expect("it is written above")
}

/// Runs every case with these parameters, and returns their number. Panics with the case that violates an invariant.
pub fn run(parameters: Parameters) -> u64 {
    let points = points(parameters);
    let mut cases = 0;
    for (point, before) in points.iter().enumerate() {
        for fault in FAULTS {
            let mut run = before.clone();
            run.inject(fault);
            run.pass(FAULT);
            run.repair(fault);
            run.pass(SETTLED);
            check(parameters, &run).unwrap_or_else(|broken| {
                let at = before.simulation.now();
                panic!("{parameters:?}, {fault:?} at point {point} ({at}): {broken}")
            });
            cases += 1;
        }
    }
    cases
}

/// The states between consecutive events of a run without a fault, in order.
fn points(parameters: Parameters) -> Vec<Run> {
    let mut run = Run::new(parameters);
    run.queue_calls(parameters);
    // The events so far are the same in all cases, and are not checked.
    run.trace.clear();
    let mut points = vec![run.clone()];
    let mut quiet_since = run.simulation.now();
    for _ in 0..STEPS_MAX {
        let is_over = run.simulation.next_time().is_none_or(|next| next.since(quiet_since) > QUIET_PERIOD);
        if is_over {
            check(parameters, &run).unwrap_or_else(|broken| panic!("{parameters:?} without a fault: {broken}"));
            return points;
        }
        let told = run.trace.len();
        run.simulation.step(&mut run.trace);
        if run.trace[told..].iter().any(is_of_transaction) {
            quiet_since = run.simulation.now();
            points.push(Run { trace: Vec::new(), ..run.clone() });
        }
    }
    panic!("{parameters:?}: the transaction does not end");
}

/// Whether an event belongs to the transaction, rather than to background replication.
fn is_of_transaction(event: &Event) -> bool {
    match &event.kind {
        EventKind::MessageArrived { message } => message.is_notable,
        EventKind::BatchAppended { .. } | EventKind::HighWatermarkAdvanced { .. } | EventKind::Transaction(_) => true,
        EventKind::CommandFinished { .. } => true,
        _ => false,
    }
}

/// Checks the invariants at the end of a case.
fn check(parameters: Parameters, run: &Run) -> Result<(), String> {
    let snapshot = run.simulation.snapshot(1_000);
    let known = snapshot.transactions.iter().find(|known| &*known.transactional_id == "tx");
    let states = known.iter().flat_map(|known| &known.log).filter_map(|entry| entry.state);
    let is_decided = states.into_iter().any(|state| state == TransactionState::PrepareCommit);
    let topic = snapshot.topics.iter().find(|topic| &*topic.name == "t").ok_or("the topic is gone")?;
    let mut committed: BTreeMap<String, u32> = BTreeMap::new();
    for partition in &topic.partitions {
        ends_clean(partition).map_err(|broken| format!("t-{}: {broken}", partition.partition))?;
        for value in committed_values(partition) {
            *committed.entry(value).or_default() += 1;
        }
    }
    let expected = if is_decided { parameters.partitions } else { 0 };
    if committed.len() as u32 != expected || committed.values().any(|count| *count != 1) {
        return Err(format!("PrepareCommit durable: {is_decided}, but read_committed consumers see {committed:?}"));
    }
    // The last call of the first instance is the one that ends the transaction.
    let end = u64::from(parameters.partitions) + 3;
    let returned = run.simulation.outcome(end).is_some_and(|outcome| outcome.status == Status::Done);
    if returned && is_decided != (parameters.end == MarkerKind::Commit) {
        return Err(format!("the call {:?} returned, PrepareCommit durable: {is_decided}", parameters.end));
    }
    Ok(())
}

/// The values that a `read_committed` consumer receives.
fn committed_values(partition: &PartitionSnapshot) -> Vec<String> {
    let values = partition.records.iter().filter(is_committed).filter_map(|record| record.record.value.as_deref());
    values.map(str::to_owned).collect()
}
