//! kafka-python and aiokafka, which take keyword arguments.

use super::commits::{Methods, NO_METHODS};
use super::entries::{consumer, ignored, library, producer, topic, unreadable};
use super::settings::*;
use crate::language::Language;
use crate::reading::Role;
use crate::table::{Arguments, Constructor, Library, Setting, TOPICS};

const KEYWORDS: &[Setting] = &[
    ACKS,
    IDEMPOTENCE.called("enable_idempotence"),
    LINGER.called("linger_ms"),
    BACKOFF.called("retry_backoff_ms"),
    TRANSACTIONAL_ID.called("transactional_id"),
    TRANSACTION_TIMEOUT.called("transaction_timeout_ms"),
    CLIENT_TOPICS,
    GROUP.called("group_id"),
    INSTANCE.called("group_instance_id"),
    AUTO_COMMIT.called("enable_auto_commit"),
    COMMIT_INTERVAL.called("auto_commit_interval_ms"),
    RESET.called("auto_offset_reset"),
    POLL_INTERVAL.called("max_poll_interval_ms"),
    POLL_RECORDS.called("max_poll_records"),
    SESSION.called("session_timeout_ms"),
    HEARTBEAT.called("heartbeat_interval_ms"),
    ISOLATION.called("isolation_level"),
    ASSIGNORS.called("partition_assignment_strategy"),
];

const ASSIGNOR_CLASSES: &[(&str, &str)] = &[
    ("RangePartitionAssignor", "RangeAssignor"),
    ("RoundRobinPartitionAssignor", "RoundRobinAssignor"),
    ("StickyPartitionAssignor", "StickyAssignor"),
];

const NEW_TOPIC: Constructor = topic("NewTopic", &["name", "num_partitions", "replication_factor"]);
const LEGACY: &str = "it uses kafka-python's legacy API, which is not modelled";

const METHODS: Methods = Methods {
    polls: &["for", "poll", "getone", "getmany"],
    batch_polls: &["poll", "getmany"],
    commits: &["commit", "commit_async"],
    has_optional_group: true,
    ..NO_METHODS
};

pub(super) const KAFKA_PYTHON: Library = Library {
    imports: &["kafka"],
    marks: &["KafkaProducer", "KafkaConsumer", "KafkaAdminClient"],
    constructors: &[
        producer("KafkaProducer", &[]),
        consumer("KafkaConsumer", &[]).taking(Arguments::Named(&[TOPICS])),
        NEW_TOPIC,
        ignored("KafkaAdminClient"),
        unreadable("SimpleProducer", Some(Role::Producer), LEGACY),
        unreadable("KeyedProducer", Some(Role::Producer), LEGACY),
        unreadable("SimpleConsumer", Some(Role::Consumer), LEGACY),
    ],
    settings: &[
        KEYWORDS,
        &[
            RETRIES,
            IN_FLIGHT.called("max_in_flight_requests_per_connection"),
            DELIVERY_TIMEOUT.called("delivery_timeout_ms"),
            REQUEST_TIMEOUT.called("request_timeout_ms"),
            MAX_BLOCK.called("max_block_ms"),
            BATCH_SIZE.called("batch_size"),
        ],
        TOPIC_KEYWORDS,
        TOPIC_CONFIGS,
    ],
    constants: ASSIGNOR_CLASSES,
    topic_calls: &["subscribe", "send"],
    finish: |client, usage| {
        client.copy(BACKOFF, BACKOFF_MAX);
        METHODS.finish(client, usage);
    },
    ..library("kafka-python", &[Language::Python])
};

pub(super) const AIOKAFKA: Library = Library {
    imports: &["aiokafka"],
    marks: &["AIOKafkaProducer", "AIOKafkaConsumer", "send_and_wait"],
    constructors: &[
        producer("AIOKafkaProducer", &[]),
        consumer("AIOKafkaConsumer", &[]).taking(Arguments::Named(&[TOPICS])),
        NEW_TOPIC,
        ignored("AIOKafkaAdminClient"),
    ],
    settings: &[
        KEYWORDS,
        // In aiokafka, batches expire after the request timeout.
        &[DELIVERY_TIMEOUT.called("request_timeout_ms"), BATCH_SIZE.called("max_batch_size")],
        TOPIC_KEYWORDS,
        TOPIC_CONFIGS,
    ],
    constants: ASSIGNOR_CLASSES,
    topic_calls: &["subscribe", "send", "send_and_wait"],
    finish: |client, usage| {
        client.copy(BACKOFF, BACKOFF_MAX);
        client.copy(DELIVERY_TIMEOUT, REQUEST_TIMEOUT);
        Methods { commits_ahead: true, ..METHODS }.finish(client, usage);
    },
    ..library("aiokafka", &[Language::Python])
};
