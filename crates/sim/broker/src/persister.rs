//! Requests to share coordinators, from partition leaders and from group coordinators.
//!
//! Follows `PersisterStateManager` of Kafka 4.3.1. The first request creates `__share_group_state`. Results are
//! returned to the broker, which passes them to the part that made the call.
//! Simplified: requests to the share coordinator are retried until they get a response. Kafka gives up after a few
//! attempts and leaves the retry to the caller.

use std::rc::Rc;

use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::Api;
use protocol::ids::NodeId;
use protocol::internal_partition::coordinator_of;
use protocol::message::{ClusterImage, Payload, ShareStateAsked, ShareStateRequest};
use protocol::record::internal::{ShareKey, ShareState};
use protocol::time::{Duration, Time};
use protocol::topic_names::SHARE_GROUP_STATE;
use replication::context::Context;
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::Timer;

/// `REQUEST_BACKOFF_MS` and `REQUEST_BACKOFF_MAX_MS`.
const BACKOFF: Duration = Duration::from_secs(1);
const BACKOFF_MAX: Duration = Duration::from_secs(30);

/// A broker's calls to share coordinators.
#[derive(Clone, Debug, Default)]
pub(crate) struct Persister {
    /// By number.
    calls: LiteMap<u64, Call>,
    next_call: u64,
    /// When `Timer::Shares` fires. The share partition manager uses the same timer.
    alarm: Option<Time>,
}

/// A call that has no result yet.
#[derive(Clone, Debug)]
struct Call {
    key: ShareKey,
    what: CallFor,
    /// The in-flight request's id, broker and deadline.
    sent: Option<(u64, u32, Time)>,
    not_before: Time,
    tries: u32,
}

/// The purpose of a call.
#[derive(Clone, Debug)]
pub(crate) enum CallFor {
    /// The leader opens the share partition.
    Open { leader_epoch: u32 },
    /// The leader writes.
    Write { id: u64, state: Rc<ShareState> },
    /// The group coordinator may assign the partition once it is initialized.
    Initialize { state_epoch: i32 },
    /// The group coordinator sets the start offset for an Admin client.
    Alter { request: u64, state_epoch: i32, start_offset: u64 },
    /// The group coordinator deletes the state, for an Admin client or with the group.
    Delete { request: Option<u64> },
}

impl Call {
    /// When it times out or is retried.
    fn due(&self) -> Time {
        self.sent.map_or(self.not_before, |(.., deadline)| deadline)
    }

    /// Whether the share partition's leader made this call.
    fn is_of_leader(&self, key: &ShareKey) -> bool {
        self.key == *key && matches!(self.what, CallFor::Open { .. } | CallFor::Write { .. })
    }

    fn operation(&self) -> (Api, ShareStateAsked) {
        match &self.what {
            CallFor::Open { leader_epoch } => {
                (Api::ReadShareGroupState, ShareStateAsked::Read { leader_epoch: *leader_epoch })
            }
            CallFor::Write { state, .. } => (Api::WriteShareGroupState, ShareStateAsked::Write(Rc::clone(state))),
            CallFor::Initialize { state_epoch } => {
                let operation = ShareStateAsked::Initialize { state_epoch: *state_epoch, start_offset: None };
                (Api::InitializeShareGroupState, operation)
            }
            CallFor::Alter { state_epoch, start_offset, .. } => {
                let (state_epoch, start_offset) = (*state_epoch, Some(*start_offset));
                (Api::InitializeShareGroupState, ShareStateAsked::Initialize { state_epoch, start_offset })
            }
            CallFor::Delete { .. } => (Api::DeleteShareGroupState, ShareStateAsked::Delete),
        }
    }
}

impl Persister {
    /// The process ends. Calls keep counting, so that no number is used twice.
    pub fn stop(&mut self) {
        *self = Persister { next_call: self.next_call, ..Persister::default() };
    }

    /// Rough size in bytes of what a checkpoint copies.
    pub fn own_bytes(&self) -> u64 {
        self.calls.len() as u64 * 192
    }

    /// Clears the timer if it is due. Returns false for a timer that an earlier one has replaced.
    pub fn take_alarm(&mut self, now: Time) -> bool {
        self.alarm.take_if(|set| *set <= now).is_some()
    }

    /// The numbers of a leader's calls for a share partition.
    pub fn leader_calls(&self, key: &ShareKey) -> Vec<u64> {
        self.calls.iter().filter(|(_, call)| call.is_of_leader(key)).map(|(number, _)| *number).collect()
    }

    /// Gives up a call and returns its purpose.
    pub fn cancel(&mut self, number: u64) -> Option<CallFor> {
        self.calls.remove(&number).map(|call| call.what)
    }

