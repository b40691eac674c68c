//! Sends Fetch requests and filters their responses.
//!
//! Follows `AbstractFetch` of Kafka 4.3.1. A consumer has at most one fetch at each broker. It waits there until there
//! is something to return, and a fetch for other offsets replaces it.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::aborted::AbortedFilter;
use protocol::batch::Batch;
use protocol::error::KafkaError;
use protocol::event::{Api, EventKind, RefreshReason};
use protocol::ids::TopicPartition;
use protocol::message::{FetchedPartition, Payload};
use protocol::record::Record;
use protocol::snapshot::ReadRecord;
use protocol::time::Time;
use runtime::outbox::Outbox;

use super::Fetcher;
use crate::connections::REQUEST_TIMEOUT;
use crate::consumer::network_client::NetworkClient;
use crate::consumer::subscriptions::SubscriptionState;

/// The number of recent records kept for snapshots.
const RECENT_MAX: usize = 64;

/// A Fetch request in flight.
#[derive(Clone, Debug)]
pub(crate) struct Fetching {
    pub request: u64,
    from: Vec<(TopicPartition, u64)>,
    /// When the request times out. Only set while the broker is known to be unresponsive.
    pub deadline: Option<Time>,
    /// The network may have dropped the request or its response, so the deadline stays.
    pub may_be_lost: bool,
}

impl Fetcher {
    /// Sends a fetch to every broker that has none in flight, or has one for different offsets.
    pub fn fetch(&mut self, client: &mut NetworkClient, subscriptions: &mut SubscriptionState, outbox: &mut Outbox) {
        let wanted = self.wanted(outbox.now(), client, subscriptions);
        self.fetching.retain(|broker, fetching| wanted.get(broker) == Some(&fetching.from));
        for (broker, from) in wanted {
            if self.fetching.contains_key(&broker) {
                continue;
            }
            let (rack, limits) = (self.plan.settings.rack.clone(), self.plan.settings.limits);
            let is_committed_only = self.plan.settings.is_committed_only;
            let last_read =
                from.iter().map(|(partition, _)| subscriptions.partitions.get(partition)?.last_read()).collect();
            let payload = Payload::Fetch {
                from: from.clone(),
                last_read,
                sender: client.number,
                rack,
                limits,
                is_committed_only,
            };
            let request = client.send(Api::Fetch, broker, payload, false, outbox);
            let deadline = self.silent.contains(&broker).then(|| outbox.now() + REQUEST_TIMEOUT);
            self.fetching.insert(broker, Fetching { request, from, deadline, may_be_lost: false });
        }
    }

    /// The partitions and offsets to fetch from each broker.
    fn wanted(
        &self,
        now: Time,
        client: &mut NetworkClient,
        subscriptions: &mut SubscriptionState,
    ) -> BTreeMap<u32, Vec<(TopicPartition, u64)>> {
        let mut wanted: BTreeMap<u32, Vec<(TopicPartition, u64)>> = BTreeMap::new();
        let mut is_leaderless = false;
        let (buffered, held_back) = self.buffered(client, subscriptions);
        for (partition, state) in &mut subscriptions.partitions {
            let is_free = state.not_before <= now && !state.is_paused && !state.is_held && !state.is_stopped;
            let Some(position) = state.position.filter(|_| is_free && !buffered.contains(partition)) else {
                continue;
            };
            state.preferred.take_if(|(_, until)| *until <= now);
            let leader = client.metadata.leader(&partition.topic, partition.partition);
            match state.preferred.map(|(follower, _)| follower).or(leader) {
                Some(broker) if held_back.contains(&broker) => {}
                Some(broker) if client.connections.may_send(broker, now) => {
                    let from = state.watched.unwrap_or(position);
                    wanted.entry(broker).or_default().push((partition.clone(), from));
                }
                Some(_) => {}
                None => is_leaderless = true,
            }
        }
        if is_leaderless {
            client.metadata.request(RefreshReason::Error);
        }
        wanted
    }

    /// After a follower's error, the consumer falls back to the leader. A leader's error triggers a metadata refresh or
    /// an offset reset.
    pub fn fetch_failed(
        &self,
        partition: &TopicPartition,
        error: &KafkaError,
        broker: u32,
        now: Time,
        client: &mut NetworkClient,
        subscriptions: &mut SubscriptionState,
    ) -> Result<(), KafkaError> {
        let Some(state) = subscriptions.partitions.get_mut(partition) else { return Ok(()) };
        let is_follower = state.preferred.take().is_some();
        state.watched = None;
        let is_out_of_range = error.error == "OFFSET_OUT_OF_RANGE";
        if !is_out_of_range {
            client.metadata.request(RefreshReason::Error);
        }
        match (is_follower, is_out_of_range) {
            (true, _) => {}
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
        let filtered = self.filter_visible(fetched, position, subscriptions);
        let Some(state) = subscriptions.partitions.get_mut(&fetched.partition) else { return };
        state.position = Some(filtered.end);
        if filtered.is_cut {
            // Another fetch would immediately return the same records.
            state.watched = Some(filtered.bound);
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
        subscriptions: &mut SubscriptionState,
    ) -> Filtered {
        let bound =
            if self.plan.settings.is_committed_only { fetched.last_stable_offset } else { fetched.high_watermark };
        let until = bound.saturating_sub(self.plan.behind);
        let mut aborted = AbortedFilter::new(&fetched.aborted);
        let mut filtered = Filtered { pieces: Vec::new(), end: position, bytes: 0, bound, is_cut: false };
        for batch in fetched.batches.iter().filter(|batch| batch.end() > position) {
            filtered.bytes += u64::from(batch.size_bytes);
            let at = filtered.end;
            let end = batch.end().min(until).max(at);
            let is_due = |(offset, _): &(u64, Rc<Record>)| *offset >= at && *offset < end;
            let due = batch.entries().filter(is_due);
            // The position advances past markers and aborted records, which the application never sees.
            if aborted.drops(batch) {
                self.skipped_count += due.count() as u64;
            } else if batch.control.is_none() {
                filtered.pieces.extend(due.map(|(offset, record)| Piece::Record(offset, record)));
                let filler = without_content(batch, at, end);
                if filler > 0 {
                    filtered.pieces.push(Piece::Filler { from: at, until: at + filler });
                }
            }
            filtered.end = end;
            if let Some(state) = subscriptions.partitions.get_mut(&fetched.partition) {
                state.epoch = Some(batch.leader_epoch);
            }
            if end < batch.end() {
                filtered.is_cut = true;
                break;
            }
        }
        filtered
    }

    pub(super) fn count_bytes(&mut self, broker: u32, bytes: u64, client: &NetworkClient) {
        let rack = client.metadata.racks.get(&broker).cloned().flatten();
        if rack.is_some() && rack == self.plan.settings.rack {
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
        for (offset, record) in records {
            self.recent.push_back(ReadRecord {
                topic: Rc::clone(&partition.topic),
                partition: partition.partition,
                offset: *offset,
                read: outbox.moment,
                record: Rc::clone(record),
            });
        }
        let surplus = self.recent.len().saturating_sub(RECENT_MAX);
        self.recent.drain(..surplus);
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

/// Records without content between two offsets.
fn without_content(batch: &Batch, from: u64, until: u64) -> u64 {
    if batch.records.is_empty() { until.saturating_sub(from).min(u64::from(batch.count)) } else { 0 }
}
