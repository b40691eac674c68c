//! The share coordinator: the share partitions whose partition of `__share_group_state` this broker leads.
//!
//! Follows `ShareCoordinatorService` and `ShareCoordinatorShard` of Kafka 4.3.1. Group, topic id and partition number
//! hash to that partition. The coordinator stores what partition leaders and group coordinators send it, and knows
//! nothing about members or locks. A request changes the state at once, and gets its response when the record is
//! replicated. Failover means loading the log again.
//! Simplified: the share coordinator never prunes obsolete records (`share.coordinator.state.topic.prune.interval.ms`)
//! and does not write new snapshots of idle share partitions.

use std::rc::Rc;

use coordinator::groups::effects::Reply;
use coordinator::requester::Requester;
use coordinator::shares::{records, state};
use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::{EventKind, MessageView};
use protocol::ids::TopicPartition;
use protocol::internal_partition::partition_for;
use protocol::message::{Payload, ShareStateRequest};
use protocol::record::internal::{InternalRecord, ShareKey, ShareState, ShareStateRecord};
use protocol::share::ShareEvent;
use protocol::topic_names::SHARE_GROUP_STATE;
use replication::context::{Context, partition_count};
use replication::replica_manager::{NoListener, ReplicaManager};
use replication::responses::{client_error, send_reply};
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use crate::persister::coordinator_key;

/// The state of each share partition.
type States = LiteMap<ShareKey, Rc<ShareState>>;

/// A broker's share coordinator.
#[derive(Clone, Debug, Default)]
pub(crate) struct ShareCoordinator {
    /// Partitions of `__share_group_state` that it leads, by number.
    partitions: LiteMap<u32, Led>,
    /// Responses that wait for their record to be replicated, by ticket.
    appends: LiteMap<u64, Reply>,
}

/// One partition of `__share_group_state` at its leader.
#[derive(Clone, Debug)]
struct Led {
    /// The leader epoch.
    epoch: u32,
    /// The states; none while the log is being read.
    states: Option<States>,
}

impl ShareCoordinator {
    /// The process ends.
    pub fn stop(&mut self) {
        self.partitions.clear();
        self.appends.clear();
    }

    /// Rough size in bytes of what a checkpoint copies.
    pub fn own_bytes(&self) -> u64 {
        let states: usize = self.partitions.values().filter_map(|led| led.states.as_ref()).map(LiteMap::len).sum();
        (self.partitions.len() * 48 + states * 64) as u64
    }

    /// A request about the state of a share partition.
    pub fn handle_request(
        &mut self,
        message: &Rc<MessageView>,
        request: &ShareStateRequest,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let requester = Requester { message: Rc::clone(message), sender: request.sender };
        let count = partition_count(&cx.image, SHARE_GROUP_STATE).unwrap_or(1);
        let number = partition_for(&coordinator_key(&cx.image, &request.key), count);
        let reply_with = |result: Result<_, KafkaError>| {
            let error = result.as_ref().err().cloned();
            Reply {
                requester: requester.clone(),
                payload: Payload::ShareStateResponse { request: message.id, result },
                error,
            }
        };
        let states = match self.partitions.get(&number).map(|led| &led.states) {
            None => return send_reply(reply_with(Err(KafkaError::protocol("NOT_COORDINATOR"))), outbox),
            Some(None) => {
                return send_reply(reply_with(Err(KafkaError::protocol("COORDINATOR_LOAD_IN_PROGRESS"))), outbox);
            }
            Some(Some(states)) => states,
        };
        let before = states.get(&request.key);
        let snapshots_every = cx.view().broker_number("share.coordinator.snapshot.update.records.per.snapshot");
        match state::take(before.map(|state| &**state), &request.key, &request.asked, snapshots_every.max(0) as u64) {
            Err(error) => send_reply(reply_with(Err(error)), outbox),
            Ok(step) => {
                let reply = reply_with(Ok(step.response.clone()));
                self.write_share_state((number, &request.key), step, reply, replicas, cx, outbox);
            }
        }
    }

