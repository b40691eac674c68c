//! The components of a practice item that its page and the widget share.
//!
//! The `practice` crate decides what happens; [`desk`] connects it to a lesson handle and to the components.

pub mod board;
mod card;
mod challenge;
pub mod desk;
mod prompt;
mod quiz;
