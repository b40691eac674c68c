//! A running hash of the trace, identical for identical runs, natively and in wasm.
//!
//! It covers enough of each event's fields to distinguish runs (kind, moment, numbers and names). It leaves out prose,
//! such as the text of a warning or the message of an error, so rewording never changes a hash.

use std::hash::{Hash, Hasher};

use protocol::event::{BatchView, EventKind, MessageView};
use protocol::ids::{Moment, TopicPartition};

/// FNV-1a over 64-bit words.
#[derive(Clone, Debug, PartialEq)]
pub struct Digest {
    value: u64,
    is_stopped: bool,
}

impl Default for Digest {
    fn default() -> Digest {
        Digest { value: 0xcbf2_9ce4_8422_2325, is_stopped: false }
    }
}

impl Digest {
    pub fn value(&self) -> u64 {
        self.value
    }

    /// Ignores all further events.
    pub fn stop(&mut self) {
        self.is_stopped = true;
    }

    pub fn event(&mut self, moment: Moment, kind: &EventKind) {
        if self.is_stopped {
            return;
        }
        self.word(moment.time.0);
        self.word(moment.sequence);
        std::mem::discriminant(kind).hash(self);
        self.fields(kind);
    }

    fn word(&mut self, word: u64) {
        self.value = (self.value ^ word).wrapping_mul(0x0000_0100_0000_01b3);
        self.value ^= self.value >> 29;
    }

    fn bytes(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks::<8>();
        words.iter().for_each(|word| self.word(u64::from_le_bytes(*word)));
        if let (Some(first), Some(last)) = (rest.first_chunk(), rest.last_chunk()) {
            // The halves overlap, but the overlapping bytes are equal, so OR is safe.
            let half = |bytes: &[u8; 4]| u64::from(u32::from_le_bytes(*bytes));
            self.word(half(first) | half(last) << (8 * (rest.len() - 4)));
        } else if !rest.is_empty() {
            self.word(rest.iter().rev().fold(0, |word, byte| word << 8 | u64::from(*byte)));
        }
    }

    fn text(&mut self, text: &str) {
        self.bytes(text.as_bytes());
        self.word(text.len() as u64);
    }

    fn partition(&mut self, partition: &TopicPartition) {
        self.text(&partition.topic);
        self.word(u64::from(partition.partition));
    }

    fn batch(&mut self, batch: &BatchView) {
        self.partition(&batch.partition);
        self.word(u64::from(batch.size_bytes));
        for record in batch.records.iter() {
            self.word(u64::from(record.id.producer));
            self.word(record.id.number);
        }
    }

    fn message(&mut self, message: &MessageView) {
        self.word(message.id);
        self.word(message.api as u64);
        self.word(message.arrives.0);
        self.word(message.batches.len() as u64);
    }

