//! The calls of the application.
//!
//! Follows `ClassicKafkaConsumer` of Kafka 4.3.1, including its exception messages. A blocking call becomes a frame on
//! the application thread.

use std::rc::Rc;

use ordering::Order;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::group::CommitKind;
use protocol::ids::TopicPartition;
use protocol::message::OffsetSpec;
use runtime::outbox::Outbox;

use super::closing::closed;
use super::membership::Membership;
use super::plan::{Assigned, plan_assigned};
use super::settings::no_group_id;
use super::subscriptions::PartitionState;
use super::{Consumer, librdkafka};
use crate::consumer_call::{ConsumerCall, Topics};

impl Consumer {
    /// The application calls a method. A consumer that is closed throws.
    fn take_call(&mut self, call: ConsumerCall, command: u64, outbox: &mut Outbox) {
        if self.thread.is_closed {
            return outbox.throw(command, closed());
        }
        self.thread.calls.push_back((call, command));
        self.run(outbox);
    }

    /// Starts a call once the application thread is free.
    pub(super) fn begin(&mut self, call: ConsumerCall, command: u64, outbox: &mut Outbox) {
        let result = match call {
            ConsumerCall::Subscribe(topics) => self.call_subscribe(topics, command, outbox),
            ConsumerCall::Unsubscribe => return self.unsubscribe(command, outbox),
            ConsumerCall::Assign(partitions) if partitions.is_empty() => return self.unsubscribe(command, outbox),
            ConsumerCall::Assign(partitions) => self.call_assign(partitions, outbox).map(|()| true),
            ConsumerCall::CommitSync(offsets) => self.call_commit(offsets, true, command, outbox),
            ConsumerCall::CommitAsync(offsets) => self.call_commit(offsets, false, command, outbox),
            ConsumerCall::Seek(partition, offset) => self.call_seek(&partition, offset, outbox).map(|()| true),
            ConsumerCall::SeekToBeginning(partitions) => self.call_reset(partitions, OffsetSpec::Earliest),
            ConsumerCall::SeekToEnd(partitions) => self.call_reset(partitions, OffsetSpec::Latest),
            ConsumerCall::Pause(partitions) => self.call_pause(&partitions, true),
            ConsumerCall::Resume(partitions) => self.call_pause(&partitions, false),
            ConsumerCall::EnforceRebalance => self.call_enforce(),
            ConsumerCall::Close(operation) => return self.close(operation, Some(command), outbox),
            ConsumerCall::SlowCallback(callback, time) => {
                let slow = &mut self.thread.slow;
                slow.retain(|(other, _)| *other != callback);
                slow.push((callback, time));
                Ok(true)
            }
            ConsumerCall::SetProcessing(time) => {
                let least = self.plan.processing_min();
                self.thread.processing = time.max(least);
                Ok(true)
            }
        };
        self.fetcher.cancel_stale_fetches(&self.subscriptions);
        match result {
            Ok(true) => outbox.finish(command, Ok(None)),
            Ok(false) => {}
            Err(error) => outbox.throw(command, error),
        }
    }

    /// Returns whether the call has completed. An empty subscription is treated as `unsubscribe`.
    fn call_subscribe(&mut self, topics: Topics, command: u64, outbox: &mut Outbox) -> Result<bool, KafkaError> {
        if matches!(&topics, Topics::Named(names) if names.is_empty()) {
            self.unsubscribe(command, outbox);
            return Ok(false);
        }
        self.plan.settings.member.check_subscription(&topics)?;
        let is_other = match (&self.subscriptions.subscription, &topics) {
            _ if self.subscriptions.is_manual => true,
            (Some(before), now) => std::mem::discriminant(before) != std::mem::discriminant(now),
            (None, _) => false,
        };
        if is_other {
            return Err(exclusive());
        }
        self.apply_subscription(topics, outbox);
        Ok(true)
    }

    fn call_assign(&mut self, partitions: Vec<TopicPartition>, outbox: &mut Outbox) -> Result<(), KafkaError> {
        if self.subscriptions.subscription.is_some() {
            return Err(exclusive());
        }
        if self.plan.settings.member.group.is_some() {
            self.coordinator.auto_commit_async(&mut self.client, &self.subscriptions, &mut self.membership, outbox);
        }
        self.subscriptions.manual = partitions.iter().map(plan_assigned).collect();
        self.subscriptions.is_manual = true;
        self.thread.is_idle = false;
        let mut partitions = partitions;
        partitions.order();
        self.subscriptions.set_assignment(&partitions);
        self.subscriptions.restart_stopped();
        self.subscriptions.want_assigned(outbox.now(), &mut self.client);
        Ok(())
    }

