//! The state of one replay, and the dispatch of its verbs.
//!
//! Each sibling module implements one kind of verb.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use engine::event::TopicPartition;
use engine::snapshot::{PartitionSnapshot, Snapshot};
use engine::{Command, Duration, Outcome, Status, Time, Timeline};
use serde_json::{Value, json};

use super::compare::{Names, same};
use super::races::Races;
use super::sends::Pending;
use super::unrecorded::Unrecorded;
use super::{at_step, setup};

/// Longer than any call should take: clients time out within two minutes by default, plus a minute for metadata.
const CALL_WAIT_MAX: Duration = Duration::from_secs(300);

/// A real call that waits for the broker takes time, so no two of them give their records the same timestamp.
const CALL_TIME: Duration = Duration::from_millis(1);

/// A case that is being replayed.
pub(super) struct Replay {
    pub timeline: Timeline,
    pub names: Names,
    /// Topics whose replicas the controller placed at random: which brokers they are is not compared.
    pub placed: BTreeSet<String>,
    /// Sends whose Futures are checked later.
    pub pending: Vec<Pending>,
    /// The sender of raw requests with each producer id, named by the step that first obtained the id.
    pub writers: BTreeMap<String, String>,
    /// The producer whose record failed in the step before, and in this one.
    pub failed_before: Option<String>,
    pub failed: Option<String>,
    /// Leaders before the last fault, by partition.
    pub leaders: BTreeMap<String, Option<u32>>,
    /// The delay before the next observation of the cluster.
    pub settles_in: Duration,
    /// Transactional ids that were known before some fault.
    pub ids: BTreeSet<String>,
    /// Many records were sent at once without linger, so batch boundaries depend on timing.
    pub batches_vary: bool,
    /// Keyless records went to random partitions.
    pub partitions_vary: bool,
    /// How many records more than in the recording a partition holds, where the count depends on timing.
    pub surplus: BTreeMap<String, i64>,
    /// Topics that a producer has failed to find.
    pub missed: BTreeSet<String>,
    pub unrecorded: Unrecorded,
    pub races: Rc<Races>,
    /// Brokers whose fetches are held, so that they lag.
    pub lagging: Vec<u32>,
    /// Brokers whose fetches a step holds.
    pub held: BTreeSet<u32>,
}

impl Replay {
    pub fn new(case: &Value, races: Rc<Races>) -> Result<Replay, String> {
        Replay::with_seed(case, races, 0)
    }

    pub fn with_seed(case: &Value, races: Rc<Races>, seed: u64) -> Result<Replay, String> {
        let unrecorded = Unrecorded::of(case);
        let timeline = setup::timeline(case, seed)?;
        let mut replay = Replay {
            timeline,
            names: Names::default(),
            placed: BTreeSet::new(),
            pending: Vec::new(),
            writers: BTreeMap::new(),
            failed_before: None,
            failed: None,
            leaders: BTreeMap::new(),
            settles_in: Duration::ZERO,
            ids: BTreeSet::new(),
            batches_vary: false,
            partitions_vary: false,
            surplus: BTreeMap::new(),
            missed: BTreeSet::new(),
            unrecorded,
            races,
            lagging: Vec::new(),
            held: BTreeSet::new(),
        };
        for command in replay.unrecorded.before_the_first_step() {
            replay.act(command)?;
        }
        Ok(replay)
    }

    pub fn step(&mut self, number: usize, verb: &str, step: &Value) -> Result<(), String> {
        self.wait_for_start(step);
        if let Some(topic) = self.unrecorded.deleted_before(number)
            && self.topic_exists(topic)
        {
            self.act(Command::DeleteTopic { topic: topic.to_owned() })?;
        }
        self.failed_before = self.failed.take();
        if matches!(verb, "send" | "commit_transaction" | "abort_transaction") {
            self.pass(CALL_TIME);
        }
        self.lag_followers(verb, step)?;
        self.run_verb(number, verb, step)?;
        self.remember_writer(step);
        Ok(())
    }

