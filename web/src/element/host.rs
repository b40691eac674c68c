//! The widget's host object, which receives its events and its latest share link.
//!
//! `element.js` creates the object, and dispatches events after the call stack has unwound.

use std::rc::Rc;

use engine::InputError;
use js_sys::{Function, Promise, Reflect};
use serde::Serialize;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::js::value;

/// A shared handle of the host object; two are equal if they are of the same widget.
#[derive(Clone)]
pub struct Host(Rc<JsValue>);

impl PartialEq for Host {
    fn eq(&self, other: &Host) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl std::fmt::Debug for Host {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "Host")
    }
}

/// An error, and whether the widget can still show anything.
#[derive(Serialize)]
struct Problem<'a> {
    code: &'a str,
    message: String,
    path: Option<&'a str>,
    hint: Option<&'a str>,
    fatal: bool,
}

impl Host {
    /// Wraps the object that `element.js` created.
    pub fn new(object: JsValue) -> Host {
        Host(Rc::new(object))
    }

    /// Emits a widget event. `kind` is its name without `logarium-`.
    pub fn emit<T: Serialize>(&self, kind: &str, detail: &T) {
        self.call("emit", &kind.into(), &value::to_js(detail));
    }

    /// Reports an error, which the widget displays.
    pub fn problem(&self, error: &InputError, fatal: bool) {
        let some = |text: &'_ str| !text.is_empty();
        let problem = Problem {
            code: error.code,
            message: error.to_string(),
            path: Some(error.path.as_str()).filter(|text| some(text)),
            hint: Some(error.hint.as_str()).filter(|text| some(text)),
            fatal,
        };
        self.emit("error", &problem);
    }

    /// Saves the current share link for crash recovery.
    pub fn saved(&self, link: &str) {
        self.call("saved", &link.into(), &JsValue::UNDEFINED);
    }

    /// Downloads the text of a teacher's catalog.
    pub async fn catalog(&self, address: &str) -> Result<String, InputError> {
        let download = Promise::resolve(&self.call("catalog", &address.into(), &JsValue::UNDEFINED));
        let text = JsFuture::from(download).await.map_err(|error| {
            let field = |name: &str| Reflect::get(&error, &name.into()).ok().and_then(|value| value.as_string());
            let is_undecodable = field("code").is_some_and(|code| code == "language.catalog");
            let code = if is_undecodable { "language.catalog" } else { "file.unreachable" };
            InputError::new(code, field("message").unwrap_or_default()).at("messages")
        })?;
        Ok(text.as_string().unwrap_or_default())
    }

    fn call(&self, name: &str, first: &JsValue, second: &JsValue) -> JsValue {
        let method = Reflect::get(&self.0, &name.into()).ok().and_then(|method| method.dyn_into::<Function>().ok());
        let method = method.expect("element.js gives the host these methods");
        // `element.js` dispatches later, and errors in listeners are the page's responsibility.
        method.call2(&self.0, first, second).unwrap_or_default()
    }
}
