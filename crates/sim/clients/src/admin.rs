//! The Admin client behind commands and command-line tools.
//!
//! Follows `KafkaAdminClient` of Kafka 4.3.1: a call is retried until `default.api.timeout.ms` has passed.
//! Simplified: the Admin client always knows the active controller, and its requests wait until there is one. Kafka's
//! client discovers the controller through a broker and retries after `request.timeout.ms`.

mod groups;
mod raw;
mod raw_leader;
#[cfg(test)]
mod tests;

use litemap::LiteMap;
use protocol::command::{PartitionOutcome, RawRequest};
use protocol::error::KafkaError;
use protocol::event::Api;
use protocol::ids::{NodeId, Target, TopicPartition};
use protocol::message::{AdminRequest, ClusterImage, Payload};
use protocol::time::{Duration, Time};
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::Timer;
use runtime::rng::Stream;

use super::backoff::Backoff;
use super::connections::Connections;
use crate::Bootstrap;

pub use raw_leader::check_request;

pub use groups::GroupAct;

/// `default.api.timeout.ms`: how long a call is tried.
const API_TIMEOUT: Duration = Duration::from_secs(60);
/// `request.timeout.ms`: how long one request may take.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

/// A call that has neither completed nor timed out.
#[derive(Clone, Debug)]
struct Call {
    request: CallKind,
    deadline: Time,
    /// The request in flight: its id, destination and deadline.
    sent: Option<(u64, Sent, Time)>,
    /// The end of the retry backoff.
    not_before: Time,
    tries: u32,
}

/// A call's type and arguments.
#[derive(Clone, Debug)]
enum CallKind {
    /// A call of the Admin client.
    Admin(AdminRequest),
    /// A single protocol request.
    Raw(RawRequest),
    /// A call for a group's coordinator.
    Group(GroupAct),
}

/// Where a request went.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Sent {
    /// To the active controller.
    Controller,
    /// To a broker, for metadata.
    Metadata(u32),
    /// To the leader of a partition.
    Leader(u32),
    /// To a broker, for FindCoordinator.
    Finding(u32),
    /// To a coordinator, or to any broker that can handle the request.
    Coordinator(u32),
}

impl Sent {
    /// The broker, if it went to one.
    fn broker(self) -> Option<u32> {
        match self {
            Sent::Controller => None,
            Sent::Metadata(id) | Sent::Leader(id) | Sent::Finding(id) | Sent::Coordinator(id) => Some(id),
        }
    }
}

#[derive(Clone, Debug)]
pub struct Admin {
    /// The pending calls, by command.
    calls: LiteMap<u64, Call>,
    connections: Connections,
    backoff: Backoff,
    jitter: Stream,
}

impl Admin {
    pub fn new(bootstrap: &Bootstrap) -> Admin {
        let (first, longest) = (Duration::from_millis(50), Duration::from_secs(1));
        let reconnect = Backoff::new(first, longest);
        Admin {
            calls: LiteMap::new(),
            connections: Connections::new(bootstrap, reconnect, Stream::new(0, "reconnect", "admin")),
            backoff: Backoff::new(Duration::from_millis(100), longest),
            jitter: Stream::new(0, "backoff", "admin"),
        }
    }

    /// Makes a call for a command.
    pub fn request(&mut self, request: AdminRequest, command: u64, outbox: &mut Outbox) {
        self.call(CallKind::Admin(request), command, outbox);
    }

    fn call(&mut self, request: CallKind, command: u64, outbox: &mut Outbox) {
        let (deadline, not_before) = (outbox.now() + API_TIMEOUT, outbox.now());
        self.calls.insert(command, Call { request, deadline, sent: None, not_before, tries: 0 });
        self.run(outbox);
    }

    pub fn wake(&mut self, outbox: &mut Outbox) {
        self.run(outbox);
    }

    /// Fails the calls that have timed out, and sends the requests that are due.
    fn run(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        let late: Vec<u64> =
            self.calls.iter().filter(|(_, call)| call.deadline <= now).map(|(command, _)| *command).collect();
        for command in late {
            let call = self.calls.remove(&command).expect("it was just listed");
            let text = format!("Timed out waiting for a node assignment. Call: {}", call_name(&call.request));
            outbox.finish(command, Err(KafkaError::new("", "TimeoutException", text)));
        }
        let commands: Vec<u64> = self.calls.keys().copied().collect();
        for command in commands {
            self.advance(command, outbox);
        }
    }

