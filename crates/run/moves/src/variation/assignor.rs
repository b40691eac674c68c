//! The assignors, and the consumer configs that choose each.

use engine::scenario::ConsumerSpec;

use crate::variation::protocol::{REMOTE, STRATEGY, ask_for_assignors};
use crate::variation::{Protocol, configs};

/// The assignor that a member prefers.
pub fn of_member(member: &ConsumerSpec) -> &'static str {
    let is_remote = Protocol::of_member(member) == Protocol::Consumer;
    let list = configs::of_consumer(member, if is_remote { REMOTE } else { STRATEGY }).unwrap_or_default();
    let first = list.split(',').next().unwrap_or_default().to_ascii_lowercase();
    match () {
        () if first.contains("cooperative") => "cooperative-sticky",
        () if first.contains("sticky") => "sticky",
        () if first.contains("roundrobin") => "roundrobin",
        () if is_remote && !first.contains("range") => "uniform",
        () => "range",
    }
}

/// Whether a protocol has this assignor.
pub fn works_with(assignor: &str, protocol: &str) -> bool {
    matches!(
        (assignor, protocol),
        ("range" | "roundrobin" | "sticky", "eager")
            | ("cooperative-sticky", "cooperative")
            | ("range" | "uniform", "consumer")
    )
}

/// Gives a member an assignor, and another protocol if its own does not have that one.
pub fn set(member: &mut ConsumerSpec, assignor: &str) {
    let mut protocols = [Protocol::of_member(member)].into_iter().chain(Protocol::ALL);
    let Some(protocol) = protocols.find(|protocol| works_with(assignor, protocol.text())) else { return };
    protocol.ask_for(member);
    match protocol {
        _ if of_member(member) == assignor => {}
        Protocol::Consumer => configs::set(&mut member.configs, REMOTE, assignor),
        _ => ask_for_assignors(member, &[assignor]),
    }
}
