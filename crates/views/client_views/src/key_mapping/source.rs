//! Finds out which producer writes to which topic, with which client, and what has changed during the run.

use std::collections::BTreeMap;

use analysis::{Find, Viewpoint};
use engine::scenario::{ProducerSpec, Workload};
use engine::{Command, Event, EventKind, Scenario, Snapshot};
use keymap::{Mapping, Producer};
use partitioner::Client;
use partitioner::encoding::Encoding;

use crate::library::{client, effective};

/// One producer and one topic that it writes to.
pub struct Source<'a> {
    pub name: &'a str,
    pub topic: &'a str,
    pub mapping: Mapping,
    /// Its latest workload for the topic.
    pub workload: Option<&'a Workload>,
    pub has_keys: bool,
    /// Whether the producer is still as the scenario declares it, so that settings reach it.
    pub is_declared: bool,
    /// Whether the `partitions` setting is about this topic.
    pub is_first_topic: bool,
    pub declared_partitions: Option<u32>,
    /// The index of the event at which the topic last grew, and its partition count before.
    pub grown: Option<(u64, u32)>,
    /// The index of the event at which the producer last got another client, and its client before.
    pub replaced: Option<(u64, &'static Client)>,
    is_first_producer: bool,
    known_partitions: Option<u32>,
}

/// What the scenario and the events say about one producer.
#[derive(Default)]
struct History<'a> {
    spec: Option<&'a ProducerSpec>,
    is_changed: bool,
    replaced: Option<(u64, &'static Client)>,
    /// Each topic with its latest workload and whether any record has a key.
    topics: Vec<(&'a str, Option<&'a Workload>, bool)>,
}

impl<'a> History<'a> {
    fn start(&mut self, spec: &'a ProducerSpec, index: u64) {
        let earlier = self.spec.map(client).filter(|earlier| earlier.id != client(spec).id);
        self.replaced = earlier.map(|earlier| (index, earlier)).or(self.replaced);
        self.spec = Some(spec);
        self.work(spec.workload.as_ref());
    }

    fn work(&mut self, workload: Option<&'a Workload>) {
        if let Some(workload) = workload {
            self.write(&workload.topic, Some(workload), !workload.keys.is_empty() || workload.key_pattern.is_some());
        }
    }

    fn write(&mut self, topic: &'a str, workload: Option<&'a Workload>, has_keys: bool) {
        match self.topics.iter_mut().find(|(known, ..)| *known == topic) {
            Some(entry) => *entry = (topic, workload.or(entry.1), has_keys || entry.2),
            None => self.topics.push((topic, workload, has_keys)),
        }
    }
}

fn histories<'a>(scenario: &'a Scenario, past: &'a [Event]) -> BTreeMap<&'a str, History<'a>> {
    // The scenario declares producers and scripts `send` commands, which count even before they run.
    let mut all: BTreeMap<&str, History<'_>> = BTreeMap::new();
    scenario.producers.iter().for_each(|spec| all.entry(&spec.name).or_default().start(spec, 0));
    for scripted in &scenario.script {
        if let Command::Send { producer, topic, key, .. } = &scripted.command {
            all.entry(producer).or_default().write(topic, None, key.is_some());
        }
    }

    // The events add the records that were sent, and the producers and workloads that commands have changed.
    for event in past {
        match &event.kind {
            EventKind::RecordPartitioned { producer, partition, .. } => {
                all.entry(producer).or_default().write(&partition.topic, None, true);
            }
            EventKind::CommandApplied { command, .. } => match &**command {
                Command::Producer(spec) => {
                    let history = all.entry(&spec.name).or_default();
                    history.start(spec, event.index);
                    history.is_changed = true;
                }
                Command::SetWorkload { producer, workload } => all.entry(producer).or_default().work(workload.as_ref()),
                Command::Send { producer, topic, key, .. } => {
                    all.entry(producer).or_default().write(topic, None, key.is_some());
                }
                _ => {}
            },
            _ => {}
        }
    }
    all
}

