//! Metadata and FindCoordinator requests, which need only the metadata image.
//!
//! Follows `KafkaApis` and `AutoTopicCreationManager` of Kafka 4.3.1. The first request for a missing topic triggers
//! its creation, and the client has to retry.

use std::collections::BTreeMap;
use std::rc::Rc;

use coordinator::transactions::refusals::Refusal;
use protocol::event::{Api, MessageView};
use protocol::ids::{Name, NodeId, Target};
use protocol::internal_partition::coordinator_of;
use protocol::message::{AdminRequest, CoordinatorKind, FindCoordinator, NewTopic, Payload};
use protocol::topic_names::{CONSUMER_OFFSETS, TRANSACTION_STATE};
use replication::context::Context;
use runtime::outbox::{Outbox, OutgoingMessage};

pub(crate) fn find_coordinator(message: &MessageView, request: &FindCoordinator, cx: &Context, outbox: &mut Outbox) {
    let topic = match request.kind {
        CoordinatorKind::Transaction => TRANSACTION_STATE,
        CoordinatorKind::Group => CONSUMER_OFFSETS,
    };
    let result = match coordinator_of(&cx.image, topic, &request.key) {
        Some((_, leader)) => {
            let is_alive = |id: &u32| cx.image.brokers.get(id).is_some_and(|broker| !broker.is_fenced);
            leader.filter(is_alive).ok_or(Refusal::NotAvailable)
        }
        None => {
            cx.create_internal(topic, outbox);
            Err(Refusal::NotAvailable)
        }
    };
    let result = result.map_err(Refusal::error);
    let error = result.as_ref().err().cloned();
    let payload = Payload::FindCoordinatorResponse { request: message.id, result };
    let outgoing = OutgoingMessage::response(message, request.sender, payload, message.is_notable);
    outbox.send(OutgoingMessage { error, ..outgoing });
}

/// Handles a Metadata request.
pub(crate) fn handle_metadata(
    message: &MessageView,
    creates: &[Name],
    sender: Target,
    cx: &Context,
    outbox: &mut Outbox,
) {
    for topic in creates.iter().filter(|topic| !cx.image.topics.contains_key(*topic)) {
        if cx.config.auto_create_topics {
            create_automatically(topic, cx, outbox);
        }
    }
    let payload = Payload::MetadataResponse { request: message.id, image: Rc::clone(&cx.image) };
    outbox.send(OutgoingMessage::response(message, sender, payload, true));
}

/// `auto.create.topics.enable`: the response still says that the topic is unknown; the client asks again.
fn create_automatically(topic: &Name, cx: &Context, outbox: &mut Outbox) {
    let topic = NewTopic {
        name: Rc::clone(topic),
        partitions: -1,
        replication_factor: -1,
        assignment: None,
        topic_id: None,
        configs: BTreeMap::new(),
    };
    let payload = Payload::Admin(AdminRequest::CreateTopic(topic));
    let (to, target) = (NodeId::Controller, Target::Controller);
    outbox.send(OutgoingMessage::request(Api::CreateTopics, cx.node(), to, target, payload, true));
}
