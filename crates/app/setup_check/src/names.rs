//! The names of values in the table. Kafka's configs have their Java names.

pub use engine::application::{COMMIT, OFFSET_STORE};
pub use failures::names::{
    ACKS, AWAY, COMMIT_STYLE, IDEMPOTENCE, IN_FLIGHT, MIN_ISR, PROCESSING, RESET, RETRIES, STORAGE, UNCLEAN,
};
pub use import::origins::{HOST, LIBRARY, LIBRARY_VERSION, REPLICATION_FACTOR, TOPIC};

pub const PARTITIONS: &str = "partitions";

pub const BROKERS: &str = "brokers";
pub const DEFAULT_FACTOR: &str = "default.replication.factor";

pub const AUTO_COMMIT: &str = "enable.auto.commit";
pub const AUTO_STORE: &str = "enable.auto.offset.store";
/// [`COMMIT_STYLE`] sums these up as `auto`, `store`, `after`, `before` or `transaction`.
pub const COMMIT_CONFIGS: [&str; 4] = [COMMIT, OFFSET_STORE, AUTO_STORE, AUTO_COMMIT];
pub const COMMIT_INTERVAL: &str = "auto.commit.interval.ms";
