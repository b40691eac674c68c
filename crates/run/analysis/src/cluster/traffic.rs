//! Which broker each client writes to or reads from, and how many bytes per second cross racks.
//!
//! A rate is the average of the last seconds, attributed to the broker that serves the partition now. Produce and fetch
//! rates count keys and values. Replication counts the offsets that followers fetched, at the log's bytes per offset.

use std::collections::BTreeMap;
use std::rc::Rc;

use engine::event::{Record, TopicPartition};
use engine::share::ShareEvent;
use engine::snapshot::{ClientProcess, ConsumerSnapshot, ProducerState};
use engine::transaction::ClientState;
use engine::{Duration, Event, EventKind, Snapshot};

use super::{only_topic, rack};
use crate::{Find, Scene, health};

const WINDOW: Duration = Duration::from_secs(5);
const WINDOW_MIN: Duration = Duration::from_millis(20);
/// A past with this many events may have lost its start, so the window begins no earlier than its first event.
const LONG_PAST: usize = 2_000;

/// A topic and a partition number.
type Place<'a> = (&'a str, u32);

/// The records of one partition between a client and a broker.
#[derive(Clone, Copy)]
pub struct Flow<'a> {
    pub topic: &'a str,
    pub partition: u32,
    pub broker: u32,
    pub is_leader: bool,
    /// In bytes per second.
    pub rate: u64,
    /// The latest event of the window that moved records.
    pub latest: Option<&'a Event>,
    /// The age of the latest record when it arrived, in microseconds.
    age: Option<u64>,
}

/// A running client with its flows.
pub struct Route<'a> {
    pub client: &'a str,
    pub is_producer: bool,
    rack: Option<&'a str>,
    pub flows: Vec<Flow<'a>>,
}

pub struct Traffic<'a> {
    pub routes: Vec<Route<'a>>,
    /// The rack of each broker that has one.
    pub racks: BTreeMap<u32, &'a str>,
    /// Bytes per second for `fetch`, `produce` and `replication`.
    pub cross_rack: [(&'static str, u64); 3],
}

/// What a client has written to a partition or read from it, within the window.
#[derive(Clone, Copy, Default)]
struct Transfer<'a> {
    bytes: u64,
    latest: Option<&'a Event>,
    age: Option<u64>,
}

/// By whether the client is a producer, and by its name.
type Transfers<'a> = BTreeMap<(bool, &'a str), BTreeMap<Place<'a>, Transfer<'a>>>;

/// The events that the rates are made from.
pub fn needs(event: &Event) -> bool {
    match &event.kind {
        EventKind::BatchAppended { batch, .. } => !batch.partition.topic.starts_with("__"),
        EventKind::RecordsRead { partition, .. }
        | EventKind::BatchReplicated { partition, .. }
        | EventKind::ReassignmentStarted { partition, .. } => !partition.topic.starts_with("__"),
        EventKind::Share(ShareEvent::RecordsPolled { .. }) => true,
        _ => false,
    }
}

fn place(partition: &TopicPartition) -> Place<'_> {
    (&partition.topic, partition.partition)
}

