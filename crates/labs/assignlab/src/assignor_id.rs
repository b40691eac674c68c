//! The assignors' ids, and the group that they take as input. The algorithms are in the `assignor` crate.

use assignor::{Assignment, AssignorError, TopicPartition, Uuid, client, server, share};
use thiserror::Error;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assignor {
    /// The leader of a classic group runs it.
    Client(client::Assignor),
    /// The coordinator runs it for a group of the consumer protocol.
    Server(server::Assignor),
    /// The coordinator runs it for a share group.
    Share,
}

/// Who computes the assignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// A member, the leader of the group: classic protocol.
    Member,
    /// The group coordinator, for a group of the consumer protocol.
    Broker,
    /// The group coordinator, for a share group.
    ShareBroker,
}

/// The input of an assignor. It owns its strings and lists.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    pub topics: Vec<GroupTopic>,
    /// In the iteration order of Java's member map.
    pub members: Vec<GroupMember>,
}

/// A topic of a [`Group`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GroupTopic {
    pub name: String,
    /// Only server-side assignors use it. By default, topics get ids that keep them in the order of the list.
    pub id: Option<Uuid>,
    /// The partition count; `None` if the topic is missing from the metadata.
    pub partitions: Option<u32>,
    /// The replicas' racks for each partition, or empty. Only client-side assignors use them.
    pub racks: Vec<Vec<String>>,
    /// Share groups: the partitions that may be assigned, if not all.
    pub assignable: Option<Vec<u32>>,
}

/// A member of a [`Group`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GroupMember {
    pub id: String,
    /// `group.instance.id`.
    pub instance_id: Option<String>,
    /// `client.rack`.
    pub rack: Option<String>,
    /// Indexes of the subscribed topics.
    pub topics: Vec<u32>,
    /// The previous assignment.
    pub owned: Vec<TopicPartition>,
    /// The generation of that assignment; negative if there is none.
    pub generation: i32,
}

/// An unknown assignor name.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum UnknownAssignor {
    /// A server-side name. The message is that of UNSUPPORTED_ASSIGNOR.
    #[error("ServerAssignor {name} is not supported. Supported assignors: uniform, range.")]
    Server { name: String },
    /// Any other name.
    #[error("There is no assignor \"{name}\".")]
    Other { name: String },
}

impl Assignor {
    /// All assignors, starting with those of Kafka 4.3.1.
    pub const ALL: [Self; 8] = [
        Self::Client(client::Assignor::Range),
        Self::Client(client::Assignor::RoundRobin),
        Self::Client(client::Assignor::Sticky),
        Self::Client(client::Assignor::CooperativeSticky),
        Self::Server(server::Assignor::Uniform),
        Self::Server(server::Assignor::Range),
        Self::Share,
        Self::Server(server::Assignor::Uniform400),
    ];

