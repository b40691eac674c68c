//! A producer and its workload, as data.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::ProducerApplication;
use crate::time::Duration;

/// A producer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Producer"))]
#[serde(remote = "Self", deny_unknown_fields)]
pub struct ProducerSpec {
    /// The producer's name, which must be unique.
    pub name: String,
    /// The client library, such as `java` (the default), `librdkafka` or `sarama`.
    #[serde(default = "java")]
    pub client: String,
    /// Producer configs, named as in the client library, such as `linger.ms`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub configs: BTreeMap<String, String>,
    /// What the application does with this producer.
    #[serde(default, skip_serializing_if = "ProducerApplication::is_default")]
    pub application: ProducerApplication,
    /// Configs that a switch has turned off. Their values are kept, so that switching back restores them. With
    /// `transactional.id` among them, the application skips its transactional calls.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub disabled_configs: BTreeMap<String, String>,
    /// Fields of `application` that a switch has turned off.
    #[serde(default, skip_serializing_if = "ProducerApplication::is_default")]
    pub disabled_application: ProducerApplication,
    /// The records that the producer sends automatically.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub workload: Option<Workload>,
    /// How old the producer's metadata is at the start. The first refresh comes that much earlier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub metadata_age: Option<Duration>,
    /// Replaces the partitioner's random numbers with a counter that starts here, as Kafka's own tests do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub random_start: Option<u32>,
    /// Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<String>,
}

impl Default for ProducerSpec {
    /// An idle Java producer without a name.
    fn default() -> ProducerSpec {
        ProducerSpec {
            name: String::new(),
            client: java(),
            configs: BTreeMap::new(),
            application: ProducerApplication::default(),
            disabled_configs: BTreeMap::new(),
            disabled_application: ProducerApplication::default(),
            workload: None,
            metadata_age: None,
            random_start: None,
            only: Vec::new(),
        }
    }
}

/// The records that a producer sends automatically.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(extend("required" = ["topic"])))]
#[serde(deny_unknown_fields, default)]
pub struct Workload {
    /// The topic to write to.
    pub topic: String,
    /// The keys, used in rotation. Without `keys` or `key_pattern`, records have no key.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub keys: Vec<String>,
    /// Generates numbered keys, such as `user-1` to `user-30`. Use this instead of `keys`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key_pattern: Option<KeyPattern>,
    /// How keys are serialized, such as `text` (the default), `int32`, `int64`, `hex`, `uuid` or `json`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key_encoding: Option<String>,
    /// The values, used in rotation. For a single value, use `value`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub values: Vec<String>,
    /// The value of every record.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// Sends filler values of this many bytes instead of text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value_size: Option<u32>,
    /// The compressed size of the records as a percentage of their original size, if the producer uses compression. The
    /// default is 50.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub compressed_percent: Option<u32>,
    /// Sends every record to this partition, bypassing the partitioner.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub partition: Option<i32>,
    /// Sends records round-robin to this many partitions, bypassing the partitioner.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub partitions: Option<u32>,
    /// The time between sends. The default is `500 ms`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub every: Option<Duration>,
    /// The number of sends per second. Use this instead of `every`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<u32>,
    /// The number of records in each send. The default is 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub burst: Option<u32>,
    /// When the first record is sent. The default is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub start: Option<Duration>,
    /// The total number of records. By default each key in `keys` is sent once; without `keys` there is no limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u64>,
    /// The percentage of records that have the first key. The rest are spread evenly over the other keys.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub skew_percent: Option<u32>,
    /// Sends the records in transactions of this size. The producer needs a `transactional.id`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub records_per_transaction: Option<u32>,
    /// If the producer is fenced, replaces it with a new one that has the same configs.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub init_on_fence: bool,
    /// What the application does with a record that is rejected because the producer's queue is full. The default is
    /// `drop`.
    #[serde(skip_serializing_if = "WhenFull::is_drop")]
    pub when_full: WhenFull,
}

/// What an application does when the producer's queue is full. This does not apply to libraries that block instead.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum WhenFull {
    /// Drops the record.
    #[default]
    Drop,
    /// Polls and retries the record. Later records wait.
    Retry,
    /// Sets the record aside and retries it later. Later records do not wait.
    Spill,
}

impl WhenFull {
    fn is_drop(&self) -> bool {
        *self == WhenFull::Drop
    }
}

/// Keys made of a prefix and a number.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct KeyPattern {
    /// The text before the number.
    pub prefix: String,
    /// The first number. The default is 1.
    #[serde(default = "one")]
    pub first: u64,
    /// The number of keys.
    pub count: u64,
}

fn java() -> String {
    "java".to_string()
}

fn one() -> u64 {
    1
}