impl<'a> Traffic<'a> {
    /// That of the topics in focus.
    pub fn of(scene: &Scene<'a>) -> Traffic<'a> {
        let run = scene.run();
        let snapshot = run.snapshot;
        let now = run.now().0;

        // Rates are averaged over the window, or over less if the known past is shorter.
        let span = match run.events {
            [first, ..] if run.events.len() >= LONG_PAST => {
                now.saturating_sub(first.moment.time.0).clamp(WINDOW_MIN.0, WINDOW.0)
            }
            _ => now.clamp(Duration::from_secs(1).0, WINDOW.0),
        };
        let start = run.events.partition_point(|event| event.moment.time.0 + span <= now);
        let rate = |bytes: u64| (bytes as f64 * Duration::from_secs(1).0 as f64 / span as f64).round() as u64;
        let transfers = transfers(snapshot, run.events, start);

        // Each client gets a flow for each partition that it uses. Without a broker, a flow goes to the leader.
        let only = only_topic(scene);
        let is_shown = |topic: &str| only.map_or(!topic.starts_with("__"), |name| name == topic);
        let flow = |client: (bool, &'a str), (topic, partition): Place<'a>, source: Option<u32>| {
            let leader = snapshot.partition(topic, partition)?.leader;
            let broker = source.or(leader)?;
            let own = transfers.get(&client).and_then(|own| own.get(&(topic, partition)));
            let Transfer { bytes, latest, age } = own.copied().unwrap_or_default();
            let is_leader = leader == Some(broker);
            is_shown(topic).then(|| Flow { topic, partition, broker, is_leader, rate: rate(bytes), latest, age })
        };

        // Only the newest instance of a client counts, and only until it ends.
        let mut routes = Vec::new();
        for (client, producer) in ordering::map(snapshot.producers.iter().map(|it| (&*it.name, it))) {
            let has_ended = producer.process == ClientProcess::Crashed
                || producer.state == ProducerState::Closed
                || producer.client_state == Some(ClientState::FatalError);
            if !has_ended {
                let places = transfers.get(&(true, client)).into_iter().flat_map(BTreeMap::keys);
                let flows = places.filter_map(|place| flow((true, client), *place, None)).collect();
                let rack = producer.configs.get("client.rack").map(|rack| &**rack);
                routes.push(Route { client, is_producer: true, rack, flows });
            }
        }
        for (client, consumer) in ordering::map(snapshot.consumers.iter().map(|it| (&*it.name, it))) {
            if !moves::actions::has_ended(consumer) {
                let sources = sources(consumer).into_iter();
                let flows = sources.filter_map(|(place, source)| flow((false, client), place, source)).collect();
                routes.push(Route { client, is_producer: false, rack: consumer.rack.as_deref(), flows });
            }
        }

        // The totals count what flows between two known racks.
        let racks = snapshot.brokers.iter().filter_map(|it| Some((it.id, rack(it, &scene.viewpoint)?))).collect();
        let mut traffic = Traffic { routes, racks, cross_rack: Default::default() };
        let crossing = |is_producer: bool| -> u64 {
            let flows = traffic.flows(is_producer).filter(|(_, crosses_racks)| *crosses_racks == Some(true));
            flows.map(|(flow, _)| flow.rate).sum()
        };
        let replicated = traffic.replicated_across_racks(snapshot, run.events, start, &is_shown);
        let totals = [("fetch", crossing(false)), ("produce", crossing(true)), ("replication", rate(replicated))];
        traffic.cross_rack = totals;
        traffic
    }

    /// The flows of the producers or of the consumers, and whether each crosses racks. That is unknown unless both
    /// ends have a rack.
    pub fn flows(&self, is_producer: bool) -> impl Iterator<Item = (&Flow<'a>, Option<bool>)> {
        self.routes.iter().filter(move |route| route.is_producer == is_producer).flat_map(move |route| {
            let own = route.rack.filter(|rack| !rack.is_empty());
            route
                .flows
                .iter()
                .map(move |flow| (flow, own.zip(self.racks.get(&flow.broker)).map(|(own, other)| own != *other)))
        })
    }

    /// The shortest time from `send()` to a consumer that fetches from a leader, or from a follower.
    pub fn latency(&self, is_leader: bool) -> Option<String> {
        let flows = self.flows(false).filter(|(flow, _)| flow.is_leader == is_leader);
        flows.filter_map(|(flow, _)| flow.age).min().map(messages::short_duration)
    }

    /// The bytes that followers have fetched from leaders in other racks, from the event at `start` on.
    fn replicated_across_racks(
        &self,
        snapshot: &Snapshot,
        events: &[Event],
        start: usize,
        is_shown: &dyn Fn(&str) -> bool,
    ) -> u64 {
        if self.racks.is_empty() {
            return 0;
        }

        // Find each replica's log end offset before the window and now. Until a replica is seen, it is caught up.
        let mut ends = BTreeMap::new();
        let mut appended_at = BTreeMap::new();
        for (index, event) in events.iter().enumerate() {
            match &event.kind {
                EventKind::BatchAppended { batch, base_offset, .. } => {
                    appended_at.insert(place(&batch.partition), *base_offset);
                }
                EventKind::ReassignmentStarted { partition, adding, .. } => {
                    let state = snapshot.partition(&partition.topic, partition.partition);
                    let first = state.map_or(0, |state| state.log_start_offset);
                    ends.extend(adding.iter().map(|broker| ((place(partition), *broker), (first, first))));
                }
                EventKind::BatchReplicated { broker, partition, log_end_offset: end } => {
                    let first = || (*appended_at.get(&place(partition)).unwrap_or(end), 0);
                    let range = ends.entry((place(partition), *broker)).or_insert_with(first);
                    *range = (if index >= start { range.0 } else { *end }, *end);
                }
                _ => {}
            }
        }

        let bytes = |(((topic, number), broker), (before, end)): ((Place<'_>, u32), (u64, u64))| {
            let state = snapshot.partition(topic, number)?;
            let log = state.logs.iter().find(|log| Some(log.broker) == state.leader)?;
            let per_offset =
                log.size_bytes.checked_div(log.log_end_offset.saturating_sub(log.local_log_start_offset))?;
            let crosses_racks = self.racks.get(&broker)? != self.racks.get(&log.broker)?;
            (crosses_racks && is_shown(topic)).then(|| end.saturating_sub(before) * per_offset)
        };
        ends.into_iter().filter_map(bytes).sum()
    }
}

/// The partitions that a consumer fetches, each with the follower that serves it.
fn sources(consumer: &ConsumerSnapshot) -> Vec<(Place<'_>, Option<u32>)> {
    // A share consumer has no positions, and always fetches from the leader.
    if consumer.positions.is_empty() {
        let owned = consumer.membership.iter().flat_map(|membership| &membership.owned);
        return owned.map(|partition| (place(partition), None)).collect();
    }
    consumer.positions.iter().map(|at| ((&*at.topic, at.partition), at.read_from)).collect()
}

/// The whole past says which partitions a producer uses, but only the events from `start` on count toward the rates.
fn transfers<'a>(snapshot: &Snapshot, events: &'a [Event], start: usize) -> Transfers<'a> {
    let size =
        |record: &Rc<Record>| u64::from(record.value_size) + record.key.as_ref().map_or(0, |key| key.len() as u64);
    let mut transfers = Transfers::new();
    for (index, event) in events.iter().enumerate() {
        let mut add = |client: (bool, &'a str), partition: &'a TopicPartition, records: &[Rc<Record>]| {
            let transfer = transfers.entry(client).or_default().entry(place(partition)).or_default();
            if index >= start
                && let Some(last) = records.last()
            {
                transfer.bytes += records.iter().map(size).sum::<u64>();
                transfer.latest = Some(event);
                transfer.age = Some(event.moment.time.0.saturating_sub(last.timestamp.0));
            }
        };
        match &event.kind {
            EventKind::BatchAppended { batch, .. } if !batch.records.is_empty() => {
                add((true, &batch.records[0].producer), &batch.partition, &batch.records);
            }
            // A refused write is never appended.
            EventKind::RecordPartitioned { record, partition, .. }
                if snapshot.partition(&partition.topic, partition.partition).is_some_and(health::is_under_min_isr) =>
            {
                add((true, &record.producer), partition, &[]);
            }
            _ if index < start => {}
            EventKind::RecordsRead { consumer, partition, records, .. } => add((false, consumer), partition, records),
            EventKind::Share(ShareEvent::RecordsPolled { consumer, records }) => {
                for polled in records.iter() {
                    add((false, consumer), &polled.partition, polled.record.as_slice());
                }
            }
            _ => {}
        }
    }
    transfers
}
