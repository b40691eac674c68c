//! Stores the key lab's input so that it survives a reload, and warns if that is not possible.
//!
//! The key lab shows which partition each record key goes to. Keys are often personal data, so they are kept in session
//! storage, which is cleared when the tab closes.

use presentation::key_lab::stored::check;
use ui::router::{AddressBar, Location, Route};
use ui::store::{self, Refused};
use ui::unsaved::use_unload_warning;
use yew::{Html, hook, html, use_memo};

use super::lab::{Lab, Source};

const KEYS: &str = "keys";
const SETTINGS: &str = "key-settings";

/// The content of an input field.
#[derive(Debug, PartialEq)]
pub enum Field {
    /// What the user has entered, if anything.
    Own(Option<Source>),
    /// The keys come from a link. They must not overwrite the user's own stored keys.
    FromLink,
}

/// What happens to the user's input when the page is reloaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnReload {
    /// There is no input, or the input is part of the URL.
    NothingToRestore,
    Restored,
    /// The input is a file, which the page cannot reopen after a reload.
    FileClosed,
    Lost(Refused),
}

impl OnReload {
    pub fn notice(self) -> Html {
        let OnReload::Lost(refused) = self else { return Html::default() };
        let text = format!("This text will be lost if you reload. It is not stored, because {}.", refused.reason());
        html! { <p class="lab-note" role="status">{ text }</p> }
    }
}

/// Stores an input under a name whenever it changes.
#[hook]
pub fn use_stored_input(name: &'static str, field: Field) -> OnReload {
    let on_reload = *use_memo(field, move |field| match field {
        Field::Own(source) => store_input(name, source.as_ref()),
        Field::FromLink => OnReload::NothingToRestore,
    });
    use_unload_warning(matches!(on_reload, OnReload::Lost(_) | OnReload::FileClosed));
    on_reload
}

/// Stores the keys and settings of the key lab's main screen.
#[hook]
pub fn use_stored_lab(lab: Lab) -> OnReload {
    let field = if lab.is_input_from_link() { Field::FromLink } else { Field::Own(lab.own_input()) };
    let on_reload = use_stored_input(KEYS, field);
    let settings = (on_reload == OnReload::Restored).then(|| lab.view().settings.to_link());
    use_memo(settings, |settings| {
        let Some(settings) = settings else { return };
        // If this fails, a reload restores the keys with the default settings.
        let _ = store::set_in_tab(SETTINGS, Some(settings));
        // Remove any share link from the URL. After a reload, it would override the stored keys.
        if Location::current().route == Route::Keys && !super::is_identifying() {
            Location::new(Route::Keys).replace();
        }
    });
    on_reload
}

/// Loads the stored keys and settings into the lab. Returns false if no keys were stored.
pub fn restore(lab: &Lab) -> bool {
    let Some(keys) = store::get_in_tab(KEYS) else { return false };
    if let Some(settings) = store::get_in_tab(SETTINGS) {
        lab.open_link(&settings);
    }
    lab.put_text(&keys);
    true
}

fn store_input(name: &str, source: Option<&Source>) -> OnReload {
    // Remove the old text first, so that it is never restored by mistake. This fails only if storage is blocked.
    let _ = store::set_in_tab(name, None);
    let text: &str = match source {
        Some(Source::Typed(text)) => text,
        Some(Source::Pasted(text)) => text,
        Some(Source::File(..)) => return OnReload::FileClosed,
        None => return OnReload::NothingToRestore,
    };
    match check(text).and_then(|()| store::set_in_tab(name, Some(text))) {
        Ok(()) => OnReload::Restored,
        Err(refused) => OnReload::Lost(refused),
    }
}
