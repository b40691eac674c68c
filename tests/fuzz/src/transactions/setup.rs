//! Random clusters for transactions: three brokers, durable topics, producers of every kind, and two consumers.

use std::collections::BTreeMap;

use engine::rng::Stream;
use engine::scenario::{ConsumerSpec, ProducerSpec, TopicSpec};
use engine::{Duration, Scenario};

/// The topic that every scenario has.
pub(super) const TOPIC: &str = "t";
/// A topic with one replica, so that its partition can be without a leader.
pub(super) const UNREPLICATED: &str = "lonely";
/// Names of producers; the first two share their transactional id, and so may the third.
pub(super) const PRODUCERS: [&str; 6] = ["A", "B", "C", "D", "E", "F"];

pub(super) fn scenario(random: &mut Stream) -> Scenario {
    let mut scenario = Scenario::empty(3);
    scenario.seed = random.draw();
    scenario.network.delay = Duration(random.below(3) * random.below(8_000));
    let mut set = |name: &str, value: String| scenario.cluster.configs.insert(name.to_string(), value);
    set("min.insync.replicas", "2".to_string());
    if random.below(2) == 0 {
        set("broker.session.timeout.ms", "2000".to_string());
        set("broker.heartbeat.interval.ms", "500".to_string());
        set("replica.lag.time.max.ms", "3000".to_string());
    }
    if random.below(2) == 0 {
        let scan = (random.below(9) + 1) * 1_000;
        set("transaction.abort.timed.out.transaction.cleanup.interval.ms", scan.to_string());
    }
    let version = [0, 1, 1, 2, 2, 2, 2][random.below(7) as usize];
    scenario.cluster.features.insert("transaction.version".to_string(), version);
    if random.below(3) == 0 {
        scenario.cluster.features.insert("eligible.leader.replicas.version".to_string(), 0);
    }
    if random.below(8) == 0 {
        scenario.cluster.first_producer_id = Some(random.below(1_000));
    }
    scenario.topics.push(topic(TOPIC, random.below(3) as u32 + 1, 3));
    if random.below(4) == 0 {
        scenario.topics.push(topic(UNREPLICATED, 1, 1));
    }
    let many = random.below(4) as usize + 2;
    for name in PRODUCERS.into_iter().take(many) {
        scenario.producers.push(producer(random, name));
    }
    for isolation in ["read_committed", "read_uncommitted"] {
        scenario.consumers.push(ConsumerSpec {
            name: isolation.to_string(),
            assign: scenario.topics.iter().map(|topic| topic.name.clone()).collect(),
            configs: BTreeMap::from([("isolation.level".to_string(), isolation.to_string())]),
            ..ConsumerSpec::default()
        });
    }
    scenario
}

fn topic(name: &str, partitions: u32, replicas: u32) -> TopicSpec {
    let min_isr = replicas.min(2).to_string();
    TopicSpec {
        name: name.to_string(),
        partitions: Some(partitions),
        replication_factor: Some(replicas),
        configs: BTreeMap::from([("min.insync.replicas".to_string(), min_isr)]),
        ..TopicSpec::default()
    }
}

/// A random producer. Its name determines its `transactional.id`.
pub(super) fn producer(random: &mut Stream, name: &str) -> ProducerSpec {
    let is_java = random.below(3) > 0;
    let id = match name {
        "A" | "B" => Some("tx-0"),
        "C" if random.below(2) == 0 => Some("tx-0"),
        "C" | "D" => Some("tx-1"),
        _ => None,
    };
    let mut configs = if is_java { java(random) } else { librdkafka(random) };
    match id {
        Some(id) => drop(configs.insert("transactional.id".to_string(), id.to_string())),
        None => drop(configs.insert("enable.idempotence".to_string(), (random.below(3) > 0).to_string())),
    }
    ProducerSpec {
        name: name.to_string(),
        client: if is_java { "java" } else { "librdkafka" }.to_string(),
        configs,
        ..Default::default()
    }
}

fn java(random: &mut Stream) -> BTreeMap<String, String> {
    let mut configs = BTreeMap::new();
    let mut set = |name: &str, value: u64| configs.insert(name.to_string(), value.to_string());
    let (linger, request) = (random.below(2) * random.below(60), random.below(4_000) + 500);
    set("linger.ms", linger);
    set("request.timeout.ms", request);
    set("delivery.timeout.ms", linger + request + random.below(12_000));
    set("transaction.timeout.ms", random.below(28_000) + 1_500);
    set("max.block.ms", random.below(9_000) + 500);
    set("batch.size", [1, 100, 500, 2_000, 16_384][random.below(5) as usize]);
    set("buffer.memory", [2_000, 20_000, 100_000][random.below(3) as usize]);
    set("max.in.flight.requests.per.connection", random.below(5) + 1);
    set("metadata.max.age.ms", random.below(9_000) + 500);
    configs
}

fn librdkafka(random: &mut Stream) -> BTreeMap<String, String> {
    let mut configs = BTreeMap::new();
    let mut set = |name: &str, value: u64| configs.insert(name.to_string(), value.to_string());
    let timeout = random.below(28_000) + 1_500;
    set("linger.ms", random.below(2) * random.below(60));
    set("transaction.timeout.ms", timeout);
    set("message.timeout.ms", timeout - random.below(1_000));
    set("socket.timeout.ms", random.below(4_000) + 1_000);
    set("batch.num.messages", random.below(10) + 1);
    set("topic.metadata.refresh.interval.ms", random.below(9_000) + 500);
    configs
}
