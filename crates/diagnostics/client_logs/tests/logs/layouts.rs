//! Tests that a line is parsed the same way in every log format and wrapper.

use client_logs::observation::{Clock, Fact, Role};
use serde_json::json;

use crate::incidents::{self, assert_same, read, samples};

const JAVA: &str = "[Consumer clientId=app, groupId=g] (Re-)joining group";
const LIBRDKAFKA: &str = "[thrd:main]: Application maximum poll interval (100ms) exceeded by 5ms";
/// 2024-03-01 13:04:05.678 UTC.
const TIME_MS: i64 = 1_709_298_245_678;

#[test]
fn each_recorded_log_is_one_source_without_notices() {
    for (incident, files) in incidents::all() {
        for (name, text) in files.iter().filter(|(_, text)| !text.is_empty()) {
            let logs = read(&[text]);
            let [source] = &logs.sources[..] else { panic!("{incident}/{name}: {:#?}", incidents::meaning(&logs)) };
            assert_eq!(source.client_id.as_deref().unwrap_or("broker"), name.trim_end_matches(".log"));
            assert_eq!((logs.lines, logs.notices.len()), (text.lines().count() as u64, 0), "{incident}/{name}");
            assert!(source.role == Role::Producer || client_logs::looks_like_logs(text), "{incident}/{name}");
            let lines: Vec<&str> = text.lines().collect();
            for observation in &source.observations {
                assert!(lines[observation.line as usize - 1].contains(observation.text.trim_end_matches('…')));
                let span = source.coverage[0];
                assert!((span.from_ms..=span.to_ms).contains(&observation.time_ms.unwrap()));
            }
        }
    }
}

#[test]
fn envelopes_change_nothing_and_name_the_pod() {
    type Wrap = fn(&str) -> String;
    let envelopes: [(&str, Wrap); _] = [
        ("kubectl", |line| format!("[pod/app-1/main] {line}")),
        ("Compose", |line| format!("\x1b[36mapp-1  | \x1b[0m{}", line.replace(" INFO ", " \x1b[1;32mINFO\x1b[m "))),
        ("stern", |line| format!("app-1 main {line}")),
        ("grep", |line| format!("app-1:{line}")),
        ("once an entry", |line| if line.starts_with('\t') { line.to_owned() } else { format!("app-1 {line}") }),
        ("Fluent Bit", |line| json!({ "log": format!("{line}\n"), "kubernetes": { "pod_name": "app-1" } }).to_string()),
    ];
    for text in samples() {
        let plain = read(&[&text]);
        for (name, wrap) in envelopes {
            let logs = read(&[text.lines().map(|line| wrap(line) + "\n").collect::<String>()]);
            assert_same(&logs, &plain, name);
            assert_eq!(logs.sources[0].pod.as_deref(), Some("app-1"), "{name}");
        }
    }
}

#[test]
fn every_layout_gives_the_client_and_the_time() {
    let layouts = [
        "[2024-03-01 13:04:05,678] INFO JAVA (org.apache.kafka.X)",
        "2024-03-01T18:34:05.678+05:30  INFO 1 --- [ntainer#0-0-C-1] o.a.k.X : JAVA",
        "2024-03-01 08:04:05.678 -0500 [main] INFO JAVA",
        "2024/03/01 13:04:05.678901 JAVA",
        "INFO  [2024-03-01 13:04:05,678] org.apache.kafka.X: JAVA",
        "INFO | 01 Mar 2024 13:04:05,678 | JAVA",
        "01.03.2024 13:04:05.678 JAVA",
        "\"Mar 1, 2024 @ 13:04:05.678\",\"JAVA\"",
        "Mar 01, 2024 1:04:05.678 PM org.apache.kafka.X join\nINFO: JAVA",
        "Mar  1 13:04:06 host java[7]: 2024-03-01 13:04:05.678 INFO JAVA",
        "2024-03-01T13:04:05.678123456Z stdout F 14:04:05.677 INFO JAVA",
        "1709298245678,\"JAVA\"",
        "time=2024-03-01T13:04:05.678Z level=info msg=\"JAVA\"",
        r#"{"log":"INFO JAVA\n","stream":"stdout","time":"2024-03-01T13:04:05.678Z"}"#,
        r#"{"@timestamp":"2024-03-01T13:04:05.678Z","log":{"level":"INFO"},"message":"JAVA","tags":[1],"a":null}"#,
        r#"{"instant":{"epochSecond":1709298245,"nanoOfSecond":678000000},"message":"JAVA"}"#,
        r#"{"short_message":"JAVA","timestamp":1709298245.678}"#,
        r#"{"events":[{"message":"other"},{"timestamp":1709298245678,"message":"JAVA"}]}"#,
        "[\n  {\n    \"textPayload\": \"JAVA\",\n    \"timestamp\": \"2024-03-01T13:04:05.678Z\"\n  }\n]",
        "%4|1709298245.678|MAXPOLL|app#consumer-1| RD",
        "2024-03-01 13:04:05,678 WARNING MAXPOLL [app#consumer-1] RD",
        "[2024-03-01T13:04:05.678Z][app#consumer-1][MAXPOLL][4]RD",
        r#"{"@t":"2024-03-01T13:04:05.678Z","Name":"app#consumer-1","Message":"RD"}"#,
        "{\n  message: 'RD',\n  fac: 'MAXPOLL',\n  timestamp: 1709298245678,\n  name: 'app#consumer-1'\n}",
    ];
    for layout in layouts {
        let logs = read(&[layout.replace("JAVA", JAVA).replace("RD", LIBRDKAFKA)]);
        let found = logs.sources.iter().map(|it| (it.client_id.as_deref(), it.observations[0].time_ms, it.pod.clone()));
        assert_eq!(found.collect::<Vec<_>>(), [(Some("app"), Some(TIME_MS), None)], "{layout}");
    }
}

