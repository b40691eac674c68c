//! Errors as the recordings show them: code, name, text and flags.

use engine::Outcome;
use engine::client::librdkafka::error_code;
use engine::command::Surface;
use engine::error::{ErrorFlags, KafkaError};
use serde_json::{Value, json};

/// An error object.
pub(crate) fn object(error: &KafkaError, prefix: &str) -> Value {
    let flags = error.flags.unwrap_or_default();
    let ErrorFlags { is_fatal, is_retriable, requires_abort } = flags;
    json!({
        "code": error_code(&error.error),
        "name": error.error,
        "text": format!("{prefix}{}", error.message),
        "fatal": is_fatal,
        "retriable": is_retriable,
        "txn_requires_abort": requires_abort,
    })
}

/// The exception that a call raised. The binding uses a different class for a full queue.
pub(crate) fn raised(error: &KafkaError, prefix: &str) -> Value {
    match error.error.as_str() {
        "_QUEUE_FULL" => json!({ "class": "BufferError", "message": error.message }),
        _ => json!({ "class": "KafkaException", "error": object(error, prefix) }),
    }
}

/// The error of a failed message, from `produce()` or its delivery report.
pub(super) fn failed_message(outcome: &Outcome) -> Option<Value> {
    let error = outcome.error.as_ref()?;
    Some(match outcome.surfaced {
        Some(Surface::Future) => json!({ "ok": false, "delivery_failed": object(error, "") }),
        _ => json!({ "ok": false, "thrown": raised(error, "Unable to produce message: ") }),
    })
}
