//! The style rules, the accessibility tree and the time bar of a picture.

pub mod colors;
pub mod outline;
pub mod time_bar;
pub mod track;
