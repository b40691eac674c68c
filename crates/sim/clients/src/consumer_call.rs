//! The calls that an application makes on a consumer.
//!
//! Names are already resolved. `consumer/calls.rs` runs the calls.

use protocol::group::Callback;
use protocol::ids::{Name, TopicPartition};
use protocol::time::Duration;

/// A call of `KafkaConsumer`, or a change to the application's behavior.
#[derive(Clone, Debug, PartialEq)]
pub enum ConsumerCall {
    Subscribe(Topics),
    Unsubscribe,
    Assign(Vec<TopicPartition>),
    /// `None` commits the positions of all assigned partitions.
    CommitSync(Option<Vec<(TopicPartition, u64)>>),
    CommitAsync(Option<Vec<(TopicPartition, u64)>>),
    Seek(TopicPartition, u64),
    /// An empty list means all assigned partitions.
    SeekToBeginning(Vec<TopicPartition>),
    SeekToEnd(Vec<TopicPartition>),
    Pause(Vec<TopicPartition>),
    Resume(Vec<TopicPartition>),
    EnforceRebalance,
    Close(Membership),
    /// Delays the next callback of this kind that has partitions.
    SlowCallback(Callback, Duration),
    SetProcessing(Duration),
}

/// What a consumer subscribes to.
#[derive(Clone, Debug, PartialEq)]
pub enum Topics {
    Named(Vec<Name>),
    /// `java.util.regex.Pattern`, evaluated by the client.
    Pattern(Name),
    /// RE2/J, evaluated by the broker.
    Re2j(Name),
}

/// `CloseOptions.GroupMembershipOperation`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Membership {
    #[default]
    Default,
    LeaveGroup,
    RemainInGroup,
}
