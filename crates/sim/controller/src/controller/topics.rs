//! Creates and deletes topics, and adds partitions.
//!
//! Follows `ReplicationControlManager` of Kafka 4.3.1. `placement.rs` places replicas, and `protocol::topic_names`
//! validates names.

use std::rc::Rc;

use ordering::Order;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::ids::Name;
use protocol::internal_partition::partition_for;
use protocol::limits::{PARTITIONS_MAX, REPLICAS_MAX, TOPICS_MAX};
use protocol::message::{NewTopic, PartitionImage, TopicImage};
use protocol::topic_names;
use runtime::outbox::Outbox;

use super::Controller;
use super::partitions::at;
use crate::errors::{invalid_assignment, invalid_factor, invalid_partitions, invalid_request, policy, unknown_topic};
use crate::placement::{self, UsableBroker};

/// The name of the KRaft log.
const METADATA_TOPIC: &str = "__cluster_metadata";
/// Kafka's limit on the metadata records, and so on the partitions, that one request creates.
const RECORDS_PER_REQUEST_MAX: u32 = 10_000;

impl Controller {
    /// Validates and creates a topic.
    pub fn create_topic(&mut self, topic: &NewTopic, outbox: &mut Outbox) -> Result<(), KafkaError> {
        if *topic.name == *METADATA_TOPIC {
            return Err(invalid_request(format!("Creation of internal topic {METADATA_TOPIC} is prohibited.")));
        }
        let count = topic.assignment.as_ref().map_or(i64::from(topic.partitions), |lists| lists.len() as i64);
        if count > i64::from(RECORDS_PER_REQUEST_MAX) {
            return Err(policy("Excessively large number of partitions per request.".to_string()));
        }
        topic_names::check_name(&topic.name)?;
        topic_names::check_collision(&topic.name, self.image.topics.keys().map(|name| &**name))?;
        if self.image.topics.contains_key(&topic.name) {
            let text = format!("Topic '{}' already exists.", topic.name);
            return Err(KafkaError::new("TOPIC_ALREADY_EXISTS", "TopicExistsException", text));
        }
        if self.image.topics.len() >= TOPICS_MAX as usize {
            return Err(policy(format!("This playground holds {TOPICS_MAX} topics at most.")));
        }
        self.check_topic_values(&Default::default(), &topic.configs)?;
        let partitions = self.new_partitions(topic)?;
        // Groups and transactions must work in a full cluster too.
        let is_internal = topic_names::INTERNAL_TOPICS.contains(&&*topic.name);
        check_replica_total(if is_internal { 0 } else { self.replica_total() } + replica_count(&partitions))?;
        let image = TopicImage {
            number: self.next_topic,
            topic_id: topic.topic_id.clone().unwrap_or_else(|| self.topic_ids.uuid()),
            replication_factor: partitions.first().map_or(0, |partition| partition.replicas.len() as u32),
            configs: topic.configs.clone(),
            partitions: partitions.into(),
        };
        self.next_topic += 1;
        outbox.emit_cause(EventKind::TopicCreated {
            topic: Rc::clone(&topic.name),
            partitions: image.partitions.len() as u32,
            replication_factor: image.replication_factor,
        });
        self.emit_leaders(&topic.name, 0, &image.partitions, outbox);
        Rc::make_mut(&mut self.image).topics.insert(Rc::clone(&topic.name), Rc::new(image));
        Ok(())
    }

    fn new_partitions(&mut self, topic: &NewTopic) -> Result<Vec<PartitionImage>, KafkaError> {
        if let Some(assignment) = topic.assignment.as_ref().filter(|lists| !lists.is_empty()) {
            if topic.replication_factor != -1 {
                return Err(invalid_request(
                    "A manual partition assignment was specified, but replication factor was not set to -1.",
                ));
            }
            if topic.partitions != -1 {
                return Err(invalid_request(
                    "A manual partition assignment was specified, but numPartitions was not set to -1.",
                ));
            }
            return self.assigned(assignment, 0, None);
        }
        let factor = match topic.replication_factor {
            -1 => self.replication_default,
            factor if factor <= 0 => {
                return Err(invalid_factor(
                    "Replication factor must be larger than 0, or -1 to use the default value.",
                ));
            }
            factor => factor as u32,
        };
        let count = match topic.partitions {
            -1 => self.partitions_default,
            count if count <= 0 => {
                return Err(invalid_partitions(
                    "Number of partitions was set to an invalid non-positive value.".to_string(),
                ));
            }
            count => count as u32,
        };
        check_count(count)?;
        let refused = |text| invalid_factor(format!("Unable to replicate the partition {factor} time(s): {text}"));
        let mut lists = self.place(count, factor).map_err(refused)?;
        self.place_coordinators(&topic.name, &mut lists);
        self.placed(lists, factor)
    }

