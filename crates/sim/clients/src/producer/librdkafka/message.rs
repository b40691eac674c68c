//! A message of the application, from `produce()` to its delivery report.
//!
//! Follows `rd_kafka_msg_t` of librdkafka 2.16.0.

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::batch::stored_size;
use protocol::ids::Name;
use protocol::record::Record;
use protocol::time::Time;

use super::settings::RECORD_OVERHEAD_MAX;

pub(super) type Key = (Name, u32);

/// A message that has no delivery report yet.
#[derive(Clone, Debug)]
pub(super) struct Message {
    pub record: Rc<Record>,
    /// The partition that the application named; without one the partitioner chooses.
    pub wanted: Option<i32>,
    /// Its number in its partition, from 1; 0 before it has one.
    pub number: u64,
    pub enqueued: Time,
    /// `message.timeout.ms` after it was enqueued.
    pub expires: Option<Time>,
    /// The retries so far that count toward `retries`.
    pub retries: u32,
    /// The end of the retry backoff.
    pub not_before: Time,
    /// On the first message of a failed batch, the number of the last. An idempotent producer retries the same batch.
    pub batch_end: Option<u64>,
    /// Its encoded size in the pending batch.
    pub stored_bytes: u32,
}

impl Message {
    /// Only the value counts toward `queue.buffering.max.kbytes`.
    pub fn queue_bytes(&self) -> u64 {
        value_bytes(&self.record)
    }

    /// The key and the value count toward the size of a pending batch.
    pub fn payload_bytes(&self) -> u64 {
        value_bytes(&self.record) + key_bytes(&self.record)
    }

    pub fn is_expired(&self, now: Time) -> bool {
        self.expires.is_some_and(|at| at <= now)
    }
}

fn key_bytes(record: &Record) -> u64 {
    record.key.as_ref().map_or(0, |key| key.len() as u64)
}

fn value_bytes(record: &Record) -> u64 {
    record.value.as_ref().map_or(0, |_| u64::from(record.value_size))
}

/// `rd_kafka_msg_max_wire_size`: an upper bound on a record's size in a request.
pub(super) fn wire_size_max(record: &Record) -> u64 {
    let headers = record.headers.as_deref().unwrap_or_default();
    let headers: usize = headers.iter().map(|(name, value)| name.len() + value.len() + 2).sum();
    u64::from(RECORD_OVERHEAD_MAX) + key_bytes(record) + value_bytes(record) + headers as u64
}

/// Messages of one partition in the order of their numbers, with their sizes.
#[derive(Clone, Debug, Default)]
pub(super) struct MessageQueue {
    list: VecDeque<Message>,
    payload_bytes: u64,
    stored_bytes: u64,
}

impl MessageQueue {
    pub fn push_back(&mut self, mut message: Message) {
        message.stored_bytes = stored_size(&message.record, self.list.len() as u32, 0);
        self.count(&message, true);
        self.list.push_back(message);
    }

    pub fn pop_front(&mut self) -> Option<Message> {
        let message = self.list.pop_front()?;
        self.count(&message, false);
        Some(message)
    }

    /// Re-enqueues messages in the order of their numbers.
    pub fn put_back(&mut self, messages: Vec<Message>) {
        for message in messages {
            self.count(&message, true);
            let place = self.list.iter().take_while(|other| other.number < message.number).count();
            self.list.insert(place, message);
        }
    }

    pub fn take_all(&mut self) -> Vec<Message> {
        std::mem::take(self).list.into()
    }

    /// Removes the messages that have timed out.
    pub fn take_expired(&mut self, now: Time) -> Vec<Message> {
        if !self.list.iter().any(|message| message.is_expired(now)) {
            return Vec::new();
        }
        let (late, rest): (Vec<_>, Vec<_>) = self.take_all().into_iter().partition(|message| message.is_expired(now));
        // Messages that wait for metadata have no numbers yet, so keep them in queue order.
        rest.iter().for_each(|message| self.count(message, true));
        self.list = rest.into();
        late
    }

    /// Extends the first message's backoff.
    pub fn hold_until(&mut self, time: Time) {
        if let Some(first) = self.list.front_mut() {
            first.not_before = first.not_before.max(time);
        }
    }

    pub fn front(&self) -> Option<&Message> {
        self.list.front()
    }

    pub fn len(&self) -> u64 {
        self.list.len() as u64
    }

    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    /// The total size of the keys and values.
    pub fn payload_bytes(&self) -> u64 {
        self.payload_bytes
    }

    /// The encoded size of the records, as if they were one batch.
    pub fn stored_bytes(&self) -> u32 {
        u32::try_from(self.stored_bytes).unwrap_or(u32::MAX)
    }

    fn count(&mut self, message: &Message, is_added: bool) {
        let (payload, stored) = (message.payload_bytes(), u64::from(message.stored_bytes));
        if is_added {
            self.payload_bytes += payload;
            self.stored_bytes += stored;
        } else {
            self.payload_bytes -= payload;
            self.stored_bytes -= stored;
        }
    }
}
