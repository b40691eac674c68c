//! The coordinator of a client's group, as far as the client knows: who it is, who was asked, and when to ask again.
//!
//! How long a pause is, and what is lost together with a coordinator, is decided by the client.

use protocol::error::KafkaError;
use protocol::time::Time;

use crate::backoff::Backoff;

/// Who coordinates.
#[derive(Clone, Debug, Default)]
pub(crate) struct Coordinator {
    pub broker: Option<u32>,
    /// How often it was looked for in vain, as the client counts.
    pub failures: u32,
    /// A question on its way: its id, the broker that was asked, and when it is given up.
    asked: Option<(u64, u32, Time)>,
    /// When it was found.
    found: Time,
    not_before: Time,
}

impl Coordinator {
    /// When it has to be looked at.
    pub fn due(&self) -> Option<Time> {
        match (self.broker, self.asked) {
            (None, Some((.., deadline))) => Some(deadline),
            (None, None) => Some(self.not_before),
            _ => None,
        }
    }

    /// The broker that owes an answer for too long.
    pub fn late(&self, now: Time) -> Option<u32> {
        self.asked.filter(|(.., deadline)| *deadline <= now).map(|(_, broker, _)| broker)
    }

    /// Whether somebody may be asked now.
    pub fn may_ask(&self, now: Time) -> bool {
        self.asked.is_none() && self.not_before <= now
    }

    /// A broker was asked.
    pub fn asked(&mut self, request: u64, broker: u32, deadline: Time) {
        self.asked = Some((request, broker, deadline));
    }

    /// The broker whose answer this is, if it is one that is waited for.
    pub fn answered(&mut self, request: u64) -> Option<u32> {
        self.asked.take_if(|asked| asked.0 == request).map(|(_, broker, _)| broker)
    }

    /// It is known.
    pub fn found(&mut self, broker: u32, now: Time) {
        (self.broker, self.found) = (Some(broker), now);
    }

    /// Nobody could say who it is, or it cannot be reached.
    pub fn failed(&mut self, not_before: Time) {
        self.failures += 1;
        self.not_before = not_before;
    }

    /// It is another one, or cannot be reached. One that was found only just now is not looked for before the pause is
    /// over: the brokers would name it again.
    pub fn forget(&mut self, backoff: Backoff) -> Option<u32> {
        let broker = self.broker.take()?;
        self.not_before = self.not_before.max(self.found + backoff.first());
        Some(broker)
    }

    /// The connection to a broker broke.
    pub fn disconnected(&mut self, broker: u32, backoff: Backoff) {
        self.asked.take_if(|asked| asked.1 == broker);
        if self.broker == Some(broker) {
            self.forget(backoff);
        }
    }
}

/// Whether looking for the coordinator again is of no use.
pub(super) fn is_fatal(error: &KafkaError) -> bool {
    matches!(error.error.as_str(), "GROUP_AUTHORIZATION_FAILED" | "INVALID_GROUP_ID")
}
