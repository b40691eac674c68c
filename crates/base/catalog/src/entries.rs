//! Parses a PO file into its header and entries, and validates each translation against its English text.

use std::collections::BTreeSet;

use ferrocat_po::{PoFile, PoItem};
use messages::value_names;

use crate::lines::{self, Place};
use crate::plural_rule::PluralRule;
use crate::problem::Problem;
use crate::reworded;

/// The size limit of a catalog. A complete catalog needs about a tenth of it.
pub const BYTES_MAX: usize = 2 * 1024 * 1024;

/// The usable contents of a PO file.
pub struct Contents {
    /// The language tag in the header.
    pub language: Option<String>,
    pub rule: Option<PluralRule>,
    pub entries: Vec<Entry>,
    /// The warnings about translations that are not used because of a mistake.
    pub skipped: Vec<Problem>,
    /// The other warnings.
    pub problems: Vec<Problem>,
}

/// One message and its translation.
pub struct Entry {
    /// The same as `Message::key`.
    pub key: String,
    /// See [`reworded::label`].
    pub label: String,
    /// The English plural form.
    pub plural: Option<String>,
    /// The translation, with one text for each plural form.
    pub forms: Vec<String>,
    /// The line of the `msgid`.
    pub line: usize,
    /// Whether the translation is complete, correct and not marked as fuzzy.
    pub is_translated: bool,
}

impl Entry {
    /// Returns the English singular, without its context.
    pub fn english(&self) -> &str {
        self.key.split_once('\u{4}').map_or(&self.key, |(_, text)| text)
    }
}

/// Parses a file. A mistake in a translation is a warning, and that translation is not used.
///
/// # Errors
/// The text is too large, or is not valid PO syntax.
pub fn read(text: &str) -> Result<Contents, Problem> {
    if text.len() > BYTES_MAX {
        return Err(Problem::error(None, format!("A catalog is limited to {}.", units::memory(BYTES_MAX as u64))));
    }
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
    // `msgmerge` writes these comments above obsolete messages, but the parser does not know them.
    let text = text.replace("\n#~|", "\n#|");
    let file = ferrocat_po::parse_po(&text).map_err(|error| {
        let line = error.position().map(|position| position.line());
        Problem::error(line, format!("This is not valid PO syntax: {}.", error.message()))
    })?;
    lines::check_strings(&text)?;

    // The header has a place, but is not an item.
    let places = lines::places(&text);
    let places = &places[places.len().saturating_sub(file.items.len())..];
    let mut contents = read_header(&file, &text);
    let mut keys = BTreeSet::new();
    for (item, place) in file.items.iter().zip(places).filter(|(item, _)| !item.obsolete) {
        contents.add(item, place, &mut keys);
    }
    Ok(contents)
}

/// Returns contents without entries. `text` is the whole file.
fn read_header(file: &PoFile, text: &str) -> Contents {
    // A template has INTEGER where the translator is to fill in the number of forms.
    let rule = header(file, "Plural-Forms").filter(|rule| !rule.contains("INTEGER")).map(PluralRule::parse);
    let mut skipped = Vec::new();
    if let Some(Err(mistake)) = &rule {
        let line = text.lines().position(|line| line.contains("Plural-Forms")).map_or(1, |index| index + 1);
        skipped.push(Problem::warning(line, format!("{mistake} Translations with plural forms are not used.")));
    }
    let language = header(file, "Language").map(|tag| tag.replace('_', "-"));
    Contents { language, rule: rule.and_then(Result::ok), entries: Vec::new(), problems: Vec::new(), skipped }
}

fn header<'a>(file: &'a PoFile, name: &str) -> Option<&'a str> {
    let header = file.headers.iter().find(|header| header.key.eq_ignore_ascii_case(name))?;
    Some(header.value.trim()).filter(|value| !value.is_empty())
}

