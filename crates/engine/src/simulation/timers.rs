//! Lists the timers that will expire unless something intervenes.

use std::rc::Rc;

use ordering::Order;
use protocol::event::{Api, MessageView};
use protocol::group::{GroupState, GroupType};
use protocol::ids::{Name, NodeId};
use protocol::snapshot::{
    ConsumerSnapshot, ConsumerState, GroupMemberSnapshot, GroupSnapshot, Owner, ProducerCondition, Snapshot, Timer,
    TimerKind,
};
use protocol::time::{Duration, Time};
use protocol::topic_names::TRANSACTION_STATE;
use protocol::transaction::TransactionState;
use runtime::queue::{self, Body};

use super::Simulation;

/// The timers that have been found so far.
struct Timers(Vec<Timer>);

impl Timers {
    fn add(&mut self, kind: TimerKind, owner: Owner, (since, until): (Time, Time), config: &'static str) {
        self.0.push(Timer { kind, owner, since, until, config });
    }
}

/// The start and the end of a timer of this length.
fn ending_at(until: Time, length: Duration) -> (Time, Time) {
    (Time(until.0.saturating_sub(length.0)), until)
}

fn metadata_config(is_librdkafka: bool) -> &'static str {
    if is_librdkafka { "topic.metadata.refresh.interval.ms" } else { "metadata.max.age.ms" }
}

/// Whether the coordinator may start a member's session again when it handles this message.
fn renews_session(message: &MessageView) -> bool {
    let is_heartbeat = matches!(message.api, Api::Heartbeat | Api::ConsumerGroupHeartbeat | Api::ShareGroupHeartbeat);
    !message.is_response && (is_heartbeat || matches!(message.api, Api::JoinGroup | Api::SyncGroup | Api::OffsetCommit))
}

/// The state of the consumer or share consumer with this name.
fn consumer_state(snapshot: &Snapshot, name: &Name) -> Option<ConsumerState> {
    let consumer = snapshot.consumers.iter().find(|own| own.name == *name).map(|own| own.state);
    consumer.or_else(|| snapshot.share_consumers.iter().find(|own| own.name == *name).map(|own| own.consumer_state))
}

impl Simulation {
    /// Reads everything in `snapshot` except its timers.
    pub(super) fn timers(&self, snapshot: &Snapshot) -> Vec<Timer> {
        let mut timers = Timers(Vec::new());
        for consumer in &snapshot.consumers {
            self.add_poll_timer(consumer, &mut timers);
            self.add_assignment_refresh(consumer, &mut timers);
        }
        // A coordinator that is not running expires nothing, and its successor starts every timer afresh.
        for group in snapshot.groups.iter().filter(|group| self.is_running(group.coordinator)) {
            for member in &group.members {
                self.add_session(group, member, snapshot, &mut timers);
            }
            self.add_barrier(group, &mut timers);
            self.add_leader_refresh(group, snapshot, &mut timers);
        }
        self.add_locks(snapshot, &mut timers);
        self.add_producer_timers(snapshot, &mut timers);
        self.add_transactions(snapshot, &mut timers);
        self.add_broker_sessions(snapshot, &mut timers);
        self.add_replica_lags(&mut timers);

        let Timers(mut timers) = timers;
        timers.retain(|timer| timer.until >= self.now());
        timers.order_by_key(|timer| timer.until);
        timers
    }

    fn is_running(&self, broker: Option<u32>) -> bool {
        let mut brokers = self.brokers.iter().zip(&self.processes);
        brokers.any(|(own, process)| Some(own.id()) == broker && process.is_running())
    }

    /// Whether a topic has more partitions than a client knows of.
    fn has_grown(&self, topic: &str, known: u32) -> bool {
        let topic = self.controller.image().topics.get(topic);
        topic.is_some_and(|topic| (1..topic.partitions.len()).contains(&(known as usize)))
    }

