//! The single-page app: its shell, its pages and what they share.
//!
//! A page shows and asks; it never simulates. Clocks and frames live in `frame_loop` and `session` only.

pub mod assign;
pub mod controls;
pub mod data;
pub mod docs;
pub mod drawer;
pub mod dropped;
pub mod editor;
pub mod embed;
pub mod export;
pub mod figure;
pub mod frame_loop;
pub mod glossary;
pub mod header;
pub mod home;
pub mod icons;
pub mod keys;
pub mod lesson;
mod markdown;
pub mod model;
pub mod not_found;
pub mod notices;
pub mod open;
pub mod opening;
pub mod overlay;
pub mod panels;
pub mod paste;
pub mod play;
pub mod practice;
pub mod prefetch;
pub mod reveal;
pub mod router;
pub mod search;
pub mod session;
pub mod share;
pub mod shared;
pub mod shell;
pub mod shipped;
pub mod size;
pub mod stage;
pub mod statistics;
pub mod store;
pub(crate) mod tables;
pub mod theme;
pub mod unsaved;

pub use markdown::prose;
