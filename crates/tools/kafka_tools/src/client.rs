//! The tools' Admin client: submits commands to the timeline and waits for responses in simulated time.
//!
//! It also has helpers for the tools' producers and consumers: unique names, command limits and event cursors.
//!
//! Simplified: the tools read cluster state directly. Kafka's tools send Metadata, DescribeConfigs and ListOffsets
//! requests and see only what that broker knows.

use engine::command::{ElectionKind, Outcome};
use engine::event::TopicPartition;
use engine::limits::COMMANDS_MAX;
use engine::snapshot::{BrokerState, ClientProcess, PartitionSnapshot, ProducerState, Snapshot};
use engine::{Command, Duration, Event, InputError, KafkaError, Moment, Observer, Status, Time, Timeline};
use secrets::Dropped;

use crate::exception::Exception;
use crate::stop::Stop;

/// `default.api.timeout.ms` of the Admin client.
pub(crate) const API_TIMEOUT: Duration = Duration::from_secs(60);
/// The timeout of kafka-configs.sh and kafka-leader-election.sh.
pub(crate) const SHORT_TIMEOUT: Duration = Duration::from_secs(30);
/// What one call of [`advance_toward`] covers at most.
const STEP_ENTRIES_MAX: usize = 32;
const STEP_TIME_MAX: Duration = Duration::from_secs(60);

/// Submits a command after removing what must not be stored. [`crate::scrub::Scrubbed`] reports what that was.
pub(crate) fn act<O: Observer>(timeline: &mut Timeline<O>, mut command: Command) -> Result<Outcome, InputError> {
    engine::spelling::read_command(&mut command);
    Dropped::default().scrub_command(&mut command);
    timeline.act(command)
}

/// Submits a command and advances simulated time until it completes. Returns `None` on timeout.
pub(crate) fn ask<O: Observer>(
    timeline: &mut Timeline<O>,
    command: Command,
    time_limit: Duration,
) -> Result<Option<Outcome>, Stop> {
    let outcome = act(timeline, command).map_err(Stop::Refused)?;
    Ok(wait_for(timeline, outcome, time_limit))
}

/// Advances simulated time until a command completes. Returns `None` on timeout.
pub(crate) fn wait_for<O: Observer>(
    timeline: &mut Timeline<O>,
    mut outcome: Outcome,
    time_limit: Duration,
) -> Option<Outcome> {
    let deadline = timeline.now() + time_limit;
    while outcome.status == Status::Pending {
        let is_due = timeline.peek().is_some_and(|next| next.time <= deadline);
        if !is_due || !timeline.step_entry() {
            timeline.advance_to(deadline);
            return None;
        }
        outcome = timeline.outcome(outcome.command).unwrap_or(outcome);
    }
    Some(outcome)
}

/// Submits a command and waits for it. No response is an Admin client timeout. Kafka's errors are inner errors.
pub(crate) fn send<O: Observer>(
    timeline: &mut Timeline<O>,
    command: Command,
    time_limit: Duration,
) -> Result<Result<Outcome, KafkaError>, Stop> {
    let call = call(&command);
    match ask(timeline, command, time_limit)? {
        None => Err(Stop::Failed(Exception::timeout(call))),
        Some(outcome) => Ok(match outcome.error {
            Some(error) => Err(error),
            None => Ok(outcome),
        }),
    }
}

/// Runs a few queue entries on the way to a time; true once that time has come.
pub fn advance_toward<O: Observer>(timeline: &mut Timeline<O>, until: Time) -> bool {
    // The sides of a comparison take turns, and an idle one must not get far ahead.
    let time = until.min(timeline.now() + STEP_TIME_MAX).max(timeline.now());
    timeline.approach(Moment { time, sequence: u64::MAX }, STEP_ENTRIES_MAX) && time >= until
}

/// The cluster as a tool sees it. If no broker responds, `call` fails after the timeout.
pub(crate) fn read<O: Observer>(
    timeline: &mut Timeline<O>,
    call: &str,
    time_limit: Duration,
) -> Result<Snapshot, Exception> {
    let snapshot = timeline.snapshot(0);
    if snapshot.brokers.iter().any(|broker| broker.state == BrokerState::Running) {
        return Ok(snapshot);
    }
    let deadline = timeline.now() + time_limit;
    timeline.advance_to(deadline);
    Err(Exception::timeout(call))
}

