//! What the consumer subscribes to, which partitions it is assigned, and its position in each.
//!
//! Follows `SubscriptionState` of Kafka 4.3.1.

mod assignment;
mod backlog;
mod librdkafka;

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use config::definitions::libraries::MissingTopic;
use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::group::GroupEvent;
use protocol::ids::{Name, TopicPartition};
use protocol::message::{EpochOffset, OffsetSpec};
use protocol::pattern::Pattern;
use protocol::time::Time;
use runtime::outbox::Outbox;
use runtime::rng::Stream;

use self::assignment::Assignment;
use self::backlog::Backlog;
use super::fetcher::collector::{CompletedFetch, Polled};
use super::librdkafka::is_pattern;
use super::network_client::NetworkClient;
use super::plan::{Assigned, Committable, ConsumerPlan};
use super::thread::{ApplicationThread, emit};
use crate::connections::RETRY;
use crate::consumer_call::Topics;

/// The subscription or manual assignment, and the state of each assigned partition.
#[derive(Clone, Debug)]
pub(crate) struct SubscriptionState {
    plan: Rc<ConsumerPlan>,
    /// What the application subscribes to.
    pub subscription: Option<Topics>,
    /// The topics that were named, or that match the pattern.
    pub topics: BTreeSet<Name>,
    /// `assign` was called.
    pub is_manual: bool,
    /// The topics and partitions of a manual assignment.
    pub manual: Vec<Assigned>,
    /// Where the application has sought to in topics of the manual assignment whose partitions are not known yet.
    pub early_seeks: LiteMap<Name, OffsetSpec>,
    pub partitions: Assignment,
    /// The consumer is established, and does not have the positions of its first partitions yet.
    pub starts_at_beginning: bool,
    /// Records that were fetched and not polled yet, in order of arrival. They are dropped with their partition.
    pub buffer: VecDeque<CompletedFetch>,
    pub backlog: Backlog,
    /// Single records that a framework has polled ahead of the application. They are dropped with their partition.
    pub queue: VecDeque<(TopicPartition, Polled)>,
    /// librdkafka: subscribed topics that were reported to the application as missing.
    pub unavailable: BTreeSet<Name>,
    /// librdkafka: the topics of which it has ever been assigned a partition.
    opened: BTreeSet<Name>,
    /// librdkafka: paused partitions, whether they are assigned or not.
    paused: BTreeSet<TopicPartition>,
    /// The assignment has changed, and no event has reported that yet.
    is_assignment_new: bool,
}

/// The fetch state of an assigned partition.
#[derive(Clone, Debug, Default)]
pub(crate) struct PartitionState {
    /// The next offset to poll; `None` until it has been looked up.
    pub position: Option<u64>,
    /// The offset after the records in the library's queue, if there are any.
    pub queued_to: Option<u64>,
    /// That offset is no longer in the log, which is handled once the queued records have been polled.
    pub is_draining: bool,
    /// The offset after the last record or marker that was polled since the partition was assigned.
    pub stored: Option<u64>,
    /// The offset after the last record that was processed, if only those are committed.
    pub processed: Option<u64>,
    /// Leader epoch of the batch that was read last, or of the committed offset.
    pub epoch: Option<u32>,
    /// Set while the position needs a ListOffsets request.
    pub reset: Option<PendingReset>,
    /// A follower to read from, and until when (KIP-392).
    pub preferred: Option<(u32, Time)>,
    /// A consumer that deliberately lags only continues when the high watermark exceeds this.
    pub watched: Option<u64>,
    pub failures: u32,
    pub not_before: Time,
    /// `pause` was called.
    pub is_paused: bool,
    /// The partition is about to be revoked, so it is not fetched.
    pub is_held: bool,
    /// librdkafka has reported that it has no valid offset, and does not fetch it any more.
    pub is_stopped: bool,
    /// The coordinator has no committed offset for it.
    pub is_looked_up: bool,
    /// The position after a rewind if there is no committed offset.
    pub rewound_to: Option<u64>,
}

/// A pending offset reset.
#[derive(Clone, Debug)]
pub(crate) struct PendingReset {
    /// The application asked for it.
    pub is_seek: bool,
    pub at: OffsetSpec,
    /// The previous position and the error that caused the reset; `None` for an initial position.
    pub lost: Option<(u64, KafkaError)>,
}

