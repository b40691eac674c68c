//! Overrides that lesson controls and widget attributes apply to a scenario.

#[cfg(feature = "schema")]
mod schema;
mod side;
mod switching;
mod text;

use std::collections::BTreeMap;

use engine::scenario::{ProducerSpec, Workload};
use engine::{Command, Duration, InputError, Scenario};
use moves::variation;

pub use moves::variation::{KafkaVersion, Protocol};
pub use side::Side;
pub use text::NAMES;
pub(crate) use text::is_config;

/// Overrides for a scenario. The default changes nothing. In a file they are a table with the fields [`NAMES`].
///
/// ```
/// let mut settings = course::Settings::default();
/// settings.set("partitions", "6")?;
/// settings.set("keys", "user-1..3")?;
/// assert_eq!(settings.keys.as_deref().map(<[String]>::len), Some(3));
/// let error = settings.set("partitons", "6").expect_err("it is misspelled");
/// assert_eq!(error.hint, "Did you mean \"partitions\"?");
/// # Ok::<(), engine::InputError>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Settings {
    /// `client`: client id of the scenario's first producer.
    pub client: Option<String>,
    /// `client.NAME`: client id of the producer NAME.
    pub clients: BTreeMap<String, String>,
    /// `compare`: the other sides of a comparison.
    pub compare: Option<Side>,
    /// `partitions`: partition count of the first topic.
    pub partitions: Option<u32>,
    /// `partitions.NAME`, `members`, `sizing.*` and the [`moves::variation::SWITCHES`], by name.
    pub variations: BTreeMap<String, String>,
    /// `grow`: the partition count that a lesson's commands grow the first topic to. The scenario is unchanged.
    pub grow: Option<u32>,
    /// `seed`: the scenario's seed.
    pub seed: Option<u64>,
    /// `keys`: the keys that every workload cycles through.
    pub keys: Option<Vec<String>>,
    /// `key`: no key or an empty key instead of the keys.
    pub key: Option<KeyKind>,
    /// `key_encoding`: how keys are serialized.
    pub key_encoding: Option<String>,
    /// `partition`: an explicit partition for every record.
    pub partition: Option<i32>,
    /// `linger`: `linger.ms` of every producer.
    pub linger: Option<Duration>,
    /// `every`: time between two records (or bursts).
    pub every: Option<Duration>,
    /// `skew`: percent of the records that carry the first key.
    pub skew: Option<u32>,
    /// `metadata_age.NAME`: age of a producer's metadata at time 0.
    pub metadata_age: BTreeMap<String, Duration>,
    /// `behind.NAME`: how many records a consumer stays behind.
    pub behind: BTreeMap<String, u64>,
    /// `replication_factor`: replicas of each partition of the first topic.
    pub replication_factor: Option<u32>,
    /// `topic.NAME`: a config of the first topic, such as `topic.min.insync.replicas`.
    pub topic_configs: BTreeMap<String, String>,
    /// `cluster.NAME`: a config of every broker.
    pub cluster_configs: BTreeMap<String, String>,
    /// `producer.NAME`: a config of every producer, as its library names it, such as `producer.acks`.
    pub producer_configs: BTreeMap<String, String>,
    /// `consumer.NAME`: a config of every consumer.
    pub consumer_configs: BTreeMap<String, String>,
    /// `choice.NAME`: the value of one of the scenario's choices.
    pub choices: BTreeMap<String, String>,
    /// `feature.NAME`: a feature level of the cluster, such as `feature.transaction.version`.
    pub features: BTreeMap<String, u16>,
    /// `delay`: the one-way network latency.
    pub delay: Option<Duration>,
    /// `value_size`: the size of every record's value, in bytes.
    pub value_size: Option<u32>,
    /// `records_per_transaction`: how many records a workload writes in each transaction.
    pub records_per_transaction: Option<u32>,
    /// `rate`: bursts per second of every workload.
    pub rate: Option<u32>,
    /// `reload`: how long a group member takes to load its state for each newly assigned partition.
    pub reload: Option<Duration>,
    /// `processing`: how long a consumer works on each record.
    pub processing: Option<Duration>,
    /// `batch_time`: how long the brokers take for one batch.
    pub batch_time: Option<Duration>,
}

/// What a record carries as its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyKind {
    /// The keys of the scenario.
    Keyed,
    /// No key.
    Null,
    /// A key of 0 bytes.
    Empty,
}

