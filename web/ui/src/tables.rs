//! The functions that shared components call in a [part](crate::loading::parts) that loads later.

use course::{Panel, Settings};
use picture::{Picture, Theme};
use wasm_bindgen::JsValue;
use yew::{AttrValue, Html, html};

use super::drawer::SessionPanelProps;
use super::session::Session;
use crate::figure::export::PAGE;
use crate::loading::parts::{Task, tables};
use crate::saving::{Download, Format, Request};

type SaveTask = Task<Result<(), JsValue>>;

/// Saving a picture. It comes with `Part::Home`.
pub struct Saving {
    /// A picture as an SVG document.
    pub svg: fn(&Picture, Theme) -> String,
    /// Saves an SVG document under a name.
    pub save: fn(AttrValue, String, Format) -> SaveTask,
}

pub static SAVING_CODE: Saving = Saving {
    svg: |picture, theme| picture::svg(&player::without_controls(picture.clone()), theme),
    save: |name, document, format| Box::pin(async move { crate::saving::save(&PAGE, &name, &document, format).await }),
};

/// Saves a figure or a GIF, and shows the progress. It comes with `Part::Download`.
pub type DownloadCard = fn(Request) -> Html;

pub const DOWNLOAD_CODE: DownloadCard = |request| html! { <Download page={&PAGE} {request} /> };

/// The panels around a figure. They come with `Part::Panels`.
pub struct Panels {
    /// How compared runs differ.
    pub differences: fn(&Session) -> Html,
    /// A panel that a lesson opens.
    pub lesson_panel: fn(Panel, &Session, &Settings) -> Html,
    /// The named panels below a widget, for a generation of its run.
    pub named: fn(&Session, &Settings, &[String], u32) -> Html,
}

/// The content of a drawer's usual tabs. It comes with `Part::Tools`.
pub type DrawerPanel = fn(SessionPanelProps) -> Html;

tables! {
    saving, SAVING: &'static Saving;
    download, DOWNLOAD: DownloadCard;
    panels, PANELS: &'static Panels;
    drawer_panel, DRAWER_PANEL: DrawerPanel;
    scrub_links, SCRUB_LINKS: fn();
}
