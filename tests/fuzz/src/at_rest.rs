//! Invariants of a partition after a run has settled. The crash matrix and the transaction fuzzer both check them.

use engine::snapshot::{Fate, LogRecord, PartitionSnapshot};

/// No transaction is open, and `read_committed` consumers reach the end of the log.
pub(crate) fn ends_clean(partition: &PartitionSnapshot) -> Result<(), String> {
    let PartitionSnapshot { last_stable_offset, high_watermark, log_end_offset, .. } = partition;
    if last_stable_offset != log_end_offset || high_watermark != log_end_offset {
        return Err(format!("LSO {last_stable_offset}, high watermark {high_watermark}, end {log_end_offset}"));
    }
    let is_open = |record: &&LogRecord| record.origin.is_some_and(|origin| origin.fate == Some(Fate::Open));
    match partition.records.iter().find(is_open) {
        Some(record) => Err(format!("the transaction of offset {} is open", record.offset)),
        None => Ok(()),
    }
}

/// Whether a record is one that an application wrote.
pub(crate) fn is_data(record: &&LogRecord) -> bool {
    record.origin.is_none_or(|origin| origin.marker.is_none())
}

/// Whether a `read_committed` consumer receives a record.
pub(crate) fn is_committed(record: &&LogRecord) -> bool {
    is_data(record) && record.origin.is_none_or(|origin| !matches!(origin.fate, Some(Fate::Aborted | Fate::Open)))
}
