//! The assignors that the coordinator runs for a group of the consumer protocol (KIP-848): uniform and range.
//!
//! `org.apache.kafka.coordinator.group.assignor.{Uniform,Range}Assignor`. Neither is rack-aware. Triggering an
//! assignment and reconciling members are out of scope.

mod range;
mod spec;
mod topic_order;
mod uniform;
mod uniform_mixed;

use alloc::vec::Vec;

use crate::check::{self, MemberView, Sorted};
use crate::{Assignment, AssignorError, InputProblem, TopicPartition, Uuid};

pub(crate) use spec::Spec;

/// A topic in the coordinator's metadata.
#[derive(Clone, Copy, Debug, Default)]
pub struct Topic<'a> {
    /// The topic's name. The hash set order of names breaks ties between ids in the same bucket.
    pub name: &'a str,
    /// The topic id.
    pub id: Uuid,
    /// The partition count, or `None` if the topic is not in the metadata.
    pub partitions: Option<u32>,
    /// For share groups, the partitions that may be assigned. `None` means all of them.
    pub assignable: Option<&'a [u32]>,
}

/// A member with its subscription and its current target assignment.
#[derive(Clone, Copy, Debug, Default)]
pub struct Member<'a> {
    /// The member id, unique in the group.
    pub id: &'a str,
    /// `group.instance.id` of a static member.
    pub instance_id: Option<&'a str>,
    /// The resolved subscription, as indices into [`Group::topics`].
    pub topics: &'a [u32],
    /// The member's previous target assignment.
    pub previous: &'a [TopicPartition],
}

/// The coordinator's input to an assignor.
#[derive(Clone, Copy, Debug)]
pub struct Group<'a> {
    /// Every topic in a member's subscription or previous assignment, in any order.
    pub topics: &'a [Topic<'a>],
    /// The members in the iteration order of the coordinator's map. In Kafka, that is the
    /// [`crate::java::hash_map_order`] of their ids. Range sorts them, so it accepts any order.
    pub members: &'a [Member<'a>],
}

/// An assignor that runs in the coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assignor {
    /// Balances the assignment while preserving as much of the previous one as possible. This is the default.
    Uniform,
    /// Gives each member a contiguous range of each topic's partitions, ignoring the previous assignment.
    Range,
    /// The uniform assignor of Kafka 4.0.0 only, which gives the remainder to the first new members.
    Uniform400,
}

impl Assignor {
    /// The assignors of Kafka 4.3.1, in the order of `group.consumer.assignors`: the first is the default.
    pub const ALL: [Self; 2] = [Self::Uniform, Self::Range];

    /// The name in `group.remote.assignor`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Uniform | Self::Uniform400 => "uniform",
            Self::Range => "range",
        }
    }

    /// Looks up an assignor by name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|assignor| assignor.name() == name)
    }

    /// Computes the target assignment: one list per entry of `group.members`, sorted by topic and partition.
    ///
    /// # Errors
    /// Returns an error if Kafka's assignor would throw, or if the input is inconsistent.
    pub fn assign(self, group: &Group<'_>) -> Result<Assignment, AssignorError> {
        let mut assignment = self.deal(group)?;
        for list in &mut assignment {
            list.sort_unstable();
            list.dedup();
        }
        Ok(assignment)
    }

    /// Like [`Assignor::assign`], but orders each member's topics as they were inserted into Kafka's map. Pass this
    /// result as `previous`, because the next assignment depends on that order when two topics share a bucket.
    ///
    /// # Errors
    /// See [`Assignor::assign`].
    pub fn deal(self, group: &Group<'_>) -> Result<Assignment, AssignorError> {
        let sorted = group.check()?;
        if group.members.is_empty() {
            return Ok(Vec::new());
        }
        let spec = Spec::new(group);
        match self {
            Self::Uniform if spec.is_homogeneous => uniform::assign(&spec, uniform::Extra::GivenBack),
            Self::Uniform400 if spec.is_homogeneous => uniform::assign(&spec, uniform::Extra::Kept),
            Self::Uniform | Self::Uniform400 => uniform_mixed::assign(&spec),
            Self::Range => range::assign(&spec, &sorted.members),
        }
    }
}

impl Group<'_> {
    pub(crate) fn check(&self) -> Result<Sorted, InputProblem> {
        let names: Vec<&str> = self.topics.iter().map(|topic| topic.name).collect();
        let view = |member| {
            let &Member { id, topics, previous: named, .. } = member;
            MemberView { id, topics, named }
        };
        let sorted = check::check(&names, self.members.iter().map(view))?;
        let all = self.topics.iter().try_fold(0_u32, |all, topic| all.checked_add(topic.partitions.unwrap_or(0)));
        if all.is_none_or(|all| all == u32::MAX) { Err(InputProblem::TooManyPartitions) } else { Ok(sorted) }
    }
}
