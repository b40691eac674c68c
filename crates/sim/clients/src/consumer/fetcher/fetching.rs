//! Sends Fetch requests and filters their responses.
//!
//! Follows `AbstractFetch` of Kafka 4.3.1. A consumer has at most one fetch at each broker. It waits there until there
//! is something to return, and a fetch for other offsets replaces it.

use std::rc::Rc;

use protocol::aborted::AbortedFilter;
use protocol::batch::{Batch, Control};
use protocol::error::KafkaError;
use protocol::event::{Api, EventKind, RefreshReason};
use protocol::ids::TopicPartition;
use protocol::message::{FetchPositions, FetchedPartition, Payload, ShareFetch};
use protocol::record::Record;
use protocol::snapshot::ReadRecord;
use protocol::time::Time;
use protocol::transaction::MarkerKind;
use runtime::outbox::Outbox;

use super::Fetcher;
use crate::connections::REQUEST_TIMEOUT;
use crate::consumer::network_client::NetworkClient;
use crate::consumer::subscriptions::{PartitionState, SubscriptionState};

/// The number of recent records kept for snapshots.
const RECENT_MAX: usize = 64;

/// A Fetch request in flight.
#[derive(Clone, Debug)]
pub(crate) struct Fetching {
    pub request: u64,
    from: Rc<FetchPositions>,
    sent: Time,
    /// When its last wait ends, if it is not repeated any more and a new fetch would differ. Otherwise [`Time::MAX`].
    ends: Time,
    /// When the request times out. Only set while the broker is known to be unresponsive.
    pub deadline: Option<Time>,
    /// The network may have dropped the request or its response, so the deadline stays.
    pub may_be_lost: bool,
}

impl Fetcher {
    /// Sends a fetch to every broker that has none in flight, or has one for different offsets.
    pub fn fetch(&mut self, client: &mut NetworkClient, subscriptions: &mut SubscriptionState, outbox: &mut Outbox) {
        if subscriptions.is_queue_full() {
            self.cancel_stale_fetches(subscriptions);
            return self.stop_repeating(outbox.now(), client, outbox);
        }
        let (now, held_back) = (outbox.now(), self.held_back(client, subscriptions));
        let SubscriptionState { partitions, buffer, .. } = subscriptions;
        let waits_for_poll = self.plan.settings.queue_limits.is_none();
        let is_buffered = |partition: &TopicPartition| {
            waits_for_poll && buffer.iter().any(|completed| completed.partition == *partition)
        };
        partitions.plan_fetches(now, client, &is_buffered);
        if !partitions.leaderless.iter().all(is_buffered) {
            client.metadata.request(RefreshReason::Error);
        }
        let mut in_flight = 0;
        for next in &mut partitions.fetches {
            let broker = next.broker;
            if held_back.contains_key(&broker) || !client.connections.may_send(broker, now) {
                self.fetching.remove(&broker);
                continue;
            }
            in_flight += 1;
            match self.fetching.get_mut(&broker).filter(|sent| now <= sent.ends) {
                Some(sent) if Rc::ptr_eq(&sent.from, &next.from) || sent.from.offsets().eq(next.from.offsets()) => {
                    (sent.from, sent.ends) = (Rc::clone(&next.from), Time::MAX);
                    client.repeat_fetch(broker, sent.request, outbox);
                }
                _ => next.sent = Some(self.send_fetch(broker, &next.from, client, outbox)),
            }
        }
        if self.fetching.len() > in_flight {
            self.fetching.retain(|broker, _| partitions.fetches.iter().any(|next| next.broker == *broker));
        }
        if client.long_polls.len() > in_flight {
            client.abandon_fetches(now, |broker| self.fetching.contains_key(&broker), outbox);
        }
    }

    /// Lets the fetches in flight end with the wait that is running at `at`. Unless `fetch.min.bytes` makes the start of
    /// a wait matter, a later poll can revive them without a new request.
    pub fn stop_repeating(&mut self, at: Time, client: &mut NetworkClient, outbox: &mut Outbox) {
        let limits = self.plan.settings.limits;
        for fetch in self.fetching.iter_mut().map(|(_, value)| value).filter(|_| limits.bytes_min > 1) {
            fetch.ends = fetch.ends.min(ShareFetch::wait_end(fetch.sent, limits.wait_max, at.max(fetch.sent)));
        }
        client.abandon_fetches(at, |_| false, outbox);
    }

