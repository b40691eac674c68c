//! A finding in short: a headline, its cause, and a strip that pictures it.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Story {
    /// Such as "One consumer crash can skip a record".
    pub headline: String,
    /// One sentence. If the run does not show why the harm was done, it says only what happened.
    pub cause: String,
    /// The values behind the cause: configs under their Java names, `commit`, `processing` and `consumer.away`.
    pub blamed: Vec<String>,
    /// The producer or consumer of the first harmed record, and its topic.
    pub client: Option<String>,
    pub topic: Option<String>,
    /// Whether Kafka is meant to behave like this: it repeats uncommitted work, and stops writes without its brokers.
    pub is_normal: bool,
    /// What to do about a harm that no config prevents.
    pub advice: Option<String>,
    /// From left to right.
    pub strip: Vec<Beat>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Beat {
    /// A box, with what happened to it above, in time order.
    Record { label: String, state: RecordState, marks: Vec<Mark> },
    /// A fault between two boxes.
    Fault(String),
    /// An arrow to the next box, such as "Restart".
    Recovery(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RecordState {
    Intact,
    /// Lost, skipped or not delivered.
    Missing,
    /// Repeated or out of order.
    Harmed,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Mark {
    /// Such as "Committed as done".
    Note(String),
    Fault(String),
}
