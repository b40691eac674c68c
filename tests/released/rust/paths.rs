//! Every public path of commit 136f00f. Never edit this to make it compile.

#![expect(unused_imports, reason = "importing them is the test")]

mod assignor {
    use ::assignor::{Assignment, AssignorError, InputProblem, TopicPartition, Uuid};
}

mod assignor_client {
    use ::assignor::client::{Assignor, Group, Library, Member, NO_GENERATION, Topic};
}

mod assignor_java {
    use ::assignor::java::{compare_strings, hash_map_order, partition_map_order, string_hash};
}

mod assignor_server {
    use ::assignor::server::{Assignor, Group, Member, Topic};
}

mod assignor_share {
    use ::assignor::share::{SIMPLE, assign};
}

mod engine {
    use ::engine::{
        Command, Duration, Event, EventKind, InputError, KafkaError, MessageDetails, Moment, NodeId, Observer, Outcome,
        RecordMetadata, Scenario, Simulation, Snapshot, Status, Time, Timeline,
    };
}

mod engine_client_configs {
    use ::engine::client::configs::{
        ConfigLibrary, ConfigRefusal, ConsumerValues, Definition, Dialect, Effective, Kind, Valid, Value, Warning,
        broker_definitions, canonical_name, check_dynamic, check_group, check_share_consumer, check_together,
        check_topic_change, check_topic_together, consumer_definition, consumer_definitions, definition, definitions,
        dynamic_only_definitions, group_definitions, is_dynamic, iso_duration, librdkafka_consumer_definitions,
        printed, topic_definitions, unknown_consumer_configs, validate, validate_broker, validate_consumer,
        validate_topic,
    };
}

mod engine_client_librdkafka {
    use ::engine::client::librdkafka::error_code;
}

mod engine_command {
    use ::engine::command::{
        Command, ElectionKind, Outcome, PartitionName, PartitionOutcome, RawRequest, Reassignment, RecordMetadata,
        SCRIPT_FROM, Status, Surface,
    };
}

mod engine_config_view {
    use ::engine::config_view::{ConfigEntry, ConfigSource, ConfigSynonym, ConfigsOf};
}

mod engine_edit_distance {
    use ::engine::edit_distance::{Costs, LEVENSHTEIN};
}

mod engine_error {
    use ::engine::error::{ErrorFlags, InputError, KafkaError};
}

mod engine_error_rejected_records {
    use ::engine::error::rejected_records::{START, message};
}

mod engine_error_reworded {
    use ::engine::error::reworded::{REWORDED, restore};
}

mod engine_event {
    use ::engine::event::{
        Api, BatchView, Codec, Decision, DeleteReason, Event, EventKind, LinkState, MessageView, Moment, Name, NodeId,
        Record, RecordId, RefreshReason, RollReason, TopicPartition,
    };
}

mod engine_event_internal {
    use ::engine::event::internal::{
        ClassicGroupValue, ClassicMemberValue, CurrentValue, EpochValue, GroupRecord, InternalRecord, MemberValue,
        OffsetRecord, RecordState, RegexValue, ShareGroupRecord, ShareKey, ShareState, ShareStateRecord, StateBatch,
        StateRecord, TargetValue,
    };
}

mod engine_group {
    use ::engine::group::{
        Callback, ClientMemberState, CommitKind, GroupEvent, GroupState, GroupType, MemberState, RemovalReason,
        poll_failed_in,
    };
}

mod engine_internal_partition {
    use ::engine::internal_partition::{coordinator_of, hash_of, partition_for};
}

mod engine_limits {
    use ::engine::limits::{
        BRANCHES_MAX, BROKERS_MAX, BURST_MAX, CHAIN_MAX, CHECKPOINT_BYTES_MAX, CHECKPOINT_ENTRIES, COMMANDS_MAX,
        CONSUMERS_MAX, ELECTIONS_MAX, ENTRIES_AT_ONCE_MAX, FOLLOWER_RECORDS_MAX, IGNORED_CONFIGS_MAX,
        JOINS_AT_ONCE_MAX, KEY_BYTES_MAX, KEYS_MAX, KEYS_REMEMBERED_MAX, MARKS_MAX, PARTITIONS_MAX, PLAYER_BYTES_MAX,
        PRELOAD_BATCHES_MAX, PRELOAD_BATCHES_TOTAL_MAX, PRELOAD_RECORDS_MAX, PRODUCERS_MAX, QUEUE_MAX, QUOTAS_MAX,
        RATE_MAX, RECORDS_PER_SECOND_MAX, REPLICAS_MAX, RUN_BYTES_MAX, SILENT_ENTRIES_MAX, SNAPSHOT_RECORDS_MAX,
        STATE_RECORDS_MIN, TIME_MAX, TOPICS_MAX, TRACE_BYTES_MAX, TRACE_EVENTS_MAX, VALUE_TEXT_BYTES_MAX,
    };
}

mod engine_log_view {
    use ::engine::log_view::{BatchInSegment, LogView, Lookup, ProducerStateView, SegmentView, TimestampLookup};
}

mod engine_order {
    use ::engine::order::{Order, map, set};
}

