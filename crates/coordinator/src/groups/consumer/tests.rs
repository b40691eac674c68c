//! The coordinator's side of KIP-848, request by request.

pub(crate) mod bench;
mod epochs;
mod example;
mod migration;
mod patterns;
mod reconciling;
mod size;
mod statics;
