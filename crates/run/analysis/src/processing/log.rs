//! Computes the processing state (fate) of each record in a partition, for one consumer group.

use audit::{Audit, Processed, Span};
use engine::Snapshot;
use engine::event::TopicPartition;

use super::batch::{Held, ProcessingState};
use crate::Find;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Unread,
    Polled,
    Active,
    /// Polled and committed but not processed, so a crash would skip the record.
    Unprocessed,
    /// Processed but not committed, so a crash would repeat the record.
    Uncommitted,
    Committed,
    Twice,
    MoreOften,
    Skipped,
    /// The group started at a later offset, or its offset was moved past the record.
    Passed,
}

impl Fate {
    pub const PROCESSED: &[Fate] = &[Fate::Uncommitted, Fate::Committed, Fate::Twice, Fate::MoreOften];
    pub const REPEATED: &[Fate] = &[Fate::Twice, Fate::MoreOften];
    pub const PENDING: &[Fate] = &[Fate::Unread, Fate::Polled, Fate::Active, Fate::Unprocessed];
}

/// A range of consecutive records in the same state.
#[derive(Clone, Copy, Debug)]
pub struct Stretch {
    pub first: u64,
    pub end: u64,
    pub fate: Fate,
}

impl Stretch {
    pub fn count(self) -> u64 {
        self.end - self.first
    }

    pub fn records(self) -> impl Iterator<Item = Stretch> {
        (self.first..self.end).map(move |first| Stretch { first, end: first + 1, ..self })
    }
}

#[derive(Clone, Debug)]
pub struct Log {
    pub partition: TopicPartition,
    pub start_offset: u64,
    pub committed: Option<u64>,
    /// The ranges of records, sorted by offset.
    pub stretches: Vec<Stretch>,
    /// From the first record that the log or the group still knows, up to the high watermark.
    pub extent: Span,
    pub exists: bool,
}

impl Log {
    /// `held` has the batches of the group's members.
    pub(super) fn new(
        snapshot: &Snapshot,
        audit: &Audit,
        group: &str,
        partition: TopicPartition,
        held: &[Held],
        reads_aborted: bool,
    ) -> Log {
        let state = snapshot.partition(&partition.topic, partition.partition);
        let (log_start, log_end) = state.map_or((0, 0), |state| (state.log_start_offset, state.high_watermark));
        let offsets = snapshot.group_offsets.iter().find(|offsets| &*offsets.group == group);
        let committed = offsets.and_then(|all| all.committed.iter().find(|it| it.0 == partition)).map(|it| it.1);
        // Count pending transactional offsets too, because a transaction commits shortly before its offsets are
        // visible.
        let pending = offsets.and_then(|all| all.pending.iter().rfind(|it| it.1 == partition)).map(|it| it.2);
        let safe = committed.max(pending).unwrap_or(0);
        let held: Vec<&Held> =
            held.iter().filter(|held| held.partition == partition && held.stage != ProcessingState::Done).collect();
        let mut cuts = vec![log_start, safe, committed.unwrap_or(0)];
        cuts.extend(held.iter().flat_map(|held| [held.span.0, held.span.1]));

        let fate_at = |offset: u64, processed: Processed| {
            let stage = held.iter().find(|held| (held.span.0..held.span.1).contains(&offset)).map(|held| held.stage);
            Some(match (processed, stage) {
                (Processed::Once, _) if offset < safe => Fate::Committed,
                (Processed::Once, _) => Fate::Uncommitted,
                (Processed::Twice, _) => Fate::Twice,
                (Processed::MoreOften, _) => Fate::MoreOften,
                (Processed::Never, _) => Fate::Skipped,
                (_, Some(_)) if Some(offset) < committed => Fate::Unprocessed,
                (_, Some(ProcessingState::Active)) => Fate::Active,
                (_, Some(_)) => Fate::Polled,
                _ if offset < log_start => return None,
                (Processed::Passed, None) => Fate::Passed,
                (Processed::NotYet, None) => Fate::Unread,
            })
        };
        let mut stretches: Vec<Stretch> = Vec::new();
        for ((mut first, limit), processed) in audit.ledger(group, &partition, (0, log_end), reads_aborted) {
            while first < limit {
                let end = cuts.iter().copied().filter(|cut| *cut > first).fold(limit, u64::min);
                match (fate_at(first, processed), stretches.last_mut()) {
                    (Some(fate), Some(last)) if last.fate == fate && last.end == first => last.end = end,
                    (fate, _) => stretches.extend(fate.map(|fate| Stretch { first, end, fate })),
                }
                first = end;
            }
        }
        let start = stretches.first().map_or(log_start, |stretch| stretch.first.min(log_start));
        let end = log_end.max(start);
        Log { partition, start_offset: log_start, committed, stretches, extent: (start, end), exists: state.is_some() }
    }

    pub fn fate_at(&self, offset: u64) -> Option<Fate> {
        self.within((offset, offset + 1)).next().map(|stretch| stretch.fate)
    }

    pub fn within(&self, (first, end): Span) -> impl Iterator<Item = Stretch> {
        let clipped = move |it: &Stretch| Stretch { first: it.first.max(first), end: it.end.min(end), ..*it };
        self.stretches.iter().map(clipped).filter(|stretch| stretch.first < stretch.end)
    }
}
