//! Compose files.

use super::configs::check_brokers;
use super::{build, file, pairs, read};

/// A file with these services, each with an image and the lines of its `environment`.
fn compose(services: &[(&str, &str, &str)]) -> String {
    let service = |(name, image, variables): &(&str, &str, &str)| {
        format!("  {name}:\n    image: {image}\n    environment:\n      {}\n", variables.replace('\n', "\n      "))
    };
    format!("services:\n{}", services.iter().map(service).collect::<String>())
}

#[test]
fn controllers_and_other_services_are_not_brokers() {
    let shared = "group.initial.rebalance.delay.ms=0 offsets.topic.replication.factor=3";
    let text = file("compose-isolated-controllers.yml");
    let saved = [
        text.clone(),
        format!("\u{feff}{}", text.replace('\n', "\r\n")),
        format!("My file:\n```yaml\n{text}```\nWhy?"),
    ];
    for text in saved {
        let built =
            check_brokers(&text, &[&format!("4 a: {shared}"), &format!("5 b: {shared}"), &format!("6 c: {shared}")]);
        built.assert_note("controller-1, controller-2, controller-3");
    }
    let built =
        check_brokers(&file("compose-zookeeper.yml"), &["1 -: num.partitions=1 offsets.topic.replication.factor=1"]);
    built.assert_note("zookeeper, registry, connect, setup, ui, shop");
    built.assert_note("commands of setup are not run");
    let error = read(&compose(&[("panda", "redpandadata/redpanda", "A_B: 1")])).scenario.unwrap_err();
    assert!(error.message.contains("No service of this Compose file"), "{error}");
}

#[test]
fn every_kafka_service_is_one_broker() {
    check_brokers(
        "services:\n  a:\n    image: confluentinc/cp-kafka\n  b:\n    image: wurstmeister/kafka",
        &["1 -: ", "2 -: "],
    );
    let same_id = compose(&[("a", "apache/kafka", "KAFKA_NODE_ID: 1"), ("b", "corp/streaming:2", "KAFKA_NODE_ID: 1")]);
    check_brokers(&same_id, &["1 -: ", "2 -: "]).assert_note("b has the id of another service");
    let scaled =
        compose(&[("a", "wurstmeister/kafka", "KAFKA_CREATE_TOPICS: t:4:2:compact")]) + "    deploy: {replicas: 2}";
    let topic = check_brokers(&scaled, &["1 -: ", "2 -: "]).at(0).topics.remove(0);
    assert_eq!((topic.partitions.len(), pairs(&topic.configs).as_str()), (4, "cleanup.policy=compact"));
    let optional = compose(&[("a", "apache/kafka", "KAFKA_NODE_ID: 1"), ("b", "apache/kafka", "KAFKA_NODE_ID: 2")]);
    check_brokers(&(optional + "    profiles: [large]"), &["1 -: "]).assert_note("another Compose profile");
}

#[test]
fn parts_of_a_file_are_read_too() {
    check_brokers("  a:\n    image: apache/kafka\n    environment:\n      KAFKA_NODE_ID: 7\n    ...", &["7 -: "]);
    check_brokers("environment:\n- KAFKA_NUM_PARTITIONS=2", &["1 -: num.partitions=2"]);
    let json = r#"{"name":"x","services":{"a":{"image":"apache/kafka","environment":{"KAFKA_NODE_ID":"3"}}}}"#;
    assert_eq!(crate::read_if_recognized(json), Some(read(json)));
    check_brokers(json, &["3 -: "]);
    let mixed = build(&(compose(&[("a", "apache/kafka", "KAFKA_NODE_ID: 5")]) + "\nbootstrap.servers=a:1\nacks=1"));
    assert_eq!((mixed.at(0).brokers[0].id, pairs(&mixed.scenario.producers[0].configs).as_str()), (5, "acks=1"));
}

