//! The Share dialog's preview, which shows the real widget at the width of an article.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::{Promise, Reflect};
use playground::embed::Embed;
use ui::figure::export::Attributes;
use ui::saving::Source;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Element, Event, KeyboardEvent};
use yew::virtual_dom::VTag;
use yew::{
    AttrValue, Callback, Html, NodeRef, Properties, UseStateHandle, classes, component, hook, html, use_effect_with,
    use_node_ref, use_state_eq,
};

use crate::element::handle::content_of;

/// These keys only pass through the preview.
const PASSING_KEYS: [&str; 3] = ["Tab", "Shift", "Escape"];

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = customElements, js_name = whenDefined)]
    fn when_defined(name: &str) -> Promise;
}

/// What the rest of the dialog knows about the preview.
#[derive(Clone, PartialEq)]
pub struct PreviewState {
    /// The widget's attributes without `language`, whose change keeps what the author has tried. They are empty if
    /// there is nothing to show.
    content: Attributes,
    node: NodeRef,
    /// The content in which the author has last pressed something.
    tried: UseStateHandle<Option<Attributes>>,
    /// The content that has last failed to open, with its error.
    failure: UseStateHandle<Option<(Attributes, String)>>,
}

#[hook]
pub fn use_preview(attributes: &Attributes) -> PreviewState {
    let content = attributes.iter().filter(|(name, _)| *name != "language").cloned().collect();
    PreviewState { content, node: use_node_ref(), tried: use_state_eq(|| None), failure: use_state_eq(|| None) }
}

impl PreviewState {
    pub fn was_tried(&self) -> bool {
        self.tried.as_ref() == Some(&self.content)
    }

    /// Fails with the widget's error once it is known that the content cannot be opened.
    pub fn outcome(&self) -> Result<(), String> {
        let failure = self.failure.as_ref().filter(|(content, _)| *content == self.content);
        failure.map_or(Ok(()), |(_, message)| Err(message.clone()))
    }

    /// Returns what the preview shows, once it has opened.
    pub async fn picture(&self) -> Result<Source, String> {
        let no_picture = || "There is no picture.".to_owned();
        let widget = self.widget().ok_or_else(no_picture)?;
        when_ready(&widget).await?;
        content_of(&widget).and_then(|content| content.picture()).ok_or_else(no_picture)
    }

    fn widget(&self) -> Option<Element> {
        self.node.cast::<Element>()?.query_selector("logarium-widget").ok()?
    }

    /// Returns a share link for the preview's current state, or `None` while the preview is loading.
    fn link(&self) -> Option<String> {
        content_of(&self.widget()?)?.simulation()?.link()
    }
}

#[derive(PartialEq, Properties)]
pub struct PreviewProps {
    pub state: PreviewState,
    /// The tag of the language in which it is shown.
    pub language: AttrValue,
    /// A hidden preview keeps what the author has tried.
    pub is_hidden: bool,
    /// Whether the preview loads only after a click.
    pub is_slow: bool,
    /// Called with the share link of the preview's current state, so that this state can be embedded.
    pub onkeep: Option<Callback<String>>,
}

#[component]
pub fn Preview(PreviewProps { state, language, is_hidden, is_slow, onkeep }: &PreviewProps) -> Html {
    use_effect_with((), |()| ui::loading::widget::want_widget());
    let is_asked_for = use_state_eq(|| false);
    use_watch(state, *is_asked_for);
    let mut embed = Embed(state.content.clone());
    embed.0.push(("language", language.to_string()));
    // As in the link for readers, a figure takes the room that there is, so that all of it is in sight.
    let figure = embed.get("figure").and_then(|text| figure::parse(text).ok());
    let fills = figure.is_some_and(|figure| !figure.is_exercise() && !figure.has_panels());
    embed.0.extend(fills.then(|| ("height", "fill".to_owned())));
    // The key makes Yew create a new widget when the content changes.
    let key = ["lesson", "view", "link"].into_iter().find_map(|name| embed.get(name)).unwrap_or_default();
    let shown = state.clone();
    html! {
        <section class={classes!("share-preview", fills.then_some("share-filled"))} aria-label="Preview" hidden={*is_hidden} ref={state.node.clone()}>
            if *is_slow && !*is_asked_for {
                <p class="button-row">
                    <button type="button" class="button" onclick={move |_| is_asked_for.set(true)}>{ "Show the preview" }</button>
                    <span class="hint">{ "This run is long, so replaying it may take a while." }</span>
                </p>
            } else if !state.content.is_empty() {
                <div {key}>{ widget(&embed) }</div>
                if let Some(onkeep) = onkeep.clone() {
                    <p class="button-row">
                        <button type="button" class="button" onclick={move |_| shown.link().into_iter().for_each(|link| onkeep.emit(link))}>{ "Embed it as it is now" }</button>
                        <span class="hint">{ "The embedded figure starts at the preview's current step and time, with your changes." }</span>
                    </p>
                }
            }
        </section>
    }
}

/// Notes whether the widget fails to open, and whether the author tries it.
#[hook]
fn use_watch(state: &PreviewState, is_asked_for: bool) {
    let state = state.clone();
    use_effect_with((state.content.clone(), is_asked_for), move |_| {
        let widget = state.widget();
        let state = Rc::new(state);
        let while_shown = Rc::downgrade(&state);
        if let Some(widget) = widget.clone() {
            spawn_local(async move {
                let message = when_ready(&widget).await.err();
                let Some(state) = while_shown.upgrade() else { return };
                state.failure.set(message.map(|message| (state.content.clone(), message)));
            });
        }

        // A widget stops the keys that it handles, so they are heard on their way in.
        let listen = |widget: &Element, kind| {
            let state = Rc::clone(&state);
            EventListener::new_with_options(widget, kind, EventListenerOptions::run_in_capture_phase(), move |event| {
                if !is_passing_key(event) {
                    state.tried.set(Some(state.content.clone()));
                }
            })
        };
        let listeners = widget.map(|widget| ["click", "keydown"].map(|kind| listen(&widget, kind)));
        move || drop(listeners)
    });
}

fn is_passing_key(event: &Event) -> bool {
    event.dyn_ref::<KeyboardEvent>().is_some_and(|event| PASSING_KEYS.contains(&event.key().as_str()))
}

/// Waits until a widget has opened, and fails with its error message if it cannot.
pub async fn when_ready(widget: &Element) -> Result<(), String> {
    let open = async {
        ui::loading::widget::want_widget();
        JsFuture::from(when_defined("logarium-widget")).await?;
        JsFuture::from(Promise::resolve(&Reflect::get(widget, &"ready".into())?)).await
    };
    let message = |error: JsValue| Reflect::get(&error, &"message".into()).ok()?.as_string();
    open.await.map(drop).map_err(|error| message(error).unwrap_or_default())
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
