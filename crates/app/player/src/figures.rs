//! Plays figure text. A key map needs no simulation; any other figure is a [`FigureRun`] on a [`crate::Player`].

mod height;
mod keys;
mod left_out;
mod report;
mod run;
mod still;

pub use keys::{key_map, key_map_height};
pub use report::{FigureError, text_of};
pub use run::{FigureRun, Timing};
pub use still::{Still, check};
