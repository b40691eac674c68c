//! The browser's address bar: reading it, changing it and watching it.

use std::cell::Cell;

pub use routes::{Location, Route};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;

thread_local! {
    /// Counts navigations. A page that rewrites its address must still reopen when a link leads to its first one.
    pub static VISIT: Cell<u32> = const { Cell::new(0) };
}

/// A location's access to the address bar.
pub trait AddressBar {
    /// Where the browser is now.
    fn current() -> Location;

    /// Goes there, with an entry in the browser's history.
    fn go(&self);

    /// Puts this in the address bar, without a new history entry and without notifying a [`Watch`].
    fn replace(&self);
}

impl AddressBar for Location {
    fn current() -> Location {
        let hash = web_sys::window().and_then(|window| window.location().hash().ok());
        Location::parse(&hash.unwrap_or_default())
    }

    fn go(&self) {
        if let Some(window) = web_sys::window() {
            // Assigning a hash fails only in a document that is being closed.
            let _ = window.location().set_hash(&self.to_string());
        }
    }

    fn replace(&self) {
        if let Some(history) = web_sys::window().and_then(|window| window.history().ok()) {
            // A page opened from a file may not be allowed to rewrite its address.
            let _ = history.replace_state_with_url(&wasm_bindgen::JsValue::NULL, "", Some(&self.to_string()));
        }
    }
}

/// Opens a page of the site in a new tab, from a widget on any page.
pub fn open_in_new_tab(location: &Location) {
    let url = format!("{}{location}", crate::loading::data::site_url());
    // A frame's sandbox may forbid new tabs.
    let _ = web_sys::window().map(|window| window.open_with_url_and_target_and_features(&url, "_blank", "noopener"));
}

/// Calls `changed` on every URL change until it is dropped.
pub struct Watch {
    listener: Closure<dyn FnMut()>,
}

impl Watch {
    /// Starts to watch. A component does so while it renders, in `use_memo`: an effect may run too late.
    pub fn new(changed: impl Fn(Location) + 'static) -> Watch {
        let listener = Closure::new(move || changed(Location::current()));
        if let Some(window) = web_sys::window() {
            // Adding a listener cannot fail for a known event name.
            let _ = window.add_event_listener_with_callback("hashchange", listener.as_ref().unchecked_ref());
        }
        Watch { listener }
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        if let Some(window) = web_sys::window() {
            let _ = window.remove_event_listener_with_callback("hashchange", self.listener.as_ref().unchecked_ref());
        }
    }
}
