//! Generates the suggested fixes that change a call in the poll loop instead of a config.

use config_keys::names::{AUTO_COMMIT, POLL_RECORDS};
use config_keys::names::{COMMIT, OFFSET_STORE};

use super::keys::statement;
use crate::language::Language;
use crate::syntax::Syntax;

/// The placeholder for the client's variable name in the templates below.
const CLIENT: &str = "CLIENT";

fn commit(library: &str) -> &'static [&'static str] {
    match library {
        "java" => &["CLIENT.commitSync()"],
        "confluent-kafka-python" => &["CLIENT.commit(message=msg, asynchronous=False)"],
        "kafka-python" => &["CLIENT.commit()"],
        "aiokafka" => &["await CLIENT.commit()"],
        "confluent-kafka-go" => &["CLIENT.CommitMessage(msg)"],
        "sarama" => &["session.MarkMessage(msg, \"\")", "session.Commit()"],
        "kafka-go" => &["CLIENT.CommitMessages(ctx, msg)"],
        "franz-go" => &["CLIENT.CommitUncommittedOffsets(ctx)"],
        "confluent-kafka-dotnet" => &["CLIENT.Commit(result)"],
        "kafkajs" | "confluent-kafka-javascript" => {
            &["await CLIENT.commitOffsets([{ topic, partition, offset: String(BigInt(message.offset) + 1n) }])"]
        }
        "node-rdkafka" | "confluent-kafka-javascript-rdkafka" => &["CLIENT.commitMessage(message)"],
        _ => &[],
    }
}

fn store(library: &str) -> &'static [&'static str] {
    match library {
        "confluent-kafka-python" => &["CLIENT.store_offsets(msg)"],
        "confluent-kafka-go" => &["CLIENT.StoreMessage(msg)"],
        "confluent-kafka-dotnet" => &["CLIENT.StoreOffset(result)"],
        "node-rdkafka" | "confluent-kafka-javascript-rdkafka" => &[
            "CLIENT.offsetsStore([{ topic: message.topic, partition: message.partition, offset: message.offset + 1 }])",
        ],
        _ => &[],
    }
}

/// Returns the line number and the code for a fix, or `None` if `name` is an ordinary config.
pub(super) fn spell(syntax: &Syntax, name: &str, value: &str) -> Option<(Option<usize>, Vec<String>)> {
    let library = syntax.library.as_str();
    let client = syntax.client.as_deref().unwrap_or("consumer");
    let comment = if syntax.language == Language::Python { " #" } else { "//" };
    let unit = if matches!(library, "java" | "franz-go") { "the whole poll" } else { "the record" };
    let timed = |calls: &[&str]| {
        let statements = calls.iter().map(|call| statement(syntax, &call.replace(CLIENT, client)));
        statements.map(|code| format!("{code} {comment} {value} {unit} is processed")).collect()
    };
    let code = match (name, syntax.constructor.as_str()) {
        (COMMIT, "@KafkaListener" | "DefaultKafkaConsumerFactory" | "buildConsumerProperties") => {
            vec![format!("// Acknowledge, or return from the listener, {value} the record is processed.")]
        }
        (COMMIT, "sarama.NewConsumer" | "NewConsumerFromClient") => {
            vec![format!("// Use sarama.NewConsumerGroup, and call MarkMessage {value} the record is processed.")]
        }
        ("auto.offset.reset", "sarama.NewConsumer" | "NewConsumerFromClient") => {
            let offset = if value == "earliest" { "OffsetOldest" } else { "OffsetNewest" };
            return Some((
                syntax.subscribe_line,
                vec![format!("{client}.ConsumePartition(topic, partition, sarama.{offset})")],
            ));
        }
        (COMMIT, _) => timed(commit(library)),
        (OFFSET_STORE, _) if value == "after" => timed(store(library)),
        (AUTO_COMMIT, _) if library == "kafka-go" => {
            let method = if value == "false" { "FetchMessage" } else { "ReadMessage" };
            vec![format!("msg, err := {client}.{method}(ctx)")]
        }
        (POLL_RECORDS, _) if library == "franz-go" => {
            vec![format!("fetches := {client}.PollRecords(ctx, {value})")]
        }
        _ => return None,
    };
    Some((syntax.use_line, code))
}
