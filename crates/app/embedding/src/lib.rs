//! What a widget's attributes mean, and how Share and the editor write them. Nothing here needs a browser.

pub mod article;
pub mod choices;
pub mod draft;
pub mod effect;
pub mod frame;
pub mod language;
pub mod options;
mod packing;
pub mod reader_link;
pub mod readers_copy;
pub mod settings;
pub mod site;
pub mod topic;
