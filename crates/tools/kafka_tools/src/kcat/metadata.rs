//! kcat's metadata listing (`-L`) and offset queries (`-Q`).
//!
//! Simplified: `kcat -L -t` does not create a missing topic. The real tool does if the brokers allow it.

use engine::event::TopicPartition;
use engine::snapshot::{BrokerState, PartitionSnapshot, TopicSnapshot};
use engine::{Observer, Snapshot, Timeline};
use serde_json::Value;

use super::arguments::{Arguments, leading_number};
use super::fatal;
use super::format::join;
use crate::Printed;
use crate::client::{API_TIMEOUT, find_partition, live_brokers, read};
use crate::place::{RUN_START, host};
use crate::stop::Stop;

pub(super) const UNKNOWN_TOPIC: &str = "Broker: Unknown topic or partition";
const NO_LEADER: &str = "Broker: Leader not available";

/// A metadata response. A topic without a snapshot does not exist.
struct Listing<'a> {
    query: Option<&'a str>,
    origin: u32,
    controller: Option<u32>,
    brokers: Vec<u32>,
    topics: Vec<(&'a str, Option<&'a TopicSnapshot>)>,
}

/// The cluster's metadata. If no broker is running, the error begins with `failure`.
pub(super) fn fetch<O: Observer>(
    timeline: &mut Timeline<O>,
    arguments: &Arguments,
    failure: &str,
) -> Result<Snapshot, Stop> {
    read(timeline, "metadata", arguments.timeout.min(API_TIMEOUT))
        .or_else(|_| fatal(format!("{failure}: Local: Broker transport failure")))
}

pub(super) fn list<O: Observer>(
    timeline: &mut Timeline<O>,
    arguments: &Arguments,
    printed: &mut Printed,
) -> Result<(), Stop> {
    let snapshot = fetch(timeline, arguments, "Failed to acquire metadata")?;
    let brokers = live_brokers(&snapshot);
    let running = snapshot.brokers.iter().find(|broker| broker.state == BrokerState::Running);
    let listing = Listing {
        query: arguments.topic(),
        origin: running.map_or(0, |broker| broker.id),
        // With KRaft, clients are told that some live broker is the controller.
        controller: snapshot.controller.filter(|id| brokers.contains(id)).or(brokers.first().copied()),
        brokers,
        topics: match arguments.topic() {
            Some(name) => vec![(name, snapshot.topics.iter().find(|topic| *topic.name == *name))],
            None => snapshot.topics.iter().map(|topic| (&*topic.name, Some(topic))).collect(),
        },
    };
    printed.out(&if arguments.has('J') { listing.json() } else { listing.text() });
    Ok(())
}

fn partitions(topic: Option<&TopicSnapshot>) -> &[PartitionSnapshot] {
    topic.map_or(&[], |topic| &topic.partitions)
}

