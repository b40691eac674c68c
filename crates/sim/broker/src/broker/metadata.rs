//! Applies the controller's metadata images to the parts of a broker.
//!
//! Follows `BrokerMetadataPublisher` of Kafka 4.3.1, and looks only at what changed. A broker acts on the last image
//! that reached it, so a deposed leader keeps leading for as long as it would in Kafka. It ignores an older image that
//! a slow link delivers late.

use std::rc::Rc;

use protocol::ids::{Name, TopicPartition};
use protocol::message::{ClusterImage, PartitionImage, TopicImage};
use protocol::topic_names::{CONSUMER_OFFSETS, SHARE_GROUP_STATE, TRANSACTION_STATE};
use replication::replica::{Leadership, Role};
use replication::replica_manager::RoleChange;
use runtime::outbox::Outbox;

use super::{Broker, Listeners};

impl Broker {
    /// Applies an image.
    pub(super) fn apply_image(&mut self, image: &Rc<ClusterImage>, outbox: &mut Outbox) {
        // Before its registration, an image may still describe the previous process and what that one led.
        if self.context.awaits_epoch || image.version < self.context.image.version {
            return;
        }
        let before = std::mem::replace(&mut self.context.image, Rc::clone(image));
        let are_defaults_new = !Rc::ptr_eq(&before.broker_defaults, &image.broker_defaults)
            || !Rc::ptr_eq(&before.broker_configs, &image.broker_configs);
        if are_defaults_new {
            self.reconfigure(outbox.now());
        }
        if let Some(own) = image.brokers.get(&self.context.id) {
            self.context.broker_epoch = self.context.broker_epoch.max(own.epoch);
        }
        if before.topics.is_empty() {
            // A stopped broker misses deletions.
            for partition in self.replicas.all().keys().iter().filter(|it| !image.topics.contains_key(&it.topic)) {
                self.remove_replica(partition, outbox);
            }
        }
        for (topic, old) in &before.topics {
            if image.topics.get(topic).is_none_or(|new| new.number != old.number) {
                self.remove_topic(topic, old, outbox);
                self.groups.on_topic_deleted(topic, &mut self.replicas, self.shares.persister(), &self.context, outbox);
            }
        }
        for (topic, new) in &image.topics {
            let old = before.topics.get(topic).filter(|old| old.number == new.number);
            let is_same = old.is_some_and(|old| Rc::ptr_eq(old, new));
            let configured = old.filter(|old| !are_defaults_new && (is_same || old.configs == new.configs));
            if configured.is_none() {
                self.replicas.configure_topic(topic, new, &self.context);
            }
            if !is_same {
                self.apply_topic(topic, old.map(|old| &**old), new, outbox);
            }
            if are_defaults_new || !is_same {
                let listener = &mut Listeners { groups: &mut self.groups, shares: &mut self.shares };
                self.replicas.apply_configs(
                    topic,
                    new.changes_since(configured.map(|old| &**old)),
                    listener,
                    &self.context,
                    outbox,
                );
            }
        }
        if before.brokers != image.brokers {
            for partition in self.replicas.all().keys() {
                self.replicas.reconsider_followers(&partition, &self.context, outbox);
            }
        }
        self.fetchers.send_fetches(&self.replicas, &self.context, outbox);
    }

    fn apply_topic(&mut self, topic: &Name, old: Option<&TopicImage>, new: &TopicImage, outbox: &mut Outbox) {
        for (number, state) in new.changes_since(old) {
            let partition = TopicPartition { topic: Rc::clone(topic), partition: number };
            if state.replicas.contains(&self.context.id) {
                self.ensure_replica(&partition, new, outbox);
                self.apply_partition(&partition, state, outbox);
            } else {
                self.remove_replica(&partition, outbox);
            }
        }
    }

    fn ensure_replica(&mut self, partition: &TopicPartition, topic: &TopicImage, outbox: &mut Outbox) {
        if self.replicas.get(partition).is_some_and(|replica| replica.topic_number == topic.number) {
            return;
        }
        // A stopped broker may have missed the deletion of an earlier topic with the same name.
        self.remove_replica(partition, outbox);
        self.replicas.start_replica(partition, topic, outbox.now(), &self.context);
    }

    /// Applies the state of one partition, from an image or from an AlterPartition response.
    pub(super) fn apply_partition(&mut self, partition: &TopicPartition, state: &PartitionImage, outbox: &mut Outbox) {
        let Broker { context: cx, replicas, fetchers, groups, shares, .. } = self;
        match replicas.update_role(partition, state, outbox.now(), cx) {
            None => {}
            Some(RoleChange::Leader { is_new_epoch }) => {
                fetchers.leave(partition);
                replicas.on_leading(partition, &mut Listeners { groups, shares }, cx, outbox);
                if is_new_epoch {
                    self.elect(partition, state.leader_epoch, outbox);
                }
            }
            Some(RoleChange::Follower { leader, is_same, resigned }) => {
                if !is_same {
                    fetchers.leave(partition);
                    if let Some(leader) = leader {
                        fetchers.follow(partition, leader, outbox);
                    }
                }
                if let Some(leadership) = resigned {
                    self.resign(partition, *leadership, outbox);
                    self.recheck_fetches(partition, outbox);
                }
            }
        }
    }

    fn remove_topic(&mut self, topic: &Name, old: &TopicImage, outbox: &mut Outbox) {
        for number in 0..old.partitions.len() as u32 {
            self.remove_replica(&TopicPartition { topic: Rc::clone(topic), partition: number }, outbox);
        }
        self.replicas.remove_topic_config(topic);
    }

    fn remove_replica(&mut self, partition: &TopicPartition, outbox: &mut Outbox) {
        let Some(role) = self.replicas.take_replica(partition) else { return };
        self.fetchers.leave(partition);
        if let Role::Leader(leadership) = role {
            self.resign(partition, *leadership, outbox);
        }
        self.recheck_fetches(partition, outbox);
    }

    /// This broker leads a partition in a new epoch. For an internal topic, that makes it a coordinator.
    fn elect(&mut self, partition: &TopicPartition, epoch: u32, outbox: &mut Outbox) {
        let Broker { context: cx, replicas, transactions, groups, share_coordinator, .. } = self;
        match &*partition.topic {
            TRANSACTION_STATE => transactions.on_election(partition, epoch, replicas, cx, outbox),
            CONSUMER_OFFSETS => groups.on_election(partition.partition, epoch, replicas, cx, outbox),
            SHARE_GROUP_STATE => share_coordinator.on_election(partition.partition, epoch, replicas, cx, outbox),
            _ => {}
        }
    }

    /// This broker no longer leads a partition: the parts drop its state, and waiting appends fail.
    fn resign(&mut self, partition: &TopicPartition, leadership: Leadership, outbox: &mut Outbox) {
        let Broker { context: cx, replicas, transactions, groups, share_coordinator, shares, .. } = self;
        shares.on_resignation(partition, &mut replicas.log_reader(), cx, outbox);
        match &*partition.topic {
            TRANSACTION_STATE => transactions.on_resignation(partition.partition, cx),
            CONSUMER_OFFSETS => groups.on_resignation(partition.partition, outbox),
            SHARE_GROUP_STATE => share_coordinator.on_resignation(partition.partition),
            _ => {}
        }
        replicas.fail_produces(partition, leadership, cx, outbox);
    }

    fn recheck_fetches(&mut self, partition: &TopicPartition, outbox: &mut Outbox) {
        let Broker { context: cx, replicas, groups, shares, .. } = self;
        replicas.complete_fetches(std::slice::from_ref(partition), &mut Listeners { groups, shares }, cx, outbox);
    }
}
