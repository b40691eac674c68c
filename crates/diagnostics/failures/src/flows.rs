//! Divides a setup into flows: a producer, its topic, and the groups that its records pass through.
//!
//! Each flow is searched by itself, so a run costs the same however large the setup is.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use config_keys::names::{
    GROUP_ID, GROUP_PROTOCOL, INSTANCE_ID, RETENTION_SIZE, RETENTION_TIME, SEGMENT_SIZE, SEGMENT_TIME, TRANSACTIONAL_ID,
};
use engine::scenario::{Brokers, ProducerSpec, Workload};
use engine::spelling::Spelled;
use engine::topic_names::{INTERNAL_TOPICS, illegal};

use crate::setup::{Configs, Member, Setup};

/// With more, a default search would leave too few runs for each.
pub const FLOWS_MAX: usize = 24;
/// Members of one group. The third is kept only if its configs differ.
const MEMBERS_MAX: usize = 3;
/// Groups in a chain of pipelines.
const STAGES_MAX: usize = 2;
/// Two topics or clients are alike if they agree on the configs whose names contain these.
const DECISIVE: [&str; 17] = [
    "acks",
    "idempotence",
    "retries",
    "resend",
    "retry.backoff",
    "max.block",
    "in.flight",
    "insync",
    "unclean",
    "cleanup",
    "commit",
    "offset",
    "isolation",
    GROUP_PROTOCOL,
    "timeout",
    "poll",
    "partitioner",
];
/// Of these configs, it only matters whether they are set.
const IDENTIFIERS: [&str; 3] = [TRANSACTIONAL_ID, INSTANCE_ID, engine::spelling::OUTPUT_TOPIC];

/// The members of one group that read one topic.
#[derive(Clone)]
pub struct ConsumerStage {
    pub topic: String,
    pub members: Vec<Member>,
}

#[derive(Clone)]
pub struct Flow {
    /// `None` if the setup has no producer for the topic.
    pub producer: Option<ProducerSpec>,
    /// It has a count of 0 if only the topic is known.
    pub workload: Workload,
    pub stages: Vec<ConsumerStage>,
}

impl Flow {
    fn new(producer: Option<&ProducerSpec>, topic: &str) -> Flow {
        let workload = Workload { topic: topic.to_owned(), count: Some(0), ..Workload::default() };
        Flow { producer: producer.cloned(), workload, stages: Vec::new() }
    }

    pub fn members(&self) -> impl Iterator<Item = &Member> {
        self.stages.iter().flat_map(|stage| &stage.members)
    }

    /// The topics that its records pass through.
    pub fn topics(&self) -> impl Iterator<Item = &String> {
        [&self.workload.topic].into_iter().chain(self.members().filter_map(Member::output))
    }

    pub fn has_keys(&self) -> bool {
        self.workload.count == Some(0) || !self.workload.keys.is_empty() || self.workload.key_pattern.is_some()
    }

    /// What its producer and each of its groups are like.
    fn profiles(&self, setup: &Setup) -> Vec<String> {
        let topic = topic_profile(setup, &self.workload.topic);
        let source = format!("{} {topic} {}", producer_profile(self.producer.as_ref()), self.has_keys());
        let stages = self.stages.iter().map(|stage| {
            let members = stage.members.iter().map(|member| member_profile(setup, member));
            members.chain([topic_profile(setup, &stage.topic), retention_profile(setup, &stage.topic)]).collect()
        });
        stages.chain([source]).collect()
    }
}

/// The flows that differ from each other, at least one, and whether others are like them.
pub fn flows(setup: &Setup) -> (Vec<Flow>, bool) {
    let mut flows = all_flows(setup);
    let (count, mut covered) = (flows.len(), BTreeSet::new());
    flows.retain(|flow| {
        let before = covered.len();
        covered.extend(flow.profiles(setup));
        covered.len() > before
    });
    (flows, covered.len() < count)
}

/// The longest first, and then those with the weakest topics. A client that names no topic meets every one.
pub fn all_flows(setup: &Setup) -> Vec<Flow> {
    let topics = input_topics(setup);
    let mut sources = Vec::new();
    for spec in &setup.producers {
        let before = sources.len();
        for (_, workload) in setup.writes.iter().filter(|(name, it)| *name == spec.name && is_usable(&it.topic)) {
            sources.push(Flow { producer: Some(spec.clone()), workload: workload.clone(), stages: Vec::new() });
        }
        if sources.len() == before && !setup.members.iter().any(|member| member.forwarder() == Some(&spec.name)) {
            sources.extend(topics.iter().map(|topic| Flow::new(Some(spec), topic)));
        }
    }
    let stages = stages(setup, &topics);
    if sources.is_empty() {
        sources.extend(topics.iter().map(|topic| Flow::new(None, topic)));
    }
    let mut flows: Vec<Flow> = stages.iter().map(|stage| flow_to(stage, &stages, &sources, STAGES_MAX)).collect();
    flows.extend(sources);
    flows.sort_by_cached_key(|flow| {
        let last = flow.stages.last().map_or(&flow.workload.topic, |stage| &stage.topic);
        (Reverse(flow.stages.len()), strength(setup, last))
    });
    flows
}

/// The replicas and the retention time that a topic is given.
fn strength(setup: &Setup, name: &str) -> Option<(Option<usize>, u64)> {
    let topic = setup.topic(name)?;
    let assigned = topic.assignment.iter().flatten().map(Vec::len).min();
    let retention = topic.configs.get(RETENTION_TIME).and_then(|millis| millis.trim().parse().ok());
    Some((assigned.or(topic.replication_factor.map(|factor| factor as usize)), retention.unwrap_or(u64::MAX)))
}

