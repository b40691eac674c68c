//! ShareAcknowledge, and the acknowledgements in a ShareFetch.
//!
//! Follows `SharePartitionManager.acknowledge` and `releaseSession` of Kafka 4.3.1. `partition.rs` applies them to
//! records.

use std::rc::Rc;

use coordinator::requester::Requester;
use protocol::error::KafkaError;
use protocol::event::MessageView;
use protocol::ids::{Name, TopicPartition};
use protocol::message::{Acknowledgements, Payload, ShareAcknowledge};
use protocol::record::internal::ShareKey;
use replication::context::Context;
use replication::log_reader::LogReader;
use replication::responses::send_response;
use runtime::outbox::Outbox;

use super::fetching::Serving;
use super::{FENCED_WRITE, FINAL_EPOCH, SharePartitionManager, emit_all, share_rules};

impl SharePartitionManager {
    pub fn share_acknowledge(
        &mut self,
        message: &Rc<MessageView>,
        request: &ShareAcknowledge,
        logs: &mut LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let requester = Requester { message: Rc::clone(message), sender: request.sender };
        let ShareAcknowledge { group, member, epoch, .. } = request;
        if let Err(error) = self.share_session(&requester, group, member, *epoch, false) {
            let payload = Payload::ShareAcknowledgeResponse { request: message.id, result: Err(error.clone()) };
            return send_response(&requester, payload, Some(error), outbox);
        }
        let mut serving = Serving::new(requester, outbox.now());
        serving.ending = (*epoch == FINAL_EPOCH).then(|| (Rc::clone(group), Rc::clone(member)));
        self.requests.insert(message.id, serving);
        self.take_acknowledgements(message.id, (group, member), &request.acknowledgements, cx, outbox);
        self.try_respond(message.id, logs, cx, outbox);
    }

    /// Applies a request's acknowledgements, and makes it wait for their writes.
    pub(super) fn take_acknowledgements(
        &mut self,
        request: u64,
        (group, member): (&Name, &Name),
        all: &[(TopicPartition, Acknowledgements)],
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let rules = share_rules(group, cx);
        for (partition, acknowledgements) in all {
            let key = ShareKey { group: Rc::clone(group), partition: partition.clone() };
            let now = outbox.now();
            let taken = match self.open_mut(&key) {
                Some(open) => open.acknowledge(member, acknowledgements, &rules, now),
                None => Err(KafkaError::protocol("UNKNOWN_TOPIC_OR_PARTITION")),
            };
            let Some(serving) = self.requests.get_mut(&request) else { return };
            match taken {
                Err(error) => serving.acknowledged.push((partition.clone(), Err(error))),
                Ok(effects) => {
                    match &effects.write {
                        Some(write) => drop(serving.waiting.insert((key.clone(), write.id))),
                        None => serving.acknowledged.push((partition.clone(), Ok(()))),
                    }
                    self.apply_effects(&key, effects, cx, outbox);
                }
            }
        }
    }

    /// Handles the result of a state write. It fails if the leader has changed or the state was reinitialized.
    pub fn share_state_written(
        &mut self,
        key: &ShareKey,
        write: u64,
        error: Option<&KafkaError>,
        logs: &mut LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Some(open) = self.open_mut(key).filter(|_| write != FENCED_WRITE) else { return };
        let start_offset = open.start_offset();
        let events = open.written(write, error.is_none());
        let (has_moved, has_available) = (open.start_offset() != start_offset, open.first_available().is_some());
        emit_all(events, outbox);
        self.share_acknowledged(key, write, error.cloned().map_or(Ok(()), Err), logs, cx, outbox);
        if let Some(error) = error {
            return self.drop_share_partition(key, error, logs, cx, outbox);
        }
        self.forget_unused(&key.group);
        if has_moved {
            self.complete_fetches(std::slice::from_ref(&key.partition), logs, cx, outbox);
        } else if has_available {
            self.retry_fetches_later(key, cx, outbox);
        }
    }

    /// Resumes the requests that waited for a write.
    pub(super) fn share_acknowledged(
        &mut self,
        key: &ShareKey,
        write: u64,
        result: Result<(), KafkaError>,
        logs: &mut LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let place = (key.clone(), write);
        let mut ready = Vec::new();
        for (id, serving) in self.requests.iter_mut() {
            if serving.waiting.remove(&place) {
                serving.acknowledged.push((key.partition.clone(), result.clone()));
                ready.push(*id);
            } else if serving.releasing.remove(&place) {
                ready.push(*id);
            }
        }
        ready.into_iter().for_each(|id| self.try_respond(id, logs, cx, outbox));
    }
}
