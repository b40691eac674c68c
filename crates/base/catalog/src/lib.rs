//! Reads gettext catalogs (PO files), and reports their mistakes with line numbers.
//!
//! Only a page with another language than English downloads this code.

mod entries;
mod lines;
mod plural_rule;
mod problem;
mod pseudo;
pub mod reworded;

use std::collections::{BTreeMap, BTreeSet};

use messages::{Catalog, Language, Message};

pub use entries::BYTES_MAX;
use entries::{Contents, Entry};
use plural_rule::PluralRule;
pub use problem::Problem;
pub use pseudo::{PSEUDO_TAG, pseudo};
use reworded::Table;

struct Translations {
    tag: String,
    /// By [`Message::key`].
    by_key: BTreeMap<String, Translation>,
    rule: Option<PluralRule>,
    fallback: Language,
}

struct Translation {
    forms: Vec<String>,
    /// Whether it translates a message with plural forms. Otherwise, it fits only the count 1.
    is_plural: bool,
}

impl Catalog for Translations {
    fn tag(&self) -> &str {
        &self.tag
    }

    fn translation(&self, message: Message, count: u64) -> Option<&str> {
        let own = self.by_key.get(message.key()).and_then(|Translation { forms, is_plural }| match &self.rule {
            Some(rule) if *is_plural => forms.get(rule.form(count)),
            _ => forms.first().filter(|_| count == 1),
        });
        own.map(String::as_str).or_else(|| self.fallback.translation(message, count))
    }
}

/// Loads a catalog. Messages that it does not translate correctly come from `fallback`, and then from English.
///
/// `tag` names the language. If it is `None`, the catalog's `Language` header does. The catalog is never freed, so
/// callers should load each file only once.
///
/// # Errors
/// The text is not a catalog, or the language is not named.
pub fn load(text: &str, tag: Option<&str>, fallback: Language) -> Result<Language, Problem> {
    load_with(text, tag, fallback, &reworded::table())
}

fn load_with(text: &str, tag: Option<&str>, fallback: Language, table: &Table<'_>) -> Result<Language, Problem> {
    let Contents { language, rule, entries, .. } = entries::read(text)?;
    let tag = tag.map(str::to_owned).or(language).ok_or_else(|| {
        Problem::error(None, "The catalog does not name its language. Add a header such as \"Language: fr\\n\".")
    })?;
    let mut by_key = BTreeMap::new();
    for Entry { key, label, plural, forms, .. } in entries.into_iter().filter(|entry| entry.is_translated) {
        let is_plural = plural.is_some();
        match table.get(label.as_str()) {
            None => {
                by_key.insert(key, Translation { forms, is_plural });
            }
            // A translation of the current wording wins, wherever it is in the file.
            Some(Some(successor)) => {
                let forms = forms.iter().map(|form| successor.adapt(&label, form)).collect();
                by_key.entry(successor.key()).or_insert(Translation { forms, is_plural });
            }
            Some(None) => {}
        }
    }
    Ok(Language::new(Box::leak(Box::new(Translations { tag, by_key, rule, fallback }))))
}

/// Returns the language tag in a catalog's header.
pub fn language_of(text: &str) -> Option<String> {
    entries::read(text).ok()?.language
}

/// Returns a problem for each translation that [`load`] does not use because of a mistake.
pub fn skipped(text: &str) -> Vec<Problem> {
    entries::read(text).map(|contents| contents.skipped).unwrap_or_default()
}

/// Returns all errors and warnings, in the order of their lines.
///
/// With the content of `messages.pot` as `template`, messages that Logarium no longer has are reported too.
pub fn check(text: &str, template: Option<&str>) -> Vec<Problem> {
    let Contents { entries, skipped, problems, .. } = match entries::read(text) {
        Ok(contents) => contents,
        Err(problem) => return vec![problem],
    };
    let outdated = template.map(|template| outdated(&entries, &labels(template), &reworded::table()));
    let mut all = [skipped, problems, outdated.unwrap_or_default()].concat();
    all.sort_by_key(|problem| problem.line);
    all
}

/// Returns the [labels](reworded::label) of a template's messages.
pub fn labels(template: &str) -> BTreeSet<String> {
    let entries = entries::read(template).map(|contents| contents.entries).unwrap_or_default();
    entries.into_iter().map(|entry| entry.label).collect()
}

/// Returns a warning for each entry whose label is not among the `current` ones.
fn outdated(entries: &[Entry], current: &BTreeSet<String>, table: &Table<'_>) -> Vec<Problem> {
    let warning = |entry: &Entry| {
        let old = &entry.label;
        let message = match table.get(old.as_str()) {
            Some(Some(new)) => {
                format!("Logarium has reworded \"{old}\" as \"{}\". Its translation still applies.", new.label)
            }
            Some(None) => format!("Logarium has removed \"{old}\", so its translation is not needed."),
            None => "Logarium has no message with this msgid, msgid_plural and msgctxt.".to_owned(),
        };
        Problem::warning(entry.line, message)
    };
    entries.iter().filter(|entry| !current.contains(&entry.label)).map(warning).collect()
}

#[cfg(test)]
mod tests;
