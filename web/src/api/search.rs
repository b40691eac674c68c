//! `search()`: the site's search, for scripts.

use std::cell::OnceCell;

use course_search::{Entry, Search};
use engine::InputError;
use serde_json::{Value, json};
use wasm_bindgen::JsValue;

use super::error;

thread_local! {
    static SEARCH: OnceCell<Result<Search, String>> = const { OnceCell::new() };
}

/// The results as JSON. `files` has the texts of [`course_search::FILES`], which only the first call reads.
pub fn find(query: &str, files: &js_sys::Array) -> Result<String, JsValue> {
    let build = || {
        let texts = std::array::from_fn(|index| files.get(index as u32).as_string().unwrap_or_default());
        Search::new(texts.each_ref().map(String::as_str))
    };
    SEARCH.with(|search| match search.get_or_init(build) {
        Ok(search) => Ok(Value::from_iter(search.find(query).into_iter().map(result)).to_string()),
        Err(message) => Err(error::to_js(&InputError::new("index.invalid", message))),
    })
}

fn result(entry: &Entry) -> Value {
    let mut result = json!({ "title": entry.title, "detail": entry.detail });
    for (field, id) in [("lesson", entry.target.lesson()), ("step", entry.target.step())] {
        if let Some(id) = id {
            result[field] = id.into();
        }
    }
    result
}
