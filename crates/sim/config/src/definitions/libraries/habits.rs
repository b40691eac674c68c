//! Producer behavior that differs between client libraries: metadata requests, and transactions that go wrong.

/// The producer behavior of one client library.
#[derive(Debug, PartialEq, Eq)]
pub struct ProducerBehavior {
    pub topic_lookup: TopicLookup,
    pub stray_send: StraySend,
    /// Whether the producer requests a new epoch by itself when a partition's leader rejects its epoch or sequence.
    pub renews_epoch: bool,
    pub empty_commit: EmptyCommit,
    /// Whether `send` succeeds without writing anything if it names a partition that the producer does not know.
    pub drops_unknown_partition: bool,
    /// Whether a producer with `acks=0` loses only its first request to a dead broker, and retries the later ones.
    pub retries_refused_writes: bool,
}

/// Which topics a producer requests metadata for when it first sends to a topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TopicLookup {
    /// Only the new topic, so the known topics keep their partition counts.
    NewTopic,
    /// The new topic and all known topics.
    AllUsedTopics,
    /// None, because every regular refresh covers the whole cluster. A topic that was missing then is requested alone.
    Cached,
}

/// What a transactional producer does with a record that is sent while no transaction is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StraySend {
    /// `send` fails, but the record stays in its batch. The next transaction that writes to its partition includes it.
    FailsButStays,
    Fails,
    /// The record is written outside any transaction.
    Written,
}

/// When a commit that has nothing to commit returns without an error, although the Java client would throw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EmptyCommit {
    Never,
    /// After an error in a transaction to which nothing was added.
    AfterError,
    /// Like `AfterError`, and also if the application has no open transaction.
    AfterErrorOrOutside,
}

/// Java's behavior, based on `ProducerMetadata.add` and `KafkaProducer.doSend`.
pub(super) const JAVA: ProducerBehavior = ProducerBehavior {
    topic_lookup: TopicLookup::NewTopic,
    stray_send: StraySend::FailsButStays,
    renews_epoch: false,
    empty_commit: EmptyCommit::Never,
    drops_unknown_partition: false,
    retries_refused_writes: false,
};

/// Java 2.8.2 calls `failIfNotReadyForSend` before it appends the record.
pub(super) const JAVA_2: ProducerBehavior = ProducerBehavior { stray_send: StraySend::Fails, ..JAVA };

/// librdkafka's behavior, based on `rd_kafka_metadata_leader_query_tmr_cb` and `rd_kafka_topic_scan_all`.
pub(super) const LIBRDKAFKA: ProducerBehavior = ProducerBehavior { stray_send: StraySend::Fails, ..JAVA };

/// aiokafka's behavior, based on `client.py` and `producer/producer.py`.
pub(super) const AIOKAFKA: ProducerBehavior =
    ProducerBehavior { topic_lookup: TopicLookup::AllUsedTopics, stray_send: StraySend::Fails, ..JAVA };

/// The behavior that is assumed for a library whose source has not been read.
pub(super) const GENERIC: ProducerBehavior = AIOKAFKA;

/// KafkaJS's behavior, based on `addMultipleTargetTopics`, `sendMessages.js` and `eosManager`.
pub(super) const KAFKAJS: ProducerBehavior = ProducerBehavior {
    stray_send: StraySend::Written,
    empty_commit: EmptyCommit::AfterError,
    drops_unknown_partition: true,
    ..GENERIC
};

/// kafka-python's behavior, based on `cluster.py` and `producer/transaction_manager.py`.
pub(super) const KAFKA_PYTHON: ProducerBehavior = ProducerBehavior { renews_epoch: true, ..GENERIC };

/// Sarama's behavior, based on `client.go` with the default `Metadata.Full`, and on `async_producer.go`.
pub(super) const SARAMA: ProducerBehavior = ProducerBehavior { topic_lookup: TopicLookup::Cached, ..GENERIC };

/// franz-go's behavior, based on `producer.go` and `EndTransaction` in `txn.go`.
pub(super) const FRANZ_GO: ProducerBehavior =
    ProducerBehavior { empty_commit: EmptyCommit::AfterErrorOrOutside, ..GENERIC };

/// kafka-go's behavior, based on `connPool` in `transport.go` and `writeBatch` in `writer.go`.
pub(super) const KAFKA_GO: ProducerBehavior =
    ProducerBehavior { topic_lookup: TopicLookup::Cached, retries_refused_writes: true, ..GENERIC };
