//! Rules of the workspace itself: who may see whom, how files look, which versions agree.
//!
//! Nothing here runs the product.

mod catalogs;
mod dependencies;
mod docs;
mod engine_rules;
mod features;
mod formatters;
mod layers;
mod libraries;
mod portability;
mod simplified;
mod sources;
mod structure;
mod supertraits;
mod test_programs;
mod tidy;
mod versions;
