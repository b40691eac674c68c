//! Combines a font size and a typeface, so that text is measured in the same style in which it is drawn.

use crate::font::size as font_size;
use crate::{Area, Face, Point, Text, font, text};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Font {
    pub size: f32,
    pub face: Face,
}

impl Font {
    pub const SMALL: Font = Font::sans(font_size::SMALL);
    pub const SMALL_BOLD: Font = Font::bold(font_size::SMALL);
    pub const BODY: Font = Font::sans(font_size::BODY);
    pub const BODY_BOLD: Font = Font::bold(font_size::BODY);

    pub const fn sans(size: f32) -> Font {
        Font { size, face: Face::Sans }
    }

    pub const fn bold(size: f32) -> Font {
        Font { size, face: Face::Bold }
    }

    pub const fn mono(size: f32) -> Font {
        Font { size, face: Face::Mono }
    }

    pub fn width(self, words: &str) -> f32 {
        font::width(words, self.size, self.face)
    }

    /// Returns the width of the longest line, or 0 if there are no lines.
    pub fn widest(self, lines: impl IntoIterator<Item = impl AsRef<str>>) -> f32 {
        lines.into_iter().map(|line| self.width(line.as_ref())).fold(0.0, f32::max)
    }

    pub fn text(self, at: Point, words: impl AsRef<str>) -> Text {
        let mut line = text(at, words).size(self.size);
        line.spans[0].face = self.face;
        line
    }

    /// Returns the first text that fits the width `room`. If none fits, returns the last text, truncated.
    pub fn choose(self, wordings: &[impl AsRef<str>], room: f32) -> String {
        font::first_that_fits(wordings, self.size, self.face, room)
    }

    /// Creates a line from the text that [`Font::choose`] selects.
    pub fn fit(self, at: Point, wordings: &[impl AsRef<str>], room: f32) -> Text {
        self.text(at, self.choose(wordings, room))
    }

    /// Creates a line from the first text that fits, if any. Text is never truncated, because a truncated number would
    /// be wrong.
    pub fn whole(self, at: Point, wordings: &[impl AsRef<str>], room: f32) -> Option<Text> {
        wordings.iter().map(|wording| self.text(at, wording)).find(|line| line.width() <= room)
    }

    /// Like [`Font::fit`], but left-aligned in an area.
    pub fn left(self, area: Area, wordings: &[impl AsRef<str>]) -> Text {
        self.fit(area.at(0.0, 0.5), wordings, area.width)
    }

    /// Like [`Font::fit`], but centered in an area.
    pub fn centered(self, area: Area, wordings: &[impl AsRef<str>]) -> Text {
        self.fit(area.center(), wordings, area.width).middle()
    }
}
