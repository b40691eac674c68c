//! The menu that saves a figure as SVG or PNG, or leads to its embed snippet.
//!
//! The home page's key map uses it, so nothing here may depend on the simulator.

pub(crate) mod save;

use picture::Theme;
use wasm_bindgen_futures::spawn_local;
use yew::{AttrValue, Callback, Html, Properties, component, html, use_node_ref, use_state_eq};

use super::dropdown::{Dropdown, set_open};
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

/// One icon that opens the menu.
#[component]
pub fn ExportMenu(props: &ExportMenuProps) -> Html {
    let menu = use_node_ref();
    let has_failed = use_state_eq(|| false);
    let saves = |format: Format| {
        let (props, menu, has_failed) = (props.clone(), menu.clone(), has_failed.setter());
        Callback::from(move |_| {
            let (props, menu, has_failed) = (props.clone(), menu.clone(), has_failed.clone());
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
    let label = if props.embed.is_some() { "Save or embed the picture" } else { "Save the picture" };
    html! {
        <Dropdown {label} class="export" menu={menu.clone()} icon={icon("M8 2v8M4.5 7L8 10.5 11.5 7M2.5 13.5h11")}>
            <button type="button" onclick={saves(Format::Svg)}>{ "Save as SVG" }</button>
            <button type="button" onclick={saves(Format::Png)}>{ "Save as PNG" }</button>
            if let Some(embed) = props.embed.clone() {
                <button type="button" onclick={move |_| open_embed_page(embed.emit(()))}>{ "Embed" }</button>
            }
            if *has_failed {
                <p class="field-error" role="alert">{ "The picture could not be saved. Check the connection and try again." }</p>
            }
        </Dropdown>
    }
}

/// Goes to the snippets of a widget with these attributes.
pub fn open_embed_page(attributes: Attributes) {
    attributes.into_iter().fold(Location::new(Route::Embed), |page, (name, value)| page.with(name, value)).go();
}
