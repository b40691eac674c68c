//! Which broker each client writes to or reads from, and how many bytes per second cross racks.
//!
//! A rate is the average of the last seconds, attributed to the broker that serves the partition now. Produce and fetch
//! rates count keys and values. Replication counts the offsets that followers fetched, at the log's bytes per offset.

use std::collections::BTreeMap;
use std::rc::Rc;

use engine::event::{Record, TopicPartition};
use engine::share::ShareEvent;
use engine::{Duration, Event, EventKind};
use moves::variation::acks_of;

use super::beats::TOGETHER;
use super::clients;
use super::model::{Client, ClientState, Model, PartitionKey, is_under_min_isr};
use crate::health;

const WINDOW: Duration = Duration::from_secs(5);
/// A past with this many events may have lost its start, so the window begins no earlier than its first event.
const LONG_PAST: usize = 2_000;

/// The records of one partition between a client and a broker.
pub struct Flow {
    pub key: PartitionKey,
    /// An index into [`Model::brokers`].
    pub broker: usize,
    /// `None` unless both ends have a rack.
    pub crosses_racks: Option<bool>,
    /// In bytes per second.
    pub rate: u64,
    /// The event, if records moved in the beat that is being drawn.
    pub moved: Option<u64>,
    /// The age of the latest record when it arrived, in microseconds.
    age: Option<u64>,
}

impl Flow {
    /// Whether the leader has too few in-sync replicas for this client's writes.
    pub fn is_refused(&self, model: &Model<'_>, client: &Client<'_>) -> bool {
        let id = model.brokers[self.broker].state.id;
        model.input.shows_future
            && model.partition(self.key).is_some_and(|it| it.leader == Some(id) && is_under_min_isr(it))
            && matches!(client.state, ClientState::Producer(state) if acks_of(state) == "all")
    }
}

