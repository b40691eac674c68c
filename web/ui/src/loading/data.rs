//! The site's data files: lessons, scenarios and the glossary. Each is loaded once, by `instance.js`.

use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;

use course::Index;
use engine::InputError;
use litemap::LiteMap;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(raw_module = "./host")]
extern "C" {
    #[wasm_bindgen(catch, js_name = loadText)]
    async fn load_text(path: &str) -> Result<JsValue, JsValue>;

    /// The URL of the site that this module was loaded from.
    #[wasm_bindgen(js_name = siteUrl)]
    pub fn site_url() -> String;

    /// Whether that site's pages are known to exist.
    #[wasm_bindgen(js_name = hasSite)]
    pub fn has_site() -> bool;

    /// Waits until downloads no longer compete with the first screen, or the user has scrolled past it.
    #[wasm_bindgen(js_name = firstScreenDone)]
    pub async fn first_screen_done();
}

thread_local! {
    static LOADED: RefCell<LiteMap<String, Rc<str>>> = const { RefCell::new(LiteMap::new()) };
}

/// Why a file could not be loaded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DataError {
    /// Its path inside the site.
    pub path: String,
    /// Whether the site has no such file. Otherwise another try may succeed.
    pub is_missing: bool,
}

impl fmt::Display for DataError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            DataError { path, is_missing: true } => write!(out, "The site has no file {path}."),
            DataError { path, .. } => write!(out, "{path} could not be loaded. Check the connection and try again."),
        }
    }
}

/// Starts to download a file that [`load`] will be asked for, which then reports any error.
pub fn prefetch(path: String) {
    wasm_bindgen_futures::spawn_local(async move { drop(load(&path).await) });
}

/// The text of a file of the site, such as `lessons/key-bytes.toml`.
pub async fn load(path: &str) -> Result<Rc<str>, DataError> {
    if let Some(known) = LOADED.with_borrow(|loaded| loaded.get(path).cloned()) {
        return Ok(known);
    }
    let text = load_text(path).await.map_err(|error| {
        let code = js_sys::Reflect::get(&error, &"code".into());
        DataError { path: path.to_owned(), is_missing: code.is_ok_and(|code| code == "file.missing") }
    })?;
    let text: Rc<str> = text.as_string().unwrap_or_default().into();
    LOADED.with_borrow_mut(|loaded| loaded.insert(path.to_owned(), Rc::clone(&text)));
    Ok(text)
}

/// The list of lessons.
pub async fn lesson_index() -> Result<Index, InputError> {
    let text =
        load("lessons/index.json").await.map_err(|error| InputError::new("file.unreachable", error.to_string()))?;
    Index::from_json(&text)
}