    fn add_poll_timer(&self, consumer: &ConsumerSnapshot, timers: &mut Timers) {
        let Some(deadline) = consumer.poll_deadline else { return };
        let (kind, until) = match self.now() < deadline.until {
            true => (TimerKind::PollInterval, deadline.until),
            false => (TimerKind::PollCheck, deadline.noticed),
        };
        timers.add(kind, Owner::Consumer(Rc::clone(&consumer.name)), (deadline.since, until), "max.poll.interval.ms");
    }

    fn add_session(
        &self,
        group: &GroupSnapshot,
        member: &GroupMemberSnapshot,
        snapshot: &Snapshot,
        timers: &mut Timers,
    ) {
        // A classic member cannot expire while it waits for its JoinGroup response.
        let Some(until) = member.session_ends.filter(|_| !member.is_joining) else { return };
        let Some(name) = &member.consumer else { return };
        let Some(state) = consumer_state(snapshot, name) else { return };
        let node = NodeId::Consumer { name: Rc::clone(name) };
        let is_cut_off = group.coordinator.is_some_and(|id| self.runtime.links.is_cut(&node, &NodeId::Broker { id }));
        let is_blocked = snapshot.consumers.iter().any(|it| it.name == *name && it.is_heartbeat_blocked_until(until));
        if member.is_current && state.sends_heartbeats() && !is_cut_off && !is_blocked {
            return;
        }

        // The end of a session is not known while a request that will renew it is still on its way.
        let Some(coordinator) = group.coordinator.and_then(|id| self.broker_with_id(id)) else { return };
        let is_renewal = |message: &MessageView| message.from == node && renews_session(message);
        let mut in_transit = self.runtime.queue.entries().filter_map(|entry| match &entry.body {
            Body::Message(message, ..) => Some(message),
            Body::Timer(_) => None,
        });
        if coordinator.unread_requests().any(|message| is_renewal(message))
            || (member.is_current && !is_cut_off && in_transit.any(|message| is_renewal(message)))
        {
            return;
        }

        // The end of a join phase removes a dynamic member, and starts the session of a static member again.
        let join_end = if group.state == GroupState::PreparingRebalance { group.due } else { None };
        let is_affected = member.instance.is_none() || group.members.iter().any(|other| other.is_joining);
        if is_affected && join_end.is_some_and(|end| end < until) {
            return;
        }

        // A member that misses its step in a rebalance is removed before its session expires.
        let client = self.consumers.iter().rfind(|own| own.plan.name == *name);
        if let Some(deadline) = coordinator.step_deadline(group, &member.member).filter(|due| *due < until) {
            let timeout = client.map_or(Duration::ZERO, |client| client.plan.settings.member.rebalance_timeout);
            let owner = Owner::Consumer(Rc::clone(name));
            return timers.add(
                TimerKind::RebalanceTimeout,
                owner,
                ending_at(deadline, timeout),
                "max.poll.interval.ms",
            );
        }

        let (config, timeout) = match group.group_type {
            GroupType::Consumer if !member.is_classic => {
                ("group.consumer.session.timeout.ms", self.group_millis(&group.group, "consumer.session.timeout.ms"))
            }
            GroupType::Share => {
                ("group.share.session.timeout.ms", self.group_millis(&group.group, "share.session.timeout.ms"))
            }
            _ => ("session.timeout.ms", client.map_or(Duration::ZERO, |client| client.session_timeout())),
        };
        let kind = if member.is_current { TimerKind::Session } else { TimerKind::OldSession };
        timers.add(kind, Owner::Consumer(Rc::clone(name)), ending_at(until, timeout), config);
    }

    fn group_millis(&self, group: &str, config: &str) -> Duration {
        let entries = self.controller.configs(None).group_entries(group);
        let value = entries.into_iter().find(|entry| entry.name == config).and_then(|entry| entry.value);
        Duration::from_millis(value.and_then(|millis| millis.parse().ok()).unwrap_or(0))
    }

