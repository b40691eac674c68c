//! The transaction coordinator: the transactional ids whose partition of `__transaction_state` this broker leads.
//!
//! Follows `TransactionCoordinator`, `TransactionStateManager` and `TransactionMarkerChannelManager` of Kafka 4.3.1.
//! Every state change is a record in that replicated log, so failover means loading the log again.
//!
//! Transactions are split as in Kafka. The producer knows its own state and the partitions it has written to. The
//! coordinator decides the outcome and sends markers. A partition leader checks epochs and sequence numbers, verifies
//! the transaction before its first record, and appends the markers. They share no state and communicate only through
//! messages.

mod end;
mod expiration;
mod loading;
mod markers;
mod requests;
mod snapshot;
mod writing;

use std::rc::Rc;

use coordinator::transactions::metadata::TransactionMetadata;
use coordinator::transactions::refusals::Refusal;
use litemap::LiteMap;
use protocol::ids::{Name, TopicPartition};
use protocol::internal_partition::partition_for;
use protocol::time::Time;
use protocol::topic_names::TRANSACTION_STATE;
use replication::context::{Context, partition_count};
use replication::replica_manager::ReplicaManager;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use markers::Markers;
use writing::Append;

/// A broker's transaction coordinator.
#[derive(Clone, Debug, Default)]
pub(crate) struct TransactionCoordinator {
    /// Partitions of `__transaction_state` that it leads, by number.
    partitions: LiteMap<u32, Coordinated>,
    /// Records that are not replicated yet, by ticket.
    appends: LiteMap<u64, Append>,
    markers: Markers,
    alarms: Alarms,
}

/// One partition of `__transaction_state` at its leader.
#[derive(Clone, Debug)]
struct Coordinated {
    /// The leader epoch: the coordinator's epoch in markers.
    epoch: u32,
    /// The ids by name; none while the log is being read.
    ids: Option<LiteMap<Name, Rc<TransactionMetadata>>>,
}

/// Timers that are set, so that none is set twice.
#[derive(Clone, Copy, Debug, Default)]
struct Alarms {
    timeouts: Option<Time>,
    expiry: Option<Time>,
}

/// A transactional id with its partition of `__transaction_state` and the coordinator's epoch there.
#[derive(Clone, Copy, Debug)]
struct Place<'a> {
    id: &'a Name,
    partition: u32,
    epoch: u32,
}

impl TransactionCoordinator {
    /// `getTransactionState`: the id, if this broker coordinates it and knows it, with the coordinator's epoch.
    fn find(&self, partition: u32, id: &str) -> Result<Option<(u32, &Rc<TransactionMetadata>)>, Refusal> {
        let coordinated = self.partitions.get(&partition).ok_or(Refusal::NotCoordinator)?;
        let ids = coordinated.ids.as_ref().ok_or(Refusal::LoadInProgress)?;
        Ok(ids.get(id).map(|known| (coordinated.epoch, known)))
    }

    /// The id's mutable metadata, if it is loaded in this coordinator epoch.
    fn find_in_epoch(&mut self, partition: u32, id: &str, epoch: u32) -> Option<&mut TransactionMetadata> {
        let coordinated = self.partitions.get_mut(&partition).filter(|coordinated| coordinated.epoch == epoch)?;
        coordinated.ids.as_mut()?.get_mut(id).map(Rc::make_mut)
    }

    /// Rough size in bytes of what a checkpoint copies.
    pub fn own_bytes(&self) -> u64 {
        let ids = |coordinated: &Coordinated| coordinated.ids.as_ref().map_or(0, LiteMap::len);
        let ids: usize = self.partitions.values().map(ids).sum();
        (self.partitions.len() * 64 + ids * 48 + self.markers.len() * 128) as u64
    }

    /// Handles a timer that this coordinator has set.
    pub fn handle_timer(&mut self, timer: Timer, replicas: &mut ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        match timer {
            Timer::CoordinatorLoad { partition, epoch } => self.load(partition, epoch, replicas, cx, outbox),
            Timer::Markers => self.retry_markers(replicas, cx, outbox),
            Timer::TransactionTimeouts => self.abort_timed_out(replicas, cx, outbox),
            Timer::TransactionExpiry => self.expire_ids(replicas, cx, outbox),
            other => panic!("a transaction coordinator does not set {other:?}"),
        }
    }
}

/// The partition of `__transaction_state` of an id; before the topic exists nobody coordinates it.
fn partition_of(id: &str, cx: &Context) -> u32 {
    let count = partition_count(&cx.image, TRANSACTION_STATE).unwrap_or(1);
    partition_for(id, count)
}

fn state_partition(partition: u32) -> TopicPartition {
    TopicPartition { topic: TRANSACTION_STATE.into(), partition }
}
