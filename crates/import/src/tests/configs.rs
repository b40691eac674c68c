//! Brokers and clients from properties, YAML, JSON and logs.

use super::{Built, build, file, pairs};

/// `library: configs` of each producer that runs, then of each consumer.
#[track_caller]
fn check(text: &str, expected: &[&str]) -> Built {
    let built = build(text);
    let snapshot = built.at(10_000);
    let producers = snapshot.producers.iter().map(|it| format!("{}: {}", it.client, pairs(&it.configs)));
    let consumers = built.scenario.consumers.iter();
    let consumers = consumers.map(|it| format!("{}: {}", it.client.as_deref().unwrap_or("java"), pairs(&it.configs)));
    assert_eq!(producers.chain(consumers).collect::<Vec<_>>(), expected);
    let members = snapshot.groups.iter().flat_map(|group| &group.members);
    assert_eq!(members.count(), built.scenario.consumers.len());
    assert_eq!(pairs(&built.scenario.cluster.configs), "");
    built
}

#[test]
fn properties_of_clients_become_clients() {
    check(&file("client-java-cloud.properties"), &["java: acks=all compression.type=lz4 linger.ms=20"]);
    check(
        &file("producer.properties"),
        &["java: acks=all compression.type=lz4 linger.ms=20 metadata.max.age.ms=1000 request.timeout.ms=5000"],
    );
    check(
        &file("client-librdkafka-consumer.properties"),
        &["librdkafka: auto.offset.reset=earliest group.id=invoices session.timeout.ms=45000"],
    );
    check("queue.buffering.max.ms=50 # tuned\nacks='1'", &["librdkafka: acks=1 queue.buffering.max.ms=50"]);
    check("acks=1\ngroup.id=g\nclient.id=a", &["java: acks=1 client.id=a", "java: client.id=a group.id=g"]);
    assert_eq!(check("acks=1\nsession.timeout.ms=45000", &["java: acks=1"]).skipped(), [2]);
}

#[test]
fn json_and_logged_configs_become_clients() {
    check(
        "{'group.id': 'g', \"enable.partition.eof\": true,\n'sasl.password': 'PLACEHOLDER'}",
        &["librdkafka: enable.partition.eof=true group.id=g"],
    );
    check(
        "12:00:01 INFO ProducerConfig values: \n\tacks = -1\n\tinterceptor.classes = []\n\ttransactional.id = null\n\
         \tssl.key.password = null\n\n12:00:02 INFO ConsumerConfig values: \n\tgroup.id = g\n\tclient.rack = \n\
         \tpartition.assignment.strategy = [class RangeAssignor, class StickyAssignor]",
        &["java: acks=-1", "java: group.id=g partition.assignment.strategy=class RangeAssignor, class StickyAssignor"],
    );
}

#[test]
fn what_the_engine_refuses_is_left_out_with_a_note() {
    check("acks=2\nlinger.ms=5", &["java: linger.ms=5"]).assert_note("acks of producer was left out");
    check("group.id=g\nsession.timeout.ms=2000", &["java: group.id=g"]).assert_note("Heartbeat must be set lower");
}

#[test]
fn yaml_aliases_are_expanded_unless_they_hold_a_secret_or_explode() {
    let shared = "name: &name shop\ncommon: &common\n  fetch-max-wait: 2s\n  max-poll-records: 5\n";
    let consumer = "spring.kafka:\n  consumer:\n    <<: *common\n    max-poll-records: 7\n    group-id: *name\n";
    check(&format!("{shared}{consumer}"), &["java: fetch.max.wait.ms=2000 group.id=shop max.poll.records=7"]);
    let secret = "spring.kafka:\n  ssl.key-password: &p PLACEHOLDER\n  consumer:\n    group-id: g\n    client-id: *p\n";
    assert_eq!(check(secret, &["java: group.id=g"]).skipped(), [5]);
    let doubling: String = (1..40).map(|n| format!("a{n}: &a{n}\n  x: *a{0}\n  y: *a{0}\n", n - 1)).collect();
    check(&format!("spring.kafka:\n  consumer.group-id: g\na0: &a0 1\n{doubling}"), &["java: group.id=g"]);
}

#[test]
fn spring_configs_become_clients() {
    let expected = [
        "java: acks=all linger.ms=10 transactional.id=shop-0",
        "java: auto.offset.reset=earliest group.id=shop max.poll.records=50",
    ];
    let yaml = file("spring-application.yml");
    assert_eq!(check(&yaml, &expected).skipped(), [2]);
    check(&yaml.replace("  ", "\t").replace("8080", "@port@"), &expected);
    let profile = "---\nspring:\n  config.activate.on-profile: test\n  kafka.producer.acks: 0";
    check(&format!("{yaml}{profile}"), &expected).assert_note("test is not used");
    check(
        "spring.application.name=shop\nspring.kafka.consumer.groupId=${spring.application.name}\n\
         spring.kafka.consumer.fetch-max-wait=${WAIT:2s}\nspring.kafka.consumer.isolation-level=READ_COMMITTED\n\
         spring.kafka.consumer.max-poll-records=${RECORDS}\nSPRING_KAFKA_PRODUCER_BATCH_SIZE=32KB\n\
         spring.kafka.producer.properties[retries]=4\nspring.kafka.producer.retries=3\n\
         spring.kafka.properties[sasl.jaas.config]=PLACEHOLDER",
        &[
            "java: batch.size=32768 retries=4",
            "java: fetch.max.wait.ms=2000 group.id=shop isolation.level=read_committed",
        ],
    );
    check("spring.kafka.producer.transaction-id-prefix=${POD}-", &["java: transactional.id=POD-0"]).assert_note("POD");
    check("kafka:\n  consumer:\n    group-id: g\n  listener:\n    concurrency: 2", &["java: group.id=g"; 2]);
}

#[track_caller]
fn check_brokers(text: &str, expected: &[&str]) {
    let built = build(text);
    let describe = |it: &engine::snapshot::BrokerSnapshot| {
        let (shared, own) = (pairs(&built.scenario.cluster.configs), pairs(&it.static_configs));
        format!("{} {}: {shared}{own}", it.id, it.rack.as_deref().unwrap_or("-"))
    };
    assert_eq!(built.at(0).brokers.iter().map(describe).collect::<Vec<_>>(), expected);
}

#[test]
fn properties_of_brokers_become_brokers() {
    check_brokers(&file("broker-with-secrets.properties"), &["1 -: num.partitions=4"]);
    check_brokers(
        &file("broker-rack.properties"),
        &[
            "1 eu-1a: default.replication.factor=3 min.insync.replicas=2 num.partitions=6 offsets.topic.replication.factor=3",
        ],
    );
    let configs = pairs(&build(&file("space-separator.properties")).scenario.cluster.configs);
    assert_eq!(configs, "log.retention.hours=72 num.partitions=6");
    check_brokers(
        "services:\n  a:\n    environment:\n      KAFKA_NODE_ID: 1\n      KAFKA_BROKER_RACK: x\n      \
         KAFKA_NUM_PARTITIONS: 2\n  b:\n    environment:\n      - KAFKA_CFG_NODE_ID=5\n      - KAFKA_CFG_NUM_PARTITIONS=2",
        &["1 x: num.partitions=2", "5 -: num.partitions=2"],
    );
}

#[test]
fn topic_configs_become_a_topic() {
    let snapshot = build("retention.ms=5\ncompression.type=lz4").at(0);
    assert_eq!(pairs(&snapshot.topics[0].configs), "compression.type=lz4 retention.ms=5");
}
