//! The functions of the JavaScript API that use the diagnostic tools. `web/src/api/exports.rs` exports them.

pub mod explain_logs;
pub mod find_failures;
pub mod import;
pub mod selection;
