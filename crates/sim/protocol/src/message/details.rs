//! The contents of a message, under the field names of Kafka's request and response schemas.
//!
//! Simplified: the details of a request show only the fields that the simulation uses, and long lists are truncated.

use std::fmt::Display;

use serde::Serialize;

use super::{Acks, CoordinatorKind, Payload, ProducerIdentity, ReplicaResponse};
use crate::error::KafkaError;
use crate::ids::TopicPartition;

/// The most entries of a list that are written out.
const LISTED_MAX: usize = 12;

/// The contents of a request or response.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct MessageDetails {
    /// For a response, the id of its request. Registration and shutdown responses have none.
    pub request: Option<u64>,
    /// The first error code in a response, including those of single partitions.
    pub error: Option<String>,
    /// Names and values, such as `generation_id` and `2`.
    pub fields: Vec<(&'static str, String)>,
}

impl MessageDetails {
    pub fn of(payload: &Payload) -> MessageDetails {
        let mut details = MessageDetails::default();
        details.data_request(payload);
        details.data_response(payload);
        details.transaction_request(payload);
        details.transaction_response(payload);
        details.group_request(payload);
        details.group_response(payload);
        details.share_request(payload);
        details.other_response(payload);
        details
    }

    fn add(&mut self, name: &'static str, value: impl Display) -> &mut Self {
        self.fields.push((name, value.to_string()));
        self
    }

    fn optional(&mut self, name: &'static str, value: Option<impl Display>) -> &mut Self {
        self.fields.extend(value.map(|value| (name, value.to_string())));
        self
    }

    fn list(&mut self, name: &'static str, values: impl IntoIterator<Item = impl Display>) -> &mut Self {
        self.add(name, listed(values))
    }

    fn offsets(&mut self, name: &'static str, offsets: &[(TopicPartition, u64)]) -> &mut Self {
        self.list(name, offsets.iter().map(|(partition, offset)| format!("{partition}: {offset}")))
    }

    fn identity(&mut self, identity: ProducerIdentity) -> &mut Self {
        self.add("producer_id", identity.producer_id).add("producer_epoch", identity.epoch)
    }

