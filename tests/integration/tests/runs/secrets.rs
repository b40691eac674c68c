//! Secrets are dropped wherever configs enter, are named in a notice, and never reach a link or a file.

use course::link::{ENGINE_VERSION, LinkScenario, LinkWriter, Shared, decode, encode, replay, without_secrets};
use course::{Settings, read_scenario, scenario_to_json, scenario_to_toml};
use engine::{Command, Duration, Scenario, Time, Timeline};
use inputs::SECRET_PROPERTIES;
use kafka_tools::Input;
use serde_json::json;

use crate::links::{deflated, sealed};

/// Part of the value of every secret below.
const SECRET: &str = "hunter2";

#[track_caller]
fn assert_clean(text: &str) {
    assert!(!text.contains(SECRET), "{text}");
}

/// What a link really holds. `decode` would hide a leak, because it drops secrets itself.
fn content(link: &str) -> String {
    use base64::Engine as _;
    let bytes = base64::engine::general_purpose::URL_SAFE_NO_PAD.decode(link).expect("base64");
    String::from_utf8(miniz_oxide::inflate::decompress_to_vec(&bytes[5..]).expect("deflated")).expect("JSON")
}

/// A scenario with a secret in every map of configs, each next to a config that must survive.
fn leaky_scenario() -> serde_json::Value {
    let configs = |secret: &str| json!({ secret: SECRET, "ssl.keystore.type": "PEM" });
    let set = json!({ "do": "alter_configs", "broker": 1, "set": configs("listener.name.a.ssl.keystore.key") });
    json!({
        "name": "leaky",
        "cluster": { "brokers": [{ "id": 1, "configs": configs("ssl.key.password") }], "configs": configs("sasl.jaas.config") },
        "topic": [{ "name": "password", "configs": { "sasl.password": SECRET } }],
        "producer": [{ "name": "p", "configs": configs("SSL.Truststore.Password") }],
        "consumer": [{ "name": "c", "subscribe": ["password"], "configs": configs("basic.auth.user.info") }],
        "share_consumer": [{ "name": "s", "subscribe": ["password"], "configs": configs("ssl.key.pem") }],
        "script": [{ "at": "1 s", "command": set }],
    })
}

#[test]
fn a_scenario_file_loses_its_secrets_and_nothing_else() {
    let (scenario, dropped) = read_scenario(&leaky_scenario().to_string()).expect("a scenario");
    let text = format!("{scenario:?}");
    assert_clean(&text);
    assert_eq!((dropped.names().count(), text.matches("ssl.keystore.type").count()), (7, 6));
}

#[test]
fn a_secret_of_the_wrong_type_or_with_an_unquoted_name_is_dropped_and_not_echoed() {
    let toml = "name = \"x\"\n[cluster.configs]\nssl.key.password = \"hunter2\"\n\"ssl.keystore.password\" = 1234\n\
                \"ssl.keystore.key\" = \"\"\"\n-----BEGIN PRIVATE KEY-----\nhunter2\n\"\"\"\n\"num.partitions\" = \"2\"";
    let (scenario, dropped) = read_scenario(toml).expect("a scenario");
    assert_eq!(scenario.cluster.configs.keys().collect::<Vec<_>>(), ["num.partitions"]);
    assert_eq!(dropped.names().collect::<Vec<_>>(), ["ssl.key.password", "ssl.keystore.key", "ssl.keystore.password"]);
    for broken in ["configs = \"ssl.key.password=hunter2\"", "configs = { \"ssl.key.password\" = hunter2 }"] {
        assert_clean(&read_scenario(&format!("name = \"x\"\n[cluster]\n{broken}")).expect_err(broken).to_string());
    }
}

#[test]
fn writers_drop_what_got_past_the_readers() {
    let scenario: Scenario = inputs::scenario_from_value(leaky_scenario()).expect("a scenario");
    assert_clean(&scenario_to_toml(&scenario));
    assert_clean(&scenario_to_json(&scenario));
    let mut shared = Shared::new(LinkScenario::Full(Box::new(scenario)));
    shared.settings.producer_configs.insert("sasl.jaas.config".into(), SECRET.into());
    assert_clean(&content(&encode(&shared)));
}

