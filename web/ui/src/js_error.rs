//! Converts an input error to a JavaScript `Error` with `code`, `path` and `hint`.

use engine::InputError;
use js_sys::{Error, Reflect};
use wasm_bindgen::JsValue;

/// The error object for invalid input. `logarium.js` turns it into a `LogariumError`.
pub fn to_js(error: &InputError) -> JsValue {
    let object = Error::new(&error.to_string());
    let fields = [("code", error.code), ("path", &error.path), ("hint", &error.hint)];
    for (name, text) in fields.into_iter().filter(|(_, text)| !text.is_empty()) {
        Reflect::set(&object, &name.into(), &text.into()).expect("an error object takes properties");
    }
    object.into()
}
