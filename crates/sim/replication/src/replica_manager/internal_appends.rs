//! Appends of the broker's own coordinators to internal topics.
//!
//! Follows `CoordinatorPartitionWriter` of Kafka 4.3.1. Each append has a ticket and waits for the high watermark.
//! Its result is queued, and the broker passes it to the coordinator after it has handled the current message or timer.

use std::collections::VecDeque;
use std::rc::Rc;

use coordinator::transactions::state_record::Writer;
use litemap::LiteMap;
use protocol::batch::{BATCH_OVERHEAD, ProducerStamp, stored_size};
use protocol::error::KafkaError;
use protocol::event::{BatchView, Codec};
use protocol::ids::TopicPartition;
use protocol::message::{Acks, ProduceBatch};
use protocol::record::Record;
use protocol::time::Time;
use protocol::topic_names::TRANSACTION_STATE;
use runtime::outbox::Outbox;
use runtime::queue::Timer;
use storage::Verified;

use super::{PartitionListener, ReplicaManager};
use crate::context::Context;

/// This bit distinguishes tickets from the ids of client requests.
const TICKET: u64 = 1 << 63;

/// The appends of coordinators that are in progress.
#[derive(Clone, Debug, Default)]
pub(super) struct InternalAppends {
    /// The partition and deadline of each append that is not replicated yet, by ticket.
    pending: LiteMap<u64, (TopicPartition, Time)>,
    /// Results that the broker has not passed to the coordinators yet.
    completed: VecDeque<(u64, Option<KafkaError>)>,
    /// Partitions whose high watermark an append has advanced, until share fetches have been checked.
    readable: Vec<TopicPartition>,
    last_ticket: u64,
    alarm: Option<Time>,
}

impl InternalAppends {
    /// Queues the result of an append.
    pub fn complete(&mut self, ticket: u64, error: Option<KafkaError>) {
        self.completed.push_back((ticket, error));
    }

    /// Discards pending appends when the broker stops. The ticket counter is kept, so that none is reused.
    pub fn stop(&mut self) {
        *self = InternalAppends { last_ticket: self.last_ticket, ..InternalAppends::default() };
    }

    /// Rough size in bytes of what a checkpoint copies, including what the coordinators keep for each append.
    pub fn own_bytes(&self) -> u64 {
        self.pending.len() as u64 * 256
    }
}

impl ReplicaManager {
    /// A new ticket for an append.
    pub fn next_ticket(&mut self) -> u64 {
        self.internal.last_ticket += 1;
        TICKET | self.internal.last_ticket
    }

    /// The identity of a new internal record.
    pub fn next_writer(&mut self, now: Time, cx: &Context) -> Writer {
        writer(self.next_ticket(), now, cx)
    }

    /// Waits for an append until its deadline, or queues the error with which it has already failed.
    pub fn track_append(
        &mut self,
        ticket: u64,
        partition: TopicPartition,
        deadline: Time,
        error: Option<KafkaError>,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        self.internal.pending.insert(ticket, (partition, deadline));
        match error {
            None => self.arm_appends(cx, outbox),
            error => self.internal.complete(ticket, error),
        }
    }

    /// Takes the next append that is replicated or has failed: its ticket, its partition and the error.
    pub fn next_completed_append(&mut self) -> Option<(u64, TopicPartition, Option<KafkaError>)> {
        loop {
            let (ticket, error) = self.internal.completed.pop_front()?;
            if let Some((partition, _)) = self.internal.pending.remove(&ticket) {
                return Some((ticket, partition, error));
            }
        }
    }

    /// Takes the next partition whose high watermark an internal append has advanced.
    pub fn next_readable(&mut self) -> Option<TopicPartition> {
        self.internal.readable.pop()
    }