impl PartitionState {
    /// What remains after a seek. librdkafka keeps its stored offset until the next record is polled.
    pub fn after_seek(&self, plan: &ConsumerPlan) -> PartitionState {
        let (stored, processed) = if plan.is_librdkafka() { (self.stored, self.processed) } else { (None, None) };
        PartitionState { stored, processed, is_paused: self.is_paused, ..PartitionState::default() }
    }

    /// The offset of the first record that it does not have yet.
    #[inline]
    pub fn next_offset(&self) -> Option<u64> {
        self.queued_to.or(self.position)
    }

    /// The offset in the next Fetch request.
    #[inline]
    pub fn fetch_offset(&self) -> Option<u64> {
        self.watched.or(self.next_offset())
    }

    /// The library's queue has no more records of this partition.
    #[inline]
    pub fn clear_queued(&mut self) {
        (self.queued_to, self.is_draining) = (None, false);
    }

    /// The next offset with the leader epoch before it, if both are known.
    pub fn last_read(&self) -> Option<EpochOffset> {
        Some(EpochOffset { epoch: self.epoch?, offset: self.next_offset()? })
    }

    /// The offset that is stored for the next commit.
    pub fn committable(&self, committable: Committable) -> Option<u64> {
        match committable {
            Committable::Polled => self.stored,
            Committable::Processed => self.processed,
            Committable::Nothing => None,
        }
    }

    /// The broker to fetch from.
    pub fn host(&self, partition: &TopicPartition, client: &NetworkClient) -> Option<u32> {
        let leader = || client.metadata.leader(&partition.topic, partition.partition);
        self.preferred.map(|(follower, _)| follower).or_else(leader)
    }

    /// Starts a retry backoff.
    pub fn back_off(&mut self, now: Time, jitter: &mut Stream) {
        self.not_before = now + RETRY.pause(self.failures, jitter);
        self.failures += 1;
    }
}

impl SubscriptionState {
    pub fn new(plan: &Rc<ConsumerPlan>) -> SubscriptionState {
        SubscriptionState {
            plan: Rc::clone(plan),
            subscription: None,
            topics: BTreeSet::new(),
            is_manual: !plan.assign.is_empty(),
            manual: plan.assign.clone(),
            early_seeks: LiteMap::new(),
            partitions: Assignment::default(),
            starts_at_beginning: plan.is_established,
            buffer: VecDeque::new(),
            backlog: Backlog::default(),
            queue: VecDeque::new(),
            unavailable: BTreeSet::new(),
            opened: BTreeSet::new(),
            paused: BTreeSet::new(),
            is_assignment_new: false,
        }
    }

    /// Partitions that were read from this follower go back to their leader.
    pub fn disconnected(&mut self, broker: u32) {
        if self.partitions.iter().all(|(_, state)| state.preferred.is_none()) {
            return;
        }
        for state in self.partitions.values_mut() {
            state.preferred.take_if(|(preferred, _)| *preferred == broker);
        }
    }

    /// Drops the subscription or the manual assignment, and all partitions.
    pub fn unsubscribe(&mut self) {
        self.set_assignment(&[]);
        self.manual.clear();
        self.early_seeks.clear();
        self.subscription = None;
        self.is_manual = false;
        self.topics.clear();
    }

    /// `SubscriptionState.assignFromSubscribed`. Retained partitions keep their positions.
    pub fn set_assignment(&mut self, partitions: &[TopicPartition]) {
        let owned = ordering::set(partitions.iter().cloned());
        let before = ordering::set(self.partitions.keys().cloned());
        if before == owned {
            return;
        }
        self.partitions.retain(|partition| owned.contains(partition));
        for partition in &owned {
            if !before.contains(partition) {
                let state = self.new_partition_state(partition);
                *self.partitions.or_default(partition) = state;
            }
        }
        self.drop_fetched(&|partition| !owned.contains(partition));
        self.queue.retain(|(partition, _)| owned.contains(partition));
        self.is_assignment_new = true;
    }

    /// Emits the assignment if it has changed. Called after the change's callbacks have returned.
    pub fn emit_assignment(&mut self, outbox: &mut Outbox) {
        if std::mem::take(&mut self.is_assignment_new) {
            emit(GroupEvent::AssignmentChanged { consumer: self.plan.name.clone(), owned: self.owned() }, outbox);
        }
    }

    /// The assigned partitions, sorted.
    pub fn owned(&self) -> Vec<TopicPartition> {
        self.partitions.keys().cloned().collect()
    }

