//! Builds the brokers and topics of a figure's scenario.

mod placement;

use engine::scenario::{BrokerSpec, Brokers, Preload, TopicSpec};
use engine::size::Bytes;
use engine::{Duration, Scenario};
use moves::actions;
use units::DAY;

use super::{configs, sending};
use crate::options::{PartitionOptions, Rate};
use crate::story::{Story, Thing, find};

/// The configs that must be lowered so that a cluster with fewer than three brokers can have coordinators.
const INTERNAL_REPLICATION: [&str; 5] = [
    "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor",
    "transaction.state.log.min.isr",
    "share.coordinator.state.topic.replication.factor",
    "share.coordinator.state.topic.min.isr",
];
const FILLER_RECORD_BYTES: u64 = 104;

/// Builds the figure's scenario without its clients.
pub fn scenario(story: &Story) -> Scenario {
    let count = story.broker_ids.len() as u32;
    let mut scenario = Scenario { name: "figure".to_owned(), ..Scenario::empty(count) };
    scenario.seed = story.options.of_figure().seed.unwrap_or(1);
    scenario.network.delay = Duration(story.cluster.of_cluster().delay.unwrap_or(1_000));
    scenario.topics = story.topics.iter().enumerate().map(|(index, own)| topic(story, own, index as u32)).collect();
    let sizing = story.options.of_sizing();
    for (name, value) in [
        ("peak", sizing.peak.map(Rate::per_second)),
        ("growth", sizing.growth),
        ("produce", sizing.produce.map(Rate::per_second)),
        ("consume", sizing.consume.map(Rate::per_second)),
        ("second", sizing.second.map(Rate::per_second)),
    ] {
        scenario.choices.extend(value.map(|value| (format!("sizing.{name}"), value.to_string())));
    }
    let cluster = &mut scenario.cluster;
    if let Some(version) = story.cluster.of_cluster().version {
        version.apply(cluster);
    }
    let mut set = |name: &str, value: &str| cluster.configs.insert(name.to_owned(), value.to_owned());
    for name in INTERNAL_REPLICATION.iter().filter(|_| count < 3) {
        set(name, &if name.ends_with("isr") { 1 } else { count }.to_string());
    }
    if story.consumers.iter().any(|it| it.options.of_consumer().fetches_from_rack.is_some_and(|given| given.value)) {
        set("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector");
    }
    if story.topics.iter().any(|topic| topic.options.config_text("remote.storage.enable") == Some("true")) {
        set("remote.log.storage.system.enable", "true");
    }
    cluster.configs.extend(configs::map(&story.cluster));
    story.cluster.restore_defaults(&mut cluster.configs);
    cluster.batch_time = sending::batch_time(story, &story.cluster);
    cluster.first_producer_id = story.producers.iter().find_map(|producer| producer.options.of_producer().id);
    for Thing { name, options, .. } in story.producers.iter().chain(&story.consumers) {
        let id = options.of_consumer().group.or(options.config_text("transactional.id")).unwrap_or(name);
        cluster.coordinators.extend(options.of_client().coordinator.map(|broker| (id.to_owned(), broker)));
    }
    let has_own_ids = story.broker_ids.iter().copied().ne(1..=count);
    if has_own_ids
        || story.cluster.of_cluster().racks.is_some()
        || story.brokers.iter().any(|broker| !broker.options.0.is_empty())
    {
        cluster.brokers = Brokers::List(brokers(story));
    }
    engine::spelling::read_scenario(&mut scenario);
    scenario
}

pub fn brokers(story: &Story) -> Vec<BrokerSpec> {
    story.broker_ids.iter().enumerate().map(|(index, id)| broker(story, index, *id)).collect()
}

fn broker(story: &Story, index: usize, id: u32) -> BrokerSpec {
    let options = find(&story.brokers, &format!("broker-{id}")).map(|it| it.options.clone()).unwrap_or_default();
    let rack = options.of_broker().rack.map(str::to_owned).or(story.racks().into_iter().cycle().nth(index));
    let bandwidth = options.of_broker().bandwidth.map(|rate| Bytes(rate.per_second()));
    BrokerSpec { id, rack, bandwidth, configs: configs::map(&options), ..BrokerSpec::default() }
}

