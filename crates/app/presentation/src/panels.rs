//! The text and rows of the panels around a figure.

pub mod configs;
pub mod inspector;
pub mod log;
pub mod residue_wheel;
pub mod terminal_files;
