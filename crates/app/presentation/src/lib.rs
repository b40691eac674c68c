//! Presentation logic for the components in `web/`: text, table rows, style rules and input parsing.
//!
//! This crate does not depend on browser APIs. Unlike `picture` and `keylab`, it is compiled for small size.

pub mod assign_lab;
pub mod figure;
pub mod journey;
pub mod key_lab;
pub mod language;
pub mod panels;
pub mod settings;
pub mod slider;
pub mod storage;
pub mod why;
