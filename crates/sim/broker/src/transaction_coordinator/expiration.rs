//! Periodic tasks: aborts transactions that have timed out, and removes expired transactional ids.
//!
//! Follows `abortTimedOutTransactions` and `removeExpiredTransactionalIds` of Kafka 4.3.1. The tasks run at the same
//! times as Kafka's, but a timer is set only when they will find something.

use std::rc::Rc;

use coordinator::transactions::decision::End;
use coordinator::transactions::metadata::TransactionMetadata;
use coordinator::transactions::state_record::tombstone;
use protocol::event::EventKind;
use protocol::ids::Name;
use protocol::time::{Duration, Time};
use protocol::transaction::{MarkerKind, TransactionEvent};
use replication::context::Context;
use replication::replica_manager::{NoListener, ReplicaManager};
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use super::end::{Ending, Waiting};
use super::writing::{Append, Appending};
use super::{TransactionCoordinator, state_partition};

impl TransactionCoordinator {
    /// Reschedules the periodic tasks after a partition's ids have changed.
    pub(super) fn watch_ids(&mut self, partition: u32, cx: &Context, outbox: &mut Outbox) {
        let Some(ids) = self.partitions.get(&partition).and_then(|own| own.ids.as_ref()) else { return };
        let expiration = cx.config.transactional_id_expiration;
        let expiry = ids.values().filter(|known| known.is_idle()).map(|known| known.updated + expiration).min();
        let timeout = ids.values().filter_map(|known| timeout_of(known)).min();
        self.arm_scans(timeout, expiry, cx, outbox);
    }

    fn watch_all_ids(&mut self, cx: &Context, outbox: &mut Outbox) {
        let partitions: Vec<u32> = self.partitions.keys().copied().collect();
        partitions.into_iter().for_each(|partition| self.watch_ids(partition, cx, outbox));
    }

    /// The first run of `transaction-abort` that finds a transaction with this deadline timed out.
    pub fn abort_time(&self, deadline: Time, now: Time, cx: &Context) -> Time {
        let every = cx.config.transaction_timeout_interval;
        match self.alarms.timeouts {
            // The task may be due at this very time, which the grid counts as past.
            Some(set) if deadline < set => set,
            _ => cx.next_on_grid(every, every, deadline.max(now)),
        }
    }

    /// Sets the timer of each periodic task for its first run that will find something.
    fn arm_scans(&mut self, timeout: Option<Time>, expiry: Option<Time>, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        let (every, expiry_every) = (cx.config.transaction_timeout_interval, cx.config.id_expiry_interval);
        // A timeout must be exceeded, but an expiration only has to be reached.
        if let Some(after) = timeout {
            let at = cx.next_on_grid(every, every, after.max(now));
            if self.alarms.timeouts.is_none_or(|set| at < set) {
                self.alarms.timeouts = Some(at);
                outbox.wake(cx.target(), at, Timer::TransactionTimeouts);
            }
        }
        if let Some(due) = expiry {
            let at = cx.next_on_grid(expiry_every, expiry_every, (due - Duration(1)).max(now));
            if self.alarms.expiry.is_none_or(|set| at < set) {
                self.alarms.expiry = Some(at);
                outbox.wake(cx.target(), at, Timer::TransactionExpiry);
            }
        }
    }

    /// `transaction-abort`: aborts timed-out transactions with a bumped epoch.
    pub(super) fn abort_timed_out(&mut self, replicas: &mut ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        if self.alarms.timeouts.is_none_or(|set| set > now) {
            return;
        }
        self.alarms.timeouts = None;
        for (partition, epoch, id) in self.ids_that(|known| timeout_of(known).is_some_and(|after| after < now)) {
            let known = self.find_in_epoch(partition, &id, epoch).expect("it was just listed");
            if known.pending.is_some() {
                continue;
            }
            let identity = known.prepare_fence(now).identity();
            let open_for = known.started.map_or(Duration::ZERO, |started| now.since(started));
            outbox.emit_cause(EventKind::Transaction(TransactionEvent::TransactionTimedOut {
                broker: cx.id,
                transactional_id: Rc::clone(&id),
                open_for,
                limit: known.timeout,
            }));
            let version = cx.transaction_version;
            let request = End { identity, end: MarkerKind::Abort, is_from_client: false, version };
            self.end_transaction(
                &id,
                Ending { request, is_fence: true, waiting: Waiting::Nobody },
                replicas,
                cx,
                outbox,
            );
        }
        self.watch_all_ids(cx, outbox);
    }

    /// `transactionalId-expiration`: writes tombstones for expired ids.
    pub(super) fn expire_ids(&mut self, replicas: &mut ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        if self.alarms.expiry.is_none_or(|set| set > now) {
            return;
        }
        self.alarms.expiry = None;
        let expiration = cx.config.transactional_id_expiration;
        let is_due = |known: &TransactionMetadata| {
            known.pending.is_none() && known.is_idle() && known.updated + expiration <= now
        };
        let mut due = self.ids_that(is_due);
        while let Some((partition, epoch, _)) = due.first().cloned() {
            let (own, others) = due.into_iter().partition(|(other, ..)| *other == partition);
            due = others;
            let ids = Vec::from_iter(own).into_iter().map(|(_, _, id): (u32, u32, Name)| id).collect();
            self.write_tombstones(partition, epoch, ids, replicas, cx, outbox);
        }
        self.watch_all_ids(cx, outbox);
    }

    fn write_tombstones(
        &mut self,
        partition: u32,
        epoch: u32,
        ids: Vec<Name>,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let now = outbox.now();
        let mut records = Vec::new();
        for id in &ids {
            let known = self.find_in_epoch(partition, id, epoch).expect("it was just listed");
            known.prepare_dead();
            records.push(tombstone(id, replicas.next_writer(now, cx)));
        }
        let ticket = replicas.next_ticket();
        let deadline = now + cx.config.request_timeout;
        let log = state_partition(partition);
        let appended = replicas.append_internal(&log, records, None, ticket, &mut NoListener, cx, outbox);
        let what = Appending::Tombstones { ids };
        self.appends.insert(ticket, Append { partition, epoch, what });
        replicas.track_append(ticket, log, deadline, appended.err(), cx, outbox);
    }

    /// Called when tombstones are replicated or their write has failed.
    pub(super) fn tombstones_settled(
        &mut self,
        partition: u32,
        epoch: u32,
        ids: &[Name],
        is_written: bool,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        for id in ids {
            let Some(known) = self.find_in_epoch(partition, id, epoch) else { continue };
            known.pending = None;
            let own = self.partitions.get_mut(&partition).and_then(|own| own.ids.as_mut());
            if is_written && let Some(ids) = own {
                ids.remove(id);
                outbox.emit(EventKind::Transaction(TransactionEvent::TransactionalIdExpired {
                    broker: cx.id,
                    transactional_id: Rc::clone(id),
                }));
            }
        }
    }

    /// The partition, coordinator epoch and name of every matching id.
    fn ids_that(&self, is_wanted: impl Fn(&TransactionMetadata) -> bool) -> Vec<(u32, u32, Name)> {
        let mut found = Vec::new();
        for (partition, own) in &self.partitions {
            let ids = own.ids.iter().flatten().filter(|(_, known)| is_wanted(known));
            found.extend(ids.map(|(id, _)| (*partition, own.epoch, Rc::clone(id))));
        }
        found
    }
}

/// After this time an open transaction has timed out.
fn timeout_of(known: &TransactionMetadata) -> Option<Time> {
    known.started.filter(|_| known.may_time_out()).map(|started| started + known.timeout)
}
