//! Validates preloaded records: their counts, sizes and segments must be consistent.
//!
//! `storage` builds the batches.

use std::collections::BTreeSet;

use protocol::error::InputError;
use protocol::limits::{PRELOAD_BATCHES_MAX, PRELOAD_RECORDS_MAX};
use protocol::scenario::{Preload, TopicSpec};

/// The size of a batch header in the v2 record format, in bytes.
const BATCH_OVERHEAD: u64 = 61;

/// Checks the preloads of a topic that has this many partitions.
pub fn check(spec: &TopicSpec, partitions: u32, path: &str) -> Result<(), InputError> {
    let mut seen = BTreeSet::new();
    for (index, preload) in spec.preloads.iter().enumerate() {
        let path = format!("{path}.preload[{index}]");
        if preload.partition >= partitions {
            let text = format!("{} has no partition {}.", spec.name, preload.partition);
            return Err(InputError::new("scenario.preload", text).at(format!("{path}.partition")));
        }
        if !seen.insert(preload.partition) {
            let text =
                format!("Partition {} of {} is preloaded twice. Merge the two entries.", preload.partition, spec.name);
            return Err(InputError::new("scenario.preload", text).at(format!("{path}.partition")));
        }
        content(preload, &path)?;
    }
    Ok(())
}

fn content(preload: &Preload, path: &str) -> Result<(), InputError> {
    let error = |text: &str, field: &str| Err(InputError::new("scenario.preload", text).at(format!("{path}.{field}")));
    let records = preload.records.unwrap_or(preload.keys.len() as u64);
    match preload.records {
        Some(_) if !preload.keys.is_empty() || !preload.values.is_empty() => {
            return error("Specify either a record count or a list of keys and values, but not both.", "records");
        }
        None if preload.batch_records.is_some() || preload.batch_size.is_some() => {
            return error(
                "batch_records and batch_size cannot be used with keys, because each keyed record has its own batch.",
                "keys",
            );
        }
        None if preload.keys.is_empty() => {
            return error("There are no records to preload. Specify keys or a record count.", "records");
        }
        _ => {}
    }
    if records > PRELOAD_RECORDS_MAX {
        return error(
            &format!("{records} records cannot be preloaded: that is more than {PRELOAD_RECORDS_MAX}, the maximum."),
            "records",
        );
    }
    let in_batch = u64::from(preload.batch_records.unwrap_or(1));
    if in_batch == 0 {
        return error("A batch must have at least one record.", "batch_records");
    }
    if records.div_ceil(in_batch) > PRELOAD_BATCHES_MAX {
        let text = format!("More than {PRELOAD_BATCHES_MAX} batches cannot be preloaded. Increase batch_records.");
        return error(&text, "batch_records");
    }
    if let Some(size) = preload.batch_size
        && (size.0 <= BATCH_OVERHEAD || size.0 > i32::MAX as u64)
    {
        return error("The batch size must be between 62 bytes and 2 GiB.", "batch_size");
    }
    if preload.tombstones.iter().any(|place| *place >= preload.keys.len() as u64) {
        return error("Each tombstone must be a zero-based index into the list of keys.", "tombstones");
    }
    if preload.segments.windows(2).any(|pair| pair[0] >= pair[1]) || preload.segments.iter().any(|at| *at > records) {
        return error("The base offsets in `segments` must increase and must not exceed the record count.", "segments");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(preload: &str, expected: Result<(), &str>) {
        let text = format!("name = \"t\"\npartitions = 2\n[[preload]]\n{preload}");
        let spec: TopicSpec = toml::from_str(&text).unwrap();
        let found = super::check(&spec, 2, "topic[0]").map_err(|error| error.path);
        assert_eq!(found, expected.map_err(|field| format!("topic[0].preload[0].{field}")), "{preload}");
    }

    #[test]
    fn an_invalid_preload_is_rejected_with_its_path() {
        check("partition = 1\nkeys = [\"a\"]", Ok(()));
        check("partition = 0\nrecords = 1000000\nbatch_records = 1000\nbatch_size = \"1 MB\"", Ok(()));
        check("partition = 1\nkeys = [\"a\", \"b\"]\nvalues = [\"x\"]\ntombstones = [1]", Ok(()));
        check("partition = 1\nkeys = [\"a\"]\ntombstones = [1]", Err("tombstones"));
        check("partition = 2\nkeys = [\"a\"]", Err("partition"));
        check("partition = 0", Err("records"));
        check("partition = 0\nrecords = 1\nkeys = [\"a\"]", Err("records"));
        check("partition = 0\nkeys = [\"a\"]\nbatch_records = 2", Err("keys"));
        check("partition = 0\nrecords = 2\nbatch_records = 0", Err("batch_records"));
        check("partition = 0\nrecords = 2\nbatch_size = \"10 B\"", Err("batch_size"));
        check("partition = 0\nrecords = 9\nsegments = [5, 5]", Err("segments"));
    }
}
