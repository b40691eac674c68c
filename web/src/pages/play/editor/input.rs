//! The inputs of both editors: a search field, and a labeled value with its hint and its error.

use std::rc::Rc;

use engine::InputError;
use ui::controls::{Choice, Select};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, HtmlTextAreaElement};
use yew::{AttrValue, Callback, Html, InputEvent, KeyboardEvent, NodeRef, TargetCast, html};

/// A value that is typed or chosen.
#[derive(Default)]
pub struct Input<'a> {
    /// Unique in the page.
    pub id: String,
    pub label: &'a str,
    pub value: &'a str,
    pub placeholder: &'a str,
    /// If there are any, the input is a `<select>`.
    pub choices: Vec<Choice>,
    /// Offered while typing.
    pub suggestions: &'a [&'static str],
    /// With more than one, it is a text area.
    pub lines: usize,
    pub hint: &'a str,
    pub error: Option<&'a str>,
    /// Called on every keystroke.
    pub oninput: Callback<String>,
}

impl Input<'_> {
    pub fn html(self) -> Html {
        let Input { id, label, value, placeholder, choices, suggestions, lines, hint, error, oninput } = self;
        let (label, value) = (AttrValue::from(label.to_string()), AttrValue::from(value.to_string()));
        let (note_id, list_id) = (format!("{id}-note"), format!("{id}-list"));
        let described_by = (error.is_some() || !hint.is_empty()).then(|| note_id.clone());
        let invalid = error.map(|_| "true");
        let onselect = oninput.reform(|value: AttrValue| value.to_string());
        html! {
            <div class="editor-input">
                if !choices.is_empty() {
                    <Select legend={label} choices={Rc::<[Choice]>::from(choices)} selected={value} {onselect} />
                } else if lines > 1 {
                    <label class="field">
                        <span>{ label }</span>
                        <textarea rows={lines.to_string()} {value} spellcheck="false" autocapitalize="off"
                            aria-invalid={invalid} aria-describedby={described_by} oninput={oninput.reform(typed)} />
                    </label>
                } else {
                    <label class="field">
                        <span>{ label }</span>
                        <input class="mono" type="text" {value} placeholder={placeholder.to_string()} autocomplete="off"
                            spellcheck="false" autocapitalize="off" list={(!suggestions.is_empty()).then(|| list_id.clone())}
                            aria-invalid={invalid} aria-describedby={described_by} oninput={oninput.reform(typed)} />
                    </label>
                }
                if !suggestions.is_empty() {
                    <datalist id={list_id}>{ for suggestions.iter().map(|value| html! { <option value={*value} /> }) }</datalist>
                }
                <div id={note_id}>
                    if let Some(error) = error { <p class="field-error" role="alert">{ error }</p> }
                    if !hint.is_empty() { <p class="editor-note">{ hint }</p> }
                </div>
            </div>
        }
    }
}

/// A search field.
pub fn search_field(label: &'static str, value: &str, oninput: &Callback<String>) -> Html {
    html! {
        <label class="field">
            <span class="hidden-visually">{ label }</span>
            <input type="search" value={value.to_string()} placeholder={label} autocomplete="off" spellcheck="false"
                autocapitalize="off" oninput={oninput.reform(typed)} />
        </label>
    }
}

/// Keeps keys from the page's shortcuts, except Escape, which closes the dialog.
pub fn keep_keys(event: KeyboardEvent) {
    if event.key() != "Escape" {
        event.stop_propagation();
    }
}

/// An error without its path, for use next to the field that it is about.
pub fn error_text(error: &InputError) -> String {
    error.clone().at("").to_string()
}

/// Moves the focus to the element that matches the first of these selectors that has a match.
pub fn focus(root: &NodeRef, selectors: &[&str]) {
    let Some(root) = root.cast::<HtmlElement>() else { return };
    let found = selectors.iter().find_map(|selector| root.query_selector(selector).ok().flatten());
    if let Some(element) = found.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        // This fails only for an element that has left the document.
        let _ = element.focus();
    }
}

/// The input whose error is shown.
pub const FAILED_INPUT: &str = ".editor-input:has(.field-error) :is(input, select, textarea)";

fn typed(event: InputEvent) -> String {
    match event.target_dyn_into::<HtmlTextAreaElement>() {
        Some(area) => area.value(),
        None => event.target_unchecked_into::<HtmlInputElement>().value(),
    }
}
