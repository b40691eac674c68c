//! Collects each partition's batches. A batch is waiting in the producer, in flight, or stored in the log.

use std::collections::BTreeSet;

use engine::client::configs::Dialect;
use engine::event::{BatchView, Codec, Decision, Record};
use engine::scenario::ProducerPlan;
use engine::{EventKind, Time};
use viewkit::logs::{Log, Topic};

use crate::producer::accumulator::BATCH_HEADER_BYTES;
use crate::producer::model::Model;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BatchState {
    Waiting,
    InFlight,
    Stored { offset: u64, at: Time },
}

pub struct Batch<'a> {
    /// The records in the batch. There is always at least one.
    pub records: Vec<&'a Record>,
    pub stage: BatchState,
    /// The batch size. For a waiting batch this is the uncompressed size, not the client's estimate.
    pub size_bytes: u64,
    pub plain_bytes: u64,
    /// The compression codec. Only meaningful for a stored batch.
    pub codec: Codec,
    pub is_full: bool,
    /// The time at which the batch's `linger.ms` expires.
    pub due: Time,
}

pub struct Queue<'a> {
    pub log: Log<'a>,
    /// The batches that are not in the log yet, oldest first.
    pub held: Vec<Batch<'a>>,
    pub stored: Vec<Batch<'a>>,
    /// The number of waiting records that are missing from `held`. Records can be missing in a long simulation.
    pub unlisted: u64,
    /// Whether a batch has been sent and not acknowledged.
    pub awaits_ack: bool,
}

/// A record that was appended to a batch.
struct Placed<'a> {
    record: &'a Record,
    at: Time,
    /// The client's estimate of the batch size after this record was added.
    estimate: u64,
    /// When the producer tried to add the next record to the same batch.
    followed: Option<Time>,
    /// Whether the record was sent at the current simulation time, but has not appeared in the animation yet.
    is_ahead: bool,
}

/// Returns the partitions of the topic that the view is asked to show or, by default, of all topics that the producer
/// writes to.
pub fn logs<'a>(model: &Model<'a>) -> Vec<Log<'a>> {
    let mut logs = Vec::new();
    for topic in model.run.snapshot.topics.iter().filter(|it| model.source.covers(&it.name)) {
        let topic = Topic::new(model.run, &topic.name);
        logs.extend((0..topic.partition_count() as u32).map(|number| topic.log(number)));
    }
    logs
}

impl<'a> Queue<'a> {
    pub fn new(model: &Model<'a>, plan: &ProducerPlan, log: Log<'a>) -> Queue<'a> {
        let (held, stored) = Default::default();
        let mut queue = Queue { log, held, stored, unlisted: 0, awaits_ack: false };

        // Replay the events to learn which records were assigned to this partition, and which were stored or failed.
        let mut placed = Vec::<Placed<'a>>::new();
        let mut gone = BTreeSet::new();
        let is_own = |record: &Record| record.producer == model.source.producer.name;
        for event in model.run.past {
            let at = event.moment.time;
            match &event.kind {
                EventKind::RecordPartitioned { record, partition, decision, batch_size_bytes, .. }
                    if is_own(record) && *partition.topic == *queue.log.topic =>
                {
                    let is_sticky = matches!(decision, Decision::Keyless { threshold_bytes: 1.., .. });
                    let follows_last = is_sticky || queue.log.is(partition);
                    if follows_last && let Some(last) = placed.last_mut() {
                        last.followed.get_or_insert(at);
                    }
                    if queue.log.is(partition) {
                        let is_ahead = model.input.cue.is_some_and(|cue| event.index > cue.event);
                        let estimate = u64::from(*batch_size_bytes);
                        placed.push(Placed { record, at, estimate, followed: None, is_ahead });
                    }
                }
                EventKind::BatchAppended { batch, base_offset, .. }
                    if queue.log.is(&batch.partition) && batch.records.first().is_some_and(|first| is_own(first)) =>
                {
                    gone.extend(batch.records.iter().map(|record| record.id));
                    if has(&queue.log, batch, *base_offset) {
                        let records = batch.records.iter().map(|record| &**record).collect();
                        let stage = BatchState::Stored { offset: *base_offset, at };
                        // After a truncation, a retry can reuse the same offsets.
                        while queue.stored.last().is_some_and(|last| last.offset() >= Some(*base_offset)) {
                            queue.stored.pop();
                        }
                        let stored = Batch::new(plan, &placed, records, stage, batch.size_bytes);
                        queue.stored.extend(stored.map(|stored| Batch { codec: batch.codec, ..stored }));
                    }
                }
                EventKind::SendFailed { records, .. } => gone.extend(records.iter().map(|record| record.id)),
                _ => {}
            }
        }

