//! Moves the keyboard focus between the main areas of the playground.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

/// The CSS selector for the first control in the picture.
pub const PICTURE: &str = ".play-stage :is(button, input, [role=tree], .maker-preview)";
pub const COMMAND_LINE: &str = ".play .terminal textarea";
pub const SCRIPT: &str = ".script-text textarea";
pub const MORE_TOOLS: &str = ".play-more summary";

/// Returns the first element that matches a CSS selector.
pub fn find<T: JsCast>(selector: &str) -> Option<T> {
    web_sys::window()?.document()?.query_selector(selector).ok()??.dyn_into().ok()
}

pub fn move_to(selector: &str) {
    // Focusing fails only for an element that has left the document.
    let _ = find::<HtmlElement>(selector).map(|element| element.focus());
}

/// Focuses a text field and selects its text, so that typing replaces the text.
pub fn select(selector: &str) {
    move_to(selector);
    find::<web_sys::HtmlInputElement>(selector).iter().for_each(web_sys::HtmlInputElement::select);
}
