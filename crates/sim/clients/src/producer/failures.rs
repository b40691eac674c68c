//! Classifies errors: which are retriable, which invalidate metadata, and how each library reports them.
//!
//! Errors arrive from brokers with the Java client's messages.

use config::definitions::Dialect;
use protocol::error::KafkaError;
use protocol::message::AppendError;

/// Errors whose exception is an `InvalidMetadataException` of the Java client.
const STALE_METADATA: [&str; 8] = [
    "NETWORK_EXCEPTION",
    "NOT_LEADER_OR_FOLLOWER",
    "LEADER_NOT_AVAILABLE",
    "UNKNOWN_TOPIC_OR_PARTITION",
    "UNKNOWN_LEADER_EPOCH",
    "FENCED_LEADER_EPOCH",
    "KAFKA_STORAGE_ERROR",
    "REPLICA_NOT_AVAILABLE",
];

/// Other errors whose exception is a `RetriableException`.
const RETRIABLE: [&str; 10] = [
    "COORDINATOR_LOAD_IN_PROGRESS",
    "COORDINATOR_NOT_AVAILABLE",
    "NOT_COORDINATOR",
    "CONCURRENT_TRANSACTIONS",
    "UNSTABLE_OFFSET_COMMIT",
    "NOT_ENOUGH_REPLICAS",
    "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
    "REQUEST_TIMED_OUT",
    "CORRUPT_MESSAGE",
    "OFFSET_NOT_AVAILABLE",
];

/// Whether a client refreshes its metadata after the error.
pub(crate) fn is_stale_metadata(error: &KafkaError) -> bool {
    STALE_METADATA.contains(&error.error.as_str())
}

/// Whether a producer sends the batch or the request again.
pub(super) fn is_retriable(error: &KafkaError) -> bool {
    is_stale_metadata(error) || RETRIABLE.contains(&error.error.as_str()) || is_timeout(error)
}

/// Whether the exception is a `TimeoutException`, which is a `RetriableException` too.
fn is_timeout(error: &KafkaError) -> bool {
    matches!(error.exception.as_str(), "TimeoutException" | "BufferExhaustedException")
}

/// What a broker answers for a topic or partition that does not exist, as this library reports it.
pub(super) fn unknown_topic(dialect: Dialect) -> KafkaError {
    let text = "This server does not host this topic-partition.";
    as_reported_by(dialect, KafkaError::new("UNKNOWN_TOPIC_OR_PARTITION", "UnknownTopicOrPartitionException", text))
}

/// The error as this library reports it to the application. librdkafka has a separate implementation.
/// Simplified: libraries other than the Java client and librdkafka report errors with the protocol's error name and the
/// Java client's message.
fn as_reported_by(dialect: Dialect, error: KafkaError) -> KafkaError {
    match dialect {
        Dialect::Java => error,
        Dialect::Librdkafka | Dialect::Other => KafkaError { exception: String::new(), ..error },
    }
}

/// The error of the record at `index` of a failed batch (`Sender.failBatch`).
/// Simplified: libraries other than the Java client and librdkafka give every record of a failed batch the same error.
/// Some of them report invalid records separately.
pub(super) fn of_record(dialect: Dialect, failed: &AppendError, index: u32) -> KafkaError {
    if dialect != Dialect::Java || failed.records.is_empty() {
        return as_reported_by(dialect, failed.summary());
    }
    // The typo "more more" is in Kafka's message.
    let text = "Failed to append record because it was part of a batch which had one more more invalid records";
    failed.of_record(index).unwrap_or_else(|| KafkaError::new("", "KafkaException", text))
}

/// Splits the records of a failed batch into runs with the same error: the length of each run, and its error.
pub(super) fn runs(failed: &AppendError, count: usize, of: impl Fn(u32) -> KafkaError) -> Vec<(usize, KafkaError)> {
    if failed.records.is_empty() {
        return vec![(count, of(0))];
    }
    let mut runs: Vec<(usize, KafkaError)> = Vec::new();
    for error in (0..count as u32).map(of) {
        match runs.last_mut() {
            Some((length, last)) if *last == error => *length += 1,
            _ => runs.push((1, error)),
        }
    }
    runs
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_are_tried_again_as_the_java_client_does() {
        let check = |name: &str, is_tried: bool, is_stale: bool| {
            let error = KafkaError::new(name, "", "");
            assert_eq!((is_retriable(&error), is_stale_metadata(&error)), (is_tried, is_stale), "{name}");
        };
        check("NOT_LEADER_OR_FOLLOWER", true, true);
        check("NOT_ENOUGH_REPLICAS", true, false);
        check("REQUEST_TIMED_OUT", true, false);
        check("MESSAGE_TOO_LARGE", false, false);
        check("INVALID_RECORD", false, false);
        check("OUT_OF_ORDER_SEQUENCE_NUMBER", false, false);
    }

    #[test]
    fn each_library_has_its_own_words() {
        let error = KafkaError::new("UNKNOWN_TOPIC_OR_PARTITION", "UnknownTopicOrPartitionException", "This server …");
        assert_eq!(as_reported_by(Dialect::Java, error.clone()), error);
        let reported = as_reported_by(Dialect::Other, error);
        assert_eq!(reported.to_string(), "UNKNOWN_TOPIC_OR_PARTITION: This server …");
    }
}
