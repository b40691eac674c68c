//! The cards of consumers and groups.

use engine::client::libraries::Library;
use engine::group::GroupType;
use engine::snapshot::ClientProcess;
use engine::{Command, NodeId};
use moves::actions;
use moves::actions::State;
use moves::variation;
use picture::Segment;
use views::{Press, click, offer_entry};

use super::{Card, Place, members, offsets};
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
    let mut offers = actions::consumer(state, name);
    offers.extend((!has_ended).then(|| actions::isolation(state.snapshot, &NodeId::Consumer { name: name.into() })));
    let mut card = Card::new(Entity::Consumer(name.to_owned()), name, detail).with_actions(offers);
    card.fields = members::consumer_fields(state, consumer);
    let Some(membership) = membership else {
        let spec = state.starts.consumer(name, state.snapshot.moment).filter(|_| !has_ended);
        let used = spec.map(|spec| spec.client.unwrap_or_else(|| "java".to_owned()));
        let switch = |library: &str| switch_library(state, name, library).unwrap_or_default();
        return Some(card.with(Place::Library, "Library", library_buttons(used.as_slice(), &switch)));
    };
    let group = &membership.group;
    Some(card.with(Place::Body, "Group's protocol", protocols(state, group)).with(
        Place::Library,
        "Group's library",
        libraries(state, group),
    ))
}

/// Restarts a consumer with another library. If it is in a group, all members restart, so that their assignors match.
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
    let group = state.snapshot.groups.iter().find(|group| &*group.group == name);
    let detail = match group {
        Some(group) => format!("{}, {}", group.state.name(), units::count(group.members.len(), "member")),
        None => members::of(state, name).next().map(|_| "Not formed".to_owned())?,
    };
    let mut card = Card::new(Entity::Group(name.to_owned()), format!("Group {name}"), detail);
    card.fields = members::group_fields(state, name);
    card.note = group.map(|group| {
        let stored = if group.group_type == GroupType::Share { "members" } else { "offsets" };
        let leader = group.coordinator.map_or("which has no leader".to_owned(), |id| {
            format!("whose leader, broker {id}, is the group's coordinator")
        });
        format!("The group's {stored} are stored in __consumer_offsets-{}, {leader}.", group.partition)
    });
    let card = card.with(Place::Body, "Protocol", protocols(state, name));
    let card = card.with(Place::Body, "Offsets", offsets::buttons(state, name));
    Some(card.with(Place::Library, "Library", libraries(state, name)))
}

fn libraries(state: State<'_>, group: &str) -> Vec<Segment> {
    library_buttons(&actions::member_libraries(state, group), &|library| actions::library_switch(state, group, library))
}

fn library_buttons(used: &[String], switch: &dyn Fn(&str) -> Vec<Command>) -> Vec<Segment> {
    let Some(first) = used.first().and_then(|id| partitioner::client(id)) else { return Vec::new() };
    let button = |(id, label): (&str, &str)| {
        let action = click::run(&switch(id));
        Segment::new(label, action).named(Press::USE_LIBRARY.with(id)).chosen(used.iter().all(|it| it == id))
    };
    views::libraries::choices(first.id).map(button).collect()
}

fn protocols(state: State<'_>, group: &str) -> Vec<Segment> {
    let switch = actions::protocol_switch(state, group);
    switch.offers.iter().map(|offer| offer_entry(offer).chosen(switch.current == Some(offer.verb))).collect()
}