#[test]
fn an_old_link_opens_without_its_secrets_and_says_so() {
    let at = |command| json!({ "moment": { "time": 5, "sequence": 0 }, "command": command });
    let old = json!({
        "scenario": { "full": { "name": "old", "cluster": { "configs": { "ssl.key.password": SECRET } },
            "topic": [{ "name": "t" }], "producer": [{ "name": "password" }] } },
        "settings": { "producer.sasl.jaas.config": SECRET, "client.password": "librdkafka" },
        "commands": [
            at(json!({ "do": "producer", "name": "q", "configs": { "ssl.keystore.password": SECRET } })),
            at(json!({ "do": "alter_topic_config", "topic": "t", "name": "sasl.password", "value": SECRET })),
        ],
    });
    let link = sealed(1, &deflated(old.to_string().as_bytes()));
    let clean = without_secrets(&link).expect("it has secrets");
    assert_clean(&content(&clean));
    assert_eq!(without_secrets(&clean), None);
    for link in [link, clean] {
        let shared = decode(&link).expect("a link");
        let LinkScenario::Full(scenario) = &shared.scenario else { panic!("the scenario is in the link") };
        let replay = replay(&shared, scenario).expect("it fits");
        assert_clean(&format!("{replay:?}"));
        assert_eq!((replay.commands.len(), replay.scenario.producers[0].client.as_str()), (2, "librdkafka"));
        let names = "producer.sasl.jaas.config, sasl.password, ssl.key.password, ssl.keystore.password.";
        assert!(replay.notices.last().is_some_and(|notice| notice.contains(names)), "{:?}", replay.notices);
    }
}

#[test]
fn a_setting_refuses_a_secret_by_name() {
    let mut settings = Settings::default();
    let error = settings.set("producer.sasl.jaas.config", SECRET).expect_err("a secret").to_string();
    assert_clean(&error);
    assert!(error.contains("dropped: producer.sasl.jaas.config"), "{error}");
    assert_eq!(settings, Settings::default());
}

#[test]
fn a_command_from_a_script_loses_its_secrets() {
    let json = json!({ "do": "consumer", "name": "c", "configs": { "sasl.jaas.config": SECRET, "group.id": "g" } });
    let mut dropped = Default::default();
    let command: Command = course::read::json_without_secrets(&json.to_string(), &mut dropped).expect("a command");
    let Command::Consumer(consumer) = command else { panic!("it starts a consumer") };
    assert_eq!(consumer.configs.keys().collect::<Vec<_>>(), ["group.id"]);
    assert_eq!(dropped.names().collect::<Vec<_>>(), ["sasl.jaas.config"]);
}

/// Runs a line, checks that the secret is nowhere, and returns what was printed and the commands that were given.
#[track_caller]
fn type_line(line: &str) -> (kafka_tools::Printed, String) {
    let scenario = course::scenario_from_text("name = \"x\"\ntopic = [{ name = \"t\" }]").expect("a scenario");
    let mut timeline = Timeline::new(scenario, ()).expect("a scenario");
    timeline.advance_to(Time::ZERO);
    let file = |first| SECRET_PROPERTIES.replace("num.partitions=6", first).replace("ssl.keystore.location", "#");
    let files =
        [("a.properties".into(), file("num.io.threads=9")), ("b.properties".into(), file("send.buffer.bytes=9"))];
    let input = Input { lines: Vec::new(), files: files.into() };
    let printed = shell::run_with(&mut timeline, line, &input);
    let commands = format!("{:?}", timeline.commands());
    assert_clean(&format!("{}\n{commands}\n{}", printed.text(), shell::without_secrets(line)));
    assert!(!commands.contains("***"), "{commands}");
    (printed, commands)
}

