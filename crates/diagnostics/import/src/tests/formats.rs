//! Formats that are refused, and texts that are too large.

use super::{build, file, read};
use crate::read_if_recognized;

/// A part of the format's name, and a text in it.
const UNSUPPORTED: &[(&str, &str)] = &[
    ("Strimzi", "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnect\nspec:\n  replicas: 5"),
    ("Strimzi", "spec:\n  kafka:\n    config:\n      min.insync.replicas: 2"),
    ("Strimzi", r#"{"apiVersion": "kafka.strimzi.io/v1", "kind": "KafkaUser", "metadata": {"name": "a"}}"#),
    ("Confluent for", "apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nspec:\n  replicas: 3"),
    ("Kubernetes", "apiVersion: v1\nkind: ConfigMap\ndata:\n  server.properties: |\n    node.id=1"),
    ("Kubernetes", "env:\n  - name: KAFKA_NODE_ID\n    value: \"1\""),
    ("Helm values", "controller:\n  replicaCount: 3\nextraConfig: |\n  num.partitions=3"),
    (
        "Helm values",
        "kafka:\n  image: confluentinc/cp-kafka\n  brokers: 5\n  configurationOverrides:\n    num.partitions: 3",
    ),
    ("Helm template", "spec:\n  replicas: {{ .Values.count }}\n{{- if .Values.a }}"),
    ("Terraform plan", "  + resource \"kafka_topic\" \"a\" {\n      + name = \"a\"\n    }"),
    ("CloudFormation", "Resources:\n  A:\n    Type: AWS::MSK::Cluster"),
    ("Ansible", "- hosts: all\n  vars:\n    kafka_num_partitions: 3"),
    ("Ansible", "all:\n  vars:\n    kafka_broker_custom_properties:\n      num.partitions: 3"),
    ("Ansible", "kafka_broker_id: 1\nkafka_num_partitions: 3"),
    ("Jinja", "broker.id={{ id }}\nnum.partitions=3"),
    ("Kafka Streams", "quarkus.kafka-streams.topics=a\nkafka.bootstrap.servers=a:1"),
    ("Micronaut", "kafka:\n  bootstrap:\n    servers: a:1\n  consumers:\n    default:\n      max.poll.records: 5"),
    ("Kafka Streams", "spring.cloud.stream.kafka.streams.binder.application-id=count"),
    ("Kafka Connect", r#"{"name": "sink", "config": {"connector.class": "FileStreamSink", "topics": "a"}}"#),
    ("Kafka Connect", "bootstrap.servers=a:1\ngroup.id=connect\nkey.converter=a.B\noffset.storage.topic=o"),
    (
        "MirrorMaker",
        "clusters = a, b\na.bootstrap.servers = a:1\na->b.enabled = true\noffset.storage.replication.factor=1",
    ),
    ("Kafka Streams", "application.id=count\nbootstrap.servers=a:1"),
    ("Kafka Streams", "spring.kafka.streams.application-id=count"),
    ("Schema Registry", "listeners=http://a:1\nkafkastore.topic=_schemas"),
    ("ZooKeeper", "dataDir=/tmp/z\nclientPort=2181"),
    ("XML", "<bean id=\"p\">\n  <entry key=\"acks\" value=\"all\"/>\n</bean>"),
    ("Dockerfile", "FROM apache/kafka:4.1.0\nENV KAFKA_NODE_ID=1"),
    ("docker run", "docker run -d \\\n  -e KAFKA_NODE_ID=1 \\\n  apache/kafka"),
    ("Rust", "let config = ClientConfig::new();"),
    ("appsettings", r#"{"Kafka": {"BootstrapServers": "a:1", "GroupId": "g"}}"#),
    ("HOCON", "akka.kafka.consumer {\n  kafka-clients {\n    group.id = \"g\"\n  }\n}"),
    ("Logstash", "input {\n  kafka {\n    group_id => \"g\"\n  }\n}"),
    ("Filebeat", "output.kafka:\n  topic: a\n  required_acks: 1"),
    ("Telegraf", "[[inputs.kafka_consumer]]\n  consumer_group = \"g\""),
    ("CI workflow", "jobs:\n  test:\n    services:\n      kafka:\n        image: apache/kafka"),
    ("Avro", r#"{"type": "record", "name": "A", "fields": [{"name": "id", "type": "long"}]}"#),
];

#[test]
fn a_format_that_is_not_read_is_refused_by_name() {
    for (name, text) in UNSUPPORTED {
        for text in [text.to_string(), format!("```\r\n{}\r\n```", text.replace('\n', "\r\n"))] {
            let pasted = read_if_recognized(&text).unwrap_or_else(|| panic!("{text}\n{:?}", read(&text)));
            let error = pasted.scenario.expect_err(&text);
            assert!(error.message.contains(name) && pasted.report.skipped.is_empty(), "{error}\n{text}");
        }
    }
}

#[test]
fn unknown_yaml_is_refused_although_some_names_are_kafkas() {
    let error = read("service:\n  port: 1\n  mode: a\nretries: 3").scenario.unwrap_err();
    assert!(error.message.contains("not a Compose file"), "{error}");
}

#[test]
fn tool_output_is_read_beside_a_format_that_is_not() {
    build(&(file("topic-cut-off.txt") + "\n" + UNSUPPORTED[0].1)).assert_note("Strimzi");
}

#[test]
fn a_broken_scenario_is_not_taken_for_another_format() {
    for text in
        ["name = \"a\"\n[[topic]]\nconfigs = {\n", "name = \"a\"\nsed = 1", r#"{"name": "a", "topic": [{"nam": 1}]}"#]
    {
        assert_eq!(read_if_recognized(text), None, "{text}");
    }
}

#[test]
fn a_syntax_error_that_changes_the_tree_is_refused() {
    let text = "services:\n  a:\n    image: apache/kafka\n b:\n    image: apache/kafka";
    assert!(read(text).scenario.unwrap_err().message.contains("Line 4 is not valid YAML"));
}

#[test]
fn hostile_trees_are_refused() {
    let doubling: String = (1..40).map(|n| format!("a{n}: &a{n}\n  x: *a{0}\n  y: *a{0}\n", n - 1)).collect();
    let chain: String = (1..100).map(|n| format!("a{n}: &a{n}\n  x: *a{}\n", n - 1)).collect();
    let texts = [
        format!("a0: &a0 1\n{doubling}"),
        format!("a0: &a0 1\n{chain}"),
        format!("a: &a {}\nb:\n  c: [{}]", "x".repeat(100_000), "*a,".repeat(1_000)),
        "a: &a\n  b: *a".to_string(),
        format!("{{\"a\": {}", "[".repeat(100_000)),
        format!("a:\n  {}b", "- ".repeat(100_000)),
    ];
    for text in texts {
        assert_eq!(read(&text).scenario.expect_err(&text[..20.min(text.len())]).code, "import.too_large");
    }
    let cycle = "a=${b}${b}\nb=${a}${a}\nspring.kafka.producer.retries=${a}";
    assert!(build(cycle).scenario.producers[0].configs.is_empty());
}
