//! Marks that look the same in every view: cards, lanes, pills and the empty state.

use messages::tr;

use crate::color::{Color, Shade, Tone};
use crate::font::{self, Face};
use crate::geometry::{Area, Size, point};
use crate::icon::Icon;
use crate::item::Item;
use crate::part::{Part, text};
use crate::picture::Picture;
use crate::segment::Segment;

/// The color and the sign of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyStyle {
    /// Its color.
    pub tone: Tone,
    /// `None` for a record without a key.
    pub sign: Option<Icon>,
}

impl KeyStyle {
    /// A record without a key.
    pub const KEYLESS: KeyStyle = KeyStyle { tone: Tone::Dim, sign: None };

    /// The style of the key at this place in a run's list of keys. The first 84 all differ.
    pub fn nth(index: usize) -> KeyStyle {
        // Neighbors differ most, and the red that means "rejected" comes late.
        const ORDER: [u8; 12] = [8, 1, 2, 0, 3, 5, 6, 10, 9, 7, 4, 11];
        KeyStyle { tone: Tone::Series(ORDER[index % 12]), sign: Some(Icon::Key((index % 7) as u8)) }
    }
}

/// The color of the member at this place in a group. Red is left to partitions without an owner.
pub fn member_tone(index: usize) -> Tone {
    const ORDER: [u8; 9] = [0, 1, 2, 3, 6, 5, 8, 7, 9];
    Tone::Series(ORDER[index % ORDER.len()])
}

/// A neutral card.
pub fn card(area: Area) -> Part {
    Part::rect(area, 12.0).fill(Tone::Panel).stroke(Tone::Wire, 1.0)
}

/// A card in somebody's color.
pub fn tinted_card(area: Area, tone: Tone) -> Part {
    Part::rect(area, 12.0).fill(tone.shade(Shade::Wash)).stroke(tone.shade(Shade::Soft), 1.0)
}

/// The background of a partition.
pub fn lane(area: Area) -> Part {
    Part::rect(area, 10.0).fill(Color::LANE)
}

/// The width that [`pill`] needs.
pub fn pill_width(label: &str, size: f32) -> f32 {
    font::width(label, size, Face::Bold) + 16.0
}

/// A word on a rounded badge, solid or tinted.
pub fn pill(area: Area, label: &str, size: f32, tone: Tone, is_solid: bool) -> Vec<Part> {
    let fill = tone.shade(if is_solid { Shade::Text } else { Shade::Wash });
    let word = text(area.center(), label).size(size).bold().middle().tone(if is_solid { Tone::Panel } else { tone });
    vec![Part::rect(area, area.height / 2.0).fill(fill), word.fit(area.width - 8.0).into()]
}

/// A picture that only says what is missing, with a button to add it. What does not fit is left to the summary.
pub fn notice(size: Size, heading: &str, detail: &str, offer: Option<Segment>) -> Picture {
    // Translators: This ends a heading with a period and adds a complete sentence.
    let summary = tr!("{heading}. {detail}");
    let mut picture = Picture { summary, ..Picture::new(size) };
    let room = (size.width - 24.0).min(460.0);
    let rows = ((size.height - 16.0) / 22.0) as usize;
    let offer = if rows >= 6 { offer } else { None };
    let headings = font::wrap(heading, 16.0, Face::Bold, room, rows.min(2));
    let rows_left = rows - headings.len() - if offer.is_some() { 2 } else { 0 };
    let details = font::wrap(detail, 13.0, Face::Sans, room, rows_left);
    let count = headings.len() + details.len() + if offer.is_some() { 2 } else { 0 };
    let at = |row: usize| point(size.width / 2.0, size.height / 2.0 + (row as f32 - (count as f32 - 1.0) / 2.0) * 22.0);
    let heading_lines = headings.iter().enumerate().map(|(row, line)| text(at(row), line).size(16.0).bold().middle());
    let detail_lines =
        details.iter().enumerate().map(|(row, line)| text(at(headings.len() + row), line).dim().middle());
    picture.add(Item::new("notice").with_all(heading_lines).with_all(detail_lines).label(picture.summary.clone()));
    if let Some(offer) = offer {
        let mut button = offer.into_button("offer");
        button.area = Area::around(at(count - 1).offset(0.0, -4.0), button.natural_width(), 34.0);
        picture.controls.extend((button.area.width <= size.width).then_some(button));
    }
    picture
}
