//! Ownership intervals: who owned each partition of a group, and when nobody did.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::ids::{Name, TopicPartition};
use protocol::time::{Duration, Time};

/// Finished spans are shared between checkpoints in chunks of this size.
const CHUNK: usize = 128;
/// Chunks that a group keeps. Older spans survive only in the sums.
const CHUNKS_MAX: usize = 256;

/// An interval in which a partition had one owner, or none although a member subscribed to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnershipSpan {
    /// The owned or unowned partition.
    pub partition: TopicPartition,
    /// The consumer's name; `None` while the partition waits for an owner.
    pub owner: Option<Name>,
    /// When it began.
    pub from: Time,
    /// When it ended; `None` while it lasts.
    pub to: Option<Time>,
}

/// The spans of one group.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Spans {
    chunks: Vec<Rc<[OwnershipSpan]>>,
    tail: Vec<OwnershipSpan>,
    open: BTreeMap<TopicPartition, OwnershipSpan>,
    /// Where the two sums begin, each with the unowned time of dropped spans that belongs to it.
    pub since_restart: Origin,
    pub since_change: Origin,
}

/// The start of a sum of unowned time.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Origin {
    time: Time,
    dropped: Duration,
}

impl Origin {
    pub fn at(time: Time) -> Origin {
        Origin { time, dropped: Duration::ZERO }
    }
}

impl OwnershipSpan {
    /// Microseconds without an owner after `from`. A span that still lasts counts up to `now`.
    fn unowned(&self, from: Time, now: Time) -> u64 {
        if self.owner.is_some() { 0 } else { self.to.unwrap_or(now).0.saturating_sub(self.from.max(from).0) }
    }
}

impl Spans {
    /// Starts a span, unless the partition's current one has the same owner.
    pub fn begin(&mut self, partition: &TopicPartition, owner: Option<&Name>, now: Time) {
        if self.open.get(partition).is_some_and(|span| span.owner.as_ref() == owner) {
            return;
        }
        let span = OwnershipSpan { partition: partition.clone(), owner: owner.cloned(), from: now, to: None };
        if let Some(ended) = self.open.insert(partition.clone(), span) {
            self.keep(ended, now);
        }
    }

    pub fn end(&mut self, partition: &TopicPartition, now: Time) {
        if let Some(ended) = self.open.remove(partition) {
            self.keep(ended, now);
        }
    }

    pub fn end_where(&mut self, ends: &dyn Fn(&OwnershipSpan) -> bool, now: Time) {
        let ended: Vec<_> = self.open.values().filter(|span| ends(span)).map(|span| span.partition.clone()).collect();
        ended.iter().for_each(|partition| self.end(partition, now));
    }

    /// Finished spans by end time, then open ones.
    pub fn iter(&self) -> impl Iterator<Item = &OwnershipSpan> {
        self.chunks.iter().flat_map(|chunk| chunk.iter()).chain(&self.tail).chain(self.open.values())
    }

    pub fn unowned_count(&self) -> usize {
        self.open.values().filter(|span| span.owner.is_none()).count()
    }

    pub fn unowned_time(&self, origin: Origin, now: Time) -> Duration {
        Duration(origin.dropped.0 + self.iter().map(|span| span.unowned(origin.time, now)).sum::<u64>())
    }

    fn keep(&mut self, span: OwnershipSpan, now: Time) {
        self.tail.push(OwnershipSpan { to: Some(now), ..span });
        if self.tail.len() == CHUNK {
            self.chunks.push(std::mem::take(&mut self.tail).into());
        }
        if self.chunks.len() > CHUNKS_MAX {
            let oldest = self.chunks.remove(0);
            for origin in [&mut self.since_restart, &mut self.since_change] {
                origin.dropped.0 += oldest.iter().map(|span| span.unowned(origin.time, now)).sum::<u64>();
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dropped_spans_stay_in_the_sum() {
        let (mut spans, owner) = (Spans::default(), Name::from("A"));
        let partition = TopicPartition { topic: "orders".into(), partition: 0 };
        let rounds = (CHUNK * CHUNKS_MAX) as u64;
        for round in 0..rounds {
            spans.begin(&partition, None, Time(round * 10));
            spans.begin(&partition, Some(&owner), Time(round * 10 + 3));
        }
        assert!(spans.iter().count() <= CHUNK * (CHUNKS_MAX + 1));
        assert_eq!(spans.unowned_time(spans.since_restart, Time(rounds * 10)), Duration(rounds * 3));
        let last = OwnershipSpan { partition, owner: Some(owner), from: Time(rounds * 10 - 7), to: None };
        assert_eq!(spans.iter().last(), Some(&last));
    }
}
