//! The figure language of `docs/reference/figures.md`, which compiles to ordinary scenarios.
//!
//! `syntax` splits the text into terms, `variants` picks one value of every `|` and `vs`, `read` turns the result into
//! a `story`, and `compile` makes a scenario of that. [`parse`] and [`Figure::key_map`] never reach the simulator, so
//! a page can draw a `keys` figure without downloading it. `sketching` reads a sketch, which has no scenario.
//! [`script`] goes the other way, from a run to its text.

mod chart;
mod compile;
mod direction;
pub mod exercise;
mod expect;
mod figure;
mod highlight;
mod keys;
mod latecomers;
mod limits;
mod lines;
mod names;
mod options;
mod output;
mod plotting;
mod problem;
mod read;
mod readings;
mod scope;
pub mod script;
mod sketching;
mod story;
mod switch;
mod syntax;
mod text_size;
mod variants;
pub mod verbs;
pub mod vocabulary;
mod words;

pub use chart::{Chart, Curve};
pub use compile::OF_EVERY_TOPIC;
pub use figure::{Figure, is_figure, parse, parse_with_configs};
pub use highlight::highlight;
pub use lines::without_comments;
pub use output::{Compiled, CompiledSide, Look};
pub use sketching::WrittenSketch;
pub use switch::Switch;
pub use text_size::TextSize;
pub use variants::Titles;
pub use words::{Note, Words};

/// Twelve figures, separated by blank lines. Each starts with its number as a comment.
pub const EXAMPLES: &str = include_str!("examples.txt");
