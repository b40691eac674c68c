//! Makes a small scenario of each flow, and says what it assumes.

mod whole;

use config_keys::names::{
    AUTO_COMMIT, AUTO_STORE, COMMIT_INTERVAL, DEFAULT_FACTOR, GROUP_ID, OFFSETS_PARTITIONS, RESET, RETENTION_SIZE,
    TRANSACTIONAL_ID,
};
use config_keys::{Configured, Key};
use engine::client::libraries::{Library, is_partitioner_only};
use engine::scenario::{BrokerSpec, Brokers, ConsumerSpec, ProducerSpec, ShareConsumerSpec, TopicSpec, Workload};
use engine::scenario::{CommitOrder, Storage};
use engine::topic_names::{CONSUMER_OFFSETS, INTERNAL_TOPICS};
use engine::{Duration, Scenario, Time};

use crate::flows::{FLOWS_MAX, Flow, flows, spread};
use crate::incidents::BYTES_PER_SECOND;
use crate::setup::{Member, Setup};
use crate::timing::{SEND_INTERVAL, Timing};
use crate::{commit_timer, placement};
pub use whole::as_searched;

/// The brokers of a run, unless a replication factor needs more.
pub const BROKERS_MAX: usize = 6;
/// The partitions of a topic in a run.
pub const PARTITIONS_MAX: usize = 2;
/// One for each partition that is kept.
const KEYS: [&str; PARTITIONS_MAX] = ["alice", "bob"];
const MORE_KEYS: [&str; 8] = ["carol", "dave", "erin", "fay", "gus", "hana", "ivan", "judy"];
/// Faults happen between instants, so messages and processing must take time.
const DELAY: Duration = Duration::from_millis(2);
const PROCESSING: Duration = Duration::from_millis(100);
/// The Java consumer also commits while it is idle. More often than this, that is most of the work of a run.
const COMMIT_INTERVAL_MIN_MS: u64 = 1_000;

/// The scenarios to search, and the assumptions behind them. In each, the first producer has the only workload.
pub fn scale(scenario: &Scenario) -> (Vec<Scenario>, Vec<String>) {
    let setup = Setup::new(scenario);
    let (flows, has_alike) = flows(&setup);
    let mut scaler = Scaler::new(&setup, &flows);
    let interval = units::duration(SEND_INTERVAL.0);
    scaler.assume(format!("Runs with faults use a small workload: one record every {interval}, into empty topics."));
    if !scenario.script.is_empty() {
        scaler.assume(
            "Runs with faults start from a healthy cluster. They use the topics, clients and configs that exist \
                 after your commands.",
        );
    }
    if has_alike {
        scaler.assume("If several topics or clients have the same reliability configs, only one of them is simulated.");
    }
    if flows.len() > FLOWS_MAX {
        let count = flows.len();
        scaler.assume(format!("Only {FLOWS_MAX} of the {count} combinations of clients and topics were searched."));
    } else if flows.len() > 1 {
        scaler.assume(format!("The runs are divided among {} combinations of clients and topics.", flows.len()));
    }
    if flows.iter().all(|flow| flow.stages.is_empty()) {
        scaler.assume("There is no consumer group, so no run can skip a record or process one twice.");
    }
    if !flows.iter().any(Flow::has_keys) {
        scaler.assume("Your records have no keys, so their order is not checked.");
    }
    let scenarios = flows.iter().take(FLOWS_MAX).map(|flow| scaler.scenario(flow)).collect();
    (scenarios, scaler.assumptions)
}

/// Forms of a small scenario in which a harmed record is easier to see, the best last. Its neighbors have other keys,
/// and the workload ends soon after the fault, so that it does not scroll out of the picture.
pub fn clearer(small: &Scenario, fault: Time) -> Vec<Scenario> {
    let form = |has_more_keys: bool, is_short: bool| {
        let mut scenario = small.clone();
        let workload = scenario.producers[0].workload.as_mut()?;
        if has_more_keys && !workload.keys.is_empty() {
            workload.keys.extend(MORE_KEYS.map(String::from));
        }
        if is_short {
            workload.count = workload.count.min(Some(fault.0 / SEND_INTERVAL.0 + 3));
        }
        Some(scenario)
    };
    [form(true, false), form(false, true), form(true, true)].into_iter().flatten().collect()
}

struct Scaler<'a> {
    setup: &'a Setup,
    has_groups: bool,
    assumptions: Vec<String>,
}

