//! The clusters that are measured. They use only what the reference's engine has, too.

use engine::scenario::{ConsumerSpec, KeyPattern, ProducerSpec, TopicSpec, Workload};
use engine::{Command, Duration, Observer, Scenario, Time, Timeline};

const TOPIC: &str = "events";

/// A producer with default values. The reference's `ProducerSpec` has other fields, and no `Default`.
fn idle_producer() -> ProducerSpec {
    serde_json::from_str(r#"{ "name": "idle" }"#).expect("a producer needs only a name")
}

/// One topic with three replicas, and four producers that each send `burst` records `every` so often.
fn cluster(brokers: u32, partitions: u32, every: Duration, burst: u32) -> Scenario {
    let mut scenario = Scenario::empty(brokers);
    scenario.topics.push(TopicSpec {
        name: TOPIC.to_string(),
        partitions: Some(partitions),
        replication_factor: Some(3),
        configs: [("min.insync.replicas".to_string(), "2".to_string())].into(),
        ..TopicSpec::default()
    });
    for (number, client) in ["java", "librdkafka", "sarama", "java"].into_iter().enumerate() {
        scenario.producers.push(ProducerSpec {
            name: format!("producer-{number}"),
            client: client.to_string(),
            configs: Default::default(),
            workload: Some(Workload {
                topic: TOPIC.to_string(),
                key_pattern: Some(KeyPattern { prefix: "user-".to_string(), first: 1, count: 1_000 }),
                value: Some("login".to_string()),
                every: Some(every),
                burst: Some(burst),
                ..Workload::default()
            }),
            ..idle_producer()
        });
    }
    scenario
}

/// About 1,000 queue entries in a simulated second.
pub fn busy() -> Scenario {
    cluster(3, 36, Duration::from_millis(44), 1)
}

/// 20,000 records in a simulated second.
pub fn loaded() -> Scenario {
    cluster(3, 36, Duration::from_millis(2), 10)
}

/// A cluster with `rate` records a second, and a group of four consumers.
pub fn partitioned(brokers: u32, partitions: u32, rate: u32) -> Scenario {
    let mut scenario = cluster(brokers, partitions, Duration::from_millis(100), rate.div_ceil(40));
    for workload in scenario.producers.iter_mut().filter_map(|producer| producer.workload.as_mut()) {
        workload.key_pattern = Some(KeyPattern { prefix: "user-".to_string(), first: 1, count: 100_000 });
    }
    with_group(scenario)
}

/// 24 partitions, one producer with 1,000 records a second, and a group of three consumers.
pub fn everyday() -> Scenario {
    let mut scenario = with_group(cluster(3, 24, Duration::from_millis(1), 1));
    scenario.producers.truncate(1);
    scenario.consumers.truncate(3);
    scenario
}

/// Adds a group of four consumers.
pub fn with_group(mut scenario: Scenario) -> Scenario {
    let configs = [("group.id", "g"), ("auto.offset.reset", "earliest")];
    let consumer = |number| ConsumerSpec {
        name: format!("consumer-{number}"),
        subscribe: vec![TOPIC.to_string()],
        configs: configs.map(|(name, value)| (name.to_string(), value.to_string())).into(),
        ..ConsumerSpec::default()
    };
    scenario.consumers = (0..4).map(consumer).collect();
    scenario
}

/// A timeline at time 0.
pub fn start(scenario: Scenario) -> Timeline {
    Timeline::new(scenario, ()).expect("the measured cluster is valid")
}

/// Runs for 30 s, in which a broker is killed, is fenced, and rejoins.
pub fn run_with_failure(timeline: &mut Timeline<impl Observer>) {
    for (seconds, command) in [(5, Command::KillBroker { broker: 2 }), (20, Command::StartBroker { broker: 2 })] {
        timeline.advance_to(Time::from_millis(seconds * 1_000));
        timeline.act(command).expect("the cluster has this broker");
    }
    timeline.advance_to(Time::from_millis(30_000));
}
