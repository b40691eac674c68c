//! Raw requests to a partition leader: Produce of a chosen version, and WriteTxnMarkers.
//!
//! They are not retried: the leader's response is the outcome. Requests to coordinators are in `raw.rs`.

use std::rc::Rc;

use protocol::batch::{BATCH_OVERHEAD, ProducerStamp, stored_size};
use protocol::command::{PartitionName, RawRequest, RecordMetadata};
use protocol::error::{InputError, KafkaError};
use protocol::event::{Api, BatchView};
use protocol::ids::{Target, TopicPartition};
use protocol::message::{
    Acks, PartitionResults, Payload, Produce, ProduceBatch, ProduceResult, ProducerIdentity, TxnMarkers,
};
use protocol::record::{Record, RecordId};
use protocol::time::{Duration, Time};
use protocol::transaction::MarkerKind;
use runtime::outbox::Outbox;

use super::{Admin, CallKind, Sent};

/// The producer number in the ids of records that no producer sent.
const NO_PRODUCER: u32 = u32::MAX - 2;
/// The number of record ids reserved for each request.
const RECORDS_MAX: u64 = 1 << 20;
/// The base sequence of a batch without a producer id.
const NO_SEQUENCE: i32 = -1;
/// The maximum number of records in a batch.
const RAW_RECORDS_MAX: u32 = 10_000;
/// The maximum size in bytes of the prefix before the sequence in each value.
const RAW_PREFIX_MAX: usize = 1_000;
/// `request.timeout.ms`.
const TIMEOUT: Duration = Duration::from_secs(30);

/// Rejects a request that is not valid on the wire.
pub fn check_request(request: &RawRequest) -> Result<(), InputError> {
    let RawRequest::Produce { transactional_id, base_sequence, records, value_prefix, acks, .. } = request else {
        return Ok(());
    };
    let refuse = |field: &str, text: &str| Err(InputError::new("command.impossible_request", text).at(field));
    if !(1..=RAW_RECORDS_MAX).contains(records) {
        return refuse("records", "A batch must have 1 to 10,000 records.");
    }
    let has_no_producer = *base_sequence == NO_SEQUENCE && transactional_id.is_none();
    if *base_sequence < 0 && !has_no_producer {
        return refuse("base_sequence", "A sequence number must not be negative.");
    }
    if value_prefix.len() > RAW_PREFIX_MAX {
        return refuse("value_prefix", "The value prefix must be at most 1,000 bytes.");
    }
    if !(-1..=1).contains(acks) {
        return refuse("acks", "acks must be -1, 0 or 1.");
    }
    Ok(())
}

/// The partition whose leader a request goes to, if it goes to one.
pub(super) fn leader_wanted(request: &RawRequest) -> Option<TopicPartition> {
    let whole = |name: &PartitionName| TopicPartition { topic: name.topic.as_str().into(), partition: name.partition };
    match request {
        RawRequest::Produce { partition, .. } | RawRequest::AbortPartition { partition, .. } => Some(whole(partition)),
        _ => None,
    }
}

/// The request as it is sent to the leader.
pub(super) fn wire_to_leader(request: &RawRequest, command: u64, now: Time) -> (Api, Payload) {
    match request {
        RawRequest::Produce { transactional_id, api_version, acks, .. } => {
            let produce = Produce {
                acks: match acks {
                    0 => Acks::None,
                    1 => Acks::Leader,
                    _ => Acks::All,
                },
                batches: vec![batch(request, command, now)],
                sender: Target::Admin,
                timeout: TIMEOUT,
                transactional_id: transactional_id.as_deref().map(Into::into),
                version: *api_version,
            };
            (Api::Produce, Payload::Produce(produce))
        }
        RawRequest::AbortPartition { producer_id, epoch, coordinator_epoch, .. } => {
            let markers = TxnMarkers {
                identity: ProducerIdentity { producer_id: *producer_id, epoch: *epoch },
                end: MarkerKind::Abort,
                coordinator_epoch: *coordinator_epoch,
                partitions: leader_wanted(request).into_iter().collect(),
                // The Admin client does not know the transaction's version, so the epoch may stay as it is.
                transaction_version: 0,
            };
            (Api::WriteTxnMarkers, Payload::WriteTxnMarkers { markers: vec![markers], sender: Target::Admin })
        }
        _ => unreachable!("any other request goes to a coordinator"),
    }
}

