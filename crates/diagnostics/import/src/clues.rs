//! Guesses whether a text configures producers, consumers or the cluster (the three "sides"), without parsing it.
//!
//! Names are compared by their last words, so `KAFKA_PRODUCER_ACKS`, `requiredAcks` and `--acks` all match `acks`.
//! Addresses, credentials, topic names and group ids are ignored, because they do not affect delivery.

use std::collections::BTreeSet;

use crate::lines::is_name_letter;
use crate::origins::Side::{self, Cluster, Consumer, Producer};
use crate::paths;

/// Lists of names, in lower case and without separators.
type Names = [(Side, &'static [&'static str])];

/// Configs that only Kafka has.
const OWN: &Names = &[
    (
        Producer,
        &[
            "acks",
            "idempotence",
            "transactionalid",
            "transactionidprefix",
            "requestsperconnection",
            "messagesendmaxretries",
        ],
    ),
    (Producer, &["deliverytimeoutms", "messagetimeoutms"]),
    (
        Cluster,
        &[
            "insyncreplicas",
            "minisr",
            "uncleanleaderelection",
            "uncleanleaderelectionenable",
            "defaultreplicationfactor",
        ],
    ),
    (Cluster, &["topicreplicationfactor", "offsetsretentionminutes", "kafkacreatetopics"]),
    (
        Consumer,
        &[
            "offsetreset",
            "enableautocommit",
            "autocommitenable",
            "autocommitinterval",
            "autocommitintervalms",
            "autooffsetstore",
        ],
    ),
    (Consumer, &["maxpollinterval", "maxpollintervalms", "maxpollrecords"]),
];

/// Config names that other systems also use. They are treated as Kafka configs only if the file mentions Kafka.
const SHARED: &Names = &[
    (Cluster, &["replicationfactor", "retentionms", "retentionbytes", "logretentionhours", "logretentionminutes"]),
    (
        Consumer,
        &["ackmode", "commitstrategy", "offsetstrategy", "startingoffsets", "initialoffset", "startfrombeginning"],
    ),
];

/// Very common config names. They are treated as Kafka configs only under a parent key such as `kafka:`.
const COMMON: &Names = &[
    (Producer, &["retries", "idempotent", "maxinflight", "ack"]),
    (Cluster, &["replicacount", "replicas", "persistence", "replication"]),
    (Consumer, &["autocommit", "isolationlevel", "sessiontimeoutms", "commitinterval", "frombeginning", "startoffset"]),
];

/// Names that only a broker's config has.
const OF_BROKERS: &[&str] =
    &["advertisedlisteners", "processroles", "kafkabrokerid", "kafkanodeid", "cfgnodeid", "numberofbrokernodes"];

/// Function and type names that show that source code creates a client or a topic.
const IN_CODE: &Names = &[
    (
        Producer,
        &[
            "producer",
            "producernew",
            "producersettings",
            "produce",
            "producesync",
            "produceasync",
            "delivermessage",
            "kafkasink",
        ],
    ),
    (Producer, &["kafkastreams", "writestream"]),
    (Cluster, &["newtopic", "createtopic", "createtopics"]),
    (
        Consumer,
        &[
            "consumer",
            "consumernew",
            "consumersettings",
            "subscribe",
            "eachmessage",
            "kafkasource",
            "kafkastreams",
            "readstream",
        ],
    ),
];

