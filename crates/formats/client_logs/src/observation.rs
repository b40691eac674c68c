//! What log lines say, as typed facts. Nothing here is inferred from the absence of a line.

use std::collections::{BTreeMap, BTreeSet};

/// Everything that was read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Logs {
    /// The names of the files, in the order they were read. They are only labels.
    pub files: Vec<String>,
    /// Empty if no line came from a Kafka client or coordinator.
    pub sources: Vec<Source>,
    /// The partly read libraries that wrote some of the lines.
    pub other_libraries: BTreeSet<OtherLibrary>,
    /// What the user should know about how the files were read.
    pub notices: Vec<String>,
    /// The number of lines in all files.
    pub lines: u64,
}

/// What one client logged, or what the brokers logged about one group or transactional id.
///
/// Files that overlap or continue each other give one source, without duplicates. Pods that share a client id are
/// separate sources if their files or prefixes differ. A client that restarts into the same file stays one source.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Source {
    pub role: Role,
    pub library: Library,
    /// Which one, if `library` is [`Library::Other`].
    pub other_library: Option<OtherLibrary>,
    /// The library's version, such as `4.3.1`.
    pub version: Option<String>,
    /// `None` for a broker, and for lines that name no client, such as a bare stack trace.
    pub client_id: Option<String>,
    /// librdkafka names no group at its default level.
    pub group: Option<String>,
    /// `group.instance.id`.
    pub instance_id: Option<String>,
    pub transactional_id: Option<String>,
    /// The pod, container or host that a prefix or a JSON field names.
    pub pod: Option<String>,
    /// The configs of the client's last config dump that bear on rebalances and transactions.
    pub configs: BTreeMap<String, LoggedConfig>,
    pub clock: Clock,
    /// The time that the logs cover, oldest first: from the first to the last line of each file, or of the pod in it.
    /// Where several clients share a file without prefixes, only the client's own lines count.
    pub coverage: Vec<Span>,
    /// Oldest first.
    pub observations: Vec<Observation>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    #[default]
    Consumer,
    Producer,
    Broker,
}

/// A value in a config dump, and its place as in [`Observation`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoggedConfig {
    pub value: String,
    pub file: usize,
    pub line: u32,
}

/// Whose wording the lines have. Brokers count as Java.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Library {
    #[default]
    Java,
    Librdkafka,
    Other,
}

/// A library whose log is only partly read. Its lines do not name their client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OtherLibrary {
    /// One of the next two, which share many messages.
    Python,
    KafkaPython,
    Aiokafka,
    KafkaJs,
    Sarama,
    FranzGo,
    KafkaGo,
}

impl OtherLibrary {
    pub fn name(self) -> &'static str {
        match self {
            Self::Python => "kafka-python or aiokafka",
            Self::KafkaPython => "kafka-python",
            Self::Aiokafka => "aiokafka",
            Self::KafkaJs => "KafkaJS",
            Self::Sarama => "Sarama",
            Self::FranzGo => "franz-go",
            Self::KafkaGo => "kafka-go",
        }
    }
}

/// How much a source's timestamps say, from least to most.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Clock {
    /// There are no timestamps.
    #[default]
    Absent,
    /// There is no full date. The times are put on the nearest day of the other sources, or else on 1970-01-01.
    TimeOfDay,
    /// There is no time zone. The times are read as UTC.
    Local,
    /// The times were converted to UTC, from a zone that is this far ahead of it.
    Zoned { offset_minutes: i16 },
}

/// Milliseconds since 1970, with both ends included.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Span {
    pub from_ms: i64,
    pub to_ms: i64,
}

/// One fact, and the line that states it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Observation {
    /// An index into [`Logs::files`].
    pub file: usize,
    /// Counted from 1.
    pub line: u32,
    /// Milliseconds since 1970. A line of a stack trace has the time of its entry.
    pub time_ms: Option<i64>,
    /// The generation, or the member, group or producer epoch, if this line names one. Never negative.
    pub generation: Option<i32>,
    /// The member that this line names. In the classic protocol it is the client id or instance id, and a UUID.
    pub member_id: Option<String>,
    /// The `group.instance.id` that the message names.
    pub instance_id: Option<String>,
    pub fact: Fact,
    /// The message without its layout, cut to [`TEXT_BYTES_MAX`](crate::limits::TEXT_BYTES_MAX).
    pub text: String,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Partition {
    pub topic: String,
    pub index: u32,
}

impl std::fmt::Display for Partition {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{}-{}", self.topic, self.index)
    }
}

