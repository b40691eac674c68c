//! Buffers fetched records and hands them to `poll`.
//!
//! Follows `FetchCollector` and `CompletedFetch` of Kafka 4.3.1.

use std::collections::VecDeque;
use std::rc::Rc;

use litemap::LiteMap;
use protocol::event::EventKind;
use protocol::group::GroupEvent;
use protocol::ids::TopicPartition;
use protocol::message::FetchedPartition;
use protocol::note::{Note, PolledPart};
use protocol::record::Record;
use protocol::time::Duration;
use runtime::outbox::{Copied, Outbox};

use super::Fetcher;
use super::fetching::Piece;
use crate::consumer::network_client::NetworkClient;
use crate::consumer::plan::HandOver;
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
    /// How many records are left.
    pub count: u64,
    /// The size of the batches that were fetched.
    pub size_bytes: u64,
}

/// The records that one `poll` returns for a partition.
#[derive(Clone, Debug, Default)]
pub(crate) struct Polled {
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
        self.count -= taken;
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
        let has_queue = self.plan.settings.queue_limits.is_some();
        // The records of a paused partition would block the queue.
        let Some(position) = state.next_offset().filter(|_| !(has_queue && state.is_paused)) else { return };
        state.failures = 0;
        if state.watched.take().is_some() {
            // The log has grown, so the next fetch continues from the position.
            return;
        }
        let filtered = self.filter_visible(fetched, position, state);
        if filtered.is_cut {
            state.watched = Some(filtered.bound);
        }
        self.count_bytes(broker, filtered.bytes, client);
        if filtered.end > position {
            let completed = CompletedFetch {
                partition: fetched.partition.clone(),
                from: position,
                count: filtered.pieces.iter().map(Piece::count).sum(),
                size_bytes: filtered.bytes,
                pieces: filtered.pieces.into(),
                end: filtered.end,
            };
            if has_queue && (state.queued_to.replace(completed.end).is_some() || !subscriptions.backlog.is_empty()) {
                subscriptions.backlog.push(Rc::new(completed));
            } else {
                subscriptions.buffer.push_back(completed);
            }
        }
    }

    /// The brokers that get no fetch until their buffered records are polled.
    pub(super) fn held_back(&self, client: &NetworkClient, subscriptions: &SubscriptionState) -> LiteMap<u32, ()> {
        let mut brokers = LiteMap::new_vec();
        if self.plan.settings.queue_limits.is_some() {
            return brokers;
        }
        for CompletedFetch { partition, .. } in &subscriptions.buffer {
            let state = subscriptions.partitions.get(partition).filter(|state| !state.is_paused && !state.is_held);
            if let Some(broker) = state.and_then(|state| state.host(partition, client)) {
                brokers.insert(broker, ());
            }
        }
        brokers
    }

    /// Takes up to `max.poll.records` out of the buffer and moves the positions.
    pub fn collect(
        &mut self,
        subscriptions: &mut SubscriptionState,
        thread: &mut ApplicationThread,
        outbox: &mut Outbox,
    ) -> Vec<(TopicPartition, u64, u64, u64)> {
        if subscriptions.buffer.is_empty() {
            return Vec::new();
        }
        // How records are handed over only matters if processing takes time.
        let takes_time = thread.processing > Duration::ZERO;
        if thread.polls_ahead() && (takes_time || thread.work.is_some() || !subscriptions.queue.is_empty()) {
            self.fill_queue(subscriptions);
            return Vec::new();
        }
        let hand_over = if takes_time { self.plan.commit.hand_over } else { HandOver::Poll };
        let polled = self.take_buffered(hand_over, subscriptions);
        self.return_records(polled, thread, outbox)
    }

    /// Polls records for a framework's queue, until that is full.
    fn fill_queue(&self, subscriptions: &mut SubscriptionState) {
        while subscriptions.queue.len() < self.plan.commit.poll_ahead as usize
            && let Some(record) = self.take_buffered(HandOver::Record, subscriptions).pop()
        {
            subscriptions.queue.push_back(record);
        }
    }

    fn take_buffered(
        &self,
        hand_over: HandOver,
        subscriptions: &mut SubscriptionState,
    ) -> Vec<(TopicPartition, Polled)> {
        loop {
            // A fetch may hold nothing but markers and aborted records.
            let polled = self.take_from_buffer(hand_over, subscriptions);
            if !subscriptions.refill_buffer() || !polled.is_empty() {
                return polled;
            }
        }
    }

    fn take_from_buffer(
        &self,
        hand_over: HandOver,
        subscriptions: &mut SubscriptionState,
    ) -> Vec<(TopicPartition, Polled)> {
        let mut room = if hand_over == HandOver::Record { 1 } else { u64::from(self.plan.settings.records_max) };
        let mut polled: Vec<(TopicPartition, Polled)> = Vec::with_capacity(subscriptions.buffer.len());
        for _ in 0..subscriptions.buffer.len() {
            let Some(mut completed) = subscriptions.buffer.pop_front() else { break };
            let Some(state) = subscriptions.partitions.get_mut(&completed.partition) else { continue };
            if state.position != Some(completed.from) {
                continue;
            }
            if room > 0 && !state.is_paused && !state.is_held {
                let own = &completed.partition;
                let known = polled.iter().position(|(other, _)| other.partition == own.partition && other == own);
                let place = known.unwrap_or_else(|| {
                    polled.push((own.clone(), Polled::default()));
                    polled.len() - 1
                });
                room -= completed.take(room, &mut polled[place].1);
                state.position = Some(completed.from);
                // Markers and aborted records count as consumed, even though the application gets no record.
                state.stored = state.position;
                if state.queued_to == state.position {
                    state.clear_queued();
                }
                if hand_over == HandOver::Partition && polled[place].1.count > 0 {
                    room = 0;
                }
            }
            if !completed.pieces.is_empty() || (state.queued_to.is_some() && completed.from < completed.end) {
                subscriptions.buffer.push_back(completed);
            }
        }
        polled.retain(|(_, part)| part.count > 0);
        polled
    }

    /// Emits the records that `poll` returns, partition by partition.
    pub fn return_records(
        &mut self,
        mut polled: Vec<(TopicPartition, Polled)>,
        thread: &mut ApplicationThread,
        outbox: &mut Outbox,
    ) -> Vec<(TopicPartition, u64, u64, u64)> {
        let order = (polled.len() > 1).then(|| {
            let names: Vec<(&str, u32)> = polled.iter().map(|(it, _)| (&*it.topic, it.partition)).collect();
            assignor::java::partition_map_order(&names)
        });
        let mut returned = Vec::with_capacity(polled.len());
        for turn in 0..polled.len() {
            let (partition, part) = &mut polled[order.as_ref().map_or(turn, |order| order[turn] as usize)];
            let part = std::mem::take(part);
            self.read_count += part.count - part.records.len() as u64;
            self.first_reads.record(partition, part.first);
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
        let filler_end = part.first + part.count - part.records.len() as u64;
        for (first_offset, end) in outbox.already_processed(&group, partition, part.first, part.end) {
            let is_inside = |(offset, _): &&(u64, Rc<Record>)| *offset >= first_offset && *offset < end;
            let filler_count = end.min(filler_end).saturating_sub(first_offset);
            let count = filler_count + part.records.iter().filter(is_inside).count() as u64;
            if count > 0 {
                self.repeated_count += count;
                let (consumer, partition) = (self.plan.name.clone(), partition.clone());
                emit(GroupEvent::RecordsReadAgain { consumer, partition, first_offset, count }, outbox);
            }
        }
    }
}
