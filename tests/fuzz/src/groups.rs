//! Random groups of every protocol and assignor under faults, and the protocols' invariants.
//!
//! No partition has two owners in one generation. After recovery, every subscribed partition has an owner. Committed
//! offsets are kept unless they are reset. Only the partitions that the protocol revokes are paused.

mod acts;
mod extra_join;
mod races;
mod settled;
mod setup;
mod watch;

use std::collections::BTreeMap;

use engine::downtime::DowntimeTracker;
use engine::event::Api;
use engine::rng::Stream;
use engine::scenario::ConsumerSpec;
use engine::snapshot::ClientProcess;
use engine::timeline::TimedCommand;
use engine::{Command, Duration, Event, NodeId, Scenario, Simulation, Timeline};

use crate::Recording;
use setup::Plan;
use watch::Watch;

/// The longest wait after the last fault: a session timeout, then a rebalance.
const SETTLED: Duration = Duration::from_secs(150);
/// Repairs are repeated for this many seconds, because a broker can only be restarted after its shutdown has finished.
const REPAIR_SECONDS: u64 = 30;
/// One in this many seeds is also replayed, backwards and forwards.
const REPEATED: u64 = 10;

/// A run and its commands.
struct Run {
    simulation: Simulation,
    trace: Vec<Event>,
    watch: Watch,
    downtime: DowntimeTracker,
    plans: Vec<Plan>,
    scenario: Scenario,
    /// Every accepted command, with its moment.
    commands: Vec<TimedCommand>,
    /// Whether offsets are reset and topics are deleted.
    has_resets: bool,
    /// The spec of each consumer's latest instance.
    specs: BTreeMap<String, ConsumerSpec>,
    /// Groups in which some consumer began at the end of the log.
    late: Vec<String>,
}

impl Run {
    fn new(scenario: Scenario, plans: Vec<Plan>, has_resets: bool) -> Result<Run, String> {
        let mut run = Run {
            simulation: Simulation::new(&scenario).map_err(|error| error.to_string())?,
            trace: Vec::new(),
            watch: Watch::new(has_resets),
            downtime: DowntimeTracker::new(&scenario),
            plans,
            scenario,
            commands: Vec::new(),
            has_resets,
            specs: BTreeMap::new(),
            late: Vec::new(),
        };
        for spec in run.scenario.consumers.clone() {
            run.started(&spec);
        }
        Ok(run)
    }

    fn started(&mut self, spec: &ConsumerSpec) {
        self.watch.start(spec);
        self.specs.insert(spec.name.clone(), spec.clone());
        let is_late = spec.configs.get("auto.offset.reset").is_some_and(|reset| reset == "latest");
        if let Some(group) = spec.configs.get("group.id").filter(|_| is_late) {
            self.late.push(group.clone());
        }
    }

    /// Whether all members of a group start at the earliest offset.
    fn starts_early(&self, group: &str) -> bool {
        !self.late.iter().any(|late| late == group)
    }

    /// Applies a command. A refusal is not a failure.
    fn act(&mut self, command: Command) -> bool {
        if !self.has_resets && is_reset(&command) {
            return false;
        }
        let number = self.commands.len() as u64;
        let is_taken = self.simulation.act(number, &command, &mut self.trace).is_ok();
        if is_taken {
            if let Command::Consumer(spec) = &command {
                self.started(spec);
            }
            self.commands.push(TimedCommand { moment: self.simulation.moment(), command: command.into() });
        }
        is_taken
    }

    fn pass(&mut self, time: Duration) -> Result<(), String> {
        let until = self.simulation.now() + time;
        while let Some(next) = self.simulation.peek().filter(|next| next.time <= until) {
            if let Some(message) = next.message.filter(|message| message.api == Api::ConsumerGroupHeartbeat)
                && let NodeId::Consumer { name } = &message.from
            {
                self.check_events()?;
                let fields = self.simulation.message_details(message.id).unwrap_or_default().fields;
                self.watch.heartbeat_arrives(name, fields.iter().any(|(field, _)| *field == "topic_partitions"));
            }
            self.simulation.step(&mut self.trace);
        }
        self.simulation.wait_until(until);
        self.check_events()?;
        self.watch
            .check_commits(&self.simulation.snapshot(0))
            .map_err(|broken| format!("at {}: {broken}", self.simulation.now()))
    }

    fn check_events(&mut self) -> Result<(), String> {
        crate::trace::print(&self.trace);
        for event in self.trace.drain(..) {
            self.downtime.take(&event);
            self.watch.take(&event).map_err(|broken| format!("at {}: {broken}", event.moment.time))?;
        }
        Ok(())
    }
}

