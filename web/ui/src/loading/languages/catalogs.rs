//! The table of [`crate::loading::parts::Part::Catalogs`]. Other code must reach the crate `catalog` only through it.

use std::cell::RefCell;

use catalog::{PSEUDO_TAG, Problem};
use engine::InputError;
use messages::Language;
use presentation::language::{
    is_english, is_same_language, is_tag, kafka_words, shipped, tag_of_locale, takes_catalog,
};
use yew::{Html, html};

use crate::loading::data;
use crate::loading::parts::Task;
use crate::warnings::warn;

/// The maximum number of a catalog's mistakes that are written to the console.
const WARNINGS_MAX: usize = 20;

/// The tag of a teacher's catalog for plain English, which must differ from that of the built-in text.
const OWN_ENGLISH: &str = "en-US";

type Loading = Task<Result<Language, InputError>>;

/// Entry points to the code that reads catalogs.
pub struct Catalogs {
    pub(super) load: fn(Option<&str>, Option<&str>) -> Loading,
    /// Takes a catalog and the template. See [`catalog::check`].
    pub check: fn(&str, &str) -> Vec<Problem>,
    pub(super) warn_of_mistakes: fn(&str),
    pub(super) mark_english: fn(&str) -> Option<Html>,
}

pub static CATALOGS: Catalogs = Catalogs {
    load: |tag, own| Box::pin(load(tag.map(str::to_owned), own.map(str::to_owned))),
    check: |text, template| catalog::check(text, Some(template)),
    warn_of_mistakes,
    mark_english,
};

/// A catalog that has been parsed. Its translations are never freed, so no text is parsed twice.
struct Parsed {
    tag: String,
    text: String,
    language: Language,
}

thread_local! {
    static PARSED: RefCell<Vec<Parsed>> = const { RefCell::new(Vec::new()) };
    /// The catalogs whose mistakes have been written to the console. Many widgets may share a catalog.
    static REPORTED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

async fn load(tag: Option<String>, own: Option<String>) -> Result<Language, InputError> {
    let header = own.as_deref().and_then(catalog::language_of).map(|locale| tag_of_locale(&locale));
    let header = header.filter(|header| is_tag(header));
    let header = header.map(|header| if takes_catalog(&header) { header } else { OWN_ENGLISH.to_owned() });
    // A catalog that does not name its language is meant for the page's other widgets, not for an English one.
    let own = own.filter(|_| header.is_some() || !tag.as_deref().is_some_and(is_english));
    let Some(tag) = tag.or(header.clone()) else {
        return Err(unnamed(own.as_deref().unwrap_or_default()));
    };
    let base = load_shipped(&tag).await?;
    let other_language = header.filter(|header| !is_same_language(header, &tag));
    let language = match (own, other_language, base) {
        (Some(text), None, _) if is_tag(&tag) => parse(&tag_of_locale(&tag), &text, base.unwrap_or_default())?,
        // A page's catalog does not apply to a widget that has chosen another shipped language.
        (_, _, Some(base)) => base,
        (_, Some(header), None) if is_tag(&tag) => return Err(mismatch(&tag, &header)),
        (_, _, None) => return Err(unknown(&tag)),
    };
    // A figure may name the language as gettext does, or by its tag.
    super::remember(&tag_of_locale(&tag), language);
    super::remember(&tag, language);
    Ok(language)
}

/// Returns `None` if Logarium has no catalog for the tag.
async fn load_shipped(tag: &str) -> Result<Option<Language>, InputError> {
    if tag.eq_ignore_ascii_case(PSEUDO_TAG) {
        return Ok(Some(catalog::pseudo()));
    }
    let Some(name) = shipped(tag) else { return Ok(is_english(tag).then_some(Language::ENGLISH)) };
    let text = data::load(&super::path_of(name)).await.map_err(|error| {
        InputError::new(if error.is_missing { "file.missing" } else { "file.unreachable" }, error.to_string())
            .at("language")
    })?;
    parse(name, &text, Language::ENGLISH).map(Some)
}

fn parse(tag: &str, text: &str, fallback: Language) -> Result<Language, InputError> {
    PARSED.with_borrow_mut(|parsed| {
        if let Some(known) = parsed.iter().find(|known| known.tag == tag && known.text == text) {
            return Ok(known.language);
        }
        let language = catalog::load(text, Some(tag), fallback).map_err(|problem| broken(&problem))?;
        parsed.push(Parsed { tag: tag.to_owned(), text: text.to_owned(), language });
        Ok(language)
    })
}

fn warn_of_mistakes(text: &str) {
    if REPORTED.with_borrow(|reported| reported.iter().any(|known| known == text)) {
        return;
    }
    REPORTED.with_borrow_mut(|reported| reported.push(text.to_owned()));
    for problem in catalog::skipped(text).iter().take(WARNINGS_MAX) {
        warn(&format!("The catalog has a mistake. {problem}"));
    }
}

fn mark_english(text: &str) -> Option<Html> {
    let runs = kafka_words::runs(text);
    let render = |run: &kafka_words::TextSpan<'_>| {
        html! { if run.is_english { <span lang="en">{ run.text }</span> } else { { run.text } } }
    };
    runs.iter().any(|run| run.is_english).then(|| runs.iter().map(render).collect())
}

fn broken(problem: &Problem) -> InputError {
    InputError::new("language.catalog", format!("The catalog cannot be used. {problem}")).at("messages")
}

/// The error for a catalog without a language. A mistake in the file may be why its header could not be read.
fn unnamed(text: &str) -> InputError {
    match catalog::check(text, None).iter().find(|problem| problem.is_error) {
        Some(problem) => broken(problem),
        None => InputError::new("language.catalog", "The catalog does not name its language.")
            .at("messages")
            .hint("Set language, or add a header such as \"Language: fr\\n\" to the catalog."),
    }
}

fn mismatch(tag: &str, header: &str) -> InputError {
    InputError::new("language.catalog", format!("The language is \"{tag}\", but the catalog is for \"{header}\"."))
        .at("messages")
        .hint("Correct the catalog's Language header, or use another catalog.")
}

fn unknown(tag: &str) -> InputError {
    let hint = if is_tag(tag) {
        "Use en, de, es or zh (Simplified Chinese), or set messages to the address of your own catalog."
    } else {
        "Use a language tag, such as en, de, es or zh (Simplified Chinese)."
    };
    InputError::new("language.unknown", format!("Logarium has no translation for \"{tag}\".")).at("language").hint(hint)
}
