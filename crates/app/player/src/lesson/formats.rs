//! The sizes at which lessons are proved to be legible.

use picture::Size;

/// A place where a lesson is shown, and the room that its picture gets there.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Format {
    /// Its name on the command line of `shots`.
    pub name: &'static str,
    /// The size of the picture.
    pub size: Size,
}

/// The lesson page in windows of 1366 x 680 and 375 x 700, and widgets 640 and 343 px wide.
pub const FORMATS: [Format; 4] = [
    Format { name: "laptop", size: Size::new(1_012.0, 480.0) },
    Format { name: "widget", size: Size::new(638.0, 400.0) },
    Format { name: "phone", size: Size::new(375.0, 392.0) },
    Format { name: "narrow", size: Size::new(341.0, 400.0) },
];

/// On a phone, a long text takes room from the picture. A goal's controls must stay.
pub const PHONE_WITH_LONG_TEXT: Format = Format { name: "phone with a long text", size: Size::new(375.0, 305.0) };
