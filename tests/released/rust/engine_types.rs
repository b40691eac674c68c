//! The structs and enums of `engine` as commit 136f00f released them. Never edit this to make it compile.

use std::collections::BTreeMap;
use std::rc::Rc;

released_enum!(engine::Command {
    CreateTopic {
        topic: String,
        partitions: Option<i32>,
        replication_factor: Option<i32>,
        assignment: Option<Vec<Vec<u32>>>,
        configs: BTreeMap<String, String>,
    },
    CreatePartitions { topic: String, partitions: i32, assignment: Option<Vec<Vec<u32>>> },
    DeleteTopic { topic: String },
    Producer { 0: engine::scenario::ProducerSpec },
    Send {
        producer: String,
        topic: String,
        key: Option<String>,
        key_encoding: Option<String>,
        value: Option<String>,
        value_encoding: Option<String>,
        value_bytes: Option<u32>,
        partition: Option<i32>,
        timestamp_ms: Option<i64>,
        headers: Vec<(String, String)>,
    },
    PartitionsFor { producer: String, topic: String },
    Flush { producer: String, timeout_ms: Option<u32> },
    Close { producer: String, timeout_ms: Option<u32> },
    InitTransactions { producer: String, timeout_ms: Option<u32> },
    BeginTransaction { producer: String },
    CommitTransaction { producer: String, timeout_ms: Option<u32> },
    AbortTransaction { producer: String, timeout_ms: Option<u32> },
    SendOffsetsToTransaction {
        producer: String,
        group: String,
        offsets: BTreeMap<String, u64>,
        generation: Option<i32>,
        member: Option<String>,
        timeout_ms: Option<u32>,
    },
    Purge { producer: String, in_flight: Option<bool> },
    Poll { producer: String },
    Freeze { client: String },
    Thaw { client: String },
    Crash { client: String },
    Request { 0: engine::command::RawRequest },
    SetWorkload { producer: String, workload: Option<engine::scenario::Workload> },
    Disconnect { producer: String },
    AlterTopicConfig { topic: String, name: String, value: Option<String> },
    AlterConfigs {
        topic: Option<String>,
        broker: Option<u32>,
        set: BTreeMap<String, String>,
        delete: Vec<String>,
    },
    DeleteRecords { topic: String, partition: u32, before_offset: i64 },
    Reassign {
        partitions: Vec<engine::command::Reassignment>,
        allow_replication_factor_change: Option<bool>,
    },
    CancelReassignment { partitions: Vec<engine::command::PartitionName> },
    ElectLeaders {
        election: engine::command::ElectionKind,
        partitions: Option<Vec<engine::command::PartitionName>>,
    },
    StartBroker { broker: u32 },
    StopBroker { broker: u32 },
    KillBroker { broker: u32 },
    PauseBroker { broker: u32 },
    ResumeBroker { broker: u32 },
    CutLink { from: String, to: String },
    HealLink { from: String, to: String },
    SlowLink { from: String, to: String, delay: engine::Duration },
    SlowDisk { broker: u32, time: engine::Duration },
    SetBatchTime { time: Option<engine::Duration>, is_stalled: bool },
    HoldFetches { broker: u32 },
    FetchOnce { broker: u32 },
    ReleaseFetches { broker: u32 },
    RollSegment { topic: String, partition: u32 },
    CleanLog { topic: String, partition: u32 },
    Seek { consumer: String, topic: String, partition: u32, offset: u64 },
    StopPoll { consumer: String },
    ResumePoll { consumer: String },
    Consumer { 0: engine::scenario::ConsumerSpec },
    Subscribe {
        consumer: String,
        topics: Vec<String>,
        pattern: Option<String>,
        re2j: Option<String>,
    },
    Unsubscribe { consumer: String },
    Assign { consumer: String, partitions: Vec<String> },
    CommitSync { consumer: String, offsets: Option<BTreeMap<String, u64>> },
    CommitAsync { consumer: String, offsets: Option<BTreeMap<String, u64>> },
    SeekToBeginning { consumer: String, partitions: Vec<String> },
    SeekToEnd { consumer: String, partitions: Vec<String> },
    Pause { consumer: String, partitions: Vec<String> },
    Resume { consumer: String, partitions: Vec<String> },
    EnforceRebalance { consumer: String },
    CloseConsumer { consumer: String, operation: Option<String> },
    SlowCallback { consumer: String, callback: engine::group::Callback, time: engine::Duration },
    SetProcessing { consumer: String, time: engine::Duration },
    AlterGroupConfigs { group: String, set: BTreeMap<String, String>, delete: Vec<String> },
    AlterConsumerGroupOffsets { group: String, offsets: BTreeMap<String, u64> },
    DeleteConsumerGroupOffsets { group: String, partitions: Vec<String> },
    DeleteConsumerGroup { group: String },
    RemoveMembers { group: String, instances: Vec<String> },
    ShareConsumer { 0: engine::scenario::ShareConsumerSpec },
    SharePoll { consumer: String, timeout_ms: Option<u32> },
    Acknowledge {
        consumer: String,
        topic: String,
        partition: u32,
        offset: u64,
        acknowledgement: Option<engine::share::AcknowledgeType>,
    },
    SetAcknowledging { consumer: String, acknowledge: engine::scenario::Acknowledging },
    AlterShareGroupOffsets { group: String, offsets: BTreeMap<String, u64> },
    DeleteShareGroupOffsets { group: String, topics: Vec<String> },
});

released_struct!(engine::Duration { 0: u64 });

released_struct!(engine::Event { moment: engine::Moment, index: u64, cause: Option<u64>, kind: engine::EventKind });