/// Whether a command sets offsets or deletes records.
fn is_reset(command: &Command) -> bool {
    matches!(
        command,
        Command::Seek { .. }
            | Command::SeekToBeginning { .. }
            | Command::SeekToEnd { .. }
            | Command::CommitSync { offsets: Some(_), .. }
            | Command::CommitAsync { offsets: Some(_), .. }
            | Command::AlterConsumerGroupOffsets { .. }
            | Command::DeleteConsumerGroupOffsets { .. }
            | Command::DeleteConsumerGroup { .. }
            | Command::DeleteTopic { .. }
    )
}

/// Runs one seed; panics with the rule that it breaks.
pub fn run(seed: u64) {
    if let Err(broken) = play(seed) {
        panic!("seed {seed}: {broken}");
    }
}

/// The scenario and the commands of one seed.
pub fn record(seed: u64) -> Recording {
    let (_, run) = inject_faults(seed).unwrap_or_else(|broken| panic!("seed {seed}: {broken}"));
    Recording { end: run.simulation.now(), scenario: run.scenario, commands: run.commands }
}

/// Starts a random scenario and gives it random commands.
fn inject_faults(seed: u64) -> Result<(Stream, Run), String> {
    let mut random = Stream::new(seed, "groups", "");
    let plans = setup::plans(&mut random);
    let scenario = setup::scenario(&mut random, &plans);
    let mut run = Run::new(scenario, plans, random.below(2) == 0)?;
    run.pass(Duration::from_millis(500))?;
    let pause = if random.below(2) == 0 { 900_000 } else { 4_000_000 };
    for _ in 0..random.below(50) + 15 {
        acts::act(&mut random, &mut run);
        run.pass(Duration(random.below(pause)))?;
    }
    Ok((random, run))
}

fn play(seed: u64) -> Result<(), String> {
    let (mut random, mut run) = inject_faults(seed)?;
    settle(&mut run)?;
    settled::check(&run)?;
    extra_join::check(&mut random, &mut run)?;
    if seed.is_multiple_of(REPEATED) { repeat(&mut random, &run) } else { Ok(()) }
}

/// Repairs every fault and waits for the run to settle.
fn settle(run: &mut Run) -> Result<(), String> {
    for _ in 0..REPAIR_SECONDS {
        let snapshot = run.simulation.snapshot(0);
        for command in super::recovery::repairs(&snapshot, false) {
            run.act(command);
        }
        for found in &snapshot.consumers {
            let name = || found.name.to_string();
            if found.process == ClientProcess::Frozen {
                run.act(Command::Thaw { client: name() });
            }
            if found.is_paused {
                run.act(Command::ResumePoll { consumer: name() });
            }
        }
        run.pass(Duration::from_secs(1))?;
    }
    for producer in run.scenario.producers.iter().map(|spec| spec.name.clone()).collect::<Vec<_>>() {
        run.act(Command::SetWorkload { producer, workload: None });
    }
    for consumer in duplicate_instances(run) {
        run.act(Command::CloseConsumer { consumer, operation: Some("LEAVE_GROUP".to_string()) });
    }
    run.pass(SETTLED)
}

/// Consumers that share their `group.instance.id` with an earlier one. They would fence each other forever.
fn duplicate_instances(run: &Run) -> Vec<String> {
    let snapshot = run.simulation.snapshot(0);
    let mut seen = Vec::new();
    let mut duplicate_instances = Vec::new();
    for found in snapshot.consumers.iter().filter(|found| found.process == ClientProcess::Running) {
        let Some(own) = found.membership.as_ref().filter(|own| own.instance.is_some() && !own.is_closed) else {
            continue;
        };
        let key = (own.group.clone(), own.instance.clone());
        if seen.contains(&key) { duplicate_instances.push(found.name.to_string()) } else { seen.push(key) }
    }
    duplicate_instances
}

/// The same commands give the same run on a timeline, and a moment looks the same however it is reached.
fn repeat(random: &mut Stream, run: &Run) -> Result<(), String> {
    let started = Timeline::with_commands(run.scenario.clone(), run.commands.clone(), ());
    let mut timeline = started.map_err(|error| error.to_string())?;
    let (end, hash) = (run.simulation.now(), run.simulation.trace_hash());
    timeline.advance_to(end);
    if timeline.trace_hash() != hash {
        return Err("a second run differs".to_string());
    }
    for _ in 0..4 {
        timeline.seek(engine::Time(random.below(end.0 + 1)));
    }
    timeline.seek(end);
    if timeline.trace_hash() == hash { Ok(()) } else { Err("the end differs after seeking".to_string()) }
}
