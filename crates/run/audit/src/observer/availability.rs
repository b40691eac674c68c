//! What cannot be read or written now, and which producers have waited too long for an acknowledgement.

use std::rc::Rc;

use engine::event::{Name, RecordId, TopicPartition};
use engine::simulation::evidence::Evidence;
use engine::snapshot::BrokerState;
use engine::{Duration, NodeId, Snapshot, Time};

use crate::Audit;
use crate::findings::FINDINGS_MAX;
use crate::producers::{Producer, Wait};

/// How long a producer must go without an acknowledgement for a partition to count as unavailable.
pub const OUTAGE_MIN: Duration = Duration::from_secs(30);
/// A producer whose sends fail quickly still has records for a partition if it sends the next one within this time.
const RESEND_GAP_MAX: Duration = Duration::from_secs(5);

/// The partitions of user topics that cannot be read or written now.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Availability {
    pub partition_count: usize,
    /// They have no running leader.
    pub unreadable: Vec<TopicPartition>,
    /// Those, and the ones with too few in-sync replicas for `acks=all`.
    pub unwritable: Vec<TopicPartition>,
}

impl Availability {
    pub fn of(snapshot: &Snapshot) -> Availability {
        let is_running = |id| {
            let mut brokers = snapshot.brokers.iter();
            brokers.any(|it| it.id == id && matches!(it.state, BrokerState::Running | BrokerState::ShuttingDown))
        };
        let mut found = Availability::default();
        for topic in snapshot.topics.iter().filter(|topic| !topic.is_internal) {
            found.partition_count += topic.partitions.len();
            for state in &topic.partitions {
                let name = || TopicPartition { topic: Rc::clone(&topic.name), partition: state.partition };
                let is_led = state.leader.is_some_and(is_running);
                if !is_led {
                    found.unreadable.push(name());
                }
                if !is_led || state.isr.len() < state.replicas.len().min(state.min_isr as usize) {
                    found.unwritable.push(name());
                }
            }
        }
        found
    }
}

/// A running producer that could reach a live broker had records for a partition, and got no acknowledgement from it
/// for at least [`OUTAGE_MIN`].
#[derive(Clone, Debug, PartialEq)]
pub struct Outage {
    pub producer: Name,
    pub partition: TopicPartition,
    pub since: Time,
    pub until: Time,
}

impl Producer {
    pub(super) fn pause_failed_waits(&mut self, now: Time) {
        let failed = self.routes.iter().filter_map(|(index, route)| match route.wait {
            Wait::Since(since) if self.void.contains(route.last_sent) => Some((index, since)),
            _ => None,
        });
        for (index, since) in failed.collect::<Vec<_>>() {
            self.routes.entry(index).wait = Wait::Failed { since, at: now };
        }
    }
}

impl Audit {
    /// The first outages that have ended, and all that go on. It takes the time because the clock also moves between
    /// entries.
    pub fn unavailable(&self, now: Time) -> Vec<Outage> {
        let mut outages = self.past_outages.to_vec();
        for (instance, producer) in self.producers.iter() {
            outages.extend(producer.routes.iter().filter_map(|(index, it)| self.outage(instance, index, it.wait, now)));
        }
        outages
    }

    /// The partitions for which a running producer has unacknowledged records, each with the producer's name and the
    /// time since which it has had no acknowledgement there.
    pub fn unacknowledged(&self, evidence: Evidence) -> Vec<(Name, TopicPartition, Time)> {
        let mut waits = Vec::new();
        for (_, producer) in self.producers.iter().filter(|(instance, _)| evidence.is_producer_running(*instance)) {
            for (index, route) in producer.routes.iter() {
                if let Wait::Since(since) = route.wait {
                    waits.push((Rc::clone(&producer.name), self.partitions.name(index).clone(), since));
                }
            }
        }
        waits
    }

    fn outage(&self, instance: u32, index: usize, wait: Wait, now: Time) -> Option<Outage> {
        let (since, until) = match wait {
            Wait::None => return None,
            Wait::Since(since) => (since, now),
            Wait::Failed { since, at } => (since, at),
        };
        let producer = self.producers.get(RecordId { producer: instance, number: 0 })?;
        let since = since.max(producer.connected_since?);
        (since + OUTAGE_MIN <= until).then(|| Outage {
            producer: Rc::clone(&producer.name),
            partition: self.partitions.name(index).clone(),
            since,
            until,
        })
    }

    #[inline]
    pub(super) fn wait_ended(&mut self, instance: u32, index: usize, wait: Wait) {
        let is_short = matches!(wait, Wait::Since(since) if self.now < since + OUTAGE_MIN);
        if !is_short
            && self.past_outages.len() < FINDINGS_MAX
            && let Some(outage) = self.outage(instance, index, wait, self.now)
        {
            Rc::make_mut(&mut self.past_outages).push(outage);
        }
    }

    fn set_wait(&mut self, instance: u32, index: usize, wait: Wait) {
        if let Some(producer) = self.producers.get_mut(instance) {
            producer.routes.entry(index).wait = wait;
        }
    }

    /// A producer has a new record for a partition, whose last one failed at `at`.
    pub(super) fn resume_wait(&mut self, instance: u32, index: usize, mut since: Time, at: Time) {
        if at + RESEND_GAP_MAX < self.now {
            self.wait_ended(instance, index, Wait::Failed { since, at });
            since = self.now;
        }
        self.set_wait(instance, index, Wait::Since(since));
    }

    /// Nobody waits for a partition that is deleted.
    pub(super) fn end_waits_for(&mut self, index: usize) {
        let waits = self.producers.iter().filter_map(|(instance, it)| Some((instance, it.routes.get(index)?.wait)));
        for (instance, wait) in waits.collect::<Vec<_>>() {
            self.wait_ended(instance, index, wait);
            self.set_wait(instance, index, Wait::None);
        }
    }

    /// A process or a link has changed.
    pub(super) fn update_connections(&mut self, evidence: Evidence) {
        for (instance, before) in self.producers.clone().iter() {
            let node = NodeId::Producer { name: Rc::clone(&before.name) };
            let is_connected = evidence.is_producer_running(instance) && evidence.reaches_a_broker(&node);
            if is_connected != before.connected_since.is_some() {
                before.routes.iter().for_each(|(index, route)| self.wait_ended(instance, index, route.wait));
                if let Some(producer) = self.producers.get_mut(instance) {
                    producer.connected_since = is_connected.then_some(self.now);
                }
            }
        }
    }
}
