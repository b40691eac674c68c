//! The figure that pages and widgets share: a picture, its controls, its view tabs, its legend and its time bar.
//!
//! Frames go from a session or a tween to a `Surface`, which shows them without Yew. Yew renders only what lies
//! over the picture, and only when that changes.

mod canvas;
mod colors;
mod controls;
mod display;
mod drag;
pub mod export;
pub mod fonts;
mod help;
mod keys;
mod legend;
mod libraries;
mod live;
mod menu;
pub mod observe;
mod painter;
mod picture_box;
mod picture_figure;
mod placed;
mod refusal;
mod replay;
mod savable;
mod session_figure;
pub mod sheet;
mod surface;
mod tabs;
mod time_bar;
mod track;
mod tree;
pub mod why;
mod worker;

pub use crate::icons::icon;
pub use legend::Legend;
pub use libraries::LibraryPicker;
pub use picture_figure::{PictureFigure, PictureFigureProps};
pub use placed::{place_beside, use_area};
pub use refusal::Refusal;
pub use savable::SavableFigure;
pub use session_figure::{Figure, FigureProps};
pub use tabs::{Offered, ViewTabs, view_title};
pub use time_bar::{BarParts, TimeBar};

use yew::Callback;

/// Carries out what a user asks for in a picture. The figure shows a refusal next to the control.
pub type OnAction = Callback<picture::Action, Result<(), Refusal>>;

/// The value of an ARIA state.
fn aria(is_true: bool) -> &'static str {
    if is_true { "true" } else { "false" }
}
