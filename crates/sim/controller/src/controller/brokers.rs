//! Broker lifecycle: registration, sessions, fencing and controlled shutdown.
//!
//! Follows `ClusterControlManager` and `BrokerHeartbeatManager` of Kafka 4.3.1.
//! Simplified: broker heartbeats are not sent as messages; the controller is only notified when they stop or resume. A
//! broker is unfenced as soon as it registers, whereas Kafka waits until it has caught up on metadata.

use std::rc::Rc;

use protocol::event::{EventKind, MessageView};
use protocol::ids::{Name, Target};
use protocol::message::{BrokerImage, ClusterImage, Payload};
use protocol::time::{Duration, Time};
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::Timer;

use super::Controller;
use super::partitions::Loss;
use crate::change::Election;

/// The time from a resumed broker's first heartbeat until the quorum commits the record that unfences it. By then, the
/// broker has handled the requests buffered in its sockets. Simplified: a fenced broker that resumes is unfenced after
/// 20 ms, however busy the controllers are.
pub(super) const UNFENCE_DELAY: Duration = Duration::from_millis(20);

/// A broker's heartbeat session.
#[derive(Clone, Debug)]
pub(super) struct Session {
    /// Whether heartbeats arrive.
    is_heartbeating: bool,
    /// Timers of older generations are ignored.
    generation: u32,
    /// The registration of a restarted broker, waiting for the previous session to expire.
    waiting: Option<(Rc<MessageView>, bool)>,
}

impl Default for Session {
    fn default() -> Session {
        Session { is_heartbeating: true, generation: 0, waiting: None }
    }
}

impl Controller {
    /// All brokers of the plan are up when a run begins. With eligible leader replicas, the first
    /// controller of a new cluster stores `min.insync.replicas` for all brokers.
    pub(super) fn register_all(&mut self) {
        let mut image = ClusterImage::default();
        for (broker, rack) in &*self.brokers {
            let rack = rack.clone();
            let epoch = self.next_broker_epoch;
            image.brokers.insert(*broker, BrokerImage { rack, epoch, is_fenced: false, is_shutting_down: false });
            self.next_broker_epoch += 1;
        }
        if self.elr {
            let min_isr = self.configs(None).broker("min.insync.replicas");
            let defaults = ordering::map([(Name::from("min.insync.replicas"), Name::from(min_isr))]);
            image.broker_defaults = Rc::new(defaults);
        }
        self.image = Rc::new(image);
    }

    /// Prepares for the first registration of a new broker, which is not in the metadata until then.
    pub fn expect_broker(&mut self, broker: u32, rack: Option<Name>) {
        self.brokers = self.brokers.iter().cloned().chain([(broker, rack)]).collect();
        self.sessions.insert(broker, Session { is_heartbeating: false, ..Session::default() });
    }

    /// Registered, neither fenced nor shutting down.
    pub(super) fn is_active(&self, broker: u32) -> bool {
        self.image.brokers.get(&broker).is_some_and(|broker| !broker.is_fenced && !broker.is_shutting_down)
    }

    /// Starts the session timeout, measured from `last_heartbeat`. If heartbeats had already stopped, the existing
    /// deadline is kept. Any pending registration is dropped.
    pub fn contact_lost(&mut self, broker: u32, last_heartbeat: Time, outbox: &mut Outbox) {
        let session = self.session(broker);
        session.waiting = None;
        if !session.is_heartbeating {
            return;
        }
        session.is_heartbeating = false;
        session.generation += 1;
        self.arm_session(broker, last_heartbeat, outbox);
    }

    /// Handles resumed heartbeats, and sends the broker the current image.
    pub fn contact_restored(&mut self, broker: u32, outbox: &mut Outbox) {
        let session = self.session(broker);
        session.is_heartbeating = true;
        session.generation += 1;
        let generation = session.generation;
        if self.host.is_none() {
            return;
        }
        if self.image.brokers.get(&broker).is_some_and(|broker| broker.is_fenced) {
            outbox.wake(Target::Controller, outbox.now() + UNFENCE_DELAY, Timer::Unfence { broker, generation });
        }
        let will_publish = !Rc::ptr_eq(&self.image, &self.published);
        self.publish(outbox);
        if !will_publish {
            self.send_image_to(broker, outbox);
        }
    }

    /// Unfences a broker once its heartbeat has been processed.
    pub(super) fn heartbeat_processed(&mut self, broker: u32, generation: u32, outbox: &mut Outbox) {
        let session = self.session(broker);
        if session.generation != generation || !session.is_heartbeating || self.host.is_none() {
            return;
        }
        self.unfence(broker, outbox);
    }

    /// Gives every broker a full session timeout, because a new controller has no heartbeat history.
    pub(super) fn restart_sessions(&mut self, outbox: &mut Outbox) {
        let ids: Vec<u32> = self.sessions.keys().copied().collect();
        for broker in ids {
            let session = self.session(broker);
            session.generation += 1;
            if self.host.is_none() {
                continue;
            }
            if self.session(broker).is_heartbeating {
                self.unfence(broker, outbox);
            } else {
                self.arm_session(broker, outbox.now(), outbox);
            }
        }
    }

    fn arm_session(&mut self, broker: u32, last_heartbeat: Time, outbox: &mut Outbox) {
        if self.host.is_none() || self.image.brokers.get(&broker).is_none_or(|broker| broker.is_fenced) {
            return;
        }
        let generation = self.session(broker).generation;
        let ends = last_heartbeat + self.configs(None).broker_millis("broker.session.timeout.ms");
        outbox.wake(Target::Controller, ends, Timer::Session { broker, generation });
    }

