//! Adds the topics that a manifest declares, and those that clients need.

use std::collections::BTreeSet;

use engine::topic_names::INTERNAL_TOPICS;

use crate::draft::Draft;
use crate::settings::{self, Setting};

/// Partitions of a topic that is added for a client, unless the brokers have a default.
const PARTITIONS: u32 = 3;

/// A topic as it is written. What is missing comes from the brokers' defaults.
pub(crate) struct Declared {
    pub line: usize,
    pub name: String,
    pub partitions: Option<String>,
    pub factor: Option<String>,
    pub configs: Vec<Setting>,
}

impl Declared {
    pub fn add(mut self, draft: &mut Draft) {
        let name = &self.name;
        if INTERNAL_TOPICS.contains(&name.as_str()) {
            return draft.leave_out(format!("The brokers create {name} themselves, so it is left out."));
        }
        if draft.topics.iter().any(|topic| topic.name == *name && topic.is_declared) {
            draft.report.note(format!("The topic {name} is declared more than once, and the last values are used."));
        }
        let fields = [("partition count", self.partitions), ("replication factor", self.factor)];
        let [count, factor] = fields.map(|(what, text)| {
            let number = text.filter(|text| text != "-1")?.parse::<u32>().ok().filter(|number| *number > 0);
            if number.is_none() {
                let reason = format!("The {what} must be a positive number, so the brokers' default is used.");
                draft.report.skip(self.line, name, reason);
            }
            number
        });
        match draft.topic(name) {
            Err(reason) => return draft.report.skip(self.line, name, reason),
            // Tool output shows what the cluster really has.
            Ok(topic) if !topic.partitions.is_empty() => {}
            Ok(topic) => {
                (topic.count, topic.factor) = (count.or(topic.count), factor.or(topic.factor));
                topic.is_declared = true;
            }
        }
        settings::limit(&mut self.configs, draft);
        for setting in self.configs {
            if let Err(reason) = draft.set_topic_config(name, &setting.name, &setting.value) {
                setting.skip(reason, draft);
            }
        }
    }
}

/// Puts the clients on their topics. It runs once all files are read, so that their order does not matter.
pub(crate) fn connect_clients(draft: &mut Draft) {
    let default = draft.configs.get("num.partitions").and_then(|count| count.parse().ok());
    for topic in draft.topics.iter_mut().filter(|topic| topic.is_declared) {
        topic.count = topic.count.or(default);
    }
    let partitions = default.unwrap_or(PARTITIONS);
    let written = draft.producers.iter().filter_map(|producer| Some(&producer.workload.as_ref()?.topic));
    let named: BTreeSet<&String> = written.chain(draft.consumers.iter().flat_map(|it| &it.subscribe)).collect();
    let is_missing = |name: &&String| draft.topics.iter().all(|topic| topic.name != **name);
    let mut missing: Vec<String> = named.into_iter().filter(is_missing).cloned().collect();
    missing.retain(|name| draft.topic(name).map(|topic| topic.count = Some(partitions)).is_ok());
    let factor = draft.configs.get("default.replication.factor").map_or("1", String::as_str);
    let lead =
        format!("Only clients name these topics, so they are added (partitions: {partitions}, replicas: {factor})");
    draft.report.note_list(&lead, &missing);
    if draft.producers.is_empty() && draft.consumers.iter().all(|it| !it.subscribe.is_empty()) {
        return;
    }
    let topics = draft.any_topics(partitions);
    for consumer in draft.consumers.iter_mut().filter(|it| it.subscribe.is_empty() && it.pattern.is_none()) {
        consumer.subscribe.clone_from(&topics);
        draft.report.note_list(crate::clients::SUBSCRIPTION_IS_GUESSED, &topics);
    }
}
