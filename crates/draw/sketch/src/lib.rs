//! Draws a sketch: boxes, logs, tables and arrows that an author has arranged, for what the simulator does not model.
//!
//! `layout` gives each thing an area, `shapes` draws it there, and `arrows` finds routes and places for their labels.
//! `lifelines` draws the arrows in the order of time instead. Every picture says that it is not simulated.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod arrows;
mod draw;
mod layout;
mod lifelines;
mod model;
mod scale;
mod shapes;
mod sheet;
mod words;

pub use draw::{Drawing, draw};
pub use model::{Arrangement, Arrow, ArrowKind, Cells, End, Kind, Mark, Row, Sketch, Style, Thing};
pub use scale::fitted;
pub use sheet::Compromise;
