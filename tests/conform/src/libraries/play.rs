//! Replays the steps of a client library's recording on the simulator.
//!
//! A recording contains the steps of a test and the results that real Kafka returned.

use std::collections::BTreeMap;

use audit::Audit;
use engine::{Command, Duration, Scenario, Time, Timeline};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Recording, compare};

/// The name that is used for the topic, the group and the client under test.
pub(super) const NAME: &str = "t";
/// The name of the Java producer that writes the records for a consumer test.
const APPENDER: &str = "appender";
const WAIT_MAX: Duration = Duration::from_secs(60);
const CHECK_INTERVAL: Duration = Duration::from_millis(100);
/// The simulated time allowed for a healthy cluster to create a topic, append, replicate or let a consumer join.
const SETTLING: Duration = Duration::from_secs(2);

#[derive(Deserialize)]
#[serde(tag = "do", rename_all = "snake_case", deny_unknown_fields)]
pub(super) enum Step {
    CreateTopic { topic: String, assignment: BTreeMap<String, Vec<u32>> },
    HoldFetches { broker: u32 },
    ReleaseFetches { broker: u32 },
    KillBroker { broker: u32 },
    DropResponse { p: String },
    SleepMs { ms: u64 },
    AwaitLeader { broker: u32 },
    AwaitReplicated,
    AwaitOthers,
    StartProducer,
    Send { value: String },
    AwaitAppend,
    AwaitResult { result: String },
    Append { values: Vec<String> },
    StartConsumer { stores_offsets: Option<bool> },
    Process { append: Vec<String>, work_ms: u64, until: String },
    AwaitCommit { offset: u64 },
    KillConsumer { after_ms: u64 },
    AwaitEmptyGroup { committed: u64 },
}

pub(super) struct Play<'a> {
    library: &'a str,
    timeline: Timeline<Audit>,
    /// The command number of the library's latest send.
    last_send: Option<u64>,
}

