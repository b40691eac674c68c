//! Scenarios: the cluster, topics, clients and network at time 0.
//!
//! The engine's `Plan` validates them.

mod script;

use std::collections::BTreeMap;
use std::fmt;

use serde::de::value::SeqAccessDeserializer;
use serde::de::{SeqAccess, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

use crate::size::Bytes;
use crate::spec::{ConsumerSpec, ProducerSpec, ShareConsumerSpec};
use crate::time::Duration;

pub use script::Scripted;

/// The starting state of a simulation: its brokers, topics and clients. It can be written in TOML or JSON.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Scenario"))]
#[serde(remote = "Self", deny_unknown_fields)]
pub struct Scenario {
    /// The scenario's name, in lower case with hyphens, such as `my-scenario`.
    pub name: String,
    /// The Kafka version to simulate. Only `4.3.1` is supported.
    #[serde(default = "kafka_version")]
    pub kafka: String,
    /// The seed for all random choices. The same seed always gives the same run.
    #[serde(default)]
    pub seed: u64,
    /// The initial length of the time bar. By default it ends when the workloads do.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub duration: Option<Duration>,
    /// The brokers and their configs.
    #[serde(default)]
    pub cluster: Cluster,
    /// The topics that exist at the start.
    #[serde(default, rename = "topic", skip_serializing_if = "Vec::is_empty")]
    pub topics: Vec<TopicSpec>,
    /// The producers.
    #[serde(default, rename = "producer", skip_serializing_if = "Vec::is_empty")]
    pub producers: Vec<ProducerSpec>,
    /// The consumers.
    #[serde(default, rename = "consumer", skip_serializing_if = "Vec::is_empty")]
    pub consumers: Vec<ConsumerSpec>,
    /// The share consumers, which are the members of share groups.
    #[serde(default, rename = "share_consumer", skip_serializing_if = "Vec::is_empty")]
    pub share_consumers: Vec<ShareConsumerSpec>,
    /// The network between clients and brokers.
    #[serde(default)]
    pub network: Network,
    /// Named options with their current values, such as `crash = "between"`. Use `only` on a topic, client or scripted
    /// command to include it for some values only.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub choices: BTreeMap<String, String>,
    /// Commands that run automatically at set times.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub script: Vec<Scripted>,
}

/// The brokers of the cluster and how replicas are placed on them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Cluster {
    /// The number of brokers, or a list that describes each one. The default is 1, or as many as a lesson's file or a coordinator needs.
    #[serde(default)]
    pub brokers: Brokers,
    /// A separate seed for replica placement. By default it is derived from the scenario's seed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub placement: Option<u64>,
    /// Configs for every broker, named as in `server.properties`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub configs: BTreeMap<String, String>,
    /// The storage of every broker. The default is `persistent`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub storage: Option<Storage>,
    /// Feature levels that differ from a new cluster's, such as `"eligible.leader.replicas.version" = 0`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub features: BTreeMap<String, u16>,
    /// How long it takes to elect a new controller after the active one fails. The default is 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub controller_failover: Option<Duration>,
    /// Limits throughput: the whole cluster accepts one producer batch per this interval, in order of arrival. By
    /// default there is no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub batch_time: Option<Duration>,
    /// Chooses coordinators: maps a group id or transactional id to a broker id.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub coordinators: BTreeMap<String, u32>,
    /// The first producer id that the cluster assigns. The default is 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_producer_id: Option<u64>,
}

/// A number of brokers, or a list of them.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(untagged)]
pub enum Brokers {
    /// The number of brokers. Their ids start at 1.
    Count(u32),
    /// One entry for each broker.
    List(Vec<BrokerSpec>),
}

/// One broker.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct BrokerSpec {
    /// The `broker.id`.
    pub id: u32,
    /// The `broker.rack`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rack: Option<String>,
    /// How long the broker takes to handle one Produce request. Use a long time to simulate a slow disk.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub produce_time: Option<Duration>,
    /// How much the broker can send to followers and consumers per second, such as `10 MB`. By default there is no
    /// limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bandwidth: Option<Bytes>,
    /// Configs for this broker. They override the cluster's.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub configs: BTreeMap<String, String>,
    /// This broker's storage. It overrides the cluster's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub storage: Option<Storage>,
}

/// Whether a broker keeps its disk when it restarts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Storage {
    /// The broker keeps its logs.
    Persistent,
    /// The broker always starts with an empty disk, like a replaced pod with an `emptyDir` volume.
    Ephemeral,
}

