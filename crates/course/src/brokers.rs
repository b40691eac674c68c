//! How many brokers a file needs: the default for one that names none, and what is missing in one that names too few.

use std::collections::{BTreeMap, BTreeSet};

use engine::command::RawRequest;
use engine::limits::BROKERS_MAX;
use engine::scenario::{Brokers, Cluster};
use engine::topic_names::{CONSUMER_OFFSETS, INTERNAL_TOPICS, SHARE_GROUP_STATE, TRANSACTION_STATE};
use engine::{Command, InputError, Scenario, brokers_needed, pipeline, replication_config};
use serde_json::Value;

use crate::condition::Condition;
use crate::lesson::{Act, Step};
use crate::settings::Settings;

const GROUP_ID: &str = "group.id";
const TRANSACTIONAL_ID: &str = "transactional.id";
/// How an error and the terminal say that there is no coordinator, in lower case.
const NO_COORDINATOR: [&str; 2] = ["coordinator_not_available", "no group coordinator"];

/// Whether the tree of a scenario says which brokers it has.
pub(crate) fn are_given(scenario: &Value) -> bool {
    scenario.get("cluster").is_some_and(|cluster| cluster.get("brokers").is_some())
}

/// Gives a scenario as many brokers as it needs with any of its choices, and in any of the acts that play it.
pub(crate) fn add_brokers(scenario: &mut Scenario, acts: &[Act]) {
    let mut count = 1;
    let mut fit = |settings: &Settings, steps: &[Step]| {
        let mut needs = Needs::new(scenario, steps);
        let mut cluster = scenario.cluster.clone();
        let changes = steps.iter().filter(|step| expected_texts(step).is_empty());
        for settings in [settings].into_iter().chain(changes.filter_map(|step| step.action.as_ref()?.settings.as_ref()))
        {
            needs.settings(settings);
            cluster.configs.extend(settings.cluster_configs.clone());
            count = needs.brokers(&cluster).max(count);
        }
    };
    let acts: Vec<&Act> = acts.iter().filter(|act| act.scenario == scenario.name).collect();
    if acts.is_empty() {
        fit(&Settings::default(), &[]);
    }
    acts.iter().for_each(|act| fit(&act.settings, &act.steps));
    scenario.cluster.brokers = Brokers::Count(count.min(BROKERS_MAX));
}

/// One error for each internal topic that a scenario or these steps need, and that its brokers are too few to create.
pub fn missing_coordinators(scenario: &Scenario, steps: &[Step]) -> Vec<InputError> {
    let count = match &scenario.cluster.brokers {
        Brokers::Count(count) => *count,
        Brokers::List(brokers) => brokers.len() as u32,
    };
    let explain = |topic: &str| {
        let needed = Some(brokers_needed(topic, &scenario.cluster)).filter(|needed| *needed > count)?;
        let users = match topic {
            TRANSACTION_STATE => "Transactions",
            SHARE_GROUP_STATE => "Share partitions",
            _ => "Groups",
        };
        let message =
            format!("{users} get no coordinator: {topic} needs {needed} brokers and the cluster has {count}.");
        let config = replication_config(topic);
        let hint = format!("Set cluster.brokers = {needed}, or set \"{config}\" = {count} in cluster.configs.");
        Some(InputError::new("scenario.no_coordinator", message).hint(hint))
    };
    Needs::new(scenario, steps).created_on_demand().filter_map(explain).collect()
}

/// What a scenario and its steps ask of the cluster.
#[derive(Default)]
struct Needs {
    /// The largest replication factor, or the highest broker id that replicas are assigned to.
    replicas: u32,
    /// A topic has the cluster's `default.replication.factor`.
    has_default_topic: bool,
    /// The internal topics whose coordinators are used.
    used: BTreeSet<&'static str>,
    /// The internal topics that the file creates itself, with replicas of its own choice.
    created: BTreeSet<&'static str>,
}

impl Needs {
    fn new(scenario: &Scenario, steps: &[Step]) -> Needs {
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
        scenario.consumers.iter().for_each(|consumer| needs.consumer(&consumer.configs));
        if !scenario.share_consumers.is_empty() {
            needs.share_group();
        }
        for scripted in &scenario.script {
            needs.command(&scripted.command);
            needs.assigned_by(&scripted.command);
        }
        steps.iter().for_each(|step| needs.step(step));
        let shows_none = |text: &str| NO_COORDINATOR.iter().any(|words| text.to_ascii_lowercase().contains(words));
        if steps.iter().flat_map(expected_texts).any(shows_none) {
            needs.used.clear();
        }
        needs
    }

