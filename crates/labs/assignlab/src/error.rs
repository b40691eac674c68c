//! What the lab refuses, as sentences that say what is expected. Where Kafka has words for it, they are Kafka's.

use thiserror::Error;

use crate::limits;

/// Why a plan or a change cannot be had.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Refused {
    /// An id that is none.
    #[error("{what} must be 1 to {max} letters, digits, dots, dashes or underscores, not \"{name}\".", max = limits::ID_LENGTH_MAX)]
    Name {
        /// What was named.
        what: &'static str,
        /// The name.
        name: String,
    },
    /// A rack that is none.
    #[error("A rack name must be 1 to {max} letters, digits, dashes or underscores, not \"{name}\".", max = limits::ID_LENGTH_MAX)]
    RackName {
        /// The name.
        name: String,
    },
    /// A name that is no topic's.
    #[error("A topic name must be 1 to {max} letters, digits, dots, dashes or underscores, not \"{name}\".", max = limits::TOPIC_LENGTH_MAX)]
    TopicName {
        /// The name.
        name: String,
    },
    /// The topic is there already; the words are those of CreateTopics.
    #[error("Topic '{topic}' already exists.")]
    TopicExists {
        /// Its name.
        topic: String,
    },
    /// There is no such topic.
    #[error("There is no topic \"{topic}\".")]
    NoTopic {
        /// The name.
        topic: String,
    },
    /// A topic does not shrink; the words are those of CreatePartitions.
    #[error("The topic {topic} currently has {partitions} partition(s); {wanted} would not be an increase.")]
    NotAnIncrease {
        /// Its name.
        topic: String,
        /// What it has.
        partitions: u32,
        /// What was asked for.
        wanted: u32,
    },
    /// No partition, or more than the lab shows.
    #[error("The lab supports 1 to {max} partitions per topic, not {partitions}.", max = limits::PARTITIONS_MAX)]
    Partitions {
        /// What was asked for.
        partitions: u32,
    },
    /// All topics together are too large.
    #[error("The topics would have {total} partitions in total. The lab supports at most {max}.", max = limits::PARTITIONS_TOTAL_MAX)]
    TooManyPartitions {
        /// What was asked for.
        total: u32,
    },
    /// One topic too many.
    #[error("The lab supports at most {max} topics. Delete one first.", max = limits::TOPICS_MAX)]
    TooManyTopics,
    /// One member too many.
    #[error("The lab supports at most {max} consumers. Remove one first.", max = limits::MEMBERS_MAX)]
    TooManyMembers,
    /// A long list of racks.
    #[error("List the racks of at most {max} partitions. A shorter list is repeated.", max = limits::RACKS_MAX)]
    TooManyRacks,
    /// One change too many.
    #[error("The lab keeps at most {max} changes. Choose \"Start from here\" to continue.", max = limits::CHANGES_MAX)]
    TooManyChanges,
    /// The id is taken.
    #[error("The group already has a consumer {id}. Choose another name.")]
    MemberExists {
        /// The id.
        id: String,
    },
    /// There is no such member.
    #[error("The group has no consumer \"{id}\".")]
    NoMember {
        /// The id.
        id: String,
    },
    /// The instance id is taken.
    #[error(
        "{member} already uses the group.instance.id {instance}. In Kafka, the new consumer would replace it and {member} would be fenced."
    )]
    InstanceTaken {
        /// The instance id.
        instance: String,
        /// Who has it.
        member: String,
    },
    /// A topic is named twice.
    #[error("The subscription of {member} lists {topic} twice.")]
    SubscribedTwice {
        /// The member.
        member: String,
        /// The topic.
        topic: String,
    },
}

/// Why the text of a link is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum LinkError {
    /// A later version of the lab made it.
    #[error(
        "This link has format version {version}, but this page supports only version 1. Reload the page, or open the link on the site that created it."
    )]
    NewerVersion {
        /// What the link says.
        version: String,
    },
    /// A field that does not exist.
    #[error("The link has an unknown parameter \"{field}\".")]
    UnknownField {
        /// Its name.
        field: String,
    },
    /// A value that does not fit its field.
    #[error("The link has an invalid parameter {field}={value}. Expected {expected}.")]
    BadValue {
        /// Name of the field.
        field: &'static str,
        /// What the link says.
        value: String,
        /// What it could say.
        expected: &'static str,
    },
    /// It can be read, and the lab or Kafka refuses it.
    #[error("The link cannot be opened. {0}")]
    Refused(#[from] Refused),
}
