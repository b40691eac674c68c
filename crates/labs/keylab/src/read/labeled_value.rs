//! What follows a label in a log line: where it ends, and which key it stands for.

use super::literal;
use super::oddities::Oddity;
use super::rows::Fields;
use crate::Reason;

/// How languages print a missing key, besides the nulls of every format.
const NULLS: [&str; 8] = ["None", "nil", "undefined", "Optional.empty", "<none>", "[]", "[]byte(nil)", "[]uint8(nil)"];
/// Types that are printed around a key.
const WRAPPERS: [(&str, char); 4] = [("Some(", ')'), ("Optional[", ']'), ("bytearray(", ')'), ("Ok(", ')')];
/// Words that continue a sentence after a key.
const CONNECTIVES: &str = "to at in into on from for with and as is was has by via after because due sent failed \
                           partition offset topic value";
const FIELDS: [&str; 7] = ["partition", "offset", "topic", "timestamp", "headers", "msg", "count"];
const NOT_PRINTED: Reason = Reason::Expected("the key's bytes, but Java printed only the identity of their array");

/// A key as it is written.
#[derive(Clone, Copy)]
pub struct Value<'a> {
    text: &'a str,
    /// Whether the text is the key itself, rather than a notation for it.
    is_exact: bool,
    doubt: Option<Oddity>,
}

impl<'a> Value<'a> {
    pub const NULL: Self = Self::written("null");

    const fn written(text: &'a str) -> Self {
        Self { text, is_exact: false, doubt: None }
    }

    pub fn exact(text: &'a str) -> Self {
        Self { is_exact: text != "null", ..Self::written(text) }
    }

    /// The value of an entry in a Java map.
    pub fn map_entry(rest: &'a str) -> Self {
        Self::exact(&rest[..field_length(rest, |after| after.starts_with(", "))])
    }

    /// All the text up to the next field.
    pub fn whole_field(rest: &'a str) -> Self {
        let text = rest.trim_start_matches(' ');
        // The space after `key:` is followed by the key itself, which may look like a label: `key: tenant:17`.
        let is_empty =
            rest.starts_with(' ') && next_label(rest).is_some_and(|(name, after)| is_next_field(name, after));
        let length = match literal::string_length(text) {
            _ if is_empty => 0,
            Some(length) => length,
            None => field_length(text, ends_field),
        };
        Self::written(text[..length].trim_end())
    }

    /// The key in `rest`, where a sentence may go on after it. The label comes between `before` and `rest`.
    pub fn of(before: &str, rest: &'a str) -> Self {
        let text = rest.trim_start_matches(' ');
        // Inside the message of a structured log, quotes are escaped.
        if let Some((key, _)) = text.strip_prefix("\\\"").and_then(|text| text.split_once("\\\"")) {
            return Self::exact(key);
        }
        let field = Self::whole_field(rest).text;
        let after = &text[field.len()..];
        if literal::string_length(field).is_some() {
            // Spring's `LoggingProducerListener` quotes a null too.
            return if field == "'null'" && after.starts_with(" and payload=") {
                Self::NULL
            } else {
                Self::written(field)
            };
        }
        let is_listed = before.trim_end().ends_with([',', '(', '[', '{', '|']) || before.trim().is_empty();
        let is_closed = is_listed && !after.is_empty() && !after.starts_with(' ') || after.starts_with(" | ");
        let precedes_value = next_label(after.trim_start_matches(',')).is_some_and(|(name, _)| is_value(name));
        let length = key_length(field, is_closed, precedes_value);
        let (key, words) = field.split_at(length);
        let mut value = Self::written(key);
        let is_in_string = before.matches('"').count() % 2 == 1;
        if let Some((inner, _)) = key.split_once('"').filter(|_| is_in_string) {
            value.text = inner;
        } else if !words.is_empty() && !is_connective(words) {
            value.doubt = Some(Oddity::WordsDropped);
        } else if !is_closed && first_word_length(key) < key.len() {
            value.doubt = Some(Oddity::WordsKept);
        }
        // Punctuation ends a sentence or a clause only if nothing follows it directly.
        if let Some(inner) = value.text.strip_suffix([':', '.', '!']).filter(|_| !is_closed && !precedes_value) {
            value = Self { text: inner.trim_end_matches('.'), doubt: Some(Oddity::Unwrapped), ..value };
        }
        value
    }

