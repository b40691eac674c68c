//! The assignors that the leader of a classic group runs: range, roundrobin, sticky, cooperative-sticky.
//!
//! `org.apache.kafka.clients.consumer.{Range,RoundRobin,Sticky,CooperativeSticky}Assignor`, called with metadata and
//! subscriptions as the group leader calls them. Encoding user data and voting on an assignor are out of scope.

mod layout;
mod racks;
mod range;
mod range_racks;
mod round_robin;
mod sticky;

use alloc::borrow::ToOwned;
use alloc::vec::Vec;

use crate::check::{self, MemberView, Sorted};
use crate::sort;
use crate::{Assignment, AssignorError, InputProblem, TopicPartition};
use layout::Layout;

/// A topic in the group leader's metadata.
#[derive(Clone, Copy, Debug, Default)]
pub struct Topic<'a> {
    /// The topic's name.
    pub name: &'a str,
    /// The partition count, or 0 if the topic is not in the metadata (never created, or deleted).
    pub partitions: u32,
    /// The racks of each partition's replicas. Empty if no broker has a rack.
    pub racks: &'a [Vec<&'a str>],
}

impl<'a> Topic<'a> {
    /// A topic on brokers without racks.
    pub const fn new(name: &'a str, partitions: u32) -> Self {
        Self { name, partitions, racks: &[] }
    }
}

/// A member with its subscription.
#[derive(Clone, Copy, Debug)]
pub struct Member<'a> {
    /// `member.id`, unique in the group.
    pub id: &'a str,
    /// `group.instance.id` of a static member.
    pub instance_id: Option<&'a str>,
    /// `client.rack`. An empty string means no rack.
    pub rack: Option<&'a str>,
    /// The subscribed topics, as indices into [`Group::topics`], in subscription order.
    pub topics: &'a [u32],
    /// The partitions that the member reports as owned. Read by the sticky assignors: sticky finds them in the user
    /// data, cooperative-sticky in the subscription.
    pub owned: &'a [TopicPartition],
    /// The generation in the subscription. Negative if none is reported.
    pub generation: i32,
    /// The generation in the sticky assignors' user data. Negative if none is reported. Sticky uses it as the
    /// generation of `owned`, and so does cooperative-sticky if the subscription has no generation.
    pub user_data_generation: i32,
}

impl Default for Member<'_> {
    /// A member that has never had an assignment.
    fn default() -> Self {
        Self {
            id: "",
            instance_id: None,
            rack: None,
            topics: &[],
            owned: &[],
            generation: NO_GENERATION,
            user_data_generation: NO_GENERATION,
        }
    }
}

/// No generation is reported.
pub const NO_GENERATION: i32 = -1;

/// The group leader's client library, which determines the assignor implementation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Library {
    /// The Java client 4.3.1.
    #[default]
    Java,
    /// librdkafka 2.16.0. It sorts static and dynamic members alike by member id, and its cooperative-sticky assignor
    /// follows Java's algorithm from before 2.7.
    Librdkafka,
}

/// The group leader's input to an assignor.
#[derive(Clone, Copy, Debug)]
pub struct Group<'a> {
    /// Every topic that a member subscribes to or owns partitions of, in any order.
    pub topics: &'a [Topic<'a>],
    /// The members in the order of Java's `HashMap` of subscriptions: [`crate::java::hash_map_order`] of their ids.
    /// Range and roundrobin sort them, so they accept any order.
    pub members: &'a [Member<'a>],
}

/// An assignor that runs in the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assignor {
    /// Gives each member a contiguous range of each topic's partitions. Rack-aware since 3.5 (KIP-881).
    Range,
    /// Assigns the partitions of all topics to the members in turn.
    RoundRobin,
    /// Balances the assignment while preserving as much of the previous one as possible.
    Sticky,
    /// Like `Sticky`, but a partition that moves is revoked in one rebalance and assigned in the next.
    CooperativeSticky,
}

