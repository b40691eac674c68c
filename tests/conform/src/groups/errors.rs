//! Exceptions in the recordings' format: class, message and cause.

use engine::error::KafkaError;
use serde_json::{Map, Value, json};

use super::super::cluster::exception;

/// Exception classes in the consumer's own package.
const OF_CONSUMER: [&str; 3] =
    ["OffsetOutOfRangeException", "RetriableCommitFailedException", "InvalidOffsetException"];

/// `error`, `message`, and `cause` if there is one.
pub(crate) fn thrown(error: &KafkaError) -> Map<String, Value> {
    let shown = shown(error);
    let mut fields = Map::new();
    fields.insert("error".into(), shown["class"].clone());
    fields.insert("message".into(), json!(super::text::placed(&error.message)));
    if let Some(cause) = error.cause.as_deref() {
        let class = self::shown(cause)["class"].as_str().unwrap_or("").to_owned();
        let text = if cause.message.is_empty() { class } else { format!("{class}: {}", cause.message) };
        fields.insert("cause".into(), json!(text));
    }
    fields
}

fn shown(error: &KafkaError) -> Value {
    let mut shown = exception(error);
    if OF_CONSUMER.contains(&error.exception.as_str()) {
        shown["class"] = Value::from(format!("org.apache.kafka.clients.consumer.{}", error.exception));
    } else if error.exception.contains('.') {
        shown["class"] = json!(error.exception);
    }
    shown
}

#[cfg(test)]
mod tests {
    use engine::error::KafkaError;
    use serde_json::{Value, json};

    use super::thrown;

    #[test]
    fn classes_have_their_packages_and_causes_are_one_text() {
        let cause = KafkaError::new("", "IllegalArgumentException", "lower");
        let error = KafkaError::new("", "KafkaException", "Failed").caused_by(cause);
        let expected = json!({ "error": "org.apache.kafka.common.KafkaException", "message": "Failed",
                               "cause": "java.lang.IllegalArgumentException: lower" });
        assert_eq!(Value::Object(thrown(&error)), expected);
        let error = KafkaError::new("", "OffsetOutOfRangeException", "x");
        assert_eq!(thrown(&error)["error"], "org.apache.kafka.clients.consumer.OffsetOutOfRangeException");
    }
}