/// A topic.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct TopicSpec {
    /// The topic's name.
    pub name: String,
    /// The number of partitions. The default is 1, or the length of `assignment`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub partitions: Option<u32>,
    /// The number of replicas of each partition. The default is 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replication_factor: Option<u32>,
    /// The broker ids of each partition's replicas, preferred leader first. By default Kafka places the replicas.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub assignment: Option<Vec<Vec<u32>>>,
    /// The topic id, such as `tB7MRb4DQl-HwpOhPSri0g`. It is random by default. Server-side assignors order topics by
    /// id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub topic_id: Option<String>,
    /// Topic configs, such as `min.insync.replicas`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub configs: BTreeMap<String, String>,
    /// Records that are already in the topic at the start.
    #[serde(default, rename = "preload", skip_serializing_if = "Vec::is_empty")]
    pub preloads: Vec<Preload>,
    /// Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<String>,
}

/// Records that are already in a partition at the start. Give `keys` and `values` for one batch per record, or
/// `records` for filler records in batches of equal size.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Preload {
    /// The partition number.
    pub partition: u32,
    /// The key of each record. An empty string is an empty key.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub keys: Vec<String>,
    /// The values, used in rotation. Without values, every record is a tombstone.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub values: Vec<String>,
    /// The positions in `keys`, counted from 0, of records that are tombstones.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub tombstones: Vec<u64>,
    /// The number of filler records. Use this instead of `keys`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub records: Option<u64>,
    /// The number of records in each batch. The default is 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub batch_records: Option<u32>,
    /// The size of each batch of filler records.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub batch_size: Option<Bytes>,
    /// Offsets at which a new segment starts, in addition to those that the topic's configs cause.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub segments: Vec<u64>,
    /// The time between the timestamps of consecutive batches. The last batch is written at time 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub every: Option<Duration>,
}

/// The network between all nodes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Network {
    /// The one-way network latency. The default is 0.
    #[serde(default)]
    pub delay: Duration,
    /// Each message is delayed by a random extra time, up to this long. The default is 0, and the limit is 1 minute.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub jitter: Option<Duration>,
    /// How many of a million transmissions are lost, so that TCP retransmits them. The default is 0, and the limit is
    /// 500,000.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub loss_per_million: Option<u32>,
}

impl Cluster {
    /// Whether the broker with this id has ephemeral storage. A broker that is not listed has the cluster's storage.
    pub fn is_ephemeral(&self, broker: u32) -> bool {
        let own = match &self.brokers {
            Brokers::List(list) => list.iter().find(|spec| spec.id == broker).and_then(|spec| spec.storage),
            Brokers::Count(_) => None,
        };
        own.or(self.storage) == Some(Storage::Ephemeral)
    }
}

impl Storage {
    /// Reads what [`Storage::text`] returns.
    pub fn from_text(text: &str) -> Option<Storage> {
        [Storage::Persistent, Storage::Ephemeral].into_iter().find(|storage| storage.text() == text)
    }

    /// `persistent` or `ephemeral`.
    pub fn text(self) -> &'static str {
        match self {
            Storage::Persistent => "persistent",
            Storage::Ephemeral => "ephemeral",
        }
    }
}

// Implemented manually, because an untagged enum's error would not identify the broker or field that is invalid.
impl<'de> Deserialize<'de> for Brokers {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Brokers, D::Error> {
        deserializer.deserialize_any(BrokersVisitor)
    }
}

struct BrokersVisitor;

impl<'de> Visitor<'de> for BrokersVisitor {
    type Value = Brokers;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a number of brokers or a list of brokers")
    }

    fn visit_u64<E: serde::de::Error>(self, number: u64) -> Result<Brokers, E> {
        let unfit = || E::invalid_value(Unexpected::Unsigned(number), &self);
        u32::try_from(number).map(Brokers::Count).map_err(|_| unfit())
    }

    fn visit_i64<E: serde::de::Error>(self, number: i64) -> Result<Brokers, E> {
        let unfit = || E::invalid_value(Unexpected::Signed(number), &self);
        u32::try_from(number).map(Brokers::Count).map_err(|_| unfit())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, seq: A) -> Result<Brokers, A::Error> {
        Vec::deserialize(SeqAccessDeserializer::new(seq)).map(Brokers::List)
    }
}

impl Default for Brokers {
    fn default() -> Brokers {
        Brokers::Count(1)
    }
}

impl Scenario {
    /// A cluster with no topics or clients.
    pub fn empty(brokers: u32) -> Scenario {
        Scenario {
            name: "empty".to_string(),
            kafka: kafka_version(),
            seed: 0,
            duration: None,
            cluster: Cluster { brokers: Brokers::Count(brokers), ..Cluster::default() },
            topics: Vec::new(),
            producers: Vec::new(),
            consumers: Vec::new(),
            share_consumers: Vec::new(),
            network: Network::default(),
            choices: BTreeMap::new(),
            script: Vec::new(),
        }
    }
}

fn kafka_version() -> String {
    crate::version::KAFKA.to_string()
}