#[test]
fn the_terminal_drops_secrets_and_applies_the_other_configs() {
    let alter = "kafka-configs.sh --bootstrap-server b:1 --alter --broker 1";
    let produce = "kafka-console-producer.sh --bootstrap-server b:1 --topic t";
    let jaas = "a.PlainLoginModule required username=\"a\" password=\"x,y=hunter2\";";
    let lines = [
        format!("{alter} --add-config listener.name.a.ssl.key.password=hunter2,num.io.threads=9"),
        format!("{alter} '--add-config=num.io.threads=9,listener.name.a.plain.sasl.jaas.config=[{jaas}]'"),
        format!("{alter} --add-config 'ssl.keystore.key=a,\nhunter2,num.io.threads=9'"),
        format!("{alter} --add-config-file a.properties"),
        format!("{produce} --command-property 'sasl.jaas.config={jaas}' --command-property send.buffer.bytes=9\nv"),
        format!("{produce} --command-config b.properties\nv"),
    ];
    for line in lines {
        let (printed, commands) = type_line(&line);
        assert_eq!(printed.exit, 0, "{line}: {printed:?}");
        assert!(printed.stderr.contains(" dropped: ") && commands.contains("\"9\""), "{line}: {printed:?}");
    }
}

#[test]
fn the_terminal_does_not_echo_a_secret_in_an_error() {
    let configs = "kafka-configs.sh --bootstrap-server b:1 --alter";
    type_line(&format!("{configs} --user a --add-config 'SCRAM-SHA-256=[iterations=8192,password=hunter2]'"));
    type_line(&format!("{configs} --topic missing --add-config retention.ms=1,ssl.key.password=hunter2"));
    type_line(&format!(
        "{configs} --broker 7 --add-config sasl.jaas.config=a.PlainLoginModule required user_a=hunter2"
    ));
    type_line(&format!("{configs} --broker 1 --add-config ssl.keystore.key=-----BEGIN KEY-----\nhunter2"));
    type_line(&format!("{configs} --broker 1 --add-config 'ssl.key.password=hunter2"));
    type_line("kafka-topics.sh --bootstrap-server b:1 --create --topic u --config sasl.password=hunter2");
    type_line("kafka-storage.sh format --add-scram 'SCRAM-SHA-512=[name=a,password=hunter2]'");
    type_line("sasl.password=hunter2");
}

const PRODUCE: &str = "kafka-console-producer.sh --bootstrap-server b:1 --topic t";

/// Runs a text, and checks that its link has no secret and replays the same events. Returns standard error and the link's
/// content.
#[track_caller]
fn share(text: &str) -> (String, String) {
    let scenario = course::scenario_from_text("name = 'x'\ncluster = { brokers = 3 }\ntopic = [{ name = 't' }]");
    let scenario = scenario.expect("a scenario");
    let mut timeline = Timeline::new(scenario.clone(), ()).expect("a scenario");
    let printed = shell::run(&mut timeline, text);
    let end = timeline.now() + Duration::from_secs(1);
    timeline.advance_to(end);
    let head = Shared::new(LinkScenario::Full(Box::new(scenario.clone())));
    let link = LinkWriter::default().write(head, &timeline, |_| None);
    assert_clean(&content(&link));
    let replay = replay(&decode(&link).expect("a link"), &scenario).expect("it fits");
    assert_eq!(replay.notices, [] as [&str; 0], "{text}");
    let mut again = Timeline::with_commands(replay.scenario, replay.commands, ()).expect("a scenario");
    again.advance_to(end);
    assert_eq!(again.trace_hash(), timeline.trace_hash(), "{text}");
    (printed.stderr, content(&link))
}

