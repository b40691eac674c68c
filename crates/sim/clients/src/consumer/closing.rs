//! `unsubscribe` and `close`: the final commit, the final callbacks, and leaving the group.
//!
//! Follows `ConsumerCoordinator.close` and `AbstractCoordinator.close` of Kafka 4.3.1.

use protocol::error::KafkaError;
use protocol::group::{CommitKind, GroupEvent};
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;

use super::Consumer;
use super::librdkafka::LEAVE_TIMEOUT;
use super::thread::{Frame, emit};
use crate::consumer_call::Membership as Operation;

/// `ConsumerUtils.DEFAULT_CLOSE_TIMEOUT_MS`.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(30);

/// An `unsubscribe` or `close` in progress.
#[derive(Clone, Debug)]
pub(crate) struct Leaving {
    pub is_close: bool,
    operation: Operation,
    command: Option<u64>,
    deadline: Time,
    step: LeaveStep,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LeaveStep {
    /// Commit the positions, if auto-commit is enabled.
    Commit,
    /// Wait for pending `commitAsync` calls.
    Async,
    /// Run the callbacks that revoke all partitions.
    Callbacks,
    /// Leave the group.
    Leave,
    /// Wait for the coordinator's response.
    Wait,
}

impl Leaving {
    /// When the call times out.
    pub fn due(&self) -> Option<Time> {
        Some(self.deadline)
    }
}

impl Consumer {
    /// `unsubscribe`.
    pub(super) fn unsubscribe(&mut self, command: u64, outbox: &mut Outbox) {
        self.subscriptions.drop_fetched(&|_| true);
        self.fetcher.cancel_stale_fetches(&self.subscriptions);
        let deadline = outbox.now() + self.plan.settings.member.api_timeout;
        let (is_close, operation, mut command) = (false, Operation::Default, Some(command));
        // librdkafka only notifies its main thread, so the callback runs after the call returns.
        if let Some(command) = command.take_if(|_| self.plan.is_librdkafka()) {
            outbox.finish(command, Ok(None));
        }
        let leaving = Leaving { is_close, operation, command, deadline, step: LeaveStep::Callbacks };
        self.thread.frames.push(Frame::Leave(leaving));
    }

    /// `close`.
    pub(super) fn close(&mut self, operation: Operation, command: Option<u64>, outbox: &mut Outbox) {
        let deadline = outbox.now() + CLOSE_TIMEOUT;
        self.membership.begin_close(&mut self.thread);
        let leaving = Leaving { is_close: true, operation, command, deadline, step: LeaveStep::Commit };
        if self.thread.library.has_failed {
            // After a fatal error, librdkafka runs no callback, commits nothing and does not leave the group.
            self.thread.callbacks.clear();
            self.thread.library.errors_ahead.clear();
            self.finish_leaving(&leaving, outbox);
            return;
        }
        self.thread.frames.push(Frame::Leave(leaving));
        if self.plan.is_librdkafka() {
            // Its main thread starts to leave before the queued callbacks run.
            self.prepare_leave(true, outbox);
        }
    }

    /// Returns whether it made progress.
    pub(super) fn step_leaving(&mut self, mut leaving: Leaving, outbox: &mut Outbox) -> bool {
        let is_late = leaving.deadline <= outbox.now();
        if self.delays_leaving(&mut leaving) {
            self.thread.frames.push(Frame::Leave(leaving));
            return false;
        }
        let is_library_close = leaving.is_close && self.plan.is_librdkafka();
        let next = match leaving.step {
            LeaveStep::Commit => LeaveStep::Async,
            LeaveStep::Async if self.coordinator.commits.has_async() && !is_late => LeaveStep::Async,
            LeaveStep::Async => LeaveStep::Callbacks,
            LeaveStep::Callbacks => LeaveStep::Leave,
            LeaveStep::Leave => LeaveStep::Wait,
            LeaveStep::Wait if !self.membership.has_left(leaving.is_close) && !is_late => LeaveStep::Wait,
            LeaveStep::Wait => return self.finish_leaving(&leaving, outbox),
        };
        let (step, is_new) = (leaving.step, next != leaving.step);
        leaving.step = next;
        if is_library_close && step == LeaveStep::Leave && !self.plan.settings.member.is_consumer_protocol() {
            leaving.deadline = outbox.now() + LEAVE_TIMEOUT;
        }
        let (deadline, is_close, operation) = (leaving.deadline, leaving.is_close, leaving.operation);
        self.thread.frames.push(Frame::Leave(leaving));
        match step {
            // librdkafka commits when it revokes.
            LeaveStep::Commit if self.plan.settings.member.auto_commit.is_some() && !self.plan.is_librdkafka() => {
                let offsets = self.coordinator.consumed(&self.subscriptions);
                if !offsets.is_empty() {
                    self.thread.commit_sync_until(offsets, CommitKind::Auto, None, deadline);
                }
            }
            LeaveStep::Commit if self.plan.is_librdkafka() && self.subscriptions.is_manual => {
                self.commit_revoked(&self.subscriptions.owned(), outbox);
            }
            LeaveStep::Async => {
                self.coordinator.find_for_async_commits(&mut self.client, &mut self.membership, outbox);
                self.coordinator.send_waiting_commits(
                    &mut self.client,
                    &self.subscriptions,
                    &mut self.membership,
                    outbox,
                );
            }
            LeaveStep::Callbacks if !is_library_close => self.prepare_leave(is_close, outbox),
            LeaveStep::Leave => self.leave(operation, is_close, outbox),
            _ => {}
        }
        is_new
    }

    /// A framework lets its worker finish the current record first, and librdkafka waits for its last commit.
    fn delays_leaving(&self, leaving: &mut Leaving) -> bool {
        if let Some(work) = self.thread.work.as_ref().filter(|_| self.thread.polls_ahead()) {
            leaving.deadline = leaving.deadline.max(work.until + CLOSE_TIMEOUT);
            return true;
        }
        leaving.step == LeaveStep::Leave && self.plan.is_librdkafka() && self.coordinator.commits.has_auto()
    }

    fn finish_leaving(&mut self, leaving: &Leaving, outbox: &mut Outbox) -> bool {
        self.coordinator.return_commits(&mut self.client, &self.subscriptions, &mut self.membership, outbox);
        self.subscriptions.unsubscribe();
        self.thread.is_idle = true;
        self.thread.library.checks_from = None;
        if leaving.is_close {
            self.end(outbox);
        }
        if let Some(command) = leaving.command {
            outbox.finish(command, Ok(None));
        }
        true
    }

    /// Marks the consumer as closed and fails its queued calls.
    fn end(&mut self, outbox: &mut Outbox) {
        self.fetcher.cancel_requests();
        outbox.hang_up(self.client.target(), None);
        self.thread.is_closed = true;
        self.client.inbox.clear();
        let waiting = std::mem::take(&mut self.thread.calls);
        self.membership.emit_state(&self.subscriptions, outbox);
        emit(GroupEvent::ConsumerClosed { consumer: self.plan.name.clone() }, outbox);
        for (_, command) in waiting {
            outbox.throw(command, closed());
        }
    }
}

/// What every call of a closed consumer throws.
pub(super) fn closed() -> KafkaError {
    KafkaError::new("", "IllegalStateException", "This consumer has already been closed.")
}
