//! Routes responses, timeouts and broken connections to the parts of the consumer.

use std::rc::Rc;

use assignor::java::hash_map_order;
use config::definitions::libraries::MissingTopic;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::ids::{Name, TopicPartition};
use protocol::message::{ClusterImage, FetchedOffsets, FetchedPartition, LeaderEpochs, Payload};
use protocol::time::Time;
use protocol::topic_names::check_name;
use runtime::outbox::Outbox;

use super::Consumer;
use super::membership::Membership;
use crate::metadata::invalid_topics;

impl Consumer {
    /// Handles a coordinator's response, or queues it if no thread is polling the network.
    pub fn group_response(&mut self, response: &Rc<Payload>, outbox: &mut Outbox) {
        if self.is_network_polled(outbox.now()) {
            self.take_response(response, outbox);
        } else {
            self.client.inbox.push_back(Rc::clone(response));
        }
        self.run(outbox);
    }

    /// Handles the queued responses.
    pub(super) fn take_inbox(&mut self, outbox: &mut Outbox) {
        while let Some(response) = self.client.inbox.pop_front() {
            self.take_response(&response, outbox);
        }
    }

    fn take_response(&mut self, response: &Payload, outbox: &mut Outbox) {
        match response {
            Payload::FindCoordinatorResponse { request, result } => self.coordinator.find_response(
                *request,
                result,
                &mut self.client,
                &mut self.membership,
                &mut self.thread,
                outbox,
            ),
            Payload::OffsetCommitResponse { request, results } => self.committed(*request, results, outbox),
            Payload::OffsetFetchResponse { request, result, leader_epochs } => {
                self.offsets_fetched(*request, result, leader_epochs, outbox)
            }
            other => self.membership_response(other, outbox),
        }
    }

    /// Matches patterns against new metadata and reports invalid or missing topics.
    fn update_topics(&mut self, image: &Rc<ClusterImage>, outbox: &mut Outbox) {
        self.client.image = Rc::clone(image);
        self.client.metadata_version += 1;
        self.subscriptions.match_pattern(&mut self.client, outbox);
        let is_periodic = self.client.metadata.due_by_age.is_none_or(|due| due <= outbox.now());
        self.subscriptions.find_topics(is_periodic, &mut self.client, &mut self.thread, outbox);
        let invalid: Vec<&str> =
            self.subscriptions.named_topics().map(|name| &**name).filter(|name| check_name(name).is_err()).collect();
        if !invalid.is_empty() && !self.plan.is_librdkafka() && self.thread.failures.is_empty() {
            let names: Vec<&str> = hash_map_order(&invalid).into_iter().map(|place| invalid[place as usize]).collect();
            let error = invalid_topics(&names.join(", "));
            self.thread.failures.push_back(error);
        }
        if self.plan.behavior.missing_topic == MissingTopic::Fail
            && self.client.metadata_version == 1
            && self.subscriptions.named_topics().any(|name| !image.topics.contains_key(name))
        {
            self.thread.give_up(KafkaError::protocol("UNKNOWN_TOPIC_OR_PARTITION"));
        }
    }

    /// Closes the connections to brokers whose response is overdue.
    pub(super) fn expire_coordinator(&mut self, outbox: &mut Outbox) {
        for &broker in self.coordinator.timed_out(outbox.now()).iter().flatten() {
            if self.client.connections.is_open(broker) {
                self.lose_connection(broker, outbox);
            }
        }
    }

    /// Committed offsets arrived.
    fn offsets_fetched(
        &mut self,
        request: u64,
        result: &Result<FetchedOffsets, KafkaError>,
        leader_epochs: &LeaderEpochs,
        outbox: &mut Outbox,
    ) {
        let Some(broker) = self.coordinator.complete_lookup(request) else { return };
        self.client.connections.responded(broker);
        match result {
            Ok(offsets) => {
                for (partition, found) in offsets {
                    self.coordinator.offset_fetched(
                        partition,
                        found,
                        leader_epochs.get(partition).copied(),
                        &mut self.subscriptions,
                        &mut self.thread,
                        outbox,
                    );
                }
                self.end_first_positions();
            }
            Err(error) => self.coordinator.offset_fetch_failed(error, &mut self.membership, &mut self.thread, outbox),
        }
    }

    /// Handles a Metadata response. New partitions get positions, and new leaders are contacted without a backoff.
    pub fn metadata_response(&mut self, request: u64, image: &Rc<ClusterImage>, outbox: &mut Outbox) {
        if self.thread.has_poll_loop {
            self.update_topics(image, outbox);
        }
        let before = self.client.metadata.topics.clone();
        let Some((broker, reason)) = self.client.update_metadata(request, image, outbox.now()) else { return };
        self.client.connections.responded(broker);
        crate::bootstrap::discover(&mut self.client.connections.brokers, image);
        let counts =
            self.client.metadata.topics.iter().map(|(name, topic)| (Rc::clone(name), topic.leaders.len() as u32));
        let topics: Vec<(Name, u32)> = counts.collect();
        self.subscriptions.add_manual_partitions(&topics, self.thread.has_poll_loop, outbox.now());
        for (partition, state) in self.subscriptions.partitions.iter_mut() {
            let (topic, number) = (&partition.topic, partition.partition as usize);
            let known = before.get(topic).and_then(|topic| topic.epochs.get(number));
            let now_known = self.client.metadata.topics.get(topic).and_then(|topic| topic.epochs.get(number));
            if known != now_known {
                state.not_before = Time::ZERO;
            }
        }
        outbox.emit_cause(EventKind::MetadataRefreshed { client: self.plan.node(), reason, topics });
        self.run(outbox);
    }