    /// Sends a call's next request, if none is in flight.
    fn advance(&mut self, command: u64, outbox: &mut Outbox) {
        let now = outbox.now();
        let call = self.calls.get_mut(&command).expect("the caller has it");
        if let Some((_, sent, _)) = call.sent.take_if(|(_, _, lost)| *lost <= now)
            && let Some(broker) = sent.broker()
        {
            self.connections.broke(broker, now);
        }
        if call.sent.is_some() || call.not_before > now {
            return;
        }
        match &call.request {
            CallKind::Admin(AdminRequest::DeleteRecords { .. }) => {
                let payload = Payload::Metadata { creates: Vec::new(), sender: Target::Admin };
                self.send_to_any(command, Sent::Metadata, Api::Metadata, payload, outbox);
            }
            CallKind::Admin(request) => {
                let (api, payload) = (api(request), Payload::Admin(request.clone()));
                self.send(command, Sent::Controller, api, payload, outbox);
            }
            CallKind::Raw(_) => self.advance_raw(command, outbox),
            CallKind::Group(_) => self.advance_group(command, outbox),
        }
    }

    /// Sends a request to any reachable broker. If there is none, the call waits.
    fn send_to_any(&mut self, command: u64, sent: fn(u32) -> Sent, api: Api, payload: Payload, outbox: &mut Outbox) {
        match self.connections.choose(outbox.now()) {
            Some(broker) => self.send(command, sent(broker), api, payload, outbox),
            None => {
                let call = self.calls.get_mut(&command).expect("the caller has it");
                call.not_before = self.connections.next_attempt(outbox.now()).unwrap_or(call.deadline);
                outbox.wake(Target::Admin, call.not_before.min(call.deadline), Timer::Wake);
            }
        }
    }

    fn send(&mut self, command: u64, sent: Sent, api: Api, payload: Payload, outbox: &mut Outbox) {
        let (to, target) = match sent.broker() {
            None => (NodeId::Controller, Target::Controller),
            Some(broker) => {
                self.connections.sent(broker);
                (NodeId::Broker { id: broker }, outbox.broker_target(broker))
            }
        };
        let id = outbox.send(OutgoingMessage::request(api, NodeId::Admin, to, target, payload, true));
        let call = self.calls.get_mut(&command).expect("the caller has it");
        let lost = if sent == Sent::Controller { call.deadline } else { outbox.now() + REQUEST_TIMEOUT };
        call.sent = Some((id, sent, lost));
        call.tries += 1;
        outbox.wake(Target::Admin, lost.min(call.deadline), Timer::Wake);
    }

    pub fn answer(
        &mut self,
        request: u64,
        result: &Result<(), KafkaError>,
        partitions: &[PartitionOutcome],
        outbox: &mut Outbox,
    ) {
        let Some((command, sent)) = self.take(request) else { return };
        self.responded(sent);
        let refused = partitions.iter().filter_map(|partition| partition.error.clone()).collect::<Vec<_>>();
        let by_leader = refused.iter().filter(|_| matches!(sent, Sent::Leader(_)));
        if by_leader.chain(result.as_ref().err()).any(is_retriable) {
            self.try_later(command, outbox);
            return;
        }
        self.calls.remove(&command);
        // A request whose every partition was rejected has failed, with the first error.
        let is_failed = !partitions.is_empty() && refused.len() == partitions.len();
        let result = match (result, refused.first()) {
            (Ok(()), Some(error)) if is_failed => Err(error.clone()),
            (result, _) => result.clone().map(|()| None),
        };
        outbox.finish_partitions(command, result, partitions.to_vec());
    }

    /// Adds a bootstrap server. Each Admin command stands for a newly started tool, which knows every broker.
    pub fn add_broker(&mut self, id: u32) {
        crate::bootstrap::add_broker(&mut self.connections.brokers, id);
    }

    /// Sends the call's request to the leader that the metadata names.
    pub fn metadata_response(&mut self, request: u64, image: &ClusterImage, outbox: &mut Outbox) {
        let Some((command, sent)) = self.take(request) else { return };
        self.responded(sent);
        let call = &self.calls[&command];
        let partition = match &call.request {
            CallKind::Admin(AdminRequest::DeleteRecords { partition, .. }) => partition.clone(),
            CallKind::Admin(_) | CallKind::Group(_) => return,
            CallKind::Raw(request) => match raw_leader::leader_wanted(request) {
                Some(partition) => partition,
                None => return,
            },
        };
        match leader(image, &partition).filter(|leader| self.connections.may_send(*leader, outbox.now())) {
            Some(leader) => match &call.request {
                CallKind::Admin(request) => {
                    let (api, payload) = (api(request), Payload::Admin(request.clone()));
                    self.send(command, Sent::Leader(leader), api, payload, outbox);
                }
                CallKind::Raw(_) | CallKind::Group(_) => self.send_to_leader(command, leader, outbox),
            },
            // `PartitionLeaderStrategy` waits for topics and leaders to appear.
            None => self.try_later(command, outbox),
        }
    }

