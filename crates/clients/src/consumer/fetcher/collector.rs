//! Buffers fetched records and hands them to `poll`.
//!
//! Follows `FetchCollector` and `CompletedFetch` of Kafka 4.3.1.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use protocol::event::EventKind;
use protocol::group::GroupEvent;
use protocol::ids::TopicPartition;
use protocol::message::FetchedPartition;
use protocol::note::{Note, PolledPart};
use protocol::order;
use protocol::record::Record;
use protocol::time::Duration;
use runtime::outbox::{Copied, Outbox};

use super::Fetcher;
use super::fetching::Piece;
use crate::consumer::network_client::NetworkClient;
use crate::consumer::subscriptions::SubscriptionState;
use crate::consumer::thread::{ApplicationThread, emit};

/// Records of a partition that were fetched and not polled yet.
#[derive(Clone, Debug)]
pub(crate) struct CompletedFetch {
    pub partition: TopicPartition,
    /// The offset at which it continues. The fetch is stale if the consumer's position differs.
    from: u64,
    pieces: VecDeque<Piece>,
    /// The position after all of its records have been polled.
    end: u64,
}

/// The records that one `poll` returns for a partition.
#[derive(Debug, Default)]
struct Polled {
    records: Vec<(u64, Rc<Record>)>,
    first: u64,
    end: u64,
    count: u64,
}

impl CompletedFetch {
    /// The heap bytes of a clone, with records that were rebuilt for it.
    pub fn own_bytes(&self) -> u64 {
        (size_of::<CompletedFetch>() + self.pieces.len() * (size_of::<Piece>() + size_of::<Record>())) as u64
    }

    /// How many records it holds.
    pub fn count(&self) -> u64 {
        let count = |piece: &Piece| match piece {
            Piece::Record(..) => 1,
            Piece::Filler { from, until } => until - from,
        };
        self.pieces.iter().map(count).sum()
    }

    /// Takes up to `room` records and returns their number.
    fn take(&mut self, room: u64, polled: &mut Polled) -> u64 {
        let mut taken = 0;
        let is_new = polled.count == 0;
        while taken < room
            && let Some(piece) = self.pieces.pop_front()
        {
            let (first, end) = match piece {
                Piece::Record(offset, record) => {
                    polled.records.push((offset, record));
                    taken += 1;
                    (offset, offset + 1)
                }
                Piece::Filler { from, until } => {
                    let end = until.min(from + (room - taken));
                    if end < until {
                        self.pieces.push_front(Piece::Filler { from: end, until });
                    }
                    taken += end - from;
                    (from, end)
                }
            };
            if is_new && polled.end == 0 {
                polled.first = first;
            }
            polled.end = end;
            self.from = end;
        }
        if self.pieces.is_empty() {
            self.from = self.end;
        }
        polled.count += taken;
        taken
    }
}

impl Fetcher {
    /// Keeps what was fetched until `poll` takes it.
    pub fn keep(
        &mut self,
        fetched: &FetchedPartition,
        broker: u32,
        client: &NetworkClient,
        subscriptions: &mut SubscriptionState,
    ) {
        let Some(state) = subscriptions.partitions.get_mut(&fetched.partition) else { return };
        let Some(position) = state.position else { return };
        state.failures = 0;
        if state.watched.take().is_some() {
            // The log has grown, so the next fetch continues from the position.
            return;
        }
        let filtered = self.filter_visible(fetched, position, subscriptions);
        if let Some(state) = subscriptions.partitions.get_mut(&fetched.partition).filter(|_| filtered.is_cut) {
            state.watched = Some(filtered.bound);
        }
        self.count_bytes(broker, filtered.bytes, client);
        if filtered.end > position {
            let completed = CompletedFetch {
                partition: fetched.partition.clone(),
                from: position,
                pieces: filtered.pieces.into(),
                end: filtered.end,
            };
            subscriptions.buffer.push_back(completed);
        }
    }

    /// The partitions with buffered records, and the brokers that get no fetch until those are polled.
    pub(super) fn buffered(
        &self,
        client: &NetworkClient,
        subscriptions: &SubscriptionState,
    ) -> (BTreeSet<TopicPartition>, BTreeSet<u32>) {
        let buffered = order::set(subscriptions.buffer.iter().map(|completed| completed.partition.clone()));
        let is_free = |partition: &&TopicPartition| {
            subscriptions.partitions.get(*partition).is_some_and(|state| !state.is_paused && !state.is_held)
        };
        let host = |partition: &TopicPartition| {
            let preferred = subscriptions.partitions.get(partition).and_then(|state| state.preferred);
            let leader = || client.metadata.leader(&partition.topic, partition.partition);
            preferred.map(|(follower, _)| follower).or_else(leader)
        };
        let brokers = order::set(buffered.iter().filter(is_free).filter_map(host));
        (buffered, brokers)
    }

