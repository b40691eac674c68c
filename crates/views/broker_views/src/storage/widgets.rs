//! Small marks that the pictures of the storage view share.

use picture::{Area, Item, Point, Text, Tone, point};
use viewkit::{Font, shapes};

/// The color of a lookup and of what it finds.
pub const SEARCH: Tone = Tone::Accent;
/// The color of records whose keys are not drawn.
pub const DATA: Tone = Tone::Dim;
/// The color of the active segment.
pub const ACTIVE: Tone = Tone::Ink;
/// The height of a consumer's pin.
pub const PIN: f32 = parts::bookmark::SMALL.height;
/// The height of a line that counts what is left out.
pub const NOTE: f32 = 18.0;

/// The first wording that fits `room`, or nothing: a number with an ellipsis in it would mislead.
pub fn line<S: AsRef<str>>(at: Point, wordings: &[S], font: Font, room: f32) -> Text {
    font.whole(at, wordings, room).unwrap_or_else(|| font.text(at, ""))
}

/// Secondary text, as long as it fits.
pub fn note<S: AsRef<str>>(at: Point, wordings: &[S], room: f32) -> Text {
    line(at, wordings, Font::SMALL, room).dim()
}

/// A segment file's name. The leading zeros give way first.
pub fn file_name(at: Point, base_offset: u64, ending: &str, room: f32) -> Text {
    let digits = base_offset.to_string();
    let name = |zeros: &str, ending: &str, size: f32| {
        Font::sans(size).text(at, zeros).mono().dim().then(&digits).mono().bold().then(ending).mono()
    };
    let zeros = "0".repeat(20 - digits.len());
    let forms = [(&*zeros, ending, 14.0), (&*zeros, ending, 12.0), ("…", ending, 13.0), ("…", ending, 12.0)];
    let whole = forms.into_iter().map(|(zeros, ending, size)| name(zeros, ending, size)).find(|it| it.width() <= room);
    whole.unwrap_or_else(|| Font::SMALL.text(at, format!("{digits}{ending}")).mono().fit(room))
}

/// How far a value has come toward the limit that a config sets.
pub struct Gauge<'a> {
    pub id: &'a str,
    /// Wordings of the value, the longest first.
    pub value: [String; 2],
    pub limit: String,
    /// 1 at the limit.
    pub share: f32,
    pub tone: Tone,
}

impl Gauge<'_> {
    /// The height that it needs.
    pub const HEIGHT: f32 = 30.0;

    pub fn item(&self, area: Area) -> Item {
        let track = area.split_bottom(9.0, 0.0).0;
        let tone = if self.share >= 1.0 { Tone::Warn } else { self.tone };
        let limit = note(point(area.right(), area.y + 9.0), &[&self.limit], area.width).end();
        let value = line(point(area.x, area.y + 9.0), &self.value, Font::SMALL_BOLD, area.width - limit.width() - 6.0);
        Item::new(self.id)
            .with_all(shapes::progress(track, self.share, tone))
            .with(value.tone(tone))
            .with(limit)
            .named(self.id, tone)
            .label(format!("{}. {}", self.value[0], self.limit))
            .counting()
    }
}
