//! The coordinator's side of KIP-848, request by request.

mod epochs;
mod example;
pub(crate) mod harness;
mod migration;
mod patterns;
mod reconciling;
mod size;
mod statics;
