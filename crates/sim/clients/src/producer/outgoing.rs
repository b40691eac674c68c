//! A record that the application passes to `send` (`ProducerRecord`).

use std::rc::Rc;

use protocol::ids::Name;
use protocol::note::{Note, Source};
use protocol::record::{Record, RecordId};
use runtime::outbox::Outbox;

#[derive(Clone, Debug)]
pub struct Outgoing {
    pub topic: Name,
    pub key: Option<(Rc<[u8]>, Name)>,
    /// The Java classes of the key and value, if a serializer should check them.
    pub classes: [Option<&'static str>; 2],
    pub value: Option<Name>,
    pub value_size: u32,
    pub partition: Option<i32>,
    /// An explicit timestamp, in milliseconds.
    pub timestamp: Option<i64>,
    pub headers: Option<Rc<[(Name, Name)]>>,
    pub command: Option<u64>,
    /// The consumed record that it was made from.
    pub source: Option<Rc<Source>>,
}

impl Outgoing {
    /// Copies a consumed record to another topic. The producer chooses its partition again.
    pub fn copy(record: &Record, topic: Name, source: Source) -> Outgoing {
        Outgoing {
            topic,
            key: record.key.clone().zip(record.key_text.clone()),
            classes: [None, None],
            value: record.value.clone(),
            value_size: record.value_size,
            partition: None,
            timestamp: None,
            headers: record.headers.clone(),
            command: None,
            source: Some(Rc::new(source)),
        }
    }

    /// The record that this becomes when `send` is called.
    #[inline(always)]
    pub fn into_record(self, id: RecordId, producer: &Name, outbox: &mut Outbox) -> Rc<Record> {
        if let Some(source) = self.source {
            outbox.note(Note::Derived { output: id, topic: self.topic, source });
        }
        let now = outbox.now();
        let (key, key_text) = self.key.unzip();
        Rc::new(Record {
            id,
            producer: Rc::clone(producer),
            key,
            key_text,
            value: self.value,
            value_size: self.value_size,
            timestamp: now,
            create_time: self.timestamp.unwrap_or(now.millis() as i64),
            headers: self.headers,
            command: self.command,
            internal: None,
        })
    }
}
