//! Recognizes the formats that Kafka's users have and that are not read, so that a refusal can name them.
//!
//! Their names often resemble Kafka's, and reading those alone would build the wrong cluster.

use engine::InputError;
use slices::pause;

use crate::names::{ID_NAMES, letters};
use crate::origins::Side;
use crate::report::{Report, unreadable};
use crate::sections::Section;
use crate::statuses;

/// Lines that are searched, and the bytes of each. A format shows near the start of its text.
const LINES_MAX: usize = 1_000;
const LINE_BYTES_MAX: usize = 400;

pub(crate) const STRIMZI: &str = "a Strimzi resource other than Kafka, KafkaNodePool or KafkaTopic";
const KUBERNETES: &str = "a Kubernetes resource";
pub(crate) const HELM_TEMPLATE: &str = "a Helm template";
const CONNECT: &str = "a Kafka Connect config";
const APP_SETTINGS: &str = "the appsettings.json of a .NET application";
const STREAMS: &str = "a Kafka Streams config";

/// A format and its marks, any of which is enough. `^` ties a mark to the start, `$` to the end, and `*` stands for any
/// text. The first format that fits is named.
type Marks = (&'static str, &'static [&'static str]);

/// Marks of a line without its indentation.
const BY_TEXT: &[Marks] = &[
    (HELM_TEMPLATE, &["{{*.Values.", "{{*.Release.", "^{{-"]),
    (STRIMZI, &["apiVersion*strimzi.io/", "^kind: KafkaTopic$", "^kind: KafkaNodePool$", "^kind: KafkaUser$"]),
    ("a Confluent for Kubernetes resource", &["apiVersion*platform.confluent.io/"]),
    (KUBERNETES, &["^apiVersion:", "^- apiVersion:", "\"apiVersion\"*:", "^- name: KAFKA_"]),
    ("the output of a Terraform plan", &["^+ resource \"", "^~ resource \""]),
    ("an AWS CloudFormation template", &["AWS::MSK::", "AWSTemplateFormatVersion"]),
    (
        "an Ansible playbook or inventory",
        &[
            "^- hosts:",
            "ansible.builtin.",
            "^ansible_*:",
            "^kafka_broker:$",
            "_custom_properties:$",
            "^tasks:$",
            "^kafka_*: ",
        ],
    ),
    ("a Jinja template (used by Ansible)", &["^{%", "^broker.id*{{", "^node.id*{{"]),
    ("XML", &["^<?xml", "^</*>$", "^<*</*>$", "^<*/>$"]),
    ("a Dockerfile", &["^FROM *:", "^FROM */", "^ENV KAFKA_"]),
    ("a docker run command", &["^docker run* -e ", "^-e KAFKA_", "^--env KAFKA_", "^docker run* --env"]),
    (APP_SETTINGS, &["\"BootstrapServers\"*:"]),
    ("a systemd unit", &["^ExecStart="]),
    ("a JAAS login file", &["^KafkaServer {", "^KafkaClient {"]),
    ("a Logstash pipeline", &["^bootstrap_servers =>", "^input {", "^output {"]),
    ("a Telegraf config", &["^[[inputs.", "^[[outputs."]),
    ("a Vector config", &["^[sources.", "^[sinks."]),
    ("a Fluent Bit config", &["^[INPUT]", "^[OUTPUT]"]),
    ("a package manifest", &["^[package]", "^[project]", "^[dependencies]", "^[tool.", "^dependencies {"]),
    ("an Akka or Pekko config in HOCON", &["^akka*{", "^pekko*{", "^kafka-clients {"]),
    ("SQL", &["^CREATE TABLE", "^CREATE STREAM", "^CREATE *CONNECTOR", "^create table", "^create stream"]),
    (
        "a fragment of C# source code",
        &["^using Confluent.", "new ProducerConfig", "new ConsumerConfig", "^BootstrapServers = "],
    ),
    (
        "a fragment of Go source code",
        &[
            "^package main",
            "kafka.ConfigMap{",
            "sarama.New",
            "kgo.NewClient",
            "kafka.NewReader(",
            "kafka.Writer{",
            " := ",
        ],
    ),
    ("Rust source code", &["ClientConfig::new", "^use rdkafka"]),
    ("C or C++ source code", &["rd_kafka_conf_set(", "RdKafka::"]),
    (
        "a fragment of JavaScript source code",
        &["require(*kafka", "^import * from *kafka", "new Kafka(", "kafka.consumer(", "kafka.producer(", "^const * = "],
    ),
    (
        "a fragment of Java, Kotlin or Scala source code",
        &[
            "^import org.",
            "^import java",
            ".put(*,",
            ".setProperty(",
            "new Properties(",
            "Config.*_CONFIG",
            "^@KafkaListener",
            "^@Bean",
            "^public *{$",
            "new Kafka*<",
            "^val * = ",
        ],
    ),
    (
        "a fragment of Python source code",
        &[
            "^from *kafka* import",
            "^import *kafka",
            "= *Producer(",
            "= *Consumer(",
            "^bootstrap_servers=*,$",
            "^def *:$",
        ],
    ),
    ("Spark source code", &[".option(*kafka."]),
    ("source code", &["^* = {$", "^* = {'", "^* = {\"*\":", "->set("]),
    ("a config in HOCON", &["^kafka {", "^kafka.* {$", "^producer {", "^consumer {"]),
];

/// Marks of a setting's dotted name in lower case.
const BY_NAMES: &[Marks] = &[
    ("a Micronaut config", &["^micronaut.", "^kafka.consumers.", "^kafka.producers."]),
    ("a MirrorMaker 2 config", &["->", "^source.cluster.alias$"]),
    (
        CONNECT,
        &["connector.class$", "key.converter$", "value.converter$", "offset.storage.", "^plugin.path$", "tasks.max$"],
    ),
    ("a ksqlDB config", &["^ksql."]),
    (
        STREAMS,
        &[
            "^application.id$",
            "^processing.guarantee$",
            "^num.stream.threads$",
            "^default.*.serde$",
            "^kafka.streams.",
            "kafka-streams.",
        ],
    ),
    ("a Schema Registry config", &["^kafkastore.", "^schema.registry.kafkastore."]),
    ("a ZooKeeper config", &["^clientport$", "^ticktime$", "^zookeeper.client.port$"]),
    ("a Log4j config", &["^log4j.", "^rootlogger.", "^configuration.appenders."]),
    ("an Apache Camel config", &["^camel."]),
    ("an Apache Flume config", &[".sources.*.type$", ".sinks.*.type$"]),
    ("a Debezium Server config", &["^debezium."]),
    ("a Spark or Flink config", &["^spark.", "^jobmanager.", "^taskmanager."]),
    ("an Akka or Pekko config in HOCON", &["^akka.", "^pekko."]),
    (STRIMZI, &["^spec.kafka.", "^entityoperator."]),
    (KUBERNETES, &["^spec.", "^containers."]),
    (
        "a Helm values file",
        &[
            "replicacount$",
            "image.repository$",
            "image.tag$",
            "extraconfig",
            "extraenvvars",
            "configurationoverrides.",
            "overrideconfiguration.",
            "persistence.",
            "nameoverride$",
            "kraft.enabled$",
            "^provisioning.",
            "^cp-kafka.",
            "^listeners.client.",
        ],
    ),
    ("an Ansible playbook or inventory", &["^all.vars.", "^all.children.", "^hosts$", "^vars."]),
    ("a CI workflow", &["^jobs.", "^stages$"]),
    ("a Filebeat config", &["^output.kafka.", "^filebeat."]),
    ("an OpenTelemetry Collector config", &["^receivers.", "^exporters."]),
    ("a Redpanda config", &["^redpanda.", "^input.kafka"]),
    ("a Vector config", &["^sources.*.type$", "^sinks.*.type$"]),
    ("an AsyncAPI or OpenAPI document", &["^asyncapi$", "^openapi$"]),
    ("an Avro schema", &["^fields.name$"]),
    (APP_SETTINGS, &["^logging.loglevel.", "^allowedhosts$"]),
];

/// The format that the lines show, whether or not they can be parsed.
pub(crate) async fn by_text(lines: &[String]) -> Option<&'static str> {
    let content = lines.iter().map(|line| line.trim()).filter(|line| !line.is_empty() && !line.starts_with(['#', '!']));
    let starts = content.take(LINES_MAX).map(|line| &line[..line.floor_char_boundary(LINE_BYTES_MAX)]);
    let starts: Vec<&str> = starts.collect();
    starts.first()?;
    for (format, marks) in BY_TEXT {
        for mark in *marks {
            pause().await;
            if starts.iter().any(|line| has_mark(line, mark)) {
                return Some(format);
            }
        }
    }
    None
}

/// The format that the names of the settings show.
pub(crate) fn by_names(names: &[&str]) -> Option<&'static str> {
    // The plug-ins of a broker may have any names.
    if names.iter().any(|name| ID_NAMES.contains(name)) {
        return None;
    }
    let dotted = names.iter().take(LINES_MAX).map(|name| name.to_lowercase().replace('_', "."));
    let names: Vec<String> = dotted.filter(|name| !name.starts_with("spring.") && !secrets::is_known(name)).collect();
    let is_marked = |marks: &[&str]| marks.iter().any(|mark| names.iter().any(|name| has_mark(name, mark)));
    BY_NAMES.iter().find(|(_, marks)| is_marked(marks)).map(|(format, _)| *format)
}

