//! UI code shared by pages and widgets: figures, panels, sessions, controls, loading and saving. This crate does not
//! depend on any page.

pub mod code_spans;
pub mod controls;
pub mod dialog;
pub mod drawer;
pub mod dropdown;
pub mod dropped;
pub mod figure;
pub mod frame_loop;
pub mod glossary;
pub mod icons;
pub mod js_error;
pub mod language;
pub mod lesson;
pub mod loading;
mod markdown;
pub mod notices;
pub mod overlay;
pub mod panels;
pub mod practice;
pub mod reveal;
pub mod router;
pub mod saving;
pub mod session;
pub mod share;
pub mod statistics;
pub mod store;
pub mod tables;
pub mod text_decoder;
pub mod theme;
pub mod unsaved;
pub mod warnings;

pub use markdown::prose;
