//! A text to copy.

use yew::{Callback, Html, Properties, component, html, use_state};

use super::Clipboard;

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct SnippetProps {
    pub title: &'static str,
    pub text: String,
    pub clipboard: Clipboard,
}

/// The text, under its title and a button.
#[component]
pub fn Snippet(props: &SnippetProps) -> Html {
    let said = use_state(|| "");
    let (text, say) = (props.text.clone(), said.setter());
    let done = Callback::from(move |done| {
        say.set(if done { "Copied." } else { "The browser did not allow copying; select the text instead." });
    });
    let advice = embedding::site::advice(&props.text);
    html! {
        <section class="snippet">
            <div class="panel-head">
                <h2>{ props.title }</h2>
                <button class="button" onclick={props.clipboard.reform(move |_| (text.clone(), done.clone()))}>{ "Copy" }</button>
                <span role="status">{ *said }</span>
            </div>
            <pre tabindex="0">{ &props.text }</pre>
            if !advice.is_empty() { <p class="hint">{ advice }</p> }
        </section>
    }
}
