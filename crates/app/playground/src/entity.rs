//! The things in a run that a user can click.

use engine::NodeId;

/// Something that has actions and, mostly, configs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entity {
    Broker(u32),
    Topic(String),
    /// By its topic and number.
    Partition(String, u32),
    /// By its name in commands.
    Producer(String),
    /// A consumer or a share consumer, by its name in commands.
    Consumer(String),
    /// A consumer group or a share group, by its id.
    Group(String),
    /// The network link between two nodes, in both directions.
    Link(NodeId, NodeId),
}