impl Play<'_> {
    pub fn new(recording: &Recording) -> Result<Play<'_>, String> {
        let mut scenario = Scenario::empty(recording.brokers);
        scenario.cluster.configs = recording.configs.clone();
        let mut timeline = Timeline::new(scenario, Audit::default()).map_err(|error| error.to_string())?;
        timeline.advance_to(Time::ZERO);
        let mut play = Play { library: &recording.library, timeline, last_send: None };
        play.submit(&json!({ "do": "producer", "name": APPENDER }))?;
        Ok(play)
    }

    pub fn audit(&self) -> &Audit {
        self.timeline.observer()
    }

    pub fn perform(&mut self, step: &Step) -> Result<(), String> {
        match step {
            Step::CreateTopic { topic, assignment } => {
                let assignment = Vec::from_iter(assignment.values());
                self.submit(&json!({ "do": "create_topic", "topic": topic, "assignment": assignment }))?;
                self.pass(SETTLING);
            }
            Step::HoldFetches { broker } => self.act(Command::HoldFetches { broker: *broker })?,
            Step::ReleaseFetches { broker } => self.act(Command::ReleaseFetches { broker: *broker })?,
            Step::KillBroker { broker } => self.act(Command::KillBroker { broker: *broker })?,
            Step::DropResponse { p } => self.act(Command::DropResponse { producer: p.to_string() })?,
            Step::SleepMs { ms } => self.pass(Duration::from_millis(*ms)),
            Step::AwaitLeader { broker } => self.run_until(&|play| play.leader() == Some(*broker))?,
            Step::AwaitReplicated | Step::AwaitOthers | Step::AwaitAppend => self.pass(SETTLING),
            Step::StartProducer => {
                self.submit(&json!({ "do": "producer", "name": NAME, "client": self.library }))?;
            }
            Step::Send { value } => self.last_send = Some(self.send(NAME, value)?),
            Step::AwaitResult { result } => self.await_result(result)?,
            Step::Append { values } => self.append(values)?,
            Step::StartConsumer { stores_offsets } => self.start_consumer(*stores_offsets == Some(true))?,
            Step::Process { append, work_ms, until } => {
                let count = 1 + append.iter().position(|value| value == until).ok_or("until must be in append")?;
                self.act(Command::SetProcessing { consumer: NAME.into(), time: Duration::from_millis(*work_ms) })?;
                self.append(append)?;
                self.pass(Duration::from_millis(work_ms * count as u64));
            }
            Step::AwaitCommit { offset } => self.run_until(&|play| play.committed() == Some(*offset))?,
            Step::KillConsumer { after_ms } => {
                self.pass(Duration::from_millis(*after_ms));
                self.act(Command::Crash { client: NAME.into() })?;
            }
            Step::AwaitEmptyGroup { committed } => {
                // This wait is longer than the session timeout of every library.
                self.pass(WAIT_MAX);
                compare("committed", &Some(*committed), &self.committed())?;
            }
        }
        Ok(())
    }

    /// Waits for the latest send, and checks that it succeeds or fails as recorded. The exact error is not compared,
    /// because errors differ between libraries.
    fn await_result(&mut self, recorded: &str) -> Result<(), String> {
        let send = self.last_send.ok_or("nothing has been sent")?;
        self.run_until(&|play| play.timeline.outcome(send).is_some())?;
        match self.timeline.outcome(send).and_then(|outcome| outcome.error) {
            None => compare("result", &recorded, &"ok"),
            Some(_) if recorded.starts_with("failed") => Ok(()),
            Some(error) => Err(format!("result expected {recorded:?}, got {error}")),
        }
    }

    fn start_consumer(&mut self, stores_offsets: bool) -> Result<(), String> {
        let mut configs = BTreeMap::from([("group.id", NAME)]);
        if stores_offsets {
            configs.extend([("enable.auto.offset.store", "false"), ("app.offset.store", "after")]);
        }
        let client = self.library;
        self.submit(
            &json!({ "do": "consumer", "name": NAME, "client": client, "subscribe": [NAME], "configs": configs }),
        )?;
        self.pass(SETTLING);
        Ok(())
    }

    /// Writes the values as one batch, and runs the simulation until the batch is acknowledged.
    fn append(&mut self, values: &[String]) -> Result<(), String> {
        for value in values {
            self.send(APPENDER, value)?;
        }
        let flush = self.submit(&json!({ "do": "flush", "producer": APPENDER }))?;
        while self.timeline.outcome(flush).is_none() && self.timeline.step_entry() {}
        Ok(())
    }

    fn send(&mut self, producer: &str, value: &str) -> Result<u64, String> {
        self.submit(&json!({ "do": "send", "producer": producer, "topic": NAME, "value": value }))
    }

    fn leader(&self) -> Option<u32> {
        self.timeline.snapshot(0).topics.iter().find(|topic| !topic.is_internal)?.partitions.first()?.leader
    }

    fn committed(&self) -> Option<u64> {
        Some(self.timeline.snapshot(0).group_offsets.first()?.committed.first()?.1)
    }

    /// Submits a command in JSON form, in which optional fields can be omitted. Returns the command's number.
    fn submit(&mut self, command: &Value) -> Result<u64, String> {
        let command = <Command as Deserialize>::deserialize(command).map_err(|error| error.to_string())?;
        self.timeline.submit(command).map_err(|error| error.to_string())
    }

    fn act(&mut self, command: Command) -> Result<(), String> {
        self.timeline.submit(command).map(drop).map_err(|error| error.to_string())
    }

    fn pass(&mut self, time: Duration) {
        self.timeline.advance_to(self.timeline.now() + time);
    }

    fn run_until(&mut self, holds: &dyn Fn(&Play<'_>) -> bool) -> Result<(), String> {
        let deadline = self.timeline.now() + WAIT_MAX;
        while !holds(self) {
            if self.timeline.now() > deadline {
                return Err(format!("it did not happen within {WAIT_MAX}"));
            }
            self.pass(CHECK_INTERVAL);
        }
        Ok(())
    }
}