    /// Adds the fields of an event. The events of every record and batch get only a few, because they are so frequent.
    #[expect(clippy::too_many_lines, reason = "one match, so that the compiler reports a new kind of event")]
    fn fields(&mut self, kind: &EventKind) {
        match kind {
            EventKind::RecordPartitioned { record, partition, batch_size_bytes, .. } => {
                self.partition(partition);
                self.words(&[record.id.number, u64::from(*batch_size_bytes)]);
            }
            EventKind::MessageSent { message }
            | EventKind::MessageArrived { message }
            | EventKind::MessageLost { message } => self.message(message),
            EventKind::BatchAppended { broker, batch, base_offset }
            | EventKind::DuplicateIgnored { broker, batch, base_offset } => {
                self.batch(batch);
                self.words(&[u64::from(*broker), *base_offset]);
            }
            EventKind::BatchReplicated { broker, partition, log_end_offset: offset }
            | EventKind::FollowerHighWatermarkAdvanced { broker, partition, high_watermark: offset }
            | EventKind::LogStartMoved { broker, partition, log_start_offset: offset }
            | EventKind::SegmentUploaded { broker, partition, base_offset: offset } => {
                self.partition(partition);
                self.words(&[u64::from(*broker), *offset]);
            }
            EventKind::HighWatermarkAdvanced { partition, high_watermark } => {
                self.partition(partition);
                self.word(*high_watermark);
            }
            EventKind::BatchAcknowledged { batch, base_offset, .. } => {
                self.batch(batch);
                self.word(base_offset.unwrap_or(u64::MAX));
            }
            EventKind::BatchRetried { batch, .. } => self.batch(batch),
            EventKind::RecordsRead { partition, first_offset, records, .. } => {
                self.partition(partition);
                self.words(&[*first_offset, records.len() as u64]);
            }
            EventKind::StickyPartitionSwitched { before, after, records, bytes, .. } => {
                self.words(&[u64::from(*before), u64::from(*after), *records, *bytes]);
            }
            EventKind::CommandApplied { number, .. } => self.word(*number),
            EventKind::CommandFinished { outcome } => self.words(&[outcome.command, outcome.status as u64]),
            EventKind::Transaction(event) => event.hash(self),
            EventKind::Group(event) => event.hash(self),
            EventKind::Share(event) => event.hash(self),
            EventKind::BrokerRegistered { broker }
            | EventKind::BrokerStarted { broker }
            | EventKind::BrokerPaused { broker }
            | EventKind::BrokerResumed { broker }
            | EventKind::BrokerFenced { broker }
            | EventKind::BrokerUnfenced { broker } => broker.hash(self),
            EventKind::BrokerStopped { broker, is_clean } => (broker, is_clean).hash(self),
            EventKind::ControllerElected { controller } => controller.hash(self),
            EventKind::TopicCreated { topic, partitions: first, replication_factor: second }
            | EventKind::PartitionsCreated { topic, before: first, after: second } => (topic, first, second).hash(self),
            EventKind::TopicDeleted { topic: name }
            | EventKind::ProducerStarted { producer: name, .. }
            | EventKind::ProducerClosed { producer: name } => name.hash(self),
            EventKind::LeaderElected { partition, leader, leader_epoch } => {
                (partition, leader, leader_epoch).hash(self)
            }
            EventKind::LeaderLost { partition } => partition.hash(self),
            EventKind::IsrChanged { partition, isr, elr, last_known_elr, .. } => {
                (partition, isr, elr, last_known_elr).hash(self);
            }
            EventKind::ReassignmentStarted { partition, adding, removing, .. } => {
                (partition, adding, removing).hash(self)
            }
            EventKind::ReassignmentCompleted { partition, replicas }
            | EventKind::ReassignmentCancelled { partition, replicas } => (partition, replicas).hash(self),
            EventKind::LogTruncated { broker, partition, log_end_offset, .. } => {
                (broker, partition, log_end_offset).hash(self);
            }
            EventKind::SegmentRolled { broker, partition, base_offset, reason } => {
                (broker, partition, base_offset, reason).hash(self);
            }
            EventKind::SegmentDeleted { broker, partition, base_offset, reason } => {
                (broker, partition, base_offset, reason).hash(self);
            }
            EventKind::LogCleaned { broker, partition, clean_until, before, kept } => {
                (broker, partition, clean_until, before, kept).hash(self);
            }
            EventKind::ConfigChanged { topic, broker, name, value } => (topic, broker, name, value).hash(self),
            EventKind::LinkChanged { from, to, link } => (from, to, link).hash(self),
            EventKind::MetadataRefreshed { topics, reason, .. } => (topics, *reason as u64).hash(self),
            EventKind::SendFailed { records, error, .. } => (records.len(), error).hash(self),
            EventKind::PositionReset { consumer, partition, before, position, error } => {
                (consumer, partition, before, position, error).hash(self);
            }
            EventKind::ConsumerFailed { consumer, error } => (consumer, error).hash(self),
            EventKind::Warned { client, reason, .. } => (client, reason).hash(self),
        }
    }

