//! Chooses the decoder of a key file, for the key lab and for `readKeys`.

use keylab::{Charset, ChooseCharset};
use ui::text_decoder::{TextDecoder, marked_utf16};

const UTF8_MARK: &[u8] = "\u{feff}".as_bytes();

struct PlatformCharset(TextDecoder);

/// Returns a decoder that refuses invalid bytes, or `None` if the platform does not know the label.
pub fn named(label: &str) -> Option<Box<dyn Charset>> {
    Some(Box::new(PlatformCharset(TextDecoder::strict(label)?)))
}

/// A file's byte order mark overrules the user's choice.
pub fn marked_or(chosen: Option<Box<dyn Charset>>) -> ChooseCharset {
    Box::new(|start| match marked_utf16(start) {
        Some(label) => named(label),
        None if start.starts_with(UTF8_MARK) => None,
        None => chosen,
    })
}

impl Charset for PlatformCharset {
    fn name(&self) -> String {
        self.0.encoding()
    }

    fn decode(&mut self, piece: &[u8]) -> Option<String> {
        let text = self.0.decode(Some(piece))?;
        (!is_garbled(&self.name(), &text)).then_some(text)
    }

    fn finish(&mut self) -> Option<String> {
        self.0.decode(None)
    }
}

/// Node lacks the extensions of CP949 and HKSCS. It returns control or private-use characters instead of an error.
fn is_garbled(encoding: &str, text: &str) -> bool {
    let is_placeholder = |letter| matches!(letter, '\u{80}'..='\u{9f}' | '\u{e000}'..='\u{f8ff}');
    matches!(encoding, "euc-kr" | "big5") && text.contains(is_placeholder)
}