    /// Appends a coordinator's records and returns their base offset. Transactional records come with their producer
    /// and their verification guard.
    ///
    /// Simplified: each write of a coordinator is one batch. Kafka's group and share coordinators collect writes for a
    /// few milliseconds, up to the topic's `max.message.bytes`.
    #[expect(clippy::too_many_arguments, reason = "four describe the append, and three come with every append")]
    pub fn append_internal(
        &mut self,
        partition: &TopicPartition,
        records: Vec<Rc<Record>>,
        transactional: Option<(ProducerStamp, Option<u64>)>,
        ticket: u64,
        listener: &mut dyn PartitionListener,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> Result<u64, KafkaError> {
        let sizes = (0..).zip(&records).map(|(delta, record)| stored_size(record, delta, 0));
        let size_bytes = BATCH_OVERHEAD + sizes.sum::<u32>();
        let view = BatchView { partition: partition.clone(), records: records.into(), size_bytes, codec: Codec::None };
        let stamp = transactional.map(|(stamp, _)| stamp);
        let is_demanded = cx.config.verifies_partitions;
        let verified = transactional.map(|(_, guard)| Verified { guard, is_demanded });
        // The group and share coordinators append with acks=1 and watch the high watermark themselves. So below
        // `min.insync.replicas` their records enter the log, and the request times out.
        let acks = if &*partition.topic == TRANSACTION_STATE { Acks::All } else { Acks::Leader };
        let appended = self.append(&ProduceBatch { view, stamp }, verified, acks, cx, outbox);
        let (base_offset, end) = appended.map_err(|failed| failed.error)?;
        let is_readable = self.advance_high_watermark(partition, listener, cx, outbox);
        if !self.wait_for(partition, end, ticket, 0) {
            self.internal.complete(ticket, None);
        }
        self.sessions.serve_followers(&self.replicas, &mut self.uplink, cx, outbox);
        if is_readable {
            self.internal.readable.push(partition.clone());
            self.consumer_fetches.complete_waiting(
                std::slice::from_ref(partition),
                &self.replicas,
                &mut self.uplink,
                cx,
                outbox,
            );
        }
        Ok(base_offset)
    }

    /// Stops waiting for a coordinator's append to be replicated.
    fn forget_waiting(&mut self, partition: &TopicPartition, ticket: u64) {
        let replica = self.replicas.get_mut(partition).map(Rc::make_mut);
        if let Some((_, leadership)) = replica.and_then(|replica| replica.leading()) {
            leadership.waiting.retain(|(_, other, _)| *other != ticket);
        }
    }

    /// Registers a wait for the whole log to be replicated. Returns false if it already is, or if this broker is not
    /// the leader.
    pub fn wait_for_appended(&mut self, partition: &TopicPartition, ticket: u64) -> bool {
        let replica = self.replicas.get(partition).filter(|replica| replica.leadership().is_some());
        let end = replica.map(|replica| replica.log.log_end_offset);
        end.is_some_and(|end| self.wait_for(partition, end, ticket, 0))
    }

    /// Fails the appends that were not replicated by their deadline.
    pub(super) fn expire_appends(&mut self, cx: &Context, outbox: &mut Outbox) {
        self.internal.alarm = None;
        let now = outbox.now();
        let late = self.internal.pending.iter().filter(|(_, (_, deadline))| *deadline <= now);
        let late: Vec<_> = late.map(|(ticket, (partition, _))| (*ticket, partition.clone())).collect();
        for (ticket, partition) in late {
            self.forget_waiting(&partition, ticket);
            let error = KafkaError::new("REQUEST_TIMED_OUT", "TimeoutException", "The request timed out.");
            self.internal.complete(ticket, Some(error));
        }
        self.arm_appends(cx, outbox);
    }

    fn arm_appends(&mut self, cx: &Context, outbox: &mut Outbox) {
        if self.internal.alarm.is_some() {
            return;
        }
        let now = outbox.now();
        let deadlines = self.internal.pending.values().map(|(_, deadline)| *deadline);
        let Some(deadline) = deadlines.filter(|deadline| *deadline > now).min() else { return };
        self.internal.alarm = Some(deadline);
        outbox.wake(cx.target(), deadline, Timer::CoordinatorAppends);
    }
}

/// The identity of the internal record that is numbered by a ticket.
pub fn writer(ticket: u64, now: Time, cx: &Context) -> Writer {
    Writer { broker: cx.id, number: cx.number, record: ticket & !TICKET, now }
}

/// Whether the id of a waiting append is a ticket.
pub(super) fn is_ticket(id: u64) -> bool {
    id & TICKET != 0
}
