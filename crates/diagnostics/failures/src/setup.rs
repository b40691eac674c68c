//! The topics, clients and configs that a scenario has once its script has run.

use std::collections::BTreeMap;

use config_keys::names::{DEFAULT_FACTOR, GROUP_ID};
use engine::event::TopicPartition;
use engine::scenario::{ConsumerSpec, ProducerSpec, Scripted, ShareConsumerSpec, TopicSpec, Workload};
use engine::{Command, Duration, Scenario, Simulation};
use regex_lite::Regex;

use crate::placement;

pub type Configs = BTreeMap<String, String>;

/// Whether a consumer of a small scenario reads the topic.
pub fn reads(spec: &ConsumerSpec, topic: &str) -> bool {
    spec.subscribe.iter().chain(&spec.assign).any(|name| name == topic)
}

/// A consumer of either kind.
#[derive(Clone, PartialEq)]
pub enum Member {
    Consumer(Box<ConsumerSpec>),
    Share(Box<ShareConsumerSpec>),
}

impl Member {
    pub fn name(&self) -> &str {
        match self {
            Member::Consumer(spec) => &spec.name,
            Member::Share(spec) => &spec.name,
        }
    }

    pub fn configs(&self) -> &Configs {
        match self {
            Member::Consumer(spec) => &spec.configs,
            Member::Share(spec) => &spec.configs,
        }
    }

    pub fn consumer(&self) -> Option<&ConsumerSpec> {
        if let Member::Consumer(spec) = self { Some(spec) } else { None }
    }

    pub fn processing(&self) -> Option<Duration> {
        match self {
            Member::Consumer(spec) => spec.processing,
            Member::Share(spec) => spec.processing,
        }
    }

    /// Whether it has a group or an output, in which a fault could leave a trace.
    pub fn has_progress(&self) -> bool {
        self.configs().contains_key(GROUP_ID) || self.output().is_some()
    }

    /// The topic that its application writes to.
    pub fn output(&self) -> Option<&String> {
        let spec = self.consumer()?;
        spec.application.output_topic.as_ref().or_else(|| Some(&spec.copy_to.as_ref()?.topic))
    }

    /// The name of the producer that it forwards records with.
    pub fn forwarder(&self) -> Option<&String> {
        Some(&self.consumer()?.copy_to.as_ref()?.producer)
    }

    /// The topics that it names or matches.
    pub fn inputs(&self, topics: &[TopicSpec]) -> Vec<String> {
        let spec = match self {
            Member::Consumer(spec) => spec,
            Member::Share(spec) => return spec.subscribe.clone(),
        };
        let names = || topics.iter().map(|topic| &topic.name);
        let assigned = spec.assign.iter().map(|name| match TopicPartition::split(name) {
            Some((topic, _)) if !names().any(|known| known == name) => topic.to_owned(),
            _ => name.clone(),
        });
        let pattern = spec.pattern.as_ref().or(spec.re2j.as_ref());
        let pattern = pattern.and_then(|pattern| Regex::new(&format!("^(?:{pattern})$")).ok());
        let matched = names().filter(|name| pattern.as_ref().is_some_and(|pattern| pattern.is_match(name)));
        spec.subscribe.iter().chain(matched).cloned().chain(assigned).collect()
    }
}

pub struct Setup {
    /// The cluster and the network, and a script with only the configs of groups.
    pub base: Scenario,
    pub topics: Vec<TopicSpec>,
    pub producers: Vec<ProducerSpec>,
    pub members: Vec<Member>,
    /// What each producer sends, once for each topic.
    pub writes: Vec<(String, Workload)>,
}

impl Setup {
    pub fn new(scenario: &Scenario) -> Setup {
        let mut base = scenario.chosen();
        base.choices.clear();
        let consumers = base.consumers.drain(..).map(|spec| Member::Consumer(spec.into()));
        let members = consumers.chain(base.share_consumers.drain(..).map(|spec| Member::Share(spec.into()))).collect();
        let (topics, producers) = (std::mem::take(&mut base.topics), std::mem::take(&mut base.producers));
        let mut script = std::mem::take(&mut base.script);
        let mut setup = Setup { base, topics, producers: Vec::new(), members, writes: Vec::new() };
        setup.topics.iter_mut().for_each(|topic| (topic.preloads, topic.only) = (Vec::new(), Vec::new()));
        producers.into_iter().for_each(|spec| setup.add_producer(spec));
        script.sort_by_key(|entry| entry.at);
        let commands = Vec::from_iter(script.into_iter().map(|entry| entry.command));
        commands.iter().for_each(|command| setup.follow(command.clone()));
        for topic in &mut setup.topics {
            if let Some(changed) = placement::after(topic, &setup.base, &commands) {
                *topic = changed;
            }
        }
        setup
    }

    pub fn topic(&self, name: &str) -> Option<&TopicSpec> {
        self.topics.iter().find(|topic| topic.name == name)
    }

    pub fn producer(&self, name: &str) -> Option<&ProducerSpec> {
        self.producers.iter().find(|spec| spec.name == name)
    }

    /// A cluster config that is a number.
    pub fn number(&self, name: &str) -> Option<u32> {
        self.base.cluster.configs.get(name)?.trim().parse().ok()
    }

    /// A script may hold commands that Kafka or a client refuses.
    fn accepts(&self, edit: &dyn Fn(&mut Scenario)) -> bool {
        let mut scenario = self.base.clone();
        edit(&mut scenario);
        Simulation::new(&scenario).is_ok()
    }

