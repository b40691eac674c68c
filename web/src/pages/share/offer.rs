//! What all of the Share dialog's offers have in common: their subject, and their layout.

use messages::Language;
use playground::embed::Embed;
use yew::{Html, Properties, html};

use super::hosting::HostingHandle;

/// What is shared, and from where.
#[derive(Clone, PartialEq)]
pub struct SharedItem {
    /// It has no attributes if there is nothing to share.
    pub embed: Embed,
    /// The figure as its author wrote it. It must not reach readers.
    pub source: Option<String>,
    /// It may be empty.
    pub title: String,
    /// It is `None` until the translations have loaded.
    pub language: Option<Language>,
    pub hosting: HostingHandle,
    /// Whether there is something to share that has passed its check and is not about to change.
    pub is_ready: bool,
    /// Whether the content is about to change.
    pub is_changing: bool,
    /// Whether it has a question or a goal.
    pub is_graded: bool,
}

impl SharedItem {
    /// The title, or else a general one in the chosen language.
    pub fn name(&self) -> String {
        let untitled = || embedding::article::untitled(self.language.unwrap_or(Language::ENGLISH));
        if self.title.is_empty() { untitled() } else { self.title.clone() }
    }
}

#[derive(PartialEq, Properties)]
pub struct SubjectProps {
    pub subject: SharedItem,
}

/// Renders a title and a description with a button beside them. `below` follows in the whole width.
pub fn offer(title: &'static str, description: Html, button: Html, below: Html) -> Html {
    html! {
        <div class="share-offer" role="group" aria-label={title}>
            <div><h3>{ title }</h3><p class="hint">{ description }</p></div>
            { button }
            { below }
        </div>
    }
}
