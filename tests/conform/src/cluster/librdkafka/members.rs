//! Consumers whose group metadata a transaction passes with its offsets.

use std::collections::BTreeMap;

use engine::Command;
use engine::scenario::ConsumerSpec;
use engine::snapshot::ConsumerSnapshot;
use serde_json::{Value, json};

use super::super::replay::{number, text};
use super::{Library, given};

/// The member that joins where a step only says that another one is active.
const OTHER: &str = "another-member";

impl Library {
    /// A consumer joins and reads a topic to its end: the one that the step names, or the first of the case.
    pub(super) fn consume(&mut self, step: &Value) -> Result<(), String> {
        let (name, group) = (text(step, "member")?, text(step, "group")?);
        self.topic = given(step, "topic").or(self.topic.take());
        self.join(name, group)?;
        self.pass(engine::Duration::from_secs(1));
        let consumer = self.consumer(name).ok_or("the consumer is gone")?;
        let membership = consumer.membership.ok_or("the consumer has no group")?;
        self.members.insert(group.to_owned(), (membership.generation, membership.member.to_string()));
        let assignment: Vec<String> = membership.owned.iter().map(ToString::to_string).collect();
        let got = json!({ "ok": true, "records": consumer.read_count, "assignment": assignment });
        self.replay.compare("saw", &step["saw"], &got)
    }

    pub(super) fn leave(&mut self, step: &Value) -> Result<(), String> {
        let consumer = text(step, "member")?.to_owned();
        let outcome = self.replay.act(Command::CloseConsumer { consumer, operation: None })?;
        self.replay.compare("saw", &step["saw"], &json!({ "ok": outcome.error.is_none() }))
    }

    /// The generation and the member id that a step passes; `None` for a consumer that never joined.
    pub(super) fn group_metadata(&mut self, step: &Value) -> Result<Option<(i32, String)>, String> {
        if !step["generation"].is_null() {
            let generation = number(step, "generation")?;
            return Ok((generation != -1).then(|| (generation, given(step, "member").unwrap_or_default())));
        }
        let Some(words) = step["metadata"].as_str().filter(|words| !words.contains("never")) else { return Ok(None) };
        let group = text(step, "group")?;
        if words.contains("another member is active") && self.consumer(OTHER).is_none() {
            self.join(OTHER, group)?;
        }
        self.members.get(group).cloned().map(Some).ok_or_else(|| format!("no consumer has joined {group}"))
    }

    fn join(&mut self, name: &str, group: &str) -> Result<(), String> {
        let configs = [("group.id", group), ("auto.offset.reset", "earliest"), ("enable.auto.commit", "false")];
        self.at_once(Command::Consumer(ConsumerSpec {
            name: name.to_owned(),
            client: Some("librdkafka".to_owned()),
            subscribe: vec![self.topic.clone().ok_or("there is no topic")?],
            configs: BTreeMap::from(configs.map(|(name, value)| (name.to_owned(), value.to_owned()))),
            ..ConsumerSpec::default()
        }))?;
        self.replay.run_until("the consumer has an assignment", |replay| {
            let mut consumers = replay.snapshot().consumers.into_iter();
            consumers.any(|found| *found.name == *name && found.membership.is_some_and(|own| !own.owned.is_empty()))
        })
    }

    fn consumer(&self, name: &str) -> Option<ConsumerSnapshot> {
        self.replay.snapshot().consumers.into_iter().find(|found| *found.name == *name)
    }
}