fn is_usable(topic: &str) -> bool {
    illegal(topic).is_none() && !INTERNAL_TOPICS.contains(&topic)
}

/// The topics that no pipeline writes, at least one.
fn input_topics(setup: &Setup) -> Vec<String> {
    let mut names: Vec<String> = setup.topics.iter().map(|topic| topic.name.clone()).collect();
    if names.is_empty() {
        names.extend(setup.writes.iter().map(|(_, workload)| workload.topic.clone()));
        names.extend(setup.members.iter().flat_map(|member| member.inputs(&[])));
    }
    names.retain(|name| is_usable(name) && !setup.members.iter().any(|member| member.output() == Some(name)));
    if names.is_empty() { vec!["events".to_owned()] } else { names }
}

fn stages(setup: &Setup, all_topics: &[String]) -> Vec<ConsumerStage> {
    let mut stages: Vec<ConsumerStage> = Vec::new();
    for member in setup.members.iter().filter(|member| member.has_progress()) {
        let group = member.configs().get(GROUP_ID);
        let mut inputs = member.inputs(&setup.topics);
        if inputs.is_empty() {
            inputs = all_topics.to_vec();
        }
        // Manual assignments do not survive a change of the partition count, so each of these reads a topic alone.
        let joins = |member: &Member| member.consumer().is_none_or(|spec| spec.assign.is_empty());
        for topic in inputs.into_iter().filter(|topic| is_usable(topic) && member.output() != Some(topic)) {
            let is_peer = |other: &Member| joins(member) && joins(other) && other.configs().get(GROUP_ID) == group;
            let Some(stage) = stages.iter_mut().find(|it| it.topic == topic && is_peer(&it.members[0])) else {
                stages.push(ConsumerStage { topic, members: vec![member.clone()] });
                continue;
            };
            let is_new = || stage.members.iter().all(|it| member_profile(setup, it) != member_profile(setup, member));
            let count = stage.members.len();
            if !stage.members.contains(member) && (count == 1 || count < MEMBERS_MAX && is_new()) {
                stage.members.push(member.clone());
            }
        }
    }
    stages
}

/// The flow that ends in a stage, with at most `length` stages.
fn flow_to(last: &ConsumerStage, stages: &[ConsumerStage], sources: &[Flow], length: usize) -> Flow {
    let feeds = |stage: &&ConsumerStage| {
        stage.members[0].output() == Some(&last.topic)
            && last.members.iter().all(|it| !stage.members.contains(it) && it.output() != Some(&stage.topic))
    };
    let mut flow = match (sources.iter().find(|it| it.workload.topic == last.topic), stages.iter().find(feeds)) {
        (Some(source), _) => source.clone(),
        (None, Some(earlier)) if length > 1 => flow_to(earlier, stages, sources, length - 1),
        (None, _) => Flow::new(None, &last.topic),
    };
    flow.stages.push(last.clone());
    flow
}

fn profile(configs: &Configs) -> String {
    let entries = configs.iter().filter_map(|(name, value)| {
        let has = |part: &&str| name.contains(part);
        let decisive = || DECISIVE.iter().any(has).then(|| format!("{name}={value},"));
        IDENTIFIERS.iter().any(has).then(|| name.clone()).or_else(decisive)
    });
    entries.collect()
}

pub fn producer_profile(spec: Option<&ProducerSpec>) -> String {
    spec.map(|spec| format!("{} {}", spec.client, profile(&spec.spelled_configs()))).unwrap_or_default()
}

pub fn member_profile(setup: &Setup, member: &Member) -> String {
    let client = member.consumer().map_or("share", |spec| spec.client.as_deref().unwrap_or("java"));
    let output = member.output().map(|topic| topic_profile(setup, topic)).unwrap_or_default();
    let forwarder = producer_profile(member.forwarder().and_then(|name| setup.producer(name)));
    let configs = member.consumer().map_or_else(|| member.configs().clone(), Spelled::spelled_configs);
    format!("{client} {} {output} {forwarder} {:?};", profile(&configs), member.processing())
}

pub fn topic_profile(setup: &Setup, name: &str) -> String {
    let Some(topic) = setup.topic(name) else { return String::new() };
    let weakest = topic.assignment.iter().flatten().map(|replicas| spread(setup, replicas)).min();
    format!("{:?} {weakest:?} {}", topic.replication_factor, profile(&topic.configs))
}

/// Retention matters only to groups. Of the topics that set a time, the one with the shortest comes first, and stands
/// for the others.
fn retention_profile(setup: &Setup, name: &str) -> String {
    let get = |config: &str| setup.topic(name)?.configs.get(config);
    let size = get(RETENTION_SIZE).or(setup.base.cluster.configs.get("log.retention.bytes"));
    let size = size.filter(|bytes| bytes.trim() != "-1").map(|bytes| (bytes, get(SEGMENT_SIZE), get(SEGMENT_TIME)));
    format!("{} {size:?}", get(RETENTION_TIME).is_some())
}

/// The number of racks, of brokers and of persistent disks that hold a partition.
pub fn spread(setup: &Setup, replicas: &[u32]) -> (usize, usize, usize) {
    let mut racks = BTreeSet::new();
    if let Brokers::List(brokers) = &setup.base.cluster.brokers {
        racks.extend(brokers.iter().filter(|broker| replicas.contains(&broker.id)).map(|broker| &broker.rack));
    }
    (racks.len(), replicas.len(), replicas.iter().filter(|id| !setup.base.cluster.is_ephemeral(**id)).count())
}
