//! Tests of the partitioners.

mod catalogue;
mod explanations;
mod hashes;
mod keyless;
