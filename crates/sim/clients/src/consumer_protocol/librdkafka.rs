//! How a librdkafka member rejoins after a poll timeout, or after it was fenced.
//!
//! Follows `rdkafka_cgrp.c` of librdkafka 2.16.0. Heartbeats stop at once. The member still completes the callbacks of
//! its reconciliation, and only then loses what it owns. After a poll timeout it leaves once those callbacks have run,
//! so the group keeps waiting for a stalled application until the session expires.

use protocol::group::ClientMemberState;

use super::{Member, Purpose, Subscription};

impl Member {
    /// `max.poll.interval.ms` is exceeded.
    pub fn poll_timed_out(&mut self) {
        if !matches!(self.state, ClientMemberState::Fatal | ClientMemberState::Unsubscribed) {
            self.timing.has_left_late = true;
            self.drop_out(Purpose::LostByDelay);
        }
    }

    /// Whether it has yet to leave because of a poll timeout.
    pub fn has_poll_timed_out(&self) -> bool {
        self.dropping_out == Some(Purpose::LostByDelay)
    }

    /// The application polls again after a poll timeout.
    pub fn polled_late(&mut self) {
        self.timing.has_left_late = false;
        if self.state == ClientMemberState::Stale && self.dropping_out.is_none() {
            self.join();
        }
    }

    pub(super) fn drop_out(&mut self, reason: Purpose) {
        if !self.has_poll_timed_out() {
            self.dropping_out = Some(reason);
        }
        self.lose_after_callbacks();
    }

    /// Reports the partitions of a member that drops out as lost, unless another callback is pending.
    pub(super) fn lose_after_callbacks(&mut self) {
        if let Some(reason) = self.dropping_out.filter(|_| self.called.is_empty()) {
            self.enter(if self.has_poll_timed_out() { ClientMemberState::Stale } else { ClientMemberState::Fenced });
            self.lose(reason);
        }
    }

    /// Continues once the lost partitions are unassigned.
    pub(super) fn dropped_out(&mut self, reason: Purpose) {
        if reason == Purpose::LostByDelay {
            self.send_leave(false);
            self.send_unawaited_heartbeat();
            self.enter(ClientMemberState::Stale);
        }
        if self.subscription == Subscription::default() {
            self.enter(ClientMemberState::Unsubscribed);
        } else if !self.timing.has_left_late {
            self.join();
        }
    }
}