/// Patterns that identify a Kafka command or a program with built-in clients. All strings of an entry must occur.
const PROGRAMS: &[(&[Side], &[&str])] = &[
    (&[Cluster], &["kafka-topics", "--create"]),
    (&[Cluster], &["kafka-reassign-partitions", "--execute"]),
    (&[Cluster], &["rpk topic create"]),
    (&[Cluster], &["kind: kafka\n"]),
    (&[Cluster], &["kind: kafkatopic\n"]),
    (&[Cluster], &["kind: kafkanodepool\n"]),
    (&[Producer], &["connector.class", "source"]),
    (&[Producer], &["connector.class", "io.debezium"]),
    (&[Producer], &["output.kafka"]),
    (&[Producer], &["outputs.kafka"]),
    (&[Producer], &["output {", "kafka {"]),
    (&[Producer], &["mp.messaging.outgoing"]),
    (&[Producer], &["spring:", "kafka:", "producer:"]),
    (&[Consumer], &["connector.class", "sink"]),
    (&[Consumer], &["inputs.kafka"]),
    (&[Consumer], &["input {", "kafka {"]),
    (&[Consumer], &["mp.messaging.incoming"]),
    (&[Consumer], &["spring:", "kafka:", "consumer:"]),
    (&[Producer, Consumer], &["spring:", "stream:", "bindings:"]),
    (&[Producer, Consumer], &["processing.guarantee"]),
    (&[Producer, Consumer], &["application.id", "bootstrap.servers"]),
    (&[Producer, Consumer], &["kafka", "streams", "application-id"]),
];

const MENTIONS: &[&str] = &[
    "kafka",
    "karafka",
    "racecar",
    "waterdrop",
    "sarama",
    "franz-go",
    "strimzi",
    "aws_msk",
    "::msk::",
    "bootstrap.servers",
    "bootstrap_servers",
    "bootstrap-server",
    "bootstrapservers",
    "mp.messaging",
];

pub(crate) fn mentions_kafka(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    MENTIONS.iter().any(|word| text.contains(word))
}

/// Returns the parts of the setup (producers, cluster, consumers) that a file may configure. The result is sorted.
pub(crate) fn of_file(path: &str, lines: &[&str]) -> Vec<Side> {
    if paths::is_code(path) { of_code(path, lines) } else { of_configs(path, lines) }
}

/// Like `of_configs`, but for source code. Creating a client counts as configuring it, even with only default values.
pub(crate) fn of_code(path: &str, lines: &[&str]) -> Vec<Side> {
    let mut sides = BTreeSet::from_iter(of_configs(path, lines));
    let content = || lines.iter().filter(|line| is_content(line));
    if content().any(|line| mentions_kafka(line) || line.contains("ClientConfig::new")) {
        // A Jupyter notebook stores its code in JSON strings.
        let step = if path.ends_with(".ipynb") { 1 } else { 2 };
        let outside_strings = content().flat_map(|line| line.split('"').step_by(step));
        sides.extend(outside_strings.flat_map(names).flat_map(|name| find(IN_CODE, name)));
    }
    sides.into_iter().collect()
}

/// Looks for config names in a file, and returns what they configure: producers, the cluster or consumers.
pub(crate) fn of_configs(path: &str, lines: &[&str]) -> Vec<Side> {
    let content: Vec<&str> = lines.iter().copied().filter(|line| is_content(line)).collect();
    let text = content.join("\n").to_ascii_lowercase() + "\n";
    // A schema lists configs without setting them.
    if text.contains("kind: customresourcedefinition") {
        return Vec::new();
    }
    let (folder, name) = paths::split(path);
    let is_named = is_kafka_key(name.split('.').next().unwrap_or(name)) || paths::split(folder).1 == "kafka";
    let is_about_kafka = is_named || mentions_kafka(name) || mentions_kafka(&text);
    let programs = PROGRAMS.iter().filter(|(_, marks)| marks.iter().all(|mark| text.contains(mark)));
    let mut sides: BTreeSet<Side> = programs.flat_map(|(sides, _)| sides.iter().copied()).collect();
    let mut kafka_indent = None;
    // In code that is unrelated to Kafka, `acks` is just a variable name.
    let is_code = paths::is_code(path);
    let is_foreign_code = is_code && !is_about_kafka;
    for line in content.into_iter().filter(|line| !is_foreign_code || line.contains(['"', '\''])) {
        let indent = line.len() - line.trim_start().len();
        kafka_indent = kafka_indent.filter(|opened| indent > *opened);
        if kafka_indent.is_none() && names(line).next().is_some_and(is_kafka_key) {
            kafka_indent = Some(indent);
        }
        for name in names(line) {
            sides.extend(find(OWN, name).chain(ends_with_any(name, OF_BROKERS).then_some(Cluster)));
            if is_about_kafka {
                sides.extend(find(SHARED, name));
                let is_under_kafka = !is_code && (is_named || kafka_indent.is_some());
                sides.extend(find(COMMON, name).filter(|_| is_under_kafka || mentions_kafka(name)));
            }
        }
    }
    sides.into_iter().collect()
}

