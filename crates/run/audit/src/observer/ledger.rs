//! Reports how many times a consumer group has processed each record of a partition.

use engine::event::TopicPartition;

use crate::Audit;
use crate::collections::Span;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Processed {
    NotYet,
    Once,
    /// The record was processed twice. Unlike [`crate::Harm::Reprocessed`], this includes deliberate rewinds.
    Twice,
    MoreOften,
    /// The group skipped the record.
    Never,
    /// The record is before the group's starting offset, or a seek or an offset reset moved past it.
    Passed,
}

impl Audit {
    /// Returns how many times a group has processed the records in an offset range, in offset order. Transaction
    /// markers, aborted records and records removed by compaction are excluded.
    pub fn ledger(&self, group: &str, partition: &TopicPartition, span: Span) -> Vec<(Span, Processed)> {
        let Some(index) = self.partitions.index_of(partition) else { return Vec::new() };
        let partition = &self.partitions[index];
        let (mut rest, mut ledger) = (partition.holes.missing(&[span]), Vec::new());
        if let Some(reader) = partition.readers.iter().find(|reader| &*self.groups[reader.group].name == group) {
            let mut passed = reader.excused.clone();
            passed.insert((0, reader.start.unwrap_or(0)));
            for (offsets, processed) in [
                (&reader.processed_thrice, Processed::MoreOften),
                (&reader.processed_twice, Processed::Twice),
                (&reader.processed, Processed::Once),
                (&reader.skipped, Processed::Never),
                (&passed, Processed::Passed),
            ] {
                ledger.extend(rest.iter().flat_map(|span| offsets.within(*span)).map(|span| (span, processed)));
                rest = offsets.missing(&rest);
            }
        }
        ledger.extend(rest.into_iter().map(|span| (span, Processed::NotYet)));
        ledger.sort_by_cached_key(|(span, _)| span.0);
        ledger
    }
}