        // The remaining records are still in the producer.
        placed.retain(|it| !gone.contains(&it.record.id));
        queue.hold(model, plan, &placed);
        queue
    }

    /// Fills `held` by matching the `pending` records to the batches in the producer's snapshot, newest batch first.
    fn hold(&mut self, model: &Model<'a>, plan: &ProducerPlan, mut pending: &[Placed<'a>]) {
        let batches = model.now.map_or(&[][..], |now| &now.batches).iter().rev();
        let own = batches.filter(|it| it.partition == self.log.number && *it.topic == *self.log.topic);
        for stage in [BatchState::Waiting, BatchState::InFlight] {
            for batch in own.clone().filter(|it| it.is_in_flight == (stage == BatchState::InFlight)) {
                self.awaits_ack |= batch.is_in_flight;
                let Some(start) = pending.len().checked_sub(batch.record_count as usize) else {
                    self.awaits_ack = true;
                    self.unlisted += if batch.is_in_flight { 0 } else { u64::from(batch.record_count) };
                    continue;
                };
                let records = pending[start..].iter().filter(|it| !it.is_ahead).map(|it| it.record).collect();
                self.held.extend(Batch::new(plan, pending, records, stage, batch.size_bytes));
                pending = &pending[..start];
            }
        }
        self.held.reverse();
    }
}

/// Whether a previously appended batch is still in the log.
fn has(log: &Log<'_>, batch: &BatchView, offset: u64) -> bool {
    let is_listed = log.records.first().is_some_and(|first| first.offset <= offset);
    let is_there = || log.records.iter().any(|it| it.offset == offset && it.record.id == batch.records[0].id);
    (log.start..log.end).contains(&offset) && (!is_listed || is_there())
}

impl<'a> Batch<'a> {
    fn new(
        plan: &ProducerPlan,
        placed: &[Placed<'a>],
        records: Vec<&'a Record>,
        stage: BatchState,
        size: u32,
    ) -> Option<Self> {
        let find = |record: &Record| placed.get(placed.partition_point(|it| it.record.id < record.id));
        let first = find(records.first()?)?;
        let last = find(records.last()?)?;
        let settings = &plan.settings;
        // In librdkafka, the time that a message waits for metadata counts toward `linger.ms`.
        let opened = if plan.dialect == Dialect::Librdkafka { first.record.timestamp } else { first.at };
        let plain_bytes = plain_size(&records);
        let count = records.len() as u64;
        let due = opened + settings.linger;
        let filled = if settings.codec == Codec::None { plain_bytes } else { last.estimate };
        let limit = settings.batch_size;
        // An almost full batch stays open until a new record is too large to fit.
        let is_offered = last.followed.is_some_and(|next| next <= due || stage == BatchState::Waiting);
        let is_closed = (is_offered || !plan.configs.contains_key("linger.ms"))
            && filled + (plain_bytes - u64::from(BATCH_HEADER_BYTES)) / count > u64::from(limit);
        let is_full = is_closed || filled >= u64::from(limit) || count >= u64::from(settings.batch_records_max);
        let size_bytes = if stage == BatchState::Waiting { plain_bytes } else { u64::from(size) };
        Some(Batch { records, stage, size_bytes, plain_bytes, codec: Codec::None, is_full, due })
    }

    pub fn offset(&self) -> Option<u64> {
        if let BatchState::Stored { offset, .. } = self.stage { Some(offset) } else { None }
    }
}

/// The size of an uncompressed batch (`DefaultRecord.sizeInBytes`). Headers are not counted.
fn plain_size(records: &[&Record]) -> u64 {
    let varint = |number: u64| u64::from((number * 2).max(1).ilog2() / 7 + 1);
    let field = |length: u64| varint(length) + length;
    let size = |(place, record): (u64, &&Record)| {
        let deltas = varint(record.create_time.abs_diff(records[0].create_time)) + varint(place);
        let key = record.key.as_ref().map_or(0, |key| key.len() as u64);
        field(2 + deltas + field(key) + field(record.value_size.into()))
    };
    u64::from(BATCH_HEADER_BYTES) + (0..).zip(records).map(size).sum::<u64>()
}