impl Assignor {
    /// All client-side assignors.
    pub const ALL: [Self; 4] = [Self::Range, Self::RoundRobin, Self::Sticky, Self::CooperativeSticky];

    /// The name of the protocol that a member offers in JoinGroup.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Range => "range",
            Self::RoundRobin => "roundrobin",
            Self::Sticky => "sticky",
            Self::CooperativeSticky => "cooperative-sticky",
        }
    }

    /// Looks up an assignor by protocol name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|assignor| assignor.name() == name)
    }

    /// Computes the Java client's assignment: one partition list per entry of `group.members`, in Java's list order.
    ///
    /// # Errors
    /// Returns an error if Kafka's assignor would throw, or if the input is inconsistent.
    pub fn assign(self, group: &Group<'_>) -> Result<Assignment, AssignorError> {
        self.assign_by(Library::Java, group)
    }

    /// Like [`Assignor::assign`], but uses the given library's implementation.
    ///
    /// # Errors
    /// See [`Assignor::assign`].
    pub fn assign_by(self, library: Library, group: &Group<'_>) -> Result<Assignment, AssignorError> {
        let by_id: Vec<Member<'_>>;
        let group = match library {
            Library::Java => group,
            Library::Librdkafka => {
                by_id = self.members_for_librdkafka(group.members);
                &Group { members: &by_id, ..*group }
            }
        };
        let Sorted { members, topics } = group.check()?;
        let layout = Layout::new(group, topics);
        match self {
            Self::Range => Ok(range::assign(group, &layout, &members)),
            Self::RoundRobin => round_robin::assign(group, &layout, &members),
            Self::Sticky => sticky::assign(library, group, layout, members, sticky::Protocol::Eager),
            Self::CooperativeSticky => sticky::assign(library, group, layout, members, sticky::Protocol::Cooperative),
        }
    }

    /// Returns dynamic members whose ids sort as librdkafka sorts `members`. Its range and round-robin assignors
    /// compare two static members by instance id, and any other two by member id (`rd_kafka_group_member_cmp`). The
    /// static members therefore trade their member ids until both orders agree.
    fn members_for_librdkafka<'a>(self, members: &[Member<'a>]) -> Vec<Member<'a>> {
        let mut renamed: Vec<_> = members.iter().map(|member| Member { instance_id: None, ..*member }).collect();
        if matches!(self, Self::Range | Self::RoundRobin) {
            let at = |place: u32| &members[place as usize];
            let mut by_id: Vec<_> =
                (0..members.len() as u32).filter(|place| at(*place).instance_id.is_some()).collect();
            sort::indexes(&mut by_id, &|one, other| at(one).id.cmp(at(other).id));
            let mut by_instance = by_id.clone();
            sort::indexes(&mut by_instance, &|one, other| at(one).instance_id.cmp(&at(other).instance_id));
            for (place, donor) in by_instance.into_iter().zip(by_id) {
                renamed[place as usize].id = at(donor).id;
            }
        }
        renamed
    }
}

impl Group<'_> {
    fn check(&self) -> Result<Sorted, InputProblem> {
        let names: Vec<&str> = self.topics.iter().map(|topic| topic.name).collect();
        let sorted = check::check(
            &names,
            self.members.iter().map(|member| MemberView { id: member.id, topics: member.topics, named: member.owned }),
        )?;
        let all = self.topics.iter().try_fold(0_u32, |all, topic| all.checked_add(topic.partitions));
        if all.is_none_or(|all| all == u32::MAX) {
            return Err(InputProblem::TooManyPartitions);
        }
        let half =
            |topic: &&Topic<'_>| !topic.racks.is_empty() && topic.racks.len() as u64 != u64::from(topic.partitions);
        match self.topics.iter().find(half) {
            Some(topic) => Err(InputProblem::RacksMissing {
                topic: topic.name.to_owned(),
                partitions: topic.partitions,
                racks: topic.racks.len() as u32,
            }),
            None => Ok(sorted),
        }
    }
}
