//! The group coordinator: the groups whose partition of `__consumer_offsets` this broker leads.
//!
//! Follows `GroupCoordinatorService` and `CoordinatorRuntime` of Kafka 4.3.1. Each group is a pure state machine in the
//! `coordinator` crate: a request goes in, and records, events and responses come out. This module appends the records
//! and sends the responses once the records are committed. Failover means loading the log again.
//!
//! A JoinGroup response waits for no record. A classic group becomes Stable, and responds to SyncGroup, only when its
//! leader's assignment is committed. Other responses that write nothing wait for earlier records, so a deposed
//! coordinator never hands out an assignment that will be lost. A share group assigns a partition only after a share
//! coordinator has initialized it.

mod fetching;
mod loading;
mod share_offsets;
mod snapshot;
mod timers;
mod transactional_offsets;
mod writing;

use std::rc::Rc;

use coordinator::groups::effects::{Effects, GroupConfig, GroupContext};
use coordinator::groups::group::{Group, Slot};
use coordinator::groups::offset_state::OffsetState;
use coordinator::groups::responses::{group_and_sender, refused};
use coordinator::groups::serving;
use coordinator::requester::Requester;
use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::MessageView;
use protocol::heap;
use protocol::ids::{Name, TopicPartition};
use protocol::internal_partition::partition_for;
use protocol::message::{Payload, TxnOffsetCommit};
use protocol::time::{Duration, Time};
use protocol::topic_names::CONSUMER_OFFSETS;
use replication::context::{Context, partition_count};
use replication::replica_manager::ReplicaManager;
use replication::responses::send_response;
use runtime::outbox::Outbox;
use runtime::rng::Stream;

use crate::persister::Persister;
use share_offsets::{Changing, forget_share_states, initialize_share_partitions};
use writing::Append;

/// A broker's group coordinator.
#[derive(Clone, Debug)]
pub(crate) struct GroupCoordinator {
    /// Partitions of `__consumer_offsets` that it leads, by number.
    partitions: LiteMap<u32, GroupPartition>,
    /// Requests whose transaction is being verified, by the id of the message.
    held: LiteMap<u64, (Requester, TxnOffsetCommit)>,
    /// Their verification guards.
    guards: LiteMap<u64, u64>,
    /// Records that are not replicated yet, by ticket.
    appends: LiteMap<u64, Append>,
    /// The random stream for member ids.
    member_ids: Stream,
    /// Requests about offsets of share groups, by the id of the message.
    changing: LiteMap<u64, Changing>,
    /// When the pending timer fires.
    alarm: Option<Time>,
}

/// One partition of `__consumer_offsets` at its leader.
#[derive(Clone, Debug)]
struct GroupPartition {
    /// The leader epoch.
    epoch: u32,
    /// Whether its log has been loaded.
    is_loaded: bool,
    /// When it was loaded. Offset expiration checks run at fixed intervals from then.
    loaded: Time,
    /// The next expiration check, if anything can expire.
    check: Option<Time>,
    offsets: Rc<OffsetState>,
    groups: LiteMap<Name, Rc<Group>>,
}

/// A group id and its partition of `__consumer_offsets`.
struct Place {
    partition: u32,
    group: Name,
}

impl GroupCoordinator {
    pub fn new(seed: u64, broker: u32) -> GroupCoordinator {
        GroupCoordinator {
            partitions: LiteMap::new(),
            held: LiteMap::new(),
            guards: LiteMap::new(),
            appends: LiteMap::new(),
            member_ids: Stream::new(seed, "member id", &format!("broker-{broker}")),
            changing: LiteMap::new(),
            alarm: None,
        }
    }

    /// Drops all state except the member id stream, so that ids stay unique.
    pub fn stop(&mut self) {
        self.partitions.clear();
        self.held.clear();
        self.guards.clear();
        self.appends.clear();
        self.changing.clear();
        self.alarm = None;
    }

