//! Offset resets: where a consumer starts, and what it does when its position is no longer in the log.
//!
//! Follows `OffsetFetcher` and `auto.offset.reset` of Kafka 4.3.1.

use std::rc::Rc;

use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::{Api, EventKind, RefreshReason};
use protocol::ids::TopicPartition;
use protocol::message::{OffsetSpec, Payload};
use protocol::time::Time;
use runtime::outbox::Outbox;

use super::Fetcher;
use crate::connections::REQUEST_TIMEOUT;
use crate::consumer::network_client::NetworkClient;
use crate::consumer::subscriptions::{PartitionState, PendingReset, SubscriptionState};

/// A ListOffsets request in flight.
#[derive(Clone, Debug)]
pub(crate) struct Listing {
    pub broker: u32,
    pub deadline: Time,
    /// Sorted.
    pub partitions: Vec<TopicPartition>,
}

impl Fetcher {
    pub fn request_reset(
        &mut self,
        partitions: Vec<TopicPartition>,
        at: OffsetSpec,
        subscriptions: &mut SubscriptionState,
    ) -> Result<bool, KafkaError> {
        let partitions = if partitions.is_empty() { subscriptions.owned() } else { partitions };
        // librdkafka's `OFFSET_BEGINNING` and `OFFSET_END`.
        let logical = if at == OffsetSpec::Earliest { -2 } else { -1 };
        partitions.iter().try_for_each(|partition| subscriptions.check_seek(partition, logical))?;
        for partition in &partitions {
            if let Some(state) = subscriptions.partitions.get_mut(partition) {
                let reset = Some(PendingReset { at, lost: None, is_seek: true });
                *state = PartitionState { reset, ..state.after_seek(&self.plan) };
            }
        }
        subscriptions.purge_queued(&partitions);
        subscriptions.queue.retain(|(partition, _)| !partitions.contains(partition));
        self.listing.retain(|_, listing| !listing.partitions.iter().any(|partition| partitions.contains(partition)));
        Ok(true)
    }

    /// Sends ListOffsets for the partitions that need a reset.
    pub fn request_offsets(
        &mut self,
        client: &mut NetworkClient,
        subscriptions: &SubscriptionState,
        outbox: &mut Outbox,
    ) {
        if !subscriptions.partitions.may_lack_positions() {
            return;
        }
        let now = outbox.now();
        let mut wanted: LiteMap<(u32, OffsetSpec), (OffsetSpec, Vec<TopicPartition>)> = LiteMap::new();
        let mut is_leaderless = false;
        let (mut topic, mut known) = (None, None);
        for (partition, state) in subscriptions.partitions.iter() {
            let Some(pending) = state.reset.as_ref().filter(|_| state.not_before <= now) else { continue };
            if topic.replace(&partition.topic).is_none_or(|last| !Rc::ptr_eq(last, &partition.topic)) {
                known = client.metadata.topics.get(&partition.topic);
            }
            match known.and_then(|known| known.leader(partition.partition)) {
                Some(leader) if !client.connections.may_send(leader, now) => {}
                _ if self.listing.values().any(|listing| listing.partitions.binary_search(partition).is_ok()) => {}
                Some(leader) => {
                    let key = (leader, pending.at);
                    wanted.entry(key).or_insert((pending.at, Vec::new())).1.push(partition.clone());
                }
                None => is_leaderless = true,
            }
        }
        if is_leaderless {
            client.metadata.request(RefreshReason::Error);
        }
        for ((broker, _), (at, partitions)) in wanted {
            let at = match at {
                OffsetSpec::Latest if self.plan.settings.is_committed_only && self.plan.drops_aborted => {
                    OffsetSpec::LastStable
                }
                at => at,
            };
            let payload = Payload::ListOffsets { partitions: partitions.clone(), at, sender: client.number };
            let request = client.send(Api::ListOffsets, broker, payload, true, outbox);
            let deadline = now + REQUEST_TIMEOUT;
            self.listing.insert(request, Listing { broker, deadline, partitions });
        }
    }

