//! The parts that pictures are built from. A circle acts, a tile is data, and color is the key.
//!
//! Each part takes plain data, measures itself, and folds to the room that it is given. None knows the simulator.

pub mod bookmark;
pub mod client;
pub mod dial;
mod face;
pub mod frame;
pub mod lane;
pub mod record;
pub mod row;
mod status;
pub mod tag;
pub mod wire;

pub use face::{Face, icon, icon_names};
pub use status::Status;