    /// Takes up to `max.poll.records` out of the buffer and moves the positions.
    pub fn collect(
        &mut self,
        subscriptions: &mut SubscriptionState,
        thread: &mut ApplicationThread,
        outbox: &mut Outbox,
    ) -> Vec<(TopicPartition, u64, u64, u64)> {
        // A librdkafka poll returns one message, which only matters if processing takes time.
        let is_single = self.plan.is_librdkafka() && thread.processing > Duration::ZERO;
        let mut room = if is_single { 1 } else { u64::from(self.plan.settings.records_max) };
        let mut polled: BTreeMap<TopicPartition, Polled> = BTreeMap::new();
        let mut order: Vec<TopicPartition> = Vec::new();
        let mut buffer = std::mem::take(&mut subscriptions.buffer);
        let mut left = VecDeque::new();
        while let Some(mut completed) = buffer.pop_front() {
            let Some(state) = subscriptions.partitions.get_mut(&completed.partition) else { continue };
            if state.position != Some(completed.from) {
                continue;
            }
            if room > 0 && !state.is_paused && !state.is_held {
                let part = polled.entry(completed.partition.clone()).or_default();
                if part.count == 0 && !order.contains(&completed.partition) {
                    order.push(completed.partition.clone());
                }
                room -= completed.take(room, part);
                state.position = Some(completed.from);
                // Markers and aborted records count as consumed, even though the application gets no record.
                state.stored = state.position;
            }
            if !completed.pieces.is_empty() {
                left.push_back(completed);
            }
        }
        subscriptions.buffer = left;
        self.return_records(&order, polled, thread, outbox)
    }

    /// Emits the records that `poll` returns, partition by partition.
    fn return_records(
        &mut self,
        order: &[TopicPartition],
        mut polled: BTreeMap<TopicPartition, Polled>,
        thread: &mut ApplicationThread,
        outbox: &mut Outbox,
    ) -> Vec<(TopicPartition, u64, u64, u64)> {
        let filled: Vec<&TopicPartition> =
            order.iter().filter(|partition| polled.get(partition).is_some_and(|part| part.count > 0)).collect();
        let names: Vec<(&str, u32)> = filled.iter().map(|partition| (&*partition.topic, partition.partition)).collect();
        let mut returned = Vec::new();
        for place in assignor::java::partition_map_order(&names) {
            let partition = filled[place as usize];
            let Some(part) = polled.remove(partition) else { continue };
            self.read_count += part.count - part.records.len() as u64;
            self.remember_records(partition, &part.records, outbox);
            if !part.records.is_empty() {
                outbox.emit(EventKind::RecordsRead {
                    consumer: self.plan.name.clone(),
                    partition: partition.clone(),
                    first_offset: part.records[0].0,
                    records: part.records.iter().map(|(_, record)| Rc::clone(record)).collect(),
                });
            }
            self.emit_repeated(partition, &part, outbox);
            self.copy(partition, &part.records, outbox);
            thread.keep_for_output(partition, &part.records);
            returned.push((partition.clone(), part.first, part.end, part.count));
            self.plan.note(outbox, |consumer, group| {
                let (partition, filler_count) = (partition.clone(), part.count - part.records.len() as u64);
                let part = PolledPart { partition, first_offset: part.first, filler_count, records: part.records };
                Note::Polled { consumer, group, part: Rc::new(part) }
            });
        }
        returned
    }

    /// Forwards the records to the `copy_to` producer.
    /// Simplified: a consumer that copies records to another topic sends them as soon as it has polled them, regardless
    /// of its processing time. It skips preloaded filler records.
    fn copy(&self, partition: &TopicPartition, records: &[(u64, Rc<Record>)], outbox: &mut Outbox) {
        let Some((producer, topic)) = &self.plan.copy_to else { return };
        let copies = records.iter().map(|(offset, record)| Copied {
            source: self.plan.source(partition, *offset, record),
            producer: Rc::clone(producer),
            topic: Rc::clone(topic),
            record: Rc::clone(record),
        });
        outbox.copy(copies);
    }

    /// Records that the group had processed before.
    fn emit_repeated(&mut self, partition: &TopicPartition, part: &Polled, outbox: &mut Outbox) {
        let Some(group) = self.plan.settings.member.group.clone() else { return };
        for (first_offset, end) in outbox.already_processed(&group, partition, part.first, part.end) {
            let is_inside = |(offset, _): &&(u64, Rc<Record>)| *offset >= first_offset && *offset < end;
            let count = match part.records.is_empty() {
                true => end - first_offset,
                false => part.records.iter().filter(is_inside).count() as u64,
            };
            if count > 0 {
                self.repeated_count += count;
                let (consumer, partition) = (self.plan.name.clone(), partition.clone());
                emit(GroupEvent::RecordsReadAgain { consumer, partition, first_offset, count }, outbox);
            }
        }
    }
}
