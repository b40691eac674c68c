//! What the application around a client does, as data.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// What a consumer's application does with its records and offsets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct ConsumerApplication {
    /// Calls `commitSync` before or after it processes the records of each poll. Auto-commit is then off by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub commit: Option<CommitOrder>,
    /// Whether it stores each offset for auto-commit after it has processed the record. The default is false.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub store_offsets: Option<bool>,
    /// Polls on a separate thread until this many records wait to be processed. The limit is 10,000.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub poll_ahead: Option<u32>,
    /// Writes a copy of each record to this topic, with a producer of its own. Auto-commit is then off by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub output_topic: Option<String>,
    /// Writes the output and commits the offsets in transactions. The `transactional.id` is this prefix followed by the
    /// consumer's name, so members with the same prefix do not fence each other.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub transactional_id_prefix: Option<String>,
    /// The configs of the producer that writes to `output_topic`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub producer_configs: BTreeMap<String, String>,
}

/// When an application commits the offsets of a poll, relative to processing its records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum CommitOrder {
    /// A crash can skip records.
    Before,
    /// A crash can repeat records.
    After,
}

/// What a producer's application does with its records.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct ProducerApplication {
    /// Whether it sends a record again, up to `retries` times, after the producer has reported that the record failed.
    /// This needs the Java client. The default is false.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub resend: Option<bool>,
}

impl ConsumerApplication {
    /// Whether it stores offsets itself.
    pub fn stores_offsets(&self) -> bool {
        self.store_offsets == Some(true)
    }

    /// Whether it is a consume-transform-produce application.
    pub fn is_pipeline(&self) -> bool {
        self.output_topic.is_some()
    }

    /// Whether it writes its output in transactions.
    pub fn is_transactional(&self) -> bool {
        self.transactional_id_prefix.is_some()
    }

    pub(super) fn is_default(&self) -> bool {
        *self == ConsumerApplication::default()
    }
}

impl CommitOrder {
    /// Reads what [`CommitOrder::text`] returns.
    pub fn from_text(text: &str) -> Option<CommitOrder> {
        [CommitOrder::Before, CommitOrder::After].into_iter().find(|order| order.text() == text)
    }

    /// `before` or `after`.
    pub fn text(self) -> &'static str {
        match self {
            CommitOrder::Before => "before",
            CommitOrder::After => "after",
        }
    }
}

impl ProducerApplication {
    /// Whether it sends failed records again.
    pub fn resends(&self) -> bool {
        self.resend == Some(true)
    }

    pub(super) fn is_default(&self) -> bool {
        *self == ProducerApplication::default()
    }
}