    /// A step with `at_ms` begins no earlier than it did on Kafka.
    pub fn wait_for_start(&mut self, step: &Value) {
        let start = step["at_ms"].as_u64().map(|millis| setup::FIRST_STEP + Duration::from_millis(millis));
        if let Some(start) = start.filter(|start| *start > self.timeline.now()) {
            self.timeline.advance_to(start);
        }
    }

    fn remember_writer(&mut self, step: &Value) {
        let Some(writer) = step["p"].as_str() else { return };
        for pid in [&step["saw"]["pid"], &step["saw"]["client"]["pid"]] {
            if let Some(pid) = pid.as_str() {
                self.writers.entry(pid.to_owned()).or_insert_with(|| writer.to_owned());
            }
        }
    }

    fn run_verb(&mut self, number: usize, verb: &str, step: &Value) -> Result<(), String> {
        let saw = &step["saw"];
        match verb {
            "note" => Ok(()),
            "cli" => self.cli(step),
            "create_topic" | "delete_topic" | "create_partitions" | "alter_topic_config" | "delete_records"
            | "move_leadership" | "topic_id_changes" | "partition_count" | "describe_partition"
            | "describe_producers" => self.admin(verb, step),
            "producer" => self.producer(step),
            "send" | "send_bytes" => self.send(step),
            "send_async" => self.send_async(number, step),
            "send_many" | "send_burst" => self.send_together(verb, step),
            "send_keyless" => self.send_keyless(step),
            "send_until_refused" => self.send_until_refused(step),
            "new_producer_record" => self.new_producer_record(step),
            "partitions_for" => self.partitions_for(step),
            "elapsed" => self.elapsed(step),
            "send_with_timestamp" => self.send_with_timestamp(step),
            "init_transactions"
            | "begin_transaction"
            | "commit_transaction"
            | "abort_transaction"
            | "send_offsets_to_transaction"
            | "flush"
            | "close" => self.producer_call(verb, step),
            "raw_init_producer_id"
            | "raw_init_producer_id_repeated"
            | "raw_add_partitions_to_txn"
            | "raw_end_txn"
            | "raw_produce" => self.raw_request(verb, step),
            "init_transactions_and_find_record" => self.find_records(number, step),
            "describe_transaction" => self.describe_transaction(step),
            "group_offsets" => self.group_offsets(step),
            "await_complete" => self.await_complete(step),
            "await_complete_with_new_coordinator" => self.await_complete_with_new_coordinator(step),
            "dump_transaction_log" => self.dump_transaction_log(step),
            "fetch" => self.fetch(number, step),
            "observe" => self.observe(step),
            "log" | "log_on_each_replica" => self.show_log(verb, step),
            "segments" | "list_partition_directory" | "dump_log" | "leader_epoch_checkpoint" | "replica_offsets" => {
                self.show_disk(verb, step)
            }
            "pause_broker" | "resume_broker" | "kill_broker" | "stop_broker" | "start_broker" => self.fault(verb, step),
            "cut_from_controller" | "reconnect_to_controller" | "drop_response" => self.network_fault(verb, step),
            "hold_fetches" | "release_fetches" => self.hold_fetches(verb, step),
            "cut_link" | "heal_link" => self.cut_client(verb, step),
            "await_replicated" => self.await_replicated(),
            "sleep_ms" => self.sleep(step),
            "await" | "await_isr" => self.await_condition(verb, step),
            "await_brokers" => self.await_brokers(step),
            "await_reassignment_done" => self.await_reassignment_done(),
            "wait_until_unchanged" => {
                self.wait_until_unchanged(step)?;
                self.compare("saw", saw, &json!({ "ok": true }))
            }
            _ => Err("the runner does not know this verb yet".into()),
        }
    }

