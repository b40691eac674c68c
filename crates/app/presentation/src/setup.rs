//! What "Check your setup" and the playground's failure search show and keep. `setup_check` does the judging.

pub mod cards;
pub mod controls;
pub mod form;
pub mod imports;
pub mod paths;
pub mod questions;
#[cfg(test)]
mod tests;
pub mod verdicts;