/// The batch of a Produce request.
fn batch(request: &RawRequest, command: u64, now: Time) -> ProduceBatch {
    let RawRequest::Produce { producer_id, epoch, base_sequence, records, value_prefix, timestamp_ms, .. } = request
    else {
        unreachable!("only Produce has a batch")
    };
    let create_time = timestamp_ms.unwrap_or(now.millis() as i64);
    let record = |index: u32| {
        // The number in the value wraps as an `i32`, unlike the sequence.
        let value = format!("{value_prefix}{}", (*base_sequence).max(0).wrapping_add(index as i32));
        let key = format!("k{index}");
        Rc::new(Record {
            id: RecordId { producer: NO_PRODUCER, number: command * RECORDS_MAX + u64::from(index) },
            producer: "".into(),
            key: Some(key.as_bytes().into()),
            key_text: Some(key.as_str().into()),
            value_size: value.len() as u32,
            value: Some(value.as_str().into()),
            timestamp: now,
            create_time,
            headers: None,
            command: Some(command),
            internal: None,
        })
    };
    let records: Rc<[Rc<Record>]> = (0..*records).map(record).collect();
    let sizes = (0..).zip(records.iter()).map(|(delta, record)| stored_size(record, delta, 0));
    let size_bytes = BATCH_OVERHEAD + sizes.sum::<u32>();
    let partition = leader_wanted(request).expect("Produce goes to a leader");
    let stamp = ProducerStamp { producer_id: *producer_id, epoch: *epoch, base_sequence: *base_sequence };
    let stamp = (*base_sequence != NO_SEQUENCE).then_some(stamp);
    ProduceBatch { view: BatchView { partition, records, size_bytes, codec: Default::default() }, stamp }
}

impl Admin {
    /// Sends the request to the leader. With acks=0 there is no response.
    pub(super) fn send_to_leader(&mut self, command: u64, leader: u32, outbox: &mut Outbox) {
        let CallKind::Raw(request) = &self.calls[&command].request else { return };
        let (api, payload) = wire_to_leader(request, command, outbox.now());
        let has_response = !matches!(&payload, Payload::Produce(produce) if produce.acks == Acks::None);
        self.send(command, Sent::Leader(leader), api, payload, outbox);
        if !has_response {
            self.finish_produce(command, Ok(None), outbox);
        }
    }

    /// Handles a Produce response.
    pub fn produce_response(&mut self, request: u64, results: &[ProduceResult], outbox: &mut Outbox) {
        let Some((command, sent)) = self.take(request) else { return };
        self.responded(sent);
        let result = results.first().cloned().unwrap_or(Ok(None)).map_err(|failed| failed.summary());
        self.finish_produce(command, result, outbox);
    }

    fn finish_produce(&mut self, command: u64, result: Result<Option<u64>, KafkaError>, outbox: &mut Outbox) {
        let Some(call) = self.calls.remove(&command) else { return };
        let CallKind::Raw(request) = &call.request else { return };
        let partition = leader_wanted(request).expect("it went to a leader");
        let metadata = |offset| RecordMetadata { topic: partition.topic, partition: partition.partition, offset };
        outbox.finish(command, result.map(|offset| Some(metadata(offset))));
    }

    /// Handles a WriteTxnMarkers response.
    pub fn markers_response(&mut self, request: u64, results: &[PartitionResults], outbox: &mut Outbox) {
        let Some((command, sent)) = self.take(request) else { return };
        self.responded(sent);
        self.calls.remove(&command);
        let error = results.iter().flatten().find_map(|(_, result)| result.as_ref().err().cloned());
        outbox.finish(command, error.map_or(Ok(None), Err));
    }
}
