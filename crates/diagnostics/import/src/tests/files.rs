//! Several files as one setup.

use super::{build, file, pairs, read};
use crate::Files;

fn joined(files: &[(&str, &str)]) -> String {
    Files::named(files.iter().map(|(name, text)| (name.to_string(), text.to_string())).collect()).joined()
}

#[test]
fn formats_combine_in_any_order_with_or_without_names() {
    let names = ["quarkus-application.properties", "strimzi-node-pools.yaml", "terraform-topics.tf"];
    let expected = build(&names.map(file).concat());
    assert_eq!((expected.topics().len(), expected.scenario.consumers.len()), (3, 2));
    for order in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
        for heading in ["", "==> @ <==\n", "# @\n"] {
            let text = order.map(|at| heading.replace('@', names[at]) + &file(names[at])).concat();
            assert_eq!(build(&text).scenario, expected.scenario, "{text}");
        }
    }
}

#[test]
fn names_decide_roles_and_clients_get_the_brokers_defaults() {
    let files = [
        ("consumer.properties", "request.timeout.ms=9000"),
        ("producer.properties", "compression.type=lz4\nlingre.ms=5"),
        ("server.properties", "node.id=1\nnum.partitions=2\ndefault.replication.factor=3"),
    ];
    let built = build(&joined(&files));
    assert_eq!(built.topics(), ["events 2x3"]);
    assert_eq!(pairs(&built.scenario.producers[0].configs), "compression.type=lz4");
    assert_eq!(pairs(&built.scenario.consumers[0].configs), "group.id=group request.timeout.ms=9000");
    assert_eq!(built.report.skipped[0].place(), "2 of producer.properties");
    let built = build(&joined(&[files[0], ("z.tf", &file("terraform-topics.tf"))]));
    assert_eq!(built.scenario.consumers[0].subscribe, ["prod.labels", "prod.routes"]);
}

#[test]
fn a_broker_and_its_clients_need_no_headings() {
    let built = build("acks=1\ngroup.id=g\ndefault.replication.factor=3\nmin.insync.replicas=2");
    assert_eq!(built.topics(), ["events 3x3"]);
    assert_eq!((built.scenario.producers.len(), built.scenario.consumers.len(), built.skipped().len()), (1, 1, 0));
}

#[test]
fn files_that_belong_together_are_read_together() {
    let compose = "services:\n  a:\n    image: apache/kafka\n    environment:\n      KAFKA_NUM_PARTITIONS: $COUNT";
    let files = [
        ("compose.yml", compose),
        (".env", "COUNT=7"),
        ("application-live.properties", "spring.kafka.producer.acks=0"),
        ("application.properties", "spring.kafka.producer.acks=1\nspring.kafka.producer.retries=2"),
        ("beans.xml", "<?xml version=\"1.0\"?>"),
    ];
    let built = build(&joined(&files));
    assert_eq!(built.topics(), ["events 7x1"]);
    assert_eq!(pairs(&built.scenario.producers[0].configs), "acks=0 retries=2");
    built.assert_note("beans.xml: This looks like XML");
}

#[test]
fn a_scenario_among_others_is_an_error_and_a_damaged_file_is_left_out() {
    let scenario = ("s.toml", &*file("decimal-duration.toml"));
    assert_eq!(crate::file::read(&joined(&[scenario])).report.sources, [crate::file::SCENARIO_FILE]);
    let error = |other| read(&joined(&[("a.properties", "acks=1"), other])).scenario.unwrap_err().message;
    assert!(error(scenario).starts_with("s.toml: A scenario"));
    build(&joined(&[("a.properties", "acks=1"), ("b.yml", "a:\n  b:\n    c: 1\n d:\n    e: 1")]))
        .assert_note("b.yml: Line 4");
}