/// What a line says. One event often gives the same fact on several lines.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fact {
    // Any client.
    /// The client was created.
    Started,
    /// The client is closing or has closed.
    Closed,

    // Consumers.
    Subscribed(Vec<String>),
    /// librdkafka names its member id, and with KIP-848 its epoch.
    Identified,
    /// It sends a JoinGroup request.
    Joining,
    /// It will rejoin.
    Rejoining(Reason),
    /// A JoinGroup request succeeded. `assignor` is the protocol's name, such as `range`.
    Joined {
        assignor: Option<String>,
    },
    /// A SyncGroup request succeeded.
    Synced,
    /// The leader's assignment, by member id. It names every member of the generation.
    GroupAssignment(Vec<(String, Vec<Partition>)>),
    /// The member's whole new assignment. `owned` is what it had before, if the entry says so.
    Assignment {
        assigned: Vec<Partition>,
        owned: Option<Vec<Partition>>,
    },
    /// It starts to consume these partitions, in addition to those it has.
    Added(Vec<Partition>),
    Revoked(Vec<Partition>),
    Lost(Vec<Partition>),
    /// It gives up all its partitions as lost, without listing them.
    LostAll,
    /// A KIP-848 member changed its state. The names are Java's, such as `STABLE`. librdkafka gives no `from`.
    Transitioned {
        from: String,
        to: String,
    },
    /// It leaves the group. A static member sends no request when it does.
    Leaving(Reason),
    PollTimeout {
        interval_ms: Option<u32>,
        exceeded_by_ms: Option<u32>,
        /// The application logged the error that it got from librdkafka, which also logs the timeout itself.
        is_echo: bool,
    },
    /// It had no heartbeat response for a whole session. Either side or the network can be at fault.
    HeartbeatsUnanswered,
    /// It learned that it is no longer a member of this generation. The line does not say why.
    Evicted,
    /// Another consumer has its instance id. A broker logs this too, and names the fenced member.
    InstanceFenced,
    /// With KIP-848, it may not join, because its instance id is in use. A broker logs this too.
    InstanceRefused,
    /// The coordinator's address, as `host:port`, or its broker id.
    CoordinatorFound(String),
    /// It lost the connection to the coordinator, or gave up on it.
    CoordinatorUnreachable,
    /// A broker answered that it is not the coordinator, or is still loading the group.
    NotCoordinator,
    /// librdkafka's view of a subscribed topic.
    PartitionCount {
        topic: String,
        before: Option<u32>,
        count: u32,
    },

    // The group coordinator.
    /// A member joins a classic group, or gets the id with which it will.
    MemberJoining,
    /// A member joins a KIP-848 group. This is also logged when a fenced member returns.
    MemberJoined,
    /// A static member took the place of `member_id`. Only KIP-848 names the successor.
    MemberReplaced {
        successor: Option<String>,
    },
    MemberLeft(Reason),
    /// A static KIP-848 member left, and keeps its assignment until its session expires.
    MemberAway,
    /// The member's session expired.
    MemberExpired,
    /// These members were removed, because they did not rejoin, sync or revoke within the rebalance timeout.
    MembersLate(Vec<String>),
    /// `generation` is the old one. `reason` is the one that the client sent.
    RebalanceStarted {
        trigger: Trigger,
        reason: Reason,
    },
    /// A generation began. An empty group has 0 members.
    Stabilized {
        members: Option<u32>,
    },
    /// The leader sent the assignment.
    AssignmentReceived,
    /// The hash covers the metadata of the subscribed topics.
    EpochBumped {
        metadata_hash: Option<String>,
    },
    /// The metadata of a KIP-848 group's topics changed, or was computed for the first time.
    MetadataComputed,
    SubscriptionUpdated,
    /// This broker became the coordinator of the group.
    GroupLoaded,
    /// This broker stopped being the coordinator of the group.
    GroupUnloaded,

    // Transactions.
    /// A producer got an id, and the epoch in `generation`. The coordinator logs this too.
    ProducerInitialized {
        producer_id: Option<u64>,
    },
    /// The producer asks for a new epoch itself, so the next initialization is not another instance.
    EpochBumpRequested,
    /// The coordinator logs `InvalidState` too.
    ProducerFailed(ProducerError),
    /// The coordinator aborted a transaction after its timeout.
    TransactionTimedOut,
}

/// A client's reason to rejoin or leave.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    NotGiven,
    /// Something else started the rebalance.
    AlreadyRebalancing,
    /// It joins without a member id: for the first time, or after it lost its membership.
    MemberIdRequired,
    /// The second round of a cooperative rebalance.
    PartitionsRevoked,
    /// Partitions per topic, which are empty if the line has none. A count of 0 means that metadata was missing.
    MetadataChanged {
        before: BTreeMap<String, u32>,
        after: BTreeMap<String, u32>,
    },
    SubscriptionChanged,
    PollTimeout,
    Closing,
    Unsubscribed,
    /// Java's "pro-actively leaving", which follows a close, an unsubscribe and a poll timeout alike.
    LeftGroup,
    /// An unknown member id or an illegal generation.
    Evicted,
    /// As in [`Fact::NotCoordinator`].
    NotCoordinator,
    /// The application or Kafka Streams asked for a rebalance.
    Enforced,
    RemovedByAdmin,
    Other,
}

/// The coordinator's reason for a classic rebalance. The observation's `member_id` says whom it concerns.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Trigger {
    NewMember,
    LeaveGroup,
    HeartbeatExpired,
    /// Members did not send SyncGroup in time.
    SyncExpired,
    LeaderRejoined,
    /// A known member rejoined with other metadata.
    MemberUpdated,
    /// A static member came back under a new id, and that needs a rebalance.
    StaticMemberUpdated,
    /// The write to `__consumer_offsets` failed.
    AssignmentNotStored,
    Other,
}

/// None of these tells a newer producer from a transaction timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProducerError {
    Fenced,
    OldEpoch,
    InvalidState,
}
