//! An index of the stored records by key. It updates incrementally as playback moves forward or backward.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use engine::Snapshot;
use engine::event::{Name, RecordId, TopicPartition};
use engine::limits::PRODUCERS_MAX;
use engine::simulation::evidence::{Evidence, Log};
use ordering::Order;
use run_stats::{Route, Routes};

use super::{BusiestKey, Choice, ChoiceCounts, SplitKey, SplitKeys, comparison};

/// The maximum number of indexed records. If there are more, this limit is divided equally among the partitions, and
/// only their newest records are indexed.
pub const RECORDS_MAX: u64 = 100_000;

/// An index of one simulation run's records, which is built lazily and updated incrementally. It is valid as long as
/// the run's commands do not change.
#[derive(Clone, Debug, Default)]
pub struct KeyIndex(Rc<RefCell<Index>>);

#[derive(Debug, Default)]
struct Index {
    logs: Vec<IndexedLog>,
    keys: Keys,
    result: Option<Rc<SplitKeys>>,
    /// The latest comparison, with the results that this index and the other one had then.
    compared: Option<([Rc<SplitKeys>; 2], Rc<comparison::Keys>)>,
}

#[derive(Debug, Default)]
struct Keys {
    all: Vec<Key>,
    /// Maps a key's bytes and topic to its index in `all`.
    numbers: BTreeMap<(Rc<[u8]>, Name), usize>,
}

#[derive(Debug)]
pub(super) struct Key {
    pub topic: Name,
    pub bytes: Rc<[u8]>,
    pub text: Name,
    /// The key's records in offset order, grouped by partition.
    pub by_partition: Vec<Vec<Stored>>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Stored {
    pub partition: u32,
    pub offset: u64,
    /// The sequence number of the event queue entry that appended the record.
    pub appended: u64,
    pub route: Route,
    /// Identifies the call of `send()`, which another run of the same workload makes too.
    pub send: RecordId,
}

#[derive(Debug)]
struct IndexedLog {
    name: TopicPartition,
    extent: Extent,
    is_complete: bool,
    batches: Vec<IndexedBatch>,
    /// The key index of each record that has a key, in offset order.
    keys: Vec<usize>,
    /// The sum over `batches`, for each producer instance.
    choices: Vec<ChoiceCounts>,
}

/// The indexed part of a log. As long as this value is unchanged, the log has changed only at its end.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Extent {
    broker: u32,
    log_start: u64,
    first_indexed: u64,
    /// The number of offsets whose records were removed by retention or compaction.
    removed: u64,
}

#[derive(Debug)]
struct IndexedBatch {
    last_offset: u64,
    appended: u64,
    /// The length of [`IndexedLog::keys`] before this batch.
    keys_before: usize,
    /// The instance that sent the batch, and how it chose the partition of its records.
    producer: usize,
    choices: ChoiceCounts,
}

/// The replica that is indexed for a partition.
struct Source<'a> {
    name: TopicPartition,
    broker: u32,
    log: &'a Log,
    record_count: u64,
}

impl KeyIndex {
    /// The partition and the offset of the first record that a key's hash has placed, as of the latest call of [`KeyIndex::split_keys`].
    pub fn first_place(&self, topic: &str, bytes: &[u8]) -> Option<(u32, u64)> {
        let keys = &self.0.borrow().keys;
        let key = &keys.all[*keys.numbers.get(&(bytes.into(), topic.into()))?];
        let is_hashed = |record: &&Stored| matches!(record.route, Route::Hashed { .. });
        let firsts = key.by_partition.iter().filter_map(|records| records.iter().find(is_hashed));
        let first = firsts.min_by_key(|record| record.appended)?;
        Some((first.partition, first.offset))
    }

    /// How each producer instance came to choose a partition for the records in it, as of the latest call of
    /// [`KeyIndex::split_keys`]. It is empty unless the whole log is indexed.
    pub fn choices(&self, partition: &TopicPartition) -> Vec<ChoiceCounts> {
        let index = self.0.borrow();
        let log = index.logs.iter().find(|log| log.name == *partition && log.is_complete);
        log.map(|log| log.choices.clone()).unwrap_or_default()
    }

