//! The cards of consumers and groups.

use engine::Command;
use engine::client::libraries::Library;
use engine::snapshot::ClientProcess;
use moves::actions;
use moves::actions::State;
use moves::variation;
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
    let Some(membership) = membership else {
        let spec = state.starts.consumer(name, state.snapshot.moment).filter(|_| !has_ended);
        let used = spec.map(|spec| spec.client.unwrap_or_else(|| "java".to_owned()));
        let switch = |library: &str| switch_library(state, name, library).unwrap_or_default();
        return Some(card.with(LIBRARY, library_buttons(used.as_slice(), &switch)));
    };
    let group = &membership.group;
    Some(card.with("Group's protocol", protocols(state, group)).with(GROUP_LIBRARY, libraries(state, group)))
}

/// Restarts a consumer with another library. A member restarts with its group, because their assignors must match.
pub fn switch_library(state: State<'_>, name: &str, library: &str) -> Option<Vec<Command>> {
    let consumer = state.snapshot.consumers.iter().rfind(|consumer| &*consumer.name == name)?;
    if let Some(membership) = &consumer.membership {
        return Some(actions::library_switch(state, &membership.group, library));
    }
    let mut spec = state.starts.consumer(name, state.snapshot.moment)?;
    variation::set_consumer_library(&mut spec, library);
    // librdkafka needs a group id even for a manual assignment.
    if Library::of(library).is_librdkafka() {
        spec.configs.entry("group.id".to_owned()).or_insert_with(|| name.to_owned());
    }
    Some(actions::stop_consumer(consumer).into_iter().chain([Command::Consumer(spec)]).collect())
}

pub fn group(state: State<'_>, name: &str) -> Option<Card> {
    let group = state.snapshot.groups.iter().find(|group| &*group.group == name)?;
    let detail = format!("{}, {}", group.state.name(), units::count(group.members.len(), "member"));
    let card = Card::new(Entity::Group(name.to_owned()), format!("Group {name}"), detail);
    Some(card.with("Rebalance protocol", protocols(state, name)).with(LIBRARY, libraries(state, name)))
}

fn libraries(state: State<'_>, group: &str) -> Vec<Segment> {
    library_buttons(&actions::member_libraries(state, group), &|library| actions::library_switch(state, group, library))
}

fn library_buttons(used: &[String], switch: &dyn Fn(&str) -> Vec<Command>) -> Vec<Segment> {
    let Some(first) = used.first().and_then(|id| partitioner::client(id)) else { return Vec::new() };
    let button = |(id, label): (&str, &str)| {
        let action = click::run(&switch(id));
        Segment::new(label, action).named(Press::USE_LIBRARY.with(id, id)).chosen(used.iter().all(|it| it == id))
    };
    views::libraries::choices(first.id).map(button).collect()
}

fn protocols(state: State<'_>, group: &str) -> Vec<Segment> {
    let switch = actions::protocol_switch(state, group);
    switch.offers.iter().map(|offer| offer_entry(offer).chosen(switch.current == Some(offer.verb))).collect()
}