#[test]
fn a_source_says_how_much_its_times_tell() {
    let cases = [
        ("[main] INFO", Clock::Absent),
        ("13:04:05.678", Clock::TimeOfDay),
        ("01/03/2024 13:04:05", Clock::TimeOfDay),
        ("2024-03-01 13:04:05 CST", Clock::Local),
        ("2024-03-01 13:04:05-03", Clock::Zoned { offset_minutes: -180 }),
    ];
    for (layout, clock) in cases {
        assert_eq!(read(&[format!("{layout} {JAVA}")]).sources[0].clock, clock, "{layout}");
    }
}

#[test]
fn times_of_day_pass_midnight_and_take_the_date_of_other_logs() {
    let dated = "2024-03-02 00:00:01 Stabilized group g generation 1 with 1 members".to_owned();
    let logs = read(&[format!("23:59:59 {JAVA}\n00:00:01 {JAVA}"), dated]);
    let times: Vec<i64> = logs.sources.iter().flat_map(|it| &it.observations).filter_map(|it| it.time_ms).collect();
    assert_eq!(times, [times[2] - 2_000, times[2], times[2]]);
}

#[test]
fn a_stack_trace_belongs_to_a_client_only_if_there_is_no_other() {
    let error = "org.apache.kafka.common.errors.FencedInstanceIdException: fenced\n\tat X.y(X.java:1)";
    for trace in [error.to_owned(), json!({ "message": "Stopping", "stack_trace": error }).to_string()] {
        for (other, expected) in [("", Some("app")), ("[Consumer clientId=other, groupId=g] Seeking", None)] {
            let logs = read(&[format!("{JAVA}\n{other}\n{trace}")]);
            let fenced =
                logs.sources.iter().find(|it| it.observations.iter().any(|it| it.fact == Fact::InstanceFenced));
            assert_eq!(fenced.unwrap().client_id.as_deref(), expected);
        }
    }
}

#[test]
fn a_client_id_that_is_cut_off_names_nobody() {
    assert_eq!(read(&[format!("pp#consumer-1| {LIBRDKAFKA}")]).sources[0].client_id, None);
}

#[test]
fn only_the_listed_configs_are_kept_and_a_dump_alone_is_an_import() {
    let dump = "ConsumerConfig values:\n\tclient.id = app\n\tgroup.id = g\n\tsasl.client.id = PLACEHOLDER\n\
        \tsession.timeout.ms = 9\n\tssl.key.password = PLACEHOLDER\nAdminClientConfig values:\n\tclient.id = admin";
    let logs = read(&[dump]);
    let configs: Vec<_> = logs.sources[0].configs.values().map(|config| (config.value.as_str(), config.line)).collect();
    assert_eq!(configs, [("app", 2), ("g", 3), ("9", 5)]);
    assert!(!format!("{logs:?}").contains("PLACEHOLDER"));
    assert!(!client_logs::looks_like_logs(dump));
}
