//! Random clusters: brokers, topics with their guarantees, producers, consumers and a network.

use std::collections::BTreeMap;

use engine::rng::Stream;
use engine::scenario::{Brokers, ConsumerSpec, KeyPattern, ProducerSpec, TopicSpec, Workload};
use engine::{Duration, Scenario};

/// The topic names of a scenario. Commands may use one more, which does not exist initially.
pub(super) const TOPICS: u64 = 3;

pub(super) fn scenario(random: &mut Stream) -> Scenario {
    let mut scenario = Scenario::empty(random.below(4) as u32 + 1);
    let Brokers::Count(brokers) = scenario.cluster.brokers else {
        unreachable!("an empty scenario counts its brokers")
    };
    scenario.seed = random.draw();
    scenario.network.delay = Duration(random.below(3) * random.below(20_000));
    cluster(random, &mut scenario);
    for number in 0..random.below(TOPICS) + 1 {
        scenario.topics.push(topic(random, number, brokers));
    }
    for number in 0..random.below(4) {
        scenario.producers.push(producer(random, format!("producer-{number}")));
    }
    for number in 0..random.below(3) {
        scenario.consumers.push(ConsumerSpec {
            name: format!("reader-{number}"),
            assign: vec![format!("topic-{}", random.below(TOPICS))],
            behind: Some(random.below(2) * random.below(9)),
            ..ConsumerSpec::default()
        });
    }
    scenario
}

/// In half of the clusters, timeouts are short enough for a run to see brokers fenced and ISRs shrink.
fn cluster(random: &mut Stream, scenario: &mut Scenario) {
    if random.below(2) == 0 {
        let hasty = [
            ("broker.session.timeout.ms", "2000"),
            ("broker.heartbeat.interval.ms", "500"),
            ("replica.lag.time.max.ms", "3000"),
        ];
        scenario.cluster.configs.extend(hasty.map(|(name, value)| (name.to_string(), value.to_string())));
    }
    if random.below(4) == 0 {
        scenario.cluster.features.insert("eligible.leader.replicas.version".to_string(), 0);
    }
    if random.below(4) == 0 {
        scenario.cluster.controller_failover = Some(Duration(random.below(500_000)));
    }
}

fn topic(random: &mut Stream, number: u64, brokers: u32) -> TopicSpec {
    let mut configs = BTreeMap::new();
    let mut set = |name: &str, value: String| configs.insert(name.to_string(), value);
    set("min.insync.replicas", (random.below(3) + 1).to_string());
    if random.below(4) == 0 {
        set("unclean.leader.election.enable", "true".to_string());
    }
    if random.below(4) == 0 {
        set("segment.ms", "1000".to_string());
    }
    match random.below(8) {
        0 => drop(set("cleanup.policy", "compact".to_string())),
        1 => drop(set("retention.ms", "2000".to_string())),
        _ => {}
    }
    TopicSpec {
        name: format!("topic-{number}"),
        partitions: Some(random.below(6) as u32 + 1),
        replication_factor: Some(random.below(u64::from(brokers.min(3))) as u32 + 1),
        configs,
        ..TopicSpec::default()
    }
}

/// A producer of any library. Half are Java producers, with any value of `acks`.
pub(super) fn producer(random: &mut Stream, name: String) -> ProducerSpec {
    let clients = partitioner::clients();
    let mut configs = BTreeMap::new();
    let any = clients[random.below(clients.len() as u64) as usize].id;
    let client = if random.below(2) == 0 { "java" } else { any };
    if client == "java" {
        match random.below(4) {
            0 => drop(configs.insert("acks".to_string(), random.below(2).to_string())),
            1 => drop(configs.insert("enable.idempotence".to_string(), "false".to_string())),
            _ => {}
        }
        if random.below(2) == 0 {
            configs.insert("linger.ms".to_string(), random.below(50).to_string());
            configs.insert("batch.size".to_string(), random.below(3_000).to_string());
            configs.insert("metadata.max.age.ms".to_string(), (random.below(900) + 100).to_string());
        }
        if random.below(2) == 0 {
            configs.insert("request.timeout.ms".to_string(), "1000".to_string());
            configs.insert("delivery.timeout.ms".to_string(), (random.below(9_000) + 1_100).to_string());
        }
    }
    let workload = (random.below(4) > 0).then(|| workload(random));
    ProducerSpec { name, client: client.to_string(), configs, workload, ..Default::default() }
}

pub(super) fn workload(random: &mut Stream) -> Workload {
    let pattern = KeyPattern { prefix: "user-".to_string(), first: 1, count: random.below(40) + 1 };
    Workload {
        topic: format!("topic-{}", random.below(TOPICS)),
        key_pattern: (random.below(3) > 0).then_some(pattern),
        value_size: Some(random.below(2_000) as u32),
        every: Some(Duration(random.below(300_000) + 1_000)),
        burst: Some(random.below(4) as u32 + 1),
        skew_percent: (random.below(3) == 0).then_some(60),
        ..Workload::default()
    }
}
