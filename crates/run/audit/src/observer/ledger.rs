//! Reports what a consumer group has done with each record of a partition, and how that came about.

use engine::Time;
use engine::event::{Name, TopicPartition};
use ordering::Order;

use crate::collections::{Ranges, Span, length};
use crate::reader::{Reader, Resumption};
use crate::{Audit, Finding, Harm};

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
    fn reader_of(&self, group: &str, partition: &TopicPartition) -> Option<&Reader> {
        let readers = &self.partitions[self.partitions.index_of(partition)?].readers;
        readers.iter().find(|reader| &*self.groups[reader.group].name == group)
    }

    /// Where the group had resumed when it skipped or reprocessed a record. Only the latest finding of a group in a
    /// partition has an answer.
    pub fn resumption_before(&self, finding: &Finding) -> Option<&Resumption> {
        let reader = self.reader_of(finding.group.as_ref()?, &finding.partition)?;
        if finding.harm == Harm::Skipped {
            return reader.skip.as_deref();
        }
        reader.repeat.as_deref().filter(|repeat| Some(repeat.offset) <= finding.offset)
    }

    /// Since when a group has had polled records that it has not committed, without moving its committed offset.
    pub fn uncommitted_since(&self, group: &str, partition: &TopicPartition) -> Option<Time> {
        self.reader_of(group, partition)?.uncommitted_since
    }

    /// How many records each group has missed in each partition, because compaction removed them before it got there.
    pub fn compacted_unread(&self) -> Vec<(&Name, &TopicPartition, u64)> {
        let mut missed = Vec::new();
        for index in 0..self.partitions.count() {
            for reader in self.partitions[index].readers.iter().filter(|reader| reader.compacted.end() > 0) {
                // Another replica or a fetch buffer may still have delivered them.
                let mut spans = reader.compacted.within((reader.start.unwrap_or(0), reader.checked));
                for others in [&reader.processed, &reader.excused, &reader.dropped, &self.in_hand(index, reader.group)]
                {
                    spans = others.missing(&spans);
                }
                if !spans.is_empty() {
                    missed.push((&self.groups[reader.group].name, self.partitions.name(index), length(&spans)));
                }
            }
        }
        missed
    }

    /// Returns how many times a group has processed the records in an offset range, in offset order. Transaction
    /// markers and records removed by compaction are excluded. So are aborted records, unless the group has processed
    /// them, or `reads_aborted` and it has yet to process them.
    pub fn ledger(
        &self,
        group: &str,
        partition: &TopicPartition,
        span: Span,
        reads_aborted: bool,
    ) -> Vec<(Span, Processed)> {
        let Some(index) = self.partitions.index_of(partition) else { return Vec::new() };
        let reader = self.reader_of(group, partition);
        let mut rest = self.partitions[index].holes.missing(&[span]);
        for aborted in self.partitions[index].aborted.within(span) {
            let mut received = Ranges::default();
            if reads_aborted {
                received = reader.map(|reader| self.in_hand(index, reader.group)).unwrap_or_default();
                received.insert((reader.map_or(0, |reader| reader.checked), aborted.1));
            }
            received.extend(&reader.map(|reader| reader.processed.within(aborted)).unwrap_or_default());
            rest.extend(received.within(aborted));
        }

        let mut ledger = Vec::new();
        if let Some(reader) = reader {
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
        ledger.order_by_key(|(span, _)| span.0);
        ledger
    }
}
