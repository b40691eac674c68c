//! The inputs of the assignment lab's page. `assignlab` has the calculations.

pub mod fields;
pub mod steps;
