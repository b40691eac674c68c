//! Identifiers of moments, nodes and partitions.

use std::cmp::Ordering;
use std::fmt;
use std::rc::Rc;

use serde::Serialize;

use crate::time::Time;

/// A reference-counted string that is cheap to clone.
pub type Name = Rc<str>;

/// A point in a run. `sequence` orders things that happen at the same simulated time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Moment {
    /// The simulated time since the start of the run, serialized as milliseconds.
    pub time: Time,
    /// The number of event queue entries processed, including this one.
    pub sequence: u64,
}

/// The node that handles an event queue entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Target {
    /// The controller.
    Controller,
    /// A broker, by its position in the plan.
    Broker(u32),
    /// A producer, by its number.
    Producer(u32),
    /// A consumer, by its number.
    Consumer(u32),
    /// A share consumer, by its number.
    Share(u32),
    /// The Admin client.
    Admin,
}

/// A node of the simulation: the controller, a broker or a client.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Node"))]
#[serde(tag = "node", rename_all = "snake_case")]
pub enum NodeId {
    /// The active controller.
    Controller,
    /// A broker.
    Broker {
        /// The `broker.id`.
        id: u32,
    },
    /// A producer instance.
    Producer { name: Name },
    /// A consumer.
    Consumer { name: Name },
    /// The Admin client behind commands and command-line tools.
    Admin,
}

impl NodeId {
    /// The node's name in commands, such as `broker-1`.
    pub fn in_commands(&self) -> String {
        match self {
            NodeId::Controller => "controller".to_string(),
            NodeId::Broker { id } => format!("broker-{id}"),
            NodeId::Producer { name } | NodeId::Consumer { name } => name.to_string(),
            NodeId::Admin => "admin".to_string(),
        }
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NodeId::Controller => write!(out, "the controller"),
            NodeId::Broker { id } => write!(out, "broker {id}"),
            NodeId::Producer { name } | NodeId::Consumer { name } => write!(out, "{name}"),
            NodeId::Admin => write!(out, "the Admin client"),
        }
    }
}

/// A partition of a topic.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TopicPartition {
    pub topic: Name,
    /// The partition number.
    pub partition: u32,
}

impl fmt::Display for TopicPartition {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}-{}", self.topic, self.partition)
    }
}

/// Orders by topic, then partition. A lookup key nearly always shares its `Rc` with the map's key, so comparing
/// pointers first avoids most string comparisons.
impl Ord for TopicPartition {
    #[inline]
    fn cmp(&self, other: &TopicPartition) -> Ordering {
        let is_same = Rc::ptr_eq(&self.topic, &other.topic);
        let topics = if is_same { Ordering::Equal } else { self.topic.cmp(&other.topic) };
        topics.then(self.partition.cmp(&other.partition))
    }
}

impl PartialOrd for TopicPartition {
    fn partial_cmp(&self, other: &TopicPartition) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl TopicPartition {
    /// Splits a name such as `orders-0` into topic and partition. The topic may itself contain hyphens.
    ///
    /// ```
    /// use protocol::ids::TopicPartition;
    ///
    /// assert_eq!(TopicPartition::split("page-views-12"), Some(("page-views", 12)));
    /// assert_eq!(TopicPartition::split("page-views"), None);
    /// ```
    pub fn split(name: &str) -> Option<(&str, u32)> {
        let (topic, number) = name.rsplit_once('-')?;
        Some((topic, number.parse().ok()?))
    }
}