/// Returns whether a setting is for producers, consumers or the cluster, given its full dotted name.
pub(crate) fn of_name(name: &str) -> Option<Side> {
    let name = name.trim_end_matches([']', '"']);
    find(OWN, name).chain(find(SHARED, name).chain(find(COMMON, name)).filter(|_| mentions_kafka(name))).next()
}

/// Whether a line mentions a config that could affect the result of the setup check.
pub(crate) fn is_deciding(line: &str) -> bool {
    is_content(line) && names(line).any(|name| [OWN, SHARED, COMMON].iter().any(|it| find(it, name).next().is_some()))
}

pub(crate) fn shows_broker(line: &str) -> bool {
    is_content(line) && names(line).any(|name| ends_with_any(name, OF_BROKERS))
}

/// Whether a line contains a function call and is not a log line.
pub(crate) fn looks_like_code(line: &str) -> bool {
    let line = line.trim();
    let is_call = ["(\"", "('", "([\"", "(['", "({", ".new(", "::new("].iter().any(|mark| line.contains(mark));
    let is_log = line.starts_with(|letter: char| letter == '[' || letter.is_ascii_digit()) || line.contains("Error");
    (is_call || line.contains(");")) && !is_log
}

/// Finds the first name in `line` that ends with one of `endings`, and returns the next word as its value.
pub(crate) fn value<'a>(line: &'a str, endings: &[&str]) -> Option<&'a str> {
    names(line).skip_while(|name| !ends_with_any(name, endings)).nth(1).filter(|_| is_content(line))
}

pub(crate) fn is_content(line: &str) -> bool {
    let line = line.trim_start();
    let is_comment = ["#", "//", "/*", "* ", "<!--", "-- ", ";"].iter().any(|mark| line.starts_with(mark));
    !line.is_empty() && (!is_comment || line.starts_with("#include"))
}

fn is_kafka_key(name: &str) -> bool {
    ends_with_any(name, &["kafka", "kafkaconfig", "kafkasettings", "kafkaoptions", "kafkavalues"])
}

pub(crate) fn names(line: &str) -> impl Iterator<Item = &str> {
    let code = line.split(" # ").next().unwrap_or(line);
    code.split(|letter| !is_name_letter(letter)).map(|it| it.trim_matches(['.', '-', '_'])).filter(|it| !it.is_empty())
}

fn find<'a>(table: &'a Names, name: &'a str) -> impl Iterator<Item = Side> + 'a {
    let name = name.strip_suffix("_CONFIG").unwrap_or(name);
    table.iter().filter(move |(_, endings)| ends_with_any(name, endings)).map(|(side, _)| *side)
}

/// Whether a name ends with one of `endings` at a word boundary. For example, `callbacks` does not match `acks`.
pub(crate) fn ends_with_any(name: &str, endings: &[&str]) -> bool {
    let bytes = name.as_bytes();
    let starts_word = |at: usize| {
        at == 0
            || !bytes[at - 1].is_ascii_alphanumeric()
            || bytes[at].is_ascii_uppercase() && !bytes[at - 1].is_ascii_uppercase()
    };
    let backwards = || (0..bytes.len()).rev().filter(|at| bytes[*at].is_ascii_alphanumeric());
    let last = bytes.last().map(u8::to_ascii_lowercase);
    endings.iter().filter(|ending| ending.len() <= bytes.len() && ending.as_bytes().last() == last.as_ref()).any(
        |ending| {
            backwards().zip(ending.bytes().rev()).all(|(at, letter)| bytes[at].eq_ignore_ascii_case(&letter))
                && backwards().nth(ending.len() - 1).is_some_and(starts_word)
        },
    )
}
