//! The assignors, and the consumer configs that choose each.

use engine::scenario::ConsumerSpec;

use crate::Protocol;

pub const STRATEGY: &str = "partition.assignment.strategy";
pub const REMOTE: &str = "group.remote.assignor";

/// The assignor that a member prefers.
pub fn of_member(member: &ConsumerSpec) -> &'static str {
    let is_remote = Protocol::of_member(member) == Protocol::Consumer;
    let list = member.configs.get(if is_remote { REMOTE } else { STRATEGY });
    let first = list.and_then(|list| list.split(',').next()).unwrap_or_default().to_ascii_lowercase();
    match () {
        () if first.contains("cooperative") => "cooperative-sticky",
        () if first.contains("sticky") => "sticky",
        () if first.contains("roundrobin") => "roundrobin",
        () if is_remote && !first.contains("range") => "uniform",
        () => "range",
    }
}
