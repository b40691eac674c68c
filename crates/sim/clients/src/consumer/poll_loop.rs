//! Runs the application's thread: its calls, rebalance callbacks and each pass through `poll`.
//!
//! Follows `ClassicKafkaConsumer.poll` of Kafka 4.3.1.

use ordering::Order;
use protocol::error::KafkaError;
use protocol::group::{Callback, CommitKind, GroupEvent};
use protocol::ids::TopicPartition;
use protocol::time::Time;
use runtime::outbox::Outbox;

use super::Consumer;
use super::membership::Membership;
use super::thread::{Frame, Running, emit};

impl Consumer {
    /// One pass through `poll`. Returns the partition, first offset, end offset and count of its records, in the order
    /// of Java's map. The result is empty if `poll` keeps waiting or callbacks must run first.
    fn poll_once(&mut self, outbox: &mut Outbox) -> Result<Vec<(TopicPartition, u64, u64, u64)>, KafkaError> {
        self.library_polled(outbox);
        if self.subscriptions.subscription.is_none() && !self.subscriptions.is_manual {
            if self.plan.is_librdkafka() {
                return self.thread.next_error().map_or(Ok(Vec::new()), Err);
            }
            let text = "Consumer is not subscribed to any topics or assigned any partitions";
            return Err(KafkaError::new("", "IllegalStateException", text));
        }
        self.coordinator.return_commits(&mut self.client, &self.subscriptions, &mut self.membership, outbox);
        if self.coordinator.commits.is_fenced && !self.plan.is_librdkafka() {
            return Err(self.fenced());
        }
        if self.plan.is_librdkafka()
            && let Some(error) = self.thread.next_error()
        {
            return Err(error);
        }
        let is_ready = self.poll_membership(outbox)?;
        let is_unassigning = matches!(&self.membership, Membership::Classic(classic) if classic.is_unassigning());
        if self.thread.has_callbacks() || is_unassigning {
            return Ok(Vec::new());
        }
        if is_ready {
            self.commit_in_poll(outbox);
            self.coordinator.find_positions(
                &mut self.client,
                &mut self.subscriptions,
                &mut self.membership,
                &mut self.thread,
                outbox,
            )?;
        }
        if let Some(error) = self.thread.failures.pop_front() {
            return Err(error);
        }
        let polled = self.fetcher.collect(&mut self.subscriptions, &mut self.thread, outbox);
        self.fetcher.request_offsets(&mut self.client, &self.subscriptions, outbox);
        self.fetcher.fetch(&mut self.client, &mut self.subscriptions, outbox);
        Ok(polled)
    }

    /// What `poll` throws once a commit in the background was fenced.
    fn fenced(&self) -> KafkaError {
        let instance = self.plan.settings.member.instance.as_deref().unwrap_or("unset_instance_id");
        let member = self.membership_snapshot().map(|membership| membership.member).unwrap_or_default();
        let text = format!("Get fenced exception for group.instance.id {instance}, current member.id is {member}");
        KafkaError::new("FENCED_INSTANCE_ID", "FencedInstanceIdException", text)
    }

    /// Whether any thread is polling the network, and so handles responses.
    pub(super) fn is_network_polled(&self, now: Time) -> bool {
        let waits = matches!(self.thread.frames.last(), Some(Frame::Commit(_) | Frame::Leave(_)));
        waits || self.thread.is_in_poll(now) || self.membership.polls_network()
    }

    /// Runs the thread until it waits for something.
    pub(super) fn advance(&mut self, outbox: &mut Outbox) {
        while !self.thread.is_closed {
            if self.is_network_polled(outbox.now()) {
                self.take_inbox(outbox);
            }
            let mut has_progressed = self.step(outbox);
            has_progressed |= self.thread.polls_ahead() && self.step_worker(outbox);
            let is_called_back = matches!(self.thread.frames.last(), Some(Frame::Callback(_) | Frame::Commit(_)));
            if !is_called_back && self.thread.callbacks.is_empty() {
                self.subscriptions.emit_assignment(outbox);
            }
            if !has_progressed {
                return;
            }
        }
    }

