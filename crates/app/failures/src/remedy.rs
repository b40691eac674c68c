//! The config changes that are worth another search, how to make them, and what they cost.

use engine::application::{COMMIT, OFFSET_STORE, POLL_AHEAD, RESEND};
use engine::pipeline::PRODUCER_PREFIX;
use engine::scenario::{ConsumerSpec, Plan, ProducerSpec};
use engine::{Command, InputError, Scenario};
use moves::variation;
use units::{count, duration, grouped};

use crate::commit_timer;
use crate::configs::{AUTO_STORE, InEffect, has_offset_store, pipeline_producer};
use crate::explorer::Results;
use crate::report::{Change, Kind, Remedy};
use crate::run::Traffic;

/// A variation and its value.
type Edit = (&'static str, &'static str);

const ACKS: Edit = ("producer.acks", "all");
const RETRIES: Edit = ("producer.retries", "2147483647");
const IN_FLIGHT: Edit = ("producer.max.in.flight.requests.per.connection", "5");
const ONE_IN_FLIGHT: Edit = (IN_FLIGHT.0, "1");
const MIN_ISR: Edit = ("topic.min.insync.replicas", "2");
const CLEAN: Edit = ("topic.unclean.leader.election.enable", "false");
const TRANSACTIONS: Edit = ("transactions", "on");
const COMMIT_AFTER: Edit = ("commit", "after");
const COMMIT_BEFORE: Edit = ("commit", "before");
const NO_AUTO_STORE: Edit = ("consumer.enable.auto.offset.store", "false");
const STORE_AFTER: Edit = ("consumer.app.offset.store", "after");
const EARLIEST: Edit = ("consumer.auto.offset.reset", "earliest");
const SMALL_POLLS: Edit = ("consumer.max.poll.records", "1");
const IDEMPOTENCE: Edit = ("producer.enable.idempotence", "true");

/// The sets of changes to try for a kind, the smallest first.
pub fn candidates(kind: Kind, configs: &InEffect) -> Vec<Vec<Change>> {
    // Some libraries are idempotent only with one request in flight.
    let needs_one = configs.producer_libraries().any(|it| it.idempotent_in_flight == 1 && it.in_flight > 1);
    let in_flight = if needs_one { ONE_IN_FLIGHT } else { IN_FLIGHT };
    let idempotent = |more: &[Edit]| [&[ACKS, RETRIES, in_flight, IDEMPOTENCE], more].concat();
    let sets = match kind {
        Kind::Lost => vec![vec![ACKS], vec![CLEAN], vec![ACKS, CLEAN], vec![ACKS, CLEAN, MIN_ISR]],
        Kind::Duplicated => {
            vec![idempotent(&[]), vec![TRANSACTIONS], idempotent(&[TRANSACTIONS]), idempotent(&[TRANSACTIONS, CLEAN])]
        }
        Kind::Reordered => {
            vec![idempotent(&[]), vec![ONE_IN_FLIGHT], vec![COMMIT_AFTER], idempotent(&[COMMIT_AFTER, CLEAN])]
        }
        Kind::Skipped => {
            vec![
                vec![NO_AUTO_STORE, STORE_AFTER],
                vec![COMMIT_AFTER],
                vec![EARLIEST],
                vec![CLEAN],
                vec![COMMIT_AFTER, EARLIEST, ACKS, CLEAN],
            ]
        }
        Kind::Reprocessed => vec![vec![TRANSACTIONS], vec![COMMIT_BEFORE], vec![COMMIT_BEFORE, SMALL_POLLS, CLEAN]],
        // Three faults can take down three replicas, so writes go on only if acknowledged records are given up.
        Kind::Unavailable => Vec::new(),
    };
    let mut candidates = Vec::new();
    for set in sets {
        let changes: Vec<Change> = set.into_iter().filter_map(|edit| change(edit, configs)).collect();
        if !changes.is_empty() && !candidates.contains(&changes) {
            candidates.push(changes);
        }
    }
    candidates
}

