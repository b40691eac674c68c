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

fn on_each(client: &NodeId, brokers: &[NodeId], command: fn(String, String) -> Command) -> Vec<Command> {
    brokers.iter().map(|broker| command(client.in_commands(), broker.in_commands())).collect()
}

/// Cuts a client off from all brokers, or reconnects it.
pub fn isolation(snapshot: &Snapshot, client: &NodeId) -> Offer {
    let brokers = Vec::from_iter(snapshot.brokers.iter().map(|broker| NodeId::Broker { id: broker.id }));
    match link_fault(snapshot, client, &brokers) {
        Some(LinkState::Cut) => {
            Offer::new(Verb::Reconnect, on_each(client, &brokers, |from, to| Command::HealLink { from, to }))
        }
        _ => Offer::new(Verb::Isolate, on_each(client, &brokers, |from, to| Command::CutLink { from, to })),
    }
}

pub fn link(snapshot: &Snapshot, client: &NodeId, brokers: &[NodeId]) -> Vec<Offer> {
    let offer =
        |verb: Verb, command: fn(String, String) -> Command| Offer::new(verb, on_each(client, brokers, command));
    let fault = link_fault(snapshot, client, brokers);
    let is_cut = (fault == Some(&LinkState::Cut)).then_some("The link is already cut.");
    let is_healthy = fault.is_none().then_some("The link is neither cut nor slow.");
    vec![
        offer(Verb::CutLink, |from, to| Command::CutLink { from, to }).unless(is_cut),
        offer(Verb::SlowLink, |from, to| Command::SlowLink { from, to, delay: DELAY }),
        offer(Verb::HealLink, |from, to| Command::HealLink { from, to }).unless(is_healthy),
    ]
}
