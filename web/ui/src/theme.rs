//! The theme choice and the reduced-motion preference. The colors are in the style sheets.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;

use super::store;
use super::unsaved::{self, Work};

/// The user's choice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Follows the system.
    #[default]
    Auto,
    Light,
    Dark,
}

impl Theme {
    /// The value of the `data-theme` attribute.
    pub fn name(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }

    /// What the button offers next.
    pub fn next(self) -> Theme {
        match self {
            Theme::Auto => Theme::Light,
            Theme::Light => Theme::Dark,
            Theme::Dark => Theme::Auto,
        }
    }

    /// The remembered choice.
    pub fn remembered() -> Theme {
        match store::get("theme").as_deref() {
            Some("light") => Theme::Light,
            Some("dark") => Theme::Dark,
            _ => Theme::Auto,
        }
    }

    /// Applies the choice to the whole page and remembers it.
    pub fn apply(self) {
        let root =
            web_sys::window().and_then(|window| window.document()).and_then(|document| document.document_element());
        if let Some(root) = root {
            // The name is a constant that is valid for an attribute.
            let _ = root.set_attribute("data-theme", self.name());
        }
        // The page starts by applying what is remembered, which may be a name that only another release knows.
        let is_new = self != Theme::remembered();
        let name = (self != Theme::Auto).then(|| self.name());
        unsaved::report(Work::Theme, if is_new { store::set("theme", name) } else { Ok(()) });
    }
}

/// Whether the user prefers reduced motion.
pub fn reduced_motion() -> bool {
    media("(prefers-reduced-motion: reduce)").is_some_and(|query| query.matches())
}

/// Calls `changed` when the system's theme or contrast changes, until it is dropped.
pub struct Watch {
    queries: Vec<web_sys::MediaQueryList>,
    listener: Closure<dyn FnMut()>,
}

impl Watch {
    pub fn new(changed: impl Fn() + 'static) -> Watch {
        let listener = Closure::new(changed);
        let names = ["(prefers-color-scheme: dark)", "(forced-colors: active)", "(prefers-reduced-motion: reduce)"];
        let queries: Vec<_> = names.into_iter().filter_map(media).collect();
        for query in &queries {
            let _ = query.add_event_listener_with_callback("change", listener.as_ref().unchecked_ref());
        }
        Watch { queries, listener }
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        for query in &self.queries {
            let _ = query.remove_event_listener_with_callback("change", self.listener.as_ref().unchecked_ref());
        }
    }
}

fn media(query: &str) -> Option<web_sys::MediaQueryList> {
    web_sys::window()?.match_media(query).ok().flatten()
}
