//! Tests that secrets are removed from the lines that an explanation quotes. All output formats use these lines.

use client_logs::limits::TEXT_BYTES_MAX;

use crate::incidents::read;

const JAVA: &str = "[Consumer clientId=c, groupId=g] consumer poll timeout has expired.";
const LIBRDKAFKA: &str =
    "MAXPOLL [a#consumer-1] [thrd:main]: Application maximum poll interval (6000ms) exceeded by 2ms";

/// The secret is always `hunter2`.
const LINES: &str = r#"MESSAGE password=hunter2
{"event": "MESSAGE", "api_key": "hunter2", "timestamp": "2026-03-01T10:00:00.100000Z"}
{"message": "MESSAGE {\"clientSecret\": \"hunter2\"}"}
{"log": "{\"event\": \"MESSAGE {\\\"token\\\": \\\"hunter2\\\"}\"}"}
{"event": "MESSAGE {\u0022token\u0022:\u0022hunter2\u0022}"}
{"event": "MESSAGE\ntoken\u003dhunter2", "password": "hunter2"}
{"event": "MESSAGE", "attributes": [{"key": "api.key", "value": "hunter2"}]}
level=warn event="MESSAGE" SASL_PASSWORD="a hunter2"
MESSAGE {'sasl.password': 'hunter2'}
MESSAGE a.PlainLoginModule required user_admin="hunter2";
MESSAGE Authorization: Bearer hunter2
MESSAGE -----BEGIN PRIVATE KEY----- hunter2
MESSAGE db=postgres://app:hunter2@db/shop
MESSAGE https:\/\/example.org\/?a=1\u0026sig=hunter2"#;

fn explained(log: &str) -> String {
    serde_json::to_string(&client_logs::explain(&read(&[log]))).expect("plain data")
}

#[test]
fn a_quote_ends_at_its_first_secret() {
    for (message, kept) in [(JAVA, "poll timeout has expired"), (LIBRDKAFKA, "exceeded by 2ms")] {
        for line in LINES.lines() {
            let json = explained(&line.replace("MESSAGE", message));
            // The other fields of a JSON record are not quoted at all.
            let is_marked = json.contains("***") || line.starts_with(r#"{"event""#);
            assert!(json.contains(kept) && is_marked && !json.contains("hunter2"), "{line}\n{json}");
        }
    }
}

#[test]
fn shortening_a_line_reveals_no_login() {
    for padding in TEXT_BYTES_MAX - 80..TEXT_BYTES_MAX {
        let json = explained(&format!("{JAVA} {} https://app:hunter2@example.org", "x".repeat(padding)));
        assert!(json.contains("xxx") && !json.contains(":hu"), "{json}");
    }
}

#[test]
fn a_logged_config_loses_the_secret_after_it() {
    for end in [" token=hunter2", r#"", "token": "hunter2"}"#] {
        let dump = "ConsumerConfig values:\n\tclient.id = c\n\tgroup.id = g\n\tmax.poll.interval.ms = 6123";
        let json = explained(&format!("{dump}{end}\n{JAVA}"));
        assert!(json.contains("6123") && !json.contains("hunter2"), "{json}");
    }
}