impl<'a> Source<'a> {
    /// Every producer with each existing topic that it writes to, in the order of the producers' creation.
    pub fn all(scenario: &'a Scenario, snapshot: &'a Snapshot, past: &'a [Event]) -> Vec<Source<'a>> {
        let mut histories = histories(scenario, past);

        // Index the last growth of each topic and the newest instance of each producer.
        let growth = |event: &'a Event| match &event.kind {
            EventKind::PartitionsCreated { topic, before, .. } => Some((&**topic, (event.index, *before))),
            _ => None,
        };
        let grown: BTreeMap<&str, (u64, u32)> = past.iter().filter_map(growth).collect();
        let newest: BTreeMap<&str, _> =
            ordering::map(snapshot.producers.iter().map(|producer| (&*producer.name, producer)));

        // A declared producer is usually in the snapshot too. Removing its history ensures that it is listed once.
        let declared = scenario.producers.iter().map(|spec| spec.name.as_str());
        let mut sources = Vec::new();
        for name in declared.chain(snapshot.producers.iter().map(|producer| &*producer.name)) {
            let Some(history) = histories.remove(name) else { continue };
            let running = newest.get(name);
            // The command that started the producer may be older than the oldest event that is kept.
            let running_client =
                running.map(|it| effective(&it.client, |name| it.configs.get(name).map(|value| &**value)));
            let Some(client) = running_client.or(history.spec.map(client)) else { continue };
            for (topic, workload, has_keys) in history.topics {
                // At time 0 the topic may not exist yet, so its declared partition count is used instead.
                let declared_partitions = declared_partitions(scenario, topic);
                let existing = snapshot.topic(topic);
                let at_start = if snapshot.moment.time.0 == 0 { declared_partitions } else { None };
                let Some(partitions) = existing.map(|topic| topic.partitions.len() as u32).or(at_start) else {
                    continue;
                };

                // If no event records the growth of a topic, its declared count serves as the count before.
                let encoding = workload.and_then(|workload| Encoding::from_id(workload.key_encoding.as_deref()?));
                let long_ago = declared_partitions.map(|declared| (0, declared));
                sources.push(Source {
                    name,
                    topic,
                    mapping: Mapping {
                        client,
                        partitions: partitions.max(1),
                        encoding: encoding.unwrap_or(Encoding::Utf8),
                    },
                    workload,
                    has_keys,
                    is_declared: history.spec.is_some() && !history.is_changed,
                    is_first_topic: scenario.topics.first().is_some_and(|first| first.name == topic),
                    declared_partitions,
                    grown: grown.get(topic).copied().or(long_ago).filter(|(_, before)| *before < partitions),
                    replaced: history.replaced,
                    is_first_producer: scenario.producers.first().is_some_and(|first| first.name == name),
                    known_partitions: running.and_then(|it| it.metadata.get(topic).copied()).filter(|count| *count > 0),
                });
            }
        }
        sources
    }

    /// The producer as the picture names it.
    pub fn producer(&self, viewpoint: &Viewpoint<'_>) -> Producer {
        Producer {
            name: self.name.to_owned(),
            label: viewpoint.label(self.name).to_owned(),
            known_partitions: self.known_partitions,
            client_setting: if self.is_first_producer { "client".to_owned() } else { format!("client.{}", self.name) },
        }
    }
}

/// The source that the focus names by its producer, topic or partition; one with keys if there is a choice.
pub fn focused<'s, 'a>(sources: &'s [Source<'a>], focus: Option<&str>) -> Option<&'s Source<'a>> {
    let topic_of_partition =
        focus.and_then(|focus| focus.rsplit_once('-')).filter(|(_, number)| number.parse::<u32>().is_ok());
    let distance = |source: &Source<'_>| match focus {
        Some(focus) if focus == source.name || focus == source.topic => 0,
        _ if topic_of_partition.is_some_and(|(topic, _)| topic == source.topic) => 1,
        _ => 2,
    };
    sources.iter().min_by_key(|source| (distance(source), !source.has_keys))
}

/// The partition count that a scenario gives a topic.
pub fn declared_partitions(scenario: &Scenario, topic: &str) -> Option<u32> {
    let spec = scenario.topics.iter().find(|spec| spec.name == topic)?;
    spec.assignment.as_ref().map(|lists| lists.len() as u32).or(spec.partitions)
}