    /// Compares the keys with those of another run, each as of its latest call of [`KeyIndex::split_keys`].
    pub fn compare(&self, other: &KeyIndex) -> Rc<comparison::Keys> {
        let results = [self, other].map(|index| index.0.borrow().result.clone());
        let [Some(own_result), Some(other_result)] = results else { return Rc::default() };

        // Each change of an index replaces its result, so the same results mean the same comparison.
        if let Some(([own, other], keys)) = &self.0.borrow().compared
            && Rc::ptr_eq(own, &own_result)
            && Rc::ptr_eq(other, &other_result)
        {
            return Rc::clone(keys);
        }

        let is_complete = own_result.is_complete && other_result.is_complete;
        let keys = Rc::new(self.0.borrow().keys.compare(&other.0.borrow().keys, is_complete));
        self.0.borrow_mut().compared = Some(([own_result, other_result], Rc::clone(&keys)));
        keys
    }

    /// Whether another run stores one of these keys in the same topic. The search ends at the first such record, so it
    /// is much cheaper than indexing that run.
    pub fn shares_key_with(&self, snapshot: &Snapshot, evidence: Evidence<'_>) -> bool {
        let keys = &self.0.borrow().keys;
        if keys.all.is_empty() {
            return false;
        }
        let sources = sources(snapshot, evidence);
        let share = share_per_log(&sources);
        for source in &sources {
            let batches = source.log.batches_from(source.extent(share).first_indexed);
            for (_, record) in batches.flat_map(|batch| batch.entries()) {
                let Some(bytes) = &record.key else { continue };
                let number = keys.numbers.get(&(Rc::clone(bytes), Rc::clone(&source.name.topic)));
                if number.is_some_and(|number| !keys.all[*number].by_partition.is_empty()) {
                    return true;
                }
            }
        }
        false
    }

    /// Returns the split keys. All three arguments must describe the same moment of the simulation.
    pub fn split_keys(&self, snapshot: &Snapshot, evidence: Evidence<'_>, routes: &Routes) -> Rc<SplitKeys> {
        let sources = sources(snapshot, evidence);
        let index = &mut *self.0.borrow_mut();
        let has_many_stale_keys = index.keys.all.len() as u64 > 2 * RECORDS_MAX;
        if has_many_stale_keys || !index.logs.iter().map(|it| &it.name).eq(sources.iter().map(|it| &it.name)) {
            *index = Index { logs: sources.iter().map(|it| IndexedLog::new(&it.name)).collect(), ..Index::default() };
        }
        let share = share_per_log(&sources);
        for (indexed, source) in index.logs.iter_mut().zip(&sources) {
            let has_shrunk = indexed.drop_outdated(source.log, source.extent(share), &mut index.keys);
            let has_grown = indexed.index_new_batches(source.log, routes, &mut index.keys);
            if has_shrunk || has_grown {
                index.result = None;
            }
        }
        let is_complete = index.logs.iter().all(|log| log.is_complete);
        Rc::clone(index.result.get_or_insert_with(|| Rc::new(index.keys.summarize(is_complete))))
    }
}

fn sources<'a>(snapshot: &Snapshot, evidence: Evidence<'a>) -> Vec<Source<'a>> {
    let mut sources = Vec::new();
    for topic in snapshot.topics.iter().filter(|topic| !topic.is_internal) {
        sources.extend(topic.partitions.iter().filter_map(|partition| {
            let name = TopicPartition { topic: Rc::clone(&topic.name), partition: partition.partition };
            let longest = || partition.logs.iter().max_by_key(|it| it.log_end_offset).map(|it| it.broker);
            let broker = partition.leader.or_else(longest)?;
            let log = &evidence.replica(broker, &name)?.log;
            Some(Source { name, broker, log, record_count: log.record_count() })
        }));
    }
    sources
}