/// `None` if the setup does not need it, or its libraries lack it.
fn change(edit @ (name, value): Edit, configs: &InEffect) -> Option<Change> {
    let config = name.split_once('.').map_or(name, |(_, config)| config);
    if name.starts_with("producer.") && !configs.producer_libraries().any(|it| it.has_producer_config(config)) {
        return None;
    }
    let mut values = configs.values(config);
    let has = |name, value| configs.values(name).any(|own| own == value);
    let polls_ahead = configs.values(POLL_AHEAD).next().is_some();
    let is_needed = match edit {
        RETRIES if has(RESEND, "true") => values.any(|own| own != value),
        STORE_AFTER => has(AUTO_STORE, "true") || polls_ahead && has("enable.auto.commit", "true"),
        RETRIES => values.any(|own| own == "0"),
        IN_FLIGHT => values.any(|own| own.parse().is_ok_and(|count: u32| count > 5)),
        MIN_ISR => values.any(|own| own == "1"),
        COMMIT_AFTER => has("enable.auto.commit", "true") || has(COMMIT, "before"),
        COMMIT_BEFORE => has("enable.auto.commit", "true") || has(COMMIT, "after"),
        ONE_IN_FLIGHT | EARLIEST | SMALL_POLLS => true,
        _ => values.any(|own| own != value),
    };
    let text = match name {
        _ if edit == STORE_AFTER && has(AUTO_STORE, "true") => "storing each offset after processing".to_owned(),
        _ if edit == STORE_AFTER => "commits of processed records only (SmallRye: enable.auto.commit=false)".to_owned(),
        "commit" => format!("commitSync() {value} processing"),
        "transactions" => name.to_owned(),
        _ => format!("{config}={value}"),
    };
    is_needed.then(|| Change { text, name: name.to_owned(), value: value.to_owned() })
}

impl Remedy {
    /// A scenario with the changes, in all its topics and clients and in its script.
    ///
    /// # Errors
    /// The scenario is invalid with them.
    pub fn apply(&self, scenario: &Scenario) -> Result<Scenario, InputError> {
        apply(&self.changes, scenario)
    }
}

pub fn apply(changes: &[Change], scenario: &Scenario) -> Result<Scenario, InputError> {
    let mut scenario = scenario.clone();
    for change in changes {
        if let Some(config) = change.name.strip_prefix("topic.") {
            set_of_topics(&mut scenario, config, &change.value);
            continue;
        }
        scenario.producers.iter_mut().for_each(|spec| change_producer(spec, change));
        scenario.consumers.iter_mut().for_each(|spec| change_consumer(spec, change));
        for entry in &mut scenario.script {
            match &mut entry.command {
                Command::Producer(spec) => change_producer(spec, change),
                Command::Consumer(spec) => change_consumer(spec, change),
                _ => {}
            }
        }
    }
    Plan::new(&scenario)?;
    Ok(scenario)
}

fn set_of_topics(scenario: &mut Scenario, config: &str, new: &str) {
    // Topics that the scenario does not declare get the brokers' default.
    let needs_default = scenario.topics.is_empty() || scenario.cluster.configs.contains_key(config);
    let mut all = Vec::from_iter(scenario.topics.iter_mut().map(|topic| &mut topic.configs));
    all.extend(needs_default.then_some(&mut scenario.cluster.configs));
    for entry in &mut scenario.script {
        match &mut entry.command {
            Command::CreateTopic { configs, .. } => all.push(configs),
            Command::AlterConfigs { set, .. } if set.contains_key(config) => all.push(set),
            Command::AlterTopicConfig { name, value, .. } if name == config => *value = Some(new.to_owned()),
            _ => {}
        }
    }
    for configs in all {
        configs.insert(config.to_owned(), new.to_owned());
    }
}

