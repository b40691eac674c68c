//! Sends a transaction's markers to the leaders of its partitions, and retries them.
//!
//! Follows `TransactionMarkerChannelManager` and `TransactionMarkerRequestCompletionHandler` of Kafka 4.3.1.

use std::rc::Rc;

use coordinator::transactions::metadata::Transit;
use litemap::LiteMap;
use protocol::event::{Api, EventKind};
use protocol::ids::{Name, NodeId, TopicPartition};
use protocol::message::{ClusterImage, PartitionResults, Payload, ProducerIdentity, TxnMarkers};
use protocol::time::{Duration, Time};
use protocol::transaction::{MarkerKind, TransactionEvent};
use replication::context::Context;
use replication::replica_manager::ReplicaManager;
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::Timer;

use super::writing::Then;
use super::{Place, TransactionCoordinator, partition_of};

/// Simplified: a transaction marker that a leader rejects is resent after 50 ms. Kafka resends it immediately, so the
/// timing differs by a few round trips.
const PAUSE: Duration = Duration::from_millis(50);

/// Transactions whose markers are being written.
#[derive(Clone, Debug, Default)]
pub(crate) struct Markers {
    /// The transition to write once every partition has its marker, by transactional id.
    completing: LiteMap<Name, Completing>,
    /// Unsent markers by leader.
    queued: LiteMap<u32, Vec<Entry>>,
    /// By request id.
    in_flight: LiteMap<u64, InFlight>,
    /// Scheduled retries.
    later: Vec<(Time, Later)>,
    alarm: Option<Time>,
}

#[derive(Clone, Debug)]
struct Completing {
    /// The coordinator's epoch.
    epoch: u32,
    step: Transit,
}

/// The markers of one transaction for one leader.
#[derive(Clone, Debug)]
struct Entry {
    id: Name,
    markers: TxnMarkers,
    /// This is a retry.
    is_again: bool,
}

#[derive(Clone, Debug)]
struct InFlight {
    broker: u32,
    entries: Vec<Entry>,
    /// When the request times out.
    deadline: Time,
}

/// An operation to retry.
#[derive(Clone, Debug)]
enum Later {
    /// Resend markers to the current leaders.
    Markers(Entry),
    /// Write the CompleteCommit or CompleteAbort record.
    Complete { id: Name, epoch: u32, step: Transit },
}

impl Markers {
    /// Transactions that are not complete.
    pub fn len(&self) -> usize {
        self.completing.len() + self.in_flight.len()
    }

    /// `removeMarkersForTxn`.
    fn cancel(&mut self, id: &Name) {
        self.completing.remove(id);
    }
}

impl TransactionCoordinator {
    /// `addTxnMarkersToSend`: queues the markers of a prepared transaction.
    pub(super) fn add_markers(
        &mut self,
        place: Place,
        end: MarkerKind,
        step: Transit,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Place { id, epoch, .. } = place;
        let partition = partition_of(id, cx);
        let Some(known) = self.find_in_epoch(partition, id, epoch) else { return };
        let identity = ProducerIdentity { producer_id: known.producer_id, epoch: known.epoch.unwrap_or(0) };
        let markers = TxnMarkers {
            identity,
            end,
            coordinator_epoch: epoch,
            partitions: known.partitions.iter().cloned().collect(),
            transaction_version: step.client_version,
        };
        self.markers.completing.insert(Rc::clone(id), Completing { epoch, step });
        self.queue_markers(Entry { id: Rc::clone(id), markers, is_again: false }, replicas, cx, outbox);
        self.complete_if_marked(id, replicas, cx, outbox);
    }

