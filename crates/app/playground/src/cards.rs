//! The playground's cards. A card shows the state and actions of a selected broker, topic, partition, client, group or
//! link.

mod changes;
mod cluster;
mod compaction;
mod consumers;
mod members;
mod offsets;
mod placement;
mod producers;
mod sender;
mod view_links;
mod workload;

use engine::{Command, InputError, Snapshot};
use moves::actions::{Offer, Starts, State, Verb, library_switch};
use picture::{Action, Area, Item, ItemId, MoveId, Part, Picture, Segment, Shape, ViewChange};
use player::Player;
use views::{libraries, offer_entry};

use crate::Entity;
use crate::fields::{self, Field};
pub use changes::{configure, remove};
pub(crate) use members::MEMBERS_MAX;
pub use sender::{Draft, Sender};
pub use view_links::ViewLink;
pub(crate) use workload::SAMPLE_KEYS;

/// The actions in a card's last row, which inject faults or recover from them.
const FAULTS: [Verb; 13] = [
    Verb::Crash,
    Verb::Kill,
    Verb::KillLeader,
    Verb::Stop,
    Verb::Start,
    Verb::Restart,
    Verb::Freeze,
    Verb::Unfreeze,
    Verb::Isolate,
    Verb::Reconnect,
    Verb::CutLink,
    Verb::SlowLink,
    Verb::HealLink,
];
/// The general actions that are always visible, instead of being listed under "More".
const FREQUENT: [Verb; 8] = [
    Verb::AddPartition,
    Verb::AddProducer,
    Verb::AddConsumer,
    Verb::ElectPreferred,
    Verb::ElectUnclean,
    Verb::ResumeSending,
    Verb::SecondInstance,
    Verb::OwnId,
];

/// The panel that opens next to the selected item.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    pub title: String,
    /// A short description of the item's state.
    pub detail: String,
    /// A warning about behavior of the client library that is not simulated.
    pub caveat: Option<String>,
    /// Extra information, such as where a group stores its offsets.
    pub note: Option<String>,
    /// The item's name, if it can be renamed.
    pub name: Option<String>,
    pub is_removable: bool,
    pub fields: Vec<Field>,
    /// The fields that are listed under "More".
    pub rare_fields: Vec<Field>,
    /// The item that the config editor and the command list apply to.
    pub entity: Entity,
    /// The form for sending a record, if the item is a producer that can send.
    pub sender: Option<Sender>,
    pub rows: Vec<Row>,
    /// Links to other views that show the item.
    pub links: Vec<ViewLink>,
}

/// Buttons that belong together.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub place: Place,
    /// The row's label. It is empty for the general actions.
    pub label: &'static str,
    pub buttons: Vec<Segment>,
}

/// The position of a row of buttons on a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// In the list of client libraries, above the fields.
    Library,
    Body,
    /// In the collapsed "More" section.
    More,
    Foot,
}

fn has_verb(button: &Segment, verb: Verb) -> bool {
    button.name.as_ref().is_some_and(|name| name.verb == verb.id())
}

/// Whether the card stays open after this button is pressed, because the likely next action is on the same card.
pub fn keeps_card_open(button: &Segment) -> bool {
    has_verb(button, Verb::Begin)
}

impl Card {
    fn new(entity: Entity, title: impl Into<String>, detail: impl Into<String>) -> Card {
        let (title, detail) = (title.into(), detail.into());
        let name = match &entity {
            Entity::Topic(name) | Entity::Producer(name) | Entity::Consumer(name) | Entity::Group(name) => {
                Some(name.clone())
            }
            _ => None,
        };
        let is_removable = !matches!(entity, Entity::Partition(..) | Entity::Link(..));
        let (caveat, note, fields, rare_fields, sender, rows, links) = Default::default();
        Card { title, detail, caveat, note, name, is_removable, fields, rare_fields, entity, sender, rows, links }
    }

    fn with(mut self, place: Place, label: &'static str, buttons: Vec<Segment>) -> Card {
        match self.rows.iter_mut().find(|row| (row.place, row.label) == (place, label)) {
            Some(row) => row.buttons.extend(buttons),
            None => self.rows.extend((!buttons.is_empty()).then_some(Row { place, label, buttons })),
        }
        self
    }

