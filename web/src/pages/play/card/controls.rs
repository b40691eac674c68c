//! Renders the fields and buttons on the selected item's card, and handles their events.
//!
//! The card is the box that opens when the user selects an item, such as a broker, in the playground's picture.

use std::rc::Rc;

use engine::{Command, InputError};
use picture::{Action, MoveId, Segment};
use player::Player;
use playground::Change;
use playground::cards::{self, Card, Place, Row, ViewLink};
use playground::fields::{Entry, Field};
use ui::controls::{Choice, Segments, Select, TextField};
use ui::figure::LibraryPicker;
use views::Subject;
use yew::{AttrValue, Callback, Html, UseStateSetter, html};

use super::selected;
use crate::pages::play::editor::error_text;
use crate::pages::play::handle::Playground;

type Changed = Result<Change, InputError>;
type Commands = Result<Vec<Command>, InputError>;

/// Renders a card's controls. Each handler looks up the card again, because the simulation may have advanced.
#[derive(Clone, PartialEq)]
pub struct Controls {
    pub playground: Playground,
    pub problem: UseStateSetter<Option<String>>,
}

impl Controls {
    /// Renders one section (`place`) of the selected item's card: first `fields`, then that section's buttons.
    pub fn part(&self, card: &Card, place: Place, fields: &[Field]) -> Html {
        let rows = card.rows.iter().filter(|row| row.place == place);
        html! {
            <>
                <>{ for fields.iter().map(|field| self.field(field)) }</>
                <>{ for rows.map(|row| if place == Place::Library { self.libraries(row) } else { self.row(row) }) }</>
            </>
        }
    }

    fn field(&self, field: &Field) -> Html {
        let (controls, Field { property, label, value, entry }) = (self.clone(), field.clone());
        let accept = Callback::from(move |text: AttrValue| {
            controls.problem.set(None);
            controls.change(&|player, card| cards::configure(player, &card.entity, property, &text))
        });
        let (problem, choose) = (self.problem.clone(), accept.clone());
        let onselect = move |value| problem.set(choose.emit(value).err());
        let choices =
            |all: Vec<(String, String)>| Rc::from_iter(all.into_iter().map(|(value, label)| Choice::new(value, label)));
        match entry {
            Entry::List(all) => {
                html! { <Select key={label} legend={label} choices={choices(all)} selected={value} {onselect} /> }
            }
            Entry::Segments(all) => {
                html! { <Segments key={label} legend={label} choices={choices(all)} selected={value} {onselect} /> }
            }
            _ => html! { <TextField key={label} {label} {value} placeholder={entry.placeholder()} {accept} /> },
        }
    }

    fn libraries(&self, row: &Row) -> Html {
        let controls = self.clone();
        let onselect = Callback::from(move |library: AttrValue| {
            let switch = |player: &Player, card: &Card| Ok(cards::switch_library(player, &card.entity, &library));
            controls.problem.set(controls.give(&switch).err());
        });
        let choice = |button: &Segment| Some(Choice::new(button.move_id()?.value?, button.label.clone()));
        let current = row.buttons.iter().find(|button| button.is_on).and_then(choice);
        let mixed = current.is_none().then(|| Choice::new("", "Several"));
        let choices: Rc<[Choice]> = mixed.into_iter().chain(row.buttons.iter().filter_map(choice)).collect();
        let (selected, onpick) = (current.map(|it| it.value).unwrap_or_default(), onselect.reform(AttrValue::Static));
        html! { <div class="action-row"><Select legend={row.label} {choices} {selected} {onselect} /><LibraryPicker {onpick} /></div> }
    }

    fn row(&self, row: &Row) -> Html {
        let is_choice = row.buttons.iter().any(|button| button.is_on);
        let button = |button: &Segment| {
            let Some(id) = button.move_id() else { return Html::default() };
            let (key, controls) = (id.to_string(), self.clone());
            html! {
                <button {key} type="button" class="button" aria-pressed={is_choice.then(|| button.is_on.to_string())}
                    aria-disabled={matches!(button.action, Action::Refuse(_)).then_some("true")}
                    onclick={move |_| controls.press(&id)}>{ &button.label }</button>
            }
        };
        let label = if row.label.is_empty() { "Actions" } else { row.label };
        html! {
            <div key={label} class="action-row" role="group" aria-label={label}>
                if !row.label.is_empty() { <span aria-hidden="true">{ row.label }</span> }
                { for row.buttons.iter().map(button) }
            </div>
        }
    }

    pub fn view_link(&self, link: &ViewLink) -> Html {
        let (session, ViewLink { label, view, focus, selection }) = (self.playground.session(), link.clone());
        let onclick = move |_| {
            let (focus, selection) = (focus.clone(), selection.map(str::to_owned));
            session.apply(|player| player.set_subject(Subject { focus, selection, ..player.subject().clone() }));
            session.show_view(view);
        };
        html! { <button type="button" class="text-link" {onclick}>{ label }</button> }
    }

    pub fn remove_button(&self) -> Html {
        let controls = self.clone();
        let onclick = move |_| {
            controls.finish(controls.give(&|player, card| cards::remove(player, &card.entity)), false);
        };
        html! { <button type="button" class="button quiet action-remove" {onclick}>{ "Remove" }</button> }
    }

    fn press(&self, id: &MoveId) {
        let Some((_, card)) = selected(&self.playground) else { return };
        let Some(button @ Segment { action, is_on: false, .. }) = card.button(id) else { return };
        let result = match action {
            Action::Refuse(reason) => Err(reason.clone()),
            Action::Run(_) => self.give(&|_, _| Ok(views::click::commands(action).to_vec())),
            _ => self
                .playground
                .update(|bench, player| bench.perform(player, action))
                .map_err(|error| error_text(&error)),
        };
        self.finish(result, cards::keeps_card_open(button));
    }

    pub fn give(&self, commands: &dyn Fn(&Player, &Card) -> Commands) -> Result<(), String> {
        self.change(&|player, card| commands(player, card).map(Change::Commands))
    }

    /// Applies a change to the selected item.
    fn change(&self, change: &dyn Fn(&Player, &Card) -> Changed) -> Result<(), String> {
        let Some((_, card)) = selected(&self.playground) else { return Ok(()) };
        let given = self.playground.update(|bench, player| match change(player, &card)? {
            Change::Commands(commands) if commands.is_empty() => Ok(()),
            change => bench.change(player, change),
        });
        given.map_err(|error| error_text(&error))
    }

    pub fn finish(&self, result: Result<(), String>, stays_open: bool) {
        if result.is_ok() && !stays_open {
            self.playground.session().clear_selection();
        }
        self.problem.set(result.err());
    }
}
