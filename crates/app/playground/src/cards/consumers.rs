//! The cards of consumers and groups.

use engine::snapshot::ClientProcess;
use moves::actions;
use moves::actions::State;
use picture::Segment;
use views::{Press, click, offer_entry};

use super::{Card, GROUP_LIBRARY, LIBRARY};
use crate::Entity;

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
    let libraries = membership.map(|membership| libraries(state, &membership.group));
    Some(
        card.with("Group's protocol", protocols.unwrap_or_default()).with(GROUP_LIBRARY, libraries.unwrap_or_default()),
    )
}

pub fn group(state: State<'_>, name: &str) -> Option<Card> {
    let group = state.snapshot.groups.iter().find(|group| &*group.group == name)?;
    let detail = format!("{}, {}", group.state.name(), units::count(group.members.len(), "member"));
    let card = Card::new(Entity::Group(name.to_owned()), format!("Group {name}"), detail);
    Some(card.with("Rebalance protocol", protocols(state, name)).with(LIBRARY, libraries(state, name)))
}

/// The usual libraries, and the group's own.
fn libraries(state: State<'_>, group: &str) -> Vec<Segment> {
    let used = actions::member_libraries(state, group);
    let Some(first) = used.first().and_then(|id| partitioner::client(id)) else { return Vec::new() };
    let button = |(id, label): (&str, &str)| {
        let action = click::run(&actions::library_switch(state, group, id));
        Segment::new(label, action).named(Press::USE_LIBRARY.with(id, id)).chosen(used.iter().all(|it| it == id))
    };
    views::libraries::choices(first.id).map(button).collect()
}

fn protocols(state: State<'_>, group: &str) -> Vec<Segment> {
    let switch = actions::protocol_switch(state, group);
    switch.offers.iter().map(|offer| offer_entry(offer).chosen(switch.current == Some(offer.verb))).collect()
}