    fn with_button(self, button: Segment) -> Card {
        let is_among = |verbs: &[Verb]| verbs.iter().any(|verb| has_verb(&button, *verb));
        let (place, label) = match () {
            // Omit the action that closes a client, because "Close" would seem to close the card. Remove does the same.
            () if is_among(&[Verb::Close]) => return self,
            () if is_among(&[Verb::Begin, Verb::Commit, Verb::Abort]) => (Place::Body, "Transaction"),
            () if is_among(&FAULTS) => (Place::Foot, ""),
            () if is_among(&FREQUENT) => (Place::Body, ""),
            () => (Place::More, ""),
        };
        self.with(place, label, vec![button])
    }

    fn with_actions(self, offers: Vec<Offer>) -> Card {
        offers.iter().map(offer_entry).fold(self, Card::with_button)
    }

    pub fn buttons(&self) -> impl Iterator<Item = &Segment> {
        self.rows.iter().flat_map(|row| &row.buttons)
    }

    /// Finds the button for an action id. The target in the id is ignored, because a card has only one target.
    pub fn button(&self, id: &MoveId) -> Option<&Segment> {
        self.buttons().find(|button| button.move_id().is_some_and(|own| own.verb == id.verb && own.value == id.value))
    }

    /// Whether the card already offers this action.
    fn covers(&self, entry: &Segment) -> bool {
        let has_field = self.sender.is_some() && (has_verb(entry, Verb::Send) || has_verb(entry, Verb::Tombstone));
        has_field || entry.move_id().is_some_and(|id| self.button(&id).is_some())
    }
}

/// Builds the card for the item with this id, if the item has one. `menu` contains the view's actions for the item.
pub fn card(player: &Player, snapshot: &Snapshot, id: &str, menu: &[Segment]) -> Option<Card> {
    let id: ItemId = id.parse().ok()?;
    let state = State { snapshot, last: snapshot, starts: &starts(player) };
    let mut card = match id {
        ItemId::Broker(id) | ItemId::BrokerPart(id, _) => cluster::broker(player.timeline(0).scenario(), state, id),
        ItemId::Topic(name) => cluster::topic(state, &name),
        ItemId::Partition(name) => cluster::partition(state, &name),
        ItemId::Link { partition, client } => cluster::link(snapshot, &partition, &client),
        ItemId::Producer(name) => producers::card(player, state, &name),
        ItemId::Consumer(name) => consumers::consumer(state, &name),
        ItemId::Group(name) => consumers::group(state, &name),
        ItemId::Rack(_) | ItemId::Key(_) => None,
    }?;
    card.links = view_links::of(snapshot, &card.entity);
    card.links.retain(|link| link.view != player.view());
    let more: Vec<_> = menu.iter().filter(|entry| !card.covers(entry)).cloned().collect();
    Some(more.into_iter().fold(card, Card::with_button))
}

/// Finds the item with this id. If that item is not drawn, finds an item that selects this id when clicked. For
/// example, clicking a coordinator selects its broker.
pub fn item_of<'a>(picture: &'a Picture, id: &str) -> Option<&'a Item> {
    let selects_it = |item: &&Item| matches!(&item.click, Some(Action::View(ViewChange::Select(own))) if own == id);
    picture.item(id).or_else(|| picture.items.iter().map(|item| &**item).find(selects_it))
}

/// Returns the area that an item's card opens beside. For the frame of a topic or a group, that is its title.
pub fn anchor(picture: &Picture, id: &str) -> Option<Area> {
    let item = item_of(picture, id)?;
    let is_frame = matches!(id.parse(), Ok(ItemId::Topic(_) | ItemId::Group(_)));
    let title = item.parts.iter().find(|part| is_frame && matches!(part.shape, Shape::Text(_)));
    Some(title.map_or(item.bounds(), Part::bounds))
}

/// Returns the commands that restart a client, or its whole group, with another client library.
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

fn gone() -> InputError {
    fields::invalid("The selected item does not exist at this point of the run.")
}
