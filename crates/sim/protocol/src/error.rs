//! The two kinds of error: invalid input to the simulator, and errors that Kafka itself would report.
//!
//! A violated engine invariant is neither, and panics.

mod protocol;
pub mod rejected_records;

use std::fmt;
use std::hash::{Hash, Hasher};

use serde::{Deserialize, Serialize};
use thiserror::Error;

/// An invalid scenario, command or user-entered value, detected once at the API boundary.
#[derive(Clone, Debug, PartialEq, Eq, Error, Serialize)]
pub struct InputError {
    /// A stable name, such as `scenario.unknown_client`.
    pub code: &'static str,
    /// What was expected, in one sentence.
    pub message: String,
    /// The location in the input, such as `producer[0].client`. Empty if the error concerns the whole input.
    pub path: String,
    /// How to fix the error. May be empty.
    pub hint: String,
}

impl InputError {
    /// An error without a path; see [`InputError::at`].
    pub fn new(code: &'static str, message: impl Into<String>) -> InputError {
        InputError { code, message: message.into(), path: String::new(), hint: String::new() }
    }

    /// Sets the location in the input.
    #[must_use]
    pub fn at(mut self, path: impl Into<String>) -> InputError {
        self.path = path.into();
        self
    }

    #[must_use]
    pub fn hint(mut self, hint: impl Into<String>) -> InputError {
        self.hint = hint.into();
        self
    }
}

impl fmt::Display for InputError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}", self.message)?;
        if !self.hint.is_empty() {
            write!(out, " {}", self.hint)?;
        }
        if !self.path.is_empty() {
            write!(out, " ({})", self.path)?;
        }
        Ok(())
    }
}

/// A Kafka error, as carried by responses, outcomes and events.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KafkaError {
    /// The protocol name, such as `INVALID_PARTITIONS`, or the library's own, such as `_QUEUE_FULL`.
    pub error: String,
    /// The exception class of the Java client, without its package; empty for other libraries.
    pub exception: String,
    /// The exact message that Kafka reports.
    pub message: String,
    /// The underlying exception (`getCause`), if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cause: Option<Box<KafkaError>>,
    /// librdkafka's error flags. Absent for other libraries.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flags: Option<ErrorFlags>,
}

/// The flags of a librdkafka error.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ErrorFlags {
    /// The client can no longer be used.
    pub is_fatal: bool,
    /// The call can be retried.
    pub is_retriable: bool,
    /// The transaction must be aborted first.
    pub requires_abort: bool,
}

impl KafkaError {
    /// An error with its protocol name, Java class and text.
    pub fn new(error: &str, exception: &str, message: impl Into<String>) -> KafkaError {
        KafkaError {
            error: error.to_string(),
            exception: exception.to_string(),
            message: message.into(),
            cause: None,
            flags: None,
        }
    }
}

impl KafkaError {
    #[must_use]
    pub fn caused_by(mut self, cause: KafkaError) -> KafkaError {
        self.cause = Some(Box::new(cause));
        self
    }

    #[must_use]
    pub fn flagged(mut self, flags: ErrorFlags) -> KafkaError {
        self.flags = Some(flags);
        self
    }
}

impl fmt::Display for KafkaError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = if self.exception.is_empty() { &self.error } else { &self.exception };
        write!(out, "{name}: {}", self.message)
    }
}

/// Leaves out the message, so that rewording it does not change a trace hash.
impl Hash for KafkaError {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.error.hash(state);
        self.exception.hash(state);
    }
}