/// The framework on top of Spring Boot that creates the clients, in which case `spring.kafka` does not describe them.
pub(crate) fn on_spring(names: &[&str]) -> Option<&'static str> {
    let names: Vec<String> = names.iter().map(|name| letters(name)).collect();
    let has = |start: &str| names.iter().any(|name| name.starts_with(start));
    if has("springcloudstreamkafkastreams") {
        return Some(STREAMS);
    }
    (has("springkafkastreams") && !has("springkafkaproducer") && !has("springkafkaconsumer")).then_some(STREAMS)
}

/// Records that a file is left out, with the sides that it may configure.
pub(crate) fn refuse(format: &'static str, section: &Section, sides: &[Side], report: &mut Report) -> InputError {
    report.unsupported = Some(format);
    let message = format!("This looks like {format}, which Logarium does not read.");
    statuses::refuse(section, sides, &message, report);
    unreadable(section.about(&message))
}

/// Whether a format can hold the text of another config file.
pub(crate) fn wraps_files(format: &str) -> bool {
    [STRIMZI, KUBERNETES, HELM_TEMPLATE].contains(&format)
}

fn has_mark(text: &str, mark: &str) -> bool {
    let mut parts = mark.trim_start_matches('^').trim_end_matches('$').split('*');
    let mut rest = Some(text);
    if mark.starts_with('^') {
        rest = parts.next().and_then(|first| text.strip_prefix(first));
    }
    if mark.ends_with('$') {
        rest = match parts.next_back() {
            Some(last) => rest.and_then(|rest| rest.strip_suffix(last)),
            None => rest.filter(|rest| rest.is_empty()),
        };
    }
    rest.and_then(|rest| parts.try_fold(rest, |rest, part| Some(rest.split_once(part)?.1))).is_some()
}
