//! Turns the bytes of a text file, as people save it, into clean text: no byte order mark, and `\n` for every line end.
//!
//! [`file()`] decodes a whole file. It is built on [`Decoder`], which takes a large one in pieces.

mod decoder;

use std::borrow::Cow;
use std::fmt;

pub use decoder::Decoder;

/// How a file was encoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    /// With or without a byte order mark.
    Utf8,
    /// Either byte order. PowerShell's `>` and Excel's "Unicode text" write it.
    Utf16,
    /// The guess for lines that are neither. Callers should say that it is a guess.
    Windows1252,
}

/// The text of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decoded<'a> {
    /// Borrowed if the file was clean already.
    pub text: Cow<'a, str>,
    /// What it was decoded from.
    pub encoding: Encoding,
}

/// Why bytes are not text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NotText {
    /// They contain NUL, and not in the pattern of UTF-16.
    Binary,
    /// UTF-16 with half a character.
    BrokenUtf16,
    /// The first line that a [strict](Decoder::strict) decoder cannot read. It has written all lines before it.
    NotUtf8(Vec<u8>),
}

impl fmt::Display for NotText {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            NotText::Binary => "This is a binary file. Save it as text and try again.",
            NotText::BrokenUtf16 => "This UTF-16 file is damaged or cut off. Save it as UTF-8 and try again.",
            NotText::NotUtf8(_) => "This file is not valid UTF-8. Save it as UTF-8 and try again.",
        })
    }
}

impl std::error::Error for NotText {}

/// Decodes a whole file.
pub fn file(bytes: &[u8]) -> Result<Decoded<'_>, NotText> {
    let decoded = match std::str::from_utf8(bytes) {
        Ok(text) if !text.contains('\0') => Decoded { text: pasted(text), encoding: Encoding::Utf8 },
        _ => {
            let (mut decoder, mut text) = (Decoder::default(), String::new());
            decoder.feed(bytes, &mut text)?;
            let encoding = decoder.finish(&mut text)?;
            Decoded { text: text.into(), encoding }
        }
    };
    if decoded.text.contains('\0') { Err(NotText::Binary) } else { Ok(decoded) }
}

/// Cleans text that is decoded already, such as a paste.
pub fn pasted(text: &str) -> Cow<'_, str> {
    let text = text.trim_start_matches('\u{feff}');
    if text.contains('\r') { Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n")) } else { Cow::Borrowed(text) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn units(text: &str, order: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(order).collect()
    }

    #[test]
    fn every_way_of_saving_gives_the_same_text() {
        let cases = [
            ("Zürich\n5 €\n".as_bytes().to_vec(), Encoding::Utf8),
            ("\u{feff}Zürich\r\n5 €\r".as_bytes().to_vec(), Encoding::Utf8),
            (units("\u{feff}Zürich\r\n5 €\r\n", u16::to_le_bytes), Encoding::Utf16),
            (units("\u{feff}Zürich\n5 €\n", u16::to_be_bytes), Encoding::Utf16),
            (units("Zürich\n5 €\n", u16::to_le_bytes), Encoding::Utf16),
            (b"Z\xfcrich\r\n5 \x80\r\n".to_vec(), Encoding::Windows1252),
        ];
        for (bytes, encoding) in cases {
            assert_eq!(file(&bytes), Ok(Decoded { text: "Zürich\n5 €\n".into(), encoding }));
        }
    }

    #[test]
    fn the_size_of_the_pieces_does_not_matter() {
        let text = "\u{feff}Zürich 😀\r\n\r\n5 €\r";
        for bytes in [text.as_bytes().to_vec(), units(text, u16::to_le_bytes), b"Z\xc3\xbc\r\nZ\xfc".to_vec()] {
            for length in 1..bytes.len() {
                let (mut decoder, mut text) = (Decoder::default(), String::new());
                bytes.chunks(length).for_each(|piece| decoder.feed(piece, &mut text).unwrap());
                let encoding = decoder.finish(&mut text).unwrap();
                assert_eq!(Ok(Decoded { text: text.into(), encoding }), file(&bytes), "pieces of {length}");
            }
        }
    }

    #[test]
    fn a_windows_1252_line_does_not_garble_the_utf_8_lines() {
        let expected = Decoded { text: "Zürich\nZürich".into(), encoding: Encoding::Windows1252 };
        assert_eq!(file(b"Z\xc3\xbcrich\nZ\xfcrich"), Ok(expected));
    }

    #[test]
    fn a_long_line_is_not_cut_inside_a_character() {
        let line = "€".repeat(100_000);
        let (mut decoder, mut text) = (Decoder::default(), String::new());
        line.as_bytes().chunks(1_000).for_each(|piece| decoder.feed(piece, &mut text).unwrap());
        assert_eq!(decoder.finish(&mut text), Ok(Encoding::Utf8));
        assert!(text == line);
    }

    #[test]
    fn what_is_not_text_is_refused() {
        assert_eq!(file(b"PK\x03\x04\x14\0\0\0"), Err(NotText::Binary));
        assert_eq!(file(b"\xff\xfea\0b"), Err(NotText::BrokenUtf16));
    }
}