    /// Returns whether it made progress.
    fn step(&mut self, outbox: &mut Outbox) -> bool {
        // Callbacks run in `poll`, `unsubscribe` and `close`, one after the other.
        let is_leaving = matches!(self.thread.frames.last(), Some(Frame::Leave(_)));
        let may_call =
            is_leaving || (self.thread.is_polling && self.thread.frames.is_empty() && !self.thread.is_error_next());
        if may_call
            && self.plan.is_librdkafka()
            && matches!(self.thread.callbacks.front(), Some((Callback::Assigned, _)))
        {
            // librdkafka completes a revocation when its commit returns, and only then reports new partitions.
            if self.coordinator.commits.has_auto() {
                return false;
            }
            self.coordinator.return_commits(&mut self.client, &self.subscriptions, &mut self.membership, outbox);
        }
        if may_call && let Some((callback, partitions)) = self.thread.callbacks.pop_front() {
            self.thread.library.errors_ahead.pop_front();
            self.start_callback(callback, partitions, outbox);
            return true;
        }
        match self.thread.frames.pop() {
            Some(Frame::Callback(running)) => self.step_callback(running, outbox),
            Some(Frame::Commit(commit)) => self.coordinator.step_commit(
                commit,
                &mut self.client,
                &self.subscriptions,
                &mut self.membership,
                &mut self.thread,
                outbox,
            ),
            Some(Frame::Leave(leaving)) => self.step_leaving(leaving, outbox),
            None => self.step_application(outbox),
        }
    }

    fn start_callback(&mut self, requested: Callback, partitions: Vec<TopicPartition>, outbox: &mut Outbox) {
        let is_missing = requested == Callback::Lost && self.plan.listener.has_no_lost;
        let callback = if is_missing { Callback::Revoked } else { requested };
        self.thread.leave_poll(outbox.now());
        if let Membership::Consumer(background) = &mut self.membership {
            background.callback_starts(&mut self.subscriptions);
        }
        emit(
            GroupEvent::CallbackStarted {
                consumer: self.plan.name.clone(),
                callback,
                partitions: partitions.clone(),
                generation: self.membership.generation(),
                owned: self.subscriptions.owned(),
                is_librdkafka: self.plan.is_librdkafka(),
            },
            outbox,
        );
        let listener = &self.plan.listener;
        let commit = match callback {
            Callback::Revoked if listener.commit_in_revoked => Some(CommitKind::InRevoked),
            Callback::Lost if listener.commit_in_lost => Some(CommitKind::InLost),
            _ => None,
        };
        let frames = &mut self.thread.frames;
        frames.push(Frame::Callback(Running { callback, partitions, until: None }));
        if let Some(how) = commit {
            let offsets = if self.thread.library.has_unassigned_early {
                Vec::new()
            } else {
                self.coordinator.committed_in_callback(&self.subscriptions)
            };
            self.thread.commit_sync(offsets, how, None, outbox);
        }
    }

    fn step_callback(&mut self, mut running: Running, outbox: &mut Outbox) -> bool {
        let now = outbox.now();
        let until = running.until.unwrap_or_else(|| now + self.thread.callback_time(&running));
        if until > now {
            let is_new = running.until.is_none();
            running.until = Some(until);
            self.thread.frames.push(Frame::Callback(running));
            return is_new;
        }
        self.follow_callback(&running, outbox);
        let (consumer, callback, is_librdkafka) = (self.plan.name.clone(), running.callback, self.plan.is_librdkafka());
        emit(GroupEvent::CallbackReturned { consumer, callback, is_librdkafka }, outbox);
        self.called_back(callback, outbox);
        true
    }

