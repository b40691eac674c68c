//! The page for an unknown route, with the address and a link back.

use yew::{AttrValue, Html, Properties, component, html};

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct NotFoundProps {
    /// The address after the `#`.
    pub address: AttrValue,
}

#[component]
pub fn NotFoundPage(props: &NotFoundProps) -> Html {
    html! {
        <section class="notice">
            <h1 class="page-title">{ "There is no such page" }</h1>
            <p>{ "There is no page at " }<code>{ "#" }{ &props.address }</code>{ ". The link may be misspelled or from a later version." }</p>
            <p><a class="button" href="#/">{ "Go to the home page" }</a></p>
        </section>
    }
}
