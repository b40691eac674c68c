//! The card of actions next to the selected broker, partition, client, group or link.

use std::rc::Rc;

use engine::Command;
use picture::{Action, Area, MoveId, Segment, Size};
use playground::cards::{self, Card, Row, ViewLink};
use ui::figure::observe::use_resize;
use ui::figure::{LibraryPicker, place_beside};
use ui::icons::Icon;
use ui::session::{Rate, use_selector};
use views::Subject;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, HtmlSelectElement};
use yew::{
    Callback, Html, KeyboardEvent, NodeRef, Properties, SubmitEvent, classes, component, hook, html, use_callback,
    use_effect, use_effect_with, use_node_ref, use_state_eq,
};

use super::handle::Playground;
use super::sheets::Sheet;

#[derive(Clone, PartialEq, Properties)]
pub struct CardsProps {
    pub playground: Playground,
    /// The box of the figure, which the card stays inside.
    pub figure_box: NodeRef,
    /// Opens a dialog.
    pub onsheet: Callback<Sheet>,
    /// Opens the inspector.
    pub oninspect: Callback<()>,
}

/// The card of the selection, if it has one.
#[component]
pub fn Cards(props: &CardsProps) -> Html {
    let Some((id, card)) = use_selector(&props.playground, Rate::Table, selected) else { return Html::default() };
    let key = id.to_string();
    html! { <ActionCard {key} outer={props.clone()} {id} {card} /> }
}

fn selected(playground: &Playground) -> Option<(Rc<str>, Rc<Card>)> {
    let session = playground.session();
    let id = session.selection().filter(|id| views::has_card(id))?;
    let (picture, snapshot) = (session.picture(), session.snapshot(0));
    let menu = match &picture {
        Some(picture) => &picture.item(&id)?.menu[..],
        None => &[],
    };
    let card = session.read(|player| cards::card(player, &snapshot, &id, menu))?;
    Some((id, Rc::new(card)))
}

#[derive(Clone, PartialEq, Properties)]
struct ActionCardProps {
    outer: CardsProps,
    id: Rc<str>,
    card: Rc<Card>,
}

/// It takes the focus when it opens. It closes after an action, so that it does not hide the effect.
#[component]
fn ActionCard(props: &ActionCardProps) -> Html {
    let ActionCardProps { outer, card, .. } = props;
    let (node, field, topic_list) = (use_node_ref(), use_node_ref(), use_node_ref());
    use_place(props, &node);
    use_focus(&node);
    let problem = use_state_eq(|| None::<String>);
    let clicks = Clicks { playground: outer.playground.clone(), problem: problem.setter() };
    let session = outer.playground.session();
    let close = Callback::from(move |()| session.clear_selection());
    let onkeydown = {
        let close = close.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                close.emit(());
            }
        }
    };
    let opens = |sheet: Sheet| {
        let (onsheet, close) = (outer.onsheet.clone(), close.clone());
        move |_| {
            close.emit(());
            onsheet.emit(sheet.clone());
        }
    };
    let has_configs = !matches!(card.entity, playground::Entity::Link(..));
    html! {
        <div class="placed action-card" role="dialog" aria-label={card.title.clone()} ref={node} {onkeydown}>
            <div class="action-card-head"><h2>{ &card.title }</h2><p>{ &card.detail }</p></div>
            if let Some(caveat) = &card.caveat { <p role="note">{ caveat }</p> }
            { for card.rows.iter().map(|row| clicks.row(row)) }
            if let Some(sender) = &card.sender {
                <form class="action-row" onsubmit={clicks.on_send(&field, &topic_list)}>
                    <label class="field inline"><span>{ "Key" }</span>
                        <input type="text" ref={field} placeholder={sender.proposed_key.clone()} autocomplete="off" autocapitalize="off" spellcheck="false" />
                    </label>
                    <label class="field inline"><span class="hidden-visually">{ "Topic" }</span>
                        <select ref={topic_list}>
                            { for sender.topics.iter().map(|topic| html! { <option key={topic.as_str()} selected={*topic == sender.topic}>{ topic }</option> }) }
                        </select>
                    </label>
                    <button class="button">{ "Send" }</button>
                </form>
            }
            if !card.links.is_empty() {
                <div class="action-row action-links" role="group" aria-label="Views that explain it">
                    <span aria-hidden="true">{ "See" }</span>
                    { for card.links.iter().map(|link| clicks.view_link(link)) }
                </div>
            }
            if let Some(problem) = &*problem { <p class="field-error" role="alert">{ problem }</p> }
            <div class="action-card-foot">
                if has_configs {
                    <button type="button" class="text-link" onclick={opens(Sheet::Settings(Some(card.entity.clone())))}>{ "Configs" }</button>
                    <button type="button" class="text-link" onclick={outer.oninspect.reform(|_| ())}>{ "Inspect" }</button>
                }
                <button type="button" class="text-link" onclick={opens(Sheet::Commands(Some(card.entity.clone())))}>{ "All commands" }</button>
                <button type="button" class="icon" aria-label="Close the card" onclick={close.reform(|_| ())}>{ Icon::Close.html() }</button>
            </div>
        </div>
    }
}

/// Carries out what is clicked. Each handler looks the card up again, because the run may have moved on.
#[derive(Clone)]
struct Clicks {
    playground: Playground,
    problem: yew::UseStateSetter<Option<String>>,
}

