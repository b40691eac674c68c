//! `--generate`: a plan that spreads topics evenly over brokers, made by the controller's replica placer.

use engine::command::PartitionName;
use engine::placement::{UsableBroker, place};
use engine::rng::{JavaRandom, Stream};
use engine::{Observer, Timeline};

use super::plan::{to_json, topics};
use super::{cluster, describe_topics};
use crate::Printed;
use crate::client::live_brokers;
use crate::exception::Exception;
use crate::java_order::{duplicates, hash_order, partition_hash, string_hash};
use crate::stop::Stop;

/// Runs `--generate`.
pub(super) fn generate<O: Observer>(
    timeline: &mut Timeline<O>,
    json: &str,
    broker_list: &str,
    is_rack_aware: bool,
    printed: &mut Printed,
) -> Result<(), Stop> {
    let wanted = brokers(broker_list)?;
    let names = topics(json)?;
    let snapshot = cluster(timeline, "describeTopics")?;
    let topics = describe_topics(&snapshot, names.iter().map(String::as_str).collect())?;
    let live = live_brokers(&snapshot);
    let chosen =
        snapshot.brokers.iter().filter(|broker| live.contains(&broker.id) && wanted.contains(&broker.id.cast_signed()));
    let usable: Vec<UsableBroker> = chosen
        .map(|broker| {
            let rack = broker.rack.as_ref().filter(|_| is_rack_aware).map(|rack| rack.to_string());
            UsableBroker { id: broker.id, rack, is_fenced: false }
        })
        .collect();
    if usable.iter().any(|broker| broker.rack.is_some()) && usable.iter().any(|broker| broker.rack.is_none()) {
        let text = "Not all brokers have rack information. Add --disable-rack-aware in command line to make replica assignment without rack information.";
        return Err(Stop::of_tools("AdminOperationException", text));
    }
    let owner = timeline.moment().sequence.to_string();
    let mut random = JavaRandom::new(Stream::new(timeline.scenario().seed, "reassignment plan", &owner).draw());
    let (mut current, mut proposed) = (Vec::new(), Vec::new());
    for topic in topics {
        let named = |partition: u32| PartitionName { topic: topic.name.to_string(), partition };
        current.extend(topic.partitions.iter().map(|found| (named(found.partition), found.replicas.clone())));
    }
    // The first of a topic's partitions in the tool's hash map decides the replication factor.
    let current = hash_order(current, |(name, _)| partition_hash(name));
    for topic in hash_order(names.iter().collect(), |name| string_hash(name)) {
        let mut own = current.iter().filter(|(name, _)| name.topic == *topic);
        let factor = own.next().map_or(0, |(_, replicas)| replicas.len() as u32);
        let lists = place(&usable, own.count() as u32 + 1, factor, &mut random)
            .map_err(|text| Exception::new("org.apache.kafka.common.errors.InvalidReplicationFactorException", text))?;
        proposed.extend(
            (0..).zip(lists).map(|(partition, list)| (PartitionName { topic: topic.clone(), partition }, list)),
        );
    }
    printed.out(&format!("Current partition replica assignment\n{}\n\n", to_json(&current, &live)));
    printed.out(&format!("Proposed partition reassignment configuration\n{}\n", to_json(&proposed, &[])));
    Ok(())
}

fn brokers(list: &str) -> Result<Vec<i32>, Stop> {
    let no_number =
        |text: &str| Exception::new("java.lang.NumberFormatException", format!("For input string: \"{text}\""));
    let numbers = list.trim_end_matches(',').split(',').map(|text| text.parse().map_err(|_| no_number(text)));
    let brokers = numbers.collect::<Result<Vec<i32>, Exception>>()?;
    let twice: Vec<String> = duplicates(&brokers, |id| *id).iter().map(i32::to_string).collect();
    if !twice.is_empty() {
        let text = format!("Broker list contains duplicate entries: [{}]", twice.join(", "));
        return Err(Stop::of_tools("AdminCommandFailedException", text));
    }
    Ok(brokers)
}
