//! The pages, dialogs and API functions of the diagnostic tools: the setup check, the failure search, the log reader and
//! the importer. Their logic is in `crates/diagnostics`.
//!
//! This crate does not depend on the site's other pages. `web` passes in what it needs from them.

pub mod api;
pub mod check;
pub mod failure_search;
pub mod log_files;
pub mod logs;
pub mod paste;
pub mod text_files;
