//! Leader elections triggered by ElectLeaders requests and by periodic checks.
//!
//! `change.rs` chooses the leader. A periodic check is scheduled only when it could have an effect.

use std::rc::Rc;

use protocol::command::{ElectionKind, PartitionName, PartitionOutcome};
use protocol::error::KafkaError;
use protocol::ids::{Target, TopicPartition};
use protocol::limits::ELECTIONS_MAX;
use protocol::time::Duration;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use super::Controller;
use super::partitions::at;
use crate::change::Election;
use crate::errors::{Code, no_such_partition};

impl Controller {
    /// Handles ElectLeaders. A request for all partitions omits those that need no election from its response.
    pub(super) fn elect_leaders(
        &mut self,
        kind: ElectionKind,
        partitions: Option<&[TopicPartition]>,
        outbox: &mut Outbox,
    ) -> Vec<PartitionOutcome> {
        let all;
        let asked = match partitions {
            Some(partitions) => partitions,
            None => {
                all = self.find_partitions(|_| true);
                &all
            }
        };
        let mut outcomes = Vec::new();
        for partition in asked {
            let error = self.elect_one(kind, partition, outbox).err();
            let is_needless = error.as_ref() == Some(&KafkaError::from(Code::ElectionNotNeeded));
            if partitions.is_some() || !is_needless {
                outcomes.push(outcome(partition, error));
            }
        }
        outcomes
    }

    fn elect_one(
        &mut self,
        kind: ElectionKind,
        partition: &TopicPartition,
        outbox: &mut Outbox,
    ) -> Result<(), KafkaError> {
        let Some(known) = self.partition(partition) else {
            return Err(no_such_partition(partition, self.image.topics.contains_key(&partition.topic)));
        };
        let (election, is_needless, missing) = match kind {
            ElectionKind::Preferred => {
                let is_preferred = known.leader.is_some() && known.leader == known.replicas.first().copied();
                (Election::Preferred, is_preferred, Code::PreferredLeaderNotAvailable)
            }
            ElectionKind::Unclean => (Election::Unclean, known.leader.is_some(), Code::EligibleLeadersNotAvailable),
        };
        if is_needless {
            return Err(Code::ElectionNotNeeded.into());
        }
        if self.elect(partition, election, outbox) { Ok(()) } else { Err(missing.into()) }
    }

    /// Schedules the next run of each periodic check that could have an effect.
    pub(super) fn arm_checks(&mut self, outbox: &mut Outbox) {
        let view = self.configs(None);
        let balances = view.broker_flag("auto.leader.rebalance.enable");
        let balance_every = Duration::from_secs(view.broker_number("leader.imbalance.check.interval.seconds") as u64);
        let unclean_every = view.broker_millis("unclean.leader.election.interval.ms");
        if self.preferred_due.is_none() && balances && self.imbalanced.iter().any(|one| self.could_balance(one)) {
            let due = self.next_check(balance_every, outbox.now());
            self.preferred_due = Some(due);
            outbox.wake(Target::Controller, due, Timer::PreferredLeaders);
        }
        if self.unclean_due.is_none() && self.leaderless.iter().any(|one| self.could_elect_unclean(one)) {
            let due = self.next_check(unclean_every, outbox.now());
            self.unclean_due = Some(due);
            outbox.wake(Target::Controller, due, Timer::UncleanElections);
        }
    }

    fn could_balance(&self, partition: &TopicPartition) -> bool {
        self.partition(partition).is_some_and(|known| {
            known.replicas.first().is_some_and(|preferred| known.isr.contains(preferred) && self.is_active(*preferred))
        })
    }

    fn could_elect_unclean(&self, partition: &TopicPartition) -> bool {
        let topic = self.image.topics.get(&partition.topic);
        topic.is_some_and(|topic| {
            let known = topic.partitions.get(partition.partition as usize);
            known.is_some_and(|known| known.replicas.iter().any(|replica| self.is_active(*replica)))
                && self.configs(None).topic_flag(topic, "unclean.leader.election.enable")
        })
    }

    /// `maybeBalancePartitionLeaders`: elects the preferred replica wherever possible.
    pub(super) fn balance_leaders(&mut self, outbox: &mut Outbox) {
        let off = Rc::clone(&self.imbalanced);
        let due: Vec<_> = off.iter().filter(|one| self.could_balance(one)).take(ELECTIONS_MAX).collect();
        for partition in &due {
            self.elect(partition, Election::Preferred, outbox);
        }
        if due.len() == ELECTIONS_MAX {
            self.preferred_due = Some(outbox.now());
            outbox.wake(Target::Controller, outbox.now(), Timer::PreferredLeaders);
        }
    }

    /// `maybeElectUncleanLeaders`: runs unclean elections for leaderless partitions of topics that allow them.
    pub(super) fn elect_unclean_leaders(&mut self, outbox: &mut Outbox) {
        let leaderless = Rc::clone(&self.leaderless);
        let due: Vec<_> = leaderless.iter().filter(|one| self.could_elect_unclean(one)).take(ELECTIONS_MAX).collect();
        for partition in &due {
            self.elect(&at(&partition.topic, partition.partition), Election::Unclean, outbox);
        }
        if due.len() == ELECTIONS_MAX {
            self.unclean_due = Some(outbox.now());
            outbox.wake(Target::Controller, outbox.now(), Timer::UncleanElections);
        }
    }
}

/// The result of an Admin request for one partition.
pub(super) fn outcome(partition: &TopicPartition, error: Option<KafkaError>) -> PartitionOutcome {
    let partition = PartitionName { topic: partition.topic.to_string(), partition: partition.partition };
    PartitionOutcome { partition, error, low_watermark: None }
}