    /// Cancels the fetches for offsets that the consumer has left, because their responses would skip records.
    pub fn cancel_stale_fetches(&mut self, subscriptions: &SubscriptionState) {
        let wanted = |partition: &TopicPartition| subscriptions.partitions.get(partition)?.fetch_offset();
        self.fetching
            .retain(|_, fetch| fetch.from.offsets().all(|(partition, offset)| wanted(partition) == Some(offset)));
    }

    fn send_fetch(
        &mut self,
        broker: u32,
        from: &Rc<FetchPositions>,
        client: &mut NetworkClient,
        outbox: &mut Outbox,
    ) -> u64 {
        let settings = &self.plan.settings;
        let (rack, limits, is_committed_only) = (settings.rack.clone(), settings.limits, settings.is_committed_only);
        let payload = Payload::Fetch { from: Rc::clone(from), sender: client.number, rack, limits, is_committed_only };
        let request = client.send(Api::Fetch, broker, payload, false, outbox);
        client.long_polls.insert(broker, request);
        let deadline = self.silent.contains(&broker).then(|| outbox.now() + REQUEST_TIMEOUT);
        let (sent, ends) = (outbox.now(), Time::MAX);
        self.fetching
            .insert(broker, Fetching { request, from: Rc::clone(from), sent, ends, deadline, may_be_lost: false });
        request
    }

    /// After a follower's error, the consumer falls back to the leader. A leader's error triggers a metadata refresh or
    /// an offset reset.
    pub fn fetch_failed(
        &self,
        fetched: &FetchedPartition,
        error: &KafkaError,
        broker: u32,
        now: Time,
        client: &mut NetworkClient,
        subscriptions: &mut SubscriptionState,
    ) -> Result<(), KafkaError> {
        let partition = &fetched.partition;
        let Some(state) = subscriptions.partitions.get_mut(partition) else { return Ok(()) };
        let is_follower = state.preferred.take().is_some();
        state.watched = None;
        let is_out_of_range = error.error == "OFFSET_OUT_OF_RANGE";
        if !is_out_of_range {
            client.metadata.request(RefreshReason::Error);
        }
        let waits = self.plan.behavior.waits_past_end && state.next_offset() > Some(fetched.high_watermark);
        match (is_follower, is_out_of_range && !waits) {
            (true, _) => {}
            (false, true) if state.queued_to.is_some() => state.is_draining = true,
            (false, true) => self.out_of_range(partition, error, broker, now, client, subscriptions)?,
            (false, false) => state.back_off(now, &mut client.jitter),
        }
        Ok(())
    }

    /// Consumes the visible records of a response immediately.
    pub fn take(
        &mut self,
        fetched: &FetchedPartition,
        broker: u32,
        client: &NetworkClient,
        subscriptions: &mut SubscriptionState,
        outbox: &mut Outbox,
    ) {
        let Some(state) = subscriptions.partitions.get_mut(&fetched.partition) else { return };
        let Some(position) = state.position else { return };
        state.failures = 0;
        if state.watched.take().is_some() {
            // The log has grown, so the next fetch continues from the position.
            return;
        }
        let filtered = self.filter_visible(fetched, position, state);
        state.position = Some(filtered.end);
        if filtered.is_cut {
            // Another fetch would immediately return the same records.
            state.watched = Some(filtered.bound);
        }
        if let Some(Piece::Record(first, _) | Piece::Filler { from: first, .. }) = filtered.pieces.first() {
            self.first_reads.record(&fetched.partition, *first);
        }
        let mut records: Vec<(u64, Rc<Record>)> = Vec::new();
        for piece in filtered.pieces {
            match piece {
                Piece::Record(offset, record) => records.push((offset, record)),
                Piece::Filler { from, until } => self.read_count += until - from,
            }
        }
        self.count_bytes(broker, filtered.bytes, client);
        self.show(&fetched.partition, records, outbox);
    }