#[test]
fn an_unknown_config_of_any_tool_keeps_only_its_name() {
    let consume = "kafka-console-consumer.sh --bootstrap-server b:1 --topic t --timeout-ms 100";
    let perf = "kafka-producer-perf-test.sh --topic t --num-records 1 --record-size 1 --throughput -1";
    let texts = [
        format!("echo v | {PRODUCE} --command-property go.salt=hunter2"),
        format!("echo v | {PRODUCE} --producer-property=go.salt=hunter2"),
        format!("echo 'go.salt hunter2' > f; echo v | {PRODUCE} --command-config f"),
        format!("S=hunter2; {consume} --command-property go.salt=$S"),
        format!("{perf} --producer-props bootstrap.servers=b:1 go.salt=hunter2"),
        "echo v | kcat -b b -P -t t -Xgo.salt=hunter2".to_string(),
        "kafka-configs.sh --bootstrap-server b:1 --alter --broker 1 --add-config go.salt=hunter2".to_string(),
    ];
    for text in texts {
        let (stderr, link) = share(&text);
        assert!(link.contains("go.salt") && stderr.contains("not stored: go.salt."), "{text}: {stderr} {link}");
    }
    share(&format!("echo v | {PRODUCE} --producer-property=go.salt:hunter2"));
    share("kafka-topics.sh --bootstrap-server b:1 --create --topic u --config go.salt=hunter2");
    share("kafka-configs.sh --bootstrap-server b:1 --alter --group g --add-config go.salt=hunter2");
    share("echo v | kcat -b b -P -t t -X plugin.salt=hunter2");
}

#[test]
fn quotas_and_known_configs_keep_their_values() {
    let quota = "kafka-configs.sh --bootstrap-server b:1 --alter --user ann --add-config producer_byte_rate=7777";
    for text in [quota, "echo v | kcat -b b -P -t t -X topic.message.timeout.ms=7777 -X ssl.ca.location=/ca"] {
        let (stderr, link) = share(text);
        assert!(stderr.is_empty() && link.contains("\"7777\""), "{stderr} {link}");
    }
}

#[test]
fn credentials_in_a_url_reach_no_record_and_no_config() {
    for url in ["https://a:x/hunter2@h.org", "amqp://hunter2@h", "https://a:1#hunter2@@h", "https://h/?sig=hunter2"] {
        let texts = [
            format!("echo 'k {url}' | {PRODUCE}"),
            format!("{PRODUCE} --reader-property parse.key=true --reader-property key.separator=:\n{url}"),
            format!("U='{url}'; echo \"$U\" > f; kcat -b b -P -t t f"),
            format!("echo v | kcat -b b -P -t t -k '{url}' -H 'from={url}'"),
            format!("echo v | {PRODUCE} --command-property 'sasl.oauthbearer.token.endpoint.url={url}'"),
        ];
        for text in texts {
            assert!(share(&text).0.contains(" dropped: "), "{text}");
            assert_clean(&shell::without_secrets(&text));
        }
    }
}

/// A scenario with an unknown config in a client and in its script.
const WITH_UNKNOWN: &str = r#"name = "x"
producer = [{ name = "p", configs = { encryption.key = "hunter2", "linger.ms" = "7" } }]
script = [{ at = "1 s", command = { do = "alter_configs", set = { "plugin.salt" = "hunter2" } } }]"#;

#[test]
fn a_file_with_unknown_configs_opens_with_a_notice_and_is_saved_without_their_values() {
    let (scenario, dropped) = read_scenario(WITH_UNKNOWN).expect("a scenario");
    assert_eq!(scenario.producers[0].configs["encryption.key"], SECRET);
    assert!(dropped.notice().is_some_and(|notice| notice.contains("not stored: encryption.key, plugin.salt.")));
    let link = encode(&Shared::new(LinkScenario::Full(Box::new(scenario.clone()))));
    for saved in [scenario_to_toml(&scenario), scenario_to_json(&scenario), content(&link)] {
        assert_clean(&saved);
        assert!(saved.contains("encryption.key") && saved.contains("\"7\""), "{saved}");
    }
    assert!(read_scenario(&scenario_to_toml(&scenario)).expect("a scenario").1.is_empty());
}

