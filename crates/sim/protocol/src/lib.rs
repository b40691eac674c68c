//! The data that the parts of the simulator exchange: ids, errors, records, messages, commands, events and snapshots.
//!
//! `engine` re-exports the public part.

pub mod aborted;
pub mod batch;
pub mod command;
pub mod decimal;
pub mod error;
pub mod event;
pub mod group;
pub mod heap;
pub mod ids;
pub mod internal_partition;
pub mod limits;
pub mod log_view;
pub mod message;
pub mod note;
pub mod pattern;
pub mod quota;
pub mod re2j;
pub mod record;
pub mod scenario;
pub mod share;
pub mod shared_list;
pub mod size;
pub mod snapshot;
pub mod spec;
pub mod spelling;
pub mod time;
pub mod topic_names;
pub mod transaction;
pub mod version;

#[cfg(feature = "schema")]
mod schema;

pub use suggest::edit_distance;
