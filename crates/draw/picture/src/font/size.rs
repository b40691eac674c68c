//! The font sizes that the views share, in pixels.

/// The smallest size, used for notes, records and axes.
pub const SMALL: f32 = super::SIZE_MIN;
/// The default size, also used for controls.
pub const BODY: f32 = 13.0;
/// The size of the name in a large box (card), such as a client's box.
pub const LARGE: f32 = 14.0;
/// The size of a section heading.
pub const HEADING: f32 = 15.0;
/// The size of a title or an important number in a wide picture.
pub const TITLE: f32 = 16.0;
/// The size of the headline in a wide picture.
pub const HEADLINE: f32 = 18.0;
