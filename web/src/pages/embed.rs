//! `#/embed` with a widget's attributes: the content of the Share dialog as a page.

use embedding::choices::Choices;
use ui::router::{AddressBar, Location};
use yew::{AttrValue, Html, component, html, use_memo, use_state_eq};

use super::share::{Destination, Embedded, ShareContent, current_hosting};

#[component]
pub fn EmbedPage() -> Html {
    let embedded = use_memo((), |()| Embedded::Widget(Box::new(Choices::of(&Location::current()))));
    // Code needs a published site, so a local site starts with what works without one.
    let first = if current_hosting().is_local() { Destination::Person } else { Destination::Page };
    let typed_title = use_state_eq(AttrValue::default);
    html! {
        <div class="share-page">
            <h1 class="hidden-visually">{ "Embed" }</h1>
            <ShareContent embedded={Embedded::clone(&embedded)} {typed_title} {first} />
            <p>
                { "You can also " }<a href="#/embed">{ "make a figure of your own" }</a>
                { ", look up " }<a href="#/docs/widget">{ "the widget's attributes and events" }</a>
                { ", or " }<a href="#/docs/playground-controls?section=recording-a-lesson">{ "record a lesson" }</a>{ "." }
            </p>
        </div>
    }
}