    fn step_application(&mut self, outbox: &mut Outbox) -> bool {
        let now = outbox.now();
        if let Some(parts) = self.thread.uncommitted.take() {
            self.process_committed(parts, outbox);
        }
        if !self.thread.is_polling {
            let work = self.thread.work.as_ref().filter(|_| !self.thread.polls_ahead());
            if self.thread.is_producing || work.is_some_and(|work| work.until > now) {
                return false;
            }
            if work.is_some() && self.finish_poll(outbox) {
                return true;
            }
            if let Some((call, command)) = self.thread.calls.pop_front() {
                self.thread.leave_poll(now);
                self.begin(call, command, outbox);
                return true;
            }
            if !self.thread.is_in_poll(now) {
                return false;
            }
        }
        self.thread.is_polling = true;
        self.thread.was_frozen = false;
        // `poll` checks the network even if it has buffered records.
        self.take_inbox(outbox);
        let polled = self.poll_once(outbox);
        if self.thread.has_callbacks() && polled.is_ok() {
            return true;
        }
        self.thread.is_polling = false;
        match polled {
            Ok(parts) if parts.is_empty() => !self.thread.calls.is_empty(),
            Ok(parts) => {
                self.thread.polled = now;
                self.receive_poll(parts, outbox);
                true
            }
            Err(error) => {
                self.thread.polled = now;
                self.poll_failed(error, outbox);
                true
            }
        }
    }

    /// `poll` threw: the application polls again after a while, or closes the consumer.
    fn poll_failed(&mut self, error: KafkaError, outbox: &mut Outbox) {
        let (consumer, is_librdkafka) = (self.plan.name.clone(), self.plan.is_librdkafka());
        emit(GroupEvent::PollFailed { consumer, error: error.clone().into(), is_librdkafka }, outbox);
        if self.plan.is_librdkafka() {
            // librdkafka returns the error as a message, and the application continues.
            return;
        }
        if !self.thread.pause_after_error(outbox.now()) {
            self.thread.error = Some(error);
            self.close(Default::default(), None, outbox);
        }
    }

    /// After a callback, the binding calls `assign()` or `unassign()`. With auto-commit, revoked partitions are
    /// committed first, unless they are lost. Once the consumer is closing or has failed, either call unassigns all.
    fn follow_callback(&mut self, running: &Running, outbox: &mut Outbox) {
        if !self.plan.is_librdkafka() {
            return;
        }
        // Queuing the callback paused all partitions, which discards their prefetched records.
        self.subscriptions.drop_fetched(&|_| true);
        self.fetcher.cancel_stale_fetches(&self.subscriptions);
        let is_ending = self.thread.is_closing() || self.thread.library.has_failed;
        let is_eager = matches!(&self.membership, Membership::Classic(classic) if classic.is_eager());
        let is_assigned = running.callback == Callback::Assigned && !is_ending;
        let is_removed = |partition: &TopicPartition| is_ending || is_eager || running.partitions.contains(partition);
        let (removed, mut owned): (Vec<_>, Vec<_>) = self.subscriptions.owned().into_iter().partition(is_removed);
        let library = &mut self.thread.library;
        let may_commit = !library.is_lost && !library.has_failed;
        library.is_lost = self.thread.callbacks.iter().any(|(callback, _)| *callback == Callback::Lost);
        if is_assigned {
            owned.extend(running.partitions.iter().cloned());
            library.checks_from = Some(outbox.now());
        }
        if may_commit {
            self.commit_revoked(&removed, outbox);
        }
        owned.order();
        self.subscriptions.set_assignment(&owned);
        self.subscriptions.emit_assignment(outbox);
    }

    /// librdkafka's poll interval check.
    pub(super) fn watch_poll(&mut self, outbox: &mut Outbox) {
        let Some(text) = self.thread.check_poll_interval(outbox.now(), &self.subscriptions) else { return };
        match self.membership_with_context() {
            (Membership::Classic(classic), mut context) => classic.poll_timed_out(&text, &mut context, outbox),
            (Membership::Consumer(background), mut context) => background.poll_timed_out(&mut context, outbox),
            (Membership::None, _) => {}
        }
    }

    /// Clears librdkafka's poll timeout when the application polls.
    fn library_polled(&mut self, outbox: &mut Outbox) {
        let was_late = std::mem::take(&mut self.thread.library.is_late);
        if was_late && let (Membership::Consumer(background), mut context) = self.membership_with_context() {
            background.polled_late(&mut context, outbox);
        }
    }
}
