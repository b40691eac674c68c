//! Every public path of release 2b72a79. If this file compiles, none of them is gone.

#![expect(unused_imports, reason = "importing them is the test")]

mod root {
    use engine::{
        Command, Duration, Event, EventKind, InputError, KafkaError, Moment, NodeId, Observer, Outcome, RecordMetadata,
        Scenario, Simulation, Snapshot, Status, Time, Timeline,
    };
}

mod time {
    use engine::time::{Duration, RUN_START_MS, Time};
}

mod size {
    use engine::size::Bytes;
}

mod error {
    use engine::error::{ErrorFlags, InputError, KafkaError};
}

mod scenario {
    use engine::scenario::{
        Acknowledging, BrokerSpec, Brokers, Cluster, ConsumerSpec, CopyTo, KeyPattern, Listener, Network, Plan,
        Preload, ProducerPlan, ProducerSpec, Scenario, Scripted, ShareConsumerSpec, TopicSpec, WhenFull, Workload,
        WorkloadPlan,
    };
}

mod command {
    use engine::command::{
        Command, ElectionKind, Outcome, PartitionName, PartitionOutcome, RawRequest, Reassignment, RecordMetadata,
        SCRIPT_FROM, Status, Surface,
    };
}

mod event {
    use engine::event::{
        Api, BatchView, Codec, Decision, DeleteReason, Event, EventKind, LinkState, MessageView, Moment, Name, NodeId,
        Record, RecordId, RefreshReason, RollReason, TopicPartition,
    };
}

mod event_internal {
    use engine::event::internal::{
        ClassicGroupValue, ClassicMemberValue, CurrentValue, EpochValue, GroupRecord, InternalRecord, MemberValue,
        OffsetRecord, RegexValue, ShareGroupRecord, ShareKey, ShareState, ShareStateRecord, StateBatch, StateRecord,
        TargetValue,
    };
}

mod transaction {
    use engine::transaction::{Call, ClientState, MarkerKind, TransactionEvent, TransactionState, WaitReason};
}

mod group {
    use engine::group::{
        Callback, ClientMemberState, CommitKind, GroupEvent, GroupState, GroupType, MemberState, RemovalReason,
        poll_failed_in,
    };
}

mod share {
    use engine::share::{
        AcknowledgeType, AcknowledgementResult, ArchiveReason, DeliveredRecord, RecordRange, RecordState, ShareEvent,
    };
}

mod standstill {
    use engine::standstill::{Standstill, Stood};
}

mod snapshot {
    use engine::snapshot::{
        AbortedTransaction, BatchSnapshot, BrokerSnapshot, BrokerState, BufferSnapshot, CallSnapshot, ClientProcess,
        ConsumerSnapshot, Fate, GroupMemberSnapshot, GroupOffsetsSnapshot, GroupSnapshot, HeldRecord, InFlightRecord,
        LastRecord, LinkSnapshot, LogRecord, MembershipSnapshot, PartitionSnapshot, PositionSnapshot, ProducerSnapshot,
        ProducerState, ProducerStateSnapshot, ReadRecord, RecordOrigin, ReplicaSnapshot, ShareConsumerSnapshot,
        SharePartitionSnapshot, ShareStateSnapshot, Snapshot, StickySnapshot, TopicSnapshot, TransactionLogSnapshot,
        TransactionSnapshot, WorkSnapshot,
    };
}

mod log_view {
    use engine::log_view::{BatchInSegment, LogView, Lookup, ProducerStateView, SegmentView, TimestampLookup};
}

mod config_view {
    use engine::config_view::{ConfigEntry, ConfigSource, ConfigSynonym, ConfigsOf};
}

mod internal_partition {
    use engine::internal_partition::{hash_of, partition_for};
}

mod re2j {
    use engine::re2j::check;
}

mod rng {
    use engine::rng::{JavaRandom, PartitionerSource, Stream};
}

mod client_configs {
    use engine::client::configs::{
        ConfigLibrary, ConfigRefusal, Definition, Kind, Valid, Value, Warning, broker_definitions, canonical_name,
        check_together, check_topic_together, consumer_definition, consumer_definitions, definition, definitions,
        dynamic_only_definitions, group_definitions, is_dynamic, printed, topic_definitions, validate, validate_broker,
        validate_consumer, validate_topic,
    };
}

mod client_librdkafka {
    use engine::client::librdkafka::error_code;
}

mod simulation {
    use engine::simulation::{NextEntry, Simulation};
}

mod timeline {
    use engine::timeline::{BranchInfo, Mark, MarkKind, Observer, TimedCommand, Timeline};
}

mod limits {
    use engine::limits::{
        BRANCHES_MAX, BROKERS_MAX, BURST_MAX, CHECKPOINT_BYTES_MAX, CHECKPOINT_ENTRIES, COMMANDS_MAX, CONSUMERS_MAX,
        ELECTIONS_MAX, ENTRIES_AT_ONCE_MAX, FOLLOWER_RECORDS_MAX, JOINS_AT_ONCE_MAX, KEY_BYTES_MAX, KEYS_MAX,
        KEYS_REMEMBERED_MAX, MARKS_MAX, PARTITIONS_MAX, PRELOAD_BATCHES_MAX, PRELOAD_RECORDS_MAX, PRODUCERS_MAX,
        QUEUE_MAX, RATE_MAX, SNAPSHOT_RECORDS_MAX, STATE_RECORDS_MIN, TIME_MAX, TOPICS_MAX, TRACE_EVENTS_MAX,
        VALUE_TEXT_BYTES_MAX,
    };
}

mod order {
    use engine::order::{Order, map, set};
}

mod version {
    use engine::version::KAFKA;
}