    /// Sets positions from a ListOffsets response. Returns false if the response is stale.
    pub fn offsets_listed(
        &mut self,
        request: u64,
        offsets: &[(TopicPartition, Result<u64, KafkaError>)],
        client: &mut NetworkClient,
        subscriptions: &mut SubscriptionState,
        outbox: &mut Outbox,
    ) -> bool {
        let Some(listing) = self.listing.remove(&request) else { return false };
        client.connections.responded(listing.broker);
        for (partition, result) in offsets {
            let Some(state) = subscriptions.partitions.get_mut(partition) else { continue };
            match result {
                Ok(offset) => {
                    let Some(pending) = state.reset.take() else { continue };
                    state.position = Some(*offset);
                    self.plan.note_position(partition, *offset, pending.is_seek, outbox);
                    state.epoch = None;
                    state.failures = 0;
                    if let Some((before, error)) = pending.lost {
                        outbox.emit(EventKind::PositionReset {
                            consumer: Rc::clone(&self.plan.name),
                            partition: partition.clone(),
                            before,
                            position: *offset,
                            error: Some(error.into()),
                        });
                    }
                }
                Err(_) => {
                    state.back_off(outbox.now(), &mut client.jitter);
                    client.metadata.request(RefreshReason::Error);
                }
            }
        }
        true
    }

    /// Applies the reset policy after OFFSET_OUT_OF_RANGE from the leader.
    pub(super) fn out_of_range(
        &self,
        partition: &TopicPartition,
        error: &KafkaError,
        broker: u32,
        now: Time,
        client: &NetworkClient,
        subscriptions: &mut SubscriptionState,
    ) -> Result<(), KafkaError> {
        let at = self.plan.settings.reset.spec(now);
        let text = self.fetch_position(partition, client, subscriptions);
        if at.is_none() && self.plan.is_librdkafka() {
            return Err(subscriptions.stop_out_of_range(partition, broker));
        }
        let Some(state) = subscriptions.partitions.get_mut(partition) else { return Ok(()) };
        match at {
            Some(at) => {
                let lost = Some((state.position.take().unwrap_or(0), error.clone()));
                state.reset = Some(PendingReset { at, lost, is_seek: false });
                Ok(())
            }
            None => {
                let text = format!("Fetch position {text} is out of range for partition {partition}");
                Err(KafkaError::new("OFFSET_OUT_OF_RANGE", "OffsetOutOfRangeException", text))
            }
        }
    }

    /// `FetchPosition.toString`.
    fn fetch_position(
        &self,
        partition: &TopicPartition,
        client: &NetworkClient,
        subscriptions: &SubscriptionState,
    ) -> String {
        let state = subscriptions.partitions.get(partition);
        let offset = state.and_then(|state| state.position).unwrap_or(0);
        let epoch = state.and_then(|state| state.epoch);
        let offset_epoch = epoch.map_or("Optional.empty".to_string(), |epoch| format!("Optional[{epoch}]"));
        let leader = client.metadata.leader(&partition.topic, partition.partition);
        let leader_text = leader.map_or("Optional.empty".to_string(), |id| {
            let rack = client.metadata.racks.get(&id).cloned().flatten();
            format!("Optional[broker{id}:9092 (id: {id} rack: {} isFenced: false)]", rack.as_deref().unwrap_or("null"))
        });
        let leader_epoch = client.metadata.epoch(&partition.topic, partition.partition);
        let leader_epoch = leader_epoch.map_or("absent".to_string(), |epoch| epoch.to_string());
        format!(
            "FetchPosition{{offset={offset}, offsetEpoch={offset_epoch}, \
             currentLeader=LeaderAndEpoch{{leader={leader_text}, epoch={leader_epoch}}}}}"
        )
    }
}