impl Settings {
    /// Merges two sets of settings. Those in `over` take precedence.
    #[must_use]
    pub fn with(&self, over: &Settings) -> Settings {
        let mut result = self.clone();
        macro_rules! lay {
            ($($field:ident),*) => {$( if over.$field.is_some() { result.$field.clone_from(&over.$field); } )*};
        }
        lay!(client, compare, partitions, grow, seed, keys, key, key_encoding, partition, linger, every, skew);
        lay!(replication_factor, delay, value_size, records_per_transaction, rate, batch_time, reload, processing);
        result.choices.extend(over.choices.clone());
        result.variations.extend(over.variations.clone());
        result.features.extend(over.features.clone());
        result.topic_configs.extend(over.topic_configs.clone());
        result.cluster_configs.extend(over.cluster_configs.clone());
        result.producer_configs.extend(over.producer_configs.clone());
        result.consumer_configs.extend(over.consumer_configs.clone());
        result.clients.extend(over.clients.clone());
        result.metadata_age.extend(over.metadata_age.clone());
        result.behind.extend(over.behind.clone());
        result
    }

    /// Applies the settings, except `compare` and `grow`, to a copy of the scenario. A setting without a target, such
    /// as one for an unknown producer, is an error.
    pub fn apply(&self, scenario: &Scenario) -> Result<Scenario, InputError> {
        // Resolve the choices first, so that other settings cannot refer to what they exclude.
        self.apply_to_chosen(self.with_choices(scenario)?.chosen())
    }

    fn with_choices(&self, scenario: &Scenario) -> Result<Scenario, InputError> {
        let mut result = scenario.clone();
        for (name, value) in &self.choices {
            let names: Vec<String> = result.choices.keys().cloned().collect();
            let choice = result.choices.get_mut(name).ok_or_else(|| unknown("choice", "choice", name, &names))?;
            choice.clone_from(value);
        }
        for (name, value) in &self.variations {
            if is_view_input(name) {
                result.choices.insert(name.clone(), value.clone());
            } else {
                variation::choose(&mut result, name, value);
            }
        }
        Ok(result)
    }

    fn apply_to_chosen(&self, mut result: Scenario) -> Result<Scenario, InputError> {
        self.check_names(&result)?;
        if let Some(seed) = self.seed {
            result.seed = seed;
        }
        for (name, age) in &self.metadata_age {
            producer(&mut result, "metadata_age", name)?.metadata_age = Some(*age);
        }
        for (name, behind) in &self.behind {
            let names: Vec<String> = result.consumers.iter().map(|consumer| consumer.name.clone()).collect();
            let consumer = result.consumers.iter_mut().find(|consumer| consumer.name == *name);
            consumer.ok_or_else(|| unknown("behind", "consumer", name, &names))?.behind = Some(*behind);
        }
        if let Some(linger) = self.linger {
            variation::apply(&mut result, "producer.linger.ms", &linger.millis().to_string())?;
        }
        result.cluster.features.extend(self.features.clone());
        if let Some(delay) = self.delay {
            result.network.delay = delay;
        }
        if self.batch_time.is_some() {
            result.cluster.batch_time = self.batch_time;
        }
        for (name, value) in self.in_order(&result) {
            variation::apply(&mut result, &name, &value)?;
        }
        let script = result.script.iter_mut().map(|entry| &mut entry.command);
        let started = script.filter_map(|it| if let Command::Consumer(spec) = it { Some(spec) } else { None });
        for consumer in result.consumers.iter_mut().chain(started) {
            consumer.listener.reload = self.reload.filter(|_| consumer.assign.is_empty()).or(consumer.listener.reload);
            consumer.processing = self.processing.or(consumer.processing);
        }
        for workload in result.producers.iter_mut().filter_map(|producer| producer.workload.as_mut()) {
            self.apply_to_workload(workload);
        }
        Ok(result)
    }

