//! Labels that several parts of the view use, and helpers for translated text.

use std::fmt::Display;

use messages::{tr, trn};

/// The value to pass to a message in place of a name that is drawn in its own style. See [`around_name`].
pub const NAME: char = '\u{fffc}';

/// The kinds of items that the view counts or hides.
#[derive(Clone, Copy)]
pub enum Noun {
    Producer,
    Topic,
    Consumer,
    Broker,
}

impl Noun {
    /// Returns a label such as "2 topics".
    pub fn count(self, count: usize) -> String {
        match self {
            Noun::Producer => trn!(count, "{count} producer", "{count} producers"),
            Noun::Topic => trn!(count, "{count} topic", "{count} topics"),
            Noun::Consumer => trn!(count, "{count} consumer", "{count} consumers"),
            Noun::Broker => trn!(count, "{count} broker", "{count} brokers"),
        }
    }
}

pub fn partitions(partitions: usize) -> String {
    trn!(partitions, "{partitions} partition", "{partitions} partitions")
}

pub fn records(records: u64) -> String {
    trn!(records, "{records} record", "{records} records")
}

pub fn read(records: u64) -> String {
    // Translators: The number of records that a consumer has read. There is little room.
    trn!(count = records, "{records} read", "{records} read")
}

pub fn sent(records: u64) -> String {
    // Translators: The number of records that a producer has sent. There is little room.
    trn!(count = records, "{records} sent", "{records} sent")
}

pub fn twice(records: u64) -> String {
    // Translators: The number of records that were read or processed twice. There is little room.
    trn!(count = records, "{records} twice", "{records} twice")
}

/// Returns the text before and after [`NAME`] in a message.
pub fn around_name(message: &str) -> (&str, &str) {
    message.split_once(NAME).unwrap_or((message, ""))
}

pub fn group(group: impl Display) -> String {
    tr!("Group {group}")
}
