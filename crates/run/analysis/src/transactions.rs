//! Which producers and logs a picture of transactions is about, and where their transactions stand.

pub mod deliveries;
pub mod rates;
pub mod uneven;

use std::collections::BTreeMap;

use engine::event::{Api, MessageView, Name, TopicPartition};
use engine::snapshot::{Fate, LogRecord, PartitionSnapshot, ProducerSnapshot, TransactionSnapshot};
use engine::transaction::{MarkerKind, TransactionEvent, TransactionState};
use engine::{EventKind, KafkaError, Scenario, Snapshot};
use ordering::Order;

use crate::find::Find;
use crate::scene::{RunState, Scene};

/// Errors with which a leader refuses a write that belongs to no valid transaction.
pub const REJECTIONS: [&str; 5] = [
    "INVALID_PRODUCER_EPOCH",
    "PRODUCER_FENCED",
    "INVALID_TXN_STATE",
    "INVALID_PRODUCER_ID_MAPPING",
    "TRANSACTION_ABORTABLE",
];

/// The `transactional.id` of a producer.
pub fn id_of(producer: &ProducerSnapshot) -> Option<&str> {
    producer.transactional_id.as_deref()
}

/// The marker that a log record is, if it is one.
pub fn marker_in(record: &LogRecord) -> Option<MarkerKind> {
    record.origin?.marker
}

/// What became of the transaction of a record; `None` outside transactions.
pub fn fate(record: &LogRecord) -> Option<Fate> {
    record.origin?.fate
}

/// The marker that a state decides on or has written.
pub fn marker_of(state: TransactionState) -> Option<MarkerKind> {
    match state {
        TransactionState::PrepareCommit | TransactionState::CompleteCommit => Some(MarkerKind::Commit),
        TransactionState::PrepareAbort | TransactionState::CompleteAbort => Some(MarkerKind::Abort),
        _ => None,
    }
}

/// Whether the state is a decision, which markers then carry out.
pub fn is_decision(state: TransactionState) -> bool {
    matches!(state, TransactionState::PrepareCommit | TransactionState::PrepareAbort)
}

/// The error of a Produce response that refuses a transactional write.
pub fn rejection_in(message: &MessageView) -> Option<&KafkaError> {
    let is_response = message.api == Api::Produce && message.is_response;
    message.error.as_ref().filter(|error| is_response && REJECTIONS.contains(&error.error.as_str()))
}

/// For each of these producers, whether another one holds a newer epoch of its transactional id.
pub fn superseded(producers: &[Option<&ProducerSnapshot>]) -> Vec<bool> {
    let mut newest = BTreeMap::new();
    for producer in producers.iter().flatten() {
        let epoch = newest.entry(id_of(producer)).or_insert(None);
        *epoch = producer.producer_epoch.max(*epoch);
    }
    let is_behind = |one: &ProducerSnapshot| {
        id_of(one).is_some() && one.producer_epoch.is_some() && one.producer_epoch < newest[&id_of(one)]
    };
    producers.iter().map(|producer| producer.is_some_and(is_behind)).collect()
}

fn focused<'a>(snapshot: &'a Snapshot, focus: Option<&str>) -> Option<&'a ProducerSnapshot> {
    let focus = focus?;
    snapshot.producers.iter().find(|one| *one.name == *focus || id_of(one) == Some(focus))
}

/// The transactional id that is in focus, or that the producer in focus has.
pub fn focused_id<'a>(snapshot: &'a Snapshot, focus: Option<&str>) -> Option<&'a Name> {
    focused(snapshot, focus)?.transactional_id.as_ref()
}

/// Selects the main producers: those in focus, or else the transactional ones, or else all of them.
pub fn is_main<'a>(snapshot: &'a Snapshot, focus: Option<&str>) -> impl Fn(&ProducerSnapshot) -> bool + use<'a> {
    let chosen = focused(snapshot, focus);
    let has_transactions = snapshot.producers.iter().any(|one| one.transactional_id.is_some());
    move |one| match chosen {
        Some(chosen) if chosen.transactional_id.is_some() => one.transactional_id == chosen.transactional_id,
        Some(chosen) => one.name == chosen.name,
        None => one.transactional_id.is_some() || !has_transactions,
    }
}

/// The main producers of a scene's first run. See [`is_main`].
pub fn main_producers<'a>(scene: &Scene<'a>) -> Vec<&'a ProducerSnapshot> {
    let snapshot = scene.run().snapshot;
    let is_main = is_main(snapshot, scene.viewpoint.focus);
    snapshot.producers.iter().filter(|one| is_main(one)).collect()
}

