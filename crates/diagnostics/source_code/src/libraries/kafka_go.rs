//! Segment's kafka-go.

use super::commits::{COMMIT, ELSEWHERE, Methods, NO_METHODS, put_start};
use super::entries::{config, consumer, library, producer, topic, unreadable};
use super::literals::{UNSET, int, nonzero};
use super::settings::*;
use crate::language::Language;
use crate::reading::{Client, Role};
use crate::syntax::Form;
use crate::table::{Library, Setting, Usage};

fn retries(attempts: &str) -> Option<String> {
    match attempts.parse::<i64>().ok()? {
        ..=0 => Some(UNSET.to_owned()),
        attempts => int(&(attempts - 1).to_string()),
    }
}

const FIELDS: &[Setting] = &[
    ACKS.called("RequiredAcks"),
    RETRIES.called("MaxAttempts").with(retries),
    BACKOFF.called("WriteBackoffMin").with(nonzero),
    BACKOFF_MAX.called("WriteBackoffMax").with(nonzero),
    LINGER.called("BatchTimeout").with(nonzero),
    REQUEST_TIMEOUT.called("WriteTimeout").with(nonzero),
    CLIENT_TOPICS.called("Topic"),
    CLIENT_TOPICS.called("GroupTopics"),
    GROUP.called("GroupID"),
    RESET.called("StartOffset"),
    COMMIT_INTERVAL.called("CommitInterval").with(nonzero),
    POLL_INTERVAL.called("RebalanceTimeout").with(nonzero),
    SESSION.called("SessionTimeout").with(nonzero),
    HEARTBEAT.called("HeartbeatInterval").with(nonzero),
];

const METHODS: Methods = Methods {
    polls: &["ReadMessage", "FetchMessage"],
    commits: &["CommitMessages"],
    commits_ahead: true,
    has_optional_group: true,
    ..NO_METHODS
};

/// Applies the default of `acks`. `NewWriter` treats 0 as unset and uses `all`, but a `Writer` literal uses 0.
fn finish_writer(client: &mut Client) {
    let has_config = matches!(client.syntax.constructor.as_str(), "kafka.NewWriter" | "kafka.WriterConfig");
    let line = client.config(ACKS.name).map_or(client.line, |config| config.line);
    let is_set_on_writer = line > client.line && client.syntax.form == Form::Field;
    if has_config && (client.omits(ACKS.name) || (client.has_value(ACKS.name, "0") && !is_set_on_writer)) {
        client.put_known(ACKS.name, "all", line);
    }
}

fn finish_reader(client: &mut Client, usage: &Usage) {
    let find = |name| usage.calls.iter().find(|call| call.name == name);
    if client.omits(GROUP.name) {
        // `StartOffset` applies only to a reader in a consumer group.
        client.take(RESET.name);
        if let Some(call) = find("SetOffset").or_else(|| find("SetOffsetAt")) {
            put_start(client, call, 0);
        }
    } else if find("ReadMessage").is_none() {
        match find("FetchMessage") {
            Some(fetch) => client.put_known(AUTO_COMMIT.name, "false", fetch.line),
            None => client.put_unknown(COMMIT, ELSEWHERE, client.line),
        }
    }
    METHODS.finish(client, usage);
}

pub(super) const KAFKA_GO: Library = Library {
    imports: &["github.com/segmentio/kafka-go"],
    marks: &["ReaderConfig", "WriterConfig", "WriteMessages", "LeastBytes"],
    constructors: &[
        producer("kafka.Writer", &[]),
        producer("kafka.NewWriter", &[0]),
        consumer("kafka.NewReader", &[0]),
        config("kafka.WriterConfig", Some(Role::Producer), &[]),
        config("kafka.ReaderConfig", Some(Role::Consumer), &[]),
        topic("kafka.TopicConfig", &[]),
        unreadable(
            "kafka.NewConsumerGroup",
            Some(Role::Consumer),
            "it uses kafka-go's ConsumerGroup, which is not modelled",
        ),
    ],
    settings: &[FIELDS, TOPIC_FIELDS, TOPIC_CONFIGS],
    constants: &[
        ("RequireNone", "0"),
        ("RequireOne", "1"),
        ("RequireAll", "all"),
        ("FirstOffset", "earliest"),
        ("LastOffset", "latest"),
    ],
    finish: |client, usage| {
        client.drop_unset();
        match client.role {
            Role::Producer => finish_writer(client),
            Role::Consumer => finish_reader(client, usage),
        }
    },
    ..library("kafka-go", &[Language::Go])
};
