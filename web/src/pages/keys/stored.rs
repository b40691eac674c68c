//! Keeps the lab's input across a reload, or says that it cannot.
//!
//! Keys are often personal data, so they go into session storage, which ends with the tab.

use ui::router::{AddressBar, Location, Route};
use ui::store::{self, Refused};
use ui::unsaved::use_unload_warning;
use yew::{Html, hook, html, use_memo};

use super::lab::{Lab, Source};

const KEYS: &str = "keys";
const SETTINGS: &str = "key-settings";
/// A text is searched for secrets in one task, so it must be short.
const TEXT_BYTES_MAX: usize = 512 << 10;
/// The lines in which a table's header is expected.
const HEADER_LINES: usize = 20;

/// What a reload does to an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnReload {
    /// There is no input, or it is a file, which the user still has.
    NothingToRestore,
    Restored,
    Lost(Refused),
}

impl OnReload {
    pub fn notice(self) -> Html {
        let OnReload::Lost(refused) = self else { return Html::default() };
        let text = format!("A reload will lose this text. It is not stored, because {}.", refused.reason());
        html! { <p class="lab-note" role="status">{ text }</p> }
    }
}

/// Stores an input under a name whenever it changes.
#[hook]
pub fn use_stored_input(name: &'static str, source: Option<Source>) -> OnReload {
    let on_reload = *use_memo(source, move |source| store_input(name, source.as_ref()));
    use_unload_warning(matches!(on_reload, OnReload::Lost(_)));
    on_reload
}

/// Stores the keys of the lab's first screen with their settings.
#[hook]
pub fn use_stored_lab(lab: Lab) -> OnReload {
    // A link's keys are in the address, and must not displace the user's own.
    let is_from_link = lab.is_input_from_link();
    let on_reload = *use_memo((lab.own_input(), is_from_link), |(source, is_from_link)| {
        if *is_from_link { OnReload::NothingToRestore } else { store_input(KEYS, source.as_ref()) }
    });
    use_unload_warning(matches!(on_reload, OnReload::Lost(_)));
    let settings = (on_reload == OnReload::Restored).then(|| lab.view().settings.to_link());
    use_memo(settings, |settings| {
        let Some(settings) = settings else { return };
        // If this fails, the keys come back with the default settings.
        let _ = store::set_in_tab(SETTINGS, Some(settings));
        // A link in the address would replace what is stored.
        if Location::current().route == Route::Keys && !super::is_identifying() {
            Location::new(Route::Keys).replace();
        }
    });
    on_reload
}

/// Puts the stored keys and settings into a lab. Returns whether there were any.
pub fn restore(lab: &Lab) -> bool {
    let Some(keys) = store::get_in_tab(KEYS) else { return false };
    if let Some(settings) = store::get_in_tab(SETTINGS) {
        lab.open_link(&settings);
    }
    lab.put_text(&keys);
    true
}

fn store_input(name: &str, source: Option<&Source>) -> OnReload {
    // An earlier text must not come back in place of this one. Removing fails only where nothing can be stored.
    let _ = store::set_in_tab(name, None);
    let text: &str = match source {
        Some(Source::Typed(text)) => text,
        Some(Source::Pasted(text)) => text,
        Some(Source::File(_)) | None => return OnReload::NothingToRestore,
    };
    match check(text).and_then(|()| store::set_in_tab(name, Some(text))) {
        Ok(()) => OnReload::Restored,
        Err(refused) => OnReload::Lost(refused),
    }
}

/// Whether a text may be stored. Hiding only its secrets could change its keys, and with them the results.
fn check(text: &str) -> Result<(), Refused> {
    if text.len() > TEXT_BYTES_MAX {
        return Err(Refused::TooLarge);
    }
    let mut headings = text.lines().take(HEADER_LINES).flat_map(|line| line.split([',', ';', '|', '\t', ' ']));
    if headings.any(secrets::is_secret_name) || secrets::redact(text).is_some() {
        return Err(Refused::Secret);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{Refused, TEXT_BYTES_MAX, check};

    #[test]
    fn only_short_texts_without_secrets_are_stored() {
        assert_eq!(check("key,partition\nalice,3\n"), Ok(()));
        assert_eq!(check(&keylab::Example::TwoWriters.text()), Ok(()));
        assert_eq!(check(&"a".repeat(TEXT_BYTES_MAX + 1)), Err(Refused::TooLarge));
        let with_secrets = [
            "$ kcat -C -X sasl.password=hunter2\nalice 3",
            "Partition:3\talice\t{\"id\":1,\"token\":\"hunter2\"}",
            "key,password\nalice,hunter2",
            "postgres://alice:hunter2@db/orders",
        ];
        for text in with_secrets {
            assert_eq!(check(text), Err(Refused::Secret), "{text}");
        }
    }
}
