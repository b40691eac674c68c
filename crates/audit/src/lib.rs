//! What has happened to the data of a run. This is the interface; nothing fills it yet.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

use std::rc::Rc;

use engine::event::{Name, Record, TopicPartition};
use engine::{Event, KafkaError, Moment, Observer, Snapshot, Time};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Harm {
    Lost,
    Duplicated,
    Skipped,
    Reordered,
    Reprocessed,
}

impl Harm {
    /// The worst first.
    pub const ALL: [Harm; 5] = [Harm::Lost, Harm::Duplicated, Harm::Skipped, Harm::Reordered, Harm::Reprocessed];
}

/// A record that has suffered a harm.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    pub harm: Harm,
    pub time: Time,
    pub partition: TopicPartition,
    /// For a duplicate, that of the extra copy. `None` for a lost record that never reached a log.
    pub offset: Option<u64>,
    pub record: Option<Rc<Record>>,
    /// The group, if the harm is in its processing.
    pub group: Option<Name>,
}

/// The sends of one producer that were reported as failed.
#[derive(Clone, Debug, PartialEq)]
pub struct FailedSends {
    pub producer: Name,
    pub count: u64,
    pub last_error: KafkaError,
}

/// Related records, which have one key and belong in several topics, that do not count exactly once in each.
#[derive(Clone, Debug, PartialEq)]
pub struct UnevenWrite {
    pub key: Name,
    /// How many are in each topic, without aborted and open ones. 0 means partly written, and 2 repeated.
    pub copies: Vec<(Name, u32)>,
    /// The producer has crashed, closed or gone on to another key, so the rest is not on its way.
    pub is_abandoned: bool,
}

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
    pub fn of(_snapshot: &Snapshot) -> Availability {
        Availability::default()
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Audit {}

impl Observer for Audit {
    fn observe(&mut self, _moment: Moment, _events: &[Event]) {}
}

impl Audit {
    /// How many records have suffered a harm so far.
    pub fn count(&self, _harm: Harm) -> u64 {
        0
    }

    /// The latest findings of a harm, oldest first.
    pub fn findings(&self, _harm: Harm) -> Vec<Finding> {
        Vec::new()
    }

    /// The worst harm to the record that the leader has at an offset. That is never `Lost`.
    pub fn harm_at(&self, _topic: &str, _partition: u32, _offset: u64) -> Option<Harm> {
        None
    }

    pub fn is_lost(&self, _record: &Record) -> bool {
        false
    }

    /// How many records of a producer are lost.
    pub fn lost_by(&self, _producer: &str) -> u64 {
        0
    }

    pub fn failed_sends(&self) -> Vec<FailedSends> {
        Vec::new()
    }

    /// The latest keys that are not once in each of these topics, oldest first.
    pub fn uneven_writes(&self, _topics: &[&str]) -> Vec<UnevenWrite> {
        Vec::new()
    }

    /// How many records lie before the offsets at which a group started.
    pub fn before_start(&self, _group: &str) -> u64 {
        0
    }
}