#[test]
fn a_released_link_with_an_unknown_config_opens_whole() {
    let (scenario, _) = read_scenario(WITH_UNKNOWN).expect("a scenario");
    let json = serde_json::to_vec(&scenario).expect("JSON");
    let hash = crc32fast::hash(&json);
    let old = json!({ "engine": ENGINE_VERSION, "scenario": { "full": scenario }, "scenario_hash": hash });
    let shared = decode(&sealed(2, &deflated(old.to_string().as_bytes()))).expect("a link");
    assert_eq!(shared.scenario, LinkScenario::Full(Box::new(scenario.clone())));
    assert_eq!(replay(&shared, &scenario).expect("it fits").notices, [] as [&str; 0]);
}

#[test]
fn a_stored_link_with_config_spellings_opens_typed_and_without_a_notice() {
    let stored = concat!(
        r#"{"name":"a","kafka":"4.3.1","seed":0,"cluster":{"brokers":3,"configs":{"simulator.network.jitter.ms":"2"}},"#,
        r#""topic":[{"name":"t"}],"producer":[{"name":"p","client":"java","configs":{"app.resend":"true"}}],"#,
        r#""network":{"delay":"1 ms"}}"#,
    );
    let full: serde_json::Value = serde_json::from_str(stored).expect("JSON");
    let drop = json!({ "do": "alter_configs", "set": { "simulator.network.drop.response": "p" } });
    let old = json!({
        "engine": 5,
        "scenario": { "full": full },
        "scenario_hash": crc32fast::hash(stored.as_bytes()),
        "commands": [{ "moment": { "time": 1000 }, "command": drop }],
    });
    let shared = decode(&sealed(2, &deflated(old.to_string().as_bytes()))).expect("a link");
    let LinkScenario::Full(scenario) = &shared.scenario else { panic!("the link holds its scenario") };
    assert!(scenario.producers[0].application.resends());
    assert_eq!(*shared.commands[0].command, Command::DropResponse { producer: "p".into() });
    assert_eq!(replay(&shared, scenario).expect("it fits").notices, [] as [&str; 0]);
}

#[test]
fn the_configs_of_an_application_and_disabled_ones_lose_their_secrets() {
    let configs = json!({ "ssl.key.password": SECRET, "plugin.salt": SECRET, "client.id": "kept" });
    let application = json!({ "producer_configs": configs });
    let given = json!({
        "name": "leaky",
        "producer": [{ "name": "p", "disabled_configs": configs }],
        "consumer": [{
            "name": "c",
            "application": application,
            "disabled_application": application,
            "disabled_configs": configs,
        }],
    });
    let scenario: Scenario = course::read::json(&given.to_string()).expect("a scenario");
    let link = encode(&Shared::new(LinkScenario::Full(Box::new(scenario.clone()))));
    for saved in [scenario_to_toml(&scenario), scenario_to_json(&scenario), content(&link)] {
        assert_clean(&saved);
        assert_eq!(saved.matches("kept").count(), 4, "{saved}");
    }
}

#[test]
fn a_command_from_a_script_loses_unknown_values_and_url_credentials() {
    let commands = [
        json!({ "do": "producer", "name": "p", "configs": { "plugin.salt": SECRET } }),
        json!({ "do": "alter_topic_config", "topic": "t", "name": "plugin.salt", "value": SECRET }),
        json!({ "do": "send", "producer": "p", "topic": "t", "headers": [["a", "https://hunter2@h"]] }),
    ];
    for json in commands {
        let mut dropped = Default::default();
        let command: Command = course::read::json_without_secrets(&json.to_string(), &mut dropped).expect("a command");
        assert_clean(&format!("{command:?}"));
        assert!(dropped.notice().is_some(), "{json}");
    }
}

#[test]
fn records_that_look_like_secrets_are_produced_as_typed() {
    let line = "kafka-console-producer.sh --bootstrap-server b:1 --topic t\npassword=example";
    let (printed, commands) = type_line(line);
    assert!(printed.stderr.is_empty() && commands.contains("password=example"), "{printed:?} {commands}");
    assert_eq!(shell::without_secrets(line), line);
}
