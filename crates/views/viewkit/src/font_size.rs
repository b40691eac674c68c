//! The font sizes that the views share, in pixels.

/// Notes, chips and axes. Nothing is drawn smaller.
pub const SMALL: f32 = picture::font::SIZE_MIN;
/// Controls, and text that is given no size.
pub const BODY: f32 = 13.0;
/// The name on a roomy card.
pub const LARGE: f32 = 14.0;
/// The heading of a part of a picture.
pub const HEADING: f32 = 15.0;
/// A title or a key number in a wide picture.
pub const TITLE: f32 = 16.0;
/// The outcome line of a wide picture.
pub const HEADLINE: f32 = 18.0;
