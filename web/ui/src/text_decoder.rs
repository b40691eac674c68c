//! The platform's `TextDecoder`. The crates below `web` read only UTF-8, so every other encoding is converted here.

use std::borrow::Cow;

use course::scenario_file::FILE_BYTES_MAX;
use js_sys::{Object, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    pub type TextDecoder;

    #[wasm_bindgen(constructor, catch)]
    fn new(label: &str, options: &Object) -> Result<TextDecoder, JsValue>;
    /// The encoding's standard name, such as `windows-1251`.
    #[wasm_bindgen(method, getter)]
    pub fn encoding(this: &TextDecoder) -> String;
    #[wasm_bindgen(method, catch, js_name = decode)]
    fn decode_piece(this: &TextDecoder, piece: &[u8], options: &Object) -> Result<String, JsValue>;
    #[wasm_bindgen(method, catch, js_name = decode)]
    fn flush(this: &TextDecoder) -> Result<String, JsValue>;
}

impl TextDecoder {
    /// Returns a decoder that refuses invalid bytes, or `None` if the platform does not know the label.
    pub fn strict(label: &str) -> Option<TextDecoder> {
        TextDecoder::new(label, &option("fatal")).ok()
    }

    /// Like [`TextDecoder::strict`], but the decoder replaces invalid bytes with U+FFFD.
    pub fn lossy(label: &str) -> Option<TextDecoder> {
        TextDecoder::new(label, &Object::new()).ok()
    }

    /// Decodes the next piece of a file, which may end inside a character. Without a piece, it ends the file.
    /// Returns `None` for invalid bytes.
    pub fn decode(&self, piece: Option<&[u8]>) -> Option<String> {
        match piece {
            Some(piece) => self.decode_piece(piece, &option("stream")).ok(),
            None => self.flush().ok(),
        }
    }
}

/// Returns the label of the encoding if a file starts with a byte order mark of UTF-16.
pub fn marked_utf16(start: &[u8]) -> Option<&'static str> {
    match start {
        [0xff, 0xfe, ..] => Some("utf-16le"),
        [0xfe, 0xff, ..] => Some("utf-16be"),
        _ => None,
    }
}

/// Converts a lesson, figure, scenario or config file that is marked as UTF-16.
///
/// A file that is too large or damaged stays as it is, so that the code that reads it refuses it by name.
pub fn in_utf8(bytes: &[u8]) -> Cow<'_, [u8]> {
    let convert = |label| {
        let decoder = TextDecoder::strict(label)?;
        Some(decoder.decode(Some(bytes))? + &decoder.decode(None)?)
    };
    let label = marked_utf16(bytes).filter(|_| bytes.len() <= FILE_BYTES_MAX);
    label.and_then(convert).map_or(Cow::Borrowed(bytes), |text| Cow::Owned(text.into_bytes()))
}

/// Returns `{ [name]: true }`.
fn option(name: &str) -> Object {
    let options = Object::new();
    // Setting a property of a new object cannot fail.
    let _ = Reflect::set(&options, &name.into(), &JsValue::TRUE);
    options
}