fn change_producer(spec: &mut ProducerSpec, Change { name, value, .. }: &Change) {
    let mut alone =
        Scenario { producers: vec![ProducerSpec { only: Vec::new(), ..spec.clone() }], ..Scenario::empty(1) };
    let fits =
        name.strip_prefix("producer.").is_some_and(|config| variation::has_producer_config(&spec.client, config));
    if fits && variation::apply(&mut alone, name, value).is_ok() {
        spec.configs = alone.producers.remove(0).configs;
    }
}

fn change_consumer(spec: &mut ConsumerSpec, change: &Change) {
    let mut alone =
        Scenario { consumers: vec![ConsumerSpec { only: Vec::new(), ..spec.clone() }], ..Scenario::empty(1) };
    match pipeline_producer(spec) {
        Some(mut producer) if change.name.starts_with("producer.") => {
            producer.configs.remove("transactional.id");
            change_producer(&mut producer, change);
            spec.configs.retain(|name, _| !name.starts_with(PRODUCER_PREFIX));
            spec.configs
                .extend(producer.configs.into_iter().map(|(name, value)| (format!("{PRODUCER_PREFIX}{name}"), value)));
        }
        _ if change.name.ends_with(OFFSET_STORE) && !commit_timer::runs_during_work(spec) => {}
        _ if change.name.ends_with(AUTO_STORE) && !has_offset_store(spec) => {}
        // A transaction commits its own offsets.
        Some(producer) if change.name == "commit" && producer.configs.contains_key("transactional.id") => {}
        _ if variation::apply(&mut alone, &change.name, &change.value).is_ok() => {
            spec.configs = alone.consumers.remove(0).configs;
        }
        _ => {}
    }
}

/// What is worse in the second search than in the first.
pub fn cost(before: &Results, after: &Results) -> String {
    let mut costs = Vec::new();
    for kind in Kind::ALL {
        let faults = |results: &Results| results.findings[kind as usize].as_ref().map(|it| it.faults.len());
        let [old, new] = [before, after].map(|results| results.harmful_runs[kind as usize]);
        let what = kind.title().to_lowercase();
        match (faults(before), faults(after)) {
            (None | Some(1..), Some(0)) => costs.push(format!("It can now {what} without any fault.")),
            (None, Some(now)) => costs.push(format!("{} can now {what}.", count(now, "fault"))),
            (Some(was), Some(now)) if now < was => {
                costs.push(format!("{} can now {what}; it took {was} before.", count(now, "fault")));
            }
            _ if kind == Kind::Unavailable && is_clearly_more(new.into(), u64::from(old) + 2) => {
                costs.push(format!("Writes stopped in {} of the runs, up from {}.", grouped(new), grouped(old)));
            }
            _ => {}
        }
    }
    let per_record = |of: &dyn Fn(&Traffic) -> u64| {
        [before, after].map(|Results { traffic, .. }| {
            traffic.iter().map(of).sum::<u64>() / traffic.iter().map(|it| it.acknowledged).sum::<u64>().max(1)
        })
    };
    let [old, new] = per_record(&|it| it.latency_micros);
    if is_clearly_more(new, old) {
        costs.push(format!("Without faults, an acknowledgement takes {} instead of {}.", duration(new), duration(old)));
    }
    let [old, new] = per_record(&|it| 100 * it.messages);
    if is_clearly_more(new, old) {
        costs.push(format!("It takes {} more requests and responses.", units::percent(new - old, old.max(1), 0)));
    }
    if costs.is_empty() {
        costs.push("These runs showed no cost.".to_owned());
    }
    let left = Vec::from_iter(after.only_by_kafka_bugs().map(|it| it.kind.title().to_lowercase()));
    if !left.is_empty() {
        costs.push(format!("A bug in Kafka 4.3.1 can still {}.", units::list(&left)));
    }
    costs.join(" ")
}

fn is_clearly_more(new: u64, old: u64) -> bool {
    new > old + old / 5
}
