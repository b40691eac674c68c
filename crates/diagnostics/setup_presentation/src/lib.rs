//! The UI state of "Check your setup" and of the playground's failure search. `setup_check` computes the results.

pub mod cards;
pub mod controls;
pub mod form;
pub mod imports;
pub mod paths;
pub mod questions;
#[cfg(test)]
mod tests;
pub mod verdicts;