    /// Places replicas automatically. The error is Kafka's message.
    fn place(&mut self, count: u32, factor: u32) -> Result<Vec<Vec<u32>>, String> {
        let usable = |(id, broker): (&u32, &protocol::message::BrokerImage)| UsableBroker {
            id: *id,
            rack: broker.rack.as_deref().map(str::to_string),
            is_fenced: broker.is_fenced,
        };
        // Brokers in controlled shutdown get no new replicas.
        let brokers = self.image.brokers.iter().filter(|(_, broker)| broker.is_fenced || !broker.is_shutting_down);
        let brokers: Vec<_> = brokers.map(usable).collect();
        placement::place(&brokers, count, factor, &mut self.placement)
    }

    /// Makes the scenario's chosen coordinators the preferred leaders of their internal topic partitions.
    fn place_coordinators(&self, topic: &Name, lists: &mut [Vec<u32>]) {
        if !topic_names::INTERNAL_TOPICS.contains(&&**topic) {
            return;
        }
        for (id, broker) in &*self.coordinators {
            let list = &mut lists[partition_for(id, lists.len() as u32) as usize];
            match list.iter().position(|replica| replica == broker) {
                Some(place) => list.swap(0, place),
                None => list[0] = *broker,
            }
        }
    }

    fn placed(&self, lists: Vec<Vec<u32>>, factor: u32) -> Result<Vec<PartitionImage>, KafkaError> {
        let new = |replicas| {
            self.new_partition(replicas).ok_or_else(|| {
                invalid_factor(format!(
                    "Unable to replicate the partition {factor} time(s): All brokers are currently fenced or in \
                     controlled shutdown."
                ))
            })
        };
        lists.into_iter().map(new).collect()
    }

    /// A manual assignment, for partitions from `first` on.
    fn assigned(&self, lists: &[Vec<u32>], first: u32, factor: Option<u32>) -> Result<Vec<PartitionImage>, KafkaError> {
        check_count(first + lists.len() as u32)?;
        let mut expected = factor;
        let mut partitions = Vec::new();
        for (number, replicas) in (first..).zip(lists) {
            self.check_replicas(replicas, expected)?;
            expected.get_or_insert(replicas.len() as u32);
            partitions.push(self.new_partition(replicas.clone()).ok_or_else(|| {
                invalid_assignment(format!(
                    "All brokers specified in the manual partition assignment for partition {number} are fenced or in \
                     controlled shutdown."
                ))
            })?);
        }
        Ok(partitions)
    }

    /// The active replicas form the ISR, and the first is the leader. Returns `None` if no replica is active.
    fn new_partition(&self, replicas: Vec<u32>) -> Option<PartitionImage> {
        let isr: Vec<u32> = replicas.iter().copied().filter(|replica| self.is_active(*replica)).collect();
        let leader = *isr.first()?;
        Some(PartitionImage { leader: Some(leader), isr, replicas, ..PartitionImage::default() })
    }

    pub(super) fn create_partitions(
        &mut self,
        topic: &Name,
        count: i32,
        assignment: Option<&[Vec<u32>]>,
        outbox: &mut Outbox,
    ) -> Result<(), KafkaError> {
        let image = self.image.topics.get(topic).ok_or_else(unknown_topic)?;
        let before = image.partitions.len() as u32;
        let factor = image.partitions[first_in_hash_order(before) as usize].replicas.len() as u32;
        if count == before as i32 {
            return Err(invalid_partitions(format!("Topic already has {before} partition(s).")));
        }
        if count < before as i32 {
            return Err(invalid_partitions(format!(
                "The topic {topic} currently has {before} partition(s); {count} would not be an increase."
            )));
        }
        let after = count as u32;
        if assignment.is_none() && after - before > RECORDS_PER_REQUEST_MAX {
            let text = "The server experienced an unexpected error when processing the request.";
            return Err(KafkaError::new("UNKNOWN_SERVER_ERROR", "UnknownServerException", text));
        }
        check_count(after)?;
        let added = match assignment {
            Some(lists) if lists.len() as u32 != after - before => {
                let text = format!(
                    "Attempted to add {} additional partition(s), but only {} assignment(s) were specified.",
                    after - before,
                    lists.len()
                );
                return Err(invalid_assignment(text));
            }
            Some(lists) => self.assigned(lists, before, Some(factor))?,
            None => {
                let lists = self.place(after - before, factor).map_err(invalid_factor)?;
                self.placed(lists, factor)?
            }
        };
        check_replica_total(self.replica_total() + replica_count(&added))?;
        outbox.emit_cause(EventKind::PartitionsCreated { topic: Rc::clone(topic), before, after });
        self.emit_leaders(topic, before, &added, outbox);
        let image = Rc::make_mut(&mut self.image).topics.get_mut(topic).expect("looked up above");
        Rc::make_mut(image).partitions.extend(added);
        Ok(())
    }

