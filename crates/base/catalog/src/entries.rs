//! Parses a PO file into its header and entries, and validates each translation against its English text.

use std::collections::BTreeSet;

use ferrocat_po::{PoFile, PoItem};
use messages::value_names;

use crate::plural_rule::PluralRule;
use crate::problem::Problem;

/// The size limit of a catalog. A complete catalog needs about a tenth of it.
pub const BYTES_MAX: usize = 2 * 1024 * 1024;

/// A PO file whose syntax is correct.
pub struct Contents {
    /// The language tag in the header.
    pub language: Option<String>,
    pub rule: Option<PluralRule>,
    pub entries: Vec<Entry>,
    pub problems: Vec<Problem>,
}

/// One message and its translation.
pub struct Entry {
    /// The same as `Message::key`.
    pub key: String,
    /// The English plural form.
    pub plural: Option<String>,
    /// The translation, with one text for each plural form.
    pub forms: Vec<String>,
    /// The line of the `msgid`.
    pub line: usize,
    /// Whether a translator has marked the translation as needing work. gettext does not use such a translation.
    is_fuzzy: bool,
}

impl Entry {
    /// Returns the English singular, without its context.
    pub fn english(&self) -> &str {
        self.key.split_once('\u{4}').map_or(&self.key, |(_, text)| text)
    }

    pub fn is_translated(&self) -> bool {
        !self.is_fuzzy && !self.forms.is_empty() && self.forms.iter().all(|form| !form.is_empty())
    }
}

/// Parses a file. A mistake in the syntax or in the header ends the parsing.
pub fn read(text: &str) -> Result<Contents, Problem> {
    if text.len() > BYTES_MAX {
        return Err(Problem::error(None, format!("A catalog is limited to {}.", units::memory(BYTES_MAX as u64))));
    }
    let text = decode::pasted(text);
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    refuse_stray_lines(&lines)?;
    let file = ferrocat_po::parse_po(&text).map_err(|error| {
        let line = error.position().map(|position| position.line());
        Problem::error(line, format!("This is not valid PO syntax: {}.", error.message()))
    })?;
    let rule = header(&file, "Plural-Forms").filter(|value| !value.contains("INTEGER")).map(PluralRule::parse);
    let rule = rule.transpose().map_err(|message| {
        Problem::error(lines.iter().position(|line| line.contains("Plural-Forms")).map(|index| index + 1), message)
    })?;
    let language = header(&file, "Language").map(|tag| tag.replace('_', "-"));
    let mut contents = Contents { language, rule, entries: Vec::new(), problems: Vec::new() };
    let mut keys = BTreeSet::new();
    for (item, line) in with_lines(file.items, &lines) {
        let entry = entry(&item, line);
        if !keys.insert(entry.key.clone()) {
            contents.problems.push(Problem::error(Some(line), "This message is already in the catalog. Remove one."));
        }
        contents.problems.extend(mistake(&item, &entry, contents.rule.as_ref(), &lines));
        contents.entries.push(entry);
    }
    Ok(contents)
}

fn header<'a>(file: &'a PoFile, name: &str) -> Option<&'a str> {
    let header = file.headers.iter().find(|header| header.key.eq_ignore_ascii_case(name))?;
    Some(header.value.trim()).filter(|value| !value.is_empty())
}

/// Reports a line that is not a comment, a keyword or a quoted text. The parser would skip such a line silently.
fn refuse_stray_lines(lines: &[&str]) -> Result<(), Problem> {
    for (index, line) in lines.iter().enumerate().filter(|(_, line)| !line.is_empty() && !line.starts_with('#')) {
        let (keyword, quoted) = line.split_at(line.find(['"', ' ', '\t']).unwrap_or(line.len()));
        let is_form = keyword.strip_prefix("msgstr[").and_then(|rest| rest.strip_suffix(']'));
        let is_form = is_form.is_some_and(|number| number.parse::<u8>().is_ok());
        let message = if !is_form && !["", "msgctxt", "msgid", "msgid_plural", "msgstr"].contains(&keyword) {
            "Expected a comment, a quoted text, or one of msgctxt, msgid, msgid_plural and msgstr."
        } else if !is_quoted(quoted.trim_start()) {
            "The text must start and end with a straight double quote (\"). Inside the text, write \\\" instead."
        } else {
            continue;
        };
        return Err(Problem::error(Some(index + 1), message));
    }
    Ok(())
}

fn is_quoted(text: &str) -> bool {
    let bare = text.replace("\\\\", "").replace("\\\"", "");
    bare.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).is_some_and(|inner| !inner.contains('"'))
}

/// Pairs each item with the line of its `msgid`. They are matched from the end, because the header is not an item.
fn with_lines(mut items: Vec<PoItem>, lines: &[&str]) -> Vec<(PoItem, usize)> {
    items.retain(|item| !item.obsolete);
    let is_id = |line: &str| line.starts_with("msgid") && !line.starts_with("msgid_plural");
    let numbers = (1..=lines.len()).rev().filter(|number| is_id(lines[number - 1]));
    let mut pairs: Vec<_> = items.into_iter().rev().zip(numbers).collect();
    pairs.reverse();
    pairs
}

fn entry(item: &PoItem, line: usize) -> Entry {
    let context = item.msgctxt.as_ref().map(|context| format!("{context}\u{4}")).unwrap_or_default();
    Entry {
        key: context + &item.msgid,
        plural: item.msgid_plural.clone(),
        forms: item.msgstr.iter().map(|form| form.to_owned()).collect(),
        line,
        is_fuzzy: item.flags.iter().any(|flag| flag == "fuzzy"),
    }
}

/// Returns the first mistake in an entry's translation.
fn mistake(item: &PoItem, entry: &Entry, rule: Option<&PluralRule>, lines: &[&str]) -> Option<Problem> {
    if entry.forms.iter().all(String::is_empty) {
        return None;
    }
    if entry.is_fuzzy {
        return Some(Problem::warning(entry.line, "This translation is marked as fuzzy, so it is not used."));
    }
    let line_of = |form: usize| (entry.line..=lines.len()).filter(|it| lines[it - 1].starts_with("msgstr")).nth(form);
    if entry.plural.is_some() {
        let Some(PluralRule { forms, .. }) = rule else {
            let example = "\"Plural-Forms: nplurals=2; plural=(n != 1);\\n\"";
            return Some(Problem::error(line_of(0), format!("A plural message needs a header such as {example}.")));
        };
        if entry.forms.len() != *forms || !entry.is_translated() {
            let message = format!("The header says nplurals={forms}. Write one msgstr for each of these plural forms.");
            return Some(Problem::error(line_of(0), message));
        }
    }
    let english = format!("{}{}", item.msgid, entry.plural.as_deref().unwrap_or_default());
    let known = value_names(&english);
    let mut forms = entry.forms.iter().enumerate();
    if let Some((form, message)) = forms.find_map(|(form, text)| Some((form, wrong_value(text, &known)?))) {
        return Some(Problem::error(line_of(form), message));
    }
    // A value that only the English singular uses is optional, because some languages have no singular form.
    let is_used = |name: &&str| entry.forms.iter().any(|form| value_names(form).contains(name));
    let unused = value_names(entry.plural.as_ref().unwrap_or(&item.msgid)).into_iter().find(|name| !is_used(name))?;
    Some(Problem::warning(line_of(0)?, format!("The translation leaves out {{{unused}}}.")))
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