    /// The variations among the settings. Where two conflict, the later one wins.
    fn in_order(&self, scenario: &Scenario) -> Vec<(String, String)> {
        let protocol = self.variations.get("protocol");
        let is_known =
            |config: &str| scenario.producers.iter().any(|spec| variation::has_producer_config(&spec.client, config));
        let entries = self.entries();
        let mut stages: [Vec<(String, String)>; 4] = Default::default();
        for (name, value) in entries.iter().filter(|(name, _)| variation::is_variation(name)) {
            let stage = match name.split_once('.').unwrap_or((name, "")) {
                ("assignor", _) if protocol.is_some_and(|protocol| !variation::works_with(value, protocol)) => continue,
                ("transactions", _) if value == "off" => 0,
                // A change of library disables the configs that only the old one has.
                ("producer", config) if is_known(config) => 1,
                ("client", _) => 2,
                _ => 3,
            };
            stages[stage].push((name.clone(), value.clone()));
        }
        stages.concat()
    }

    /// Checks the producers and topics that settings name.
    fn check_names(&self, scenario: &Scenario) -> Result<(), InputError> {
        let is_missing = |setting: &str, name: &str| {
            name.is_empty() || variation::current(scenario, &format!("{setting}.{name}")).is_none()
        };
        if let Some(name) = self.clients.keys().find(|name| is_missing("client", name)) {
            let mut names: Vec<String> = scenario.producers.iter().map(|producer| producer.name.clone()).collect();
            for group in scenario.consumers.iter().filter_map(|consumer| consumer.configs.get("group.id")) {
                if !names.contains(group) {
                    names.push(group.clone());
                }
            }
            return Err(unknown(
                "client",
                if names.len() > scenario.producers.len() { "producer or group" } else { "producer" },
                name,
                &names,
            ));
        }
        let mut topics = self.variations.keys().filter_map(|name| name.strip_prefix("partitions."));
        if let Some(name) = topics.find(|name| is_missing("partitions", name)) {
            let names: Vec<String> = scenario.topics.iter().map(|topic| topic.name.clone()).collect();
            return Err(unknown("partitions", "topic", name, &names));
        }
        Ok(())
    }

    fn apply_to_workload(&self, workload: &mut Workload) {
        if let Some(keys) = &self.keys {
            workload.keys.clone_from(keys);
            workload.key_pattern = None;
        }
        match self.key {
            None | Some(KeyKind::Keyed) => {}
            Some(KeyKind::Null) => set_keys(workload, Vec::new()),
            Some(KeyKind::Empty) => set_keys(workload, vec![String::new()]),
        }
        if let Some(encoding) = &self.key_encoding {
            workload.key_encoding = Some(encoding.clone());
        }
        if let Some(partition) = self.partition {
            workload.partition = Some(partition);
            workload.partitions = None;
        }
        if let Some(every) = self.every {
            (workload.every, workload.rate) = (Some(every), None);
            workload.rate = None;
        }
        if let Some(skew) = self.skew {
            workload.skew_percent = Some(skew);
        }
        if let Some(rate) = self.rate {
            (workload.rate, workload.every) = (Some(rate), None);
        }
        if self.records_per_transaction.is_some() {
            workload.records_per_transaction = self.records_per_transaction;
        }
        if let Some(size) = self.value_size {
            workload.value_size = Some(size);
            (workload.value, workload.values) = (None, Vec::new());
        }
    }
}

/// Whether only a view reads a setting. It travels with the scenario as a choice, and leaves the run alone.
pub fn is_view_input(name: &str) -> bool {
    name.starts_with("sizing.")
}

/// Replaces the keys without changing how many records there will be: a list without a count ends after one pass.
fn set_keys(workload: &mut Workload, keys: Vec<String>) {
    let listed = workload.keys.len() as u64;
    if workload.count.is_none() && listed > 0 {
        workload.count = Some(listed);
    }
    workload.keys = keys;
    workload.key_pattern = None;
    workload.key_encoding = None;
    workload.skew_percent = None;
}

fn producer<'a>(scenario: &'a mut Scenario, setting: &str, name: &str) -> Result<&'a mut ProducerSpec, InputError> {
    let names: Vec<String> = scenario.producers.iter().map(|producer| producer.name.clone()).collect();
    let producer = scenario.producers.iter_mut().find(|producer| producer.name == name);
    producer.ok_or_else(|| unknown(setting, "producer", name, &names))
}

fn unknown(setting: &str, what: &str, name: &str, names: &[String]) -> InputError {
    InputError::new("settings.unknown_name", format!("There is no {what} \"{name}\" in this scenario."))
        .hint(crate::suggest::hint(name, names.iter().map(String::as_str)))
        .at(format!("{setting}.{name}"))
}
