//! The browser's side of Logarium: the app, the widget and the JavaScript API.
//!
//! The library crates hold the Kafka logic and build the pictures. This crate displays them.
//!
//! Data files are fetched when they are opened. All typed text goes through one deserializer in `course`, because each
//! further one costs tens of kilobytes of wasm.

pub mod api;
pub mod element;
pub mod js;
mod key_charset;
pub mod pages;
mod split;

use wasm_bindgen::prelude::wasm_bindgen;

/// Mounts the app inside `root` and replaces what is there. [`ui::loading::parts::Part::Shell`] must be loaded.
#[wasm_bindgen]
pub fn start(root: web_sys::Element) {
    pages::tables::shell()(root);
}
