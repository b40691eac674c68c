//! What surrounds a picture: its style rules, its accessibility tree and its time bar.

pub mod colors;
pub mod outline;
pub mod time_bar;
