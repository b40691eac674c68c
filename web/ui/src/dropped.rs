//! Catches a file that is dropped on the site and keeps it for the page that opens it. Nothing is read here.

use std::cell::RefCell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{DragEvent, Event, File, FileList};

use crate::router::{AddressBar, Location, Route};

thread_local! {
    /// The last file, and how many there have been.
    static KEPT: RefCell<(Option<File>, u32)> = const { RefCell::new((None, 0)) };
    /// Files that were dropped on a page that takes them while it was loading, until it is left.
    static EARLY: RefCell<Vec<File>> = const { RefCell::new(Vec::new()) };
}

/// Goes to the page that opens a lesson file.
pub fn open(file: File) {
    let number = KEPT.with_borrow_mut(|kept| {
        *kept = (Some(file), kept.1 + 1);
        kept.1
    });
    // Each file has its own address, so that a second one replaces the first.
    Location::new(Route::Open).with("file", number.to_string()).go();
}

/// The last file that was given to [`open`].
pub fn file() -> Option<File> {
    KEPT.with_borrow(|kept| kept.0.clone())
}

/// The files of a drop or an input, which stay valid after its event.
pub fn all(list: Option<FileList>) -> Vec<File> {
    (0..).map_while(|index| list.as_ref()?.get(index)).collect()
}

/// The files that have waited for the page.
pub fn take_early() -> Vec<File> {
    EARLY.take()
}

/// Whether a file is named like a lesson or a scenario.
pub fn is_toml(file: &File) -> bool {
    file.name().to_ascii_lowercase().ends_with(".toml")
}

/// Opens dropped files that no drop target of the page has taken, until the listeners are dropped.
pub fn watch() -> Option<[EventListener; 3]> {
    let (window, options) = (web_sys::window()?, EventListenerOptions::enable_prevent_default());
    let listen = |kind: &'static str| EventListener::new_with_options(&window, kind, options, catch);
    Some([listen("dragover"), listen("drop"), EventListener::new(&window, "hashchange", |_| EARLY.set(Vec::new()))])
}

fn is_taker_loading() -> bool {
    let content = || web_sys::window()?.document()?.query_selector("article.play, .notice[role=alert]").ok()?;
    matches!(Location::current().route, Route::Play | Route::Check(_) | Route::Logs) && content().is_none()
}

fn catch(event: &Event) {
    let data = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
    let Some(data) = data.filter(|data| !event.default_prevented() && data.types().includes(&"Files".into(), 0)) else {
        return;
    };
    event.prevent_default();
    let file = data.files().and_then(|files| files.get(0)).filter(|_| event.type_() == "drop");
    if file.is_some() && is_taker_loading() {
        return EARLY.set(all(data.files()));
    }
    // A file of keys that misses the key lab's field must not close the lab.
    if let Some(file) = file.filter(|file| is_toml(file) || Location::current().route != Route::Keys) {
        open(file);
    }
}
