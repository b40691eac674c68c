//! Where librdkafka's consumer differs from Java's.
//!
//! Follows librdkafka 2.16.0 with its Python binding. It makes the same requests, but its main thread
//! sends them instead of `poll`: that thread joins, syncs and sends heartbeats, and only callbacks wait for a `poll`.
//! The binding calls `assign` or `unassign` once a callback has returned. Errors are messages that `poll` returns,
//! and they share one queue with the callbacks.

use std::collections::VecDeque;

use protocol::error::KafkaError;
use protocol::group::{Callback, GroupEvent};
use protocol::ids::{Name, TopicPartition};
use protocol::message::JoinGroupResponse;
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;

use super::classic::Classic;
use super::coordinator::commits::Failure;
use super::coordinator::{ConsumerCoordinator, GroupMember};
use super::subscriptions::SubscriptionState;
use super::thread::{ApplicationThread, Frame, emit};
use crate::librdkafka::errors;

/// How often the main thread checks the poll interval.
const CHECKS: Duration = Duration::from_millis(500);
/// How long librdkafka waits for a LeaveGroup response.
pub(super) const LEAVE_TIMEOUT: Duration = Duration::from_secs(5);

/// The prefix of a fatal error's message in the classic protocol.
pub(super) const OF_CLASSIC: &str = "Fatal consumer error";
/// The prefix of a fatal error's message in the consumer protocol.
pub(super) const OF_CONSUMER: &str = "ConsumerGroupHeartbeat fatal error";

/// The state of librdkafka's main thread.
#[derive(Clone, Debug, Default)]
pub(crate) struct MainThread {
    /// For each queued callback, how many errors are ahead of it.
    pub errors_ahead: VecDeque<u32>,
    /// Its partitions are lost, and the callback for them has not returned yet.
    pub is_lost: bool,
    /// When the poll interval checks started. Each `assign` restarts them, and a poll timeout stops them.
    pub checks_from: Option<Time>,
    /// `max.poll.interval.ms` is exceeded, and the application has not polled since.
    pub is_late: bool,
    /// `close` has dropped the assignment without waiting for a queued callback, which then has nothing to commit.
    pub has_unassigned_early: bool,
    /// It has had a fatal error.
    pub has_failed: bool,
}

/// Whether a topic of a subscription is a pattern.
pub(super) fn is_pattern(topic: &str) -> bool {
    topic.starts_with('^')
}

/// Splits a subscription into topic names and one pattern that the broker evaluates (consumer protocol).
pub(super) fn subscription(names: &[Name]) -> (Vec<Name>, Option<Name>) {
    let (patterns, topics): (Vec<Name>, Vec<Name>) = names.iter().cloned().partition(|name| is_pattern(name));
    let joined = (!patterns.is_empty()).then(|| Name::from(patterns.join("|")));
    (topics, joined)
}

/// There is nothing to commit.
pub(super) fn no_offset() -> KafkaError {
    errors::plain("_NO_OFFSET")
}

/// What a call raises once the consumer has failed.
pub(super) fn failed() -> KafkaError {
    errors::plain("_FATAL")
}

/// What `commit()` without offsets raises until lost partitions are unassigned.
pub(super) fn assignment_lost() -> KafkaError {
    errors::plain("_ASSIGNMENT_LOST")
}

/// A call took too long.
pub(super) fn timed_out() -> KafkaError {
    errors::plain("_TIMED_OUT")
}

impl ConsumerCoordinator {
    /// Classifies an OffsetCommit error.
    pub fn library_commit_failed(
        &mut self,
        error: &KafkaError,
        membership: &mut dyn GroupMember,
        outbox: &mut Outbox,
    ) -> Failure {
        let is_lost = matches!(error.error.as_str(), "COORDINATOR_NOT_AVAILABLE" | "NOT_COORDINATOR");
        if is_lost {
            self.mark_unknown(membership, outbox);
        }
        let is_retriable =
            is_lost || matches!(error.error.as_str(), "COORDINATOR_LOAD_IN_PROGRESS" | "REQUEST_TIMED_OUT");
        Failure { error: errors::of_broker(error), is_retriable }
    }
}

impl ApplicationThread {
    /// Whether `poll` has to return an error before it runs another callback.
    pub fn is_error_next(&self) -> bool {
        self.library.errors_ahead.front().is_some_and(|errors| *errors > 0)
    }

