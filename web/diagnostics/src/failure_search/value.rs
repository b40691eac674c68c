//! Renders one config value of the user's Kafka setup, with a control to edit the value and a note on its origin.

use std::rc::Rc;

use engine::InputError;
use import::origins::Origin;
use setup_check::{Setup, Value};
use setup_presentation::cards::{Edit, Row};
use setup_presentation::controls::{Choices, Control};
use ui::controls::{Choice, Segments, Select, TextField};
use ui::icons::{Icon, icon};
use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use yew::{AttrValue, Callback, Html, Properties, classes, component, html, use_effect_with, use_node_ref, use_state};

use super::results::{find_inside, focus_inside};

/// A callback that changes the setup, or returns an error if the edit is invalid.
pub type OnEdit = Callback<Edit, Result<(), InputError>>;

#[derive(PartialEq, Properties)]
pub struct ValueRowProps {
    pub row: Row,
    /// The current setup. The row's error message is cleared when the setup changes.
    pub setup: Rc<Setup>,
    pub on_edit: OnEdit,
}

#[component]
pub fn ValueRow(ValueRowProps { row, setup, on_edit }: &ValueRowProps) -> Html {
    let (error, node) = (use_state(|| None::<String>), use_node_ref());
    use_effect_with((Rc::as_ptr(setup), error.setter()), |(_, error)| error.set(None));
    let accept = {
        let (Value { owner, name, .. }, on_edit) = (row.value.clone(), on_edit.clone());
        Callback::from(move |value: AttrValue| {
            let edit = Edit::Set { owner: owner.clone(), name: name.clone(), value: value.to_string() };
            on_edit.emit(edit).map_err(|error| error.to_string())
        })
    };
    let onselect = {
        let (accept, error, node, current) = (accept.clone(), error.setter(), node.clone(), row.value.value.clone());
        Callback::from(move |value| {
            let Err(reason) = accept.emit(value) else { return };
            error.set(Some(reason));
            // Reset the menu to the value that the search is really using.
            if let Some(menu) = find_inside(&node, "select") {
                menu.unchecked_into::<HtmlSelectElement>().set_value(current.as_deref().unwrap_or_default());
            }
        })
    };
    let undo = {
        let (Value { owner, name, .. }, on_edit) = (row.value.clone(), on_edit.clone());
        let (error, node) = (error.setter(), node.clone());
        move |_| match on_edit.emit(Edit::Unset { owner: owner.clone(), name: name.clone() }) {
            Ok(()) => focus_inside(&node, "input, select"),
            Err(reason) => error.set(Some(reason.to_string())),
        }
    };
    let origin = &row.value.origin;
    let state = if origin.is_unknown() { Some("is-unknown") } else { row.is_blamed.then_some("is-blamed") };
    let source = match origin {
        Origin::Read(_) => Some("is-read"),
        Origin::Set => Some("is-set"),
        _ => None,
    };
    html! {
        <div class={classes!("setup-value", state)} data-name={row.value.name.clone()} ref={node}>
            <span aria-hidden="true">{ for row.label().split_inclusive('.').map(|word| html! { <>{ word }<wbr /></> }) }</span>
            { control(row, accept, onselect) }
            <span class={classes!("setup-origin", source)} title={origin.place().map(ToString::to_string)}>
                { row.origin(setup) }
                if row.is_blamed { <span class="hidden-visually">{ ", a cause of the selected finding" }</span> }
                if row.can_undo {
                    <button type="button" class="icon" title="Undo" aria-label={format!("Undo {}", row.label())} onclick={undo}>{ Icon::Undo.html() }</button>
                }
            </span>
            if let Some(reason) = &*error { <p class="field-error" role="alert">{ reason }</p> }
        </div>
    }
}

fn control(row: &Row, accept: Callback<AttrValue, Result<(), String>>, onselect: Callback<AttrValue>) -> Html {
    let (label, value) = (row.label().to_owned(), row.value.value.clone().unwrap_or_default());
    let listed = |choices: &Choices| -> Rc<[Choice]> {
        choices.iter().cloned().map(|(value, label)| Choice::new(value, label)).collect()
    };
    match &row.control {
        Control::Segments(choices) => {
            html! { <Segments legend={label} quiet=true choices={listed(choices)} selected={value} {onselect} /> }
        }
        Control::Menu(choices) => {
            html! { <Select legend={label} quiet=true choices={listed(choices)} selected={value} {onselect} /> }
        }
        Control::Text => html! { <TextField {label} {value} {accept} /> },
        Control::Stepper => {
            let count: u32 = value.parse().unwrap_or(0);
            let step = |verb: &str, path, next: u32| {
                html! {
                    <button type="button" class="icon" aria-label={format!("{verb} {label}")}
                        onclick={onselect.reform(move |_| next.max(1).to_string().into())}>{ icon(path) }</button>
                }
            };
            html! {
                <span class="setup-stepper">
                    { step("Decrease", "M4.5 8h7", count.saturating_sub(1)) }
                    <TextField label={label.clone()} {value} {accept} />
                    { step("Increase", "M8 3.5v9M3.5 8h9", count.saturating_add(1)) }
                </span>
            }
        }
    }
}
