//! The structs and enums of `assignor` as commit 136f00f released them. Never edit this to make it compile.

released_enum!(assignor::AssignorError {
    NoMembersInCircle {},
    NoMembersToDivideBy {},
    NoUnfilledMembers {},
    TooFewOverMinimum {},
    BelowMinimum { member: String },
    PreviousOwnerIsFixed {},
    UnknownTopic { id: assignor::Uuid },
    NonExistentTopic {},
    PartitionsLeft {},
    PartitionOutOfBounds { partition: u32, partitions: u32 },
    NoMemberLeft {},
    Input { 0: assignor::InputProblem },
});

released_enum!(assignor::InputProblem {
    DuplicateMember { id: String },
    DuplicateTopic { name: String },
    NoSuchTopic { member: String, topic: u32 },
    SubscribedTwice { member: String, topic: String },
    RacksMissing { topic: String, partitions: u32, racks: u32 },
    TooManyPartitions {},
});

released_struct!(assignor::TopicPartition { topic: u32, partition: u32 });

released_struct!(assignor::Uuid { most_significant: u64, least_significant: u64 });

released_enum!(assignor::client::Assignor {
    Range {},
    RoundRobin {},
    Sticky {},
    CooperativeSticky {},
});

released_struct!(assignor::client::Group { topics: &[assignor::client::Topic], members: &[assignor::client::Member] });

released_enum!(assignor::client::Library {
    Java {},
    Librdkafka {},
});

released_struct!(assignor::client::Member {
    id: &str,
    instance_id: Option<&str>,
    rack: Option<&str>,
    topics: &[u32],
    owned: &[assignor::TopicPartition],
    generation: i32,
    user_data_generation: i32,
});

released_struct!(assignor::client::Topic { name: &str, partitions: u32, racks: &[Vec<&str>] });

released_enum!(assignor::server::Assignor {
    Uniform {},
    Range {},
    Uniform400 {},
});

released_struct!(assignor::server::Group { topics: &[assignor::server::Topic], members: &[assignor::server::Member] });

released_struct!(assignor::server::Member {
    id: &str,
    instance_id: Option<&str>,
    topics: &[u32],
    previous: &[assignor::TopicPartition],
});

released_struct!(assignor::server::Topic {
    name: &str,
    id: assignor::Uuid,
    partitions: Option<u32>,
    assignable: Option<&[u32]>,
});
