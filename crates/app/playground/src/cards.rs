//! The card that opens on a broker, topic, partition, client, group or link: its state and what can be done to it.

mod cluster;
mod consumers;
mod producers;
mod view_links;

use engine::{Command, Snapshot};
use moves::actions::{Offer, Starts, State, Verb, library_switch};
use picture::{ItemId, MoveId, Segment};
use player::Player;
use views::{libraries, offer_entry};

use crate::Entity;
pub use producers::Sender;
pub use view_links::ViewLink;

/// The label of the row of libraries.
pub const LIBRARY: &str = "Library";
/// The same on the card of a group's member.
pub const GROUP_LIBRARY: &str = "Group's library";

/// What opens next to the selected thing.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    pub title: String,
    /// Its state in a few words.
    pub detail: String,
    /// What is not modelled of its client library.
    pub caveat: Option<String>,
    /// What the config editor and the list of commands open on.
    pub entity: Entity,
    /// A field for a key, if it can send records.
    pub sender: Option<Sender>,
    pub rows: Vec<Row>,
    /// The other views that explain it.
    pub links: Vec<ViewLink>,
}

/// Buttons that belong together.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// Empty for the general actions.
    pub label: &'static str,
    pub buttons: Vec<Segment>,
}

fn has_verb(button: &Segment, verb: Verb) -> bool {
    button.name.as_ref().is_some_and(|name| name.id.verb == verb.id())
}

/// Whether a button kills a process.
pub fn is_fault(button: &Segment) -> bool {
    [Verb::Kill, Verb::KillLeader, Verb::Crash].into_iter().any(|verb| has_verb(button, verb))
}

impl Card {
    fn new(entity: Entity, title: impl Into<String>, detail: impl Into<String>) -> Card {
        let (title, detail) = (title.into(), detail.into());
        Card { title, detail, caveat: None, entity, sender: None, rows: Vec::new(), links: Vec::new() }
    }

    fn with(mut self, label: &'static str, buttons: Vec<Segment>) -> Card {
        match self.rows.iter_mut().find(|row| row.label == label) {
            Some(row) => row.buttons.extend(buttons),
            None => self.rows.extend((!buttons.is_empty()).then_some(Row { label, buttons })),
        }
        self
    }

    fn with_actions(self, label: &'static str, offers: Vec<Offer>) -> Card {
        self.with(label, offers.iter().map(offer_entry).collect())
    }

    pub fn buttons(&self) -> impl Iterator<Item = &Segment> {
        self.rows.iter().flat_map(|row| &row.buttons)
    }

    /// The button for a move. Its target is ignored, because a card is about one thing.
    pub fn button(&self, id: &MoveId) -> Option<&Segment> {
        self.buttons().find(|button| button.move_id().is_some_and(|own| own.verb == id.verb && own.value == id.value))
    }

    /// Whether it offers the same move already.
    fn covers(&self, entry: &Segment) -> bool {
        let has_field = self.sender.is_some() && has_verb(entry, Verb::Send);
        has_field || entry.move_id().is_some_and(|id| self.button(&id).is_some())
    }
}

/// The card of the item with this id in any view; `None` if it has none. `menu` is what the view offers for the item.
pub fn card(player: &Player, snapshot: &Snapshot, id: &str, menu: &[Segment]) -> Option<Card> {
    let id: ItemId = id.parse().ok()?;
    let state = State { snapshot, last: snapshot, starts: &starts(player) };
    let mut card = match id {
        ItemId::Broker(id) | ItemId::BrokerPart(id, _) => cluster::broker(state, id),
        ItemId::Topic(name) => cluster::topic(state, &name),
        ItemId::Partition(name) => cluster::partition(state, &name),
        ItemId::Link { partition, client } => cluster::link(snapshot, &partition, &client),
        ItemId::Producer(name) => producers::card(state, &name),
        ItemId::Consumer(name) => consumers::consumer(state, &name),
        ItemId::Group(name) => consumers::group(state, &name),
        ItemId::Rack(_) | ItemId::Key(_) => None,
    }?;
    card.links = view_links::of(snapshot, &card.entity);
    card.links.retain(|link| link.view != player.view());
    let more = menu.iter().filter(|entry| !card.covers(entry)).cloned().collect();
    Some(card.with("", more))
}

/// The commands that restart a client, or its whole group, with another library of the catalogue.
pub fn switch_library(player: &Player, entity: &Entity, library: &str) -> Vec<Command> {
    let snapshot = &player.timeline(0).snapshot(0);
    let state = State { snapshot, last: snapshot, starts: &starts(player) };
    let commands = match entity {
        Entity::Producer(name) => {
            state.starts.producer(name, snapshot.moment).map(|spec| libraries::switch_producer(&spec, library))
        }
        Entity::Consumer(name) => consumers::switch_library(state, name, library),
        Entity::Group(name) => Some(library_switch(state, name, library)),
        _ => None,
    };
    commands.unwrap_or_default()
}

fn starts(player: &Player) -> Starts {
    Starts::new(player.timeline(0).scenario(), player.timeline(0).commands())
}
