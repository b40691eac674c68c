//! Share group membership: the coordinator, heartbeats and the assignment.
//!
//! Follows `ShareHeartbeatRequestManager` and `ShareMembershipManager` of Kafka 4.3.1. This is the consumer protocol
//! without callbacks, so an assignment takes effect immediately.

use std::collections::BTreeSet;
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::{Api, RefreshReason};
use protocol::group::{ClientMemberState, GroupEvent};
use protocol::message::{
    ConsumerGroupHeartbeat, CoordinatorKind, FindCoordinator, MemberHeartbeat, Payload, ShareGroupHeartbeat,
};
use protocol::time::Duration;
use runtime::outbox::Outbox;

use super::ShareConsumer;
use crate::consumer_protocol::Step;
use crate::coordinator::is_fatal;

const NOT_SUPPORTED: &str = "The cluster does not support the share group protocol. To use share groups, the cluster \
    must have the share group protocol enabled.";

impl ShareConsumer {
    /// One iteration of the background thread.
    pub(super) fn run_membership(&mut self, outbox: &mut Outbox) {
        if self.is_closed {
            return;
        }
        let now = outbox.now();
        if !self.is_polling() {
            self.member.poll_ended(self.polled);
        }
        let has_coordinator = self.find_coordinator(outbox);
        let known = ordering::set(self.metadata.topics.iter().map(|(name, _)| Rc::clone(name)));
        // Unlike a consumer, a share consumer gives up partitions without waiting for a `poll`.
        self.member.reconcile(true, &|topic| known.contains(topic));
        self.member.background(now, has_coordinator, &|topic| known.contains(topic));
        self.take_steps(outbox);
    }

    /// The application polls.
    pub(super) fn poll_membership(&mut self, outbox: &mut Outbox) {
        let known = ordering::set(self.metadata.topics.iter().map(|(name, _)| Rc::clone(name)));
        self.polled = outbox.now();
        self.member.poll(outbox.now(), &|topic| known.contains(topic));
        self.take_steps(outbox);
    }

    /// Carries out the state machine's pending steps.
    pub(super) fn take_steps(&mut self, outbox: &mut Outbox) {
        loop {
            let steps = self.member.take_steps();
            if steps.is_empty() {
                return;
            }
            for step in steps {
                self.take_step(step, outbox);
            }
        }
    }

    fn take_step(&mut self, step: Step, outbox: &mut Outbox) {
        let consumer = Rc::clone(self.name());
        match step {
            Step::State(before, state) => {
                if !std::mem::replace(&mut self.has_emitted_id, true) {
                    let (consumer, member) = (Rc::clone(&consumer), Rc::clone(self.member.id()));
                    self.emit_group(GroupEvent::MemberIdAssigned { consumer, member }, outbox);
                }
                self.emit_group(GroupEvent::ClientMemberStateChanged { consumer, before, state }, outbox);
            }
            Step::Heartbeat(heartbeat) => self.send_heartbeat(*heartbeat, outbox),
            Step::Call(_, _, assigned) => {
                if let Some(assigned) = assigned {
                    self.assign(assigned, outbox);
                }
                self.member.returned();
            }
            Step::Release => self.assign(Default::default(), outbox),
            Step::Throw(error) if error.error == "UNSUPPORTED_VERSION" => {
                self.failures.push_back(KafkaError { message: NOT_SUPPORTED.to_owned(), ..error });
            }
            Step::Throw(error) => self.failures.push_back(error),
            Step::LoseCoordinator => self.coordinator_unknown(outbox),
            Step::RefreshMetadata => {
                for topic in self.member.target_topics() {
                    self.metadata.want(&topic, outbox.now());
                }
                self.metadata.request(RefreshReason::Error);
            }
            // A member of a share group commits nothing and holds no positions.
            Step::Commit(_) => self.member.committed(),
            Step::Hold(_) | Step::RestartAutoCommit | Step::Left => {}
        }
    }

    fn assign(&mut self, assigned: BTreeSet<protocol::ids::TopicPartition>, outbox: &mut Outbox) {
        if self.assigned != assigned {
            self.assigned = assigned;
            let owned = self.assigned.iter().cloned().collect();
            self.emit_group(GroupEvent::AssignmentChanged { consumer: Rc::clone(self.name()), owned }, outbox);
        }
    }

