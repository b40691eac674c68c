//! Types that represent parsed log lines. They contain only what the lines state, and no conclusions.

use std::collections::{BTreeMap, BTreeSet};

/// The parsed content of all log files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Logs {
    /// The names of the files, in the order they were read. The names do not affect the analysis.
    pub files: Vec<String>,
    /// The log of each client and coordinator. Empty if no line came from Kafka.
    pub sources: Vec<Source>,
    /// The partly supported libraries that wrote some of the lines.
    pub other_libraries: BTreeSet<OtherLibrary>,
    /// What the user should know about how the files were read.
    pub notices: Vec<String>,
    /// The number of lines in all files.
    pub lines: u64,
}

/// The log of one client, or the brokers' lines about one group or transactional id.
///
/// Files that overlap or continue each other are merged into one source, without duplicates. Pods that share a client
/// id are separate sources if their files or prefixes differ. A restarted client that logs to the same file is one
/// source.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Source {
    pub role: Role,
    pub library: Library,
    /// The specific library, if `library` is [`Library::Other`].
    pub other_library: Option<OtherLibrary>,
    /// The library's version, such as `4.3.1`.
    pub version: Option<String>,
    /// The client id. `None` for a broker, and for lines without a client id, such as a stack trace.
    pub client_id: Option<String>,
    /// The group id. librdkafka does not log it at the default log level.
    pub group: Option<String>,
    /// The client's `group.instance.id`.
    pub instance_id: Option<String>,
    pub transactional_id: Option<String>,
    /// The pod, container or host, taken from a line prefix or a JSON field.
    pub pod: Option<String>,
    /// The configs that affect rebalances and transactions, from the client's last config dump.
    pub configs: BTreeMap<String, LoggedConfig>,
    pub clock: Clock,
    /// The periods that the logs cover, oldest first. Each period runs from the first to the last line of a file, or of
    /// one pod in a file. If several clients share a file without prefixes, only the client's own lines count.
    pub coverage: Vec<Span>,
    /// The recognized lines, oldest first.
    pub observations: Vec<Observation>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    #[default]
    Consumer,
    Producer,
    Broker,
}

/// A value in a config dump. `file` and `line` have the same meaning as in [`Observation`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoggedConfig {
    pub value: String,
    pub file: usize,
    pub line: u32,
}

/// The library whose log messages the lines match. Brokers count as Java.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Library {
    #[default]
    Java,
    Librdkafka,
    Other,
}

/// A library whose log messages are only partly supported. Its lines do not include a client id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OtherLibrary {
    /// Either kafka-python or aiokafka, which share many messages.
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

/// How complete a log's timestamps are, ordered from least to most complete.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Clock {
    /// There are no timestamps.
    #[default]
    Absent,
    /// There is no full date. The nearest date in the other logs is used, or 1970-01-01 if there is none.
    TimeOfDay,
    /// There is no time zone. The times are read as UTC.
    Local,
    /// The times were converted to UTC from a time zone with this offset.
    Zoned { offset_minutes: i16 },
}

/// An inclusive time range, in milliseconds since 1970.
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
    /// The line number, starting from 1.
    pub line: u32,
    /// The time in milliseconds since 1970. A line of a stack trace uses the time of its log entry.
    pub time_ms: Option<i64>,
    /// The generation, or the member, group or producer epoch, if the line contains one. Never negative.
    pub generation: Option<i32>,
    /// The member id in this line. In the classic protocol, it is the client id or instance id followed by a UUID.
    pub member_id: Option<String>,
    /// The `group.instance.id` in the message.
    pub instance_id: Option<String>,
    pub fact: Fact,
    /// The message without its log prefix, cut to [`TEXT_BYTES_MAX`](crate::limits::TEXT_BYTES_MAX).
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