released_enum!(engine::EventKind {
    BrokerRegistered { broker: u32 },
    TopicCreated { topic: engine::event::Name, partitions: u32, replication_factor: u32 },
    PartitionsCreated { topic: engine::event::Name, before: u32, after: u32 },
    TopicDeleted { topic: engine::event::Name },
    LeaderElected { partition: engine::event::TopicPartition, leader: u32, leader_epoch: u32 },
    ProducerStarted { producer: engine::event::Name, client: engine::event::Name },
    ProducerClosed { producer: engine::event::Name },
    MetadataRefreshed {
        client: engine::NodeId,
        reason: engine::event::RefreshReason,
        topics: Vec<(engine::event::Name, u32)>,
    },
    RecordPartitioned {
        record: Rc<engine::event::Record>,
        producer: engine::event::Name,
        partition: engine::event::TopicPartition,
        decision: engine::event::Decision,
        partitions: u32,
        opened_batch: bool,
        batch_size_bytes: u32,
        moved_from: Option<u32>,
    },
    StickyPartitionSwitched {
        producer: engine::event::Name,
        topic: engine::event::Name,
        before: u32,
        after: u32,
        records: u64,
        bytes: u64,
    },
    MessageSent { message: Rc<engine::event::MessageView> },
    MessageArrived { message: Rc<engine::event::MessageView> },
    MessageLost { message: Rc<engine::event::MessageView> },
    BatchAppended { broker: u32, batch: engine::event::BatchView, base_offset: u64 },
    DuplicateIgnored { broker: u32, batch: engine::event::BatchView, base_offset: u64 },
    HighWatermarkAdvanced { partition: engine::event::TopicPartition, high_watermark: u64 },
    BatchAcknowledged {
        producer: engine::event::Name,
        batch: engine::event::BatchView,
        base_offset: Option<u64>,
    },
    BatchRetried {
        producer: engine::event::Name,
        batch: engine::event::BatchView,
        error: Box<engine::KafkaError>,
    },
    SendFailed {
        producer: engine::event::Name,
        records: Rc<[Rc<engine::event::Record>]>,
        error: Box<engine::KafkaError>,
    },
    RecordsRead {
        consumer: engine::event::Name,
        partition: engine::event::TopicPartition,
        first_offset: u64,
        records: Vec<Rc<engine::event::Record>>,
    },
    CommandApplied { number: u64, command: Rc<engine::Command> },
    CommandFinished { outcome: Box<engine::Outcome> },
    BrokerStarted { broker: u32 },
    BrokerStopped { broker: u32, is_clean: bool },
    BrokerPaused { broker: u32 },
    BrokerResumed { broker: u32 },
    BrokerFenced { broker: u32 },
    BrokerUnfenced { broker: u32 },
    ControllerElected { controller: Option<u32> },
    LeaderLost { partition: engine::event::TopicPartition },
    IsrChanged {
        partition: engine::event::TopicPartition,
        before: Box<[u32]>,
        isr: Box<[u32]>,
        elr: Box<[u32]>,
        last_known_elr: Box<[u32]>,
    },
    BatchReplicated { broker: u32, partition: engine::event::TopicPartition, log_end_offset: u64 },
    FollowerHighWatermarkAdvanced { broker: u32, partition: engine::event::TopicPartition, high_watermark: u64 },
    LogTruncated {
        broker: u32,
        partition: engine::event::TopicPartition,
        before: u64,
        log_end_offset: u64,
    },
    SegmentRolled {
        broker: u32,
        partition: engine::event::TopicPartition,
        base_offset: u64,
        reason: engine::event::RollReason,
    },
    SegmentDeleted {
        broker: u32,
        partition: engine::event::TopicPartition,
        base_offset: u64,
        reason: engine::event::DeleteReason,
    },
    LogStartMoved { broker: u32, partition: engine::event::TopicPartition, log_start_offset: u64 },
    LogCleaned {
        broker: u32,
        partition: engine::event::TopicPartition,
        clean_until: u64,
        before: u64,
        kept: u64,
    },
    SegmentUploaded { broker: u32, partition: engine::event::TopicPartition, base_offset: u64 },
    ReassignmentStarted {
        partition: engine::event::TopicPartition,
        replicas: Vec<u32>,
        adding: Box<[u32]>,
        removing: Box<[u32]>,
    },
    ReassignmentCompleted { partition: engine::event::TopicPartition, replicas: Vec<u32> },
    ReassignmentCancelled { partition: engine::event::TopicPartition, replicas: Vec<u32> },
    ConfigChanged {
        topic: Option<engine::event::Name>,
        broker: Option<u32>,
        name: engine::event::Name,
        value: Option<engine::event::Name>,
    },
    LinkChanged { from: engine::NodeId, to: engine::NodeId, link: engine::event::LinkState },
    PositionReset {
        consumer: engine::event::Name,
        partition: engine::event::TopicPartition,
        before: u64,
        position: u64,
        error: Option<Box<engine::KafkaError>>,
    },
    ConsumerFailed { consumer: engine::event::Name, error: Box<engine::KafkaError> },
    Warned { client: engine::NodeId, text: engine::event::Name },
    Transaction { 0: engine::transaction::TransactionEvent },
    Group { 0: engine::group::GroupEvent },
    Share { 0: engine::share::ShareEvent },
});

