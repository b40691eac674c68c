//! The message of a Produce response that rejects some records of a batch. Follows `LogValidator` of Kafka 4.3.1.

/// The common prefix of these messages.
pub const START: &str = "One or more records have been rejected due to";

/// The message, from the index and the message of each bad record.
pub fn message(has_bad_timestamp: bool, faults: &[(u64, String)]) -> String {
    if has_bad_timestamp {
        return format!("{START} invalid timestamp");
    }
    let shown = faults.iter().take(3).map(|(index, text)| format!("RecordError(batchIndex={index}, message='{text}')"));
    let (count, shown) = (faults.len(), shown.collect::<Vec<_>>().join(", "));
    format!("{START} {count} record errors in total, and only showing the first three errors at most: [{shown}]")
}
