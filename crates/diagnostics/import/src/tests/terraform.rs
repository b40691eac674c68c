//! Terraform's resources and expressions.

use super::{build, file, read};

/// Semicolons stand for line ends.
fn resource(kind: &str, body: &str) -> String {
    format!("resource \"{kind}\" \"t\" {{\n{}\n}}\n", body.replace(';', "\n"))
}

#[test]
fn variables_locals_and_for_each_are_evaluated() {
    let text = file("terraform-topics.tf");
    let expected =
        ["prod.labels 2x3 cleanup.policy=compact retention.ms=2592000000", "prod.routes 5x3 retention.ms=2592000000"];
    assert_eq!(build(&text).topics(), expected);
    let values = "env = \"dev\"\ntopics = {\n  a = {}\n}\n";
    for text in [format!("{values}{text}"), format!("==> dev.tfvars <==\n{values}==> main.tf <==\n{text}")] {
        assert_eq!(build(&text).topics(), ["dev.a 2x1 retention.ms=2592000000"]);
    }
}

#[test]
fn each_provider_has_its_own_names() {
    let cases = [
        ("confluent_kafka_topic", r#"topic_name = "a""#, "a 6x3 min.insync.replicas=2"),
        (
            "confluent_kafka_topic",
            r#"partitions_count = 1;config = {"min.insync.replicas" = 1}"#,
            "t 1x3 min.insync.replicas=1",
        ),
        (
            "aiven_kafka_topic",
            "partitions = 2;replication = 3;config {;min_insync_replicas = 2;}",
            "t 2x3 min.insync.replicas=2",
        ),
        (
            "aiven_kafka_topic",
            r#"dynamic "config" {;for_each = [7];content {;retention_ms = config.value;};}"#,
            "t 1x1 retention.ms=7",
        ),
        ("google_managed_kafka_topic", r#"topic_id = "a";partition_count = 2;replication_factor = 3"#, "a 2x3"),
        ("aws_msk_topic", r#"configs = jsonencode({"retention.ms" = -1})"#, "t 1x1 retention.ms=-1"),
        (
            "yandex_mdb_kafka_topic",
            r#"topic_config {;cleanup_policy = "CLEANUP_POLICY_COMPACT";}"#,
            "t 1x1 cleanup.policy=compact",
        ),
        ("kafka_topic", r#"count = 1;name = "a${count.index}""#, "a0 1x1"),
    ];
    for (kind, body, expected) in cases {
        assert_eq!(build(&resource(kind, body)).topics(), [expected]);
    }
    assert!(read(&resource("aws_sns_topic", "")).scenario.unwrap_err().message.contains("no valid Kafka topic"));
    let configs = resource("aws_msk_configuration", "server_properties = <<-E;  num.partitions = ${1 + 3};  E");
    let msk = build(&(configs + &resource("aws_msk_cluster", "number_of_broker_nodes = 6")));
    assert_eq!((msk.at(0).brokers.len(), msk.scenario.cluster.configs["num.partitions"].as_str()), (6, "4"));
}

#[test]
fn expressions_have_terraforms_values() {
    let cases = [
        (r#"join("-", [for k, v in {a = 1, b = 2, c = 3} : upper(k) if v > 1])"#, "B-C"),
        (r#"format("%s.%d", replace("a_b", "_", "-"), max([1, 2 + 2 * 4]...))"#, "a-b.10"),
        (r#"try({a = 1}.b, lookup({}, "c", coalesce(null, "d")))"#, "d"),
        (r#"keys({for it in toset(flatten([["b"], ["a"]])) : it => 1})[0]"#, "a"),
        (r#""${kafka_topic.t.partitions}.dlq""#, "1.dlq"),
    ];
    for (expression, name) in cases {
        let built = build(&resource("kafka_topic", &format!("partitions = 1;name = {expression}")));
        assert_eq!(built.scenario.topics[0].name, name, "{expression}");
    }
}

#[test]
fn what_is_unknown_or_secret_is_named_and_left_out() {
    let secret = "variable \"s\" {\n default = \"PLACEHOLDER\"\n sensitive = true\n}\n";
    let body = r#"name = var.s;replicas = var.r;partitions = try(var.n, 9);config = {"retention.ms" = 5, "segment.ms" = data.a.b.c}"#;
    let built = build(&(resource("kafka_topic", body) + secret));
    assert_eq!(built.topics(), ["t 1x3 retention.ms=5"]);
    ["depends on var.s", "depends on var.n", "depends on data.a.b.c"].into_iter().for_each(|it| built.assert_note(it));
}

#[test]
fn errors_name_their_cause() {
    let error = |text: String| read(&text).scenario.unwrap_err().message;
    assert!(error(resource("kafka_topic", "for_each = var.all")).contains("depend on var.all"));
    assert!(error(resource("kafka_topic", "name = ;")).contains("Line 2 is not valid Terraform"));
    assert!(error(resource("kafka_topic", &format!("name = {}", "[".repeat(10_000)))).contains("nesting"));
    let doubling: String = (0..25).map(|n| format!("a{n} = \"${{local.a{0}}}${{local.a{0}}}\"\n", n + 1)).collect();
    let with_locals =
        |locals: &str| format!("locals {{\n{locals}\n}}\n") + &resource("kafka_topic", "count = local.a0");
    assert!(error(with_locals(&(doubling + "a25 = 1"))).contains("too large to evaluate"));
    assert!(error(with_locals("a0 = local.a0")).contains("circular"));
}