    /// The assignors of Kafka 4.3.1.
    pub const fn current() -> &'static [Self] {
        Self::ALL.split_at(7).0
    }

    /// Its name in links and in the API: the side and Kafka's own name.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Client(client::Assignor::Range) => "client-range",
            Self::Client(client::Assignor::RoundRobin) => "client-roundrobin",
            Self::Client(client::Assignor::Sticky) => "client-sticky",
            Self::Client(client::Assignor::CooperativeSticky) => "client-cooperative-sticky",
            Self::Server(server::Assignor::Uniform) => "server-uniform",
            Self::Server(server::Assignor::Range) => "server-range",
            Self::Server(server::Assignor::Uniform400) => "server-uniform-4.0.0",
            Self::Share => "share-simple",
        }
    }

    /// Kafka's name for it: the protocol name, the value of `group.remote.assignor`, or the share assignor's name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Client(assignor) => assignor.name(),
            Self::Server(assignor) => assignor.name(),
            Self::Share => share::SIMPLE,
        }
    }

    /// What the lab calls it: the class of a client-side assignor, or the name of a broker-side one.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Client(client::Assignor::Range) => "Range",
            Self::Client(client::Assignor::RoundRobin) => "RoundRobin",
            Self::Client(client::Assignor::Sticky) => "Sticky",
            Self::Client(client::Assignor::CooperativeSticky) => "CooperativeSticky",
            Self::Server(server::Assignor::Uniform) => "uniform (broker)",
            Self::Server(server::Assignor::Range) => "range (broker)",
            Self::Server(server::Assignor::Uniform400) => "uniform (Kafka 4.0.0)",
            Self::Share => "simple (share group)",
        }
    }

    /// Looks up an assignor by its id or by Kafka's name. Plain `range` means the client-side one.
    ///
    /// # Errors
    /// The id is unknown. For `server-…`, the message is the coordinator's.
    pub fn from_id(id: &str) -> Result<Self, UnknownAssignor> {
        let found = Self::ALL.into_iter().find(|assignor| assignor.id() == id || assignor.name() == id);
        found.ok_or_else(|| match id.strip_prefix("server-") {
            Some(name) => UnknownAssignor::Server { name: name.to_owned() },
            None => UnknownAssignor::Other { name: id.to_owned() },
        })
    }

    /// Where it runs.
    pub const fn side(self) -> Side {
        match self {
            Self::Client(_) => Side::Member,
            Self::Server(_) => Side::Broker,
            Self::Share => Side::ShareBroker,
        }
    }

    /// Its index in [`Assignor::ALL`].
    pub fn index(self) -> usize {
        Self::ALL.iter().position(|assignor| *assignor == self).expect("the list has every assignor")
    }

    /// Whether members revoke all their partitions before each rebalance.
    pub const fn is_eager(self) -> bool {
        matches!(self, Self::Client(assignor) if !matches!(assignor, client::Assignor::CooperativeSticky))
    }

    /// Computes the partitions of each member.
    ///
    /// # Errors
    /// Kafka's assignor would throw, or the group is inconsistent.
    pub fn assign(self, group: &Group) -> Result<Assignment, AssignorError> {
        match self {
            Self::Client(assignor) => on_client(assignor, group),
            Self::Server(assignor) => on_server(group, |group| assignor.assign(group)),
            Self::Share => on_server(group, share::assign),
        }
    }
}

fn on_client(assignor: client::Assignor, group: &Group) -> Result<Assignment, AssignorError> {
    let racks: Vec<Vec<Vec<&str>>> = (group.topics.iter())
        .map(|topic| topic.racks.iter().map(|racks| racks.iter().map(String::as_str).collect()).collect())
        .collect();
    let topics: Vec<client::Topic<'_>> = (group.topics.iter().zip(&racks))
        .map(|(topic, racks)| client::Topic { name: &topic.name, partitions: topic.partitions.unwrap_or(0), racks })
        .collect();
    let members: Vec<client::Member<'_>> = group
        .members
        .iter()
        .map(|member| client::Member {
            id: &member.id,
            instance_id: member.instance_id.as_deref(),
            rack: member.rack.as_deref(),
            topics: &member.topics,
            owned: &member.owned,
            generation: member.generation,
            user_data_generation: member.generation,
        })
        .collect();
    assignor.assign(&client::Group { topics: &topics, members: &members })
}

fn on_server(
    group: &Group,
    assign: impl FnOnce(&server::Group<'_>) -> Result<Assignment, AssignorError>,
) -> Result<Assignment, AssignorError> {
    // Consecutive hashes are adjacent in a hash set, so the topics keep their order.
    let default_id = |index: usize| Uuid { most_significant: 0, least_significant: 1_024 + index as u64 };
    let topics: Vec<server::Topic<'_>> = (group.topics.iter().enumerate())
        .map(|(index, topic)| server::Topic {
            name: &topic.name,
            id: topic.id.unwrap_or_else(|| default_id(index)),
            partitions: topic.partitions,
            assignable: topic.assignable.as_deref(),
        })
        .collect();
    let members: Vec<server::Member<'_>> = (group.members.iter())
        .map(|member| server::Member {
            id: &member.id,
            instance_id: member.instance_id.as_deref(),
            topics: &member.topics,
            previous: &member.owned,
        })
        .collect();
    assign(&server::Group { topics: &topics, members: &members })
}