    pub fn text(self) -> &'a str {
        self.text
    }

    /// Adds the key that it stands for.
    pub fn push(self, fields: &mut Fields) -> Result<(), Reason> {
        let mut text = self.text;
        if text.starts_with("[B@") {
            return Err(NOT_PRINTED);
        }
        fields.doubt = self.doubt;
        if !self.is_exact {
            while let Some(inner) = WRAPPERS.iter().find_map(|(name, end)| text.strip_prefix(name)?.strip_suffix(*end))
            {
                text = inner;
            }
            if literal::string_length(text) == Some(text.len()) {
                fields.push(&literal::unquote(text)?, true);
                return Ok(());
            }
            if let Some(key) = literal::byte_list(text) {
                fields.doubt = Some(Oddity::ByteList);
                fields.push(&key?, true);
                return Ok(());
            }
            let bracketed = text.strip_prefix('[').and_then(|text| text.strip_suffix(']'));
            if NULLS.contains(&text) {
                text = "null";
            } else if let Some(inner) = bracketed.filter(|inner| *inner != "NULL" && !inner.contains(['[', ']'])) {
                (text, fields.doubt) = (inner, Some(Oddity::Unwrapped));
            }
        }
        if text.ends_with([')', ']', '}']) && text.contains(['=', ':']) && text.contains(['(', '[', '{']) {
            fields.doubt = Some(Oddity::PrintedObject);
        }
        fields.push(text, self.is_exact);
        Ok(())
    }
}

/// The length of `text` up to where `is_end` holds, or up to a bracket that closes what the label is in.
fn field_length(text: &str, is_end: impl Fn(&str) -> bool) -> usize {
    let (mut at, mut has_groups) = (0, true);
    while let Some(next) = text[at..].chars().next() {
        let rest = &text[at..];
        if matches!(next, ')' | ']' | '}') || is_end(rest) {
            break;
        }
        let group = match next {
            '<' if rest.starts_with("<Buffer") && at == 0 => rest.find('>').map(|end| end + 1),
            '(' | '[' | '{' if has_groups && !rest.starts_with("[B@") => {
                let length = literal::group_length(rest);
                has_groups = length.is_some();
                length
            }
            _ => None,
        };
        at += group.unwrap_or(next.len_utf8());
    }
    at
}

fn ends_field(rest: &str) -> bool {
    match rest.as_bytes() {
        [b'\t', ..] | [b',' | b';'] | [b',' | b';', b' ', ..] | [b' ', b'|', b' ', ..] => true,
        // A run of spaces is looked at only once.
        [b' ', b' ', ..] => false,
        [b' ' | b',', ..] => next_label(rest).is_some(),
        // These also join the parts of a key, as in `tenant:7|user:9`.
        [b';' | b'|' | b'&', ..] => next_label(rest).is_some_and(|(name, _)| is_known_field(name)),
        _ => false,
    }
}

/// If a label follows the separator that `rest` starts with, its name and the text from its `:` or `=` on.
fn next_label(rest: &str) -> Option<(&str, &str)> {
    let text = rest.strip_prefix([' ', ',', ';', '|', '&'])?.trim_start_matches(' ');
    let after = text.trim_start_matches(|it: char| it.is_ascii_alphanumeric() || matches!(it, '_' | '.' | '-'));
    let (name, after) = (&text[..text.len() - after.len()], after.strip_prefix(' ').unwrap_or(after));
    (name.starts_with(|it: char| it.is_ascii_alphabetic()) && after.starts_with([':', '='])).then_some((name, after))
}

/// Whether a label right after the key's label starts the next field, which means that the key is empty.
fn is_next_field(name: &str, after: &str) -> bool {
    is_known_field(name) && (after.starts_with('=') || after.starts_with(": "))
}

fn is_value(name: &str) -> bool {
    ["value", "payload", "message"].iter().any(|known| known.eq_ignore_ascii_case(name))
}

fn is_known_field(name: &str) -> bool {
    is_value(name) || FIELDS.iter().any(|known| known.eq_ignore_ascii_case(name))
}

/// How much of a field is the key, if the rest may be a sentence. A field `is_closed` if it is one of a list.
fn key_length(field: &str, is_closed: bool, precedes_value: bool) -> usize {
    let mut length = first_word_length(field);
    // A word such as `box-1` is likelier a whole key than the start of one.
    let first = &field[..length];
    let is_id = first.contains(|it: char| it.is_ascii_digit()) || first == "null" || NULLS.contains(&first);
    if is_closed && (precedes_value || !is_id || !is_connective(&field[length..])) {
        return field.len();
    }
    while length < field.len() && !is_id && !is_connective(&field[length..]) {
        let word = field[length..].trim_start_matches(' ');
        if field[..length].ends_with(['.', ':', '!']) || word.starts_with(char::is_lowercase) && !precedes_value {
            break;
        }
        length = field.len() - word.len() + word.find(' ').unwrap_or(word.len());
    }
    length
}

/// Spaces in brackets do not end a word.
fn first_word_length(text: &str) -> usize {
    field_length(text, |rest| rest.starts_with(' '))
}

/// Whether the text starts with a connecting word or symbol.
fn is_connective(words: &str) -> bool {
    let word = words.trim_start_matches(' ').split(' ').next().unwrap_or_default();
    let is_sign = word.starts_with(['-', '=', '(', '[', '{', '@', '>', '→', ':']);
    is_sign || CONNECTIVES.split(' ').any(|known| known == word)
}