    fn brokers(&self, cluster: &Cluster) -> u32 {
        let default = cluster.configs.get("default.replication.factor").filter(|_| self.has_default_topic);
        let internal = self.created_on_demand().map(|topic| brokers_needed(topic, cluster));
        internal.chain(default.and_then(|factor| factor.trim().parse().ok())).fold(self.replicas, u32::max)
    }

    fn created_on_demand(&self) -> impl Iterator<Item = &'static str> {
        self.used.difference(&self.created).copied()
    }

    /// A number that no cluster can satisfy is left for the engine to refuse.
    fn replicas(&mut self, numbers: impl IntoIterator<Item = u32>) {
        self.replicas = numbers.into_iter().filter(|number| *number <= BROKERS_MAX).fold(self.replicas, u32::max);
    }

    fn assignment(&mut self, assignment: Option<&[Vec<u32>]>) {
        self.replicas(assignment.into_iter().flatten().flatten().copied());
    }

    fn producer(&mut self, configs: &BTreeMap<String, String>) {
        self.used.extend(configs.contains_key(TRANSACTIONAL_ID).then_some(TRANSACTION_STATE));
    }

    fn consumer(&mut self, configs: &BTreeMap<String, String>) {
        self.used.extend(configs.contains_key(GROUP_ID).then_some(CONSUMER_OFFSETS));
        self.used.extend(configs.contains_key(pipeline::TRANSACTIONAL_ID_PREFIX).then_some(TRANSACTION_STATE));
    }

    fn share_group(&mut self) {
        self.used.extend([CONSUMER_OFFSETS, SHARE_GROUP_STATE]);
    }

    fn settings(&mut self, settings: &Settings) {
        self.replicas(settings.replication_factor);
        self.producer(&settings.producer_configs);
        self.consumer(&settings.consumer_configs);
    }

    fn step(&mut self, step: &Step) {
        let Some(offer) = &step.action else { return };
        offer.commands.iter().for_each(|command| self.command(command));
        let text = offer.console.as_deref().unwrap_or_default().replace("\\\n", " ");
        text.split(['\n', ';', '|', '&']).for_each(|line| self.terminal_line(line));
        // A step that expects an error may ask for too many replicas on purpose.
        if !expected_texts(step).is_empty() {
            return;
        }
        for command in &offer.commands {
            self.assigned_by(command);
            if let Command::CreateTopic { replication_factor: Some(factor), .. } = command {
                self.replicas(u32::try_from(*factor));
            }
        }
    }

    /// The brokers that a command assigns replicas to.
    fn assigned_by(&mut self, command: &Command) {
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
    fn command(&mut self, command: &Command) {
        match command {
            Command::CreateTopic { topic, .. } => self.created.extend(internal(topic)),
            Command::Producer(spec) => self.producer(&spec.configs),
            Command::Consumer(spec) => self.consumer(&spec.configs),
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

    /// The internal topics that a tool uses. The terminal is loaded later, so this goes by the words of the line.
    fn terminal_line(&mut self, line: &str) {
        let words: Vec<&str> = line.split([' ', '\t', '\r', '=', '"', '\'']).collect();
        let has = |word: &str| words.contains(&word);
        let runs = |tool: &str| words.iter().any(|word| word.contains(tool));
        if runs("kafka-console-share-consumer") || (runs("kafka-share-groups") && has("--group")) {
            self.share_group();
        }
        let uses_group = (runs("kafka-console-consumer") && !has("--partition"))
            || (runs("kafka-consumer-groups") && has("--group"))
            || runs("kafka-consumer-perf-test")
            || ((runs("kcat") || runs("kafkacat")) && has("-G"));
        self.used.extend(uses_group.then_some(CONSUMER_OFFSETS));
        let uses_transactions =
            [TRANSACTIONAL_ID, "--transactional-id", "--transaction-duration-ms"].into_iter().any(has);
        self.used.extend(uses_transactions.then_some(TRANSACTION_STATE));
        if has("--create") {
            self.created.extend(words.iter().filter_map(|word| internal(word)));
        }
    }
}

fn internal(topic: &str) -> Option<&'static str> {
    INTERNAL_TOPICS.into_iter().find(|name| *name == topic)
}

/// The errors and the terminal output that a step's `done` waits for.
fn expected_texts(step: &Step) -> Vec<&str> {
    let (mut open, mut texts) = (Vec::from_iter(&step.done), Vec::new());
    while let Some(condition) = open.pop() {
        match condition {
            Condition::Failed { contains } | Condition::Refused { contains } | Condition::Printed { contains } => {
                texts.push(contains.as_str());
            }
            Condition::All { of } | Condition::Any { of } => open.extend(of),
            _ => {}
        }
    }
    texts
}
