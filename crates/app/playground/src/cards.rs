//! The card that opens on a broker, topic, partition, client, group or link: its state and what can be done to it.

mod cluster;
mod consumers;
mod producers;

use engine::{Command, Snapshot};
use moves::actions;
use moves::actions::{Starts, State};
use picture::Action;
use player::Player;

use crate::Entity;
pub use producers::{LIBRARY, Sender, switch_library};

/// What opens next to the selected thing.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    pub title: String,
    /// Its state in a few words.
    pub detail: String,
    /// What the config editor and the list of commands open on.
    pub entity: Entity,
    /// A field for a key, if it can send records.
    pub sender: Option<Sender>,
    pub rows: Vec<Row>,
}

/// Buttons that belong together.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// Empty for the general actions.
    pub label: &'static str,
    pub offers: Vec<Offer>,
}

/// A button.
#[derive(Clone, Debug, PartialEq)]
pub struct Offer {
    pub label: String,
    pub effect: Effect,
}

/// What a button does.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Applies these commands.
    Commands(Vec<Command>),
    /// Changes what the view shows.
    View(Action),
    /// Nothing, because it is the current one of several choices.
    Chosen,
    /// Nothing, because the present state does not allow it.
    Unavailable,
}

impl Offer {
    fn new(label: &str, commands: impl Into<Vec<Command>>) -> Offer {
        Offer { label: label.to_owned(), effect: Effect::Commands(commands.into()) }
    }

    fn of_action(offer: actions::Offer) -> Offer {
        Offer {
            label: offer.verb.label().to_owned(),
            effect: offer.commands.map_or(Effect::Unavailable, Effect::Commands),
        }
    }

    fn of_view((label, action): &(String, Action)) -> Offer {
        let commands = match action {
            Action::Run(json) => course::read::json(json).ok(),
            _ => None,
        };
        Offer { label: label.clone(), effect: commands.map_or_else(|| Effect::View(action.clone()), Effect::Commands) }
    }

    /// The same button, with another effect if `is_so`.
    fn unless(self, is_so: bool, effect: Effect) -> Offer {
        if is_so { Offer { effect, ..self } } else { self }
    }

    /// Whether it kills a process.
    pub fn is_fault(&self) -> bool {
        let Effect::Commands(commands) = &self.effect else { return false };
        matches!(commands[..], [Command::KillBroker { .. } | Command::Crash { .. }])
    }
}

impl Card {
    fn new(entity: Entity, title: impl Into<String>, detail: impl Into<String>) -> Card {
        Card { title: title.into(), detail: detail.into(), entity, sender: None, rows: Vec::new() }
    }

    fn with(mut self, label: &'static str, offers: impl IntoIterator<Item = Offer>) -> Card {
        let offers: Vec<Offer> = offers.into_iter().collect();
        match self.rows.iter_mut().find(|row| row.label == label) {
            Some(row) => row.offers.extend(offers),
            None => self.rows.extend((!offers.is_empty()).then_some(Row { label, offers })),
        }
        self
    }

    fn with_actions(self, label: &'static str, offers: Vec<actions::Offer>) -> Card {
        self.with(label, offers.into_iter().map(Offer::of_action))
    }

    /// The button with this label.
    pub fn offer(&self, label: &str) -> Option<&Offer> {
        self.rows.iter().flat_map(|row| &row.offers).find(|offer| offer.label == label)
    }

    /// Whether it offers the same already.
    fn covers(&self, other: &Offer) -> bool {
        (self.sender.is_some() && other.label == actions::Verb::Send.label()) || self.offer(&other.label).is_some()
    }
}

/// The card of the item with this id in any view; `None` if it has none. `menu` is what the view offers for the item.
pub fn card(player: &Player, snapshot: &Snapshot, id: &str, menu: &[(String, Action)]) -> Option<Card> {
    let (kind, name) = id.split_once(':')?;
    let state = State { snapshot, last: snapshot, starts: &starts(player) };
    let card = match kind {
        // The cluster view has items for the parts of a broker.
        "broker" => cluster::broker(state, name.split(':').next()?.parse().ok()?),
        "topic" => cluster::topic(state, name),
        "partition" => cluster::partition(state, name),
        "link" => cluster::link(snapshot, name),
        "producer" => producers::card(state, name),
        "consumer" => consumers::consumer(state, name),
        "group" => consumers::group(state, name),
        _ => None,
    }?;
    let more: Vec<Offer> = menu.iter().map(Offer::of_view).filter(|offer| !card.covers(offer)).collect();
    Some(card.with("", more))
}

fn starts(player: &Player) -> Starts {
    Starts::new(player.timeline(0).scenario(), player.timeline(0).commands())
}
