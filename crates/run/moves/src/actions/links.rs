//! The actions on the network links between a client and brokers.

use engine::event::LinkState;
use engine::{Command, Duration, NodeId, Snapshot};

use crate::actions::{Offer, Verb};

/// The delay of a link that is slowed down.
const DELAY: Duration = Duration::from_millis(500);

/// The state of the first of these links that is cut or slow.
pub fn link_fault<'a>(snapshot: &'a Snapshot, client: &NodeId, brokers: &[NodeId]) -> Option<&'a LinkState> {
    let is_own = |one: &NodeId, other: &NodeId| one == client && brokers.contains(other);
    let own = snapshot.links.iter().filter(|link| is_own(&link.from, &link.to) || is_own(&link.to, &link.from));
    own.map(|link| &link.link).find(|state| **state != LinkState::Whole)
}

pub fn link(snapshot: &Snapshot, client: &NodeId, brokers: &[NodeId]) -> Vec<Offer> {
    let offer = |verb: Verb, command: fn(String, String) -> Command| {
        Offer::new(verb, brokers.iter().map(|broker| command(client.in_commands(), broker.in_commands())).collect())
    };
    let fault = link_fault(snapshot, client, brokers);
    let is_cut = (fault == Some(&LinkState::Cut)).then_some("The link is already cut.");
    let is_healthy = fault.is_none().then_some("The link is neither cut nor slow.");
    vec![
        offer(Verb::CutLink, |from, to| Command::CutLink { from, to }).unless(is_cut),
        offer(Verb::SlowLink, |from, to| Command::SlowLink { from, to, delay: DELAY }),
        offer(Verb::HealLink, |from, to| Command::HealLink { from, to }).unless(is_healthy),
    ]
}
