//! The types for log message patterns, and for the result of matching one line.

use super::template::Fields;
use crate::observation::{Fact, Partition, Role};

/// A message template, and a function that interprets a match. The function returns `None` to ignore the line.
///
/// The placeholders `group`, `transaction`, `client`, `member`, `instance` and `generation` are read for every pattern.
pub type Pattern<T = Fact> = (&'static str, fn(&mut Fields<'_>) -> Option<T>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Statement {
    Fact(Fact),
    Fragment(Fragment),
}

/// One line of a multi-line message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fragment {
    /// A config dump begins.
    Dump(Role),
    Config {
        name: &'static str,
        value: String,
    },
    Version(String),
    /// The start of Java's multi-line message about a new assignment.
    Block,
    BlockMember,
    BlockAssigned(Vec<Partition>),
    BlockOwned(Vec<Partition>),
    /// The start of a librdkafka assignment list, with the number of partitions that follow.
    List(usize),
    /// The start of a librdkafka group leader's assignment plan, with the number of members that follow.
    Plan(usize),
    /// One member in a `Plan`, with the number of partitions that follow.
    PlanMember(usize),
    /// One partition in a `List` or a `PlanMember`.
    Listed(Partition),
}