impl Contents {
    /// `keys` are those of the entries so far.
    fn add(&mut self, item: &PoItem, place: &Place, keys: &mut BTreeSet<String>) {
        let context = item.msgctxt.as_ref().map(|context| format!("{context}\u{4}")).unwrap_or_default();
        let line_of_form = |form: usize| place.forms.get(form).copied().unwrap_or(place.id);
        let mut entry = Entry {
            key: context + &item.msgid,
            label: reworded::label(item.msgctxt.as_deref(), &item.msgid, item.msgid_plural.as_deref()),
            plural: item.msgid_plural.clone(),
            forms: item.msgstr.iter().map(str::to_owned).collect(),
            line: place.id,
            is_translated: false,
        };
        if !keys.insert(entry.key.clone()) {
            return self.skip(entry.line, "This message is already in the catalog.");
        }
        if entry.plural.is_none() && place.forms.len() != 1 {
            self.skip(entry.line, "Expected one msgstr below each msgid.");
        } else if entry.forms.iter().all(String::is_empty) {
            // A message that has not been translated yet is no mistake.
        } else if item.flags.iter().any(|flag| flag == "fuzzy") {
            self.problems.push(Problem::warning(entry.line, "This translation is marked as fuzzy, so it is not used."));
        } else if let Some((form, message)) = wrong_forms(&entry, self.rule.as_ref()) {
            self.skip(line_of_form(form), &message);
        } else if let Some((form, message)) = wrong_placeholder(&entry) {
            // `msgfmt -c` does not find this mistake, so checking the catalog must fail.
            let message = format!("{message} This translation is not used.");
            self.skipped.push(Problem::error(Some(line_of_form(form)), message));
        } else {
            entry.is_translated = true;
            let omission = |name| Problem::warning(line_of_form(0), format!("The translation leaves out {{{name}}}."));
            self.problems.extend(omitted_value(&entry).map(omission));
        }
        self.entries.push(entry);
    }

    fn skip(&mut self, line: usize, mistake: &str) {
        self.skipped.push(Problem::warning(line, format!("{mistake} This translation is not used.")));
    }
}

/// Returns what is wrong with the number of an entry's plural forms, with the index of the form to point at.
fn wrong_forms(entry: &Entry, rule: Option<&PluralRule>) -> Option<(usize, String)> {
    if entry.plural.is_some() {
        let Some(PluralRule { forms, .. }) = rule else {
            let example = "\"Plural-Forms: nplurals=2; plural=(n != 1);\\n\"";
            return Some((0, format!("A plural message needs a valid header such as {example}.")));
        };
        if entry.forms.len() != *forms || entry.forms.iter().any(String::is_empty) {
            return Some((
                0,
                format!("The header says nplurals={forms}. Write one msgstr for each of these plural forms."),
            ));
        }
    }
    None
}

/// Returns the first value in an entry's translation that cannot be filled in, with the index of its plural form.
fn wrong_placeholder(entry: &Entry) -> Option<(usize, String)> {
    let english = format!("{}{}", entry.english(), entry.plural.as_deref().unwrap_or_default());
    let known = value_names(&english);
    entry.forms.iter().enumerate().find_map(|(form, text)| Some((form, wrong_value(text, &known)?)))
}

/// A value that only the English singular uses is optional, because some languages have no singular form.
fn omitted_value(entry: &Entry) -> Option<&str> {
    let is_used = |name: &&str| entry.forms.iter().any(|form| value_names(form).contains(name));
    value_names(entry.plural.as_deref().unwrap_or(entry.english())).into_iter().find(|name| !is_used(name))
}

/// Describes the first value in a translation that cannot be filled in.
fn wrong_value(text: &str, known: &[&str]) -> Option<String> {
    if text.matches('{').count() != text.matches('}').count() {
        return Some("The braces do not match. Write each value as in the msgid, such as {name}.".to_owned());
    }
    let name = value_names(text).into_iter().find(|name| !known.contains(name))?;
    let valid = units::list(known.iter().map(|name| format!("{{{name}}}")));
    let hint = if known.is_empty() { "It has no values.".to_owned() } else { format!("It has {valid}.") };
    Some(format!("The message has no value {{{name}}}. {hint}"))
}
