//! What the components of `web/` show, apart from their markup: text, rows, style rules and the parsing of fields.
//!
//! Nothing here knows a browser. Unlike `picture` and `keylab`, it is optimized for size.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

pub mod assign_lab;
pub mod figure;
pub mod key_lab;
pub mod panels;
pub mod settings;
pub mod setup;
pub mod slider;
pub mod storage;
