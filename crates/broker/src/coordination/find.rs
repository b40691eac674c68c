//! FindCoordinator: who coordinates a transactional id or a group, and the topics that are made for it.
//!
//! Follows `KafkaApis.getCoordinator` and `AutoTopicCreationManager` of Kafka 4.3.1: the first question makes the
//! topic, and whoever asked has to come again.

use config::internal_topics::internal_topic;
use coordinator::transactions::refusals::Refusal;
use protocol::event::{Api, MessageView};
use protocol::ids::{NodeId, Target};
use protocol::internal_partition::coordinator_of;
use protocol::message::{AdminRequest, CoordinatorKind, FindCoordinator, Payload};
use protocol::topic_names::{CONSUMER_OFFSETS, TRANSACTION_STATE};
use runtime::outbox::{Outbox, OutgoingMessage};

use crate::Broker;

impl Broker {
    /// FindCoordinator.
    pub(crate) fn find_coordinator(&self, message: &MessageView, asked: &FindCoordinator, outbox: &mut Outbox) {
        let topic = match asked.kind {
            CoordinatorKind::Transaction => TRANSACTION_STATE,
            CoordinatorKind::Group => CONSUMER_OFFSETS,
        };
        let result = match coordinator_of(&self.image, topic, &asked.key) {
            Some((_, leader)) => {
                let is_alive = |id: &u32| self.image.brokers.get(id).is_some_and(|broker| !broker.is_fenced);
                leader.filter(is_alive).ok_or(Refusal::NotAvailable)
            }
            None => {
                self.create_internal(topic, outbox);
                Err(Refusal::NotAvailable)
            }
        };
        let result = result.map_err(Refusal::error);
        let error = result.as_ref().err().cloned();
        let payload = Payload::FindCoordinatorResponse { request: message.id, result };
        let outgoing = OutgoingMessage::response(message, asked.sender, payload, message.is_notable);
        outbox.send(OutgoingMessage { error, ..outgoing });
    }

    /// Has Kafka's own topic made.
    pub(crate) fn create_internal(&self, topic: &str, outbox: &mut Outbox) {
        let payload = Payload::Admin(AdminRequest::CreateTopic(internal_topic(topic, &self.view())));
        let (to, target) = (NodeId::Controller, Target::Controller);
        outbox.send(OutgoingMessage::request(Api::CreateTopics, self.node(), to, target, payload, true));
    }
}