    /// Takes the next error, unless a callback is ahead of it.
    pub fn next_error(&mut self) -> Option<KafkaError> {
        if self.has_callbacks() && !self.is_error_next() {
            return None;
        }
        self.library.errors_ahead.iter_mut().for_each(|errors| *errors -= 1);
        self.failures.pop_front()
    }

    /// What the member will own once its running and queued callbacks have returned.
    pub fn granted(&self, subscriptions: &SubscriptionState) -> Vec<TopicPartition> {
        let mut granted = ordering::set(subscriptions.owned());
        let running = self.frames.iter().filter_map(|frame| match frame {
            Frame::Callback(running) => Some((running.callback, &running.partitions)),
            _ => None,
        });
        for (callback, partitions) in running.chain(self.callbacks.iter().map(|queued| (queued.0, &queued.1))) {
            for partition in partitions {
                match callback {
                    Callback::Assigned => granted.insert(partition.clone()),
                    Callback::Revoked | Callback::Lost => granted.remove(partition),
                };
            }
        }
        granted.into_iter().collect()
    }

    /// Reports a join that failed for good.
    pub fn join_refused(&mut self, error: &KafkaError) {
        if error.error == "FENCED_INSTANCE_ID" {
            return self.library_failed(error, OF_CLASSIC);
        }
        let error = errors::of_broker(error);
        let text = format!("JoinGroup failed: {}", error.message);
        self.failures.push_back(errors::with_message(&error.error, text));
    }

    /// Reports a fatal error once and stops the member.
    pub fn library_failed(&mut self, error: &KafkaError, reason: &str) {
        let text = errors::of_broker(error).message;
        let error = errors::with_message("_FATAL", format!("Fatal error: {text}: {reason}: {text}"));
        if !std::mem::replace(&mut self.library.has_failed, true) {
            self.failures.push_back(error);
        }
    }

    /// The time of the first check that finds `max.poll.interval.ms` exceeded.
    pub fn poll_limit_due(&self, now: Time, subscriptions: &SubscriptionState) -> Option<Time> {
        let from = self.library.checks_from?;
        // Callbacks run inside `poll`, so only one that is still queued counts against the interval.
        if self.is_polling || self.is_in_poll(now) || self.is_leaving() || !subscriptions.is_auto_assigned() {
            return None;
        }
        let checks = self.poll_limit().0.saturating_sub(from.0) / CHECKS.0 + 1;
        Some(from + Duration(checks * CHECKS.0))
    }

    /// When `max.poll.interval.ms` ends.
    fn poll_limit(&self) -> Time {
        self.polled + self.plan.settings.member.poll_interval_max
    }

    /// The main thread checks whether the application polls. If it does not, the error is queued and its text returned.
    pub fn check_poll_interval(&mut self, now: Time, subscriptions: &SubscriptionState) -> Option<String> {
        self.poll_limit_due(now, subscriptions).filter(|due| *due <= now)?;
        let limit = self.plan.settings.member.poll_interval_max.millis();
        let exceeded = now.since(self.poll_limit()).millis();
        let text = format!("Application maximum poll interval ({limit}ms) exceeded by {exceeded}ms");
        (self.library.is_late, self.library.checks_from) = (true, None);
        self.failures.push_back(errors::with_message("_MAX_POLL_EXCEEDED", text.as_str()));
        Some(text)
    }
}

impl Classic {
    /// Emits an event for a JoinGroup response.
    pub fn emit_join(&self, response: &JoinGroupResponse, outbox: &mut Outbox) {
        if !self.plan.is_librdkafka() {
            return;
        }
        let consumer = self.plan.name.clone();
        let reported = match &response.result {
            Ok(joined) => GroupEvent::JoinAnswered {
                consumer,
                generation: joined.generation,
                protocol: Name::clone(&joined.protocol),
                is_leader: joined.leader == response.member,
                members: joined.members.len() as u32,
                error: None,
            },
            Err(error) => GroupEvent::JoinAnswered {
                consumer,
                generation: -1,
                protocol: Name::from(""),
                is_leader: false,
                members: 0,
                error: Some(Box::new(errors::of_broker(error))),
            },
        };
        emit(reported, outbox);
    }
}
