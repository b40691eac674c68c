//! A share consumer of a scenario: a member of a share group (KIP-932) and what its application does with records.
//!
//! `clients` interprets its configs.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::time::Duration;

/// A share consumer (`KafkaShareConsumer`). It joins the share group that its `group.id` config names. Unless
/// `is_manual` is set, it polls continuously, processes one record at a time and acknowledges each one.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "ShareConsumer"))]
#[serde(deny_unknown_fields)]
pub struct ShareConsumerSpec {
    /// The consumer's name, which is also its `client.id`. It must be unique.
    pub name: String,
    /// The topics to subscribe to.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub subscribe: Vec<String>,
    /// Consumer configs, such as `group.id` or `share.acknowledgement.mode`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub configs: BTreeMap<String, String>,
    /// The member id. It is random by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member_id: Option<String>,
    /// How long the application takes to process each record. The default is 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub processing: Option<Duration>,
    /// How the application acknowledges the records that it has processed.
    #[serde(default, skip_serializing_if = "Acknowledging::is_default")]
    pub acknowledge: Acknowledging,
    /// Turns off automatic polling and acknowledging, so that only commands do them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_manual: bool,
    /// How long the consumer waits before it starts. The default is 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub start: Option<Duration>,
    /// Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<String>,
}

/// How a share consumer acknowledges records with `share.acknowledgement.mode=explicit`. Records that match no rule are
/// accepted. Deliveries are counted from 1, including redeliveries. If two rules match, rejecting wins.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(default, deny_unknown_fields)]
pub struct Acknowledging {
    /// Releases every nth record.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub release_every: Option<u32>,
    /// Rejects every nth record.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reject_every: Option<u32>,
    /// Renews a record's lock at this interval while the record is being processed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub renew_after: Option<Duration>,
    /// Calls `commitSync()` after this many records. By default acknowledgements are sent with the next poll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub commit_every: Option<u32>,
}

impl Acknowledging {
    fn is_default(&self) -> bool {
        *self == Acknowledging::default()
    }
}
