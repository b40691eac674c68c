//! Reads the output of `kcat -L` and `kafka-configs.sh --describe`. In both, a heading names a topic or a broker, and
//! the lines below it are about that one.

use slices::pause;

use crate::brokers;
use crate::draft::{Draft, Health, Partition, broker_id, broker_ids};
use crate::origins::{Owner, Syntax};

/// What the last heading named.
enum Heading {
    Metadata(String),
    TopicConfigs(String),
    /// `None` for the defaults of all brokers.
    BrokerConfigs(Option<u32>),
}

pub(crate) async fn read(lines: &mut [String], draft: &mut Draft) {
    let mut heading = None;
    for (number, line) in (1..).zip(lines) {
        pause().await;
        let Some(result) = read_line(number, line.trim(), &mut heading, draft) else { continue };
        if let Err(reason) = result {
            draft.report.skip(number, line, reason);
        }
        line.clear();
    }
}

/// `None` if the line is not part of such a listing.
fn read_line(
    number: usize,
    line: &str,
    heading: &mut Option<Heading>,
    draft: &mut Draft,
) -> Option<Result<(), String>> {
    let words: Vec<&str> = line.split_whitespace().collect();
    match (words.as_slice(), &*heading) {
        (["Metadata", "for", ..] | [_, "brokers:" | "topics:"], _) if !line.contains('=') => {}
        (["broker", id, "at", ..], _) => {
            let id = broker_id(id)?;
            draft.broker(id);
            draft.running.insert(id);
            draft.report.found("kcat -L");
        }
        (["topic", name, "with", count, "partitions:", ..], _) => {
            let (name, count) = (name.trim_matches('"'), count.parse().ok().filter(|count| *count > 0)?);
            *heading = Some(Heading::Metadata(name.to_string()));
            draft.report.found("kcat -L");
            return Some(draft.topic(name).map(|topic| topic.count = Some(count)));
        }
        (["partition", ..], Some(Heading::Metadata(topic))) => {
            let (index, partition) = kcat_partition(line)?;
            return Some(draft.add_partition(number, topic, index, partition));
        }
        (["Dynamic" | "All", "configs", "for", "topic", name, "are:"], _) => {
            *heading = Some(Heading::TopicConfigs(name.to_string()));
            draft.report.found("kafka-configs.sh --describe");
            let owner = draft.topic(name).map(|topic| Owner::Topic(topic.name.clone()));
            return Some(owner.map(|owner| draft.report.origins.declare(&owner, number, Syntax::Output, None)));
        }
        (["Dynamic" | "All" | "Default", "configs", "for", "broker" | "brokers", id, .., "are:"], _) => {
            *heading = Some(Heading::BrokerConfigs(broker_id(id).map(|id| draft.broker(id).id)));
            draft.has_whole_broker |= words[0] == "All";
            draft.report.origins.declare(&Owner::Cluster, number, Syntax::Output, None);
            draft.report.found("kafka-configs.sh --describe");
        }
        (_, Some(Heading::TopicConfigs(topic))) => {
            let config = config(line)?.map(|(name, value)| draft.config(number, name, value));
            return Some(config.map_or(Ok(()), |config| draft.set_topic_config(topic, &config)));
        }
        (_, Some(Heading::BrokerConfigs(id))) => {
            // Even a default reveals the version.
            if let Some((name, value)) = line.split_once(" sensitive=")?.0.split_once('=') {
                draft.version.add_config(name, value);
            }
            let config = config(line)?.map(|(name, value)| draft.config(number, name, value));
            return Some(config.map_or(Ok(()), |config| brokers::set(*id, &config, draft)));
        }
        _ => return None,
    }
    Some(Ok(()))
}

/// Reads `partition 0, leader 1, replicas: 1,2, isrs: 1,2`, which may be followed by an error.
fn kcat_partition(line: &str) -> Option<(u32, Partition)> {
    let (number, rest) = line.strip_prefix("partition ")?.split_once(", leader ")?;
    let (leader, rest) = rest.split_once(", replicas:")?;
    let (replicas, rest) = rest.split_once(", isrs:")?;
    let (replicas, in_sync) = (broker_ids(replicas)?, broker_ids(rest.split(", ").next()?)?);
    let leader = broker_id(leader);
    let is_valid = leader.is_none_or(|leader| replicas.contains(&leader) && in_sync.contains(&leader));
    Some((number.parse().ok()?, Partition { replicas, health: is_valid.then_some(Health { leader, in_sync }) }))
}

/// Reads `retention.ms=1000 sensitive=false synonyms={…}`. The inner `None` is a config that is unset or has its
/// default, which `--all` lists too.
fn config(line: &str) -> Option<Option<(&str, &str)>> {
    let (pair, rest) = line.split_once(" sensitive=")?;
    let is_default = rest.contains("synonyms={DEFAULT_CONFIG:") || rest.ends_with("synonyms={}");
    Some(pair.split_once('=').filter(|(_, value)| !is_default && *value != "null"))
}
