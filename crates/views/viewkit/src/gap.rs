//! The usual distances between neighboring areas, in pixels.

/// Between the lines of one card.
pub const TIGHT: f32 = 2.0;
/// Between the buttons of one item.
pub const SMALL: f32 = 4.0;
/// Between cards.
pub const MEDIUM: f32 = 6.0;
/// Between switches, and between the parts of a picture.
pub const LARGE: f32 = 8.0;