impl<'a> Scaler<'a> {
    fn new(setup: &'a Setup, flows: &[Flow]) -> Scaler<'a> {
        Scaler { setup, has_groups: flows.iter().any(|flow| !flow.stages.is_empty()), assumptions: Vec::new() }
    }

    fn assume(&mut self, sentence: impl Into<String>) {
        let sentence = sentence.into();
        if !self.assumptions.contains(&sentence) {
            self.assumptions.push(sentence);
        }
    }

    fn scenario(&mut self, flow: &Flow) -> Scenario {
        let mut scenario = self.setup.base.clone();
        if scenario.network.delay == Duration::ZERO {
            scenario.network.delay = DELAY;
            self.assume(format!("A message takes {} to cross the network.", units::duration(DELAY.0)));
        }
        self.add_brokers(&mut scenario);
        for name in flow.topics() {
            if !scenario.topics.iter().any(|topic| topic.name == *name) {
                scenario.topics.push(self.topic(name, brokers(&scenario).len() as u32));
            }
        }
        scenario.producers.push(flow.producer.clone().unwrap_or_else(|| self.producer(&flow.workload.topic)));
        for forwarder in flow.members().filter_map(|member| self.setup.producer(member.forwarder()?)) {
            if !scenario.producers.contains(forwarder) {
                scenario.producers.push(forwarder.clone());
            }
        }
        for stage in &flow.stages {
            let group = stage.members[0].configs().get(GROUP_ID);
            let size = self.setup.members.iter().filter(|it| it.configs().get(GROUP_ID) == group).count();
            if let Some(group) = group.filter(|_| size > stage.members.len()) {
                self.assume(format!("The group {group} runs with {} of its {size} members.", stage.members.len()));
            }
            for member in &stage.members {
                match member {
                    Member::Consumer(spec) => scenario.consumers.push(self.consumer(spec, &stage.topic)),
                    Member::Share(spec) => scenario.share_consumers.push(self.share_consumer(spec, &stage.topic)),
                }
            }
        }
        self.name_libraries(&scenario);
        self.reduce_brokers(&mut scenario);
        self.reduce_internal_topics(&mut scenario);
        scenario.producers[0].workload = Some(workload(flow, &scenario));
        self.keep_one_ephemeral_disk(&mut scenario);
        self.name_byte_rate(&scenario);
        scenario
    }

    /// Any cluster loses records with all its disks. The other brokers keep theirs, as a pod does if only its process
    /// restarts.
    fn keep_one_ephemeral_disk(&mut self, scenario: &mut Scenario) {
        if !has_ephemeral_disk(scenario) {
            return;
        }
        self.assume("One broker with ephemeral storage can lose its disk. Such a run has at most one other fault.");
        let (mut all, weakest) = (brokers(scenario), placement::weakest_disk(scenario));
        for broker in all.iter_mut().filter(|broker| Some(broker.id) != weakest) {
            broker.storage = Some(Storage::Persistent);
        }
        scenario.cluster.brokers = Brokers::List(all);
    }

    fn name_byte_rate(&mut self, scenario: &Scenario) {
        let mut configs = scenario.topics.iter().flat_map(|topic| &topic.configs).chain(&scenario.cluster.configs);
        if !scenario.consumers.is_empty() && configs.any(|(name, it)| name.ends_with(RETENTION_SIZE) && it != "-1") {
            let rate = units::grouped(BYTES_PER_SECOND);
            self.assume(format!(
                "While a group is down, the log grows by {rate} bytes per second, which counts toward \
                 retention.bytes."
            ));
        }
    }

    /// Defaults change between versions, so the report names the ones that ran.
    fn name_libraries(&mut self, scenario: &Scenario) {
        for spec in scenario.producers.iter().filter(|it| it.client != "java" && !is_partitioner_only(&it.client)) {
            self.assume(format!(
                "The producer {} uses the defaults of {}.",
                spec.name,
                Library::of(&spec.client).title()
            ));
        }
        let libraries = scenario.consumers.iter().map(|spec| Library::of_consumer(spec.client.as_deref()));
        for library in libraries.filter(|library| library.id != "java") {
            let (title, style) = (library.title(), library.commit.summary());
            self.assume(format!(
                "A consumer uses the defaults of {title}. With auto-commit, this library commits {style}."
            ));
        }
    }

    fn replicated_topic(&mut self, name: &str, brokers: u32) -> TopicSpec {
        let given = self.setup.topic(name);
        let mut topic = given.cloned().unwrap_or_else(|| TopicSpec { name: name.to_owned(), ..TopicSpec::default() });
        // Pasted client configs say nothing about replicas, and their producers send nothing.
        let is_unused = self.setup.writes.iter().all(|(_, workload)| workload.count == Some(0));
        if topic.replication_factor.is_none() && topic.assignment.is_none() && (given.is_none() || is_unused) {
            let factor = self.setup.number(DEFAULT_FACTOR).unwrap_or(3).clamp(1, brokers);
            self.assume(format!("The topic {name} has a replication factor of {factor}."));
            topic.replication_factor = Some(factor);
        }
        topic
    }

    fn topic(&mut self, name: &str, brokers: u32) -> TopicSpec {
        let mut topic = self.replicated_topic(name, brokers);
        let count = partition_count(&topic);
        if count > KEYS.len() {
            self.assume(format!(
                "The topic {name} is simulated with {} partitions instead of {}.",
                KEYS.len(),
                units::grouped(count)
            ));
            topic.partitions = topic.partitions.map(|_| KEYS.len() as u32);
            if let Some(assignment) = &mut topic.assignment {
                assignment.sort_by_key(|replicas| spread(self.setup, replicas));
                assignment.truncate(KEYS.len());
            }
        }
        topic
    }

    fn producer(&mut self, topic: &str) -> ProducerSpec {
        self.assume(format!("A Java producer with default configs writes to {topic}."));
        let mut name = "producer".to_owned();
        while self.setup.producer(&name).is_some() || self.setup.members.iter().any(|it| it.name() == name) {
            name.push_str("-2");
        }
        ProducerSpec { name, ..ProducerSpec::default() }
    }

    fn processing(&mut self, given: Option<Duration>) -> Duration {
        given.filter(|time| *time > Duration::ZERO).unwrap_or_else(|| {
            self.assume(format!("A consumer takes {} to process a record.", units::duration(PROCESSING.0)));
            PROCESSING
        })
    }

    fn consumer(&mut self, given: &ConsumerSpec, topic: &str) -> ConsumerSpec {
        let mut spec =
            ConsumerSpec { pattern: None, re2j: None, start: None, behind: None, only: Vec::new(), ..given.clone() };
        let (topics, has_group) = (vec![topic.to_owned()], given.configs.contains_key(GROUP_ID));
        (spec.subscribe, spec.assign) =
            if given.assign.is_empty() && has_group { (topics, Vec::new()) } else { (Vec::new(), topics) };
        // Members are told apart by their client ids, which then are their names.
        spec.configs.remove("client.id");
        spec.processing = Some(self.processing(given.processing));
        let is_manual = !given.is_on(Key::AutoCommit);
        let stores_none = given.runs_with(Key::AutoStore, "false") && !given.application.stores_offsets();
        if stores_none && commit_timer::runs_during_work(given) {
            self.assume("If a consumer stores offsets manually, it stores each offset after processing the record.");
            spec.application.store_offsets = Some(true);
        }
        if is_manual && has_group && given.application.commit.is_none() && !given.application.is_pipeline() {
            self.assume("If a consumer commits manually, it commits after it has processed the records of each poll.");
            spec.configs.remove(AUTO_STORE);
            spec.configs.insert(AUTO_COMMIT.to_owned(), "false".to_owned());
            spec.application.commit = Some(CommitOrder::After);
        }
        if let Some(interval) = spec.configs.get_mut(COMMIT_INTERVAL)
            && interval.trim().parse().is_ok_and(|millis: u64| millis < COMMIT_INTERVAL_MIN_MS)
            && !Library::of_consumer(given.client.as_deref()).commit.has_timer()
        {
            *interval = COMMIT_INTERVAL_MIN_MS.to_string();
            self.assume(format!(
                "The simulation uses a slow workload, so it also commits less often: \
                 auto.commit.interval.ms={interval}."
            ));
        }
        if given.runs_with(Key::Reset, "none") || given.runs_with(Key::Reset, "error") {
            self.assume(
                "If a consumer has no reset policy, it is simulated with auto.offset.reset=earliest, because its \
                 group has no committed offsets yet.",
            );
            spec.configs.insert(RESET.to_owned(), "earliest".to_owned());
        }
        spec
    }

    fn share_consumer(&mut self, given: &ShareConsumerSpec, topic: &str) -> ShareConsumerSpec {
        let (subscribe, processing) = (vec![topic.to_owned()], Some(self.processing(given.processing)));
        ShareConsumerSpec { subscribe, processing, is_manual: false, start: None, only: Vec::new(), ..given.clone() }
    }

    /// One `server.properties` often stands for a whole cluster.
    fn add_brokers(&mut self, scenario: &mut Scenario) {
        let all = brokers(scenario);
        let for_groups = self.has_groups.then(|| engine::brokers_needed(CONSUMER_OFFSETS, &scenario.cluster));
        let needed = BROKERS_MAX.min(for_groups.max(self.setup.number(DEFAULT_FACTOR)).unwrap_or(1) as usize);
        if all.len() < needed {
            self.assume(format!(
                "The simulated cluster has {needed} brokers instead of {}, because the replication factors require \
                 that many.",
                all.len()
            ));
            scenario.cluster.brokers = Brokers::List(all);
            crate::brokers::add_brokers(&mut scenario.cluster.brokers, needed as u32);
        }
    }

    /// Keeps the brokers that an assignment names, and then takes from each rack in turn.
    fn reduce_brokers(&mut self, scenario: &mut Scenario) {
        let all = brokers(scenario);
        let assigned: Vec<u32> =
            scenario.topics.iter().flat_map(|it| it.assignment.iter().flatten()).flatten().copied().collect();
        let internal = INTERNAL_TOPICS.map(|topic| engine::brokers_needed(topic, &scenario.cluster));
        let factors = scenario.topics.iter().filter_map(|topic| topic.replication_factor).chain(internal);
        let needed = factors.map(|factor| factor as usize).fold(BROKERS_MAX, usize::max);
        let (mut kept, mut others): (Vec<_>, Vec<_>) = all.iter().cloned().partition(|it| assigned.contains(&it.id));
        others.sort_by_key(|own| all.iter().filter(|it| it.rack == own.rack && it.id < own.id).count());
        others.truncate(needed.saturating_sub(kept.len()));
        kept.extend(others);
        if kept.len() < all.len() {
            self.assume(format!("The simulated cluster has {} brokers instead of {}.", kept.len(), all.len()));
            scenario.cluster.coordinators.retain(|_, id| kept.iter().any(|broker| broker.id == *id));
            scenario.cluster.brokers = Brokers::List(all.into_iter().filter(|it| kept.contains(it)).collect());
        }
    }

    fn reduce_internal_topics(&mut self, scenario: &mut Scenario) {
        let has_shares = !scenario.share_consumers.is_empty();
        for (name, is_used) in [
            (OFFSETS_PARTITIONS, has_shares || !scenario.consumers.is_empty()),
            ("transaction.state.log.num.partitions", crate::timing::has_transactions(scenario)),
            ("share.coordinator.state.topic.num.partitions", has_shares),
        ] {
            if is_used {
                self.assume("Kafka's internal topics have one partition each.");
                scenario.cluster.coordinators.clear();
                scenario.cluster.configs.insert(name.to_owned(), "1".to_owned());
                if let Brokers::List(brokers) = &mut scenario.cluster.brokers {
                    brokers.iter_mut().for_each(|broker| drop(broker.configs.remove(name)));
                }
            }
        }
    }
}

fn brokers(scenario: &Scenario) -> Vec<BrokerSpec> {
    let plain = |id| BrokerSpec { id, ..BrokerSpec::default() };
    match &scenario.cluster.brokers {
        Brokers::Count(count) => (1..=*count).map(plain).collect(),
        Brokers::List(brokers) => brokers.clone(),
    }
}

fn has_ephemeral_disk(scenario: &Scenario) -> bool {
    brokers(scenario).iter().any(|broker| scenario.cluster.is_ephemeral(broker.id))
}

fn partition_count(topic: &TopicSpec) -> usize {
    topic.assignment.as_ref().map_or(topic.partitions.unwrap_or(1) as usize, Vec::len)
}

fn workload(flow: &Flow, scenario: &Scenario) -> Workload {
    let (given, topic) = (&flow.workload, &scenario.topics[0]);
    let (count, partitions) = (Timing::of(scenario).record_count(), partition_count(topic));
    let is_transactional = scenario.producers[0].configs.contains_key(TRANSACTIONAL_ID);
    Workload {
        topic: topic.name.clone(),
        keys: KEYS.iter().take(partitions).filter(|_| flow.has_keys()).map(|key| (*key).to_owned()).collect(),
        values: (1..=count).filter(|_| given.value_size.is_none()).map(|number| format!("#{number}")).collect(),
        value_size: given.value_size,
        compressed_percent: given.compressed_percent,
        // Partitions differ in what they survive if they were placed by hand or one disk is lost, so each gets records.
        partitions: (topic.assignment.is_some() || has_ephemeral_disk(scenario)).then_some(partitions as u32),
        every: Some(SEND_INTERVAL),
        count: Some(count),
        records_per_transaction: is_transactional.then_some(1),
        init_on_fence: is_transactional && given.init_on_fence,
        when_full: given.when_full,
        ..Workload::default()
    }
}