    /// Handles a closed connection or a failed connection attempt.
    pub fn broker_disconnected(&mut self, broker: u32, outbox: &mut Outbox) {
        if self.client.connections.is_open(broker) {
            self.lose_connection(broker, outbox);
            self.run(outbox);
        }
    }

    /// Makes `poll` throw. A consumer without a poll loop stops.
    pub(super) fn fail(&mut self, error: KafkaError, outbox: &mut Outbox) {
        if self.thread.has_poll_loop {
            return self.thread.failures.push_back(error);
        }
        self.thread.error = Some(error.clone());
        self.fetcher.cancel_requests();
        outbox.emit(EventKind::ConsumerFailed { consumer: Rc::clone(&self.plan.name), error: error.into() });
    }

    /// Closes the connections to brokers whose Metadata, Fetch or ListOffsets response is overdue.
    pub(super) fn expire(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        if !self.fetcher.has_deadlines() && self.client.timed_out(now).is_none() {
            return;
        }
        let late = self.fetcher.deadlines().filter(|(_, deadline)| *deadline <= now).map(|(broker, _)| broker);
        for broker in ordering::set(late.chain(self.client.timed_out(now))) {
            self.lose_connection(broker, outbox);
        }
    }

    /// A broker stops responding. Until the request timeout it looks like one that has no new records.
    pub fn responses_stopped(&mut self, broker: u32, outbox: &mut Outbox) {
        self.fetcher.responses_stopped(broker, outbox.now());
        self.run(outbox);
    }

    /// A broker responds again. `keeps_requests` means that it still has the earlier requests, as after a pause.
    pub fn responses_resumed(&mut self, broker: u32, keeps_requests: bool) {
        self.fetcher.responses_resumed(broker, keeps_requests);
    }

    /// The link to a broker is cut, so a fetch may never get its response.
    pub fn link_cut(&mut self, broker: u32, outbox: &mut Outbox) {
        self.fetcher.link_cut(broker, outbox.now());
        self.set_alarm(outbox);
    }

    pub(super) fn lose_connection(&mut self, broker: u32, outbox: &mut Outbox) {
        outbox.hang_up(self.client.target(), Some(broker));
        self.client.disconnected(broker, outbox.now());
        self.fetcher.disconnected(broker);
        self.subscriptions.disconnected(broker);
        if self.thread.has_poll_loop {
            self.coordinator.disconnected(broker, &mut self.membership, outbox);
            // With no broker left, the client starts again from `bootstrap.servers` and knows no topics (KIP-899).
            if self.client.connections.all_unavailable(outbox.now())
                && let Membership::Classic(classic) = &mut self.membership
            {
                classic.rebootstrapped();
            }
        }
    }

    /// An OffsetCommit response arrived. The membership protocol decides what its first error means.
    fn committed(&mut self, request: u64, results: &[(TopicPartition, Result<(), KafkaError>)], outbox: &mut Outbox) {
        let Some(sent) = self.coordinator.take_commit(request, results, &mut self.client) else { return };
        let error = results.iter().find_map(|(_, result)| result.as_ref().err());
        let result = error.map_or(Ok(()), |error| Err(self.commit_failed(error, &sent.identity, outbox)));
        self.coordinator.commit_ended(request, sent, result, outbox.now());
    }

    /// A Fetch response arrived.
    pub fn fetch_response(&mut self, request: u64, partitions: &[FetchedPartition], outbox: &mut Outbox) {
        let Some(broker) = self.fetcher.complete_fetch(request) else { return };
        self.client.long_polls.remove(&broker);
        self.client.connections.responded(broker);
        if !self.thread.has_poll_loop && (self.thread.is_paused || self.thread.error.is_some()) {
            return;
        }
        for fetched in partitions {
            if let Err(error) = self.partition_fetched(fetched, broker, outbox) {
                self.fail(error, outbox);
            }
        }
        self.run(outbox);
    }

    fn partition_fetched(
        &mut self,
        fetched: &FetchedPartition,
        broker: u32,
        outbox: &mut Outbox,
    ) -> Result<(), KafkaError> {
        let partition = &fetched.partition;
        match (fetched.diverging, &fetched.error, fetched.preferred_read_replica) {
            (Some(end), ..) => {
                if self.fetcher.truncated(partition, end, broker, &mut self.subscriptions, outbox)?
                    && self.plan.is_librdkafka()
                {
                    // An offset of a newer epoch is committed even if it is lower than the last one.
                    self.coordinator.commits.known.remove(partition);
                }
            }
            (None, Some(error), _) => self.fetcher.fetch_failed(
                fetched,
                error,
                broker,
                outbox.now(),
                &mut self.client,
                &mut self.subscriptions,
            )?,
            (None, None, Some(follower)) => {
                if let Some(state) = self.subscriptions.partitions.get_mut(partition) {
                    state.preferred = Some((follower, outbox.now() + self.plan.settings.metadata_age_max));
                }
            }
            (None, None, None) if self.thread.has_poll_loop => {
                self.fetcher.keep(fetched, broker, &self.client, &mut self.subscriptions)
            }
            (None, None, None) => self.fetcher.take(fetched, broker, &self.client, &mut self.subscriptions, outbox),
        }
        Ok(())
    }

    /// A ListOffsets response arrived.
    pub fn offsets_response(
        &mut self,
        request: u64,
        offsets: &[(TopicPartition, Result<u64, KafkaError>)],
        outbox: &mut Outbox,
    ) {
        if self.fetcher.offsets_listed(request, offsets, &mut self.client, &mut self.subscriptions, outbox) {
            self.commit_first_positions(offsets, outbox);
            self.end_first_positions();
            self.run(outbox);
        }
    }
}
