//! OffsetFetch: the offsets that a group has committed.
//!
//! Follows `OffsetMetadataManager.fetchOffsets` and `fetchAllOffsets` of Kafka 4.3.1.

use std::rc::Rc;

use coordinator::groups::group::Group;
use coordinator::groups::responses::refused;
use coordinator::groups::serving;
use coordinator::requester::Requester;
use protocol::error::KafkaError;
use protocol::ids::TopicPartition;
use protocol::message::{FetchedOffsets, LeaderEpochs, OffsetFetch, Payload};
use replication::responses::send_response;
use runtime::outbox::Outbox;

use super::GroupCoordinator;

impl GroupCoordinator {
    /// Handles OffsetFetch. With `require_stable`, it waits for pending writes.
    pub(super) fn fetch_offsets(
        &mut self,
        partition: u32,
        requester: Requester,
        request: &OffsetFetch,
        outbox: &mut Outbox,
    ) {
        if request.require_stable && self.wait_to_fetch(partition, &requester, request) {
            return;
        }
        let id = requester.message.id;
        match self.fetched(partition, request) {
            Ok(offsets) => {
                let error = offsets.iter().find_map(|(_, offset)| offset.as_ref().err().cloned());
                let mut leader_epochs = LeaderEpochs::new();
                for (fetched, _) in &offsets {
                    let epoch = self.partitions[&partition].offsets.leader_epoch(&request.group, fetched);
                    leader_epochs.extend(epoch.map(|epoch| (fetched.clone(), epoch)));
                }
                send_response(
                    &requester,
                    Payload::OffsetFetchResponse { request: id, result: Ok(offsets), leader_epochs },
                    error,
                    outbox,
                );
            }
            Err(error) => {
                let payload = refused(&Payload::OffsetFetch(request.clone()), id, &error);
                send_response(&requester, payload, Some(error), outbox);
            }
        }
    }

    fn fetched(&self, partition: u32, request: &OffsetFetch) -> Result<FetchedOffsets, KafkaError> {
        let own = self.partitions.get(&partition).ok_or_else(|| KafkaError::protocol("NOT_COORDINATOR"))?;
        let nothing = || request.partitions.iter().flatten().map(|partition| (partition.clone(), Ok(None))).collect();
        let Some(group) = own.groups.get(&request.group) else { return Ok(nothing()) };
        if let Group::Consumer(group) = &**group {
            group.check_fetch(request.member.as_ref())?;
        }
        if let Group::Share(_) = &**group {
            return Err(serving::no_consumer_group(&request.group));
        }
        let pending = if request.require_stable { own.offsets.pending_of(&request.group) } else { Default::default() };
        let of = |partition: &TopicPartition| {
            let offset = if pending.contains(partition) {
                Err(KafkaError::protocol("UNSTABLE_OFFSET_COMMIT"))
            } else {
                Ok(own.offsets.get(&request.group, partition))
            };
            (partition.clone(), offset)
        };
        Ok(match &request.partitions {
            Some(partitions) => partitions.iter().map(of).collect(),
            None => own.offsets.of(&Rc::clone(&request.group)).map(|(partition, _)| of(partition)).collect(),
        })
    }
}
