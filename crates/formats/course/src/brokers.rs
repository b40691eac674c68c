//! How many brokers a scenario needs, which is the default for a file that names none. `own::brokers` adds steps.

use std::collections::{BTreeMap, BTreeSet};

use engine::command::RawRequest;
use engine::limits::BROKERS_MAX;
use engine::scenario::Cluster;
use engine::scenario::ConsumerSpec;
use engine::topic_names::{CONSUMER_OFFSETS, INTERNAL_TOPICS, SHARE_GROUP_STATE, TRANSACTION_STATE};
use engine::{Command, Scenario, brokers_needed};
use serde_json::Value;

const GROUP_ID: &str = "group.id";
pub(crate) const TRANSACTIONAL_ID: &str = "transactional.id";

/// Whether the tree of a scenario says which brokers it has.
pub(crate) fn are_given(scenario: &Value) -> bool {
    scenario.get("cluster").is_some_and(|cluster| cluster.get("brokers").is_some())
}

/// What a scenario and its steps ask of the cluster.
#[derive(Default)]
pub(crate) struct Needs {
    /// The largest replication factor, or the highest broker id that replicas are assigned to.
    replicas: u32,
    /// A topic has the cluster's `default.replication.factor`.
    has_default_topic: bool,
    /// The internal topics whose coordinators are used.
    pub used: BTreeSet<&'static str>,
    /// The internal topics that the file creates itself, with replicas of its own choice.
    pub created: BTreeSet<&'static str>,
}

impl Needs {
    pub fn new(scenario: &Scenario) -> Needs {
        let mut needs = Needs::default();
        for topic in &scenario.topics {
            needs.assignment(topic.assignment.as_deref());
            needs.replicas(topic.replication_factor);
            let is_placed = topic.assignment.is_some() || topic.replication_factor.is_some();
            match internal(&topic.name) {
                Some(topic) if is_placed => needs.created.extend([topic]),
                Some(topic) => needs.used.extend([topic]),
                None => needs.has_default_topic |= !is_placed,
            }
        }
        needs.replicas(scenario.cluster.coordinators.values().copied());
        scenario.producers.iter().for_each(|producer| needs.producer(&producer.configs));
        scenario.consumers.iter().for_each(|consumer| needs.consumer(consumer));
        if !scenario.share_consumers.is_empty() {
            needs.share_group();
        }
        for scripted in &scenario.script {
            needs.command(&scripted.command);
            needs.assigned_by(&scripted.command);
        }
        needs
    }

    pub fn brokers(&self, cluster: &Cluster) -> u32 {
        let default = cluster.configs.get("default.replication.factor").filter(|_| self.has_default_topic);
        let internal = self.created_on_demand().map(|topic| brokers_needed(topic, cluster));
        internal
            .chain(default.and_then(|factor| factor.trim().parse().ok()))
            .fold(self.replicas, u32::max)
            .clamp(1, BROKERS_MAX)
    }

    pub fn created_on_demand(&self) -> impl Iterator<Item = &'static str> {
        self.used.difference(&self.created).copied()
    }

    /// A number that no cluster can satisfy is left for the engine to refuse.
    pub fn replicas(&mut self, numbers: impl IntoIterator<Item = u32>) {
        self.replicas = numbers.into_iter().filter(|number| *number <= BROKERS_MAX).fold(self.replicas, u32::max);
    }

    fn assignment(&mut self, assignment: Option<&[Vec<u32>]>) {
        self.replicas(assignment.into_iter().flatten().flatten().copied());
    }

    pub fn producer(&mut self, configs: &BTreeMap<String, String>) {
        self.used.extend(configs.contains_key(TRANSACTIONAL_ID).then_some(TRANSACTION_STATE));
    }

    pub fn consumer(&mut self, spec: &ConsumerSpec) {
        self.used.extend(spec.configs.contains_key(GROUP_ID).then_some(CONSUMER_OFFSETS));
        self.used.extend(spec.application.is_transactional().then_some(TRANSACTION_STATE));
    }

    pub fn share_group(&mut self) {
        self.used.extend([CONSUMER_OFFSETS, SHARE_GROUP_STATE]);
    }

    /// The brokers that a command assigns replicas to.
    pub fn assigned_by(&mut self, command: &Command) {
        match command {
            Command::CreateTopic { assignment, .. } | Command::CreatePartitions { assignment, .. } => {
                self.assignment(assignment.as_deref());
            }
            Command::Reassign { partitions, .. } => {
                self.replicas(partitions.iter().flat_map(|partition| &partition.replicas).copied());
            }
            _ => {}
        }
    }

    /// The internal topics that a command uses or creates.
    pub fn command(&mut self, command: &Command) {
        match command {
            Command::CreateTopic { topic, .. } => self.created.extend(internal(topic)),
            Command::Producer(spec) => self.producer(&spec.configs),
            Command::Consumer(spec) => self.consumer(spec),
            Command::ShareConsumer(_)
            | Command::AlterShareGroupOffsets { .. }
            | Command::DeleteShareGroupOffsets { .. } => self.share_group(),
            Command::SendOffsetsToTransaction { .. }
            | Command::AlterConsumerGroupOffsets { .. }
            | Command::DeleteConsumerGroupOffsets { .. }
            | Command::DeleteConsumerGroup { .. }
            | Command::RemoveMembers { .. } => self.used.extend([CONSUMER_OFFSETS]),
            Command::Request(
                RawRequest::InitProducerId { transactional_id: Some(_), .. }
                | RawRequest::Produce { transactional_id: Some(_), .. }
                | RawRequest::AddPartitionsToTxn { .. }
                | RawRequest::EndTxn { .. },
            ) => self.used.extend([TRANSACTION_STATE]),
            _ => {}
        }
    }
}

pub(crate) fn internal(topic: &str) -> Option<&'static str> {
    INTERNAL_TOPICS.into_iter().find(|name| *name == topic)
}