    fn call_seek(&mut self, partition: &TopicPartition, offset: u64, outbox: &mut Outbox) -> Result<(), KafkaError> {
        self.assign_before_metadata(std::slice::from_ref(partition));
        self.subscriptions.check_seek(partition, i128::from(offset))?;
        self.subscriptions.seek(partition, offset, outbox)
    }

    /// `seekToBeginning` and `seekToEnd`. An empty list means all partitions, including those that await metadata.
    fn call_reset(&mut self, partitions: Vec<TopicPartition>, at: OffsetSpec) -> Result<bool, KafkaError> {
        self.assign_before_metadata(&partitions);
        for Assigned { topic, .. } in &self.subscriptions.manual {
            if partitions.is_empty() && self.client.partition_count(topic).is_none() {
                self.subscriptions.early_seeks.insert(Rc::clone(topic), at);
            }
        }
        self.fetcher.request_reset(partitions, at, &mut self.subscriptions)
    }

    fn call_pause(&mut self, partitions: &[TopicPartition], is_paused: bool) -> Result<bool, KafkaError> {
        self.assign_before_metadata(partitions);
        self.subscriptions.set_paused(partitions, is_paused)
    }

    /// The scenario's assignment is resolved with metadata, but `SubscriptionState.assignFromUser` needs none.
    fn assign_before_metadata(&mut self, partitions: &[TopicPartition]) {
        for partition in partitions.iter().filter(|it| self.client.partition_count(&it.topic).is_none()) {
            self.subscriptions.add_manual_partition(partition, None);
        }
    }

    fn call_commit(
        &mut self,
        offsets: Option<Vec<(TopicPartition, u64)>>,
        waits: bool,
        command: u64,
        outbox: &mut Outbox,
    ) -> Result<bool, KafkaError> {
        if self.plan.settings.member.group.is_none() {
            return Err(no_group_id());
        }
        if offsets.is_none() && self.thread.library.is_lost && !self.subscriptions.partitions.is_empty() {
            return Err(librdkafka::assignment_lost());
        }
        self.subscriptions.store_rewound(offsets.as_deref().unwrap_or_default());
        let offsets = offsets.unwrap_or_else(|| self.coordinator.consumed(&self.subscriptions));
        if self.thread.library.has_failed {
            return Err(librdkafka::failed());
        }
        if waits {
            self.thread.commit_sync(offsets, CommitKind::Sync, Some(command), outbox);
        } else {
            self.coordinator.commit_async(
                offsets,
                Some(command),
                &mut self.client,
                &self.subscriptions,
                &mut self.membership,
                outbox,
            );
        }
        Ok(false)
    }

    fn call_enforce(&mut self) -> Result<bool, KafkaError> {
        if self.plan.settings.member.group.is_none() {
            let text = "Tried to force a rebalance but consumer does not have a group.";
            return Err(KafkaError::new("", "IllegalStateException", text));
        }
        // With the consumer protocol the coordinator decides, and the call does nothing.
        if let Membership::Classic(classic) = &mut self.membership {
            classic.request_rejoin("rebalance enforced by user");
        }
        Ok(true)
    }

    pub(super) fn apply_subscription(&mut self, topics: Topics, outbox: &mut Outbox) {
        self.thread.is_idle = false;
        self.subscriptions.subscribe(topics, &mut self.client, &mut self.thread, outbox);
        // The classic protocol looks at the subscription in `poll`.
        if let Membership::Consumer(background) = &mut self.membership {
            background.subscribed(&self.subscriptions);
        }
    }

    /// Seeks in an assigned partition. This also resumes a consumer that had failed.
    pub fn seek(&mut self, partition: &TopicPartition, offset: u64, outbox: &mut Outbox) {
        let state = self.subscriptions.partitions.or_default(partition);
        let before = state.position.unwrap_or(0);
        let preferred = state.preferred.take();
        *state = PartitionState { position: Some(offset), preferred, ..PartitionState::default() };
        self.thread.error = None;
        self.plan.note_position(partition, offset, true, outbox);
        outbox.emit_cause(EventKind::PositionReset {
            consumer: Rc::clone(&self.plan.name),
            partition: partition.clone(),
            before,
            position: offset,
            error: None,
        });
        self.run(outbox);
    }

    /// Makes a call and reports its outcome under `command`. After its first call, a consumer always has a poll loop.
    pub fn call(&mut self, call: ConsumerCall, command: u64, outbox: &mut Outbox) {
        self.thread.has_poll_loop = true;
        self.take_call(call, command, outbox);
    }
}

fn exclusive() -> KafkaError {
    let text = "Subscription to topics, partitions and pattern are mutually exclusive";
    KafkaError::new("", "IllegalStateException", text)
}
