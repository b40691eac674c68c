//! Tests the library-independent data flow analysis of configs.

use source_code::{Config, Language, Reading, SourceFile, Value};

fn read(text: &str, language: Language) -> Reading {
    source_code::read(&SourceFile { name: "", text, language })
}

fn summary(reading: &Reading) -> String {
    let config = |config: &Config| match &config.value {
        Value::Known(value) | Value::Property(value) => format!(" {}={value}", config.name),
        Value::Unknown(_) => format!(" {}=?", config.name),
    };
    let configs = |configs: &[Config]| String::from_iter(configs.iter().map(config));
    let clients = reading.clients.iter().map(|client| {
        let rest = if client.unseen.is_some() { " ..." } else { "" };
        format!("{:?}{}{rest}", client.role, configs(&client.configs)).to_lowercase()
    });
    let topics = reading.topics.iter().map(|topic| format!("topic{}", configs(&topic.configs)));
    Vec::from_iter(clients.chain(topics).chain(reading.doubts.iter().map(|_| "doubt".into()))).join("; ")
}

#[test]
fn every_case_is_recognized_and_read() {
    let mut failures = Vec::new();
    for case in include_str!("cases.txt").split("\n== ").skip(1) {
        let (head, text) = case.split_once('\n').unwrap();
        let [title, name, expected] = Vec::from_iter(head.split('|').map(str::trim))[..] else { panic!("{head}") };
        let language = Language::ALL.into_iter().find(|language| language.name() == name).unwrap();
        let (guess, reading) = (Language::of_text(text), read(text, language));
        if guess != Some(language) || summary(&reading) != expected {
            failures.push(format!("{title}: {guess:?} | {}", summary(&reading)));
        }
        assert!(!format!("{reading:?}").contains("hunter2"), "{title}");
        assert_eq!(read(&text.replace('\n', "\r\n"), language), reading, "{title}");
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn an_unknown_value_has_its_line_and_its_cause() {
    let text = "'''Two\nlines'''\nfrom kafka import KafkaProducer\nKafkaProducer(\n  acks=int(os.environ['ACKS']))";
    let client = read(text, Language::Python).clients.remove(0);
    assert_eq!((client.library_line, client.line), (Some(3), 4));
    let value = Value::Unknown("the environment variable ACKS".into());
    assert_eq!(client.configs, [Config { line: 5, name: "acks".into(), value }]);
}

#[test]
fn other_formats_are_not_taken_for_code() {
    for text in [
        "acks=all\n# props.put(\"acks\", \"0\");\nsasl.jaas.config=a.Module required username=\"a\";",
        "acks=1, retries=3",
        "akka.kafka.producer {\n}",
        "let config = ClientConfig::new();",
        "{\n  \"acks\": \"all\",\n  \"enable.idempotence\": true\n}",
        "name = \"a\"\nconfigs = { \"acks\" = \"1\" }",
        "config = {\n  \"retention.ms\": \"1\"\n}",
        "services:\n  a:\n    command: |\n      from kafka import KafkaProducer",
        "INFO ProducerConfig values:\n\tacks = -1\n\tkey.serializer = class a.B\n\tat a.Map.put(Map.java:1)",
        "INFO Created new KafkaProducer for the depot\nINFO ProducerConfig values:\n\tacks = -1",
        "```properties\nacks=1\n```",
    ] {
        assert_eq!(Language::of_text(text), None, "{text}");
    }
}

#[test]
fn a_file_past_a_limit_is_a_doubt_only_if_it_concerns_kafka() {
    for excess in ["(".repeat(100), "a -> ".repeat(200), "if (a) ".repeat(200), " ".repeat(1 << 20)] {
        assert_eq!(summary(&read(&format!("new KafkaProducer(a);{excess}"), Language::Java)), "doubt");
        let other = SourceFile { name: "Other.java", text: &excess, language: Language::Java };
        assert_eq!(source_code::read(&other), Reading::default());
    }
    assert_eq!(summary(&read(&"KafkaProducer()\n".repeat(201), Language::Python)), "doubt");
}

#[test]
fn each_send_keeps_its_own_topic() {
    let text = "const p = kafka.producer()\np.send({ topic: 'a' })\np.send({ topic: 'b', acks: 0 })";
    let reading = read(text, Language::JavaScript);
    assert_eq!(summary(&reading), "producer; producer acks=0");
    assert_eq!(Vec::from_iter(reading.clients.into_iter().map(|client| client.topics)), [["a"], ["b"]]);
}

#[test]
fn many_conditional_uses_of_a_config_stay_within_the_limits() {
    let uses = "if loud:\n  print(conf)\n".repeat(24);
    let text = format!("conf = {{'acks': 1}}\nif spare:\n  conf = {{'acks': 1}}\n{uses}Producer(conf)");
    assert_eq!(summary(&read(&text, Language::Python)), "producer acks=1");
}

#[test]
fn a_kafkajs_producer_without_a_send_has_unknown_acks() {
    for (options, is_unknown) in [("", true), ("{ idempotent: true }", false)] {
        let text =
            &format!("import {{ Kafka }} from 'kafkajs'\nexport const out = new Kafka({{}}).producer({options})");
        let reading = source_code::read(&SourceFile { name: "bus.js", text, language: Language::JavaScript });
        assert_eq!(reading.clients[0].is_unknown("acks"), is_unknown);
    }
}

#[test]
fn the_version_of_a_projects_own_parent_is_no_librarys() {
    let parent = "<groupId>com.shop</groupId><artifactId>spring-kafka</artifactId><version>1.0.0</version>";
    assert!(
        source_code::manifests::versions("pom.xml", &format!("<project><parent>{parent}</parent></project>"))
            .is_empty()
    );
}
