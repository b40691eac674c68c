//! A scenario's consumer, with either a manual assignment or a group subscription.
//!
//! `clients` interprets its configs.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::ConsumerApplication;
use crate::time::Duration;

/// A consumer. With `subscribe`, `pattern` or `re2j`, it joins the group that its `group.id` config names. With
/// `assign`, it reads fixed partitions.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Consumer"))]
#[serde(remote = "Self", deny_unknown_fields)]
pub struct ConsumerSpec {
    /// The consumer's name, which is also its `client.id`. It must be unique.
    pub name: String,
    /// The client library, such as `java` (the default), `librdkafka`, `kafkajs` or `sarama`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client: Option<String>,
    /// The topics (`events`) or partitions (`events-2`) to read without subscribing.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub assign: Vec<String>,
    /// The topics to subscribe to.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub subscribe: Vec<String>,
    /// Subscribes to the topics that match this Java regular expression, which the client evaluates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pattern: Option<String>,
    /// Subscribes to the topics that match this RE2/J regular expression, which the broker evaluates. It needs
    /// `group.protocol=consumer`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub re2j: Option<String>,
    /// Keeps a consumer without a group this many records behind the high watermark. The default is 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub behind: Option<u64>,
    /// Consumer configs, such as `group.id` or `auto.offset.reset`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub configs: BTreeMap<String, String>,
    /// What the application does with this consumer.
    #[serde(default, skip_serializing_if = "ConsumerApplication::is_default")]
    pub application: ConsumerApplication,
    /// Configs that a switch has turned off. Their values are kept, so that switching back restores them.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub disabled_configs: BTreeMap<String, String>,
    /// Fields of `application` that a switch has turned off.
    #[serde(default, skip_serializing_if = "ConsumerApplication::is_default")]
    pub disabled_application: ConsumerApplication,
    /// The member id to use with `group.protocol=consumer`. It is random by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member_id: Option<String>,
    /// How long the application takes to process each record. The default is 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub processing: Option<Duration>,
    /// Forwards every consumed record to another topic.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub copy_to: Option<CopyTo>,
    /// How long the consumer waits before it starts. The default is 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub start: Option<Duration>,
    /// Whether the consumer has been there since its topics were empty. Its first partitions then start at their
    /// beginning, and its group has committed that position unless the application never commits. Afterward, the
    /// library's default for `auto.offset.reset` applies. This has no effect if that config is set.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub established: bool,
    /// What the consumer's `ConsumerRebalanceListener` does.
    #[serde(default, skip_serializing_if = "Listener::is_default")]
    pub listener: Listener,
    /// How many exceptions from `poll` the application tolerates. By default it closes the consumer after the first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub keep_on_error: Option<u32>,
    /// Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<String>,
}

/// Where a consumer forwards records. The key, value and headers are kept, and the producer chooses the partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct CopyTo {
    /// The name of the producer that sends the records.
    pub producer: String,
    /// The topic to write to.
    pub topic: String,
}

/// What an application's `ConsumerRebalanceListener` does in its callbacks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct Listener {
    /// Calls `commitSync` in `onPartitionsRevoked`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub commit_in_revoked: bool,
    /// Calls `commitSync` in `onPartitionsLost`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub commit_in_lost: bool,
    /// Makes these commits use offset 0 for a partition that has not been read since it was assigned, instead of
    /// skipping it. This applies only to librdkafka.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub commits_unread: bool,
    /// Leaves `onPartitionsLost` unimplemented, so that `onPartitionsRevoked` is called instead.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_no_lost: bool,
    /// How long `onPartitionsAssigned` takes for each partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reload: Option<Duration>,
}

impl Listener {
    fn is_default(&self) -> bool {
        *self == Listener::default()
    }
}