    /// The heap bytes that it does not share with an earlier clone.
    pub fn bytes_beyond(&self, earlier: Option<&GroupCoordinator>) -> u64 {
        let mut bytes = heap::list::<(u32, GroupPartition)>(self.partitions.len());
        for (number, own) in &self.partitions {
            let before = earlier.and_then(|earlier| earlier.partitions.get(number));
            if before.is_none_or(|before| !Rc::ptr_eq(&before.offsets, &own.offsets)) {
                bytes += own.offsets.own_bytes();
            }
            let is_shared =
                |id: &Name, group| before.and_then(|it| it.groups.get(id)).is_some_and(|it| Rc::ptr_eq(it, group));
            let changed = own.groups.iter().filter(|(id, group)| !is_shared(id, group));
            bytes += heap::list::<(Name, Rc<Group>)>(own.groups.len());
            bytes += changed.map(|(_, group)| group.own_bytes()).sum::<u64>();
        }
        bytes + (self.held.len() + self.appends.len()) as u64 * 256
    }

    /// A random UUID of version 4, as Java writes it.
    fn uuid(&mut self) -> String {
        let high = (self.member_ids.draw() & 0xffff_ffff_ffff_0fff) | 0x4000;
        let low = (self.member_ids.draw() & 0x3fff_ffff_ffff_ffff) | 0x8000_0000_0000_0000;
        let (a, b, c) = (high >> 32, (high >> 16) & 0xffff, high & 0xffff);
        format!("{a:08x}-{b:04x}-{c:04x}-{:04x}-{:012x}", low >> 48, low & 0xffff_ffff_ffff)
    }

    /// Handles a group request.
    pub fn handle_request(
        &mut self,
        message: &Rc<MessageView>,
        payload: &Rc<Payload>,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let (group, sender) = group_and_sender(payload);
        let requester = Requester { message: Rc::clone(message), sender };
        let partition = match check_enabled(payload, cx).and_then(|()| self.coordinated(&group, cx)) {
            Ok(partition) => partition,
            // `GroupCoordinatorService.heartbeat`: heartbeats succeed unchecked while the group is loading.
            Err(error)
                if error.error == "COORDINATOR_LOAD_IN_PROGRESS" && matches!(&**payload, Payload::Heartbeat(_)) =>
            {
                let response = Payload::HeartbeatResponse { request: message.id, result: Ok(()) };
                return send_response(&requester, response, None, outbox);
            }
            Err(error) => return send_response(&requester, refused(payload, message.id, &error), Some(error), outbox),
        };
        if let Payload::OffsetFetch(request) = &**payload {
            return self.fetch_offsets(partition, requester, request, outbox);
        }
        if let Payload::AlterShareOffsets(_) | Payload::DeleteShareOffsets(_) = &**payload {
            return self.change_share_offsets(requester, payload, replicas, persister, cx, outbox);
        }
        let uuid = if serving::needs_id(payload) { self.uuid() } else { String::new() };
        self.change_group(
            &Place { partition, group },
            replicas,
            persister,
            cx,
            outbox,
            |slot, offsets, context, effects| {
                serving::serve(slot, &serving::Request { requester, payload, uuid: &uuid, offsets }, context, effects);
            },
        );
    }

    /// The group's partition, if this broker leads it and has loaded it.
    fn coordinated(&self, group: &str, cx: &Context) -> Result<u32, KafkaError> {
        if group.is_empty() {
            return Err(KafkaError::protocol("INVALID_GROUP_ID"));
        }
        let partition = group_partition(group, cx);
        match self.partitions.get(&partition) {
            None => Err(KafkaError::protocol("NOT_COORDINATOR")),
            Some(own) if !own.is_loaded => Err(KafkaError::protocol("COORDINATOR_LOAD_IN_PROGRESS")),
            Some(_) => Ok(partition),
        }
    }

