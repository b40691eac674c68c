//! The components that pages and widgets share: the figure, panels, sessions and controls. They never import a page.

pub mod drawer;
pub mod export;
pub mod figure;
pub mod glossary;
pub mod lesson;
mod markdown;
pub mod panels;
pub mod practice;
pub mod session;
pub mod share;
pub(crate) mod tables;

pub use markdown::prose;
pub use pagekit::{
    controls, dropdown, frame_loop, icons, notices, overlay, reveal, router, statistics, store, theme, unsaved,
};