/// The meaning of a log line. One event often produces several lines with the same fact.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fact {
    // Events that any client can log.
    /// The client was created.
    Started,
    /// The client is closing or has closed.
    Closed,

    // Events that consumers log.
    Subscribed(Vec<String>),
    /// librdkafka logged its member id. With KIP-848, the line also contains the epoch.
    Identified,
    /// The consumer sends a JoinGroup request.
    Joining,
    /// The consumer is about to rejoin the group.
    Rejoining(Reason),
    /// A JoinGroup request succeeded. `assignor` is the protocol's name, such as `range`.
    Joined {
        assignor: Option<String>,
    },
    /// A SyncGroup request succeeded.
    Synced,
    /// The leader's assignment, by member id. It lists every member of the generation.
    GroupAssignment(Vec<(String, Vec<Partition>)>),
    /// The member's complete new assignment. `owned` is the previous assignment, if the log entry includes it.
    Assignment {
        assigned: Vec<Partition>,
        owned: Option<Vec<Partition>>,
    },
    /// The consumer starts to read these partitions, in addition to its current partitions.
    Added(Vec<Partition>),
    Revoked(Vec<Partition>),
    Lost(Vec<Partition>),
    /// The consumer reports all its partitions as lost, without listing them.
    LostAll,
    /// A KIP-848 member changed its state. States use Java's names, such as `STABLE`. librdkafka does not log `from`.
    Transitioned {
        from: String,
        to: String,
    },
    /// The consumer leaves the group. A static member leaves without sending a request.
    Leaving(Reason),
    PollTimeout {
        interval_ms: Option<u32>,
        exceeded_by_ms: Option<u32>,
        /// True if this line is the application's copy of an error that librdkafka also logs itself.
        is_echo: bool,
    },
    /// The consumer received no heartbeat response for a whole session. The client, broker or network may be at fault.
    HeartbeatsUnanswered,
    /// The consumer learned that it is no longer a member of this generation. The line does not say why.
    Evicted,
    /// Another consumer uses the same instance id. The broker logs this too, with the id of the fenced member.
    InstanceFenced,
    /// A KIP-848 consumer cannot join, because its instance id is in use. The broker logs this too.
    InstanceRefused,
    /// The coordinator's address, as `host:port`, or its broker id.
    CoordinatorFound(String),
    /// The consumer lost its connection to the coordinator, or marked the coordinator as dead.
    CoordinatorUnreachable,
    /// A broker answered that it is not the coordinator, or is still loading the group.
    NotCoordinator,
    /// The partition count of a subscribed topic, as librdkafka logs it.
    PartitionCount {
        topic: String,
        before: Option<u32>,
        count: u32,
    },

    // Events that the group coordinator logs.
    /// A member joins a classic group, or receives the member id that it will join with.
    MemberJoining,
    /// A member joins a KIP-848 group. This is also logged when a fenced member returns.
    MemberJoined,
    /// A static member replaced `member_id`. The successor is logged only with KIP-848.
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
    /// A rebalance started. `generation` is the old generation, and `reason` is the reason that the client sent.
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
    /// The group epoch increased. The hash covers the metadata of the subscribed topics.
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

    // Events about transactions.
    /// A producer received its id and epoch. The epoch is stored in `generation`. The coordinator logs this too.
    ProducerInitialized {
        producer_id: Option<u64>,
    },
    /// The producer requests a new epoch itself, so the next initialization does not come from another instance.
    EpochBumpRequested,
    /// The producer received a transaction error. The coordinator also logs `InvalidState`.
    ProducerFailed(ProducerError),
    /// The coordinator aborted a transaction after its timeout.
    TransactionTimedOut,
}

/// A client's reason to rejoin or leave.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    NotGiven,
    /// The group was already rebalancing, so this client did not start the rebalance.
    AlreadyRebalancing,
    /// The consumer joins without a member id, either for the first time or after it lost its membership.
    MemberIdRequired,
    /// The second round of a cooperative rebalance.
    PartitionsRevoked,
    /// Topic metadata changed. The maps contain any logged partition counts, where 0 means that metadata was missing.
    MetadataChanged {
        before: BTreeMap<String, u32>,
        after: BTreeMap<String, u32>,
    },
    SubscriptionChanged,
    PollTimeout,
    Closing,
    Unsubscribed,
    /// Java's "pro-actively leaving" reason, which can follow a close, an unsubscribe or a poll timeout.
    LeftGroup,
    /// An unknown member id or an illegal generation.
    Evicted,
    /// A broker answered that it is not the coordinator, or is still loading the group.
    NotCoordinator,
    /// The application or Kafka Streams asked for a rebalance.
    Enforced,
    RemovedByAdmin,
    Other,
}

/// The coordinator's reason for a classic rebalance. The observation's `member_id` identifies the member involved.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Trigger {
    NewMember,
    LeaveGroup,
    HeartbeatExpired,
    /// Members did not send SyncGroup in time.
    SyncExpired,
    LeaderRejoined,
    /// A known member rejoined with different metadata.
    MemberUpdated,
    /// A static member rejoined with a new member id, in a way that requires a rebalance.
    StaticMemberUpdated,
    /// The write to `__consumer_offsets` failed.
    AssignmentNotStored,
    Other,
}

/// A transactional producer's error. Each of these errors can be caused by either a newer producer or a transaction
/// timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProducerError {
    Fenced,
    OldEpoch,
    InvalidState,
}
