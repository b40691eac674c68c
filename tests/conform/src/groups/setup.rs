//! The broker, topics and configs of a recorded group, as a scenario.
//!
//! Steps create the members.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use engine::event::EventKind;
use engine::scenario::{Preload, TopicSpec};
use engine::{Command, Duration, Event, Moment, Observer, Scenario, Time, Timeline};

use super::recording::{Recording, Topic};
use crate::draw::Draw;

/// Configs that the recorded broker had besides those that a recording names.
const BROKER: [(&str, &str); 2] =
    [("group.consumer.min.heartbeat.interval.ms", "1000"), ("group.consumer.min.session.timeout.ms", "6000")];

/// Events that have not been processed yet.
#[derive(Clone, Debug, Default)]
pub(super) struct Log {
    pub events: Rc<RefCell<Vec<Event>>>,
    /// Something other than an exchange of messages has happened, so the group may have changed.
    pub has_news: Rc<Cell<bool>>,
}

impl Observer for Log {
    fn observe(&mut self, _: Moment, events: &[Event]) {
        let relevant = events.iter().filter(|event| {
            matches!(
                event.kind,
                EventKind::Group(_)
                    | EventKind::RecordsRead { .. }
                    | EventKind::CommandFinished { .. }
                    | EventKind::Warned { .. }
            )
        });
        self.events.borrow_mut().extend(relevant.cloned());
        let is_routine = |event: &Event| {
            matches!(
                event.kind,
                EventKind::MessageSent { .. } | EventKind::MessageArrived { .. } | EventKind::MetadataRefreshed { .. }
            )
        };
        if !events.iter().all(is_routine) {
            self.has_news.set(true);
        }
    }
}

/// The cluster before the first step.
pub(super) fn timeline(recording: &Recording, draw: &Draw) -> Result<Timeline<Log>, String> {
    let mut scenario = Scenario { seed: draw.seed, ..Scenario::empty(recording.brokers) };
    scenario.network.delay = Duration::from_millis(draw.latency);
    scenario.cluster.configs = BROKER.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    scenario.cluster.configs.extend(recording.configs("broker"));
    scenario.topics = recording.topics.iter().filter(|topic| !is_made_later(recording, topic)).map(topic).collect();
    // The recorded coordinator was available from the start, so its topic already existed.
    scenario.topics.push(TopicSpec { name: "__consumer_offsets".to_owned(), ..TopicSpec::default() });
    let timeline = Timeline::new(scenario, Log::default());
    let mut timeline = timeline.map_err(|error| format!("the cluster does not start: {error}"))?;
    timeline.advance_to(Time::ZERO);
    let set = recording.configs("group");
    if !set.is_empty() {
        let command = Command::AlterGroupConfigs { group: recording.group.clone(), set, delete: Vec::new() };
        let outcome = timeline.act(command).map_err(|error| format!("configs: {error}"))?;
        if let Some(error) = outcome.error {
            return Err(format!("configs: {error}"));
        }
    }
    if draw.controller_latency > 0 {
        for command in slow_links(recording, "controller", draw.controller_latency) {
            timeline.submit(command).map_err(|error| error.to_string())?;
        }
    }
    Ok(timeline)
}

/// Commands that set the extra latency between a node and every broker.
pub(super) fn slow_links(recording: &Recording, node: &str, millis: u64) -> Vec<Command> {
    let delay = Duration::from_millis(millis);
    let link = |broker| Command::SlowLink { from: node.to_owned(), to: format!("broker-{broker}"), delay };
    (1..=recording.brokers).map(link).collect()
}

/// A recording's topic list includes topics that a later step creates.
fn is_made_later(recording: &Recording, topic: &Topic) -> bool {
    let of_topic = |verb: &str| {
        recording.steps.iter().position(|step| step.verb == verb && step.arguments["topic"] == *topic.name)
    };
    of_topic("create_topic").is_some_and(|made| of_topic("delete_topic").is_none_or(|deleted| made < deleted))
}

fn topic(topic: &Topic) -> TopicSpec {
    let keys: Vec<String> = (0..topic.records_per_partition).map(|number| format!("k{number}")).collect();
    let values = vec!["v".to_owned()];
    let preload = |partition| Preload { partition, keys: keys.clone(), values: values.clone(), ..Preload::default() };
    TopicSpec {
        name: topic.name.clone(),
        partitions: Some(topic.partitions),
        topic_id: topic.topic_id.clone(),
        preloads: if keys.is_empty() { Vec::new() } else { (0..topic.partitions).map(preload).collect() },
        ..TopicSpec::default()
    }
}
