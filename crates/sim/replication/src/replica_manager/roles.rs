//! Creates and removes replicas, makes them leaders or followers, and applies topic configs.
//!
//! Follows `ReplicaManager.applyDelta`, `Partition.makeLeader` and `makeFollower` of Kafka 4.3.1.

use std::rc::Rc;

use protocol::ids::{Name, TopicPartition};
use protocol::message::{PartitionImage, TopicImage};
use protocol::note::Note;
use protocol::time::Time;
use runtime::outbox::Outbox;

use super::{PartitionListener, ReplicaManager};
use crate::configs::TopicConfig;
use crate::context::Context;
use crate::replica::{Leadership, Replica, Role};

/// How a new partition state has changed the local replica.
pub enum RoleChange {
    Leader {
        is_new_epoch: bool,
    },
    /// The replica follows `leader`, or is idle without one.
    Follower {
        leader: Option<u32>,
        /// The replica already followed this leader in this epoch.
        is_same: bool,
        /// The previous leader state, if the replica was the leader.
        resigned: Option<Box<Leadership>>,
    },
}

impl ReplicaManager {
    /// Creates an idle replica with a new log.
    pub fn start_replica(&mut self, partition: &TopicPartition, topic: &TopicImage, now: Time, cx: &Context) {
        let config = Rc::clone(&self.topics.get(&partition.topic).expect("configs come before replicas").log);
        let log = self.log_manager.new_log(partition, config, now, cx);
        let replica = Replica {
            log,
            topic_number: topic.number,
            leader_epoch: 0,
            partition_epoch: 0,
            role: Role::Idle,
            leader_throttled: false,
            follower_throttled: false,
            watched: None,
        };
        self.replicas.insert(partition, Rc::new(replica));
    }

    /// Applies the state of a partition, unless it is already known.
    pub fn update_role(
        &mut self,
        partition: &TopicPartition,
        state: &PartitionImage,
        now: Time,
        cx: &Context,
    ) -> Option<RoleChange> {
        let own = cx.id;
        let min_isr = self.topics.get(&partition.topic).map_or(1, |topic| topic.min_isr);
        let replica = self.replicas.get_mut(partition)?;
        let is_known = !replica.is_idle() && state.partition_epoch <= replica.partition_epoch;
        if is_known && state.leader_epoch <= replica.leader_epoch {
            return None;
        }
        self.consumer_fetches.mark_changed(partition);
        let replica = Rc::make_mut(replica);
        let log_end = replica.log.log_end_offset;
        let is_new_epoch = replica.is_idle() || state.leader_epoch > replica.leader_epoch;
        replica.leader_epoch = state.leader_epoch;
        replica.partition_epoch = state.partition_epoch;
        let before = std::mem::replace(&mut replica.role, Role::Idle);
        match (state.leader, before) {
            (Some(leader), before) if leader == own => {
                let mut leadership = match before {
                    Role::Leader(mut same) if !is_new_epoch => {
                        same.update(state, own, now, log_end);
                        *same
                    }
                    before => {
                        replica.log.assign_epoch_start(state.leader_epoch, log_end);
                        let before = if let Role::Leader(before) = before { Some(*before) } else { None };
                        Leadership::renewed(before, state, own, log_end, now)
                    }
                };
                leadership.min_isr = min_isr.min(state.replicas.len() as u32);
                replica.role = Role::Leader(Box::new(leadership));
                Some(RoleChange::Leader { is_new_epoch })
            }
            (leader, before) => {
                let is_same = !is_new_epoch && matches!(before, Role::Follower { leader: old } if Some(old) == leader);
                if let Some(leader) = leader {
                    replica.role = Role::Follower { leader };
                }
                let resigned = if let Role::Leader(before) = before { Some(before) } else { None };
                Some(RoleChange::Follower { leader, is_same, resigned })
            }
        }
    }

    /// Updates the high watermark, ISR checks and log tasks after a change to a partition that this broker leads.
    pub fn on_leading(
        &mut self,
        partition: &TopicPartition,
        listener: &mut dyn PartitionListener,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        outbox.note(Note::Leading { broker: cx.id, partition: partition.clone() });
        if self.advance_high_watermark(partition, listener, cx, outbox) {
            self.complete_fetches(std::slice::from_ref(partition), listener, cx, outbox);
        }
        self.arm_isr_check(partition, cx, outbox);
        self.reconsider_followers(partition, cx, outbox);
        self.log_manager.log_changed(partition, &mut self.replicas, cx, outbox);
    }

    pub fn configure_topic(&mut self, topic: &Name, image: &TopicImage, cx: &Context) {
        let settings = TopicConfig::new(&cx.view(), image);
        self.topics.insert(Rc::clone(topic), settings);
    }

    /// Applies the topic's configs to the local replicas of these partitions.
    pub fn apply_configs<'a>(
        &mut self,
        topic: &Name,
        partitions: impl Iterator<Item = (u32, &'a PartitionImage)>,
        listener: &mut dyn PartitionListener,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let own = cx.id;
        for (number, state) in partitions {
            let partition = TopicPartition { topic: Rc::clone(topic), partition: number };
            let Some(settings) = self.topics.get(topic) else { return };
            let Some(replica) = self.replicas.get_mut(&partition) else { continue };
            let replica = Rc::make_mut(replica);
            replica.log.set_settings(Rc::clone(&settings.log));
            replica.leader_throttled = settings.leader_throttled.names(number, own);
            replica.follower_throttled = settings.follower_throttled.names(number, own);
            let min_isr = settings.min_isr.min(state.replicas.len() as u32);
            let is_lower = replica.leadership_mut().is_some_and(|leadership| {
                let before = std::mem::replace(&mut leadership.min_isr, min_isr);
                min_isr < before
            });
            if is_lower && self.advance_high_watermark(&partition, listener, cx, outbox) {
                self.complete_fetches(std::slice::from_ref(&partition), listener, cx, outbox);
            }
            self.log_manager.log_changed(&partition, &mut self.replicas, cx, outbox);
        }
    }

    /// Removes a replica and returns its last role.
    pub fn take_replica(&mut self, partition: &TopicPartition) -> Option<Role> {
        self.consumer_fetches.mark_changed(partition);
        self.replicas.remove(partition).map(|replica| Rc::unwrap_or_clone(replica).role)
    }

    /// Forgets the configs of a deleted topic.
    pub fn remove_topic_config(&mut self, topic: &Name) {
        self.topics.remove(topic);
    }
}
