//! Detects whether pasted text is a log. This module does not use the log parser, which is a separate download.

const SAMPLE_BYTES: usize = 1 << 20;

/// Phrases that occur in log messages, but not in configs, tool output or source code.
const MARKS: &[&str] = &[
    "(Re-)joining group",
    "Request joining group due to",
    "Successfully joined group",
    "Successfully synced group",
    "Attempt to heartbeat ",
    " sending LeaveGroup request",
    " newly assigned partitions",
    " previously assigned partitions",
    "onsumer poll timeout has expired",
    "ommit cannot be completed since",
    " is unavailable or invalid",
    "Reconciling assignment with",
    " error state due to ",
    "errors.FencedInstanceIdException: ",
    "errors.UnreleasedInstanceIdException: ",
    "errors.ProducerFencedException: ",
    "errors.InvalidProducerEpochException: ",
    "errors.InvalidTxnStateException: ",
    ": partitions assigned: [",
    ": partitions revoked: [",
    "Application maximum poll interval (",
    "Consumer group session timed out",
    "Static consumer fenced by",
    "fenced by a newer instance",
    "[thrd:main]: Group ",
    "Consumer has joined the group",
    "The group is rebalancing, ",
    "Heartbeat session expired",
    "Heartbeat poll expired",
    "Heartbeat failed for group ",
    "consumergroup/session/",
    "heartbeat errored",
    "stopped heartbeat for group ",
    "Preparing to rebalance group ",
    "Stabilized group ",
    " has failed, removing it from the group",
    "[GroupId ",
    "Initialized transactionalId ",
    "Completed rollback of ongoing transaction",
];

/// Whether the first MiB of `text` contains a log message about a rebalance or a transaction. A config dump is not
/// enough.
pub fn looks_like_logs(text: &str) -> bool {
    let sample = &text[..text.floor_char_boundary(SAMPLE_BYTES)];
    MARKS.iter().any(|mark| sample.contains(mark))
}
