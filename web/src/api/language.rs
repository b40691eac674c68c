//! The API's languages: loading one, finding a loaded one for a synchronous function, and checking a catalog.

use course::{Diagnostic, Report, Severity};
use embedding::article::PageText;
use engine::InputError;
use js_sys::Promise;
use messages::Language;
use presentation::language::{is_same_language, shipped, tag_of_locale};
use ui::loading::languages::{catalogs, loaded};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::future_to_promise;

use super::error;

/// The error code for a shipped language that `init` has not loaded.
const NOT_LOADED: &str = "language.not_loaded";

/// Loads a language, with a teacher's catalog if there is one. The promise returns the language's [`PageText`] as JSON.
/// With `warns`, the catalog's mistakes are written to the console.
pub fn load(tag: Option<String>, text: Option<String>, warns: bool) -> Promise {
    future_to_promise(async move {
        let refuse = |error: InputError| error::to_js(&error);
        let language = ui::loading::languages::load(tag.as_deref(), text.as_deref()).await.map_err(refuse)?;
        if warns && let Some(text) = &text {
            ui::loading::languages::warn_of_mistakes(text);
        }
        Ok(JsValue::from(serde_json::to_string(&PageText::new(language)).expect("a page's text is plain data")))
    })
}

/// Returns the loaded language with this tag. Without a tag, the language is English.
pub fn find(tag: Option<&str>) -> Result<Language, InputError> {
    let Some(tag) = tag else { return Ok(Language::ENGLISH) };
    loaded(tag).or_else(|| loaded(&tag_of_locale(tag))).or_else(|| loaded(shipped(tag)?)).ok_or_else(|| {
        // The only English tag that needs loading is that of the pseudo-language.
        let error = if shipped(tag).is_some() || is_same_language(tag, "en") {
            InputError::new(NOT_LOADED, format!("The language \"{tag}\" is not loaded yet."))
                .hint(format!("Call `await init({{ language: \"{tag}\" }})` first."))
        } else {
            InputError::new("language.unknown", format!("Logarium has no translation for \"{tag}\"."))
                .hint("Use en, de, es or zh (Simplified Chinese), or load your own catalog with `messages`.")
        };
        error.at("language")
    })
}

/// Checks a figure, and its layout in the language `tag` or else in its own. If that language is not loaded, the layout
/// is checked in English and the report says so.
pub fn check_figure(text: &str, tag: Option<&str>) -> Report {
    let own = embedding::language::of_figure(text);
    let language = find(tag.or(own.as_deref()));
    let mut report = language.clone().unwrap_or_default().within(|| player::figures::check(text));
    if let Err(error) = language {
        let (line, column) = embedding::language::place_in_figure(text).filter(|_| tag.is_none()).unzip();
        let severity = if error.code == NOT_LOADED { Severity::Warning } else { Severity::Error };
        // A figure lists its errors before its warnings.
        let index = if severity == Severity::Error { 0 } else { report.problems.len() };
        let problem = Diagnostic::new(severity, error.message, error.hint);
        report.problems.insert(index, Diagnostic { line, column, ..problem });
    }
    report
}

/// Returns the problems of a catalog as JSON. `Part::Catalogs` must be loaded.
pub fn check_catalog(text: &str, template: &str) -> String {
    let problems = Vec::from_iter((catalogs().check)(text, template).into_iter().map(|problem| {
        let severity = if problem.is_error { Severity::Error } else { Severity::Warning };
        Diagnostic { line: problem.line, ..Diagnostic::new(severity, problem.message, String::new()) }
    }));
    serde_json::to_string(&problems).expect("problems are made of text and numbers")
}
