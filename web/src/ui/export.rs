//! The menu that saves a figure as SVG or PNG, or leads to its embed snippet.
//!
//! The home page's key map uses it, so nothing here may depend on the simulator.

pub(crate) mod save;

use picture::Theme;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement, Node};
use yew::{
    AttrValue, Callback, FocusEvent, Html, KeyboardEvent, NodeRef, Properties, component, html, use_node_ref,
    use_state_eq,
};

use super::figure::icon;
use super::router::{AddressBar, Location, Route};
use crate::loading::parts::Part;
use crate::ui::tables;
use save::Format;

/// The attributes of a widget, by name.
pub type Attributes = Vec<(&'static str, String)>;

#[derive(Clone, PartialEq, Properties)]
pub struct ExportMenuProps {
    /// The name of the file, without its extension.
    pub name: AttrValue,
    /// Returns what is on screen as an SVG document. [`Part::Home`] is loaded by then.
    pub svg: Callback<Theme, String>,
    /// Returns the attributes of a widget that shows what is on screen. Without it there is no "Embed".
    #[prop_or_default]
    pub embed: Option<Callback<(), Attributes>>,
}

/// One icon that opens the menu. Escape, a choice or leaving it closes it.
#[component]
pub fn ExportMenu(props: &ExportMenuProps) -> Html {
    let (menu, summary) = (use_node_ref(), use_node_ref());
    let has_failed = use_state_eq(|| false);
    let close = {
        let (menu, summary) = (menu.clone(), summary.clone());
        Callback::from(move |()| {
            set_open(&menu, false);
            summary.cast::<HtmlElement>().iter().for_each(|summary| drop(summary.focus()));
        })
    };
    let saves = |format: Format| {
        let (props, menu, close, has_failed) = (props.clone(), menu.clone(), close.clone(), has_failed.setter());
        Callback::from(move |_| {
            let (props, menu, has_failed) = (props.clone(), menu.clone(), has_failed.clone());
            close.emit(());
            spawn_local(async move {
                let is_refused = Part::Home.load().await.is_err()
                    || (tables::saving().save)(props.name, props.svg.emit(save::theme()), format).await.is_err();
                has_failed.set(is_refused);
                if is_refused {
                    set_open(&menu, true);
                }
            });
        })
    };
    let onkeydown = {
        let close = close.clone();
        move |event: KeyboardEvent| {
            // Space opens the menu here, and must not also start the playback.
            if matches!(event.key().as_str(), "Escape" | " ") {
                event.stop_propagation();
            }
            if event.key() == "Escape" {
                close.emit(());
            }
        }
    };
    let onfocusout = {
        let menu = menu.clone();
        move |event: FocusEvent| {
            let next = event.related_target().and_then(|target| target.dyn_into::<Node>().ok());
            if !menu.get().is_some_and(|menu| menu.contains(next.as_ref())) {
                set_open(&menu, false);
            }
        }
    };
    let label = if props.embed.is_some() { "Save or embed the picture" } else { "Save the picture" };
    html! {
        <details class="export" ref={menu.clone()} {onkeydown} {onfocusout}>
            <summary aria-label={label} title={label} ref={summary}>{ icon("M8 2v8M4.5 7L8 10.5 11.5 7M2.5 13.5h11") }</summary>
            // Safari does not focus a button on a click, so the list takes the focus instead.
            <div class="export-list" tabindex="-1">
                <button type="button" onclick={saves(Format::Svg)}>{ "Save as SVG" }</button>
                <button type="button" onclick={saves(Format::Png)}>{ "Save as PNG" }</button>
                if let Some(embed) = props.embed.clone() {
                    <button type="button" onclick={move |_| open_embed_page(embed.emit(()))}>{ "Embed" }</button>
                }
                if *has_failed {
                    <p class="field-error" role="alert">{ "The picture could not be saved. Check the connection and try again." }</p>
                }
            </div>
        </details>
    }
}

/// Goes to the snippets of a widget with these attributes.
pub fn open_embed_page(attributes: Attributes) {
    attributes.into_iter().fold(Location::new(Route::Embed), |page, (name, value)| page.with(name, value)).go();
}

fn set_open(menu: &NodeRef, is_open: bool) {
    if let Some(menu) = menu.cast::<Element>() {
        // It fails only for an invalid name.
        let _ = menu.toggle_attribute_with_force("open", is_open);
    }
}