    fn words(&mut self, words: &[u64]) {
        words.iter().for_each(|word| self.word(*word));
    }
}

/// Every integer counts as one word, so lengths and discriminants do not depend on the platform's pointer size.
impl Hasher for Digest {
    fn finish(&self) -> u64 {
        self.value
    }

    // Many fields are names, and a copy of this loop for each one would enlarge the download.
    #[inline(never)]
    fn write(&mut self, bytes: &[u8]) {
        self.bytes(bytes);
    }

    fn write_u8(&mut self, number: u8) {
        self.word(number.into());
    }

    fn write_u16(&mut self, number: u16) {
        self.word(number.into());
    }

    fn write_u32(&mut self, number: u32) {
        self.word(number.into());
    }

    fn write_u64(&mut self, number: u64) {
        self.word(number);
    }

    fn write_usize(&mut self, number: usize) {
        self.word(number as u64);
    }

    fn write_isize(&mut self, number: isize) {
        self.word(number as i64 as u64);
    }
}

#[cfg(test)]
mod tests {
    use protocol::error::KafkaError;
    use protocol::group::GroupEvent;
    use protocol::ids::NodeId;

    use super::*;

    fn hash(kind: &EventKind) -> u64 {
        let mut digest = Digest::default();
        digest.event(Moment::default(), kind);
        digest.value()
    }

    fn poll_failed(consumer: &str, error: &str) -> EventKind {
        let error = Box::new(KafkaError::new(error, "", "Gone."));
        EventKind::Group(GroupEvent::PollFailed { consumer: consumer.into(), error, is_librdkafka: true })
    }

    #[test]
    fn rewording_a_warning_or_an_error_keeps_the_hash() {
        let events = |text: &str| {
            let error = || Box::new(KafkaError::new("_FATAL", "", text).caused_by(KafkaError::new("_STATE", "", text)));
            [
                EventKind::Warned {
                    client: NodeId::Controller,
                    reason: protocol::event::WarningReason::Config,
                    text: text.into(),
                },
                EventKind::SendFailed { producer: "p".into(), records: [].into(), error: error() },
                EventKind::ConsumerFailed { consumer: "A".into(), error: error() },
                EventKind::Group(GroupEvent::PollFailed { consumer: "A".into(), error: error(), is_librdkafka: true }),
            ]
        };
        for (event, reworded) in events("It failed.").iter().zip(&events("It did not work.")) {
            assert_ne!(event.description(), reworded.description());
            assert_eq!(hash(event), hash(reworded), "{event:?}");
        }
    }

    #[test]
    fn events_with_the_same_sentence_differ_by_their_fields() {
        let closed = EventKind::ProducerClosed { producer: "A".into() };
        let also_closed = EventKind::Group(GroupEvent::ConsumerClosed { consumer: "A".into() });
        assert_eq!(closed.description(), also_closed.description());
        assert_ne!(hash(&closed), hash(&also_closed));
    }

    #[test]
    fn kinds_names_and_error_codes_change_the_hash() {
        assert_ne!(hash(&EventKind::BrokerPaused { broker: 1 }), hash(&EventKind::BrokerResumed { broker: 1 }));
        assert_ne!(hash(&poll_failed("A", "_FATAL")), hash(&poll_failed("B", "_FATAL")));
        assert_ne!(hash(&poll_failed("A", "_FATAL")), hash(&poll_failed("A", "_STATE")));
    }

    #[test]
    fn a_text_counts_as_little_endian_words_and_its_length() {
        for len in 0..=20 {
            let text = &"__transaction_state-7"[..len];
            let (mut digest, mut expected) = (Digest::default(), Digest::default());
            digest.text(text);
            for chunk in text.as_bytes().chunks(8) {
                expected.word((0..).zip(chunk).map(|(place, byte)| u64::from(*byte) << (8 * place)).sum());
            }
            expected.word(len as u64);
            assert_eq!(digest, expected, "{text}");
        }
    }
}