/// The most records that are indexed in each log.
fn share_per_log(sources: &[Source<'_>]) -> u64 {
    let counts = sources.iter().map(|source| source.record_count).filter(|count| *count > 0);
    if counts.clone().sum::<u64>() > RECORDS_MAX { RECORDS_MAX / counts.count() as u64 } else { u64::MAX }
}

impl Source<'_> {
    /// Returns the part of the log to index. That part contains at most `share` records.
    fn extent(&self, share: u64) -> Extent {
        let (log_start, end) = (self.log.log_start_offset, self.log.log_end_offset);
        // Advance the first indexed offset in large steps, because the log must be indexed again after each step.
        let cut = if self.record_count > share { (end - share).next_multiple_of(share.div_ceil(2)) } else { 0 };
        Extent { broker: self.broker, log_start, first_indexed: log_start.max(cut), removed: end - self.record_count }
    }
}

impl IndexedLog {
    fn new(name: &TopicPartition) -> IndexedLog {
        let (name, extent) = (name.clone(), Extent::default());
        IndexedLog { name, extent, is_complete: true, batches: Vec::new(), keys: Vec::new(), choices: Vec::new() }
    }

    /// Removes the batches that may no longer be in the log. Returns whether anything changed.
    fn drop_outdated(&mut self, log: &Log, extent: Extent, keys: &mut Keys) -> bool {
        let is_rewritten = std::mem::replace(&mut self.extent, extent) != extent;
        if is_rewritten {
            let mut unread = log.batches_from(extent.log_start).take_while(|it| it.base_offset < extent.first_indexed);
            // Preloaded placeholder records have no keys, so skipping them leaves the index complete.
            self.is_complete = extent.first_indexed == extent.log_start || unread.all(|it| it.records.is_empty());
        }
        let is_stored = |own: &IndexedBatch| {
            let stored = log.batch_at(own.last_offset);
            stored.is_some_and(|it| (it.last_offset, it.appended.sequence) == (own.last_offset, own.appended))
        };
        let kept = if is_rewritten { 0 } else { self.batches.iter().rposition(is_stored).map_or(0, |last| last + 1) };
        let Some(first_dropped) = self.batches.get(kept) else { return is_rewritten };
        for number in self.keys.drain(first_dropped.keys_before..) {
            keys.all[number].pop(self.name.partition);
        }
        for batch in self.batches.drain(kept..) {
            if let Some(sums) = self.choices.get_mut(batch.producer) {
                sums.iter_mut().zip(batch.choices).for_each(|(sum, count)| *sum -= count);
            }
        }
        true
    }

    /// Indexes the newly appended batches. Returns whether they contained any keys.
    fn index_new_batches(&mut self, log: &Log, routes: &Routes, keys: &mut Keys) -> bool {
        let from = self.batches.last().map_or(self.extent.first_indexed, |last| last.last_offset + 1);
        let (TopicPartition { topic, partition }, known) = (&self.name, self.keys.len());
        for batch in log.batches_from(from) {
            let appended = batch.appended.sequence;
            let keys_before = self.keys.len();
            let choices = ChoiceCounts::default();
            let mut indexed =
                IndexedBatch { last_offset: batch.last_offset, appended, keys_before, producer: 0, choices };
            for (offset, record) in batch.entries().filter(|(offset, _)| *offset >= from) {
                let route = routes.of(topic, &record);
                if batch.control.is_none() && record.id.producer < PRODUCERS_MAX && routes.is_stored(&record) {
                    let producer = record.id.producer as usize;
                    let choice = Choice::of(&record, route) as usize;
                    indexed.producer = producer;
                    indexed.choices[choice] += 1;
                    self.choices.resize(self.choices.len().max(producer + 1), ChoiceCounts::default());
                    self.choices[producer][choice] += 1;
                }
                let (Some(bytes), Some(text)) = (&record.key, &record.key_text) else { continue };
                let number = keys.number(topic, bytes, text);
                keys.all[number].push(Stored { partition: *partition, offset, appended, route, send: record.id });
                self.keys.push(number);
            }
            self.batches.push(indexed);
        }
        self.keys.len() > known
    }
}

