//! The audit's findings about related records, such as a trip's fare and its payout, and the records that they apply to.

use audit::UnevenWrite;
use engine::snapshot::{Fate, LogRecord};
use engine::transaction::TransactionState;
use engine::{Command, Scenario, Snapshot};

use super::{Log, fate, id_of, main_producers, marker_in};
use crate::scene::Scene;

/// The number of topics that an application writes for each job, at most.
pub const OUTPUTS_MAX: usize = 2;

/// A topic that the application writes to, with the record of its first job.
pub struct Output {
    pub topic: String,
    pub key: String,
    pub value: String,
}

/// The topics to which the script makes one of these producers send a key. Only the first such producer counts.
pub fn scripted_outputs(scenario: &Scenario, is_own: &dyn Fn(&str) -> bool) -> Vec<Output> {
    let mut author = None;
    let mut outputs: Vec<Output> = Vec::new();
    for scripted in &scenario.script {
        if let Command::Send { producer, topic, key: Some(key), value, .. } = &scripted.command
            && outputs.len() < OUTPUTS_MAX
            && outputs.iter().all(|output| output.topic != *topic)
            && author.map_or_else(|| is_own(producer), |author| author == producer)
        {
            author = Some(producer);
            outputs.push(Output { topic: topic.clone(), key: key.clone(), value: value.clone().unwrap_or_default() });
        }
    }
    outputs
}

/// The jobs of the application whose records are not exactly once in each of its topics, oldest first.
pub struct Uneven(Vec<UnevenWrite>);

pub fn is_repeated(write: &UnevenWrite) -> bool {
    write.copies.iter().any(|(_, copies)| *copies > 1)
}

fn is_part_of(write: &UnevenWrite, record: &LogRecord) -> bool {
    let has_key = record.record.key_text.as_ref() == Some(&write.key);
    let counts = fate(record).is_none_or(|fate| fate == Fate::Committed);
    let has_same_sender = write.records.iter().any(|own| own.producer == record.record.id.producer);
    has_key && counts && has_same_sender
}

/// Whether the record's transaction also wrote another topic, under a key that this topic does not have. That one
/// record may stand for any number of these, as one payout does for many fares.
fn has_counterpart(record: &LogRecord, home: &Log<'_>, logs: &[Log<'_>]) -> bool {
    let producer_id = |entry: &LogRecord| entry.origin.map(|origin| origin.producer_id);
    let is_own = |entry: &&LogRecord| producer_id(entry) == producer_id(record);
    let markers = || home.records().iter().filter(is_own).filter(|entry| marker_in(entry).is_some());
    let begin = markers().rfind(|marker| marker.offset < record.offset).map(|marker| marker.appended);
    let Some(end) = markers().find(|marker| marker.offset > record.offset) else { return false };
    let data = |is_home: bool| {
        let entries = logs.iter().filter(move |it| (it.at.topic == home.at.topic) == is_home).flat_map(Log::records);
        entries.filter(|entry| marker_in(entry).is_none() && entry.record.internal.is_none())
    };
    let mut together = data(false).filter(is_own).filter(|it| begin < Some(it.appended) && it.appended < end.appended);
    together.any(|other| data(true).all(|entry| entry.record.key != other.record.key))
}

/// Whether the job's transaction is committed, and a marker is still on the way to one of its records. That record may
/// have another key.
fn awaits_commit_marker(write: &UnevenWrite, logs: &[Log<'_>], snapshot: &Snapshot) -> bool {
    let producer_id = |entry: &LogRecord| entry.origin.map(|origin| origin.producer_id);
    let is_committing = |entry: &&LogRecord| {
        let mut known = snapshot.transactions.iter().filter(|it| it.state == TransactionState::PrepareCommit);
        fate(entry) == Some(Fate::Open) && known.any(|it| Some(it.producer_id) == producer_id(entry))
    };

    // The transaction's records are those that come after the markers of the transaction before it.
    logs.iter().flat_map(Log::records).filter(is_committing).any(|open| {
        logs.iter().any(|log| {
            let own = log.records().iter().rev().filter(|entry| producer_id(entry) == producer_id(open));
            let mut current = own.take_while(|entry| marker_in(entry).is_none() || entry.appended > open.appended);
            current.any(|entry| entry.record.key_text.as_ref() == Some(&write.key))
        })
    })
}

impl Uneven {
    /// `logs` are those that the main producers have written to.
    pub fn new(scene: &Scene<'_>, logs: &[Log<'_>]) -> Uneven {
        // Without scripted records, the application writes to one topic.
        let run = scene.run();
        let producers = main_producers(scene);
        let id = |name: &str| producers.iter().find(|one| *one.name == *name).map(|one| id_of(one));
        let main_id = producers.first().map(|main| id_of(main));
        let outputs = scripted_outputs(run.scenario, &|name| id(name) == main_id);
        let mut topics: Vec<&str> = outputs.iter().map(|output| &*output.topic).collect();
        if topics.is_empty() {
            topics.extend(logs.iter().map(|log| &*log.at.topic).find(|topic| !topic.starts_with("__")));
        }

        // The ids of an application's instances may differ, which is a bug to show.
        let mut writes = run.audit().uneven_writes(&topics, &|name| id(name).is_some());
        // A single process that sends equal records means to do so.
        writes.retain(|write| {
            let records = logs.iter().flat_map(Log::records).filter(|record| is_part_of(write, record));
            let senders: Vec<_> = records.map(|record| record.record.id.producer).collect();
            !is_repeated(write) || senders.len() < 2 || senders.iter().any(|sender| *sender != senders[0])
        });
        writes.retain(|write| {
            let is_matched = |home: &Log<'_>| {
                home.records().iter().any(|record| is_part_of(write, record) && has_counterpart(record, home, logs))
            };
            is_repeated(write) || !write.is_abandoned || !logs.iter().any(is_matched)
        });
        writes.retain(|write| is_repeated(write) || !awaits_commit_marker(write, logs, run.snapshot));
        Uneven(writes)
    }

    /// The latest job that was written twice, or only partly.
    pub fn latest_harm(&self) -> Option<&UnevenWrite> {
        self.0.iter().rfind(|write| write.is_abandoned || is_repeated(write))
    }

    /// The latest job whose other record may still follow.
    pub fn unfinished(&self) -> Option<&UnevenWrite> {
        self.0.iter().rfind(|write| !write.is_abandoned && !is_repeated(write))
    }

    /// How often a record's job was written to a topic, if that is more than once.
    pub fn copies(&self, record: &LogRecord, topic: &str) -> Option<u32> {
        let mut copies = self.0.iter().filter(|write| is_part_of(write, record)).flat_map(|write| &write.copies);
        copies.find(|(own, copies)| **own == *topic && *copies > 1).map(|(_, copies)| *copies)
    }

    /// The topic that never got the record that belongs with this one.
    pub fn missing_topic(&self, record: &LogRecord) -> Option<&str> {
        let write = self.0.iter().find(|write| write.is_abandoned && is_part_of(write, record))?;
        write.copies.iter().find(|(_, copies)| *copies == 0).map(|(topic, _)| &**topic)
    }
}
