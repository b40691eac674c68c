//! How librdkafka subscribes to topics, and how it pauses and stops partitions.
//!
//! Follows librdkafka 2.16.0. A pause belongs to the partition and outlasts every assignment. With
//! `auto.offset.reset=error`, a partition without a valid offset reports one error and stays stopped until it is
//! assigned again.

use std::collections::BTreeSet;

use protocol::error::KafkaError;
use protocol::ids::{Name, TopicPartition};
use protocol::message::EpochOffset;
use protocol::pattern::Pattern;
use runtime::outbox::Outbox;

use super::{PartitionState, SubscriptionState, not_assigned};
use crate::consumer::librdkafka::is_pattern;
use crate::consumer::network_client::NetworkClient;
use crate::consumer::thread::ApplicationThread;
use crate::consumer_call::Topics;
use crate::librdkafka::errors;

impl SubscriptionState {
    /// `pause` and `resume`, which also accept partitions that are not assigned.
    pub(super) fn set_library_paused(&mut self, partitions: &[TopicPartition], is_paused: bool) {
        for partition in partitions {
            let paused = &mut self.paused;
            if is_paused {
                paused.insert(partition.clone());
            } else {
                paused.remove(partition);
            }
            if let Some(state) = self.partitions.get_mut(partition) {
                state.is_paused = is_paused;
            }
        }
    }

    /// The state of a partition that was just assigned.
    pub(super) fn new_partition_state(&mut self, partition: &TopicPartition) -> PartitionState {
        if self.plan.is_librdkafka() {
            self.opened.insert(Name::clone(&partition.topic));
        }
        PartitionState { is_paused: self.paused.contains(partition), ..PartitionState::default() }
    }

    /// The group has no committed offset for the partition.
    pub(super) fn stop_uncommitted(&mut self, partition: &TopicPartition) -> KafkaError {
        self.stop(partition, format!("no previously committed offset available: {}", errors::text("_NO_OFFSET")))
    }

    /// The position is outside the broker's log.
    pub fn stop_out_of_range(&mut self, partition: &TopicPartition, broker: u32) -> KafkaError {
        let cause = errors::text("OFFSET_OUT_OF_RANGE");
        let text =
            format!("fetch failed due to requested offset not available on the broker: {cause} (broker {broker})");
        self.stop(partition, text)
    }

    /// The broker's log diverges before the position.
    pub fn stop_truncated(
        &mut self,
        partition: &TopicPartition,
        read: EpochOffset,
        end: EpochOffset,
        broker: u32,
    ) -> KafkaError {
        let text = format!(
            "Partition log truncation detected at offset {} (leader epoch {}): broker end offset is {} (offset leader \
             epoch {}). Reset to INVALID.: {} (broker {broker})",
            read.offset,
            read.epoch,
            end.offset,
            end.epoch,
            errors::text("_LOG_TRUNCATION")
        );
        self.stop(partition, text)
    }

    fn stop(&mut self, partition: &TopicPartition, text: String) -> KafkaError {
        if let Some(state) = self.partitions.get_mut(partition) {
            state.is_stopped = true;
        }
        errors::with_message("_AUTO_OFFSET_RESET", text)
    }

    /// `assign` starts stopped partitions again, from their committed offsets.
    pub fn restart_stopped(&mut self) {
        for state in self.partitions.values_mut().filter(|state| state.is_stopped) {
            *state = PartitionState { is_paused: state.is_paused, ..PartitionState::default() };
        }
    }

    /// `seek` fails on a partition that is stopped or not assigned. librdkafka only knows the partitions of topics that
    /// it has been assigned (`rd_kafka_seek_partitions`).
    /// Simplified: a librdkafka consumer can call `seek` directly after `assign`, which represents calling `assign`
    /// with a start offset. The real `seek` fails with `_STATE` until the committed offsets have been fetched.
    pub fn check_seek(&self, partition: &TopicPartition, offset: i128) -> Result<(), KafkaError> {
        let error = match self.partitions.get(partition) {
            Some(state) if state.is_stopped => "_STATE",
            Some(_) => return Ok(()),
            None if !self.plan.is_librdkafka() => return Err(not_assigned(partition)),
            None if self.opened.contains(&partition.topic) => "_STATE",
            None => "_UNKNOWN_PARTITION",
        };
        Err(errors::with_message(error, format!("Failed to seek to offset {offset}: {}", errors::text(error))))
    }

    /// Lowers the stored offsets of partitions whose position the application commits by name after a seek.
    /// Simplified: when a librdkafka application seeks backward and commits, its stored offset is updated too. A real
    /// application must call `offsets_store`. Otherwise the next automatic commit restores the previous, higher offset.
    pub fn store_rewound(&mut self, offsets: &[(TopicPartition, u64)]) {
        for (partition, offset) in offsets {
            if let Some(state) = self.partitions.get_mut(partition).filter(|state| state.position == Some(*offset)) {
                state.stored = state.stored.min(state.position);
                state.processed = state.processed.min(state.position);
            }
        }
    }

    /// Finds the subscribed topics that exist. A classic member reports each missing topic once.
    ///
    /// Only a subscription, a join or a periodic refresh `drops_deleted` topics. Until then the member keeps their
    /// partitions and looks for their leaders, so it soon reads a topic that is created again.
    pub fn find_topics(
        &mut self,
        drops_deleted: bool,
        client: &mut NetworkClient,
        thread: &mut ApplicationThread,
        outbox: &mut Outbox,
    ) {
        let Some(Topics::Named(names)) = self.subscription.clone() else { return };
        if !self.plan.is_librdkafka() || client.metadata_version == 0 {
            return;
        }
        let mut found = if drops_deleted { BTreeSet::new() } else { self.topics.clone() };
        let mut missing = BTreeSet::new();
        for name in names {
            if is_pattern(&name) {
                found.extend(self.matching(&name, client));
            } else if client.image.topics.contains_key(&name) || found.contains(&name) {
                found.insert(name);
            } else if !self.plan.settings.member.is_consumer_protocol() {
                missing.insert(name);
            }
        }
        found.iter().for_each(|name| client.metadata.want_known(name, outbox.now()));
        let reported = std::mem::replace(&mut self.unavailable, missing.clone());
        for topic in missing.difference(&reported) {
            let unknown = errors::plain("UNKNOWN_TOPIC_OR_PART");
            let text = format!("Subscribed topic not available: {topic}: {}", unknown.message);
            thread.failures.push_back(errors::with_message(&unknown.error, text));
        }
        self.topics = found;
    }

    /// The topics that match a pattern. A prefix match is enough.
    fn matching(&self, pattern: &str, client: &NetworkClient) -> Vec<Name> {
        let Ok(pattern) = Pattern::new(&format!("(?:{pattern}).*")) else { return Vec::new() };
        client.all_topics().into_iter().map(|(key, _)| key).filter(|name| pattern.matches(name)).collect()
    }
}
