//! The parts of a setup that have configs.

use serde::{Deserialize, Serialize};

/// What a value belongs to, by its name in the scenario.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Owner {
    Producer(String),
    Topic(String),
    /// The brokers and the controller.
    Cluster,
    Consumer(String),
}

/// A third of a setup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Side {
    Producer,
    /// With its topics.
    Cluster,
    Consumer,
}

impl Side {
    pub const ALL: [Side; 3] = [Side::Producer, Side::Cluster, Side::Consumer];
    pub const CLIENTS: [Side; 2] = [Side::Producer, Side::Consumer];
}

impl Owner {
    pub fn name(&self) -> &str {
        match self {
            Owner::Producer(name) | Owner::Topic(name) | Owner::Consumer(name) => name,
            Owner::Cluster => "cluster",
        }
    }

    pub fn side(&self) -> Side {
        match self {
            Owner::Producer(_) => Side::Producer,
            Owner::Topic(_) | Owner::Cluster => Side::Cluster,
            Owner::Consumer(_) => Side::Consumer,
        }
    }
}