    fn add_barrier(&self, group: &GroupSnapshot, timers: &mut Timers) {
        let Some(until) = group.due else { return };
        if group.state != GroupState::PreparingRebalance {
            return;
        }
        let owner = Owner::Group(Rc::clone(&group.group));
        if group.members.iter().all(|member| member.is_joining) {
            let config = "group.initial.rebalance.delay.ms";
            let delay = self.controller.configs(group.coordinator).broker_millis(config);
            let coordinator = group.coordinator.and_then(|id| self.broker_with_id(id));
            let end = coordinator.map_or(until, |broker| broker.initial_delay_end(group, until, delay));
            return timers.add(TimerKind::InitialDelay, owner, (ending_at(until, delay).0, end), config);
        }
        // Static members are not removed for being late. If none has rejoined, the timer only starts again.
        if group.members.iter().all(|member| member.instance.is_some() && !member.is_joining) {
            return;
        }
        // The rebalance timeout is the longest `max.poll.interval.ms` of the members.
        let members = self.consumers.iter().filter(|it| it.plan.settings.member.group.as_ref() == Some(&group.group));
        let timeout = members.map(|it| it.plan.settings.member.rebalance_timeout).max().unwrap_or_default();
        timers.add(TimerKind::RebalanceTimeout, owner, ending_at(until, timeout), "max.poll.interval.ms");
    }

    /// In a classic group, only the leader's metadata decides which partitions are assigned.
    fn add_leader_refresh(&self, group: &GroupSnapshot, snapshot: &Snapshot, timers: &mut Timers) {
        let Some(member) = group.members.iter().find(|it| Some(&it.member) == group.leader.as_ref()) else { return };
        let Some(leader) = snapshot.consumers.iter().find(|it| Some(&it.name) == member.consumer.as_ref()) else {
            return;
        };
        if leader.state.sends_heartbeats() {
            self.add_refresh(leader, &|_| true, timers);
        }
    }

    /// A consumer that assigns itself a whole topic reads a new partition once its metadata shows it.
    fn add_assignment_refresh(&self, consumer: &ConsumerSnapshot, timers: &mut Timers) {
        if consumer.state == ConsumerState::Running {
            self.add_refresh(consumer, &|topic| consumer.whole_topics.contains(topic), timers);
        }
    }

    /// Adds a consumer's next metadata refresh, if a topic that `matters` has grown since the last one.
    fn add_refresh(&self, consumer: &ConsumerSnapshot, matters: &dyn Fn(&Name) -> bool, timers: &mut Timers) {
        let is_stale = |(topic, known): &(Name, Option<u32>)| {
            matters(topic) && known.is_some_and(|known| self.has_grown(topic, known))
        };
        if let Some(until) = consumer.metadata_due
            && consumer.topics.iter().any(is_stale)
            && let Some(client) = self.consumers.iter().rfind(|own| own.plan.name == consumer.name)
        {
            let owner = Owner::Consumer(Rc::clone(&consumer.name));
            let span = ending_at(until, client.plan.settings.metadata_age_max);
            timers.add(TimerKind::Metadata, owner, span, metadata_config(consumer.is_librdkafka));
        }
    }

    fn add_locks(&self, snapshot: &Snapshot, timers: &mut Timers) {
        for client in &snapshot.share_consumers {
            if client.consumer_state.sends_heartbeats() && !client.is_paused {
                continue;
            }
            let records = snapshot.share_partitions.iter().flat_map(|partition| &partition.in_flight);
            let own = records.filter(|record| record.member.as_ref() == Some(&client.member));
            if let Some(until) = own.filter_map(|record| record.locked_until).min() {
                let span = ending_at(until, self.group_millis(&client.group, "share.record.lock.duration.ms"));
                let owner = Owner::Consumer(Rc::clone(&client.name));
                timers.add(TimerKind::RecordLock, owner, span, "group.share.record.lock.duration.ms");
            }
        }
    }

