//! Heartbeats of the consumer protocol: their timing, contents and responses.
//!
//! Follows `AbstractHeartbeatRequestManager` and `ConsumerHeartbeatRequestManager` of Kafka 4.3.1. The coordinator sets
//! the interval.

use ordering::Order;
use protocol::error::KafkaError;
use protocol::group::ClientMemberState;
use protocol::ids::{Name, Target};
use protocol::message::group::{ConsumerGroupHeartbeat, MemberHeartbeat};
use protocol::time::{Duration, Time};
use runtime::rng::Stream;

use super::{Assignment, Knows, Member, Purpose, Step, Subscription};
use crate::backoff::Backoff;

const NOT_SUPPORTED: &str = "The cluster does not support the new CONSUMER group protocol. Set group.protocol=classic \
    on the consumer configs to revert to the CLASSIC protocol until the cluster is upgraded.";

/// Times of heartbeats and polls.
#[derive(Clone, Debug)]
pub(super) struct Timing {
    /// Set by the coordinator; zero before its first response.
    interval: Duration,
    /// When the next periodic heartbeat is due.
    due: Time,
    /// The id of the heartbeat in flight.
    in_flight: Option<u64>,
    /// A heartbeat was made, and is about to be sent.
    is_made: bool,
    failures: u32,
    not_before: Time,
    /// When a request failed, unless one has succeeded since.
    failed_at: Option<Time>,
    backoff: Backoff,
    jitter: Stream,
    /// When `max.poll.interval.ms` expires; `None` while the application is in `poll`.
    poll_deadline: Option<Time>,
    /// It has left, or is about to, because the application did not poll.
    pub has_left_late: bool,
}

impl Timing {
    pub fn new(backoff: Backoff, jitter: Stream) -> Timing {
        Timing {
            interval: Duration::ZERO,
            due: Time::ZERO,
            in_flight: None,
            is_made: false,
            failures: 0,
            not_before: Time::ZERO,
            failed_at: None,
            backoff,
            jitter,
            poll_deadline: None,
            has_left_late: false,
        }
    }

    /// Stops the poll timer and returns whether it had expired.
    pub fn polled(&mut self, now: Time) -> bool {
        self.poll_deadline.take().is_some_and(|deadline| deadline <= now)
    }

    pub fn poll_ended(&mut self, now: Time, interval: Duration) {
        self.poll_deadline.get_or_insert(now + interval);
    }

    fn is_poll_late(&self, now: Time) -> bool {
        self.poll_deadline.is_some_and(|deadline| deadline <= now)
    }

    fn waits(&self) -> bool {
        self.in_flight.is_some() || self.is_made
    }

    fn is_due(&self, now: Time) -> bool {
        self.due <= now && self.not_before <= now && !self.waits()
    }

    /// `RequestState.reset`.
    fn reset(&mut self) {
        (self.in_flight, self.is_made, self.failures, self.not_before) = (None, false, 0, Time::ZERO);
        self.failed_at = None;
    }

    fn failed(&mut self, now: Time) {
        (self.in_flight, self.is_made) = (None, false);
        self.failed_at = Some(now);
        self.due = now;
        self.not_before = now + self.backoff.pause(self.failures, &mut self.jitter);
        self.failures += 1;
    }

    fn succeeded(&mut self, now: Time, interval: Duration) {
        self.reset();
        if self.interval != interval {
            self.interval = interval;
            self.due = now + interval;
        }
    }
}

/// The fields last sent to the coordinator.
#[derive(Clone, Debug, Default)]
pub(super) struct Sent {
    poll_interval: Option<Duration>,
    topics: Option<Vec<Name>>,
    pattern: Option<Name>,
    assignor: Option<Name>,
    current: Option<Assignment>,
}

impl Member {
    /// One iteration of the background thread: continues reconciling, and creates a heartbeat if one is due.
    pub fn background(&mut self, now: Time, has_coordinator: bool, knows: Knows<'_>) {
        use ClientMemberState::{Acknowledging, Joining, Leaving, PrepareLeaving, Unsubscribed};
        self.reconcile(false, knows);
        if !has_coordinator || self.is_silent() {
            if self.state == Leaving {
                self.enter(Unsubscribed);
                self.end_leave();
            }
            return;
        }
        let is_leaving = matches!(self.state, PrepareLeaving | Leaving);
        if self.timing.is_poll_late(now) && !is_leaving {
            self.send_leave(true);
            self.make_heartbeat(now);
            // The response is ignored.
            self.timing.reset();
            self.sent = Sent::default();
            return;
        }
        // Kafka's client does not pause here either, but its requests take time.
        let may_send_early = !self.timing.waits() && self.timing.failed_at != Some(now);
        let is_urgent = matches!(self.state, Acknowledging | Joining) && may_send_early;
        if self.state == Leaving || is_urgent || self.timing.is_due(now) {
            self.make_heartbeat(now);
        }
    }

    /// Sends a heartbeat whose response is ignored. The next one includes every field.
    pub(super) fn send_unawaited_heartbeat(&mut self) {
        let heartbeat = self.heartbeat();
        self.steps.push(Step::Heartbeat(Box::new(heartbeat)));
        self.timing.reset();
        self.sent = Sent::default();
    }

    fn is_silent(&self) -> bool {
        self.is_outside() || self.dropping_out.is_some()
    }

    /// When [`Member::background`] must run next.
    pub fn next_due(&self, now: Time) -> Option<Time> {
        if self.is_silent() || self.timing.waits() {
            return None;
        }
        let due = self.timing.due.max(self.timing.not_before);
        (due > now).then_some(due)
    }

