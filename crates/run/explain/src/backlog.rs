//! Finds the records that a reader has yet to read. A reader is a group, or a consumer without a group.

use std::collections::BTreeMap;

use audit::{Processed, Span};
use engine::event::{Name, TopicPartition};
use engine::share::RecordState;
use engine::snapshot::{ConsumerSnapshot, ConsumerState, SharePartitionSnapshot};
use ordering::Order;

use crate::logs::records_between;
use crate::run::RunFacts;

/// What a reader has left in one partition.
pub(crate) struct Backlog<'a> {
    pub partition: TopicPartition,
    /// The consumer that has a position there. The members of a share group have none.
    pub owner: Option<&'a ConsumerSnapshot>,
    /// Where reading goes on. It can be below the log start offset.
    pub next: u64,
    /// The records from there on that the reader may receive. For a share group, those that it has not finished.
    pub records: u64,
    /// Whether one of them has been there for longer than a fetch takes.
    pub has_waited: bool,
}

impl<'a> RunFacts<'a> {
    pub fn readers(&self) -> Vec<&'a Name> {
        let mut readers = Vec::new();
        for consumer in &self.snapshot.consumers {
            let reader = consumer.group().unwrap_or(&consumer.name);
            if !readers.contains(&reader) {
                readers.push(reader);
            }
        }
        readers
    }

    /// The number of records in a span whose state for a consumer's reader is accepted. This includes deleted records.
    pub(crate) fn count_for(
        &self,
        consumer: &ConsumerSnapshot,
        partition: &TopicPartition,
        span: Span,
        is_counted: fn(Processed) -> bool,
    ) -> u64 {
        let reader = consumer.group().unwrap_or(&consumer.name);
        let ledger = self.audit.ledger(reader, partition, span, !consumer.is_read_committed);
        ledger.into_iter().filter(|(_, state)| is_counted(*state)).map(|((first, end), _)| end - first).sum()
    }

    /// The partitions in which a reader is not at the end.
    pub(crate) fn backlogs(&self, reader: &Name, members: &[&'a ConsumerSnapshot]) -> Vec<Backlog<'a>> {
        let mut started = members.iter().filter(|member| member.state != ConsumerState::NotStarted);
        let Some(first) = started.next() else { return Vec::new() };
        if first.is_share() {
            let shares = self.snapshot.share_partitions.iter().filter(|share| share.group == *reader);
            return shares.filter_map(|share| self.share_backlog(share)).collect();
        }

        // The group goes on from its committed offsets, except where a member has a position.
        let mut starts = BTreeMap::new();
        for offsets in self.snapshot.group_offsets.iter().filter(|offsets| offsets.group == *reader) {
            starts.extend(offsets.committed.iter().map(|(own, next)| ((&*own.topic, own.partition), (*next, None))));
        }
        let mut owners = members.to_vec();
        owners.retain(|member| self.keeps_positions(member));
        owners.order_by_key(|member| usize::from(member.state == ConsumerState::Running));
        for owner in owners {
            let known = owner.positions.iter().filter(|own| own.is_known);
            starts.extend(known.map(|own| ((&*own.topic, own.partition), (own.position, Some(owner)))));
        }

        // A consumer forgets its subscription when it closes, so then the committed offsets tell what the group reads.
        let has_ended = members.iter().all(|member| !member.state.is_alive());
        let mut backlogs = Vec::new();
        for topic in self.snapshot.topics.iter().filter(|topic| !topic.is_internal) {
            let is_subscribed = members.iter().any(|member| {
                member.whole_topics.contains(&topic.name) || (member.is_subscribed && member.reads(&topic.name))
            });
            for state in topic.partitions.iter().filter(|state| state.high_watermark > 0) {
                let (next, owner) = match starts.get(&(&*topic.name, state.partition)) {
                    Some(&(next, owner)) if owner.is_some() || is_subscribed || has_ended => (next, owner),
                    None if is_subscribed && !first.starts_at_end => (state.log_start_offset, None),
                    _ => continue,
                };
                let consumer = owner.unwrap_or(first);
                let end = if consumer.is_read_committed { state.last_stable_offset } else { state.high_watermark };
                let partition = TopicPartition { topic: topic.name.clone(), partition: state.partition };
                let next = owner.map_or(next, |owner| self.next_to_deliver(owner, &partition, next));
                if next >= end {
                    continue;
                }
                let stored = (next.max(state.log_start_offset), end);
                let records = match self.log(&partition) {
                    Some(log) if !consumer.is_read_committed => records_between(log, next, end),
                    _ => self.count_for(consumer, &partition, stored, |_| true),
                };
                let has_waited = records > 0 && self.is_old(&partition, stored.0);
                backlogs.push(Backlog { partition, owner, next, records, has_waited });
            }
        }
        backlogs
    }

    /// A binding of librdkafka can poll ahead of a busy application, so that its position is beyond queued records.
    fn next_to_deliver(&self, consumer: &ConsumerSnapshot, partition: &TopicPartition, position: u64) -> u64 {
        let is_ahead = consumer.is_librdkafka && consumer.unprocessed_count() > 0;
        let Some(group) = consumer.group().filter(|_| is_ahead) else { return position };
        let latest =
            consumer.recent.iter().rfind(|own| own.partition == partition.partition && own.topic == partition.topic);
        let span = (latest.map_or(0, |latest| latest.offset), position);
        let ledger = self.audit.ledger(group, partition, span, !consumer.is_read_committed);
        let Some(((first, _), _)) = ledger.into_iter().find(|(_, state)| *state == Processed::NotYet) else {
            return position;
        };
        let in_hand: u64 =
            consumer.unprocessed.iter().filter(|(own, _)| own == partition).map(|(_, count)| count).sum();
        position.min(first + in_hand)
    }

    /// Whether reading will go on from a consumer's positions.
    fn keeps_positions(&self, consumer: &ConsumerSnapshot) -> bool {
        match consumer.state {
            ConsumerState::Running => true,
            _ if consumer.group().is_none() => true,
            state => state.is_alive() && (!consumer.is_subscribed || self.snapshot.is_member(&consumer.name)),
        }
    }

    fn is_old(&self, partition: &TopicPartition, offset: u64) -> bool {
        self.appended(partition, offset).is_some_and(|appended| self.is_long_ago(appended.time))
    }

    fn share_backlog(&self, share: &SharePartitionSnapshot) -> Option<Backlog<'a>> {
        let partition = share.partition.clone();
        let next = share.start_offset.or(share.persisted.map(|persisted| persisted.start_offset))?;
        let count = |state: RecordState| share.in_flight.iter().filter(|record| record.state == state).count() as u64;
        let undelivered = self.unread(&partition, share.end_offset.unwrap_or(next).max(next));
        let records = undelivered + count(RecordState::Available) + count(RecordState::Acquired);
        let available = share.in_flight.iter().find(|record| record.state == RecordState::Available);
        let waiting =
            available.map(|record| record.offset).or((undelivered > 0).then(|| share.end_offset.unwrap_or(next)));
        let has_waited = waiting.is_some_and(|offset| self.is_old(&partition, offset));
        (records > 0).then_some(Backlog { partition, owner: None, next, records, has_waited })
    }
}