    fn follow(&mut self, command: Command) {
        match command {
            Command::Producer(spec) if self.accepts(&|it| it.producers.push(spec.clone())) => self.add_producer(spec),
            Command::Consumer(spec) if self.accepts(&|it| it.consumers.push(spec.clone())) => {
                self.add_member(Member::Consumer(spec.into()));
            }
            Command::ShareConsumer(spec) if self.accepts(&|it| it.share_consumers.push(spec.clone())) => {
                self.add_member(Member::Share(spec.into()));
            }
            Command::SetWorkload { producer, workload: Some(workload) } => self.add_write(producer, workload),
            Command::Send { producer, topic, key, .. } => {
                self.add_write(producer, Workload { topic, keys: Vec::from_iter(key), ..Workload::default() });
            }
            Command::Subscribe { consumer, topics, pattern, re2j } => match self.member(&consumer) {
                Some(Member::Consumer(spec)) => (spec.subscribe, spec.pattern, spec.re2j) = (topics, pattern, re2j),
                Some(Member::Share(spec)) => spec.subscribe = topics,
                None => {}
            },
            Command::SetProcessing { consumer, time } => match self.member(&consumer) {
                Some(Member::Consumer(spec)) => spec.processing = Some(time),
                Some(Member::Share(spec)) => spec.processing = Some(time),
                None => {}
            },
            Command::Assign { consumer, partitions } => {
                if let Some(Member::Consumer(spec)) = self.member(&consumer) {
                    spec.assign = partitions;
                }
            }
            Command::CreateTopic { topic: name, partitions, replication_factor, assignment, configs }
                if self.topic(&name).is_none() =>
            {
                let count = |given: Option<i32>, default| {
                    given.and_then(|it| it.try_into().ok()).or(self.number(default)).filter(|_| assignment.is_none())
                };
                let partitions = count(partitions, "num.partitions");
                let replication_factor = count(replication_factor, DEFAULT_FACTOR);
                let blank = TopicSpec::default();
                self.set_topic(TopicSpec { name, partitions, replication_factor, assignment, configs, ..blank });
            }
            Command::DeleteTopic { topic } => self.topics.retain(|known| known.name != topic),
            Command::AlterTopicConfig { topic, name, value } => {
                self.alter(Some(&topic), &Configs::from_iter(value.map(|value| (name.clone(), value))), &[name]);
            }
            Command::AlterConfigs { topic, broker: None, set, delete } => {
                self.alter(topic.as_deref(), &set, &delete);
            }
            Command::AlterGroupConfigs { .. } => {
                self.base.script.push(Scripted::new(Duration::ZERO, None, command));
            }
            _ => {}
        }
    }

    fn alter(&mut self, topic: Option<&str>, set: &Configs, delete: &[String]) {
        let edit = |configs: &mut Configs| {
            configs.retain(|name, _| !delete.contains(name));
            configs.extend(set.clone());
        };
        if let Some(mut topic) = topic.and_then(|name| self.topic(name)).cloned() {
            edit(&mut topic.configs);
            self.set_topic(topic);
        } else if topic.is_none() && self.accepts(&|it| edit(&mut it.cluster.configs)) {
            edit(&mut self.base.cluster.configs);
        }
    }

    fn set_topic(&mut self, topic: TopicSpec) {
        if self.accepts(&|it| it.topics.push(topic.clone())) {
            self.topics.retain(|known| known.name != topic.name);
            self.topics.push(topic);
        }
    }

    fn member(&mut self, name: &str) -> Option<&mut Member> {
        self.members.iter_mut().find(|member| member.name() == name)
    }

    fn add_member(&mut self, member: Member) {
        match self.member(member.name()) {
            Some(known) => *known = member,
            None => self.members.push(member),
        }
    }

    fn add_producer(&mut self, mut spec: ProducerSpec) {
        if let Some(workload) = spec.workload.take() {
            self.add_write(spec.name.clone(), workload);
        }
        spec.only.clear();
        self.producers.retain(|known| known.name != spec.name);
        self.producers.push(spec);
    }

    fn add_write(&mut self, producer: String, workload: Workload) {
        if !self.writes.iter().any(|(name, known)| *name == producer && known.topic == workload.topic) {
            self.writes.push((producer, workload));
        }
    }
}

/// The same setup, with the topics, clients and configs that the script leaves declared from the start.
pub fn declared(scenario: &Scenario) -> Scenario {
    if scenario.script.is_empty() && scenario.choices.is_empty() {
        return scenario.clone();
    }
    let Setup { base, topics, producers, members, writes } = Setup::new(scenario);
    let mut declared = Scenario { topics, producers, ..base };
    for member in members {
        match member {
            Member::Consumer(spec) => declared.consumers.push(ConsumerSpec { only: Vec::new(), ..*spec }),
            Member::Share(spec) => declared.share_consumers.push(ShareConsumerSpec { only: Vec::new(), ..*spec }),
        }
    }
    for (producer, workload) in writes {
        let workload = Some(Workload { count: workload.count.or(workload.every.is_none().then_some(1)), ..workload });
        match declared.producers.iter_mut().find(|spec| spec.name == producer) {
            Some(spec) if spec.workload.is_none() => spec.workload = workload,
            // A producer declares only one topic.
            Some(_) => {
                let command = Command::SetWorkload { producer, workload };
                declared.script.push(Scripted::new(Duration::ZERO, None, command));
            }
            None => {}
        }
    }
    declared
}