    /// Selects the records that the application may see, and computes the next position.
    pub(super) fn filter_visible(
        &mut self,
        fetched: &FetchedPartition,
        position: u64,
        state: &mut PartitionState,
    ) -> Filtered {
        let bound =
            if self.plan.settings.is_committed_only { fetched.last_stable_offset } else { fetched.high_watermark };
        let until = bound.saturating_sub(self.plan.behind);
        let mut aborted =
            (self.plan.drops_aborted && !fetched.aborted.is_empty()).then(|| AbortedFilter::new(&fetched.aborted));
        let mut filtered = Filtered { pieces: Vec::new(), end: position, bytes: 0, bound, is_cut: false };
        for batch in fetched.batches.iter().filter(|batch| batch.end() > position) {
            filtered.bytes += u64::from(batch.size_bytes);
            let at = filtered.end;
            let end = batch.end().min(until).max(at);
            let is_due = |(offset, _): &(u64, Rc<Record>)| *offset >= at && *offset < end;
            let due = batch.entries().filter(is_due);
            // The position advances past markers and aborted records, which most applications never see.
            if aborted.as_mut().is_some_and(|aborted| aborted.drops(batch)) {
                self.skipped_count += due.count() as u64;
            } else if let Some(control) = batch.control {
                let markers = due.filter(|_| self.plan.behavior.returns_markers);
                filtered
                    .pieces
                    .extend(markers.map(|(offset, record)| Piece::Record(offset, as_message(&record, control))));
            } else {
                filtered.pieces.extend(due.map(|(offset, record)| Piece::Record(offset, record)));
                let filler = without_content(batch, at, end);
                if filler > 0 {
                    filtered.pieces.push(Piece::Filler { from: at, until: at + filler });
                }
            }
            filtered.end = end;
            state.epoch = Some(batch.leader_epoch);
            if end < batch.end() {
                filtered.is_cut = true;
                break;
            }
        }
        filtered
    }

    pub(super) fn count_bytes(&mut self, broker: u32, bytes: u64, client: &NetworkClient) {
        let rack = &self.plan.settings.rack;
        if rack.is_some() && client.metadata.racks.get(&broker) == Some(rack) {
            self.read_bytes.0 += bytes;
        } else {
            self.read_bytes.1 += bytes;
        }
    }

    /// The application gets records, at most `max.poll.records` at a time.
    fn show(&mut self, partition: &TopicPartition, records: Vec<(u64, Rc<Record>)>, outbox: &mut Outbox) {
        self.remember_records(partition, &records, outbox);
        for polled in records.chunks(self.plan.settings.records_max as usize) {
            outbox.emit(EventKind::RecordsRead {
                consumer: Rc::clone(&self.plan.name),
                partition: partition.clone(),
                first_offset: polled[0].0,
                records: polled.iter().map(|(_, record)| Rc::clone(record)).collect(),
            });
        }
    }

    /// Counts the returned records and keeps the latest for snapshots.
    pub(super) fn remember_records(
        &mut self,
        partition: &TopicPartition,
        records: &[(u64, Rc<Record>)],
        outbox: &Outbox,
    ) {
        self.read_count += records.len() as u64;
        for (offset, record) in &records[records.len().saturating_sub(RECENT_MAX)..] {
            if self.recent.len() == RECENT_MAX {
                self.recent.pop_front();
            }
            self.recent.push_back(ReadRecord {
                topic: Rc::clone(&partition.topic),
                partition: partition.partition,
                offset: *offset,
                read: outbox.moment,
                record: Rc::clone(record),
            });
        }
    }
}

/// A part of what was fetched.
#[derive(Clone, Debug)]
pub(crate) enum Piece {
    Record(u64, Rc<Record>),
    /// Records without content.
    Filler {
        from: u64,
        until: u64,
    },
}

impl Piece {
    /// How many records it stands for.
    pub fn count(&self) -> u64 {
        match self {
            Piece::Record(..) => 1,
            Piece::Filler { from, until } => until - from,
        }
    }
}

/// The part of a response that the application may see.
pub(crate) struct Filtered {
    pub pieces: Vec<Piece>,
    /// The position after it.
    pub end: u64,
    pub bytes: u64,
    /// The high watermark, or the last stable offset.
    pub bound: u64,
    /// Only part of the last batch is visible so far.
    pub is_cut: bool,
}

/// A marker as an ordinary message. Its key holds a version and the marker's type, and its value a version and the
/// coordinator's epoch (`ControlRecordType` and `EndTransactionMarker`).
fn as_message(record: &Record, control: Control) -> Rc<Record> {
    let kind = u8::from(control.marker == MarkerKind::Commit);
    let value = &u64::from(control.coordinator_epoch).to_be_bytes()[2..];
    Rc::new(Record {
        key: Some([0, 0, 0, kind].into()),
        key_text: Some(format!("0x{kind:08x}").into()),
        value: Some(String::from_utf8_lossy(value).as_ref().into()),
        value_size: value.len() as u32,
        ..record.clone()
    })
}

/// Records without content between two offsets.
fn without_content(batch: &Batch, from: u64, until: u64) -> u64 {
    if batch.records.is_empty() { until.saturating_sub(from).min(u64::from(batch.count)) } else { 0 }
}
