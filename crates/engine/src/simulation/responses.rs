//! An injected fault: a producer's connection breaks just as its next Produce response arrives.

use std::rc::Rc;

use protocol::event::{Event, EventKind, MessageView};
use protocol::ids::{NodeId, Target};
use runtime::queue::Timer;

use super::Simulation;

impl Simulation {
    /// Drops a Produce response if the fault is pending for its producer. Returns whether it did.
    pub(super) fn drops_response(&mut self, target: Target, message: &Rc<MessageView>, trace: &mut Vec<Event>) -> bool {
        let (Target::Producer(number), NodeId::Broker { id }) = (target, &message.from) else { return false };
        if !self.losing_response.contains(&number) {
            return false;
        }
        self.losing_response.retain(|other| *other != number);
        if let Some(broker) = self.brokers.iter_mut().find(|broker| broker.id() == *id) {
            broker.break_connection_at(number, message);
        }
        let mut outbox = self.runtime.open(self.moment, trace);
        outbox.emit_cause(EventKind::MessageLost { message: Rc::clone(message) });
        outbox.keep_cause();
        self.wake(target, Timer::Disconnected { broker: *id }, trace);
        true
    }
}
