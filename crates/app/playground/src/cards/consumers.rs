//! The cards of consumers and groups.

use course::Protocol;
use engine::Command;
use engine::snapshot::{ClientProcess, ConsumerSnapshot};
use moves::actions;
use moves::actions::State;

use super::{Card, Effect, Offer};
use crate::Entity;

const PROTOCOLS: [(Protocol, &str); 3] =
    [(Protocol::Eager, "Eager"), (Protocol::Cooperative, "Cooperative"), (Protocol::Consumer, "KIP-848")];

pub fn consumer(state: State<'_>, name: &str) -> Option<Card> {
    let consumer = state.snapshot.consumers.iter().rfind(|consumer| &*consumer.name == name)?;
    let membership = consumer.membership.as_ref();
    let has_ended = actions::has_ended(consumer);
    let detail = match (consumer.process, membership) {
        (ClientProcess::Crashed, _) => "Crashed".to_owned(),
        (ClientProcess::Frozen, _) => "Frozen".to_owned(),
        _ if consumer.error.is_some() => "Failed".to_owned(),
        _ if has_ended => "Closed".to_owned(),
        (_, Some(membership)) => format!("Member of {}", membership.group),
        (_, None) => "No group".to_owned(),
    };
    let card =
        Card::new(Entity::Consumer(name.to_owned()), name, detail).with_actions("", actions::consumer(state, name));
    let protocols = membership.map(|membership| protocols(state, &membership.group));
    Some(card.with("Group's protocol", protocols.unwrap_or_default()))
}

pub fn group(state: State<'_>, name: &str) -> Option<Card> {
    let group = state.snapshot.groups.iter().find(|group| &*group.group == name)?;
    let detail = format!("{}, {}", group.state.name(), units::count(group.members.len(), "member"));
    let card = Card::new(Entity::Group(name.to_owned()), format!("Group {name}"), detail);
    Some(card.with("Rebalance protocol", protocols(state, name)))
}

/// Restarts all members with another protocol. They stop together, because eager and cooperative members that have no
/// assignor in common cannot be in one group.
fn protocols(state: State<'_>, group: &str) -> Vec<Offer> {
    let is_member = |consumer: &&ConsumerSnapshot| {
        !actions::has_ended(consumer) && consumer.membership.as_ref().is_some_and(|own| &*own.group == group)
    };
    let members = state.snapshot.consumers.iter().filter(is_member);
    let members: Vec<_> = members
        .filter_map(|member| Some((member, state.starts.consumer(&member.name, state.snapshot.moment)?)))
        .collect();
    let offer = |(protocol, label): (Protocol, &str)| {
        let stops = members.iter().filter_map(|(member, _)| actions::stop_consumer(member));
        let starts = members.iter().map(|(_, spec)| {
            let mut spec = spec.clone();
            protocol.ask_for(&mut spec);
            Command::Consumer(spec)
        });
        let is_chosen = members.iter().all(|(_, spec)| Protocol::of_member(spec) == protocol);
        Offer::new(label, stops.chain(starts).collect::<Vec<_>>()).unless(is_chosen, Effect::Chosen)
    };
    PROTOCOLS.into_iter().filter(|_| !members.is_empty()).map(offer).collect()
}