impl Keys {
    /// Returns the index of a key. If the key is new, it is added first.
    fn number(&mut self, topic: &Name, bytes: &Rc<[u8]>, text: &Name) -> usize {
        *self.numbers.entry((Rc::clone(bytes), Rc::clone(topic))).or_insert_with(|| {
            let (topic, bytes, text) = (Rc::clone(topic), Rc::clone(bytes), Rc::clone(text));
            self.all.push(Key { topic, bytes, text, by_partition: Vec::with_capacity(1) });
            self.all.len() - 1
        })
    }

    fn compare(&self, other: &Keys, is_complete: bool) -> comparison::Keys {
        let mut compared = comparison::Keys { is_complete, ..comparison::Keys::default() };
        let mut topics = Vec::new();
        for (name, number) in &self.numbers {
            let own = &self.all[*number];
            let Some(theirs) = other.numbers.get(name).map(|number| &other.all[*number]) else { continue };
            if !own.by_partition.is_empty() && !theirs.by_partition.is_empty() {
                compared.add(own, theirs);
                topics.push(&own.topic);
            }
        }

        // The keys of a topic that the change has not touched would only make the share of moved keys look small.
        let touched = ordering::set(compared.moved.iter().map(|entry| &*entry.topic));
        compared.compared =
            topics.into_iter().filter(|topic| touched.is_empty() || touched.contains(&***topic)).count();
        compared
    }

    fn summarize(&self, is_complete: bool) -> SplitKeys {
        let mut split: Vec<_> = self.all.iter().filter(|key| key.by_partition.len() > 1).map(SplitKey::new).collect();
        // Break ties by name, because the order of `all` depends on the playback history.
        split.order_by(|(at, one), (other_at, other)| {
            (at, &one.topic, &one.key).cmp(&(other_at, &other.topic, &other.key))
        });
        let topics = ordering::set(split.iter().map(|(_, key)| &*key.topic));
        let total =
            self.all.iter().filter(|key| !key.by_partition.is_empty() && topics.contains(&*key.topic)).count() as u64;
        SplitKeys { total, keys: split.into_iter().map(|(_, key)| key).collect(), is_complete, busiest: self.busiest() }
    }

    fn busiest(&self) -> Vec<BusiestKey> {
        let mut busiest: Vec<BusiestKey> = Vec::new();
        for key in &self.all {
            let Some(stored) = key.by_partition.iter().max_by_key(|it| (it.len(), it[0].partition)) else { continue };
            let records = stored.len() as u64;
            let place = busiest.iter().position(|known| known.partition.topic == key.topic);
            // Break ties by name, because the order of `all` depends on the playback history.
            if place.is_none_or(|place| (busiest[place].records, &busiest[place].key) < (records, &key.text)) {
                let partition = TopicPartition { topic: Rc::clone(&key.topic), partition: stored[0].partition };
                busiest.retain(|known| known.partition.topic != key.topic);
                let place = busiest.partition_point(|known| known.partition < partition);
                busiest.insert(place, BusiestKey { key: Rc::clone(&key.text), partition, records });
            }
        }
        busiest
    }
}

impl Key {
    fn records_in(&mut self, partition: u32) -> Option<&mut Vec<Stored>> {
        self.by_partition.iter_mut().find(|records| records[0].partition == partition)
    }

    fn push(&mut self, record: Stored) {
        match self.records_in(record.partition) {
            Some(records) => records.push(record),
            None => self.by_partition.push(vec![record]),
        }
    }

    /// Removes this key's newest record in a partition.
    fn pop(&mut self, partition: u32) {
        self.records_in(partition).and_then(Vec::pop);
        self.by_partition.retain(|records| !records.is_empty());
    }
}
