//! Pictures as data: what a view returns, how one picture turns into the next, and whether it can be read.
//!
//! A view lays out a resting [`Picture`]. Motion is not its job: [`tween()`] moves every [`Item`] from its place in one
//! picture to its place in the next, by id. This crate knows neither the simulator nor a browser.

mod action;
pub mod check;
mod color;
mod commands;
mod control;
mod direction;
pub mod font;
mod geometry;
mod icon;
mod item;
mod item_id;
pub mod marks;
pub mod markup;
mod mirror;
mod move_id;
mod paragraph;
mod part;
mod picture;
mod record_place;
mod scale;
mod segment;
mod severity;
mod svg;
mod tally;
mod text_style;
mod tween;

pub use action::{Action, BoardMove, Handle, QUERY, ViewChange};
pub use color::{Color, Shade, Theme, Tone};
pub use commands::Commands;
pub use control::{ButtonStyle, ButtonVariant, Control, ControlKind};
pub use direction::Direction;
pub use font::Face;
pub use geometry::{Area, Point, Size, along, curve, point};
pub use icon::Icon;
pub use item::{Item, Motion, Omission};
pub use item_id::{ItemId, UnknownItem};
pub use mirror::Mirror;
pub use move_id::MoveId;
pub use paragraph::Paragraph;
pub use part::{Align, Dash, Outline, Part, Shape, Span, Stroke, Text, text};
pub use picture::{DropZone, LegendEntry, Narration, Picture, Swatch};
pub use record_place::RecordPlace;
pub use scale::scaled_to;
pub use segment::Segment;
pub use severity::Severity;
pub use svg::{fallback_fonts, svg};
pub use text_style::Font;
pub use tween::{ARRIVAL, REST_MILLIS, Staging, TRAVEL_MILLIS, Tween, carry_controls, ease, tween, without_easing};