    /// When its next heartbeat is due.
    pub fn heartbeat_due(&self) -> Option<Time> {
        (!self.is_silent()).then_some(self.timing.due)
    }

    fn make_heartbeat(&mut self, now: Time) {
        let heartbeat = self.heartbeat();
        self.steps.push(Step::Heartbeat(Box::new(heartbeat)));
        self.timing.is_made = true;
        self.timing.due = now + self.timing.interval;
        match self.state {
            ClientMemberState::Acknowledging if self.current == self.target => self.enter(ClientMemberState::Stable),
            ClientMemberState::Acknowledging => self.enter(ClientMemberState::Reconciling),
            ClientMemberState::Leaving if self.timing.has_left_late => {
                self.enter(ClientMemberState::Stale);
                self.lose(Purpose::LostByDelay);
            }
            ClientMemberState::Leaving => self.enter(ClientMemberState::Unsubscribed),
            _ => {}
        }
    }

    /// Includes every field when joining, and only changed fields afterwards.
    fn heartbeat(&mut self) -> ConsumerGroupHeartbeat {
        let is_joining = self.state == ClientMemberState::Joining;
        let Subscription { topics, pattern } = &self.subscription;
        let mut sorted = topics.clone();
        sorted.order();
        let sent = &mut self.sent;
        let interval = is_joining || sent.poll_interval != Some(self.settings.poll_interval);
        let sends_topics = is_joining || sent.topics.as_ref() != Some(&sorted);
        let sends_pattern = (is_joining && pattern.is_some()) || sent.pattern != *pattern;
        let sends_assignor = is_joining || sent.assignor != self.settings.assignor;
        let sends_current = is_joining || sent.current.as_ref() != Some(&self.current);
        *sent = Sent {
            poll_interval: Some(self.settings.poll_interval),
            topics: Some(sorted),
            pattern: pattern.clone(),
            assignor: self.settings.assignor.clone(),
            current: Some(self.current.clone()),
        };
        ConsumerGroupHeartbeat {
            group: Name::clone(&self.settings.group),
            member: Name::clone(&self.settings.id),
            epoch: self.epoch,
            instance: self.settings.instance.clone(),
            client_id: Name::clone(&self.settings.client_id),
            rack: self.settings.rack.clone().filter(|_| is_joining),
            rebalance_timeout: interval.then_some(self.settings.poll_interval),
            topics: sends_topics.then(|| topics.clone()),
            pattern: sends_pattern.then(|| pattern.clone().unwrap_or_else(|| Name::from(""))),
            assignor: self.settings.assignor.clone().filter(|_| sends_assignor),
            owned: sends_current.then(|| self.current.partitions.iter().cloned().collect()),
            sender: Target::Admin,
        }
    }

    /// Marks the heartbeat as in flight. Returns whether the member awaits its response.
    pub fn heartbeat_sent(&mut self, request: u64) -> bool {
        let is_waited_for = std::mem::take(&mut self.timing.is_made);
        if is_waited_for {
            self.timing.in_flight = Some(request);
        }
        is_waited_for
    }

    pub fn handle_response(&mut self, request: u64, result: &Result<MemberHeartbeat, KafkaError>, now: Time) {
        if self.timing.in_flight != Some(request) {
            return;
        }
        match result {
            Ok(response) => {
                self.timing.succeeded(now, response.interval);
                self.accepted(response);
            }
            Err(error) => self.refused(error, now),
        }
    }

    fn accepted(&mut self, response: &MemberHeartbeat) {
        match self.state {
            ClientMemberState::Leaving => {}
            ClientMemberState::Unsubscribed => {
                self.end_leave();
            }
            _ if self.is_outside() || response.epoch < 0 => {}
            _ => {
                self.set_epoch(response.epoch);
                if let Some(assignment) = &response.assignment {
                    self.take_target(assignment);
                }
            }
        }
    }

    fn refused(&mut self, error: &KafkaError, now: Time) {
        self.sent = Sent::default();
        self.timing.failed(now);
        // Any response completes a leave.
        if self.state == ClientMemberState::Unsubscribed {
            self.end_leave();
            return;
        }
        match error.error.as_str() {
            "NOT_COORDINATOR" | "COORDINATOR_NOT_AVAILABLE" => {
                self.timing.reset();
                self.steps.push(Step::LoseCoordinator);
            }
            "COORDINATOR_LOAD_IN_PROGRESS" => {}
            "FENCED_MEMBER_EPOCH" | "UNKNOWN_MEMBER_ID" => {
                self.timing.reset();
                self.fence();
            }
            "INVALID_REGULAR_EXPRESSION" => {
                let text = "Invalid RE2J SubscriptionPattern provided in the call to subscribe.";
                let message = format!("{text} {}", error.message);
                self.fail(KafkaError { message, ..error.clone() });
            }
            "UNSUPPORTED_VERSION" => self.fail(KafkaError { message: NOT_SUPPORTED.to_owned(), ..error.clone() }),
            _ => self.fail(error.clone()),
        }
    }

    /// Handles a disconnect or a request timeout.
    pub fn lost_request(&mut self, request: u64, now: Time) {
        if self.timing.in_flight != Some(request) {
            return;
        }
        self.timing.failed(now);
        self.sent = Sent::default();
        self.steps.push(Step::LoseCoordinator);
        if self.state == ClientMemberState::Unsubscribed {
            self.end_leave();
        }
    }
}
