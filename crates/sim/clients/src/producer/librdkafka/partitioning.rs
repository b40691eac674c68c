//! Assigns messages to partitions.
//!
//! Follows `rd_kafka_msg_partitioner` of librdkafka 2.16.0. The algorithms are in the `partitioner` crate.

use std::rc::Rc;

use partitioner::View;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::ids::{Name, TopicPartition};
use protocol::record::Decision;
use protocol::snapshot::LastRecord;
use runtime::outbox::Outbox;
use runtime::rng::{PartitionerSource, Stream};

use super::eos::Eos;
use super::message::Message;
use super::reports::Reports;
use super::topics::{Existence, Topic, Topics};
use crate::librdkafka::errors;
use crate::producer::key_memory::{Hashed, KeyMemories};
use crate::producer::partitioning::Sticky;
use crate::producer::plan::ProducerPlan;

/// A partition with the reason for it.
struct Choice {
    partition: u32,
    decision: Decision,
    moved_from: Option<u32>,
}

#[derive(Clone, Debug)]
pub(in crate::producer) struct Partitioner {
    plan: Rc<ProducerPlan>,
    random: PartitionerSource,
    pub keys: Rc<KeyMemories>,
    pub last: Option<LastRecord>,
}

impl Partitioner {
    pub fn new(plan: &Rc<ProducerPlan>, seed: u64) -> Partitioner {
        let random = match plan.random_start {
            Some(start) => PartitionerSource::Counting(start),
            None => PartitionerSource::Seeded(Stream::new(seed, "partitioner", &plan.name)),
        };
        Partitioner { plan: Rc::clone(plan), random, keys: Rc::default(), last: None }
    }

    /// Partitions the messages that were waiting for metadata.
    pub(super) fn assign_waiting(
        &mut self,
        topics: &mut Topics,
        eos: &mut Eos,
        reports: &mut Reports,
        outbox: &mut Outbox,
    ) {
        for (name, topic) in topics.existing_mut() {
            for message in topic.unassigned.take_all() {
                if let Err((message, error)) = self.assign(name, topic, message, eos, outbox) {
                    reports.failed(vec![message], None, &error, outbox);
                }
            }
        }
    }

    /// Queues a message on its partition, or as unassigned until metadata arrives. `produce()` returns the error, or
    /// the delivery report has it if the message had to wait.
    #[expect(clippy::result_large_err, reason = "a refused message goes back as it is, and rarely")]
    pub(super) fn assign(
        &mut self,
        name: &Name,
        topic: &mut Topic,
        mut message: Message,
        eos: &mut Eos,
        outbox: &mut Outbox,
    ) -> Result<(), (Message, KafkaError)> {
        let count = topic.partitions().len() as u32;
        let error = match &topic.existence {
            Existence::Exists => None,
            Existence::Unknown => {
                topic.unassigned.push_back(message);
                return Ok(());
            }
            Existence::Missing => Some(errors::plain("_UNKNOWN_TOPIC")),
            Existence::Illegal(error) => Some(error.clone()),
        };
        if let Some(error) = error {
            return Err((message, error));
        }
        let choice = match message.wanted {
            Some(wanted) => u32::try_from(wanted).ok().filter(|wanted| *wanted < count).map(|partition| Choice {
                partition,
                decision: Decision::Explicit,
                moved_from: None,
            }),
            None => Some(self.choose(name, topic, &message, count, outbox)),
        };
        let Some(choice) = choice else { return Err((message, errors::plain("_UNKNOWN_PARTITION"))) };
        let partition = topic.partition_mut(choice.partition).expect("it is below the count");
        partition.last_number += 1;
        message.number = partition.last_number;
        let opened_batch = partition.queue.is_empty();
        let record = Rc::clone(&message.record);
        partition.queue.push_back(message);
        let batch_size_bytes = partition.waiting_bytes();
        if let Some(txn) = &mut eos.txn {
            txn.enter((Rc::clone(name), choice.partition), outbox.now());
        }
        self.last = Some(LastRecord {
            record: Rc::clone(&record),
            topic: Rc::clone(name),
            partition: choice.partition,
            decision: choice.decision.clone(),
        });
        outbox.emit_with(|| EventKind::RecordPartitioned {
            record,
            producer: Rc::clone(&self.plan.name),
            partition: TopicPartition { topic: Rc::clone(name), partition: choice.partition },
            decision: choice.decision,
            partitions: count,
            opened_batch,
            batch_size_bytes,
            moved_from: choice.moved_from,
        });
        Ok(())
    }

    fn choose(&mut self, name: &Name, topic: &mut Topic, message: &Message, count: u32, outbox: &mut Outbox) -> Choice {
        match self.keys.hash(self.plan.rules, name, message.record.key.as_ref(), count) {
            Some(Hashed { partition, explanation, moved_from }) => {
                Choice { partition, decision: Decision::Hashed { explanation }, moved_from }
            }
            None => self.drawn(name, topic, message, count, outbox),
        }
    }

    fn drawn(&mut self, name: &Name, topic: &mut Topic, message: &Message, count: u32, outbox: &mut Outbox) -> Choice {
        let rules = self.plan.rules;
        let mut sticky =
            topic.sticky.take().unwrap_or_else(|| Sticky::new(rules.keyless(&self.plan.settings.keyless())));
        let view = View { now_us: outbox.now().0, partitions: count, available: &topic.available, queue_sizes: None };
        let before = sticky.keyless.current();
        // The `random` partitioner ignores keys, but a keyed record bypasses the sticky partition and gets its own
        // draw.
        let ignores_keys = rules.partition(Some(b"key"), count).is_none();
        let partition = match &message.record.key {
            Some(_) if ignores_keys => sticky.keyless.choose_keyed(&view, &mut self.random),
            _ => sticky.keyless.choose(&view, &mut self.random),
        };
        if let Some(before) =
            before.filter(|before| *before != partition && Some(partition) == sticky.keyless.current())
        {
            let (records, bytes) = sticky.take_counts();
            outbox.emit(EventKind::StickyPartitionSwitched {
                producer: Rc::clone(&self.plan.name),
                topic: Rc::clone(name),
                before,
                after: partition,
                records,
                bytes,
            });
        }
        sticky.count(message.payload_bytes());
        let decision = Decision::Keyless {
            partitions: count,
            produced_bytes: sticky.keyless.produced_bytes(),
            threshold_bytes: sticky.keyless.threshold_bytes().unwrap_or(0),
        };
        topic.sticky = Some(sticky);
        Choice { partition, decision, moved_from: None }
    }
}
