//! Routes the application's calls and the brokers' responses to their handlers.

use protocol::message::Payload;
use protocol::transaction::Call;
use runtime::outbox::Outbox;

use super::{Librdkafka, Offsets};
use crate::producer::calls::Calling;

impl Librdkafka {
    /// Makes a call. `timeout_ms` applies to the functions that take a timeout.
    pub fn dispatch(&mut self, calling: Calling, command: Option<u64>, timeout_ms: Option<u32>, outbox: &mut Outbox) {
        match calling {
            Calling::Send(outgoing) => self.produce(outgoing, outbox),
            Calling::Flush => self.flush(command, timeout_ms, outbox),
            Calling::Close(timeout) => self.close(command, timeout, outbox),
            Calling::PartitionsFor(_) => {
                // Only the Java client has this call. librdkafka's `metadata()` describes the whole cluster.
                let error = crate::librdkafka::errors::with_message("_NOT_IMPLEMENTED", "Local: Not implemented");
                command.into_iter().for_each(|command| outbox.throw(command, error.clone()));
            }
            Calling::InitTransactions => self.call(Call::InitTransactions, command, timeout_ms, None, outbox),
            Calling::BeginTransaction => self.call(Call::BeginTransaction, command, None, None, outbox),
            Calling::CommitTransaction => self.call(Call::CommitTransaction, command, timeout_ms, None, outbox),
            Calling::AbortTransaction => self.call(Call::AbortTransaction, command, timeout_ms, None, outbox),
            Calling::SendOffsets(given) => {
                let offsets =
                    Offsets { group: given.group, member: given.member, offsets: given.offsets, coordinator: None };
                self.call(Call::SendOffsetsToTransaction, command, timeout_ms, Some(offsets), outbox);
            }
        }
    }

    pub fn receive(&mut self, response: &Payload, outbox: &mut Outbox) {
        match response {
            Payload::MetadataResponse { request, image } => self.metadata_response(*request, image, outbox),
            Payload::ProduceResponse { request, results } => self.produce_response(*request, results, outbox),
            Payload::InitProducerIdResponse { request, result } => self.producer_id_response(*request, result, outbox),
            Payload::FindCoordinatorResponse { request, result } => {
                self.coordinator_response(*request, result, outbox);
            }
            Payload::AddPartitionsToTxnResponse { request, results } => {
                self.add_partitions_response(*request, results, outbox);
            }
            Payload::AddOffsetsToTxnResponse { request, result } => self.add_offsets_response(*request, result, outbox),
            Payload::EndTxnResponse { request, result } => self.end_response(*request, result, outbox),
            Payload::TxnOffsetCommitResponse { request, results } => self.offsets_response(*request, results, outbox),
            _ => panic!("a producer does not handle this message"),
        }
    }
}