mod engine_pipeline {
    use ::engine::pipeline::{
        DEFINITIONS, OUTPUT_TOPIC, PRODUCER_PREFIX, PRODUCER_SUFFIX, SOURCE_HEADER, TRANSACTIONAL_ID_PREFIX,
        consumer_of, is_config, output_topic, producer_name, source,
    };
}

mod engine_placement {
    use ::engine::placement::{UsableBroker, place};
}

mod engine_quota {
    use ::engine::quota::{Entity, EntityType, Quotas, has_quota_keys, is_address, is_number};
}

mod engine_re2j {
    use ::engine::re2j::check;
}

mod engine_rng {
    use ::engine::rng::{JavaRandom, PartitionerSource, Stream};
}

mod engine_scenario {
    use ::engine::scenario::{
        Acknowledging, BrokerSpec, Brokers, Cluster, ConsumerSpec, CopyTo, KeyPattern, Listener, Network, Plan,
        Preload, ProducerPlan, ProducerSpec, Scenario, Scripted, ShareConsumerSpec, TopicSpec, WhenFull, Workload,
        WorkloadPlan,
    };
}

mod engine_share {
    use ::engine::share::{
        AcknowledgeType, AcknowledgementResult, ArchiveReason, DeliveredRecord, RecordRange, RecordState, ShareEvent,
    };
}

mod engine_simulation {
    use ::engine::simulation::{NextEntry, Simulation};
}

mod engine_size {
    use ::engine::size::Bytes;
}

mod engine_snapshot {
    use ::engine::snapshot::{
        AbortedTransaction, BatchSnapshot, BrokerSnapshot, BrokerState, BufferSnapshot, CallSnapshot, ClientProcess,
        ConsumerSnapshot, Fate, GroupMemberSnapshot, GroupOffsetsSnapshot, GroupSnapshot, HeldRecord, InFlightRecord,
        LastRecord, LinkSnapshot, LogRecord, MembershipSnapshot, PartitionSnapshot, PositionSnapshot, ProducerSnapshot,
        ProducerState, ProducerStateSnapshot, ReadRecord, RecordOrigin, ReplicaSnapshot, ShareConsumerSnapshot,
        SharePartitionSnapshot, ShareStateSnapshot, Snapshot, StickySnapshot, TopicSnapshot, TransactionLogSnapshot,
        TransactionSnapshot, WorkSnapshot,
    };
}

mod engine_standstill {
    use ::engine::standstill::{DowntimeTracker, OwnershipSpan, Standstill, Stood};
}

mod engine_time {
    use ::engine::time::{Duration, RUN_START_MS, Time};
}

mod engine_timeline {
    use ::engine::timeline::{
        BranchInfo, Mark, MarkKind, Observer, TimedCommand, Timeline, by_time, log_bytes_of, memory_bytes_of,
    };
}

mod engine_topic_names {
    use ::engine::topic_names::{
        CONSUMER_OFFSETS, INTERNAL_TOPICS, NAME_LENGTH_MAX, SHARE_GROUP_STATE, TRANSACTION_STATE, check_collision,
        check_name, illegal,
    };
}

mod engine_transaction {
    use ::engine::transaction::{Call, ClientState, MarkerKind, TransactionEvent, TransactionState, WaitReason};
}

mod engine_version {
    use ::engine::version::KAFKA;
}

mod partitioner {
    use ::partitioner::{
        Client, Decision, EmptyRule, Explanation, FastModulo, HashFunction, HashInput, HashValue, Hashed, KeyRule,
        Keyless, KeylessRule, KeylessSettings, NotHashed, NullRule, Over, Random, SignRule, Start, Step, StepKind,
        View, client, clients,
    };
}

mod partitioner_encoding {
    use ::partitioner::encoding::{Encoding, EncodingError};
}

mod partitioner_hash {
    use ::partitioner::hash::{BLOCK, HashFunction, HashValue};
}

mod partitioner_hash_crc32 {
    use ::partitioner::hash::crc32::{POLYNOMIAL, absorb_byte, crc32};
}

mod partitioner_hash_fnv1a {
    use ::partitioner::hash::fnv1a::{OFFSET_BASIS, PRIME, absorb_byte, fnv1a};
}

mod partitioner_hash_java {
    use ::partitioner::hash::java::{bytes_hash_code, integer_hash_code, long_hash_code, string_hash_code};
}

mod partitioner_hash_javascript {
    use ::partitioner::hash::javascript::{kafka_node, kafkajs_legacy};
}

mod partitioner_hash_lookup3 {
    use ::partitioner::hash::lookup3::event_hubs;
}

mod partitioner_hash_murmur2 {
    use ::partitioner::hash::murmur2::{
        MULTIPLIER, SEED, absorb_tail, finish, mix, murmur2, murmur2_block, scramble, start, tail_bits,
    };
}

mod partitioner_hash_phash2 {
    use ::partitioner::hash::phash2::phash2;
}

mod partitioner_hash_sha1 {
    use ::partitioner::hash::sha1::sha1;
}

mod partitioner_hash_xxh32 {
    use ::partitioner::hash::xxh32::xxh32;
}

mod partitioner_key_list {
    use ::partitioner::key_list::{KEYS_MAX, ListError, read, write};
}
