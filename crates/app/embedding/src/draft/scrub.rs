//! Hides the secrets in figure text, which may be half written, and keeps the rest as it was typed.

use secrets::HIDDEN;

const QUOTES: [char; 10] = ['"', '“', '”', '„', '«', '»', '\'', '‘', '’', '‚'];

/// The text that may be stored, linked or copied.
pub fn without_secrets(text: &str) -> String {
    let (is_valid, mut is_continued, mut is_in_key) = (figure::parse_with_configs(text).is_ok(), false, false);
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
        let is_unknown = is_config && !is_valid && !secrets::is_known(name);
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

/// A word or a text in quotes, and what follows it.
fn split_value(text: &str) -> (&str, &str) {
    let is_end = |at: &usize| !text.starts_with(QUOTES) || text[..*at].trim_start_matches(QUOTES).ends_with(QUOTES);
    text.split_at(text.match_indices(char::is_whitespace).map(|(at, _)| at).find(is_end).unwrap_or(text.len()))
}
