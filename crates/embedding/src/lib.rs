//! What a widget's attributes mean, and how the embed builder writes them. Nothing here needs a browser.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

pub mod choices;
pub mod options;
pub mod settings;
pub mod topic;
