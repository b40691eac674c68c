//! Sending responses, and the errors that several parts return.

use coordinator::groups::effects::Reply;
use coordinator::requester::Requester;
use protocol::error::KafkaError;
use protocol::message::Payload;
use runtime::outbox::{Outbox, OutgoingMessage};

/// The error for requests that only a leader handles.
pub fn not_leader() -> KafkaError {
    KafkaError::protocol("NOT_LEADER_OR_FOLLOWER")
}

/// Sends a response to the sender of a request.
pub fn send_response(requester: &Requester, payload: Payload, error: Option<KafkaError>, outbox: &mut Outbox) {
    let outgoing =
        OutgoingMessage::response(&requester.message, requester.sender, payload, requester.message.is_notable);
    outbox.send(OutgoingMessage { error, ..outgoing });
}

/// Sends a response that a coordinator has prepared.
pub fn send_reply(reply: Reply, outbox: &mut Outbox) {
    send_response(&reply.requester, reply.payload, reply.error, outbox);
}

/// `handleOperationException`: what a failed write or verification means to the client.
pub fn client_error(error: &KafkaError) -> KafkaError {
    match error.error.as_str() {
        "UNKNOWN_TOPIC_OR_PARTITION"
        | "NOT_ENOUGH_REPLICAS"
        | "NOT_ENOUGH_REPLICAS_AFTER_APPEND"
        | "REQUEST_TIMED_OUT" => KafkaError::protocol("COORDINATOR_NOT_AVAILABLE"),
        "NOT_LEADER_OR_FOLLOWER" | "KAFKA_STORAGE_ERROR" => KafkaError::protocol("NOT_COORDINATOR"),
        "MESSAGE_TOO_LARGE" | "RECORD_LIST_TOO_LARGE" => KafkaError::protocol("UNKNOWN_SERVER_ERROR"),
        // Older clients would not retry this error.
        "NETWORK_EXCEPTION" => KafkaError::protocol("COORDINATOR_LOAD_IN_PROGRESS"),
        _ => error.clone(),
    }
}