    /// Compares the results of the pending Futures.
    pub fn settle(&mut self) -> Result<(), String> {
        for Pending { step, command, saw, .. } in std::mem::take(&mut self.pending) {
            let outcome = self.finish(command).map_err(|difference| at_step(step, "send_async", &difference))?;
            let got = self.sent(&outcome, &saw);
            self.compare("saw", &saw, &got).map_err(|difference| at_step(step, "send_async", &difference))?;
        }
        Ok(())
    }

    /// Compares only the fields in `expected`. The recorder did not observe the others.
    pub fn compare(&mut self, path: &str, expected: &Value, got: &Value) -> Result<(), String> {
        same(&mut self.names, path, expected, got)
    }

    /// Submits a command and advances simulated time until it completes.
    pub fn act(&mut self, command: Command) -> Result<Outcome, String> {
        let outcome = self.timeline.act(command).map_err(|error| error.to_string())?;
        self.finish(outcome.command)
    }

    /// Runs until a command is finished.
    pub fn finish(&mut self, command: u64) -> Result<Outcome, String> {
        let deadline = self.timeline.now() + CALL_WAIT_MAX;
        loop {
            match self.timeline.outcome(command) {
                Some(outcome) if outcome.status != Status::Pending => return Ok(outcome),
                _ => {}
            }
            if !self.next_entry(deadline) {
                return Err(format!("no answer within {} s of simulated time", CALL_WAIT_MAX.0 / 1_000_000));
            }
        }
    }

    /// Takes the next entry of the queue; false if there is none up to `limit`.
    pub fn next_entry(&mut self, limit: Time) -> bool {
        self.timeline.peek().is_some_and(|next| next.time <= limit) && self.timeline.step_entry()
    }

    /// Processes the rest of the current instant. Work that is instantaneous here had finished in the real cluster by
    /// the time it was observed.
    pub fn settle_instant(&mut self) {
        let settles_in = std::mem::take(&mut self.settles_in);
        self.pass(settles_in);
        let now = self.timeline.now();
        while self.next_entry(now) {}
    }

    pub fn snapshot(&self) -> Snapshot {
        self.timeline.snapshot(0)
    }

    pub fn topic_exists(&self, topic: &str) -> bool {
        self.snapshot().topics.iter().any(|found| *found.name == *topic)
    }

    /// A partition as the controller has it.
    pub fn partition(&self, name: &str) -> Result<PartitionSnapshot, String> {
        let (topic, number) = partition_name(name)?;
        let snapshot = self.snapshot();
        let found = snapshot.topics.into_iter().find(|found| *found.name == *topic);
        let partition = found.and_then(|found| found.partitions.into_iter().nth(number as usize));
        partition.ok_or_else(|| format!("there is no partition {name}"))
    }

    /// The leaders of all partitions, by partition.
    pub fn all_leaders(&self) -> BTreeMap<String, Option<u32>> {
        let snapshot = self.snapshot();
        let partitions = snapshot.topics.iter().flat_map(|topic| {
            topic.partitions.iter().map(|found| (format!("{}-{}", topic.name, found.partition), found.leader))
        });
        partitions.collect()
    }
}

/// `t-0` as topic and number.
pub(super) fn partition_name(name: &str) -> Result<(&str, u32), String> {
    TopicPartition::split(name).ok_or_else(|| format!("{name:?} is no partition"))
}

/// The partitions that a step lists.
pub(super) fn listed(step: &Value) -> impl Iterator<Item = &str> {
    step["partitions"].as_array().into_iter().flatten().chain([&step["partition"]]).filter_map(Value::as_str)
}

/// A text argument of a step.
pub(super) fn text<'a>(step: &'a Value, field: &str) -> Result<&'a str, String> {
    step[field].as_str().ok_or_else(|| format!("{field} must be a text"))
}

/// A number argument of a step.
pub(super) fn number<N: TryFrom<i64>>(step: &Value, field: &str) -> Result<N, String> {
    let found = step[field].as_i64().and_then(|number| N::try_from(number).ok());
    found.ok_or_else(|| format!("{field} must be a number"))
}