    pub(super) fn delete_topic(&mut self, topic: &Name, outbox: &mut Outbox) -> Result<(), KafkaError> {
        let Some(image) = Rc::make_mut(&mut self.image).topics.remove(topic) else {
            return Err(unknown_topic());
        };
        for number in 0..image.partitions.len() as u32 {
            self.update_election_sets(&at(topic, number), None);
        }
        outbox.emit_cause(EventKind::TopicDeleted { topic: Rc::clone(topic) });
        Ok(())
    }

    /// `validateManualPartitionAssignment` of one partition.
    pub(super) fn check_replicas(&self, replicas: &[u32], factor: Option<u32>) -> Result<(), KafkaError> {
        if replicas.is_empty() {
            return Err(invalid_assignment("The manual partition assignment includes an empty replica list."));
        }
        let mut sorted = replicas.to_vec();
        sorted.order();
        for (at, broker) in sorted.iter().enumerate() {
            if !self.image.brokers.contains_key(broker) {
                return Err(invalid_assignment(format!(
                    "The manual partition assignment includes broker {broker}, but no such broker is registered."
                )));
            }
            if at > 0 && sorted[at - 1] == *broker {
                return Err(invalid_assignment(format!(
                    "The manual partition assignment includes the broker {broker} more than once."
                )));
            }
        }
        let count = replicas.len() as u32;
        match factor {
            Some(factor) if factor != count => Err(invalid_assignment(format!(
                "The manual partition assignment includes a partition with {count} replica(s), but this is not \
                 consistent with previous partitions, which have {factor} replica(s)."
            ))),
            _ => Ok(()),
        }
    }

    /// The total number of replicas in the cluster.
    pub(super) fn replica_total(&self) -> u64 {
        self.image.topics.values().map(|topic| replica_count(&topic.partitions)).sum()
    }

    fn emit_leaders<'a>(
        &mut self,
        topic: &Name,
        first: u32,
        partitions: impl IntoIterator<Item = &'a PartitionImage>,
        outbox: &mut Outbox,
    ) {
        for (number, image) in (first..).zip(partitions) {
            let partition = at(topic, number);
            self.update_election_sets(&partition, Some(image));
            if let Some(leader) = image.leader {
                outbox.emit(EventKind::LeaderElected { partition, leader, leader_epoch: image.leader_epoch });
            }
        }
    }
}

fn replica_count<'a>(partitions: impl IntoIterator<Item = &'a PartitionImage>) -> u64 {
    partitions.into_iter().map(|partition| partition.replicas.len() as u64).sum()
}

pub(super) fn check_replica_total(total: u64) -> Result<(), KafkaError> {
    if total > REPLICAS_MAX {
        return Err(policy(format!(
            "The cluster would have {total} replicas (partitions times replication factor). The simulator supports \
             {REPLICAS_MAX} in total."
        )));
    }
    Ok(())
}

/// The partition whose replication factor new partitions get: the first that Kafka's `TimelineHashMap` yields, which is
/// the last one added to its slot 0.
fn first_in_hash_order(count: u32) -> u32 {
    let slots = (count * 3).div_ceil(4).next_power_of_two().max(2);
    let slot = |partition: u32| u64::from(partition).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> (64 - slots.ilog2());
    (0..count).rfind(|partition| slot(*partition) == 0).unwrap_or(0)
}

fn check_count(count: u32) -> Result<(), KafkaError> {
    if count > PARTITIONS_MAX {
        return Err(policy(format!("This playground draws {PARTITIONS_MAX} partitions of a topic at most.")));
    }
    Ok(())
}
