//! Renders short text, such as a title or a question, in which backticks mark code.

use yew::{Html, html};

/// Returns the text, with each part between two backticks as code. Everything else stays plain text.
pub fn with_code_spans(text: &str) -> Html {
    let parts = text.split('`').enumerate().map(|(place, part)| {
        let is_code = place % 2 == 1;
        html! { if is_code { <code>{ part }</code> } else { { part } } }
    });
    html! { { for parts } }
}