    fn send_share_call(&mut self, number: u64, cx: &Context, outbox: &mut Outbox) {
        let Some(call) = self.calls.get(&number) else { return };
        let is_alive = |id: &u32| cx.image.brokers.get(id).is_some_and(|broker| !broker.is_fenced);
        let found = coordinator_of(&cx.image, SHARE_GROUP_STATE, &coordinator_key(&cx.image, &call.key));
        let Some((_, leader)) = found else {
            cx.create_internal(SHARE_GROUP_STATE, outbox);
            return self.try_share_call_later(number, outbox);
        };
        let Some(broker) = leader.filter(is_alive) else { return self.try_share_call_later(number, outbox) };
        let (api, operation) = call.operation();
        let request = ShareStateRequest { key: call.key.clone(), asked: operation, sender: cx.target() };
        let (to, target) = (NodeId::Broker { id: broker }, outbox.broker_target(broker));
        let outgoing = OutgoingMessage::request(api, cx.node(), to, target, Payload::ShareState(request), true);
        let id = outbox.send(outgoing);
        let deadline = outbox.now() + cx.config.request_timeout;
        if let Some(call) = self.calls.get_mut(&number) {
            call.sent = Some((id, broker, deadline));
        }
    }

    fn try_share_call_later(&mut self, number: u64, outbox: &mut Outbox) {
        let Some(call) = self.calls.get_mut(&number) else { return };
        let pause = Duration((BACKOFF.0 << call.tries.min(5)).min(BACKOFF_MAX.0));
        call.sent = None;
        call.tries += 1;
        call.not_before = outbox.now() + pause;
    }

    /// Handles a share coordinator's response. Returns the call that it completes, unless that will be retried.
    pub fn handle_response(
        &mut self,
        request: u64,
        result: &Result<Option<Rc<ShareState>>, KafkaError>,
        outbox: &mut Outbox,
    ) -> Option<(ShareKey, CallFor)> {
        let is_ours = |call: &Call| call.sent.is_some_and(|(sent, ..)| sent == request);
        let (&number, _) = self.calls.iter().find(|(_, call)| is_ours(call))?;
        let is_moved = |error: &KafkaError| {
            let names = ["NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS"];
            names.contains(&error.error.as_str())
        };
        if result.as_ref().is_err_and(is_moved) {
            self.try_share_call_later(number, outbox);
            return None;
        }
        self.calls.remove(&number).map(|call| (call.key, call.what))
    }

    /// Retries the calls in flight to a broker that has disconnected.
    pub fn connection_lost(&mut self, broker: u32, outbox: &mut Outbox) {
        let is_lost = |call: &Call| call.sent.is_some_and(|(_, sent, _)| sent == broker);
        let lost: Vec<u64> = self.calls.iter().filter(|(_, call)| is_lost(call)).map(|(number, _)| *number).collect();
        for number in lost {
            self.try_share_call_later(number, outbox);
        }
    }

    /// Whether a broker owes a response.
    pub fn waits_for(&self, broker: u32) -> bool {
        self.calls.values().any(|call| call.sent.is_some_and(|(_, sent, _)| sent == broker))
    }

    /// Sends the retries that are due, and backs off calls that have timed out.
    pub fn expire_share_calls(&mut self, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        let due: Vec<u64> =
            self.calls.iter().filter(|(_, call)| call.due() <= now).map(|(number, _)| *number).collect();
        for number in due {
            let is_late = self.calls.get(&number).is_some_and(|call| call.sent.is_some());
            if is_late {
                self.try_share_call_later(number, outbox);
            } else {
                self.send_share_call(number, cx, outbox);
            }
        }
    }

    /// Starts a call. The caller has to set the timer.
    pub fn start_call(&mut self, key: ShareKey, what: CallFor, cx: &Context, outbox: &mut Outbox) {
        let number = self.next_call;
        self.next_call += 1;
        self.calls.insert(number, Call { key, what, sent: None, not_before: outbox.now(), tries: 0 });
        self.send_share_call(number, cx, outbox);
    }

    /// Starts a call and sets the timer.
    pub fn call_share_coordinator(&mut self, key: ShareKey, what: CallFor, cx: &Context, outbox: &mut Outbox) {
        self.start_call(key, what, cx, outbox);
        self.arm_timer(None, cx, outbox);
    }

    /// Sets the timer for the first call that is due, or for `other` if that is earlier.
    pub fn arm_timer(&mut self, other: Option<Time>, cx: &Context, outbox: &mut Outbox) {
        let Some(due) = self.calls.values().map(Call::due).chain(other).min() else { return };
        if self.alarm.is_none_or(|set| due < set) {
            self.alarm = Some(due);
            outbox.wake(cx.target(), due, Timer::Shares);
        }
    }
}

/// `SharePartitionKey.asCoordinatorKey`: group, topic id and partition.
pub(crate) fn coordinator_key(image: &ClusterImage, key: &ShareKey) -> String {
    let topic = &key.partition.topic;
    let id = image.topics.get(topic).map_or("", |topic| &*topic.topic_id);
    format!("{}:{id}:{}", key.group, key.partition.partition)
}