    /// Runs an operation on a group and applies its effects.
    fn change_group(
        &mut self,
        place: &Place,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
        change: impl FnOnce(&mut Slot, &OffsetState, &GroupContext, &mut Effects),
    ) {
        let Some(own) = self.partitions.get_mut(&place.partition) else { return };
        let mut slot = own.groups.remove(&place.group);
        let offsets = Rc::clone(&own.offsets);
        // Keep the old state, to roll back if the append fails.
        let before = may_fail_to_append(place.partition, replicas).then(|| slot.clone());
        let settings = group_config(&place.group, cx);
        let context = GroupContext { broker: cx.id, now: outbox.now(), image: &cx.image, settings: &settings };
        let mut effects = Effects::default();
        change(&mut slot, &offsets, &context, &mut effects);
        drop(offsets);
        let Some(own) = self.partitions.get_mut(&place.partition) else { return };
        if let Some(group) = slot {
            own.groups.insert(Rc::clone(&place.group), group);
        }
        if !effects.events.is_empty() || !effects.records.is_empty() {
            self.plan_check(place.partition, outbox.now() + Duration(1), cx);
        }
        let (initialize, forget) = (std::mem::take(&mut effects.initialize), std::mem::take(&mut effects.forget));
        let is_written = self.apply_effects(place.partition, effects, replicas, persister, cx, outbox);
        if is_written {
            initialize_share_partitions(&place.group, initialize, persister, cx, outbox);
            forget_share_states(&place.group, forget, persister, cx, outbox);
        }
        if let (false, Some(before), Some(own)) = (is_written, before, self.partitions.get_mut(&place.partition)) {
            match before {
                Some(group) => own.groups.insert(Rc::clone(&place.group), group),
                None => own.groups.remove(&place.group),
            };
        }
        self.arm_group(place, cx, outbox);
    }

    /// Deletes all groups' offsets for a deleted topic.
    pub fn on_topic_deleted(
        &mut self,
        topic: &Name,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let of = |(partition, own): (&u32, &GroupPartition)| {
            let (partition, groups) = (*partition, own.groups.keys().map(Rc::clone).collect::<Vec<_>>());
            groups.into_iter().map(move |group| Place { partition, group })
        };
        let places: Vec<Place> = self.partitions.iter().filter(|(_, own)| own.is_loaded).flat_map(of).collect();
        for place in places {
            self.change_group(&place, replicas, persister, cx, outbox, |slot, offsets, context, effects| {
                let is_share = matches!(slot.as_deref(), Some(Group::Share(_)));
                if let Some(Group::Share(group)) = slot.as_mut().filter(|_| is_share).map(Rc::make_mut) {
                    group.forget_topic(topic, effects);
                }
                serving::forget_topic(&place.group, topic, offsets, context, effects);
            });
        }
    }
}

/// Refuses a request of a group protocol that is turned off, as `KafkaApis` does.
fn check_enabled(payload: &Payload, cx: &Context) -> Result<(), KafkaError> {
    let is_enabled = match payload {
        Payload::ConsumerGroupHeartbeat(_) => cx.has_consumer_protocol,
        Payload::ShareGroupHeartbeat(_) | Payload::AlterShareOffsets(_) | Payload::DeleteShareOffsets(_) => {
            cx.has_share_groups
        }
        _ => true,
    };
    if is_enabled { Ok(()) } else { Err(KafkaError::protocol("UNSUPPORTED_VERSION")) }
}

/// The partition of `__consumer_offsets` of a group.
fn group_partition(group: &str, cx: &Context) -> u32 {
    let count = partition_count(&cx.image, CONSUMER_OFFSETS).unwrap_or(cx.config.offsets_partitions);
    partition_for(group, count)
}

/// The broker's group configs, with the group's overrides applied.
fn group_config(group: &str, cx: &Context) -> GroupConfig {
    let settings = cx.config.groups.clone();
    match cx.image.group_configs.get(group) {
        Some(own) => settings.with(own),
        None => settings,
    }
}

fn may_fail_to_append(partition: u32, replicas: &ReplicaManager) -> bool {
    let replica = replicas.get(&offsets_partition(partition));
    let leadership = replica.and_then(|replica| replica.leadership());
    leadership.is_none_or(|leadership| leadership.is_under_min_isr())
}

fn offsets_partition(partition: u32) -> TopicPartition {
    TopicPartition { topic: CONSUMER_OFFSETS.into(), partition }
}
