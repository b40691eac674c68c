//! Tracks consumers that cannot join their groups. Some libraries keep retrying, so a snapshot of the simulation may
//! not show the error.

use std::rc::Rc;

use engine::event::{MessageView, Name};
use engine::group::{Callback, ClientMemberState, GroupEvent};
use engine::transaction::TransactionEvent;
use engine::{Command, EventKind, KafkaError, NodeId};

use crate::collections::list_bytes;

/// librdkafka's code for any error that permanently stops a consumer from joining. The message contains the cause.
const FATAL: &str = "_FATAL";
/// The error for a static member whose `group.instance.id` another consumer has taken.
const FENCED: &str = "FENCED_INSTANCE_ID";
/// The exception that the Java client throws if the brokers do not support its group protocol.
const UNSUPPORTED: &str = "UnsupportedVersionException";

/// The errors with which a coordinator refuses a member.
const JOIN_ERRORS: [&str; 7] = [
    "GROUP_ID_NOT_FOUND",
    "GROUP_MAX_SIZE_REACHED",
    "INCONSISTENT_GROUP_PROTOCOL",
    "INVALID_SESSION_TIMEOUT",
    "UNRELEASED_INSTANCE_ID",
    "UNSUPPORTED_ASSIGNOR",
    "UNSUPPORTED_VERSION",
];

/// A consumer or share consumer that cannot join its group, and the error that its application got.
#[derive(Clone, Debug, PartialEq)]
pub struct Refusal {
    pub consumer: Name,
    pub error: KafkaError,
    /// The coordinator's error code, if the library reported only that the error is fatal.
    pub code: Option<Name>,
}

impl Refusal {
    /// Returns the failure to join a group that an event reports, if any.
    pub fn of(event: &EventKind) -> Option<Refusal> {
        let EventKind::Group(GroupEvent::PollFailed { consumer, error, .. }) = event else { return None };
        let is_refusal = |error: &&KafkaError| {
            JOIN_ERRORS.contains(&error.error.as_str()) || error.error == FATAL || error.exception == UNSUPPORTED
        };
        let error = std::iter::successors(Some(&**error), |error| error.cause.as_deref()).find(is_refusal)?;
        Some(Refusal { consumer: Rc::clone(consumer), error: error.clone(), code: None })
    }

    /// The coordinator's error code, or the client's own name for the error.
    pub fn error_name(&self) -> &str {
        match &self.code {
            Some(code) => code,
            None if self.error.exception == UNSUPPORTED => UNSUPPORTED,
            None => self.error.error.trim_start_matches('_'),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Refusals {
    /// The consumers that cannot join now, in the order in which they were refused.
    pub current: Rc<Vec<Refusal>>,
    /// The latest error with which a coordinator has refused or fenced each consumer.
    codes: Rc<Vec<(Name, Name)>>,
}

impl Refusals {
    /// Remembers the error of a response, which librdkafka reports only as `_FATAL` and only at the next poll.
    pub fn note_response(&mut self, response: &MessageView) {
        let (NodeId::Consumer { name }, Some(error)) = (&response.to, &response.error) else { return };
        if JOIN_ERRORS.contains(&error.error.as_str()) || error.error == FENCED {
            let codes = Rc::make_mut(&mut self.codes);
            codes.retain(|(consumer, _)| consumer != name);
            codes.push((Rc::clone(name), error.error.as_str().into()));
        }
    }

    /// Adds a consumer that was refused in this event, or removes one that is no longer refused.
    pub fn update(&mut self, event: &EventKind) {
        let position = |name: &str| self.current.iter().position(|known| &*known.consumer == name);
        if let Some(mut refusal) = Refusal::of(event).filter(|refusal| position(&refusal.consumer).is_none()) {
            if refusal.error.error == FATAL {
                let code = self.codes.iter().find(|(consumer, _)| *consumer == refusal.consumer);
                refusal.code = code.map(|(_, code)| Rc::clone(code));
            }
            Rc::make_mut(&mut self.current).push(refusal);
        } else if let Some(index) = no_longer_refused(event).and_then(position) {
            Rc::make_mut(&mut self.current).remove(index);
        }
    }

    pub fn bytes_beyond(&self, earlier: &Refusals) -> u64 {
        list_bytes(&self.current, &earlier.current) + list_bytes(&self.codes, &earlier.codes)
    }
}

/// Returns the consumer that joined, restarted or stopped in this event. A consumer that closes because it could not
/// join still counts as refused.
fn no_longer_refused(event: &EventKind) -> Option<&str> {
    match event {
        EventKind::Group(
            GroupEvent::ClientMemberStateChanged { consumer, state: ClientMemberState::Stable, .. }
            | GroupEvent::CallbackStarted { consumer, callback: Callback::Assigned, .. },
        ) => Some(consumer),
        EventKind::Transaction(TransactionEvent::ClientCrashed { client: NodeId::Consumer { name } }) => Some(name),
        EventKind::CommandApplied { command, .. } => match &**command {
            Command::Consumer(spec) => Some(&spec.name),
            Command::ShareConsumer(spec) => Some(&spec.name),
            Command::CloseConsumer { consumer, .. } => Some(consumer),
            _ => None,
        },
        _ => None,
    }
}
