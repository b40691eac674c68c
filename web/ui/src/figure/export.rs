//! The menu that saves a figure as SVG, PNG or GIF, or leads to its embed snippet.
//!
//! The home page's key map uses it, so the menu must not depend on the simulator.

use messages::tr;
use picture::Theme;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::{AttrValue, Callback, Html, NodeRef, Properties, component, hook, html, use_node_ref, use_state_eq};

use crate::controls::save_blob;
use crate::dropdown::{Dropdown, set_open};
use crate::figure::{fonts, icon};
use crate::language::use_language;
use crate::loading::parts::{Part, lazy};
use crate::router::{AddressBar, Location, Route};
use crate::saving::{Format, Page, Request, Source};
use crate::session::Session;
use crate::tables;

const DOWNLOAD: &str = "M8 2v8M4.5 7L8 10.5 11.5 7M2.5 13.5h11";

pub static PAGE: Page = Page { faces: fonts::our_faces, offer: save_blob };

/// The attributes of a widget, by name.
pub type Attributes = Vec<(&'static str, String)>;

#[derive(Clone, PartialEq, Properties)]
pub struct ExportMenuProps {
    /// The name of the file, without its extension.
    pub name: AttrValue,
    /// Returns what is on screen as an SVG document. [`Part::Home`] is loaded by then.
    #[prop_or_default]
    pub svg: Option<Callback<Theme, String>>,
    /// What a GIF is made from, and without `svg` the other formats too.
    #[prop_or_default]
    pub source: Option<Callback<(), Source>>,
    /// Further buttons.
    #[prop_or_default]
    pub children: Html,
    /// Returns the attributes of a widget that shows what is on screen. Without it there is no "Embed".
    #[prop_or_default]
    pub embed: Option<Callback<(), Attributes>>,
}

/// One icon that opens the menu.
#[component]
pub fn ExportMenu(props: &ExportMenuProps) -> Html {
    let _language = use_language();
    let menu = use_node_ref();
    let has_failed = use_state_eq(|| false);
    let (start, download) = use_download(&props.name, props.source.clone(), &menu);
    let saves = |format: Format| {
        let Some(svg) = props.svg.clone().filter(|_| format != Format::Gif) else {
            return start.reform(move |_| format);
        };
        let (props, menu, has_failed) = (props.clone(), menu.clone(), has_failed.setter());
        Callback::from(move |_| {
            let (props, menu, has_failed) = (props.clone(), menu.clone(), has_failed.clone());
            let (svg, theme) = (svg.clone(), crate::saving::theme(menu.cast().as_ref()));
            spawn_local(async move {
                let is_refused = Part::Home.load().await.is_err()
                    || (tables::saving().save)(props.name, svg.emit(theme), format).await.is_err();
                has_failed.set(is_refused);
                if is_refused {
                    set_open(&menu, true);
                }
            });
        })
    };
    let label = if props.embed.is_some() { "Save or embed the picture" } else { tr!("Save the picture") };
    html! {
        <>
            <Dropdown {label} class="export" menu={menu.clone()} icon={icon(DOWNLOAD)}>
                <button type="button" onclick={saves(Format::Svg)}>{ save_as(Format::Svg) }</button>
                <button type="button" onclick={saves(Format::Png)}>{ save_as(Format::Png) }</button>
                if props.source.is_some() { <button type="button" onclick={saves(Format::Gif)}>{ save_as(Format::Gif) }</button> }
                if let Some(embed) = props.embed.clone() {
                    <button type="button" onclick={move |_| embed_address(embed.emit(())).go()}>{ "Share or embed" }</button>
                }
                { props.children.clone() }
                if *has_failed {
                    <p class="field-error" role="alert">{ tr!("The picture could not be saved. Check the connection and try again.") }</p>
                }
            </Dropdown>
            { download }
        </>
    }
}

pub fn download_icon() -> Html {
    crate::icons::icon(DOWNLOAD)
}

fn save_as(format: Format) -> String {
    // Translators: The format is SVG, PNG or GIF.
    tr!("Save as {format}", format = format.name())
}

#[derive(PartialEq, Properties)]
pub struct DownloadsProps {
    /// The name of the file, without its extension.
    pub name: AttrValue,
    /// The buttons are disabled without it.
    pub source: Option<Callback<(), Source>>,
}

/// A button for each format.
#[component]
pub fn Downloads(props: &DownloadsProps) -> Html {
    let group = use_node_ref();
    let (start, download) = use_download(&props.name, props.source.clone(), &group);
    let buttons = Format::ALL.map(|format| {
        let onclick = start.reform(move |_| format);
        html! { <button type="button" class="button" aria-label={save_as(format)} disabled={props.source.is_none()} {onclick}>{ download_icon() }{ format.name() }</button> }
    });
    html! { <div class="button-row" role="group" aria-label="Download" ref={group}>{ for buttons }{ download }</div> }
}

/// What starts a download, and its progress. If that has the focus at the end, the first control in `home` gets it.
#[hook]
fn use_download(name: &AttrValue, source: Option<Callback<(), Source>>, home: &NodeRef) -> (Callback<Format>, Html) {
    let (format, card) = (use_state_eq(|| None), use_node_ref());
    let (start, end, home) = (format.setter(), format.setter(), home.clone());
    let find = |node: &NodeRef, selector| node.cast::<HtmlElement>()?.query_selector(selector).ok()?;
    let download = format.zip(source).map(|(format, source)| {
        let shown = card.clone();
        let on_end = Callback::from(move |()| {
            let control = find(&shown, ":focus").and(find(&home, "summary, button"));
            control.iter().for_each(|control| drop(control.unchecked_ref::<HtmlElement>().focus()));
            end.set(None);
        });
        let request = Request { name: name.clone(), format, source, on_end };
        html! { <div class="download-card" ref={card}>{ lazy(Part::Download, move || tables::download()(request.clone())) }</div> }
    });
    (Callback::from(move |format| start.set(Some(format))), download.unwrap_or_default())
}

/// Returns what a session has on screen.
pub fn picture_of(session: &Session) -> Source {
    session.finish_work();
    let size = session.picture_size();
    Source::Run { player: session.read(|player| Box::new(player.clone())), size, has_large_text: false }
}

/// The page with the snippets of a widget that has these attributes.
pub fn embed_address(attributes: Attributes) -> Location {
    attributes.into_iter().fold(Location::new(Route::Embed), |page, (name, value)| page.with(name, value))
}