impl Clicks {
    fn row(&self, row: &Row) -> Html {
        let is_choice = row.buttons.iter().any(|button| button.is_on);
        let button = |button: &Segment| {
            let Some(id) = button.move_id() else { return Html::default() };
            let key = id.to_string();
            let clicks = self.clone();
            html! {
                <button {key} type="button" class={classes!("button", cards::is_fault(button).then_some("fault"))}
                    aria-pressed={is_choice.then(|| button.is_on.to_string())}
                    aria-disabled={matches!(button.action, Action::Refuse(_)).then_some("true")}
                    onclick={move |_| clicks.press(&id)}>{ &button.label }</button>
            }
        };
        let label = if row.label.is_empty() { "Actions" } else { row.label };
        html! {
            <div key={label} class="action-row" role="group" aria-label={label}>
                if !row.label.is_empty() { <span aria-hidden="true">{ row.label }</span> }
                { for row.buttons.iter().map(button) }
                if [cards::LIBRARY, cards::GROUP_LIBRARY].contains(&row.label) { { self.more_libraries() } }
            </div>
        }
    }

    fn view_link(&self, link: &ViewLink) -> Html {
        let (session, ViewLink { label, view, focus }) = (self.playground.session(), link.clone());
        let onclick = move |_| {
            let focus = focus.clone();
            session.apply(|player| player.set_subject(Subject { focus, selection: None, ..player.subject().clone() }));
            session.show_view(view);
        };
        html! { <button type="button" class="text-link" {onclick}>{ label }</button> }
    }

    fn more_libraries(&self) -> Html {
        let clicks = self.clone();
        let onpick = Callback::from(move |library: &'static str| {
            let Some((_, card)) = selected(&clicks.playground) else { return };
            let commands = clicks.playground.read(|_, player| cards::switch_library(player, &card.entity, library));
            if clicks.give(commands, None) {
                clicks.playground.session().clear_selection();
            }
        });
        html! { <LibraryPicker {onpick} /> }
    }

    fn press(&self, id: &MoveId) {
        let Some((_, card)) = selected(&self.playground) else { return };
        let Some(Segment { label, action, is_on: false, .. }) = card.button(id) else { return };
        let is_done = match action {
            Action::Refuse(_) => false,
            Action::Run(_) => match player::commands_of(action) {
                Ok(commands) => self.give(commands, Some(format!("{}: {label}.", card.title))),
                Err(error) => self.note(Err(error)),
            },
            _ => self.note(self.playground.update(|bench, player| bench.perform(player, action))),
        };
        if is_done {
            self.playground.session().clear_selection();
        }
    }

    fn on_send(&self, field: &NodeRef, topic_list: &NodeRef) -> Callback<SubmitEvent> {
        let (clicks, field, topic_list) = (self.clone(), field.clone(), topic_list.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let Some(mut sender) = selected(&clicks.playground).and_then(|(_, card)| card.sender.clone()) else {
                return;
            };
            sender.topic = topic_list.cast::<HtmlSelectElement>().map_or(sender.topic, |list| list.value());
            let typed = field.cast::<HtmlInputElement>().map(|field| field.value()).filter(|key| !key.is_empty());
            if clicks.give(sender.send(typed.as_ref().unwrap_or(&sender.proposed_key)), None) {
                clicks.playground.session().clear_selection();
            }
        })
    }

    fn give(&self, commands: Vec<Command>, headline: Option<String>) -> bool {
        self.note(self.playground.update(|bench, player| bench.give(player, commands, headline)))
    }

    fn note(&self, result: Result<(), engine::InputError>) -> bool {
        self.problem.set(result.as_ref().err().map(ToString::to_string));
        result.is_ok()
    }
}

/// Keeps the card next to its item.
#[hook]
fn use_place(props: &ActionCardProps, node: &NodeRef) {
    let size = use_state_eq(Size::default);
    let on_size = use_callback(size.setter(), |next, size| size.set(next));
    use_resize(&props.outer.figure_box, &on_size);
    let (props, node) = (props.clone(), node.clone());
    use_effect(move || {
        if let (Some(card), Some((anchor, room))) = (node.cast(), anchor_and_room(&props, *size)) {
            place_beside(&card, anchor, room);
        }
    });
}

/// Where the item is within the figure's box, and the part of that box below the headline.
fn anchor_and_room(props: &ActionCardProps, size: Size) -> Option<(Area, Area)> {
    let picture = props.outer.playground.session().picture()?;
    // A comparison or a previous result may take a row above the picture.
    let figure = props.outer.figure_box.cast::<Element>()?;
    let picture_box = figure.query_selector(".picture-box").ok()??;
    let top = (picture_box.get_bounding_client_rect().top() - figure.get_bounding_client_rect().top()) as f32;
    let item = picture.item(&props.id)?.bounds();
    let headline_end = top + picture.item("outcome").map_or(0.0, |outcome| outcome.bounds().bottom());
    Some((Area { y: item.y + top, ..item }, Area::new(0.0, headline_end, size.width, size.height - headline_end)))
}

/// Moves the focus to the card's first button, and back when the card closes with the focus still in it.
#[hook]
fn use_focus(node: &NodeRef) {
    use_effect_with(node.clone(), |node| {
        let active = || web_sys::window()?.document()?.active_element()?.dyn_into::<HtmlElement>().ok();
        let (opener, card) = (active(), node.cast::<Element>());
        let first = card.as_ref().and_then(|card| card.query_selector("button:not([aria-disabled])").ok()?);
        // Focusing fails only for an element that has left the document.
        first.and_then(|first| first.dyn_into::<HtmlElement>().ok()).iter().for_each(|first| drop(first.focus()));
        move || {
            if card.zip(active()).is_some_and(|(card, active)| card.contains(Some(&active))) {
                opener.iter().for_each(|opener| drop(opener.focus()));
            }
        }
    });
}
