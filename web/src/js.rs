//! Conversions to JavaScript values, which the API and the widget share.

pub mod error;
pub mod event;
pub mod value;
