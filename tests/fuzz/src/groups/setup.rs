//! Random clusters for groups: three brokers, two or three topics with producers, and groups of every kind.

use std::collections::BTreeMap;

use engine::rng::Stream;
use engine::scenario::{ConsumerSpec, KeyPattern, Listener, ProducerSpec, TopicSpec, Workload};
use engine::{Duration, Scenario};

/// Names of topics; the last one does not exist at first.
pub(super) const TOPICS: [&str; 4] = ["orders", "orders-eu", "audit", "late"];
/// Consumer names. A consumer's index determines its group.
pub(super) const CONSUMERS: [&str; 8] = ["A", "B", "C", "D", "E", "F", "G", "H"];
/// Patterns that mean the same in both regex dialects, with the topics that they match. Each matches at least one,
/// because Kafka's sticky assignors assign partitions to a member without topics, which then rejoins forever.
pub(super) const PATTERNS: [(&str, &[&str]); 3] =
    [("orders.*", &["orders", "orders-eu"]), ("audit|orders", &["audit", "orders"]), (".*", &TOPICS)];

const CLASSES: &str = "org.apache.kafka.clients.consumer.";

/// The protocols and assignors of a group's members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// All members use this assignor.
    Classic(&'static str),
    /// `[RangeAssignor, CooperativeStickyAssignor]`, the default.
    Default,
    /// Some members list only `CooperativeStickyAssignor`, and others also `RangeAssignor`.
    Rolling,
    /// The consumer protocol.
    Consumer,
    /// Classic members among those of the consumer protocol.
    Mixed,
}

const KINDS: [Kind; 12] = [
    Kind::Classic("Range"),
    Kind::Classic("RoundRobin"),
    Kind::Classic("Sticky"),
    Kind::Classic("CooperativeSticky"),
    Kind::Classic("CooperativeSticky"),
    Kind::Default,
    Kind::Rolling,
    Kind::Consumer,
    Kind::Consumer,
    Kind::Consumer,
    Kind::Mixed,
    Kind::Mixed,
];

/// A group's id and kind.
pub(super) type Plan = (String, Kind);

/// One or two groups.
pub(super) fn plans(random: &mut Stream) -> Vec<Plan> {
    let many = random.below(2) + 1;
    (0..many).map(|number| (format!("g-{number}"), KINDS[random.below(KINDS.len() as u64) as usize])).collect()
}

/// The group of a consumer.
pub(super) fn plan_of<'a>(plans: &'a [Plan], consumer: &str) -> &'a Plan {
    let place = CONSUMERS.iter().position(|name| *name == consumer).unwrap_or(0);
    &plans[place % plans.len()]
}

pub(super) fn scenario(random: &mut Stream, plans: &[Plan]) -> Scenario {
    let mut scenario = Scenario::empty(3);
    scenario.seed = random.draw();
    scenario.network.delay = Duration(random.below(3) * random.below(8_000));
    cluster(random, &mut scenario);
    for name in &TOPICS[..random.below(2) as usize + 2] {
        scenario.topics.push(topic(random, name));
        scenario.producers.push(producer(random, name));
    }
    for name in &CONSUMERS[..random.below(4) as usize + 1] {
        scenario.consumers.push(member(random, name, plan_of(plans, name)));
    }
    scenario
}

fn cluster(random: &mut Stream, scenario: &mut Scenario) {
    let mut set = |name: &str, value: String| scenario.cluster.configs.insert(name.to_string(), value);
    if random.below(2) == 0 {
        set("broker.session.timeout.ms", "2000".to_string());
        set("broker.heartbeat.interval.ms", "500".to_string());
        set("replica.lag.time.max.ms", "3000".to_string());
    }
    set("offsets.topic.num.partitions", (random.below(4) + 1).to_string());
    if random.below(2) == 0 {
        set("min.insync.replicas", "2".to_string());
    }
    set("group.initial.rebalance.delay.ms", [0, 500, 3_000][random.below(3) as usize].to_string());
    set("group.consumer.assignment.interval.ms", [0, 1_000, 1_000, 4_000][random.below(4) as usize].to_string());
    set("group.consumer.regex.refresh.interval.ms", "10000".to_string());
    if random.below(2) == 0 {
        set("group.consumer.min.session.timeout.ms", "6000".to_string());
        set("group.consumer.session.timeout.ms", "9000".to_string());
        set("group.consumer.min.heartbeat.interval.ms", "1000".to_string());
        set("group.consumer.heartbeat.interval.ms", [1_000, 3_000][random.below(2) as usize].to_string());
    }
}

fn topic(random: &mut Stream, name: &str) -> TopicSpec {
    let partitions = Some(random.below(6) as u32 + 1);
    TopicSpec { name: name.to_string(), partitions, replication_factor: Some(3), ..TopicSpec::default() }
}

