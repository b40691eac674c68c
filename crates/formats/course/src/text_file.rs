//! Reads the bytes of a user's file as UTF-8. In a browser or Node, `ui::text_decoder` has converted UTF-16 before.

use std::borrow::Cow;

use engine::InputError;

/// Returns a file's text, as [`with_line_feeds`] does.
///
/// # Errors
/// The file is not UTF-8, or has a NUL byte.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, InputError> {
    let text = std::str::from_utf8(bytes).map_err(|error| {
        let line = bytes[..error.valid_up_to()].split(|byte| *byte == b'\n').count();
        not_text(format!("Line {line} is not valid UTF-8."))
    })?;
    if text.contains('\0') {
        return Err(not_text("This is a binary file, or UTF-16 without a byte order mark.".to_owned()));
    }
    Ok(with_line_feeds(text))
}

/// Returns a text without a byte order mark, and with `\n` for every line end.
pub fn with_line_feeds(text: &str) -> Cow<'_, str> {
    let text = text.trim_start_matches('\u{feff}');
    if text.contains('\r') { Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n")) } else { Cow::Borrowed(text) }
}

fn not_text(cause: String) -> InputError {
    InputError::new("file.not_text", cause + " Save the file as UTF-8 text.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_byte_order_mark_and_line_ends_change_nothing() {
        assert_eq!(decode("\u{feff}Zürich\r\n5 €\r".as_bytes()).unwrap(), "Zürich\n5 €\n");
    }

    #[test]
    fn another_encoding_is_refused_with_the_cause() {
        for (bytes, cause) in [
            (&b"name\r\nZ\xfcrich"[..], "Line 2 is not valid UTF-8."),
            (b"a\0b\0", "UTF-16 without a byte order mark"),
            (b"PK\x03\x04\x14\0\0\0", "binary file"),
        ] {
            let error = decode(bytes).unwrap_err();
            assert!(error.code == "file.not_text" && error.message.contains(cause), "{error}");
        }
    }
}
