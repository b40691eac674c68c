//! Prepares text from a log for a report, which people pass on.

use crate::limits::TEXT_BYTES_MAX;

/// Escapes of JSON that could hide where a secret's name starts or ends. They remain in a record of an unknown shape.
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

/// The text up to its first secret. Lines are told apart by their text, so they keep it until they are quoted.
pub(crate) fn without_secrets(text: &str) -> String {
    let text = redaction::redact(text).unwrap_or_else(|| text.to_owned());
    if !text.contains('\\') {
        return text;
    }
    let unescaped = ESCAPES.iter().fold(text.clone(), |text, (escape, sign)| text.replace(escape, sign));
    redaction::redact(&unescaped).unwrap_or(text)
}

/// At most [`TEXT_BYTES_MAX`] of a message.
pub(crate) fn shortened(text: &str) -> String {
    if text.len() <= TEXT_BYTES_MAX {
        return text.to_owned();
    }
    // The login in a URL could not be recognized after a cut before its `@`.
    let hidden = redaction::hide_url_credentials(text);
    match hidden.as_deref().unwrap_or(text) {
        text if text.len() <= TEXT_BYTES_MAX => text.to_owned(),
        text => [&text[..text.floor_char_boundary(TEXT_BYTES_MAX - "…".len())], "…"].concat(),
    }
}
