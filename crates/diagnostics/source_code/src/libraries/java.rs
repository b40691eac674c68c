//! Apache Kafka's Java client, on its own or in Spring.

use super::commits::{Methods, NO_METHODS};
use super::entries::{JVM_LANGUAGES, config, consumer, ignored, library, producer, topic, unreadable};
use super::settings::*;
use super::spring;
use crate::reading::Framework::{SpringBoot, SpringFactory};
use crate::reading::Role::{Consumer, Producer};
use crate::table::{Library, Setting, TOPICS};

const OWN: &[Setting] = &[
    MAX_BLOCK,
    POLL_RECORDS,
    ASSIGNORS,
    TOPIC_NAME,
    PARTITIONS,
    REPLICAS.called("replicas"),
    ASSIGNMENT.called("assignReplicas"),
    ASSIGNMENT.called("replicasAssignments"),
];

const METHODS: Methods =
    Methods { polls: &["poll"], batch_polls: &["poll"], commits: &["commitSync", "commitAsync"], ..NO_METHODS };

pub(super) const JAVA: Library = Library {
    imports: &["org.apache.kafka.clients", "org.springframework.kafka", "org.springframework.boot.autoconfigure.kafka"],
    marks: &["ProducerConfig", "ConsumerConfig", "ProducerRecord", "ConsumerRecord", "ConsumerRecords"],
    constructors: &[
        producer("KafkaProducer", &[0]),
        consumer("KafkaConsumer", &[0]),
        producer("DefaultKafkaProducerFactory", &[0]).of(SpringFactory),
        consumer("DefaultKafkaConsumerFactory", &[0]).of(SpringFactory),
        config("buildProducerProperties", Some(Producer), &[]).of(SpringBoot),
        config("buildConsumerProperties", Some(Consumer), &[]).of(SpringBoot),
        producer(":KafkaTemplate", &[]).of(SpringBoot),
        consumer("@KafkaListener", &[]).of(SpringBoot),
        topic("NewTopic", &[TOPICS, "partitions", "replicas"]),
        topic("TopicBuilder.name", &[TOPICS]),
        ignored("AdminClient.create"),
        ignored("KafkaAdminClient.create"),
        ignored("Admin.create"),
        ignored("KafkaAdmin"),
        unreadable("KafkaShareConsumer", Some(Consumer), "it uses a share group, which the check does not support"),
        unreadable("updateConfigs", None, "it changes the configs of a Spring factory at run time"),
        unreadable("setKafkaConsumerProperties", Some(Consumer), "it overrides configs in a listener container"),
    ],
    settings: &[SHARED, OWN, spring::SETTINGS, TOPIC_CONFIGS],
    constants: &[
        ("MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION", IN_FLIGHT.name),
        ("TRANSACTION_TIMEOUT_CONFIG", TRANSACTION_TIMEOUT.name),
        ("MIN_IN_SYNC_REPLICAS_CONFIG", "min.insync.replicas"),
        ("CLEANUP_POLICY_COMPACT", "compact"),
        ("CLEANUP_POLICY_DELETE", "delete"),
        ("OffsetResetStrategy.EARLIEST", "earliest"),
        ("OffsetResetStrategy.LATEST", "latest"),
        ("OffsetResetStrategy.NONE", "none"),
        ("IsolationLevel.READ_COMMITTED", "read_committed"),
        ("IsolationLevel.READ_UNCOMMITTED", "read_uncommitted"),
        ("AckMode.RECORD", "record"),
        ("AckMode.BATCH", "batch"),
        ("AckMode.TIME", "time"),
        ("AckMode.COUNT", "count"),
        ("AckMode.COUNT_TIME", "count_time"),
        ("AckMode.MANUAL", "manual"),
        ("MANUAL_IMMEDIATE", "manual_immediate"),
    ],
    topic_calls: &["subscribe", "send"],
    finish: |client, usage| match client.framework {
        Some(_) if client.syntax.constructor != "KafkaConsumer" => spring::finish(client, usage),
        _ => METHODS.finish(client, usage),
    },
    ..library("java", JVM_LANGUAGES)
};
