//! Cargo requires a target in every package. Only this package's manifest matters.

fn main() {}
