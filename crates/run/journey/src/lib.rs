//! The life of one record or marker: who sent it, where it is stored, who has read it, and what became of it.
//!
//! Nothing is kept for this while a run is simulated. [`journey`] finds the record (`target`), and replays those
//! stretches between the timeline's checkpoints in which something can have happened to it (`follower`).
//!
//! | Module | Steps |
//! |---|---|
//! | `sending` | `sent`, `partitioned`, `retried` |
//! | `storing` | `stored`, `deleted`, `lost` |
//! | `transaction` | `committed`, `aborted`, `open`, and the steps of a marker |
//! | `reading`, `sharing` | `read`, `skipped` |
//! | `unread` | `unread` |
//!
//! A step names a cause only if the run proves it. Lessons and widgets must not load this crate before it is used.

mod entry;
mod follower;
mod readers;
mod reading;
mod sending;
mod sharing;
mod step;
mod storing;
mod target;
mod transaction;
mod unread;

use engine::Timeline;
use run_stats::RunStats;

pub use follower::Journey;
pub use step::{Kind, Step};
pub use target::Place;
pub use transaction::Sends;

/// Returns the journey up to the timeline's present moment, in the current language. Returns `None` if nothing was
/// ever written at that place.
pub async fn journey(timeline: &Timeline<RunStats>, place: &Place) -> Option<Journey> {
    let stretches = timeline.stretches();
    let target = target::find(&stretches, place).await?;
    Some(follower::follow(timeline, &stretches, &target).await)
}