    /// `addTxnMarkersToBrokerQueue`: queues markers for the current leaders. A leaderless partition is skipped as if it
    /// had been deleted.
    fn queue_markers(&mut self, entry: Entry, replicas: &mut ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        let mut skipped = Vec::new();
        for partition in &entry.markers.partitions {
            let Some(leader) = leader_of(&cx.image, partition) else {
                skipped.push(partition.clone());
                continue;
            };
            let queue = self.markers.queued.entry(leader).or_default();
            let is_same = |other: &&mut Entry| {
                other.id == entry.id && other.markers.coordinator_epoch == entry.markers.coordinator_epoch
            };
            match queue.iter_mut().find(is_same) {
                Some(same) => same.markers.partitions.push(partition.clone()),
                None => {
                    let markers = TxnMarkers { partitions: vec![partition.clone()], ..entry.markers.clone() };
                    queue.push(Entry { id: Rc::clone(&entry.id), markers, is_again: entry.is_again });
                }
            }
        }
        if skipped.is_empty() {
            return;
        }
        let broker = cx.id;
        for partition in &skipped {
            let partition = partition.clone();
            outbox.emit(EventKind::Transaction(TransactionEvent::MarkerSkipped { broker, partition }));
        }
        self.marked(&entry, &skipped, cx);
        self.complete_if_marked(&entry.id, replicas, cx, outbox);
    }

    /// Removes partitions that no longer need a marker from the transaction.
    fn marked(&mut self, entry: &Entry, partitions: &[TopicPartition], cx: &Context) {
        let state_partition = partition_of(&entry.id, cx);
        let epoch = entry.markers.coordinator_epoch;
        if let Some(known) = self.find_in_epoch(state_partition, &entry.id, epoch) {
            known.partitions.retain(|partition| !partitions.contains(partition));
        }
    }

    /// `maybeWriteTxnCompletion`: writes the completion once no partition is left.
    fn complete_if_marked(&mut self, id: &Name, replicas: &mut ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        let Some(Completing { epoch, .. }) = self.markers.completing.get(id) else { return };
        let (epoch, partition) = (*epoch, partition_of(id, cx));
        let Some(known) = self.find_in_epoch(partition, id, epoch) else { return };
        if known.partitions.is_empty()
            && let Some(Completing { step, .. }) = self.markers.completing.remove(id)
        {
            self.write_step(Place { id, partition, epoch }, step, Then::Nothing, replicas, cx, outbox);
        }
    }

    /// Schedules a retry of the completion record.
    pub(super) fn complete_later(&mut self, id: &Name, epoch: u32, step: Transit, cx: &Context, outbox: &mut Outbox) {
        self.try_later(Later::Complete { id: Rc::clone(id), epoch, step }, cx, outbox);
    }

    /// Sends what is queued, one request for each leader.
    pub fn send_markers(&mut self, cx: &Context, outbox: &mut Outbox) {
        if self.markers.queued.is_empty() {
            return;
        }
        let timeout = cx.config.request_timeout;
        for (broker, entries) in std::mem::take(&mut self.markers.queued) {
            let markers = entries.iter().map(|entry| entry.markers.clone()).collect();
            let is_notable = entries.iter().any(|entry| !entry.is_again);
            let payload = Payload::WriteTxnMarkers { markers, sender: cx.target() };
            let (to, target) = (NodeId::Broker { id: broker }, outbox.broker_target(broker));
            let request = OutgoingMessage::request(Api::WriteTxnMarkers, cx.node(), to, target, payload, is_notable);
            let id = outbox.send(request);
            let deadline = outbox.now() + timeout;
            self.markers.in_flight.insert(id, InFlight { broker, entries, deadline });
        }
        self.arm_markers(cx, outbox);
    }

    /// Handles a leader's response.
    pub fn handle_markers_response(
        &mut self,
        request: u64,
        results: &[PartitionResults],
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Some(sent) = self.markers.in_flight.remove(&request) else { return };
        for (entry, results) in sent.entries.into_iter().zip(results) {
            self.marker_results(entry, results, replicas, cx, outbox);
        }
    }