    /// `SubscriptionState.subscribe`. Drops the buffered records of other topics.
    pub fn subscribe(
        &mut self,
        topics: Topics,
        client: &mut NetworkClient,
        thread: &mut ApplicationThread,
        outbox: &mut Outbox,
    ) {
        let now = outbox.now();
        if let Topics::Named(names) = &topics {
            for name in names {
                match is_pattern(name) && self.plan.is_librdkafka() {
                    true => client.metadata.want_all(),
                    false => client.metadata.want(name, now),
                }
            }
            let names = ordering::set(names.iter().cloned());
            if !self.plan.is_librdkafka() {
                self.drop_fetched(&|partition| !names.contains(&partition.topic));
                self.topics = names;
            }
        } else {
            client.metadata.want_all();
        }
        self.subscription = Some(topics);
        self.match_pattern(client, outbox);
        self.find_topics(true, client, thread, outbox);
    }

    /// Topics that match a pattern that the client evaluates (`updatePatternSubscription`).
    pub fn match_pattern(&mut self, client: &mut NetworkClient, outbox: &mut Outbox) {
        let Some(Topics::Pattern(pattern)) = self.subscription.clone() else { return };
        let Ok(pattern) = protocol::pattern::Pattern::new(&pattern) else { return };
        let excludes_internal = self.plan.settings.member.excludes_internal;
        let is_wanted = |name: &Name| {
            let is_internal = protocol::topic_names::INTERNAL_TOPICS.contains(&&**name);
            pattern.matches(name) && !(is_internal && excludes_internal)
        };
        let names: Vec<Name> = client.all_topics().into_iter().map(|(key, _)| key).filter(is_wanted).collect();
        for name in &names {
            client.metadata.want_known(name, outbox.now());
        }
        self.topics = ordering::set(names);
    }

    /// Requests metadata for the manual assignment.
    pub fn want_assigned(&self, now: Time, client: &mut NetworkClient) {
        for assigned in &self.manual {
            client.metadata.want(&assigned.topic, now);
        }
    }

    pub fn seek(&mut self, partition: &TopicPartition, offset: u64, outbox: &mut Outbox) -> Result<(), KafkaError> {
        let Some(state) = self.partitions.get_mut(partition) else { return Err(not_assigned(partition)) };
        let before = state.position.unwrap_or(0);
        *state = PartitionState {
            position: Some(offset),
            preferred: state.preferred.take(),
            ..state.after_seek(&self.plan)
        };
        self.purge_queued(std::slice::from_ref(partition));
        self.queue.retain(|(other, _)| other != partition);
        self.plan.note_position(partition, offset, true, outbox);
        outbox.emit(EventKind::PositionReset {
            consumer: Rc::clone(&self.plan.name),
            partition: partition.clone(),
            before,
            position: offset,
            error: None,
        });
        Ok(())
    }

    pub fn set_paused(&mut self, partitions: &[TopicPartition], is_paused: bool) -> Result<bool, KafkaError> {
        if is_paused {
            self.purge_queued(partitions);
        }
        if self.plan.is_librdkafka() {
            self.set_library_paused(partitions, is_paused);
            return Ok(true);
        }
        for partition in partitions {
            let Some(state) = self.partitions.get_mut(partition) else { return Err(not_assigned(partition)) };
            state.is_paused = is_paused;
        }
        Ok(true)
    }

    /// Where a partition without a committed offset starts; `None` without a reset policy.
    fn start_without_offset(&self, now: Time) -> Option<OffsetSpec> {
        if self.starts_at_beginning { Some(OffsetSpec::Earliest) } else { self.plan.settings.reset.spec(now) }
    }

    /// Applies the reset policy to partitions without a committed offset. Without a policy, the application must seek.
    pub fn reset_positions(
        &mut self,
        missing: &[TopicPartition],
        thread: &mut ApplicationThread,
        outbox: &mut Outbox,
    ) -> Result<(), KafkaError> {
        let at = self.start_without_offset(outbox.now());
        for partition in missing {
            let Some(state) = self.partitions.get_mut(partition) else { continue };
            state.is_looked_up = false;
            state.reset = at.map(|at| PendingReset { at, lost: None, is_seek: false });
        }
        if at.is_some() {
            return Ok(());
        }
        if self.plan.is_librdkafka() {
            for partition in missing {
                thread.failures.push_back(self.stop_uncommitted(partition));
            }
            return Ok(());
        }
        // The message lists them in the order of Java's hash set.
        let keys: Vec<(&str, u32)> = missing.iter().map(|key| (&*key.topic, key.partition)).collect();
        let order = assignor::java::partition_map_order(&keys);
        let names: Vec<String> = order.into_iter().map(|place| missing[place as usize].to_string()).collect();
        let text = format!("Undefined offset with no reset policy for partitions: [{}]", names.join(", "));
        Err(KafkaError::new("", "NoOffsetForPartitionException", text))
    }