    /// Fences a broker whose session has expired.
    pub(super) fn session_expired(&mut self, broker: u32, generation: u32, outbox: &mut Outbox) {
        let session = self.session(broker);
        if session.generation != generation || session.is_heartbeating {
            return;
        }
        let waiting = session.waiting.take();
        self.fence(broker, outbox);
        if let Some((message, is_clean)) = waiting {
            self.register(&message, broker, is_clean, outbox);
            self.first_heartbeat(broker, outbox);
        }
    }

    /// Handles a broker registration, which is deferred while the broker's previous session is still active.
    ///
    /// A broker is registered as fenced (`RegisterBrokerRecord`), and only a heartbeat unfences it. A process that sends
    /// none after its request therefore stays fenced, and does not try again if it is rejected.
    ///
    /// Simplified: a restarted broker registers as soon as its previous session expires. Kafka rejects it with
    /// DUPLICATE_BROKER_REGISTRATION until then, so it can return up to one retry backoff later.
    pub fn registration(
        &mut self,
        message: &MessageView,
        broker: u32,
        is_clean: bool,
        is_heartbeating: bool,
        outbox: &mut Outbox,
    ) {
        let is_active = self.is_active(broker);
        let session = self.session(broker);
        if is_active && !session.is_heartbeating {
            session.waiting = is_heartbeating.then(|| (Rc::new(message.clone()), is_clean));
        } else {
            self.register(message, broker, is_clean, outbox);
            if is_heartbeating {
                self.first_heartbeat(broker, outbox);
            }
        }
        self.publish(outbox);
    }

    /// Registers a broker as fenced and without a session.
    fn register(&mut self, message: &MessageView, broker: u32, is_clean: bool, outbox: &mut Outbox) {
        let session = self.session(broker);
        session.is_heartbeating = false;
        session.generation += 1;
        session.waiting = None;
        self.fence(broker, outbox);
        let epoch = self.next_broker_epoch;
        self.next_broker_epoch += 1;
        let rack = self.brokers.iter().find(|(id, _)| *id == broker).and_then(|(_, rack)| rack.clone());
        let registered = BrokerImage { rack, epoch, is_fenced: true, is_shutting_down: false };
        Rc::make_mut(&mut self.image).brokers.insert(broker, registered);
        outbox.emit_cause(EventKind::BrokerRegistered { broker });
        if self.elr && !is_clean {
            self.remove_from_partitions(Loss::Unclean(broker), outbox);
        }
        let target = outbox.broker_target(broker);
        let payload = Payload::BrokerRegistrationResponse { broker_epoch: epoch };
        outbox.send(OutgoingMessage::response(message, target, payload, message.is_notable));
    }

    fn first_heartbeat(&mut self, broker: u32, outbox: &mut Outbox) {
        self.session(broker).is_heartbeating = true;
        self.unfence(broker, outbox);
    }

    /// Handles a controlled shutdown: moves the broker's leaderships, removes it from ISRs and fences it.
    ///
    /// Simplified: a broker in controlled shutdown stops once the controller has moved its leaderships. Kafka also
    /// waits until the other brokers have seen that change.
    pub(super) fn controlled_shutdown(&mut self, message: &MessageView, broker: u32, outbox: &mut Outbox) {
        self.set_broker(broker, |image| image.is_shutting_down = true);
        self.remove_from_partitions(Loss::Removed(broker), outbox);
        self.fence(broker, outbox);
        self.publish(outbox);
        let target = outbox.broker_target(broker);
        outbox.send(OutgoingMessage::response(
            message,
            target,
            Payload::ControlledShutdownResponse,
            message.is_notable,
        ));
    }

    fn fence(&mut self, broker: u32, outbox: &mut Outbox) {
        if self.image.brokers.get(&broker).is_none_or(|broker| broker.is_fenced) {
            return;
        }
        self.set_broker(broker, |image| image.is_fenced = true);
        outbox.emit_cause(EventKind::BrokerFenced { broker });
        self.remove_from_partitions(Loss::Removed(broker), outbox);
    }

    /// Unfences a broker and retries elections for leaderless partitions.
    ///
    /// Simplified: a broker with a new, empty disk can be elected as soon as it is unfenced. In Kafka, the broker may
    /// be unfenced before its replicas are assigned to the new disk. The partition then stays offline until a later
    /// election.
    fn unfence(&mut self, broker: u32, outbox: &mut Outbox) {
        if self.image.brokers.get(&broker).is_none_or(|broker| !broker.is_fenced || broker.is_shutting_down) {
            return;
        }
        self.set_broker(broker, |image| image.is_fenced = false);
        outbox.emit_cause(EventKind::BrokerUnfenced { broker });
        let leaderless = Rc::clone(&self.leaderless);
        for partition in &*leaderless {
            self.elect(partition, Election::Online, outbox);
        }
    }

    fn session(&mut self, broker: u32) -> &mut Session {
        self.sessions.get_mut(&broker).expect("every broker has a session")
    }

    fn set_broker(&mut self, broker: u32, set: impl FnOnce(&mut BrokerImage)) {
        let image = Rc::make_mut(&mut self.image);
        set(image.brokers.get_mut(&broker).expect("the broker is registered"));
    }
}