    fn add_producer_timers(&self, snapshot: &Snapshot, timers: &mut Timers) {
        for producer in &snapshot.producers {
            if producer.condition() != ProducerCondition::Running {
                continue;
            }
            let owner = || Owner::Producer(Rc::clone(&producer.name));
            if let Some(call) = producer.calls.first()
                && let Some(until) = call.deadline
            {
                timers.add(TimerKind::BlockedCall, owner(), (call.since, until), "max.block.ms");
            }
            if let Some(until) = producer.metadata_due
                && producer.metadata.iter().any(|(topic, known)| self.has_grown(topic, *known))
            {
                let since = producer.metadata_refreshed.unwrap_or_default();
                timers.add(TimerKind::Metadata, owner(), (since, until), metadata_config(producer.is_librdkafka));
            }
        }
    }

    fn add_transactions(&self, snapshot: &Snapshot, timers: &mut Timers) {
        for open in &snapshot.transactions {
            let is_ending = open.pending_state.is_some_and(|state| state != TransactionState::Ongoing);
            if open.state != TransactionState::Ongoing || is_ending || !self.is_running(open.coordinator) {
                continue;
            }
            // The abort must be written to the state log, which needs enough replicas.
            let topic = snapshot.topics.iter().find(|topic| *topic.name == *TRANSACTION_STATE);
            let Some(log) = topic.and_then(|topic| topic.partitions.get(open.partition as usize)) else { continue };
            let running = log.isr.iter().filter(|id| self.is_running(Some(**id))).count();
            if running < log.replicas.len().min(log.min_isr as usize) {
                continue;
            }
            let Some(coordinator) = open.coordinator.and_then(|id| self.broker_with_id(id)) else { continue };
            let Some(since) = open.started else { continue };
            let until = coordinator.abort_time(since + open.timeout, self.now());
            let owner = Owner::Transaction(Rc::clone(&open.transactional_id));
            timers.add(TimerKind::Transaction, owner, (since, until), "transaction.timeout.ms");
        }
    }

    fn add_broker_sessions(&self, snapshot: &Snapshot, timers: &mut Timers) {
        for (broker, process) in snapshot.brokers.iter().zip(&self.processes) {
            if broker.is_fenced || snapshot.controller.is_none() || process.has_session() {
                continue;
            }
            // The queue keeps the timers of earlier sessions too.
            let sessions = self.runtime.queue.entries().filter_map(|entry| match entry.body {
                Body::Timer(queue::Timer::Session { broker: id, generation }) if id == broker.id => {
                    Some((generation, entry.time))
                }
                _ => None,
            });
            let Some((_, until)) = sessions.max() else { continue };
            let config = "broker.session.timeout.ms";
            let span = ending_at(until, self.controller.configs(None).broker_millis(config));
            timers.add(TimerKind::BrokerSession, Owner::Broker(broker.id), span, config);
        }
    }

    /// Adds the first removal from an ISR for each follower that is behind and cannot fetch.
    fn add_replica_lags(&self, timers: &mut Timers) {
        for (follower, process) in self.brokers.iter().zip(&self.processes) {
            let mut first: Option<(Time, Time)> = None;
            // Only the controller can change an ISR, so the leader must reach it.
            let leaders = self.brokers.iter().zip(&self.processes).filter(|(_, process)| process.has_session());
            for (leader, _) in leaders {
                let is_cut_off = self.runtime.links.is_cut(&leader.node(), &follower.node());
                if process.is_running() && !follower.fetches_held() && !is_cut_off {
                    continue;
                }
                let behind = leader.replicas().iter().filter_map(|(.., replica)| {
                    let leadership = replica.leadership().filter(|own| own.isr.contains(&follower.id()))?;
                    let remote = leadership.remotes.iter().find(|remote| remote.id == follower.id())?;
                    (remote.log_end_offset != Some(replica.log.log_end_offset)).then_some(remote.last_caught_up)
                });
                let removal = behind.min().map(|since| (leader.isr_removal_time(since, self.now()), since));
                first = first.into_iter().chain(removal).min();
            }
            if let Some((until, since)) = first {
                let owner = Owner::Broker(follower.id());
                timers.add(TimerKind::ReplicaLag, owner, (since, until), "replica.lag.time.max.ms");
            }
        }
    }
}
