//! The sides of Kafka that a view can draw.

/// The set of sides that a view draws, or that an explanation concerns.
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