    fn responded(&mut self, sent: Sent) {
        if let Some(broker) = sent.broker() {
            self.connections.responded(broker);
        }
    }

    /// Completes a request, and returns its command and destination.
    fn take(&mut self, request: u64) -> Option<(u64, Sent)> {
        let belongs = |call: &Call| call.sent.is_some_and(|(id, ..)| id == request);
        let (command, call) = self.calls.iter_mut().find(|(_, call)| belongs(call))?;
        let (_, sent, _) = call.sent.take()?;
        Some((*command, sent))
    }

    fn try_later(&mut self, command: u64, outbox: &mut Outbox) {
        let Some(call) = self.calls.get_mut(&command) else { return };
        call.sent = None;
        call.not_before = outbox.now() + self.backoff.pause(call.tries.saturating_sub(1), &mut self.jitter);
        outbox.wake(Target::Admin, call.not_before.min(call.deadline), Timer::Wake);
    }

    /// Whether a request to the broker is in flight.
    pub fn waits_for(&self, broker: u32) -> bool {
        self.calls.values().any(|call| call.sent.is_some_and(|(_, sent, _)| sent.broker() == Some(broker)))
    }

    /// Handles a closed connection or a failed connection attempt.
    pub fn broker_disconnected(&mut self, broker: u32, outbox: &mut Outbox) {
        if !self.connections.is_open(broker) {
            return;
        }
        self.connections.broke(broker, outbox.now());
        let is_lost = |sent: Sent| sent.broker() == Some(broker);
        let lost = self.calls.iter().filter(|(_, call)| call.sent.is_some_and(|(_, sent, _)| is_lost(sent)));
        let lost: Vec<u64> = lost.map(|(command, _)| *command).collect();
        for command in lost {
            self.try_later(command, outbox);
        }
    }
}

/// Whether the error means that the request should go to another node.
fn is_retriable(error: &KafkaError) -> bool {
    let names = ["NOT_CONTROLLER", "NOT_LEADER_OR_FOLLOWER", "LEADER_NOT_AVAILABLE", "UNKNOWN_LEADER_EPOCH"];
    names.contains(&error.error.as_str())
}

fn leader(image: &ClusterImage, partition: &TopicPartition) -> Option<u32> {
    image.topics.get(&partition.topic)?.partitions.get(partition.partition as usize)?.leader
}

fn api(request: &AdminRequest) -> Api {
    match request {
        AdminRequest::CreateTopic(_) => Api::CreateTopics,
        AdminRequest::CreatePartitions { .. } => Api::CreatePartitions,
        AdminRequest::DeleteTopic { .. } => Api::DeleteTopics,
        AdminRequest::AlterConfigs { .. } => Api::IncrementalAlterConfigs,
        AdminRequest::DeleteRecords { .. } => Api::DeleteRecords,
        AdminRequest::AlterReassignments { .. } => Api::AlterPartitionReassignments,
        AdminRequest::ElectLeaders { .. } => Api::ElectLeaders,
    }
}

/// `Call.callName`, as it appears in timeout messages.
fn call_name(request: &CallKind) -> &'static str {
    let request = match request {
        CallKind::Admin(request) => request,
        CallKind::Raw(request) => return raw::call_name(request),
        CallKind::Group(_) => return "findCoordinator(api=FIND_COORDINATOR)",
    };
    match request {
        AdminRequest::CreateTopic(_) => "createTopics",
        AdminRequest::CreatePartitions { .. } => "createPartitions",
        AdminRequest::DeleteTopic { .. } => "deleteTopics",
        AdminRequest::AlterConfigs { .. } => "incrementalAlterConfigs",
        AdminRequest::DeleteRecords { .. } => "deleteRecords",
        AdminRequest::AlterReassignments { .. } => "alterPartitionReassignments",
        AdminRequest::ElectLeaders { .. } => "electLeaders",
    }
}
