//! Initial positions: the committed offsets, or else the reset policy.
//!
//! Follows `ConsumerCoordinator.initWithCommittedOffsetsIfNeeded` of Kafka 4.3.1.

use protocol::error::KafkaError;
use protocol::event::Api;
use protocol::ids::{Target, TopicPartition};
use protocol::message::{OffsetFetch, Payload};
use protocol::time::Time;
use runtime::outbox::Outbox;

use super::{ConsumerCoordinator, GroupMember};
use crate::consumer::network_client::NetworkClient;
use crate::consumer::subscriptions::{PartitionState, SubscriptionState};
use crate::consumer::thread::ApplicationThread;

/// An OffsetFetch request in flight, or the pause after one that failed.
#[derive(Clone, Debug)]
pub(crate) struct Lookup {
    pub request: Option<u64>,
    pub broker: u32,
    pub deadline: Time,
}

impl Lookup {
    /// When the backoff ends or the request times out.
    pub fn due(&self) -> Time {
        self.deadline
    }
}

impl ConsumerCoordinator {
    /// `updateFetchPositions`: a partition without a position uses its committed offset, or else the reset policy.
    pub fn find_positions(
        &mut self,
        client: &mut NetworkClient,
        subscriptions: &mut SubscriptionState,
        membership: &mut dyn GroupMember,
        thread: &mut ApplicationThread,
        outbox: &mut Outbox,
    ) -> Result<(), KafkaError> {
        if !subscriptions.partitions.may_lack_positions() {
            return Ok(());
        }
        // librdkafka does not fetch offsets for partitions that it is about to revoke.
        let is_held = |state: &PartitionState| state.is_held && self.plan.is_librdkafka();
        let is_missing = |state: &PartitionState| {
            state.position.is_none() && state.reset.is_none() && !state.is_stopped && !is_held(state)
        };
        let missing: Vec<TopicPartition> = subscriptions
            .partitions
            .iter()
            .filter(|(_, state)| is_missing(state))
            .map(|(partition, _)| partition.clone())
            .collect();
        if missing.is_empty() {
            return Ok(());
        }
        if self.plan.settings.member.group.is_some() {
            let is_open = |partition: &&TopicPartition| !subscriptions.partitions[*partition].is_looked_up;
            let open: Vec<TopicPartition> = missing.iter().filter(is_open).cloned().collect();
            if !open.is_empty() {
                self.request_committed(open, client, membership, outbox);
                return Ok(());
            }
        }
        subscriptions.reset_positions(&missing, thread, outbox)
    }

    fn request_committed(
        &mut self,
        partitions: Vec<TopicPartition>,
        client: &mut NetworkClient,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) {
        let now = outbox.now();
        if self.lookup.as_ref().is_some_and(|lookup| lookup.request.is_some() || lookup.deadline > now) {
            return;
        }
        self.lookup = None;
        let Some(broker) = self.ensure_ready(client, membership, outbox) else { return };
        let payload = Payload::OffsetFetch(OffsetFetch {
            group: self.plan.group(),
            member: membership.offset_fetch_identity(),
            partitions: Some(partitions),
            require_stable: true,
            sender: Target::Consumer(client.number),
        });
        let request = client.send(Api::OffsetFetch, broker, payload, true, outbox);
        let deadline = now + self.plan.settings.member.request_timeout;
        self.lookup = Some(Lookup { request: Some(request), broker, deadline });
    }

    pub fn offset_fetched(
        &mut self,
        partition: &TopicPartition,
        found: &Result<Option<u64>, KafkaError>,
        leader_epoch: Option<u32>,
        subscriptions: &mut SubscriptionState,
        thread: &mut ApplicationThread,
        outbox: &mut Outbox,
    ) {
        let Some(state) = subscriptions.partitions.get_mut(partition) else { return };
        match found {
            Ok(Some(offset)) => {
                if state.position.is_none() && state.reset.is_none() {
                    state.position = Some(*offset);
                    self.plan.note_position(partition, *offset, false, outbox);
                    state.epoch = leader_epoch;
                }
                self.commits.known.insert(partition.clone(), *offset);
            }
            Ok(None) if state.position.is_none() && state.rewound_to.is_some() => {
                state.position = state.rewound_to.take();
            }
            Ok(None) => state.is_looked_up = true,
            Err(error) if error.error == "UNSTABLE_OFFSET_COMMIT" => self.pause_lookup(outbox.now()),
            Err(error) if error.error == "UNKNOWN_TOPIC_OR_PARTITION" => {
                let text = format!("Topic or Partition {partition} does not exist");
                thread.failures.push_back(KafkaError::new(&error.error, "KafkaException", text));
            }
            Err(error) => {
                let text =
                    format!("Unexpected error in fetch offset response for partition {partition}: {}", error.message);
                thread.failures.push_back(KafkaError::new(&error.error, "KafkaException", text));
            }
        }
    }

    pub fn offset_fetch_failed(
        &mut self,
        error: &KafkaError,
        membership: &mut dyn GroupMember,
        thread: &mut ApplicationThread,
        outbox: &mut Outbox,
    ) {
        match error.error.as_str() {
            "NOT_COORDINATOR" | "COORDINATOR_NOT_AVAILABLE" => self.mark_unknown(membership, outbox),
            "COORDINATOR_LOAD_IN_PROGRESS" | "STALE_MEMBER_EPOCH" | "UNKNOWN_MEMBER_ID" | "REQUEST_TIMED_OUT" => {}
            _ => {
                let text = format!("Unexpected error in fetch offset response: {}", error.message);
                thread.failures.push_back(KafkaError::new(&error.error, "KafkaException", text));
            }
        }
        self.pause_lookup(outbox.now());
    }

    /// Retries OffsetFetch after `retry.backoff.ms`.
    fn pause_lookup(&mut self, now: Time) {
        let deadline = now + self.plan.settings.member.retry_backoff.first();
        self.lookup = Some(Lookup { request: None, broker: 0, deadline });
    }
}