    fn send_heartbeat(&mut self, heartbeat: ConsumerGroupHeartbeat, outbox: &mut Outbox) {
        let Some(broker) = self.coordinator.broker else { return };
        let ConsumerGroupHeartbeat { group, member, epoch, client_id, rack, topics, .. } = heartbeat;
        let sender = self.target();
        let requested = ShareGroupHeartbeat { group, member, epoch, client_id, rack, topics, sender };
        let request = self.send(Api::ShareGroupHeartbeat, broker, Payload::ShareGroupHeartbeat(requested), outbox);
        let deadline = outbox.now() + self.plan.member.settings.member.request_timeout;
        if self.member.heartbeat_sent(request) {
            self.heartbeat = Some((request, broker, deadline));
        }
    }

    pub(super) fn heartbeat_response(
        &mut self,
        request: u64,
        result: &Result<MemberHeartbeat, KafkaError>,
        outbox: &mut Outbox,
    ) {
        if let Some((_, broker, _)) = self.heartbeat.take_if(|sent| sent.0 == request) {
            self.connections.responded(broker);
            self.coordinator.failures = 0;
            self.member.handle_response(request, result, outbox.now());
            self.take_steps(outbox);
        }
    }

    /// Whether it has left or never joined.
    pub(super) fn has_left(&self) -> bool {
        !self.member.is_leaving() && self.member.state() != ClientMemberState::Leaving
    }

    /// Returns whether the coordinator is known, and starts a lookup if it is not.
    fn find_coordinator(&mut self, outbox: &mut Outbox) -> bool {
        let now = outbox.now();
        match self.coordinator.broker {
            Some(broker) if self.connections.may_send(broker, now) => return true,
            // Other brokers may still name a coordinator that is down.
            Some(_) => {
                self.coordinator_unknown(outbox);
                let pause = self.retry_pause();
                self.coordinator.failed(now + pause);
            }
            None => {}
        }
        if !self.coordinator.may_request(now) || self.topics.is_empty() {
            return false;
        }
        outbox.hang_up_on_coordinator(self.target());
        let Some(broker) = self.choose_broker(now) else { return false };
        let key = self.plan.member.settings.member.group.clone().unwrap_or_default();
        let requested = FindCoordinator { kind: CoordinatorKind::Group, key, sender: self.target() };
        let request = self.send(Api::FindCoordinator, broker, Payload::FindCoordinator(requested), outbox);
        let deadline = now + self.plan.member.settings.member.request_timeout;
        self.coordinator.requested(request, broker, deadline);
        false
    }

    pub(super) fn coordinator_found(&mut self, request: u64, result: &Result<u32, KafkaError>, outbox: &mut Outbox) {
        let Some(broker) = self.coordinator.responded(request) else { return };
        self.connections.responded(broker);
        match result {
            Ok(found) => self.coordinator.found(*found, outbox.now()),
            Err(error) if is_fatal(error) => self.failures.push_back(error.clone()),
            Err(_) => {
                let pause = self.retry_pause();
                self.coordinator.failed(outbox.now() + pause);
            }
        }
    }

    /// The exponential backoff before the next coordinator lookup.
    fn retry_pause(&mut self) -> Duration {
        self.plan.member.settings.member.retry_backoff.pause(self.coordinator.failures, &mut self.jitter)
    }

    fn coordinator_unknown(&mut self, outbox: &mut Outbox) {
        if let Some(broker) = self.coordinator.forget(self.plan.member.settings.member.retry_backoff) {
            self.lose_heartbeat(broker, outbox);
        }
    }

    pub(super) fn lose_coordinator_connection(&mut self, broker: u32, outbox: &mut Outbox) {
        self.coordinator.disconnected(broker, self.plan.member.settings.member.retry_backoff);
        self.lose_heartbeat(broker, outbox);
    }

    fn lose_heartbeat(&mut self, broker: u32, outbox: &mut Outbox) {
        if let Some((request, ..)) = self.heartbeat.take_if(|sent| sent.1 == broker) {
            self.member.lost_request(request, outbox.now());
            self.take_steps(outbox);
        }
    }
}
