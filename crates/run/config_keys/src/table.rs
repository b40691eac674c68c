//! The entries of the config table. The setup check shows configs in this order.
//!
//! The setup check tests a user's configs for problems such as lost records.

use crate::harm::HarmKind::{
    self, Duplicated, Lost, Rebalancing, Reordered, Reprocessed, Skipped, Unavailable, Undelivered,
};
use crate::harm::{OF_READS, OF_WRITES};
use crate::row::{Row, Scope};

/// Generates a [`Key`] variant, a constant in [`names`] and a [`Row`] from each line. The method calls on the line are
/// applied to the row. If two scopes use the same config name, its string is written only once.
macro_rules! table {
    ($($scope:ident {
        $($(#[$doc:meta])* $key:ident($name:ident $(= $text:expr)?) $(.$column:ident($($value:expr)?))*;)*
    })*) => {
        /// Identifies a config in the table.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Key {
            $($($(#[$doc])* $key,)*)*
        }

        /// The config names as constants, for use as map keys and in `match` patterns.
        pub mod names {
            $($($(pub const $name: &str = $text;)?)*)*
        }

        /// Every row, in the order of the keys.
        pub static ALL: &[Row] = &[$($(Row::new(names::$name, Scope::$scope)$(.$column($($value)?))*,)*)*];
    };
}

impl Key {
    pub fn row(self) -> &'static Row {
        &ALL[self as usize]
    }

    pub fn name(self) -> &'static str {
        self.row().name
    }
}

const RETRYING: &[HarmKind] = &[Duplicated, Reordered, Undelivered];
pub const STORING: &[HarmKind] = &[Lost, Duplicated, Skipped, Reordered, Reprocessed, Unavailable, Undelivered];
const REPLICATING: &[HarmKind] = &[Lost, Unavailable, Undelivered];
const COMMITTING: &[HarmKind] = &[Skipped, Reprocessed];
const POLLING: &[HarmKind] = &[Reprocessed, Rebalancing];

table! {
    Producer {
        /// The producer's client library.
        ProducerLibrary(LIBRARY = "library").listed(&OF_WRITES).one_of(&["java", "librdkafka"]);
        ProducerVersion(LIBRARY_VERSION = "library.version").listed(&OF_WRITES).one_of(&["newest", "older", "oldest"]);
        ProducerTopic(TOPIC = "topic").listed(&[]);
        Acks(ACKS = "acks").listed(&OF_WRITES).one_of(&["all", "1", "0"]).harmful(&["0", "1"])
            .watched().in_code(&["acks", "requiredacks", "requestrequiredacks", "requireacks"]);
        Idempotence(IDEMPOTENCE = "enable.idempotence").listed(&OF_WRITES).one_of(&["true", "false"])
            .harmful(&["false"]).watched().in_code(&["enableidempotence", "disableidempotentwrite"]);
        Retries(RETRIES = "retries").listed(RETRYING).such_as(&["2147483647", "1", "0"])
            .watched().in_code(&["messagesendmaxretries", "recordretries"]);
        InFlight(IN_FLIGHT = "max.in.flight.requests.per.connection").listed(&[Duplicated, Reordered])
            .such_as(&["1", "5"]).watched().in_code(&["maxinflightrequestsperconnection"]);
        DeliveryTimeout(DELIVERY_TIMEOUT = "delivery.timeout.ms").listed(RETRYING)
            .watched().in_code(&["deliverytimeoutms", "messagetimeoutms"]);
        RequestTimeout(REQUEST_TIMEOUT = "request.timeout.ms").optional(&[Undelivered]);
        Backoff(BACKOFF = "retry.backoff.ms").optional(&[Undelivered]);
        BackoffMax(BACKOFF_MAX = "retry.backoff.max.ms").optional(&[Undelivered]);
        MaxBlock(MAX_BLOCK = "max.block.ms").optional(&[Undelivered]);
        Linger(LINGER = "linger.ms").optional(&[]);
        TransactionalId(TRANSACTIONAL_ID = "transactional.id").optional(RETRYING);
        TransactionTimeout(TRANSACTION_TIMEOUT = "transaction.timeout.ms").optional(&[Undelivered]);
        Resend(RESEND = engine::spelling::RESEND).optional(RETRYING).one_of(&["false", "true"]);
        BatchSize(BATCH_SIZE = "batch.size");
        BatchRecords(BATCH_RECORDS = "batch.num.messages");
        Compression(COMPRESSION = "compression.type");
    }
    Topic {
        ReplicationFactor(REPLICATION_FACTOR = "replication.factor").listed(REPLICATING).such_as(&["3", "2", "1"])
            .harmful(&["1"]).watched();
        MinIsr(MIN_ISR = "min.insync.replicas").listed(REPLICATING).one_of(&["2", "1", "3"])
            .watched().in_code(&["mininsyncreplicas"]);
        Unclean(UNCLEAN = "unclean.leader.election.enable").listed(STORING).one_of(&["false", "true"])
            .harmful(&["true"]).watched().in_code(&["uncleanleaderelectionenable"]);
        Partitions(PARTITIONS = "partitions").listed(&[]);
        RetentionTime(RETENTION_TIME = "retention.ms").listed(&[Skipped]).watched().in_code(&["retentionms"]);
        RetentionSize(RETENTION_SIZE = "retention.bytes").optional(&[Skipped]).watched();
        SegmentTime(SEGMENT_TIME = "segment.ms").optional(&[Skipped]);
        SegmentSize(SEGMENT_SIZE = "segment.bytes").optional(&[Skipped]);
        Cleanup(CLEANUP = "cleanup.policy").optional(&[Skipped]).one_of(&["compact", "delete"]);
    }
    Cluster {
        /// The service or platform that hosts the cluster.
        Host(HOST = "host").listed(&[Lost]);
        /// Whether a cluster with fewer than three replicas is used in production. If this is unknown, the check also
        /// tests a larger cluster.
        Production(PRODUCTION = "production").optional(&[]).one_of(&["true", "false"]);
        /// The number of brokers.
        Brokers(BROKERS = "brokers").listed(REPLICATING);
        Storage(STORAGE = engine::spelling::STORAGE).listed(STORING).one_of(&["persistent", "ephemeral"]);
        /// The longest time for which a consumer may be offline.
        Away(AWAY = "consumer.away").listed(&[Skipped]);
        OffsetsRetention(OFFSETS_RETENTION = "offsets.retention.minutes").optional(COMMITTING);
        OffsetsFactor(OFFSETS_FACTOR = "offsets.topic.replication.factor").optional(&[Reprocessed]);
        TransactionsFactor(TRANSACTIONS_FACTOR = "transaction.state.log.replication.factor").optional(&[Unavailable]);
        TransactionsMinIsr(TRANSACTIONS_MIN_ISR = "transaction.state.log.min.isr").optional(&[Unavailable]);
        ReplicaLag(REPLICA_LAG = "replica.lag.time.max.ms").optional(&[Unavailable, Undelivered]);
        BrokerSession(BROKER_SESSION = "broker.session.timeout.ms").optional(&[Unavailable, Undelivered]);
        RetentionCheck(RETENTION_CHECK = "log.retention.check.interval.ms").optional(&[Skipped]);
        SessionMin(SESSION_MIN = "group.min.session.timeout.ms").optional(&[]);
        SessionMax(SESSION_MAX = "group.max.session.timeout.ms").optional(&[]);
        DefaultFactor(DEFAULT_FACTOR = "default.replication.factor");
        OffsetsPartitions(OFFSETS_PARTITIONS = "offsets.topic.num.partitions");
        InitialTaskDelay(INITIAL_TASK_DELAY = "log.initial.task.delay.ms");
        ReplicaFetchWait(REPLICA_FETCH_WAIT = "replica.fetch.wait.max.ms");
        TransactionCheck(TRANSACTION_CHECK = "transaction.abort.timed.out.transaction.cleanup.interval.ms");
    }
    Consumer {
        ConsumerLibrary(LIBRARY).listed(&OF_READS).one_of(&["java", "librdkafka"]);
        ConsumerVersion(LIBRARY_VERSION).listed(&[]);
        ConsumerTopics(TOPIC).listed(&[]);
        /// When and how a consumer commits: `auto`, `store`, `after`, `before` or `transaction`.
        CommitStyle(COMMIT_STYLE = "commit").listed(&[]);
        Commit(COMMIT = engine::spelling::COMMIT).optional(COMMITTING).one_of(&["after", "before"])
            .watched().aliases(&["commit-strategy"]);
        AutoCommit(AUTO_COMMIT = "enable.auto.commit").listed(COMMITTING).one_of(&["false", "true"])
            .watched().in_code(&["enableautocommit", "disableautocommit", "greedyautocommit"]);
        AutoStore(AUTO_STORE = "enable.auto.offset.store").listed(COMMITTING).one_of(&["false", "true"])
            .watched().in_code(&["enableautooffsetstore"]);
        OffsetStore(OFFSET_STORE = engine::spelling::OFFSET_STORE).optional(COMMITTING).such_as(&["after", "off"]);
        CommitInterval(COMMIT_INTERVAL = "auto.commit.interval.ms").listed(&[Reprocessed]);
        Reset(RESET = "auto.offset.reset").listed(COMMITTING).one_of(&["earliest", "latest"]).harmful(&["latest"])
            .watched().aliases(&["start-offset"]).in_code(&["autooffsetreset", "consumeresetoffset", "frombeginning"]);
        /// The time that a consumer needs to process one record.
        Processing(PROCESSING = "processing").listed(POLLING);
        PollInterval(POLL_INTERVAL = "max.poll.interval.ms").listed(POLLING)
            .watched().aliases(&["max-poll-interval"]).in_code(&["maxpollintervalms"]);
        PollRecords(POLL_RECORDS = "max.poll.records").listed(POLLING).watched();
        SessionTimeout(SESSION_TIMEOUT = "session.timeout.ms").optional(POLLING);
        Heartbeat(HEARTBEAT = "heartbeat.interval.ms").optional(&[]);
        GroupProtocol(GROUP_PROTOCOL = "group.protocol").optional(&[]);
        Strategy(STRATEGY = "partition.assignment.strategy").optional(&[]);
        Isolation(ISOLATION = "isolation.level").optional(&[Reprocessed]).watched();
        PollAhead(POLL_AHEAD = engine::spelling::POLL_AHEAD).optional(&OF_READS);
        /// Whether the application produces new records from the records that it consumes, without a transaction.
        Republishes(REPUBLISHES = "republishes").optional(&[Duplicated]).one_of(&["false", "true"]);
        GroupId(GROUP_ID = "group.id");
        InstanceId(INSTANCE_ID = "group.instance.id");
        FetchWait(FETCH_WAIT = "fetch.max.wait.ms").in_librdkafka("fetch.wait.max.ms");
        FetchMinBytes(FETCH_MIN_BYTES = "fetch.min.bytes");
        MetadataRefresh(METADATA_REFRESH = "metadata.max.age.ms").in_librdkafka("topic.metadata.refresh.interval.ms");
    }
}