    /// Records a response's request and error code, and returns what it holds if it succeeded.
    fn result<'a, T>(&mut self, request: u64, result: &'a Result<T, KafkaError>) -> Option<&'a T> {
        self.request = Some(request);
        self.error = result.as_ref().err().map(|error| error.error.clone());
        self.add("error_code", code(result));
        result.as_ref().ok()
    }

    fn partitions<'a, T: 'a>(
        &mut self,
        request: u64,
        results: impl Iterator<Item = &'a (TopicPartition, Result<T, KafkaError>)> + Clone,
        text: fn(&T) -> String,
    ) {
        self.request = Some(request);
        self.error = results.clone().find_map(|(_, result)| Some(result.as_ref().err()?.error.clone()));
        let line = |(partition, result): &(TopicPartition, Result<T, KafkaError>)| {
            format!("{partition}: {}", result.as_ref().map_or_else(|error| error.error.clone(), text))
        };
        self.list("partitions", results.map(line));
    }

    fn data_request(&mut self, payload: &Payload) {
        match payload {
            Payload::Produce(produce) => {
                let acks = match produce.acks {
                    Acks::None => "0",
                    Acks::Leader => "1",
                    Acks::All => "all",
                };
                let batches = produce.batches.iter().map(|batch| &batch.view);
                self.optional("transactional_id", produce.transactional_id.as_ref())
                    .add("acks", acks)
                    .add("timeout_ms", produce.timeout.millis())
                    .list("records", batches.map(|batch| format!("{}: {}", batch.partition, batch.records.len())));
                match produce.batches.first().and_then(|batch| batch.stamp.as_ref()) {
                    Some(stamp) => self.add("producer_id", stamp.producer_id).add("producer_epoch", stamp.epoch),
                    None => self,
                }
            }
            Payload::Fetch { from, rack, limits, is_committed_only, .. } => self
                .list("fetch_offsets", from.offsets().map(|(partition, offset)| format!("{partition}: {offset}")))
                .add("isolation_level", if *is_committed_only { "read_committed" } else { "read_uncommitted" })
                .add("min_bytes", limits.bytes_min)
                .add("max_wait_ms", limits.wait_max.millis())
                .optional("rack_id", rack.as_ref()),
            Payload::ReplicaFetch(fetch) => {
                let offsets = fetch.partitions.iter().map(|it| format!("{}: {}", it.partition, it.fetch_offset));
                self.add("replica_id", fetch.replica).list("fetch_offsets", offsets)
            }
            Payload::ListOffsets { partitions, .. } => self.list("partitions", partitions),
            Payload::AlterPartition(alter) => self
                .add("partition", &alter.partition)
                .add("leader_epoch", alter.leader_epoch)
                .list("new_isr", alter.isr.iter().map(|(broker, _)| broker)),
            Payload::BrokerRegistration { broker, .. } => self.add("broker_id", broker),
            Payload::ControlledShutdown { broker } => self.add("broker_id", broker).add("want_shut_down", true),
            _ => self,
        };
    }

    fn data_response(&mut self, payload: &Payload) {
        match payload {
            Payload::MetadataResponse { request, image } => {
                self.request = Some(*request);
                self.list("brokers", image.brokers.keys()).list("topics", image.topics.keys());
            }
            Payload::ProduceResponse { request, results } => {
                let failed = results.iter().find_map(|result| result.as_ref().err());
                self.result(*request, &failed.map_or(Ok(()), |failed| Err(failed.error.clone())));
                self.list("base_offset", results.iter().flatten().flatten());
            }
            Payload::FetchResponse { request, partitions } => {
                self.result(*request, &partitions.iter().find_map(|it| it.error.clone()).map_or(Ok(()), Err));
                let watermarks = partitions.iter().map(|it| format!("{}: {}", it.partition, it.high_watermark));
                let stable = partitions.iter().map(|it| format!("{}: {}", it.partition, it.last_stable_offset));
                self.list("high_watermark", watermarks).list("last_stable_offset", stable);
                if let Some((it, end)) = partitions.iter().find_map(|it| Some((it, it.diverging?))) {
                    self.add("diverging_epoch", format!("{}: {} ends at {}", it.partition, end.epoch, end.offset));
                }
            }
            Payload::ListOffsetsResponse { request, offsets } => {
                self.partitions(*request, offsets.iter(), u64::to_string)
            }
            Payload::ReplicaFetchResponse { request, partitions } => {
                self.request = Some(*request);
                let lines = partitions.iter().map(|it| format!("{}: {}", it.partition, replica_text(&it.answer)));
                self.list("partitions", lines);
            }
            Payload::AlterPartitionResponse { request, partition, result } => {
                if let Some(image) = self.result(*request, result) {
                    self.add("partition", partition).list("isr", &image.isr);
                }
            }
            _ => {}
        }
    }

    fn transaction_request(&mut self, payload: &Payload) {
        match payload {
            Payload::FindCoordinator(find) => self
                .add("key_type", if find.kind == CoordinatorKind::Group { "group" } else { "transaction" })
                .add("key", &find.key),
            Payload::InitProducerId(init) => match &init.transactional_id {
                Some(id) => self.add("transactional_id", id).add("transaction_timeout_ms", init.timeout.millis()),
                None => self.add("transactional_id", "null"),
            },
            Payload::AddPartitionsToTxn(add) => self
                .add("transactional_id", &add.transactional_id)
                .identity(add.identity)
                .list("partitions", &add.partitions)
                .add("verify_only", add.is_verify_only),
            Payload::AddOffsetsToTxn(add) => {
                self.add("transactional_id", &add.transactional_id).identity(add.identity).add("group_id", &add.group)
            }
            Payload::EndTxn(end) => self
                .add("transactional_id", &end.transactional_id)
                .identity(end.identity)
                .add("committed", end.end == crate::transaction::MarkerKind::Commit),
            Payload::WriteTxnMarkers { markers, .. } => {
                markers.iter().take(LISTED_MAX).fold(self, |details, marker| {
                    details
                        .identity(marker.identity)
                        .add("transaction_result", format!("{:?}", marker.end).to_uppercase())
                        .add("coordinator_epoch", marker.coordinator_epoch)
                        .list("partitions", &marker.partitions)
                })
            }
            Payload::TxnOffsetCommit(commit) => self
                .add("transactional_id", &commit.transactional_id)
                .identity(commit.identity)
                .add("group_id", &commit.group)
                .offsets("offsets", &commit.offsets),
            _ => self,
        };
    }

    fn transaction_response(&mut self, payload: &Payload) {
        match payload {
            Payload::FindCoordinatorResponse { request, result } => {
                let node = self.result(*request, result);
                self.optional("node_id", node);
            }
            Payload::InitProducerIdResponse { request, result } | Payload::EndTxnResponse { request, result } => {
                if let Some(identity) = self.result(*request, result) {
                    self.identity(*identity);
                }
            }
            Payload::AddPartitionsToTxnResponse { request, results }
            | Payload::TxnOffsetCommitResponse { request, results }
            | Payload::OffsetCommitResponse { request, results } => self.partitions(*request, results.iter(), no_error),
            Payload::WriteTxnMarkersResponse { request, results } => {
                self.partitions(*request, results.iter().flatten(), no_error);
            }
            _ => {}
        }
    }

    fn group_request(&mut self, payload: &Payload) {
        match payload {
            Payload::JoinGroup(join) => self
                .member(&join.group, &join.member)
                .optional("group_instance_id", join.instance.as_ref())
                .list("protocols", join.protocols.iter().map(|(name, _)| name))
                .add("session_timeout_ms", join.session_timeout.millis())
                .add("rebalance_timeout_ms", join.rebalance_timeout.millis()),
            Payload::SyncGroup(sync) => {
                let assignments = sync.assignments.iter().map(|(member, own)| format!("{member}: [{}]", listed(own)));
                self.member(&sync.group, &sync.member)
                    .add("generation_id", sync.generation)
                    .list("assignments", assignments)
            }
            Payload::Heartbeat(beat) => self.member(&beat.group, &beat.member).add("generation_id", beat.generation),
            Payload::LeaveGroup(leave) => {
                self.add("group_id", &leave.group).list("members", leave.members.iter().map(|(member, _)| member))
            }
            Payload::OffsetCommit(commit) => self
                .member(&commit.group, &commit.member)
                .add("generation_id_or_member_epoch", commit.generation)
                .offsets("offsets", &commit.offsets),
            Payload::OffsetFetch(fetch) => self
                .add("group_id", &fetch.group)
                .optional("partitions", fetch.partitions.as_ref().map(listed))
                .add("require_stable", fetch.require_stable),
            Payload::ConsumerGroupHeartbeat(beat) => self
                .member(&beat.group, &beat.member)
                .add("member_epoch", beat.epoch)
                .optional("instance_id", beat.instance.as_ref())
                .optional("subscribed_topic_names", beat.topics.as_ref().map(listed))
                .optional("subscribed_topic_regex", beat.pattern.as_ref())
                .optional("topic_partitions", beat.owned.as_ref().map(listed)),
            Payload::DeleteGroup(delete) => self.add("group_id", &delete.group),
            Payload::OffsetDelete(delete) => self.add("group_id", &delete.group).list("partitions", &delete.partitions),
            _ => self,
        };
    }

    fn member(&mut self, group: &str, member: &str) -> &mut Self {
        self.add("group_id", group).add("member_id", if member.is_empty() { "(empty)" } else { member })
    }

    fn group_response(&mut self, payload: &Payload) {
        match payload {
            Payload::JoinGroupResponse(response) => {
                if let Some(joined) = self.result(response.request, &response.result) {
                    self.add("generation_id", joined.generation)
                        .add("protocol_name", &joined.protocol)
                        .add("leader", &joined.leader);
                }
                self.add("member_id", &response.member);
            }
            Payload::SyncGroupResponse { request, result } => {
                let assignment = self.result(*request, result).map(listed);
                self.optional("assignment", assignment);
            }
            Payload::ConsumerGroupHeartbeatResponse { request, result }
            | Payload::ShareGroupHeartbeatResponse { request, result } => {
                if let Some(member) = self.result(*request, result) {
                    self.add("member_epoch", member.epoch)
                        .add("heartbeat_interval_ms", member.interval.millis())
                        .optional("assignment", member.assignment.as_ref().map(listed));
                }
            }
            Payload::OffsetFetchResponse { request, result: Ok(offsets), .. } => {
                self.partitions(*request, offsets.iter(), |offset| offset.map_or("-1".to_owned(), |it| it.to_string()));
            }
            _ => {}
        }
    }

    fn share_request(&mut self, payload: &Payload) {
        match payload {
            Payload::ShareGroupHeartbeat(beat) => {
                self.member(&beat.group, &beat.member).add("member_epoch", beat.epoch)
            }
            Payload::ShareFetch(fetch) => self
                .member(&fetch.group, &fetch.member)
                .list("partitions", &fetch.partitions)
                .add("max_records", fetch.records_max),
            Payload::ShareAcknowledge(acknowledge) => self
                .member(&acknowledge.group, &acknowledge.member)
                .list("partitions", acknowledge.acknowledgements.iter().map(|(partition, _)| partition)),
            Payload::ShareState(state) => self.add("group_id", &state.key.group).add("partition", &state.key.partition),
            _ => self,
        };
    }

    /// Adds responses for which only the error code is shown.
    fn other_response(&mut self, payload: &Payload) {
        match payload {
            Payload::HeartbeatResponse { request, result }
            | Payload::AddOffsetsToTxnResponse { request, result }
            | Payload::DeleteGroupResponse { request, result }
            | Payload::AdminResponse { request, result, .. } => _ = self.result(*request, result),
            Payload::ShareAcknowledgeResponse { request, result }
            | Payload::ShareOffsetsResponse { request, result }
            | Payload::OffsetDeleteResponse { request, result } => _ = self.result(*request, result),
            Payload::OffsetFetchResponse { request, result: result @ Err(_), .. } => _ = self.result(*request, result),
            Payload::LeaveGroupResponse { request, result } => _ = self.result(*request, result),
            Payload::ShareFetchResponse { request, result } => _ = self.result(*request, result),
            Payload::ShareStateResponse { request, result } => _ = self.result(*request, result),
            _ => {}
        }
    }
}

fn code<T>(result: &Result<T, KafkaError>) -> &str {
    result.as_ref().err().map_or("NONE", |error| &error.error)
}

fn no_error((): &()) -> String {
    "NONE".to_owned()
}

fn replica_text(answer: &ReplicaResponse) -> String {
    match answer {
        ReplicaResponse::Records { high_watermark, .. } => format!("high watermark {high_watermark}"),
        ReplicaResponse::Diverging { epoch, end_offset } => format!("diverging epoch {epoch} ends at {end_offset}"),
        ReplicaResponse::OutOfRange { .. } => "OFFSET_OUT_OF_RANGE".to_owned(),
        ReplicaResponse::MovedToTieredStorage { .. } => "OFFSET_MOVED_TO_TIERED_STORAGE".to_owned(),
        ReplicaResponse::Failed(error) => error.error.clone(),
    }
}

fn listed(values: impl IntoIterator<Item = impl Display>) -> String {
    let mut values = values.into_iter();
    let shown: Vec<String> = values.by_ref().take(LISTED_MAX).map(|value| value.to_string()).collect();
    match values.count() {
        _ if shown.is_empty() => "none".to_owned(),
        0 => shown.join(", "),
        more => format!("{} and {more} more", shown.join(", ")),
    }
}
