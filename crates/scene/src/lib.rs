//! Pictures as data: a snapshot becomes a [`Stage`], a stage and the state become display lists.
//!
//! Nothing here knows a browser, a clock or a painter: the same list is painted on a canvas, becomes
//! an SVG, and is compared as text in tests. Read the modules in this order.

mod glyph;

pub mod display;

pub mod class;

pub mod theme;

pub mod palette;

pub mod text;

mod instants;

pub mod pace;

pub mod tally;

pub mod log;

mod members;

mod share;

pub mod stage;

mod shapes;

pub mod layout;

pub mod still;

pub mod frame;

pub mod svg;

pub mod tree;

pub mod strip;

pub mod code;

pub mod comparison;

pub mod pool;

#[cfg(test)]
mod sample;

pub use class::{Class, Mark, Role};
pub use display::{Anchor, ChipForm, DisplayList, Face, Item, Primitive, Shape};
pub use frame::{FrameInput, frame};
pub use layout::layout;
pub use pace::{Display, Pace, PaceMode};
pub use palette::{KeyColor, Palette};
pub use share::with_share_members;
pub use stage::{LayoutOptions, Stage, shown_topics};
pub use still::{StillOptions, still};
pub use svg::{svg, svg_within};
pub use tally::Tally;
pub use theme::Theme;