    fn marker_results(
        &mut self,
        entry: Entry,
        results: &PartitionResults,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let partition = partition_of(&entry.id, cx);
        let epoch = entry.markers.coordinator_epoch;
        if self.find_in_epoch(partition, &entry.id, epoch).is_none() {
            return;
        }
        let (mut done, mut again) = (Vec::new(), Vec::new());
        for (partition, result) in results {
            match result.as_ref().err().map(|error| error.error.as_str()) {
                None | Some("UNSUPPORTED_FOR_MESSAGE_FORMAT" | "UNSUPPORTED_VERSION") => done.push(partition.clone()),
                // A newer producer or coordinator epoch has taken over this transaction.
                Some("INVALID_PRODUCER_EPOCH" | "TRANSACTION_COORDINATOR_FENCED") => {
                    self.markers.cancel(&entry.id);
                    return;
                }
                // Kafka treats these as a bug and does not retry. The transaction stays prepared until the next load.
                Some("MESSAGE_TOO_LARGE" | "RECORD_LIST_TOO_LARGE") => {}
                Some(_) => again.push(partition.clone()),
            }
        }
        self.marked(&entry, &done, cx);
        if again.is_empty() {
            self.complete_if_marked(&entry.id, replicas, cx, outbox);
            return;
        }
        let markers = TxnMarkers { partitions: again, ..entry.markers };
        self.try_later(Later::Markers(Entry { markers, is_again: true, ..entry }), cx, outbox);
    }

    /// After a disconnect, resends the markers in flight to that broker to the current leaders.
    pub fn marker_peer_lost(&mut self, broker: u32, cx: &Context, outbox: &mut Outbox) {
        let markers = &mut self.markers;
        let lost = markers.in_flight.iter().filter(|(_, sent)| sent.broker == broker).map(|(id, _)| *id);
        for request in lost.collect::<Vec<_>>() {
            self.marker_request_lost(request, cx, outbox);
        }
    }

    fn marker_request_lost(&mut self, request: u64, cx: &Context, outbox: &mut Outbox) {
        let Some(sent) = self.markers.in_flight.remove(&request) else { return };
        for entry in sent.entries {
            self.try_later(Later::Markers(Entry { is_again: true, ..entry }), cx, outbox);
        }
    }

    fn try_later(&mut self, what: Later, cx: &Context, outbox: &mut Outbox) {
        let at = outbox.now() + PAUSE;
        self.markers.later.push((at, what));
        self.arm_markers(cx, outbox);
    }

    /// Runs the retries that are due, and abandons timed-out requests.
    pub(super) fn retry_markers(&mut self, replicas: &mut ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        let markers = &mut self.markers;
        markers.alarm = None;
        let late = markers.in_flight.iter().filter(|(_, sent)| sent.deadline <= now).map(|(id, _)| *id);
        let late: Vec<u64> = late.collect();
        let (due, later) = std::mem::take(&mut markers.later).into_iter().partition(|(at, _)| *at <= now);
        markers.later = later;
        late.into_iter().for_each(|request| self.marker_request_lost(request, cx, outbox));
        for (_, what) in due {
            let (id, epoch) = match &what {
                Later::Markers(entry) => (&entry.id, entry.markers.coordinator_epoch),
                Later::Complete { id, epoch, .. } => (id, *epoch),
            };
            // Another coordinator may have taken the id over.
            let partition = partition_of(id, cx);
            if self.find_in_epoch(partition, id, epoch).is_none() {
                continue;
            }
            match what {
                Later::Markers(entry) => self.queue_markers(entry, replicas, cx, outbox),
                Later::Complete { id, epoch, step } => {
                    self.write_step(Place { id: &id, partition, epoch }, step, Then::Nothing, replicas, cx, outbox)
                }
            }
        }
        self.arm_markers(cx, outbox);
    }

    fn arm_markers(&mut self, cx: &Context, outbox: &mut Outbox) {
        let markers = &self.markers;
        let tries = markers.later.iter().map(|(at, _)| *at);
        let deadlines = markers.in_flight.values().map(|sent| sent.deadline);
        let Some(at) = tries.chain(deadlines).min() else { return };
        if markers.alarm.is_none_or(|set| at < set) {
            self.markers.alarm = Some(at);
            outbox.wake(cx.target(), at, Timer::Markers);
        }
    }

    /// Cancels the markers for a partition of `__transaction_state` that is being unloaded.
    pub(super) fn drop_markers(&mut self, partition: u32, cx: &Context) {
        let ids: Vec<Name> = self.markers.completing.keys().cloned().collect();
        for id in &ids {
            if partition_of(id, cx) == partition {
                self.markers.cancel(id);
            }
        }
    }
}

fn leader_of(image: &ClusterImage, partition: &TopicPartition) -> Option<u32> {
    image.topics.get(&partition.topic)?.partitions.get(partition.partition as usize)?.leader
}
