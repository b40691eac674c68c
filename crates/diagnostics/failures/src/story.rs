//! The summary of a finding: a headline, the cause, and a small diagram (the strip).
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Story {
    /// The headline, such as "One consumer crash can skip a record".
    pub headline: String,
    /// A short explanation. If the run does not reveal the cause, this only describes what happened.
    pub cause: String,
    /// The settings that cause the problem: Java config names, `commit`, `processing` or `consumer.away`.
    pub blamed: Vec<String>,
    /// The producer or consumer of the first affected record.
    pub client: Option<String>,
    pub topic: Option<String>,
    /// Whether this is intended Kafka behavior, such as reprocessing uncommitted records after a crash.
    pub is_normal: bool,
    /// Advice for a problem that no config prevents.
    pub advice: Option<String>,
    /// The elements of the diagram, from left to right.
    pub strip: Vec<Beat>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Beat {
    /// A box that represents a record. `marks` lists the record's events in time order, and is drawn above the box.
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
    /// A label, such as "Committed as done".
    Note(String),
    Fault(String),
}
