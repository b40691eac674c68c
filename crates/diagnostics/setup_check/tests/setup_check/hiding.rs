//! Tests that missing information never turns "found" into "not found". The tests hide a value, a file or a version, or
//! add a development cluster.

use engine::rng::Stream;
use setup_check::Judgment::{Found, NotFound};

use crate::{finish, read_folder, start, try_read};

/// A file name and its text. Each `<a|b>` in the text lists the alternatives for one value.
type Template = (&'static str, &'static str);

const PRODUCERS: &[Template] = &[
    ("producer.properties", "acks=<0|1|all>\nenable.idempotence=<false>\nretries=<0|3>"),
    ("shop/application.yml", "spring:\n  kafka:\n    producer:\n      acks: <0|1>\n      retries: <0|5>"),
    (
        "send.py",
        "from confluent_kafka import Producer\np = Producer({'acks': <0|1|-1>, 'message.timeout.ms': <3000|90000>})",
    ),
    (
        "send.js",
        "const { Kafka } = require('kafkajs')\nconst p = new Kafka({}).producer()\np.send({ topic: 'orders', acks: <0|1> })",
    ),
];
const CLUSTERS: &[Template] = &[
    (
        "server.properties",
        "default.replication.factor=<1|3>\nmin.insync.replicas=<1>\nunclean.leader.election.enable=<true|false>",
    ),
    ("server.properties", "default.replication.factor=<3>\nlog.retention.minutes=<5>\nlog.roll.ms=<60000>"),
    (
        "topic.tf",
        "resource \"kafka_topic\" \"a\" {\n  name = \"orders\"\n  partitions = 2\n  replication_factor = <1|2>\n}",
    ),
    (
        "kafka.yaml",
        "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nspec:\n  kafka:\n    replicas: <1|3>\n    storage:\n      type: <ephemeral>",
    ),
];
const CONSUMERS: &[Template] = &[
    (
        "consumer.properties",
        "group.id=g\nauto.offset.reset=<latest|earliest>\nmax.poll.interval.ms=<3000>\nmax.poll.records=<50>",
    ),
    (
        "read.py",
        "from confluent_kafka import Consumer\n\
         c = Consumer({'group.id': 'g', 'auto.offset.reset': <'earliest'>, 'enable.auto.commit': <True|False>})",
    ),
];

/// A producer, and the manifest with its version.
const APPLICATIONS: &[[Template; 2]] = &[
    [
        ("send.py", "from kafka import KafkaProducer\np = KafkaProducer(<|acks=1|retries=3>)"),
        ("requirements.txt", "kafka-python==<1.4.7|2.0.2|2.2.15>"),
    ],
    [
        ("send.py", "from confluent_kafka import Producer\np = Producer({<|'acks': 1>})"),
        ("requirements.txt", "confluent-kafka==<0.11.4|1.3.0|2.3.0>"),
    ],
    [
        ("application.properties", "spring.kafka.producer.<acks=all|acks=1|batch-size=100>"),
        ("build.gradle", "api 'org.apache.kafka:kafka-clients:<1.1.0|2.7.2|3.0.0>'"),
    ],
];
const LAPTOP: Template = ("compose.yml", "services:\n  kafka:\n    image: <apache/kafka:4.1.0|bitnami/kafka:3.6>");

fn placeholder(file: &str) -> &'static str {
    match file.rsplit('.').next() {
        Some("py") => "os.environ['VALUE']",
        Some("js") => "process.env.VALUE",
        Some("tf") => "var.value",
        _ => "${VALUE}",
    }
}

fn pick<T: Copy>(random: &mut Stream, choices: &[T]) -> T {
    choices[random.below(choices.len() as u64) as usize]
}

/// Returns variants of a file: one with each value hidden, and one in a language that cannot be read.
fn hidden(name: &'static str, pieces: &[&str]) -> Vec<(&'static str, String)> {
    let without =
        |index: usize| (name, [&pieces[..index], &[placeholder(name)], &pieces[index + 1..]].concat().concat());
    let unreadable = ("deploy.rb", format!("require 'kafka'\ninstall(<<~TEXT)\n{}\nTEXT", pieces.concat()));
    (1..pieces.len()).step_by(2).map(without).chain([unreadable]).collect()
}

fn verdicts(files: &[(&str, String)]) -> Option<Vec<setup_check::Verdict>> {
    let setup = try_read(&Vec::from_iter(files.iter().map(|(name, text)| (*name, text.as_str())))).ok()?;
    Some(finish(start(&setup)).verdicts)
}

#[test]
fn hiding_a_value_or_a_file_never_hides_a_harm() {
    let mut compared = 0;
    for seed in seeds::up_to(10) {
        let mut random = Stream::new(seed, "hiding", "");
        let templates = [PRODUCERS, CLUSTERS, CONSUMERS].map(|templates| pick(&mut random, templates));
        let mut choose = |piece: &'static str| pick(&mut random, &Vec::from_iter(piece.split('|')));
        let pieces = templates.map(|(name, text)| (name, Vec::from_iter(text.split(['<', '>']).map(&mut choose))));
        let files = pieces.clone().map(|(name, pieces)| (name, pieces.concat()));
        let before = verdicts(&files).expect("the plain files are read");
        for (index, (name, pieces)) in pieces.iter().enumerate() {
            for file in hidden(name, pieces) {
                let mut files = files.clone();
                files[index] = file;
                // An error is acceptable, because it does not claim that the setup is safe.
                let after = verdicts(&files).unwrap_or_default();
                for (_, after) in before.iter().zip(after).filter(|(before, _)| before.result == Found) {
                    assert_ne!(after.result, NotFound, "{:?} with seed {seed}: {files:#?}", after.kind);
                    compared += 1;
                }
            }
        }
    }
    assert!(compared > 10, "only {compared} findings were compared");
}

#[test]
fn one_broker_or_a_hidden_version_never_hides_a_harm() {
    let verdicts = |files: &[&(&str, String)]| {
        finish(start(&read_folder(&Vec::from_iter(files.iter().map(|(name, text)| (*name, text.as_str())))))).verdicts
    };
    for (seed, [code, manifest]) in seeds::up_to(6).zip(APPLICATIONS.iter().cycle()) {
        let mut random = Stream::new(seed, "laptop", "");
        let mut choose = |piece: &'static str| pick(&mut random, &Vec::from_iter(piece.split('|')));
        let [code, manifest, laptop] = [*code, *manifest, LAPTOP]
            .map(|(name, text)| (name, String::from_iter(text.split(['<', '>']).map(&mut choose))));
        let before = verdicts(&[&code, &manifest]);
        assert!(before.iter().any(|verdict| verdict.result == Found));
        for files in [&[&code, &manifest, &laptop][..], &[&code]] {
            for (_, after) in before.iter().zip(verdicts(files)).filter(|(before, _)| before.result == Found) {
                assert_ne!(after.result, NotFound, "{:?} with {manifest:?}: {files:#?}", after.kind);
            }
        }
    }
}
