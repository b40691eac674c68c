//! Tests importing folders, including skipped and unread files.

use crate::Pasted;
use crate::origins::FileStatus;
use crate::origins::Side::{self, Cluster, Consumer, Producer};
use crate::repository::{Selection, Treatment};

const BROKER: (&str, &str) = ("server.properties", "default.replication.factor=3\nmin.insync.replicas=2");

pub(super) fn found(files: &[(&str, &str)]) -> Pasted {
    let mut selection = Selection::new();
    for (path, text) in files {
        if selection.wants(path) {
            selection.add(path, text.as_bytes());
        }
    }
    crate::file::read(&selection.finish().expect("a file is kept").joined())
}

pub(super) fn named(files: &[(&str, &str)]) -> Pasted {
    let text: String = files.iter().flat_map(|(path, text)| ["==> ", path, " <==\n", text, "\n"]).collect();
    crate::file::read(&text)
}

pub(super) fn gaps(pasted: &Pasted) -> Vec<Side> {
    let sides = pasted.report.origins.gaps.iter().flat_map(|gap| gap.sides.clone());
    sides.collect::<std::collections::BTreeSet<_>>().into_iter().collect()
}

const UNREAD: &[(&str, &str, &[Side])] = &[
    ("send.rb", "kafka = Kafka.new(seeds)\nout = kafka.producer", &[Producer]),
    ("main.rs", "use rdkafka::consumer::StreamConsumer;", &[Consumer]),
    ("Send.scala", "props.put(ProducerConfig.ACKS_CONFIG, \"0\")", &[Producer]),
    ("init.sh", "kafka-topics.sh \\\n  --create --topic a", &[Cluster]),
    ("values.yaml", "kafka:\n  replicaCount: 1\ndb:\n  retries: 3", &[Cluster]),
    ("pod.yaml", "apiVersion: v1\nenv:\n  - name: KAFKA_ACKS\n    value: '0'", &[Producer]),
    ("appsettings.json", r#"{"Kafka": {"BootstrapServers": "a:1", "EnableAutoCommit": true}}"#, &[Consumer]),
    ("broken.yml", "a:\n  b:\n    acks: 1\n d:\n    e: 1", &[Producer]),
    ("broken.tf", "resource \"kafka_topic\" \"a\" {", &[Cluster]),
    ("compose.yml", "services:\n  a:\n    image: tools\n    command: kafka-topics --create --topic a", &[Cluster]),
    ("README.md", "Kafka:\n```\nacks=0\n```", &[]),
    ("db.properties", "url=jdbc:h2:mem\nretries=3", &[]),
    ("db.yml", "retries: 3", &[]),
    ("client.properties", "bootstrap.servers=a:1\nsecurity.protocol=SSL", &[]),
    ("application.properties", "spring.kafka.bootstrap-servers=a:1", &[]),
    (".env", "KAFKA_BOOTSTRAP_SERVERS=a:1\nDB_RETRIES=3", &[]),
    ("values.yaml", "replicaCount: 1\nkafka:\n  host: a\ndb:\n  retries: 3", &[]),
    ("wait.sh", "kafka-topics.sh --list\n# acks=0", &[]),
    ("hooks.rb", "puts \"Kafka producer\"\ncallbacks = []", &[]),
    ("broken.yml", "kafka:\n  b:\n    c: 1\n d:\n    e: 1", &[]),
    ("network/broken.tf", "resource \"aws_vpc\" \"a\" {", &[]),
];

#[test]
fn an_unread_file_leaves_a_gap_on_just_the_sides_that_it_could_configure() {
    for (path, text, sides) in UNREAD {
        for pasted in [found, named].map(|read| read(&[BROKER, (path, text)])) {
            assert_eq!(gaps(&pasted), *sides, "{path}: {text}");
            let is_listed = pasted.report.origins.files.iter().any(|it| matches!(it.status, FileStatus::NotRead(_)));
            assert_eq!(is_listed, !sides.is_empty(), "{path}");
            let scenario = pasted.scenario.expect(path);
            assert!(scenario.producers.is_empty() && scenario.consumers.is_empty(), "{path}");
        }
    }
}

#[test]
fn a_file_that_is_not_utf_8_is_listed_with_the_cause_if_it_matters() {
    let mut selection = Selection::new();
    selection.add(BROKER.0, BROKER.1.as_bytes());
    selection.add("producer.properties", b"bootstrap.servers=a:1\n# Z\xfcrich\nacks=0");
    selection.add("requirements.txt", b"confluent-kafka==2.3.0\n# Z\xfcrich");
    selection.add("labels.properties", b"city=Z\xfcrich");
    let pasted = crate::file::read(&selection.finish().expect("a file is kept").joined());
    let is_refused = |status: &FileStatus| matches!(status, FileStatus::NotRead(cause) if cause.contains("Line 2 is not valid UTF-8"));
    let refused = pasted.report.origins.files.iter().filter(|file| is_refused(&file.status));
    assert_eq!(Vec::from_iter(refused.map(|file| file.name.as_str())), ["producer.properties", "requirements.txt"]);
}

#[test]
fn ignore_rules_nest_and_negate_as_in_git() {
    let mut selection = Selection::new();
    selection.start_folder("tests");
    selection.add(
        "tests/.gitignore",
        b"# Z\xfcrich\n*.yml\r\n!keep.yml\n/top.py\nout/\n!out/a.py\na/**/z.py\n{b,c}.py\n\\#d.py \n",
    );
    selection.add("tests\\a\\.gitignore", b"!own.yml\nkeep.yml\nv[[:digit:]][![:upper:][:punct:]].py\n");
    let wanted = [
        "a/vxa.py",
        "a/v1A.py",
        "a/v1_.py",
        "keep.yml",
        "a/own.yml",
        "a/top.py",
        "b/out",
        "b.py",
        "src/main/java/test/build/LoadTest.java",
    ];
    let ignored =
        ["a/v1a.py", "own.yml", "a/keep.yml", "top.py", "b/out/", "out/a.py", "a/z.py", "a/b/c/z.py", "#d.py"];
    let others = ["src/test/A.java", "a_test.go", "vendor/a.go", "docs/a.py", "a.jar", ".env.example"];
    for path in wanted.iter().chain(&ignored).chain(&others) {
        let full = format!("tests/{path}");
        assert_eq!(
            selection.wants(&full) && selection.treatment(&full) == Treatment::Read,
            wanted.contains(path),
            "{path}"
        );
    }
}

#[test]
fn an_ignored_profile_makes_values_unknown_only_if_it_is_active() {
    for (profile, is_unknown) in [("local", true), ("prod", false)] {
        let base = format!("spring.profiles.active={profile}\nspring.kafka.producer.acks=all");
        let pasted =
            found(&[(".gitignore", "*-local.*"), ("application.properties", &base), ("application-local.yml", "")]);
        let entries = pasted.report.origins.entries;
        assert_eq!(entries.iter().any(|it| it.name == "acks" && it.origin.is_unknown()), is_unknown);
    }
}

fn compose(variable: &str) -> String {
    format!("services:\n  kafka:\n    image: apache/kafka\n    environment:\n      KAFKA_NODE_ID: 1\n      {variable}")
}

#[test]
fn a_default_is_unknown_if_an_ignored_file_may_replace_it() {
    let file = compose("KAFKA_MIN_INSYNC_REPLICAS: ${ISR:-2}");
    for (other, is_unknown) in [(".env", true), (".env.example", false)] {
        let origins = found(&[(".gitignore", ".env"), ("compose.yml", &file), (other, "ISR=1")]).report.origins;
        assert_eq!(origins.entries.iter().any(|it| it.origin.is_unknown()), is_unknown, "{other}");
    }
}

#[test]
fn alternatives_are_not_merged() {
    let (weak, safe) = (compose(""), compose("KAFKA_MIN_INSYNC_REPLICAS: 2"));
    let pairs = [
        [("a/compose.yml", weak.as_str()), ("b/compose.yml", &safe)],
        [("compose.big.yml", &safe), ("compose.yml", &weak)],
        [("dev/server.properties", "default.replication.factor=1"), ("prod/server.properties", BROKER.1)],
    ];
    for pasted in pairs.iter().flat_map(|files| [found(files), named(files)]) {
        assert_eq!(gaps(&pasted), [Cluster]);
        assert_eq!(pasted.scenario.unwrap().cluster.configs.get("min.insync.replicas"), None);
    }
    assert_eq!(gaps(&found(&[("a/compose.yml", &safe), ("b/compose.yml", &safe)])), []);
}

#[test]
fn limits_leave_a_gap_or_refuse() {
    let large = format!("acks=0\n#{}", " ".repeat(1 << 20));
    assert_eq!(gaps(&found(&[BROKER, ("producer.properties", &large)])), [Producer]);
    let mut selection = Selection::new();
    (0..1_001).for_each(|number| selection.add(&format!("{number}.env"), b"A=1"));
    assert!(!selection.wants("more/"));
    assert_eq!(selection.finish().unwrap_err().code, "import.too_large");
}