released_struct!(engine::InputError { code: &'static str, message: String, path: String, hint: String });

released_struct!(engine::KafkaError {
    error: String,
    exception: String,
    message: String,
    cause: Option<Box<engine::KafkaError>>,
    flags: Option<engine::error::ErrorFlags>,
});

released_struct!(engine::MessageDetails {
    request: Option<u64>,
    error: Option<String>,
    fields: Vec<(&'static str, String)>,
});

released_struct!(engine::Moment { time: engine::Time, sequence: u64 });

released_enum!(engine::NodeId {
    Controller {},
    Broker { id: u32 },
    Producer { name: engine::event::Name },
    Consumer { name: engine::event::Name },
    Admin {},
});

released_struct!(engine::Outcome {
    command: u64,
    status: engine::Status,
    record: Option<engine::RecordMetadata>,
    error: Option<engine::KafkaError>,
    surfaced: Option<engine::command::Surface>,
    identity: Option<(u64, u16)>,
    partitions: Vec<engine::command::PartitionOutcome>,
    delivered: Vec<engine::share::DeliveredRecord>,
});

released_struct!(engine::RecordMetadata { topic: engine::event::Name, partition: u32, offset: Option<u64> });

released_struct!(engine::Scenario {
    name: String,
    kafka: String,
    seed: u64,
    duration: Option<engine::Duration>,
    cluster: engine::scenario::Cluster,
    topics: Vec<engine::scenario::TopicSpec>,
    producers: Vec<engine::scenario::ProducerSpec>,
    consumers: Vec<engine::scenario::ConsumerSpec>,
    share_consumers: Vec<engine::scenario::ShareConsumerSpec>,
    network: engine::scenario::Network,
    choices: BTreeMap<String, String>,
    script: Vec<engine::scenario::Scripted>,
});

released_struct!(engine::Snapshot {
    moment: engine::Moment,
    kafka: engine::event::Name,
    brokers: Vec<engine::snapshot::BrokerSnapshot>,
    topics: Vec<engine::snapshot::TopicSnapshot>,
    producers: Vec<engine::snapshot::ProducerSnapshot>,
    consumers: Vec<engine::snapshot::ConsumerSnapshot>,
    controller: Option<u32>,
    links: Vec<engine::snapshot::LinkSnapshot>,
    broker_defaults: BTreeMap<engine::event::Name, engine::event::Name>,
    in_flight: Vec<Rc<engine::event::MessageView>>,
    transactions: Vec<engine::snapshot::TransactionSnapshot>,
    group_offsets: Vec<engine::snapshot::GroupOffsetsSnapshot>,
    groups: Vec<engine::snapshot::GroupSnapshot>,
    share_consumers: Vec<engine::snapshot::ShareConsumerSnapshot>,
    share_partitions: Vec<engine::snapshot::SharePartitionSnapshot>,
});

released_enum!(engine::Status {
    Pending {},
    Done {},
    Failed {},
});

released_struct!(engine::Time { 0: u64 });

released_enum!(engine::client::configs::ConfigLibrary {
    Java {},
    Librdkafka {},
    Other {},
});

released_struct!(engine::client::configs::ConfigRefusal {
    name: String,
    error: &'static str,
    exception: &'static str,
    message: String,
    cause: Option<Box<(&'static str, String)>>,
    hint: String,
});

released_struct!(engine::client::configs::Definition {
    name: &'static str,
    kind: engine::client::configs::Kind,
    default: &'static str,
    valid: engine::client::configs::Valid,
    summary: &'static str,
    is_modelled: bool,
    alias_of: Option<&'static str>,
});

released_enum!(engine::client::configs::Dialect {
    Java {},
    Librdkafka {},
    Other {},
});

released_struct!(engine::client::configs::Effective {
    configs: BTreeMap<String, String>,
    ignored: Vec<engine::client::configs::Warning>,
});

released_enum!(engine::client::configs::Kind {
    Int {},
    Long {},
    Short {},
    Boolean {},
    String {},
    List {},
    Class {},
    Double {},
    Password {},
});

released_enum!(engine::client::configs::Valid {
    Any {},
    NonEmpty {},
    Range { min: i64, max: Option<i64> },
    Decimal { min: &'static str, max: &'static str },
    OneOf { 0: &'static [&'static str] },
    OneOfIgnoringCase { 0: &'static [&'static str] },
    GzipLevel {},
    ThrottledReplicas {},
    OffsetReset {},
    PartitionerClass {},
});

released_enum!(engine::client::configs::Value {
    Int { 0: i64 },
    Boolean { 0: bool },
    Text { 0: String },
    List { 0: Vec<String> },
});

released_struct!(engine::client::configs::Warning { name: String, value: String, text: String });

released_enum!(engine::command::ElectionKind {
    Preferred {},
    Unclean {},
});

released_struct!(engine::command::PartitionName { topic: String, partition: u32 });

released_struct!(engine::command::PartitionOutcome {
    partition: engine::command::PartitionName,
    error: Option<engine::KafkaError>,
    low_watermark: Option<u64>,
});

released_enum!(engine::command::RawRequest {
    InitProducerId {
        transactional_id: Option<String>,
        timeout_ms: Option<i32>,
        producer_id: Option<u64>,
        epoch: Option<u16>,
        enable_2pc: bool,
        keep_prepared_txn: bool,
    },
    AddPartitionsToTxn {
        transactional_id: String,
        producer_id: u64,
        epoch: u16,
        partition: engine::command::PartitionName,
        api_version: u16,
    },
    EndTxn {
        transactional_id: String,
        producer_id: u64,
        epoch: u16,
        end: engine::transaction::MarkerKind,
        api_version: u16,
    },
    Produce {
        transactional_id: Option<String>,
        partition: engine::command::PartitionName,
        producer_id: u64,
        epoch: u16,
        base_sequence: i32,
        records: u32,
        value_prefix: String,
        api_version: u16,
        acks: i16,
        timestamp_ms: Option<i64>,
    },
    AbortPartition {
        partition: engine::command::PartitionName,
        producer_id: u64,
        epoch: u16,
        coordinator_epoch: u32,
    },
});

released_struct!(engine::command::Reassignment { topic: String, partition: u32, replicas: Vec<u32> });

released_enum!(engine::command::Surface {
    Thrown {},
    Future {},
});

released_struct!(engine::config_view::ConfigEntry {
    name: String,
    value: Option<String>,
    source: engine::config_view::ConfigSource,
    is_sensitive: bool,
    is_read_only: bool,
    synonyms: Vec<engine::config_view::ConfigSynonym>,
});

released_enum!(engine::config_view::ConfigSource {
    DynamicTopicConfig {},
    DynamicGroupConfig {},
    DynamicBrokerConfig {},
    DynamicDefaultBrokerConfig {},
    StaticBrokerConfig {},
    DefaultConfig {},
});

released_struct!(engine::config_view::ConfigSynonym { source: engine::config_view::ConfigSource, name: String, value: Option<String> });

released_enum!(engine::config_view::ConfigsOf {
    Topic { 0: String },
    Broker { 0: u32 },
    Brokers {},
    Group { 0: String },
});

released_struct!(engine::edit_distance::Costs { insert: u32, delete: u32, replace: u32, swap: Option<u32> });

released_struct!(engine::error::ErrorFlags { is_fatal: bool, is_retriable: bool, requires_abort: bool });

released_enum!(engine::event::Api {
    Metadata {},
    Produce {},
    Fetch {},
    CreateTopics {},
    CreatePartitions {},
    DeleteTopics {},
    IncrementalAlterConfigs {},
    DeleteRecords {},
    AlterPartitionReassignments {},
    ElectLeaders {},
    AlterPartition {},
    BrokerRegistration {},
    BrokerHeartbeat {},
    InitProducerId {},
    ListOffsets {},
    FindCoordinator {},
    AddPartitionsToTxn {},
    AddOffsetsToTxn {},
    EndTxn {},
    WriteTxnMarkers {},
    TxnOffsetCommit {},
    JoinGroup {},
    SyncGroup {},
    Heartbeat {},
    LeaveGroup {},
    OffsetCommit {},
    OffsetFetch {},
    ConsumerGroupHeartbeat {},
    DeleteGroups {},
    OffsetDelete {},
    ShareGroupHeartbeat {},
    ShareFetch {},
    ShareAcknowledge {},
    InitializeShareGroupState {},
    ReadShareGroupState {},
    WriteShareGroupState {},
    DeleteShareGroupState {},
    AlterShareGroupOffsets {},
    DeleteShareGroupOffsets {},
});

released_struct!(engine::event::BatchView {
    partition: engine::event::TopicPartition,
    records: Rc<[Rc<engine::event::Record>]>,
    size_bytes: u32,
    codec: engine::event::Codec,
});

released_enum!(engine::event::Codec {
    None {},
    Gzip {},
    Snappy {},
    Lz4 {},
    Zstd {},
});

released_enum!(engine::event::Decision {
    Explicit {},
    Hashed { explanation: Rc<partitioner::Explanation> },
    Keyless { partitions: u32, produced_bytes: u32, threshold_bytes: u32 },
});

released_enum!(engine::event::DeleteReason {
    LogStart {},
    Size {},
    Time {},
    Local {},
    Truncated {},
});

released_enum!(engine::event::LinkState {
    Whole {},
    Cut {},
    Slow { delay: engine::Duration },
});

released_struct!(engine::event::MessageView {
    id: u64,
    api: engine::event::Api,
    version: Option<u16>,
    is_response: bool,
    from: engine::NodeId,
    to: engine::NodeId,
    sent: engine::Moment,
    arrives: engine::Time,
    batches: Vec<engine::event::BatchView>,
    is_notable: bool,
    error: Option<engine::KafkaError>,
    end: Option<engine::transaction::MarkerKind>,
    markers: Vec<engine::event::TopicPartition>,
});

released_struct!(engine::event::Record {
    id: engine::event::RecordId,
    producer: engine::event::Name,
    key: Option<Rc<[u8]>>,
    key_text: Option<engine::event::Name>,
    value: Option<engine::event::Name>,
    value_size: u32,
    timestamp: engine::Time,
    create_time: i64,
    headers: Option<Rc<[(engine::event::Name, engine::event::Name)]>>,
    command: Option<u64>,
    internal: Option<Rc<engine::event::internal::InternalRecord>>,
});

released_struct!(engine::event::RecordId { producer: u32, number: u64 });

released_enum!(engine::event::RefreshReason {
    FirstUse {},
    Age {},
    Error {},
});

released_enum!(engine::event::RollReason {
    Size {},
    Time {},
    OffsetIndex {},
    TimeIndex {},
    Offsets {},
    Retention {},
    Command {},
});

released_struct!(engine::event::TopicPartition { topic: engine::event::Name, partition: u32 });

released_struct!(engine::event::internal::ClassicGroupValue {
    protocol_type: engine::event::Name,
    generation: i32,
    protocol: Option<engine::event::Name>,
    leader: Option<engine::event::Name>,
    members: Vec<engine::event::internal::ClassicMemberValue>,
});

released_struct!(engine::event::internal::ClassicMemberValue {
    member: engine::event::Name,
    instance: Option<engine::event::Name>,
    client: engine::event::Name,
    host: engine::event::Name,
    session_timeout: engine::Duration,
    rebalance_timeout: engine::Duration,
    topics: Vec<engine::event::Name>,
    owned: Vec<engine::event::TopicPartition>,
    assigned: Vec<engine::event::TopicPartition>,
});

released_struct!(engine::event::internal::CurrentValue {
    epoch: i32,
    previous_epoch: i32,
    state: engine::group::MemberState,
    assigned: Vec<(engine::event::TopicPartition, i32)>,
    revoking: Vec<(engine::event::TopicPartition, i32)>,
});

released_struct!(engine::event::internal::EpochValue { epoch: i32, metadata_hash: u64 });

released_enum!(engine::event::internal::GroupRecord {
    Classic {
        group: engine::event::Name,
        value: Option<Rc<engine::event::internal::ClassicGroupValue>>,
    },
    Consumer { group: engine::event::Name, value: Option<engine::event::internal::EpochValue> },
    Member {
        group: engine::event::Name,
        member: engine::event::Name,
        value: Option<Rc<engine::event::internal::MemberValue>>,
    },
    Target { group: engine::event::Name, value: Option<engine::event::internal::TargetValue> },
    TargetMember {
        group: engine::event::Name,
        member: engine::event::Name,
        value: Option<Rc<[engine::event::TopicPartition]>>,
    },
    Current {
        group: engine::event::Name,
        member: engine::event::Name,
        value: Option<Rc<engine::event::internal::CurrentValue>>,
    },
    Regex {
        group: engine::event::Name,
        pattern: engine::event::Name,
        value: Option<Rc<engine::event::internal::RegexValue>>,
    },
    Share { group: engine::event::Name, record: engine::event::internal::ShareGroupRecord },
    OffsetRemoved { group: engine::event::Name, partition: engine::event::TopicPartition },
});

released_enum!(engine::event::internal::InternalRecord {
    State { 0: engine::event::internal::StateRecord },
    Offset { 0: engine::event::internal::OffsetRecord },
    Group { 0: engine::event::internal::GroupRecord },
    Share { 0: engine::event::internal::ShareStateRecord },
});

released_struct!(engine::event::internal::MemberValue {
    instance: Option<engine::event::Name>,
    rack: Option<engine::event::Name>,
    client: engine::event::Name,
    host: engine::event::Name,
    topics: Vec<engine::event::Name>,
    pattern: Option<engine::event::Name>,
    rebalance_timeout: engine::Duration,
    assignor: Option<engine::event::Name>,
    classic: Option<(engine::Duration, Vec<engine::event::Name>)>,
});

released_struct!(engine::event::internal::OffsetRecord {
    group: engine::event::Name,
    partition: engine::event::TopicPartition,
    offset: u64,
});

released_struct!(engine::event::internal::RegexValue { topics: Vec<engine::event::Name>, version: u64, resolved: engine::Time });

released_enum!(engine::event::internal::ShareGroupRecord {
    Epoch { 0: Option<engine::event::internal::EpochValue> },
    Member {
        member: engine::event::Name,
        value: Option<Rc<engine::event::internal::MemberValue>>,
    },
    Target { 0: Option<engine::event::internal::TargetValue> },
    TargetMember { member: engine::event::Name, value: Option<Rc<[engine::event::TopicPartition]>> },
    Current {
        member: engine::event::Name,
        value: Option<Rc<engine::event::internal::CurrentValue>>,
    },
    Initialized { 0: Option<Rc<[engine::event::TopicPartition]>> },
});

released_struct!(engine::event::internal::ShareKey {
    group: engine::event::Name,
    partition: engine::event::TopicPartition
});

released_struct!(engine::event::internal::ShareState {
    snapshot_epoch: u32,
    update_count: u64,
    state_epoch: i32,
    leader_epoch: u32,
    start_offset: Option<u64>,
    delivery_complete_count: u64,
    batches: Vec<engine::event::internal::StateBatch>,
});

released_enum!(engine::event::internal::ShareStateRecord {
    Snapshot {
        key: engine::event::internal::ShareKey,
        value: Option<Rc<engine::event::internal::ShareState>>,
    },
    Update {
        key: engine::event::internal::ShareKey,
        value: Rc<engine::event::internal::ShareState>,
    },
});

released_struct!(engine::event::internal::StateBatch {
    first_offset: u64,
    last_offset: u64,
    state: engine::share::RecordState,
    delivery_count: u16,
});

released_struct!(engine::event::internal::StateRecord {
    state: engine::transaction::TransactionState,
    producer_id: u64,
    previous_producer_id: Option<u64>,
    next_producer_id: Option<u64>,
    epoch: u16,
    timeout: engine::Duration,
    partitions: Rc<[engine::event::TopicPartition]>,
    updated: engine::Time,
    started: Option<engine::Time>,
    value_version: u16,
    client_transaction_version: u16,
});

released_struct!(engine::event::internal::TargetValue { epoch: i32, computed: Option<engine::Time> });

released_enum!(engine::group::Callback {
    Revoked {},
    Lost {},
    Assigned {},
});

released_enum!(engine::group::ClientMemberState {
    Unsubscribed {},
    Joining {},
    PreparingRebalance {},
    CompletingRebalance {},
    Reconciling {},
    Acknowledging {},
    Stable {},
    Fenced {},
    PrepareLeaving {},
    Leaving {},
    Stale {},
    Fatal {},
});

released_enum!(engine::group::CommitKind {
    Sync {},
    Async {},
    Auto {},
    InRevoked {},
    InLost {},
});

released_enum!(engine::group::GroupEvent {
    GroupsLoaded { broker: u32, partition: u32, groups: u32 },
    GroupStateChanged {
        broker: u32,
        group: engine::event::Name,
        group_type: engine::group::GroupType,
        before: Option<engine::group::GroupState>,
        state: engine::group::GroupState,
        epoch: i32,
    },
    MemberJoined {
        broker: u32,
        group: engine::event::Name,
        member: engine::event::Name,
        client: engine::event::Name,
        instance: Option<engine::event::Name>,
    },
    MemberRemoved {
        broker: u32,
        group: engine::event::Name,
        member: engine::event::Name,
        reason: engine::group::RemovalReason,
    },
    GenerationStarted {
        broker: u32,
        group: engine::event::Name,
        generation: i32,
        protocol: engine::event::Name,
        leader: engine::event::Name,
        members: Vec<engine::event::Name>,
    },
    AssignmentMade {
        broker: u32,
        group: engine::event::Name,
        epoch: i32,
        assignor: engine::event::Name,
        assignment: Vec<(engine::event::Name, Vec<engine::event::TopicPartition>)>,
        topics: Vec<engine::event::Name>,
    },
    MemberReconciled {
        broker: u32,
        group: engine::event::Name,
        member: engine::event::Name,
        epoch: i32,
        state: engine::group::MemberState,
        assigned: Vec<engine::event::TopicPartition>,
    },
    OffsetsCommitted {
        broker: u32,
        group: engine::event::Name,
        offsets: Vec<(engine::event::TopicPartition, u64)>,
    },
    OffsetsRemoved {
        broker: u32,
        group: engine::event::Name,
        partitions: Vec<engine::event::TopicPartition>,
    },
    ClientMemberStateChanged {
        consumer: engine::event::Name,
        before: engine::group::ClientMemberState,
        state: engine::group::ClientMemberState,
    },
    MemberIdAssigned { consumer: engine::event::Name, member: engine::event::Name },
    JoinAnswered {
        consumer: engine::event::Name,
        generation: i32,
        protocol: engine::event::Name,
        is_leader: bool,
        members: u32,
        error: Option<Box<engine::KafkaError>>,
    },
    CallbackStarted {
        consumer: engine::event::Name,
        callback: engine::group::Callback,
        partitions: Vec<engine::event::TopicPartition>,
        generation: i32,
        owned: Vec<engine::event::TopicPartition>,
        is_librdkafka: bool,
    },
    CallbackReturned {
        consumer: engine::event::Name,
        callback: engine::group::Callback,
        is_librdkafka: bool,
    },
    AssignmentChanged { consumer: engine::event::Name, owned: Vec<engine::event::TopicPartition> },
    PollFailed {
        consumer: engine::event::Name,
        error: Box<engine::KafkaError>,
        is_librdkafka: bool,
    },
    CommitReturned {
        consumer: engine::event::Name,
        how: engine::group::CommitKind,
        offsets: Vec<(engine::event::TopicPartition, u64)>,
        error: Option<Box<engine::KafkaError>>,
        is_librdkafka: bool,
    },
    RecordsReadAgain {
        consumer: engine::event::Name,
        partition: engine::event::TopicPartition,
        first_offset: u64,
        count: u64,
    },
    ConsumerClosed { consumer: engine::event::Name },
});

released_enum!(engine::group::GroupState {
    Empty {},
    PreparingRebalance {},
    CompletingRebalance {},
    Assigning {},
    Reconciling {},
    Stable {},
    Dead {},
});

released_enum!(engine::group::GroupType {
    Classic {},
    Consumer {},
    Share {},
});

released_enum!(engine::group::MemberState {
    Stable {},
    UnrevokedPartitions {},
    UnreleasedPartitions {},
});

released_enum!(engine::group::RemovalReason {
    Left {},
    SessionExpired {},
    RebalanceTimeout {},
    RevocationTimeout {},
    NeverSynced {},
    Replaced {},
    ByAdmin {},
});

released_struct!(engine::log_view::BatchInSegment {
    base_offset: u64,
    last_offset: u64,
    count: u32,
    position: u64,
    size_bytes: u32,
    codec: engine::event::Codec,
    leader_epoch: u32,
    producer: Option<(u64, u16, i32)>,
    last_sequence: i32,
    base_timestamp: i64,
    max_timestamp: i64,
    is_log_append_time: bool,
    is_transactional: bool,
    control: Option<(engine::transaction::MarkerKind, u32)>,
    delete_horizon: Option<i64>,
    records: Vec<(u64, Rc<engine::event::Record>)>,
});

released_struct!(engine::log_view::LogView {
    topic: engine::event::Name,
    partition: u32,
    broker: u32,
    log_start_offset: u64,
    local_log_start_offset: u64,
    high_watermark: u64,
    log_end_offset: u64,
    clean_until: u64,
    dirty_bytes: (u64, u64),
    segments: Vec<engine::log_view::SegmentView>,
    remote_segments: Vec<(u64, u64)>,
    epochs: Vec<(u32, u64)>,
    producers: Vec<engine::log_view::ProducerStateView>,
    snapshots: Vec<(u64, Vec<engine::log_view::ProducerStateView>)>,
    files: Vec<(String, u64)>,
});

released_struct!(engine::log_view::Lookup {
    offset: u64,
    segment: u64,
    entry: (u32, u32),
    batches_scanned: u32,
    position: u64,
    batch_base_offset: u64,
});

released_struct!(engine::log_view::ProducerStateView {
    producer_id: u64,
    producer_epoch: u16,
    last_sequence: i32,
    first_sequence: i32,
    last_offset: i64,
    offset_delta: u32,
    last_timestamp: i64,
    coordinator_epoch: Option<u32>,
    transaction_start: Option<u64>,
});

released_struct!(engine::log_view::SegmentView {
    base_offset: u64,
    size_bytes: u64,
    first_batch_base_offset: Option<u64>,
    last_offset: Option<u64>,
    batch_count: u64,
    record_count: u64,
    largest_timestamp: Option<i64>,
    is_active: bool,
    offset_index: Vec<(u32, u32)>,
    time_index: Vec<(i64, u32)>,
    aborted: Vec<engine::snapshot::AbortedTransaction>,
});

released_struct!(engine::log_view::TimestampLookup {
    timestamp: i64,
    segment: u64,
    time_entry: Option<(i64, u32)>,
    entry: (u32, u32),
    batches_scanned: u32,
    position: u64,
    found: (i64, u64),
});

released_struct!(engine::placement::UsableBroker { id: u32, rack: Option<String>, is_fenced: bool });

released_enum!(engine::quota::EntityType {
    User {},
    Client {},
    Ip {},
});

released_struct!(engine::quota::Quotas { entity: engine::quota::Entity, values: Vec<(String, String)> });

released_enum!(engine::rng::PartitionerSource {
    Seeded { 0: engine::rng::Stream },
    Counting { 0: u32 },
});

released_struct!(engine::scenario::Acknowledging {
    release_every: Option<u32>,
    reject_every: Option<u32>,
    renew_after: Option<engine::Duration>,
    commit_every: Option<u32>,
});

released_struct!(engine::scenario::BrokerSpec {
    id: u32,
    rack: Option<String>,
    produce_time: Option<engine::Duration>,
    bandwidth: Option<engine::size::Bytes>,
    configs: BTreeMap<String, String>,
});

released_enum!(engine::scenario::Brokers {
    Count { 0: u32 },
    List { 0: Vec<engine::scenario::BrokerSpec> },
});

released_struct!(engine::scenario::Cluster {
    brokers: engine::scenario::Brokers,
    placement: Option<u64>,
    configs: BTreeMap<String, String>,
    features: BTreeMap<String, u16>,
    controller_failover: Option<engine::Duration>,
    batch_time: Option<engine::Duration>,
    coordinators: BTreeMap<String, u32>,
    first_producer_id: Option<u64>,
});

released_struct!(engine::scenario::ConsumerSpec {
    name: String,
    client: Option<String>,
    assign: Vec<String>,
    subscribe: Vec<String>,
    pattern: Option<String>,
    re2j: Option<String>,
    behind: Option<u64>,
    configs: BTreeMap<String, String>,
    member_id: Option<String>,
    processing: Option<engine::Duration>,
    copy_to: Option<engine::scenario::CopyTo>,
    start: Option<engine::Duration>,
    established: bool,
    listener: engine::scenario::Listener,
    keep_on_error: Option<u32>,
    only: Vec<String>,
});

released_struct!(engine::scenario::CopyTo { producer: String, topic: String });

released_struct!(engine::scenario::KeyPattern { prefix: String, first: u64, count: u64 });

released_struct!(engine::scenario::Listener {
    commit_in_revoked: bool,
    commit_in_lost: bool,
    commits_unread: bool,
    has_no_lost: bool,
    reload: Option<engine::Duration>,
});

released_struct!(engine::scenario::Network { delay: engine::Duration });

released_struct!(engine::scenario::Preload {
    partition: u32,
    keys: Vec<String>,
    values: Vec<String>,
    tombstones: Vec<u64>,
    records: Option<u64>,
    batch_records: Option<u32>,
    batch_size: Option<engine::size::Bytes>,
    segments: Vec<u64>,
    every: Option<engine::Duration>,
});

released_struct!(engine::scenario::ProducerSpec {
    name: String,
    client: String,
    configs: BTreeMap<String, String>,
    workload: Option<engine::scenario::Workload>,
    metadata_age: Option<engine::Duration>,
    random_start: Option<u32>,
    only: Vec<String>,
});

released_struct!(engine::scenario::Scripted { at: engine::Duration, command: engine::Command, only: Vec<String> });

released_struct!(engine::scenario::ShareConsumerSpec {
    name: String,
    subscribe: Vec<String>,
    configs: BTreeMap<String, String>,
    member_id: Option<String>,
    processing: Option<engine::Duration>,
    acknowledge: engine::scenario::Acknowledging,
    is_manual: bool,
    start: Option<engine::Duration>,
    only: Vec<String>,
});

released_struct!(engine::scenario::TopicSpec {
    name: String,
    partitions: Option<u32>,
    replication_factor: Option<u32>,
    assignment: Option<Vec<Vec<u32>>>,
    topic_id: Option<String>,
    configs: BTreeMap<String, String>,
    preloads: Vec<engine::scenario::Preload>,
    only: Vec<String>,
});

released_enum!(engine::scenario::WhenFull {
    Drop {},
    Retry {},
    Spill {},
});

released_struct!(engine::scenario::Workload {
    topic: String,
    keys: Vec<String>,
    key_pattern: Option<engine::scenario::KeyPattern>,
    key_encoding: Option<String>,
    values: Vec<String>,
    value: Option<String>,
    value_size: Option<u32>,
    compressed_percent: Option<u32>,
    partition: Option<i32>,
    partitions: Option<u32>,
    every: Option<engine::Duration>,
    rate: Option<u32>,
    burst: Option<u32>,
    start: Option<engine::Duration>,
    count: Option<u64>,
    skew_percent: Option<u32>,
    records_per_transaction: Option<u32>,
    init_on_fence: bool,
    when_full: engine::scenario::WhenFull,
});

released_enum!(engine::share::AcknowledgeType {
    Accept {},
    Release {},
    Reject {},
    Renew {},
});

released_struct!(engine::share::AcknowledgementResult {
    partition: engine::event::TopicPartition,
    offsets: Vec<u64>,
    error: Option<engine::KafkaError>,
});

released_enum!(engine::share::ArchiveReason {
    Rejected {},
    DeliveryLimit {},
    LogStartMoved {},
    NotForReaders {},
});

released_struct!(engine::share::DeliveredRecord {
    partition: engine::event::TopicPartition,
    offset: u64,
    delivery_count: u16,
    record: Option<Rc<engine::event::Record>>,
});

released_struct!(engine::share::RecordRange {
    broker: u32,
    group: engine::event::Name,
    partition: engine::event::TopicPartition,
    first_offset: u64,
    last_offset: u64,
});

released_enum!(engine::share::RecordState {
    Available {},
    Acquired {},
    Acknowledged {},
    Archived {},
});

released_enum!(engine::share::ShareEvent {
    ShareCoordinatorLoaded { broker: u32, partition: u32, share_partitions: u32 },
    SharePartitionsInitialized {
        broker: u32,
        group: engine::event::Name,
        partitions: Vec<engine::event::TopicPartition>,
    },
    SharePartitionOpened {
        broker: u32,
        group: engine::event::Name,
        partition: engine::event::TopicPartition,
        start_offset: u64,
        in_flight: u32,
    },
    RecordsAcquired {
        range: engine::share::RecordRange,
        member: engine::event::Name,
        delivery_count: u16,
        locked_until: engine::Time,
    },
    RecordsAcknowledged {
        range: engine::share::RecordRange,
        member: engine::event::Name,
        acknowledgement: engine::share::AcknowledgeType,
    },
    LocksExpired { range: engine::share::RecordRange, member: engine::event::Name },
    LocksReleased { range: engine::share::RecordRange, member: engine::event::Name },
    RecordsArchived { range: engine::share::RecordRange, reason: engine::share::ArchiveReason },
    ShareStateWritten {
        broker: u32,
        group: engine::event::Name,
        partition: engine::event::TopicPartition,
        start_offset: u64,
        delivery_complete_count: u64,
    },
    ShareStartOffsetMoved {
        broker: u32,
        group: engine::event::Name,
        partition: engine::event::TopicPartition,
        before: u64,
        start_offset: u64,
    },
    RecordsPolled { consumer: engine::event::Name, records: Vec<engine::share::DeliveredRecord> },
    RecordWorkStarted {
        consumer: engine::event::Name,
        partition: engine::event::TopicPartition,
        offset: u64,
        until: engine::Time,
    },
    AcknowledgementChosen {
        consumer: engine::event::Name,
        partition: engine::event::TopicPartition,
        offset: u64,
        acknowledgement: engine::share::AcknowledgeType,
    },
    AcknowledgementsReturned {
        consumer: engine::event::Name,
        results: Vec<engine::share::AcknowledgementResult>,
    },
});

released_struct!(engine::simulation::NextEntry { time: engine::Time, message: Option<Rc<engine::event::MessageView>> });

released_struct!(engine::size::Bytes { 0: u64 });

released_struct!(engine::snapshot::AbortedTransaction {
    producer_id: u64,
    first_offset: u64,
    last_offset: u64,
    last_stable_offset: u64
});

released_struct!(engine::snapshot::BatchSnapshot {
    topic: engine::event::Name,
    partition: u32,
    record_count: u32,
    size_bytes: u32,
    is_in_flight: bool,
});

released_struct!(engine::snapshot::BrokerSnapshot {
    id: u32,
    rack: Option<engine::event::Name>,
    is_controller: bool,
    leader_count: u32,
    queue_size: u32,
    state: engine::snapshot::BrokerState,
    is_fenced: bool,
    fetches_held: bool,
    static_configs: BTreeMap<engine::event::Name, engine::event::Name>,
    configs: BTreeMap<engine::event::Name, engine::event::Name>,
    produce_time: engine::Duration,
    broker_epoch: u64,
});

released_enum!(engine::snapshot::BrokerState {
    Running {},
    ShuttingDown {},
    Paused {},
    Stopped {},
});

released_struct!(engine::snapshot::BufferSnapshot {
    total_bytes: u64,
    available_bytes: u64,
    buffer_bytes: u32,
    messages: Option<(u64, u64)>,
    batches: Vec<(engine::event::TopicPartition, u32)>,
});

released_struct!(engine::snapshot::CallSnapshot {
    call: engine::transaction::Call,
    reason: engine::transaction::WaitReason,
    since: engine::Time,
    deadline: Option<engine::Time>,
});

released_enum!(engine::snapshot::ClientProcess {
    Running {},
    Frozen {},
    Crashed {},
});

released_struct!(engine::snapshot::ConsumerSnapshot {
    name: engine::event::Name,
    rack: Option<engine::event::Name>,
    is_paused: bool,
    process: engine::snapshot::ClientProcess,
    error: Option<engine::KafkaError>,
    read_bytes: (u64, u64),
    positions: Vec<engine::snapshot::PositionSnapshot>,
    read_count: u64,
    is_read_committed: bool,
    skipped_count: u64,
    recent: Vec<engine::snapshot::ReadRecord>,
    membership: Option<engine::snapshot::MembershipSnapshot>,
});

released_enum!(engine::snapshot::Fate {
    Open {},
    Committed {},
    Aborted {},
});

released_struct!(engine::snapshot::GroupMemberSnapshot {
    member: engine::event::Name,
    instance: Option<engine::event::Name>,
    client: engine::event::Name,
    host: engine::event::Name,
    rack: Option<engine::event::Name>,
    is_classic: bool,
    epoch: i32,
    state: engine::group::MemberState,
    topics: Vec<engine::event::Name>,
    pattern: Option<engine::event::Name>,
    assigned: Vec<engine::event::TopicPartition>,
    target: Vec<engine::event::TopicPartition>,
    revoking: Vec<engine::event::TopicPartition>,
    is_joining: bool,
    session_ends: Option<engine::Time>,
});

released_struct!(engine::snapshot::GroupOffsetsSnapshot {
    group: engine::event::Name,
    coordinator: Option<u32>,
    partition: u32,
    committed: Vec<(engine::event::TopicPartition, u64)>,
    pending: Vec<(u64, engine::event::TopicPartition, u64)>,
});

released_struct!(engine::snapshot::GroupSnapshot {
    group: engine::event::Name,
    partition: u32,
    coordinator: Option<u32>,
    group_type: engine::group::GroupType,
    state: engine::group::GroupState,
    epoch: i32,
    assignment_epoch: i32,
    assignor: engine::event::Name,
    protocol_type: engine::event::Name,
    leader: Option<engine::event::Name>,
    members: Vec<engine::snapshot::GroupMemberSnapshot>,
    due: Option<engine::Time>,
});

released_struct!(engine::snapshot::HeldRecord {
    partition: engine::event::TopicPartition,
    offset: u64,
    delivery_count: u16,
    acknowledgement: Option<engine::share::AcknowledgeType>,
});

released_struct!(engine::snapshot::InFlightRecord {
    offset: u64,
    state: engine::share::RecordState,
    delivery_count: u16,
    member: Option<engine::event::Name>,
    locked_until: Option<engine::Time>,
});

released_struct!(engine::snapshot::LastRecord {
    record: Rc<engine::event::Record>,
    topic: engine::event::Name,
    partition: u32,
    decision: engine::event::Decision,
});

released_struct!(engine::snapshot::LinkSnapshot {
    from: engine::NodeId,
    to: engine::NodeId,
    link: engine::event::LinkState
});

released_struct!(engine::snapshot::LogRecord {
    offset: u64,
    appended: engine::Moment,
    leader_epoch: u32,
    origin: Option<engine::snapshot::RecordOrigin>,
    record: Rc<engine::event::Record>,
});

released_struct!(engine::snapshot::MembershipSnapshot {
    group: engine::event::Name,
    is_librdkafka: bool,
    protocol: engine::group::GroupType,
    member: engine::event::Name,
    instance: Option<engine::event::Name>,
    state: engine::group::ClientMemberState,
    generation: i32,
    owned: Vec<engine::event::TopicPartition>,
    paused: Vec<engine::event::TopicPartition>,
    held: Vec<engine::event::TopicPartition>,
    topics: Vec<engine::event::Name>,
    callback: Option<(engine::group::Callback, Vec<engine::event::TopicPartition>)>,
    buffered_count: u64,
    busy_until: Option<engine::Time>,
    heartbeat_due: Option<engine::Time>,
    committed: Vec<(engine::event::TopicPartition, u64)>,
    repeated_count: u64,
    is_closed: bool,
});

released_struct!(engine::snapshot::PartitionSnapshot {
    partition: u32,
    leader: Option<u32>,
    leader_epoch: u32,
    replicas: Vec<u32>,
    isr: Vec<u32>,
    log_start_offset: u64,
    high_watermark: u64,
    last_stable_offset: u64,
    log_end_offset: u64,
    size_bytes: u64,
    record_count: u64,
    records: Vec<engine::snapshot::LogRecord>,
    partition_epoch: u32,
    elr: Vec<u32>,
    last_known_elr: Vec<u32>,
    adding: Vec<u32>,
    removing: Vec<u32>,
    is_recovering: bool,
    min_isr: u32,
    logs: Vec<engine::snapshot::ReplicaSnapshot>,
    producers: Vec<engine::snapshot::ProducerStateSnapshot>,
    aborted: Vec<engine::snapshot::AbortedTransaction>,
});

released_struct!(engine::snapshot::PositionSnapshot {
    topic: engine::event::Name,
    partition: u32,
    position: u64,
    read_from: Option<u32>,
});

released_struct!(engine::snapshot::ProducerSnapshot {
    name: engine::event::Name,
    client: engine::event::Name,
    state: engine::snapshot::ProducerState,
    producer_id: Option<u64>,
    producer_epoch: Option<u16>,
    configs: BTreeMap<engine::event::Name, engine::event::Name>,
    metadata: BTreeMap<engine::event::Name, u32>,
    metadata_refreshed: Option<engine::Time>,
    metadata_due: Option<engine::Time>,
    last: Option<engine::snapshot::LastRecord>,
    batches: Vec<engine::snapshot::BatchSnapshot>,
    sticky: Vec<engine::snapshot::StickySnapshot>,
    sent_count: u64,
    acknowledged_count: u64,
    failed_count: u64,
    waiting_count: u64,
    transactional_id: Option<engine::event::Name>,
    client_state: Option<engine::transaction::ClientState>,
    client_error: Option<engine::KafkaError>,
    transaction_partitions: Vec<engine::event::TopicPartition>,
    process: engine::snapshot::ClientProcess,
    calls: Vec<engine::snapshot::CallSnapshot>,
    buffer: engine::snapshot::BufferSnapshot,
    metrics: BTreeMap<&'static str, i64>,
});

released_enum!(engine::snapshot::ProducerState {
    Ready {},
    Closing {},
    Closed {},
});

released_struct!(engine::snapshot::ProducerStateSnapshot {
    producer_id: u64,
    epoch: u16,
    last_sequence: Option<i32>,
    last_timestamp: i64,
    coordinator_epoch: Option<u32>,
    transaction_start: Option<u64>,
});

released_struct!(engine::snapshot::ReadRecord {
    topic: engine::event::Name,
    partition: u32,
    offset: u64,
    read: engine::Moment,
    record: Rc<engine::event::Record>,
});

released_struct!(engine::snapshot::RecordOrigin {
    producer_id: u64,
    epoch: u16,
    sequence: Option<i32>,
    batch: (u64, u64),
    is_transactional: bool,
    marker: Option<engine::transaction::MarkerKind>,
    coordinator_epoch: Option<u32>,
    fate: Option<engine::snapshot::Fate>,
});

released_struct!(engine::snapshot::ReplicaSnapshot {
    broker: u32,
    is_leader: bool,
    is_in_sync: bool,
    log_start_offset: u64,
    local_log_start_offset: u64,
    high_watermark: u64,
    checkpointed_high_watermark: u64,
    log_end_offset: u64,
    size_bytes: u64,
    segment_count: u32,
    active_base_offset: u64,
    clean_until: u64,
    records: Vec<engine::snapshot::LogRecord>,
    epochs: Vec<(u32, u64)>,
});

released_struct!(engine::snapshot::ShareConsumerSnapshot {
    name: engine::event::Name,
    group: engine::event::Name,
    member: engine::event::Name,
    state: engine::group::ClientMemberState,
    epoch: i32,
    process: engine::snapshot::ClientProcess,
    is_explicit: bool,
    is_manual: bool,
    is_paused: bool,
    is_closed: bool,
    error: Option<engine::KafkaError>,
    topics: Vec<engine::event::Name>,
    assigned: Vec<engine::event::TopicPartition>,
    held: Vec<engine::snapshot::HeldRecord>,
    working_on: Option<engine::snapshot::WorkSnapshot>,
    read_count: u64,
    acknowledged_counts: [u64; 3],
    recent: Vec<engine::snapshot::ReadRecord>,
    heartbeat_due: Option<engine::Time>,
});

released_struct!(engine::snapshot::SharePartitionSnapshot {
    group: engine::event::Name,
    partition: engine::event::TopicPartition,
    leader: Option<u32>,
    state_partition: u32,
    coordinator: Option<u32>,
    start_offset: Option<u64>,
    end_offset: Option<u64>,
    in_flight: Vec<engine::snapshot::InFlightRecord>,
    persisted: Option<engine::snapshot::ShareStateSnapshot>,
});

released_struct!(engine::snapshot::ShareStateSnapshot {
    start_offset: u64,
    leader_epoch: u32,
    delivery_complete_count: u64,
    lag: Option<u64>,
});

released_struct!(engine::snapshot::StickySnapshot {
    topic: engine::event::Name,
    partition: Option<u32>,
    produced_bytes: u32,
    threshold_bytes: u32,
});

released_struct!(engine::snapshot::TopicSnapshot {
    name: engine::event::Name,
    topic_id: engine::event::Name,
    replication_factor: u32,
    configs: BTreeMap<engine::event::Name, engine::event::Name>,
    partitions: Vec<engine::snapshot::PartitionSnapshot>,
    is_internal: bool,
});

released_struct!(engine::snapshot::TransactionLogSnapshot {
    offset: u64,
    state: Option<engine::transaction::TransactionState>,
    producer_id: u64,
    previous_producer_id: Option<u64>,
    next_producer_id: Option<u64>,
    epoch: Option<u16>,
    partitions: Rc<[engine::event::TopicPartition]>,
    timeout: engine::Duration,
    started: Option<engine::Time>,
    value_version: u16,
    client_transaction_version: u16,
});

released_struct!(engine::snapshot::TransactionSnapshot {
    transactional_id: engine::event::Name,
    partition: u32,
    coordinator: Option<u32>,
    state: engine::transaction::TransactionState,
    pending_state: Option<engine::transaction::TransactionState>,
    producer_id: u64,
    epoch: Option<u16>,
    last_epoch: Option<u16>,
    timeout: engine::Duration,
    started: Option<engine::Time>,
    partitions: Vec<engine::event::TopicPartition>,
    log: Vec<engine::snapshot::TransactionLogSnapshot>,
});

released_struct!(engine::snapshot::WorkSnapshot {
    partition: engine::event::TopicPartition,
    offset: u64,
    since: engine::Time,
    until: engine::Time,
});

released_struct!(engine::standstill::OwnershipSpan {
    partition: engine::event::TopicPartition,
    owner: Option<engine::event::Name>,
    from: engine::Time,
    to: Option<engine::Time>,
});

released_struct!(engine::standstill::Stood {
    now: u32,
    partition_time: engine::Duration,
    since_change: engine::Duration,
    stopped: u32,
    moved: u32,
    moved_partitions: Vec<engine::event::TopicPartition>,
    given: u32,
});

released_struct!(engine::timeline::BranchInfo {
    id: u64,
    forked: engine::Moment,
    end: engine::Moment,
    command_count: u64
});

released_struct!(engine::timeline::Mark { moment: engine::Moment, kind: engine::timeline::MarkKind });

released_enum!(engine::timeline::MarkKind {
    Command {},
    Topology {},
    Metadata {},
    Switch {},
    Transaction {},
    Group {},
    Error {},
});

released_struct!(engine::timeline::TimedCommand { moment: engine::Moment, command: Rc<engine::Command> });

released_enum!(engine::transaction::Call {
    Send {},
    PartitionsFor {},
    Flush {},
    Close {},
    InitTransactions {},
    BeginTransaction {},
    CommitTransaction {},
    AbortTransaction {},
    SendOffsetsToTransaction {},
});

released_enum!(engine::transaction::ClientState {
    Uninitialized {},
    Initializing {},
    Ready {},
    InTransaction {},
    PreparedTransaction {},
    CommittingTransaction {},
    AbortingTransaction {},
    AbortableError {},
    FatalError {},
});

released_enum!(engine::transaction::MarkerKind {
    Commit {},
    Abort {},
});

released_enum!(engine::transaction::TransactionEvent {
    ProducerIdAssigned { producer: engine::event::Name, producer_id: u64, epoch: u16 },
    ProducerEpochRaised { producer: engine::event::Name, producer_id: u64, epoch: u16 },
    ClientStateChanged {
        producer: engine::event::Name,
        before: engine::transaction::ClientState,
        state: engine::transaction::ClientState,
        error: Option<Box<engine::KafkaError>>,
    },
    CallBlocked {
        producer: engine::event::Name,
        call: engine::transaction::Call,
        reason: engine::transaction::WaitReason,
        deadline: Option<engine::Time>,
    },
    CallReturned {
        producer: engine::event::Name,
        call: engine::transaction::Call,
        waited: engine::Duration,
        error: Option<Box<engine::KafkaError>>,
    },
    ClientCrashed { client: engine::NodeId },
    ClientFrozen { client: engine::NodeId },
    ClientThawed { client: engine::NodeId },
    CoordinatorLoaded { broker: u32, partition: u32, transactional_ids: u32 },
    TransactionStateLogged {
        broker: u32,
        transactional_id: engine::event::Name,
        state: engine::transaction::TransactionState,
        producer_id: u64,
        epoch: u16,
        partitions: Vec<engine::event::TopicPartition>,
        offset: u64,
    },
    TransactionStateChanged {
        broker: u32,
        transactional_id: engine::event::Name,
        before: engine::transaction::TransactionState,
        state: engine::transaction::TransactionState,
        producer_id: u64,
        epoch: u16,
        partitions: Vec<engine::event::TopicPartition>,
    },
    TransactionTimedOut {
        broker: u32,
        transactional_id: engine::event::Name,
        open_for: engine::Duration,
        limit: engine::Duration,
    },
    ProducerFenced {
        broker: u32,
        transactional_id: Option<engine::event::Name>,
        producer_id: u64,
        epoch: u16,
        current: u16,
    },
    MarkerAppended {
        broker: u32,
        partition: engine::event::TopicPartition,
        marker: engine::transaction::MarkerKind,
        producer_id: u64,
        epoch: u16,
        coordinator_epoch: u32,
        offset: u64,
    },
    MarkerSkipped { broker: u32, partition: engine::event::TopicPartition },
    LastStableOffsetAdvanced { partition: engine::event::TopicPartition, last_stable_offset: u64 },
    TransactionalIdExpired { broker: u32, transactional_id: engine::event::Name },
});

released_enum!(engine::transaction::TransactionState {
    Empty {},
    Ongoing {},
    PrepareCommit {},
    PrepareAbort {},
    CompleteCommit {},
    CompleteAbort {},
    Dead {},
    PrepareEpochFence {},
});

released_enum!(engine::transaction::WaitReason {
    Metadata {},
    Buffer {},
    Coordinator {},
    Batches {},
});
