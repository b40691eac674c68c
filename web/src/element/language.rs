//! Loads the language that a widget asks for, and reports what goes wrong without stopping the widget.

use std::future::poll_fn;
use std::pin::pin;

use embedding::options::{Options, WantedLanguage};
use engine::InputError;
use messages::Language;
use presentation::language::takes_catalog;

use super::host::Host;

/// Returns the language to show. `written` is the one on a figure's first line. Without a usable catalog of the
/// teacher's it is the shipped language, and without that English.
pub async fn load(host: &Host, options: &Options, written: Option<&str>) -> Language {
    let WantedLanguage { tag, messages } = options.language.wanted(written);
    let result = match messages.filter(|_| tag.is_none_or(takes_catalog)) {
        Some(address) => match host.catalog(address).await {
            Ok(text) => {
                let loaded = ui::loading::languages::load(tag, Some(&text)).await;
                let loaded = loaded.map_err(|error| with_file_name(error, address));
                loaded.inspect(|_| ui::loading::languages::warn_of_mistakes(&text))
            }
            Err(error) => Err(error),
        },
        None => ui::loading::languages::load(tag, None).await,
    };
    match result {
        Ok(language) => language,
        Err(error) => {
            host.problem(&error, false);
            // A second error would only follow from the first.
            ui::loading::languages::load(tag, None).await.unwrap_or_default()
        }
    }
}

/// Names the catalog in an error about it. The query is left out, because it may hold an access token.
fn with_file_name(mut error: InputError, address: &str) -> InputError {
    let path = address.split(['?', '#']).next().unwrap_or_default();
    if error.code == "language.catalog" && !address.starts_with("data:") {
        error.message = format!("{}: {}", path.rsplit('/').next().unwrap_or_default(), error.message);
    }
    error
}

/// Runs a future in a language. Other widgets keep theirs while it waits.
pub async fn within<T>(language: Language, future: impl Future<Output = T>) -> T {
    let mut future = pin!(future);
    poll_fn(|context| language.within(|| future.as_mut().poll(context))).await
}
