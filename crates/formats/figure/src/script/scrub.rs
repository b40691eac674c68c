//! Hides the secrets in figure text, which may be half written, and keeps the rest as it was typed.

use secrets::{HIDDEN, NOT_STORED};

use super::Line;
use crate::compile::generic::CONFIG_FIELDS;
use crate::figure::parse_in;
use crate::scope::Scope;

const QUOTES: [char; 10] = ['"', '“', '”', '„', '«', '»', '\'', '‘', '’', '‚'];

/// The text that may be stored, linked or copied.
pub fn without_secrets(text: &str) -> String {
    // More is hidden in invalid text. Parsing is slow, so it is left out where that makes no difference.
    let strict = scrub(text, false);
    if strict != text && parse_in(text, Scope::playground(None)).is_ok() { scrub(text, true) } else { strict }
}

fn scrub(text: &str, is_valid: bool) -> String {
    let (mut is_continued, mut is_in_key) = (false, false);
    let lines = text.split('\n').map(|line| {
        let clean = if is_in_key || is_continued { format!("# {HIDDEN}") } else { scrub_line(line, is_valid) };
        is_in_key = (is_in_key || line.contains("-----BEGIN ")) && !line.contains("-----END ");
        is_continued = clean != line && line.trim_end().ends_with('\\');
        clean
    });
    Vec::from_iter(lines).join("\n")
}

fn scrub_line(line: &str, is_valid: bool) -> String {
    let line = secrets::hide_url_credentials(line).unwrap_or_else(|| line.to_owned());
    let (mut clean, mut rest) = (String::new(), line.as_str());
    let generic = Line::generic(&line);
    while !rest.is_empty() {
        let before;
        (before, rest) = rest.split_at(rest.find(['=', ':']).map_or(rest.len(), |at| at + 1));
        clean.push_str(before);
        let Some(name) = before.strip_suffix(['=', ':']) else { break };
        let name = name.trim_end().trim_end_matches(QUOTES);
        let name = name.rsplit(|sign: char| !sign.is_alphanumeric() && !"._-/".contains(sign)).next().unwrap_or(name);
        let (value, after) = split_value(rest.trim_start());
        let is_config = before.ends_with('=') && name.contains('.') && !name.contains('/');
        // An unknown config may be a secret that no list has. In a valid figure, a colon is prose or a record's text.
        let is_unknown = match &generic {
            Some(line) => !value.contains(NOT_STORED) && is_private_field(line, name),
            None => is_config && !is_valid && !secrets::is_known(name),
        };
        let assigns = before.ends_with('=') || !is_valid || clean.contains('#');
        if is_unknown || (assigns && secrets::is_secret(name, if is_config { value } else { "" })) {
            clean.push_str(HIDDEN);
            // The quote that closes the text around the secret.
            let closes = !value.starts_with(QUOTES) && clean.matches(QUOTES).count() % 2 == 1;
            clean.extend(value.chars().next_back().filter(|sign| closes && QUOTES.contains(sign)));
            // Nothing tells where a secret ends unless another option follows.
            let next = after.split_once('=').map(|(next, _)| next.trim());
            let has_end = next.is_some_and(|next| !next.contains([' ', '|'])) && !value.contains("LoginModule");
            rest = if has_end || (closes && is_valid) { after } else { "" };
        }
    }
    match clean.find("-----BEGIN ") {
        Some(at) => format!("{}{HIDDEN}", &clean[..at]),
        None => clean,
    }
}

/// Whether a field of a generic line is the value of an unknown or secret config.
fn is_private_field(line: &Line<'_>, field: &str) -> bool {
    let config = match field.split_once('.') {
        Some((table, config)) if CONFIG_FIELDS.contains(&table) => Some(config).filter(|name| !name.contains('/')),
        Some(("workload" | "listener" | "acknowledge" | "copy_to" | "offsets", _)) => None,
        Some(_) => Some(field),
        None => line.option("name").filter(|_| field == "value"),
    };
    config.is_some_and(|config| !secrets::is_known(config) || secrets::is_secret_name(config))
}

/// A word or a text in quotes, and what follows it.
fn split_value(text: &str) -> (&str, &str) {
    let is_end = |at: &usize| !text.starts_with(QUOTES) || text[..*at].trim_start_matches(QUOTES).ends_with(QUOTES);
    text.split_at(text.match_indices(char::is_whitespace).map(|(at, _)| at).find(is_end).unwrap_or(text.len()))
}
