//! Tests how one file of an application affects the clients in another file.

use super::repository::{found, gaps};
use crate::fix::{self, Mark, Request};
use crate::origins::{Owner, Side};

const SPRING: (&str, &str) = ("depot/src/main/resources/application.properties", "spring.kafka.producer.acks=all");
const MAKER: (&str, &str) = (
    "bus.js",
    "import { Kafka } from 'kafkajs'\nconst bus = new Kafka({})
     export const producer = bus.producer({ retry: { retries: 2 } })
     export const consumer = bus.consumer({ groupId: 'depot' })",
);

fn is_unknown(files: &[(&str, &str)], name: &str) -> bool {
    found(files).report.origins.entries.iter().any(|entry| entry.name == name && entry.origin.is_unknown())
}

#[test]
fn a_value_that_another_file_overrides_or_changes_is_unknown() {
    let base = "from confluent_kafka import Producer\nEXTRA = {}\nclass Courier:\n  LEVEL = 'all'
  def open(self):\n    return Producer({'acks': self.LEVEL, **EXTRA})";
    for (other, expected) in [
        ("class Bike(Courier):\n  LEVEL = 0", true),
        ("class Bike(Courier):\n  def __init__(self):\n    self.LEVEL = 0", true),
        ("import courier\ncourier.Courier.LEVEL = 0", true),
        ("from courier import EXTRA as more\nmore.update(load())", true),
        ("class Bike(Courier):\n  WHEELS = 2", false),
        ("from garage import EXTRA\nEXTRA['a'] = 1\nclass Lift(Machine):\n  LEVEL = 0", false),
    ] {
        assert_eq!(is_unknown(&[("bike.py", other), ("courier.py", base)], "acks"), expected, "{other}");
    }
}

#[test]
fn an_unread_env_file_of_the_application_may_set_any_property() {
    for (source, expected) in
        [("build: .", true), ("build: {context: ./depot}", true), ("build: web", false), ("image: redis", false)]
    {
        let compose = format!("services:\n  api:\n    {source}\n    env_file: run.env");
        let files = [SPRING, ("compose.yml", &compose), (".gitignore", "*.env"), ("run.env", "A=1")];
        assert_eq!([is_unknown(&files, "acks"), is_unknown(&files[..2], "acks")], [expected; 2], "{source}");
    }
}

#[test]
fn an_async_method_of_another_file_takes_the_record_from_a_listener() {
    let shelf = (
        "Shelf.kt",
        "@Service\nclass Shelf(val rows: Rows) {\n  @Async\n  fun stow(it: String) {}\n  fun weigh(it: String) {}\n}",
    );
    for (method, expected) in [("stow", true), ("weigh", false)] {
        let dock = format!(
            "class Dock {{ Shelf shelf; @KafkaListener(topics = \"a\") void on(String it) {{ shelf.{method}(it); }} }}"
        );
        assert_eq!(is_unknown(&[SPRING, shelf, ("Dock.java", &dock)], "app.commit"), expected, "{method}");
    }
}

#[test]
fn a_kafkajs_client_is_joined_with_its_calls_in_other_files() {
    let calls = "import { producer, consumer } from './bus'\nproducer.send({ topic: 'a', acks: 1, messages })
        consumer.subscribe({ topic: 'a', fromBeginning: true })";
    let plain = "import { producer } from './bus'\nproducer.send({ topic: 'b', messages })";
    let pasted = found(&[MAKER, ("calls.js", calls), ("plain.js", plain)]);
    assert!(pasted.report.origins.declarations.iter().all(|it| it.unseen.is_none()));
    let scenario = pasted.scenario.unwrap();
    let producers = scenario.producers.iter().map(|it| (it.configs.contains_key("acks"), &*it.configs["retries"]));
    assert_eq!(Vec::from_iter(producers), [(true, "2"), (false, "2")]);
    assert_eq!(Vec::from_iter(scenario.consumers.iter().map(|it| &it.configs["auto.offset.reset"])), ["earliest"]);
    assert!(is_unknown(&[MAKER, ("spare.js", MAKER.1), ("calls.js", calls)], "auto.offset.reset"));
    let queued = "import { consumer } from './bus'\nconsumer.run({ eachMessage: async (it) => { queue.push(it) } })";
    assert!(is_unknown(&[MAKER, ("queued.js", queued)], "app.commit"));
}

#[test]
fn settings_leave_a_gap_only_beyond_the_unknowns_of_the_code() {
    let sender = ("send.js", "import { producer } from './bus'\nproducer.send({ topic, acks: tuning.acks, messages })");
    let sends = format!("{}\nproducer.send({{ topic, messages }})", MAKER.1);
    for (path, text, expected) in [
        ("tuning.js", "export const tuning = { brokers, topic: 'a', groupId: 'g', acks: 0 }", &[][..]),
        ("appsettings.json", r#"{"Kafka": {"BootstrapServers": "a:1", "Acks": 0}}"#, &[]),
        (
            "appsettings.json",
            r#"{"Kafka": {"BootstrapServers": "a:1", "Acks": 0, "EnableIdempotence": false}}"#,
            &[Side::Producer],
        ),
    ] {
        assert_eq!(gaps(&found(&[MAKER, sender, (path, text)])), expected, "{text}");
        assert_eq!(gaps(&found(&[(MAKER.0, &sends), (path, text)])), [Side::Producer], "{text}");
    }
    let bare = ("tuning.js", "export const tuning = { topic: 'a', acks: 0 }");
    assert_eq!(found(&[MAKER, sender, bare]).scenario.unwrap().producers.len(), 1);
}

#[test]
fn a_fix_replaces_a_committing_poll_and_adds_a_config_among_the_others() {
    let go = "dock := kafka.NewReader(kafka.ReaderConfig{GroupID: \"g\"})\nfor { dock.ReadMessage(ctx) }";
    let csharp = "using Confluent.Kafka;\nvar c = new ConsumerConfig { GroupId = \"g\" };\nnew ConsumerBuilder<A, B>(c).Build();";
    let owner = &Owner::Consumer("dock".to_string());
    for (file, expected) in
        [(("dock.go", go), &[(Mark::Removed, 2), (Mark::Added, 2)][..]), (("dock.cs", csharp), &[(Mark::Added, 2)])]
    {
        let request = Request { owner, name: "enable.auto.commit", old: None, new: "false" };
        let lines = fix::write(&found(&[file]).report.origins, &request);
        assert_eq!(Vec::from_iter(lines.into_iter().map(|it| (it.mark, it.place.unwrap().line))), expected);
    }
}