    /// `allow.auto.create.topics`: a Metadata request creates the topics that the application names, even after a
    /// deletion.
    /// Simplified: a consumer that has no group and makes no API calls never creates topics automatically. Kafka's
    /// consumer does create them.
    pub fn topics_to_create(&self) -> Vec<Name> {
        let is_unassigned = self.is_auto_assigned() && self.partitions.is_empty();
        let is_left_to_leader = is_unassigned && self.plan.behavior.missing_topic == MissingTopic::AssignNothing;
        if !self.plan.settings.member.allows_auto_create || is_left_to_leader {
            return Vec::new();
        }
        self.named_topics().cloned().collect()
    }

    /// Topics that the application has subscribed to or assigned by their names.
    pub fn named_topics(&self) -> impl Iterator<Item = &Name> {
        let subscribed = match &self.subscription {
            Some(Topics::Named(names)) => &names[..],
            _ => &[],
        };
        subscribed.iter().chain(self.manual.iter().map(|assigned| &assigned.topic))
    }

    /// The topics of the manual assignment that are not limited to some partitions.
    pub fn whole_topics(&self) -> Vec<Name> {
        let whole = self.manual.iter().filter(|assigned| assigned.partition.is_none());
        whole.map(|assigned| Name::clone(&assigned.topic)).collect()
    }

    /// Whether a partition is part of the manual assignment.
    pub fn is_manually_assigned(&self, partition: &TopicPartition) -> bool {
        self.manual.iter().any(|assigned| {
            assigned.topic == partition.topic && assigned.partition.is_none_or(|only| only == partition.partition)
        })
    }

    /// Adds the partitions of the manual assignment that new metadata shows.
    pub fn add_manual_partitions(&mut self, topics: &[(Name, u32)], has_poll_loop: bool, now: Time) {
        let start = self.start_without_offset(now).filter(|_| !has_poll_loop);
        for (topic, count) in topics {
            for partition in 0..*count {
                self.add_manual_partition(&TopicPartition { topic: Rc::clone(topic), partition }, start);
            }
            self.early_seeks.remove(topic);
        }
    }

    /// Adds a partition if the manual assignment covers it. An earlier seek takes precedence over `start`.
    pub fn add_manual_partition(&mut self, partition: &TopicPartition, start: Option<OffsetSpec>) {
        if self.is_manually_assigned(partition) && !self.partitions.contains_key(partition) {
            let seek = self.early_seeks.get(&partition.topic).copied();
            let reset = seek.or(start).map(|at| PendingReset { at, lost: None, is_seek: seek.is_some() });
            *self.partitions.or_default(partition) = PartitionState { reset, ..self.new_partition_state(partition) };
        }
    }

    /// Whether partitions come from a subscription (`hasAutoAssignedPartitions`).
    pub fn is_auto_assigned(&self) -> bool {
        self.subscription.is_some()
    }

    /// `checkAssignmentMatchedSubscription`.
    pub fn matches_subscription(&self, assigned: &[TopicPartition]) -> bool {
        match &self.subscription {
            Some(Topics::Pattern(text)) => Pattern::new(text)
                .is_ok_and(|pattern| assigned.iter().all(|partition| pattern.matches(&partition.topic))),
            _ => assigned.iter().all(|partition| self.topics.contains(&partition.topic)),
        }
    }

    /// Without a reset policy a partition without a position is an error.
    pub fn demand_positions(&self) -> Result<(), KafkaError> {
        if !self.partitions.may_lack_positions() {
            return Ok(());
        }
        let is_lost =
            |(_, state): &(&TopicPartition, &PartitionState)| state.position.is_none() && state.reset.is_none();
        let lost: Vec<String> =
            self.partitions.iter().filter(is_lost).map(|(partition, _)| partition.to_string()).collect();
        if !lost.is_empty() {
            let text = format!("Undefined offset with no reset policy for partitions: [{}]", lost.join(", "));
            return Err(KafkaError::new("", "NoOffsetForPartitionException", text));
        }
        Ok(())
    }
}

fn not_assigned(partition: &TopicPartition) -> KafkaError {
    let text = format!("No current assignment for partition {partition}");
    KafkaError::new("", "IllegalStateException", text)
}
