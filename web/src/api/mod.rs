//! The JavaScript API that `logarium.js` calls. Like the app, it is a client of the library crates.
//!
//! Reading order: [`keys`], [`assign`], [`catalog`], [`simulation`]. There is no Kafka logic or
//! DOM access here.

pub mod assign;
pub mod catalog;
mod explanation;
pub mod exports;
pub mod figures;
mod identify;
pub mod key_file;
pub mod keys;
mod language;
pub mod lesson;
pub mod panic;
pub mod picture;
pub mod poster;
pub mod search;
pub mod simulation;
mod steps;

use serde::Serialize;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::js::{error, value};

#[derive(Serialize)]
struct Version {
    logarium: &'static str,
    kafka: &'static str,
    link: u32,
}

/// Versions of this program, of the Kafka that it simulates, and of the links that it writes.
#[wasm_bindgen]
pub fn api_version() -> JsValue {
    value::to_js(&Version {
        logarium: env!("CARGO_PKG_VERSION"),
        kafka: engine::version::KAFKA,
        link: course::link::VERSION,
    })
}