/// Ids of the brokers that a description of the cluster names: registered and not fenced.
pub(crate) fn live_brokers(snapshot: &Snapshot) -> Vec<u32> {
    snapshot.brokers.iter().filter(|broker| !broker.is_fenced).map(|broker| broker.id).collect()
}

/// The state of a partition, if it exists.
pub(crate) fn find_partition<'a>(snapshot: &'a Snapshot, name: &TopicPartition) -> Option<&'a PartitionSnapshot> {
    snapshot.topics.iter().find(|topic| topic.name == name.topic)?.partitions.get(name.partition as usize)
}

/// `base`, or `base-2`, `base-3` and so on if a running client has that name.
pub(crate) fn free_name<O: Observer>(timeline: &Timeline<O>, base: &str) -> String {
    let snapshot = timeline.snapshot(0);
    let producers = snapshot.producers.iter().filter(|it| it.state != ProducerState::Closed);
    let consumers = snapshot.consumers.iter().filter(|it| !it.membership.as_ref().is_some_and(|own| own.is_closed));
    let clients = producers.map(|it| (&it.name, it.process)).chain(consumers.map(|it| (&it.name, it.process)));
    let taken: Vec<&str> = clients.filter(|it| it.1 != ClientProcess::Crashed).map(|(name, _)| &**name).collect();
    let mut names = std::iter::once(base.to_string()).chain((2..).map(|number| format!("{base}-{number}")));
    names.find(|name| !taken.contains(&name.as_str())).unwrap_or_default()
}

/// Stands in for the random number in a generated group id. It differs for every tool that a run starts.
pub(crate) fn group_number<O: Observer>(timeline: &Timeline<O>) -> usize {
    (timeline.commands().len() * 7_919 + 41_273) % 100_000
}

/// Refuses a tool that would run out of commands halfway and leave its client open.
pub(crate) fn reserve_commands<O: Observer>(timeline: &Timeline<O>, count: usize) -> Result<(), Stop> {
    let now = timeline.now();
    let left = COMMANDS_MAX.saturating_sub(timeline.commands().partition_point(|given| given.moment.time <= now));
    if count <= left {
        return Ok(());
    }
    Err(Stop::Terse(format!(
        "This needs {count} commands, because each record is one simulator command. Only {left} of the \
         {COMMANDS_MAX} commands of a run are left. Use kafka-producer-perf-test.sh to write many records."
    )))
}

/// How far a tool has followed the trace.
pub(crate) struct EventCursor {
    next_index: u64,
}

impl EventCursor {
    pub(crate) fn at_present<O: Observer>(timeline: &mut Timeline<O>) -> EventCursor {
        EventCursor { next_index: timeline.recent(1, &|_| true).last().map_or(0, |event| event.index + 1) }
    }

    /// The accepted events since the last call.
    pub(crate) fn advance<O: Observer>(
        &mut self,
        timeline: &mut Timeline<O>,
        accept: &dyn Fn(&Event) -> bool,
    ) -> Vec<Event> {
        let events = timeline.recent_from(self.next_index, usize::MAX, accept);
        *self = EventCursor::at_present(timeline);
        events
    }
}

/// The word for an election in the tools' texts.
pub(crate) fn election_name(election: ElectionKind) -> &'static str {
    match election {
        ElectionKind::Preferred => "PREFERRED",
        ElectionKind::Unclean => "UNCLEAN",
    }
}

/// The Admin client's name of the call, for its timeout.
fn call(command: &Command) -> &'static str {
    match command {
        Command::CreateTopic { .. } => "createTopics",
        Command::CreatePartitions { .. } => "createPartitions",
        Command::DeleteTopic { .. } => "deleteTopics",
        Command::AlterConfigs { .. } | Command::AlterGroupConfigs { .. } => "incrementalAlterConfigs",
        Command::Reassign { .. } | Command::CancelReassignment { .. } => "alterPartitionReassignments",
        Command::ElectLeaders { .. } => "electLeaders",
        Command::AlterConsumerGroupOffsets { .. } => "offsetCommit(api=FIND_COORDINATOR)",
        Command::DeleteConsumerGroupOffsets { .. } => "offsetDelete(api=FIND_COORDINATOR)",
        Command::DeleteConsumerGroup { .. } => "deleteConsumerGroups(api=FIND_COORDINATOR)",
        Command::AlterShareGroupOffsets { .. } => "alterShareGroupOffsets(api=FIND_COORDINATOR)",
        Command::DeleteShareGroupOffsets { .. } => "deleteShareGroupOffsets(api=FIND_COORDINATOR)",
        _ => "adminRequest",
    }
}
