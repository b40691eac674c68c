//! Explains why a record was, for example, lost or duplicated. A cause is reported only if both the record's history
//! and the configs confirm it.

use audit::Harm;
use engine::client::libraries::{Acks, CommitStyle, Library};
use engine::config_view::ConfigsOf;
use engine::event::DeleteReason;
use engine::scenario::{ConsumerSpec, ProducerSpec};
use moves::variation;

use super::history::{Fact, History};
use crate::aim::partition_state;
use crate::configs::{commits_early, delivery, producer_named, resets_to_latest};
use crate::fault::Effect;
use crate::names::{
    ACKS, AWAY, COMMIT_STYLE, GROUP_ID, IDEMPOTENCE, IN_FLIGHT, OFFSETS_RETENTION, POLL_INTERVAL, PROCESSING,
    REPLICATION_FACTOR, RESET, RETENTION_SIZE, RETENTION_TIME, RETRIES, STORAGE, TRANSACTIONAL_ID, UNCLEAN,
};
use crate::trial::Trial;

pub struct Cause {
    pub sentence: String,
    pub blamed: Vec<&'static str>,
    /// Whether Kafka is meant to behave like this.
    pub is_normal: bool,
}

pub fn blame(names: &[&'static str], sentence: impl Into<String>) -> Cause {
    Cause { sentence: sentence.into(), blamed: names.to_vec(), is_normal: false }
}

pub fn of_harm(trial: &Trial, history: &History) -> Cause {
    let case = Case { trial, history };
    let (cause, what_happened) = match history.harmed.harm {
        Harm::Lost => (case.lost(), "The producer reported a record as sent, but the leader does not have it."),
        Harm::Duplicated => (case.duplicated(), "A record was written to the log twice."),
        Harm::Skipped => (case.skipped(), "The group moved past a record that it had not processed."),
        Harm::Reordered => (case.reordered(), "Two records with the same key arrived in the wrong order."),
        Harm::Reprocessed => (case.reprocessed(), "The group processed a record a second time."),
    };
    cause.unwrap_or_else(|| blame(&[], what_happened))
}

/// Returns the affected record's consumer if the problem occurred in a group, and otherwise the record's producer.
pub fn client(trial: &Trial, history: &History) -> Option<String> {
    let Some(group) = &history.harmed.group else { return Some(history.harmed.record.as_ref()?.producer.to_string()) };
    let mut shares = trial.scenario.share_consumers.iter();
    let share = shares.find(|spec| spec.configs.get(GROUP_ID).is_some_and(|id| **id == **group));
    Case { trial, history }.consumer().map(|spec| &spec.name).or(share.map(|spec| &spec.name)).cloned()
}

struct Case<'a> {
    trial: &'a Trial,
    history: &'a History,
}