    /// Applies and writes a transition, and responds once it is replicated. Rolls back if the append fails.
    fn write_share_state(
        &mut self,
        (number, key): (u32, &ShareKey),
        step: state::Step,
        reply: Reply,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Some(record) = step.record else { return send_reply(reply, outbox) };
        let before = self.share_state(number, key).cloned();
        self.put_share_state(number, key, step.state.clone());
        let now = outbox.now();
        let written = records::record(InternalRecord::Share(record), replicas.next_writer(now, cx));
        let ticket = replicas.next_ticket();
        let log = state_partition(number);
        match replicas.append_internal(&log, vec![written], None, ticket, &mut NoListener, cx, outbox) {
            Ok(_) => {
                if let Some(state) = step.state.filter(|_| step.is_by_leader) {
                    outbox.emit(EventKind::Share(ShareEvent::ShareStateWritten {
                        broker: cx.id,
                        group: Rc::clone(&key.group),
                        partition: key.partition.clone(),
                        start_offset: state.start_offset.unwrap_or(0),
                        delivery_complete_count: state.delivery_complete_count,
                    }));
                }
                let deadline = now + cx.view().broker_millis("share.coordinator.write.timeout.ms");
                self.appends.insert(ticket, reply);
                replicas.track_append(ticket, log, deadline, None, cx, outbox);
            }
            Err(error) => {
                self.put_share_state(number, key, before);
                send_reply(failed(reply, &client_error(&error)), outbox);
            }
        }
    }

    fn put_share_state(&mut self, number: u32, key: &ShareKey, state: Option<Rc<ShareState>>) {
        let led = self.partitions.get_mut(&number);
        let Some(states) = led.and_then(|led| led.states.as_mut()) else { return };
        match state {
            Some(state) => states.insert(key.clone(), state),
            None => states.remove(key),
        };
    }

    /// Responds once a record is replicated or its write has failed.
    pub fn append_completed(&mut self, ticket: u64, error: Option<KafkaError>, outbox: &mut Outbox) {
        let Some(reply) = self.appends.remove(&ticket) else { return };
        match &error {
            None => send_reply(reply, outbox),
            Some(error) => send_reply(failed(reply, &client_error(error)), outbox),
        }
    }

    /// This broker leads a partition of `__share_group_state` from now on.
    pub fn on_election(
        &mut self,
        partition: u32,
        epoch: u32,
        replicas: &ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let log = replicas.get(&state_partition(partition)).map(|replica| &replica.log);
        let is_empty = log.is_none_or(|log| log.log_end_offset == log.log_start_offset);
        if let Some(led) = self.partitions.get_mut(&partition).filter(|led| led.states.is_some()) {
            led.epoch = epoch;
            return;
        }
        let states = is_empty.then(LiteMap::new);
        self.partitions.insert(partition, Led { epoch, states });
        if !is_empty {
            outbox.wake(cx.target(), outbox.now(), Timer::ShareLoad { partition, epoch });
        }
    }

    /// Unloads a partition that this broker no longer leads.
    pub fn on_resignation(&mut self, partition: u32) {
        self.partitions.remove(&partition);
    }

    /// Rebuilds the states. A new leader replays up to the log end offset.
    pub fn load(&mut self, partition: u32, epoch: u32, replicas: &ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        let is_awaited = |led: &&mut Led| led.epoch == epoch && led.states.is_none();
        let Some(led) = self.partitions.get_mut(&partition).filter(is_awaited) else { return };
        let mut states = LiteMap::new_vec();
        if let Some(replica) = replicas.get(&state_partition(partition)) {
            let log = &replica.log;
            for batch in log.read(log.log_start_offset, u32::MAX, log.log_end_offset) {
                for (_, record) in batch.entries() {
                    if let Some(InternalRecord::Share(record)) = record.internal.as_deref() {
                        replay(&mut states, record);
                    }
                }
            }
        }
        let share_partitions = states.len() as u32;
        led.states = Some(states);
        let event = ShareEvent::ShareCoordinatorLoaded { broker: cx.id, partition, share_partitions };
        outbox.emit_cause(EventKind::Share(event));
    }

    /// The stored state of a share partition that this broker coordinates.
    pub fn share_state(&self, partition: u32, key: &ShareKey) -> Option<&Rc<ShareState>> {
        self.partitions.get(&partition)?.states.as_ref()?.get(key)
    }
}

fn state_partition(partition: u32) -> TopicPartition {
    TopicPartition { topic: SHARE_GROUP_STATE.into(), partition }
}

fn replay(states: &mut States, record: &ShareStateRecord) {
    match record {
        ShareStateRecord::Snapshot { key, value: Some(value) } => drop(states.insert(key.clone(), Rc::clone(value))),
        ShareStateRecord::Snapshot { key, value: None } => drop(states.remove(key)),
        ShareStateRecord::Update { key, value } => {
            if let Some(state) = states.get_mut(key) {
                *state = Rc::new(state::updated(state, value));
            }
        }
    }
}

fn failed(reply: Reply, error: &KafkaError) -> Reply {
    let payload = match reply.payload {
        Payload::ShareStateResponse { request, .. } => {
            Payload::ShareStateResponse { request, result: Err(error.clone()) }
        }
        other => other,
    };
    Reply { payload, error: Some(error.clone()), ..reply }
}
