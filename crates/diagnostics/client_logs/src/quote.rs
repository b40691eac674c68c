//! Shortens log text and removes its secrets, because users share the reports that quote it.

use crate::limits::TEXT_BYTES_MAX;

/// JSON escapes that could prevent a secret from being detected. They remain in JSON lines of an unknown format.
const ESCAPES: [(&str, &str); 8] = [
    ("\\n", " "),
    ("\\r", " "),
    ("\\t", " "),
    ("\\u0022", "\""),
    ("\\u0026", "&"),
    ("\\u0027", "'"),
    ("\\u003d", "="),
    ("\\u003D", "="),
];

/// Truncates the text at its first secret. This is done only when the report quotes a line, because the full text is
/// needed to detect duplicate lines.
pub(crate) fn without_secrets(text: &str) -> String {
    let text = redaction::redact(text).unwrap_or_else(|| text.to_owned());
    if !text.contains('\\') {
        return text;
    }
    let unescaped = ESCAPES.iter().fold(text.clone(), |text, (escape, sign)| text.replace(escape, sign));
    redaction::redact(&unescaped).unwrap_or(text)
}

/// Shortens a message to at most [`TEXT_BYTES_MAX`] bytes.
pub(crate) fn shortened(text: &str) -> String {
    if text.len() <= TEXT_BYTES_MAX {
        return text.to_owned();
    }
    // Hide credentials in URLs first, because they cannot be recognized once the `@` is cut off.
    let hidden = redaction::hide_url_credentials(text);
    match hidden.as_deref().unwrap_or(text) {
        text if text.len() <= TEXT_BYTES_MAX => text.to_owned(),
        text => [&text[..text.floor_char_boundary(TEXT_BYTES_MAX - "…".len())], "…"].concat(),
    }
}