/// What the coordinators know of the id in focus, or else of all ids. The one that changed last comes first.
pub fn latest_first<'a>(run: RunState<'a>, focus: Option<&str>) -> Vec<&'a TransactionSnapshot> {
    let mut changed = BTreeMap::new();
    for event in run.timeline.observer().history().past.events() {
        if let EventKind::Transaction(TransactionEvent::TransactionStateChanged { transactional_id, .. }) = &event.kind
        {
            changed.entry(transactional_id).or_insert(event.index);
        }
    }
    let chosen = focused(run.snapshot, focus);
    let is_shown = |known: &&TransactionSnapshot| chosen.is_none_or(|one| id_of(one) == Some(&known.transactional_id));
    let mut all = Vec::from_iter(run.snapshot.transactions.iter().filter(is_shown));
    all.order_by_key(|known| std::cmp::Reverse(changed.get(&known.transactional_id).copied()));
    all
}

/// A partition with its newest records.
#[derive(Clone)]
pub struct Log<'a> {
    pub at: TopicPartition,
    /// `None` until its topic is created.
    pub state: Option<&'a PartitionSnapshot>,
    /// The first offset that is written during the run. Preloaded records come before it.
    pub first_offset: u64,
    /// Whether the snapshot lists every record but the filler. It has only the newest records of a long log, and fewer
    /// still in a large cluster.
    pub lists_all: bool,
}

impl<'a> Log<'a> {
    pub fn new(scenario: &Scenario, snapshot: &'a Snapshot, at: TopicPartition) -> Log<'a> {
        let state = snapshot.partition(&at.topic, at.partition);
        let is_from_run = |record: &&LogRecord| {
            record.origin.is_some_and(|origin| origin.is_transactional)
                || snapshot.producer(&record.record.producer).is_some()
        };
        let first = state.and_then(|state| state.records.iter().find(is_from_run));
        let end = state.map_or(0, |state| state.log_end_offset);
        let first_offset = first.map_or(end, |first| first.offset);

        let spec = scenario.topics.iter().find(|spec| *spec.name == *at.topic);
        let preload = spec.and_then(|spec| spec.preloads.iter().find(|preload| preload.partition == at.partition));
        let filler_end = preload.and_then(|preload| preload.records).unwrap_or(0);
        let lists_all = state.is_none_or(|state| {
            state.record_count <= state.records.len() as u64 + filler_end.saturating_sub(state.log_start_offset)
        });
        Log { at, state, first_offset, lists_all }
    }

    /// All partitions of the topics that the main producers have written to, including `__consumer_offsets`.
    pub fn written(scene: &Scene<'a>) -> Vec<Log<'a>> {
        let snapshot = scene.run().snapshot;
        let producers = main_producers(scene);
        let names = ordering::set(producers.iter().map(|one| &*one.name));
        let ids = ordering::set(producers.iter().filter_map(|one| one.producer_id));
        let is_written = |state: &PartitionSnapshot| {
            state.producers.iter().any(|known| ids.contains(&known.producer_id))
                || state.records.iter().any(|entry| names.contains(&*entry.record.producer))
        };
        let mut logs = Vec::new();
        for topic in snapshot.topics.iter().filter(|topic| topic.partitions.iter().any(is_written)) {
            for state in &topic.partitions {
                let at = TopicPartition { topic: topic.name.clone(), partition: state.partition };
                logs.push(Log::new(scene.run().scenario, snapshot, at));
            }
        }
        logs
    }

    /// The newest records, oldest first.
    pub fn records(&self) -> &'a [LogRecord] {
        self.state.map_or(&[], |state| &state.records)
    }
}

/// The marker that a coordinator has sent to a partition, and that its leader has not appended yet.
pub fn marker_in_flight(snapshot: &Snapshot, at: &TopicPartition) -> Option<MarkerKind> {
    let requests = snapshot.in_flight.iter().filter(|message| !message.is_response);
    requests.filter(|message| message.markers.contains(at)).find_map(|message| message.end)
}

/// The marker that a partition is owed: one of these transactions is decided, and is still open there.
pub fn marker_due(
    snapshot: &Snapshot,
    transactions: &[&TransactionSnapshot],
    at: &TopicPartition,
) -> Option<MarkerKind> {
    let is_open = |producer_id: u64| {
        let mut producers = snapshot.partition(&at.topic, at.partition).into_iter().flat_map(|state| &state.producers);
        producers.any(|producer| producer.producer_id == producer_id && producer.transaction_start.is_some())
    };
    let mut decided = transactions.iter().filter(|known| is_decision(known.state));
    let owing = decided.find(|known| known.partitions.contains(at) && is_open(known.producer_id));
    marker_in_flight(snapshot, at).or_else(|| marker_of(owing?.state))
}