#[test]
fn variables_are_interpolated_as_compose_does() {
    let variables = "KAFKA_NODE_ID: ${ID:-1}\nKAFKA_LOG_RETENTION_HOURS: ${HOURS-1}\nKAFKA_LOG_RETENTION_BYTES: ${B:--1}\n\
                     KAFKA_NUM_PARTITIONS: \"${A:-${B:-6}}\"\nKAFKA_BROKER_RACK: a$$b${X:+c}\nKAFKA_NUM_IO_THREADS: $N\n\
                     KAFKA_NUM_NETWORK_THREADS:";
    let text = compose(&[("a", "${IMAGE:-apache/kafka}:${TAG}", variables)]);
    let built = check_brokers(&text, &["1 a$b: log.retention.bytes=-1 log.retention.hours=1 num.partitions=6"]);
    assert_eq!(built.skipped(), [10, 11]);
    check_brokers(
        &format!("ID=3\nA=2\nN=4\nX=1\n{text}"),
        &["3 a$bc: log.retention.bytes=-1 log.retention.hours=1 num.io.threads=4 num.partitions=2"],
    );
}

#[test]
fn own_keys_win_over_merged_ones_and_earlier_maps_over_later_ones() {
    let anchors = "x-a: &a\n  KAFKA_NUM_PARTITIONS: 2\nx-b: &b\n  KAFKA_NUM_PARTITIONS: 3\n  KAFKA_NODE_ID: 9\n";
    let services = [("a", "apache/kafka", "KAFKA_NODE_ID: 1\n<<: [*a, *b]"), ("b", "apache/kafka", "<<: [*b, *a]")];
    check_brokers(&format!("{anchors}{}", compose(&services)), &["1 -: num.partitions=2", "9 -: num.partitions=3"]);
    // A merge key replaces the whole environment, and `extends` merges it.
    let first =
        "services:\n  a: &a\n    image: apache/kafka\n    environment: [KAFKA_NODE_ID=1, KAFKA_NUM_PARTITIONS=2]\n";
    let second = |how: &str| format!("{first}  b:\n    {how}\n    environment:\n      KAFKA_NODE_ID: 2");
    check_brokers(&second("<<: *a"), &["1 -: num.partitions=2", "2 -: "]);
    check_brokers(&second("extends: {service: a}"), &["1 -: num.partitions=2", "2 -: num.partitions=2"]);
}

#[test]
fn each_image_reads_its_own_variables() {
    let variables = "- KAFKA_CFG_NUM_PARTITIONS=2\n- KAFKA_BROKER_ID=4\n- KAFKA_MIN_INSYNC_REPLICAS=2";
    check_brokers(&compose(&[("a", "apache/kafka", variables)]), &["4 -: min.insync.replicas=2"]);
    let single =
        "offsets.topic.replication.factor=1 transaction.state.log.min.isr=1 transaction.state.log.replication.factor=1";
    let bitnami = compose(&[("a", "docker.io/bitnamilegacy/kafka:3.9", variables)]);
    assert_eq!(check_brokers(&bitnami, &[&format!("4 -: num.partitions=2 {single}")]).skipped(), [7]);
    check_brokers(
        "services:\n  a:\n    image: apache/kafka-native\n    ports: [9092:9092]",
        &[&format!("1 -: {single}")],
    );
    let command =
        "    command: [sh, -c, 'bin/kafka-server-start.sh x --override node.id=$${ID} --override num.partitions=5']";
    check_brokers(&(compose(&[("a", "quay.io/strimzi/kafka", "ID: 8")]) + command), &["8 -: num.partitions=5"]);
}

#[test]
fn a_spring_application_among_the_services_gets_its_clients() {
    let services = [("a", "apache/kafka", "KAFKA_NODE_ID: 1"), ("b", "shop", "SPRING_KAFKA_PRODUCER_RETRIES: ${R:-1}")];
    assert_eq!(pairs(&build(&compose(&services)).scenario.producers[0].configs), "retries=1");
    let both = build(&(compose(&services[..1]) + "spring:\n  kafka.producer.retries: 2"));
    assert_eq!(pairs(&both.scenario.producers[0].configs), "retries=2");
}

#[test]
fn further_lines_of_a_quoted_text_or_a_list_need_no_indentation() {
    let text = "services:\n  a:\n    image: apache/kafka\n    ports: [\n    1,\n    ]\n    command: \"sh -c 'sleep 1;\n  \
                echo \\\"a: b\\\";\n  /etc/kafka/docker/run'\"\n    environment:\n      KAFKA_NODE_ID: 4";
    assert!(check_brokers(text, &["4 -: "]).report.skipped.is_empty());
}