fn producer(random: &mut Stream, topic: &str) -> ProducerSpec {
    let workload = Workload {
        topic: topic.to_string(),
        key_pattern: Some(KeyPattern { prefix: "user-".to_string(), first: 1, count: 40 }),
        value_size: Some(100),
        every: Some(Duration(random.below(500_000) + 50_000)),
        burst: Some(random.below(3) as u32 + 1),
        ..Workload::default()
    };
    ProducerSpec {
        name: format!("to-{topic}"),
        client: "java".to_string(),
        configs: BTreeMap::new(),
        workload: Some(workload),
        ..Default::default()
    }
}

/// A consumer that may join the group.
pub(super) fn member(random: &mut Stream, name: &str, (group, kind): &Plan) -> ConsumerSpec {
    let mut configs = BTreeMap::new();
    let mut set = |name: &str, value: String| configs.insert(name.to_string(), value);
    set("group.id", group.clone());
    set("auto.offset.reset", if random.below(6) == 0 { "latest" } else { "earliest" }.to_string());
    set("enable.auto.commit", (random.below(3) > 0).to_string());
    set("auto.commit.interval.ms", (random.below(4_500) + 500).to_string());
    set("metadata.max.age.ms", (random.below(4_000) + 1_000).to_string());
    set("max.poll.records", (random.below(20) + 1).to_string());
    if random.below(3) == 0 {
        set("request.timeout.ms", (random.below(8_000) + 2_000).to_string());
    }
    if random.below(4) == 0 {
        // Occasionally, two processes share an instance id.
        let owner = if random.below(4) == 0 { "both" } else { name };
        set("group.instance.id", format!("i-{owner}"));
    }
    let is_of_consumer = match kind {
        Kind::Consumer => true,
        Kind::Mixed => random.below(2) == 0,
        _ => false,
    };
    // At least the classic protocol's session timeout, because librdkafka refuses less.
    set("max.poll.interval.ms", (random.below(30_000) + 10_000).to_string());
    if is_of_consumer {
        set("group.protocol", "consumer".to_string());
        if let assignor @ 1.. = random.below(3) {
            set("group.remote.assignor", ["uniform", "range"][assignor as usize - 1].to_string());
        }
    } else {
        set("session.timeout.ms", (random.below(4_000) + 6_000).to_string());
        set("heartbeat.interval.ms", (random.below(2_500) + 500).to_string());
        if let Some(assignors) = assignors(random, *kind) {
            set("partition.assignment.strategy", assignors);
        }
    }
    let mut spec = ConsumerSpec {
        name: name.to_string(),
        configs,
        processing: (random.below(3) == 0).then(|| Duration(random.below(20_000))),
        listener: Listener {
            commit_in_revoked: random.below(3) == 0,
            commit_in_lost: random.below(5) == 0,
            reload: (random.below(5) == 0).then(|| Duration(random.below(200_000))),
            ..Listener::default()
        },
        keep_on_error: (random.below(2) == 0).then_some(1_000),
        ..ConsumerSpec::default()
    };
    match random.below(if is_of_consumer { 8 } else { 7 }) {
        0 => spec.subscribe = vec![TOPICS[1].to_string(), TOPICS[3].to_string()],
        1 => spec.subscribe = vec![TOPICS[0].to_string()],
        2 => spec.pattern = Some(PATTERNS[random.below(3) as usize].0.to_string()),
        7 => spec.re2j = Some(PATTERNS[random.below(3) as usize].0.to_string()),
        _ => spec.subscribe = vec![TOPICS[0].to_string(), TOPICS[1].to_string()],
    }
    spec
}

fn assignors(random: &mut Stream, kind: Kind) -> Option<String> {
    let named = |name: &str| format!("{CLASSES}{name}Assignor");
    match kind {
        Kind::Classic(name) => Some(named(name)),
        Kind::Default => None,
        Kind::Rolling | Kind::Mixed if random.below(2) == 0 => Some(named("CooperativeSticky")),
        Kind::Rolling | Kind::Mixed => Some(format!("{},{}", named("CooperativeSticky"), named("Range"))),
        Kind::Consumer => None,
    }
}

/// A member's rebalance protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RebalanceProtocol {
    /// Classic: it revokes all partitions before it rejoins.
    Eager,
    /// Classic: it keeps the partitions that do not move.
    Cooperative,
    /// The consumer protocol.
    Consumer,
}

/// The rebalance protocol that a consumer's configs select.
pub(super) fn protocol(spec: &ConsumerSpec) -> RebalanceProtocol {
    if spec.configs.get("group.protocol").is_some_and(|protocol| protocol == "consumer") {
        return RebalanceProtocol::Consumer;
    }
    let assignors = spec.configs.get("partition.assignment.strategy");
    let is_cooperative = assignors.is_some_and(|list| *list == format!("{CLASSES}CooperativeStickyAssignor"));
    if is_cooperative { RebalanceProtocol::Cooperative } else { RebalanceProtocol::Eager }
}
