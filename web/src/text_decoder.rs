//! The platform's `TextDecoder`, with which the key lab and `readKeys` read the encoding that a user has chosen.

use js_sys::{Object, Reflect};
use keylab::Charset;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    type TextDecoder;

    #[wasm_bindgen(constructor, catch)]
    fn new(label: &str, options: &Object) -> Result<TextDecoder, JsValue>;
    #[wasm_bindgen(method, getter)]
    fn encoding(this: &TextDecoder) -> String;
    #[wasm_bindgen(method, catch, js_name = decode)]
    fn decode_piece(this: &TextDecoder, piece: &[u8], options: &Object) -> Result<String, JsValue>;
    #[wasm_bindgen(method, catch, js_name = decode)]
    fn flush(this: &TextDecoder) -> Result<String, JsValue>;
}

/// Returns a decoder that refuses invalid bytes, or `None` if the platform does not know the label.
pub fn charset(label: &str) -> Option<Box<dyn Charset>> {
    let decoder = TextDecoder::new(label, &option("fatal")).ok()?;
    Some(Box::new(decoder))
}

impl Charset for TextDecoder {
    fn name(&self) -> String {
        self.encoding()
    }

    fn decode(&mut self, piece: &[u8]) -> Option<String> {
        let text = self.decode_piece(piece, &option("stream")).ok()?;
        (!is_garbled(&self.encoding(), &text)).then_some(text)
    }

    fn finish(&mut self) -> Option<String> {
        self.flush().ok()
    }
}

/// Node lacks the extensions of CP949 and HKSCS. It returns control or private-use characters instead of an error.
fn is_garbled(encoding: &str, text: &str) -> bool {
    let is_placeholder = |letter| matches!(letter, '\u{80}'..='\u{9f}' | '\u{e000}'..='\u{f8ff}');
    matches!(encoding, "euc-kr" | "big5") && text.contains(is_placeholder)
}

/// Returns `{ [name]: true }`.
fn option(name: &str) -> Object {
    let options = Object::new();
    // Setting a property of a new object cannot fail.
    let _ = Reflect::set(&options, &name.into(), &JsValue::TRUE);
    options
}
