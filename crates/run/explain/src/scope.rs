//! Which explanations concern a view.

use crate::explanation::{Explanation, Subject};
use crate::kind::Source;

/// A set of the sides of Kafka that a view draws, or that an explanation concerns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Aspects(u8);

impl Aspects {
    /// Only harms concern a view without aspects.
    pub const NONE: Aspects = Aspects(0);
    /// Which partitions keys go to.
    pub const KEYS: Aspects = Aspects(1);
    pub const PRODUCERS: Aspects = Aspects(2);
    pub const TRANSACTIONS: Aspects = Aspects(4);
    /// Membership and assignments.
    pub const GROUPS: Aspects = Aspects(8);
    /// What consumers have read.
    pub const CONSUMERS: Aspects = Aspects(16);
    /// Leaders and replicas.
    pub const BROKERS: Aspects = Aspects(32);
    /// Retention and compaction.
    pub const STORAGE: Aspects = Aspects(64);
    pub const ALL: Aspects = Aspects(127);

    pub const MEMBERS: Aspects = Aspects::GROUPS.and(Aspects::CONSUMERS);
    pub const ROUTING: Aspects = Aspects::KEYS.and(Aspects::PRODUCERS);
    pub(crate) const ISOLATION: Aspects = Aspects::TRANSACTIONS.and(Aspects::CONSUMERS);
    /// Whoever depends on a partition being available.
    pub(crate) const PARTITIONS: Aspects = Aspects::BROKERS.and(Aspects::PRODUCERS).and(Aspects::CONSUMERS);

    pub const fn and(self, other: Aspects) -> Aspects {
        Aspects(self.0 | other.0)
    }

    pub(crate) fn overlaps(self, other: Aspects) -> bool {
        self.0 & other.0 != 0
    }
}

/// What a view draws.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scope {
    pub aspects: Aspects,
    /// The topics or partitions, the groups and the producers that it draws. If it lists no group, it is not limited to
    /// any, and the same goes for the other two.
    pub subjects: Vec<Subject>,
}

/// The sorts of subject to which a scope can be limited.
#[derive(Clone, Copy, PartialEq)]
enum Sort {
    Log,
    Group,
    Producer,
}

fn sort(subject: &Subject) -> Option<Sort> {
    match subject {
        Subject::Topic(_) | Subject::Partition(_) => Some(Sort::Log),
        Subject::Group(_) => Some(Sort::Group),
        Subject::Producer(_) => Some(Sort::Producer),
        Subject::Consumer(_) | Subject::Key(_) | Subject::Broker(_) => None,
    }
}

/// Whether two subjects are the same, or one is a partition of the other.
fn overlap(one: &Subject, other: &Subject) -> bool {
    match (one, other) {
        (Subject::Topic(topic), Subject::Partition(partition))
        | (Subject::Partition(partition), Subject::Topic(topic)) => *topic == partition.topic,
        _ => one == other,
    }
}

impl Scope {
    /// A scope that is not limited to any subjects.
    pub fn of(aspects: Aspects) -> Scope {
        Scope { aspects, subjects: Vec::new() }
    }

    /// Limits the scope to these subjects, besides those that it has.
    pub fn with(mut self, subjects: impl IntoIterator<Item = Subject>) -> Scope {
        self.subjects.extend(subjects);
        self
    }

    /// Whether a subject is drawn.
    pub(crate) fn draws(&self, subject: &Subject) -> bool {
        let mut drawn = self.subjects.iter().filter(|drawn| sort(drawn) == sort(subject)).peekable();
        sort(subject).is_none() || drawn.peek().is_none() || drawn.any(|drawn| overlap(drawn, subject))
    }

    pub(crate) fn includes(&self, explanation: &Explanation) -> bool {
        let draws_one = |wanted: Sort| {
            let mut subjects = explanation.subjects.iter().filter(|subject| sort(subject) == Some(wanted)).peekable();
            subjects.peek().is_none() || subjects.any(|subject| self.draws(subject))
        };
        // No view may hide that records were harmed.
        explanation.source == Source::Harm
            || (self.aspects.overlaps(explanation.aspects)
                && [Sort::Log, Sort::Group, Sort::Producer].into_iter().all(draws_one))
    }
}
