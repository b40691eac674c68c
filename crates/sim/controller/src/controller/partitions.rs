//! Looks up and changes partitions in the image, and emits an event for each change.
//!
//! Callers select the partitions, and `change.rs` computes their new state.

use std::rc::Rc;

use protocol::event::EventKind;
use protocol::ids::{Name, TopicPartition};
use protocol::message::{PartitionImage, TopicImage};
use runtime::outbox::Outbox;

use super::Controller;
use crate::change::{Change, Election, Rules};

/// Why a broker is removed from partitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Loss {
    /// The broker is fenced or shutting down, and is removed from ISRs.
    Removed(u32),
    /// The broker restarted after an unclean shutdown, and is removed from ELRs too.
    Unclean(u32),
}

impl Controller {
    pub(super) fn partition(&self, partition: &TopicPartition) -> Option<&PartitionImage> {
        let topic = self.image.topics.get(&partition.topic)?;
        topic.partitions.get(partition.partition as usize)
    }

    /// A topic's election rules. `unclean.leader.election.enable` turns an online election into an unclean one.
    pub(super) fn rules(&self, topic: &TopicImage, election: Election) -> Rules {
        let view = self.configs(None);
        let is_unclean = election == Election::Online && view.topic_flag(topic, "unclean.leader.election.enable");
        let election = if is_unclean { Election::Unclean } else { election };
        Rules { elr: self.elr, min_isr: view.min_isr(topic), election }
    }

    /// Elects a leader. False if nothing changes.
    pub(super) fn elect(&mut self, partition: &TopicPartition, election: Election, outbox: &mut Outbox) -> bool {
        self.alter(partition, election, |_| {}, outbox).is_some()
    }

    /// Changes a partition and returns its new state, or `None` if nothing changes or the partition does not exist.
    pub(super) fn alter(
        &mut self,
        partition: &TopicPartition,
        election: Election,
        set: impl FnOnce(&mut Change),
        outbox: &mut Outbox,
    ) -> Option<&PartitionImage> {
        let topic = self.image.topics.get(&partition.topic)?;
        let before = topic.partitions.get(partition.partition as usize)?;
        let is_acceptable = |broker| self.is_active(broker);
        let mut change = Change::new(before, self.rules(topic, election), &is_acceptable);
        set(&mut change);
        let after = change.build()?;
        self.replace(partition, after, outbox);
        self.partition(partition)
    }

    /// Removes a broker from the ISR and leadership of every partition, in name order.
    pub(super) fn remove_from_partitions(&mut self, loss: Loss, outbox: &mut Outbox) {
        let is_concerned = |partition: &PartitionImage| match loss {
            Loss::Removed(broker) => partition.isr.contains(&broker),
            Loss::Unclean(broker) => partition.isr.contains(&broker) || partition.elr.contains(&broker),
        };
        for partition in self.find_partitions(is_concerned) {
            let set = |change: &mut Change| match loss {
                Loss::Removed(broker) => change.isr.retain(|replica| *replica != broker),
                Loss::Unclean(broker) => {
                    change.isr.retain(|replica| *replica != broker);
                    change.unclean_shutdown = Some(broker);
                }
            };
            self.alter(&partition, Election::Online, set, outbox);
        }
    }

    /// Scans the whole image for partitions that match a predicate.
    pub(super) fn find_partitions(&self, is_wanted: impl Fn(&PartitionImage) -> bool) -> Vec<TopicPartition> {
        let mut found = Vec::new();
        for (name, topic) in &self.image.topics {
            let wanted = (0..).zip(&topic.partitions).filter(|(_, partition)| is_wanted(partition));
            found.extend(wanted.map(|(partition, _)| TopicPartition { topic: Rc::clone(name), partition }));
        }
        found
    }

    /// Stores a changed partition in the image and emits events for the differences.
    pub(super) fn replace(&mut self, partition: &TopicPartition, after: PartitionImage, outbox: &mut Outbox) {
        let image = Rc::make_mut(&mut self.image);
        let topic = Rc::make_mut(image.topics.get_mut(&partition.topic).expect("the partition was looked up"));
        let slot = &mut topic.partitions[partition.partition as usize];
        let before = std::mem::replace(slot, after);
        let after = slot.clone();
        if partition.partition == 0 {
            topic.replication_factor = (after.replicas.len() - after.adding.len()) as u32;
        }
        self.update_election_sets(partition, Some(&after));
        emit_changes(partition, &before, &after, outbox);
    }

    /// Updates the sets of partitions that the periodic checks examine.
    pub(super) fn update_election_sets(&mut self, partition: &TopicPartition, image: Option<&PartitionImage>) {
        let is_leaderless = image.is_some_and(|image| image.leader.is_none());
        let is_off = image.is_some_and(|image| image.leader != image.replicas.first().copied());
        for (set, belongs) in [(&mut self.leaderless, is_leaderless), (&mut self.imbalanced, is_off)] {
            if belongs && !set.contains(partition) {
                Rc::make_mut(set).insert(partition.clone());
            } else if !belongs && set.contains(partition) {
                Rc::make_mut(set).remove(partition);
            }
        }
    }
}

fn emit_changes(partition: &TopicPartition, before: &PartitionImage, after: &PartitionImage, outbox: &mut Outbox) {
    let partition = || partition.clone();
    let is_changed =
        before.isr != after.isr || before.elr != after.elr || before.last_known_elr != after.last_known_elr;
    if is_changed {
        outbox.emit(EventKind::IsrChanged {
            partition: partition(),
            before: before.isr.as_slice().into(),
            isr: after.isr.as_slice().into(),
            elr: after.elr.as_slice().into(),
            last_known_elr: after.last_known_elr.as_slice().into(),
        });
    }
    if before.leader_epoch == after.leader_epoch {
        return;
    }
    match after.leader {
        Some(leader) => {
            let leader_epoch = after.leader_epoch;
            outbox.emit(EventKind::LeaderElected { partition: partition(), leader, leader_epoch });
        }
        None if before.leader.is_some() => {
            outbox.emit(EventKind::LeaderLost { partition: partition() });
        }
        None => {}
    }
}

pub(super) fn at(topic: &Name, partition: u32) -> TopicPartition {
    TopicPartition { topic: Rc::clone(topic), partition }
}
