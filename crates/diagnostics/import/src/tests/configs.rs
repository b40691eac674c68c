//! Brokers and clients from properties, JSON and logs, all with Kafka's own names.

use super::{Built, build, file, pairs};
use engine::spelling::Spelled;

/// `library: configs` of each producer that runs, then of each consumer.
#[track_caller]
pub(super) fn check(text: &str, expected: &[&str]) -> Built {
    let built = build(text);
    let snapshot = built.at(10_000);
    let producers = snapshot.producers.iter().map(|it| format!("{}: {}", it.client, pairs(&it.configs)));
    let consumers = built.scenario.consumers.iter();
    let consumers =
        consumers.map(|it| format!("{}: {}", it.client.as_deref().unwrap_or("java"), pairs(&it.spelled_configs())));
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

#[track_caller]
pub(super) fn check_brokers(text: &str, expected: &[&str]) -> Built {
    let built = build(text);
    let describe = |it: &engine::snapshot::BrokerSnapshot| {
        let (shared, own) = (pairs(&built.scenario.cluster.configs), pairs(&it.static_configs));
        format!("{} {}: {}", it.id, it.rack.as_deref().unwrap_or("-"), format!("{shared} {own}").trim())
    };
    assert_eq!(built.at(0).brokers.iter().map(describe).collect::<Vec<_>>(), expected);
    built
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

#[test]
fn quotes_and_comments_are_part_of_a_java_value() {
    check("group.id=\"billing\"", &["java: group.id=\"billing\""]).assert_note("quotes as part of the value");
    check("group.id=billing # old", &["java: group.id=billing # old"]).assert_note("comment");
    check("acks=\"1\"", &["java: acks=1"]).assert_note("only the bare value");
    check("export KAFKA_GROUP_ID=\"billing\"", &["java: group.id=billing"]);
    check(
        "group.id: \"billing\"\ngroup.instance.id: null\nmax.poll.records: 1_000",
        &["java: group.id=billing max.poll.records=1000"],
    );
    assert_eq!(check("acks=1\nlinger.ms=${env:LINGER}", &["java: acks=1"]).skipped(), [2]);
}

#[test]
fn several_broker_files_keep_their_own_configs() {
    let controller = "process.roles=controller\nnode.id=100\nnum.partitions=9\n";
    for text in [format!("{controller}process.roles=broker\nnode.id=1"), format!("node.id=1\n\n{controller}")] {
        check_brokers(&text, &["1 -: num.partitions=9"]).assert_note("node 100");
    }
    assert!(super::read(controller).scenario.unwrap_err().message.contains("process.roles=controller"));
    check_brokers("broker.id=0\n\nnum.partitions=2\nnode.id=1\nbroker.id=1", &["0 -: ", "1 -: num.partitions=2"]);
    check_brokers("node.id=1\nnum.partitions=2\nnum.partitions=3", &["1 -: num.partitions=3"]);
    check_brokers("- KAFKA_NODE_ID=${ID:-1}\n- KAFKA_NUM_PARTITIONS=${N:-1}", &["1 -: num.partitions=1"]);
    check_brokers("      KAFKA_NODE_ID: 1\n      KAFKA_NUM_PARTITIONS: '4'", &["1 -: num.partitions=4"]);
}

#[test]
fn a_logged_block_is_what_its_heading_says() {
    let admin = "[main] INFO AdminClientConfig values: \n\tdefault.api.timeout.ms = 60000\n\tretries = 5\n\n";
    let consumer = "INFO o.a.k.c.consumer.ConsumerConfig : ConsumerConfig values: \n\tclient.id = c\n\tgroup.id = g\n";
    let after = "INFO Kafka version: 4.1.0\nINFO Request joining group due to: need to re-join\n";
    check(&format!("{admin}{consumer}{after}"), &["java: client.id=c group.id=g"]).assert_note("AdminClientConfig");
    assert!(super::read(admin).scenario.unwrap_err().message.contains("AdminClientConfig"));
    check(
        "StreamsConfig values:\n\tapplication.id = a\nProducerConfig values:\n\tclient.id = p",
        &["java: client.id=p"],
    );
    check(
        r#"{"message":"ProducerConfig values: \n\tacks = 1\n\tlinger.ms = 5\n","level":"INFO"}"#,
        &["java: acks=1 linger.ms=5"],
    );
    check("ProducerConfig values: acks = 1 linger.ms = 5", &["java: acks=1 linger.ms=5"]);
    check("10:01Z ProducerConfig values:\n10:01Z \tacks = 1\n10:01Z \tlinger.ms = 5", &["java: acks=1 linger.ms=5"]);
    let node = |id: u32, roles: &str| {
        format!(
            "k{id}  | INFO KafkaConfig values: \nk{id}  | \tbroker.id = -1\nk{id}  | \tnode.id = {id}\n\
                 k{id}  | \tprocess.roles = [{roles}]\nk{id}  |  (kafka.server.KafkaConfig)\n"
        )
    };
    let log = [node(1, "controller"), node(2, "broker"), node(2, "broker"), node(3, "broker, controller")].concat();
    assert_eq!(check_brokers(&log, &["2 -: ", "3 -: "]).skipped().len(), 0);
}

#[test]
fn the_placeholders_of_a_hosted_clusters_template_do_not_matter() {
    check("bootstrap.servers={{ BROKER_ENDPOINT }}\nacks=all", &["java: acks=all"]);
}
