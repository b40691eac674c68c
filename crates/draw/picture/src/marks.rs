//! Marks that look the same in every view: cards, lanes, key chips, pills, markers and the empty state.

use messages::tr;

use crate::color::{Color, Shade, Tone};
use crate::font::{self, Face};
use crate::geometry::{Area, Point, Size, point};
use crate::icon::Icon;
use crate::item::Item;
use crate::part::{Dash, Part, text};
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

/// How much a chip stands out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// A dashed outline of where it was or will be.
    Ghost,
    /// Uncolored: nothing happened to it.
    Quiet,
    /// Tinted.
    Plain,
    /// Tinted, with an edge.
    Edged,
    /// Solid: selected, or travelling.
    Solid,
}

/// The width that [`key_chip`] needs to show the sign and the whole key.
pub fn key_chip_width(key: &str, size: f32) -> f32 {
    font::width(key, size, Face::Bold) + 24.0
}

/// A key in its color. The sign gives way before the key is shortened, and a chip under 30 px shows only the sign.
/// There are always three parts, so that one chip turns smoothly into another.
pub fn key_chip(area: Area, key: &str, style: KeyStyle, size: f32, emphasis: Emphasis) -> Vec<Part> {
    // The emphasis determines the colors of the body and the key.
    let tone = style.tone;
    let body = Part::rect(area, (area.height * 0.3).min(10.0));
    let (body, ink) = match emphasis {
        Emphasis::Ghost => (body.stroke(tone.shade(Shade::Vivid), 1.0).dash(Dash::Dashed), tone),
        Emphasis::Quiet => (body.fill(Tone::Panel).stroke(Tone::Wire, 1.0), Tone::Dim),
        Emphasis::Plain => (body.fill(tone.shade(Shade::Tint)), tone),
        Emphasis::Edged => (body.fill(tone.shade(Shade::Tint)).stroke(tone.shade(Shade::Vivid), 1.25), tone),
        Emphasis::Solid => (body.fill(tone.shade(Shade::Text)), Tone::Panel),
    };

    // Decide whether there is room for the key, the sign or both.
    let has_text =
        area.height >= size * 1.2 && (area.width >= 30.0 || font::width(key, size, Face::Bold) + 4.0 <= area.width);
    let has_room = !has_text || key_chip_width(key, size) <= area.width + 4.0;
    let sign = if has_room && emphasis != Emphasis::Ghost { style.sign } else { None };

    // The key moves to the right to leave room for the sign.
    let lead = if sign.is_some() && has_text { 13.0 } else { 0.0 };
    let label =
        text(area.center().offset(lead / 2.0, 0.0), if has_text { key } else { "" }).size(size).middle().tone(ink);
    let label = if matches!(emphasis, Emphasis::Ghost | Emphasis::Quiet) { label } else { label.bold() };
    let label = label.fit(area.width - lead - 4.0);

    // A hidden sign is transparent instead of absent, so that the number of parts stays the same.
    let sign_at = area.center().offset(if has_text { -label.width() / 2.2 } else { 0.0 }, 0.0);
    let sign_color = if emphasis == Emphasis::Solid { Tone::Panel } else { tone };
    let sign_size = area.height.min(area.width).min(9.0);
    let sign_part = Part::icon(sign.unwrap_or(Icon::Key(0)), sign_at, sign_size, sign_color);
    vec![body, sign_part.opacity(if sign.is_some() { 1.0 } else { 0.0 }), label.into()]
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

/// A transaction marker: a green diamond with a C, or a red one with an A. The letter needs a radius of 11.
pub fn marker(center: Point, radius: f32, is_commit: bool) -> Vec<Part> {
    let (tone, letter) = if is_commit { (Tone::Good, "C") } else { (Tone::Bad, "A") };
    let letter = text(center, if radius >= 11.0 { letter } else { "" }).size((radius * 0.7).max(font::SIZE_MIN));
    vec![Part::diamond(center, radius).fill(tone), letter.bold().middle().tone(Tone::Panel).into()]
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
