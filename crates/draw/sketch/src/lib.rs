//! Draws sketches. A sketch is a diagram of boxes, logs, tables and arrows that explains something outside the
//! simulator's scope.
//!
//! `layout` positions each shape (a `Thing`), `shapes` draws it, and `arrows` routes and labels the arrows. `lifelines`
//! draws a sequence diagram instead. Every sketch is labeled as not simulated.

mod arrows;
mod draw;
mod layout;
mod lifelines;
mod model;
mod shapes;
mod sheet;
mod words;

pub use draw::{Drawing, draw};
pub use model::{Arrangement, Arrow, ArrowKind, Cells, End, Kind, Mark, Row, Sketch, Style, Thing};
pub use sheet::Compromise;
