//! The Share dialog's preview, which shows the real widget at the width of an article.

use playground::embed::Embed;
use ui::figure::export::Attributes;
use wasm_bindgen::JsCast;
use yew::virtual_dom::VTag;
use yew::{Callback, Html, NodeRef, Properties, classes, component, html, use_effect_with, use_node_ref, use_state_eq};

#[derive(PartialEq, Properties)]
pub struct PreviewProps {
    /// The widget's attributes. They are empty if there is nothing to show.
    pub attributes: Attributes,
    /// Whether the preview loads only after a click.
    pub is_slow: bool,
    /// Called with the share link of the preview's current state, so that this state can be embedded.
    pub onkeep: Option<Callback<String>>,
}

#[component]
pub fn Preview(PreviewProps { attributes, is_slow, onkeep }: &PreviewProps) -> Html {
    use_effect_with((), |()| ui::loading::widget::want_widget());
    let (node, is_asked_for) = (use_node_ref(), use_state_eq(|| false));
    let mut embed = Embed(attributes.clone());
    // As in the link for readers, a figure takes the room that there is, so that all of it is in sight.
    let figure = embed.get("figure").and_then(|text| figure::parse(text).ok());
    let fills = figure.is_some_and(|figure| !figure.is_exercise() && !figure.has_panels());
    embed.0.extend(fills.then(|| ("height", "fill".to_owned())));
    // The key makes Yew create a new widget when the content changes.
    let key = ["lesson", "view", "link"].into_iter().find_map(|name| embed.get(name)).unwrap_or_default();
    let shown = node.clone();
    html! {
        <section class={classes!("share-preview", fills.then_some("share-filled"))} aria-label="Preview" ref={node}>
            if *is_slow && !*is_asked_for {
                <p class="button-row">
                    <button type="button" class="button" onclick={move |_| is_asked_for.set(true)}>{ "Show the preview" }</button>
                    <span class="hint">{ "This run is long, so replaying it may take a while." }</span>
                </p>
            } else if !attributes.is_empty() {
                <div {key}>{ widget(&embed) }</div>
                if let Some(onkeep) = onkeep.clone() {
                    <p class="button-row">
                        <button type="button" class="button" onclick={move |_| link_of(&shown).into_iter().for_each(|link| onkeep.emit(link))}>{ "Embed it as it is now" }</button>
                        <span class="hint">{ "The embedded figure starts at the preview's current step and time, with your changes." }</span>
                    </p>
                }
            }
        </section>
    }
}

pub fn widget(Embed(attributes): &Embed) -> Html {
    let mut widget = VTag::new("logarium-widget");
    for (name, value) in attributes.clone() {
        widget.add_attribute(name, value);
    }
    widget.into()
}

/// The words beside the preview's heading.
pub fn hint(embed: &Embed) -> &'static str {
    let figure = embed.get("figure").and_then(|text| figure::parse(text).ok());
    match figure {
        Some(figure) if figure.has_panels() => "This is what readers see. Scroll down for the panel.",
        Some(figure) if !figure.switches().is_empty() => "This is what readers see. Try the switches.",
        _ => "This is what readers see.",
    }
}

/// Returns a share link for the preview's current state, or `None` while the preview is loading.
fn link_of(preview: &NodeRef) -> Option<String> {
    let widget = preview.cast::<web_sys::Element>()?.query_selector("logarium-widget").ok()??;
    let method: js_sys::Function = js_sys::Reflect::get(&widget, &"link".into()).ok()?.dyn_into().ok()?;
    method.call0(&widget).ok()?.as_string()
}
