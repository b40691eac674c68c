//! The error of a failed append, with the records that caused it (KIP-467).
//!
//! Follows `LogValidator` and `ProduceResponse.PartitionResponse` of Kafka 4.3.1.

use crate::error::{KafkaError, rejected_records};

/// Why a leader did not append a batch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppendError {
    /// The error of the batch as a whole.
    pub error: KafkaError,
    /// The invalid records, in order. Empty if the batch failed for another reason.
    pub records: Vec<RecordError>,
    /// With `NOT_LEADER_OR_FOLLOWER`, the leader and its epoch as far as the broker knows them (KIP-951).
    pub current_leader: Option<Box<(u32, u32)>>,
}

/// An invalid record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordError {
    /// Its position in the batch.
    pub index: u32,
    pub message: String,
}

impl From<KafkaError> for AppendError {
    fn from(error: KafkaError) -> AppendError {
        AppendError { error, records: Vec::new(), current_leader: None }
    }
}

impl AppendError {
    /// The error of a batch with invalid records. One bad timestamp makes it `INVALID_TIMESTAMP`.
    pub fn of_records(records: Vec<RecordError>, has_bad_timestamp: bool) -> AppendError {
        let faults: Vec<_> = records.iter().map(|record| (u64::from(record.index), record.message.clone())).collect();
        let message = rejected_records::message(has_bad_timestamp, &faults);
        let error = if has_bad_timestamp {
            KafkaError::new("INVALID_TIMESTAMP", "InvalidTimestampException", message)
        } else {
            invalid_record(message)
        };
        AppendError { error, records, current_leader: None }
    }

    /// The error of the record at `index`, or `None` if that record is valid. The response has only one error code, so
    /// clients report `INVALID_RECORD` for each of several invalid records, whatever is wrong with them.
    pub fn of_record(&self, index: u32) -> Option<KafkaError> {
        let place = self.records.binary_search_by_key(&index, |record| record.index).ok()?;
        let message = self.records[place].message.clone();
        Some(match self.records.len() {
            1 => KafkaError { message, ..self.error.clone() },
            _ => invalid_record(message),
        })
    }

    /// One error for the whole batch: that of its only invalid record, or else the batch's own.
    pub fn summary(&self) -> KafkaError {
        match &self.records[..] {
            [only] => KafkaError { message: only.message.clone(), ..self.error.clone() },
            _ => self.error.clone(),
        }
    }
}

fn invalid_record(message: String) -> KafkaError {
    KafkaError::new("INVALID_RECORD", "InvalidRecordException", message)
}
