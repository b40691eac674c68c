//! The arrangement that places the [`parts`]: producers, then topics, then consumers.
//!
//! A view describes a moment as a [`World`], which is plain data and knows nothing about size. A [`Plan`] places that
//! in the room that there is, folds what does not fit, and draws it. The view can then add marks of its own.

mod assignment;
mod draw;
mod plan;
mod things;

pub use assignment::{AssignedTopic, Assignment};
pub use draw::{Content, Entry, Origin, draw_wait};
pub use plan::{BAND_TITLE, PlacedLane, Plan};
pub use things::*;
