//! The state of a share group replay: the cluster and its pending calls.
//!
//! The verbs are in `steps.rs`.

use std::collections::{BTreeMap, VecDeque};

use engine::scenario::TopicSpec;
use engine::share::DeliveredRecord;
use engine::{Command, Duration, Outcome, Scenario, Time, Timeline};

use super::Recording;
use crate::strict::{Step, settings};

/// The internal topics of a recording have one replica.
const BROKER: [(&str, &str); 3] = [
    ("offsets.topic.replication.factor", "1"),
    ("share.coordinator.state.topic.min.isr", "1"),
    ("share.coordinator.state.topic.replication.factor", "1"),
];

/// The timeout for a call.
const WAIT_MAX: Duration = Duration::from_secs(120);

/// A recording that is being replayed.
pub(super) struct Play<'a> {
    pub recording: &'a Recording,
    pub timeline: Timeline<()>,
    /// Delivered, and not recorded as polled yet: one delivery may be split over several polls.
    pub surplus: BTreeMap<String, VecDeque<DeliveredRecord>>,
    pub has_producer: bool,
}

impl<'a> Play<'a> {
    pub fn new(recording: &'a Recording, seed: u64) -> Result<Play<'a>, String> {
        let mut scenario = Scenario { seed, ..Scenario::empty(recording.brokers) };
        scenario.cluster.configs = BROKER.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
        scenario.cluster.configs.extend(settings(&recording.configs["broker"]));
        let topic = |(name, partitions): &(String, u32)| TopicSpec {
            name: name.clone(),
            assignment: Some(vec![(1..=recording.brokers).collect(); *partitions as usize]),
            topic_id: recording.topic_ids[name].as_str().map(str::to_owned),
            ..TopicSpec::default()
        };
        scenario.topics = recording.topics.iter().map(topic).collect();
        let timeline = Timeline::new(scenario, ());
        let mut timeline = timeline.map_err(|error| format!("the cluster does not start: {error}"))?;
        timeline.advance_to(Time::ZERO);
        let mut play = Play { recording, timeline, surplus: BTreeMap::new(), has_producer: false };
        let set = settings(&recording.configs["group"]);
        if !set.is_empty() {
            let outcome =
                play.act(Command::AlterGroupConfigs { group: recording.group.clone(), set, delete: Vec::new() });
            if let Some(error) = outcome?.error {
                return Err(format!("configs: {error}"));
            }
        }
        Ok(play)
    }

    /// Advances to the start of a step.
    pub fn await_start(&mut self, step: &Step, delay_ms: u64) {
        let planned = if self.recording.is_measured { Time::from_millis(step.at_ms) } else { self.timeline.now() };
        let start = planned + Duration::from_millis(delay_ms);
        if start > self.timeline.now() {
            self.timeline.advance_to(start);
        }
    }

    /// Runs a command that must succeed.
    pub fn done(&mut self, command: Command) -> Result<(), String> {
        self.act(command)?.error.map_or(Ok(()), |error| Err(error.to_string()))
    }

    /// Submits a command and advances time until it completes.
    pub fn act(&mut self, command: Command) -> Result<Outcome, String> {
        let number = self.timeline.submit(command).map_err(|error| error.to_string())?;
        let until = self.timeline.now() + WAIT_MAX;
        loop {
            if let Some(outcome) = self.timeline.outcome(number) {
                return Ok(outcome.clone());
            }
            let next = self.timeline.peek().filter(|next| next.time <= until);
            if next.is_none() || !self.timeline.step_entry() {
                return Err(format!("no answer within {WAIT_MAX}"));
            }
        }
    }
}