impl Listing<'_> {
    fn text(&self) -> String {
        let (query, origin) = (self.query.unwrap_or("all topics"), self.origin);
        let mut text = format!("Metadata for {query} (from broker {origin}: {}/{origin}):\n", host(origin));
        text.push_str(&format!(" {} brokers:\n", self.brokers.len()));
        for id in &self.brokers {
            let role = if self.controller == Some(*id) { " (controller)" } else { "" };
            text.push_str(&format!("  broker {id} at {}{role}\n", host(*id)));
        }
        text.push_str(&format!(" {} topics:\n", self.topics.len()));
        let ids = |ids: &[u32]| join(ids.iter().map(u32::to_string));
        for (name, topic) in &self.topics {
            let error = if topic.is_some() { String::new() } else { format!(" {UNKNOWN_TOPIC}") };
            text.push_str(&format!("  topic \"{name}\" with {} partitions:{error}\n", partitions(*topic).len()));
            for PartitionSnapshot { partition, leader, replicas, isr, .. } in partitions(*topic) {
                let error = if leader.is_some() { String::new() } else { format!(", {NO_LEADER}") };
                let (leader, replicas, isr) = (leader.map_or(-1, i64::from), ids(replicas), ids(isr));
                text.push_str(&format!(
                    "    partition {partition}, leader {leader}, replicas: {replicas}, isrs: {isr}{error}\n"
                ));
            }
        }
        text
    }

    fn json(&self) -> String {
        let ids = |ids: &[u32]| join(ids.iter().map(|id| format!(r#"{{"id":{id}}}"#)));
        let error = |is_fine: bool, text: &str| if is_fine { String::new() } else { format!(r#""error":"{text}","#) };
        let partition = |PartitionSnapshot { partition, leader, replicas, isr, .. }: &PartitionSnapshot| {
            let error = error(leader.is_some(), NO_LEADER);
            let (leader, replicas, isr) = (leader.map_or(-1, i64::from), ids(replicas), ids(isr));
            format!(r#"{{"partition":{partition},{error}"leader":{leader},"replicas":[{replicas}],"isrs":[{isr}]}}"#)
        };
        let topics = join(self.topics.iter().map(|(name, topic)| {
            let (error, all) = (error(topic.is_some(), UNKNOWN_TOPIC), join(partitions(*topic).iter().map(partition)));
            format!(r#"{{"topic":{},{error}"partitions":[{all}]}}"#, Value::from(*name))
        }));
        let brokers = join(self.brokers.iter().map(|id| format!(r#"{{"id":{id},"name":"{}"}}"#, host(*id))));
        let origin = format!(r#"{{"id":{0},"name":"{1}/{0}"}}"#, self.origin, host(self.origin));
        let (query, controller) = (Value::from(self.query.unwrap_or("*")), self.controller.map_or(-1, i64::from));
        let head = format!(r#""originating_broker":{origin},"query":{{"topic":{query}}},"controllerid":{controller}"#);
        format!(r#"{{{head},"brokers":[{brokers}],"topics":[{topics}]}}"#)
    }
}

pub(super) fn query<O: Observer>(
    timeline: &mut Timeline<O>,
    arguments: &Arguments,
    printed: &mut Printed,
) -> Result<(), Stop> {
    let snapshot = fetch(timeline, arguments, "offsets_for_times failed")?;
    let mut found = Vec::new();
    for text in &arguments.topics {
        let [topic, partition, timestamp] = text.split(':').collect::<Vec<_>>()[..] else {
            return fatal("-t: expected \"topic:partition:offset_or_timestamp\"");
        };
        let partition = u32::try_from(leading_number(partition)).unwrap_or(u32::MAX);
        let Some(log) = find_partition(&snapshot, &TopicPartition { topic: topic.into(), partition }) else {
            return fatal("offsets_for_times failed: Local: Unknown partition");
        };
        let Some(leader) = log.leader else { return fatal(format!("offsets_for_times failed: {NO_LEADER}")) };
        let offset = match leading_number(timestamp) {
            -1 => Some(log.high_watermark),
            -2 => Some(log.log_start_offset),
            millis => timeline
                .lookup_timestamp(leader, topic, partition, millis.saturating_sub(RUN_START))
                .map(|lookup| lookup.found.1)
                .filter(|offset| *offset < log.high_watermark),
        };
        found.push((topic, partition, offset.map_or(-1, |offset| offset as i64)));
    }
    if !arguments.has('J') {
        found.iter().for_each(|(topic, number, offset)| printed.out(&format!("{topic} [{number}] offset {offset}\n")));
        return Ok(());
    }
    let topics = found.chunk_by(|one, next| one.0 == next.0).map(|of_topic| {
        let entry = |(_, number, offset): &(&str, u32, i64)| {
            format!(r#""{number}":{{"partition":{number},"offset":{offset}}}"#)
        };
        format!(r#"{0}:{{"topic":{0},{1}}}"#, Value::from(of_topic[0].0), join(of_topic.iter().map(entry)))
    });
    printed.out(&format!("{{{}}}", join(topics)));
    Ok(())
}