fn topic(story: &Story, topic: &Thing, index: u32) -> TopicSpec {
    let (count, described) = (story.partition_count(topic), story.partitions_of(&topic.name));
    let listed = described.iter().map(|(_, it)| it.options.of_partition().replicas.len()).find(|length| *length > 0);
    let options = topic.options.of_topic();
    let (factor, shared) = match options.replicas {
        [] => (listed.unwrap_or(story.broker_ids.len().min(3)), &[][..]),
        [factor] => (*factor as usize, &[][..]),
        brokers => (brokers.len(), brokers),
    };
    let brokers = brokers(story);
    let options_of = |number: u32| {
        described.iter().find(|(own, _)| *own == number).map(|(_, it)| it.options.of_partition()).unwrap_or_default()
    };
    let start = |number: u32| {
        let leader = options_of(number).leader.map(|id| id.value as u32);
        brokers.iter().position(|broker| Some(broker.id) == leader).unwrap_or((index + number) as usize)
    };
    let starts = Vec::from_iter((0..count).filter(|number| options_of(*number).replicas.is_empty()).map(start));
    let mut placed = placement::place(&starts, factor, &brokers).into_iter();
    let (mut assignment, mut preloads) = (Vec::new(), Vec::new());
    for number in 0..count {
        let own = options_of(number);
        let leader = own.leader.map(|id| id.value as u32);
        let given = if own.replicas.is_empty() { shared } else { own.replicas };
        let mut replicas = match given {
            [] => placed.next().unwrap_or_default(),
            _ => given.iter().map(|id| *id as u32).collect(),
        };
        let first = replicas.iter().position(|id| Some(*id) == leader).unwrap_or(0);
        replicas[..=first].rotate_right(1);
        assignment.push(replicas);
        preloads.extend(preload(number, &own, options.offset));
    }
    let mut configs = configs::map(&topic.options);
    let mut cleaned = story.acts.iter().filter(|act| act.is(actions::Verb::Clean)).flat_map(|act| &act.subjects);
    if options.compact.unwrap_or_else(|| cleaned.any(|name| story.target(name).0 == topic.name)) {
        configs.entry("cleanup.policy".to_owned()).or_insert("compact".to_owned());
    }
    if story.view_id() == "consumer" && configs.is_empty() {
        preloads.iter_mut().for_each(spell_out);
    }
    let spec = TopicSpec { name: topic.name.clone(), configs, preloads, ..TopicSpec::default() };
    match options.is_placed_randomly {
        true => TopicSpec { partitions: Some(count), replication_factor: Some(factor as u32), ..spec },
        false => TopicSpec { assignment: Some(assignment), ..spec },
    }
}

/// Returns the default replica assignment of the topic at `index`.
pub fn usual_assignment(index: usize, partitions: usize, factor: usize, brokers: &[BrokerSpec]) -> Vec<Vec<u32>> {
    placement::place(&Vec::from_iter(index..index + partitions), factor, brokers)
}

/// Converts the preloaded placeholder records of a short log into real records with empty keys. Polling a placeholder
/// emits no event, so a view could not draw it.
fn spell_out(preload: &mut Preload) {
    const RECORDS_MAX: u64 = 64;
    if let Some(count) = preload.records.take_if(|count| *count <= RECORDS_MAX && preload.keys.is_empty()) {
        (preload.keys, preload.values) = (vec![String::new(); count as usize], vec!["v".to_owned()]);
        (preload.batch_records, preload.batch_size) = (None, None);
    }
}

fn preload(partition: u32, options: &PartitionOptions<'_>, of_topic: Option<u64>) -> Option<Preload> {
    let segments: Vec<u64> = options.segments.iter().copied().filter(|offset| *offset > 0).collect();
    let mut preload = Preload { partition, every: options.every.map(Duration), segments, ..Preload::default() };
    if !options.keys.is_empty() {
        (preload.keys, preload.records) = (options.keys.to_vec(), options.offset);
        let mut given = options.values.iter().cycle();
        preload.values =
            (1..=preload.keys.len()).map(|number| given.next().cloned().unwrap_or(format!("v{number}"))).collect();
        preload.tombstones =
            (0..).zip(&preload.values).filter(|(_, value)| *value == "null").map(|(at, _)| at).collect();
        return Some(preload);
    }
    let records = options.offset.or(of_topic).or(preload.segments.last().copied()).filter(|count| *count > 0)?;
    // Grouping a long log into about 10,000 batches makes it load quickly. Segments must start at batch boundaries.
    let wanted = 10u64.pow(records.ilog10().saturating_sub(3)).max(if records > 1_000 { 10 } else { 1 });
    let in_batch = (1..=wanted).rfind(|size| preload.segments.iter().all(|offset| offset.is_multiple_of(*size)))?;
    preload.every = preload.every.map(|every| Duration(every.0.saturating_mul(in_batch).min(365 * DAY)));
    Some(Preload {
        records: Some(records),
        batch_records: Some(in_batch as u32),
        batch_size: Some(Bytes(in_batch * FILLER_RECORD_BYTES)),
        ..preload
    })
}