pub struct Traffic {
    /// For each of [`Model::clients`].
    pub flows: Vec<Vec<Flow>>,
    /// Bytes per second for `fetch`, `produce` and `replication`.
    pub cross_rack: [(&'static str, u64); 3],
}

impl Traffic {
    pub fn new(model: &Model<'_>) -> Traffic {
        let now = model.input.now.0;
        let past = model.run.past;

        // Rates are averaged over the window, or over less if the known past is shorter.
        let span = if past.len() >= LONG_PAST
            && let Some(first) = past.first()
        {
            now.saturating_sub(first.moment.time.0).clamp(TOGETHER, WINDOW.0)
        } else {
            now.clamp(Duration::from_secs(1).0, WINDOW.0)
        };
        let start = past.partition_point(|event| event.moment.time.0 + span <= now);
        let rate = |bytes: u64| (bytes as f64 * Duration::from_secs(1).0 as f64 / span as f64).round() as u64;

        // Each client gets a flow for each partition that it uses. A route without a broker goes to the leader.
        let mut flows = Vec::new();
        let mut crossing = [0, 0];
        let (transfers, replication) = scan(model, start);
        for (client, moved) in model.clients.iter().zip(transfers) {
            let flow = |(key, broker): (PartitionKey, Option<u32>)| {
                let broker = model.broker_index(broker.or(model.partition(key)?.leader)?)?;
                let crosses_racks = client.rack.zip(model.brokers[broker].rack).map(|(own, other)| own != other);
                let (bytes, moved, age) = moved.get(&key).copied().unwrap_or_default();
                Some(Flow { key, broker, crosses_racks, rate: rate(bytes), moved, age })
            };
            let routes: Vec<_> = match (client.state, client.exists && !clients::has_ended(client)) {
                (_, false) => Vec::new(),
                (ClientState::Producer(_), _) if moved.is_empty() && model.is_placeholder(client) => {
                    model.keys.iter().map(|key| (*key, None)).collect()
                }
                (ClientState::Producer(_), _) => moved.keys().map(|key| (*key, None)).collect(),
                // A share consumer has no positions, and always fetches from the leader.
                (ClientState::Consumer(state), _) if state.positions.is_empty() => {
                    let owned = state.membership.iter().flat_map(|membership| &membership.owned);
                    owned.filter_map(|partition| Some((model.key_of(partition)?, None))).collect()
                }
                (ClientState::Consumer(state), _) => state
                    .positions
                    .iter()
                    .filter_map(|at| Some((model.key(&at.topic, at.partition)?, at.read_from)))
                    .collect(),
            };
            let mut own: Vec<Flow> = routes.into_iter().filter_map(flow).collect();
            crossing[usize::from(client.is_producer())] += total(&own, Some(true));

            // A producer whose last write went to a stale leader is still connected to that broker.
            if client.is_producer() {
                for it in &mut own {
                    if let Some(stale) = stale_target(model, client, it.key).and_then(|id| flow((it.key, Some(id)))) {
                        *it = stale;
                    }
                }
            }
            flows.push(own);
        }
        let replicated = replication.across_racks(model);
        Traffic {
            flows,
            cross_rack: [("fetch", crossing[0]), ("produce", crossing[1]), ("replication", rate(replicated))],
        }
    }

    /// The shortest time from `send()` to a consumer, by way of a leader and of a follower.
    pub fn latencies(&self, model: &Model<'_>) -> [Option<String>; 2] {
        let leads = |flow: &Flow| {
            model.partition(flow.key).and_then(|it| it.leader) == Some(model.brokers[flow.broker].state.id)
        };
        [true, false].map(|is_leader| {
            let consumers = model.clients.iter().zip(&self.flows).filter(|(client, _)| !client.is_producer());
            let flows = consumers.flat_map(|(_, flows)| flows).filter(|flow| leads(flow) == is_leader);
            flows.filter_map(|flow| flow.age).min().map(messages::short_duration)
        })
    }
}

/// The stale leader that took a producer's last write to a partition.
fn stale_target(model: &Model<'_>, client: &Client<'_>, key: PartitionKey) -> Option<u32> {
    let partition = model.partition(key)?;
    let stale = model.run.snapshot.brokers.iter().find(|broker| health::is_stale_leader(partition, broker))?.id;
    let last = model.run.past.iter().rev().find_map(|event| {
        let EventKind::BatchAppended { broker, batch, .. } = &event.kind else { return None };
        (model.key_of(&batch.partition)? == key && *batch.records.first()?.producer == *client.name).then_some(*broker)
    });
    last.filter(|id| *id == stale)
}

/// The rate of the flows that cross racks, that do not, or of which it is unknown.
pub fn total(flows: &[Flow], crosses_racks: Option<bool>) -> u64 {
    flows.iter().filter(|flow| flow.crosses_racks == crosses_racks).map(|flow| flow.rate).sum()
}

/// By partition: the bytes in the window, [`Flow::moved`] and [`Flow::age`].
type Transfers = BTreeMap<PartitionKey, (u64, Option<u64>, Option<u64>)>;

/// What each client has written or read, and what followers have fetched. The window begins at index `start` of the
/// past.
fn scan(model: &Model<'_>, start: usize) -> (Vec<Transfers>, Replication) {
    let mut replication = Replication::default();
    let has_racks = model.rack_count() > 1;
    let indexes = BTreeMap::from_iter(
        model.clients.iter().enumerate().map(|(index, client)| ((client.is_producer(), client.name), index)),
    );
    let is_in_beat = |event: &Event| model.input.cue.is_some() && model.input.now.0 < event.moment.time.0 + TOGETHER;
    let size =
        |record: &Rc<Record>| u64::from(record.value_size) + record.key.as_ref().map_or(0, |key| key.len() as u64);

    // The whole past says which partitions a producer uses, but only the window counts toward the rates.
    let mut transfers = vec![Transfers::new(); model.clients.len()];
    for (place, event) in model.run.past.iter().enumerate() {
        if has_racks {
            replication.observe(model, event, place >= start);
        }
        let mut add = |client: (bool, &str), partition: &TopicPartition, records: &[Rc<Record>]| {
            let Some((client, key)) = indexes.get(&client).zip(model.key_of(partition)) else { return };
            let (bytes, moved, age) = transfers[*client].entry(key).or_default();
            if place >= start {
                *bytes += records.iter().map(size).sum::<u64>();
                *moved = is_in_beat(event).then_some(event.index);
                *age = records.last().map(|record| event.moment.time.0.saturating_sub(record.timestamp.0));
            }
        };
        match &event.kind {
            EventKind::BatchAppended { batch, .. } if !batch.records.is_empty() => {
                add((true, &batch.records[0].producer), &batch.partition, &batch.records);
            }
            // A refused write is never appended.
            EventKind::RecordPartitioned { record, partition, .. } => {
                let key = model.key_of(partition).filter(|key| model.partition(*key).is_some_and(is_under_min_isr));
                if let Some((client, key)) = indexes.get(&(true, &*record.producer)).zip(key) {
                    transfers[*client].entry(key).or_default();
                }
            }
            _ if place < start => {}
            EventKind::RecordsRead { consumer, partition, records, .. } => add((false, consumer), partition, records),
            EventKind::Share(ShareEvent::RecordsPolled { consumer, records }) => {
                records.iter().for_each(|polled| add((false, consumer), &polled.partition, polled.record.as_slice()));
            }
            _ => {}
        }
    }
    (transfers, replication)
}

#[derive(Default)]
struct Replication {
    /// Each replica's log end offset before the window and now. Until a replica is seen, it is taken to be caught up.
    ends: BTreeMap<(PartitionKey, u32), (u64, u64)>,
    appended_at: BTreeMap<PartitionKey, u64>,
}

impl Replication {
    fn observe(&mut self, model: &Model<'_>, event: &Event, is_in_window: bool) {
        let Replication { ends, appended_at } = self;
        match &event.kind {
            EventKind::BatchAppended { batch, base_offset, .. } => {
                appended_at.extend(model.key_of(&batch.partition).map(|key| (key, *base_offset)));
            }
            EventKind::ReassignmentStarted { partition, adding, .. } => {
                let Some(key) = model.key_of(partition) else { return };
                let first = model.partition(key).map_or(0, |state| state.log_start_offset);
                ends.extend(adding.iter().map(|broker| ((key, *broker), (first, first))));
            }
            EventKind::BatchReplicated { broker, partition, log_end_offset: end } => {
                let Some(key) = model.key_of(partition) else { return };
                let range = ends.entry((key, *broker)).or_insert_with(|| (*appended_at.get(&key).unwrap_or(end), 0));
                *range = (if is_in_window { range.0 } else { *end }, *end);
            }
            _ => {}
        }
    }

    /// The bytes that followers fetched from leaders in other racks.
    fn across_racks(self, model: &Model<'_>) -> u64 {
        let rack = |id: u32| model.brokers[model.broker_index(id)?].rack;
        let bytes = |((key, broker), (before, end)): ((PartitionKey, u32), (u64, u64))| {
            let state = model.partition(key)?;
            let log = state.logs.iter().find(|log| Some(log.broker) == state.leader)?;
            let per_offset =
                log.size_bytes.checked_div(log.log_end_offset.saturating_sub(log.local_log_start_offset))?;
            (rack(broker)? != rack(log.broker)?).then(|| end.saturating_sub(before) * per_offset)
        };
        self.ends.into_iter().filter_map(bytes).sum()
    }
}
