//! The places where a figure can go.

use ui::icons::Icon;
use yew::{Html, UseStateHandle, html};

use super::hosting::globe;

/// The id of the heading that labels the list.
pub const QUESTION_ID: &str = "share-question";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Destination {
    #[default]
    Person,
    Platform,
    Slides,
    Page,
    Wiki,
}

impl Destination {
    /// Whether it offers a page that shows a title.
    pub fn uses_title(self) -> bool {
        matches!(self, Destination::Person | Destination::Platform)
    }
}

/// A destination, its name, and what is offered for it.
type Row = (Destination, &'static str, &'static str);

const WITHOUT_HOSTING: [Row; 3] = [
    (Destination::Person, "A person or a class", "A file or a link to send"),
    (Destination::Platform, "A learning platform, such as Moodle", "A SCORM package"),
    (Destination::Slides, "Slides, documents or email", "A picture or a GIF"),
];
const WITH_HOSTING: [Row; 2] = [
    (Destination::Page, "A web page or Markdown site", "Code to paste"),
    (Destination::Wiki, "Notion, Confluence or similar", "An address to embed"),
];

/// Renders the radio buttons. On a local site, headings say which destinations work without hosting.
pub fn list(chosen: &UseStateHandle<Destination>, is_local: bool, has_picture: bool) -> Html {
    let row = |&(destination, name, offer): &Row| {
        let choose = chosen.setter();
        html! {
            if has_picture || destination != Destination::Slides {
                <label class="share-place">
                    <input type="radio" name="share-place" checked={destination == **chosen} onchange={move |_| choose.set(destination)} />
                    <span>{ name }</span>{ " " }<small>{ offer }</small>
                </label>
            }
        }
    };
    html! {
        <div class="share-places" role="radiogroup" aria-labelledby={QUESTION_ID}>
            if is_local { <p class="share-works">{ Icon::Done.html() }{ "Works now" }</p> }
            { for WITHOUT_HOSTING.iter().map(row) }
            if is_local { <p class="share-needs">{ globe() }{ "Needs a published site" }</p> }
            { for WITH_HOSTING.iter().map(row) }
        </div>
    }
}