impl Case<'_> {
    fn has(&self, fact: Fact) -> bool {
        self.history.has(fact)
    }

    fn producer(&self) -> Option<ProducerSpec> {
        producer_named(&self.trial.scenario, &self.history.harmed.record.as_ref()?.producer)
    }

    /// Returns the consumer that polled the record. If no consumer did, returns any member of the group.
    fn consumer(&self) -> Option<&ConsumerSpec> {
        let group = self.history.harmed.group.as_deref()?;
        self.trial.scenario.consumers.iter().find(|spec| match &self.history.consumer {
            Some(name) => *spec.name == **name,
            None => spec.configs.get(GROUP_ID).unwrap_or(&spec.name) == group,
        })
    }

    /// Whether `unclean.leader.election.enable` caused an unclean election. Even when that config is off, Kafka can
    /// elect the last known leader.
    fn has_unclean_election(&self) -> bool {
        let topic = ConfigsOf::Topic(self.history.harmed.partition.topic.to_string());
        let configs = self.trial.run.simulation.configs(&topic).unwrap_or_default();
        let value = configs.iter().find(|it| &*it.name == UNCLEAN).and_then(|it| it.value.as_deref());
        self.has(Fact::UncleanElection) && value.is_some_and(|value| value.eq_ignore_ascii_case("true"))
    }

    fn lost(&self) -> Option<Cause> {
        let state = self.trial.run.simulation.snapshot(0);
        let replicas = partition_state(&state, &self.history.harmed.partition)?.replicas.len();
        let is_erased = self.has(Fact::DiskLost { had_appended: true });
        let acks = self.producer().map(|spec| delivery(&spec).acks);
        Some(match acks {
            _ if is_erased && replicas == 1 => blame(
                &[STORAGE, REPLICATION_FACTOR],
                "The partition's only replica is on ephemeral storage, so its records are gone after a restart.",
            ),
            _ if self.has(Fact::Appended) && self.has_unclean_election() => blame(
                if matches!(acks, Some(Acks::None | Acks::Leader)) { &[UNCLEAN, ACKS] } else { &[UNCLEAN] },
                "An unclean election chose an out-of-sync replica as the leader, and that replica did not have the \
                 record.",
            ),
            _ if is_erased => blame(
                &[STORAGE],
                "The broker that stored the record restarted with an empty disk, so the leader does not have the \
                     record.",
            ),
            Some(Acks::None) => blame(&[ACKS], "With acks=0, a record counts as sent before any broker has stored it."),
            Some(Acks::Leader) if self.has(Fact::LeaderChanged) => blame(
                &[ACKS],
                "With acks=1, the leader acknowledges a record before replicating it, so a new leader may not have \
                 it.",
            ),
            _ => return None,
        })
    }

    fn resent(&self) -> Option<Cause> {
        let is_resent = self.has(Fact::SendFailed) && self.producer()?.application.resends();
        let sentence = "The producer gave up and your framework sent the record again. Idempotence does not detect such \
             duplicates.";
        is_resent.then(|| blame(&[RETRIES], sentence))
    }

    fn duplicated(&self) -> Option<Cause> {
        let producer = self.producer()?;
        if self.history.times(Fact::Appended).count() > 1 {
            let sentence = "The producer retried a record that was already written. Without idempotence, the broker stores it \
                 again.";
            let is_retry = self.has(Fact::Retried) && !delivery(&producer).is_idempotent;
            return self.resent().or_else(|| is_retry.then(|| blame(&[IDEMPOTENCE], sentence)));
        }
        let sentence = "Without a transaction, the output and the input offset are written separately. Reading an input again \
             duplicates its output.";
        let is_plain_output = self.has(Fact::Derived) && !producer.configs.contains_key(TRANSACTIONAL_ID);
        is_plain_output.then(|| blame(&[COMMIT_STYLE], sentence))
    }

    fn reordered(&self) -> Option<Cause> {
        if self.history.harmed.group.is_some() {
            let sentence = "The key moved to another partition, and Kafka guarantees order only within a partition.";
            return self.has(Fact::KeyMoved).then(|| blame(&[], sentence));
        }
        let own = delivery(&self.producer()?);
        let sentence = "Without idempotence, a later request can succeed while an earlier one waits for its retry.";
        let is_overtaken = self.has(Fact::Retried) && !own.is_idempotent && own.in_flight > 1;
        self.resent().or_else(|| is_overtaken.then(|| blame(&[IDEMPOTENCE, IN_FLIGHT], sentence)))
    }

    fn skipped(&self) -> Option<Cause> {
        if self.has(Fact::Polled) && self.has(Fact::CommittedPast) {
            return self.consumer().filter(|spec| commits_early(spec)).map(early_commit);
        }
        if self.has(Fact::Deleted) {
            return self.deleted();
        }
        if self.has_unclean_election() {
            return Some(blame(
                &[UNCLEAN],
                "After an unclean election, the group's position no longer matched the log.",
            ));
        }
        if [true, false].into_iter().any(|had_appended| self.has(Fact::DiskLost { had_appended })) {
            return Some(blame(
                &[STORAGE],
                "A broker restarted with an empty disk, and the group skipped a record that it had not processed.",
            ));
        }
        self.consumer().filter(|spec| resets_to_latest(spec))?;
        let (blamed, reason): (&[&'static str], _) = if self.has(Fact::OffsetRemoved) {
            (&[RESET, OFFSETS_RETENTION], "The group's committed offset was gone")
        } else if self.has(Fact::PositionLost) {
            (&[RESET], "The group's position was out of range")
        } else if self.has(Fact::CommittedBefore) || self.has(Fact::CommittedPast) {
            return None;
        } else if self.has(Fact::PartitionAdded) {
            (&[RESET], "A record was written to the new partition before the group discovered it")
        } else {
            (&[RESET], "The group had not committed an offset for the partition yet")
        };
        Some(blame(blamed, format!("{reason}, so auto.offset.reset=latest skipped to the end of the log.")))
    }

    fn deleted(&self) -> Option<Cause> {
        let limits = [(DeleteReason::Time, RETENTION_TIME), (DeleteReason::Size, RETENTION_SIZE)];
        let (_, limit) = limits.into_iter().find(|(reason, _)| self.has(Fact::SegmentDeleted(*reason)))?;
        Some(if self.trial.injections.iter().any(|it| matches!(it.fault.effect, Effect::Away(_))) {
            blame(&[limit, AWAY], format!("The group was down for so long that {limit} deleted an unprocessed record."))
        } else {
            blame(&[limit], format!("The group fell so far behind that {limit} deleted an unprocessed record."))
        })
    }

    fn reprocessed(&self) -> Option<Cause> {
        let polled_again = self.history.times(Fact::Polled).nth(1)?;
        let is_earlier = |fact| self.history.first(fact).is_some_and(|time| time < polled_again);
        if is_earlier(Fact::CommittedPast) || is_earlier(Fact::PositionLost) {
            return None;
        }
        let (blamed, reason): (&[&'static str], _) = if is_earlier(Fact::ConsumerCrashed) {
            (&[COMMIT_STYLE], "The consumer crashed between processing a record and committing its offset")
        } else if is_earlier(Fact::PollTimedOut) {
            (&[POLL_INTERVAL, PROCESSING], "The consumer exceeded max.poll.interval.ms before it committed the record")
        } else {
            (&[], "The record's offset was not committed yet")
        };
        let is_frozen = self.trial.injections.iter().any(|it| matches!(it.fault.effect, Effect::Freeze(_)));
        let is_too_slow = is_earlier(Fact::PollTimedOut) && !is_frozen;
        let is_normal = !is_too_slow && (is_earlier(Fact::ConsumerCrashed) || !self.trial.injections.is_empty());
        Some(Cause { is_normal, ..blame(blamed, format!("{reason}, so the group read it again.")) })
    }
}

fn early_commit(spec: &ConsumerSpec) -> Cause {
    let library = Library::of_consumer(spec.client.as_deref());
    let during_work = "can auto-commit a record while you are still processing it";
    let sentence = if variation::commit_order(spec) == "before" {
        "Your consumer commits a record's offset before it processes the record.".to_owned()
    } else if spec.application.poll_ahead.is_some() {
        "Your framework polls ahead of processing, so auto-commit includes records that are not processed yet."
            .to_owned()
    } else if library.commit == CommitStyle::BeforeRecord {
        format!("{} commits each record before it passes the record to your code.", library.name)
    } else if library.is_librdkafka() && library.id != "librdkafka" {
        format!("Your library is built on librdkafka, which {during_work}.")
    } else {
        format!("{} {during_work}.", library.name)
    };
    blame(&[COMMIT_STYLE], sentence)
}
