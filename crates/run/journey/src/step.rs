//! One step of a journey.

use engine::Moment;
use explain::{RunEntity, as_sentence};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Sent,
    Partitioned,
    Retried,
    Stored,
    Committed,
    Aborted,
    Open,
    Read,
    Unread,
    Skipped,
    Deleted,
    Lost,
}

impl Kind {
    /// Its name in the JavaScript API.
    pub fn id(self) -> &'static str {
        match self {
            Kind::Sent => "sent",
            Kind::Partitioned => "partitioned",
            Kind::Retried => "retried",
            Kind::Stored => "stored",
            Kind::Committed => "committed",
            Kind::Aborted => "aborted",
            Kind::Open => "open",
            Kind::Read => "read",
            Kind::Unread => "unread",
            Kind::Skipped => "skipped",
            Kind::Deleted => "deleted",
            Kind::Lost => "lost",
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    pub kind: Kind,
    /// `None` for what has not happened.
    pub moment: Option<Moment>,
    /// A few words without a final period.
    pub title: String,
    /// Whole sentences.
    pub detail: String,
    /// The producer, the broker or the consumer that acts.
    pub by: Option<RunEntity>,
    /// What else is on the path, such as the consumer's group or the partitions of a transaction.
    pub subjects: Vec<RunEntity>,
    /// The offset in the record's partition that the step is about: that of a copy, or of the marker.
    pub offset: Option<u64>,
}

impl Step {
    pub(crate) fn new(kind: Kind, moment: Option<Moment>, title: impl Into<String>, detail: impl Into<String>) -> Step {
        Step { kind, moment, title: title.into(), detail: detail.into(), by: None, subjects: Vec::new(), offset: None }
    }

    pub(crate) fn by(self, subject: impl Into<Option<RunEntity>>) -> Step {
        Step { by: subject.into(), ..self }
    }

    pub(crate) fn about(mut self, subjects: impl IntoIterator<Item = RunEntity>) -> Step {
        self.subjects.extend(subjects);
        self
    }

    pub(crate) fn at(self, offset: u64) -> Step {
        Step { offset: Some(offset), ..self }
    }

    /// Adds a sentence to the detail, unless it is there.
    pub(crate) fn add(&mut self, sentence: &str) {
        if !self.detail.contains(sentence) {
            self.detail = joined(&self.detail, sentence);
        }
    }

    /// The title and the detail as one text.
    pub fn text(&self) -> String {
        joined(&as_sentence(&self.title), &self.detail)
    }
}

fn joined(first: &str, second: &str) -> String {
    // A full-width period brings its own space.
    let needs_space = !first.is_empty() && !second.is_empty() && !first.ends_with('。');
    [first, second].join(if needs_space { " " } else { "" })
}
