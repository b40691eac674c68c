//! Where librdkafka's consumer differs from Java's.
//!
//! Follows librdkafka 2.16.0 with its Python binding. It uses the same state machines and requests, but its main thread
//! drives them instead of `poll`: that thread joins, syncs and sends heartbeats, and only callbacks wait for a `poll`.
//! The binding calls `assign` or `unassign` once a callback has returned. Errors are messages that `poll` returns.

use protocol::error::KafkaError;
use protocol::group::GroupEvent;
use protocol::ids::Name;
use protocol::message::JoinGroupResponse;
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;

use super::classic::Classic;
use super::coordinator::commits::Failure;
use super::coordinator::{ConsumerCoordinator, GroupMember};
use super::membership::MemberContext;
use super::subscriptions::SubscriptionState;
use super::thread::{ApplicationThread, emit};
use crate::librdkafka::errors;

/// How often the main thread checks the poll interval.
const CHECKS: Duration = Duration::from_millis(500);

/// The prefix of a fatal error's message in the classic protocol.
pub(super) const OF_CLASSIC: &str = "Fatal consumer error";
/// The prefix of a fatal error's message in the consumer protocol.
pub(super) const OF_CONSUMER: &str = "ConsumerGroupHeartbeat fatal error";

/// The state of librdkafka's main thread.
#[derive(Clone, Debug, Default)]
pub(crate) struct MainThread {
    /// When the poll interval checks started.
    checks_from: Option<Time>,
    /// `max.poll.interval.ms` is exceeded, and the application has not polled since.
    pub is_late: bool,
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
    fn join_refused(&mut self, error: &KafkaError) {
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
        self.library.has_failed = true;
        self.failures.push_back(error);
    }

    /// The time of the first check that finds `max.poll.interval.ms` exceeded.
    pub fn poll_limit_due(&self, now: Time, subscriptions: &SubscriptionState) -> Option<Time> {
        let own = &self.library;
        let is_watched = subscriptions.is_auto_assigned() && !own.is_late && !own.has_failed && !self.is_leaving();
        let is_polling = self.is_in_poll(now) || self.is_called_back();
        let from = own.checks_from.filter(|_| is_watched && !is_polling)?;
        let checks = self.poll_limit().0.saturating_sub(from.0) / CHECKS.0 + 1;
        Some(from + Duration(checks * CHECKS.0))
    }

    /// When `max.poll.interval.ms` ends.
    fn poll_limit(&self) -> Time {
        self.polled + self.plan.settings.member.poll_interval_max
    }

    /// The main thread checks whether the application polls. If it does not, the error is queued and its text returned.
    pub fn check_poll_interval(&mut self, now: Time, subscriptions: &SubscriptionState) -> Option<String> {
        if !self.plan.is_librdkafka() || !subscriptions.is_auto_assigned() {
            return None;
        }
        self.library.checks_from.get_or_insert(now);
        self.poll_limit_due(now, subscriptions).filter(|due| *due <= now)?;
        let limit = self.plan.settings.member.poll_interval_max.millis();
        let exceeded = now.since(self.poll_limit()).millis();
        let text = format!("Application maximum poll interval ({limit}ms) exceeded by {exceeded}ms");
        self.library.is_late = true;
        self.failures.push_back(errors::with_message("_MAX_POLL_EXCEEDED", text.as_str()));
        Some(text)
    }
}

impl Classic {
    /// One iteration of the main thread. The member joins as soon as it needs to and no callback is pending.
    pub fn run_main_thread(&mut self, context: &mut MemberContext, outbox: &mut Outbox) {
        let is_away =
            context.thread.library.has_failed || context.thread.is_leaving() || context.thread.is_called_back();
        if !self.plan.is_librdkafka() || !context.subscriptions.is_auto_assigned() || is_away {
            return;
        }
        if let Err(error) = self.join_if_needed(context, outbox) {
            context.thread.join_refused(&error);
        }
    }

    /// Whether JoinGroup must wait: for the commit of revoked partitions, for the application to poll, or for a topic
    /// to exist.
    pub fn may_not_join(
        &self,
        subscriptions: &SubscriptionState,
        coordinator: &ConsumerCoordinator,
        thread: &ApplicationThread,
    ) -> bool {
        let waits = thread.library.is_late || coordinator.commits.has_auto() || subscriptions.topics.is_empty();
        self.plan.is_librdkafka() && waits
    }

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
