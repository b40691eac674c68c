//! The page that lists every term of the glossary.

use std::rc::Rc;

use course::Glossary;
use ui::glossary::load;
use ui::prose;
use yew::{AttrValue, Html, Properties, component, html, use_effect_with, use_state};

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct GlossaryProps {
    /// A term's slug, or nothing.
    pub term: AttrValue,
}

#[component]
pub fn GlossaryPage(props: &GlossaryProps) -> Html {
    let loaded = use_state(|| None::<Result<Rc<Glossary>, String>>);
    {
        let loaded = loaded.clone();
        use_effect_with((), move |()| {
            wasm_bindgen_futures::spawn_local(async move { loaded.set(Some(load().await.map(Rc::new))) });
        });
    }
    let list = match &*loaded {
        None => html! { <p role="status">{ "Loading …" }</p> },
        Some(Err(reason)) => html! { <p class="field-error" role="alert">{ reason }</p> },
        Some(Ok(glossary)) => html! {
            <dl class="glossary">
                { for glossary.terms.iter().map(|term| html! {
                    <div key={term.slug.clone()} class={if term.slug == props.term.as_str() { "asked" } else { "" }}>
                        <dt>{ &term.term }</dt><dd>{ prose(&term.meaning) }</dd>
                    </div>
                }) }
            </dl>
        },
    };
    html! { <article class="page"><h1>{ "Glossary" }</h1>{ list }</article> }
}
